//! The sign of a message: what it carries, or what it is for.

use crate::colour::{self, Names};
use crate::state::flights::{Flight, News, command_towards};
use consensus_engine::protocol::{Contents, Purpose};
use consensus_engine::simulation::World;
use std::rc::Rc;

/// The shape of a sign.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Glyph {
    /// The cell of a command that the receiver is to store.
    Command,
    /// A question mark: the sender wants to lead, or wants another leader.
    Ask,
    /// A check mark on a disc: a vote or a promise.
    Yes,
    /// A cross on a square: a refusal.
    No,
    /// A check mark in a ring: an acknowledgement.
    Stored,
    /// A small square in the colour of a command: it is committed.
    Commit,
    /// A small arrowhead: a heartbeat, or another message that carries nothing new.
    Plain,
}

/// How a message is drawn.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Sign {
    pub glyph: Glyph,
    /// The name of the first command that the message carries; `None` for a no-op, and if it carries none.
    pub name: Option<Rc<str>>,
    /// The colour of that command.
    pub colour: Option<u8>,
    /// Whether the message says that this command is committed.
    pub committed: bool,
    /// How many further commands it carries.
    pub more: usize,
    /// What the message votes for or acknowledges, in a word or two.
    pub vote: Option<Rc<str>>,
}

impl Sign {
    /// Returns a sign without a command.
    pub fn bare(glyph: Glyph) -> Sign {
        Sign { glyph, name: None, colour: None, committed: false, more: 0, vote: None }
    }

    /// Returns the sign of a moving message, which shows only what is new to its receiver.
    pub(super) fn in_flight(world: &World, message: &Flight<'_>, names: &Names<'_>) -> Sign {
        let carried = || Sign::of(&message.contents, names);
        match message.news {
            News::Yes => carried(),
            News::No => Sign::bare(Glyph::Plain),
            News::Confirms => {
                let (from, to) = (message.flight.from, message.flight.to);
                let committed = command_towards(world, from, to, message.contents.confirmed);
                let colour = committed.map_or_else(|| carried().colour, |own| colour::colour(own, world.values()));
                Sign { colour, ..Sign::bare(Glyph::Commit) }
            }
        }
    }

    /// Returns the sign for the contents of a message.
    pub(crate) fn of(contents: &Contents, names: &Names<'_>) -> Sign {
        let glyph = match contents.purpose {
            Purpose::Store | Purpose::CatchUp if !contents.commands.is_empty() => Glyph::Command,
            Purpose::AskToLead => Glyph::Ask,
            Purpose::Support => Glyph::Yes,
            Purpose::Refuse => Glyph::No,
            Purpose::Stored => Glyph::Stored,
            Purpose::Confirm => Glyph::Commit,
            Purpose::Store | Purpose::CatchUp | Purpose::Alive => Glyph::Plain,
        };
        let first = contents.commands.iter().find(|(_, command)| !command.is_noop());
        let (name, colour) = first.map(|(_, command)| names.of(*command)).unzip();
        Sign {
            glyph,
            name,
            colour: colour.flatten(),
            committed: first.is_some_and(|(position, _)| (1..=contents.confirmed).contains(position)),
            more: contents.commands.len().saturating_sub(1),
            vote: None,
        }
    }
}
