//! Sorts messages into rounds: a request to several nodes, the answers to it, or what all nodes send in one phase.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{Answer, BeatClaim, Silence, Tally};
use crate::beats::item::{Item, Thread, ThreadKind};
use crate::beats::observer::{Handler, Observation, Sent};
use crate::beats::phrases::{self, Part};
use crate::beats::reasons::{self, Use};
use consensus_engine::protocol::{Command, Contents, NodeId, NodeRole, NodeSet, Problem, Purpose, Wait};
use consensus_engine::simulation::{EventKind, World};
use std::rc::Rc;

/// What the messages of a round have in common: thread, kind, epoch, the node that sends or collects them, and their
/// distance from the beginning of the thread.
pub type RoundKey = (ThreadKind, u32, u8, u64, Option<NodeId>, u32);

/// The number of rounds, or of entries of a log, among which a repetition is recognised.
const RECENT: usize = 16;

/// A round of messages.
pub struct Round {
    pub thread: Thread,
    pub part: Part,
    kind: u8,
    /// Its first sender, and all of them.
    from: NodeId,
    senders: NodeSet,
    receivers: NodeSet,
    epoch: u64,
    commands: Vec<(u64, Command)>,
    depth: u32,
    /// The group of its messages, and that of their answers or of the nodes that join.
    group: u32,
    replies: u32,
    /// The nodes that have answered, each with whether it has said yes.
    answered: Vec<(NodeId, bool)>,
    tally: Option<Tally>,
    /// Whether it has had its effect, or has been given up. Further messages of it are no news.
    pub settled: bool,
}

impl Reader {
    pub(super) fn read_messages(&mut self, seen: &Observation) {
        let event = seen.handler.number;
        if let Some(round) = self.cause(&seen.handler).filter(|round| self.is_election(*round)) {
            self.last_round[seen.handler.event.node.index()] = Some(round);
        }
        let together = |a: &Sent, b: &Sent| a.message.kind == b.message.kind && Rc::ptr_eq(&a.handler, &b.handler);
        for sent in seen.sent.chunk_by(together) {
            let (handler, messages) = (&*sent[0].handler, sent.iter().map(|it| it.message.clone()).collect::<Vec<_>>());
            let part =
                phrases::of(self.world().scenario().protocol, messages[0].kind, messages[0].contents.purpose).part;
            let announced = part != Part::Answer && self.announce(event, handler, &messages);
            match part {
                Part::Routine => {}
                Part::Answer => self.read_answers(event, handler, messages),
                _ => self.read_request(event, handler, part, messages, announced),
            }
        }
    }

    /// Adds the messages to an election, if its handler has sent them. Returns whether it has.
    fn announce(&mut self, event: u32, handler: &Handler, messages: &[BeatMessage]) -> bool {
        let Some((_, group)) = self.election.filter(|(of, _)| *of == handler.number) else { return false };
        // The messages may have waited for the disk. If something else has happened meanwhile, the election goes without them.
        let Some(election) = self.items.last_mut().filter(|last| last.group == Some(group)) else { return true };
        // One message for each node says it.
        let is_new = |it: &&BeatMessage| election.messages.iter().all(|old| old.to != it.to);
        let messages: Vec<BeatMessage> = messages.iter().filter(is_new).cloned().collect();
        election.messages.extend(messages);
        election.event = event;
        true
    }

    /// Lets a request that is sent again be news: after a fault, it may reach other nodes.
    pub(super) fn forget_requests(&mut self) {
        let is_request = |round: &Round| !matches!(round.part, Part::Call | Part::Round);
        let rounds = &mut self.rounds;
        self.by_key.retain(|_, place| {
            let round = &mut rounds[*place];
            if is_request(round) {
                round.receivers = round.answered.iter().map(|(node, _)| *node).collect();
            }
            !is_request(round) || !round.settled && round.thread.kind == ThreadKind::Attempt
        });
    }

    /// Returns the round of the message that a handler has received.
    pub(super) fn cause(&self, handler: &Handler) -> Option<usize> {
        self.by_message.get(&handler.message?).copied()
    }

    fn is_election(&self, round: usize) -> bool {
        self.rounds[round].thread.kind == ThreadKind::Attempt
    }

