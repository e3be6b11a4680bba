//! The steps of an epoch: gathering, voting and delivery.

use super::disk::Write;
use super::message::{Batches, GATHER_STEPS};
use super::variant::Broken;
use super::{BenOrLog, Config, Message, Step, rule};
use crate::protocol::{Command, Context, LogEntry, NodeId, NodeSet};
use crate::protocols::voting::{self, Outcome};

/// Counts the steps whose value for `instance` is 0, and those whose value is 1.
fn tally(steps: &[Step], instance: NodeId) -> [usize; 2] {
    [0, 1].map(|value| steps.iter().filter(|step| step.values[value].contains(instance)).count())
}

impl BenOrLog {
    /// Stores a step in the inbox. If the step is outdated, only keeps its commands for the next batch.
    pub(super) fn on_step(&mut self, from: NodeId, step: Step, ctx: &mut Context<Self>) {
        self.record_decided(from, step.epoch.saturating_sub(1));
        if step.epoch < self.epoch {
            // A slow node's batch may always arrive too late, so the other nodes propose its commands in their batches.
            ctx.report(rule::OLD_EPOCH, (step.epoch, from));
            self.add_pending(step.batches.commands(step.batches()));
        } else if (step.epoch, step.number) < (self.epoch, self.step()) {
            ctx.report(rule::OLD_STEP, (step.number, from));
            let unknown_batches = step.batches().difference(self.batches.nodes());
            self.add_pending(step.batches.commands(unknown_batches));
        } else {
            ctx.report(rule::RECEIVE, (step.number, step.epoch, from));
            self.inbox.insert((step.epoch, step.number, from), step);
        }
    }

    /// Takes as many steps as the received messages allow, and updates the retransmission timer.
    pub(super) fn advance(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let before = (self.epoch, self.step());
        loop {
            let peer_has_begun = self.inbox.first_key_value().is_some_and(|((epoch, ..), _)| *epoch == self.epoch);
            if self.sent.is_empty() && (peer_has_begun || !self.pending.is_empty()) {
                self.begin_epoch(ctx);
            } else if !self.sent.is_empty() && self.has_quorum(config, ctx) {
                self.end_step(config, ctx);
            } else {
                break;
            }
        }
        let made_progress = (self.epoch, self.step()) != before;
        self.update_retransmit_timer(config, made_progress, ctx);
    }

    /// Begins the epoch by sending the pending commands as this node's batch.
    fn begin_epoch(&mut self, ctx: &mut Context<Self>) {
        ctx.report(rule::BEGIN, (self.epoch, self.pending.len()));
        self.batches = Batches::single(self.me, std::mem::take(&mut self.pending));
        self.send_step(Default::default(), ctx);
    }

    /// Returns the number of nodes whose messages are required to complete the current step.
    pub(super) fn quorum(&self, config: &Config) -> usize {
        let waits_for_all = self.step() == 1 && config.broken == Some(Broken::WaitForAll);
        if waits_for_all { config.nodes } else { config.nodes - config.f }
    }

    /// Returns whether a quorum has sent the current step. If not, reports that the node is waiting.
    fn has_quorum(&self, config: &Config, ctx: &mut Context<Self>) -> bool {
        let count = self.received().count();
        let quorum = self.quorum(config);
        if count >= quorum {
            return true;
        }
        if count + config.f >= config.nodes {
            ctx.report(rule::WAIT_FOR_ALL, (count, config.nodes));
        } else {
            ctx.report(rule::WAIT, (self.step(), count, quorum));
        }
        false
    }

    /// Writes the next step to the disk, and then sends it to all.
    fn send_step(&mut self, values: [NodeSet; 2], ctx: &mut Context<Self>) {
        let step = Step { epoch: self.epoch, number: self.step() + 1, values, batches: self.batches.clone() };
        ctx.report(rule::SEND, (step.number, step.epoch));
        ctx.persist(Write::Step(step.clone()));
        ctx.send_each(self.others(), &Message::Step(step.clone()));
        self.inbox.insert((step.epoch, step.number, self.me), step.clone());
        self.sent.push(step);
    }

    /// Consumes the messages of the current step, and then sends the next step or decides the epoch.
    fn end_step(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let later = self.inbox.split_off(&(self.epoch, self.step() + 1, NodeId(0)));
        let steps: Vec<Step> = std::mem::replace(&mut self.inbox, later).into_values().collect();
        for step in &steps {
            self.batches.merge(&step.batches, config.broken != Some(Broken::OrderOfArrival));
        }
        let known = self.batches.nodes();
        ctx.report(rule::MERGE, (self.step(), steps.len(), known));
        if self.step() < GATHER_STEPS {
            ctx.report(rule::PASS_ON, known);
            self.send_step(Default::default(), ctx);
        } else if self.step() == GATHER_STEPS {
            self.begin_voting(config, known, ctx);
        } else if steps[0].proposes() {
            self.end_round(config, &steps, ctx);
        } else {
            self.propose(config, &steps, ctx);
        }
    }

