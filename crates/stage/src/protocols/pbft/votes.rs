//! The votes that each replica has on its next command, or for its next view.

use crate::colour::Names;
use crate::english::{NO_OP, nodes};
use crate::protocols::facts::face_of;
use crate::protocols::work::{OpenWork, Tally, Work};
use crate::state::run;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Protocol};
use consensus_engine::protocols::pbft::{Config, Pbft, Phase};
use consensus_engine::simulation::World;
use std::rc::Rc;

const TITLE: &str = "Votes";
const KEY: &str =
    "A replica executes its next accepted command once it holds a quorum of PREPARE for it, then of COMMIT.";
const KEY_WITHOUT_COMMIT: &str =
    "In this variant, a replica executes its next accepted command once it holds a quorum of PREPARE for it.";
const STAGE_KEY: &str = "Each box stands for a replica, and fills when its vote arrives. A command needs a quorum of PREPARE (P), then of COMMIT (C).";
const STAGE_KEY_WITHOUT_COMMIT: &str = "Each box stands for a replica, and fills when its vote arrives. In this variant, a command needs only a quorum of PREPARE (P).";

/// Returns the votes of all replicas. A `viewer` sees only its own.
pub fn of(world: &World, viewer: Option<NodeId>) -> Option<OpenWork> {
    let config = Pbft::configure(&world.scenario().setup()).ok()?;
    let is_seen = |node| viewer.is_none_or(|viewer| viewer == node);
    let open = |node| Some(face_of::<Pbft>(world, node, 0)?.open()?.0);
    let first_open = run::nodes(world).filter(|node| is_seen(*node)).filter_map(open).min();
    let of_node = |node| work(world, &config, node, 0).or_else(|| executed(world, node, first_open?));
    let seen = |node| if is_seen(node) { of_node(node).unwrap_or_default() } else { Work::default() };
    let liars = if viewer.is_none() { world.lying() } else { NodeSet::default() };
    Some(OpenWork {
        title: TITLE,
        key: if config.has_commit_round() { KEY } else { KEY_WITHOUT_COMMIT },
        stage_key: if config.has_commit_round() { STAGE_KEY } else { STAGE_KEY_WITHOUT_COMMIT },
        votes: ["PREPARE", "COMMIT"],
        has_chips: false,
        nodes: run::nodes(world).map(seen).collect(),
        second_faces: liars.iter().filter_map(|liar| Some((liar, work(world, &config, liar, 1)?))).collect(),
    })
}

fn name(world: &World, command: Command) -> Rc<str> {
    if command.is_noop() { NO_OP.into() } else { Names::new(world.values()).of(command).0 }
}

/// Names the last command that a replica has executed, if it is past `number`, for which others still collect votes.
fn executed(world: &World, node: NodeId, number: u64) -> Option<Work> {
    let last = world.cluster().summary(node).map(|summary| summary.committed).filter(|last| *last >= number)?;
    let command = world.cluster().log_entry(node, last)?.command;
    Some(Work::new(Vec::new(), vec![format!("has executed {}", name(world, command))]))
}

fn work(world: &World, config: &Config, node: NodeId, face: u8) -> Option<Work> {
    let (state, need) = (face_of::<Pbft>(world, node, face)?, config.quorum());
    let counted = |have: usize| if have < need { format!("{have} of {need}") } else { "quorum".to_owned() };
    if let Some(leavers) = state.view_change() {
        let count = format!("VIEW-CHANGE: {}", counted(leavers.len()));
        let notes = vec![format!("{count}, from {}", nodes(leavers)), count];
        let tallies = vec![Tally::quorum(["VIEW-CHANGE", "V"], leavers, need)];
        return Some(Work { notes, tallies, ..Work::default() });
    }
    let (number, command) = state.open()?;
    let name = name(world, command);
    let tally = |(phase, names)| Tally::quorum(names, state.voters(number, phase, command), need);
    let commit = config.has_commit_round().then_some((Phase::Commit, ["COMMIT", "C"]));
    let tallies: Vec<Tally> = [(Phase::Prepare, ["PREPARE", "P"])].into_iter().chain(commit).map(tally).collect();
    let words = |tally: &Tally, length: usize| format!("{}: {}", tally.names[length], counted(tally.have));
    let both = |length| Vec::from_iter(tallies.iter().map(|tally| words(tally, length))).join(", ");
    let held = |tally: &Tally| match tally.have {
        have if have < need => format!("{have} of {need} {}", tally.names[0]),
        _ => format!("a quorum of {}", tally.names[0]),
    };
    let held = Vec::from_iter(tallies.iter().map(held)).join(" and ");
    let against = Some(state.dissenters()).filter(|nodes| !nodes.is_empty());
    let against =
        against.map(|others| format!("; another command has the votes of {}", nodes(others))).unwrap_or_default();
    let notes = vec![format!("{name} has {held}{against}"), both(0), both(1)];
    Some(Work { chips: Vec::new(), notes, tallies, subject: Some(name.to_string()) })
}
