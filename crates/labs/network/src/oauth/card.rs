//! Card, presets, coverage, formula and trials.

use super::grids::GRIDS;
use super::lesson;
use super::lesson::sources::JWT;
use super::params::Login;
use super::properties::*;
use super::state::State;
use super::step::HOP;
use super::story::GUIDE;
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::{Coverage, FaultParam, Mean, Mistake, Price, Trial};
use lab_kit::measure::formula::Formula;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Login::PARAMS;
    ["The code flow"]
    "code-flow", "All checks on", "seed=1",
        "Alice logs in, and both sites make every check. Mallory reads each code, and cannot use it while \
         “Phishing” is off.";
    "log-in", "Log in yourself", "by-hand=on&seed=1",
        "The site Photos wants data from your account at the site Accounts, but must not see your password. \
         Press “Log in”.";
    "stolen-code", "A stolen code", "pkce=off&seed=1",
        "Without PKCE, Mallory brings Alice’s code to Photos first, and is logged in as Alice.",
        &[(6, 4_700_000, "inject alice")];
    "public-client", "An app without a secret", "pkce=off&client=public&seed=1",
        "Photos is a public client. Mallory trades the stolen code for Alice’s token herself.",
        &[(6, 4_700_000, "redeem alice none")];
    "no-state", "Lured into another account", "leak=nothing&state=off&pkce=off&seed=1",
        "Nothing leaks. Alice opens a link with Mallory’s code, and is logged in as Mallory.",
        &[(10, 11_000_000, "authorize none"), (12, 12_000_000, "lure mallory mallory")];
    "downgrade", "PKCE left out by the attacker", "leak=nothing&state=off&pkce=s256&seed=1",
        "Mallory gets a code without a challenge. Accounts then ignores the verifier.",
        &[(6, 4_600_000, "authorize none"), (8, 5_100_000, "lure mallory mallory")];
    "basic-login", "A basic login", "state=off&pkce=off&by-hand=on&seed=1",
        "The site Photos wants data from your account at the site Accounts, but must not see your password. \
         This is the bare code flow. Press “Log in”.";

    ["Where state and PKCE fail"]
    "leaked-request", "The request leaks", "leak=request&seed=1",
        "Mallory copies Alice’s state and challenge into a login of her own. Every check passes.",
        &[(6, 4_600_000, "authorize alice"), (8, 5_100_000, "lure mallory alice")];
    "phishing", "Mallory writes the request", "phishing=on&seed=1",
        "Alice logs in with Mallory’s challenge, and the response leaks. Mallory’s verifier fits.",
        &[(1, 200_000, "phish mallory"), (5, 2_800_000, "inject alice")];

    ["Passwords and tokens"]
    "password", "A password with each request", "login=password&lifetime=10&seed=1",
        "Mallory finds the password in a log. It never expires.",
        &[(1, 200_000, "ambush")];
    "token", "A signed token", "login=token&lifetime=10&seed=1",
        "Mallory finds a token in a log. It works until it expires.",
        &[(1, 200_000, "ambush")];
    "forged", "The signature is not checked", "login=token&mistake=no-signature&seed=1",
        "Mallory writes Alice’s name into her own token, and Photos believes it.",
        &[(6, 4_200_000, "forge")];
    "wrong-site", "A token at the wrong site", "login=single-sign-on&mistake=no-audience&seed=1",
        "Mallory runs a forum. Photos ignores the audience, so Alice’s token for the forum opens the album.",
        &[(9, 5_520_000, "replay forum")];
    "removed", "Removed, and still inside", "login=token&rights=token&seed=1",
        "Alice is taken off the list. Her token still carries the permission to read.",
        &[(6, 4_200_000, "remove")];
}

const COVERAGE: Coverage = Coverage {
    size: &["login"],
    fault_params: &[FaultParam { param: "phishing", budget: "" }],
    mistakes: &[
        Mistake::new(
            "pkce=off&login=code-flow",
            "s256-guarded",
            "Nothing binds a code to the login that asked for it.",
        ),
        Mistake::new(
            "pkce=plain&login=code-flow",
            "s256-guarded",
            "The request shows the verifier, and a code needs no challenge.",
        ),
        Mistake::new(
            "pkce=s256&login=code-flow",
            "s256-guarded",
            "Accounts accepts a verifier for a code without a challenge.",
        ),
        Mistake::new(
            "state=off&login=code-flow&pkce=off|plain|s256",
            "on",
            "Photos takes a code from any link.",
        )
        .needs("leak=nothing"),
        Mistake::new(
            "login=password",
            "token",
            "Each request carries a secret that never expires.",
        ),
        Mistake::new(
            "rights=token&login=token|single-sign-on",
            "list",
            "Photos trusts the permissions in a token until it expires.",
        ),
        Mistake::new(
            "mistake=no-signature&login=token|single-sign-on",
            "none",
            "Photos does not check the signature.",
        ),
        Mistake::new(
            "mistake=no-expiry&login=token|single-sign-on",
            "none",
            "Photos does not check the expiry.",
        ),
        Mistake::new(
            "mistake=no-audience&login=single-sign-on",
            "none",
            "Photos does not check the audience.",
        ),
    ],
    ..Coverage::NONE
};

