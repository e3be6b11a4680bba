//! What opens beside the stage.

use crate::protocols::neutral;
use consensus_engine::properties::Name;
use consensus_engine::protocol::{MessageKind, NodeId};

pub const LABEL: &str = "Details";
pub const PROPERTIES: &str = "Guarantees";
pub const MESSAGES: &str = "Messages in flight";
pub const PROPERTIES_NOTE: &str = "What the protocol guarantees, and whether that holds in this run so far. “Pending” means that it has not happened yet.";
pub const EVENTS: &str = "Events";
pub const ASSUMPTIONS: &str = "Broken assumptions";
pub const NONE_BROKEN: &str =
    "None: this run stays within its network model, and has only faults that the protocol tolerates.";
/// Before an assumption that is broken.
pub const ASSUMED: &str = "Assumed: ";
pub const DURABLE: (&str, &str) = ("On its disk", "survives a crash");
pub const VOLATILE: (&str, &str) = ("In its memory", "lost in a crash");
pub const WAITS: &str = "It waits for";
pub const STATE: &str = "State machine";
pub const WRITING: &str = "A disk write is in progress. A crash now would lose the newest change.";
pub const NO_MESSAGES: &str = "No message is in flight.";
pub const ARRIVED: &str = "The message is no longer in flight.";
pub const DELIVER: &str = "Deliver it now";
pub const HOLD: &str = "Hold it";
pub const RELEASE: &str = "Release it";
pub const DELAY: &str = "Delay it by 100 ms";
pub const DUPLICATE: &str = "Send it twice";
pub const DROP: &str = "Drop it";
pub const TAKE_OVER: &str = "Deliver all messages by hand";
pub const NO_EVENTS: &str = "No event has happened yet.";
pub const FIND: &str = "Search events";
pub const LAST: &str = "Last event";
pub const CHANGED: &str = " (changed by the last event)";

pub const CRASH: &str = "Crash it";
pub const PAUSE: &str = "Pause it";
pub const RESUME: &str = "Resume it";
pub const RESTART: &str = "Restart it";
pub const RESTART_LOST: &str = "Restart it without its disk";
pub const ISOLATE: &str = "Cut it off";
pub const SLOW: &str = "Slow it down";
pub const FAST: &str = "Remove the slowdown";
pub const SKEW: &str = "Set its clock ahead by 200 ms";
pub const WRITE: &str = "Write to it";
pub const LINKS: &str = "Its links";
pub const SEE_AS: &str = "See only what it knows";
pub const SEE_ALL: &str = "See everything again";

pub const LINKS_NOTE: &str = "Each direction can be cut or slowed down.";
/// On links that keep order.
pub const CONNECTIONS_NOTE: &str =
    "Nodes talk over connections, as with TCP: a cut stops both directions. Each direction can be slowed down.";
pub const CUT: &str = "Cut";
pub const JOIN: &str = "Reconnect";
pub const SLOW_LINK: &str = "+200 ms";

pub const PARTITION: &str = "Partition the network";
pub const PARTITION_NOTE: &str = "Only nodes of the same group reach each other.";
pub const APPLY: &str = "Partition it";
pub const GROUPS: [&str; 3] = ["A", "B", "C"];
pub const ONE_GROUP: &str = "Move at least one node to another group.";

/// Returns the name of a guarantee, in words where its paper has only a code for it.
pub fn guarantee(name: &str) -> &str {
    if name == Name::P2c.text() { "Proposals respect earlier ballots (P2c)" } else { name }
}

/// The words that only the page uses.
#[doc(hidden)]
pub mod internal {
    use crate::details::properties::PropertyLine;
    use consensus_engine::properties::Name;
    use consensus_engine::protocol::Problem;

    /// Returns the status of a guarantee. Of one that is not promised, it first says what has happened in this run.
    pub fn status(line: &PropertyLine, problem: Problem) -> &'static str {
        // Progress that is not promised is not judged.
        let is_judged = Name::of(line.name).is_some_and(|name| !name.liveness(problem));
        match (line.status, line.event) {
            ("not promised", Some(_)) => "violated in this run; not promised",
            ("not promised", None) if is_judged => "holds so far; not promised",
            (status, _) => status,
        }
    }
}

pub fn not_up(started: bool) -> &'static str {
    if started { "It has crashed: its memory is lost, but its disk is not." } else { "It has not started yet." }
}

pub fn links_of(node: NodeId) -> String {
    format!("Links of {node}")
}

pub fn group_of(node: NodeId) -> String {
    format!("Group of {node}")
}

pub fn fire(timer: &str) -> String {
    format!("Let its {timer} timer fire")
}

/// Describes the arrival of a message of an unknown protocol.
pub fn arrival(from: NodeId, to: NodeId, kind: &MessageKind, positive: bool) -> String {
    arrival_of(from, to, kind, positive, neutral::is_named_as_vote(kind))
}

/// Describes the arrival of a message. The answer comes before the long name, because the end of a line may be cut off.
pub(crate) fn arrival_of(from: NodeId, to: NodeId, kind: &MessageKind, positive: bool, is_vote: bool) -> String {
    let yes = if is_vote { "yes: " } else { "" };
    let answer = if positive { yes } else { "no: " };
    format!("{from} → {to} {answer}{}", kind.name)
}

/// A node that becomes the leader in an event, before the words for that event.
pub fn elects(node: NodeId) -> String {
    format!("{node} is elected: ")
}

/// The command that a client sends, behind the words for that event.
pub fn with_command(name: &str) -> String {
    format!(" for {name}")
}

/// A command that is committed in an event, before the words for that event.
pub fn confirms(name: &str) -> String {
    format!("{name} is committed: ")
}

pub fn found(rows: u32, searched: u32) -> String {
    format!("{rows} of {searched}")
}

pub fn inbox(node: NodeId) -> String {
    format!("To {node}")
}

pub fn jump(event: u32) -> String {
    format!("event {event}")
}

pub fn jump_to(name: &str, event: u32) -> String {
    format!("{name}: go to event {event}")
}

pub fn broken_by(by: &str, at: u64) -> String {
    format!("{by}, at {}", crate::english::short_seconds(at))
}

pub fn message(kind: &str, from: NodeId, to: NodeId) -> String {
    format!("{kind} {from} → {to}")
}

pub fn arrives(held: bool, in_ms: u64) -> String {
    if held { "waits".to_owned() } else { format!("due in {in_ms} ms") }
}

pub fn more(count: usize) -> String {
    format!("and {count} more")
}
