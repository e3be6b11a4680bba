//! Finds the pseudocode rules that explain what an event handler did, for use in the narration.
//!
//! Each protocol lists the rules worth mentioning, with a text template and a [`RuleUsage`] that says where the text
//! appears.

use super::claim::Reason;
use super::{phrases, template};
use consensus_protocols::protocol::pseudocode::Operand;
use consensus_protocols::protocol::{Command, Value};
use consensus_simulation::simulation::World;
use consensus_simulation::trace::TraceEvent;
use consensus_views::english;
use consensus_views::protocols::narration::RuleUsage;
use consensus_views::state::names::name_value;

/// Returns the rules that a handler has applied and that have a `wanted` use, in the order of the protocol's narration.
pub fn applied<'a>(
    world: &'a World,
    handler: &'a TraceEvent,
    wanted: impl Fn(RuleUsage) -> bool + 'a,
) -> impl Iterator<Item = Reason> + 'a {
    let table = if handler.rules.is_empty() { &[] } else { phrases::narration(world.scenario().protocol).reasons };
    table.iter().filter(move |entry| wanted(entry.used)).flat_map(move |entry| {
        // Leave the operands that the template omits empty, so that nodes that differ only in those share a sentence.
        let is_named = move |index: usize| entry.words.contains(&format!("{{{index}"));
        let operand_text =
            move |(index, operand)| if is_named(index) { format_operand(world, operand) } else { String::new() };
        handler.rules.iter().filter(|applied| applied.rule.name == entry.rule.name).map(move |applied| Reason {
            event: handler.number,
            rule: applied.rule.name,
            operands: applied.operands.iter().enumerate().map(operand_text).collect(),
            values: applied.operands.clone(),
        })
    })
}

/// Returns the handler's rules that get their own beat (narrated step), apart from [estimates](RuleUsage::Estimate).
pub fn beats(world: &World, handler: &TraceEvent) -> Vec<Reason> {
    // An obstacle explains why the log index in its first operand is not committed. Omit it if another node has
    // committed that index.
    let is_uncommitted = |reason: &Reason| matches!(reason.values[0], Operand::Number(position) if position > world.max_delivered_index());
    let obstacles = applied(world, handler, |used| matches!(used, RuleUsage::Obstacle(_))).filter(is_uncommitted);
    obstacles.chain(applied(world, handler, |used| matches!(used, RuleUsage::Beat(_)))).collect()
}

/// Returns the first of the [`applied`] rules with this use.
pub fn first(world: &World, handler: &TraceEvent, wanted: RuleUsage) -> Option<Reason> {
    applied(world, handler, |used| used == wanted).next()
}

/// Returns the [diagram annotation](RuleUsage::Note) for the last rule of `handler` that has one.
pub fn note(world: &World, handler: &TraceEvent) -> Option<String> {
    let table = phrases::narration(world.scenario().protocol).reasons;
    handler.rules.iter().rev().find_map(|applied| {
        let entry = table.iter().find(|entry| entry.used == RuleUsage::Note && entry.rule.name == applied.rule.name)?;
        let fill =
            |text: String, (index, operand)| text.replace(&format!("{{{index}}}"), &format_operand(world, operand));
        Some(applied.operands.iter().enumerate().fold(entry.words.to_owned(), fill))
    })
}

fn format_operand(world: &World, operand: &Operand) -> String {
    let text = |value: &Value| {
        if *value == Command::NOOP.value {
            template::NO_OP.to_owned()
        } else {
            english::quoted(name_value(*value, world))
        }
    };
    match operand {
        Operand::Nodes(nodes) => template::nodes(*nodes),
        Operand::Value(value) => text(value),
        Operand::Values(values) => english::joined(&values.iter().map(text).collect::<Vec<_>>()),
        _ => operand.show(&|value| name_value(value, world)),
    }
}
