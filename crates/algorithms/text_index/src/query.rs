//! The query language.

use thiserror::Error;

use crate::analysis::Analyzer;
use crate::marks::spellings;

/// So many parentheses and NOTs may enclose a word. It bounds every recursion over a parsed query.
const DEPTH_MAX: usize = 16;
/// So many terms may stand in a query. It bounds the work for each document.
const TERMS_MAX: usize = 128;

/// What a document must contain.
///
/// ```
/// # use text_index::{Simple, Form, Query};
/// let word = |term: &str| Query::Phrase(vec![term.to_owned()]);
/// assert_eq!(
///     Query::parse("Brutus NOT Calpurnia", &Simple(Form::LowerCase)),
///     Ok(Query::And(vec![word("brutus"), Query::Not(word("calpurnia").into())]))
/// );
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Query {
    /// These terms, side by side and in this order. A word is a phrase of one term.
    Phrase(Vec<String>),
    /// All of these.
    And(Vec<Query>),
    /// At least one of these.
    Or(Vec<Query>),
    /// Anything but this. It adds nothing to a score.
    Not(Box<Query>),
}

/// Why a text is not a query. Each number is a position in the text, in characters from 1.
///
/// ```
/// # use text_index::{Simple, Form, Query};
/// let why = Query::parse("tea AND", &Simple(Form::LowerCase)).unwrap_err();
/// assert_eq!(why.to_string(), "AND at character 5 needs a word after it");
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum QueryError {
    /// No word at all.
    #[error("it has no word: type letters or digits")]
    Empty,
    /// An operator or an opening parenthesis without its right side.
    #[error("{0} at character {1} needs a word after it")]
    NothingAfter(&'static str, usize),
    /// An operator without its left side.
    #[error("{0} at character {1} needs a word before it")]
    NothingBefore(&'static str, usize),
    /// A quotation mark or a parenthesis that stays open.
    #[error("{0} at character {1} is not closed: add the closing one")]
    Unclosed(&'static str, usize),
    /// A closing parenthesis too many.
    #[error("the parenthesis at character {0} closes nothing: remove it")]
    Unopened(usize),
    /// Too many parentheses and NOTs within each other.
    #[error("it is nested more than {DEPTH_MAX} deep at character {0}: remove parentheses or NOTs")]
    TooDeep(usize),
    /// Too many terms.
    #[error("it has more than {TERMS_MAX} terms: end it before character {0}")]
    TooLong(usize),
}

impl Query {
    /// What encloses a phrase. Keyboards of phones and of other languages write the curly ones.
    pub const QUOTES: [char; 6] = ['"', '“', '”', '„', '«', '»'];

    /// Reads words, phrases in quotation marks, parentheses, and the operators `NOT`, `AND` and `OR`, which bind in
    /// this order. Words side by side must all match, and bind before any operator, as in SQLite's FTS5: `a NOT b c`
    /// means `a AND NOT (b AND c)`. A word that the analyzer cuts into several terms is a phrase.
    /// See [`Query`] for an example.
    ///
    /// # Errors
    /// The [`QueryError`] says what is wrong, and where.
    pub fn parse(text: &str, analyzer: &dyn Analyzer) -> Result<Query, QueryError> {
        let mut tokens = tokens(text, analyzer)?;
        tokens.reverse();
        let mut parser = Parser { tokens, last: None };
        let query = parser.or(0)?;
        parser.tokens.pop().map_or(Ok(query), |(_, at)| Err(QueryError::Unopened(at)))
    }
}

enum Token {
    /// A phrase, or either of its spellings.
    Phrase(Query),
    Symbol(Symbol),
}

#[derive(Clone, Copy, PartialEq)]
enum Symbol {
    And,
    Or,
    Not,
    Open,
    Close,
}

impl Symbol {
    fn name(self) -> &'static str {
        match self {
            Symbol::And => "AND",
            Symbol::Or => "OR",
            Symbol::Not => "NOT",
            Symbol::Open | Symbol::Close => "the parenthesis",
        }
    }
}

/// The tokens with their positions. Text without a term, such as a dash, is left out.
fn tokens(mut text: &str, analyzer: &dyn Analyzer) -> Result<Vec<(Token, usize)>, QueryError> {
    let ends_word =
        |it: char| it.is_whitespace() || it == '(' || it == ')' || Query::QUOTES.contains(&it);
    let (mut tokens, mut at, mut count) = (Vec::new(), 1, 0);
    while let Some(first) = text.chars().next() {
        let (words, rest) = if let Some(quoted) = text.strip_prefix(Query::QUOTES) {
            quoted
                .split_once(Query::QUOTES)
                .ok_or(QueryError::Unclosed("the quotation mark", at))?
        } else if ends_word(first) {
            ("", &text[first.len_utf8()..])
        } else {
            text.split_at(text.find(ends_word).unwrap_or(text.len()))
        };
        let written = &text[..text.len() - rest.len()];
        let token = match written {
            "AND" => Some(Token::Symbol(Symbol::And)),
            "OR" => Some(Token::Symbol(Symbol::Or)),
            "NOT" => Some(Token::Symbol(Symbol::Not)),
            "(" => Some(Token::Symbol(Symbol::Open)),
            ")" => Some(Token::Symbol(Symbol::Close)),
            _ if words.is_empty() => None,
            _ => {
                let mut terms = Vec::new();
                analyzer.analyze(words, &mut |term, _| terms.push(term.to_owned()));
                count += terms.len();
                let mut phrases = Vec::from(spellings(&terms).map(Query::Phrase));
                phrases.dedup();
                (!terms.is_empty()).then(|| Token::Phrase(joined(phrases, Query::Or)))
            }
        };
        if count > TERMS_MAX {
            return Err(QueryError::TooLong(at));
        }
        tokens.extend(token.map(|token| (token, at)));
        (text, at) = (rest, at + written.chars().count());
    }
    Ok(tokens)
}

struct Parser {
    /// The tokens that are left, the next one last.
    tokens: Vec<(Token, usize)>,
    /// The last symbol that was consumed, with its position.
    last: Option<(Symbol, usize)>,
}

impl Parser {
    fn or(&mut self, depth: usize) -> Result<Query, QueryError> {
        let mut clauses = vec![self.and(depth)?];
        while self.take(Symbol::Or).is_some() {
            clauses.push(self.and(depth)?);
        }
        Ok(joined(clauses, Query::Or))
    }

    fn and(&mut self, depth: usize) -> Result<Query, QueryError> {
        let mut clauses = vec![self.not(depth)?];
        while self.take(Symbol::And).is_some() || self.is_at(Symbol::Not) {
            clauses.push(self.not(depth)?);
        }
        Ok(joined(clauses, Query::And))
    }

    /// Operands side by side, after any number of NOTs.
    fn not(&mut self, depth: usize) -> Result<Query, QueryError> {
        if let Some(at) = self.take(Symbol::Not) {
            return Ok(Query::Not(self.not(deeper(depth, at)?)?.into()));
        }
        let mut clauses = vec![self.operand(depth)?];
        while self.is_at_operand() {
            clauses.push(self.operand(depth)?);
        }
        Ok(joined(clauses, Query::And))
    }

    fn operand(&mut self, depth: usize) -> Result<Query, QueryError> {
        if let Some(at) = self.take(Symbol::Open) {
            let inner = self.or(deeper(depth, at)?)?;
            self.take(Symbol::Close).ok_or(QueryError::Unclosed(Symbol::Open.name(), at))?;
            return Ok(inner);
        }
        match (self.tokens.pop(), self.last) {
            (Some((Token::Phrase(phrase), _)), _) => Ok(phrase),
            (_, Some((symbol, at))) => Err(QueryError::NothingAfter(symbol.name(), at)),
            (Some((Token::Symbol(Symbol::Close), at)), None) => Err(QueryError::Unopened(at)),
            (Some((Token::Symbol(symbol), at)), None) => {
                Err(QueryError::NothingBefore(symbol.name(), at))
            }
            (None, None) => Err(QueryError::Empty),
        }
    }

    fn is_at(&self, symbol: Symbol) -> bool {
        matches!(self.tokens.last(), Some((Token::Symbol(next), _)) if *next == symbol)
    }

    fn is_at_operand(&self) -> bool {
        matches!(self.tokens.last(), Some((Token::Phrase(_) | Token::Symbol(Symbol::Open), _)))
    }

    /// Consumes this symbol if it is next, and returns its position.
    fn take(&mut self, symbol: Symbol) -> Option<usize> {
        let (_, at) = self.is_at(symbol).then(|| self.tokens.pop())??;
        self.last = Some((symbol, at));
        Some(at)
    }
}

fn deeper(depth: usize, at: usize) -> Result<usize, QueryError> {
    if depth < DEPTH_MAX { Ok(depth + 1) } else { Err(QueryError::TooDeep(at)) }
}

fn joined(mut clauses: Vec<Query>, join: fn(Vec<Query>) -> Query) -> Query {
    if clauses.len() == 1 { clauses.remove(0) } else { join(clauses) }
}
