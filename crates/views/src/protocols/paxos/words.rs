//! User-facing text for single-decree Paxos.
//!
//! The page shows these descriptions when the user inspects a message or a node. The labels of the protocol's
//! visualisation are here too.

use super::attempts::{Acceptor, Attempt, Attempts, shows_decision};
use crate::english::{count, number, quoted, upper};
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_protocols::protocol::{Datum, NodeRole};
use consensus_protocols::protocols::paxos::Paxos;
use consensus_protocols::protocols::paxos::message::PaxosMessage;

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    use PaxosMessage::*;
    let to = sent.to();
    let ballot = sent.contents.epoch;
    let value = sent.commands();
    Some(match *sent.message::<Paxos>()? {
        Prepare { .. } => {
            Speech::by((NodeRole::Candidate, "proposer"), format!("requests a promise from {to} for ballot {ballot}"))
        }
        Promise { accepted, .. } => {
            let had = accepted.map_or("no value".to_owned(), |vote| format!("{value} in ballot {}", vote.ballot.0));
            Speech::new(format!("promises {to} to reject ballots below {ballot}; it had accepted {had}"))
        }
        Accept { .. } => {
            Speech::by((NodeRole::Leader, "proposer"), format!("tells {to} to accept {value} in ballot {ballot}"))
        }
        Accepted { .. } => Speech::new(format!("tells {to} that it has accepted {value} in ballot {ballot}")),
        Nack { promised, .. } => Speech::new(rejects(&to, ballot, promised.0)),
        Decided { .. } => Speech::new(format!("tells {to} that it has decided {value}")),
    })
}

/// Describes a `Nack` message.
pub(crate) fn rejects(to: &str, ballot: u64, promised: u64) -> String {
    format!("tells {to} that it rejects ballot {ballot}: it has promised ballot {promised}")
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    use FieldKind::*;
    Some(match name {
        "bal" => ("Ballot", Plain),
        "val" => ("Value", Commands),
        "maxVal" => ("Value that it had accepted", Commands),
        "maxVBal" => ("Ballot of its last acceptance", Plain),
        "maxBal" => ("Promised ballot", Plain),
        "known" => ("Known to have decided", Plain),
        _ => return None,
    })
}

/// Describes an acceptor's `maxBal`, the highest ballot that it has promised.
pub(crate) fn promise(ballot: &Datum) -> String {
    match ballot.number() {
        Some(ballot) => format!("It has promised to reject ballots below {ballot}."),
        None => "It has no promise on record.".to_owned(),
    }
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum) {
        ("maxBal", _) => promise(datum),
        ("maxVBal", Datum::Number(ballot)) => format!("It last accepted a value in ballot {ballot}."),
        ("maxVal", Datum::Value(value)) => format!("The value that it last accepted is {}.", node.value(*value)),
        ("maxVal", _) => "It has no accepted value.".to_owned(),
        ("lastTried", Datum::Number(ballot)) => format!("The last ballot that it began was ballot {ballot}."),
        ("lastTried", _) => "It has no ballot of its own on record.".to_owned(),
        ("proposal", Datum::Value(value)) => format!("Its client wants {}.", node.value(*value)),
        ("proposal", _) => "It has no value from a client.".to_owned(),
        ("decided", _) => neutral::decided(node, datum),
        _ => return None,
    })
}

// Labels in the table of ballots.
pub const PROMISED: &str = "promised";
pub const ACCEPTED: &str = "accepted";
const HAS_NOTHING: &str = "had no value";
pub const HAD: &str = "had";
pub const ATTEMPT: &str = "ballot";
pub const BY: &str = "by";
/// Follows the number of hidden ballots, as in "5 more ballots".
pub const AGAIN: [&str; 2] = ["more", "ballots"];
pub const LEARNED: &str = "learned it";
pub const TOO_LATE: &str = "Too late: it promised a higher ballot.";
pub const MISSED: &str = "missed";
pub const OPEN: &str = "not yet";

// The fragments of a proposer's caption, as in "n4 wanted blue but proposes red".
pub const WANTED: &str = "wanted";
pub const WANTS: &str = "wants";
pub const BUT_PROPOSES: &str = "but proposes";
pub const PROPOSES: &str = "proposes";

/// Returns the legend for a value that one node has accepted. `need` is the quorum size.
pub fn one_acceptance(need: usize) -> String {
    format!("Accepted by this node. A value is chosen only when a quorum of {} accepts it in one ballot.", number(need))
}

/// Says why a proposer may pass over a value that some node has accepted.
pub fn another_value(need: usize) -> String {
    let promises = count(need, "promise", "promises");
    format!("A later ballot proposed another value: it needed only {promises}, which did not report this value.")
}

/// Returns the title of a ballot. Messages and variables use the same number.
pub fn title(attempt: &Attempt) -> String {
    format!("Ballot {}", attempt.ballot)
}

/// Explains that a ballot was preempted before its proposer picked a value.
pub fn too_late(attempt: &Attempt) -> String {
    format!("Too late: a higher ballot was promised before {} proposed a value in this one.", attempt.proposer)
}

/// Says what an acceptor reported with its promise.
pub fn has(acceptor: &Acceptor) -> String {
    match &acceptor.had {
        None => HAS_NOTHING.to_owned(),
        Some((value, _)) if acceptor.unheard => format!("had {}, late", value.text),
        Some((value, _)) => format!("had {}", value.text),
    }
}

/// Returns the outcome of a ballot as (title, description). The title is empty unless its value is chosen.
pub fn outcome(attempt: &Attempt, attempts: &Attempts) -> (String, String) {
    let accepted = format!("Accepted by {} of {}", number(attempt.accepted), number(attempt.acceptors.len()));
    let deciders = attempt.acceptors.iter().filter(|acceptor| shows_decision(acceptor, attempt, attempts)).count();
    let decided = match deciders {
        0 => "No node has decided it yet.".to_owned(),
        all if all == attempt.acceptors.len() => "Every node has decided it.".to_owned(),
        some => format!("{} decided it.", upper(&count(some, "node has", "nodes have"))),
    };
    if attempt.chosen
        && let Some(value) = &attempt.proposes
    {
        let title = format!("{} is chosen.", quoted(value.text.to_string()));
        return (title, format!("{accepted} in one ballot. {decided}"));
    }
    let mut description = format!("{accepted}; a quorum is {}.", number(attempts.need));
    if deciders > 0 {
        description += &format!(" {decided}");
    }
    (String::new(), description)
}
