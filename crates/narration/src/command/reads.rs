//! Answers the visitor's reads, and finds the acknowledged write that a stale answer misses.
//!
//! The engine executes the reads of a register or a key–value store. In a plain log, `get x` is a command like any
//! other, and its answer is the value of `x` after the commands before it.

use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::properties::{Action, Reply};
use consensus_simulation::scenario::StateMachine;
use consensus_simulation::simulation::{ClientOperation, FIRST_ONE_SHOT, World};
use consensus_views::assignment::{Assignment, is_variable};
use consensus_views::colour;
use consensus_views::state::names::name_commands;
use consensus_views::state::requests;

/// The number of recent operations that are searched for a missed write.
const MAX_SEARCHED_OPERATIONS: usize = 1000;
/// The variable that stands for the one value of a register.
const REGISTER: &str = "x";
const EMPTY: &str = "empty";

/// The value of a variable, as one node has reported it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    pub(crate) node: NodeId,
    pub(crate) variable: String,
    pub value: String,
    /// The newest write that was acknowledged before the read, and that the value does not reflect.
    pub missed: Option<String>,
}

/// Returns the variable of a command such as `get x`.
pub(super) fn variable_in(text: &str) -> Option<&str> {
    text.strip_prefix("get ").filter(|name| is_variable(name))
}

/// Returns the variable that a command reads, or `None` if it is no read.
fn variable_read_by(world: &World, command: Command) -> Option<String> {
    let text = world.values().show(command.value);
    match world.clients().machine() {
        StateMachine::Log => variable_in(&text).map(str::to_owned),
        _ => world.values().reads(command.value).then(|| variable_in(&text).unwrap_or(REGISTER).to_owned()),
    }
}

/// Returns the variable that an answered operation has changed, if any.
fn variable_written_by(world: &World, operation: &ClientOperation) -> Option<String> {
    let value = operation.command.value;
    let machine = world.clients().machine();
    if machine == StateMachine::Log {
        return Some(Assignment::parse(&world.values().show(value))?.name.to_owned());
    }
    let executed = world.values().operation(value, machine);
    let (.., reply) = operation.answered?;
    let is_write = matches!(executed.action, Action::Write(_)) || reply == Reply::Swapped(true);
    is_write.then(|| executed.key.map_or_else(|| REGISTER.to_owned(), |key| world.values().show(key)))
}

impl Reading {
    /// Returns the answer to a read. `world` must be the one just after the reply.
    pub(super) fn of_reply(world: &World, read: &ClientOperation) -> Option<Reading> {
        let variable = variable_read_by(world, read.command)?;
        let (_, reply_event, reply) = read.answered?;
        let node = world.trace().events.get(reply_event as usize)?.node;
        // One event can apply the read together with later commands.
        let delivered = world.application(node).delivered.iter().rev().filter(|delivery| delivery.applied);
        let mut later = Vec::from_iter(delivered.take(MAX_SEARCHED_OPERATIONS).map(|delivery| delivery.command));
        later.truncate(later.iter().position(|command| *command == read.command).unwrap_or(0));
        let value = match reply {
            Reply::Read(value) => {
                value.map_or_else(|| EMPTY.to_owned(), |value| colour::operand(value, world.values()))
            }
            _ => evaluate(world, node, &variable, &later),
        };
        let (_, invoked) = read.invoked;
        Some(Reading { missed: missed_write(world, node, &variable, invoked, &later), node, variable, value })
    }

    /// Returns what a node would answer from its own state, without asking any other. The variable is the one that the
    /// visitor has used last. Returns `None` if there is none, or if the node is down.
    pub fn local(world: &World, node: NodeId) -> Option<Reading> {
        if !world.up().contains(node) || world.byzantine_nodes().contains(node) {
            return None;
        }
        let variable_of = |(event, _)| {
            let operation = requests::invoked_in(world, event)?;
            let name = colour::name(operation.command, world.values());
            variable_read_by(world, operation.command).or_else(|| Some(Assignment::parse(&name)?.name.to_owned()))
        };
        let last_used = requests::sent(world).rev().find_map(variable_of);
        let state = || name_commands(&world.application(node).state(world.values()), world);
        let (variable, value) = match world.clients().machine() {
            StateMachine::Log => last_used.map(|name| (name.clone(), evaluate(world, node, &name, &[])))?,
            StateMachine::Register => (REGISTER.to_owned(), state()),
            StateMachine::Kv => {
                let name = last_used.unwrap_or_else(|| REGISTER.to_owned());
                let value =
                    state().split(' ').find_map(|pair| Some(pair.strip_prefix(&format!("{name}="))?.to_owned()));
                (name, value.unwrap_or_default())
            }
        };
        let value = if value.is_empty() { EMPTY.to_owned() } else { value };
        Some(Reading { missed: missed_write(world, node, &variable, world.events(), &[]), node, variable, value })
    }

    /// Describes a value that was read [locally](Reading::local).
    pub fn describe_local(&self) -> String {
        let Reading { variable, value, .. } = self;
        match &self.missed {
            Some(write) => format!("Its own {variable} is {value}. That is stale: “{write}” was acknowledged."),
            None => format!("Its own {variable} is {value}."),
        }
    }
}

/// Returns the value of a variable of a plain log after the commands that `node` has applied, except those `ignored`.
fn evaluate(world: &World, node: NodeId, variable: &str, ignored: &[Command]) -> String {
    let applied = world.application(node).delivered.iter().filter(|delivery| delivery.applied);
    let commands = applied.map(|delivery| delivery.command);
    let mut value = 0;
    for command in commands.filter(|command| command.client.0 >= FIRST_ONE_SHOT && !ignored.contains(command)) {
        if let Some(assignment) = Assignment::parse(&world.values().show(command.value))
            && assignment.name == variable
        {
            value = assignment.apply(value);
        }
    }
    value.to_string()
}

/// Names the newest write to `variable` that was acknowledged before the event `before`, and that `node` has not applied
/// or that is `ignored`.
fn missed_write(world: &World, node: NodeId, variable: &str, before: u32, ignored: &[Command]) -> Option<String> {
    let is_missed = |operation: &&ClientOperation| {
        operation.answered.is_some_and(|(_, event, _)| event < before)
            && (!world.application(node).knows(operation.command) || ignored.contains(&operation.command))
            && variable_written_by(world, operation).is_some_and(|written| written == variable)
    };
    let write = world.clients().history().iter().rev().take(MAX_SEARCHED_OPERATIONS).find(is_missed)?;
    Some(colour::name(write.command, world.values()))
}
