//! Describes protocol messages and their fields in beginner-friendly English.
//!
//! Kept for backward compatibility; the application now uses `consensus_views::protocols`. The output says
//! "list" for log, "place" for index, and "confirmed" for committed.

use consensus_engine::protocol::{Problem, Purpose};
pub use consensus_narration::details::message_words::*;
use consensus_views::english::{number, upper};

/// The contents of a message, already formatted for use in a sentence.
#[derive(Debug, Default)]
pub struct MessageFacts {
    /// The sender, as in "the leader" or "n1".
    pub from: String,
    /// The recipient, in the same form.
    pub to: String,
    /// Whether the message answers another one.
    pub reply: bool,
    /// The names of the commands in the message; empty if there are none.
    pub commands: String,
    /// The command that precedes them in the sender's log.
    pub after: Option<String>,
    /// The last command that the sender says it has.
    pub stored: Option<String>,
    /// The last command that the sender reports as committed.
    pub confirmed: Option<String>,
}

/// Describes a message in one sentence.
pub fn sentence(problem: Problem, protocol: &str, purpose: Purpose, facts: &MessageFacts) -> String {
    let MessageFacts { from, to, commands, after, stored, confirmed, reply } = facts;
    // Capitalize "the leader", but not a node name such as "n1".
    let from = if from.starts_with("the ") { upper(from) } else { from.clone() };
    let has_commands = !commands.is_empty();
    let description = match (problem, purpose) {
        (Problem::Broadcast, Purpose::Store) => format!("{from} passes {commands} on to {to}"),
        (Problem::Broadcast, _) => format!("{from} tells {to} that the message has arrived"),
        (Problem::Consensus, Purpose::Store) => match protocol {
            "paxos" => format!("{from} asks {to} to accept {commands}"),
            _ => format!("{from} tells {to} what it knows: {commands}"),
        },
        (Problem::Consensus, Purpose::Stored) => format!("{from} tells {to} that it has accepted {commands}"),
        (Problem::Consensus, Purpose::AskToLead) => format!("{from} asks {to} whether it may propose a value"),
        (Problem::Consensus, Purpose::Support) => match protocol {
            "paxos" if has_commands => {
                format!("{from} lets {to} propose, and says that it has accepted {commands} before")
            }
            "paxos" => format!("{from} lets {to} propose"),
            _ => format!("{from} proposes {commands} to {to}"),
        },
        (Problem::Consensus, Purpose::Refuse) => match protocol {
            "paxos" => format!("{from} refuses: it has promised to join a later ballot"),
            _ => format!("{from} tells {to} that it proposes no value"),
        },
        (Problem::Consensus, Purpose::Confirm) => format!("{from} tells {to} that {commands} is decided"),
        (_, Purpose::Store) => match after {
            Some(after) => format!("{from} asks {to} to write down {commands}, right after {after}"),
            None => format!("{from} asks {to} to write down {commands}"),
        },
        (_, Purpose::Stored) => match stored {
            Some(stored) => format!("{from} tells {to} that it has {stored}"),
            None => format!("{from} tells {to} that it has the command"),
        },
        (_, Purpose::AskToLead) => match protocol {
            "vr" => format!("{from} asks {to} to change the leader"),
            "zab" => format!("{from} tells {to} which node should lead"),
            _ => format!("{from} asks {to} whether it may lead"),
        },
        (_, Purpose::Support) => format!("{from} tells {to} that it may lead"),
        (_, Purpose::Refuse) => format!("{from} refuses what {to} has asked for"),
        (_, Purpose::Confirm) => match confirmed {
            Some(last) => format!("{from} tells {to} that {last} is confirmed"),
            None => format!("{from} tells {to} that the command is confirmed"),
        },
        (_, Purpose::Alive) => format!("{from} tells {to} that it is still there"),
        (_, Purpose::CatchUp) if has_commands || confirmed.is_some() => format!("{from} sends {to} what it has missed"),
        (_, Purpose::CatchUp) if stored.is_some() => format!("{from} tells {to} that it has caught up"),
        (_, Purpose::CatchUp) if *reply => format!("{from} tells {to} that it cannot help yet"),
        (_, Purpose::CatchUp) => format!("{from} asks {to} for what it has missed"),
    };
    format!("{description}.")
}

/// The name of the no-op entry that a new leader appends.
pub const NO_COMMAND: &str = "the mark of a new leader";

/// Formats command names, as in "A6" or "A6 and B7". Longer lists give only the count, the first and the last.
pub fn commands(names: &[String]) -> String {
    match names {
        [] => String::new(),
        [one] => one.clone(),
        [one, two] => format!("{one} and {two}"),
        [first, .., last] => format!("{} commands, {first} to {last}", number(names.len())),
    }
}

