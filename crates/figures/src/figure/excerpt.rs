//! Selects what a space–time or sequence diagram shows of a range of events.
//!
//! The resulting [`Excerpt`] holds messages, *marks* (annotated events, such as faults and elections), and the numbered
//! sentences below the diagram. Most sentences come from *beats*, the narrated steps of the run.

use super::extent::{Extent, MAX_REPLAYED_EVENTS};
use super::{Options, words};
use crate::spacetime::content::{Content, Heading, Mark, MarkKind, Message, State, Title};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::story;
use crate::spacetime::transcript::Transcript;
use crate::spacetime::words::violated;
use consensus_engine::session::Session;
use consensus_narration::beats::{Beat, BeatClaim};
use consensus_protocols::protocol::{NodeId, Problem, Purpose};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_stage::words as stage;
use consensus_views::english::upper;
use consensus_views::perspective::Perspective;
use consensus_views::state::cluster::{Cluster, Status};
use consensus_views::state::violation::BrokenGuarantee;
use indexmap::IndexSet;

const MAX_MESSAGES: usize = 300;
const MAX_SENTENCES: usize = 48;
const MAX_FAULTS_PER_SENTENCE: usize = 6;
/// With more beats than this, only their titles are printed.
const MAX_FULL_BEATS: usize = 18;

/// The user's choice of messages to draw.
pub(super) struct Filter<'a> {
    pub options: &'a Options,
    /// The indices of the selected message kinds; `None` for all kinds.
    pub kinds: Option<&'a [u8]>,
    /// Whether heartbeats are wanted unless the options say otherwise.
    pub heartbeats: bool,
}

impl Filter<'_> {
    fn wants(&self, message: &Message) -> bool {
        let wants_heartbeat = match self.options.heartbeats {
            Some(choice) => choice,
            // Selecting a dedicated heartbeat kind by name implies that heartbeats are wanted.
            None if self.kinds.is_some() => message.kind.heartbeat,
            None => self.heartbeats,
        };
        self.wants_kind(message) && (wants_heartbeat || !message.heartbeat)
    }

    pub(crate) fn wants_kind(&self, message: &Message) -> bool {
        if let Some(kinds) = self.kinds {
            return kinds.contains(&message.record.kind);
        }
        // An exam figure (`bare`) hides messages such as Decided, which reveal the outcome.
        let reveals_outcome = self.options.bare && message.purpose == Purpose::Confirm;
        !reveals_outcome
    }
}

/// A sentence about one event, which is yet to be numbered.
#[derive(Clone)]
pub(super) struct Remark {
    pub event: u32,
    pub node: NodeId,
    pub sentence: String,
}

/// A part of a run that ends at or before its cursor.
#[derive(Default)]
pub(super) struct Excerpt {
    pub content: Content,
    /// The beginning and the end, µs.
    pub times: (u64, u64),
    /// The numbered sentences. The headings in `content` attach their numbers to events.
    pub sentences: Vec<String>,
    /// Sentences about what is left out, or about a stall.
    pub remarks: Vec<Remark>,
    /// Whether the sentences are only the beats' titles.
    pub brief: bool,
    /// The state at the beginning, and what is left out, for the reader.
    pub notes: Vec<String>,
    /// Warnings and hints for the author, which are not part of the figure.
    pub advice: Vec<String>,
    /// Whether it has too many messages to draw any.
    pub is_crowded: bool,
    /// The safety violation within the range, if any.
    pub broken: Option<BrokenGuarantee>,
}

