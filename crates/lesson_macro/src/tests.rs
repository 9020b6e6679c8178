//! Files as people write and save them, and the messages about their mistakes.

use std::path::Path;

use super::lesson::Lesson;
use super::{Mistake, expand, read};

const FILE: &str = "\
# Retries

## What it is

A client resends. The “server” reads `ids[0]`.

## Why

Messages get lost.

## When to use it

- A request must arrive.
- A duplicate does no harm.

## When not to

- The server is overloaded.

## What can go wrong

- The customer pays twice.

## Trade-offs

- A short time-out sends more.

## Remember

- Resend with the same id.

## In an interview

### How do you retry?

With an id.

And with a limit.

### For how long?

For a minute.

## In real systems

### Stripe

A header carries the id.

When it goes wrong: A new key pays again.

Source: [Stripe's manual][stripe-docs]

## Modelled here

- Lost messages.

## Not modelled

- Crashes.

## Sources

- [Stripe's manual][stripe-docs]
- [A paper](https://example.org/paper_(1))

## What to do next

- [Hash ring](../hash_ring/lesson.md): Spread the keys.

[stripe-docs]: https://example.org/stripe
";

fn lesson(bytes: impl AsRef<[u8]>) -> Result<Lesson, Mistake> {
    read(bytes.as_ref(), &|link| link == "../hash_ring/lesson.md")
}

/// The file with the first `old` replaced.
fn edited(old: &str, new: &str) -> String {
    assert!(FILE.contains(old), "{old}");
    FILE.replacen(old, new, 1)
}

#[track_caller]
fn assert_refused(file: impl AsRef<[u8]>, line: usize, words: &str) {
    let mistake = lesson(file).unwrap_err();
    assert!(mistake.line == line && mistake.what.contains(words), "{mistake:?}");
}

#[test]
fn each_section_comes_to_its_place() {
    let lesson = lesson(FILE).unwrap();
    assert_eq!(lesson.title, "Retries");
    assert_eq!(lesson.what, "A client resends. The “server” reads `ids[0]`.");
    assert_eq!(lesson.why, "Messages get lost.");
    assert_eq!(lesson.when, ["A request must arrive.", "A duplicate does no harm."]);
    assert_eq!(lesson.when_not, ["The server is overloaded."]);
    assert_eq!(lesson.wrong, ["The customer pays twice."]);
    assert_eq!(lesson.trade_offs, ["A short time-out sends more."]);
    assert_eq!(lesson.remember, ["Resend with the same id."]);
    assert_eq!(lesson.interview.question, "How do you retry?");
    assert_eq!(lesson.interview.answer, ["With an id.", "And with a limit."]);
    assert_eq!(lesson.interview.follow_ups, [("For how long?".into(), "For a minute.".into())]);
    let [system] = &lesson.systems[..] else { panic!("{:?}", lesson.systems) };
    assert_eq!(
        [&system.name, &system.setting, &system.symptom],
        ["Stripe", "A header carries the id.", "A new key pays again."]
    );
    assert_eq!(system.source, lesson.sources[0]);
    assert_eq!(lesson.modelled, ["Lost messages."]);
    assert_eq!(lesson.not_modelled, ["Crashes."]);
    let sources: Vec<_> = lesson.sources.iter().map(|it| [&it.title, &it.url]).collect();
    let stripe = ["Stripe's manual", "https://example.org/stripe"];
    assert_eq!(sources, [stripe, ["A paper", "https://example.org/paper_(1)"]]);
    assert_eq!(lesson.next, [("hash-ring".into(), "Spread the keys.".into())]);
}

#[test]
fn the_habits_of_editors_and_writers_change_nothing() {
    let why = "## Why\n\nMessages get lost.\n\n";
    let wrapped = edited("resends. The", "resends.\nThe").replace("must arrive", "must\n  arrive");
    let files = [
        FILE.replace('\n', "\r\n"),
        FILE.replace('\n', "\r"),
        format!("\u{feff}{FILE}"),
        FILE.trim_end().to_owned(),
        wrapped.replace('\n', "  \n"),
        wrapped.replace('\n', " \t\r\n"),
        wrapped,
        edited("must arrive", "must\narrive"),
        edited("[A paper]", "[A\n  paper]"),
        FILE.replace("\n- ", "\n* "),
        FILE.replace("\n- ", "\n1. "),
        edited("- A duplicate", "* A duplicate"),
        edited("- A duplicate", "\n- A duplicate"),
        edited("## When to use it\n\n", "## WHEN to  Use It ##\n"),
        edited("## Why", "Why\n---"),
        edited("When it goes wrong:", "when it goes Wrong:"),
        edited("[stripe-docs]:", "[Stripe-Docs]:"),
        edited("## Why", "<!-- A note\nfor writers. -->\n\n## Why"),
        format!("{}\n{why}", edited(why, "")),
    ];
    let expected = lesson(FILE).unwrap();
    for file in files {
        assert_eq!(lesson(&file).as_ref(), Ok(&expected), "{file:?}");
    }
}

#[test]
fn signs_that_mark_nothing_stay() {
    let text = "-1 < a[i] * 2, R* & { _id: 1 }, \\*b\\*, &lt;c> and 1\u{a0}ms.";
    let why = lesson(edited("Messages get lost.", text)).unwrap().why;
    assert_eq!(why, "-1 < a[i] * 2, R* & { _id: 1 }, *b*, <c> and 1\u{a0}ms.");
}

#[test]
fn another_encoding_is_named() {
    for file in [FILE.to_owned(), format!("\u{feff}{FILE}")] {
        for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
            let file: Vec<u8> = file.encode_utf16().flat_map(bytes).collect();
            assert_refused(file, 1, "saved as UTF-16, or is no text. Save it as UTF-8.");
        }
    }
    assert_refused(b"# Retries\r\n\r\nA caf\xe9.\r\n", 3, "Latin-1");
}

#[test]
fn a_wrong_heading_is_told_the_right_one() {
    let misspelt = "a lesson has no section “Tradeoffs”. Write `## Trade-offs`.";
    assert_refused(edited("## Trade-offs", "## Tradeoffs"), 24, misspelt);
    assert_refused(edited("## Why", "## History\n\n## Why"), 7, "It has: What it is, Why, When");
    assert_refused(edited("## Why", "### Why"), 7, "Write `## Why`.");
    assert_refused(edited("## Why", "# Why"), 7, "Write `## Why`.");
    assert_refused(edited("## Why", "##Why"), 7, "with an ordinary space");
    assert_refused(edited("## Why", "##\u{a0}Why"), 7, "with an ordinary space");
    assert_refused(edited("### Stripe", "#### Stripe"), 46, "begins with `### Name`");
    assert_refused(edited("### How do", "How do"), 34, "begins with `### Question`");
}

#[test]
fn a_missing_or_doubled_heading_is_named() {
    assert_refused("", 1, "`# Title`");
    assert_refused("# Retries", 1, "`## What it is` is missing");
    assert_refused(edited("# Retries", ""), 1, "`# Title`");
    assert_refused(edited("## What it is", ""), 5, "Put `## What it is` above it.");
    assert_refused(edited("## Trade-offs", ""), 28, "`## Trade-offs` is missing");
    assert_refused(edited("## What to do next", ""), 69, "`## What to do next` is missing");
    assert_refused(edited("## Remember", "## why"), 28, "“why” stands in line 7 already");
}

#[test]
fn a_section_of_another_form_is_told_its_form() {
    assert_refused(edited("Messages get lost.", ""), 7, "“Why” is empty. Write one paragraph");
    assert_refused(edited("Messages get", "- Messages get"), 9, "write one paragraph");
    assert_refused(edited("get lost.", "get\n\nlost."), 11, "“Why” has one paragraph");
    assert_refused(edited("- Crashes.", "Crashes."), 60, "points begin with `- `");
    assert_refused(edited("- Crashes.", "-"), 60, "has no text");
    assert_refused(edited("- Crashes.", "- Crashes.\n- Crashes."), 61, "line 60 has this point");
    assert_refused(edited("- A duplicate", "• A duplicate"), 14, "Write `## ` or `- `");
    assert_refused(edited("- A duplicate", "-A duplicate"), 14, "Write `## ` or `- `");
    assert_refused(edited("- A duplicate", "  - A duplicate"), 14, "Remove its indentation");
    assert_refused(edited("- A duplicate", "\n  A duplicate"), 15, "a point has one paragraph");
    assert_refused(edited("For a minute.", ""), 40, "“For how long?” is empty");
    assert_refused(edited("the id.\n\nWhen", "the id.\nWhen"), 46, "three paragraphs");
    assert_refused(edited("When it goes wrong:", "Symptom:"), 50, "`When it goes wrong: …`");
    assert_refused(edited("Source: ", "See "), 52, "`Source: [Title](https://…)`");
}

#[test]
fn what_the_page_cannot_show_is_refused() {
    for (text, words) in [
        ("Messages get **lost**.", "no bold"),
        ("Open /users/<id>.", "no HTML"),
        ("<!-- A note. --> Messages get lost.", "no HTML"),
        ("    Messages get lost.", "no block of code"),
        ("> Messages get lost.", "quotation"),
        ("![Lost](lost.png)", "no picture"),
        ("| a |\n| - |", "table"),
        ("Messages get `lost.", "no partner"),
        ("Messages get ``lo`st``.", "backtick within code"),
        ("Messages get [lost](https://example.org).", "Move it to `## Sources`"),
    ] {
        assert_refused(edited("Messages get lost.", text), 9, words);
    }
}

#[test]
fn a_picture_has_its_place_and_leaves_the_texts_plain() {
    let file = edited("resends. The", "resends.\n\n![A `resend`.](story:2)\n\nThe")
        .replace("arrive.\n", "arrive.\n\n![It arrives.](story:5)\n\n");
    let illustrated = lesson(file).unwrap();
    let places: Vec<_> = illustrated
        .pictures
        .iter()
        .map(|it| (it.section, it.after, it.stop, &*it.caption))
        .collect();
    let first = ("What it is", "A client resends.".len(), 2, "A `resend`.");
    assert_eq!(places, [first, ("When to use it", 1, 5, "It arrives.")]);
    assert_eq!(Lesson { pictures: Vec::new(), ..illustrated }, lesson(FILE).unwrap());
}

#[test]
fn a_misplaced_picture_is_told_its_form() {
    for (text, line, words) in [
        ("Messages get lost.\n\n![Lost](story:0)", 11, "Write `![Caption](story:3)`"),
        ("Messages get lost. ![Lost](story:1)", 9, "stands alone"),
        ("Messages get lost.\n\n![Lost](story:1) and more", 11, "stands alone"),
        ("Messages get lost.\n\n![](story:1)", 11, "says what to see"),
        ("![Lost](story:1)\n\nMessages get lost.", 9, "Move it down"),
    ] {
        assert_refused(edited("Messages get lost.", text), line, words);
    }
    assert_refused(edited("twice.", "twice.\n  ![Twice](story:1)"), 23, "stands alone");
    assert_refused(edited("Crashes.", "Crashes.\n\n![A crash](story:1)"), 62, "only these have");
}

#[test]
fn a_malformed_source_is_told_its_form() {
    let paper = "[A paper](https://example.org/paper_(1))";
    for (source, words) in [
        ("A paper", "`- [Title](https://…)`"),
        ("[A paper] (https://example.org)", "one link and nothing else"),
        ("[A paper](https://example.org/a b)", "no space in the address"),
        ("[A paper](https://example.org), 1998", "one link and nothing else"),
        ("<https://example.org>", "has a title"),
        ("[](https://example.org)", "has a title"),
        ("[A paper](http://example.org)", "Write `https://…`"),
        ("[Again](https://example.org/stripe)", "line 64 has this point"),
    ] {
        assert_refused(edited(paper, source), 65, words);
    }
    assert_refused(edited("]: https://", "]: www."), 71, "`www.example.org/stripe` is no address");
}

#[test]
fn a_name_has_one_address_and_one_title() {
    assert_refused(edited("][stripe-docs]", "][strype]"), 52, "add `[strype]: https://…`");
    assert_refused(format!("{FILE}[Stripe-docs]: https://example.org\n"), 72, "in line 71 already");
    assert_refused(
        edited("[Stripe's manual]", "[Manual]"),
        64,
        "line 52 calls this source “Manual”",
    );
}

#[test]
fn a_link_to_the_next_lab_leads_to_its_lesson() {
    for url in ["../hash-ring/lesson.md", "../gone/lesson.md", "../hash_ring", "hash-ring"] {
        let words = format!("`{url}` leads to no lab's lesson. Write `../LAB/lesson.md`");
        assert_refused(edited("../hash_ring/lesson.md", url), 69, &words);
    }
    for (old, new) in [("): Spread", ") Spread"), (" Spread the keys.", ""), ("[Hash", ": [Hash")] {
        assert_refused(edited(old, new), 69, "a link, a colon and a reason");
    }
}

/// A place from which the file's link leads to a lab.
fn place() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../chapters/sharding/src/blog/lesson.md")
}

#[test]
fn a_message_begins_with_file_and_line() {
    let message = expand(&place(), edited("hash_ring", "gone").as_bytes()).unwrap_err();
    let start = format!("{}:69: `../gone/lesson.md` leads to no", place().display());
    assert!(message.starts_with(&start), "{message}");
}

#[test]
fn the_code_depends_on_the_file_and_has_its_named_sources() {
    let file = edited("(https://example.org/paper_(1))", "[1]") + "[1]: https://example.org\n";
    let code = expand(&place(), file.as_bytes()).unwrap();
    assert!(code.contains(&format!("include_bytes!({:?})", place())), "{code}");
    let (_, named) = code.split_once("pub mod sources").unwrap();
    assert_eq!(named.matches("pub const").count(), 1, "{named}");
    assert!(named.contains("pub const STRIPE_DOCS: lab_kit::Source"), "{named}");
}