    /// Votes to include the batches of the nodes in `known`, and to exclude all others.
    fn begin_voting(&mut self, config: &Config, known: NodeSet, ctx: &mut Context<Self>) {
        if config.broken == Some(Broken::NoVote) {
            ctx.report(rule::SKIP_VOTE, known);
            return self.decide(config, known, ctx);
        }
        let unknown = NodeSet::all(config.nodes).difference(known);
        ctx.report(rule::VOTE, (known, unknown));
        self.send_step([unknown, known], ctx);
    }

    /// Proposes, in each instance, the value that a majority of all nodes has voted for, if there is one.
    fn propose(&mut self, config: &Config, votes: &[Step], ctx: &mut Context<Self>) {
        let mut proposals = [NodeSet::default(); 2];
        for instance in NodeSet::all(config.nodes).iter() {
            if let Some(value) = voting::proposal(tally(votes, instance), config.nodes) {
                proposals[value].insert(instance);
            }
        }
        ctx.report(rule::PROPOSE, (proposals[1], proposals[0]));
        self.send_step(proposals, ctx);
    }

    /// Ends a round of Ben-Or. Decides the epoch if all instances are decided, and otherwise votes in the next round.
    fn end_round(&mut self, config: &Config, proposals: &[Step], ctx: &mut Context<Self>) {
        let instances = NodeSet::all(config.nodes);
        let mut votes = [NodeSet::default(); 2];
        self.tossed = NodeSet::default();
        for instance in instances.iter() {
            let outcome = voting::outcome(tally(proposals, instance), config.f + 1, 1);
            let value = self.apply_outcome(outcome, instance, ctx);
            votes[value].insert(instance);
        }
        let [excluded, included] = votes;
        ctx.report(rule::END_ROUND, (self.decided.intersection(included), self.decided.intersection(excluded)));
        if self.decided == instances {
            self.decide(config, included, ctx);
        } else {
            self.send_step(votes, ctx);
        }
    }

    /// Applies the outcome of a round to one instance, and returns the node's vote for the next round.
    fn apply_outcome(&mut self, outcome: Outcome, instance: NodeId, ctx: &mut Context<Self>) -> usize {
        match outcome {
            Outcome::Decide(value) => {
                self.decided.insert(instance);
                value
            }
            Outcome::Adopt(value) => {
                ctx.report(rule::ADOPT, (instance, value));
                value
            }
            Outcome::Toss => {
                // The coin shows 0 with probability 1/n, so all n coins show 1 in about one round in three. Fair coins
                // would agree only about once in 2ⁿ rounds.
                let nodes = self.decided_epochs.len();
                let value = usize::from(ctx.choose(nodes.max(2) as u32) > 0);
                ctx.report(rule::TOSS, (instance, value));
                self.tossed.insert(instance);
                value
            }
        }
    }

    /// Ends the epoch by delivering the batches of the nodes in `accepted`.
    fn decide(&mut self, config: &Config, accepted: NodeSet, ctx: &mut Context<Self>) {
        let is_sorted = config.broken != Some(Broken::OrderOfArrival);
        ctx.report(if is_sorted { rule::DELIVER } else { rule::DELIVER_AS_ARRIVED }, (self.epoch, accepted));
        let commands = self.batches.commands(accepted).into_iter().filter(|command| !self.log.has(command));
        let entries = commands.map(|command| LogEntry { epoch: self.epoch, command }).collect();
        self.finish_epoch(self.epoch, entries, ctx);
    }

    /// Adopts another node's decision, unless it is outdated or would leave a gap in the log.
    pub(super) fn on_decided(
        &mut self,
        from: NodeId,
        epoch: u64,
        after: u64,
        entries: Vec<(u64, Command)>,
        ctx: &mut Context<Self>,
    ) {
        self.record_decided(from, epoch);
        if epoch < self.epoch || after > self.log.len() {
            return ctx.report(rule::NO_NEWS, (epoch, from));
        }
        let overlap = self.log.len() - after;
        ctx.report(rule::LEARN, (epoch, from));
        let entries = entries.into_iter().skip(overlap as usize).map(|(epoch, command)| LogEntry { epoch, command });
        self.finish_epoch(epoch, entries.collect(), ctx);
    }

    /// Delivers the entries of the epochs up to `epoch`, sends them to all other nodes, and moves on to the next epoch.
    fn finish_epoch(&mut self, epoch: u64, entries: Vec<LogEntry>, ctx: &mut Context<Self>) {
        ctx.report(rule::NEXT_EPOCH, epoch + 1);
        let after = self.log.len();
        ctx.persist(Write::Decided(epoch, entries.clone()));
        for entry in entries {
            self.log.deliver(entry, ctx);
        }
        ctx.send_each(self.others(), &Message::decided(epoch, after, self.log.after(after)));
        // The commands of excluded batches are proposed again in the next epoch.
        let batches = std::mem::take(&mut self.batches);
        self.pending.retain(|command| !self.log.has(command));
        self.add_pending(batches.commands(batches.nodes()));
        self.epoch = epoch + 1;
        self.inbox = self.inbox.split_off(&(self.epoch, 0, NodeId(0)));
        self.sent = Vec::new();
        self.decided = NodeSet::default();
        self.tossed = NodeSet::default();
    }
}
