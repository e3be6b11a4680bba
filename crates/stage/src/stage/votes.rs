//! What a vote is for, as its sign shows it.

use super::signs::{Glyph, Sign};
use crate::protocols::label::Labelled;
use crate::protocols::{self, payload};
use crate::state::run;
use consensus_engine::protocol::{Command, Contents, Fields, NodeId};
use consensus_engine::simulation::World;

/// A message that may be a vote.
pub(super) struct Vote<'a> {
    pub kind: u8,
    pub from: NodeId,
    pub to: NodeId,
    pub contents: &'a Contents,
    /// Returns its fields. Most protocols do not need them, and reading them takes time.
    pub fields: &'a dyn Fn() -> Fields,
}

impl Vote<'_> {
    /// Returns `sign` with what the message votes for. The sign of any other message stays as it is.
    pub(super) fn label(&self, world: &World, sign: Sign) -> Sign {
        let kind = run::message_kind(world, self.kind);
        let vote = match (sign.glyph, protocols::view(world.scenario().protocol).vote) {
            // A promise may carry a command, but it supports the node that has asked.
            (Glyph::Yes, _) if kind.reply => Some(format!("for {}", self.to).into()),
            (Glyph::Ask | Glyph::Yes, Some(read)) => {
                let names = |own: &[Command]| payload::commands(world, own);
                let (contents, fields) = (self.contents, &(self.fields)());
                read(&Labelled { kind: kind.name, from: self.from, contents, fields, names: &names }).map(Into::into)
            }
            (Glyph::Yes | Glyph::Stored, _) if sign.more == 0 => sign.name.clone(),
            _ => None,
        };
        Sign { vote, ..sign }
    }
}
