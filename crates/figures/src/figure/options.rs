//! The choices for a figure beyond those of a [`Request`](super::Request).

use super::{slide, words};
use consensus_engine::erased::AnyProtocol;
use consensus_engine::scenario::Recording;

/// The least, the greatest and the default width of a space–time diagram, mm.
pub const WIDTH_MM: (u64, u64, u64) = (80, 400, 160);

/// What a space–time diagram shows, and how wide it is. Each choice has a default.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Options {
    /// The names of the kinds of message that are drawn. By default all kinds.
    pub messages: Option<Vec<String>>,
    /// Whether heartbeats and their replies are drawn. By default only if their own kind is among `messages`, and in a
    /// Mermaid diagram whose beginning is given.
    pub heartbeats: Option<bool>,
    /// The width on paper, mm; see [`WIDTH_MM`]. The letters keep their size.
    pub width_mm: Option<u64>,
    /// Whether to leave out all that reveals the outcome, as for an exam.
    pub bare: bool,
    /// Whether a scenario's point is the default range even while the cursor is in the middle of it. At the opening of a
    /// scenario, a storyboard then tells it whole.
    pub whole_point: bool,
    /// Whether each column is one round of messages. By default it is, unless a beginning is given or the rounds do not fit.
    pub rounds: bool,
    /// Whether the figure is a storyboard, whatever the request's kind: the logs at two to six turning points. Of the other
    /// choices, it has only the width and `whole_point`.
    pub storyboard: bool,
    /// Whether the figure is the one that tells the run best, whatever the request's kind: a storyboard if the run has faults and
    /// no other choice needs a diagram, and otherwise the space–time diagram. It implies `whole_point`.
    pub best: bool,
    /// For a storyboard: a run with the same beginning, whose end becomes the last panel.
    pub otherwise: Option<Recording>,
    /// Whether the figure fills a slide of 16:9, with type of at least 1/40 of its height. The advice says what was shortened
    /// for that, or that the type is smaller. Any figure can be a slide.
    pub slide: bool,
    /// The number of the episode that is shown, from 1. By default it is the one that a violation or a fault has caused, or
    /// else the last one. The [advice](super::Figure::advice) lists others.
    pub episode: Option<usize>,
}

impl Options {
    /// Returns whether they make a choice that only a space–time diagram has.
    pub(super) fn ask_for_spacetime(&self) -> bool {
        let has_value = self.messages.is_some() || self.heartbeats.is_some() || self.width_mm.is_some();
        has_value || self.episode.is_some() || self.bare || self.rounds
    }

    /// Returns the widths for which a figure that adapts to its width is drawn, mm, until one of them fits.
    pub(super) fn widths_mm(&self) -> impl Iterator<Item = u64> + use<> {
        if self.slide { slide::WIDTHS_MM.to_vec() } else { vec![self.width_mm.unwrap_or(WIDTH_MM.2)] }.into_iter()
    }

    /// Returns the indices of the chosen kinds among those of `protocol`. An error is one sentence.
    pub(super) fn kinds(&self, protocol: &AnyProtocol) -> Result<Option<Vec<u8>>, String> {
        let kinds = protocol.message_kinds();
        let index_of = |name: &String| {
            let exact = kinds.iter().position(|kind| kind.name == name);
            let found = exact.or_else(|| kinds.iter().position(|kind| kind.name.eq_ignore_ascii_case(name.trim())));
            found.map(|index| index as u8).ok_or_else(|| words::no_such_kind(protocol, name))
        };
        self.messages.as_ref().map(|names| names.iter().map(index_of).collect()).transpose()
    }
}
