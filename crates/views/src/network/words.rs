//! The user-facing text about a run's network: its model, its delays and its clocks.
//!
//! Δ is the bound on delays, GST is the time from which it holds, and a *lapse* is a period in which it is violated.

use super::{Bound, NetworkStatus, NodeClock, Outlook, Timing, models};
use crate::english::{short_seconds, upper};
use consensus_protocols::protocol::Problem;
use consensus_protocols::protocol::ProtocolInfo;
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::LapseCause;

pub const CLOCKS: &str = "The clocks of this run";
pub const CLOCK_COLUMNS: [&str; 4] = ["Node", "Clock shows", "Ahead of true time", "Drift"];
pub const CLOCKS_NOTE: &str =
    "A node measures its timeouts on its own clock. A drift of 100 ppm gains 0.1 ms in each second.";

pub const RECONNECT: &str = "Reconnect it";
pub const PARTITION: &str = "Partition";
pub const PARTITION_HINT: &str = "Divide the nodes into groups";

/// Returns the name of a run's network: its article, its adjective, and the words after "network".
pub fn name(model: Model, timing: Timing) -> [&'static str; 3] {
    let article = models::article(model);
    let adjective = models::model(model);
    match timing {
        Timing::Ended { .. } => [article, "no longer synchronous", "."],
        Timing::BeforeGst { .. } => [article, adjective, ", before GST."],
        Timing::Kept | Timing::Unenforced | Timing::AfterGst(_) => [article, adjective, "."],
    }
}

/// Describes when and why the timing bounds failed or were restored. Returns `None` if they have always held.
pub fn timing(timing: Timing) -> Option<String> {
    Some(match timing {
        Timing::Kept => return None,
        Timing::Unenforced => "Messages are delivered by hand, so nothing enforces Δ.".to_owned(),
        Timing::Ended { cause, at } => format!("Synchrony ended at {}: {}.", short_seconds(at), lapse(cause)),
        Timing::BeforeGst { cause: None, .. } => "The network is unstable, so GST has not come yet.".to_owned(),
        Timing::BeforeGst { cause: Some(cause), withdrawn: None } => {
            format!("{}, so GST has not come yet.", upper(&lapse(cause)))
        }
        Timing::BeforeGst { cause: Some(cause), withdrawn: Some(gst) } => {
            format!("{}, so {} was not GST. GST has not come yet.", upper(&lapse(cause)), short_seconds(gst))
        }
        Timing::AfterGst(gst) => {
            format!("The bounds have held since {}. That is GST, unless they fail again.", short_seconds(gst))
        }
    })
}

/// Returns the cause of a lapse as a clause.
fn lapse(cause: LapseCause) -> String {
    match cause {
        LapseCause::Pause(node) => format!("{node} was paused"),
        LapseCause::Clock(node) => format!("the clock of {node} was changed"),
        LapseCause::SlowDisk(node) => format!("the disk of {node} was slower than Δ"),
        _ => lapse_without_node(cause).to_owned(),
    }
}

/// Returns the cause of a lapse as a clause that names no node.
pub fn lapse_without_node(cause: LapseCause) -> &'static str {
    match cause {
        LapseCause::Cut => "a link was cut",
        LapseCause::Pause(_) => "a node was paused",
        LapseCause::Slowdown => "messages were slowed down beyond Δ",
        LapseCause::LostMessage => "a message was lost",
        LapseCause::Clock(_) => "a clock was changed",
        LapseCause::SlowDisk(_) => "a disk was slower than Δ",
        _ => "a message was delayed beyond Δ",
    }
}

/// Returns a short label for the cause of a lapse, which is shown instead of Δ.
pub fn lapse_label(cause: LapseCause) -> String {
    match cause {
        LapseCause::Cut => "link cut".to_owned(),
        LapseCause::Pause(node) => format!("{node} paused"),
        LapseCause::Slowdown => "slowdown".to_owned(),
        LapseCause::LostMessage => "lost message".to_owned(),
        LapseCause::Clock(_) => "clock change".to_owned(),
        LapseCause::SlowDisk(_) => "slow disk".to_owned(),
        _ => "late message".to_owned(),
    }
}

