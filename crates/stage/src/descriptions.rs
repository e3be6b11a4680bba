//! Says what a part of the logs is, for a visitor who clicks it and for screen readers.

use super::words;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_views::english::{NO_OP, joined, quoted};
use consensus_views::protocols::logs::overview::{Fill, Overview, Segment};
use consensus_views::protocols::logs::{Cell, EntryStyle};

/// The label of the link from a committed entry to the space–time diagram.
pub const SEE_COMMIT: &str = "See how it was committed";
pub const SEE_DELIVERY: &str = "See it in the diagram";

/// Describes an entry in the log of `node`.
pub fn entry(cell: &Cell, node: NodeId, overview: &Overview, protocol: &AnyProtocol) -> String {
    let index = cell.position;
    let name = match cell.text.chars().next() {
        Some(client) if words::is_of_client(&cell.text) => format!("{}, from client {client},", cell.text),
        _ => quoted(cell.text.to_string()),
    };
    if protocol.problem != Problem::Replication {
        let difference = if cell.differs { " Another node has delivered a different message there." } else { "" };
        return format!("{name} is number {index} in the order in which {node} has delivered.{difference}");
    }

    let mut location = format!("{} {index} of {node}’s log", protocol.position_word);
    if let Some(epoch_word) = protocol.epoch_word
        && cell.epoch > 0
    {
        location += &format!(" ({})", words::epoch(epoch_word, cell.epoch));
    }
    let subject = if !cell.text.is_empty() {
        format!("The command {name} is at {location}.")
    } else if protocol.source().is_some() {
        format!("A no-op, an entry without a command, is at {location}.")
    } else {
        format!("A no-op is at {location}: an entry without a command, which a new {} adds.", protocol.leader_word())
    };
    let status = match cell.style {
        _ if cell.differs => "Another node has committed a different command there.".to_owned(),
        EntryStyle::Confirmed => format!("It is committed, and {node} knows that."),
        EntryStyle::Unheard if overview.is_only_chosen(cell) => {
            "A quorum has accepted it, and it is committed once a node finds that out.".to_owned()
        }
        EntryStyle::Unheard => format!("It is committed, but {node} has not been told yet."),
        EntryStyle::Waiting => "It is not committed.".to_owned(),
        EntryStyle::Replaced => "It was never committed, and will be replaced.".to_owned(),
    };
    let repeat = if cell.again { " Its client has sent it twice, and it takes effect once." } else { "" };
    format!("{subject} {status}{repeat}")
}

/// Describes the band that covers `index` in a row, or returns `None` if there is none.
pub fn band(overview: &Overview, row: (NodeId, usize), index: u64, problem: Problem) -> Option<String> {
    let (node, twin) = row;
    let mut parts = overview.segments.iter().zip(&overview.log(node, twin)?.fills);
    let (segment, fill) =
        parts.find(|(segment, _)| segment.is_band && (segment.first..=segment.last).contains(&index))?;
    let content = segment_content(*segment, fill, problem)?;
    Some(format!("This band stands for entries {} to {}. {node} has {content}.", segment.first, segment.last))
}

/// Describes a segment for screen readers, and names those of the `described` entries that lie in it. Returns `None`
/// if the log has nothing there.
pub fn segment(segment: Segment, fill: &Fill, described: &[Cell], problem: Problem) -> Option<String> {
    let content = segment_content(segment, fill, problem)?;
    let cells = described.iter().filter(|cell| (segment.first..=segment.last).contains(&cell.position));
    let names: Vec<&str> = cells.map(|cell| if cell.text.is_empty() { NO_OP } else { &cell.text }).collect();
    Some(if names.is_empty() { content } else { format!("{content}, ending with {}", names.join(", ")) })
}

/// Says what a log has in a segment, as in "entries 1 to 40 (committed)".
fn segment_content(segment: Segment, fill: &Fill, problem: Problem) -> Option<String> {
    let is_log = problem == Problem::Replication;
    let (stored, settled, [yes, no]) = match fill {
        Fill::Band { agreed, stored } => (*stored, *agreed, ["agreed", "not known to be agreed"]),
        Fill::Stripes(stripes) => {
            let stored = stripes.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
            let committed = stripes.iter().take_while(|stripe| stripe.is_some_and(|stripe| stripe.is_committed));
            let labels = [if is_log { "committed" } else { "delivered" }, "not committed"];
            (stored as u64, committed.count() as u64, labels)
        }
    };
    let range = |from: u64, count: u64, label: &str| match count {
        0 => None,
        1 => Some(format!("entry {from} ({label})")),
        _ => Some(format!("entries {from} to {} ({label})", from + count - 1)),
    };
    let ranges = [range(segment.first, settled, yes), range(segment.first + settled, stored - settled, no)];
    let ranges: Vec<String> = ranges.into_iter().flatten().collect();
    (!ranges.is_empty()).then(|| joined(&ranges))
}
