//! The user-facing text for slides: dialog labels, notes on the slides, and warnings for their author.
//!
//! A series has one slide for each *beat*, a narrated step of the run.

use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::sorting::CompactSort;
use consensus_views::english::{joined, nodes, upper};

pub const EACH_BEAT: &str = "Every beat as a slide";
pub const AS_SLIDE: &str = "Fit a slide (16:9)";
pub const SAVE_SLIDES: &str = "Save slides";
pub const SAVING_SLIDES: &str = "Saving the slides…";

/// Names the slide in the preview, as in "Slide 3 of 12".
pub fn slide_of(number: usize, count: usize) -> String {
    format!("Slide {number} of {count}")
}

pub(crate) const SHORTENED: &str = "Each number has only its first sentence, because the slide has no room for more.";
pub(crate) const SCROLLS: &str = "The run has more columns than fit on a slide, so later ones take the places of earlier ones. To avoid that, choose a shorter interval.";
pub(crate) const BETWEEN_SIDES: &str = "No message passes between the sides.";
pub(crate) const COMMIT_LINE: &str = "committed up to here";

pub(crate) fn page(number: usize, count: usize) -> String {
    format!("{number} / {count}")
}

/// Prefixes a caption with the run's `title`, for a slide whose own title names a beat.
pub(crate) fn caption_with_title(title: &str, caption: &str) -> String {
    if title.is_empty() { caption.to_owned() } else { format!("{} · {caption}", title.trim_end_matches('.')) }
}

/// Names the side of a partition with this index.
pub(crate) fn side(index: usize) -> String {
    format!("side {}", char::from(b'A' + index as u8))
}

/// Returns the note on one side of a partition, in which `up` of the `members` take part. The side is named by a letter
/// if `side_index` is given, or else by its members.
pub(crate) fn side_note(side_index: Option<usize>, members: NodeSet, up: usize, title: &str, text: &str) -> String {
    let name = side_index.map_or_else(|| nodes(members), |index| upper(&side(index)));
    let size = match up {
        _ if up == members.len() => title.to_lowercase(),
        0 => "no node takes part".to_owned(),
        1 => "one of them takes part".to_owned(),
        _ => format!("{} of them take part", consensus_views::english::number(up)),
    };
    format!("{name}: {size}, {text}.")
}

/// Says that only some messages of a beat are drawn. They go to these `receivers`.
pub(crate) fn drawn_receivers_note(receivers: NodeSet) -> String {
    match receivers.len() {
        0 => "The messages are not drawn.".to_owned(),
        1 => format!("Only the messages to {} are drawn.", nodes(receivers)),
        _ => "Only some of the messages are drawn.".to_owned(),
    }
}

/// Counts the messages that are held back or late, given their `receivers`.
pub(crate) fn undelivered(receivers: impl Iterator<Item = NodeId>) -> Option<String> {
    let mut receivers = Vec::from_iter(receivers);
    receivers.compact_sort();
    let counts =
        Vec::from_iter(receivers.chunk_by(|a, b| a == b).map(|group| format!("{} to {}", group.len(), group[0])));
    (!counts.is_empty()).then(|| format!("Delayed messages, not drawn: {}.", joined(&counts)))
}

/// Suggests how to get a larger font on a slide.
pub(crate) fn small_font_remedy(has_interval: bool) -> &'static str {
    match has_interval {
        true => "Choose a shorter interval, or a slide for each beat.",
        false => "Use fewer nodes or columns, or shorter values.",
    }
}

/// Warns that a slide is `ratio` times as high as its smallest font, which exceeds `max_ratio`.
pub(crate) fn small_font_warning(ratio: i32, max_ratio: i32, remedy: &str) -> String {
    format!("The smallest type is 1/{ratio} of the slide’s height, and a lecture hall needs 1/{max_ratio}. {remedy}")
}

pub(crate) fn omitted_notes_warning(notes: &[String]) -> String {
    format!("The slide has no room for these notes: {}", notes.join(" "))
}

pub(crate) fn shortened_slides_warning(slides: impl Iterator<Item = usize>) -> String {
    let numbers: Vec<String> = slides.map(|number| number.to_string()).collect();
    let slides = if numbers.len() == 1 { "slide" } else { "slides" };
    format!("Some notes are left out on {slides} {}, for lack of room.", joined(&numbers))
}

pub(crate) fn too_many_beats(limit: usize, event: u32) -> String {
    format!(
        "Only the first {limit} beats have a slide. For the next ones, begin at event {event} (on the command line, --from-event {event})."
    )
}
