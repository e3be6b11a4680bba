//! Sorts messages into rounds: a request to several nodes, the answers to it, or what all nodes send in one phase.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::Tally;
use crate::beats::faces::Face;
use crate::beats::item::{Thread, ThreadKind};
use crate::beats::phrases;
use crate::protocols::narration::Part;
use crate::state::origin::is_broken_variant;
use crate::state::run;
use consensus_engine::internal::trace::{TraceEvent, TraceMessage};
use consensus_engine::protocol::{Command, NodeId, NodeSet, Wait};
use consensus_engine::simulation::World;
use indexmap::{IndexMap, IndexSet};
use std::rc::Rc;

/// What the messages of a round have in common.
#[derive(PartialEq, Eq, Hash)]
pub struct RoundKey {
    /// The kind and the number of their thread.
    pub thread: (ThreadKind, u32),
    pub kind: u8,
    pub epoch: u64,
    /// The node that sends or collects them.
    pub owner: Option<NodeId>,
    /// Their distance from the beginning of the thread.
    pub depth: u32,
    /// Their last command, if each command has a round of its own, with the face of a liar that has sent it.
    pub command: Option<(Command, Option<Face>)>,
}

/// Lookup tables for the indices of rounds, and for the threads of commands.
#[derive(Default)]
pub struct Index {
    pub by_key: IndexMap<RoundKey, usize>,
    /// The rounds of the messages in flight.
    pub by_message: IndexMap<u32, usize>,
    /// For each node, the last round of an election in which it took part.
    pub by_node: IndexMap<NodeId, usize>,
    /// The thread in which each command was first sent.
    pub by_command: IndexMap<Command, Thread>,
    /// How often a leader has sent entries to a node without being asked by a client, by epoch and receiver.
    pub repairs: IndexMap<(u64, NodeId), u32>,
    /// For each node that is in the middle of a broadcast, the round of that broadcast.
    pub unfinished: IndexMap<NodeId, usize>,
}

/// A round of messages.
pub struct Round {
    pub thread: Thread,
    pub part: Part,
    pub kind: u8,
    /// Its first sender, and all of them.
    pub from: NodeId,
    pub senders: NodeSet,
    /// The face of a liar that has sent its first message.
    pub face: Option<Face>,
    pub receivers: NodeSet,
    /// The sender and the receiver of each of its messages.
    pub links: IndexSet<(NodeId, NodeId)>,
    pub epoch: u64,
    pub commands: Vec<(u64, Command)>,
    pub depth: u32,
    /// The group of its messages, and that of their answers or of the nodes that join.
    pub group: u32,
    pub replies: u32,
    /// The numbers of the messages in `group`.
    pub grouped: Vec<u32>,
    /// The group of its messages and answers that are lost.
    pub losses: u32,
    /// The messages that were lost while the round needed them, and how many of these already have an item.
    pub lost: Vec<BeatMessage>,
    pub told_losses: usize,
    /// The nodes that have answered, each with whether it has said yes.
    pub answered: Vec<(NodeId, bool)>,
    pub tally: Option<Tally>,
    /// The answers that count for the tally, by their numbers.
    pub consents: Vec<u32>,
    /// The nodes of the tally whose consent has reached the first sender, and those whose last consent is lost.
    pub received: NodeSet,
    pub unheard: NodeSet,
    /// Whether the round has had its effect, or has been given up. Its further messages get no beat of their own.
    pub settled: bool,
}

impl Reader {
    pub(super) fn read_messages(&mut self, seen: &Rc<TraceEvent>) {
        let event = seen.number;
        if let Some(round) = self.cause(seen).filter(|round| self.is_election(*round)) {
            self.index.by_node.insert(seen.event.node, round);
        }
        let (lying, has_echoes) = (self.world().lying(), self.has_echoes());
        // The faces of a liar share a timer, and can be in different epochs. Each command that is echoed has its own round.
        let together = |a: &&TraceMessage, b: &&TraceMessage| {
            (a.record.kind, a.handler) == (b.record.kind, b.handler)
                && (a.contents.epoch == b.contents.epoch || !lying.contains(a.record.from))
                && (a.contents.commands == b.contents.commands || !has_echoes)
        };
        let originals: Vec<&TraceMessage> =
            seen.sent.iter().map(Rc::as_ref).filter(|sent| sent.original == sent.id).collect();
        for sent in originals.chunk_by(together) {
            let handler = &*self.handler(seen, sent[0].handler);
            let messages: Vec<BeatMessage> = sent.iter().copied().map(BeatMessage::of).collect();
            let vote = self.vote(handler, sent[sent.len() - 1]);
            if let Some(vote) = vote {
                self.record_vote(handler, vote);
            }
            let part = phrases::of(self.protocol(), messages[0].kind, messages[0].contents.purpose).part;
            let announced = part != Part::Answer && self.announce(event, handler, &messages);
            if part == Part::Echo {
                messages.iter().for_each(|message| self.count_echo(message));
            }
            match part {
                Part::Routine => {}
                Part::Answer => self.read_answers(event, handler, messages),
                _ => self.read_request(event, handler, part, messages, announced, vote),
            }
        }
    }

