//! Builds the headline (the text above the nodes) for a leader-based replicated log that is not stalled: who leads,
//! whether the leader reaches a quorum, and what the last fault has changed.
//!
//! *Epoch* is the protocol-independent name for a term, a ballot or a view.

mod elections;

use super::faults::Faults;
use super::suggestion::{Suggestion, Try, restarts};
use super::summary::{Situation, Summary};
use super::{network, words};
use crate::claims::{LogClaim, NetworkClaim, NodeClaim, Statement};
use crate::protocols::logs::{Logs, Look};
use crate::state::cluster::{Node, Status};
use crate::state::entry_status::is_chosen;
use crate::state::{run, waiting};
use crate::{colour, interventions, protocols};
use consensus_engine::properties::Assumption;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::Verb;
use consensus_engine::simulation::{Event, EventKind, LeadershipInterval, World};

/// The lesson on partitions, which is the last suggestion of the tour.
const PARTITION_LESSON: &str = "two-leaders";

/// Summarises the run according to which of its leaders reach a quorum.
pub(super) fn summary(situation: Situation<'_>, logs: &Logs) -> Summary {
    let Situation { world, cluster } = situation;
    let faults = Faults::of(world);
    let leaders = cluster.leaders();
    let leading = leaders.iter().map(|leader| leader.id).collect();
    let has_quorum = |leader: &&Node| reachable_count(situation, leader.id) >= situation.quorum().need;
    let (with_quorum, without_quorum): (Vec<&Node>, Vec<&Node>) = leaders.iter().copied().partition(has_quorum);
    let repair = Suggestion::heal(world).or(Suggestion::resume(world));
    let summary = match (&with_quorum[..], &without_quorum[..]) {
        // Too few nodes take part, but this is no stall: a recovering node is expected to complete the quorum.
        _ if run::taking_part(situation.world).len() < situation.quorum().need
            && !situation.unavailable_nodes().is_empty() =>
        {
            Summary::titled_all(situation.unavailable_nodes())
        }
        ([], []) => without_leader(situation, &faults).with_suggestions(repair),
        ([], [isolated, ..]) => Summary::titled(LogClaim::CannotCommit(isolated.id))
            .with_body([reachability(situation, isolated.id)])
            .with_body(recovering(situation))
            .with_suggestions(repair),
        ([leader], [isolated, ..]) => Summary::titled(LogClaim::SeveralLead(leading))
            .and_title(LogClaim::OnlyQuorum(leader.id))
            .with_body([reachability(situation, isolated.id)])
            .with_body(recovering(situation))
            .with_body(entry_of_earlier_epoch(logs, leader.id))
            .with_suggestions(repair),
        ([leader, ..], ..) if cluster.divided() => {
            let others = NodeSet::all(cluster.nodes.len()).difference(cluster.side(leader.id).nodes);
            Summary::titled(LogClaim::LeadsWithout { leader: leader.id, others })
                .with_body([entry_of_earlier_epoch(logs, leader.id).unwrap_or(reachability(situation, leader.id))])
                .with_suggestions(repair)
        }
        ([leader, ..], ..) => with_leader(situation, logs, &faults, leader)
            .with_suggestions(repair)
            .with_suggestions(tour_suggestions(situation, &faults, leader.id)),
    };
    if situation.follows_script() { Summary { suggestions: Vec::new(), ..summary } } else { summary }
}

/// Counts the participating nodes that `leader` can exchange messages with, including itself.
fn reachable_count(situation: Situation<'_>, leader: NodeId) -> usize {
    situation.reachable(leader, run::taking_part(situation.world)).len()
}

