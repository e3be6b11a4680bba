//! Builds the headline (the text above the nodes) for a leader-based replicated log that is not stalled: who leads,
//! whether the leader reaches a quorum, and what the last fault has changed.
//!
//! *Epoch* is the protocol-independent name for a term, a ballot or a view.

mod elections;
mod tour;

use super::faults::{Faults, has_slowdown};
use super::network;
use super::suggestion::Suggestion;
use super::summary::{Situation, Summary};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::properties::Assumption;
use consensus_simulation::simulation::{Event, EventKind, LeadershipInterval, World};
use consensus_views::claims::{Claim, LogClaim, NetworkClaim, NodeClaim};
use consensus_views::protocols::logs::{EntryStyle, Logs};
use consensus_views::state::cluster::{Node, Status};
use consensus_views::state::entry_status::is_chosen;
use consensus_views::state::{run, waiting};
use consensus_views::{colour, protocols};

/// Summarises the current state of the log.
pub(super) fn summary(situation: Situation<'_>, logs: &Logs) -> Summary {
    let lacks_quorum = run::taking_part(situation.world).len() < situation.quorum().need;
    let unavailable = situation.unavailable_nodes();
    if lacks_quorum && !unavailable.is_empty() {
        // This is no stall: a recovering node is expected to complete the quorum.
        return Summary::titled_all(unavailable);
    }

    let mut summary = leadership_summary(situation, logs);
    if situation.follows_script() {
        summary.suggestions.clear();
    }
    summary
}

/// Summarises the run according to which of its leaders reach a quorum.
fn leadership_summary(situation: Situation<'_>, logs: &Logs) -> Summary {
    let Situation { world, cluster } = situation;
    let faults = Faults::of(world);
    let repair = Suggestion::heal(world).or(Suggestion::resume(world));
    let leaders = cluster.leaders();
    let has_quorum = |leader: &&Node| reachable_count(situation, leader.id) >= situation.quorum().need;
    let (with_quorum, without_quorum): (Vec<&Node>, Vec<&Node>) = leaders.iter().copied().partition(has_quorum);

    match (&with_quorum[..], &without_quorum[..]) {
        ([], []) => without_leader(situation, &faults).with_suggestions(repair),
        ([], [isolated, ..]) => isolated_leader(situation, isolated.id).with_suggestions(repair),
        ([leader], [isolated, ..]) => split_brain(situation, logs, leader.id, isolated.id).with_suggestions(repair),
        ([leader, ..], _) if cluster.divided() => {
            leader_in_partition(situation, logs, leader.id).with_suggestions(repair)
        }
        ([leader, ..], _) => with_leader(situation, logs, &faults, leader)
            .with_suggestions(repair)
            .with_suggestions(tour::suggestions(situation, &faults, leader.id)),
    }
}

/// Summarises a moment at which no leader reaches a quorum.
fn isolated_leader(situation: Situation<'_>, leader: NodeId) -> Summary {
    Summary::titled(LogClaim::CannotCommit(leader))
        .with_body([reachability(situation, leader)])
        .with_body(recovering(situation))
}

/// Summarises a moment with several leaders, of which only `leader` reaches a quorum.
fn split_brain(situation: Situation<'_>, logs: &Logs, leader: NodeId, isolated: NodeId) -> Summary {
    let all_leaders = situation.cluster.leaders().iter().map(|node| node.id).collect();
    Summary::titled(LogClaim::SeveralLead(all_leaders))
        .and_title(LogClaim::OnlyQuorum(leader))
        .with_body([reachability(situation, isolated)])
        .with_body(recovering(situation))
        .with_body(entry_of_earlier_epoch(logs, leader))
}

/// Summarises a partition in which the side of `leader` has a quorum.
fn leader_in_partition(situation: Situation<'_>, logs: &Logs, leader: NodeId) -> Summary {
    let cluster = situation.cluster;
    let others = NodeSet::all(cluster.nodes.len()).difference(cluster.side(leader).nodes);
    let explanation = entry_of_earlier_epoch(logs, leader).or_else(|| working_quorum(situation, leader));
    Summary::titled(LogClaim::LeadsWithout { leader, others }).with_body(explanation)
}

/// Counts the participating nodes that `leader` can exchange messages with, including itself.
fn reachable_count(situation: Situation<'_>, leader: NodeId) -> usize {
    situation.reachable(leader, run::taking_part(situation.world)).len()
}

