//! Tests the solver for Raft *positions* (logs that a user types) against independent searches and against the engine.

mod exhaustive;
mod runs;
mod words;

use consensus_position::{Answer, Effort, Entry, Facts, Logs, Position, Server, Term};
use consensus_simulation::simulation::Random;

type Log = Vec<Term>;

/// Returns a position of which only the logs are given.
fn logs(logs: &[Log]) -> Logs {
    let server = |(node, log): (usize, &Log)| {
        let log = Some(log.iter().map(|&term| Some(Entry::of(term))).collect());
        Server { name: format!("n{node}"), log, term: None, down: false }
    };
    Logs { nodes: logs.iter().enumerate().map(server).collect(), leader: None, latest_term: None }
}

fn answer(logs: &Logs) -> Answer {
    consensus_position::answer(&Position::Raft(logs.clone()), Effort::Full)
}

fn safe(answer: &Answer) -> Option<usize> {
    let Facts::Raft { safe, .. } = answer.facts else { panic!("not Raft") };
    safe
}

/// Returns `size` random logs of up to six terms that often diverge, but satisfy Log Matching and have no decreasing
/// terms.
fn branching_logs(random: &mut Random, size: usize) -> Vec<Log> {
    let mut below = |bound: usize| random.below(bound as u64) as usize;
    let mut tree = vec![Log::new()];
    for term in 1..=6 {
        let mut log = tree[tree.len() - 1 - below(tree.len().min(5))].clone();
        for _ in 0..below(3) {
            log.push(term);
            tree.push(log.clone());
        }
    }
    (0..size).map(|_| tree[below(tree.len())].clone()).collect()
}
