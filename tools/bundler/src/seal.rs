//! What the page of a release gets last: its content security policy, and its address for other sites.
//!
//! The scripts that stand in the page are allowed by their digests, so that nothing else that is put
//! there can run. `trunk serve` adds a reload script of its own at run time, which no policy written here
//! could know, so only a release is sealed.
//!
//! A preview on another site needs absolute addresses, which the page itself does not know: it works
//! wherever it is put. Where `FAULTLINE_SITE_URL` says where that is, the tags are written.

use std::env;

use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

use crate::SITE_URL;

const ANCHOR: &str = "<meta charset=\"utf-8\">";

/// The size of a preview's picture in pixels.
const PREVIEW: (u32, u32) = (1200, 630);

/// The absolute addresses of a page and of its picture.
pub struct Published {
    pub page: String,
    pub picture: String,
}

/// The address under which the site will be published, with a slash at its end, where that is known.
pub fn address() -> Result<Option<String>> {
    address_in(SITE_URL)
}

/// The address that a variable has, with a slash at its end.
pub fn address_in(variable: &str) -> Result<Option<String>> {
    env::var(variable).ok().filter(|it| !it.is_empty()).map(|it| checked(variable, &it)).transpose()
}

fn checked(variable: &str, address: &str) -> Result<String> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-._~:/%".contains(c);
    let is_absolute = ["https://", "http://"].iter().any(|scheme| {
        address.strip_prefix(scheme).is_some_and(|rest| rest.starts_with(char::is_alphanumeric))
    });
    if !is_absolute || !address.chars().all(is_plain) {
        bail!(
            "{variable} is `{address}`; it takes an address such as https://example.org/faultline/"
        );
    }
    Ok(format!("{}/", address.trim_end_matches('/')))
}

/// Puts the policy right behind the declaration of the character set: a policy in a page holds
/// for what follows it. The tags for other sites follow, where the address is known.
pub fn seal(html: &str, published: Option<&Published>) -> Result<String> {
    let Some((before, after)) = html.split_once(ANCHOR) else {
        bail!("index.html has no {ANCHOR}, behind which the policy would stand");
    };
    let policy = policy(after)?;
    let meta = format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">");
    let preview = published.map(preview).unwrap_or_default();
    Ok(format!("{before}{ANCHOR}{meta}{preview}{after}"))
}

/// The tags that need to know where the page is, a line each.
fn preview(Published { page, picture }: &Published) -> String {
    let (width, height) = (PREVIEW.0.to_string(), PREVIEW.1.to_string());
    let tags =
        [("url", page), ("image", picture), ("image:width", &width), ("image:height", &height)];
    let line =
        |(name, content)| format!("\n    <meta property=\"og:{name}\" content=\"{content}\">");
    format!("\n    <link rel=\"canonical\" href=\"{page}\">{}", tags.map(line).concat())
}

/// The policy of a page, with one digest for each script and style sheet in it.
fn policy(html: &str) -> Result<String> {
    let digests = |element| -> Result<String> {
        let digest = |text: &str| {
            // A browser turns each line end into a line feed before it parses a page.
            let text = text.replace("\r\n", "\n").replace('\r', "\n");
            format!(" 'sha256-{}'", STANDARD.encode(Sha256::digest(text)))
        };
        Ok(inline(element, html)?.into_iter().map(digest).collect())
    };
    let policy = [
        "default-src 'none'",
        &format!("script-src 'self' 'wasm-unsafe-eval'{}", digests("script")?),
        "worker-src 'self'",
        // The page for teachers shows a lab in a frame.
        "frame-src 'self'",
        // Files come from this site alone. WebSockets may lead anywhere: to a companion on the reader's
        // machine, and to whatever address a reader types, which no list can hold. By the letter of CSP
        // level 3 `ws:` would match requests over HTTP as well. Chromium takes it for WebSockets alone, and
        // a test checks that. Such a companion is asked one thing over HTTP: whether its chat survives a crash.
        "connect-src 'self' ws: wss: http://*:*/chat/about https://*:*/chat/about",
        &format!("style-src 'self'{}", digests("style")?),
        // A picture sets lengths and colours of its parts as attributes.
        "style-src-attr 'unsafe-inline'",
        "img-src 'self' data: blob:",
        "font-src 'self'",
        "manifest-src 'self'",
        if html.contains("<base ") { "base-uri 'self'" } else { "base-uri 'none'" },
        "form-action 'none'",
    ]
    .join("; ");
    Ok(policy)
}

