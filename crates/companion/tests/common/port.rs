//! A port for a server that a test cannot give a listener, or that it starts again.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

use socket2::{Domain, Socket, Type};

/// A loopback port that the system gives to nobody else while this value or a copy lives.
///
/// Its socket is bound and does not listen. So a connection is refused, unless a server listens there. Linux
/// allows that to a server which sets `SO_REUSEADDR`, as all of these do. Other systems do not, so there the
/// port is only known to have been free.
#[derive(Clone)]
pub struct Port {
    pub address: SocketAddr,
    _reservation: Option<Arc<Socket>>,
}

impl Port {
    pub fn reserve() -> Port {
        let socket = Socket::new(Domain::IPV4, Type::STREAM, None).unwrap();
        socket.bind(&SocketAddr::from((Ipv4Addr::LOCALHOST, 0)).into()).unwrap();
        socket.set_reuse_address(true).unwrap();
        let address = socket.local_addr().unwrap().as_socket().unwrap();
        Port { address, _reservation: cfg!(target_os = "linux").then(|| Arc::new(socket)) }
    }
}
