//! The released names of methods that have been renamed.

use crate::teaching::learning::course::{Activity, LessonProgress};
use crate::teaching::record::Record;

impl Activity {
    /// The former name of [`Self::shows_summary`].
    pub fn sums_up(&self) -> bool {
        self.shows_summary()
    }

    /// The former name of [`Self::awaits_answer`].
    pub fn asks(&self) -> bool {
        self.awaits_answer()
    }
}

impl LessonProgress {
    /// The former name of [`Self::shows_summary`].
    pub fn sums_up(&self) -> bool {
        self.shows_summary()
    }

    /// The former name of [`Self::awaits_answer`].
    pub fn asks(&self) -> bool {
        self.awaits_answer()
    }
}

impl Record {
    /// The former name of [`Self::has_finished_lesson`].
    pub fn has_lesson(&self, id: &str) -> bool {
        self.has_finished_lesson(id)
    }
}
