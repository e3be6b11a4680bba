//! Finds the episodes of a run, and selects what the space–time diagram of one episode shows (its *excerpt*).
//!
//! An *episode* is a self-contained part of a run, such as one election or the replication of one command. It consists
//! of *attempts*, such as candidacies or ballots. If it does not fit on a slide, its least important attempts and
//! protocol phases are omitted, and a placeholder box marks each omission.
//!
//! For example, if terms 2 and 3 end in split votes and n1 wins term 4, all those candidacies form one episode. Its
//! *result* is n1's victory, its *main* attempt is the winning candidacy, and its *announcement* is n1's first
//! broadcast as leader.
//!
//! A [`Source`] holds everything that happens in a range of events, and an [`Exchange`] the arrows and boxes that are
//! drawn from it. The [`Excerpt`] adds the text. A [`Mark`] is a notable event, such as a crash or a commit.

use super::causal_closure::next_fault_or_violation;
use super::excerpt::{Excerpt, Filter, Remark, describe_initial_state, describe_omitted};
use super::spacetime::rounds::{self, Density};
use super::{shown_stall, words};
use crate::spacetime::columns::{Exchange, NoteKind, Source};
use crate::spacetime::content::{Content, Mark, MarkKind, Message};
use crate::spacetime::episodes::{self, Attempt, Episode, Topic, words as episode_text};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::transcript::{NodeAction, NodeActionKind, Transcript};
use crate::spacetime::words::WAITS;
use consensus_engine::session::Session;
use consensus_narration::beats::{self, Beat, BeatClaim};
use consensus_protocols::protocol::{Command, NodeId, Problem, Purpose};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_views::protocols::narration::MessageRole;
use consensus_views::state::run;
use indexmap::{IndexMap, IndexSet};
use std::collections::BTreeSet;
use std::ops::Range;

/// How far before the cursor episodes are searched.
const MAX_LOOKBACK_EVENTS: u32 = 12_000;
/// How far after the cursor an episode may end.
const MAX_LOOKAHEAD_EVENTS: u32 = 600;
/// The number of events at the start of the searched range that only give context, because an episode found there may
/// have begun earlier.
const WARM_UP_EVENTS: u32 = 300;
/// A fault at most this long before the requested end is still the subject of the diagram, µs.
const RECENT_FAULT_US: u64 = 1_500_000;
/// The maximum number of attempts that are drawn.
const MAX_ATTEMPTS: usize = 6;
const MAX_ATTEMPTS_WITHOUT_WINNER: usize = 2;
/// Up to this many consecutive omitted attempts get a placeholder each. More share one.
const MAX_PLACEHOLDERS: usize = 3;
/// Above this density, attempts other than the main one are omitted.
const MULTI_ATTEMPT_LIMIT: Density = Density { strips: 2, messages: 90, detours: 10 };
/// Above this density, phases of the main attempt are omitted.
const SINGLE_ATTEMPT_LIMIT: Density = Density { strips: 2, messages: 150, detours: 30 };
/// The density limit for a script or a violation, in which every part matters.
const FULL_DETAIL_LIMIT: Density = Density { strips: 3, messages: 150, detours: 60 };
/// The maximum number of sentences that explain drawn steps.
const MAX_EXPLANATIONS: usize = 2;

/// The episodes of a run.
pub(super) struct Episodes {
    transcript: Transcript,
    milestones: Milestones,
    /// The events that have been read, up to the first fault after the moment of the figure.
    events: Range<u32>,
    pub all: Vec<Episode>,
    /// The index of the episode that is shown by default.
    pub default: Option<usize>,
    /// The reason why the run cannot make progress.
    stall: Option<String>,
}

/// What is drawn of an episode.
#[derive(Clone)]
struct Selection {
    /// The ids of the messages.
    drawn: BTreeSet<u32>,
    /// Indices into the episode's attempts.
    omitted_attempts: BTreeSet<usize>,
    /// The message ids of each omitted phase.
    omitted_phases: Vec<Vec<u32>>,
}

