//! Loads a run into the player, and shows it on the right screen.
//!
//! A *link* is a run encoded as text. All screens share one player, so the run of the main playground screen is
//! *suspended* (saved) while another screen is open. The *workbench* is the editor for protocols written in JavaScript.

use super::run::Actions;
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Activity, Notice, Screen, SuspendedRun, WorkbenchStatus};
use crate::browser::platform::address;
use crate::browser::play::playback;
use crate::route::{Page, Route};
use consensus_engine::internal::protocol_id;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::{Scenario, json, link, program};
use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_presentation::workbench;
use std::rc::Rc;

impl Actions {
    /// Starts a run in the playground.
    pub fn start_in_playground(&self, scenario: &Scenario) -> Result<(), ActionError> {
        self.playback.change(|player| player.try_start(scenario))?;
        self.show_run_on(Screen::Run);
        if !address::embedded() {
            self.play();
            // Narrate a run whose messages all have the same delay, because its rounds pass too quickly to follow.
            self.playback.change(Player::tell_even_rounds);
        }
        Ok(())
    }

    /// Saves the playground's run if it is on screen, so that *Play* can return to it.
    pub fn suspend_run(&self) {
        if matches!(self.state().screen, Screen::Run) {
            let recording = Some(Rc::new(self.playback.read(|session, _| session.recording())));
            let link = self.playback.query(Player::try_link).ok();
            let playing = self.playback.playing();
            self.update(|state| state.suspended = SuspendedRun { recording, link, playing, replaced: false });
        }
    }

    /// Returns whether a link leads back to the playground's own run from another screen.
    pub fn leads_to_suspended_run(&self, link: &str) -> bool {
        let state = self.state();
        !matches!(state.screen, Screen::Run) && state.suspended.link.as_deref() == Some(link)
    }

    /// Returns to the playground's suspended run, or to the default run if that cannot be restored.
    pub fn resume_suspended_run(&self) {
        let SuspendedRun { recording, playing, replaced, .. } = self.state().suspended.clone();
        // Reopening loses the run's branches, so do it only if the player has had another run since.
        if replaced {
            let restored = match recording {
                Some(recording) => self.playback.change(|player| player.try_open((*recording).clone())).is_ok(),
                None => false,
            };
            if !restored {
                self.playback.change(playback::open_first_run);
            }
        }
        self.show_run_on(Screen::Run);
        self.playback.change(if playing { Player::play } else { Player::pause });
    }

    /// Opens a link or a scenario file on `screen`. JavaScript in it waits for the user's consent. Links to practice
    /// sets and to positions (typed cluster states) open their own screens.
    pub fn open_link(&self, text: &str, screen: Screen) -> Result<(), ActionError> {
        if !json::resembles(text)
            && let Some(page) = Page::of_position_link(text)
        {
            self.set_screen(Screen::Page(page));
            return Ok(());
        }
        let names_protocol = protocol_id(text).is_some();
        // Every run names a protocol. Any other link may hold a sheet: a practice set with a student's answers.
        if !names_protocol && let Some(opened) = self.open_sheet(text) {
            return opened;
        }
        let contains_javascript = program::peek(text).is_some();
        if contains_javascript {
            self.enter_workbench(screen, Some(text.to_owned()));
            return Ok(());
        }
        self.open_trusted_link(text, screen)
    }

    /// Opens a link or a scenario file in the playground, as soon as its run is planned.
    pub fn open_link_when_planned(&self, text: &str) -> Result<(), ActionError> {
        let Some(planning) = self.plan_link(text, |_| {}) else { return self.open_link(text, Screen::Run) };
        let text = text.to_owned();
        self.defer(planning, move |actions| actions.report_error(actions.open_link(&text, Screen::Run)));
        Ok(())
    }

    /// Opens a link or a scenario file that carries no program, or one that the user has agreed to run.
    pub fn open_trusted_link(&self, text: &str, screen: Screen) -> Result<(), ActionError> {
        let warning = self.open_recording(text)?;
        self.show_run_on(screen);
        self.set_notice(warning.map(|warning| Notice::Warning(warning.to_string())));
        self.apply_layout(Route::of_link(text).layout);
        Ok(())
    }

    /// Loads the run of a link or a scenario file into the player. Returns the link decoder's warning, if any.
    pub fn open_recording(&self, text: &str) -> Result<Option<link::Notice>, ActionError> {
        if json::resembles(text) {
            let scenario = Scenario::try_from_json(text)?;
            self.playback.change(|player| player.try_start(&scenario))?;
            return Ok(None);
        }
        let (recording, warning) = link::try_decode(text)?;
        self.playback.change(|player| player.try_open(recording))?;
        Ok(warning)
    }

    /// Shows the run that was just loaded into the player, staying on the current screen if that can show it.
    pub fn show_run(&self) {
        self.show_run_on(self.state().screen.clone());
    }

    /// Shows the run of a session in a lesson or a challenge.
    pub fn show_session(&self, session: Session, activity: Activity) {
        self.playback.change(|player| player.take(session));
        self.show_run_on(Screen::Run);
        self.show_activity(activity);
    }

    /// Shows the player's run. A slide can show any run; otherwise a JavaScript protocol opens in the workbench, and a
    /// built-in one in the playground.
    pub fn show_run_on(&self, screen: Screen) {
        let scenario = Rc::new(self.playback.scenario());
        // An iframe shows the run of a JavaScript protocol without the editor.
        let needs_workbench = workbench::is_javascript(scenario.protocol) && !address::embedded();
        let screen = match screen {
            Screen::Slide(_) => screen,
            Screen::Workbench(_) if needs_workbench => screen,
            _ if needs_workbench => Screen::Workbench(String::new()),
            _ => Screen::Run,
        };
        // The side panel and the perspective may refer to a node that the new run does not have.
        self.playback.set_options(|options| {
            options.details = None;
            options.perspective = None;
        });
        self.update(|state| {
            state.open(screen);
            state.bench = if needs_workbench { WorkbenchStatus::Running } else { WorkbenchStatus::Closed };
            // The look-ahead lists the values that can still be decided, and a broadcast protocol decides none.
            if scenario.protocol.problem == Problem::Broadcast {
                state.lookahead = None;
            }
            state.scenario = scenario;
            state.suspended.replaced = true;
        });
        self.playback.publish();
    }
}
