//! Reduces the content of a diagram to the story that its beats tell.

use super::content::{Content, Heading, Mark, MarkKind, Message, Title};
use consensus_engine::simulation::{EventKind, MessageStatus, World};
use consensus_stage::beats::{Beat, BeatClaim};
use consensus_stage::state::run;
use indexmap::IndexSet;

/// The most messages of a range in which a broadcast that takes several events is drawn whole.
const FEW: usize = 60;

fn round(message: &Message) -> (u32, u8) {
    (message.record.sent, message.record.kind)
}

fn is_folded(beats: &[Beat], event: u32) -> bool {
    beats.iter().any(|beat| beat.folded && beat.events.contains(&event))
}

fn last_events(beats: &[Beat]) -> impl Iterator<Item = u32> {
    beats.iter().filter(|beat| !beat.folded).map(|beat| beat.events.end.saturating_sub(1))
}

/// Returns the messages of which `beats` tell, and those that lead to them or to a result.
pub fn messages(content: &Content, world: &World, beats: &[Beat]) -> IndexSet<u32> {
    let (trace, log) = (world.trace(), run::is_log(world));
    let Content { messages, marks, events, .. } = content;
    let folded = |event: u32| is_folded(beats, event);
    // The message on whose arrival a node acts in an event.
    let cause = |event: u32| {
        let event = trace.events.get(trace.trigger(event) as usize)?;
        (event.kind == EventKind::Arrive).then_some(event.data)
    };
    let mut told: IndexSet<u32> = beats.iter().flat_map(|beat| &beat.messages).map(|message| message.id).collect();
    let is_sent_here =
        |id: &u32| trace.messages.get(*id as usize).is_some_and(|message| events.contains(&message.sent));
    told.extend(last_events(beats).filter_map(cause).filter(is_sent_here));
    let results = marks.iter().filter(|mark| mark.kind == MarkKind::Elected || mark.kind == MarkKind::Delivery && !log);
    told.extend(results.filter(|mark| !folded(mark.event)).filter_map(|mark| cause(mark.event)));
    let replies = messages.iter().filter(|message| told.contains(&message.id) && !folded(message.record.sent));
    let questions: Vec<u32> = replies.filter_map(|reply| Some(reply.answers?.0)).filter(is_sent_here).collect();
    told.extend(questions);
    // A broadcast is drawn whole, if it is sent within the range.
    let rounds: IndexSet<_> = messages.iter().filter(|message| told.contains(&message.id)).map(round).collect();
    let goes_on = |message: &Message| {
        let is_lost = matches!(message.record.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
        messages.len() <= FEW && !is_lost && message.continues.is_some_and(|first| told.contains(&first))
    };
    // A node of Ben-Or acts on every message that it counts.
    let counts = |message: &Message| super::tosses_coins(world) && !message.uncounted && !folded(message.record.sent);
    let belongs = |message: &Message| rounds.contains(&round(message)) || goes_on(message) || counts(message);
    let is_kept = |own: &&Message| told.contains(&own.id) || events.contains(&own.record.sent) && belongs(own);
    messages.iter().filter(is_kept).map(|message| message.id).collect()
}

/// Keeps the [`messages`] of the story, and the marks that belong to them.
pub fn reduce(content: &mut Content, world: &World, beats: &[Beat]) {
    let (trace, log) = (world.trace(), run::is_log(world));
    let told = messages(content, world, beats);
    let Content { messages, marks, .. } = content;
    let folded = |event: u32| is_folded(beats, event);
    messages.retain(|message| told.contains(&message.id));

    // In Ben-Or's protocol, all nodes send to all, but each counts only the first messages. Of the others, the diagram
    // keeps one arrow for a broadcast that no node counts, and each message that a fault concerns.
    let faults = beats.iter().filter(|beat| matches!(beat.claim, BeatClaim::Faults(_)));
    let faulty: IndexSet<u32> = faults.flat_map(|beat| &beat.messages).map(|message| message.id).collect();
    let mut heard: IndexSet<_> = messages.iter().filter(|message| !message.uncounted).map(round).collect();
    messages.retain(|message| !message.uncounted || heard.insert(round(message)) || faulty.contains(&message.id));

    let ends =
        messages.iter().flat_map(|Message { record, .. }| [trace.trigger(record.sent), record.sent, record.ended]);
    let drawn: IndexSet<u32> = ends.chain(last_events(beats)).collect();
    marks.retain(|mark| match mark.kind {
        _ if drawn.contains(&mark.event) => true,
        MarkKind::Timeout => false,
        MarkKind::Delivery => drawn.contains(&trace.trigger(mark.event)) || !log && !folded(mark.event),
        MarkKind::Elected | MarkKind::Toss | MarkKind::Adoption => !folded(mark.event),
        _ => true,
    });
    for beat in beats.iter().filter(|beat| beat.folded) {
        let Heading { event, node, .. } = Heading::of(beat, trace, &[], Title::Number(0));
        marks.push(Mark::new(event, node, MarkKind::Folded, ""));
    }
    fold_spans(content, beats);
}

/// Moves the ends of spans that lie within a fold to the fold's marker, unless a mark shows their cause.
pub fn fold_spans(Content { marks, spans, .. }: &mut Content, beats: &[Beat]) {
    let causes = [MarkKind::Crash, MarkKind::Restart, MarkKind::Elected];
    let is_shown = |at: u32| marks.iter().any(|mark| mark.event == at && causes.contains(&mark.kind));
    for end in spans.iter_mut().flat_map(|span| [Some(&mut span.from), span.to.as_mut()]).flatten() {
        let fold = beats.iter().find(|beat| beat.folded && beat.events.contains(end) && !is_shown(*end));
        *end = fold.map_or(*end, |beat| beat.events.end - 1);
    }
}