impl Selection {
    /// Omits the attempt at `index`, except for messages that it shares with the main attempt or a `remaining` one.
    fn omit_attempt(&mut self, episode: &Episode, index: usize, remaining: &[usize]) {
        let contains = |attempt: usize, id: u32| episode.attempts[attempt].messages.contains(&id);
        let is_shared = |id: u32| contains(episode.main, id) || remaining.iter().any(|other| contains(*other, id));
        self.drawn.retain(|id| !contains(index, *id) || is_shared(*id));
        self.omitted_attempts.insert(index);
    }

    /// Omits the new leader's first messages, except for those that belong to the main attempt.
    fn omit_announcement(&mut self, episode: &Episode) {
        let main_messages = &episode.attempts[episode.main].messages;
        self.drawn.retain(|id| !episode.announcement.contains(id) || main_messages.contains(id));
    }
}

/// A part of an episode that is left out.
struct Omission {
    placeholders: Vec<Placeholder>,
    sentence: String,
}

/// A box that is drawn in place of omitted messages.
struct Placeholder {
    event: u32,
    node: NodeId,
    label: String,
}

impl Episodes {
    /// Finds the episodes up to the cursor. Without an explicit end, the last ones may continue past the cursor.
    pub(super) fn of(session: &Session, has_explicit_end: bool) -> Episodes {
        let present = session.world();
        let recent = Episodes::before(session, present.events(), has_explicit_end);
        if !recent.all.is_empty() || recent.events.start == 0 {
            return recent;
        }
        // The run has long been idle, so search around its last fault, or else around its last result.
        let last_fault = present.account().faults().next_back().map(|(event, _)| event);
        let account = present.account();
        let last_commit = account.commits().last().map(|commit| commit.first.event);
        let last_result = last_commit.max(account.victories().last().map(|victory| victory.event));
        let around = |event: u32| {
            Episodes::before(session, (event + MAX_LOOKBACK_EVENTS / 2).min(present.events()), has_explicit_end)
        };
        last_fault.into_iter().chain(last_result).map(around).find(|earlier| !earlier.all.is_empty()).unwrap_or(recent)
    }

    /// Finds the episodes that begin shortly before the event `cursor`.
    fn before(session: &Session, cursor: u32, has_explicit_end: bool) -> Episodes {
        let present = &if cursor < session.world().events() { session.at(cursor) } else { session.world().clone() };
        let start = cursor.saturating_sub(MAX_LOOKBACK_EVENTS);
        let mut transcript = Transcript::new(session, start);
        let mut milestones = Milestones::default();
        let lookahead =
            if has_explicit_end || present.monitor().violated().is_some() { 0 } else { MAX_LOOKAHEAD_EVENTS };
        transcript.read(cursor + lookahead);
        let world = transcript.world();
        milestones.read(world);
        let events = start..next_fault_or_violation(world, cursor);
        let source = Source::of(world, &transcript, &milestones, events.clone());
        let search_start = if start > 0 { start + WARM_UP_EVENTS } else { 0 };
        let mut all = episodes::list(&source, search_start..cursor, present);

        let stall = shown_stall(present, &mut session.stall_watch());
        let is_blocked = stall.as_ref().is_some_and(|stall| stall.diagnosis.stuck);
        let stall = stall.map(|stall| stall.diagnosis.why(present));

        // Faults from event `since` onwards influence which episode is the default.
        let recent = present.trace().events.partition_point(|event| event.at + RECENT_FAULT_US < present.now()) as u32;
        let since = if has_explicit_end { recent.max(start) } else { start };
        let default = episodes::choose(default_candidates(&source, &all), world, since, present, is_blocked);
        if let Some(index) = default {
            extend_to_last_fault(&mut all, index, present, stall.is_some());
        }
        Episodes { transcript, milestones, events, all, default, stall }
    }

