//! Saves and restores a JSON *snapshot* of the screen, the lesson progress and the playback state.
//!
//! The browser's history stores the snapshot across a reload. For an embedded playground the host page stores it, so
//! that it can remove the iframe and recreate it later.
//!
//! The two cases are restored differently. After a reload, the URL has already opened the right screen, and
//! `restore_progress` only adds what the URL omits. A new iframe starts at the content that its host page chose, so
//! `restore_snapshot` must also reopen the saved screen and run.

use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Activity, LessonProgress, Screen};
use crate::browser::play::actions::run::Actions;
use crate::route::{Context, Destination, Page, Route};
use consensus_engine::learning::lesson::{Answer, Feedback};
use consensus_engine::learning::{Challenge, Lesson};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{link, program};
use consensus_presentation::learning::course::pages;
use consensus_presentation::learning::help::Helped;
use consensus_presentation::learning::right_answer::RightAnswer;
use consensus_presentation::player::internal::BeatBookmark;
use consensus_presentation::player::{Player, SPEEDS};
use consensus_presentation::practice::Kind;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The content of a snapshot.
#[derive(Serialize, Deserialize)]
struct Place {
    /// The URL of the screen, with its run and layout. Unlike a lesson's usual URL, it always includes the run.
    address: String,
    /// The lesson step that is open, or from which the current practice question was opened.
    step: Option<usize>,
    answer: Option<StoredAnswer>,
    /// Whether the answer was correct, and the feedback text.
    feedback: Option<(bool, String)>,
    /// The number of hints revealed.
    hints: usize,
    /// Whether the run of a lesson is the author's solution.
    watching: bool,
    /// An index into [`SPEEDS`].
    speed: Option<usize>,
    /// The current beat (narrated step) of the run.
    beat: Option<BeatBookmark>,
    #[serde(default)]
    playing: bool,
}

