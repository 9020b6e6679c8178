//! The checks of the two sites, as pure functions. *For real*, in *Play*, judges real tokens by [`admit`] too.

use super::params::Mistake;

/// The reason for a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Refusal {
    NoLogin,
    State,
    ClientSecret,
    UsedCode,
    Verifier,
    NoChallenge,
    Signature,
    Expired,
    Audience,
    NoRight,
}

impl Refusal {
    pub fn words(self) -> &'static str {
        match self {
            Refusal::NoLogin => "this browser has no open login",
            Refusal::State => "the state is not this browser’s",
            Refusal::ClientSecret => "the client secret is missing",
            Refusal::UsedCode => "the code is used up",
            Refusal::Verifier => "the verifier does not fit",
            Refusal::NoChallenge => "the code has no challenge",
            Refusal::Signature => "the signature does not fit",
            Refusal::Expired => "the token has expired",
            Refusal::Audience => "the token is for another site",
            Refusal::NoRight => "Alice has no permission to read",
        }
    }
}

/// A site's findings about a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Findings {
    pub is_signed: bool,
    pub is_live: bool,
    pub is_for_this_site: bool,
}

/// Passes if a condition holds.
pub fn require(holds: bool, otherwise: Refusal) -> Result<(), Refusal> {
    if holds { Ok(()) } else { Err(otherwise) }
}

/// The checks of a token. The signature comes first, because no claim can be trusted without it.
pub fn admit(token: Findings, mistake: Mistake) -> Result<(), Refusal> {
    require(token.is_signed || mistake == Mistake::NoSignature, Refusal::Signature)?;
    require(token.is_live || mistake == Mistake::NoExpiry, Refusal::Expired)?;
    require(token.is_for_this_site || mistake == Mistake::NoAudience, Refusal::Audience)
}
