//! Validates the command that the visitor (the page's user) types, and turns it into a `Propose` step for the
//! simulation.

use super::spelling;
use consensus_protocols::protocol::known_settings::INITIAL_MEMBERS;
use consensus_protocols::protocol::{Command, MAX_NODES, NodeId, NodeSet, Problem, SettingValue};
use consensus_simulation::scenario::{Scenario, StateMachine, Verb};
use consensus_simulation::simulation::World;
use consensus_views::assignment::Assignment;
use consensus_views::english::joined;
pub(crate) use consensus_views::state::requests::sent;
use consensus_views::state::run;
use thiserror::Error;

/// The maximum length of a command, in characters.
pub const LONGEST: usize = 24;
/// The number in the first example command, as in "x = 5".
const FIRST_EXAMPLE_NUMBER: usize = 5;

/// Why a typed command cannot be sent.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum CommandError {
    /// The text is too long, or contains a control character.
    #[error("A command has up to {max_chars} printable characters.")]
    InvalidText { max_chars: usize },
    /// The protocol accepts only the `allowed` values.
    #[error("This protocol takes only the values {}.", joined(.allowed))]
    UnsupportedValue { allowed: Vec<String> },
    /// The run's register or key–value store cannot execute a command such as `x + 1`.
    #[error("The store of this run does no arithmetic, so send a command such as x = 5.")]
    UnsupportedArithmetic,
    /// The text looks like an assignment, but would leave its variable unchanged.
    #[error("Only whole numbers count, as in x = 5, x + 1, x - 1 or x * 2.")]
    MalformedAssignment,
    /// The text is a read or a write without a variable.
    #[error("Name a variable, as in get x or x = 5.")]
    MissingVariable,
    /// A membership change was sent to a protocol that has none.
    #[error("In this playground, {protocol} cannot add or remove nodes.")]
    FixedMembers { protocol: &'static str },
    /// A membership change names a node that the run does not have.
    #[error("There is no n{number}: the last node of this run is {last}.")]
    UnknownNode { number: u32, last: NodeId, is_addition: bool },
    /// The node to add is a member already.
    #[error("{node} is a member already.")]
    AlreadyMember { node: NodeId },
    /// The node to remove is not a member.
    #[error("{node} is not a member.")]
    NotMember { node: NodeId },
}

/// Returns whether the visitor has sent a command with this text.
pub fn is_visitors(world: &World, command: Command) -> bool {
    sent(world).any(|(_, text)| text == consensus_views::colour::name(command, world.values()))
}

/// Returns the node that a client asks first: the newest leader, the sequencer, or else the first running node.
pub(crate) fn target(world: &World) -> NodeId {
    target_among(world, world.running()).unwrap_or(NodeId(0))
}

/// Returns the node that a client asks first if it reaches only `nodes`, or `None` if none of them runs.
pub fn target_among(world: &World, nodes: NodeSet) -> Option<NodeId> {
    let running = world.running().intersection(nodes);
    let leader = running.iter().filter_map(|node| Some((world.leadership(node)?.epoch, node))).max();
    let sequencer = world.needed_node().filter(|node| running.contains(*node));
    leader.map(|(_, node)| node).or(sequencer).or(running.iter().next())
}

/// Returns the command to send if the input field is empty. Each example differs from the earlier ones, as far as the
/// protocol's allowed values permit.
pub fn example(world: &World) -> String {
    let sent_count = sent(world).count();
    let allowed_values = world.scenario().protocol.values;
    if !allowed_values.is_empty() {
        return allowed_values[sent_count % allowed_values.len()].to_owned();
    }
    if run::problem(world) == Problem::Consensus {
        return match ["green", "yellow", "orange"].get(sent_count) {
            Some(colour) => (*colour).to_owned(),
            None => format!("v{sent_count}"),
        };
    }

    let number = sent_count + FIRST_EXAMPLE_NUMBER;
    match world.clients().machine() {
        StateMachine::Register => format!("write {number}"),
        // Only a plain log does arithmetic. Its first example sets x, and the later ones add to it.
        StateMachine::Log if sent_count > 0 => format!("x + {sent_count}"),
        _ => format!("x = {number}"),
    }
}