    /// Returns a world whose trace covers all episodes.
    pub(super) fn world(&self) -> &World {
        self.transcript.world()
    }

    /// Returns the excerpt of the episode at `index`, and the messages to draw.
    pub(crate) fn excerpt(&self, session: &Session, index: usize, filter: &Filter<'_>) -> (Excerpt, Exchange) {
        let episode = &self.all[index];
        let world = self.world();
        let bare = filter.options.bare;
        let mut source = self.source(episode);

        // Lend the marks to the excerpt, which adds the violation. Its time range is empty until `set_content`.
        let marks = std::mem::take(&mut source.marks);
        let content = Content { events: episode.events.clone(), marks, ..Content::default() };
        let mut excerpt = Excerpt { content, times: (u64::MAX, 0), ..Excerpt::default() };
        excerpt.mark_broken_guarantee(session.world());
        source.marks = std::mem::take(&mut excerpt.content.marks);

        // The selection ignores the options, so that an exam figure (`bare`) shows the same parts as its solution.
        let selection = self.fit(&source, episode);
        let mut exchange = self.exchange(&source, episode, &selection, |message| filter.wants_kind(message));
        let events = exchange.events.clone();
        excerpt.remarks = self.remarks(&source, episode, &selection, &exchange);

        let (drawn, others): (Vec<_>, Vec<_>) =
            source.messages.into_iter().partition(|message| exchange.messages.contains(&message.id));
        let mut unrelated = outside_episode(&others, episode);
        unrelated.retain(|message| events.contains(&message.record.sent) && filter.wants_kind(message));
        let notes = [
            describe_initial_state(&session.at(events.start)),
            self.describe_later_events(session.world(), events.end, bare),
            self.stall.as_deref().filter(|_| !bare && self.stall_reason(episode).is_none()).map(episode_text::stall),
            filter.kinds.map(|kinds| words::only_kinds(world.scenario().protocol, kinds)),
            describe_omitted(world, &unrelated, &drawn, words::OUTSIDE_EPISODE),
        ];
        excerpt.notes = notes.into_iter().flatten().collect();

        excerpt.set_content(&self.transcript, &self.milestones, source.marks, drawn, &exchange);
        excerpt.content.messages.iter_mut().for_each(|message| message.truncate_at(events.end));
        if bare {
            excerpt.broken = None;
            excerpt.remarks.clear();
            excerpt.conceal_outcome();
            exchange.conceal_outcome();
            excerpt.advice.push(words::MESSAGES_MAY_REVEAL_OUTCOME.to_owned());
        }
        let beats = if bare { Vec::new() } else { explanations(session, &exchange) };
        excerpt.number_sentences(world, &beats);
        (excerpt, exchange)
    }