impl Excerpt {
    /// Reads a range of `session`. `now_us` is the time of the cursor, µs.
    pub(super) fn of(session: &Session, extent: &Extent, now_us: u64, filter: &Filter<'_>) -> Excerpt {
        let world = session.world();
        let bare = filter.options.bare;
        let Extent { events, beats, .. } = extent;
        let times = extent.times;
        let mut milestones = Milestones::default();
        milestones.read(world);
        let content = Content {
            marks: milestones.marks(events.clone()).to_vec(),
            spans: milestones.spans(world, events.clone(), now_us),
            events: events.clone(),
            ..Content::default()
        };

        let mut transcript = Transcript::new(session, events.start);
        let notes = describe_initial_state(transcript.world()).into_iter().collect();
        let mut excerpt =
            Excerpt { content, times, notes, is_crowded: events.len() > MAX_REPLAYED_EVENTS, ..Excerpt::default() };
        if !excerpt.is_crowded {
            transcript.read(events.end);
            excerpt.content.messages = transcript.messages(world.trace(), events.clone()).collect();
            excerpt.content.marks.extend(transcript.marks(events.clone()));
        }

        // By default, only narrated messages are drawn. Asking for heartbeats or choosing a start lifts that limit.
        let wants_all = filter.options.heartbeats == Some(true)
            || excerpt.content.messages.iter().any(|message| message.heartbeat && filter.wants(message));
        excerpt.choose_messages(world, beats, filter, wants_all || extent.has_explicit_start);
        if bare {
            excerpt.conceal_outcome();
            excerpt.advice.push(words::MESSAGES_MAY_REVEAL_OUTCOME.to_owned());
        } else {
            excerpt.mark_broken_guarantee(world);
        }
        // Within an event, a node delivers before a guarantee breaks.
        excerpt.content.marks.compact_sort_by_key(|mark| (mark.event, mark.kind == MarkKind::Violation));
        // The range may end before the cursor.
        excerpt.content.messages.iter_mut().for_each(|message| message.truncate_at(events.end));

        let is_narrated = !bare && !excerpt.is_crowded && beats.len() <= MAX_SENTENCES;
        excerpt.number_sentences(world, if is_narrated { beats } else { &[] });
        excerpt
    }

    /// Keeps the messages that pass `filter`. Reduces them to those that `beats` mention, unless the caller `wants_all`
    /// and they fit.
    fn choose_messages(&mut self, world: &World, beats: &[Beat], filter: &Filter<'_>, wants_all: bool) {
        let narrated: IndexSet<u32> = beats.iter().flat_map(|beat| &beat.messages).map(|message| message.id).collect();
        let protocol = world.scenario().protocol;
        let Content { messages, events, .. } = &mut self.content;
        // Drop the messages that are in flight during the whole range.
        messages.retain(|message| events.contains(&message.record.sent) || events.contains(&message.record.ended));
        // A narrated message does not count as a heartbeat, unless its kind is a dedicated heartbeat.
        for message in messages.iter_mut() {
            message.heartbeat &= message.kind.heartbeat || !narrated.contains(&message.id);
        }

        let candidates = messages.clone();
        messages.retain(|message| filter.wants(message));
        let wanted = messages.len();
        if wanted > MAX_MESSAGES {
            messages.retain(|message| !message.heartbeat);
        }
        let remaining = messages.len();
        if !beats.is_empty() && (!wants_all || remaining > MAX_MESSAGES) {
            story::reduce(&mut self.content, world, beats);
        }
        self.limit_messages();
        let drawn = self.content.messages.len();
        if self.is_crowded {
            return;
        }

        // Tell the reader and the author what is left out.
        self.notes.extend(filter.kinds.map(|kinds| words::only_kinds(protocol, kinds)));
        // In Ben-Or's protocol, a node counts only the first messages of a round, and ignores the others.
        if crate::spacetime::tosses_coins(world) && drawn < remaining {
            self.notes.push(words::IGNORED_MESSAGES_OMITTED.to_owned());
        } else {
            self.note_omitted_messages(world, &candidates, filter);
        }
        if wants_all && drawn < wanted {
            self.advice.push(words::partly_drawn(drawn, wanted));
        }
    }