const LIFE_LEFT: Formula = Formula {
    metric: "life_left",
    name: "Half the lifetime, less one second (derived here)",
    gives: "the mean time for which a token still works when it reaches the log",
    assumptions: &[
        "Alice’s requests come at times that do not depend on the token’s age.",
        "Tokens that expire in the first minute are left out, because Alice’s first request has a fixed time.",
        "A token takes one second to reach Alice, and a request takes one second to reach Photos.",
        "A token is refused from its expiry on, as the source defines it.",
    ],
    source: JWT,
    value: |params| {
        let lab = Login::read(params);
        let left = f64::from(lab.lifetime) / 2.0 - HOP.as_secs_f64();
        lab.has_tokens()
            .then_some(left)
            .ok_or("It needs tokens: set “Login by” to token or single sign-on.".into())
    },
};

const TRIALS: &[Trial] = &[
    Trial::Proved("code-flow", "", 1_118),
    Trial::Proved("code-flow&state=off&client=public", "", 1_409),
    Trial::Proved("code-flow&leak=nothing&pkce=off", "", 236),
    Trial::Proved("token", "", 178),
    Trial::Proved("wrong-site&mistake=none", "", 4_892),
    Trial::Broken("public-client", "", NO_TOKEN, 7),
    Trial::Broken("public-client&pkce=plain&leak=both", "", NO_TOKEN, 7),
    Trial::Broken("stolen-code", "", NO_TAKEOVER, 10),
    Trial::Broken("phishing", "", NO_TAKEOVER, 9),
    Trial::Broken("no-state", "", NO_CSRF, 8),
    Trial::Broken("stolen-code", "", NO_CSRF, 13),
    Trial::Broken("downgrade", "", NO_CSRF, 10),
    Trial::Broken("downgrade&state=on&leak=response", "", NO_CSRF, 13),
    Trial::Broken("leaked-request", "", NO_CSRF, 11),
    Trial::Broken("password", "", EXPIRES, 6),
    Trial::Broken("forged", "", UNCHANGED, 2),
    Trial::Broken("wrong-site", "", ONE_SITE, 8),
    Trial::Broken("removed", "", AT_ONCE, 6),
    Trial::Breaks("stolen-code", NO_TAKEOVER),
    Trial::Breaks("public-client", NO_TOKEN),
    Trial::Breaks("no-state", NO_CSRF),
    Trial::Breaks("downgrade", NO_CSRF),
    Trial::Breaks("leaked-request", NO_CSRF),
    Trial::Breaks("phishing", NO_TAKEOVER),
    Trial::Breaks("wrong-site", ONE_SITE),
    Trial::Shows("code-flow", SERVED),
    Trial::Shows("stolen-code&pkce=s256", CODE_REFUSED),
    Trial::Shows("downgrade&pkce=s256-guarded", LURE_REFUSED),
    Trial::Shows("token", THEFT_WORKS),
    Trial::Shows("token", OLD_REFUSED),
    Trial::Shows("wrong-site&mistake=none", FORUM_REFUSED),
    Trial::Shows("removed&rights=list", REMOVED_REFUSED),
    Trial::mean(Mean {
        scene: "login=token",
        metric: "life_left",
        seeds: 20,
        value: 9.0,
        tolerance: 0.003,
    }),
    Trial::mean(Mean {
        scene: "login=token&lifetime=3600",
        metric: "life_left",
        seeds: 5,
        value: 1_799.0,
        tolerance: 0.003,
    }),
];

impl Lab for Login {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "login",
            title: lesson::TITLE,
            question: "What can a thief do with a stolen password, token or login code?",
            chapter: crate::TITLE,
            check: Some(
                "Can Mallory get past the checks, with any number of moves made from what she knows?",
            ),
            ..Card::NONE
        },
        params: Login::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::visit::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: COVERAGE,
            prices: &[Price {
                situation: THEFT_WORKS,
                text: "A stolen token still works until it expires.",
            }],
            grids: GRIDS,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            // Long enough for a token of an hour to expire.
            length: Length::after(Span::ZERO, Span::secs(4_000), 20_000),
            formulas: &[LIFE_LEFT],
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(Self::read(params))
    }

    fn concerns(&self, law: &str) -> bool {
        concerns(self, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        let has_password = state.bearer.loot[0].is_some_and(|secret| secret.token.is_none());
        (law == EXPIRES && has_password).then(|| {
            format!("Mallory has the password. A token would expire within {} s, but the password will not", self.lifetime)
        })
    }

    fn summary(&self, state: &State) -> String {
        let record = &state.record.0;
        let latest =
            [record.photos, record.accounts, record.alice, record.mallory].into_iter().flatten();
        let mut summary = String::from(
            "Alice’s browser, the sites Photos and Accounts, and the attacker Mallory.",
        );
        for sentence in latest.map(|fact| [" ", &fact.words(), "."].concat()) {
            if !summary.contains(&sentence) {
                summary += &sentence;
            }
        }
        summary
    }

    fn speed(&self) -> Option<f64> {
        Some(if self.is_code_flow() { 0.6 } else { 1.0 })
    }
}
