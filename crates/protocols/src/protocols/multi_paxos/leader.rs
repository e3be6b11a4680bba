//! The leader: phase 2 for many slots concurrently, heartbeats, retransmissions, and catching up lagging followers.

use super::{
    Ballot, Broken, Change, Config, Entry, MultiPaxos, MultiPaxosMessage, MultiPaxosTimer, Phase, Proposal, Slot,
    pseudocode as rule,
};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};

/// The maximum number of commands that wait for a slot. Further clients are redirected to another node.
pub const QUEUE: usize = 1024;

/// The state of a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leadership {
    /// The ballot, which is used for all slots.
    pub ballot: Ballot,
    /// The nodes that have accepted each open slot, starting with the first slot that is not known to be chosen. The
    /// last open slot is the end of the log.
    pub acceptors: Vec<NodeSet>,
    /// The last slot that was proposed before the previous heartbeat. Unanswered Accepts up to it are retransmitted.
    pub resend_up_to: Slot,
    /// The nodes that have answered since the last check for a majority.
    pub heard: NodeSet,
    /// The commands that wait for a slot. It is empty unless the window is full.
    pub queue: Vec<Command>,
}

impl Leadership {
    /// Creates the state of a new leader.
    pub(super) fn new(ballot: Ballot) -> Self {
        Leadership { ballot, acceptors: Vec::new(), resend_up_to: 0, heard: NodeSet::default(), queue: Vec::new() }
    }
}

impl MultiPaxos {
    /// Handles a client's command: proposes it in the next slot, unless the window of α open slots is full (§3).
    pub(super) fn propose_or_queue(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        let Phase::Leading(leadership) = &mut self.phase else { return };
        if leadership.acceptors.len() < config.window {
            return self.propose(config, Some(command), ctx);
        }
        ctx.report(rule::WINDOW_FULL, (command, leadership.acceptors.len()));
        if leadership.queue.contains(&command) {
            // This is a retry of a command that is already queued.
            return;
        }
        if leadership.queue.len() < QUEUE {
            leadership.queue.push(command);
        } else {
            ctx.redirect(command, None);
        }
    }

    /// Proposes `command` in the next slot (phase 2(a)), and accepts it locally first. `None` leaves the slot empty,
    /// which only [`Broken::GapNotFilled`] does.
    pub(super) fn propose(&mut self, config: &Config, command: Option<Command>, ctx: &mut Context<Self>) {
        let Phase::Leading(leadership) = &mut self.phase else { return };
        leadership.acceptors.push(NodeSet::default());
        let ballot = leadership.ballot;
        let slot = self.chosen + leadership.acceptors.len() as Slot;
        let Some(command) = command else { return };
        ctx.report(rule::PROPOSE, (command, slot, ballot));
        let entry = Entry { slot, proposal: Proposal { ballot, command } };
        self.log.set(entry);
        self.write(config, Change::Accept(entry), ctx);
        ctx.observe(Fact::Proposes { position: slot, ballot: ballot.0, command });
        ctx.observe(Fact::Accepts { position: slot, ballot: ballot.0, command });
        ctx.send_each(self.peers(), &MultiPaxosMessage::Accept { ballot, slot, command, chosen: self.chosen });
        self.count_acceptance(config, self.me, slot, ctx);
    }

    /// Counts the acceptance of `slot` by `from`, if this node still leads `ballot`.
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
                self.count_acceptance(config, from, slot, ctx);
            }
            _ => ctx.report(rule::STALE_ANSWER, ballot),
        }
    }

    /// Counts an acceptance. A slot is chosen when a majority has accepted, and executed after all earlier slots (§3).
    fn count_acceptance(&mut self, config: &Config, from: NodeId, slot: Slot, ctx: &mut Context<Self>) {
        let Phase::Leading(leadership) = &mut self.phase else { return };
        let Some(index) = slot.checked_sub(self.chosen + 1) else { return ctx.report(rule::ALREADY_CHOSEN, slot) };
        let Some(acceptors) = leadership.acceptors.get_mut(index as usize) else { return };
        let is_new = acceptors.insert(from);
        ctx.report(rule::COUNT_ACCEPTOR, (*acceptors, slot, config.quorum));
        let completes_quorum = is_new && acceptors.len() == config.quorum;
        if !completes_quorum {
            return;
        }
        if let Some(Proposal { ballot, command }) = self.log.get(slot) {
            ctx.observe(Fact::Learns { position: slot, ballot: ballot.0, command });
        }
        let skips_gap = config.broken == Some(Broken::GapSkipped);
        if index > 0 {
            ctx.report(if skips_gap { rule::SKIP_GAP } else { rule::WAIT_FOR_GAP }, (slot, self.chosen + 1));
        }
        if skips_gap {
            leadership.acceptors.drain(..index as usize);
            self.chosen = slot - 1;
        }
        let newly_chosen = leadership.acceptors.iter().take_while(|acceptors| acceptors.len() >= config.quorum).count();
        leadership.acceptors.drain(..newly_chosen);
        self.execute(config, self.chosen + newly_chosen as Slot, ctx);
        self.propose_queued(config, ctx);
    }

    fn propose_queued(&mut self, config: &Config, ctx: &mut Context<Self>) {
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
        let ballot = leadership.ballot;
        let chosen = self.chosen;
        ctx.report(rule::HEARTBEAT, (ballot, chosen));
        let last = chosen + leadership.acceptors.len() as Slot;
        let resend_up_to = std::mem::replace(&mut leadership.resend_up_to, last);
        for peer in peers.iter() {
            for (slot, acceptors) in (chosen + 1..=resend_up_to).zip(&leadership.acceptors) {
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

    /// Handles the answer to a heartbeat. `lagging_at` is the follower's watermark if it lacks chosen slots; the leader
    /// then sends it the next batch.
    pub(super) fn on_alive(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        lagging_at: Option<Slot>,
        ctx: &mut Context<Self>,
    ) {
        let leadership = match &mut self.phase {
            Phase::Leading(leadership) if leadership.ballot == ballot => leadership,
            _ => return ctx.report(rule::STALE_ANSWER, ballot),
        };
        ctx.report(rule::FOLLOWER_ALIVE, from);
        leadership.heard.insert(from);
        let Some(follower_chosen) = lagging_at else { return };
        if follower_chosen >= self.chosen {
            return;
        }
        ctx.report(rule::SEND_DECISION, (from, follower_chosen, self.chosen));
        let snapshot = self.log.snapshot().filter(|snapshot| snapshot.position > follower_chosen);
        let first = follower_chosen.max(self.log.base()) + 1;
        let last = self.chosen.min(first + config.max_batch - 1);
        let decided = self.log.entries(first, last);
        ctx.send(from, MultiPaxosMessage::Decision { ballot, chosen: self.chosen, snapshot, decided });
    }
}