    /// Adds a note about the heartbeats and the wanted messages among `candidates` that are not drawn.
    fn note_omitted_messages(&mut self, world: &World, candidates: &[Message], filter: &Filter<'_>) {
        let drawn: IndexSet<u32> = self.content.messages.iter().map(|message| message.id).collect();
        let not_drawn = candidates.iter().filter(|message| !drawn.contains(&message.id));
        let omitted: Vec<&Message> = not_drawn.filter(|message| message.heartbeat || filter.wants(message)).collect();
        self.notes.extend(describe_omitted(world, &omitted, &self.content.messages, words::ROUTINE));
    }

    /// Removes all messages if there are too many to draw.
    pub(crate) fn limit_messages(&mut self) {
        self.is_crowded |= self.content.messages.len() > MAX_MESSAGES;
        if self.is_crowded {
            self.content.messages.clear();
            self.notes.push(words::NO_MESSAGES.to_owned());
            self.advice.push(words::too_many_messages(MAX_MESSAGES));
        }
    }

    /// Leaves out who leads, what is delivered, and what is violated.
    pub(crate) fn conceal_outcome(&mut self) {
        let reveals_outcome =
            |mark: &Mark| matches!(mark.kind, MarkKind::Elected | MarkKind::Delivery | MarkKind::Violation);
        self.content.marks.retain(|mark| !reveals_outcome(mark));
        self.content.spans.retain(|span| matches!(span.state, State::Down(_) | State::Byzantine(_)));
    }

    /// Marks the violation that the page currently reports. The milestones contain only the first one of a run.
    pub(crate) fn mark_broken_guarantee(&mut self, world: &World) {
        self.broken = BrokenGuarantee::of(world).filter(|broken| self.content.events.contains(&broken.event));
        let Some(BrokenGuarantee { name, event, .. }) = self.broken else { return };
        let node = world.trace().events[event as usize].node;
        let marks = &mut self.content.marks;
        marks.retain(|mark| mark.kind != MarkKind::Violation || mark.event != event);
        marks.push(Mark::new(event, node, MarkKind::Violation, violated(name)));
    }

    /// Builds the numbered sentences from the beats, the remarks, and the faults that no beat mentions.
    pub(crate) fn number_sentences(&mut self, world: &World, beats: &[Beat]) {
        self.sentences.clear();
        self.content.headings.clear();
        let trace = world.trace();
        self.brief = beats.len() > MAX_FULL_BEATS;
        // The title of a fault does not say which nodes it affects, so a fault always gets its full sentence.
        let text_of = |beat: &Beat| match beat.claim {
            BeatClaim::Faults(..) | BeatClaim::Equivocates { .. } => beat.sentence.clone(),
            _ if self.brief => beat.title(),
            _ => beat.sentence_for_diagrams(),
        };
        let mut remarks = Vec::new();
        for beat in beats {
            // Only the heading's location is needed here. Numbers are assigned below.
            let Heading { event, node, .. } = Heading::of(beat, trace, &self.content.marks, Title::Number(0));
            remarks.push(Remark { event, node, sentence: text_of(beat) });
        }
        let unlisted = self.append_fault_remarks(&mut remarks, world, beats);
        remarks.extend(self.remarks.iter().cloned());

        // The sentences of one event share one number.
        remarks.compact_sort_by_key(|remark| remark.event);
        for group in remarks.chunk_by(|a, b| a.event == b.event) {
            let sentences: Vec<&str> = group.iter().map(|remark| remark.sentence.as_str()).collect();
            self.sentences.push(sentences.join(" "));
            let Remark { event, node, .. } = group[0];
            self.content.headings.push(Heading { event, node, title: Title::Number(self.sentences.len()) });
        }

        // Do not repeat the reason for a violation if a beat already gives it.
        if let Some(broken) = &mut self.broken
            && !self.brief
            && beats.iter().any(|beat| matches!(&beat.claim, BeatClaim::Violated { why, .. } if *why == broken.why))
        {
            broken.why.clear();
        }
        if unlisted > 0 {
            self.notes.push(words::unnumbered_faults(unlisted));
        }
    }

