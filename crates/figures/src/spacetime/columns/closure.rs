//! Extends a choice of messages by their causes, so that no effect is shown without its cause.

use super::grouping::Grouping;
use super::source::Source;
use crate::spacetime::content::Message;
use crate::spacetime::transcript::NodeActionKind;
use consensus_engine::protocol::Purpose;
use consensus_engine::simulation::MessageStatus;
use consensus_stage::protocols::narration::Part;
use std::collections::BTreeSet;

/// Returns the indices of the `chosen` messages, of their whole rounds with the replies, and of all their causes.
pub fn closed(source: &Source<'_>, grouping: &Grouping, chosen: &[u32]) -> BTreeSet<usize> {
    let mut open: Vec<usize> = chosen.iter().filter_map(|id| source.index_of(*id)).collect();
    let (mut kept, mut whole) = (BTreeSet::new(), BTreeSet::new());
    while let Some(index) = open.pop() {
        if !kept.insert(index) {
            continue;
        }
        let (message, round) = (&source.messages[index], grouping.round_of[index]);
        let responses = grouping.rounds[round].responses.iter().copied();
        for round in responses.chain([round]).filter(|round| whole.insert(*round)) {
            open.extend(grouping.rounds[round].messages.iter().filter(|other| belongs(&source.messages[**other])));
        }
        open.extend(cause(source, message));
        open.extend(reason_to_refuse(source, message));
        open.extend(rest_of_quorum(source, message));
    }
    kept
}

/// Returns whether a message is drawn with the rest of its round. A reply that is still on its way has caused nothing.
fn belongs(message: &Message) -> bool {
    !(message.heartbeat || message.kind.reply && message.record.status == MessageStatus::InFlight)
}

/// Returns the message that has made the sender of `message` act, unless that belongs to another story.
fn cause(source: &Source<'_>, message: &Message) -> Option<usize> {
    let (own, from) = (&message.traced.contents, message.record.from);
    let (id, _) = message.traced.cause?;
    let index = match source.trigger(message.handler) {
        _ if message.kind.reply => return source.request(message),
        Some(_) => source.index_of(id)?,
        // A node's own answer has completed a quorum.
        None => source.last_arrival(message.handler, |other| {
            other.record.to == from && other.kind.reply && other.traced.contents.epoch == own.epoch
        })?,
    };
    let cause = &source.messages[index];
    let matters = match message.part {
        _ if cause.heartbeat => false,
        // The messages of a round carry all that the nodes know, so a cause in an earlier epoch is not needed.
        Part::Round => cause.traced.contents.epoch == own.epoch,
        // The acknowledgement of an earlier command only tells the leader when to go on.
        Part::Command => cause.purpose != Purpose::Stored,
        _ => true,
    };
    matters.then_some(index)
}

/// Returns the message with which the sender of a refusal has entered the epoch in which it refuses.
fn reason_to_refuse(source: &Source<'_>, refusal: &Message) -> Option<usize> {
    let (node, epoch) = (refusal.record.from, refusal.senders_epoch);
    if refusal.purpose != Purpose::Refuse || !refusal.kind.reply {
        return None;
    }
    let request = &source.messages[source.request(refusal)?];
    let is_rival = epoch > request.traced.contents.epoch || request.purpose == Purpose::AskToLead;
    let is_known = |other: &Message| match other.record.from == node {
        true => other.record.sent < refusal.record.sent,
        false => other.record.to == node && other.has_arrived(refusal.handler),
    };
    let enters = |other: &Message| other.traced.contents.epoch == epoch && !other.heartbeat && is_known(other);
    is_rival.then(|| source.messages.iter().position(enters))?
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
            let is_alike =
                (other.record.kind, other.traced.contents.epoch) == (record.kind, message.traced.contents.epoch);
            is_alike && (other.record.from, other.record.to) == (voter, record.to)
        })
    };
    voters.unwrap_or_default().iter().filter_map(vote).collect()
}
