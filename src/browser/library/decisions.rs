//! Stores what a lecturer has decided while marking a table, so that it applies whenever the same table is opened.
//!
//! The table is identified by a fingerprint, and its rows by their indexes. No name, ID or answer is stored.

use crate::browser::platform::storage;
use consensus_protocols::fingerprint;
use consensus_teaching::class::Mark;
use consensus_teaching::homework::Assignment;
use consensus_teaching::marks::worksheet::Policy;
use serde::{Deserialize, Serialize};

/// A lecturer's decisions on one table.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Decisions {
    /// The points for a correct answer, as typed. `None` until the lecturer changes them.
    pub points: Option<String>,
    /// The value of the deadline's field, which is empty if there is no deadline.
    pub deadline: String,
    #[serde(with = "stored_policy")]
    pub policy: Policy,
}

/// Identifies a table, marked against one assignment with one choice of its answer column.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct TableKey(u64);

impl TableKey {
    pub(crate) fn new(file: &[u8], assignment: &Assignment, marks: &[Mark]) -> TableKey {
        let links: Vec<_> = marks.iter().map(|mark| &mark.link).collect();
        TableKey(fingerprint::of(&(file, assignment.title(), links)))
    }

    fn storage_key(self) -> String {
        format!("decisions {:x}", self.0)
    }

    pub(crate) fn read(self) -> Decisions {
        storage::read(&self.storage_key()).and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
    }

    /// Applies `change` to the stored decisions.
    pub(crate) fn update(self, change: impl FnOnce(&mut Decisions)) {
        let mut decisions = self.read();
        change(&mut decisions);
        storage::write(&self.storage_key(), &serde_json::to_string(&decisions).unwrap_or_default());
    }
}

/// Stores a [`Policy`] with the names that the command line has for its flags.
mod stored_policy {
    use super::Policy;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    #[derive(Serialize, Deserialize)]
    struct Fields {
        accepted: Vec<String>,
        regrade: bool,
        rows: Vec<(usize, bool)>,
    }

    pub(super) fn serialize<S: Serializer>(policy: &Policy, serializer: S) -> Result<S::Ok, S::Error> {
        let accepted = policy.accepted.iter().map(|flag| flag.name().to_owned()).collect();
        Fields { accepted, regrade: policy.regrade, rows: policy.decisions.clone() }.serialize(serializer)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Policy, D::Error> {
        let Fields { accepted, regrade, rows } = Fields::deserialize(deserializer)?;
        let mut policy = Policy::read(&accepted, regrade).map_err(D::Error::custom)?;
        policy.decisions = rows;
        Ok(policy)
    }
}
