//! Makes the excerpt of one episode. If the episode does not fit on a slide, it loses its least important parts, and each
//! leaves a mark at its place.

use super::closing::next_turn;
use super::excerpt::{Excerpt, Filter, Remark, at_start, not_drawn};
use super::spacetime::rounds::{self, Density};
use super::words;
use crate::spacetime::columns::{Exchange, NoteKind, Source};
use crate::spacetime::content::{Content, Mark, MarkKind, Message};
use crate::spacetime::episodes::{self, Attempt, Episode, Topic, words as told};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::transcript::{NodeAction, NodeActionKind, Transcript};
use crate::spacetime::words::WAITS;
use consensus_engine::protocol::{Command, NodeId, Problem, Purpose};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_stage::beats::{self, Beat, BeatClaim};
use consensus_stage::protocols::narration::Part;
use consensus_stage::state::run;
use indexmap::{IndexMap, IndexSet};
use std::collections::BTreeSet;
use std::ops::Range;

/// The most events before the moment of the figure in which episodes are searched, and the most after it in which they may end.
const BEFORE: u32 = 12_000;
const AFTER: u32 = 600;
/// The number of events at the beginning of that range in which an episode may have begun earlier.
const WARM_UP: u32 = 300;
/// The longest time from a fault to a chosen end at which the diagram is still about that fault, µs.
const RECENT_US: u64 = 1_500_000;
/// The most attempts that are drawn, the same for an election without a winner, and the most that are left out and get a mark
/// each.
const ATTEMPTS: usize = 6;
const FUTILE_ATTEMPTS: usize = 2;
const MARKED: usize = 3;
/// The density from which an episode loses attempts, and the one from which its main attempt loses phases.
const CLEAR: Density = Density { strips: 2, messages: 90, detours: 10 };
const DENSE: Density = Density { strips: 2, messages: 150, detours: 30 };
/// The same for a script or a violation, in which every part matters.
const WHOLE: Density = Density { strips: 3, messages: 150, detours: 60 };
/// The most sentences that explain a drawn step.
const EXPLAINED: usize = 2;

/// The episodes of a run.
pub struct Episodes {
    transcript: Transcript,
    milestones: Milestones,
    /// The events that have been read, up to the first fault after the moment of the figure.
    events: Range<u32>,
    pub all: Vec<Episode>,
    /// The index of the default one.
    pub default: Option<usize>,
    /// The reason why the run cannot make progress.
    stall: Option<String>,
}

/// What is drawn of an episode.
#[derive(Clone)]
struct Selection {
    /// The ids of the messages.
    drawn: BTreeSet<u32>,
    /// The indices of the attempts that are left out, and the ids of the messages of each phase that is.
    attempts: BTreeSet<usize>,
    phases: Vec<Vec<u32>>,
}

/// A part of an episode that is left out.
struct Omission {
    /// The events and nodes at which a box stands for it, with its words.
    boxes: Vec<(u32, NodeId, String)>,
    sentence: String,
}

impl Episodes {
    /// Finds the episodes up to the cursor. Unless that end `is_chosen`, the last ones may end after it.
    pub fn of(session: &Session, is_chosen: bool) -> Episodes {
        let (present, cursor) = (session.world(), session.world().events());
        let start = cursor.saturating_sub(BEFORE);
        let (mut transcript, mut milestones) = (Transcript::new(session, start), Milestones::default());
        transcript.read(cursor + if is_chosen || present.monitor().violated().is_some() { 0 } else { AFTER });
        let world = transcript.world();
        milestones.read(world);
        let events = start..next_turn(world, cursor);
        let source = Source::of(world, &transcript, &milestones, events.clone());
        let mut all = episodes::list(&source, if start > 0 { start + WARM_UP } else { 0 }..cursor, present);
        let stall = session.diagnosis().filter(|diagnosis| diagnosis.stuck).map(|diagnosis| diagnosis.why);
        let recent = present.trace().events.partition_point(|event| event.at + RECENT_US < present.now()) as u32;
        let since = if is_chosen { recent.max(start) } else { start };
        let is_too_long = |script: &&Episode| {
            let ids: BTreeSet<u32> = script.messages().collect();
            let exchange = Exchange::exactly(&source, script.events.clone(), |message| ids.contains(&message.id));
            rounds::strips_within(world, exchange, WHOLE).is_none()
        };
        let long_script = all.last().filter(|last| all.len() > 1 && last.topic == Topic::Script).filter(is_too_long);
        let default = episodes::choose(
            &all[..all.len() - usize::from(long_script.is_some())],
            world,
            since,
            present,
            stall.is_some(),
        );
        if let (Some(index), Some((fault, _))) = (default, run::faults(present).next_back()) {
            // The last faults have no episode of their own, or have caused the stall.
            let is_last = all.iter().all(|episode| episode.first() < all[index].events.end);
            let episode = &mut all[index];
            if fault >= episode.events.end && (is_last || stall.is_some() && episode.result.is_none()) {
                (episode.events.end, episode.horizon) = (fault + 1, None);
            }
        }
        Episodes { transcript, milestones, events, all, default, stall }
    }