/// Returns the step that sends the typed command to `node`, or by default to the node that a client asks first.
pub fn proposal(world: &World, typed: &str, node: Option<NodeId>) -> Result<Verb, CommandError> {
    let words: Vec<&str> = typed.split_whitespace().collect();
    let mut text = if words.is_empty() { example(world) } else { words.join(" ") };
    if text.chars().count() > LONGEST || text.contains(char::is_control) {
        return Err(CommandError::InvalidText { max_chars: LONGEST });
    }
    let protocol = world.scenario().protocol;
    if !protocol.takes(&text) {
        let allowed = protocol.values.iter().map(|value| (*value).to_owned()).collect();
        return Err(CommandError::UnsupportedValue { allowed });
    }
    if run::problem(world) != Problem::Consensus {
        text = spelling::standardize(&text, world.clients().machine()).ok_or(CommandError::MissingVariable)?;
        if Assignment::is_malformed(&text) {
            return Err(CommandError::MalformedAssignment);
        }
        check_membership_change(world, &text)?;
    }
    // Translate an assignment into the syntax of the engine's register or key–value store, because the engine executes
    // those commands and checks the replies.
    let value = match (world.clients().machine(), Assignment::parse(&text)) {
        (StateMachine::Register, None) if super::reads::variable_in(&text).is_some() => "read".to_owned(),
        (StateMachine::Log, _) | (_, None) => text.clone(),
        (StateMachine::Kv, Some(Assignment { name, operator: '=', operand })) => format!("put {name} {operand}"),
        (_, Some(Assignment { operator: '=', operand, .. })) => format!("write {operand}"),
        (_, Some(_)) => return Err(CommandError::UnsupportedArithmetic),
    };
    Ok(Verb::Propose { node: node.unwrap_or_else(|| target(world)), value })
}

/// Returns the label and the step that add a spare node or remove a member, if the protocol can do that.
pub fn membership_change(world: &World, node: NodeId) -> Option<(&'static str, Verb)> {
    let is_member = world.members().contains(node);
    if !run::is_log(world) || (is_member && world.members().len() == 1) {
        return None;
    }
    let (label, verb) =
        if is_member { ("Remove it from the cluster", "remove") } else { ("Add it to the cluster", "add") };
    Some((label, proposal(world, &format!("{verb} {node}"), None).ok()?))
}

/// Fails if `text` is a command such as `add n3` that would not change the members.
fn check_membership_change(world: &World, text: &str) -> Result<(), CommandError> {
    let Some((verb @ ("add" | "remove"), number)) = text.split_once(" n") else { return Ok(()) };
    let Ok(number) = number.parse::<u32>() else { return Ok(()) };
    let scenario = world.scenario();
    let is_addition = verb == "add";
    if scenario.protocol.settings.iter().all(|setting| setting.name != INITIAL_MEMBERS) {
        return Err(CommandError::FixedMembers { protocol: scenario.protocol.title });
    }
    if number >= scenario.nodes.into() {
        return Err(CommandError::UnknownNode { number, last: NodeId(scenario.nodes - 1), is_addition });
    }
    // An earlier change that is still under way may make this one useful.
    if run::pending_operations(world).any(|operation| operation.command.value.membership().is_some()) {
        return Ok(());
    }
    let node = NodeId(number as u8);
    match (is_addition, world.members().contains(node)) {
        (true, true) => Err(CommandError::AlreadyMember { node }),
        (false, false) => Err(CommandError::NotMember { node }),
        _ => Ok(()),
    }
}

/// Returns the command that adds the first node that is not a member, if the protocol can add one. The node may not
/// exist yet; see [`with_spare_node`].
pub fn addition(world: &World) -> Option<String> {
    let node = NodeId::all(MAX_NODES).find(|node| !world.members().contains(*node))?;
    let text = format!("add {node}");
    let is_fixed = matches!(check_membership_change(world, &text), Err(CommandError::FixedMembers { .. }));
    (!is_fixed && !world.scenario().setup().has_byzantine_nodes()).then_some(text)
}

/// Returns a larger scenario in which the node that `error` misses exists, but is not a member yet.
pub fn with_spare_node(scenario: &Scenario, error: &CommandError) -> Option<Scenario> {
    let CommandError::UnknownNode { number, is_addition: true, .. } = *error else { return None };
    if number as usize >= MAX_NODES {
        return None;
    }
    let members = scenario.setup().integer(INITIAL_MEMBERS).min(scenario.nodes.into());
    let mut larger =
        Scenario { nodes: number as u8 + 1, title: String::new(), watch: String::new(), ..scenario.clone() };
    consensus_views::setup::set(&mut larger, INITIAL_MEMBERS, SettingValue::Integer(members));
    Some(larger)
}
