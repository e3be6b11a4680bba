//! Checks the headline's claims about the leaders, elections and entries of a replicated log.

use crate::claims::Checked;
use crate::claims::future::Future;
use crate::claims::nodes::{fresh_commits, size};
use consensus_protocols::protocol::{Command, NodeId, NodeSet, SettingValue};
use consensus_simulation::simulation::EventKind;
use consensus_views::claims::LogClaim;
use consensus_views::claims::log::Election;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{self, is_named, linked, times};

pub(super) fn check(claim: &LogClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let summary = |node: NodeId| world.cluster().summary(node).unwrap_or_default();
    let leads = |node: NodeId| summary(node).leads;
    let has_quorum = |node: NodeId| witness.reached(world, node).len() >= witness::quorum(world);
    let elected_at = |node: NodeId| {
        world.leaderships().iter().filter(|leadership| leadership.node == node).map(|leadership| leadership.from).max()
    };
    let commits_nothing = |leader: NodeId| !commits_as_leader(moment, leader);
    let faults = witness::faults(world);
    let scenario = world.scenario();
    match *claim {
        LogClaim::Opening(members) => ensure!(members == world.members().len() && faults.is_empty()),
        LogClaim::Committed(last) => {
            ensure!(witness.deliveries.iter().map(|delivery| delivery.position).max().unwrap_or(0) == last)
        }
        LogClaim::Leads(node) => ensure!(leads(node)),
        LogClaim::LeadsNow(node) => ensure!(
            leads(node)
                && (world.leaderships().len() > 1
                    || !faults.is_empty()
                    || !times(world, &[EventKind::Rule, EventKind::Skew, EventKind::TakeOver]).is_empty())
        ),
        LogClaim::StillLeads(node) => {
            let changes = times(world, &[EventKind::Rule, EventKind::Skew, EventKind::TakeOver]);
            let changes = faults.into_iter().chain(changes);
            ensure!(leads(node) && elected_at(node) < changes.max());
        }
        LogClaim::LeadsWithout { leader, others } => {
            ensure!(leads(leader) && has_quorum(leader));
            ensure!(!others.is_empty() && others.iter().all(|other| !linked(world, leader, other)));
        }
        LogClaim::SeveralLead(nodes) => ensure!(nodes.len() > 1 && nodes.iter().all(leads)),
        LogClaim::OnlyQuorum(node) => {
            let leaders_with_quorum: NodeSet =
                witness.running().iter().filter(|node| leads(*node) && has_quorum(*node)).collect();
            ensure!(leaders_with_quorum == NodeSet::from_iter([node]));
        }
        LogClaim::Outdated { leader, epoch, newer } => {
            ensure!(leads(leader) && summary(leader).epoch == epoch && epoch < newer);
            ensure!(witness.up.iter().any(|node| leads(node) && summary(node).epoch == newer));
        }
        LogClaim::CannotCommit(leader) => ensure!(leads(leader) && commits_nothing(leader)),
        LogClaim::Reaches { leader, reached, quorum } => {
            size(quorum, world)?;
            ensure!(reached == witness.reached(world, leader).len());
            ensure!(reached >= quorum.need || commits_nothing(leader));
        }
        LogClaim::Waiting { leader, commands } => {
            let waiting = witness::distinct(witness::log(world, leader))
                .into_iter()
                .filter(|command| !witness.has_delivered(*command));
            let waiting = waiting.count();
            ensure!(commands == waiting, "{waiting}");
        }
        LogClaim::NoLeader { first } => {
            ensure!(!witness.running().iter().any(leads) && first == world.leaderships().is_empty())
        }
        LogClaim::NoLongerLeads(node) => {
            let all = || world.leaderships().iter();
            let ended = all()
                .filter(|tenure| tenure.node == node)
                .filter_map(|tenure| tenure.to)
                .max()
                .ok_or("it never led")?;
            ensure!(!leads(node) && all().all(|tenure| tenure.to.unwrap_or(tenure.from) <= ended));
        }
        LogClaim::CommitRule(quorum) | LogClaim::SideRule(quorum) => size(quorum, world)?,
        LogClaim::ElectionRule(election, quorum) => {
            size(quorum, world)?;
            let expected = match scenario.protocol.id {
                "raft" => {
                    Election::Votes { pre_vote: !scenario.settings.contains(&("pre_vote", SettingValue::Flag(false))) }
                }
                "multi-paxos" => Election::Promises,
                "zab" => Election::NewestHistory,
                _ => Election::Turns,
            };
            ensure!(election == expected);
        }
        LogClaim::Elections(count) => {
            let cut = times(world, &[EventKind::Partition, EventKind::Cut]).pop();
            let since = cut.unwrap_or(world.leaderships()[0].from);
            ensure!(
                count > 0 && count == world.leaderships().iter().filter(|leadership| leadership.from > since).count()
            );
        }
        LogClaim::TimeoutRule => ensure!(scenario.protocol.leader_word.is_some()),
        LogClaim::Challenger { node, epoch } => {
            ensure!(!leads(node) && summary(node).epoch == epoch);
            let above_last = world.leaderships().last().is_some_and(|leadership| leadership.epoch < epoch);
            ensure!(above_last || witness.up.iter().any(|other| leads(other) && summary(other).epoch < epoch));
        }
        LogClaim::SteppedDown { leader, by } => {
            let tenure = world.leaderships().iter().rfind(|tenure| tenure.node == leader).ok_or("it never led")?;
            ensure!(summary(by).epoch > tenure.epoch && summary(leader).epoch > tenure.epoch);
            let ended = |kind| {
                world
                    .trace()
                    .events
                    .iter()
                    .any(|event| (event.kind, event.node, Some(event.at)) == (kind, leader, tenure.to))
            };
            ensure!(ended(EventKind::Arrive) && !ended(EventKind::Crash));
        }
        LogClaim::NothingLost => {
            let leader = witness
                .running()
                .iter()
                .filter(|node| leads(*node) && has_quorum(*node))
                .max_by_key(|node| summary(*node).epoch)
                .unwrap();
            let (log, applied) = (witness::log(world, leader), world.application(leader));
            let lacks = |command: &Command| !command.is_noop() && !log.contains(command) && !applied.knows(*command);
            let lost = witness.deliveries.iter().map(|delivery| delivery.command).find(lacks);
            ensure!(lost.is_none(), "{leader} lacks {lost:?}");
        }
        LogClaim::Unlogged { ref commands, retried } => {
            ensure!(retried == scenario.clients.is_some());
            for name in commands {
                let mut waiting = world.clients().history().iter().filter(|operation| operation.answered.is_none());
                let command = waiting
                    .find(|operation| is_named(world, operation.command, name))
                    .ok_or("no client waits for it")?
                    .command;
                ensure!(!witness.has_delivered(command));
                ensure!(witness.all.iter().all(|node| !witness::log(world, node).contains(&command)));
            }
        }
        LogClaim::Overwrites => {
            let entries_keep_epoch = ["raft", "zab", "vr"].contains(&scenario.protocol.id);
            let differs = |node: NodeId| {
                let on_disk = if witness.up.contains(node) { Vec::new() } else { world.cluster().on_disk(node, 0) };
                (1..=world.last_chosen()).any(|index| {
                    let own = world.cluster().log_entry(node, index).or(on_disk.get(index as usize - 1).copied());
                    let (Some(own), Some(chosen)) = (own, world.chosen_entry(index)) else { return false };
                    own.command != chosen.command || entries_keep_epoch && own.epoch != chosen.epoch
                })
            };
            ensure!(witness.all.iter().any(differs));
        }
        LogClaim::EarlierEpoch { ref command, leader } => {
            let own = summary(leader);
            let entries: Vec<_> =
                (own.committed + 1..=own.last).filter_map(|at| world.cluster().log_entry(leader, at)).collect();
            ensure!(own.leads && entries.iter().all(|entry| entry.epoch < own.epoch));
            ensure!(entries.iter().any(|entry| is_named(world, entry.command, command)));
        }
    }
    Ok(())
}

/// Returns whether `leader` is the first to commit a new command before it steps down. A backup of PBFT also commits.
fn commits_as_leader(moment: &Moment<'_>, leader: NodeId) -> bool {
    let Some(commit) = fresh_commits(moment).into_iter().find(|delivery| delivery.node == leader) else { return false };
    let future = Future::of(moment).later();
    let mut begun = future.session.world().leaderships().iter().take(moment.world.leaderships().len());
    let stepped_down_at = begun.rfind(|tenure| tenure.node == leader).and_then(|tenure| tenure.to);
    stepped_down_at.is_none_or(|at| commit.at < at)
}
