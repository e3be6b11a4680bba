//! Conditions in words, for people whose expectation is not met.

use super::condition::{Condition, List, Lists, NodeState, Quantity, Time, Which};

impl Condition {
    /// Says what has to hold, as a clause without a full stop: "n1 leads in epoch 4 or n2 leads in epoch 4".
    pub fn in_words(&self) -> String {
        let join = |conditions: &[Condition], word: &str| {
            conditions.iter().map(Condition::in_words).collect::<Vec<_>>().join(word)
        };
        match self {
            Condition::All(conditions) => join(conditions, " and "),
            Condition::Any(conditions) => join(conditions, " or "),
            Condition::Not(condition) => match &**condition {
                Condition::Leader { node: Which::Any, epoch: None } => "no node leads".to_owned(),
                condition => format!("it is false that {}", condition.in_words()),
            },
            Condition::Over { time, condition, from_us, to_us } => {
                let when = match time {
                    Time::Never => "at no moment",
                    Time::Always => "at every moment",
                    Time::Once => "at some moment",
                    Time::Finally => "at the last moment",
                };
                let from = if *from_us == 0 { String::new() } else { format!(" from {} ms", from_us / 1000) };
                let to = to_us.map_or(String::new(), |to| format!(" until {} ms", to / 1000));
                format!("{when}{from}{to} {}", condition.in_words())
            }
            Condition::Leader { node, epoch } => {
                let epoch = epoch.map_or(String::new(), |epoch| format!(" in epoch {epoch}"));
                format!("{} leads{epoch}", node.in_words())
            }
            Condition::Node { node, state } => {
                let state = match state {
                    NodeState::Up => "up",
                    NodeState::Crashed => "crashed",
                    NodeState::Paused => "paused",
                };
                format!("{} is {state}", node.in_words())
            }
            Condition::Has { node, list, value, position } => {
                let list = match list {
                    List::Delivered => "has delivered",
                    List::Decided => "has decided",
                    List::Logged => "has in its log",
                };
                let position = position.map_or(String::new(), |position| format!(" at position {position}"));
                format!("{} {list} {value}{position}", node.in_words())
            }
            Condition::Lists(Lists::Equal) => "all nodes have delivered the same commands".to_owned(),
            Condition::Lists(Lists::Differ) => "two nodes have delivered different commands at one position".to_owned(),
            Condition::Property { name, status: "holds" } => format!("{} holds", name.text()),
            Condition::Property { name, status } => format!("{} is {status}", name.text()),
            Condition::Network { whole } => format!("the network is {}", if *whole { "whole" } else { "divided" }),
            Condition::Stalled(None) => "the run makes no progress".to_owned(),
            Condition::Stalled(Some(cause)) => format!("the run makes no progress ({cause})"),
            Condition::Broken(None) => "an assumption is broken".to_owned(),
            Condition::Broken(Some(assumption)) => format!("the assumption “{}” is broken", assumption.name()),
            Condition::Possible(value) => format!("{value} can still be decided"),
            Condition::Number { of, least, most } => {
                let number = match (least, most) {
                    (least, most) if least == most => least.to_string(),
                    (least, &u64::MAX) => format!("at least {least}"),
                    (0, most) => format!("at most {most}"),
                    (least, most) => format!("from {least} to {most}"),
                };
                format!("{} is {number}", of.in_words())
            }
        }
    }
}

impl Which {
    fn in_words(self) -> String {
        match self {
            Which::One(node) => {
                super::node_name::role(node).map_or_else(|| node.to_string(), |role| format!("the {role}"))
            }
            Which::Any => "some node".to_owned(),
            Which::Every => "every node that is up".to_owned(),
        }
    }
}

impl Quantity {
    fn in_words(self) -> &'static str {
        match self {
            Quantity::Leaders => "the number of leaders",
            Quantity::Epoch => "the highest epoch",
            Quantity::NodesUp => "the number of nodes that are up",
            Quantity::Delivered => "the number of delivered commands",
            Quantity::MessagesInFlight => "the number of messages in flight",
            Quantity::MessagesLost => "the number of lost messages",
            Quantity::Crashes => "the number of crashes",
            Quantity::Operations => "the number of operations",
            Quantity::Unanswered => "the number of operations without a reply",
            Quantity::Events => "the number of events",
            Quantity::Interventions => "the number of interventions",
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    #[test]
    fn conditions_are_clauses() {
        let clauses = [
            (r#"{"any": [{"leader": 1, "epoch": 4}, {"leader": "any"}]}"#, "n1 leads in epoch 4 or some node leads"),
            (r#"{"not": {"network": "whole"}}"#, "it is false that the network is whole"),
            (
                r#"{"never": {"node": 2, "is": "crashed"}, "from_ms": 5, "to_ms": 9}"#,
                "at no moment from 5 ms until 9 ms n2 is crashed",
            ),
            (
                r#"{"node": "every", "logged": "x", "position": 3}"#,
                "every node that is up has in its log x at position 3",
            ),
            (r#"{"property": "Agreement", "is": "holds"}"#, "Agreement holds"),
            (
                r#"{"all": [{"epoch": {"at_least": 2}}, {"leaders": 1}]}"#,
                "the highest epoch is at least 2 and the number of leaders is 1",
            ),
        ];
        for (json, clause) in clauses {
            assert_eq!(Condition::from_json(json, 3).unwrap().in_words(), clause);
        }
    }
}
