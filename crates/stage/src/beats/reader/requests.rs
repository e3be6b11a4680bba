//! Finds the messages that ask for something or spread something, and the timeouts that cause them.

use super::Reader;
use super::rounds::{Round, RoundKey};
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Silence, Vote};
use crate::beats::faces::Face;
use crate::beats::item::{Item, Note, Thread, ThreadKind};
use crate::beats::reasons;
use crate::protocols::narration::{Part, Use};
use crate::state::run;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{Contents, LeaderModel, NodeId, NodeRole, NodeSet, Problem, Purpose, Wait};
use consensus_engine::simulation::{EventKind, MessageStatus};

/// The number of rounds, or of entries of a log, among which a repetition is recognised.
const RECENT: usize = 16;

impl Reader {
    /// Reads messages of one kind that a handler has sent. `silent` says that the item of an election already includes
    /// them.
    pub(super) fn read_request(
        &mut self,
        event: u32,
        handler: &TraceEvent,
        part: Part,
        sent: Vec<BeatMessage>,
        silent: bool,
        vote: Option<Vote>,
    ) {
        // The refusals of a new leader's first messages show where logs differ.
        let probes = silent && self.is_manual();
        let (mut sent, repeated): (Vec<_>, Vec<_>) =
            sent.into_iter().partition(|message| probes || self.is_news(handler, part, message));
        if part == Part::Command {
            repeated.iter().for_each(|message| self.repeat(event, message));
        }
        let Some(first) = sent.first().cloned() else { return };
        let Some((thread, parent)) = self.thread(event, handler, part, &first) else { return };
        let (node, known) = (first.from, self.rounds.len());
        let depth = self.depth(thread, part, &sent, parent);
        let owner = match part {
            Part::Call | Part::Round | Part::Echo => None,
            Part::Report => Some(first.to),
            _ => Some(node),
        };
        // The messages of several commands can leave after one write. Only an honest leader's later ones imply the earlier ones.
        let is_apart =
            self.has_echoes() || self.world().lying().contains(node) || self.protocol().problem == Problem::Broadcast;
        let command = match part {
            Part::Command if is_apart => first.commands().next_back().map(|command| (command, first.face)),
            Part::Echo if is_apart => first.commands().next_back().map(|command| (command, None)),
            _ => None,
        };
        let (kind, epoch) = (first.kind, first.contents.epoch);
        let key = RoundKey { thread: (thread.kind, thread.number), kind, epoch, owner, depth, command };
        let round_index = *self.index.by_key.entry(key).or_insert(known);
        if round_index == known {
            self.open(thread, part, &sent, depth, parent);
        }
        self.index.by_message.extend(sent.iter().map(|message| (message.id, round_index)));
        let mut other_face = None;
        if part == Part::Command {
            self.open_poll(&first, thread);
            other_face = self.compare_faces(&first, thread);
        }
        if !thread.kind.spreads_commands() {
            self.index.by_node.insert(node, round_index);
        }
        let opens = match thread.kind {
            ThreadKind::Round => self.rounds[..known].iter().rev().take(RECENT).all(|round| round.thread != thread),
            _ => round_index == known && (thread.number, thread.node) == (event, node) && parent.is_none(),
        };
        let parent = parent.filter(|parent| *parent != round_index).map(|parent| self.rounds[parent].replies);
        // Messages after the first decision only spread that decision, so they are not told.
        let is_over = run::has_decided(self.world());
        let is_vote = part == Part::Call && self.narration().voting.is_some();
        // Votes that come after the first execution change nothing.
        let is_idle = part == Part::Echo && first.contents.commands.iter().all(|command| self.needs_no_votes(command));
        let round = &mut self.rounds[round_index];
        let joins = part == Part::Call && round_index != known && !is_vote;
        // Where all nodes send to all, only one message of each sender is shown: a vote goes to its candidate, and a call
        // goes back to the node that called first.
        let addressee =
            vote.map(|vote| vote.candidate).filter(|chosen| *chosen != node).or(joins.then_some(round.from));
        let is_untold = |to: NodeId| match part {
            _ if is_vote => vote.is_some(),
            // The messages of one round may leave on both sides of a write.
            Part::Round => !round.links.contains(&(node, to)),
            Part::Call | Part::Report | Part::Echo => !round.senders.contains(node),
            _ => !round.receivers.contains(to),
        };
        sent.retain(|&BeatMessage { from, to, .. }| {
            from != to && is_untold(to) && addressee.is_none_or(|own| own == to)
        });
        if is_vote {
            // A handler may answer one node, and then send its vote to all.
            sent.drain(..sent.len() - sent.iter().map(|message| message.to).collect::<NodeSet>().len());
        }
        round.senders.insert(node);
        round.grouped.extend(sent.iter().map(|message| message.id));
        round.links.extend(sent.iter().map(|message| (node, message.to)));
        round.receivers.extend(sent.iter().map(|message| message.to));
        let late = round.settled || is_idle;
        if late && part != Part::Round || silent || sent.is_empty() || is_over {
            return;
        }
        let group = if joins { round.replies } else { round.group };
        let times_out = opens && thread.kind == ThreadKind::Attempt && handler.times_out();
        if times_out {
            let silence = if first.face == Some(Face::Second) { Silence::SecondFace } else { self.silence(handler) };
            let claim = BeatClaim::TimedOut { node, event: handler.number, silence };
            self.items.push(Item { thread: Some(thread), opens, ..Item::new(event, node, claim) });
        }
        let (from, to) = (NodeSet::of(node), sent.iter().map(|message| message.to).collect());
        let reason = reasons::first(self.world(), handler, Use::Remark);
        let claim = match vote {
            Some(vote) => BeatClaim::Voted { votes: vec![vote] },
            None => BeatClaim::Sent { kind, from, to, epoch, joins, reason },
        };
        let mut notes = match part {
            Part::Echo => Vec::from_iter(self.echoes(&first)),
            _ => self.request_notes(handler, thread.kind, joins, &first).into_iter().chain(other_face).collect(),
        };
        if matches!(part, Part::Election | Part::Request)
            && parent.is_some()
            && (!self.is_log() || self.is_unelected(node))
        {
            notes.extend(self.completed_quorum(handler));
        }
        notes.extend(self.cut_off(node, to));
        notes.extend(self.acted_in(handler, thread, epoch));
        notes.extend((event != handler.number).then_some(Note::WaitedForDisk));
        if vote.is_some() {
            notes.extend(self.votes.get(&node).cloned().map(Note::CurrentVote));
        } else if part == Part::Report {
            let supporters = self.votes.values().filter(|record| record.vote.candidate == first.to);
            notes.extend(supporters.cloned().map(Note::CurrentVote));
        }
        let (item, position) = (Item::new(event, node, claim).within(Some(thread), Some(group)), first.position());
        self.items.push(Item { opens: opens && !times_out, late, parent, position, messages: sent, notes, ..item });
    }

