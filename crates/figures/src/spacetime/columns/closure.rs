//! Computes the causal closure of the messages chosen for a diagram, so that no effect is shown without its cause.
//!
//! A *round* is a group of messages that share a column, such as a broadcast or the replies to it. An *epoch* is a
//! term, ballot or view. The functions return messages as indices into `Source::messages`.

use super::grouping::Grouping;
use super::source::Source;
use crate::spacetime::content::Message;
use crate::spacetime::transcript::NodeActionKind;
use consensus_protocols::protocol::Purpose;
use consensus_simulation::simulation::MessageStatus;
use consensus_views::protocols::narration::MessageRole;
use std::collections::BTreeSet;

/// Returns the messages with the `chosen` ids, the rest of their rounds, the replies, and recursively all their causes.
pub(crate) fn causal_closure(source: &Source<'_>, grouping: &Grouping, chosen: &[u32]) -> BTreeSet<usize> {
    let mut pending: Vec<usize> = chosen.iter().filter_map(|id| source.index_of(*id)).collect();
    let mut included = BTreeSet::new();
    let mut visited_rounds = BTreeSet::new();
    while let Some(index) = pending.pop() {
        if !included.insert(index) {
            continue;
        }
        let message = &source.messages[index];
        let round = grouping.round_of[index];
        let responses = grouping.rounds[round].responses.iter().copied();
        for related_round in responses.chain([round]) {
            if visited_rounds.insert(related_round) {
                let members = grouping.rounds[related_round].messages.iter();
                pending.extend(members.filter(|member| is_drawn_with_round(&source.messages[**member])));
            }
        }
        pending.extend(cause(source, message));
        pending.extend(cause_of_rejection(source, message));
        pending.extend(rest_of_quorum(source, message));
    }
    included
}

/// Returns whether a message is drawn whenever its round is. Heartbeats are not, nor are replies in flight, which have
/// had no effect yet.
fn is_drawn_with_round(message: &Message) -> bool {
    let is_reply_in_flight = message.kind.reply && message.record.status == MessageStatus::InFlight;
    !message.heartbeat && !is_reply_in_flight
}

/// Returns the message that caused `message` to be sent, unless it is not needed to understand `message`.
fn cause(source: &Source<'_>, message: &Message) -> Option<usize> {
    let contents = &message.traced.contents;
    let sender = message.record.from;
    let (id, _) = message.traced.cause?;
    if message.kind.reply {
        return source.request(message);
    }
    let index = match source.trigger(message.handler) {
        Some(_) => source.index_of(id)?,
        // The sender's reply to itself completed a quorum, so use the last reply from another node.
        None => source.last_arrival(message.handler, |other| {
            other.record.to == sender && other.kind.reply && other.traced.contents.epoch == contents.epoch
        })?,
    };
    let cause = &source.messages[index];
    let is_relevant = match message.part {
        _ if cause.heartbeat => false,
        // In a round-based protocol, messages carry all that their senders know, so earlier epochs are not needed.
        MessageRole::Round => cause.traced.contents.epoch == contents.epoch,
        // The acknowledgement of an earlier command only tells the leader when to go on.
        MessageRole::Command => cause.purpose != Purpose::Stored,
        _ => true,
    };
    is_relevant.then_some(index)
}

/// Returns the message that explains a rejection: the first one that the rejecting node sent or received in its current
/// epoch. Returns `None` unless the rejected request is from an older epoch or asks for leadership.
fn cause_of_rejection(source: &Source<'_>, rejection: &Message) -> Option<usize> {
    let node = rejection.record.from;
    let epoch = rejection.senders_epoch;
    if rejection.purpose != Purpose::Refuse || !rejection.kind.reply {
        return None;
    }
    let request = &source.messages[source.request(rejection)?];
    let has_rival = epoch > request.traced.contents.epoch || request.purpose == Purpose::AskToLead;
    if !has_rival {
        return None;
    }
    let is_known = |other: &Message| {
        if other.record.from == node {
            other.record.sent < rejection.record.sent
        } else {
            other.record.to == node && other.has_arrived(rejection.handler)
        }
    };
    let introduces_epoch =
        |other: &Message| other.traced.contents.epoch == epoch && !other.heartbeat && is_known(other);
    source.messages.iter().position(introduces_epoch)
}

/// Returns the other messages of the quorum that `message` completes.
fn rest_of_quorum(source: &Source<'_>, message: &Message) -> Vec<usize> {
    let record = message.record;
    let first = source.actions.partition_point(|action| action.event < record.ended);
    let mut actions = source.actions[first..].iter().take_while(|action| action.event == record.ended);
    let voters =
        actions.find_map(|action| if let NodeActionKind::Quorum(voters) = action.kind { Some(voters) } else { None });
    let vote = |voter| {
        source.last_arrival(record.ended, |other| {
            let is_same_phase =
                (other.record.kind, other.traced.contents.epoch) == (record.kind, message.traced.contents.epoch);
            is_same_phase && (other.record.from, other.record.to) == (voter, record.to)
        })
    };
    voters.unwrap_or_default().iter().filter_map(vote).collect()
}
