//! Suggests two experiments once the user's command has completed: replaying it with a crash, and racing two commands.

use super::client::Client;
use super::progress::CommandProgress;
use super::{input, words};
use crate::headline::{Suggestion, Try};
use consensus_simulation::scenario::{Action, StateMachine, Verb};
use consensus_simulation::simulation::World;
use consensus_views::state::{cluster, requests, run};

/// Two conflicting commands, whose order determines the final state.
const RACING_COMMANDS: [&str; 2] = ["x = 1", "x = 2"];
/// How many messages after a request are searched for the first one that the contacted node sent.
const MAX_SEARCHED_MESSAGES: usize = 50;

/// Returns the experiments that apply, or none if the command is incomplete or the state machine is not a plain log.
pub(super) fn after_completion(progress: &CommandProgress, world: &World, client: &Client) -> Vec<Suggestion> {
    if !progress.is_complete() || world.clients().machine() != StateMachine::Log {
        return Vec::new();
    }
    replay_with_crash(world, client).into_iter().chain(race(world)).collect()
}

/// Suggests rewinding the run and crashing the contacted node after it has sent its first messages, but before it
/// replies.
fn replay_with_crash(world: &World, client: &Client) -> Option<Suggestion> {
    let tolerates_crash = world.voters().len() > cluster::quorum_size(world).unwrap_or(1);
    if !run::is_log(world) || client.requests > 1 || !tolerates_crash {
        return None;
    }
    let messages = &world.trace().messages;
    let since_request = messages.from(messages.partition_point(|message| message.sent < client.invoked));
    let first_sent = since_request.take(MAX_SEARCHED_MESSAGES).find(|message| message.from == client.node);
    let crash_event = first_sent.map_or(client.invoked, |message| message.sent) + 1;
    let (_, reply_event, _) = requests::invoked_in(world, client.invoked)?.answered?;
    if crash_event > reply_event {
        return None;
    }
    let action = Action::Step(Verb::Crash { node: client.node });
    Some(Suggestion::new(words::REPLAY_WITH_CRASH, Try::ActAt(crash_event, vec![action])))
}

/// Suggests sending the racing commands to two nodes at once, unless the user has just done so.
fn race(world: &World) -> Option<Suggestion> {
    let default_node = input::target(world);
    let other_node = world.running().iter().filter(|node| *node != default_node).last()?;
    let latest_commands = input::sent(world).rev().take(RACING_COMMANDS.len()).map(|(_, text)| text);
    if latest_commands.eq(RACING_COMMANDS.into_iter().rev()) {
        return None;
    }
    let targets = [other_node, default_node].into_iter().zip(RACING_COMMANDS);
    let proposals = targets.map(|(node, value)| Verb::Propose { node, value: value.to_owned() });
    Some(Suggestion::act(words::race(RACING_COMMANDS), proposals))
}