    /// Returns a world that has all events of the episodes.
    pub fn world(&self) -> &World {
        self.transcript.world()
    }

    /// Returns the excerpt of the episode with this index, and its rounds.
    pub fn excerpt(&self, session: &Session, index: usize, filter: &Filter<'_>) -> (Excerpt, Exchange) {
        let (episode, world, bare) = (&self.all[index], self.world(), filter.options.bare);
        let mut source = self.source(episode);
        let marks = std::mem::take(&mut source.marks);
        let content = Content { events: episode.events.clone(), marks, ..Content::default() };
        let mut excerpt = Excerpt { content, times: (u64::MAX, 0), ..Excerpt::default() };
        excerpt.mark_broken_guarantee(session.world());
        source.marks = std::mem::take(&mut excerpt.content.marks);
        // The author's options do not change the selection, so a bare figure shows the same one as its solution.
        let selection = self.fit(&source, episode);
        let mut exchange = self.exchange(&source, episode, &selection, |message| filter.wants_kind(message));
        let events = exchange.events.clone();
        excerpt.remarks = self.remarks(&source, episode, &selection, &exchange);

        let (drawn, others): (Vec<_>, Vec<_>) =
            source.messages.into_iter().partition(|own| exchange.messages.contains(&own.id));
        let others = others.iter().filter(|own| events.contains(&own.record.sent) && filter.wants_kind(own));
        let repetitions = episode.attempts.iter().flat_map(|own| &own.repetitions).copied();
        let own: BTreeSet<u32> = repetitions.chain(episode.messages()).collect();
        let others: Vec<&Message> = others.filter(|message| !own.contains(&message.id)).collect();
        let notes = [
            at_start(&session.at(events.start)),
            self.later(session.world(), events.end, bare),
            filter.kinds.map(|kinds| words::only_kinds(world.scenario().protocol, kinds)),
            not_drawn(world, &others, &drawn, words::OTHERS),
        ];
        excerpt.notes = notes.into_iter().flatten().collect();
        excerpt.take(&self.transcript, &self.milestones, source.marks, drawn, &exchange);
        excerpt.content.messages.iter_mut().for_each(|message| message.cut_short(events.end));
        if bare {
            (excerpt.broken, excerpt.remarks) = Default::default();
            excerpt.conceal_outcome();
            exchange.conceal_outcome();
            excerpt.advice.push(words::MESSAGES_TELL.to_owned());
        }
        let beats = if bare { Vec::new() } else { explanations(session, &exchange) };
        excerpt.number(world, &beats);
        (excerpt, exchange)
    }

