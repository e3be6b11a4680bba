//! Shows the votes that each PBFT replica has collected: PREPARE and COMMIT for its next command, or VIEW-CHANGE for
//! its next view. A Byzantine replica runs as two twins, whose votes are shown separately.

use crate::colour::Names;
use crate::english::{NO_OP, nodes};
use crate::protocols::facts::twin_state;
use crate::protocols::work::{OpenWork, Tally, Work};
use crate::state::run;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Protocol};
use consensus_protocols::protocols::pbft::{Config, Pbft, Phase};
use consensus_simulation::simulation::World;
use std::rc::Rc;

const TITLE: &str = "Votes";
const FIGURE_LEGEND: &str =
    "A replica executes its next accepted command once it holds a quorum of PREPARE for it, then of COMMIT.";
const FIGURE_LEGEND_WITHOUT_COMMIT: &str =
    "In this variant, a replica executes its next accepted command once it holds a quorum of PREPARE for it.";
const PAGE_LEGEND: &str = "Each box stands for a replica, and fills when its vote arrives. A command needs a quorum of \
                           PREPARE (P), then of COMMIT (C).";
const PAGE_LEGEND_WITHOUT_COMMIT: &str = "Each box stands for a replica, and fills when its vote arrives. In this \
                                          variant, a command needs only a quorum of PREPARE (P).";

const FIRST_TWIN: u8 = 0;
const SECOND_TWIN: u8 = 1;

// Indexes into `Tally::names`.
const FULL_NAME: usize = 0;
const SHORT_NAME: usize = 1;

/// Returns the votes of all replicas, or only those of `viewer` if one is given.
pub(super) fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    let config = Pbft::configure(&world.scenario().setup()).ok()?;
    let is_visible = |node| viewer.is_none_or(|viewer| viewer == node);
    let pending_number = |node| twin_state::<Pbft>(world, node, FIRST_TWIN)?.open().map(|(number, _)| number);
    let min_pending = run::nodes(world).filter(|node| is_visible(*node)).filter_map(pending_number).min();
    let node_progress =
        |node| if is_visible(node) { replica_progress(world, &config, node, min_pending) } else { Work::default() };

    let second_twin_progress = |node| Some((node, collected_votes(world, &config, node, SECOND_TWIN)?));
    let byzantine = if viewer.is_none() { world.byzantine_nodes() } else { NodeSet::default() };
    Some(OpenWork {
        title: TITLE,
        key: if config.has_commit_round() { FIGURE_LEGEND } else { FIGURE_LEGEND_WITHOUT_COMMIT },
        stage_key: if config.has_commit_round() { PAGE_LEGEND } else { PAGE_LEGEND_WITHOUT_COMMIT },
        votes: ["PREPARE", "COMMIT"],
        has_chips: false,
        nodes: run::nodes(world).map(node_progress).collect(),
        second_twins: byzantine.iter().filter_map(second_twin_progress).collect(),
    })
}

/// Returns the votes that a replica is collecting. An idle replica shows its last executed command instead, if it has
/// executed `min_pending`, the lowest sequence number that any replica still votes on.
fn replica_progress(world: &World, config: &Config, node: NodeId, min_pending: Option<u64>) -> Work {
    if let Some(votes) = collected_votes(world, config, node, FIRST_TWIN) {
        return votes;
    }
    min_pending.and_then(|number| executed_note(world, node, number)).unwrap_or_default()
}

fn command_name(world: &World, command: Command) -> Rc<str> {
    if command.is_noop() { NO_OP.into() } else { Names::new(world.values()).of(command).0 }
}

/// Returns a note with the replica's last executed command, if it has already executed the sequence number `number`,
/// for which other replicas still collect votes.
fn executed_note(world: &World, node: NodeId, number: u64) -> Option<Work> {
    let last = world.cluster().summary(node).map(|summary| summary.committed).filter(|last| *last >= number)?;
    let command = world.cluster().log_entry(node, last)?.command;
    Some(Work::new(Vec::new(), vec![format!("has executed {}", command_name(world, command))]))
}

/// Returns the votes that a replica is collecting, or `None` if it is down or idle.
fn collected_votes(world: &World, config: &Config, node: NodeId, twin: u8) -> Option<Work> {
    let state = twin_state::<Pbft>(world, node, twin)?;
    let quorum = config.quorum();
    if let Some(voters) = state.view_change() {
        let tally = Tally::quorum(["VIEW-CHANGE", "V"], voters, quorum);
        let count = format_count(&tally, FULL_NAME);
        let notes = vec![format!("{count}, from {}", nodes(voters)), count];
        return Some(Work { notes, tallies: vec![tally], ..Work::default() });
    }
    let (number, command) = state.open()?;
    let tally = |phase, names| Tally::quorum(names, state.voters(number, phase, command), quorum);
    let mut tallies = vec![tally(Phase::Prepare, ["PREPARE", "P"])];
    if config.has_commit_round() {
        tallies.push(tally(Phase::Commit, ["COMMIT", "C"]));
    }
    let name = command_name(world, command);
    let counts = |name_index| Vec::from_iter(tallies.iter().map(|tally| format_count(tally, name_index))).join(", ");
    // The layout picks the longest wording that fits.
    let notes = vec![describe_votes(&name, &tallies, state.dissenters()), counts(FULL_NAME), counts(SHORT_NAME)];
    Some(Work { notes, tallies, subject: Some(name.to_string()), ..Work::default() })
}

/// Formats a tally as "PREPARE: 2 of 3" or "PREPARE: quorum".
fn format_count(tally: &Tally, name_index: usize) -> String {
    let Tally { names, have, need, .. } = *tally;
    let kind = names[name_index];
    if have < need { format!("{kind}: {have} of {need}") } else { format!("{kind}: quorum") }
}

/// Describes the votes for a command in full. `dissenters` have voted for a different command.
fn describe_votes(command: &str, tallies: &[Tally], dissenters: NodeSet) -> String {
    let describe = |tally: &Tally| {
        let Tally { names: [kind, _], have, need, .. } = *tally;
        if have < need { format!("{have} of {need} {kind}") } else { format!("a quorum of {kind}") }
    };
    let votes = Vec::from_iter(tallies.iter().map(describe)).join(" and ");
    let mut text = format!("{command} has {votes}");
    if !dissenters.is_empty() {
        text += &format!("; another command has the votes of {}", nodes(dissenters));
    }
    text
}
