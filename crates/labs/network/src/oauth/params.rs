//! The parameters.

use kernel::Range::{Log, Switch};

kernel::choices! {
    /// The way in which Photos learns who its user is.
    pub enum Method {
        CodeFlow = "code-flow",
        Password = "password",
        Token = "token",
        SingleSignOn = "single-sign-on",
    }
}

kernel::choices! {
    /// The addresses of Alice's login that Mallory reads.
    pub enum Leak {
        Nothing = "nothing",
        Response = "response",
        Request = "request",
        Both = "both",
    }
}

kernel::choices! {
    /// The form of PKCE.
    pub enum Pkce {
        Off = "off",
        /// The challenge is the verifier itself.
        Plain = "plain",
        /// The challenge is the verifier's hash.
        S256 = "s256",
        /// The same, and a verifier is refused for a code that has no challenge.
        Guarded = "s256-guarded",
    }
}

kernel::choices! {
    /// The kind of client that Photos is.
    pub enum Client {
        Confidential = "confidential",
        Public = "public",
    }
}

kernel::choices! {
    /// The place from which Photos reads a user's rights.
    pub enum Rights {
        List = "list",
        Token = "token",
    }
}

kernel::choices! {
    /// A check of tokens that Photos leaves out.
    pub enum Mistake {
        None = "none",
        NoSignature = "no-signature",
        NoExpiry = "no-expiry",
        NoAudience = "no-audience",
    }
}

kernel::params! {
    /// A user, two sites and an attacker.
    #[derive(Clone, Debug)]
    pub struct Login {
        /// How Photos learns who its user is: by OAuth’s code flow, or by a password or a token in each request.
        /// Single sign-on adds a token for a second site.
        major login: Method = 0, Method::RANGE, "Login by",
            labels: &["code flow", "password", "token", "single sign-on"];
        /// The addresses that Mallory reads in the code flow. The request goes to Accounts. The response brings
        /// the code back.
        major leak: Leak = 1, Leak::RANGE, "What leaks";
        /// Whether Photos sends a random value with the code flow’s request, and expects it back from the same
        /// browser.
        major state: bool = 1, Switch, "Check state";
        /// The challenge that binds a code to one login: the verifier itself (plain) or its hash (S256). Only the
        /// last value has the downgrade check that RFC 9700 requires: no verifier for a code without a challenge.
        major pkce: Pkce = 3, Pkce::RANGE, "PKCE",
            labels: &["off", "plain", "S256", "S256, no downgrade"];
        /// For a login by token: whether Photos reads an access control list at each request, or trusts the
        /// permissions in the token.
        major rights: Rights = 0, Rights::RANGE, "Permissions from",
            labels: &["access control list", "token"];
        /// In the code flow, a confidential client proves itself with a client secret. A public client has none.
        minor client: Client = 0, Client::RANGE, "Client type";
        /// Whether Mallory can make Alice begin the code flow with a request that Mallory wrote.
        minor phishing: bool = 0, Switch, "Phishing";
        /// How long a token is valid, for a login by token. A stolen password is judged by the same time.
        minor lifetime: u32 = 20, Log(10, 3_600), "Token lifetime", "s";
        /// A check that Photos leaves out, for a login by token. Only single sign-on has a second audience.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "signature not checked", "expiry not checked", "audience not checked"];
        /// Nobody logs in but you, and the code flow stops at your consent and at the code.
        hidden by_hand: bool = 0, Switch, "One login, by hand";
    }
}

impl Leak {
    pub fn has_request(self) -> bool {
        matches!(self, Leak::Request | Leak::Both)
    }

    pub fn has_response(self) -> bool {
        matches!(self, Leak::Response | Leak::Both)
    }
}

impl Login {
    pub fn is_code_flow(&self) -> bool {
        self.login == Method::CodeFlow
    }

    pub fn has_tokens(&self) -> bool {
        matches!(self.login, Method::Token | Method::SingleSignOn)
    }

    pub fn has_pkce(&self) -> bool {
        self.pkce != Pkce::Off
    }

    /// Whether Photos trusts the rights in a token. A password carries none.
    pub fn trusts_token(&self) -> bool {
        self.has_tokens() && self.rights == Rights::Token
    }
}