    /// Adds the messages to the item of an election, if they come from the handler that won it. Returns whether they do.
    fn announce(&mut self, event: u32, handler: &TraceEvent, messages: &[BeatMessage]) -> bool {
        let Some((_, group)) = self.results.election.filter(|(of, _)| *of == handler.number) else { return false };
        // The messages may have waited for the disk. If another item has been added meanwhile, the election is told without
        // them.
        let Some(election) = self.items.last_mut().filter(|last| last.group == Some(group)) else { return true };
        // The beat needs only the first message to each node.
        let is_first = |message: &&BeatMessage| election.messages.iter().all(|old| old.to != message.to);
        let messages: Vec<BeatMessage> = messages.iter().filter(is_first).cloned().collect();
        election.messages.extend(messages);
        election.event = event;
        true
    }

    /// Forgets the requests so far, so that a retransmission is told. After a restart or a change of links, it may reach
    /// other nodes.
    pub(super) fn forget_requests(&mut self) {
        let is_request = |round: &Round| !matches!(round.part, Part::Call | Part::Round | Part::Echo);
        let rounds = &mut self.rounds;
        self.index.by_key.retain(|_, round_index| {
            let round = &mut rounds[*round_index];
            if is_request(round) {
                round.receivers = round.answered.iter().map(|(node, _)| *node).collect();
            }
            !is_request(round) || !round.settled && round.thread.kind == ThreadKind::Attempt
        });
    }

    /// Returns the round of the message that a handler has received.
    pub(super) fn cause(&self, handler: &TraceEvent) -> Option<usize> {
        self.index.by_message.get(&handler.received()?.original).copied()
    }

    /// Returns the last round of an election in which a node took part.
    pub(super) fn last_round(&self, node: NodeId) -> Option<usize> {
        self.index.by_node.get(&node).copied()
    }

    pub(super) fn is_election(&self, round: usize) -> bool {
        self.rounds[round].thread.kind == ThreadKind::Attempt
    }

    /// Adds the round of these messages. It settles the one that has caused it, and the sender's last request.
    pub(super) fn open(&mut self, thread: Thread, part: Part, sent: &[BeatMessage], depth: u32, parent: Option<usize>) {
        let BeatMessage { from, kind, contents, .. } = &sent[0];
        if !thread.kind.spreads_commands() {
            let own = self.last_round(*from).filter(|own| self.rounds[*own].from == *from && part == Part::Election);
            parent.into_iter().chain(own).for_each(|earlier| self.rounds[earlier].settled = true);
        }
        for command in sent[0].commands().filter(|command| part == Part::Command && !command.is_noop()) {
            if self.has_echoes() || !self.index.by_command.contains_key(&command) {
                self.index.by_command.insert(command, thread);
            }
        }
        // It would lack the answers to the earlier request.
        let tally = if self.earlier_request(part, &sent[0]).is_none() { tally(self.world(), part, sent) } else { None };
        let round = Round {
            thread,
            part,
            kind: *kind,
            from: *from,
            senders: NodeSet::default(),
            face: sent[0].face,
            receivers: NodeSet::default(),
            epoch: contents.epoch,
            commands: contents.commands.clone(),
            depth,
            group: self.groups.create(),
            replies: self.groups.create(),
            losses: self.groups.create(),
            grouped: Vec::new(),
            lost: Vec::new(),
            told_losses: 0,
            links: IndexSet::new(),
            answered: Vec::new(),
            tally,
            consents: Vec::new(),
            received: tally.map_or(NodeSet::default(), |tally| tally.have),
            unheard: NodeSet::default(),
            settled: false,
        };
        self.rounds.push(round);
    }
}

/// Returns the first entry of a tally for a request, if the engine tells how many answers its sender needs.
fn tally(world: &World, part: Part, sent: &[BeatMessage]) -> Option<Tally> {
    let (cluster, node) = (world.cluster(), sent[0].from);
    // A node that asks itself counts when it has answered.
    let counts_itself =
        sent.iter().all(|message| message.to != node) && !cluster.recovering(node) && world.members().contains(node);
    let own = NodeSet::from_iter(counts_itself.then_some(node));
    if part == Part::Command {
        let last = |message: &BeatMessage| message.contents.commands.last().map(|(position, _)| *position);
        let position = last(&sent[0]).filter(|position| sent.iter().all(|message| last(message) == Some(*position)))?;
        // The engine does not tell what a liar waits for. Each face needs the usual quorum.
        if sent[0].face.is_some() && sent.iter().all(|other| other.face == sent[0].face) {
            return (!is_broken_variant(world.scenario())).then(|| Tally { have: own, need: world.quorum() });
        }
        let quorum = cluster.holders(node, position).filter(|quorum| quorum.suffices)?;
        // A tally would suggest that a quorum commits an entry for which the leader does not count copies.
        if cluster.counted_index(node, position) != position {
            return None;
        }
        return Some(Tally { have: quorum.have.union(own), need: quorum.need });
    }
    if part == Part::Echo {
        return None;
    }
    let established = run::is_log(world) && world.leadership(node).is_some();
    cluster.waits(node).into_iter().find_map(|wait| match wait {
        Wait::Quorum { need, .. } if !established => Some(Tally { have: own, need }),
        _ => None,
    })
}
