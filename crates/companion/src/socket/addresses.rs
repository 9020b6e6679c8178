//! How many WebSockets are open, in all and from each address.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::net::{IpAddr, Ipv6Addr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::http::StatusCode;
use thiserror::Error;

/// Which limit is reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum Full {
    /// The limit of the whole server.
    #[error("too many WebSockets are open: try again later")]
    Server,
    /// The limit of this address.
    #[error("too many WebSockets are open from this address: close one first")]
    Address,
}

impl Full {
    /// The status of the answer.
    pub fn status(self) -> StatusCode {
        match self {
            Self::Server => StatusCode::SERVICE_UNAVAILABLE,
            Self::Address => StatusCode::TOO_MANY_REQUESTS,
        }
    }
}

/// Permits, limited in total and for each address.
#[derive(Debug, Clone)]
pub struct AddressLimiter {
    taken: Arc<Mutex<Taken>>,
    most: usize,
    most_each: usize,
}

#[derive(Debug, Default)]
struct Taken {
    all: usize,
    by: HashMap<IpAddr, usize>,
}

/// A permit, which is released when it is dropped.
#[derive(Debug)]
pub struct Permit {
    taken: Arc<Mutex<Taken>>,
    /// The address that it counts for; for IPv6, the /64 network.
    pub network: IpAddr,
}

impl AddressLimiter {
    /// At most `most` permits in total, and `most_each` for each address.
    pub fn new(most: usize, most_each: usize) -> Self {
        Self { taken: Arc::default(), most, most_each }
    }

    /// Takes a permit.
    ///
    /// # Errors
    ///
    /// If a limit is reached.
    pub fn take(&self, address: IpAddr) -> Result<Permit, Full> {
        let network = network(address);
        let mut taken = lock(&self.taken);
        if taken.all >= self.most {
            return Err(Full::Server);
        }
        let of_address = taken.by.entry(network).or_default();
        if *of_address >= self.most_each {
            return Err(Full::Address);
        }
        *of_address += 1;
        taken.all += 1;
        Ok(Permit { taken: Arc::clone(&self.taken), network })
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let mut taken = lock(&self.taken);
        taken.all -= 1;
        if let Entry::Occupied(mut of_address) = taken.by.entry(self.network) {
            *of_address.get_mut() -= 1;
            if *of_address.get() == 0 {
                of_address.remove();
            }
        }
    }
}

/// What counts as one address. With IPv6, a household has a whole /64 network.
fn network(address: IpAddr) -> IpAddr {
    match address {
        IpAddr::V4(_) => address,
        IpAddr::V6(address) => {
            let [a, b, c, d, ..] = address.segments();
            Ipv6Addr::new(a, b, c, d, 0, 0, 0, 0).into()
        }
    }
}

/// Ignores poisoning, because no panic can leave the counts inconsistent.
fn lock(taken: &Mutex<Taken>) -> MutexGuard<'_, Taken> {
    taken.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_are_counted_in_all_and_for_each_network() {
        let places = AddressLimiter::new(3, 2);
        let take = |address: &str| places.take(address.parse().unwrap());
        let first = take("2001:db8::1").unwrap();
        let second = take("2001:db8::2").unwrap();
        assert_eq!(first.network, second.network);
        assert_eq!(take("2001:db8::3").err(), Some(Full::Address));
        let _third = take("127.0.0.1").unwrap();
        assert_eq!(take("127.0.0.2").err(), Some(Full::Server));
        drop(first);
        assert!(take("127.0.0.2").is_ok());
        assert_eq!(lock(&places.taken).by.len(), 2);
    }
}
