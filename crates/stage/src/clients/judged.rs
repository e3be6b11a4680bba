//! The verdict on a history file.

use super::Clients;
use serde::{Deserialize, Serialize};

/// A history that is judged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JudgedHistory {
    /// The operations that are shown, and the verdict.
    pub clients: Clients,
    /// Why it is not linearizable, with the lines and processes of the file. [`JudgedHistory::with_notes`] adds to it.
    pub why: Option<String>,
}
