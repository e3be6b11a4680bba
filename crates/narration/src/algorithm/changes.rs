//! Formats the old and new value of a node's variable so that they fit into one row of the Algorithm panel.

use super::identifiers::identifier;
use consensus_engine::session::VariableChange;
use consensus_simulation::simulation::World;
use consensus_views::state::names::name_commands;

/// Values of up to this many characters are shown in full.
const MAX_UNABRIDGED_CHARS: usize = 28;
/// Shown for a variable that the node does not have.
const ABSENT: &str = "–";
/// Shown in place of omitted list items.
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
            (Some(before), Some(after)) => abridge(before, after),
            (before, after) => (before.clone().unwrap_or_default(), after.clone().unwrap_or_default()),
        };
        let display = |value: String| if value.is_empty() { ABSENT.to_owned() } else { name_commands(&value, world) };
        Change {
            name: identifier(world.scenario().protocol, change.name),
            before: display(before),
            after: display(after),
        }
    }
}

/// Shortens two long comma-separated lists by replacing their common prefix and suffix with an ellipsis.
fn abridge(before: &str, after: &str) -> (String, String) {
    let max_chars = before.chars().count().max(after.chars().count());
    if max_chars <= MAX_UNABRIDGED_CHARS || before.is_empty() || after.is_empty() {
        return (before.to_owned(), after.to_owned());
    }

    let mut old = items(before);
    let new = items(after);
    // Only the end of a long log is printed. In "… b, c" → "… c, d", the entry b is still in the log, so ignore it.
    if after.starts_with(ELLIPSIS)
        && let Some(first_shared) = old.iter().position(|item| *item == new[0])
    {
        old.drain(..first_shared);
    }

    // Keep at least one item, so that neither side is empty.
    let max_omitted = old.len().min(new.len()) - 1;
    let prefix_len = old.iter().zip(&new).take_while(|(old, new)| old == new).count().min(max_omitted);
    let suffix_len = old.iter().rev().zip(new.iter().rev()).take_while(|(old, new)| old == new).count();
    let suffix_len = suffix_len.min(max_omitted - prefix_len);

    let join = |items: &[&str], original: &str| {
        let mut kept = items[prefix_len..items.len() - suffix_len].to_vec();
        if prefix_len > 0 || original.starts_with(ELLIPSIS) {
            kept.insert(0, ELLIPSIS);
        }
        if suffix_len > 0 {
            kept.push(ELLIPSIS);
        }
        kept.join(", ")
    };
    (join(&old, before), join(&new, after))
}

/// Splits a comma-separated list, ignoring a leading ellipsis. Always returns at least one item.
fn items(list: &str) -> Vec<&str> {
    list.trim_start_matches(ELLIPSIS).trim_start_matches([',', ' ']).split(", ").collect()
}

#[cfg(test)]
mod tests {
    use super::abridge;

    #[test]
    fn a_long_list_shows_only_what_changed() {
        let shown = |before, after| {
            let (before, after) = abridge(before, after);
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
