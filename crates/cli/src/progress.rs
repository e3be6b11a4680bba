//! One line of progress on standard error. It is drawn only on a terminal, and erased when the work ends.

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use std::time::Duration;

/// A progress bar or spinner. Drop it before printing the result, or print inside [`StatusLine::suspend`].
pub(crate) struct StatusLine(ProgressBar);

impl StatusLine {
    /// Starts a bar for `total` units of work. `units` is their label, such as "runs".
    pub(crate) fn bar(total: u64, units: &str) -> StatusLine {
        let template = format!("{{bar:24}} {{human_pos}} of {{human_len}} {units}, {{eta}} left  {{wide_msg}}");
        StatusLine::start(ProgressBar::new(total), &template)
    }

    /// Starts a spinner for an unknown amount of work.
    pub(crate) fn spinner(message: impl Into<String>) -> StatusLine {
        StatusLine::start(ProgressBar::new_spinner().with_message(message.into()), "{spinner} {elapsed} {wide_msg}")
    }

    fn start(bar: ProgressBar, template: &str) -> StatusLine {
        let style = ProgressStyle::with_template(template).expect("a valid template");
        let bar = bar.with_style(style).with_finish(ProgressFinish::AndClear);
        if !bar.is_hidden() {
            bar.enable_steady_tick(Duration::from_millis(200));
        }
        StatusLine(bar)
    }

    /// Counts one unit as done.
    pub(crate) fn advance(&self) {
        self.0.inc(1);
    }

    /// Sets how many units are done.
    pub(crate) fn set_completed(&self, done: u64) {
        self.0.set_position(done);
    }

    /// Replaces the text of the line. Without a terminal, `message` is not called.
    pub(crate) fn set_message(&self, message: impl FnOnce() -> String) {
        if !self.0.is_hidden() {
            self.0.set_message(message());
        }
    }

    /// Hides the line while `print` writes to the terminal.
    pub(crate) fn suspend<T>(&self, print: impl FnOnce() -> T) -> T {
        self.0.suspend(print)
    }
}
