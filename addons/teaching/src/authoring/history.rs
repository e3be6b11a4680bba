//! Undo and redo for a draft, the file that a lecturer is editing.

use super::Draft;
use serde::{Deserialize, Serialize};

/// The maximum number of changes that can be undone.
const MAX_CHANGES: usize = 50;

/// The maximum total size of the undo stack. The most recent version is kept even if it is larger.
const MAX_BYTES: usize = 300_000;

/// The undo and redo stacks, which hold complete versions of the draft.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct History {
    past: Vec<Draft>,
    future: Vec<Draft>,
    /// The field in which the last change was typed.
    typed_in: Option<String>,
}

impl History {
    /// Records the version `before` a change. Consecutive typing in the same field counts as one change.
    pub fn record(&mut self, before: Draft, typed_in: Option<&str>) {
        if typed_in.is_none() || typed_in != self.typed_in.as_deref() {
            self.past.push(before);
        }
        self.future = Vec::new();
        self.typed_in = typed_in.map(str::to_owned);
        self.drop_oldest_over_limit();
    }

    fn drop_oldest_over_limit(&mut self) {
        let mut bytes = 0;
        let mut kept = 0;
        for draft in self.past.iter().rev().take(MAX_CHANGES) {
            bytes += draft.file.to_string().len() + draft.notes.to_string().len();
            if bytes > MAX_BYTES && kept > 0 {
                break;
            }
            kept += 1;
        }
        self.past.drain(..self.past.len() - kept);
    }

    pub fn can_undo(&self) -> bool {
        !self.past.is_empty()
    }

    pub fn can_redo(&self) -> bool {
        !self.future.is_empty()
    }

    /// Reverts the last change to `draft`, if there is one.
    pub fn undo(&mut self, draft: &mut Draft) {
        self.typed_in = None;
        if let Some(earlier) = self.past.pop() {
            self.future.push(std::mem::replace(draft, earlier));
        }
    }

    /// Reapplies the last change that was undone, if there is one.
    pub fn redo(&mut self, draft: &mut Draft) {
        self.typed_in = None;
        if let Some(later) = self.future.pop() {
            self.past.push(std::mem::replace(draft, later));
        }
    }
}
