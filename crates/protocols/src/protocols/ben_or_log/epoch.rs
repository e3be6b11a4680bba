//! The steps of an epoch: gathering, voting and delivery.

use super::disk::Write;
use super::message::{Batches, GATHERING};
use super::variant::Broken;
use super::{BenOrLog, Config, Message, Step, rule};
use crate::protocol::{Command, Context, LogEntry, NodeId, NodeSet};
use crate::protocols::voting::{self, Outcome};

impl BenOrLog {
    pub(super) fn on_step(&mut self, from: NodeId, step: Step, ctx: &mut Context<Self>) {
        self.note_decided(from, step.epoch.saturating_sub(1));
        if step.epoch < self.epoch {
            // The batch of a slow node is always late. Its commands get their turn in the batches of the others.
            ctx.report(rule::OLD_EPOCH, (step.epoch, from));
            self.keep(step.batches.commands(step.batches()));
        } else if (step.epoch, step.number) < (self.epoch, self.step()) {
            ctx.report(rule::OLD_STEP, (step.number, from));
            self.keep(step.batches.commands(step.batches().difference(self.batches.nodes())));
        } else {
            ctx.report(rule::RECEIVE, (step.number, step.epoch, from));
            self.inbox.insert((step.epoch, step.number, from), step);
        }
    }

    /// Takes every step that is due.
    pub(super) fn advance(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let before = (self.epoch, self.step());
        loop {
            let has_begun = self.inbox.first_key_value().is_some_and(|((epoch, ..), _)| *epoch == self.epoch);
            if self.sent.is_empty() && (has_begun || !self.pending.is_empty()) {
                self.begin(ctx);
            } else if !self.sent.is_empty() && self.has_enough(config, ctx) {
                self.end_step(config, ctx);
            } else {
                break;
            }
        }
        self.watch(config, (self.epoch, self.step()) != before, ctx);
    }

    fn begin(&mut self, ctx: &mut Context<Self>) {
        ctx.report(rule::BEGIN, (self.epoch, self.pending.len()));
        self.batches = Batches::of(self.me, std::mem::take(&mut self.pending));
        self.take_step(Default::default(), ctx);
    }

    /// Returns how many nodes must have taken its present step before it takes the next one.
    pub(super) fn need(&self, config: &Config) -> usize {
        let waits_for_all = self.step() == 1 && config.broken == Some(Broken::WaitForAll);
        config.nodes - if waits_for_all { 0 } else { config.f }
    }

    fn has_enough(&self, config: &Config, ctx: &mut Context<Self>) -> bool {
        let (count, need) = (self.received().count(), self.need(config));
        if count < need && count + config.f >= config.nodes {
            ctx.report(rule::WAIT_FOR_ALL, (count, config.nodes));
        } else if count < need {
            ctx.report(rule::WAIT, (self.step(), count, need));
        }
        count >= need
    }

    /// Writes the next step to the disk, and then sends it to all.
    fn take_step(&mut self, values: [NodeSet; 2], ctx: &mut Context<Self>) {
        let step = Step { epoch: self.epoch, number: self.step() + 1, values, batches: self.batches.clone() };
        ctx.report(rule::SEND, (step.number, step.epoch));
        ctx.persist(Write::Step(step.clone()));
        ctx.send_each(self.others(), &Message::Step(step.clone()));
        self.inbox.insert((step.epoch, step.number, self.me), step.clone());
        self.sent.push(step);
    }

