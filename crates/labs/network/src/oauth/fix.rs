//! The choices of *Fix it*, and the search that judges them.

use super::properties::{NO_CSRF, NO_TAKEOVER};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Tie each code to a secret of one login (PKCE)",
            "pkce=s256-guarded",
            Costs(
                "Photos sends the login’s secret, the verifier, with every code. Accounts refuses a code that is not \
                 tied to it. The cost: both sites keep a value for each login. PKCE does not help if Mallory can \
                 write Alice’s request (phishing).",
            ),
        ),
        Choice::new(
            "Tie each callback to its browser’s cookie (state)",
            "state=on",
            Violates(
                NO_TAKEOVER,
                "Mallory begins a login of her own, so her browser has a valid state. She brings Alice’s code with \
                 that state. The state says nothing about whose code it is.",
            ),
        ),
        Choice::new(
            "Check state, and also PKCE if the code has it",
            "state=on&pkce=s256",
            Violates(
                NO_CSRF,
                "Mallory gets a code of her own without PKCE, so Accounts checks no secret for it: a downgrade. She \
                 reads Alice’s state in the URL, and sends Alice a link with both. Alice lands in Mallory’s account.",
            ),
        ),
    ],
    lesson_at: "A stolen code",
    judge: Judge::Proof(Proof {
        question: "Can Mallory log in as Alice?",
        harm: NO_TAKEOVER,
        system: "one user, and an attacker who reads each URL that brings a code back",
        ..Proof::NONE
    }),
};
