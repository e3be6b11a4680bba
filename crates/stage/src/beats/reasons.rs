//! Finds the rules of a handler that a story tells.

use super::claim::Reason;
use super::{phrases, template};
use crate::english;
use crate::protocols::narration::Use;
use crate::state::names::name_value;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::pseudocode::Operand;
use consensus_engine::protocol::{Command, Value};
use consensus_engine::simulation::World;

/// Returns the rules that a handler has applied and that have a `wanted` use, in the order of the protocol's narration.
pub fn applied<'a>(
    world: &'a World,
    handler: &'a TraceEvent,
    wanted: impl Fn(Use) -> bool + 'a,
) -> impl Iterator<Item = Reason> + 'a {
    let table = if handler.rules.is_empty() { &[] } else { phrases::narration(world.scenario().protocol).reasons };
    table.iter().filter(move |told| wanted(told.used)).flat_map(move |told| {
        // Operands that the sentence omits are left empty, so that nodes which differ only in those share a beat.
        let is_named = move |index: usize| told.words.contains(&format!("{{{index}"));
        let named = move |(index, operand)| if is_named(index) { show(world, operand) } else { String::new() };
        handler.rules.iter().filter(|applied| applied.rule.name == told.rule.name).map(move |applied| Reason {
            event: handler.number,
            rule: applied.rule.name,
            operands: applied.operands.iter().enumerate().map(named).collect(),
            values: applied.operands.clone(),
        })
    })
}

/// Returns the rules of a handler that have a beat of their own, apart from [estimates](Use::Estimate).
pub fn beats(world: &World, handler: &TraceEvent) -> Vec<Reason> {
    let is_open =
        |reason: &Reason| matches!(reason.values[0], Operand::Number(position) if position > world.frontier());
    let obstacles = applied(world, handler, |used| matches!(used, Use::Obstacle(_))).filter(is_open);
    obstacles.chain(applied(world, handler, |used| matches!(used, Use::Beat(_)))).collect()
}

/// Returns the first of the [`applied`] rules with this use.
pub fn first(world: &World, handler: &TraceEvent, wanted: Use) -> Option<Reason> {
    applied(world, handler, |used| used == wanted).next()
}

/// Returns the [note](Use::Note) for the last rule of a handler that has one.
pub fn note(world: &World, handler: &TraceEvent) -> Option<String> {
    let table = phrases::narration(world.scenario().protocol).reasons;
    handler.rules.iter().rev().find_map(|applied| {
        let told = table.iter().find(|told| told.used == Use::Note && told.rule.name == applied.rule.name)?;
        let fill = |words: String, (index, operand)| words.replace(&format!("{{{index}}}"), &show(world, operand));
        Some(applied.operands.iter().enumerate().fold(told.words.to_owned(), fill))
    })
}

fn show(world: &World, operand: &Operand) -> String {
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
