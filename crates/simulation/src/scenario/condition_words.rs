//! Describes a [`Condition`] (a predicate on a run) in English, for example to explain a failed `expect` step.
//!
//! Throughout this file, `holds` selects between describing the condition (true) and its negation (false).

use super::clause::{Clause, Negation};
use super::condition::{Condition, List, Lists, NodeState, Quantity, Time, Which};
use crate::english;

/// The properties, statuses and causes whose names are negations. A clause that mentions one counts as negated.
const NEGATIVE_TERMS: [&str; 3] = ["Acknowledged write not lost", "not promised", "synchronisation not acknowledged"];

impl Condition {
    /// Describes the condition in a clause without a full stop: "n1 leads in epoch 4 or n2 leads in epoch 4".
    pub fn in_words(&self) -> String {
        self.affirmative_clause().text
    }

    /// Describes the condition or its negation in a phrase that can follow "the longest time", such as "without a
    /// leader".
    pub fn as_a_state(&self, holds: bool) -> String {
        match self {
            Condition::Not(part) => part.as_a_state(!holds),
            _ if self.means_no_leader(holds) => "without a leader".to_owned(),
            _ if self.means_no_leader(!holds) => "with a leader".to_owned(),
            Condition::Stalled(None) if holds => "without progress".to_owned(),
            Condition::Stalled(None) => "with progress".to_owned(),
            Condition::Network { whole } if *whole == holds => "without a divided network".to_owned(),
            Condition::Network { .. } => "with a divided network".to_owned(),
            _ => format!("in which {}", self.operand(holds)),
        }
    }

    /// Returns whether the condition (or its negation, if `holds` is false) is equivalent to "no node leads".
    pub fn means_no_leader(&self, holds: bool) -> bool {
        match self {
            Condition::Not(part) => part.means_no_leader(!holds),
            Condition::Leader { node: Which::Any, epoch: None }
            | Condition::Number { of: Quantity::Leaders, min: 1, max: u64::MAX } => !holds,
            Condition::Number { of: Quantity::Leaders, max: 0, .. } => holds,
            _ => false,
        }
    }

    fn affirmative_clause(&self) -> Clause {
        self.clause(true)
    }

    /// Builds the clause for the condition or its negation.
    fn clause(&self, holds: bool) -> Clause {
        let either = |affirmative: &'static str, negative: &'static str| if holds { affirmative } else { negative };
        match self {
            // Negation swaps "and" and "or" (De Morgan's laws).
            Condition::All(parts) => joined_clause(parts, either(" and ", " or "), holds),
            Condition::Any(parts) => joined_clause(parts, either(" or ", " and "), holds),
            Condition::Not(part) => part.clause(!holds),
            Condition::Over { from_us, .. } if self.moment().is_some() => {
                let text = format!("the run has {} {}", either("reached", "not reached"), duration(*from_us));
                Clause::new(text, Negation::Inner.unless(holds))
            }
            Condition::Over { time, condition, from_us, to_us } if holds => {
                temporal_clause(*time, condition, *from_us, *to_us)
            }
            Condition::Over { time: Time::Once, condition, from_us, to_us } => {
                temporal_clause(Time::Never, condition, *from_us, *to_us)
            }
            Condition::Lasting { condition, held, for_us, from_us, to_us } if holds => {
                lasting_clause(condition, *held, *for_us, *from_us, *to_us)
            }
            Condition::Leader { node, epoch } => {
                let epoch = epoch.map_or(String::new(), |epoch| format!(" in epoch {epoch}"));
                node.describe(holds, &format!("leads{epoch}"), &format!("does not lead{epoch}"))
            }
            Condition::Node { node, state } => node_state_clause(*node, *state, holds),
            Condition::Has { node, list, value, position } => command_clause(*node, *list, value, *position, holds),
            Condition::Lists(Lists::Equal) => {
                let text = format!("{} nodes have delivered the same commands", either("all", "not all"));
                Clause::new(text, Negation::Quantifier.unless(holds))
            }
            Condition::Lists(Lists::Differ) => {
                let text =
                    format!("{} nodes have delivered different commands at one position", either("two", "no two"));
                Clause::new(text, Negation::Subject.unless(holds))
            }
            Condition::Property { name, status } => property_clause(name.text(), status, holds),
            Condition::Network { whole } => {
                Clause::plain(format!("the network is {}", if *whole == holds { "whole" } else { "divided" }))
            }
            Condition::Stalled(cause) => stall_clause(cause.as_deref(), holds),
            Condition::Broken(None) => {
                let text = format!("{} assumption is broken", either("an", "no"));
                Clause::new(text, Negation::Subject.unless(holds))
            }
            Condition::Broken(Some(assumption)) => {
                let text = format!("the assumption “{}” {} broken", assumption.name(), either("is", "is not"));
                Clause::new(text, Negation::Inner.unless(holds))
            }
            Condition::Possible(value) => {
                Clause::plain(format!("{value} can {} be decided", either("still", "no longer")))
            }
            Condition::Number { of: quantity, min, max } if holds => quantity.describe(*min, *max),
            // "Not at most 2" is "at least 3", and "not at least 2" is "at most 1".
            Condition::Number { of: quantity, min: 0, max } if *max < u64::MAX => quantity.describe(max + 1, u64::MAX),
            Condition::Number { of: quantity, min, max: u64::MAX } if *min > 0 => quantity.describe(0, min - 1),
            Condition::Number { .. } | Condition::Over { .. } | Condition::Lasting { .. } => {
                self.affirmative_clause().preceded_by("it is false that")
            }
        }
    }

