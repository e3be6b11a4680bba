//! Tracks a client command that the visitor has sent: the headline reports its progress, and playback pauses when it
//! completes.

use super::Player;
use super::pace::SLOW;
use crate::view::View;
use consensus_narration::command::{self, CommandView, Completion};
use std::rc::Rc;

/// The minimum playback speedup while the visitor's request to a crashed node waits for its timeout.
const TIMEOUT_SPEEDUP: f64 = 5.0;

impl Player {
    /// Returns what the last view shows about commands.
    pub fn commands(&self) -> Rc<CommandView> {
        self.commands.clone()
    }

    /// Returns whether a command may control the headline and the playback speed. It may not in a lesson or a
    /// challenge.
    fn follows_commands(&self) -> bool {
        !self.has_task() && command::is_followed(self.session.world())
    }

    /// Updates the command view, and writes the command's progress into the headline. The view is empty from a single
    /// node's perspective, where it would reveal what that node cannot know.
    pub(super) fn show_commands(&mut self, view: &mut View) {
        let shown = self.shown();
        let mut commands = match self.options.perspective {
            None => self.command_builder.view(&self.session, shown),
            Some(_) => CommandView::default(),
        };
        // A client reports on its command in generated text.
        if self.has_captions() {
            commands.client = None;
        }
        self.commands = Rc::new(commands);
        let is_reported = self.follows_commands() || (self.commands.has_answer && !self.has_task());
        if self.commands.progress.is_some() && is_reported && self.narrated_beats().is_empty() {
            command::report_progress(Rc::make_mut(&mut view.headline), &self.commands, self.session.world());
        }
    }

    /// Returns the event in which the visitor has sent a command, while that command is under way.
    pub(super) fn command_start(&self) -> Option<u32> {
        if self.commands.progress.as_ref()?.is_complete() {
            return None;
        }
        let event = self.commands.client.as_ref()?.invoked;
        (self.beginning()..self.session.world().events()).contains(&event).then_some(event)
    }

    /// Updates the command view after an intervention. A command is sent at the time of the last event, so the
    /// displayed time goes back to that event.
    pub(super) fn follow_intervention(&mut self, is_command: bool) {
        self.commands = Rc::new(self.command_builder.view(&self.session, self.shown as u64));
        if is_command && self.commands.progress.is_some() && self.follows_commands() {
            self.shown = self.session.world().now() as f64;
        }
    }

    /// Returns whether to pause because the last event completed the visitor's commands. Fast playback pauses only
    /// for a late write, which would otherwise look like lost data.
    pub(super) fn has_completed_command(&mut self) -> bool {
        let Some(completion) = self.command_builder.completion(&self.session) else { return false };
        (self.speed <= SLOW || completion == Completion::LateWrite) && self.follows_commands()
    }

    /// Returns the minimum playback speedup that the visitor's command calls for, or 0 for no minimum.
    pub(super) fn min_speedup_for_command(&self) -> f64 {
        let awaits_timeout =
            self.commands.client.as_ref().is_some_and(|client| client.is_visitor && client.is_stranded);
        if awaits_timeout && self.speed <= SLOW && self.follows_commands() { TIMEOUT_SPEEDUP } else { 0.0 }
    }
}