    fn end_step(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let later = self.inbox.split_off(&(self.epoch, self.step() + 1, NodeId(0)));
        let steps: Vec<Step> = std::mem::replace(&mut self.inbox, later).into_values().collect();
        for step in &steps {
            self.batches.merge(&step.batches, config.broken != Some(Broken::OrderOfArrival));
        }
        let (all, known) = (NodeSet::all(config.nodes), self.batches.nodes());
        ctx.report(rule::MERGE, (self.step(), steps.len(), known));
        let counts =
            |instance| [0, 1].map(|value| steps.iter().filter(|step| step.values[value].contains(instance)).count());
        let mut values = [NodeSet::default(); 2];
        if self.step() < GATHERING {
            ctx.report(rule::PASS_ON, known);
        } else if self.step() == GATHERING && config.broken == Some(Broken::NoVote) {
            ctx.report(rule::SKIP_VOTE, known);
            return self.decide(config, known, ctx);
        } else if self.step() == GATHERING {
            values = [all.difference(known), known];
            ctx.report(rule::VOTE, (values[1], values[0]));
        } else if !steps[0].proposes() {
            for instance in all.iter() {
                if let Some(value) = voting::proposal(counts(instance), config.nodes) {
                    values[value].insert(instance);
                }
            }
            ctx.report(rule::PROPOSE, (values[1], values[0]));
        } else {
            self.tossed = NodeSet::default();
            for instance in all.iter() {
                let outcome = voting::outcome(counts(instance), config.f + 1, 1);
                values[self.end_round(outcome, instance, ctx)].insert(instance);
            }
            ctx.report(rule::END_ROUND, (self.decided.intersection(values[1]), self.decided.intersection(values[0])));
            if self.decided == all {
                return self.decide(config, values[1], ctx);
            }
        }
        self.take_step(values, ctx);
    }

    /// Returns the value of an instance for the next round.
    fn end_round(&mut self, outcome: Outcome, instance: NodeId, ctx: &mut Context<Self>) -> usize {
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
                // Fair coins of n nodes agree once in 2ⁿ rounds. These all show 1 in every third round or so.
                let value = usize::from(ctx.choose(self.known.len().max(2) as u32) > 0);
                ctx.report(rule::TOSS, (instance, value));
                self.tossed.insert(instance);
                value
            }
        }
    }

    /// Ends the epoch with the batches of these nodes.
    fn decide(&mut self, config: &Config, accepted: NodeSet, ctx: &mut Context<Self>) {
        let is_sorted = config.broken != Some(Broken::OrderOfArrival);
        ctx.report(if is_sorted { rule::DELIVER } else { rule::DELIVER_AS_ARRIVED }, (self.epoch, accepted));
        let commands = self.batches.commands(accepted).into_iter().filter(|command| !self.log.has(command));
        let entries = commands.map(|command| LogEntry { epoch: self.epoch, command }).collect();
        self.finish(self.epoch, entries, ctx);
    }

    pub(super) fn on_decided(
        &mut self,
        from: NodeId,
        epoch: u64,
        after: u64,
        entries: Vec<(u64, Command)>,
        ctx: &mut Context<Self>,
    ) {
        self.note_decided(from, epoch);
        if epoch < self.epoch || after > self.log.len() {
            return ctx.report(rule::NO_NEWS, (epoch, from));
        }
        let known = self.log.len() - after;
        ctx.report(rule::LEARN, (epoch, from));
        let entries = entries.into_iter().skip(known as usize).map(|(epoch, command)| LogEntry { epoch, command });
        self.finish(epoch, entries.collect(), ctx);
    }

    /// Delivers the entries of the epochs up to `epoch`, tells all nodes, and moves on to the next epoch.
    fn finish(&mut self, epoch: u64, entries: Vec<LogEntry>, ctx: &mut Context<Self>) {
        ctx.report(rule::NEXT_EPOCH, epoch + 1);
        let after = self.log.len();
        ctx.persist(Write::Decided(epoch, entries.clone()));
        entries.into_iter().for_each(|entry| self.log.deliver(entry, ctx));
        ctx.send_each(self.others(), &Message::decided(epoch, after, self.log.after(after)));
        let batches = std::mem::take(&mut self.batches);
        self.pending.retain(|command| !self.log.has(command));
        self.keep(batches.commands(batches.nodes()));
        self.epoch = epoch + 1;
        self.inbox = self.inbox.split_off(&(self.epoch, 0, NodeId(0)));
        (self.sent, self.decided, self.tossed) = Default::default();
    }
}