    /// Returns the [clause](Condition::clause) for use inside a longer one, in brackets if it is compound.
    fn operand(&self, holds: bool) -> Clause {
        match self {
            Condition::Not(part) => part.operand(!holds),
            _ if self.is_compound() => Clause::plain(format!("({})", self.clause(holds))),
            _ => self.clause(holds),
        }
    }

    /// Returns whether the clause contains a conjunction or a disjunction.
    fn is_compound(&self) -> bool {
        match self {
            Condition::All(parts) | Condition::Any(parts) => {
                parts.len() > 1 || parts.iter().any(Condition::is_compound)
            }
            Condition::Not(part)
            | Condition::Over { condition: part, .. }
            | Condition::Lasting { condition: part, .. } => part.is_compound(),
            _ => false,
        }
    }
}

fn joined_clause(parts: &[Condition], conjunction: &str, holds: bool) -> Clause {
    if let [only] = parts {
        return only.clause(holds);
    }
    let texts: Vec<String> = parts.iter().map(|part| part.operand(holds).text).collect();
    Clause::plain(texts.join(conjunction))
}

/// Describes a [`Condition::Node`]: "n1 is paused".
fn node_state_clause(node: Which, state: NodeState, holds: bool) -> Clause {
    let state = match state {
        NodeState::Up => "up",
        NodeState::Crashed => "crashed",
        NodeState::Paused => "paused",
    };
    match node {
        Which::Every => {
            let text = format!("{} node is {state}", if holds { "every" } else { "not every" });
            Clause::new(text, Negation::Quantifier.unless(holds))
        }
        _ => node.describe(holds, &format!("is {state}"), &format!("is not {state}")),
    }
}

/// Describes a [`Condition::Has`]: "n1 has delivered x at position 3".
fn command_clause(node: Which, list: List, value: &str, position: Option<u64>, holds: bool) -> Clause {
    let at = position.map_or(String::new(), |position| format!(" at position {position}"));
    let (what, negated_verb) = match list {
        List::Delivered => (format!("delivered {value}{at}"), "has not"),
        List::Decided => (format!("decided {value}{at}"), "has not"),
        List::Logged => (format!("{value} in its log{at}"), "does not have"),
    };
    node.describe(holds, &format!("has {what}"), &format!("{negated_verb} {what}"))
}

/// Describes a [`Condition::Property`]: "Agreement is violated".
fn property_clause(name: &str, status: &str, holds: bool) -> Clause {
    let text = match status {
        "holds" if holds => format!("{name} holds"),
        "holds" => format!("{name} does not hold"),
        _ if holds => format!("{name} is {status}"),
        _ => format!("{name} is not {status}"),
    };
    let has_negative_term = NEGATIVE_TERMS.contains(&name) || NEGATIVE_TERMS.contains(&status);
    Clause::new(text, Negation::Inner.unless(holds && !has_negative_term))
}

/// Describes a [`Condition::Stalled`], with the cause in brackets.
fn stall_clause(cause: Option<&str>, holds: bool) -> Clause {
    let predicate = if holds { "makes no progress" } else { "is not stalled" };
    let suffix = cause.map_or(String::new(), |cause| format!(" ({cause})"));
    let has_negative_term = cause.is_some_and(|cause| NEGATIVE_TERMS.contains(&cause));
    Clause::new(format!("the run {predicate}{suffix}"), Negation::Inner.unless(holds && !has_negative_term))
}

