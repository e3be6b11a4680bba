//! What stands before the first line: the assumptions, the state and the messages.

use consensus_engine::protocol::pseudocode::{Declaration, Declared};
use consensus_engine::scenario::Scenario;

/// The declarations of one kind.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Section {
    pub heading: &'static str,
    pub declarations: Vec<Declaration>,
}

/// Returns the sections that precede the lines of the scenario's protocol, under the scenario's settings.
pub fn preamble(scenario: &Scenario) -> Vec<Section> {
    let all = scenario.protocol.pseudocode().map(|code| code.declarations()).unwrap_or_default();
    let setup = scenario.setup();
    let section = |kind: &Declared| {
        let own = all.iter().filter(|declared| declared.kind == *kind && declared.exists(&setup));
        Section { heading: kind.heading(), declarations: own.copied().collect() }
    };
    Declared::ALL.iter().map(section).filter(|section| !section.declarations.is_empty()).collect()
}
