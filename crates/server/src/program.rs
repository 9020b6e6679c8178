//! `faultline`, the companion of the playground.
//!
//! Exit codes: 0 is success, and each command says itself what 1 and 2 mean. 64 means that the input
//! cannot be used, and 70 that something else failed, as in sysexits.h: so neither looks like a
//! verdict.

use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue};

use crate::command::{BAD_INPUT, BadInput, Faultline, with_tip};
use companion::PackedSite;

/// `EX_SOFTWARE`.
const FAILED: u8 = 70;

/// Does what the command line asks for. `site` is what `serve` shows where no other is named.
pub fn main(site: Option<PackedSite>) -> ExitCode {
    let asked = match Faultline::read() {
        Ok(asked) => asked,
        Err(error) => {
            // Help and version are not errors, and go to standard output.
            let is_refused = error.use_stderr();
            // The reader of the output may be gone.
            let _ = with_tip(without_database_url(error)).print();
            return if is_refused { ExitCode::from(BAD_INPUT) } else { ExitCode::SUCCESS };
        }
    };
    match asked.run(site) {
        Ok(code) => code,
        Err(error) => {
            crate::command::note(format_args!("faultline: {error:#}"));
            ExitCode::from(if error.is::<BadInput>() { BAD_INPUT } else { FAILED })
        }
    }
}

/// Clap quotes a word that it cannot use. If that is a part of a database's URL, it may be the password.
fn without_database_url(mut error: clap::Error) -> clap::Error {
    let words = std::env::args_os().map(|word| word.to_string_lossy().into_owned());
    let url = |word: String| {
        let schemes = ["postgres", "postgis", "pgsql", "mysql", "mariadb", "trilogy"];
        // A flag has such a name too, and a scheme may go on with the name of a driver.
        let value =
            word.strip_prefix("--").map_or(Some(&word[..]), |it| Some(it.split_once('=')?.1))?;
        let is_url = schemes.iter().any(|scheme| value.contains(scheme)) && value.contains(':');
        let signs = ["password=", "@tcp(", "@unix(", "@(", "@/"];
        (is_url || signs.iter().any(|sign| value.contains(sign))).then(|| value.to_owned())
    };
    let urls: Vec<String> = words.filter_map(url).collect();
    for kind in [ContextKind::InvalidArg, ContextKind::InvalidValue, ContextKind::InvalidSubcommand]
    {
        if let Some(ContextValue::String(quoted)) = error.get(kind)
            && !quoted.is_empty()
            && urls.iter().any(|url| url.contains(quoted) || quoted.contains(url))
        {
            error.insert(kind, ContextValue::String("<a database’s URL>".to_owned()));
            error.remove(ContextKind::Suggested);
        }
    }
    error
}
