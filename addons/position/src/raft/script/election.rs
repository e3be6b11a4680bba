//! Scripts the election of one term in a simulated Raft run. The run leads to, or continues from, a position (the logs
//! that the user entered). A partition decides which nodes take part, and is chosen to keep the script short.
//!
//! To *settle* is to deliver all messages in one script step. That also replicates the new leader's whole log, so it is
//! possible only if every participant is meant to have that log. `holders(term, n)` is the leader, together with the
//! followers that receive at least its first `n` entries in the term.

use super::replication::holders;
use super::simulation::Simulation;
use crate::error::ScriptError;
use crate::player::MessageFilter;
use crate::position::Term;
use crate::raft::history::{Leadership, last_term_and_index};
use consensus_protocols::protocol::{NodeSet, majority};
use consensus_simulation::scenario::Count;
use std::cmp::Reverse;
use std::ops::Range;

/// The script steps of an election that cannot simply settle: deliver the requests, deliver the votes, and handle the
/// leader's first AppendEntries.
const MANUAL_ELECTION_STEPS: usize = 3;

/// The script steps that make a leader step down: a crash and a restart.
const STEP_DOWN_STEPS: usize = 2;

/// The context of a term in the run, used to estimate the cost of later steps.
#[derive(Clone, Copy)]
pub(super) struct Lookahead<'a> {
    /// Whether the term comes before the position is reached.
    pub is_past: bool,
    /// The next term that has a leader.
    pub next: Option<&'a Leadership>,
}

/// The outcome of an election, for its caption.
pub(super) struct Election {
    /// The terms since the last one that any node had seen.
    pub skipped: Range<Term>,
    /// Whether the candidate still led an earlier term, and had to restart.
    pub has_restarted: bool,
    /// The other nodes that have voted for it.
    pub voters: Vec<usize>,
}

/// Elects the leader. Its first AppendEntries stay in flight if they would copy entries that the term does not copy.
pub(super) fn play(
    simulation: &mut Simulation,
    term: &Leadership,
    lookahead: Lookahead<'_>,
) -> Result<Election, ScriptError> {
    let leader = term.leader;
    let failure = || ScriptError::ElectionFailed { term: term.term };
    let skipped = simulation.latest_term() + 1..term.term;
    let has_restarted = simulation.leads(leader);
    simulation.time_out_until(leader, term.term - 1)?;

    let full_replicas = full_replicas(simulation, term);
    let electorate = electorate(simulation, term, lookahead, full_replicas).ok_or_else(failure)?;
    simulation.player.connect(leader, electorate)?;
    simulation.time_out(leader)?;
    if electorate.is_subset(full_replicas) {
        simulation.player.settle()?;
    } else {
        simulation.player.deliver(MessageFilter::of("RequestVote"), Count::All)?;
        simulation.player.deliver(MessageFilter::of("RequestVoteResponse"), Count::All)?;
    }
    if !simulation.leads(leader) || simulation.term(leader) != term.term {
        return Err(failure());
    }
    let voters = simulation.rows().filter(|&node| node != leader && simulation.has_voted(node, leader)).collect();
    Ok(Election { skipped, has_restarted, voters })
}

/// Returns the nodes that have the whole log with which the leader is elected, or that get it in this term.
fn full_replicas(simulation: &Simulation, term: &Leadership) -> NodeSet {
    let log = simulation.log(term.leader);
    holders(term, log.len()).union(simulation.nodes_where(|node| simulation.log(node).starts_with(&log)))
}

/// Chooses the nodes that receive the RequestVote: the largest group among those that minimise the script's steps.
/// Before the position, any majority may vote. After it, the group must include `term.voters`.
fn electorate(
    simulation: &Simulation,
    term: &Leadership,
    lookahead: Lookahead<'_>,
    full_replicas: NodeSet,
) -> Option<NodeSet> {
    let logs = simulation.logs();
    let willing =
        simulation.nodes_where(|node| last_term_and_index(&logs[node]) <= last_term_and_index(&logs[term.leader]));
    // The leader and every follower that receives entries must take part.
    let mut required = holders(term, 0);
    let mut available = simulation.nodes_where(|node| simulation.is_up(node));
    if lookahead.is_past {
        let ending_earlier =
            simulation.nodes_where(|node| simulation.given_term(node).is_some_and(|final_term| final_term < term.term));
        available = available.difference(ending_earlier);
    } else {
        required = required.union(simulation.nodes_where(|node| term.voters.contains(&node)));
    }
    let optional = available.difference(required);

    let connected = simulation.player.neighbors(term.leader);
    let first_receivers = holders(term, logs[term.leader].len() + 1);
    let absence_costs: Vec<usize> =
        simulation.rows().map(|node| cost_of_absence(simulation, term, lookahead, node)).collect();
    let steps = |group: NodeSet| {
        let partition_steps = usize::from(group != connected);
        let election_steps = if !group.is_subset(full_replicas) {
            MANUAL_ELECTION_STEPS
        } else if term.appended > 0 && group != first_receivers {
            // Settle, and change the partition before the first new entry.
            2
        } else {
            // Only settle.
            1
        };
        let later_steps: usize = optional.difference(group).iter().map(|node| absence_costs[node.index()]).sum();
        partition_steps + election_steps + later_steps
    };
    let groups =
        (0..1 << logs.len()).map(NodeSet).filter(|extra| extra.is_subset(optional)).map(|extra| extra.union(required));
    let wins = |group: &NodeSet| group.intersection(willing).len() >= majority(logs.len());
    groups.filter(wins).min_by_key(|&group| (steps(group), Reverse(group.len())))
}

/// Returns the extra script steps needed later if `node` misses this election: timeouts to catch up with the term, and
/// a restart if it is a stale leader.
fn cost_of_absence(simulation: &Simulation, term: &Leadership, lookahead: Lookahead<'_>, node: usize) -> usize {
    let timeouts = usize::from(term.term.saturating_sub(simulation.term(node)));
    let restart = if simulation.leads(node) { STEP_DOWN_STEPS } else { 0 };
    if lookahead.next.is_some_and(|next| next.leader == node) {
        return timeouts + restart;
    }

    let final_term = simulation.given_term(node);
    let can_join_next_term = lookahead.next.is_some_and(|next| final_term.is_none_or(|last| last >= next.term));
    if !lookahead.is_past || can_join_next_term {
        return 0;
    }

    // The node must reach its state in the position on its own.
    match final_term {
        Some(_) => timeouts + restart,
        None if simulation.input.nodes[node].down => 0,
        None => restart,
    }
}
