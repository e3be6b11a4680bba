//! What to try once the visitor's command is complete.

use super::client::Client;
use super::progress::CommandProgress;
use super::{input, words};
use crate::headline::{Suggestion, Try};
use crate::state::{cluster, run};
use consensus_engine::scenario::{Action, StateMachine, Verb};
use consensus_engine::simulation::World;

/// The two commands of a race. Their order decides the state.
const RACE: [&str; 2] = ["x = 1", "x = 2"];
/// The number of messages after a request among which its node's next one is searched.
const NEXT_MESSAGES: usize = 50;

/// Returns the experiments that follow a complete command: the same one with a crash, and a race of two.
pub(super) fn after(progress: &CommandProgress, world: &World, client: &Client) -> Vec<Suggestion> {
    if !progress.is_complete() || world.clients().machine() != StateMachine::Log {
        return Vec::new();
    }
    crash(world, client).into_iter().chain(race(world)).collect()
}

/// Returns the suggestion to go back, and to crash the client's node as soon as that has sent its next messages.
fn crash(world: &World, client: &Client) -> Option<Suggestion> {
    let is_spare = run::taking_part(world).len() > cluster::needed(world).unwrap_or(1);
    if !run::is_log(world) || client.requests > 1 || !is_spare {
        return None;
    }
    let messages = &world.trace().messages;
    let later = messages.from(messages.partition_point(|message| message.sent < client.invoked));
    let first = later.take(NEXT_MESSAGES).find(|message| message.from == client.node);
    let event = first.map_or(client.invoked, |message| message.sent) + 1;
    let (_, answered, _) = crate::state::requests::invoked_in(world, client.invoked)?.answered?;
    let action = Action::Step(Verb::Crash { node: client.node });
    (event <= answered).then(|| Suggestion::new(words::REPLAY_WITH_CRASH, Try::ActAt(event, vec![action])))
}

/// Returns the suggestion to send two commands to two nodes at once, unless the last command was part of that.
fn race(world: &World) -> Option<Suggestion> {
    let near = input::target(world);
    let far = run::running(world).iter().filter(|node| *node != near).last()?;
    let verbs = [far, near].into_iter().zip(RACE).map(|(node, value)| Verb::Propose { node, value: value.to_owned() });
    let has_raced = input::sent(world).rev().take(2).map(|(_, text)| text).eq(RACE.into_iter().rev());
    (!has_raced).then(|| Suggestion::act(words::race(RACE), verbs))
}