    /// Returns what happens during an episode, without the requests, replies and deliveries of other commands.
    fn source(&self, episode: &Episode) -> Source<'_> {
        let start = episode.events.start.saturating_sub(WARM_UP_EVENTS).max(self.events.start);
        let end = episode.cutoff.unwrap_or(self.events.end);
        let mut source = Source::of(self.world(), &self.transcript, &self.milestones, start..end);
        let last_id = episode.messages().chain(episode.announcement.iter().copied()).max();
        // Drop messages that are sent long after the episode, unless the episode has an even later one.
        source.messages.retain(|message| {
            Some(message.id) <= last_id || message.record.sent < episode.events.end + MAX_LOOKAHEAD_EVENTS
        });
        let is_log = run::is_log(source.world);
        source.actions.retain(|action| match action.kind {
            NodeActionKind::Request(command) | NodeActionKind::Reply(command) if is_log => {
                episode.commands.contains(&command)
            }
            _ => action.event < episode.events.end + MAX_LOOKAHEAD_EVENTS,
        });
        if run::problem(source.world) == Problem::Broadcast {
            let is_unrelated = |action: &&NodeAction| match &action.kind {
                NodeActionKind::Delivery { commands, .. } => {
                    !commands.iter().any(|command| episode.commands.contains(command))
                }
                _ => false,
            };
            let unrelated: BTreeSet<u32> =
                source.actions.iter().filter(is_unrelated).map(|action| action.event).collect();
            source.actions.retain(|action| !unrelated.contains(&action.event));
        }
        source
    }

    /// Omits parts of an episode until it fits: the attempts furthest from the main one, then the least important
    /// phases, then the new leader's first messages (its announcement).
    fn fit(&self, source: &Source<'_>, episode: &Episode) -> Selection {
        let drawn = episode.messages().chain(episode.announcement.iter().copied()).collect();
        let mut selection = Selection { drawn, omitted_attempts: BTreeSet::new(), omitted_phases: Vec::new() };
        if episode.topic == Topic::Script {
            return selection;
        }
        let mut others = other_attempts_by_importance(source, episode);
        let mut has_announcement = !episode.announcement.is_empty();
        let first_announced = episode.announcement.first().and_then(|id| source.message(*id));
        let announces_entry = first_announced.is_some_and(|message| message.part == MessageRole::Command);
        loop {
            let strips = self.count_strips(source, episode, &selection);

            // A new leader's first entry is not worth another strip, and matters less than the competing candidates.
            if has_announcement && announces_entry {
                let mut without_announcement = selection.clone();
                without_announcement.omit_announcement(episode);
                let strips_without = self.count_strips(source, episode, &without_announcement);
                if let Some(strips_without) = strips_without
                    && strips.is_none_or(|strips| strips_without < strips)
                {
                    return without_announcement;
                }
            }
            if strips.is_some() {
                return selection;
            }

            if let Some(index) = others.pop() {
                selection.omit_attempt(episode, index, &others);
            } else if let Some(phase) = least_important_phase(source, episode, &selection.drawn) {
                selection.drawn.retain(|id| !phase.contains(id));
                selection.omitted_phases.push(phase);
            } else if has_announcement {
                selection.omit_announcement(episode);
                has_announcement = false;
            } else {
                return selection;
            }
        }
    }

    /// Returns the number of page-wide strips into which the diagram wraps, or `None` if the selection is too large.
    fn count_strips(&self, source: &Source<'_>, episode: &Episode, selection: &Selection) -> Option<usize> {
        let attempt_count = episode.attempts.len() - selection.omitted_attempts.len();
        let max_attempts =
            if episode.is_election() && episode.result.is_none() { MAX_ATTEMPTS_WITHOUT_WINNER } else { MAX_ATTEMPTS };
        if attempt_count > max_attempts {
            return None;
        }
        let limit = if episode.topic == Topic::Violation {
            FULL_DETAIL_LIMIT
        } else if attempt_count == 1 {
            SINGLE_ATTEMPT_LIMIT
        } else {
            MULTI_ATTEMPT_LIMIT
        };
        rounds::strips_within(source.world, self.exchange(source, episode, selection, |_| true), limit)
    }

    /// Returns the selected messages that are `wanted`, with a placeholder for each omitted part.
    fn exchange(
        &self,
        source: &Source<'_>,
        episode: &Episode,
        selection: &Selection,
        wanted: impl Fn(&Message) -> bool,
    ) -> Exchange {
        let is_drawn = |message: &Message| selection.drawn.contains(&message.id) && wanted(message);
        let mut exchange = Exchange::exactly(source, episode.events.clone(), is_drawn);
        for Placeholder { event, node, label } in
            omissions(source, episode, selection).into_iter().flat_map(|omission| omission.placeholders)
        {
            exchange.note(event, node, NoteKind::Omitted, label);
        }
        if self.stall_reason(episode).is_some() {
            let last = exchange.events.end - 1;
            let waiting = source.world.running().iter().filter(|node| !exchange.has_result_at(*node));
            for node in Vec::from_iter(waiting) {
                exchange.note(last, node, NoteKind::Stall, WAITS);
            }
        }
        exchange
    }

    /// Returns why the run stalls, if the episode has no result and no fault or repair follows it.
    fn stall_reason(&self, episode: &Episode) -> Option<&str> {
        let is_unfinished = episode.result.is_none() && !matches!(episode.topic, Topic::Attempt | Topic::CatchUp(_));
        let later = self.milestones.marks(episode.events.end..self.events.end);
        if !is_unfinished || later.iter().any(|mark| mark.kind.is_fault()) {
            return None;
        }
        self.stall.as_deref()
    }

    /// Returns the notes on omitted attempts, phases, retransmissions and results, and on a stall.
    fn remarks(&self, source: &Source<'_>, episode: &Episode, selection: &Selection, drawn: &Exchange) -> Vec<Remark> {
        let remark = |omission: Omission| {
            let Placeholder { event, node, .. } = omission.placeholders[0];
            Remark { event, node, sentence: omission.sentence }
        };
        let mut remarks: Vec<Remark> = omissions(source, episode, selection).into_iter().map(remark).collect();

        let attempts =
            episode.attempts.iter().enumerate().filter(|(index, _)| !selection.omitted_attempts.contains(index));
        let ids: BTreeSet<u32> = attempts.flat_map(|(_, attempt)| &attempt.repetitions).copied().collect();
        let repetitions = ids.difference(&selection.drawn).filter_map(|id| source.message(*id));
        let repetitions: Vec<_> = repetitions.filter(|message| drawn.events.contains(&message.record.sent)).collect();
        if let Some(Message { record, .. }) = repetitions.first() {
            let sentence = episode_text::repetitions_left_out(source.world, repetitions.len());
            remarks.push(Remark { event: record.sent, node: record.from, sentence });
        }

        remarks.extend(self.remarks_on_omitted_results(source, drawn));

        let event = drawn.events.end - 1;
        let node = episode.attempts[episode.main].node;
        remarks.extend(self.stall_reason(episode).map(|why| Remark {
            event,
            node,
            sentence: episode_text::stall(why),
        }));
        remarks
    }

    /// Returns one note on the elections and one on the deliveries that happen in the range but are not drawn.
    fn remarks_on_omitted_results(&self, source: &Source<'_>, drawn: &Exchange) -> Vec<Remark> {
        let is_important = |mark: &Mark| match mark.kind {
            MarkKind::Elected => run::is_log(source.world),
            kind => kind == MarkKind::Delivery,
        };
        let mut results = self.milestones.marks(drawn.events.clone()).to_vec();
        results.extend(self.transcript.marks(drawn.events.clone()));
        results.retain(|mark| is_important(mark) && !drawn.has_result(mark.event));
        results.compact_sort_by_key(|mark| mark.event);

        let mut remarks = Vec::new();
        for kind in [MarkKind::Elected, MarkKind::Delivery] {
            let marks: Vec<&Mark> = results.iter().filter(|mark| mark.kind == kind).collect();
            let sentence = match run::problem(source.world) {
                Problem::Broadcast => episode_text::deliveries_left_out(source.world, &self.delivered(drawn, &marks)),
                _ => episode_text::results_left_out(&Vec::from_iter(marks.iter().map(|mark| mark.sentence()))),
            };
            remarks.extend(marks.first().map(|first| Remark { event: first.event, node: first.node, sentence }));
        }
        remarks
    }

    /// Returns the commands that are delivered in the events of `marks`.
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

    /// Describes the faults, new leaders and violations from event `first` up to the `present`.
    fn describe_later_events(&self, present: &World, first: u32, bare: bool) -> Option<String> {
        let is_notable = |mark: &&Mark| match mark.kind {
            MarkKind::Elected => !bare && run::is_log(present),
            MarkKind::Violation => !bare,
            kind => kind.is_fault(),
        };
        let notable = self.milestones.marks(first..present.events()).iter().filter(is_notable);
        let notable: Vec<String> = notable.map(Mark::sentence).collect();
        (!notable.is_empty()).then(|| episode_text::later(&notable))
    }
}

