//! Creates the narration items for requests, meaning all messages but replies and heartbeats, and for the timeouts that
//! trigger them.
//!
//! Each request is assigned to a *round* (one request sent to several nodes) within a *thread* (a chain of causally
//! related rounds, such as an election).
//!
//! The message roles that need special handling are:
//!
//! - `Command`: replicates commands, like AppendEntries.
//! - `Call`: calls for an election that the others join with the same message, like VR's STARTVIEWCHANGE.
//! - `Report`: goes from each node to the prospective leader, like VR's DOVIEWCHANGE.
//! - `Round`: goes from all nodes to all in each phase, as in Ben-Or.
//! - `Echo`: is an all-to-all vote on a leader's proposal, like PBFT's Prepare.

use super::Reader;
use super::retransmissions::RETRANSMISSION_LOOKBACK;
use super::rounds::RoundKey;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Silence, Vote};
use crate::beats::item::{Item, Note, Thread, ThreadKind};
use crate::beats::reasons;
use crate::beats::twins::Twin;
use consensus_protocols::protocol::{NodeId, NodeRole, NodeSet, Problem, Wait};
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::{MessageRole, RuleUsage};
use consensus_views::state::run;

/// A request that has been assigned to its round.
struct Request<'a> {
    /// The event in which the messages left. It is later than `handler_call` if they waited for a disk write.
    event: u32,
    handler_call: &'a TraceEvent,
    part: MessageRole,
    /// The first message, which represents all of them.
    first: BeatMessage,
    /// The vote that the messages carry, in an election in which votes can change.
    vote: Option<Vote>,
    thread: Thread,
    starts_thread: bool,
    round_index: usize,
    /// The group of the replies that triggered this request.
    parent_group: Option<u32>,
    /// Whether the sender joins an election that another node called.
    joins: bool,
}

impl Reader {
    /// Reads the messages of one kind that `handler_call` sent. If they announce a new leader, they get no item,
    /// because the election's item already includes them.
    pub(super) fn read_request(
        &mut self,
        event: u32,
        handler_call: &TraceEvent,
        part: MessageRole,
        sent: Vec<BeatMessage>,
        announces_leader: bool,
        vote: Option<Vote>,
    ) {
        // Rejections of a new leader's first messages show where the logs differ, so even heartbeats are tracked.
        let probes_logs = announces_leader && self.is_manually_scheduled();
        let (mut sent, repeated): (Vec<_>, Vec<_>) =
            sent.into_iter().partition(|message| probes_logs || self.is_new_request(handler_call, part, message));
        if part == MessageRole::Command {
            for message in &repeated {
                self.read_retransmission(event, message);
            }
        }
        let Some(request) = self.assign_round(event, handler_call, part, &sent, vote) else { return };
        let mut other_twin = None;
        if part == MessageRole::Command {
            self.open_poll(&request.first, request.thread);
            other_twin = self.compare_twins(&request.first, request.thread);
        }
        self.select_messages(&request, &mut sent);

        // All-to-all votes on a committed command change nothing.
        let is_redundant = part == MessageRole::Echo
            && request.first.contents.commands.iter().all(|command| self.is_already_committed(command));
        let is_late = self.rounds[request.round_index].settled || is_redundant;
        // Messages after the first decision only spread that decision, so they are not narrated.
        let is_decided = run::has_decided(self.world());
        // A slow node's message in an all-to-all phase is kept, since it can be shown with those of the others.
        let is_obsolete = is_late && part != MessageRole::Round;
        if is_obsolete || announces_leader || sent.is_empty() || is_decided {
            return;
        }
        self.add_request_items(&request, sent, is_late, other_twin);
    }

