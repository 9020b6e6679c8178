use crate::edge::answer;

const NOW: i64 = 1_800_000_000_000;

fn ask(question: &str) -> String {
    String::from_utf8(answer(question, &mut None)).expect("what was asked is text")
}

/// What comes of a request, and the head under which it is kept.
fn settled(stored: &str, came: &str, at_ms: i64) -> (String, String) {
    let question = format!("settle {at_ms} {at_ms} uri-miss\n\nGET /a\n\n{stored}\n\n{came}");
    let text = ask(&question);
    let mut parts = text.splitn(3, "\n\n").map(str::to_owned);
    let (what, head) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    (format!("{what}\n{}", head.trim_end()), parts.next().unwrap_or_default())
}

const PAGE: &str = "200\ncache-control: max-age=10\netag: \"1\"";

#[test]
fn a_response_is_kept_used_and_validated() {
    let (came, kept) = settled("", PAGE, NOW);
    assert!(came.starts_with("came keep\n200\n"), "{came}");
    assert!(came.ends_with("cache-status: service-worker; fwd=uri-miss"), "{came}");
    assert!(kept.starts_with(&format!("{NOW} {NOW} 200\n")), "{kept}");

    let plan = |at_ms| ask(&format!("plan {at_ms}\n\nGET /a\n\n{}", kept.trim_end()));
    let hit = plan(NOW + 4_000);
    assert!(hit.starts_with("hit\n\n200\n") && hit.contains("age: 4\n"), "{hit}");
    assert_eq!(plan(NOW + 10_000), "forward\nif-none-match: \"1\"\n");

    let (renewed, kept) = settled(kept.trim_end(), "304\netag: \"1\"\nx: new", NOW + 10_000);
    assert!(renewed.starts_with("stored keep\n200\n") && renewed.contains("\nx: new"), "{renewed}");
    assert!(renewed.contains("; fwd=stale; fwd-status=304; ttl=10"), "{renewed}");
    assert!(kept.contains("cache-control: max-age=10"), "{kept}");
}

#[test]
fn without_the_origin_what_is_stored_serves_and_says_so() {
    let (_, kept) = settled("", PAGE, NOW);
    let (stale, _) = settled(kept.trim_end(), "unreachable", NOW + 60_000);
    assert!(stale.starts_with("stored\n200\n") && stale.contains("age: 60"), "{stale}");
    assert!(stale.contains("; fwd=stale; ttl=-50; detail=origin-failed"), "{stale}");
    let (nothing, _) = settled("", "unreachable", NOW);
    assert!(nothing.starts_with("nothing\n504\n"), "{nothing}");
}

#[test]
fn what_was_never_fresh_serves_only_after_validation() {
    let (_, kept) = settled("", "200\netag: \"ada\"", NOW);
    let kept = kept.trim_end();
    let plan = ask(&format!("plan {NOW}\n\nGET /a\ncache-control: max-stale\n\n{kept}"));
    assert_eq!(plan, "forward\nif-none-match: \"ada\"\n");
    let (offline, _) = settled(kept, "unreachable", NOW);
    assert!(offline.starts_with("nothing\n504\n"), "{offline}");
}

#[test]
fn a_stale_error_or_redirect_is_fetched_without_conditions() {
    for status in ["404", "301"] {
        let (_, kept) = settled("", &PAGE.replace("200", status), NOW);
        assert_eq!(
            ask(&format!("plan {}\n\nGET /a\n\n{}", NOW + 10_000, kept.trim_end())),
            "forward\n"
        );
    }
}

#[test]
fn what_must_not_be_kept_is_not() {
    let (came, kept) = settled("", "200\ncache-control: private, max-age=10", NOW);
    assert!(came.starts_with("came drop\n200\n") && came.ends_with("; detail=private"), "{came}");
    assert_eq!(kept, "");
}

#[test]
fn only_the_first_client_gets_a_cookie() {
    let (came, kept) = settled("", &format!("{PAGE}\nset-cookie: a=1"), NOW);
    assert!(came.ends_with("; detail=set-cookie") && kept.is_empty(), "{came}");
    let excluded = "200\ncache-control: max-age=10, no-cache=\"set-cookie\"\nset-cookie: a=1";
    let (came, kept) = settled("", excluded, NOW);
    assert!(came.starts_with("came keep") && came.contains("a=1"), "{came}");
    assert!(!kept.contains("a=1"), "{kept}");
}

#[test]
fn the_variant_has_only_the_headers_that_vary_names() {
    let (_, kept) = settled("", &format!("{PAGE}\nvary: accept-language"), NOW);
    let variant = |fields| ask(&format!("variant\n\nGET /a\n{fields}\n\n{}", kept.trim_end()));
    assert_eq!(variant("accept-language: fr"), variant("accept-language: FR\nx: 1"));
    assert_ne!(variant("accept-language: fr"), variant("accept-language: en"));
}

#[test]
fn the_demo_origin_answers() {
    let page = ask(&format!("origin {NOW}\n\nGET /nothing"));
    assert!(page.starts_with("404 0\n"), "{page}");
    let page =
        ask(&format!("origin {NOW}\n\nGET /pages/news?cache-control=max-age%3D5&delay=20ms"));
    assert!(page.starts_with("200 20\n") && page.contains("cache-control: max-age=5\n"), "{page}");
}
