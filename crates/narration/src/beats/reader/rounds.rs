//! Sorts the messages of a run into *rounds* for the narration. A round is one request to several nodes together with
//! its replies, or what all nodes send in one phase.
//!
//! A *thread* is a chain of causally related rounds, such as an election. Each narrated message becomes an *item*, and
//! items in the same *group* merge into one step. A *grant* is a positive reply.
//!
//! For example, a Raft election with pre-vote is one thread of two rounds. Each round yields a step for its requests
//! and a step for its replies.

use super::Reader;
use super::results::Election;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::Tally;
use crate::beats::item::{Thread, ThreadKind};
use crate::beats::phrases;
use crate::beats::twins::Twin;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Wait};
use consensus_simulation::simulation::World;
use consensus_simulation::trace::{TraceEvent, TraceMessage};
use consensus_views::protocols::narration::MessageRole;
use consensus_views::state::origin::is_broken_variant;
use consensus_views::state::run;
use indexmap::{IndexMap, IndexSet};
use std::rc::Rc;
use std::sync::Arc;

/// What the messages of a round have in common.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct RoundKey {
    /// The kind and the number of their thread.
    pub thread: (ThreadKind, u32),
    pub kind: u8,
    pub epoch: u64,
    /// The node that sends or collects them.
    pub owner: Option<NodeId>,
    /// Their distance from the beginning of the thread.
    pub depth: u32,
    /// Their last command, if each command has its own round, and which copy of a Byzantine node sent it.
    pub command: Option<(Command, Option<Twin>)>,
}

/// Lookup tables for the indices of rounds, and for the threads of commands.
#[derive(Clone, Default)]
pub(crate) struct Index {
    pub by_key: IndexMap<RoundKey, usize>,
    /// The rounds of the messages in flight.
    pub by_message: IndexMap<u32, usize>,
    /// For each node, the last round in which it took part, not counting rounds that replicate commands.
    pub by_node: IndexMap<NodeId, usize>,
    /// The thread in which each command was first sent.
    pub by_command: IndexMap<Command, Thread>,
    /// How often a leader has sent entries to a node without being asked by a client, by epoch and receiver.
    pub repairs: IndexMap<(u64, NodeId), u32>,
    /// For each node that is in the middle of a broadcast, the round of that broadcast.
    pub unfinished: IndexMap<NodeId, usize>,
}

/// A round of messages.
#[derive(Clone)]
pub(super) struct Round {
    pub thread: Thread,
    /// The role of the request in its protocol, such as campaigning or replicating commands.
    pub part: MessageRole,
    pub kind: u8,
    /// The first sender, which collects the replies.
    pub from: NodeId,
    pub senders: NodeSet,
    /// Which of its two copies sent the first message, if the sender is Byzantine.
    pub twin: Option<Twin>,
    pub receivers: NodeSet,
    /// The sender and the receiver of each of its messages.
    pub links: IndexSet<(NodeId, NodeId)>,
    pub epoch: u64,
    pub commands: Arc<[(u64, Command)]>,
    pub depth: u32,
    /// The group id for the requests.
    pub request_group: u32,
    /// The group id for the replies, or for the nodes that join an election.
    pub reply_group: u32,
    /// The ids of the messages in `request_group`.
    pub request_ids: Vec<u32>,
    /// The group id for lost requests and replies.
    pub loss_group: u32,
    /// The messages that were lost while the round needed them.
    pub lost: Vec<BeatMessage>,
    /// How many messages in `lost` already have an item.
    pub reported_losses: usize,
    /// The nodes that have sent a grant, whether or not it has arrived.
    pub granted_by: NodeSet,
    pub rejected_by: NodeSet,
    /// The progress towards a quorum, if the quorum size is known.
    pub tally: Option<Tally>,
    /// The ids of the replies that count towards `tally`.
    pub grants: Vec<u32>,
    /// The nodes whose grant has reached `from`.
    pub received: NodeSet,
    /// The nodes whose latest grant was lost.
    pub lost_grants_from: NodeSet,
    /// Whether the round has succeeded or been abandoned. Later messages then get no narrated step of their own.
    pub settled: bool,
}

impl Round {
    pub(crate) fn responders(&self) -> NodeSet {
        self.granted_by.union(self.rejected_by)
    }
}

