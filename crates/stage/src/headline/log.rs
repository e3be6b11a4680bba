//! The summary of a replicated log that has a quorum.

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
use consensus_engine::simulation::{EventKind, LeadershipInterval, World};

/// The lesson on what happens in a network that is cut: the last thing that the page suggests to try.
const TWO_LEADERS: &str = "two-leaders";

pub(super) fn summary(situation: Situation<'_>, logs: &Logs) -> Summary {
    let Situation { world, cluster } = situation;
    let faults = Faults::of(world);
    let leaders = cluster.leaders();
    let leading = leaders.iter().map(|leader| leader.id).collect();
    let has_quorum = |leader: &&Node| reached(situation, leader.id) >= situation.quorum().need;
    let (able, unable): (Vec<&Node>, Vec<&Node>) = leaders.iter().copied().partition(has_quorum);
    let repair = Suggestion::heal(world).or(Suggestion::resume(world));
    let summary = match (&able[..], &unable[..]) {
        // The diagnosis expects a recovering node to complete the quorum.
        _ if run::taking_part(situation.world).len() < situation.quorum().need && !situation.absences().is_empty() => {
            Summary::titled_all(situation.absences())
        }
        ([], []) => leaderless(situation, &faults).suggesting(repair),
        ([], [loser, ..]) => Summary::titled(LogClaim::CannotCommit(loser.id))
            .saying([reaches(situation, loser.id)])
            .saying(recovering(situation))
            .suggesting(repair),
        ([winner], [loser, ..]) => Summary::titled(LogClaim::SeveralLead(leading))
            .and(LogClaim::OnlyQuorum(winner.id))
            .saying([reaches(situation, loser.id)])
            .saying(recovering(situation))
            .saying(earlier_epoch(logs, winner.id))
            .suggesting(repair),
        ([winner, ..], ..) if cluster.divided() => {
            let others = NodeSet::all(cluster.nodes.len()).difference(cluster.side(winner.id).nodes);
            Summary::titled(LogClaim::LeadsWithout { leader: winner.id, others })
                .saying([earlier_epoch(logs, winner.id).unwrap_or(reaches(situation, winner.id))])
                .suggesting(repair)
        }
        ([winner, ..], ..) => {
            led(situation, logs, &faults, winner).suggesting(repair).suggesting(next(situation, &faults, winner.id))
        }
    };
    if situation.follows_script() { Summary { suggestions: Vec::new(), ..summary } } else { summary }
}

fn reached(situation: Situation<'_>, leader: NodeId) -> usize {
    situation.reached(leader, run::taking_part(situation.world)).len()
}

fn reaches(situation: Situation<'_>, leader: NodeId) -> LogClaim {
    LogClaim::Reaches { leader, reached: reached(situation, leader), quorum: situation.quorum() }
}

/// Returns the running nodes that count for no quorum yet, if there are any.
fn recovering(situation: Situation<'_>) -> Option<NodeClaim> {
    situation.absences().into_iter().find(|claim| matches!(claim, NodeClaim::Recovering(_)))
}

fn leaderless(situation: Situation<'_>, faults: &Faults) -> Summary {
    let Situation { world, cluster } = situation;
    let quorum = situation.quorum();
    let last = last_leadership(world).map(|leadership| leadership.node);
    let question = LogClaim::NoLeader { first: last.is_none() };
    if let Some(cut) = situation.partition() {
        return Summary::titled(cut).and(question).saying([LogClaim::SideRule(quorum)]).saying(recovering(situation));
    }
    let gone = last.map(|node| match cluster.nodes[node.index()].status {
        Status::Crashed => Statement::from(NodeClaim::Crashed(NodeSet::of(node))),
        Status::Paused => NodeClaim::Paused(NodeSet::of(node)).into(),
        _ => LogClaim::NoLongerLeads(node).into(),
    });
    let late = elections::explain(situation, faults, None).into_iter().next();
    let why = late.or_else(|| stepped_down(situation).map(Statement::from));
    let rule = (protocols::view(world.scenario().protocol).election_rule)(world.scenario())
        .map(|election| LogClaim::ElectionRule(election, quorum));
    // With a bound on delays, the nodes that notice a crash are right.
    let crash_shows = last.is_some_and(|node| cluster.crashed().contains(node));
    let bound = network::model(world).filter(|claim| match claim {
        NetworkClaim::Bounded { .. } => crash_shows,
        NetworkClaim::Stabilized { .. } => faults.last().is_none(),
        _ => false,
    });
    let why = bound.map(Statement::from).or(why);
    Summary::titled_all(gone).and(question).stressing(why).saying(rule)
}

/// Returns the leadership that has ended last. A deposed leader can outlast its successor. The leadership of a paused node
/// does not end, so it counts from its start.
fn last_leadership(world: &World) -> Option<&LeadershipInterval> {
    run::recent_leaderships(world).max_by_key(|leadership| (leadership.to.unwrap_or(leadership.from), leadership.epoch))
}

