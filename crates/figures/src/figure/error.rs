//! The error type of figures and slides.

use super::words;
use consensus_protocols::protocol::SettingsError;
use consensus_views::english::{joined, thousands};
use consensus_views::text::shortened;

/// The reason why a figure or a series of slides cannot be made. It displays as a message for the user.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum FigureError {
    /// The request gives a beginning, but the rows show a single moment.
    #[error("the rows show one moment; only the space–time diagram has a start time")]
    RowsWithStart,
    /// The rows are requested with an option of the space–time diagram.
    #[error("only the space–time diagram has a width, a choice of messages and a bare form")]
    RowsWithDiagramOptions,
    /// Both an episode and a beginning are given.
    #[error("an episode has its own beginning; choose an episode or an interval")]
    EpisodeWithStart,
    /// The axis of rounds is requested together with that of time or steps.
    #[error("a diagram has one axis: rounds, time or steps")]
    ConflictingAxes,
    /// A width is given for a slide.
    #[error("a slide has its own width; choose a slide or a width")]
    SlideWithWidth,
    /// A storyboard is requested with an option that does not apply to it.
    #[error("a storyboard shows logs in columns of its own choice, so it has no messages, episodes, axis or bare form")]
    UnsupportedStoryboardOption,
    /// An alternative ending is given for a figure that is not a storyboard.
    #[error("only a storyboard can show another ending")]
    EndingWithoutStoryboard,
    /// The run and its alternative ending do not share a beginning.
    #[error("the other ending must belong to a run that begins like this one")]
    NoCommonBeginning,
    /// The run is a prefix of its alternative ending, or the other way round.
    #[error("the two runs do not part, so there is no other ending")]
    NoDivergence,
    /// A series of slides is requested with an option that does not apply to it.
    #[error(
        "the slides of the beats show the rows, so they take no other figure, episode, axis, width, choice of messages or bare form"
    )]
    UnsupportedSlidesOption,
    /// A series of slides is requested from the perspective of one node.
    #[error("the view of one node has no beats")]
    SlidesWithPerspective,
    /// The range of a series of slides contains no narrated step.
    #[error("the interval has no beat; choose a longer one")]
    NoBeats,
    /// Mermaid is requested for the rows or a storyboard.
    #[error("Mermaid draws the messages of an interval, and not the rows or a storyboard")]
    UnsupportedByMermaid,
    /// The range has too many messages or too much text for Mermaid.
    #[error("the interval is too long for a sequence diagram; choose a shorter one")]
    TooLongForMermaid,
    /// The width of a diagram is outside [`WIDTH_MM`](super::WIDTH_MM).
    #[error("a diagram is {min_mm} to {max_mm} mm wide")]
    WidthOutOfRange { min_mm: u64, max_mm: u64 },
    /// The number of columns is outside [`COLUMNS`](super::COLUMNS).
    #[error("a row has room for {min} to {max} columns")]
    ColumnsOutOfRange { min: u64, max: u64 },
    /// The protocol has no kind of message with this `name`.
    #[error("{protocol} has no message \"{}\"; its messages are {}", shortened(.name), joined(.known))]
    UnknownMessageKind { protocol: String, name: String, known: Vec<String> },
    /// An episode is requested, but the run has none.
    #[error("the run has no episode up to this moment")]
    NoEpisodes,
    /// The number of the episode is not between 1 and `count`.
    #[error("the episodes of the run up to this moment have the numbers 1 to {count}")]
    EpisodeOutOfRange { count: usize },
    /// The range does not begin before its end, which is at `end_us`, after `end_events` events.
    #[error("the interval must begin before its end, which is {}", words::moment(*.end_events, *.end_us))]
    StartAfterEnd { end_us: u64, end_events: u32 },
    /// A log is too long for a storyboard.
    #[error("a storyboard shows up to {} entries; choose an earlier end", thousands(*.max_entries as usize))]
    LogTooLong { max_entries: u64 },
    /// A [budget](consensus_simulation::simulation::budget) has interrupted the drawing.
    #[error("the figure needs more time")]
    Interrupted,
    /// The run or its alternative ending cannot be replayed, because its settings are invalid.
    #[error(transparent)]
    Settings(#[from] SettingsError),
}
