//! What the messages of Ben-Or do not show: how a node comes to its next value, and which messages it counts.

use super::stretch::{Mark, MarkKind};
use super::words;
use crate::colour::Label;
use consensus_engine::protocol::pseudocode::{AppliedRule, Operand};
use consensus_engine::simulation::World;

/// Returns whether the run is one of Ben-Or.
pub(crate) fn are_tossed(world: &World) -> bool {
    world.scenario().protocol.id == "ben-or"
}

/// Returns whether a node that applies these rules to a message makes use of it.
pub(super) fn counts(rules: &[AppliedRule]) -> bool {
    rules.iter().any(|applied| matches!(applied.rule.name, "COUNT_REPORT" | "COUNT_PROPOSAL" | "LEARN"))
}

/// Returns the mark for a rule that was applied in the last event, if it has given the node its next value.
pub(super) fn mark(world: &World, applied: &AppliedRule) -> Option<Mark> {
    let (kind, verb) = match applied.rule.name {
        "TOSS" | "TOSS_SHARED" | "GLOBAL_COIN" => (MarkKind::Toss, words::TOSSES),
        "ADOPT" => (MarkKind::Adoption, words::ADOPTS),
        _ => return None,
    };
    let Some(Operand::Value(value)) = applied.operands.first() else { return None };
    let event = world.events() - 1;
    let (node, value) = (world.trace().events[event as usize].node, Label::value(*value, world.values()));
    Some(Mark { event, node, kind, text: format!("{node} {verb} {}", value.text).into() })
}
