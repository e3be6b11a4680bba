//! Translates a visitor's action into a step of a script.

use super::world::World;
use crate::scenario::{Action, Count, Pattern, Verb};

impl Action {
    /// Returns the step of a script that does the same in `world`, if there is one.
    pub fn as_verb(&self, world: &World) -> Option<Verb> {
        let only = |id: u32| {
            let (_, message) = world.in_flight().find(|(_, message)| message.id == id && message.from != message.to)?;
            let older = world.in_flight().filter(|(_, other)| {
                other.id < id && (other.from, other.to, other.kind) == (message.from, message.to, message.kind)
            });
            let skip = older.count() as u32;
            Some(Pattern { from: Some(message.from), to: Some(message.to), kind: Some(message.kind), skip })
        };
        let count = Count::Number(1);
        match *self {
            Action::Step(ref verb) => Some(verb.clone()),
            Action::DeliverMessage { id } if world.network().manual() => {
                Some(Verb::Deliver { pattern: only(id)?, count })
            }
            Action::DelayMessage { id, by_us } => Some(Verb::Delay { pattern: only(id)?, count, by_us }),
            Action::DuplicateMessage { id } => Some(Verb::Duplicate { pattern: only(id)?, count }),
            Action::DropMessage { id } => Some(Verb::Drop { pattern: only(id)?, count }),
            Action::DeliverMessage { .. }
            | Action::HoldMessage { .. }
            | Action::ReleaseMessage { .. }
            | Action::TakeOver { .. } => None,
        }
    }
}
