//! Follows the visitor's command: the headline tells its progress, and the run pauses when it is complete.

use super::Player;
use super::pace::SLOW;
use crate::command::{self, CommandView};
use crate::view::View;
use std::rc::Rc;

/// The least factor by which time passes faster while the visitor waits for a crashed node.
const UNTIL_TIMEOUT: f64 = 5.0;

impl Player {
    /// Returns what the last view shows about commands.
    #[doc(hidden)]
    pub fn commands(&self) -> Rc<CommandView> {
        self.commands.clone()
    }

    /// Returns whether a command may take over the headline and the pace. Lessons and challenges have their own.
    fn follows_commands(&self) -> bool {
        self.watch.is_empty() && self.task.challenge.is_none() && command::is_followed(self.session.world())
    }

    /// Computes what is shown about commands. A node's own view has none of it: it tells what the node cannot know.
    pub(super) fn show_commands(&mut self, view: &mut View) {
        let (shown, everything) = (self.shown(), self.options.perspective.is_none());
        self.commands =
            Rc::new(if everything { self.follower.view(&self.session, shown) } else { CommandView::default() });
        if self.commands.progress.is_some() && self.follows_commands() && self.told().is_empty() {
            command::tell(Rc::make_mut(&mut view.headline), &self.commands, self.session.world());
        }
    }

    /// Returns the event in which the visitor has sent a command, while that command is under way.
    pub(super) fn command_start(&self) -> Option<u32> {
        self.commands.progress.as_ref().filter(|progress| !progress.is_complete())?;
        let (event, _) = command::input::sent(self.session.world()).next_back()?;
        (self.beginning()..self.session.world().events()).contains(&event).then_some(event)
    }

    /// Takes note of an intervention. A command is sent at the time of the last event, so the page shows that time.
    pub(super) fn follow_intervention(&mut self, is_command: bool) {
        self.commands = Rc::new(self.follower.view(&self.session, self.shown as u64));
        if is_command && self.commands.progress.is_some() && self.follows_commands() {
            self.shown = self.session.world().now() as f64;
        }
    }

    /// Returns whether the last event has completed the visitor's command. Time stops there, unless it passes too fast to follow.
    pub(super) fn has_completed_command(&mut self) -> bool {
        self.speed <= SLOW && self.follower.completes(&self.session) && self.follows_commands()
    }

    /// Returns the least factor by which time passes faster for the sake of the visitor's command.
    pub(super) fn least_pace_for_command(&self) -> f64 {
        let waits = self.commands.client.as_ref().is_some_and(|client| client.is_visitor && client.is_stranded);
        if waits && self.speed <= SLOW && self.follows_commands() { UNTIL_TIMEOUT } else { 0.0 }
    }
}