impl Reader {
    /// Splits the messages sent in an event into batches of one kind, and reads each as a request or a reply.
    pub(super) fn read_messages(&mut self, traced: &Rc<TraceEvent>) {
        if let Some(round) = self.causing_round(traced).filter(|round| self.is_election(*round)) {
            self.index.by_node.insert(traced.event.node, round);
        }
        let byzantine = self.world().byzantine_nodes();
        let votes_all_to_all = self.votes_all_to_all();
        // The two copies of a Byzantine node share a timer, but can be in different epochs. With all-to-all voting
        // (echoes), each command has its own round.
        let is_same_batch = |a: &&TraceMessage, b: &&TraceMessage| {
            (a.record.kind, a.handler) == (b.record.kind, b.handler)
                && (a.contents.epoch == b.contents.epoch || !byzantine.contains(a.record.from))
                && (a.contents.commands == b.contents.commands || !votes_all_to_all)
        };

        // Leave out the duplicates that the network makes.
        let originals: Vec<&TraceMessage> =
            traced.sent.iter().map(Rc::as_ref).filter(|sent| sent.original == sent.id).collect();
        for sent in originals.chunk_by(is_same_batch) {
            self.read_batch(traced, sent);
        }
    }

    /// Reads messages of one kind that one handler sent. `sent` is not empty.
    fn read_batch(&mut self, traced: &Rc<TraceEvent>, sent: &[&TraceMessage]) {
        let event = traced.number;
        let handler_call = &*self.originating_call(traced, sent[0].handler);
        let messages: Vec<BeatMessage> = sent.iter().copied().map(BeatMessage::of).collect();
        let vote = self.vote(handler_call, sent[sent.len() - 1]);
        if let Some(vote) = vote {
            self.record_vote(handler_call, vote);
        }

        let part = phrases::of(self.protocol(), messages[0].kind, messages[0].contents.purpose).part;
        let announces_leader = part != MessageRole::Answer && self.attach_to_election(event, handler_call, &messages);
        if part == MessageRole::Echo {
            messages.iter().for_each(|message| self.count_echo(message));
        }
        match part {
            MessageRole::Routine => {}
            MessageRole::Answer => self.read_answers(event, handler_call, messages),
            _ => self.read_request(event, handler_call, part, messages, announces_leader, vote),
        }
    }

    /// Adds the messages to the item of an election, if they come from the handler that won it. Returns whether they
    /// do.
    fn attach_to_election(&mut self, event: u32, handler_call: &TraceEvent, messages: &[BeatMessage]) -> bool {
        let Some(Election { winning_event, group }) = self.results.last_election else { return false };
        if winning_event != handler_call.number {
            return false;
        }

        // The messages may have waited for the disk. If another item was added meanwhile, the election is narrated
        // without them.
        let Some(election) = self.items.last_mut().filter(|last| last.group == Some(group)) else { return true };
        // Keep only the first message to each node.
        let is_first = |message: &&BeatMessage| election.messages.iter().all(|old| old.to != message.to);
        let messages: Vec<BeatMessage> = messages.iter().filter(is_first).cloned().collect();
        election.messages.extend(messages);
        election.event = event;
        true
    }

    /// Forgets the requests so far, so that retransmissions are narrated. After a restart or a link change, they may
    /// reach other nodes.
    pub(super) fn forget_requests(&mut self) {
        // Rounds in which every node sends have no single requester, and are kept.
        let is_request =
            |round: &Round| !matches!(round.part, MessageRole::Call | MessageRole::Round | MessageRole::Echo);
        let rounds = &mut self.rounds;
        self.index.by_key.retain(|_, round_index| {
            let round = &mut rounds[*round_index];
            if !is_request(round) {
                return true;
            }
            // An open election keeps its round, but the nodes that have not replied count as not yet asked.
            round.receivers = round.responders();
            !round.settled && round.thread.kind == ThreadKind::Attempt
        });
    }

    /// Returns the round of the message that a handler has received.
    pub(super) fn causing_round(&self, handler_call: &TraceEvent) -> Option<usize> {
        self.index.by_message.get(&handler_call.received()?.original).copied()
    }

    /// Returns the last round in which a node took part, not counting rounds that replicate commands.
    pub(super) fn last_round(&self, node: NodeId) -> Option<usize> {
        self.index.by_node.get(&node).copied()
    }

