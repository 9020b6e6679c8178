//! Why a recipe makes no machine.

use kernel::Param;
use std::fmt;

/// A recipe that makes no machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unbuildable {
    /// The recipe has another number of parameters than the lab.
    Params {
        /// How many the recipe has.
        given: usize,
        /// How many the lab has.
        wanted: usize,
    },
    /// A parameter is out of its range.
    OutOfRange(&'static Param, i64),
    /// The recipe names data that are not loaded.
    DataMissing(u64),
    /// The parameters do not go together.
    Refused(String),
}

impl fmt::Display for Unbuildable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unbuildable::Params { given, wanted } => {
                write!(f, "{given} parameters were given, this lab has {wanted}")
            }
            Unbuildable::OutOfRange(param, value) => {
                let (low, high) = param.range.bounds();
                write!(f, "{} cannot be {value}: it goes from {low} to {high}", param.key)
            }
            Unbuildable::DataMissing(digest) => write!(
                f,
                "this run uses data from a file (digest {digest:016x}), and a link does not hold \
                 the data: load the same file to see it"
            ),
            Unbuildable::Refused(why) => f.write_str(why),
        }
    }
}

impl std::error::Error for Unbuildable {}