/// Returns the claim that compares the number of nodes that `leader` reaches with the quorum size.
fn reachability(situation: Situation<'_>, leader: NodeId) -> LogClaim {
    LogClaim::Reaches { leader, reached: reachable_count(situation, leader), quorum: situation.quorum() }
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
        Status::Crashed => Statement::from(NodeClaim::Crashed(NodeSet::of(node))),
        Status::Paused => NodeClaim::Paused(NodeSet::of(node)).into(),
        _ => LogClaim::NoLongerLeads(node).into(),
    });
    let election_reason = elections::explain(situation, faults, None).into_iter().next();
    let why = election_reason.or_else(|| stepped_down(situation).map(Statement::from));
    let rule = (protocols::view(world.scenario().protocol).election_rule)(world.scenario())
        .map(|election| LogClaim::ElectionRule(election, quorum));
    // With bounded delays, a timeout reliably detects a crash.
    let leader_crashed = last_leader.is_some_and(|node| cluster.crashed().contains(node));
    let bound = network::model(world).filter(|claim| match claim {
        NetworkClaim::Bounded { .. } => leader_crashed,
        NetworkClaim::Stabilized { .. } => faults.last().is_none(),
        _ => false,
    });
    let why = bound.map(Statement::from).or(why);
    Summary::titled_all(last_leader_status).and_title(no_leader).with_emphasis(why).with_body(rule)
}

/// Returns the leadership that ended last. It need not be the newest, since a deposed leader can outlast its
/// successor. A paused leader's interval has no end, so its start is compared instead.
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
    let is_newer_candidate = |node: &&Node| node.status == Status::Asks && node.epoch > last.epoch;
    let candidate = situation.cluster.nodes.iter().filter(|node| node.id != last.node).find(is_newer_candidate)?;
    Some(LogClaim::SteppedDown { leader: last.node, by: candidate.id })
}