/// Says why the last leader stepped down, if it heard of a newer epoch.
fn stepped_down(situation: Situation<'_>) -> Option<LogClaim> {
    let last = last_leadership(situation.world)?;
    network::last_event_at(situation.world, last.node, last.to?).filter(|kind| *kind == EventKind::Arrive)?;
    // It may have heard of the newer epoch from a node that had only heard of it, too.
    let is_ahead = |node: &&Node| node.status == Status::Asks && node.epoch > last.epoch;
    let by = situation.cluster.nodes.iter().filter(|node| node.id != last.node).find(is_ahead)?.id;
    (situation.cluster.nodes[last.node.index()].epoch > last.epoch)
        .then_some(LogClaim::SteppedDown { leader: last.node, by })
}

/// The network is not divided, and `leader` reaches a quorum.
fn led(situation: Situation<'_>, logs: &Logs, faults: &Faults, leader: &Node) -> Summary {
    let Situation { world, cluster } = situation;
    let mut explanation = elections::explain(situation, faults, Some(leader.id)).into_iter();
    let (model, late) = (network::model(world), explanation.next());
    let safe = nothing_lost(situation, leader.id).then_some(LogClaim::NothingLost);
    let Some((_, fault)) = faults.last() else {
        return match (model, late) {
            (Some(gst @ NetworkClaim::Stabilized { at, .. }), _) => Summary::titled(gst)
                .stressing(Some(LogClaim::Leads(leader.id)))
                .saying(network::since(world, at))
                .saying(safe),
            (model, Some(late)) => {
                let first = world.leaderships().len() == 1;
                Summary::titled(if first { LogClaim::Leads(leader.id) } else { LogClaim::LeadsNow(leader.id) })
                    .stressing(Some(late))
                    .saying(explanation)
                    .saying(model)
            }
            (model, None) => Summary::titled(LogClaim::Opening(situation.quorum().members))
                .stressing(Some(LogClaim::Leads(leader.id)))
                .saying([earlier_epoch(logs, leader.id).unwrap_or(LogClaim::CommitRule(situation.quorum()))])
                .saying(model),
        };
    };
    if !cluster.cuts.is_empty()
        && let Some(cut_at) = faults.last_cut()
    {
        let elections = world.leaderships().iter().rev().take_while(|leadership| leadership.from > cut_at).count();
        let restless = leader.reaches.is_some() || cluster.nodes.iter().any(|node| node.status == Status::Asks);
        if elections > 0 && restless {
            return Summary::titled(NodeClaim::SomeCuts)
                .and(LogClaim::Elections(elections))
                .saying([LogClaim::TimeoutRule]);
        }
    }
    let since = world.leadership(leader.id).map_or(0, |leadership| leadership.from);
    let others = world.leaderships().iter().filter(|led| led.node != leader.id);
    let only =
        faults.last_cut().is_some_and(|cut_at| others.map(|led| led.to).all(|to| to.is_some_and(|to| to <= cut_at)));
    let absences = situation.absences();
    let summary = match fault.kind {
        _ if fault.at <= since && world.leaderships().len() > 1 => Summary::titled(LogClaim::LeadsNow(leader.id)),
        _ if fault.at <= since => Summary::titled(LogClaim::Leads(leader.id)),
        EventKind::Crash => Summary::titled(NodeClaim::Crashed(cluster.crashed())).and(LogClaim::StillLeads(leader.id)),
        // In a divided network there may have been two leaders.
        EventKind::Heal if !only => Summary::titled(LogClaim::LeadsNow(leader.id)),
        _ => Summary::titled(LogClaim::StillLeads(leader.id)),
    };
    let unlogged = if faults.last_cut().is_some() { unlogged(world) } else { None };
    if let Some(earlier) = earlier_epoch(logs, leader.id) {
        return summary.stressing(unlogged).saying([earlier]);
    }
    let replaces =
        logs.lists.iter().flat_map(|list| list.cells.iter().flatten()).any(|cell| cell.look == Look::Replaced);
    let news = outdated(situation, leader).or(unlogged).or_else(|| elections::challenger(situation, leader.epoch));
    let news = news.or(replaces.then_some(LogClaim::Overwrites)).map(Statement::from).or(late);
    let summary = if world.frontier() > 0 { summary.stressing(safe) } else { summary };
    match (news, situation.cut()) {
        (Some(news), _) => summary.saying([news]),
        (None, Some(cut)) => summary.saying([cut]).saying([reaches(situation, leader.id)]),
        (None, None) if absences.is_empty() => summary.saying([LogClaim::CommitRule(situation.quorum())]),
        (None, None) => {
            let untold: Vec<Statement> =
                absences.into_iter().map(Statement::from).filter(|claim| !summary.title.contains(claim)).collect();
            let spare = run::taking_part(situation.world).len() - situation.quorum().need;
            summary.saying(untold).saying([NodeClaim::Spare(spare)])
        }
    }
}