    fn read_request(&mut self, event: u32, handler: &Handler, part: Part, sent: Vec<BeatMessage>, silent: bool) {
        // The refusals of a new leader's first messages show where logs differ.
        let probes = silent && self.is_manual();
        let (mut sent, repeated): (Vec<_>, Vec<_>) =
            sent.into_iter().partition(|it| probes || self.is_news(handler, part, it));
        repeated.iter().filter(|_| part == Part::Command).for_each(|message| self.repeat(message));
        let Some(first) = sent.first().cloned() else { return };
        let Some((thread, parent)) = self.thread(event, handler, part, &first) else { return };
        let (node, known) = (first.from, self.rounds.len());
        let depth = if self.repairs_logs(handler, part) {
            let sends = |message: &BeatMessage| {
                let sends = self.repairs.entry((message.contents.epoch, message.to)).or_default();
                *sends += 1;
                *sends
            };
            sent.iter().map(sends).max().unwrap_or(0)
        } else {
            parent.filter(|_| part == Part::Command).map_or(0, |parent| self.rounds[parent].depth + 1)
        };
        let owner = match part {
            Part::Call | Part::Round => None,
            Part::Report => Some(first.to),
            _ => Some(node),
        };
        let key = (thread.kind, thread.number, first.kind, first.contents.epoch, owner, depth);
        let place = *self.by_key.entry(key).or_insert(known);
        if place == known {
            self.open(thread, part, &sent, depth, parent);
        }
        self.by_message.extend(sent.iter().map(|message| (message.id, place)));
        if !thread.kind.spreads_commands() {
            self.last_round[node.index()] = Some(place);
        }
        let opens = match thread.kind {
            ThreadKind::Round => self.rounds[..known].iter().rev().take(8).all(|round| round.thread != thread),
            _ => place == known && (thread.number, thread.node) == (event, node) && parent.is_none(),
        };
        let parent = parent.filter(|parent| *parent != place).map(|parent| self.rounds[parent].replies);
        // What follows the first decision only spreads it.
        let is_over = self.world().scenario().protocol.problem == Problem::Consensus && self.world().frontier() > 0;
        let round = &mut self.rounds[place];
        let many = matches!(part, Part::Call | Part::Report | Part::Round);
        sent.retain(|it| {
            it.from != it.to && if many { !round.senders.contains(node) } else { !round.receivers.contains(it.to) }
        });
        round.senders.insert(node);
        round.receivers.0 |= sent.iter().map(|message| message.to).collect::<NodeSet>().0;
        if round.settled || silent || sent.is_empty() || is_over {
            return;
        }
        let joins = part == Part::Call && place != known;
        let (group, epoch) = (if joins { round.replies } else { round.group }, round.epoch);
        let times_out = opens && thread.kind == ThreadKind::Attempt && handler.times_out();
        if times_out {
            let claim = BeatClaim::TimedOut { node, event: handler.number, silence: self.silence(handler) };
            self.items.push(Item { thread: Some(thread), opens, ..Item::new(event, node, claim) });
        }
        let claim = BeatClaim::Sent {
            kind: first.kind,
            from: NodeSet::from_iter([node]),
            to: sent.iter().map(|message| message.to).collect(),
            epoch,
            joins,
            reason: reasons::first(self.world(), handler, Use::Remark),
        };
        let (thread, opens, group) = (Some(thread), opens && !times_out, Some(group));
        self.items.push(Item { thread, opens, group, parent, messages: sent, ..Item::new(event, node, claim) });
    }

    /// Lets the answer to a message that brings commands once more count for the round that first brought one of them.
    fn repeat(&mut self, message: &BeatMessage) {
        let Contents { epoch, commands, .. } = &message.contents;
        let repeats = |round: &Round| {
            (round.from, round.epoch) == (message.from, *epoch)
                && round.commands.last().is_some_and(|last| commands.contains(last))
        };
        let recent = self.rounds.len().saturating_sub(RECENT);
        if let Some(round) = self.rounds[recent..].iter().position(repeats) {
            self.by_message.insert(message.id, recent + round);
        }
    }

    /// Returns whether a message is more than a heartbeat or a repetition.
    fn is_news(&self, handler: &Handler, part: Part, message: &BeatMessage) -> bool {
        let Contents { purpose, commands, .. } = &message.contents;
        let cluster = self.world().cluster();
        match (part, commands.last()) {
            (Part::Call, _) => *purpose != Purpose::Alive,
            (Part::Command, None) => *purpose == Purpose::Store && !self.has_phrases(),
            (Part::Command, Some((position, command)))
                if self.by_command.contains_key(command) || command.is_noop() =>
            {
                let has = cluster.log_entry(message.to, *position).is_some_and(|entry| entry.command == *command);
                let earlier = (1..*position).rev().take(RECENT).filter_map(|at| cluster.log_entry(message.from, at));
                let is_retry = self.world().application(message.from).knows(*command)
                    || earlier.into_iter().any(|it| it.command == *command);
                match self.world().scenario().protocol.problem {
                    Problem::Replication if self.has_phrases() && self.is_manual() => !has,
                    Problem::Replication if self.has_phrases() => handler.event.kind == EventKind::Ask && !is_retry,
                    _ => handler.event.kind != EventKind::Fire,
                }
            }
            _ => true,
        }
    }

