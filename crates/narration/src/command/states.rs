//! Computes the state machine contents that the page shows for each node.
//!
//! The engine itself executes registers and key–value stores. For a plain log, this module evaluates the *one-shot*
//! commands, which the visitor (the page's user) or the scenario's script sends. An assignment such as "x = 5" updates
//! a variable, and any other command replaces a single text value. The generated workload does not affect this state.

use super::input;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::scenario::{StateMachine, Verb};
use consensus_simulation::simulation::{Delivery, FIRST_ONE_SHOT, World};
use consensus_views::assignment::Assignment;
use consensus_views::state::names::name_commands;
use consensus_views::state::origin::is_javascript;
use consensus_views::state::run;

/// The contents of one node's state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeState {
    /// One text per variable, such as "x: 5". In a plain log, the variable of the latest command comes first.
    pub entries: Vec<String>,
    /// Whether the node has applied the visitor's last command.
    pub is_updated: bool,
    /// A node that has applied the same commands but reached a different state.
    pub differs_from: Option<NodeId>,
}

/// Caches the one-shot commands that each node has applied, so that each delivery is read only once.
#[derive(Default)]
pub(super) struct AppliedCommands {
    /// The run's branch and its number of interventions. The cache is cleared when either changes.
    cache_key: (usize, usize),
    nodes: Vec<NodeCommands>,
}

/// The one-shot commands that one node has applied, in order.
#[derive(Clone, Default)]
struct NodeCommands {
    /// The number of the node's deliveries read so far.
    read_count: usize,
    last_read: Option<Delivery>,
    commands: Vec<Command>,
}

impl NodeCommands {
    /// Reads the node's new deliveries. Starts over if the earlier ones have changed, as after a restart or a rewind.
    fn catch_up(&mut self, world: &World, node: NodeId) {
        let delivered = &world.application(node).delivered;
        let last_read = self.read_count.checked_sub(1).and_then(|index| delivered.get(index));
        if last_read != self.last_read.as_ref() {
            *self = NodeCommands::default();
        }
        let applied =
            delivered.from(self.read_count).filter(|delivery| delivery.applied).map(|delivery| delivery.command);
        self.commands.extend(
            applied.filter(|command| command.client.0 >= FIRST_ONE_SHOT && command.value.membership().is_none()),
        );
        self.read_count = delivered.len();
        self.last_read = delivered.last().copied();
    }

    fn has_same_commands(&self, other: &NodeCommands) -> bool {
        self.commands.len() == other.commands.len()
            && self.commands.iter().all(|command| other.commands.contains(command))
    }
}

impl AppliedCommands {
    /// Returns the state of each node, or `None` for a node that is down or Byzantine. The result is empty if the run
    /// has no state to show. `latest_command` is the visitor's latest command.
    pub(super) fn states(&mut self, session: &Session, latest_command: Option<Command>) -> Vec<Option<NodeState>> {
        let world = session.world();
        let names = variable_names(world);
        if names.is_empty() && !has_state_without_variables(world) {
            return Vec::new();
        }
        self.catch_up(session);

        let entries_by_node: Vec<Vec<String>> =
            run::nodes(world).map(|node| self.entries(world, node, &names)).collect();
        let mut states = vec![None; self.nodes.len()];
        for node in world.up().difference(world.byzantine_nodes()).iter() {
            let mut entries = entries_by_node[node.index()].clone();
            // The workload's commands change no variable of a plain log, but its state is not empty either.
            let applied = world.application(node).applied;
            if entries.is_empty() && applied > 0 && world.clients().machine() == StateMachine::Log {
                entries.push(format!("{applied} applied"));
            }
            states[node.index()] = Some(NodeState {
                entries,
                is_updated: latest_command.is_some_and(|command| world.application(node).knows(command)),
                differs_from: self.diverging_peer(world, node, &entries_by_node),
            });
        }
        states
    }

    /// Reads the new deliveries of all nodes.
    fn catch_up(&mut self, session: &Session) {
        let cache_key = (session.branch(), session.interventions().len());
        if self.cache_key != cache_key {
            self.cache_key = cache_key;
            self.nodes.clear();
        }

        let world = session.world();
        self.nodes.resize(world.scenario().nodes.into(), NodeCommands::default());
        for (node, applied) in run::nodes(world).zip(&mut self.nodes) {
            applied.catch_up(world, node);
        }
    }

    /// Formats the contents of a node's state machine.
    fn entries(&self, world: &World, node: NodeId, variable_names: &[&str]) -> Vec<String> {
        match world.clients().machine() {
            StateMachine::Log => evaluate(world, variable_names, &self.nodes[node.index()].commands),
            _ => engine_state(world, node),
        }
    }

    /// Finds a live, honest node that has applied the same commands as `node` but has a different state.
    fn diverging_peer(&self, world: &World, node: NodeId, entries_by_node: &[Vec<String>]) -> Option<NodeId> {
        // Workload clients also write to a register or a key–value store. With them, equal one-shot commands need not
        // lead to equal states.
        let has_workload = world.scenario().clients.is_some_and(|clients| clients.count > 0);
        if has_workload && world.clients().machine() != StateMachine::Log {
            return None;
        }

        world.up().difference(world.byzantine_nodes()).iter().find(|peer| {
            entries_by_node[peer.index()] != entries_by_node[node.index()]
                && self.nodes[node.index()].has_same_commands(&self.nodes[peer.index()])
        })
    }
}

/// Returns whether there is a state to show even if no command names a variable: a register, a key–value store, or the
/// visitor's free text. None of these is shown for a protocol written in JavaScript.
fn has_state_without_variables(world: &World) -> bool {
    if is_javascript(world.scenario().protocol) {
        return false;
    }
    let follows_visitor = input::sent(world).next().is_some() && super::is_followed(world);
    follows_visitor || world.clients().machine() != StateMachine::Log
}

/// Returns the variables that the visitor and the script name, the latest first.
fn variable_names(world: &World) -> Vec<&str> {
    let scripted = world.scenario().script.iter().filter_map(|step| match &step.verb {
        Verb::Propose { value, .. } | Verb::ProposeOnce { value, .. } => Some(value.as_str()),
        _ => None,
    });
    let mut names = Vec::new();
    for assignment in scripted.chain(input::sent(world).map(|(_, text)| text)).rev().filter_map(Assignment::parse) {
        if !names.contains(&assignment.name) {
            names.push(assignment.name);
        }
    }
    names
}

/// Applies `commands` to the variables in `names`, which start at 0, and formats the resulting state.
fn evaluate(world: &World, names: &[&str], commands: &[Command]) -> Vec<String> {
    let mut numbers = vec![0; names.len()];
    let mut last_text = None;
    for command in commands {
        let text = world.values().show(command.value);
        if let Some(assignment) = Assignment::parse(&text)
            && let Some(index) = names.iter().position(|name| *name == assignment.name)
        {
            numbers[index] = assignment.apply(numbers[index]);
        } else if super::reads::variable_in(&text).is_none() {
            last_text = Some(format!("“{text}”"));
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
fn engine_state(world: &World, node: NodeId) -> Vec<String> {
    let state = name_commands(&world.application(node).state(world.values()), world);
    match world.clients().machine() {
        _ if state.is_empty() => Vec::new(),
        StateMachine::Kv => state.split(' ').map(|pair| pair.replacen('=', ": ", 1)).collect(),
        _ => vec![state],
    }
}
