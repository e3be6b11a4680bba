//! The state of each node: the commands that it has delivered, applied in that order.
//!
//! A register and a key–value store are the engine's. In a plain log, each single proposal is an assignment or replaces a
//! text, and the numbered commands of the workload leave the state as it is.

use super::input;
use crate::assignment::Assignment;
use crate::state::names::name_commands;
use crate::state::origin::is_script;
use crate::state::run;
use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::scenario::{StateMachine, Verb};
use consensus_engine::session::Session;
use consensus_engine::simulation::{Delivery, FIRST_ONE_SHOT, World};

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeState {
    /// Its parts, such as "x: 5". The variable of the latest command comes first.
    pub entries: Vec<String>,
    /// Whether the node has applied the visitor's last command.
    pub is_updated: bool,
    /// A node that has applied the same commands and has another state.
    pub differs_from: Option<NodeId>,
}

/// The single proposals that each node has applied. A long run is read only once.
#[derive(Default)]
pub(super) struct AppliedCommands {
    /// The branch, and the number of its interventions.
    origin: (usize, usize),
    nodes: Vec<Applied>,
}

#[derive(Clone, Default)]
struct Applied {
    /// The number of deliveries that were read, and the last of them.
    read: usize,
    last: Option<Delivery>,
    commands: Vec<Command>,
}

impl Applied {
    fn follow(&mut self, world: &World, node: NodeId) {
        let delivered = &world.application(node).delivered;
        if self.read.checked_sub(1).and_then(|last| delivered.get(last)) != self.last.as_ref() {
            *self = Applied::default();
        }
        let applied = delivered.from(self.read).filter(|delivery| delivery.applied).map(|delivery| delivery.command);
        self.commands.extend(applied.filter(|own| own.client.0 >= FIRST_ONE_SHOT && own.value.membership().is_none()));
        (self.read, self.last) = (delivered.len(), delivered.last().copied());
    }

    fn has_same_commands(&self, other: &Applied) -> bool {
        self.commands.len() == other.commands.len() && self.commands.iter().all(|own| other.commands.contains(own))
    }
}

impl AppliedCommands {
    /// Returns the state of each honest node that is up, or nothing if the run has no state to show. `own` is the visitor's
    /// last command.
    pub fn states(&mut self, session: &Session, own: Option<Command>) -> Vec<Option<NodeState>> {
        let world = session.world();
        let (names, machine) = (variables(world), world.clients().machine());
        let has_state =
            machine != StateMachine::Log || input::sent(world).next().is_some() && super::is_followed(world);
        if names.is_empty() && (!has_state || is_script(world.scenario().protocol)) {
            return Vec::new();
        }
        let origin = (session.branch(), session.interventions().len());
        if std::mem::replace(&mut self.origin, origin) != origin {
            self.nodes.clear();
        }
        self.nodes.resize(world.scenario().nodes.into(), Applied::default());
        let mut all: Vec<Vec<String>> = Vec::new();
        for (node, applied) in run::nodes(world).zip(&mut self.nodes) {
            applied.follow(world, node);
            all.push(if machine == StateMachine::Log {
                evaluate(world, &names, &applied.commands)
            } else {
                stored(world, node)
            });
        }
        let shown = world.up().difference(world.lying());
        // The workload writes to the engine's machines, too.
        let is_comparable =
            machine == StateMachine::Log || world.scenario().clients.is_none_or(|clients| clients.count == 0);
        let state = |node: NodeId| {
            let differs = |other: &NodeId| {
                all[other.index()] != all[node.index()]
                    && self.nodes[node.index()].has_same_commands(&self.nodes[other.index()])
            };
            NodeState {
                entries: all[node.index()].clone(),
                is_updated: own.is_some_and(|command| world.application(node).knows(command)),
                differs_from: shown.iter().filter(|_| is_comparable).find(differs),
            }
        };
        run::nodes(world).map(|node| shown.contains(node).then(|| state(node))).collect()
    }
}

/// Returns the variables that the visitor and the script name, the latest first.
fn variables(world: &World) -> Vec<&str> {
    let scripted = world.scenario().script.iter().filter_map(|step| match &step.verb {
        Verb::Propose { value, .. } | Verb::ProposeOnce { value, .. } => Some(value.as_str()),
        _ => None,
    });
    let mut names = Vec::new();
    for assignment in scripted.chain(input::sent(world).map(|(_, text)| text)).rev().filter_map(Assignment::parse) {
        names.extend((!names.contains(&assignment.name)).then_some(assignment.name));
    }
    names
}

/// Applies commands to variables that start at 0.
fn evaluate(world: &World, names: &[&str], commands: &[Command]) -> Vec<String> {
    let (mut numbers, mut last_text) = (vec![0; names.len()], None);
    for command in commands {
        let text = world.values().show(command.value);
        match Assignment::parse(&text).and_then(|own| Some((names.iter().position(|name| *name == own.name)?, own))) {
            Some((place, assignment)) => numbers[place] = assignment.apply(numbers[place]),
            None => last_text = Some(format!("“{text}”")),
        }
    }
    let mut entries: Vec<String> =
        names.iter().zip(numbers).map(|(name, number)| format!("{name}: {number}")).collect();
    let is_text_latest = input::sent(world).next_back().is_some_and(|(_, text)| Assignment::parse(text).is_none());
    if let Some(text) = last_text {
        entries.insert(if is_text_latest { 0 } else { entries.len() }, text);
    }
    entries
}

/// Returns the contents of a node's register or key–value store.
fn stored(world: &World, node: NodeId) -> Vec<String> {
    let state = name_commands(&world.application(node).state(world.values()), world);
    match world.clients().machine() {
        _ if state.is_empty() => Vec::new(),
        StateMachine::Kv => state.split(' ').map(|pair| pair.replacen('=', ": ", 1)).collect(),
        _ => vec![state],
    }
}