/// Returns the note below the network's name: a warning if safety is at risk, and an explanation. GST alone causes no
/// note, since a partially synchronous run is within its model both before and after GST.
pub fn note(
    protocol: &ProtocolInfo,
    timing: Timing,
    outlook: Option<Outlook>,
) -> Option<(Option<&'static str>, String)> {
    let Note { warning, explanation, unpromised_progress } = note_parts(protocol, timing, outlook)?;
    Some((warning, format!("{explanation} {}", unpromised_progress.unwrap_or_default()).trim().to_owned()))
}

/// The parts of a [`note`], in their order.
pub struct Note {
    pub warning: Option<&'static str>,
    pub explanation: String,
    pub unpromised_progress: Option<&'static str>,
}

pub fn note_parts(protocol: &ProtocolInfo, timing: Timing, outlook: Option<Outlook>) -> Option<Note> {
    let timing_text =
        if matches!(timing, Timing::Ended { .. } | Timing::Unenforced) { self::timing(timing) } else { None };
    let title = protocol.title;
    if let Some(Outlook::Unsafe(assumption)) = outlook {
        let outside = format!("{title} is outside its model: {}.", assumption.breach());
        let timing_is_cause = crate::state::safety::rests_on_bounds(protocol) && timing != Timing::Unenforced;
        let explanation = if timing_is_cause { timing_text.unwrap_or(outside) } else { outside };
        return Some(Note {
            warning: Some(lost_guarantee(assumption, protocol)),
            explanation,
            unpromised_progress: None,
        });
    }
    let safety = (outlook == Some(Outlook::Safe)).then(|| format!("{title} is still safe."));
    let sentences: Vec<String> = [timing_text, safety].into_iter().flatten().collect();
    let unpromised_progress = outlook.and_then(unpromised_progress);
    if sentences.is_empty() && unpromised_progress.is_none() {
        return None;
    }
    Some(Note { warning: None, explanation: sentences.join(" "), unpromised_progress })
}

fn unpromised_progress(outlook: Outlook) -> Option<&'static str> {
    match outlook {
        Outlook::SafeWithoutProgress => Some("Still safe; progress is not promised."),
        Outlook::WithoutProgress => Some("Progress is not promised in this network."),
        Outlook::Safe | Outlook::Unsafe(_) => None,
    }
}

/// Returns the label of the delay bound, shown beside the chart of delays.
pub fn bound(bound: Bound) -> String {
    match bound {
        Bound::Holds(us) => format!("Δ = {}", short_seconds(us)),
        Bound::Suspended(_) => "unstable".to_owned(),
        Bound::None => "no bound".to_owned(),
        Bound::Adversary => "adversary".to_owned(),
    }
}

/// Returns the label beside the clock icons.
pub fn clocks(status: &NetworkStatus) -> &'static str {
    if status.clocks.is_empty() {
        "no node can rely on its clock"
    } else if status.clocks_are_perfect() {
        "perfect clocks"
    } else if status.clocks_drift() {
        "clocks drift"
    } else {
        "clocks differ"
    }
}

/// Formats a clock's reading, its offset from the true time, and its drift.
pub fn clock(clock: &NodeClock) -> [String; 3] {
    let sign = |negative: bool| if negative { '−' } else { '+' };
    let ahead = clock.ahead_us.unsigned_abs();
    [
        format!("{} s", crate::english::seconds(clock.shows_us)),
        format!("{}{}.{:03} ms", sign(clock.ahead_us < 0), ahead / 1000, ahead % 1000),
        format!("{}{} ppm", sign(clock.ppm < 0), clock.ppm.unsigned_abs()),
    ]
}

/// Returns a sentence that names the guarantee that is lost when `assumption` is broken.
fn lost_guarantee(assumption: Assumption, protocol: &ProtocolInfo) -> &'static str {
    match (assumption, protocol.problem) {
        (Assumption::LeaseClocks, _) => "Linearizable reads are no longer promised.",
        (_, Problem::Consensus) => "Agreement is no longer promised.",
        _ => "Safety is no longer promised.",
    }
}