/// Returns the claim that compares the number of nodes that `leader` reaches with the quorum size.
fn reachability(situation: Situation<'_>, leader: NodeId) -> LogClaim {
    LogClaim::Reaches { leader, reached: reachable_count(situation, leader), quorum: situation.quorum() }
}

/// Returns the [`reachability`] of a leader that has a quorum, unless there is a slowdown. A slowed node may time out
/// again and again, so the leader cannot count on it.
fn working_quorum(situation: Situation<'_>, leader: NodeId) -> Option<LogClaim> {
    (!has_slowdown(situation.world)).then(|| reachability(situation, leader))
}

/// Names the nodes that are still recovering and so do not count towards a quorum, if there are any.
fn recovering(situation: Situation<'_>) -> Option<NodeClaim> {
    situation.unavailable_nodes().into_iter().find(|claim| matches!(claim, NodeClaim::Recovering(_)))
}

/// Summarises a moment without a leader: what happened to the previous one, and how the next is elected.
fn without_leader(situation: Situation<'_>, faults: &Faults) -> Summary {
    let Situation { world, cluster } = situation;
    let quorum = situation.quorum();
    let last_leader = last_leadership(world).map(|leadership| leadership.node);
    let no_leader = LogClaim::NoLeader { first: last_leader.is_none() };
    if let Some(cut) = situation.partition() {
        return Summary::titled(cut)
            .and_title(no_leader)
            .with_body([LogClaim::SideRule(quorum)])
            .with_body(recovering(situation));
    }
    let last_leader_status = last_leader.map(|node| match cluster.nodes[node.index()].status {
        Status::Crashed => Claim::from(NodeClaim::Crashed(NodeSet::of(node))),
        Status::Paused => NodeClaim::Paused(NodeSet::of(node)).into(),
        _ => LogClaim::NoLongerLeads(node).into(),
    });
    let rule = (protocols::view(world.scenario().protocol).election_rule)(world.scenario())
        .map(|election| LogClaim::ElectionRule(election, quorum));
    let reason = election_reason(situation, faults, last_leader);
    Summary::titled_all(last_leader_status).and_title(no_leader).with_emphasis(reason).with_body(rule)
}

/// Explains why an election is taking place. The network's timing comes first, since it is the root cause.
fn election_reason(situation: Situation<'_>, faults: &Faults, last_leader: Option<NodeId>) -> Option<Claim> {
    let leader_crashed = last_leader.is_some_and(|node| situation.cluster.crashed().contains(node));
    match network::model(situation.world) {
        // With bounded delays, a timeout reliably detects a crash.
        Some(bound @ NetworkClaim::Bounded { .. }) if leader_crashed => return Some(bound.into()),
        // Without a fault, the election is the aftermath of an unstable period.
        Some(gst @ NetworkClaim::Stabilized { .. }) if faults.last().is_none() => return Some(gst.into()),
        _ => {}
    }
    if let Some(late_messages) = elections::explain(situation, faults, None).into_iter().next() {
        return Some(late_messages);
    }
    stepped_down(situation).map(Claim::from)
}

/// Returns the leadership that ended last. It need not be the newest, since a deposed leader can outlast its
/// successor. A paused leader's interval has no end, so its start is compared instead. The higher epoch wins a tie.
fn last_leadership(world: &World) -> Option<&LeadershipInterval> {
    run::recent_leaderships(world).max_by_key(|leadership| (leadership.to.unwrap_or(leadership.from), leadership.epoch))
}

/// Says why the last leader stepped down, if it heard of a newer epoch.
fn stepped_down(situation: Situation<'_>) -> Option<LogClaim> {
    let last = last_leadership(situation.world)?;
    if network::last_event_at(situation.world, last.node, last.to?)? != EventKind::Arrive {
        return None;
    }
    if situation.cluster.nodes[last.node.index()].epoch <= last.epoch {
        return None;
    }
    // Name the candidate, not the message's sender, which may only have passed on the newer epoch.
    let is_newer_candidate = |node: &&Node| is_campaigning(node) && node.epoch > last.epoch;
    let candidate = situation.cluster.nodes.iter().filter(|node| node.id != last.node).find(is_newer_candidate)?;
    Some(LogClaim::SteppedDown { leader: last.node, by: candidate.id })
}

