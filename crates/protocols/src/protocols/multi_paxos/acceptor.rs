//! The acceptor: phase 1(b) for all slots at once, phase 2(b) for one slot.

use super::{Ballot, Broken, Change, Config, Entry, MultiPaxos, MultiPaxosMessage, Slot, pseudocode as rule};
use crate::protocol::{Context, Fact, NodeId};

impl MultiPaxos {
    /// Returns whether the node may promise and accept: only while it has the disk with its earlier promises (§2.2).
    fn may_vote(&self, config: &Config, ctx: &mut Context<Self>) -> bool {
        if !self.disk_lost {
            return true;
        }
        let may_vote = self.votes_without_disk(config);
        ctx.report(if may_vote { rule::VOTE_WITHOUT_DISK } else { rule::DISK_LOST }, ());
        may_vote
    }

    /// In Paxos Made Live §5.1, a node without its disk may vote again after it has observed a complete instance.
    pub(super) fn votes_without_disk(&self, config: &Config) -> bool {
        config.broken == Some(Broken::WipedVotes) && self.chosen > 0
    }

    /// Promises `ballot`, which must be above the last promise, and persists it before any answer is sent (§2.5).
    pub(super) fn promise(&mut self, config: &Config, ballot: Ballot, ctx: &mut Context<Self>) {
        self.promised = ballot;
        let volatile = config.broken == Some(Broken::VolatilePromise);
        ctx.report(if volatile { rule::VOLATILE_PROMISE } else { rule::WRITE_PROMISE }, ballot);
        self.write(config, Change::Keep, ctx);
        ctx.observe(Fact::Epoch { epoch: ballot.0 });
    }

    fn send_nack(&self, to: NodeId, ballot: Ballot, ctx: &mut Context<Self>) {
        ctx.send(to, MultiPaxosMessage::Nack { ballot, promised: self.promised });
    }

    /// Runs phase 1(b) for all slots from `first` on. The answer lists only the slots with an accepted proposal (§3).
    pub(super) fn on_prepare(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        first: Slot,
        ctx: &mut Context<Self>,
    ) {
        if !self.may_vote(config, ctx) {
            return;
        }
        if ballot < self.promised {
            ctx.report(rule::REFUSE_PREPARE, (ballot, self.promised));
            return self.send_nack(from, ballot, ctx);
        }
        ctx.report(rule::PROMISE, (ballot, self.promised));
        if ballot > self.promised {
            self.yield_to_higher_ballot(config, ctx);
            self.promise(config, ballot, ctx);
        }
        let omits_chosen = config.broken == Some(Broken::PromiseOmitsChosen);
        if first <= self.chosen {
            ctx.report(if omits_chosen { rule::OMIT_CHOSEN } else { rule::REPORT_CHOSEN }, (first, self.chosen));
        }
        let first = if omits_chosen { first.max(self.chosen + 1) } else { first };
        ctx.report(rule::REPORT_ACCEPTED, (first, self.log.last()));
        let promise = MultiPaxosMessage::Promise {
            ballot,
            chosen: if omits_chosen { 0 } else { self.chosen },
            snapshot: self.log.snapshot().filter(|snapshot| snapshot.position >= first),
            accepted: self.log.entries(first, self.log.last()),
        };
        ctx.send(from, promise);
    }

    /// Accepts the proposal unless a higher ballot was promised (§2.2, phase 2(b)).
    pub(super) fn on_accept(
        &mut self,
        config: &Config,
        from: NodeId,
        entry: Entry,
        chosen: Slot,
        ctx: &mut Context<Self>,
    ) {
        let Entry { slot, proposal } = entry;
        let ballot = proposal.ballot;
        if ballot < self.promised {
            ctx.report(rule::REFUSE_LEADER, (ballot, self.promised));
            return self.send_nack(from, ballot, ctx);
        }
        self.on_leader_contact(config, from, ctx);
        if self.may_vote(config, ctx) {
            ctx.report(rule::ACCEPT, (proposal.command, slot, ballot, self.promised));
            let accepted = MultiPaxosMessage::Accepted { ballot, slot };
            if config.broken == Some(Broken::AcceptWithoutPersist) {
                ctx.send(from, accepted);
                self.accept(config, entry, ctx);
            } else {
                self.accept(config, entry, ctx);
                ctx.send(from, accepted);
            }
        }
        self.learn_up_to(config, ballot, chosen, ctx);
    }

    /// Writes the proposal to log and disk, and raises the promise to its ballot, unless both are there already.
    fn accept(&mut self, config: &Config, entry: Entry, ctx: &mut Context<Self>) {
        let Entry { slot, proposal } = entry;
        // Paxos.tla, Phase2b: accepting raises maxBal as well.
        let raises_promise = proposal.ballot > self.promised;
        self.promised = proposal.ballot;
        // A slot in the snapshot needs no write: it is already chosen, so the proposal must have the same value.
        let is_new = slot > self.log.base() && self.log.get(slot) != Some(proposal);
        if is_new {
            let acks_early = config.broken == Some(Broken::AcceptWithoutPersist);
            ctx.report(if acks_early { rule::ANSWER_EARLY } else { rule::WRITE_ACCEPTED }, slot);
            self.log.set(entry);
            self.write(config, Change::Accept(entry), ctx);
        } else if raises_promise {
            self.write(config, Change::Keep, ctx);
        }
        if raises_promise {
            ctx.observe(Fact::Epoch { epoch: proposal.ballot.0 });
        }
        if is_new {
            ctx.observe(Fact::Accepts { position: slot, ballot: proposal.ballot.0, command: proposal.command });
        }
    }

    /// Handles a heartbeat. The leader knows that all slots up to `chosen` are chosen.
    pub(super) fn on_heartbeat(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        chosen: Slot,
        ctx: &mut Context<Self>,
    ) {
        if ballot < self.promised {
            ctx.report(rule::REFUSE_LEADER, (ballot, self.promised));
            return self.send_nack(from, ballot, ctx);
        }
        self.on_leader_contact(config, from, ctx);
        self.learn_up_to(config, ballot, chosen, ctx);
        ctx.report(rule::ANSWER_HEARTBEAT, self.chosen);
        ctx.send(from, MultiPaxosMessage::Alive { ballot, chosen: self.chosen, lacks: self.chosen < chosen });
    }
}
