//! The replica: learns the chosen commands, and executes them in the order of the slots.

use super::pseudocode as rule;
use super::{Ballot, Broken, Change, Config, Entry, MultiPaxos, Phase, Slot};
use crate::protocol::{Command, Context, Fact, NodeId, SnapshotRef};

/// How many slots back a report looks for the first occurrence of a repeated command.
const SEARCHED_SLOTS: Slot = 64;

/// The knowledge of another node: the slots up to `chosen` are chosen. `entries` are their commands, after the
/// snapshot.
pub(super) struct News {
    pub chosen: Slot,
    pub snapshot: Option<SnapshotRef>,
    pub entries: Vec<Entry>,
}

impl MultiPaxos {
    /// Learns chosen commands from the leader of `ballot`, and promises that ballot. Without the promise, a late Accept
    /// could overwrite a chosen command:
    ///
    /// 1. n2 of five leads ballot 7 and proposes *red* in slot 1; its Accepts are slow. 2. n1 leads ballot 11 by n1, n3
    ///    and n4, which report nothing, and *blue* is chosen in slot 1. 3. n0, whose promise is 7, learns *blue*. 4.
    ///    The old Accept arrives, and *red* overwrites *blue* in n0's log.
    pub(super) fn on_decision(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        news: News,
        ctx: &mut Context<Self>,
    ) {
        if ballot >= self.promised {
            self.heard_leader(config, from, ctx);
            if ballot > self.promised {
                self.promise(config, ballot, ctx);
            }
        } else if matches!(self.phase, Phase::Leading(_)) {
            // The present leader learned these slots from its promises.
            return ctx.report(rule::STALE_DECISION, ballot);
        }
        ctx.report(rule::TAKE_DECISION, (from, news.chosen));
        self.learn(config, &news, ctx);
        self.learn_up_to(config, ballot, news.chosen, ctx);
    }

    /// Adds the chosen commands of another node to the log, from the next slot on.
    pub(super) fn learn(&mut self, config: &Config, news: &News, ctx: &mut Context<Self>) {
        if let Some(snapshot) = news.snapshot.filter(|snapshot| snapshot.position > self.chosen) {
            self.install(config, snapshot, ctx);
        }
        let mut known = self.chosen;
        let mut written = Vec::new();
        for entry in news.entries.iter().filter(|entry| entry.slot <= news.chosen) {
            if entry.slot != known + 1 {
                continue;
            }
            known += 1;
            // The same command in another ballot stays as it is: an acceptor's ballots never go down.
            let own = self.log.get(entry.slot).map(|proposal| proposal.command);
            if own != Some(entry.proposal.command) {
                self.log.set(*entry);
                written.push(*entry);
            }
        }
        if !written.is_empty() {
            self.write(config, Change::Learn(written), ctx);
        }
        self.execute(config, known, ctx);
    }

    /// The leader of `ballot` knows that all slots up to `chosen` are chosen. A proposal that this node accepted in the
    /// same ballot is the chosen one. A proposal of another ballot may differ from it.
    pub(super) fn learn_up_to(&mut self, config: &Config, ballot: Ballot, chosen: Slot, ctx: &mut Context<Self>) {
        let mut known = self.chosen;
        while known < chosen && self.log.get(known + 1).is_some_and(|proposal| proposal.ballot == ballot) {
            known += 1;
        }
        if chosen > self.chosen {
            ctx.report(rule::LEARN, (chosen, ballot, known));
        }
        self.execute(config, known, ctx);
    }

    /// Executes all slots up to `slot` in order. They are chosen.
    pub(super) fn execute(&mut self, config: &Config, slot: Slot, ctx: &mut Context<Self>) {
        if slot <= self.chosen {
            return;
        }
        ctx.report(rule::EXECUTE, (self.chosen, slot));
        ctx.observe(Fact::Commits { position: slot });
        for slot in self.chosen + 1..=slot {
            let Some(proposal) = self.log.get(slot) else { continue };
            let twice = config.broken == Some(Broken::ExecutesTwice);
            if ctx.is_reporting()
                && let Some(earlier) = self.earlier_slot_of(proposal.command, slot)
            {
                let repeat = if twice { rule::EXECUTE_AGAIN } else { rule::PASS_OVER_REPEAT };
                ctx.report(repeat, (slot, proposal.command, earlier));
            }
            if twice {
                ctx.deliver_unchecked(slot, proposal.command);
            } else {
                ctx.deliver(slot, proposal.command);
            }
        }
        self.chosen = slot;
        self.compact_if_due(config, ctx);
    }

    /// Returns a recent slot before `slot` that has `command`, too. It is the application that passes over the repeat.
    fn earlier_slot_of(&self, command: Command, slot: Slot) -> Option<Slot> {
        let has = |slot: &Slot| self.log.get(*slot).is_some_and(|proposal| proposal.command == command);
        if command.is_noop() { None } else { (slot.saturating_sub(SEARCHED_SLOTS).max(1)..slot).find(has) }
    }

    /// Replaces the executed slots by a snapshot once there are enough of them.
    fn compact_if_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if config.snapshot_every > 0 && self.chosen - self.log.base() >= config.snapshot_every {
            ctx.report(rule::COMPACT, self.chosen);
            let snapshot = ctx.take_snapshot(self.me, self.chosen);
            self.log.compact(snapshot);
            self.write(config, Change::Snapshot(snapshot), ctx);
        }
    }

    /// Installs another node's snapshot, if it includes slots that this node lacks.
    fn install(&mut self, config: &Config, snapshot: SnapshotRef, ctx: &mut Context<Self>) {
        ctx.report(rule::INSTALL_SNAPSHOT, (snapshot.position, self.chosen));
        self.log.compact(snapshot);
        self.chosen = snapshot.position;
        self.write(config, Change::Snapshot(snapshot), ctx);
        ctx.install_snapshot(snapshot);
        ctx.observe(Fact::Commits { position: snapshot.position });
    }
}
