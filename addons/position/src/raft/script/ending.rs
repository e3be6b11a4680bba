//! Scripts the final steps of a Raft run. The logs already match the user's input; these steps depose stale leaders,
//! raise current terms and crash nodes until the rest of the state matches too.

use super::simulation::Simulation;
use crate::error::ScriptError;
use crate::player::MessageFilter;
use crate::position::Term;
use consensus_simulation::scenario::Count;
use std::collections::BTreeSet;

/// The number of script steps needed to spread a term through the RequestVotes of a failed election.
const FAILED_ELECTION_STEPS: usize = 4;

/// What has happened after the last term.
pub(super) struct Ending {
    /// The nodes whose current terms have risen.
    pub raised: Vec<usize>,
    pub crashed: Vec<usize>,
}

/// Plays the final steps. Fails if they do not produce the given terms and leader.
pub(super) fn play(simulation: &mut Simulation) -> Result<Ending, ScriptError> {
    let input = simulation.input.clone();
    let target_terms = target_terms(simulation);
    let raised: Vec<usize> = simulation.rows().filter(|&node| target_terms[node] > simulation.term(node)).collect();
    let crashed: Vec<usize> = simulation.rows().filter(|&node| input.nodes[node].down).collect();

    let last_leader =
        simulation.rows().filter(|&node| simulation.leads(node)).max_by_key(|&node| simulation.term(node));
    let last_leader = last_leader.filter(|&node| simulation.term(node) == simulation.latest_term());
    let leader = input.leader.map(|leader| leader.node).or(last_leader);
    for node in simulation.rows().filter(|&node| Some(node) != leader && !input.nodes[node].down) {
        simulation.step_down(node)?;
    }
    for term in raised.iter().map(|&node| target_terms[node]).collect::<BTreeSet<_>>() {
        raise_to_term(simulation, &target_terms, term)?;
    }
    let has_leader = input.leader.is_none_or(|leader| simulation.leads(leader.node));
    if !has_leader || simulation.rows().any(|node| simulation.term(node) != target_terms[node]) {
        return Err(ScriptError::TermOrLeaderMismatch);
    }
    for &node in &crashed {
        simulation.player.crash(node)?;
    }
    simulation.player.quiesce()?;
    Ok(Ending { raised, crashed })
}

/// Returns the term in which each node ends.
fn target_terms(simulation: &Simulation) -> Vec<Term> {
    let goal = |node| simulation.given_term(node).unwrap_or(simulation.term(node));
    let mut target_terms: Vec<Term> = simulation.rows().map(goal).collect();
    if let Some(latest) = simulation.input.latest_term.filter(|latest| target_terms.iter().all(|goal| goal < latest)) {
        let unconstrained = simulation.rows().filter(|&node| simulation.given_term(node).is_none());
        // Some node must reach the latest term. Prefer a follower, and then the node that needs the fewest timeouts.
        let nearest = unconstrained.max_by_key(|&node| (!simulation.leads(node), simulation.term(node)));
        // If every current term is given, the latest term is only a bound.
        if let Some(node) = nearest {
            target_terms[node] = latest;
        }
    }
    target_terms
}

/// Raises the nodes whose target is `term` to that term. They time out separately, unless it takes fewer steps for one
/// of them to send a RequestVote to all lagging nodes.
fn raise_to_term(simulation: &mut Simulation, target_terms: &[Term], term: Term) -> Result<(), ScriptError> {
    let lagging = simulation.nodes_where(|node| simulation.term(node) < term && term <= target_terms[node]);
    let ending_in_term: Vec<usize> =
        lagging.iter().map(|node| node.index()).filter(|&node| target_terms[node] == term).collect();
    let Some(&candidate) = ending_in_term.iter().max_by_key(|&&node| simulation.term(node)) else { return Ok(()) };
    let others = lagging.iter().map(|node| node.index()).filter(|&node| node != candidate);
    let timeouts: usize = others.map(|node| usize::from(term - simulation.term(node))).sum();
    if timeouts <= FAILED_ELECTION_STEPS {
        return ending_in_term.iter().try_for_each(|&node| simulation.time_out_until(node, term));
    }
    simulation.time_out_until(candidate, term - 1)?;
    simulation.player.drop(MessageFilter::default(), Count::All)?;
    simulation.player.connect(candidate, lagging)?;
    simulation.time_out(candidate)?;
    simulation.player.deliver(MessageFilter::of("RequestVote"), Count::All)?;
    simulation.player.drop(MessageFilter::default(), Count::All)
}
