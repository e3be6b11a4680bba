//! Chooses a message's *sign*: the icon that represents it in the animation. A sign shows the command that the message
//! carries, or else the message's purpose, such as a vote or an acknowledgement.

use consensus_protocols::protocol::{Contents, Purpose};
use consensus_simulation::simulation::World;
use consensus_views::colour::{self, Names};
use consensus_views::state::flights::{Flight, News, command_shown_to};
use std::rc::Rc;

/// The shape of a sign.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Glyph {
    /// A box like a log entry's: a command that the receiver should store.
    Command,
    /// A question mark: the sender wants to lead, or wants another leader.
    Ask,
    /// A check mark on a disc: a vote or a promise.
    Yes,
    /// A cross on a square: a rejection.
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
pub struct Sign {
    pub glyph: Glyph,
    /// The name of the first command that the message carries, ignoring no-ops. A vote or a promise that reports
    /// several entries has their number instead.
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
        let full_sign = || Sign::of(&message.contents, names);
        match message.news {
            News::Yes => full_sign(),
            News::No => Sign::bare(Glyph::Plain),
            News::Confirms => {
                let (from, to) = (message.flight.from, message.flight.to);
                let committed = command_shown_to(world, from, to, message.contents.confirmed);
                let colour =
                    committed.map_or_else(|| full_sign().colour, |command| colour::colour(command, world.values()));
                Sign { colour, ..Sign::bare(Glyph::Commit) }
            }
        }
    }

    /// Returns the sign for the contents of a message.
    pub fn of(contents: &Contents, names: &Names<'_>) -> Sign {
        let glyph = match contents.purpose {
            Purpose::Store | Purpose::CatchUp if !contents.commands.is_empty() => Glyph::Command,
            Purpose::AskToLead => Glyph::Ask,
            Purpose::Support => Glyph::Yes,
            Purpose::Refuse => Glyph::No,
            Purpose::Stored => Glyph::Stored,
            Purpose::Confirm => Glyph::Commit,
            Purpose::Store | Purpose::CatchUp | Purpose::Alive => Glyph::Plain,
        };
        let more = contents.commands.len().saturating_sub(1);
        if glyph == Glyph::Yes && more > 0 {
            return Sign { name: Some(format!("{} entries", more + 1).into()), more, ..Sign::bare(glyph) };
        }
        let first_command = contents.commands.iter().find(|(_, command)| !command.is_noop());
        let (name, colour) = first_command.map(|(_, command)| names.of(*command)).unzip();
        Sign {
            glyph,
            name,
            colour: colour.flatten(),
            committed: first_command.is_some_and(|(index, _)| (1..=contents.confirmed).contains(index)),
            more,
            vote: None,
        }
    }
}
