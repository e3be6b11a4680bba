//! The options for a figure, in addition to the basic ones in a [`Request`](super::Request).

use super::{FigureError, slide};
use consensus_protocols::erased::AnyProtocol;
use consensus_simulation::scenario::Recording;

/// The minimum, maximum and default width of a space–time diagram, mm.
pub const WIDTH_MM: (u64, u64, u64) = (80, 400, 160);
pub(super) const DEFAULT_WIDTH_MM: u64 = WIDTH_MM.2;

/// What a figure shows, and its size. Every option has a default.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Options {
    /// The names of the kinds of message that are drawn. By default all kinds.
    pub messages: Option<Vec<String>>,
    /// Whether heartbeats and their replies are drawn. By default only if their own kind is among `messages`, and in a
    /// Mermaid diagram whose beginning is given.
    pub heartbeats: Option<bool>,
    /// The width on paper, mm; see [`WIDTH_MM`]. It does not affect the font size.
    pub width_mm: Option<u64>,
    /// Whether to hide everything that reveals the outcome, for example in an exam.
    pub bare: bool,
    /// Whether the default range is all the events that the scenario demonstrates, even while the cursor is in the
    /// middle of them. If the scenario has just been opened, a storyboard then covers it to its end.
    pub whole_point: bool,
    /// Whether each column is one round of messages. By default it is, unless a beginning is given or the rounds do not
    /// fit.
    pub rounds: bool,
    /// Whether to draw a storyboard, regardless of the request's kind: two to six panels that show the logs at turning
    /// points. `width_mm` and `whole_point` apply to it, but the options for messages and axes do not.
    pub storyboard: bool,
    /// Whether to choose the kind of figure automatically, regardless of the request's kind: a storyboard if the run
    /// has faults and no other option needs a diagram, and otherwise a space–time diagram. Implies `whole_point`.
    pub best: bool,
    /// An alternative ending for a storyboard: a run with the same beginning, whose end becomes the last panel.
    pub otherwise: Option<Recording>,
    /// Whether the figure fills a 16:9 slide, with a font size of at least 1/40 of its height. Any figure can be a
    /// slide. The [advice](super::Figure::advice) reports if text was shortened or the font had to be smaller.
    pub slide: bool,
    /// The number of the episode to show, from 1. An episode is a self-contained part of the run, such as an election.
    /// The default is the one that a violation or a fault has caused, or else the last one. The
    /// [advice](super::Figure::advice) lists others.
    pub episode: Option<usize>,
}

impl Options {
    /// Returns whether an option is set that applies only to a space–time diagram.
    pub(super) fn ask_for_spacetime(&self) -> bool {
        self.messages.is_some()
            || self.heartbeats.is_some()
            || self.width_mm.is_some()
            || self.episode.is_some()
            || self.bare
            || self.rounds
    }

    /// Returns the widths to try in order until the figure fits, mm.
    pub(super) fn widths_mm(&self) -> impl Iterator<Item = u64> + use<> {
        let widths =
            if self.slide { slide::WIDTHS_MM.to_vec() } else { vec![self.width_mm.unwrap_or(DEFAULT_WIDTH_MM)] };
        widths.into_iter()
    }

    /// Resolves the names in `messages` to indices into the message kinds of `protocol`. Fails on an unknown name.
    pub(super) fn kinds(&self, protocol: &AnyProtocol) -> Result<Option<Vec<u8>>, FigureError> {
        let kinds = protocol.message_kinds();
        let index_of = |name: &String| {
            let exact = kinds.iter().position(|kind| kind.name == name);
            let found = exact.or_else(|| kinds.iter().position(|kind| kind.name.eq_ignore_ascii_case(name.trim())));
            found.map(|index| index as u8).ok_or_else(|| FigureError::UnknownMessageKind {
                protocol: protocol.title.to_owned(),
                name: name.clone(),
                known: kinds.iter().map(|kind| kind.name.to_owned()).collect(),
            })
        };
        self.messages.as_ref().map(|names| names.iter().map(index_of).collect()).transpose()
    }
}