    pub(super) fn is_election(&self, round: usize) -> bool {
        self.rounds[round].thread.kind == ThreadKind::Attempt
    }

    /// Adds a round for `sent`. Unless it replicates commands, this settles the `parent` round that triggered it. A new
    /// election round also settles the sender's previous round.
    pub(super) fn open_round(
        &mut self,
        thread: Thread,
        part: MessageRole,
        sent: &[BeatMessage],
        depth: u32,
        parent: Option<usize>,
    ) {
        let BeatMessage { from, kind, contents, .. } = &sent[0];
        if !thread.kind.spreads_commands() {
            if let Some(parent) = parent {
                self.rounds[parent].settled = true;
            }
            if part == MessageRole::Election
                && let Some(previous) = self.last_round(*from)
                && self.rounds[previous].from == *from
            {
                self.rounds[previous].settled = true;
            }
        }
        for command in sent[0].commands().filter(|command| part == MessageRole::Command && !command.is_noop()) {
            // A command stays in the thread that first sent it, except in PBFT, where each new proposal is voted on
            // anew.
            if self.votes_all_to_all() || !self.index.by_command.contains_key(&command) {
                self.index.by_command.insert(command, thread);
            }
        }
        // A repeated request gets no tally, which would miss the replies to the earlier request.
        let tally =
            if self.earlier_request(part, &sent[0]).is_none() { initial_tally(self.world(), part, sent) } else { None };
        let round = Round {
            thread,
            part,
            kind: *kind,
            from: *from,
            senders: NodeSet::default(),
            twin: sent[0].twin,
            receivers: NodeSet::default(),
            epoch: contents.epoch,
            commands: contents.commands.clone(),
            depth,
            request_group: self.groups.create(),
            reply_group: self.groups.create(),
            loss_group: self.groups.create(),
            request_ids: Vec::new(),
            lost: Vec::new(),
            reported_losses: 0,
            links: IndexSet::new(),
            granted_by: NodeSet::default(),
            rejected_by: NodeSet::default(),
            tally,
            grants: Vec::new(),
            received: tally.map_or(NodeSet::default(), |tally| tally.have),
            lost_grants_from: NodeSet::default(),
            settled: false,
        };
        self.rounds.push(round);
    }
}

/// Returns the tally of a request before any reply, if the engine reports how many replies the sender needs.
fn initial_tally(world: &World, part: MessageRole, sent: &[BeatMessage]) -> Option<Tally> {
    let cluster = world.cluster();
    let node = sent[0].from;
    // A node that sends the request to itself is counted only when it replies.
    let counts_itself =
        sent.iter().all(|message| message.to != node) && !cluster.recovering(node) && world.members().contains(node);
    let own_vote = NodeSet::from_iter(counts_itself.then_some(node));
    if part == MessageRole::Command {
        return replication_tally(world, sent, own_vote);
    }
    if part == MessageRole::Echo {
        return None;
    }
    let is_leader = run::is_log(world) && world.leadership(node).is_some();
    cluster.waits(node).into_iter().find_map(|wait| match wait {
        Wait::Quorum { need, .. } if !is_leader => Some(Tally { have: own_vote, need }),
        _ => None,
    })
}

/// Returns the initial tally for the last entry in `sent`, if all the messages end at the same index.
fn replication_tally(world: &World, sent: &[BeatMessage], own_vote: NodeSet) -> Option<Tally> {
    let cluster = world.cluster();
    let node = sent[0].from;
    let last_index = |message: &BeatMessage| message.contents.commands.last().map(|(position, _)| *position);
    let position =
        last_index(&sent[0]).filter(|position| sent.iter().all(|message| last_index(message) == Some(*position)))?;

    // The engine does not report what a Byzantine node waits for. Each of its copies needs the usual quorum.
    if sent[0].twin.is_some() && sent.iter().all(|other| other.twin == sent[0].twin) {
        return (!is_broken_variant(world.scenario())).then(|| Tally { have: own_vote, need: world.quorum() });
    }

    let quorum = cluster.holders(node, position).filter(|quorum| quorum.suffices)?;
    // A Raft leader does not commit entries of earlier terms by counting replicas, so a tally would mislead.
    if cluster.counted_index(node, position) != position {
        return None;
    }
    Some(Tally { have: quorum.have.union(own_vote), need: quorum.need })
}
