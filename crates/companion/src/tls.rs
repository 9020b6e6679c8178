//! TLS as a client.

use std::error::Error;
use std::{io, iter};

use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::{self, CertificateError, ClientConfig, RootCertStore};

/// A client configuration that trusts this machine's root certificates.
#[expect(
    deprecated,
    reason = "ring lacks key exchange for the age of quantum computers; what has it is built from C"
)]
pub fn client_config() -> ClientConfig {
    let mut roots = RootCertStore::empty();
    // A certificate that cannot be parsed is skipped.
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    ClientConfig::builder_with_provider(ring::default_provider().into())
        .with_safe_default_protocol_versions()
        .expect("ring speaks the versions that are the default")
        .with_root_certificates(roots)
        .with_no_client_auth()
}

/// Why the handshake with an origin failed, if that is the cause of an error.
pub(crate) fn refusal(error: &(dyn Error + 'static)) -> Option<&'static str> {
    use CertificateError::{
        Expired, ExpiredContext, NotValidForName, NotValidForNameContext, NotValidYet,
        NotValidYetContext,
    };
    // `source` would skip the error that an `io::Error` holds.
    let mut causes =
        iter::successors(Some(error), |&error| match error.downcast_ref::<io::Error>() {
            Some(error) => Some(error.get_ref()?),
            None => error.source(),
        });
    Some(match causes.find_map(|cause| cause.downcast_ref::<rustls::Error>())? {
        rustls::Error::InvalidCertificate(why) => match why {
            Expired | ExpiredContext { .. } => "the origin’s certificate has expired",
            NotValidYet | NotValidYetContext { .. } => "the origin’s certificate is not valid yet",
            NotValidForName | NotValidForNameContext { .. } => {
                "the origin’s certificate is for another host name"
            }
            _ => {
                "the origin’s certificate is not trusted: name its issuer’s certificate in SSL_CERT_FILE"
            }
        },
        rustls::Error::InvalidMessage(_) => {
            "the origin does not speak TLS: try http:// in --origin"
        }
        _ => "the TLS handshake with the origin failed",
    })
}
