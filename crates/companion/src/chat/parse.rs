//! Parses a client's frame. An error says what is wrong, and shows a valid example.

use chat_room::protocol::Ask;
use serde::de::IgnoredAny;
use serde_json::Value;

/// The longest explanation. It may repeat a client's own text.
const BYTES_MAX: usize = 200;

/// A valid frame of each kind. A client begins with the first.
const EXAMPLES: [(&str, &str); 5] = [
    ("join", r#"{"join":{"v":1,"room":"lobby","name":"Ada","key":"a-secret"}}"#),
    ("say", r#"{"say":{"room":"lobby","mine":1,"text":"Hello"}}"#),
    ("typing", r#"{"typing":{"room":"lobby"}}"#),
    ("past", r#"{"past":{"room":"lobby","before":40,"most":20}}"#),
    ("leave", r#"{"leave":{"room":"lobby"}}"#),
];

/// The parser's words for types, each with those of JSON.
const TYPES: [(&str, &str); 6] = [
    ("expected u32", "expected a whole number"),
    ("expected u64", "expected a whole number"),
    ("expected struct Position", r#"expected {"seq":0,"id":"0"}"#),
    ("expected struct Join", "expected an object"),
    ("invalid type: ", "found "),
    ("invalid value: ", "found "),
];

/// The request in a frame.
///
/// # Errors
///
/// With a text for the client's author.
pub fn read(frame: &str) -> Result<Ask, String> {
    serde_json::from_str(frame).map_err(|_| {
        let (mistake, advice) = explain(frame);
        let mistake = &mistake[..mistake.floor_char_boundary(BYTES_MAX - advice.len() - 2)];
        format!("{mistake}. {advice}")
    })
}

fn explain(frame: &str) -> (String, String) {
    let begin = format!("Begin with {}", EXAMPLES[0].1);
    if let Err(error) = serde_json::from_str::<IgnoredAny>(frame) {
        let (line, column) = (error.line(), error.column());
        let mistake = format!(
            "a frame is one JSON object, and this is not JSON at line {line}, column {column}"
        );
        return (mistake, begin);
    }
    let json = serde_json::from_str(frame).unwrap_or(Value::Null);
    let keys = json.as_object().filter(|object| object.len() == 1);
    let example = EXAMPLES.iter().find(|(kind, _)| keys.is_some_and(|it| it.contains_key(*kind)));
    let parsed = serde_path_to_error::deserialize(&mut serde_json::Deserializer::from_str(frame));
    let (Some((kind, example)), Err::<Ask, _>(error)) = (example, parsed) else {
        let kinds = EXAMPLES.map(|(kind, _)| kind).join(", ");
        return (format!("a frame is a JSON object with just one of the keys {kinds}"), begin);
    };
    let cause = error.inner().to_string();
    let cause = cause.rsplit_once(" at line ").map_or(&*cause, |(cause, _)| cause);
    let cause = cause.replace(
        &format!("struct variant Ask::{}{}", kind[..1].to_uppercase(), &kind[1..]),
        "an object",
    );
    let cause = TYPES.iter().fold(cause, |cause, (raw, plain)| cause.replace(raw, plain));
    (format!("{}: {cause}", error.path()), format!("For example: {example}"))
}

/// The client's own number of its message, where a refused frame has one.
pub fn message_number(frame: &str) -> Option<u64> {
    serde_json::from_str::<Value>(frame).ok()?.get("say")?.get("mine")?.as_u64()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_example_is_right() {
        for (_, example) in EXAMPLES {
            assert!(read(example).is_ok(), "{example}");
        }
    }

    #[test]
    fn a_refusal_names_the_mistake_and_ends_with_a_right_frame() {
        let long = format!(r#"{{"say":{{"{}":1}}}}"#, "é".repeat(500));
        for (frame, mistake, example) in [
            ("hello", "not JSON at line 1, column 1", 0),
            ("{'join':{}}", "not JSON at line 1, column 2", 0),
            (r#""hello""#, "one of the keys join, say", 0),
            (r#"{"type":"join","room":"lobby"}"#, "one of the keys", 0),
            (r#"{"join":"lobby"}"#, "join: found string \"lobby\", expected an object", 0),
            (r#"{"join":{"v":1,"room":"a"}}"#, "join: missing field `name`", 0),
            (r#"{"say":"hello"}"#, "say: found string \"hello\", expected an object", 1),
            (r#"{"say":{"mine":"1"}}"#, "say.mine: found string \"1\", expected a whole number", 1),
            (r#"{"say":{"since":0}}"#, r#"say.since: found integer `0`, expected {"seq":0"#, 1),
            (&long, "éé", 1),
        ] {
            let why = read(frame).unwrap_err();
            assert!(why.contains(mistake) && why.ends_with(EXAMPLES[example].1), "{why}");
            assert!(why.len() <= BYTES_MAX, "{why}");
        }
    }
}
