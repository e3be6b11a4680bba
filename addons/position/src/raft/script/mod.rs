//! Turns a Raft history into a simulated run that reaches a position (the logs that the user entered). Each term gets a
//! panel: a captioned snapshot of the logs.
//!
//! The run follows Figure 2 of the Raft paper, without no-ops. Partitions decide who takes part in an election and who
//! receives an entry. Messages are delivered individually only where delivering all would replicate too much.

mod election;
mod ending;
mod replication;
mod simulation;
mod words;

use super::history::Leadership;
use crate::answer::{Panel, Run};
use crate::error::ScriptError;
use crate::position::{Logs, Term};
use election::Lookahead;
use simulation::Simulation;
use std::rc::Rc;

/// A run that has reached a position.
#[derive(Clone)]
pub struct Script {
    simulation: Simulation,
    history: Rc<[Leadership]>,
    panels: Vec<Panel>,
}

impl Script {
    /// Plays a history, and ends in the position: with its current terms, its leader and its crashed nodes.
    ///
    /// If `logs` names a leader, it must also give its term. No node may take part in a term above its final one.
    pub fn reach(logs: &Logs, history: &[Leadership]) -> Result<Script, ScriptError> {
        let single_entry_batches = replication::needs_single_entry_batches(vec![Vec::new(); logs.nodes.len()], history);
        Script::play(Simulation::new(Rc::new(logs.clone()), single_entry_batches)?, history.into())
    }

    fn play(mut simulation: Simulation, history: Rc<[Leadership]>) -> Result<Script, ScriptError> {
        let is_past = true;
        let mut panels = play_terms(&mut simulation, &history, is_past)?;
        let ending = ending::play(&mut simulation)?;
        if let Some(last) = panels.last_mut() {
            if let Some(sentence) = words::ending(&simulation.input, &ending) {
                last.caption += &format!(" {sentence}");
            }
            last.state = simulation.state();
        }
        Ok(Script { simulation, history, panels })
    }

    /// Returns the run, which opens at its end.
    pub fn run(&self) -> Run {
        let watch = words::at_position(&self.simulation.input);
        Run { scenario: self.simulation.player.scenario(words::TITLE, &watch, None), panels: self.panels.clone() }
    }

    /// Returns each node's current term at the end.
    pub fn terms(&self) -> Vec<Term> {
        self.simulation.rows().map(|node| self.simulation.term(node)).collect()
    }

    /// Returns the run that opens at the position and continues with further terms. Its panels show only these.
    ///
    /// Each term must be above every current term, unless it is the current leader's. Crashed nodes that take part
    /// restart.
    pub fn then(&self, future: &[Leadership], title: &str) -> Result<Run, ScriptError> {
        let input = &self.simulation.input;
        let mut simulation = self.simulation.clone();
        if !simulation.single_entry_batches && replication::needs_single_entry_batches(simulation.logs(), future) {
            // The batch size is fixed when a run starts, so replay the history with one entry per message.
            let single_entry_batches = true;
            let restarted = Simulation::new(input.clone(), single_entry_batches)?;
            simulation = Script::play(restarted, self.history.clone())?.simulation;
        }
        let opens_at_us = simulation.player.mark();
        let is_past = false;
        let panels = play_terms(&mut simulation, future, is_past)?;
        simulation.player.heal()?;
        let scenario = simulation.player.scenario(title, &words::after_position(input, future), Some(opens_at_us));
        Ok(Run { scenario, panels })
    }
}

/// Plays some terms, and returns their panels. `is_past` says whether they come before the position.
fn play_terms(simulation: &mut Simulation, terms: &[Leadership], is_past: bool) -> Result<Vec<Panel>, ScriptError> {
    let mut panels = Vec::new();
    for (index, term) in terms.iter().enumerate() {
        let before = simulation.logs();
        let restarted = restart_participants(simulation, term)?;

        let already_leads = simulation.leads(term.leader) && simulation.term(term.leader) == term.term;
        let lookahead = Lookahead { is_past, next: terms.get(index + 1) };
        let election = if already_leads { None } else { Some(election::play(simulation, term, lookahead)?) };
        replication::play(simulation, term)?;

        let mut planned = before.clone();
        term.apply(&mut planned);
        if simulation.logs() != planned {
            return Err(ScriptError::LogMismatch { term: term.term });
        }
        panels.push(Panel {
            title: words::title(&simulation.input, term, already_leads),
            caption: words::caption(&simulation.input, term, &restarted, election.as_ref(), &before),
            leader: Some(term.leader),
            state: simulation.state(),
        });
    }
    Ok(panels)
}

/// Restarts the crashed nodes that lead, vote or receive entries in a term, and returns them.
fn restart_participants(simulation: &mut Simulation, term: &Leadership) -> Result<Vec<usize>, ScriptError> {
    let mut restarted = Vec::new();
    for node in simulation.rows() {
        let receives_entries = term.copies.iter().any(|&(follower, _)| follower == node);
        let takes_part = node == term.leader || term.voters.contains(&node) || receives_entries;
        if takes_part && !simulation.is_up(node) {
            simulation.player.restart(node)?;
            restarted.push(node);
        }
    }
    Ok(restarted)
}
