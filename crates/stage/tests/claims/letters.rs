//! The messages of a run with their contents, which the trace does not keep.

use crate::claims::visitor::Moment;
use consensus_engine::protocol::Contents;
use consensus_engine::simulation::{MessageRecord, MessageStatus, World};

/// A message that was in flight. One that was lost as it was sent has no letter.
pub struct Letter {
    pub kind: &'static str,
    pub record: MessageRecord,
    pub contents: Contents,
    /// The text of the values that it carries.
    pub values: Vec<String>,
}

impl Letter {
    pub fn arrived(&self) -> bool {
        self.record.status == MessageStatus::Arrived
    }
}

/// Plays the run again up to the moment, and calls `after` with the world after each event.
pub fn replay(moment: &Moment<'_>, mut after: impl FnMut(&World)) -> Vec<Letter> {
    let (mut world, mut letters) = (moment.session.at(0), Vec::new());
    while world.events() < moment.world.events() {
        let known = world.trace().messages.len();
        assert!(world.step());
        for (slot, flight) in world.oldest_first(|flight| flight.id as usize >= known) {
            let contents = world.message_contents(slot);
            letters.push(Letter {
                kind: world.scenario().protocol.message_kinds()[usize::from(flight.kind)].name,
                record: moment.world.trace().messages[flight.id as usize],
                values: contents.commands.iter().map(|(_, command)| world.values().show(command.value)).collect(),
                contents,
            });
        }
        after(&world);
    }
    letters
}
