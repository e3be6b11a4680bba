//! A changed variable, short enough for one row.

use super::identifiers::identifier;
use crate::state::names::name_commands;
use consensus_engine::session::VariableChange;
use consensus_engine::simulation::World;

/// The number of characters up to which a value is shown whole.
const SHORT: usize = 28;
/// What stands for a variable that the node does not have, and for items that are left out.
const ABSENT: &str = "–";
const ELLIPSIS: &str = "…";

/// A variable before and after an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub name: &'static str,
    pub before: String,
    pub after: String,
}

impl Change {
    pub(super) fn of(change: &VariableChange, world: &World) -> Change {
        let (before, after) = match (&change.before, &change.after) {
            (Some(before), Some(after)) => differences(before, after),
            (before, after) => (before.clone().unwrap_or_default(), after.clone().unwrap_or_default()),
        };
        let shown = |value: String| if value.is_empty() { ABSENT.to_owned() } else { name_commands(&value, world) };
        Change { name: identifier(world.scenario().protocol, change.name), before: shown(before), after: shown(after) }
    }
}

/// Returns two long lists without the items that both have at their beginning and at their end.
fn differences(before: &str, after: &str) -> (String, String) {
    if before.chars().count().max(after.chars().count()) <= SHORT || before.is_empty() || after.is_empty() {
        return (before.to_owned(), after.to_owned());
    }
    let (old, new) = (items(before), items(after));
    // A long log shows only its end, so an item that has left the text at its beginning is still in the log.
    let scrolled = if after.starts_with(ELLIPSIS) { old.iter().position(|item| *item == new[0]) } else { None };
    let old = &old[scrolled.unwrap_or(0)..];
    let shorter = old.len().min(new.len());
    // One item stays, so that neither side is empty.
    let head = old.iter().zip(&new).take_while(|(old, new)| old == new).count().min(shorter - 1);
    let tail = old.iter().rev().zip(new.iter().rev()).take_while(|(old, new)| old == new).count();
    let tail = tail.min(shorter - 1 - head);
    let join = |items: &[&str], text: &str| {
        let first = (head > 0 || text.starts_with(ELLIPSIS)).then_some(ELLIPSIS);
        let kept = items[head..items.len() - tail].iter().copied();
        first.into_iter().chain(kept).chain((tail > 0).then_some(ELLIPSIS)).collect::<Vec<_>>().join(", ")
    };
    (join(old, before), join(&new, after))
}

/// Returns the items of a list; at least one.
fn items(list: &str) -> Vec<&str> {
    list.trim_start_matches(ELLIPSIS).trim_start_matches([',', ' ']).split(", ").collect()
}

#[cfg(test)]
mod tests {
    use super::differences;

    #[test]
    fn a_long_list_shows_only_what_changed() {
        let shown = |before, after| {
            let (before, after) = differences(before, after);
            format!("{before} → {after}")
        };
        assert_eq!(shown("{n0, n1}", "{n0, n1, n2}"), "{n0, n1} → {n0, n1, n2}");
        assert_eq!(
            shown("n0: 15, n1: 15, n2: 15, n3: 15", "n0: 15, n1: 16, n2: 15, n3: 15"),
            "…, n1: 15, … → …, n1: 16, …"
        );
        // The first entry has only scrolled out of the text.
        assert_eq!(
            shown("… 2: b (term 1), 3: c (term 1), 4: d (term 1)", "… 3: c (term 1), 4: d (term 1), 5: e (term 2)"),
            "…, 4: d (term 1) → …, 4: d (term 1), 5: e (term 2)"
        );
        assert_eq!(
            shown("1: a (term 1), 2: b (term 1), 3: c (term 1)", "1: a (term 1), 2: x (term 2)"),
            "…, 2: b (term 1), 3: c (term 1) → …, 2: x (term 2)"
        );
    }
}
