//! Chooses what a space–time diagram or a sequence diagram shows of its range: the messages, the marks, and the sentences below.

use super::extent::{Extent, READ};
use super::{Options, words};
use crate::spacetime::content::{Content, Heading, Mark, MarkKind, Message, State, Title};
use crate::spacetime::milestones::Milestones;
use crate::spacetime::story;
use crate::spacetime::transcript::Transcript;
use crate::spacetime::words::violated;
use consensus_engine::protocol::{NodeId, Problem, Purpose};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_stage::beats::{Beat, BeatClaim};
use consensus_stage::english::upper;
use consensus_stage::perspective::Perspective;
use consensus_stage::stage::words as stage;
use consensus_stage::state::cluster::{Cluster, Status};
use consensus_stage::state::violation::BrokenGuarantee;
use indexmap::IndexSet;

/// The most messages that are drawn.
const DRAWN: usize = 300;
/// The most numbered sentences, and the most faults in one of them.
const SENTENCES: usize = 48;
const FAULTS: usize = 6;
/// The most beats that are told in full. More have their names only.
const IN_FULL: usize = 18;

/// Which messages are wanted.
pub struct Filter<'a> {
    pub options: &'a Options,
    /// The indices of the chosen kinds.
    pub kinds: Option<&'a [u8]>,
    /// Whether heartbeats are wanted unless the options say otherwise.
    pub heartbeats: bool,
}

impl Filter<'_> {
    fn wants(&self, message: &Message) -> bool {
        let heartbeats = self.kinds.map_or(self.heartbeats, |_| message.kind.heartbeat);
        self.wants_kind(message) && (self.options.heartbeats.unwrap_or(heartbeats) || !message.heartbeat)
    }

    pub fn wants_kind(&self, message: &Message) -> bool {
        let chosen = self.kinds.map(|kinds| kinds.contains(&message.record.kind));
        // A message such as Decided tells the outcome.
        let tells = self.options.bare && message.purpose == Purpose::Confirm;
        chosen.unwrap_or(!tells)
    }
}

/// A numbered sentence about what is left out, or about a stall.
pub struct Remark {
    pub event: u32,
    pub node: NodeId,
    pub sentence: String,
}

/// A part of a run that ends at or before its cursor.
#[derive(Default)]
pub struct Excerpt {
    pub content: Content,
    /// The beginning and the end, µs.
    pub times: (u64, u64),
    /// What the numbers of the headings stand for.
    pub sentences: Vec<String>,
    pub remarks: Vec<Remark>,
    /// Whether the sentences are names, which are short.
    pub brief: bool,
    /// The state at the beginning, and what is left out, for the reader.
    pub notes: Vec<String>,
    /// What the author should know.
    pub advice: Vec<String>,
    /// Whether it has too many messages to draw any.
    pub crowded: bool,
    pub broken: Option<BrokenGuarantee>,
}

impl Excerpt {
    /// Reads a range of `session`. `shown` is the time of the cursor, µs.
    pub fn of(session: &Session, extent: &Extent, shown: u64, filter: &Filter<'_>) -> Excerpt {
        let (world, bare) = (session.world(), filter.options.bare);
        let (events, times, beats) = (&extent.events, extent.times, &extent.beats);
        let mut milestones = Milestones::default();
        milestones.read(world);
        let content = Content {
            marks: milestones.marks(events.clone()).to_vec(),
            spans: milestones.spans(world, events.clone(), shown),
            events: events.clone(),
            ..Content::default()
        };
        let mut transcript = Transcript::new(session, events.start);
        let notes = at_start(transcript.world()).into_iter().collect();
        let mut excerpt = Excerpt { content, times, notes, crowded: events.len() > READ, ..Excerpt::default() };
        if !excerpt.crowded {
            transcript.read(events.end);
            excerpt.content.messages = transcript.messages(world.trace(), events.clone()).collect();
            excerpt.content.marks.extend(transcript.marks(events.clone()));
        }
        let all = filter.options.heartbeats == Some(true)
            || excerpt.content.messages.iter().any(|message| message.heartbeat && filter.wants(message));
        excerpt.choose_messages(world, beats, filter, all || extent.chosen);
        if bare {
            excerpt.conceal_outcome();
            excerpt.advice.push(words::MESSAGES_TELL.to_owned());
        } else {
            excerpt.mark_broken_guarantee(world);
        }
        // Within an event, a node delivers before a guarantee breaks.
        excerpt.content.marks.sort_by_key(|mark| (mark.event, mark.kind == MarkKind::Violation));
        // The range may end before the cursor.
        excerpt.content.messages.iter_mut().for_each(|message| message.cut_short(events.end));
        let told = !bare && !excerpt.crowded && beats.len() <= SENTENCES;
        excerpt.number(world, if told { beats } else { &[] });
        excerpt
    }

