//! Explains an event: which lines of the protocol's pseudocode the node executed, and which variables changed.
//!
//! A run does not store this. The event is executed again on a copy of the simulation, this time recording the rules
//! that the handler applies.

use super::Session;
use consensus_protocols::protocol::pseudocode::{AppliedRule, Block, Line, Operand, Rule};
use consensus_protocols::protocol::{NodeId, Value};
use consensus_simulation::simulation::{Event, EventKind, World};

/// What a node did in one event, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Explanation {
    /// The number of the event.
    pub number: u32,
    /// The event: a start, an arrival, a timer or a client's request.
    pub event: Event,
    /// The fields of the message that arrived, under the paper's names.
    pub fields: Vec<(&'static str, String)>,
    /// The rules that the handler applied, in their order. Empty if the protocol has no pseudocode.
    pub reasons: Vec<Reason>,
    /// The variables that changed, the role first.
    pub changes: Vec<VariableChange>,
}

/// A rule that a handler applied, and its location in the pseudocode.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reason {
    /// The block, which names the section of the paper.
    pub block: &'static Block,
    /// The line of pseudocode that states the rule.
    pub line: &'static Line,
    /// The rule. If it has a [variant](Rule::variant), the node departed from the line.
    pub rule: &'static Rule,
    /// The values on which the rule's decision was based.
    pub operands: Vec<Operand>,
    /// The rule's sentence with those values: "refused: the candidate's last term 2 is older than mine, 3".
    pub sentence: String,
}

/// A variable before and after an event. `None` if the node did not have the variable at that time.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct VariableChange {
    /// The variable's name in the protocol's paper.
    pub name: &'static str,
    /// The value before the event.
    pub before: Option<String>,
    /// The value after the event.
    pub after: Option<String>,
}

impl Explanation {
    /// Explains the next event of `world`, which must keep a trace. Returns `None` if the run has ended, or if no
    /// handler runs in that event.
    pub fn of_next(world: &World) -> Option<Explanation> {
        let mut after = world.clone();
        let applied = after.step_reporting()?;
        let number = world.events();
        let event = *after.trace().events.get(number as usize).filter(|event| event.runs_handler())?;
        let show = |value: Value| after.values().show(value);
        let arrived = match event.kind {
            // For an arrival, `data` is the message's ID.
            EventKind::Arrive => world.in_flight().find(|(_, message)| message.id == event.data),
            _ => None,
        };
        let pseudocode = world.scenario().protocol.pseudocode();
        let reason = |applied: AppliedRule| {
            let (block, line) = pseudocode?.line_of(applied.rule)?;
            let sentence = applied.sentence(&show);
            Some(Reason { block, line, rule: applied.rule, operands: applied.operands, sentence })
        };
        Some(Explanation {
            number,
            event,
            fields: arrived.map_or_else(Vec::new, |(slot, _)| world.cluster().message_fields(slot, &show)),
            reasons: applied.into_iter().filter_map(reason).collect(),
            changes: changes(&variables(world, event.node), &variables(&after, event.node)),
        })
    }

    /// Returns the reason that states `rule`, if the handler applied it.
    pub fn reason(&self, rule: &Rule) -> Option<&Reason> {
        self.reasons.iter().find(|reason| reason.rule == rule)
    }
}

/// The names and values of a node's variables.
type Variables = Vec<(&'static str, String)>;

fn variables(world: &World, node: NodeId) -> Variables {
    let role = world.cluster().summary(node).map(|summary| ("role", summary.role.to_owned()));
    let variables = world.cluster().variables(node, &|value| world.values().show(value));
    role.into_iter().chain(variables.into_iter().map(|variable| (variable.name, variable.value))).collect()
}

/// Returns the variables that were changed, added or removed.
fn changes(before: &Variables, after: &Variables) -> Vec<VariableChange> {
    let value = |variables: &Variables, name| {
        variables.iter().find(|(candidate, _)| *candidate == name).map(|(_, value)| value.clone())
    };
    let removed = before.iter().filter(|(name, _)| value(after, *name).is_none());
    let names = after.iter().chain(removed).map(|(name, _)| *name);
    let compared = names.map(|name| VariableChange { name, before: value(before, name), after: value(after, name) });
    compared.filter(|change| change.before != change.after).collect()
}

impl Session {
    /// Explains event `number` of the current branch. Returns `None` if there is no such event, or if no handler ran in
    /// it. The cursor does not move.
    pub fn explain(&self, number: u32) -> Option<Explanation> {
        self.head().trace().events.get(number as usize).filter(|event| event.runs_handler())?;
        Explanation::of_next(&self.at(number))
    }

    /// Returns the number of the first event after the cursor in which a node applies a rule that is `wanted`. Returns
    /// `None` if there is none within `limit` events. The cursor does not move.
    pub fn next_applying(&self, limit: u32, wanted: impl Fn(&Rule) -> bool) -> Option<u32> {
        let mut world = self.world().clone();
        for _ in 0..limit {
            if world.step_reporting()?.iter().any(|applied| wanted(applied.rule)) {
                return Some(world.events() - 1);
            }
        }
        None
    }
}