    /// Returns whether a leader sends entries for another reason than a client's request, where single messages are told.
    fn repairs_logs(&self, handler: &Handler, part: Part) -> bool {
        part == Part::Command
            && self.is_log()
            && self.has_phrases()
            && self.is_manual()
            && handler.event.kind != EventKind::Ask
    }

    pub(super) fn has_phrases(&self) -> bool {
        phrases::exist(self.world().scenario().protocol)
    }

    /// Returns the thread of a request, and the round that has caused it. Returns `None` for a request that repeats one
    /// from before the reading began.
    fn thread(
        &self,
        event: u32,
        handler: &Handler,
        part: Part,
        first: &BeatMessage,
    ) -> Option<(Thread, Option<usize>)> {
        let node = first.from;
        let new = |kind| Some((Thread { kind, number: event, node }, None));
        let after = |round: usize| Some((self.rounds[round].thread, Some(round)));
        let (cause, own) = (self.cause(handler), self.last_round[node.index()]);
        let repeats = handler.event.kind == EventKind::Fire && !handler.times_out();
        match part {
            Part::Round => {
                let thread = Thread { kind: ThreadKind::Round, number: first.contents.epoch as u32, node: NodeId(0) };
                Some((thread, own))
            }
            Part::Command if self.repairs_logs(handler, part) => {
                Some((Thread { kind: ThreadKind::Repair, number: first.contents.epoch as u32, node }, cause))
            }
            Part::Command => {
                let spreads = |round: &usize| !self.is_election(*round) || !self.is_log();
                let is_new = first.contents.commands.last().is_some_and(|(_, it)| !self.by_command.contains_key(it));
                let cause = cause.filter(spreads).filter(|round| !is_new || self.is_election(*round));
                cause.map_or_else(|| new(ThreadKind::Command), after)
            }
            Part::Call => {
                let fits = |round: &Round| (round.kind, round.epoch) == (first.kind, first.contents.epoch);
                let joinable = |round: &Round| !(handler.times_out() && round.senders.contains(node));
                let last = self.rounds.iter().rposition(|round| round.part == Part::Call && fits(round));
                let last = last.filter(|last| {
                    let round = &self.rounds[*last];
                    // Without an epoch, only the cause tells a late message from a new election.
                    round.epoch > 0 || joinable(round) && (!round.settled || cause == Some(*last) || repeats)
                });
                last.map_or_else(|| if repeats { None } else { new(ThreadKind::Attempt) }, after)
            }
            Part::Election | Part::Request if repeats => {
                let same = |it: &Round| (it.from, it.kind, it.epoch) == (node, first.kind, first.contents.epoch);
                self.rounds.iter().rposition(same).and_then(after)
            }
            Part::Election => {
                cause.filter(|round| self.asks(*round, node)).map_or_else(|| new(ThreadKind::Attempt), after)
            }
            _ if handler.event.kind == EventKind::Start => new(ThreadKind::Other),
            _ if !self.has_phrases() => cause.map_or_else(|| new(ThreadKind::Other), after),
            _ => cause.or(own).map_or_else(|| if repeats { None } else { new(ThreadKind::Attempt) }, after),
        }
    }

    /// Returns whether `node` has begun a round that is still open.
    fn asks(&self, round: usize, node: NodeId) -> bool {
        let round = &self.rounds[round];
        round.from == node && !round.settled && round.tally.is_none_or(|tally| tally.have.len() >= tally.need)
    }

    pub(super) fn is_log(&self) -> bool {
        self.world().scenario().protocol.problem == Problem::Replication
    }

    /// Adds the round of these messages. It settles the one that has caused it, and the sender's last request.
    fn open(&mut self, thread: Thread, part: Part, sent: &[BeatMessage], depth: u32, parent: Option<usize>) {
        let BeatMessage { from, kind, contents, .. } = &sent[0];
        if !thread.kind.spreads_commands() {
            let own =
                self.last_round[from.index()].filter(|own| self.rounds[*own].from == *from && part == Part::Election);
            parent.into_iter().chain(own).for_each(|earlier| self.rounds[earlier].settled = true);
        }
        for (_, command) in contents.commands.iter().filter(|(_, it)| part == Part::Command && !it.is_noop()) {
            self.by_command.entry(*command).or_insert(thread);
        }
        let round = Round {
            thread,
            part,
            kind: *kind,
            from: *from,
            senders: NodeSet::default(),
            receivers: NodeSet::default(),
            epoch: contents.epoch,
            commands: contents.commands.clone(),
            depth,
            group: self.new_group(),
            replies: self.new_group(),
            answered: Vec::new(),
            tally: tally(self.world(), part, sent),
            settled: false,
        };
        self.rounds.push(round);
    }

