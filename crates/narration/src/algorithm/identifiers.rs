//! Maps the names of a protocol's variables to the identifiers that the page shows in pseudocode.
//!
//! The names in reports must stay stable across releases, but some are phrases, such as "CEPOCH of", which would make a
//! line of code unreadable.

use consensus_protocols::erased::AnyProtocol;
use consensus_views::protocols;

/// Returns the identifier of the variable that a report calls `name`.
pub(crate) fn identifier(protocol: &AnyProtocol, name: &'static str) -> &'static str {
    let identifiers = &protocols::view(protocol).identifiers;
    identifiers.iter().find(|(report_name, _)| *report_name == name).map_or(name, |(_, identifier)| identifier)
}

/// Replaces each variable name in a row of pseudocode or a declaration with its identifier.
pub fn with_identifiers(protocol: &AnyProtocol, code: &str) -> String {
    protocols::view(protocol)
        .identifiers
        .iter()
        .fold(code.to_owned(), |code, (name, identifier)| code.replace(name, identifier))
}