/// Returns whether the leader has every committed command.
fn nothing_lost(situation: Situation<'_>, leader: NodeId) -> bool {
    let world = situation.world;
    let has_all = world.cluster().summary(leader).is_some_and(|summary| summary.last >= world.frontier());
    let newest = run::recent_leaderships(world).map(|leadership| leadership.epoch).max();
    let is_newest = world.leadership(leader).map(|leadership| leadership.epoch) == newest;
    has_all && is_newest && situation.correct() && !world.ledger().is_broken(Assumption::StableStorage)
}

/// Returns a node that still leads an older epoch.
fn outdated(situation: Situation<'_>, leader: &Node) -> Option<LogClaim> {
    let leads = |node: &&Node| situation.world.leadership(node.id).is_some() && node.epoch < leader.epoch;
    let old = situation.cluster.nodes.iter().find(leads)?;
    Some(LogClaim::Outdated { leader: old.id, epoch: old.epoch, newer: leader.epoch })
}

/// Says why the next command is not committed, however many nodes have it: see [`Quorum::suffices`].
///
/// [`Quorum::suffices`]: consensus_engine::protocol::Quorum::suffices
fn earlier_epoch(logs: &Logs, leader: NodeId) -> Option<LogClaim> {
    let next = logs.holders.iter().find(|own| own.leader == leader && !own.suffices)?;
    let cell = logs.lists[leader.index()].cells.iter().flatten().find(|cell| cell.position == next.position)?;
    (!cell.text.is_empty()).then(|| LogClaim::EarlierEpoch { command: cell.text.to_string(), leader })
}

/// Returns the commands that clients wait for and that no node has: after a cut, those that had to go.
fn unlogged(world: &World) -> Option<LogClaim> {
    let all = NodeSet::all(world.scenario().nodes.into());
    let logged = waiting::uncommitted(world, all);
    // A command that has only just been sent, or that only reads, has lost nothing.
    let old = run::pending_operations(world).filter(|operation| operation.invoked.0 < world.stable_since());
    let writes = old.map(|operation| operation.command).filter(|command| !world.values().reads(command.value));
    let is_settled = |command| is_chosen(world, command) || waiting::is_committed(world, command);
    let gone = writes.filter(|command| !logged.contains(command) && !is_settled(*command));
    let mut commands: Vec<String> = gone.map(|command| colour::name(command, world.values())).collect();
    commands.reverse();
    // After restarts, a command can be committed without any node knowing that.
    let known = all.iter().any(|node| world.application(node).position == world.frontier());
    (known && !commands.is_empty())
        .then(|| LogClaim::Unlogged { commands, retried: world.scenario().clients.is_some() })
}

/// Returns the next steps of the tour: crash the leader, cut the network, restart, and go on elsewhere.
fn next(situation: Situation<'_>, faults: &Faults, leader: NodeId) -> Vec<Suggestion> {
    let Situation { world, cluster } = situation;
    let (n, crashed) = (cluster.nodes.len(), cluster.crashed());
    match (faults.last_crash(), faults.last_cut()) {
        (None, _) if n > 1 => {
            let label = interventions::crash_the(world.scenario().protocol.leader_word());
            vec![Suggestion::act(label, [Verb::Crash { node: leader }])]
        }
        // The cut leaves one side with a bare quorum, so each node must take part by then.
        (Some(_), None) if crashed.iter().any(|node| world.cluster().would_recover(node)) => {
            Vec::from_iter(Suggestion::restart(crashed))
        }
        (Some(_), None) if run::taking_part(situation.world) != world.up().intersection(world.members()) => Vec::new(),
        (Some(_), None) if n >= 3 => {
            // The leader and as many others as still make no majority. Clients that get no answer ask the next node, which is
            // on the other side.
            let before = (1..n).rev().map(|distance| NodeId(((leader.index() + distance) % n) as u8));
            let others = before.filter(|node| !crashed.contains(*node));
            let small: NodeSet =
                std::iter::once(leader).chain(others).take((n - situation.quorum().need).max(1)).collect();
            let large = NodeSet::all(n).difference(small);
            let cut = Verb::Partition { groups: vec![small, large] };
            vec![Suggestion::act(words::cut(crashed), restarts(crashed).chain([cut]))]
        }
        _ if !crashed.is_empty() => Vec::from_iter(Suggestion::restart(crashed)),
        (None, _) => Vec::new(),
        (Some(_), _) => {
            let lesson = world.scenario().clients.map(|_| Suggestion::new(words::LESSON, Try::Lesson(TWO_LEADERS)));
            std::iter::once(Suggestion::new(words::MORE, Try::Scenarios)).chain(lesson).collect()
        }
    }
}
