//! Describes a node's variables and timers in beginner-friendly English.
//!
//! Kept for backward compatibility; the application now uses `consensus_views::protocols`. The output says
//! "list" for log and "confirmed" for committed.

use consensus_engine::protocol::NodeId;
use consensus_views::english::{count, upper};

/// The facts about a node that are needed to describe its variables.
pub struct Known<'a> {
    pub id: NodeId,
    /// The number of commands in the node's log.
    pub commands: usize,
    /// The last command that the node knows to be committed.
    pub confirmed: Option<String>,
    /// Returns the name of the command at a log index.
    pub at: &'a dyn Fn(u64) -> Option<String>,
}

/// Describes the variable `name` with the formatted `value` in one sentence. Returns `None` if it has no description.
pub fn sentence(protocol: &str, name: &str, value: &str, known: &Known<'_>) -> Option<String> {
    let is_self = value == known.id.to_string();
    let is_none = value == "none";
    Some(match (protocol, name) {
        ("raft", "log[]") | ("vr", "log") | ("zab", "history") | ("multi-paxos", "accepted") => match known.commands {
            0 => "It has no command.".to_owned(),
            commands => format!("It has {}.", count(commands, "command", "commands")),
        },
        ("raft", "commitIndex") | ("vr", "commit-number") | ("zab", "committed") | ("multi-paxos", "slot_out") => {
            match &known.confirmed {
                Some(last) => format!("It knows that all up to {last} is confirmed."),
                None => "It knows of no confirmed command.".to_owned(),
            }
        }
        ("raft", "currentTerm") => format!("The last election that it knows of was number {value}."),
        ("raft", "votedFor") if is_self => "It voted for itself in that election.".to_owned(),
        ("raft", "votedFor") if is_none => "It did not vote in that election.".to_owned(),
        ("raft", "votedFor") => format!("It voted for {value} in that election."),
        ("raft" | "multi-paxos" | "zab", "leader") if is_self => "It leads.".to_owned(),
        ("raft" | "multi-paxos" | "zab", "leader") if is_none => "It knows no leader.".to_owned(),
        ("raft" | "multi-paxos" | "zab", "leader") => format!("It follows {value}."),
        ("raft", "matchIndex[]") | ("vr", "prepared") => describe_followers(value, known.at)?,
        ("vr", "view-number") => format!("It is in view {value}."),
        ("vr", "view-number on disk") => format!("It remembers view {value}."),
        ("vr", "status") => match value {
            "normal" => "It takes part.".to_owned(),
            "view-change" => "It waits for the next leader.".to_owned(),
            _ => "It asks the others for what it has forgotten.".to_owned(),
        },
        ("zab", "acceptedEpoch") => format!("It has promised to follow the leader of epoch {value}."),
        ("zab", "currentEpoch") => format!("Its list is that of the leader of epoch {value}."),
        ("zab", "vote") if is_self => "It votes for itself.".to_owned(),
        ("zab", "vote") => format!("It votes for {value}."),
        ("multi-paxos" | "paxos", "maxBal") if is_none => "It has promised nothing.".to_owned(),
        ("multi-paxos" | "paxos", "maxBal") => format!("It has promised to ignore all ballots before {value}."),
        ("paxos", "maxVal") if is_none => "It has accepted no value.".to_owned(),
        ("paxos", "maxVal") => format!("It has accepted {value}."),
        ("paxos", "lastTried") if is_none => "It has not tried to propose a value.".to_owned(),
        ("paxos", "lastTried") => format!("Its own last ballot was {value}."),
        ("paxos" | "floodset", "proposal") if is_none => "It proposes no value.".to_owned(),
        ("paxos" | "floodset", "proposal") => format!("It wants {value}."),
        ("floodset", "W") if value == "{}" => "It knows no value.".to_owned(),
        ("floodset", "W") => format!("It knows these values: {}.", value.trim_matches(['{', '}'])),
        ("floodset", "round") | ("ben-or", "k") => format!("It is in round {value}."),
        ("ben-or", "x") if !is_none => format!("Its value is {value}."),
        ("paxos" | "floodset" | "ben-or", "decided") if is_none => "It has decided nothing yet.".to_owned(),
        ("paxos" | "floodset" | "ben-or", "decided") => format!("It has decided {value}."),
        ("best-effort" | "reliable" | "fifo" | "causal" | "sequencer", "delivered") => {
            format!("It has delivered {}.", count(value.parse().ok()?, "message", "messages"))
        }
        ("best-effort" | "reliable" | "fifo" | "causal" | "sequencer", "lsn") => {
            format!("It has sent {} of its own.", count(value.parse().ok()?, "message", "messages"))
        }
        _ => return None,
    })
}

/// Describes how far each follower has replicated the log, given match indexes such as "n0: 4, n1: 5".
fn describe_followers(value: &str, command_at: &dyn Fn(u64) -> Option<String>) -> Option<String> {
    let match_indexes: Vec<(&str, u64)> = value
        .split(", ")
        .filter_map(|pair| pair.split_once(": "))
        .map(|(node, index)| (node, index.parse().unwrap_or(0)))
        .collect();
    let command_name = |index: u64| command_at(index).unwrap_or_else(|| "nothing yet".to_owned());
    let (_, first_index) = *match_indexes.first()?;
    if match_indexes.iter().all(|(_, index)| *index == first_index) {
        return Some(format!("As far as it knows, all others have {}.", command_name(first_index)));
    }
    let clauses: Vec<String> =
        match_indexes.iter().map(|(node, index)| format!("{node} has {}", command_name(*index))).collect();
    Some(format!("As far as it knows, {}.", clauses.join(", ")))
}

/// Describes when the timer `name` fires, and what the node does then.
pub fn timer(name: &str, remaining_us: u64) -> String {
    let ms = remaining_us / 1000;
    match name {
        "Heartbeat" => format!("Its next sign of life is due in {ms} ms."),
        "Election" => format!("If it hears from no leader for {ms} ms, it asks for votes."),
        "ViewChange" => format!("If it hears from no leader for {ms} ms, it asks for the next one."),
        _ => format!("{} is due in {ms} ms.", upper(name)),
    }
}

/// Describes what a crash would do to a node that is `up`. Returns an empty string for a crashed node.
pub fn crash(up: bool) -> &'static str {
    if up { "If it crashes now, it forgets what is in its memory." } else { "" }
}
