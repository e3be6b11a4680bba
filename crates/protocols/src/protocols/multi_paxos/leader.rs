//! The leader: phase 2 for many slots at the same time, heartbeats, retransmissions, and help for nodes that lag
//! behind.

use super::pseudocode as rule;
use super::{Ballot, Broken, Change, Config, Entry, MultiPaxos, MultiPaxosMessage, MultiPaxosTimer, Phase};
use super::{Proposal, Slot};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};

/// The greatest number of commands that wait for a slot. Further clients are redirected to another node.
pub const QUEUE: usize = 1024;

/// The state of a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leadership {
    /// The ballot, which is used for all slots.
    pub ballot: Ballot,
    /// For each slot from the first one that is not known to be chosen: the nodes that have accepted. The next command
    /// gets the slot after these, where the log ends.
    pub acceptors: Vec<NodeSet>,
    /// The last slot whose proposal was sent before the previous heartbeat. If answers are missing, it is sent again.
    pub ripe: Slot,
    /// The nodes that have answered since the last check for a majority.
    pub heard: NodeSet,
    /// Commands beyond the window. They wait only while it is full.
    pub queue: Vec<Command>,
}

impl Leadership {
    /// Creates the state of a new leader.
    pub fn new(ballot: Ballot) -> Self {
        Leadership { ballot, acceptors: Vec::new(), ripe: 0, heard: NodeSet::default(), queue: Vec::new() }
    }
}

impl MultiPaxos {
    /// Handles a client's command: proposes it in the next slot, unless the window of α open slots is full (§3).
    pub(super) fn take_up(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        let Phase::Leading(leadership) = &mut self.phase else { return };
        if leadership.acceptors.len() < config.window {
            return self.propose(config, Some(command), ctx);
        }
        ctx.report(rule::WINDOW_FULL, (command, leadership.acceptors.len()));
        if leadership.queue.contains(&command) {
            // The client repeats a command that is already waiting.
        } else if leadership.queue.len() < QUEUE {
            leadership.queue.push(command);
        } else {
            ctx.redirect(command, None);
        }
    }

    /// Phase 2(a) in the next slot. The leader's own acceptor accepts first. Without a command it proposes a no-op.
    pub(super) fn propose(&mut self, config: &Config, command: Option<Command>, ctx: &mut Context<Self>) {
        let Phase::Leading(leadership) = &mut self.phase else { return };
        leadership.acceptors.push(NodeSet::default());
        let (ballot, slot) = (leadership.ballot, self.chosen + leadership.acceptors.len() as Slot);
        let Some(command) = command else { return };
        ctx.report(rule::PROPOSE, (command, slot, ballot));
        let entry = Entry { slot, proposal: Proposal { ballot, command } };
        self.log.set(entry);
        self.write(config, Change::Accept(entry), ctx);
        ctx.observe(Fact::Proposes { position: slot, ballot: ballot.0, command });
        ctx.observe(Fact::Accepts { position: slot, ballot: ballot.0, command });
        ctx.send_each(self.peers(), &MultiPaxosMessage::Accept { ballot, slot, command, chosen: self.chosen });
        self.count(config, self.me, slot, ctx);
    }

    /// Handles the acceptance of an acceptor in `slot`.
    pub(super) fn on_accepted(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        slot: Slot,
        ctx: &mut Context<Self>,
    ) {
        match &mut self.phase {
            Phase::Leading(leadership) if leadership.ballot == ballot => {
                leadership.heard.insert(from);
                self.count(config, from, slot, ctx);
            }
            _ => ctx.report(rule::STALE_ANSWER, ballot),
        }
    }