    /// Returns what happens during an episode, without the requests, replies and deliveries of other commands.
    fn source(&self, episode: &Episode) -> Source<'_> {
        let start = episode.events.start.saturating_sub(WARM_UP).max(self.events.start);
        let end = episode.horizon.unwrap_or(self.events.end);
        let mut source = Source::of(self.world(), &self.transcript, &self.milestones, start..end);
        let last = episode.messages().chain(episode.announcement.iter().copied()).max();
        source.messages.retain(|own| Some(own.id) <= last || own.record.sent < episode.events.end + AFTER);
        let is_log = run::is_log(source.world);
        source.actions.retain(|action| match action.kind {
            NodeActionKind::Request(command) | NodeActionKind::Reply(command) if is_log => {
                episode.commands.contains(&command)
            }
            _ => action.event < episode.events.end + AFTER,
        });
        if run::problem(source.world) == Problem::Broadcast {
            let is_foreign = |action: &&NodeAction| match &action.kind {
                NodeActionKind::Delivery { commands, .. } => !commands.iter().any(|own| episode.commands.contains(own)),
                _ => false,
            };
            let foreign: BTreeSet<u32> = source.actions.iter().filter(is_foreign).map(|action| action.event).collect();
            source.actions.retain(|action| !foreign.contains(&action.event));
        }
        source
    }

    /// Leaves out parts of an episode until it fits: attempts that are far from the main one, the announcement of the new
    /// leader, and the largest phases.
    fn fit(&self, source: &Source<'_>, episode: &Episode) -> Selection {
        let drawn = episode.messages().chain(episode.announcement.iter().copied()).collect();
        let mut selection = Selection { drawn, attempts: BTreeSet::new(), phases: Vec::new() };
        if episode.topic == Topic::Script {
            return selection;
        }
        let has_fault = |own: &Attempt| {
            source.marks.iter().any(|mark| mark.kind.is_fault() && (own.first..own.last).contains(&mark.event))
        };
        let mut others: Vec<usize> = (0..episode.attempts.len()).filter(|index| *index != episode.main).collect();
        others.sort_by_key(|index| (!has_fault(&episode.attempts[*index]), index.abs_diff(episode.main)));
        let main = &episode.attempts[episode.main].messages;
        let most = if episode.is_election() && episode.result.is_none() { FUTILE_ATTEMPTS } else { ATTEMPTS };
        let mut announcement = Some(&episode.announcement).filter(|ids| !ids.is_empty());
        loop {
            let strips = |own: &Selection| {
                let exchange = (others.len() < most).then(|| self.exchange(source, episode, own, |_| true))?;
                let density = if others.is_empty() { DENSE } else { CLEAR };
                rounds::strips_within(
                    source.world,
                    exchange,
                    if episode.topic == Topic::Violation { WHOLE } else { density },
                )
            };
            let fitting = strips(&selection);
            // The first entry of a new leader is not worth another strip, and its rivals matter more.
            let is_entry = |id: &u32| source.message(*id).is_some_and(|own| own.part == Part::Command);
            if let Some(ids) = announcement.filter(|ids| is_entry(&ids[0])) {
                let mut without = selection.clone();
                without.drawn.retain(|id| !ids.contains(id) || main.contains(id));
                if strips(&without).is_some_and(|fewer| fitting.is_none_or(|strips| fewer < strips)) {
                    return without;
                }
            }
            if fitting.is_some() {
                return selection;
            }
            if let Some(index) = others.pop() {
                let is_shared = |id: &u32| others.iter().any(|other| episode.attempts[*other].messages.contains(id));
                let own = &episode.attempts[index].messages;
                selection.drawn.retain(|id| !own.contains(id) || main.contains(id) || is_shared(id));
                selection.attempts.insert(index);
            } else if let Some(phase) = least_phase(source, episode, &selection.drawn) {
                selection.drawn.retain(|id| !phase.contains(id));
                selection.phases.push(phase);
            } else if let Some(ids) = announcement.take() {
                selection.drawn.retain(|id| !ids.contains(id) || main.contains(id));
            } else {
                return selection;
            }
        }
    }

    /// Returns the rounds of the selected messages that are `wanted`, with a box for each part that is left out.
    fn exchange(
        &self,
        source: &Source<'_>,
        episode: &Episode,
        selection: &Selection,
        wanted: impl Fn(&Message) -> bool,
    ) -> Exchange {
        let is_drawn = |message: &Message| selection.drawn.contains(&message.id) && wanted(message);
        let mut exchange = Exchange::exactly(source, episode.events.clone(), is_drawn);
        for (event, node, words) in omissions(source, episode, selection).into_iter().flat_map(|own| own.boxes) {
            exchange.note(event, node, NoteKind::Omitted, words);
        }
        if self.stall_of(episode).is_some() {
            let last = exchange.events.end - 1;
            let waiting = run::running(source.world).iter().filter(|node| !exchange.has_result_at(*node));
            for node in Vec::from_iter(waiting) {
                exchange.note(last, node, NoteKind::Stall, WAITS);
            }
        }
        exchange
    }

    /// Returns why the run stalls, if the episode has no result and no fault or repair follows it.
    fn stall_of(&self, episode: &Episode) -> Option<&str> {
        let is_open = episode.result.is_none() && !matches!(episode.topic, Topic::Attempt | Topic::CatchUp(_));
        let later = self.milestones.marks(episode.events.end..self.events.end);
        self.stall.as_deref().filter(|_| is_open && !later.iter().any(|mark| mark.kind.is_fault()))
    }

    /// Returns the sentences about all that is left out, and about a stall.
    fn remarks(&self, source: &Source<'_>, episode: &Episode, selection: &Selection, drawn: &Exchange) -> Vec<Remark> {
        let remark = |own: Omission| Remark { event: own.boxes[0].0, node: own.boxes[0].1, sentence: own.sentence };
        let mut remarks: Vec<Remark> = omissions(source, episode, selection).into_iter().map(remark).collect();
        let attempts = episode.attempts.iter().enumerate().filter(|(index, _)| !selection.attempts.contains(index));
        let ids: BTreeSet<u32> = attempts.flat_map(|(_, attempt)| &attempt.repetitions).copied().collect();
        let repetitions = ids.difference(&selection.drawn).filter_map(|id| source.message(*id));
        let repetitions: Vec<_> = repetitions.filter(|own| drawn.events.contains(&own.record.sent)).collect();
        if let Some(Message { record, .. }) = repetitions.first() {
            let sentence = told::repetitions_left_out(source.world, repetitions.len());
            remarks.push(Remark { event: record.sent, node: record.from, sentence });
        }
        let is_key = |mark: &Mark| match mark.kind {
            MarkKind::Elected => run::is_log(source.world),
            kind => kind == MarkKind::Delivery,
        };
        let mut results = self.milestones.marks(drawn.events.clone()).to_vec();
        results.extend(self.transcript.marks(drawn.events.clone()));
        results.retain(|mark| is_key(mark) && !drawn.has_result(mark.event));
        results.sort_by_key(|mark| mark.event);
        for kind in [MarkKind::Elected, MarkKind::Delivery] {
            let own: Vec<&Mark> = results.iter().filter(|mark| mark.kind == kind).collect();
            let sentence = match run::problem(source.world) {
                Problem::Broadcast => told::deliveries_left_out(source.world, &self.delivered(drawn, &own)),
                _ => told::results_left_out(&Vec::from_iter(own.iter().map(|mark| mark.sentence()))),
            };
            remarks.extend(own.first().map(|first| Remark { event: first.event, node: first.node, sentence }));
        }
        let (event, node) = (drawn.events.end - 1, episode.attempts[episode.main].node);
        remarks.extend(self.stall_of(episode).map(|why| Remark { event, node, sentence: told::stall(why) }));
        remarks
    }

    /// Returns the commands that are delivered at some marks during an exchange.
    fn delivered(&self, exchange: &Exchange, marks: &[&Mark]) -> Vec<Command> {
        let mut delivered = IndexSet::new();
        for NodeAction { event, kind, .. } in self.transcript.actions(exchange.events.clone()) {
            if let NodeActionKind::Delivery { commands, .. } = kind
                && marks.iter().any(|mark| mark.event == event)
            {
                delivered.extend(commands);
            }
        }
        Vec::from_iter(delivered)
    }

    /// Tells the faults and new leaders from the event `first` up to the `present`.
    fn later(&self, present: &World, first: u32, bare: bool) -> Option<String> {
        let is_turn = |mark: &&Mark| match mark.kind {
            MarkKind::Elected => !bare && run::is_log(present),
            MarkKind::Violation => !bare,
            kind => kind.is_fault(),
        };
        let turns = self.milestones.marks(first..present.events()).iter().filter(is_turn);
        let turns: Vec<String> = turns.map(Mark::sentence).collect();
        (!turns.is_empty()).then(|| told::later(&turns))
    }
}

