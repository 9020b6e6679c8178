//! The query language.

use text_index::{Form, Query, QueryError, Simple};

fn parse(text: &str) -> Result<Query, QueryError> {
    Query::parse(text, &Simple(Form::LowerCase))
}

#[test]
fn not_binds_before_and_and_that_before_or() {
    let same = [
        ("a b OR c NOT d AND e", "(a AND b) OR (c AND (NOT d) AND e)"),
        ("a b NOT c d", "(a AND b) AND (NOT (c AND d))"),
        ("e-mail - “to be” \"\"", "\"e mail\" AND \"to be\""),
        ("this and \"OR\"", "this AND \"and\" AND or"),
    ];
    for (short, long) in same {
        assert_eq!(parse(short).unwrap(), parse(long).unwrap());
    }
}

#[test]
fn an_error_says_what_and_where() {
    let cases = [
        (" - ", "it has no word"),
        ("été OR", "OR at character 5 needs a word after it"),
        ("a AND OR b", "AND at character 3 needs a word after it"),
        ("AND a", "AND at character 1 needs a word before it"),
        ("a ()", "the parenthesis at character 3 needs a word after it"),
        ("a (b", "the parenthesis at character 3 is not closed"),
        ("a \"b", "the quotation mark at character 3 is not closed"),
        ("(a) b)", "the parenthesis at character 6 closes nothing"),
        (&"(".repeat(100_000), "it is nested more than 16 deep at character 17"),
        (&"NOT ".repeat(100_000), "it is nested more than 16 deep at character 65"),
        (&"a ".repeat(100_000), "it has more than 128 terms: end it before character 257"),
    ];
    for (text, expected) in cases {
        let why = parse(text).unwrap_err().to_string();
        assert!(why.starts_with(expected), "{why}");
    }
}

fn written(query: &Query) -> String {
    let joined = |clauses: &[Query], operator| {
        format!("({})", clauses.iter().map(written).collect::<Vec<_>>().join(operator))
    };
    match query {
        Query::Phrase(terms) => format!("\"{}\"", terms.join(" ")),
        Query::And(clauses) => joined(clauses, " AND "),
        Query::Or(clauses) => joined(clauses, " OR "),
        Query::Not(clause) => format!("NOT {}", written(clause)),
    }
}

#[test]
fn any_text_is_refused_or_means_the_same_when_written_out() {
    const PIECES: [&str; 12] =
        [" AND ", " OR ", " NOT ", "(", ")", "\"", "”", " ", "a ", "b-c", "é", "-"];
    bolero::check!().with_type::<(Vec<u8>, String)>().for_each(|(pieces, any)| {
        let pieces: String =
            pieces.iter().map(|it| PIECES[usize::from(*it) % PIECES.len()]).collect();
        for query in [&pieces, any].into_iter().filter_map(|text| parse(text).ok()) {
            match parse(&written(&query)) {
                Err(QueryError::TooDeep(_)) => {}
                again => assert_eq!(again, Ok(query)),
            }
        }
    });
}
