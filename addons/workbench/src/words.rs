//! The labels and messages of the workbench, where users write and run their own protocols in JavaScript.

use consensus_narration::details::node::Variable;
use consensus_protocols::protocol::NodeId;

// Opening the workbench.
pub const YOURS: &str = "Your own";
pub const WRITE: &str = "Write a protocol";
pub const ABOUT: &str = "A few handlers in JavaScript. The page runs them, and looks for a run that breaks them.";
pub const LOADING: &str = "Loading the workbench …";

// The list of steps, which is shown with the stage (the picture of the nodes).
pub const RUN: &str = "The stage and the steps";
pub const STEPS: &str = "The steps of the run";
pub(crate) const UNWRITTEN: &str = " before its write is done";
pub const LOGGED: &str = "log";
pub const MESSAGE: &str = "fields";
pub const WENT_WRONG: &str = " (things go wrong here)";
pub const MEMORY: &str = "state";
pub const DISK: &str = "disk";

// The panel of properties.
pub const PROPERTIES_NOTE: &str = "What the program promises, and whether that holds in this run so far. \
    “Pending” means that it has not happened yet.";
pub const NONE_BROKEN: &str = "None: this run stays within its network model.";

/// Labels the highlighted handler in the code editor with the step and the node that ran it.
pub fn highlight_label(step: Option<u32>, node: NodeId) -> String {
    step.map_or_else(|| node.to_string(), |step| format!("step {step}, {node}"))
}

/// Formats a variable as `name: value`, with the name that the user's program uses.
pub fn variable(variable: &Variable) -> String {
    format!("{}: {}", variable.name.strip_prefix("disk.").unwrap_or(variable.name), variable.value)
}

/// Reports that the guarantee `name` is violated, and why.
pub fn violation(name: &str, why: &str) -> String {
    format!("{name} is violated: {}.", why.trim_end_matches('.'))
}

/// Reports that the editor or the interpreter failed to load. `cause` must be a complete sentence.
pub fn not_loaded(cause: &str) -> String {
    format!("The workbench cannot start. {cause} Reload the page to try again.")
}