/// Returns the messages of the phase that only spreads the result, or else of the largest one, with their replies. The phase
/// that brings the result stays, or else the last one.
fn least_phase(source: &Source<'_>, episode: &Episode, drawn: &BTreeSet<u32>) -> Option<Vec<u32>> {
    let mut phases: IndexMap<(u8, u64), Vec<u32>> = IndexMap::new();
    for message in drawn.iter().filter(|id| !episode.announcement.contains(id)).filter_map(|id| source.message(*id)) {
        let request = source.request(message).map_or(message, |index| &source.messages[index]);
        phases.entry((request.record.kind, request.round())).or_default().push(message.id);
    }
    if run::problem(source.world) == Problem::Broadcast {
        // The first phase is the broadcast itself. Of the others, the messages stay on which a node delivers.
        let delivers = |action: &&NodeAction| matches!(action.kind, NodeActionKind::Delivery { .. });
        let needed =
            BTreeSet::from_iter(source.actions.iter().filter(delivers).filter_map(|own| source.trigger(own.event)));
        let spare = |ids: Vec<u32>| Vec::from_iter(ids.into_iter().filter(|id| !needed.contains(id)));
        let origin = episode.attempts[episode.main].origin;
        let later = phases.into_values().filter(|ids| !ids.contains(&origin));
        return later.map(spare).filter(|ids| !ids.is_empty()).max_by_key(Vec::len);
    }
    let trigger = episode.result.and_then(|event| source.trigger(event));
    let kept = phases.values().position(|ids| trigger.is_some_and(|id| ids.contains(&id)));
    phases.shift_remove_index(kept.unwrap_or(phases.len().checked_sub(1)?));
    let confirms = |ids: &[u32]| source.message(ids[0]).is_some_and(|first| first.purpose == Purpose::Confirm);
    phases.into_values().rev().max_by_key(|ids| (confirms(ids), ids.len()))
}