    /// Returns how many rounds of their kind have come before these messages in their thread.
    fn depth(&mut self, thread: Thread, part: Part, sent: &[BeatMessage], parent: Option<usize>) -> u32 {
        if part == Part::Round {
            return sent[0].round() as u32;
        }
        if thread.kind != ThreadKind::Repair {
            return if part == Part::Command { parent.map_or(0, |parent| self.rounds[parent].depth + 1) } else { 0 };
        }
        let count = |message: &BeatMessage| {
            let sends = self.index.repairs.entry((message.contents.epoch, message.to)).or_default();
            *sends += 1;
            *sends
        };
        sent.iter().map(count).max().unwrap_or(0)
    }

    /// Assigns a retransmission of commands to the round that first carried one of them, so that its answer counts there.
    /// The message is told only if that round has left out its receiver, and it can arrive. It joins the beat of that round
    /// only while no receiver has the command, because a beat shows the moment of its last event.
    fn repeat(&mut self, event: u32, message: &BeatMessage) {
        let Contents { epoch, commands, .. } = &message.contents;
        let repeats = |round: &Round| {
            (round.from, round.kind, round.epoch) == (message.from, message.kind, *epoch)
                && round.face.is_none_or(|face| message.face == Some(face))
                && round.commands.last().is_some_and(|last| commands.contains(last))
        };
        let recent = self.rounds.len().saturating_sub(RECENT);
        let Some(round_index) = self.rounds[recent..].iter().position(repeats).map(|round_index| recent + round_index)
        else {
            return;
        };
        self.index.by_message.insert(message.id, round_index);
        let is_open = self.rounds[round_index].commands.last().is_some_and(|last| !self.needs_no_votes(last));
        let can_arrive =
            self.world().up().contains(message.to) && !self.world().network().blocked(message.from, message.to);
        let is_there = |id: &u32| self.world().trace().messages[*id as usize].status == MessageStatus::Arrived;
        let is_late = self.rounds[round_index].grouped.iter().any(is_there);
        let round = &mut self.rounds[round_index];
        if is_open && can_arrive && round.thread.kind == ThreadKind::Command && round.receivers.insert(message.to) {
            let (from, to) = (NodeSet::of(message.from), NodeSet::of(message.to));
            let claim = BeatClaim::Sent { kind: message.kind, from, to, epoch: *epoch, joins: false, reason: None };
            if is_late {
                (round.group, round.grouped) = (self.groups.create(), Vec::new());
            }
            round.grouped.push(message.id);
            let item = Item::new(event, message.from, claim).within(Some(round.thread), Some(round.group));
            self.items.push(Item { position: message.position(), messages: vec![message.clone()], ..item });
        }
    }