/// Describes a [`Condition::Lasting`]: "two nodes lead for at least 1.25 s".
fn lasting_clause(condition: &Condition, holds: bool, for_us: u64, from_us: u64, to_us: Option<u64>) -> Clause {
    let window = match (from_us, to_us) {
        (0, None) => String::new(),
        _ => format!(" at some point{}", window_phrase(from_us, to_us)),
    };
    let period = format!("for at least {}{window}", duration(for_us));
    if condition.means_no_leader(holds) {
        return Clause::plain(format!("there is no leader {period}"));
    }
    let clause = condition.clause(holds);
    // A trailing duration would be ambiguous after "A and B", or after "no node is paused".
    if condition.is_compound() || clause.negation == Negation::Subject {
        clause.preceded_by(&format!("{period},"))
    } else {
        clause.followed_by(&period)
    }
}

/// Describes a [`Condition::Over`]: "no node leads at any time in the first 5 s".
fn temporal_clause(time: Time, condition: &Condition, from_us: u64, to_us: Option<u64>) -> Clause {
    let window = window_phrase(from_us, to_us);
    // A leading time phrase applies to all parts of a compound clause, so no brackets are needed.
    if condition.is_compound() {
        let opening = match time {
            Time::Never => format!("there is no moment{window} at which"),
            Time::Always => format!("at all times{window},"),
            Time::Once => format!("at some point{window},"),
            Time::Finally => format!("at {},", to_us.map_or("the end".to_owned(), duration)),
        };
        return condition.affirmative_clause().preceded_by(&opening);
    }
    let clause = condition.clause(time != Time::Never);
    let when = match (time, to_us) {
        (Time::Finally, Some(to)) => return clause.followed_by(&format!("at {}", duration(to))),
        (Time::Finally, None) => "at the end",
        (Time::Once, _) if clause.is_negative() => return clause.preceded_by(&format!("at some point{window},")),
        (Time::Once, _) => "at some point",
        (Time::Never | Time::Always, _) if clause.is_negative() => "at any time",
        (Time::Never | Time::Always, _) => "at all times",
    };
    clause.followed_by(&format!("{when}{window}"))
}

/// Describes a time window, with a leading space. The result is empty if the window covers the whole run.
fn window_phrase(from_us: u64, to_us: Option<u64>) -> String {
    match (from_us, to_us) {
        (0, None) => String::new(),
        (0, Some(to)) => format!(" in the first {}", duration(to)),
        (from, None) => format!(" from {} on", duration(from)),
        (from, Some(to)) => format!(" from {} to {}", duration(from), duration(to)),
    }
}

/// Formats a duration with millisecond precision: "850 ms", "5 s", "2.125 s".
pub fn duration(us: u64) -> String {
    match (us / 1_000_000, us / 1000 % 1000) {
        (seconds, 0) => format!("{seconds} s"),
        (0, ms) => format!("{ms} ms"),
        (seconds, ms) => format!("{seconds}.{} s", format!("{ms:03}").trim_end_matches('0')),
    }
}

/// Formats a measured duration, in steps of 10 ms from one second on. It rounds down, so that an interval that is too
/// short never appears long enough.
pub fn measured(us: u64) -> String {
    duration(if us < 1_000_000 { us } else { us - us % 10_000 })
}

impl Which {
    /// Builds a clause with these nodes as its subject. The `negative` predicate is used only for a single node; for
    /// "some" and "every", the subject is negated instead.
    fn describe(self, holds: bool, affirmative: &str, negative: &str) -> Clause {
        match (self, holds) {
            (Which::One(node), _) => {
                let name = super::node_name::role(node).map_or_else(|| node.to_string(), |role| format!("the {role}"));
                let text = format!("{name} {}", if holds { affirmative } else { negative });
                Clause::new(text, Negation::Inner.unless(holds))
            }
            (Which::Any, true) => Clause::plain(format!("some node {affirmative}")),
            (Which::Any, false) => Clause::new(format!("no node {affirmative}"), Negation::Subject),
            (Which::Every, true) => Clause::plain(format!("every node that is up {affirmative}")),
            (Which::Every, false) => {
                Clause::new(format!("not every node that is up {affirmative}"), Negation::Quantifier)
            }
        }
    }
}

