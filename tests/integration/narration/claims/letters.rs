//! Replays a run to recover the contents of its messages, which the trace does not keep.

use consensus_protocols::protocol::Contents;
use consensus_simulation::simulation::{MessageRecord, MessageStatus, World};
use test_support::visitor::Moment;

/// A message that has been in flight. Messages that were dropped on sending are not recorded.
pub(super) struct SentMessage {
    pub kind: &'static str,
    pub record: MessageRecord,
    pub contents: Contents,
    /// The text of the values that it carries.
    pub values: Vec<String>,
}

impl SentMessage {
    pub(super) fn arrived(&self) -> bool {
        self.record.status == MessageStatus::Arrived
    }
}

/// Plays the run again up to the moment, and calls `after` with the world after each event.
pub(super) fn replay(moment: &Moment<'_>, mut after: impl FnMut(&World)) -> Vec<SentMessage> {
    let (mut world, mut messages) = (moment.session.at(0), Vec::new());
    while world.events() < moment.world.events() {
        let known = world.trace().messages.len();
        assert!(world.step());
        for (slot, flight) in world.oldest_first(|flight| flight.id as usize >= known) {
            let contents = world.message_contents(slot);
            messages.push(SentMessage {
                kind: world.scenario().protocol.message_kinds()[usize::from(flight.kind)].name,
                record: moment.world.trace().messages[flight.id as usize],
                values: contents.commands.iter().map(|(_, command)| world.values().show(command.value)).collect(),
                contents,
            });
        }
        after(&world);
    }
    messages
}
