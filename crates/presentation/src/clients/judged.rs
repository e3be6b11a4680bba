//! The result of checking a history file (a record of client invocations and responses) for linearizability.

use super::Clients;
use serde::{Deserialize, Serialize};

/// A checked history, ready for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JudgedHistory {
    /// The operations that are shown, and the verdict.
    pub clients: Clients,
    /// Why the history is not linearizable or the check is inconclusive, citing lines and processes from the file.
    /// [`JudgedHistory::with_notes`] appends the assumptions that the verdict depends on.
    pub why: Option<String>,
}
