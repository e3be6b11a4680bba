//! Determines how far the user's command has spread: which nodes have logged or applied it, and whether their states
//! agree. The `words` module turns these facts into text.

use super::client::{Client, Sender};
use super::states::NodeState;
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::scenario::StateMachine;
use consensus_simulation::simulation::{ClientOperation, Delivery, World};
use consensus_views::assignment::Assignment;
use consensus_views::colour;
use consensus_views::state::{requests, run, waiting};

/// The progress of a command at one moment. The node sets exclude Byzantine nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandProgress {
    /// The nodes that have the command in their logs. Empty once any node has applied it.
    pub(crate) logged: NodeSet,
    /// Whether the command was in a log, and has since disappeared from all of them.
    pub(crate) is_removed: bool,
    /// The nodes that have applied the command since they last started.
    pub applied: NodeSet,
    /// The running nodes that have not applied the command.
    pub lacking: NodeSet,
    /// The maximum number of times that any one node has delivered the command, including skipped duplicates.
    pub(crate) deliveries: usize,
    /// The maximum number of times that any one node has applied the command.
    pub(crate) effects: usize,
    /// Whether the client has its reply.
    pub is_answered: bool,
    /// Two nodes that have applied the same commands and have different states.
    pub(crate) apart: Option<(NodeId, NodeId)>,
    /// Whether several nodes are up, and all of them have the same state.
    pub(crate) is_uniform: bool,
    /// The name of a later write by the visitor that has taken effect before this retried write.
    pub(crate) overtaken_by: Option<String>,
    /// Whether any node has ever applied the command.
    pub(crate) is_committed: bool,
}

impl CommandProgress {
    /// Computes the progress of `client`'s command. `states` is indexed by node.
    pub(super) fn of(
        world: &World,
        client: &Client,
        states: &[Option<NodeState>],
        was_logged: bool,
    ) -> CommandProgress {
        let command = client.command;
        let honest: NodeSet = run::nodes(world).filter(|node| !world.byzantine_nodes().contains(*node)).collect();
        let applied: NodeSet = honest.iter().filter(|node| world.application(*node).knows(command)).collect();
        let has_logged = |node: &NodeId| waiting::uncommitted(world, NodeSet::of(*node)).contains(&command);
        let logged = if run::is_log(world) { honest.iter().filter(has_logged).collect() } else { NodeSet::default() };
        let delivery_counts = honest.iter().map(|node| deliveries(world, node, client).count());
        let effect_counts =
            honest.iter().map(|node| deliveries(world, node, client).filter(|delivery| delivery.applied).count());
        let live_states: Vec<&NodeState> = states.iter().flatten().collect();
        let is_committed = waiting::is_committed(world, command);
        let overtaking =
            requests::invoked_in(world, client.invoked).and_then(|operation| overtaking_write(world, operation));
        CommandProgress {
            overtaken_by: overtaking.map(|write| colour::name(write, world.values())),
            is_committed,
            logged,
            is_removed: was_logged && logged.is_empty() && !is_committed,
            applied,
            lacking: world.running().difference(world.byzantine_nodes()).difference(applied),
            deliveries: delivery_counts.max().unwrap_or(0),
            effects: effect_counts.max().unwrap_or(0),
            is_answered: client.reply.is_some(),
            apart: run::nodes(world).zip(states).find_map(|(node, state)| Some((node, state.as_ref()?.differs_from?))),
            is_uniform: live_states.len() > 1
                && live_states.iter().all(|state| state.entries == live_states[0].entries),
        }
    }

    /// Returns whether the client has its reply, and every running node has applied the command.
    pub fn is_complete(&self) -> bool {
        self.is_answered && self.lacking.is_empty()
    }
}

/// Returns the visitor's last write that was sent after `operation` but applied before it, if `operation` is a write
/// to a log that has timed out.
pub(super) fn overtaking_write(world: &World, operation: &ClientOperation) -> Option<Command> {
    let (_, invoked) = operation.invoked;
    let later_requests = requests::sent(world).filter(|(event, _)| *event > invoked);
    let later_commands = later_requests.filter_map(|(event, _)| Some(requests::invoked_in(world, event)?.command));
    let later_writes: Vec<Command> = later_commands.filter(|command| is_write(world, *command)).collect();
    if later_writes.is_empty() || !run::is_log(world) || !is_write(world, operation.command) {
        return None;
    }
    let overtaking = run::nodes(world).find_map(|node| {
        let newest_first = world.application(node).delivered.iter().rev();
        let applied = newest_first.take_while(|delivery| delivery.event >= invoked).filter(|delivery| delivery.applied);
        let mut earlier = applied.map(|delivery| delivery.command).skip_while(|command| *command != operation.command);
        earlier.find(|command| later_writes.contains(command))
    })?;
    (Client::of(world, operation, world.now(), Sender::Visitor).timeouts > 0).then_some(overtaking)
}

fn is_write(world: &World, command: Command) -> bool {
    match world.clients().machine() {
        StateMachine::Log => Assignment::parse(&world.values().show(command.value)).is_some(),
        _ => !world.values().reads(command.value),
    }
}

/// Returns the deliveries of `client`'s command at `node`, newest first.
fn deliveries<'a>(world: &'a World, node: NodeId, client: &Client) -> impl Iterator<Item = &'a Delivery> {
    let Client { command, invoked, .. } = *client;
    let newest_first = world.application(node).delivered.iter().rev();
    let since_request = newest_first.take_while(move |delivery| delivery.event >= invoked);
    since_request.filter(move |delivery| delivery.command == command)
}
