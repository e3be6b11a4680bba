//! Decides how prominently the web page's space–time diagram draws each message.
//!
//! A *beat* is one narrated step of the run, and a *folded* beat summarises repetitive events. The *cone* of an event
//! is its causal past and future.

use crate::spacetime::content::{Content, Heading, Mark, MarkKind, Message, Title, Weight};
use crate::spacetime::{story, words};
use consensus_engine::session::Cone;
use consensus_narration::beats::Beat;
use consensus_protocols::protocol::Purpose;
use consensus_simulation::simulation::{MessageStatus, World};
use consensus_simulation::sorting::CompactSort;
use indexmap::IndexSet;

/// Returns the weight of a message by its relation to the selected event.
pub(super) fn causal_weight(cone: &Cone, Message { record, .. }: &Message) -> Weight {
    let arrived = record.status == MessageStatus::Arrived;
    if arrived && cone.past(record.sent) && cone.past(record.ended) {
        Weight::Strong
    } else if arrived && (record.sent == cone.event() || cone.future(record.sent)) && cone.future(record.ended) {
        Weight::Plain
    } else {
        Weight::Faint
    }
}

/// Fades the repeated messages, except those that belong to a beat.
pub(super) fn fade_repetitions(content: &mut Content, beats: &[Beat]) {
    let narrated: IndexSet<u32> =
        beats.iter().filter(|beat| !beat.folded).flat_map(|beat| &beat.messages).map(|message| message.id).collect();
    for message in content.messages.iter_mut().filter(|message| message.repeats && !narrated.contains(&message.id)) {
        message.weight = Weight::Faint;
    }
}

/// Emphasises the messages of the `current` beat, and fades those that no beat needs.
pub(super) fn emphasise_beat(content: &mut Content, world: &World, beats: &[Beat], current: &Beat) {
    let narrated = story::messages(content, world, beats);
    let emphasised: IndexSet<u32> = current.messages.iter().map(|message| message.id).collect();
    for message in &mut content.messages {
        let is_positive_reply = message.purpose != Purpose::Refuse
            && message.answers.is_some_and(|(request, _)| narrated.contains(&request) || emphasised.contains(&request));
        let is_summarised = current.folded && current.events.contains(&message.record.sent);
        let is_narrated = narrated.contains(&message.id) || is_positive_reply || is_summarised;
        message.weight = match message.weight {
            _ if emphasised.contains(&message.id) => Weight::Strong,
            // The message is faint because it has not been sent yet.
            Weight::Faint if !message.repeats => Weight::Faint,
            Weight::Plain if is_narrated => Weight::Plain,
            _ => Weight::Untold,
        };
    }
}

/// Replaces the heartbeats of each event by a tick on the sender's line, and leaves out their replies.
pub(super) fn fold_heartbeats(content: &mut Content) {
    let heartbeats = content.messages.iter().filter(|message| message.heartbeat && !message.kind.reply);
    let mut ticks: Vec<_> = heartbeats.map(|message| (message.record.sent, message.record.from)).collect();
    ticks.dedup();
    content.marks.extend(ticks.into_iter().map(|(event, node)| Mark::new(event, node, MarkKind::Heartbeat, "")));
    content.messages.retain(|message| !message.heartbeat);
}

/// Emphasises the messages that lead from the broadcast in the event `round` to `commit`, and adds headings that count
/// the acknowledgements.
pub(super) fn explain_commit(content: &mut Content, round: u32, commit: u32) {
    let counted = |message: &&Message| {
        let in_time = message.record.status == MessageStatus::Arrived && message.record.ended <= commit;
        in_time && message.purpose == Purpose::Stored && message.answers.is_some_and(|(_, sent)| sent == round)
    };
    let mut acks: Vec<Message> = content.messages.iter().filter(counted).cloned().collect();
    acks.compact_sort_by_key(|ack| ack.record.ended);
    for message in &mut content.messages {
        let needed = acks.iter().any(|ack| ack.id == message.id || ack.answers == Some((message.id, round)));
        message.weight = if needed { Weight::Strong } else { Weight::Faint };
    }
    content.marks.retain(|mark| mark.kind != MarkKind::Delivery || mark.event == commit);

    let Some(leader) = acks.first().map(|ack| ack.record.to) else { return };
    let remark = |event, node, text: String| Mark::new(event, node, MarkKind::Remark, text);
    let count_heading = |event, node, index: usize| {
        // One dot per member of the quorum, filled once it has the entry. Index 0 is the leader.
        let dots = "●".repeat(index + 1) + &"○".repeat(acks.len() - index);
        let name = format!("{dots} {}", words::has_it(node, index == 0, index == acks.len()));
        Heading { event, node: leader, title: Title::Name(name) }
    };
    content.marks.push(remark(round, leader, words::sends(leader)));
    content.headings.push(count_heading(round, leader, 0));
    for (index, Message { record, .. }) in acks.iter().enumerate() {
        content.marks.push(remark(record.sent, record.from, words::writes(record.from)));
        // The last acknowledgement matters most, so its heading is laid out first.
        content.headings.insert(0, count_heading(record.ended, record.from, index + 1));
    }
}