/// How the value of a message field is displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// Shown unchanged.
    Plain,
    /// A log index, shown as the command at that index.
    Place,
    /// "true" or "false", shown as "yes" or "no".
    Answer,
    /// The commands that the message carries.
    Commands,
    /// Part of the preceding field, without a label of its own.
    Rest,
}

/// Returns the label and display format of a message field, or `None` if it is shown under its name from the paper.
pub fn field(protocol: &str, name: &str) -> Option<(&'static str, Meaning)> {
    use Meaning::*;
    Some(match (protocol, name) {
        ("raft", "term") => ("Election number", Plain),
        ("raft", "leaderId" | "candidateId") => ("Sent by", Plain),
        ("raft", "prevLogIndex") => ("It belongs after", Place),
        ("raft", "prevLogTerm" | "lastLogTerm" | "lastIncludedTerm") => ("", Rest),
        ("raft", "entries") => ("New commands", Commands),
        ("raft", "leaderCommit") => ("Confirmed up to", Place),
        ("raft", "lastLogIndex") => ("Its list ends with", Place),
        ("raft", "lastIncludedIndex") => ("Complete up to", Place),
        ("raft", "matchIndex") => ("It has all up to", Place),
        ("raft", "voteGranted" | "success") => ("Its answer", Answer),
        ("raft", "conflictTerm") => ("Election of its command there", Plain),
        ("raft", "conflictIndex") => ("Its list differs from place", Plain),
        ("raft", "round") => ("Number of the heartbeat", Plain),
        ("vr", "v") => ("Election number", Plain),
        ("vr", "m" | "l") => ("Commands", Commands),
        ("vr", "n" | "n′") => ("It has all up to", Place),
        ("vr", "k") => ("Confirmed up to", Place),
        ("vr", "i" | "j") => ("Sent by", Plain),
        ("vr", "x") => ("Number of the request", Plain),
        ("vr", "v′") => ("It last worked in election", Plain),
        ("zab", "leader") => ("It votes for", Plain),
        ("zab", "epoch" | "currentEpoch") => ("Election number", Plain),
        ("zab", "transaction" | "history") => ("Commands", Commands),
        ("zab", "promise") => ("Its answer", Answer),
        ("zab", "state") => ("The sender is", Plain),
        ("zab", "round") => ("Round of the election", Plain),
        ("zab", "zxid") => ("Number of the command", Plain),
        ("zab", "sync") => ("How the lists become equal", Plain),
        ("zab", "after") => ("The commands follow place", Plain),
        ("zab", "number") => ("Its number on this link", Plain),
        ("multi-paxos", "bal") => ("Election number", Plain),
        ("multi-paxos", "slot") => ("In place", Plain),
        ("multi-paxos", "val") => ("New command", Commands),
        ("multi-paxos", "chosen") => ("Confirmed up to", Place),
        ("multi-paxos", "accepted") => ("It has accepted", Commands),
        ("multi-paxos", "decided") => ("Confirmed commands", Commands),
        ("multi-paxos", "first") => ("It wants to lead from place", Plain),
        ("multi-paxos", "lacks") => ("It lacks later ones", Answer),
        ("multi-paxos", "maxBal") => ("It has promised", Plain),
        ("paxos", "bal") => ("Number of the proposal", Plain),
        ("paxos", "val" | "maxVal") => ("The value", Commands),
        ("paxos", "maxVBal") => ("It accepted a value in", Plain),
        ("paxos", "maxBal") => ("It has promised", Plain),
        ("paxos" | "ben-or", "known") => ("Who knows it already", Plain),
        ("floodset", "round") | ("ben-or", "k") => ("Round", Plain),
        ("floodset", "instance") => ("Number of the decision", Plain),
        ("floodset", "W") => ("The values that it knows", Commands),
        ("ben-or", "x" | "v") => ("The value", Commands),
        ("best-effort" | "reliable" | "fifo" | "causal" | "sequencer", "m") => ("The message", Commands),
        ("best-effort" | "reliable" | "fifo" | "causal" | "sequencer", "origin") => ("First sent by", Plain),
        ("best-effort" | "reliable" | "fifo" | "causal" | "sequencer", "number") => ("Its number there", Plain),
        ("causal", "VT") => ("What came before it, by node", Plain),
        ("best-effort" | "reliable" | "fifo" | "causal" | "sequencer", "link") => ("Its number on this link", Plain),
        ("sequencer", "seqnum") => ("Its place in the order", Plain),
        _ => return None,
    })
}

/// The placeholder shown when a field refers to no command.
pub const NOTHING: &str = "nothing yet";

/// Labels a command by its log index, for when its name is unknown.
pub fn place(position: u64) -> String {
    format!("place {position}")
}