    /// Keeps the wanted messages: `all` of them if they are not too many, and otherwise those of which `beats` tell.
    fn choose_messages(&mut self, world: &World, beats: &[Beat], filter: &Filter<'_>, all: bool) {
        let told: IndexSet<u32> = beats.iter().flat_map(|beat| &beat.messages).map(|message| message.id).collect();
        let (protocol, Content { messages, events, .. }) = (world.scenario().protocol, &mut self.content);
        // A message that only passes through the range has neither end in it.
        messages.retain(|message| events.contains(&message.record.sent) || events.contains(&message.record.ended));
        messages
            .iter_mut()
            .for_each(|message| message.heartbeat &= message.kind.heartbeat || !told.contains(&message.id));
        let candidates = messages.clone();
        messages.retain(|message| filter.wants(message));
        let wanted = messages.len();
        if wanted > DRAWN {
            messages.retain(|message| !message.heartbeat);
        }
        let news = messages.len();
        if !beats.is_empty() && (!all || news > DRAWN) {
            story::reduce(&mut self.content, world, beats);
        }
        self.limit_messages();
        let drawn = self.content.messages.len();
        if !self.crowded {
            self.notes.extend(filter.kinds.map(|kinds| words::only_kinds(protocol, kinds)));
            let is_uncounted = crate::spacetime::tosses_coins(world) && drawn < news;
            let ids: IndexSet<u32> = self.content.messages.iter().map(|message| message.id).collect();
            let is_missed = |own: &&Message| !ids.contains(&own.id) && (own.heartbeat || filter.wants(own));
            let missed = Vec::from_iter(candidates.iter().filter(is_missed));
            let left_out = not_drawn(world, &missed, &self.content.messages, words::ROUTINE);
            self.notes.extend(if is_uncounted { Some(words::UNCOUNTED.to_owned()) } else { left_out });
        }
        self.advice.extend((!self.crowded && all && drawn < wanted).then(|| words::drawn_of(drawn, wanted)));
    }

    /// Leaves out all messages if they are too many.
    pub fn limit_messages(&mut self) {
        self.crowded |= self.content.messages.len() > DRAWN;
        if self.crowded {
            self.content.messages.clear();
            self.notes.push(words::NO_MESSAGES.to_owned());
            self.advice.push(words::too_many(DRAWN));
        }
    }

    /// Leaves out who leads, what is delivered, and what is violated.
    pub fn conceal_outcome(&mut self) {
        let tells = |mark: &Mark| matches!(mark.kind, MarkKind::Elected | MarkKind::Delivery | MarkKind::Violation);
        self.content.marks.retain(|mark| !tells(mark));
        self.content.spans.retain(|span| matches!(span.state, State::Down(_) | State::Lies(_)));
    }

    /// Marks the violation that the stage shows. Only the first violation of a run is a milestone.
    pub fn mark_broken_guarantee(&mut self, world: &World) {
        self.broken = BrokenGuarantee::of(world).filter(|broken| self.content.events.contains(&broken.event));
        let Some(BrokenGuarantee { name, event, .. }) = self.broken else { return };
        let (node, marks) = (world.trace().events[event as usize].node, &mut self.content.marks);
        marks.retain(|mark| mark.kind != MarkKind::Violation || mark.event != event);
        marks.push(Mark::new(event, node, MarkKind::Violation, violated(name)));
    }

