//! Texts and queries as words, and the limits of those that a reader types.

use super::params::{Mistake, Settings};
use text_index::{Analyzer, Form, Query, Simple};

/// The most lists that a query walks.
const QUERY_WORDS_MAX: usize = 4;
/// The most words of a text that the picture shows one by one.
pub const TEXT_WORDS_MAX: usize = 8;
const LETTERS_MAX: usize = 60;

/// The terms of a text, in order.
pub fn terms(text: &str, analyzer: Simple) -> Vec<String> {
    let mut terms = Vec::new();
    analyzer.analyze(text, &mut |term, _| terms.push(term.to_owned()));
    terms
}

/// A query as it is meant. Words without an operator are joined by AND.
pub fn parse(text: &str, analyzer: Simple) -> Query {
    Query::parse(text, &analyzer).unwrap_or(Query::Or(Vec::new()))
}

/// A query as the search engine runs it, with its mistake.
pub fn as_run(text: &str, settings: &Settings) -> Query {
    match settings.mistake {
        Mistake::RawQuery => parse(text, Simple(Form::AsWritten)),
        Mistake::NoPositions => without_positions(parse(text, settings.analyzer())),
        _ => parse(text, settings.analyzer()),
    }
}

fn without_positions(query: Query) -> Query {
    let each = |clauses: Vec<Query>| clauses.into_iter().map(without_positions).collect();
    match query {
        Query::Phrase(terms) => {
            Query::And(terms.into_iter().map(|it| Query::Phrase(vec![it])).collect())
        }
        Query::And(clauses) => Query::And(each(clauses)),
        Query::Or(clauses) => Query::Or(each(clauses)),
        Query::Not(inner) => Query::Not(without_positions(*inner).into()),
    }
}

/// A term of a query.
#[derive(Clone, Copy, Debug)]
pub struct Word<'a> {
    pub term: &'a str,
    /// Whether it first stands after a NOT.
    pub is_excluded: bool,
}

/// The different terms of a query, in order.
pub fn words(query: &Query) -> Vec<Word<'_>> {
    fn gather<'a>(query: &'a Query, is_excluded: bool, words: &mut Vec<Word<'a>>) {
        match query {
            Query::Phrase(terms) => {
                for term in terms {
                    if words.iter().all(|word| word.term != term) {
                        words.push(Word { term, is_excluded });
                    }
                }
            }
            Query::And(clauses) | Query::Or(clauses) => {
                clauses.iter().for_each(|clause| gather(clause, is_excluded, words));
            }
            Query::Not(inner) => gather(inner, !is_excluded, words),
        }
    }
    let mut words = Vec::new();
    gather(query, false, &mut words);
    words
}

/// Whether a text of these terms matches, found by reading it.
pub fn matches(query: &Query, text: &[String]) -> bool {
    match query {
        Query::Phrase(terms) => text.windows(terms.len()).any(|window| window == terms),
        Query::And(clauses) => clauses.iter().all(|clause| matches(clause, text)),
        Query::Or(clauses) => clauses.iter().any(|clause| matches(clause, text)),
        Query::Not(inner) => !matches(inner, text),
    }
}

/// Says why a typed query cannot be asked here, if it cannot.
pub fn check_query(text: &str) -> Result<(), String> {
    check_line(text)?;
    let query = Query::parse(text, &Simple(Form::AsWritten)).map_err(|why| why.to_string())?;
    if let Some(why) = foreign_syntax(text) {
        return Err(why.to_owned());
    }
    if words(&query).len() > QUERY_WORDS_MAX {
        let hint = missed_operator(text).map(|it| [". Note that ", &it].concat());
        return Err(format!(
            "it has more than {QUERY_WORDS_MAX} different words{}",
            hint.unwrap_or_default()
        ));
    }
    if matches(&query, &[]) {
        return Err("NOT needs a list to remove texts from, as in “Thai NOT soup”".to_owned());
    }
    Ok(())
}

/// Names a sign of other search engines that means nothing here, if the query has one.
pub fn foreign_syntax(text: &str) -> Option<&'static str> {
    const MINUS: [char; 3] = ['-', '−', '–'];
    pieces(text).find_map(|word| {
        let is_word =
            |rest: &str| rest.starts_with(|it: char| !it.is_ascii_digit() && !MINUS.contains(&it));
        if word.strip_prefix(MINUS).is_some_and(is_word) {
            return Some("a minus sign excludes nothing here, so write NOT before the word");
        }
        (word.len() > 1 && word.ends_with('*'))
            .then_some("a star is no wildcard here, so write the whole word")
    })
}

/// Says how to write an operator, if the query has something that looks like one and is none.
pub fn missed_operator(text: &str) -> Option<String> {
    let outside_phrases = text.split(Query::QUOTES).step_by(2);
    outside_phrases.flat_map(pieces).find_map(|word| {
        let operator = match &*word.to_ascii_uppercase() {
            "OR" | "|" | "||" => "OR",
            "AND" => "AND",
            "NOT" | "!" => "NOT",
            _ => return None,
        };
        (word != operator)
            .then(|| format!("“{word}” is no operator, so write {operator} in capitals"))
    })
}

fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| it.is_whitespace() || it == '(' || it == ')')
}

/// Says why a typed text cannot be written here, if it cannot.
pub fn check_text(text: &str) -> Result<(), String> {
    check_line(text)?;
    match terms(text, Simple(Form::AsWritten)).len() {
        1..=TEXT_WORDS_MAX => Ok(()),
        _ => Err(format!("a text has 1 to {TEXT_WORDS_MAX} words here")),
    }
}

fn check_line(text: &str) -> Result<(), String> {
    if text.chars().nth(LETTERS_MAX).is_some() {
        return Err(format!("it has more than {LETTERS_MAX} characters"));
    }
    if text.contains(char::is_control) {
        return Err("it has a control character, such as a tab".to_owned());
    }
    Ok(())
}
