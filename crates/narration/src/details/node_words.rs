//! Protocol-independent text for a node's side panel: its timers, its variables and what it is waiting for.

use super::timer::PendingTimer;
use consensus_protocols::protocol::{TimerPurpose, Wait};
use consensus_views::english::{count, nodes};

/// Says what a node does when a timer fires. `election_action` is the protocol's phrase for [`TimerPurpose::Election`].
pub(crate) fn timer(timer: &PendingTimer, election_action: &str) -> String {
    let when = timer.due_us.map_or_else(String::new, |us| format!(" in {} ms", us / 1000));
    let action = match timer.purpose {
        TimerPurpose::Election => election_action,
        TimerPurpose::QuorumCheck => "checks that a quorum still answers",
        TimerPurpose::Heartbeat => "sends heartbeats",
        TimerPurpose::Retransmit => "repeats unanswered messages",
        TimerPurpose::RoundEnd => "moves on from the present round",
        _ if timer.due_us.is_some() => return format!("This timer is due{when}."),
        _ => return "This timer is set.".to_owned(),
    };
    format!("If this timer fires{when}, the node {action}.")
}

/// Formats a variable as "meaning: value." Strips the braces from a set, and shows an empty value as "none".
pub(super) fn meaning(meaning: &str, value: &str) -> String {
    let value = value.strip_prefix('{').and_then(|set| set.strip_suffix('}')).unwrap_or(value);
    format!("{meaning}: {}.", if matches!(value, "" | "[]" | "–") { "none" } else { value })
}

/// Says what a node waits for. `position_word` is the protocol's term for a log index, such as "slot".
pub(crate) fn wait(wait: &Wait, position_word: &str) -> String {
    match wait {
        Wait::Quorum { what, have, need, .. } => {
            let so_far = if have.is_empty() { "none".to_owned() } else { nodes(*have) };
            format!("{what} from {}; so far it counts {so_far}", count(*need, "node", "nodes"))
        }
        Wait::Node { what, node } => format!("{what} from {node}"),
        Wait::Gap { from, number } => format!("message number {number} from {from}"),
        Wait::Slot { position } => format!("{position_word} {position}, which is empty"),
    }
}

/// Says that a leader needs an entry of its own epoch before it can commit older ones. `epoch_word` is the protocol's
/// term for an epoch, such as "term".
pub(super) fn own_entry(epoch_word: &str) -> String {
    format!("a new command, because it commits older entries only together with one of its own {epoch_word}")
}