#[derive(Serialize, Deserialize)]
struct StoredAnswer(#[serde(with = "AnswerFields")] Answer);

#[derive(Serialize, Deserialize)]
#[serde(remote = "Answer")]
enum AnswerFields {
    Choice(usize),
    Nodes(Vec<NodeId>),
    Command(String),
    Moment(u32),
}

impl Actions {
    /// Returns the current snapshot as JSON. Fails if the run cannot be encoded as a link.
    pub fn snapshot(&self) -> Result<String, ActionError> {
        let state = self.state();
        let mut route = self.shown_route()?;
        let lesson = state.lesson();
        if lesson.is_some() && state.has_run() {
            route.run = Some(self.playback.query(Player::try_link)?);
        }
        let helped = state.activity().map(Activity::helped).unwrap_or_default();
        let snapshot = Place {
            address: route.print(&Context::default()),
            step: match &state.screen {
                Screen::Practice(drill) => drill.lesson.as_ref().map(|(_, step)| *step),
                _ => lesson.map(|progress| progress.step),
            },
            answer: lesson.and_then(|progress| progress.answer.clone()).map(StoredAnswer),
            feedback: lesson.and_then(|progress| progress.feedback.clone()).map(|reply| (reply.right, reply.text)),
            hints: helped.hints,
            watching: helped.watching,
            speed: self.playback.query(|player| SPEEDS.iter().position(|speed| *speed == player.speed())),
            beat: self.playback.query(Player::beat_bookmark),
            playing: self.playback.playing(),
        };
        serde_json::to_string(&snapshot).map_err(ActionError::Snapshot)
    }

    /// Restores a snapshot in an iframe, paused. The iframe must already show the same embedded item.
    pub fn restore_snapshot(&self, text: &str) -> Result<(), ActionError> {
        let snapshot: Place = serde_json::from_str(text).map_err(ActionError::Snapshot)?;
        let (route, _) = Route::parse(&snapshot.address);
        if let Some(planning) = route.run.as_ref().and_then(|link| self.plan_link(link, |_| {})) {
            let text = text.to_owned();
            self.defer(planning, move |actions| actions.report_error(actions.restore_snapshot(&text)));
            return Ok(());
        }
        let state = self.state();
        if let (Some(progress), Some(step)) = (state.lesson(), snapshot.step) {
            self.restore_step(&progress.lesson, step, &snapshot)?;
        }
        let challenge = match &state.screen {
            // A challenge that differs per student first asks for the student's ID.
            Screen::Identify(challenge) => Some(challenge),
            _ => state.activity().and_then(Activity::challenged),
        };
        self.restore_screen(&route, challenge, snapshot.hints)?;

        if self.state().has_run() {
            self.update(|state| state.layout = route.layout);
            self.restore_playback(&snapshot);
        }
        Ok(())
    }

    /// Opens the content of a snapshot's route. `challenge` is the challenge that the iframe shows, if any.
    pub fn restore_screen(
        &self,
        route: &Route,
        challenge: Option<&Rc<Challenge>>,
        hint_count: usize,
    ) -> Result<(), ActionError> {
        match (&route.destination, &route.run, challenge) {
            (Destination::Practice(kind, Some(seed)), ..) => {
                if let Some(kind) = Kind::find(kind) {
                    self.open_practice(kind, seed.parse().ok());
                }
            }
            (Destination::Page(page @ Page::Position { .. }), ..) => self.set_screen(Screen::Page(page.clone())),
            (Destination::Challenge(_), Some(_), Some(challenge)) => {
                self.update(|state| state.hints = Some((route.destination.clone(), hint_count)));
                self.open_solved(challenge.clone(), &route.fragment());
            }
            // A run with a JavaScript program must go through `open_link` below, which asks for consent.
            (Destination::Run | Destination::Lesson(..), Some(run), None) if program::peek(run).is_none() => {
                self.restore_run(run)?;
            }
            (_, Some(_), _) => self.open_link(&route.fragment(), Screen::Run)?,
            (_, None, _) => {}
        }
        Ok(())
    }

    /// Applies a snapshot to the screen that was just opened from its URL. Ignores a snapshot that is
    /// malformed, or whose lesson step now has a different scenario.
    pub fn restore_progress(&self, text: &str) {
        let Ok(snapshot) = serde_json::from_str::<Place>(text) else { return };
        let (route, _) = Route::parse(&snapshot.address);
        let state = self.state();
        if !state.has_run() || route.destination != state.screen.destination() {
            return;
        }
        match (state.activity(), &route.run) {
            (Some(Activity::Lesson(progress)), Some(run)) if self.matches_current_scenario(run) => {
                let step = self.restore_step(&progress.lesson, progress.step, &snapshot);
                self.report_error(step.and_then(|()| self.restore_run(run)));
                if snapshot.playing {
                    self.play();
                }
            }
            (Some(Activity::Lesson(_)), _) => return,
            (Some(challenge), _) => {
                self.show_activity(challenge.clone().with_help(Helped { hints: snapshot.hints, watching: false }));
            }
            (None, _) => {}
        }
        self.restore_playback(&snapshot);
    }

    /// Restores the speed and the beat. In a lesson or a challenge, the speed is only a temporary override.
    pub fn restore_playback(&self, snapshot: &Place) {
        let select_speed =
            if self.state().activity().is_some() { Player::set_temporary_speed } else { Player::set_speed };
        if let Some(speed) = snapshot.speed {
            self.playback.change(|player| select_speed(player, speed));
        }
        if let Some(beat) = snapshot.beat {
            self.change_when_planned(move |player| player.return_to_beat(beat), |_, ()| {});
        }
    }

    /// Opens a lesson step with the saved answer, feedback and hints.
    pub fn restore_step(&self, lesson: &Rc<Lesson>, step: usize, snapshot: &Place) -> Result<(), ActionError> {
        self.set_step(lesson.clone(), step.min(pages(lesson) - 1))?;
        let Some(opened) = self.state().lesson().cloned() else { return Ok(()) };
        let progress = LessonProgress {
            answer: snapshot.answer.as_ref().map(|StoredAnswer(answer)| answer.clone()),
            feedback: snapshot.feedback.clone().map(|(right, text)| Feedback { right, text }),
            helped: Helped { hints: snapshot.hints, watching: snapshot.watching },
            ..opened
        };
        // The correct answer, which is shown after a wrong one, is not saved. Recompute it from the step's run.
        let was_wrong = matches!(snapshot.feedback, Some((false, _)));
        if let Some(mut session) = lesson.try_open(progress.step)?
            && let Some(question) = progress.question()
            && was_wrong
        {
            session.run_until(question.until.clone());
            self.update(|state| state.right_answer = RightAnswer::of(question, session.world()));
        }
        self.show_activity(Activity::Lesson(progress));
        Ok(())
    }

    pub fn restore_run(&self, run: &str) -> Result<(), ActionError> {
        let (recording, _) = link::try_decode(run)?;
        self.playback.change(|player| player.try_return_to(recording))?;
        let scenario = Rc::new(self.playback.scenario());
        self.update(|state| state.scenario = scenario);
        Ok(())
    }
}