/// Summarises a moment at which the network is not partitioned and `leader` reaches a quorum.
fn with_leader(situation: Situation<'_>, logs: &Logs, faults: &Faults, leader: &Node) -> Summary {
    let world = situation.world;
    let Some((_, last_fault)) = faults.last() else {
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
    if world.frontier() > 0 && nothing_lost(situation, leader.id) {
        summary = summary.with_emphasis(Some(LogClaim::NothingLost));
    }
    let mut cells = logs.lists.iter().flat_map(|list| list.cells.iter().flatten());
    let overwrites = cells.any(|cell| cell.look == Look::Replaced);
    let consequence = stale_leader(situation, leader)
        .or(discarded)
        .or_else(|| elections::challenger(situation, leader.epoch))
        .or(overwrites.then_some(LogClaim::Overwrites));
    if let Some(consequence) = consequence {
        return summary.with_body([consequence]);
    }
    if let Some(reason) = elections::explain(situation, faults, Some(leader.id)).into_iter().next() {
        return summary.with_body([reason]);
    }
    add_quorum_status(situation, summary, leader.id)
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

/// Summarises the elections since a link was cut, if there have been any and more may follow.
fn elections_since_cut(situation: Situation<'_>, faults: &Faults, leader: &Node) -> Option<Summary> {
    let Situation { world, cluster } = situation;
    if cluster.cuts.is_empty() {
        return None;
    }
    let cut_at = faults.last_cut()?;
    let elections = world.leaderships().iter().rev().take_while(|leadership| leadership.from > cut_at).count();
    let leader_has_cut_link = leader.reaches.is_some();
    let more_may_follow = leader_has_cut_link || cluster.nodes.iter().any(|node| node.status == Status::Asks);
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
        return summary.with_body([cut]).with_body([reachability(situation, leader)]);
    }
    let unavailable = situation.unavailable_nodes();
    if unavailable.is_empty() {
        return summary.with_body([LogClaim::CommitRule(situation.quorum())]);
    }
    let not_in_title: Vec<Statement> =
        unavailable.into_iter().map(Statement::from).filter(|claim| !summary.title.contains(claim)).collect();
    let spare = run::taking_part(situation.world).len() - situation.quorum().need;
    summary.with_body(not_in_title).with_body([NodeClaim::Spare(spare)])
}

/// Returns whether the leader has every committed command.
fn nothing_lost(situation: Situation<'_>, leader: NodeId) -> bool {
    let world = situation.world;
    let has_all = world.cluster().summary(leader).is_some_and(|summary| summary.last >= world.frontier());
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

/// Says why the next command is not committed, however many nodes have it: see [`Quorum::suffices`].
///
/// [`Quorum::suffices`]: consensus_engine::protocol::Quorum::suffices
fn entry_of_earlier_epoch(logs: &Logs, leader: NodeId) -> Option<LogClaim> {
    let next = logs.holders.iter().find(|holders| holders.leader == leader && !holders.suffices)?;
    let cell = logs.lists[leader.index()].cells.iter().flatten().find(|cell| cell.position == next.position)?;
    (!cell.text.is_empty()).then(|| LogClaim::EarlierEpoch { command: cell.text.to_string(), leader })
}

/// Names the commands that clients still wait for but no log contains, such as those overwritten after a partition.
fn discarded_commands(world: &World) -> Option<LogClaim> {
    let all = NodeSet::all(world.scenario().nodes.into());
    let logged = waiting::uncommitted(world, all);
    // Reads, and commands that were sent after the last fault, cannot have been discarded.
    let old = run::pending_operations(world).filter(|operation| operation.invoked.0 < world.stable_since());
    let writes = old.map(|operation| operation.command).filter(|command| !world.values().reads(command.value));
    let is_settled = |command| is_chosen(world, command) || waiting::is_committed(world, command);
    let discarded = writes.filter(|command| !logged.contains(command) && !is_settled(*command));
    let mut commands: Vec<String> = discarded.map(|command| colour::name(command, world.values())).collect();
    commands.reverse();
    // After restarts, a command can be committed without any node knowing that.
    let commits_are_known = all.iter().any(|node| world.application(node).position == world.frontier());
    if !commits_are_known || commands.is_empty() {
        return None;
    }
    Some(LogClaim::Unlogged { commands, retried: world.scenario().clients.is_some() })
}

/// Suggests the next step of a new visitor's tour: crash the leader, partition the network, restart the crashed nodes,
/// and finally open other scenarios or a lesson.
fn tour_suggestions(situation: Situation<'_>, faults: &Faults, leader: NodeId) -> Vec<Suggestion> {
    let Situation { world, cluster } = situation;
    let node_count = cluster.nodes.len();
    let crashed = cluster.crashed();
    match (faults.last_crash(), faults.last_cut()) {
        (None, _) if node_count > 1 => {
            let label = interventions::crash_the(world.scenario().protocol.leader_word());
            vec![Suggestion::act(label, [Verb::Crash { node: leader }])]
        }
        // The partition leaves the majority with a bare quorum, so every node must have recovered before it.
        (Some(_), None) if crashed.iter().any(|node| world.cluster().would_recover(node)) => {
            Vec::from_iter(Suggestion::restart(crashed))
        }
        (Some(_), None) if run::taking_part(situation.world) != world.up().intersection(world.members()) => Vec::new(),
        (Some(_), None) if node_count >= 3 => vec![suggest_partition(situation, leader)],
        _ if !crashed.is_empty() => Vec::from_iter(Suggestion::restart(crashed)),
        (None, _) => Vec::new(),
        (Some(_), _) => {
            let mut suggestions = vec![Suggestion::new(words::MORE, Try::Scenarios)];
            if world.scenario().clients.is_some() {
                suggestions.push(Suggestion::new(words::LESSON, Try::Lesson(PARTITION_LESSON)));
            }
            suggestions
        }
    }
}

/// Suggests restarting the crashed nodes and isolating `leader` in the largest minority that leaves the rest a quorum.
fn suggest_partition(situation: Situation<'_>, leader: NodeId) -> Suggestion {
    let node_count = situation.cluster.nodes.len();
    let crashed = situation.cluster.crashed();
    // A client that gets no answer tries the next node. Taking the leader's predecessors puts that one in the majority.
    let predecessors = (1..node_count).rev().map(|distance| NodeId(((leader.index() + distance) % node_count) as u8));
    let live_predecessors = predecessors.filter(|node| !crashed.contains(*node));
    let minority_size = (node_count - situation.quorum().need).max(1);
    let minority: NodeSet = std::iter::once(leader).chain(live_predecessors).take(minority_size).collect();
    let majority = NodeSet::all(node_count).difference(minority);
    let partition = Verb::Partition { groups: vec![minority, majority] };
    Suggestion::act(words::cut(crashed), restarts(crashed).chain([partition]))
}