/// Summarises a moment at which the network is not partitioned and `leader` reaches a quorum.
///
/// The headline has room for one explanation, so the first that applies is used: repeated elections, an entry that
/// cannot be committed yet, a remaining effect of the fault, the cause of an election, or the state of the quorum.
fn with_leader(situation: Situation<'_>, logs: &Logs, faults: &Faults, leader: &Node) -> Summary {
    let world = situation.world;
    let Some(last_fault) = faults.last() else {
        return before_any_fault(situation, logs, faults, leader.id);
    };
    if let Some(summary) = elections_since_cut(situation, faults, leader) {
        return summary;
    }

    let mut summary = title_after_fault(situation, faults, last_fault, leader.id);
    let discarded = if faults.last_cut().is_some() { discarded_commands(world) } else { None };
    if let Some(uncommitted) = entry_of_earlier_epoch(logs, leader.id) {
        return summary.with_emphasis(discarded).with_body([uncommitted]);
    }
    let has_commits = world.max_delivered_index() > 0;
    if has_commits && nothing_lost(situation, leader.id) {
        summary = summary.with_emphasis(Some(LogClaim::NothingLost));
    }

    if let Some(consequence) = consequence_of_fault(situation, logs, leader, discarded) {
        return summary.with_body([consequence]);
    }
    if let Some(reason) = elections::explain(situation, faults, Some(leader.id)).into_iter().next() {
        return summary.with_body([reason]);
    }
    add_quorum_status(situation, summary, leader.id)
}

/// Returns the most serious remaining effect of a fault: a stale leader, `discarded` commands, a rival candidate, or
/// entries that are being overwritten.
fn consequence_of_fault(
    situation: Situation<'_>,
    logs: &Logs,
    leader: &Node,
    discarded: Option<LogClaim>,
) -> Option<LogClaim> {
    if let Some(stale) = stale_leader(situation, leader) {
        return Some(stale);
    }
    if discarded.is_some() {
        return discarded;
    }
    if let Some(rival) = elections::challenger(situation, leader.epoch) {
        return Some(rival);
    }
    let mut cells = logs.lists.iter().flat_map(|list| list.cells.iter().flatten());
    cells.any(|cell| cell.style == EntryStyle::Replaced).then_some(LogClaim::Overwrites)
}

/// Summarises a run that has a leader and has had no fault, although messages may have been late.
fn before_any_fault(situation: Situation<'_>, logs: &Logs, faults: &Faults, leader: NodeId) -> Summary {
    let world = situation.world;
    let mut explanation = elections::explain(situation, faults, Some(leader)).into_iter();
    match (network::model(world), explanation.next()) {
        (Some(gst @ NetworkClaim::Stabilized { at, .. }), _) => Summary::titled(gst)
            .with_emphasis(Some(LogClaim::Leads(leader)))
            .with_body(network::commits_since(world, at))
            .with_body(nothing_lost(situation, leader).then_some(LogClaim::NothingLost)),
        (model, Some(reason)) => {
            let is_first_leader = world.leaderships().len() == 1;
            let title = if is_first_leader { LogClaim::Leads(leader) } else { LogClaim::LeadsNow(leader) };
            Summary::titled(title).with_emphasis(Some(reason)).with_body(explanation).with_body(model)
        }
        (model, None) => Summary::titled(LogClaim::Opening(situation.quorum().members))
            .with_emphasis(Some(LogClaim::Leads(leader)))
            .with_body([entry_of_earlier_epoch(logs, leader).unwrap_or(LogClaim::CommitRule(situation.quorum()))])
            .with_body(model),
    }
}

/// Summarises the elections since a link was cut, if the last one has no other cause and more may follow.
fn elections_since_cut(situation: Situation<'_>, faults: &Faults, leader: &Node) -> Option<Summary> {
    let Situation { world, cluster } = situation;
    if cluster.cuts.is_empty() || faults.may_have_caused_last_election(world) {
        return None;
    }
    let cut_at = faults.last_cut()?;
    let elections = world.leaderships().iter().rev().take_while(|leadership| leadership.from > cut_at).count();
    let leader_has_cut_link = leader.reaches.is_some();
    let more_may_follow = leader_has_cut_link || cluster.nodes.iter().any(is_campaigning);
    if elections == 0 || !more_may_follow {
        return None;
    }
    Some(
        Summary::titled(NodeClaim::SomeCuts)
            .and_title(LogClaim::Elections(elections))
            .with_body([LogClaim::TimeoutRule]),
    )
}

