//! Collects the declarations shown above a protocol's pseudocode: its assumptions, state variables and messages.

use consensus_protocols::protocol::pseudocode::{Declaration, Declared};
use consensus_simulation::scenario::Scenario;

/// The declarations of one kind.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    pub heading: &'static str,
    pub declarations: Vec<Declaration>,
}

/// Returns the non-empty sections for the scenario's protocol, without the declarations that its settings disable.
pub fn preamble(scenario: &Scenario) -> Vec<Section> {
    let declarations = scenario.protocol.pseudocode().map(|code| code.declarations()).unwrap_or_default();
    let setup = scenario.setup();
    let section = |kind: &Declared| {
        let matching =
            declarations.iter().filter(|declaration| declaration.kind == *kind && declaration.exists(&setup));
        Section { heading: kind.heading(), declarations: matching.copied().collect() }
    };
    Declared::ALL.iter().map(section).filter(|section| !section.declarations.is_empty()).collect()
}
