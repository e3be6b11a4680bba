//! Reduces a space–time diagram to the messages and marks (notable events) that its narration needs.
//!
//! The narration is a list of *beats*, each of which describes one step of the run. A *folded* beat summarises a range
//! of repetitive events, which the diagram replaces with a break symbol.

use super::content::{Content, Heading, Mark, MarkKind, Message, Title};
use consensus_narration::beats::{Beat, BeatClaim};
use consensus_simulation::simulation::{EventKind, MessageStatus, World};
use consensus_views::state::run;
use indexmap::IndexSet;

/// A broadcast that spans several events is drawn in full only if the diagram has at most this many messages.
const SMALL_DIAGRAM_MESSAGES: usize = 60;

/// Returns what the messages of one broadcast share: the event that sent them, and their kind.
fn broadcast_key(message: &Message) -> (u32, u8) {
    (message.record.sent, message.record.kind)
}

fn is_folded(beats: &[Beat], event: u32) -> bool {
    beats.iter().any(|beat| beat.folded && beat.events.contains(&event))
}

/// Returns the last event of each beat that is not folded.
fn last_events(beats: &[Beat]) -> impl Iterator<Item = u32> {
    beats.iter().filter(|beat| !beat.folded).map(|beat| beat.events.end.saturating_sub(1))
}

/// Returns the ids of the messages that `beats` describe, and of those that lead to them or to a result.
pub(crate) fn messages(content: &Content, world: &World, beats: &[Beat]) -> IndexSet<u32> {
    let trace = world.trace();
    let is_log = run::is_log(world);
    let Content { messages, marks, events, .. } = content;
    let folded = |event: u32| is_folded(beats, event);
    // The message on whose arrival a node acts in an event.
    let triggering_message = |event: u32| {
        let event = trace.events.get(trace.trigger(event) as usize)?;
        (event.kind == EventKind::Arrive).then_some(event.data)
    };
    let mut narrated: IndexSet<u32> = beats.iter().flat_map(|beat| &beat.messages).map(|message| message.id).collect();
    let is_sent_in_range =
        |id: &u32| trace.messages.get(*id as usize).is_some_and(|message| events.contains(&message.sent));

    // Add the messages that trigger the end of a beat, a won election or a decision.
    narrated.extend(last_events(beats).filter_map(triggering_message).filter(is_sent_in_range));
    let results =
        marks.iter().filter(|mark| mark.kind == MarkKind::Elected || (mark.kind == MarkKind::Delivery && !is_log));
    narrated.extend(results.filter(|mark| !folded(mark.event)).filter_map(|mark| triggering_message(mark.event)));

    // Add the request of each reply.
    let replies = messages.iter().filter(|message| narrated.contains(&message.id) && !folded(message.record.sent));
    let requests: Vec<u32> = replies.filter_map(|reply| Some(reply.answers?.0)).filter(is_sent_in_range).collect();
    narrated.extend(requests);

    with_related_messages(content, world, beats, &narrated)
}

/// Returns the ids of the `narrated` messages, and of the rest of their broadcasts within the diagram's events.
fn with_related_messages(content: &Content, world: &World, beats: &[Beat], narrated: &IndexSet<u32>) -> IndexSet<u32> {
    let Content { messages, events, .. } = content;
    let broadcasts: IndexSet<_> =
        messages.iter().filter(|message| narrated.contains(&message.id)).map(broadcast_key).collect();
    let is_small = messages.len() <= SMALL_DIAGRAM_MESSAGES;
    let tosses_coins = super::tosses_coins(world);

    let mut kept = IndexSet::new();
    for message in messages {
        let record = message.record;
        let is_lost = matches!(record.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
        let continues_narrated =
            is_small && !is_lost && message.continues.is_some_and(|first| narrated.contains(&first));
        // In Ben-Or's protocol, every message that a node counts affects its next step.
        let is_counted = || tosses_coins && !message.uncounted && !is_folded(beats, record.sent);
        let is_related = || broadcasts.contains(&broadcast_key(message)) || continues_narrated || is_counted();
        if narrated.contains(&message.id) || (events.contains(&record.sent) && is_related()) {
            kept.insert(message.id);
        }
    }
    kept
}

/// Removes all but the narrated [`messages`] and their marks, and adds a break symbol for each folded beat.
pub(crate) fn reduce(content: &mut Content, world: &World, beats: &[Beat]) {
    let trace = world.trace();
    let is_log = run::is_log(world);
    let narrated = messages(content, world, beats);
    let Content { messages, marks, .. } = content;
    let folded = |event: u32| is_folded(beats, event);
    messages.retain(|message| narrated.contains(&message.id));

    // In Ben-Or's protocol, all nodes send to all, but each counts only the first messages. Of the others, the diagram
    // keeps one arrow for a broadcast that no node counts, and each message that a fault concerns.
    let faults = beats.iter().filter(|beat| matches!(beat.claim, BeatClaim::Faults(_)));
    let faulty: IndexSet<u32> = faults.flat_map(|beat| &beat.messages).map(|message| message.id).collect();
    let mut shown_broadcasts: IndexSet<_> =
        messages.iter().filter(|message| !message.uncounted).map(broadcast_key).collect();
    messages.retain(|message| {
        if !message.uncounted {
            return true;
        }
        let is_first_of_broadcast = shown_broadcasts.insert(broadcast_key(message));
        is_first_of_broadcast || faulty.contains(&message.id)
    });

    // Keep the marks of drawn events, and all faults and violations. Elsewhere, drop timeouts, log commits whose cause
    // is not drawn, and results within folded beats. `trigger` maps a disk write to the event that requested it.
    let ends =
        messages.iter().flat_map(|Message { record, .. }| [trace.trigger(record.sent), record.sent, record.ended]);
    let drawn: IndexSet<u32> = ends.chain(last_events(beats)).collect();
    marks.retain(|mark| match mark.kind {
        _ if drawn.contains(&mark.event) => true,
        MarkKind::Timeout => false,
        MarkKind::Delivery => drawn.contains(&trace.trigger(mark.event)) || (!is_log && !folded(mark.event)),
        MarkKind::Elected | MarkKind::Toss | MarkKind::Adoption => !folded(mark.event),
        _ => true,
    });
    for beat in beats.iter().filter(|beat| beat.folded) {
        let Heading { event, node, .. } = Heading::of(beat, trace, &[], Title::Number(0));
        marks.push(Mark::new(event, node, MarkKind::Folded, ""));
    }
    fold_spans(content, beats);
}

/// Moves each end of a span (such as a leadership) that lies within a folded beat to that beat's break symbol, unless a
/// mark shows its cause.
pub(crate) fn fold_spans(Content { marks, spans, .. }: &mut Content, beats: &[Beat]) {
    let causes = [MarkKind::Crash, MarkKind::Restart, MarkKind::Elected];
    let is_shown = |at: u32| marks.iter().any(|mark| mark.event == at && causes.contains(&mark.kind));
    for end in spans.iter_mut().flat_map(|span| [Some(&mut span.from), span.to.as_mut()]).flatten() {
        let fold = beats.iter().find(|beat| beat.folded && beat.events.contains(end) && !is_shown(*end));
        if let Some(beat) = fold {
            *end = beat.events.end - 1;
        }
    }
}