    fn read_answers(&mut self, event: u32, handler: &Handler, sent: Vec<BeatMessage>) {
        let Some(place) = self.cause(handler) else { return };
        let (node, asker) = (handler.event.node, self.rounds[place].from);
        self.by_message.extend(sent.iter().map(|message| (message.id, place)));
        // Copies for other learners say nothing new.
        let Some(message) = sent.into_iter().find(|message| message.to == asker) else { return };
        let yes = message.contents.purpose != Purpose::Refuse;
        let reason = reasons::first(self.world(), handler, if yes { Use::Addition } else { Use::Refusal });
        let (frontier, is_log) = (self.world().frontier(), self.is_log());
        let epoch = self.world().cluster().summary(asker).map(|summary| summary.epoch);
        let has_moved_on = is_log && epoch.is_none_or(|epoch| (1..epoch).contains(&self.rounds[place].epoch));
        let round = &mut self.rounds[place];
        // In a repair, each node gets the entries that it lacks.
        let own =
            handler.about.as_ref().filter(|_| round.thread.kind == ThreadKind::Repair).map(|it| &it.contents.commands);
        let commands = own.unwrap_or(&round.commands).clone();
        let position = commands.last().map_or(0, |(position, _)| *position);
        let decided =
            if is_log { round.part == Part::Command && (1..=frontier).contains(&position) } else { frontier > 0 };
        // A Raft follower that answers with an older index has not got these entries.
        let partial = yes
            && round.part == Part::Command
            && (commands.is_empty() && is_log || (1..position).contains(&message.contents.stored));
        if partial || handler.event.peer != asker || round.answered.contains(&(node, yes)) {
            return;
        }
        round.answered.push((node, yes));
        let counts = commands.last() == round.commands.last();
        if let Some(tally) = round.tally.as_mut().filter(|_| yes && counts) {
            tally.have.insert(node);
        }
        if node == asker || round.settled || has_moved_on || decided && yes {
            return;
        }
        let claim = BeatClaim::Answered {
            kind: round.kind,
            asker,
            epoch: round.epoch,
            commands: commands.iter().map(|(_, command)| *command).collect(),
            answers: vec![Answer { from: node, yes, reason }],
            tally: round.tally.filter(|_| !decided && counts),
        };
        let (thread, group, parent) = (Some(round.thread), Some(round.replies), Some(round.group));
        self.items.push(Item { thread, group, parent, messages: vec![message], ..Item::new(event, node, claim) });
    }

    fn silence(&self, handler: &Handler) -> Silence {
        let (node, before) = (handler.event.node, &handler.before);
        match before.leader.filter(|leader| *leader != node) {
            _ if before.leads => Silence::OwnQuorum,
            _ if before.role.is_some_and(|role| role.in_election() || role == NodeRole::ProspectiveLeader) => {
                Silence::Election
            }
            Some(leader) if self.is_log() => {
                let heard = self.heard.get(&(node, leader)).filter(|_| !self.is_manual());
                let for_us = heard.and_then(|at| handler.event.at.checked_sub(*at));
                Silence::Leader { leader, for_us, up: self.world().up().contains(leader) }
            }
            _ => Silence::Unknown,
        }
    }
}

/// Returns the first entry of a tally for a request, if the engine tells how many answers its sender needs.
fn tally(world: &World, part: Part, sent: &[BeatMessage]) -> Option<Tally> {
    let (cluster, node) = (world.cluster(), sent[0].from);
    // A node that asks itself counts when it has answered.
    let counts_itself =
        sent.iter().all(|it| it.to != node) && !cluster.recovering(node) && world.members().contains(node);
    let own = NodeSet::from_iter(counts_itself.then_some(node));
    if part == Part::Command {
        let last = |message: &BeatMessage| message.contents.commands.last().map(|(position, _)| *position);
        let position = last(&sent[0]).filter(|position| sent.iter().all(|it| last(it) == Some(*position)))?;
        let quorum = cluster.holders(node, position).filter(|quorum| quorum.suffices)?;
        return Some(Tally { have: NodeSet(quorum.have.0 | own.0), need: quorum.need });
    }
    let established = world.scenario().protocol.problem == Problem::Replication && world.leadership(node).is_some();
    cluster.waits(node).into_iter().find_map(|wait| match wait {
        Wait::Quorum { need, .. } if !established => Some(Tally { have: own, need }),
        _ => None,
    })
}