    /// Finds or opens the round for `sent`. Returns `None` if there are no messages, or they belong to no known thread.
    fn assign_round<'a>(
        &mut self,
        event: u32,
        handler_call: &'a TraceEvent,
        part: MessageRole,
        sent: &[BeatMessage],
        vote: Option<Vote>,
    ) -> Option<Request<'a>> {
        let first = sent.first()?.clone();
        let (thread, parent) = self.find_thread(event, handler_call, part, &first)?;
        let depth = self.assign_depth(thread, part, sent, parent);
        let key = self.round_key(thread, part, &first, depth);
        let known_rounds = self.rounds.len();
        let round_index = *self.index.by_key.entry(key).or_insert(known_rounds);
        let is_new_round = round_index == known_rounds;
        if is_new_round {
            self.open_round(thread, part, sent, depth, parent);
        }
        self.index.by_message.extend(sent.iter().map(|message| (message.id, round_index)));
        if !thread.kind.spreads_commands() {
            self.index.by_node.insert(first.from, round_index);
        }

        let starts_thread = match thread.kind {
            // All nodes share the thread of an all-to-all round, and the first to send starts it.
            ThreadKind::Round => self.rounds[..known_rounds]
                .iter()
                .rev()
                .take(RETRANSMISSION_LOOKBACK)
                .all(|round| round.thread != thread),
            // Other threads are identified by the event and the node that start them.
            _ => is_new_round && thread.number == event && thread.node == first.from && parent.is_none(),
        };
        let parent_group = parent.filter(|parent| *parent != round_index).map(|parent| self.rounds[parent].reply_group);
        let joins = part == MessageRole::Call && !is_new_round && self.narration().voting.is_none();
        Some(Request {
            event,
            handler_call,
            part,
            first,
            vote,
            thread,
            starts_thread,
            round_index,
            parent_group,
            joins,
        })
    }

    fn round_key(&self, thread: Thread, part: MessageRole, message: &BeatMessage, depth: u32) -> RoundKey {
        // A round belongs to the node that sends or collects its messages. An all-to-all round has no owner.
        let owner = match part {
            MessageRole::Call | MessageRole::Round | MessageRole::Echo => None,
            MessageRole::Report => Some(message.to),
            _ => Some(message.from),
        };
        let has_round_per_command = self.has_round_per_command(message.from);
        let last_command = message.commands().next_back();
        let command = match part {
            MessageRole::Command if has_round_per_command => last_command.map(|command| (command, message.twin)),
            MessageRole::Echo if has_round_per_command => last_command.map(|command| (command, None)),
            _ => None,
        };
        RoundKey {
            thread: (thread.kind, thread.number),
            kind: message.kind,
            epoch: message.contents.epoch,
            owner,
            depth,
            command,
        }
    }

    /// Returns whether each command from `sender` gets its own round.
    ///
    /// Messages for several commands can leave after one disk write. They share a round only if the later commands
    /// imply the earlier ones, which requires an honest leader.
    fn has_round_per_command(&self, sender: NodeId) -> bool {
        self.votes_all_to_all()
            || self.world().byzantine_nodes().contains(sender)
            || self.protocol().problem == Problem::Broadcast
    }

    /// Reduces `sent` to the messages that the narration shows, and records those in their round.
    fn select_messages(&mut self, request: &Request<'_>, sent: &mut Vec<BeatMessage>) {
        let node = request.first.from;
        let is_vote = request.part == MessageRole::Call && self.narration().voting.is_some();
        let round = &mut self.rounds[request.round_index];
        sent.retain(|message| message.from != message.to);
        if let Some(receiver) = only_shown_receiver(request, round.from) {
            sent.retain(|message| message.to == receiver);
        }

        // Drop the messages that repeat what the round already shows.
        let is_new = |to: NodeId| match request.part {
            _ if is_vote => request.vote.is_some(),
            // Some messages of a round may leave before a disk write, and the rest after it.
            MessageRole::Round => !round.links.contains(&(node, to)),
            MessageRole::Call | MessageRole::Report | MessageRole::Echo => !round.senders.contains(node),
            _ => !round.receivers.contains(to),
        };
        sent.retain(|message| is_new(message.to));
        if is_vote {
            // A handler may reply to one node and then send its vote to all. Drop the reply.
            let receivers: NodeSet = sent.iter().map(|message| message.to).collect();
            let duplicates = sent.len() - receivers.len();
            sent.drain(..duplicates);
        }

        round.senders.insert(node);
        round.request_ids.extend(sent.iter().map(|message| message.id));
        round.links.extend(sent.iter().map(|message| (node, message.to)));
        round.receivers.extend(sent.iter().map(|message| message.to));
    }

    /// Adds the item for a request. If a timeout started its election, an item for the timeout comes first.
    fn add_request_items(
        &mut self,
        request: &Request<'_>,
        messages: Vec<BeatMessage>,
        is_late: bool,
        other_twin: Option<Note>,
    ) {
        let Request { event, handler_call, ref first, thread, starts_thread, joins, .. } = *request;
        let node = first.from;
        let times_out = starts_thread && thread.kind == ThreadKind::Attempt && handler_call.times_out();
        if times_out {
            let silence =
                if first.twin == Some(Twin::Second) { Silence::SecondTwin } else { self.timeout_cause(handler_call) };
            let claim = BeatClaim::TimedOut { node, event: handler_call.number, silence };
            let notes = Vec::from_iter(super::notes::timeout_growth(handler_call));
            self.items.push(Item { thread: Some(thread), starts_thread, notes, ..Item::new(event, node, claim) });
        }
        let to: NodeSet = messages.iter().map(|message| message.to).collect();
        let reason = reasons::first(self.world(), handler_call, RuleUsage::Remark);
        let claim = match request.vote {
            Some(vote) => BeatClaim::Voted { votes: vec![vote] },
            None => BeatClaim::Sent {
                kind: first.kind,
                from: NodeSet::of(node),
                to,
                epoch: first.contents.epoch,
                joins,
                reason,
            },
        };
        let notes = self.collect_notes(request, to, other_twin);
        let round = &self.rounds[request.round_index];
        let group = if joins { round.reply_group } else { round.request_group };
        self.items.push(Item {
            starts_thread: starts_thread && !times_out,
            is_late,
            parent: request.parent_group,
            position: first.position(),
            messages,
            notes,
            ..Item::new(event, node, claim).within(Some(thread), Some(group))
        });
    }

    /// Collects the background that explains a request. `other_twin` says what the other copy of a Byzantine sender has
    /// sent.
    fn collect_notes(&self, request: &Request<'_>, receivers: NodeSet, other_twin: Option<Note>) -> Vec<Note> {
        let Request { handler_call, part, ref first, thread, joins, .. } = *request;
        let node = first.from;
        let mut notes = match part {
            MessageRole::Echo => Vec::from_iter(self.echoes(first)),
            _ => self.request_notes(handler_call, thread.kind, joins, first),
        };
        notes.extend(other_twin);
        let is_next_phase =
            matches!(part, MessageRole::Election | MessageRole::Request) && request.parent_group.is_some();
        if is_next_phase && (!self.replicates_log() || self.is_unelected(node)) {
            notes.extend(self.completed_quorum(handler_call));
        }
        notes.extend(self.cut_off(node, receivers));
        notes.extend(self.acted_in(handler_call, thread, first.contents.epoch));
        if request.event != handler_call.number {
            notes.push(Note::WaitedForDisk);
        }
        if request.vote.is_some() {
            notes.extend(self.votes.get(&node).cloned().map(Note::CurrentVote));
        } else if part == MessageRole::Report {
            let supporters = self.votes.values().filter(|record| record.vote.candidate == first.to);
            notes.extend(supporters.cloned().map(Note::CurrentVote));
        }
        notes
    }

    /// Returns a number that distinguishes successive rounds of one kind in a thread. For example, a leader's first
    /// attempt to repair a follower's log has depth 1, and its next attempt has depth 2. During log repair, each
    /// call counts as an attempt.
    fn assign_depth(&mut self, thread: Thread, part: MessageRole, sent: &[BeatMessage], parent: Option<usize>) -> u32 {
        if part == MessageRole::Round {
            return sent[0].round() as u32;
        }
        if thread.kind != ThreadKind::Repair {
            return if part == MessageRole::Command {
                parent.map_or(0, |parent| self.rounds[parent].depth + 1)
            } else {
                0
            };
        }

        let mut depth = 0;
        for message in sent {
            let repair_count = self.index.repairs.entry((message.contents.epoch, message.to)).or_default();
            *repair_count += 1;
            depth = u32::max(depth, *repair_count);
        }
        depth
    }

    /// Returns what the node was waiting for when its timer fired.
    fn timeout_cause(&self, handler_call: &TraceEvent) -> Silence {
        let node = handler_call.event.node;
        let narration = self.narration();
        let Some(before) = &handler_call.before else { return Silence::Unknown };
        let awaits_synchronization =
            |wait: &Wait| matches!(wait, Wait::Node { what, .. } if narration.synchronization.contains(what));
        let times_out_on_commands = narration.timeout.is_some();
        if before.summary.leads {
            return Silence::OwnQuorum;
        }
        if before.role.in_election() || before.role == NodeRole::ProspectiveLeader {
            return Silence::Election;
        }

        match before.summary.leader.filter(|leader| *leader != node) {
            Some(leader) if before.waits.iter().any(awaits_synchronization) => Silence::Unsynchronized { leader },
            Some(leader) if times_out_on_commands => Silence::Unexecuted { leader },
            Some(leader) if self.replicates_log() => {
                let heard =
                    if self.is_manually_scheduled() { None } else { self.arrivals.last_heard_us.get(&(node, leader)) };
                let for_us = heard.and_then(|at| handler_call.event.at.checked_sub(*at)).filter(|us| *us > 0);
                Silence::Leader { leader, for_us, up: self.world().up().contains(leader) }
            }
            _ => Silence::Unknown,
        }
    }
}

/// Picks the one receiver to show when all nodes send to all: a vote goes to its candidate, and a call for an election
/// goes back to `first_caller`. Returns `None` if all receivers are shown.
fn only_shown_receiver(request: &Request<'_>, first_caller: NodeId) -> Option<NodeId> {
    match request.vote {
        Some(vote) if vote.candidate != request.first.from => Some(vote.candidate),
        _ if request.joins => Some(first_caller),
        _ => None,
    }
}