/// Returns the episodes that may be the default. A whole script that is too dense is excluded if there are others.
fn default_candidates<'a>(source: &Source<'_>, all: &'a [Episode]) -> &'a [Episode] {
    let [earlier @ .., last] = all else { return all };
    if earlier.is_empty() || last.topic != Topic::Script {
        return all;
    }
    let ids: BTreeSet<u32> = last.messages().collect();
    let exchange = Exchange::exactly(source, last.events.clone(), |message| ids.contains(&message.id));
    if rounds::strips_within(source.world, exchange, FULL_DETAIL_LIMIT).is_some() { all } else { earlier }
}

/// Extends the episode at `index` to the run's last fault, if that fault starts no episode or has caused the stall.
fn extend_to_last_fault(all: &mut [Episode], index: usize, present: &World, is_stalled: bool) {
    let Some((fault, _)) = present.account().faults().next_back() else { return };
    let is_last = all.iter().all(|episode| episode.first() < all[index].events.end);
    let episode = &mut all[index];
    let ends_in_stall = is_stalled && episode.result.is_none();
    if fault >= episode.events.end && (is_last || ends_in_stall) {
        episode.events.end = fault + 1;
        episode.cutoff = None;
    }
}

/// Returns the indices of all attempts but the main one: first those that a fault interrupts, and then the rest. Each
/// group is ordered by distance from the main attempt.
fn other_attempts_by_importance(source: &Source<'_>, episode: &Episode) -> Vec<usize> {
    let has_fault = |attempt: &Attempt| {
        source.marks.iter().any(|mark| mark.kind.is_fault() && (attempt.first..attempt.last).contains(&mark.event))
    };
    let mut others: Vec<usize> = (0..episode.attempts.len()).filter(|index| *index != episode.main).collect();
    others.compact_sort_by_key(|index| (!has_fault(&episode.attempts[*index]), index.abs_diff(episode.main)));
    others
}

