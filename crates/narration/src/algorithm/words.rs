//! The labels and messages of the Algorithm panel. The pseudocode itself is defined by each protocol.

use consensus_protocols::protocol::{NodeId, Problem, ProtocolInfo, Variant};

pub const OPEN: &str = "Algorithm";
pub const TITLE: &str = "The algorithm";
pub const NO_PSEUDOCODE: &str = "This protocol comes without pseudocode.";
pub const LAST_STEP: &str = "The last step";
pub const NO_STEP: &str = "No step has been taken yet.";
pub const PSEUDOCODE: &str = "Pseudocode";
pub const HOW: &str =
    "Click a line to run to the next time that it applies. “Ours” marks where we depart from the paper.";
pub const CONCEALED: &str =
    "This is the correct algorithm. No line lights up, because that would show the missing rule.";
pub const EXTENSION: &str = "extension";
pub const ADDITION: &str = "our addition";
pub const PREAMBLE: &str = "Assumptions, state and messages";
pub const DETAILS: &str = "Restarts, retries and other additions";
pub const SOURCE: &str = "In our own words, after ";
pub const PREVIOUS: &str = "Previous step";
pub const NEXT: &str = "Next step";
pub const FOLLOW: &str = "Node to follow";
pub const ALL_NODES: &str = "All nodes";
pub const STRIKE: &str = "Strike out";
pub const RESTORE: &str = "Restore";
pub const TAKEN: &str = "taken in this step";
pub const STRUCK: &str = "struck out";
pub const BECOMES: &str = "becomes";
pub const LINE: &str = "line";

/// Returns the label of the button that strikes out a line, which switches to the broken variant without that line.
pub fn strike(line: usize, variant: &Variant) -> String {
    format!("{STRIKE} line {line} and see what goes wrong: {}", variant.title)
}

/// Returns the label of the button that restores a line.
pub fn restore(line: usize) -> String {
    format!("{RESTORE} line {line} and play the same steps")
}

/// Returns the notice that playback jumped back, because no upcoming event executes the line.
pub fn earlier(line: usize) -> String {
    format!("Line {line} does not apply again soon, so this is an earlier time that it did.")
}

/// Returns the notice that no nearby event executes the line.
pub fn not_reached(line: usize, node: Option<NodeId>) -> String {
    let at = node.map_or_else(String::new, |node| format!(" at {node}"));
    format!(
        "Line {line} does not apply{at} in this part of the run. Change the run, for example by a crash or a partition."
    )
}

/// Returns the text that ends a truncated list of reasons.
pub fn unlisted(count: usize) -> String {
    format!("and {count} more")
}

/// Formats a message's fields as `name = value` pairs. A value with `=` and no brackets is quoted to avoid ambiguity.
pub fn fields(fields: &[(&str, String)]) -> String {
    let quoted = |value: &String| {
        if value.contains('=') && !value.contains(['[', '{', '(']) { format!("“{value}”") } else { value.clone() }
    };
    let named: Vec<String> =
        fields.iter().map(|(name, value)| format!("{name}\u{a0}=\u{a0}{}", quoted(value))).collect();
    named.join(", ")
}

/// Explains the numbers on log entries. Returns `None` if the protocol has no log or no epochs (terms, in Raft).
pub(crate) fn legend(protocol: &ProtocolInfo) -> Option<String> {
    if protocol.problem != Problem::Replication {
        return None;
    }
    let epoch = protocol.epoch_word?;
    Some(format!(
        "On the stage, each column shows its {} above it, and each entry shows its {epoch} above its name.",
        protocol.position_word
    ))
}