fn omissions(source: &Source<'_>, episode: &Episode, selection: &Selection) -> Vec<Omission> {
    let indices = Vec::from_iter(selection.attempts.iter().copied());
    let mut omissions = Vec::new();
    for together in indices.chunk_by(|earlier, later| earlier + 1 == *later) {
        let attempts: Vec<&Attempt> = together.iter().map(|index| &episode.attempts[*index]).collect();
        let mark = |own: &Attempt, more: usize| (own.first, own.node, told::omitted(&own.name, more));
        let boxes = match attempts.len() {
            ..=MARKED => attempts.iter().map(|attempt| mark(attempt, 0)).collect(),
            number => vec![mark(attempts[0], number - 1)],
        };
        let names = Vec::from_iter(attempts.iter().map(|attempt| (attempt.name.as_str(), attempt.node)));
        let fail = episode.is_election();
        omissions.push(Omission { boxes, sentence: told::attempts_left_out(source.world, &names, fail) });
    }
    for phase in &selection.phases {
        let messages: Vec<&Message> = phase.iter().filter_map(|id| source.message(*id)).collect();
        let kinds = Vec::from_iter(IndexSet::<String>::from_iter(messages.iter().map(|own| own.kind.name.to_owned())));
        let boxes = vec![(messages[0].record.sent, messages[0].record.from, told::omitted(&kinds[0], 0))];
        omissions.push(Omission { boxes, sentence: told::phase_left_out(&kinds, messages.len()) });
    }
    omissions
}

/// Returns the beats that give the reason for a drawn step, or tell of a lie.
fn explanations(session: &Session, drawn: &Exchange) -> Vec<Beat> {
    if drawn.events.len() > 2 * AFTER as usize {
        return Vec::new();
    }
    let is_drawn = |beat: &Beat| match beat.claim {
        BeatClaim::Lies { .. } => true,
        // The marks of faults have sentences of their own.
        BeatClaim::Faults(_) | BeatClaim::Folded(_) | BeatClaim::Violated { .. } => false,
        _ if beat.messages.is_empty() => drawn.has_result(beat.events.end.saturating_sub(1)),
        _ => beat.messages.iter().all(|own| own.from == own.to || drawn.messages.contains(&own.id)),
    };
    let beats: Vec<Beat> = beats::between(session, drawn.events.clone()).into_iter().filter(is_drawn).collect();
    rounds::unseen(&beats).into_iter().take(EXPLAINED).collect()
}