/// Returns the message ids of the next phase to omit. A phase is the requests of one kind and round, with their
/// replies.
///
/// A phase that only announces the result is omitted first, then the largest one. The phase that produces the result is
/// never omitted; without such a phase, the last one is kept.
fn least_important_phase(source: &Source<'_>, episode: &Episode, drawn: &BTreeSet<u32>) -> Option<Vec<u32>> {
    let mut phases: IndexMap<(u8, u64), Vec<u32>> = IndexMap::new();
    for message in drawn.iter().filter(|id| !episode.announcement.contains(id)).filter_map(|id| source.message(*id)) {
        let request = source.request(message).map_or(message, |index| &source.messages[index]);
        phases.entry((request.record.kind, request.round())).or_default().push(message.id);
    }
    if run::problem(source.world) == Problem::Broadcast {
        return largest_optional_broadcast_phase(source, episode, phases.into_values());
    }
    let trigger = episode.result.and_then(|event| source.trigger(event));
    let result_phase = phases.values().position(|ids| trigger.is_some_and(|id| ids.contains(&id)));
    let last_phase = phases.len().checked_sub(1)?;
    phases.shift_remove_index(result_phase.unwrap_or(last_phase));

    // Confirmations rank first, then larger phases. Reversing makes the earliest phase win a tie.
    let confirms = |ids: &[u32]| source.message(ids[0]).is_some_and(|first| first.purpose == Purpose::Confirm);
    phases.into_values().rev().max_by_key(|ids| (confirms(ids), ids.len()))
}

