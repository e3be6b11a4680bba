//! How far the visitor's command has come, as claims.

use super::client::Client;
use super::states::NodeState;
use crate::state::{run, waiting};
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::World;

/// What is true of the command. Each set has only honest nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CommandProgress {
    /// The nodes that are up and have it in their logs, while no node has applied it.
    pub logged: NodeSet,
    /// The nodes that have applied it since they last started, and the running nodes that have not.
    pub applied: NodeSet,
    pub lacking: NodeSet,
    /// The most times that one node has delivered it, and that one node has applied it.
    pub deliveries: usize,
    pub effects: usize,
    /// Whether the client has its reply.
    pub is_answered: bool,
    /// Two nodes that have applied the same commands and have different states.
    pub apart: Option<(NodeId, NodeId)>,
    /// Whether several nodes are up, and all of them have the same state.
    pub is_uniform: bool,
}

impl CommandProgress {
    pub(super) fn of(world: &World, client: &Client, states: &[Option<NodeState>]) -> CommandProgress {
        let (command, honest) = (client.command, || run::nodes(world).filter(|node| !world.lying().contains(*node)));
        let applied: NodeSet = honest().filter(|node| world.application(*node).knows(command)).collect();
        let holds = |node: &NodeId| waiting::uncommitted(world, NodeSet::of(*node)).contains(&command);
        let most = |only_applied: bool| {
            let count = |node: NodeId| {
                let recent =
                    world.application(node).delivered.iter().rev().take_while(|own| own.event >= client.invoked);
                recent.filter(|own| own.command == command && (own.applied || !only_applied)).count()
            };
            honest().map(count).max().unwrap_or(0)
        };
        let shown: Vec<&NodeState> = states.iter().flatten().collect();
        CommandProgress {
            logged: honest().filter(|_| run::is_log(world)).filter(holds).collect(),
            applied,
            lacking: run::running(world).difference(world.lying()).difference(applied),
            deliveries: most(false),
            effects: most(true),
            is_answered: client.reply.is_some(),
            apart: run::nodes(world).zip(states).find_map(|(node, state)| Some((node, state.as_ref()?.differs_from?))),
            is_uniform: shown.len() > 1 && shown.iter().all(|state| state.entries == shown[0].entries),
        }
    }

    /// Returns whether the client has its reply, and every running node has applied the command.
    pub fn is_complete(&self) -> bool {
        self.is_answered && self.lacking.is_empty()
    }
}
