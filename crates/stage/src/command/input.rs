//! From the text that a visitor types to a proposal.

use crate::assignment::Assignment;
use crate::english::joined;
pub(crate) use crate::state::requests::sent;
use crate::state::run;
use consensus_engine::protocol::{Command, NodeId, Problem};
use consensus_engine::scenario::{StateMachine, Verb};
use consensus_engine::simulation::World;

/// The most characters of a command.
pub const LONGEST: usize = 24;

/// Returns whether the visitor has sent a command with this text.
pub fn is_visitors(world: &World, command: Command) -> bool {
    sent(world).any(|(_, text)| text == crate::colour::name(command, world.values()))
}

/// Returns the node that a client asks first: the newest leader, the sequencer, or else the first running node.
pub(crate) fn target(world: &World) -> NodeId {
    let running = run::running(world);
    let leader = running.iter().filter_map(|node| Some((world.leadership(node)?.epoch, node))).max();
    let needed = world.needed_node().filter(|node| running.contains(*node));
    leader.map(|(_, node)| node).or(needed).or(running.iter().next()).unwrap_or(NodeId(0))
}

/// Returns the command that an empty field sends. It differs from the earlier examples, where the protocol allows that.
pub fn example(world: &World) -> String {
    let (count, values) = (sent(world).count(), world.scenario().protocol.values);
    if !values.is_empty() {
        return values[count % values.len()].to_owned();
    }
    match (run::problem(world), world.clients().machine(), count) {
        (Problem::Consensus, ..) => {
            ["green", "yellow", "orange"].get(count).map_or_else(|| format!("v{count}"), |name| (*name).to_owned())
        }
        (_, StateMachine::Register, _) => format!("write {}", count + 5),
        (_, StateMachine::Kv, _) | (.., 0) => format!("x = {}", count + 5),
        _ => format!("x + {count}"),
    }
}

/// Returns the proposal of a typed command, to `node` or else to the usual node. An error is one sentence.
pub fn proposal(world: &World, typed: &str, node: Option<NodeId>) -> Result<Verb, String> {
    let words: Vec<&str> = typed.split_whitespace().collect();
    let text = if words.is_empty() { example(world) } else { words.join(" ") };
    if text.chars().count() > LONGEST || text.contains(char::is_control) {
        return Err(format!("A command has up to {LONGEST} printable characters."));
    }
    let protocol = world.scenario().protocol;
    if !protocol.takes(&text) {
        let values: Vec<String> = protocol.values.iter().map(|value| (*value).to_owned()).collect();
        return Err(format!("This protocol takes only the values {}.", joined(&values)));
    }
    // The engine runs these two machines itself, and the clients' answers are checked against them.
    let value = match (world.clients().machine(), Assignment::parse(&text)) {
        (StateMachine::Log, _) | (_, None) => text.clone(),
        (StateMachine::Kv, Some(Assignment { name, operator: '=', operand })) => format!("put {name} {operand}"),
        (_, Some(Assignment { operator: '=', operand, .. })) => format!("write {operand}"),
        (_, Some(_)) => {
            return Err("The store of this run does no arithmetic, so send a command such as x = 5.".to_owned());
        }
    };
    Ok(Verb::Propose { node: node.unwrap_or_else(|| target(world)), value })
}