    /// Appends a remark for each group of simultaneous faults that no beat mentions. Returns how many faults are left
    /// out for lack of space.
    fn append_fault_remarks(&self, remarks: &mut Vec<Remark>, world: &World, beats: &[Beat]) -> usize {
        let time = |mark: &Mark| world.trace().events[mark.event as usize].at;
        let is_fault = |mark: &&Mark| matches!(mark.kind, MarkKind::NodeFault | MarkKind::Network);
        let faults: Vec<&Mark> = self.content.marks.iter().filter(is_fault).collect();
        let mut unlisted = 0;
        for group in faults.chunk_by(|a, b| time(a) == time(b)) {
            let is_narrated = group.iter().any(|mark| beats.iter().any(|beat| beat.events.end == mark.event + 1));
            if is_narrated {
                continue;
            }
            if remarks.len() >= MAX_SENTENCES {
                unlisted += group.len();
                continue;
            }
            let texts: Vec<&str> = group.iter().take(MAX_FAULTS_PER_SENTENCE).map(|mark| mark.text.as_str()).collect();
            unlisted += group.len() - texts.len();
            let sentence = format!("{}.", upper(&texts.join("; ")));
            remarks.push(Remark { event: group[0].event, node: group[0].node, sentence });
        }
        unlisted
    }
}

/// Describes the messages that are `left_out`. `others` names those that are not heartbeats, in the forms for the start
/// and for the middle of a sentence.
pub(crate) fn describe_omitted(
    world: &World,
    left_out: &[&Message],
    drawn: &[Message],
    others: [&str; 2],
) -> Option<String> {
    let heartbeats = || left_out.iter().filter(|message| message.heartbeat);
    // In a broadcast, link-level acknowledgements are classified as heartbeats, but need their own name.
    let are_link_acks =
        world.scenario().protocol.problem == Problem::Broadcast && heartbeats().all(|message| message.kind.reply);
    let resembles_omitted = |message: &Message| {
        if are_link_acks { message.kind.reply } else { message.heartbeat || message.purpose == Purpose::Alive }
    };
    let heartbeat_name =
        heartbeats().next().map(|_| words::heartbeats(are_link_acks, drawn.iter().any(resembles_omitted)));
    let has_others = left_out.iter().any(|message| !message.heartbeat);
    words::describe_omitted(heartbeat_name, has_others.then_some(others))
}

/// Describes the leader and the active faults in `world`, if there are any.
pub(crate) fn describe_initial_state(world: &World) -> Option<String> {
    let cluster = Cluster::of(&Perspective::everything(world), world.now());
    let mut states = Vec::new();
    if cluster.divided() {
        states.push(words::partitioned(
            &cluster.sides.iter().map(|side| format!("{:?}", side.nodes)).collect::<Vec<_>>(),
        ));
    }
    if !cluster.cuts.is_empty() {
        let link = |(from, to): &(NodeId, NodeId)| format!("{from} to {to}");
        states.push(words::cut_links(&cluster.cuts.iter().map(link).collect::<Vec<_>>()));
    }
    for node in
        cluster.nodes.iter().filter(|node| matches!(node.status, Status::Crashed | Status::Paused | Status::Leads))
    {
        let epoch = if node.status == Status::Leads { world.scenario().protocol.epoch_word } else { None };
        let epoch_suffix = epoch.map(|word| format!(" of {}", stage::epoch(word, node.epoch))).unwrap_or_default();
        states.push(words::node_state(node.id, &(stage::status(node) + &epoch_suffix)));
    }
    let is_slow = |node: &NodeId| world.network().slowness(*node, *node) > 0;
    states.extend(cluster.nodes.iter().map(|node| node.id).filter(is_slow).map(|node| words::node_state(node, "slow")));
    states.extend(world.byzantine_nodes().iter().map(|node| words::node_state(node, "Byzantine")));
    (!states.is_empty()).then(|| words::describe_initial_state(&states.join("; ")))
}
