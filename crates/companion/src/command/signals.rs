//! How a person or a system asks a command to end.

/// Completes at SIGINT, SIGTERM, SIGQUIT or SIGHUP. A SIGHUP that is ignored, as under `nohup`, stays ignored. The
/// handlers are installed before this returns, so no signal is missed meanwhile. Needs a tokio runtime.
///
/// After SIGHUP the terminal is gone and `eprintln!` panics: what runs before the clean-up writes with
/// [`note`](command_kit::output::note).
#[cfg(unix)]
pub fn stop() -> std::io::Result<impl Future<Output = ()>> {
    use std::task::Poll;

    use tokio::signal::unix::{SignalKind, signal};

    let mut kinds = vec![SignalKind::interrupt(), SignalKind::terminate(), SignalKind::quit()];
    if !ignores_hangup() {
        kinds.push(SignalKind::hangup());
    }
    let mut signals = kinds.into_iter().map(signal).collect::<Result<Vec<_>, _>>()?;
    Ok(std::future::poll_fn(move |context| {
        let came = signals.iter_mut().any(|signal| signal.poll_recv(context).is_ready());
        if came { Poll::Ready(()) } else { Poll::Pending }
    }))
}

/// Lets a write beyond the limit on file size fail, as on a full disk. By default, SIGXFSZ would end the process. Needs
/// a tokio runtime.
pub(super) fn survive_file_size_limit() -> std::io::Result<()> {
    // The handler stays for the life of the process.
    #[cfg(unix)]
    drop(tokio::signal::unix::signal(libc::SIGXFSZ.into())?);
    Ok(())
}

/// Whether the program was started with SIGHUP ignored. The first call leaves it ignored until a handler is set.
#[cfg(unix)]
#[allow(unsafe_code, reason = "neither std nor tokio tells whether a signal is ignored")]
fn ignores_hangup() -> bool {
    use std::ffi::c_int;
    use std::sync::OnceLock;

    const SIG_IGN: usize = 1;
    static IGNORES: OnceLock<bool> = OnceLock::new();
    unsafe extern "C" {
        fn signal(number: c_int, handler: usize) -> usize;
    }

    let hangup = tokio::signal::unix::SignalKind::hangup().as_raw_value();
    // SAFETY: SIG_IGN runs no code, and this is done once, before tokio has a handler that it could replace.
    *IGNORES.get_or_init(|| unsafe { signal(hangup, SIG_IGN) } == SIG_IGN)
}

/// Completes at Ctrl-C.
#[cfg(windows)]
pub fn stop() -> std::io::Result<impl Future<Output = ()>> {
    let mut interrupt = tokio::signal::windows::ctrl_c()?;
    Ok(async move {
        interrupt.recv().await;
    })
}