/// Starts a summary whose title says whether `leader` is new or has led since before `fault`.
fn title_after_fault(situation: Situation<'_>, faults: &Faults, fault: Event, leader: NodeId) -> Summary {
    let Situation { world, cluster } = situation;
    let elected_at = world.leadership(leader).map_or(0, |leadership| leadership.from);
    if fault.at <= elected_at {
        let has_predecessor = world.leaderships().len() > 1;
        return Summary::titled(if has_predecessor { LogClaim::LeadsNow(leader) } else { LogClaim::Leads(leader) });
    }
    let is_sole_leader_since_cut = faults.last_cut().is_some_and(|cut_at| {
        let mut others = world.leaderships().iter().filter(|leadership| leadership.node != leader);
        others.all(|leadership| leadership.to.is_some_and(|ended_at| ended_at <= cut_at))
    });
    match fault.kind {
        EventKind::Crash => {
            Summary::titled(NodeClaim::Crashed(cluster.crashed())).and_title(LogClaim::StillLeads(leader))
        }
        // During the partition there may have been two leaders.
        EventKind::Heal if !is_sole_leader_since_cut => Summary::titled(LogClaim::LeadsNow(leader)),
        _ => Summary::titled(LogClaim::StillLeads(leader)),
    }
}

/// Adds how cut links or unavailable nodes affect the leader's quorum, or the commit rule if there are none.
fn add_quorum_status(situation: Situation<'_>, summary: Summary, leader: NodeId) -> Summary {
    if let Some(cut) = situation.cut() {
        return summary.with_body([cut]).with_body(working_quorum(situation, leader));
    }
    let unavailable = situation.unavailable_nodes();
    if unavailable.is_empty() {
        return summary.with_body([LogClaim::CommitRule(situation.quorum())]);
    }
    let not_in_title: Vec<Claim> =
        unavailable.into_iter().map(Claim::from).filter(|claim| !summary.title.contains(claim)).collect();
    let spare = run::taking_part(situation.world).len() - situation.quorum().need;
    let is_certain = spare == 0 || !has_slowdown(situation.world);
    summary.with_body(not_in_title).with_body(is_certain.then_some(NodeClaim::Spare(spare)))
}

/// Returns whether the leader has every committed command.
fn nothing_lost(situation: Situation<'_>, leader: NodeId) -> bool {
    let world = situation.world;
    let has_all = world.cluster().summary(leader).is_some_and(|summary| summary.last >= world.max_delivered_index());
    let newest = run::recent_leaderships(world).map(|leadership| leadership.epoch).max();
    let is_newest = world.leadership(leader).map(|leadership| leadership.epoch) == newest;
    has_all && is_newest && situation.is_correct_protocol() && !world.ledger().is_broken(Assumption::StableStorage)
}

/// Returns a node that still leads an older epoch.
fn stale_leader(situation: Situation<'_>, leader: &Node) -> Option<LogClaim> {
    let leads = |node: &&Node| situation.world.leadership(node.id).is_some() && node.epoch < leader.epoch;
    let old = situation.cluster.nodes.iter().find(leads)?;
    Some(LogClaim::Outdated { leader: old.id, epoch: old.epoch, newer: leader.epoch })
}

/// Names the next uncommitted command if it is from an earlier term. A Raft leader cannot commit such an entry by
/// counting replicas (Figure 8 of the paper).
fn entry_of_earlier_epoch(logs: &Logs, leader: NodeId) -> Option<LogClaim> {
    let next = logs.holders.iter().find(|holders| holders.leader == leader && !holders.suffices)?;
    let cell = logs.lists[leader.index()].cells.iter().flatten().find(|cell| cell.position == next.position)?;
    (!cell.text.is_empty()).then(|| LogClaim::EarlierEpoch { command: cell.text.to_string(), leader })
}

/// Names the commands that clients still wait for but no log contains, such as those overwritten after a partition.
fn discarded_commands(world: &World) -> Option<LogClaim> {
    let all = NodeSet::all(world.scenario().nodes.into());
    let logged = waiting::uncommitted(world, all);
    let mut commands = Vec::new();
    for operation in run::pending_operations(world) {
        let command = operation.command;
        let (invoked_at, _) = operation.invoked;
        // Reads, and commands that were sent after the last fault, cannot have been discarded.
        if invoked_at >= world.stable_since() || world.values().reads(command.value) {
            continue;
        }
        let survives = logged.contains(&command) || is_chosen(world, command) || waiting::is_committed(world, command);
        if !survives {
            commands.push(colour::name(command, world.values()));
        }
    }
    commands.reverse();

    // After restarts, a command can be committed without any node knowing that.
    let commits_are_known = all.iter().any(|node| world.application(node).position == world.max_delivered_index());
    if !commits_are_known || commands.is_empty() {
        return None;
    }
    Some(LogClaim::Unlogged { commands, retried: world.scenario().clients.is_some() })
}

fn is_campaigning(node: &Node) -> bool {
    node.status == Status::Asks
}
