//! Adds a short text to the icon ([`Sign`]) of a vote or an acknowledgement that says what it is for, such as "for n2"
//! or the name of a command.

use super::signs::{Glyph, Sign};
use super::words;
use consensus_protocols::protocol::{Command, Contents, Fields, NodeId, Problem};
use consensus_simulation::simulation::World;
use consensus_views::protocols::label::Labelled;
use consensus_views::protocols::{self, payload};
use consensus_views::state::run;

/// The reply to a Prepare in Paxos and Multi-Paxos.
const PROMISE: &str = "Promise";

/// A message that may be a vote.
pub(super) struct Vote<'a> {
    /// The index of the message's kind in its protocol.
    pub kind: u8,
    pub from: NodeId,
    pub to: NodeId,
    pub contents: &'a Contents,
    /// Reads the message's fields. This is lazy, because it is slow and most protocols do not need them.
    pub fields: &'a dyn Fn() -> Fields,
}

impl Vote<'_> {
    /// Returns `sign` with its `vote` set to what the message votes for, or to `None` if the message is not a vote.
    /// A command from a sequencer gets its number instead.
    pub(super) fn label(&self, world: &World, sign: Sign) -> Sign {
        let kind = run::message_kind(world, self.kind);
        if let (Glyph::Command, Some(name), Some((number @ 1.., _))) =
            (sign.glyph, &sign.name, self.contents.commands.first())
            && run::problem(world) == Problem::Broadcast
            && world.needed_node().is_some()
        {
            return Sign { name: Some(format!("{} {name}", words::sequence_number(*number)).into()), ..sign };
        }
        let vote = match (sign.glyph, protocols::view(world.scenario().protocol).vote) {
            // A promise is a check mark, as in the table of ballots, with the value that it reports.
            (Glyph::Yes, _) if kind.name == PROMISE => sign.name.as_ref().map(|name| format!("✓ {name}").into()),
            (Glyph::Yes, _) if kind.reply => Some(format!("for {}", self.to).into()),
            (Glyph::Ask | Glyph::Yes, Some(describe_vote)) => {
                let names = |commands: &[Command]| payload::commands(world, commands);
                let contents = self.contents;
                let fields = &(self.fields)();
                describe_vote(&Labelled { kind: kind.name, from: self.from, contents, fields, names: &names })
                    .map(Into::into)
            }
            (Glyph::Yes | Glyph::Stored, _) if sign.more == 0 => sign.name.clone(),
            _ => None,
        };
        Sign { vote, ..sign }
    }
}
