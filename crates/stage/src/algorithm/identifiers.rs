//! The names under which the page shows variables. Reports keep their released names, some of which are phrases, such as
//! "CEPOCH of". A line of code cannot be read with a phrase in it.

use crate::protocols;
use consensus_engine::erased::AnyProtocol;

/// Returns the identifier of the variable that a report calls `name`.
pub(crate) fn identifier(protocol: &AnyProtocol, name: &'static str) -> &'static str {
    protocols::view(protocol).identifiers.iter().find(|(own, _)| *own == name).map_or(name, |(_, word)| word)
}

/// Returns a row of pseudocode or a declaration with the identifier of each variable.
pub fn with_identifiers(protocol: &AnyProtocol, code: &str) -> String {
    protocols::view(protocol).identifiers.iter().fold(code.to_owned(), |code, (name, word)| code.replace(name, word))
}