    /// Returns whether a message is more than a heartbeat or a repetition.
    fn is_news(&self, handler: &TraceEvent, part: Part, message: &BeatMessage) -> bool {
        let Contents { purpose, commands, .. } = &message.contents;
        let cluster = self.world().cluster();
        let is_prompted = BeatMessage::about(handler).is_some_and(|message| message.contents.purpose == Purpose::Alive);
        match (part, commands.last()) {
            // Without a leader, a reply to `Status` is always a retransmission.
            _ if is_prompted && self.has_phrases() && self.protocol().model().leadership == LeaderModel::None => false,
            _ if self.has_echoes() => !is_prompted,
            (Part::Call, _) => *purpose != Purpose::Alive,
            (Part::Command, None) => *purpose == Purpose::Store && !self.has_phrases(),
            (Part::Command, Some((position, command)))
                if self.index.by_command.contains_key(command) || command.is_noop() =>
            {
                let has = cluster.log_entry(message.to, *position).is_some_and(|entry| entry.command == *command);
                let earlier = (1..*position).rev().take(RECENT).filter_map(|at| self.entry_of_sender(message, at));
                let is_retry = self.world().application(message.from).knows(*command)
                    || earlier.into_iter().any(|entry| entry.command == *command);
                match self.protocol().problem {
                    Problem::Replication if self.has_phrases() && self.is_manual() => !has,
                    Problem::Replication if self.has_phrases() => handler.event.kind == EventKind::Ask && !is_retry,
                    _ => handler.event.kind != EventKind::Fire,
                }
            }
            _ => true,
        }
    }

    fn silence(&self, handler: &TraceEvent) -> Silence {
        let (node, narration) = (handler.event.node, self.narration());
        let Some(before) = &handler.before else { return Silence::Unknown };
        let synchronizes =
            |wait: &Wait| matches!(wait, Wait::Node { what, .. } if narration.synchronization.contains(what));
        match before.summary.leader.filter(|leader| *leader != node) {
            _ if before.summary.leads => Silence::OwnQuorum,
            _ if before.role.in_election() || before.role == NodeRole::ProspectiveLeader => Silence::Election,
            Some(leader) if before.waits.iter().any(synchronizes) => Silence::Unsynchronized { leader },
            Some(leader) if narration.timeout.is_some() => Silence::Unexecuted { leader },
            Some(leader) if self.is_log() => {
                let heard = if self.is_manual() { None } else { self.arrivals.heard.get(&(node, leader)) };
                let for_us = heard.and_then(|at| handler.event.at.checked_sub(*at)).filter(|us| *us > 0);
                Silence::Leader { leader, for_us, up: self.world().up().contains(leader) }
            }
            _ => Silence::Unknown,
        }
    }
}
