//! The replica: learns the chosen commands, and executes them in the order of the slots.

use super::{Ballot, Broken, Change, Config, Entry, MultiPaxos, Phase, Slot, pseudocode as rule};
use crate::protocol::{Command, Context, Fact, NodeId, SnapshotRef};

/// How many earlier slots are searched for a duplicate of a command. The result is used only to report a rule.
const DUPLICATE_SEARCH_SLOTS: Slot = 64;

/// The part of another node's log that a Promise or a Decision carries. The slots up to `chosen` are chosen, and
/// `entries` follow the snapshot.
pub(super) struct RemoteLog {
    pub chosen: Slot,
    pub snapshot: Option<SnapshotRef>,
    pub entries: Vec<Entry>,
}

impl MultiPaxos {
    /// Learns chosen commands from the leader of `ballot`, and promises that ballot. Without the promise, a late Accept
    /// could overwrite a chosen command:
    ///
    /// 1. In a cluster of five, n2 leads ballot 7 and proposes *red* in slot 1. Its Accepts are delayed.
    /// 2. n1 leads ballot 11 with promises from n1, n3 and n4, which report nothing. *blue* is chosen in slot 1.
    /// 3. n0, whose promise is 7, learns *blue*.
    /// 4. The old Accept arrives, and *red* overwrites *blue* in n0's log.
    pub(super) fn on_decision(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        remote: RemoteLog,
        ctx: &mut Context<Self>,
    ) {
        if ballot >= self.promised {
            self.on_leader_contact(config, from, ctx);
            if ballot > self.promised {
                self.promise(config, ballot, ctx);
            }
        } else if matches!(self.phase, Phase::Leading(_)) {
            // This node leads a later ballot, and has already learned these slots from its promises.
            return ctx.report(rule::STALE_DECISION, ballot);
        }
        ctx.report(rule::TAKE_DECISION, (from, remote.chosen));
        self.learn(config, &remote, ctx);
        self.learn_up_to(config, ballot, remote.chosen, ctx);
    }

    /// Adds the chosen commands of another node to the log, from the next slot on.
    pub(super) fn learn(&mut self, config: &Config, remote: &RemoteLog, ctx: &mut Context<Self>) {
        if let Some(snapshot) = remote.snapshot.filter(|snapshot| snapshot.position > self.chosen) {
            self.install_snapshot(config, snapshot, ctx);
        }
        let mut last_chosen = self.chosen;
        let mut changed = Vec::new();
        for entry in remote.entries.iter().filter(|entry| entry.slot <= remote.chosen) {
            if entry.slot != last_chosen + 1 {
                continue;
            }
            last_chosen += 1;
            // Keep a local entry that has the same command, because an accepted ballot must never decrease.
            let local_command = self.log.get(entry.slot).map(|proposal| proposal.command);
            if local_command != Some(entry.proposal.command) {
                self.log.set(*entry);
                changed.push(*entry);
            }
        }
        if !changed.is_empty() {
            self.write(config, Change::Learn(changed), ctx);
        }
        self.execute(config, last_chosen, ctx);
    }

    /// Executes the slots up to the leader's watermark `chosen`, as far as this node accepted them in the leader's
    /// `ballot`. A proposal from another ballot may differ from the chosen one.
    pub(super) fn learn_up_to(&mut self, config: &Config, ballot: Ballot, chosen: Slot, ctx: &mut Context<Self>) {
        let mut last_chosen = self.chosen;
        while last_chosen < chosen && self.log.get(last_chosen + 1).is_some_and(|proposal| proposal.ballot == ballot) {
            last_chosen += 1;
        }
        if chosen > self.chosen {
            ctx.report(rule::LEARN, (chosen, ballot, last_chosen));
        }
        self.execute(config, last_chosen, ctx);
    }

    /// Executes all slots up to `last` in order. The caller has established that they are chosen.
    pub(super) fn execute(&mut self, config: &Config, last: Slot, ctx: &mut Context<Self>) {
        if last <= self.chosen {
            return;
        }
        ctx.report(rule::EXECUTE, (self.chosen, last));
        ctx.observe(Fact::Commits { position: last });
        for slot in self.chosen + 1..=last {
            let Some(proposal) = self.log.get(slot) else { continue };
            let executes_twice = config.broken == Some(Broken::ExecutesTwice);
            if ctx.is_reporting()
                && let Some(earlier) = self.earlier_slot_of(proposal.command, slot)
            {
                let applied_rule = if executes_twice { rule::EXECUTE_AGAIN } else { rule::PASS_OVER_REPEAT };
                ctx.report(applied_rule, (slot, proposal.command, earlier));
            }
            if executes_twice {
                ctx.deliver_unchecked(slot, proposal.command);
            } else {
                ctx.deliver(slot, proposal.command);
            }
        }
        self.chosen = last;
        self.compact_if_due(config, ctx);
    }

    /// Returns a recent slot before `slot` that also holds `command`. This serves only the report: the application
    /// detects and skips duplicates itself.
    fn earlier_slot_of(&self, command: Command, slot: Slot) -> Option<Slot> {
        if command.is_noop() {
            return None;
        }
        let first = slot.saturating_sub(DUPLICATE_SEARCH_SLOTS).max(1);
        (first..slot).find(|earlier| self.log.get(*earlier).is_some_and(|proposal| proposal.command == command))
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

    /// Installs another node's snapshot, which must extend beyond this node's watermark.
    fn install_snapshot(&mut self, config: &Config, snapshot: SnapshotRef, ctx: &mut Context<Self>) {
        ctx.report(rule::INSTALL_SNAPSHOT, (snapshot.position, self.chosen));
        self.log.compact(snapshot);
        self.chosen = snapshot.position;
        self.write(config, Change::Snapshot(snapshot), ctx);
        ctx.install_snapshot(snapshot);
        ctx.observe(Fact::Commits { position: snapshot.position });
    }
}
