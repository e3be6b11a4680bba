//! Translates a user's interactive action into the equivalent script instruction, a [`Verb`].

use super::world::World;
use crate::scenario::{Action, Count, Pattern, Verb};

impl Action {
    /// Returns the script instruction that has the same effect in `world`, if there is one.
    pub fn as_verb(&self, world: &World) -> Option<Verb> {
        let pattern_for = |id| message_pattern(world, id);
        let count = Count::Number(1);
        match *self {
            Action::Step(Verb::Suspend | Verb::HandBack) => None,
            Action::Step(ref verb) => Some(verb.clone()),
            Action::DeliverMessage { id } if world.network().manual() => {
                Some(Verb::Deliver { pattern: pattern_for(id)?, count })
            }
            Action::DelayMessage { id, by_us } => Some(Verb::Delay { pattern: pattern_for(id)?, count, by_us }),
            Action::DuplicateMessage { id } => Some(Verb::Duplicate { pattern: pattern_for(id)?, count }),
            Action::DropMessage { id } => Some(Verb::Drop { pattern: pattern_for(id)?, count }),
            Action::DeliverMessage { .. }
            | Action::HoldMessage { .. }
            | Action::ReleaseMessage { .. }
            | Action::TakeOver { .. } => None,
        }
    }
}

/// Returns a pattern whose first match is the message `id`, or `None` if that is not in flight between two nodes.
///
/// Scripts cannot refer to message ids, so the pattern names the link and the kind, and skips the older matches.
fn message_pattern(world: &World, id: u32) -> Option<Pattern> {
    let (_, message) = world.in_flight().find(|(_, message)| message.id == id && message.from != message.to)?;
    let older = world.in_flight().filter(|(_, other)| {
        other.id < id && (other.from, other.to, other.kind) == (message.from, message.to, message.kind)
    });
    let skip = older.count() as u32;
    Some(Pattern { from: Some(message.from), to: Some(message.to), kind: Some(message.kind), skip })
}