/// The texts of the scripts or styles that stand in the page rather than in a file of their own.
fn inline<'a>(element: &str, html: &'a str) -> Result<Vec<&'a str>> {
    let (open, close) = (format!("<{element}"), format!("</{element}>"));
    let mut texts = Vec::new();
    let mut rest = html;
    while let Some(start) = rest.find(&open) {
        rest = &rest[start + open.len()..];
        let (attributes, after) =
            rest.split_once('>').with_context(|| format!("a {open} in a page has no end"))?;
        let (text, after) =
            after.split_once(&close).with_context(|| format!("a page lacks a {close}"))?;
        if !attributes.contains("src=") {
            texts.push(text);
        }
        rest = after;
    }
    Ok(texts)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The digest of the example in the CSP specification, level 3, section 8.4 (hash usage):
    /// SHA-256 of `alert('Hello, world.');`.
    #[test]
    fn an_inline_script_is_allowed_by_the_published_digest() {
        let html = format!("<head>{ANCHOR}<script>alert('Hello, world.');</script>");
        let sealed = seal(&html, None).unwrap();
        assert!(sealed.contains("'sha256-qznLcsROx4GACP2dm0UCKCzCG+HiZ1guq6ZZDob/Tng='"));
    }

    #[test]
    fn a_digest_does_not_depend_on_line_ends() {
        let of = |end| policy(&format!("<style>a {{}}{end}b {{}}</style>")).unwrap();
        assert_eq!([of("\r\n"), of("\r")], [of("\n"), of("\n")]);
    }

    #[test]
    fn a_script_file_needs_no_digest_and_nothing_inline_is_allowed_wholesale() {
        let html = format!("<head>{ANCHOR}<script src=\"coi.js\"></script>");
        let sealed = seal(&html, None).unwrap();
        assert!(sealed.contains("script-src 'self' 'wasm-unsafe-eval';"));
        assert!(!sealed.contains("script-src 'unsafe-inline'"));
    }

    #[test]
    fn a_page_may_call_any_websocket_and_load_from_nowhere_else() {
        let sealed = seal(ANCHOR, None).unwrap();
        assert!(sealed.contains("default-src 'none'; "));
        assert!(sealed.contains(
            "; connect-src 'self' ws: wss: http://*:*/chat/about https://*:*/chat/about; "
        ));
    }

    #[test]
    fn only_a_page_with_a_base_may_have_one_and_its_styles_are_allowed_by_digest() {
        assert!(seal(ANCHOR, None).unwrap().contains("base-uri 'none'"));
        let html = format!("{ANCHOR}<base href=\"../../\"><style>alert('Hello, world.');</style>");
        let sealed = seal(&html, None).unwrap();
        assert!(sealed.contains("base-uri 'self'"));
        assert!(sealed.contains("style-src 'self' 'sha256-qznLcsROx4GACP2dm0UCKCzCG"));
    }

    #[test]
    fn a_page_without_a_place_for_the_policy_is_an_error() {
        let error = seal("<head></head>", None).unwrap_err().to_string();
        assert!(error.starts_with(&format!("index.html has no {ANCHOR}")), "{error}");
    }

    #[test]
    fn a_script_without_an_end_is_an_error() {
        let error = seal(&format!("{ANCHOR}<script>let a = 1;"), None).unwrap_err();
        assert_eq!(error.to_string(), "a page lacks a </script>");
    }

    #[test]
    fn a_page_whose_address_is_known_names_its_picture_absolutely() {
        for address in ["https://example.org/faultline", "https://example.org/faultline/"] {
            let page = checked(SITE_URL, address).unwrap();
            let published = Published { picture: format!("{page}preview.jpg"), page };
            let sealed = seal(ANCHOR, Some(&published)).unwrap();
            assert!(sealed.contains(
                "\n    <meta property=\"og:image\" \
                 content=\"https://example.org/faultline/preview.jpg\">"
            ));
            assert!(sealed.contains("og:url\" content=\"https://example.org/faultline/\">"));
        }
        assert!(!seal(ANCHOR, None).unwrap().contains("og:"));
    }

    #[test]
    fn what_is_no_address_of_a_site_is_an_error() {
        for address in
            ["example.org", "/faultline/", "https://", "https://a/\"><script>", "ftp://a"]
        {
            let error = checked(SITE_URL, address).unwrap_err().to_string();
            assert!(error.starts_with(&format!("{SITE_URL} is `{address}`; it takes")), "{error}");
        }
    }
}