/// Returns the most messages that can be omitted from one phase of a broadcast.
fn largest_optional_broadcast_phase(
    source: &Source<'_>,
    episode: &Episode,
    phases: impl Iterator<Item = Vec<u32>>,
) -> Option<Vec<u32>> {
    // Keep the first phase, which is the broadcast itself, and every message that triggers a delivery.
    let delivers = |action: &&NodeAction| matches!(action.kind, NodeActionKind::Delivery { .. });
    let needed =
        BTreeSet::from_iter(source.actions.iter().filter(delivers).filter_map(|action| source.trigger(action.event)));
    let without_needed = |ids: Vec<u32>| Vec::from_iter(ids.into_iter().filter(|id| !needed.contains(id)));
    let first_message = episode.attempts[episode.main].first_message;
    let later = phases.filter(|ids| !ids.contains(&first_message));
    later.map(without_needed).filter(|ids| !ids.is_empty()).max_by_key(Vec::len)
}

/// Returns the placeholders and the note for each omitted phase and each series of omitted attempts.
fn omissions(source: &Source<'_>, episode: &Episode, selection: &Selection) -> Vec<Omission> {
    let indices = Vec::from_iter(selection.omitted_attempts.iter().copied());
    let mut omissions = Vec::new();
    for consecutive in indices.chunk_by(|earlier, later| earlier + 1 == *later) {
        let attempts: Vec<&Attempt> = consecutive.iter().map(|index| &episode.attempts[*index]).collect();
        let placeholder = |attempt: &Attempt, more: usize| Placeholder {
            event: attempt.first,
            node: attempt.node,
            label: episode_text::omitted(&attempt.name, more),
        };
        let placeholders = match attempts.len() {
            ..=MAX_PLACEHOLDERS => attempts.iter().map(|attempt| placeholder(attempt, 0)).collect(),
            count => vec![placeholder(attempts[0], count - 1)],
        };
        let names = Vec::from_iter(attempts.iter().map(|attempt| (attempt.name.as_str(), attempt.node)));
        omissions.push(Omission {
            placeholders,
            sentence: episode_text::attempts_left_out(source.world, &names, episode.is_election()),
        });
    }
    for phase in &selection.omitted_phases {
        let messages: Vec<&Message> = phase.iter().filter_map(|id| source.message(*id)).collect();
        let kinds =
            Vec::from_iter(IndexSet::<String>::from_iter(messages.iter().map(|message| message.kind.name.to_owned())));
        let placeholders = vec![Placeholder {
            event: messages[0].record.sent,
            node: messages[0].record.from,
            label: episode_text::omitted(&kinds[0], 0),
        }];
        omissions.push(Omission { placeholders, sentence: episode_text::phase_left_out(&kinds, messages.len()) });
    }
    omissions
}

/// Returns the beats (narrated steps) that give the reason for a drawn step, or report Byzantine behaviour.
fn explanations(session: &Session, drawn: &Exchange) -> Vec<Beat> {
    if drawn.events.len() > 2 * MAX_LOOKAHEAD_EVENTS as usize {
        return Vec::new();
    }
    let is_drawn = |beat: &Beat| match beat.claim {
        BeatClaim::Equivocates { .. } => true,
        // The marks of faults have sentences of their own.
        BeatClaim::Faults(_) | BeatClaim::Folded(_) | BeatClaim::Violated { .. } => false,
        _ if beat.messages.is_empty() => drawn.has_result(beat.events.end.saturating_sub(1)),
        _ => beat.messages.iter().all(|message| message.from == message.to || drawn.messages.contains(&message.id)),
    };
    let beats: Vec<Beat> = beats::between(session, drawn.events.clone()).into_iter().filter(is_drawn).collect();
    rounds::explanatory_beats(&beats).into_iter().take(MAX_EXPLANATIONS).collect()
}

/// Returns the messages that neither belong to `episode` nor repeat one of its messages.
fn outside_episode<'a>(messages: &'a [Message], episode: &Episode) -> Vec<&'a Message> {
    let repetitions = episode.attempts.iter().flat_map(|attempt| &attempt.repetitions).copied();
    let episode_ids: BTreeSet<u32> = repetitions.chain(episode.messages()).collect();
    messages.iter().filter(|message| !episode_ids.contains(&message.id)).collect()
}
