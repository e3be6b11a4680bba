//! Generates practice questions about single-decree Paxos, one kind for each role: does an acceptor accept, which
//! value does a proposer propose, and can a learner conclude that a value is chosen?
//!
//! Each question comes with a *position*: the acceptors' states in a form that the playground can draw and analyse.

mod accept;
mod chosen;
mod value;

pub(crate) use accept::ACCEPT;
pub(crate) use chosen::CHOSEN;
pub(crate) use value::VALUE;

use super::moment::Moment;
use super::positions;
use super::question::{Cell, Posed, Row, Table, indexes_where};
use super::run::{self, NODES, Run};
use consensus_position::AcceptorState;
use consensus_protocols::protocols::paxos::Paxos;
use consensus_protocols::protocols::paxos::message::PaxosMessage;
use consensus_protocols::protocols::paxos::stable::Proposal;
use consensus_simulation::simulation::Random;
use serde_json::json;

/// Simulates competing proposers until `question_at` accepts an arrival of one of `message_kinds`.
fn try_random_run(
    random: &mut Random,
    message_kinds: &'static [&'static str],
    question_at: impl FnMut(&Moment<'_, Paxos>) -> Option<Posed>,
) -> Option<Posed> {
    let session = run::session(random, "paxos", NODES, json!({"network": run::network(40)}));
    Run::new(session, message_kinds, question_at).force_leader_changes(random)
}

/// Returns a table cell with the value and ballot of `proposal`. It has no colour, because the values name colours.
fn proposal_cell(moment: &Moment<'_, Paxos>, proposal: Proposal) -> Cell {
    Cell { colour: None, ..Cell::new(0, moment.text(proposal.command)).with_epoch("ballot", proposal.ballot.0) }
}

/// Returns the state of an acceptor for a position. `promised` is `None` if the question does not show it.
fn acceptor_state(moment: &Moment<'_, Paxos>, promised: Option<u64>, accepted: Option<Proposal>) -> AcceptorState {
    positions::acceptor(promised, accepted.map(|proposal| (proposal.ballot.0, moment.text(proposal.command))))
}

/// Returns a table with one column under `heading`.
fn single_column_table(heading: &'static str, rows: Vec<Row>) -> Table {
    Table { counts: "", columns: vec![heading.to_owned()], rows }
}

/// Returns whether the receiver accepts the arriving proposal in this variant of the protocol.
fn accepts(moment: &Moment<'_, Paxos>, variant: &str) -> bool {
    moment.handle_arrival(variant).sent.iter().any(|message| matches!(message, PaxosMessage::Accepted { .. }))
}

/// Returns the answer that selects `value`. Without a value, it selects the last of the `options`, "None yet".
fn answer_for(options: &[String], value: Option<String>) -> Vec<usize> {
    match value {
        Some(value) => indexes_where(options, |option| *option == value),
        None => vec![options.len() - 1],
    }
}