    /// Gives a number and a sentence to each beat, to each remark, and to the faults of which no beat tells.
    pub fn number(&mut self, world: &World, beats: &[Beat]) {
        (self.sentences, self.content.headings) = Default::default();
        let trace = world.trace();
        let time = |mark: &Mark| trace.events[mark.event as usize].at;
        self.brief = beats.len() > IN_FULL;
        // The name of a fault does not say which nodes it concerns.
        let told = |beat: &Beat| match beat.claim {
            BeatClaim::Faults(..) | BeatClaim::Lies { .. } => beat.sentence.clone(),
            _ if self.brief => beat.title(),
            _ => beat.sentence_for_diagrams(),
        };
        let heading = |beat: &Beat| Heading::of(beat, trace, &self.content.marks, Title::Number(0));
        let mut all: Vec<_> = beats.iter().map(|beat| (heading(beat), told(beat))).collect();
        let is_fault = |mark: &&Mark| matches!(mark.kind, MarkKind::NodeFault | MarkKind::Network);
        let faults: Vec<&Mark> = self.content.marks.iter().filter(is_fault).collect();
        let mut unlisted = 0;
        for together in faults.chunk_by(|a, b| time(a) == time(b)) {
            if together.iter().any(|mark| beats.iter().any(|beat| beat.events.end == mark.event + 1)) {
                continue;
            }
            let listed = if all.len() < SENTENCES { together.len().min(FAULTS) } else { 0 };
            unlisted += together.len() - listed;
            if let [first, ..] = together[..listed] {
                let texts: Vec<&str> = together[..listed].iter().map(|mark| mark.text.as_str()).collect();
                let heading = Heading { event: first.event, node: first.node, title: Title::Number(0) };
                all.push((heading, format!("{}.", upper(&texts.join("; ")))));
            }
        }
        for Remark { event, node, sentence } in &self.remarks {
            all.push((Heading { event: *event, node: *node, title: Title::Number(0) }, sentence.clone()));
        }
        all.sort_by_key(|(heading, _)| heading.event);
        for together in all.chunk_by(|a, b| a.0.event == b.0.event) {
            self.sentences.push(together.iter().map(|(_, sentence)| sentence.as_str()).collect::<Vec<_>>().join(" "));
            self.content.headings.push(Heading { title: Title::Number(self.sentences.len()), ..together[0].0 });
        }
        // The last beat says how the guarantee was broken.
        if let Some(broken) = &mut self.broken
            && !self.brief
            && beats.iter().any(|beat| matches!(&beat.claim, BeatClaim::Violated { why, .. } if *why == broken.why))
        {
            broken.why.clear();
        }
        self.notes.extend((unlisted > 0).then(|| words::unlisted(unlisted)));
    }
}

/// Returns the sentence about the messages that are `left_out`. `others` is the name of those that are no heartbeats.
pub fn not_drawn(world: &World, left_out: &[&Message], drawn: &[Message], others: [&str; 2]) -> Option<String> {
    let heartbeats = || left_out.iter().filter(|message| message.heartbeat);
    let of_links = world.scenario().protocol.problem == Problem::Broadcast && heartbeats().all(|own| own.kind.reply);
    let looks_alike =
        |own: &Message| if of_links { own.kind.reply } else { own.heartbeat || own.purpose == Purpose::Alive };
    let heartbeats = heartbeats().next().map(|_| words::heartbeats(of_links, drawn.iter().any(looks_alike)));
    words::not_drawn(heartbeats, left_out.iter().any(|message| !message.heartbeat).then_some(others))
}

/// Returns the sentence about the leader and the faults in `world`, if there are any.
pub fn at_start(world: &World) -> Option<String> {
    let cluster = Cluster::of(&Perspective::everything(world), world.now());
    let mut states = Vec::new();
    if cluster.divided() {
        states.push(words::divided(&cluster.sides.iter().map(|side| format!("{:?}", side.nodes)).collect::<Vec<_>>()));
    }
    if !cluster.cuts.is_empty() {
        let link = |(from, to): &(NodeId, NodeId)| format!("{from} to {to}");
        states.push(words::cut(&cluster.cuts.iter().map(link).collect::<Vec<_>>()));
    }
    for node in
        cluster.nodes.iter().filter(|node| matches!(node.status, Status::Crashed | Status::Paused | Status::Leads))
    {
        let epoch = if node.status == Status::Leads { world.scenario().protocol.epoch_word } else { None };
        let of = epoch.map(|word| format!(" of {}", stage::epoch(word, node.epoch))).unwrap_or_default();
        states.push(words::is(node.id, &(stage::status(node) + &of)));
    }
    let is_slow = |node: &NodeId| world.network().slowness(*node, *node) > 0;
    states.extend(cluster.nodes.iter().map(|node| node.id).filter(is_slow).map(|node| words::is(node, "slow")));
    states.extend(world.lying().iter().map(|liar| words::is(liar, "Byzantine")));
    (!states.is_empty()).then(|| words::at_start(&states.join("; ")))
}
