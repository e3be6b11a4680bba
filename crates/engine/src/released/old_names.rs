//! The earlier names of renamed methods.

use crate::learning::class::{Role, Table};
use crate::session::Session;

impl Session {
    /// An alias of [`Self::run_pending_events`].
    pub fn rest(&mut self) {
        self.run_pending_events();
    }
}

impl Table {
    /// An alias of [`Self::ambiguous_columns`].
    pub fn doubt(&self, role: Role) -> &[usize] {
        self.ambiguous_columns(role)
    }

    /// The former name of [`Self::is_id_column_provisional`].
    pub fn ids_are_open(&self) -> bool {
        self.is_id_column_provisional()
    }
}