impl Quantity {
    /// Builds a clause that says that this quantity is within `min..=max`.
    fn describe(self, min: u64, max: u64) -> Clause {
        let spell = |number: u64| match usize::try_from(number) {
            Ok(count) if self != Quantity::Epoch => english::number(count),
            _ => number.to_string(),
        };
        // The noun agrees with the last number in the phrase.
        let (number, last_number) = match (min, max) {
            _ if min == max => (spell(min), min),
            (0, u64::MAX) if self != Quantity::Epoch => ("any number of".to_owned(), max),
            (_, u64::MAX) => (format!("at least {}", spell(min)), min),
            (0, _) => (format!("at most {}", spell(max)), max),
            _ => (format!("between {} and {}", spell(min), spell(max)), max),
        };
        let (singular, plural) = match self {
            Quantity::Epoch => return Clause::plain(format!("the highest epoch is {number}")),
            Quantity::Leaders => ("node leads", "nodes lead"),
            Quantity::NodesUp => ("node is up", "nodes are up"),
            Quantity::Delivered => ("command is delivered", "commands are delivered"),
            Quantity::MessagesInFlight => ("message is in flight", "messages are in flight"),
            Quantity::MessagesLost => ("message is lost", "messages are lost"),
            Quantity::Crashes => ("crash has happened", "crashes have happened"),
            Quantity::Operations => ("operation has begun", "operations have begun"),
            Quantity::Unanswered => ("operation is unanswered", "operations are unanswered"),
            Quantity::Events => ("event has happened", "events have happened"),
            Quantity::Interventions => ("intervention is made", "interventions are made"),
        };
        let negation = if min == 0 && max == 0 { Negation::Subject } else { Negation::None };
        Clause::new(format!("{number} {}", if last_number <= 1 { singular } else { plural }), negation)
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    #[test]
    fn conditions_are_clauses() {
        let clauses = [
            (r#"{"any": [{"leader": 1, "epoch": 4}, {"leader": "any"}]}"#, "n1 leads in epoch 4 or some node leads"),
            (r#"{"not": {"network": "whole"}}"#, "the network is divided"),
            (
                r#"{"never": {"node": 2, "is": "crashed"}, "from_ms": 5, "to_ms": 9}"#,
                "n2 is not crashed at any time from 5 ms to 9 ms",
            ),
            (
                r#"{"node": "every", "logged": "x", "position": 3}"#,
                "every node that is up has x in its log at position 3",
            ),
            (r#"{"property": "Agreement", "is": "holds"}"#, "Agreement holds"),
            (
                r#"{"all": [{"epoch": {"at_least": 2}}, {"leaders": 1}]}"#,
                "the highest epoch is at least 2 and one node leads",
            ),
            (r#"{"never": {"leader": "any"}, "to_ms": 5000}"#, "no node leads at any time in the first 5 s"),
            (r#"{"never": {"leader": "any"}, "for_ms": 5000}"#, "there is no leader for at least 5 s"),
            (r#"{"always": {"leaders": 2}, "for_ms": 1250}"#, "two nodes lead for at least 1.25 s"),
            (
                r#"{"never": {"node": "any", "is": "paused"}, "for_ms": 500, "from_ms": 1000}"#,
                "for at least 500 ms at some point from 1 s on, no node is paused",
            ),
            (r#"{"never": {"leaders": {"at_least": 2}}}"#, "at most one node leads at all times"),
            (r#"{"once": {"leaders": 0}, "to_ms": 900}"#, "at some point in the first 900 ms, no node leads"),
            (r#"{"commands_delivered": {"at_least": 12}}"#, "at least 12 commands are delivered"),
            (r#"{"not": {"commands_delivered": {"at_least": 1}}}"#, "no command is delivered"),
            (r#"{"once": {"not": {"leader": 1}}}"#, "at some point, n1 does not lead"),
            (r#"{"never": {"leader": 1}, "for_ms": 500}"#, "n1 does not lead for at least 500 ms"),
            (r#"{"always": {"node": 1, "delivered": "not yet"}}"#, "n1 has delivered not yet at all times"),
            (r#"{"at_ms": 2900}"#, "the run has reached 2.9 s"),
            (
                r#"{"not": {"any": [{"stalled": "any"}, {"all": [{"leader": 0}, {"possible": "x"}]}]}}"#,
                "the run is not stalled and (n0 does not lead or x can no longer be decided)",
            ),
        ];
        for (json, clause) in clauses {
            assert_eq!(Condition::from_json(json, 3).unwrap().in_words(), clause);
        }
    }
}