    /// Counts an acceptance. A slot is chosen when a majority has accepted, and executed after all earlier slots (§3).
    fn count(&mut self, config: &Config, from: NodeId, slot: Slot, ctx: &mut Context<Self>) {
        let Phase::Leading(leadership) = &mut self.phase else { return };
        let Some(index) = slot.checked_sub(self.chosen + 1) else { return ctx.report(rule::ALREADY_CHOSEN, slot) };
        let Some(acceptors) = leadership.acceptors.get_mut(index as usize) else { return };
        let news = acceptors.insert(from);
        ctx.report(rule::COUNT_ACCEPTOR, (*acceptors, slot, config.quorum));
        if !news || acceptors.len() != config.quorum {
            return;
        }
        if let Some(Proposal { ballot, command }) = self.log.get(slot) {
            ctx.observe(Fact::Learns { position: slot, ballot: ballot.0, command });
        }
        let skips = config.broken == Some(Broken::GapSkipped);
        if index > 0 {
            ctx.report(if skips { rule::SKIP_GAP } else { rule::WAIT_FOR_GAP }, (slot, self.chosen + 1));
        }
        if skips {
            leadership.acceptors.drain(..index as usize);
            self.chosen = slot - 1;
        }
        let run = leadership.acceptors.iter().take_while(|acceptors| acceptors.len() >= config.quorum).count();
        leadership.acceptors.drain(..run);
        self.execute(config, self.chosen + run as Slot, ctx);
        self.take_from_queue(config, ctx);
    }

    fn take_from_queue(&mut self, config: &Config, ctx: &mut Context<Self>) {
        while let Phase::Leading(leadership) = &mut self.phase
            && leadership.acceptors.len() < config.window
            && !leadership.queue.is_empty()
        {
            let command = leadership.queue.remove(0);
            self.propose(config, Some(command), ctx);
        }
    }

    /// Sends a heartbeat with the watermark, and repeats the phase 2 messages that lack an answer (§3).
    pub(super) fn on_heartbeat_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let peers = self.peers();
        let Phase::Leading(leadership) = &mut self.phase else { return ctx.report(rule::NOT_THE_LEADER, ()) };
        ctx.set_timer(MultiPaxosTimer::Heartbeat, config.heartbeat, config.heartbeat);
        let (ballot, chosen) = (leadership.ballot, self.chosen);
        ctx.report(rule::HEARTBEAT, (ballot, chosen));
        let last = chosen + leadership.acceptors.len() as Slot;
        let ripe = std::mem::replace(&mut leadership.ripe, last);
        for peer in peers.iter() {
            for (slot, acceptors) in (chosen + 1..=ripe).zip(&leadership.acceptors) {
                let proposal = self.log.get(slot).filter(|proposal| proposal.ballot == ballot);
                if let Some(Proposal { command, .. }) = proposal
                    && acceptors.len() < config.quorum
                    && !acceptors.contains(peer)
                {
                    ctx.send(peer, MultiPaxosMessage::Accept { ballot, slot, command, chosen });
                }
            }
            ctx.send(peer, MultiPaxosMessage::Heartbeat { ballot, chosen });
        }
    }

    /// Handles the answer to a heartbeat. Sends the chosen slots after `behind` that the follower lacks, one batch each
    /// time.
    pub(super) fn on_alive(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        behind: Option<Slot>,
        ctx: &mut Context<Self>,
    ) {
        let leadership = match &mut self.phase {
            Phase::Leading(leadership) if leadership.ballot == ballot => leadership,
            _ => return ctx.report(rule::STALE_ANSWER, ballot),
        };
        ctx.report(rule::FOLLOWER_ALIVE, from);
        leadership.heard.insert(from);
        let Some(behind) = behind.filter(|behind| *behind < self.chosen) else { return };
        ctx.report(rule::SEND_DECISION, (from, behind, self.chosen));
        let snapshot = self.log.snapshot().filter(|snapshot| snapshot.position > behind);
        let first = behind.max(self.log.base()) + 1;
        let decided = self.log.entries(first, self.chosen.min(first + config.max_batch - 1));
        ctx.send(from, MultiPaxosMessage::Decision { ballot, chosen: self.chosen, snapshot, decided });
    }
}
