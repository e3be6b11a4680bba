//! Where the visitor is, as a text. The browser's history keeps it over a reload. The page around a frame keeps that of the
//! frame, and may remove the frame meanwhile.

use super::Actions;
use crate::route::{Context, Destination, Page, Route};
use crate::state::{Activity, LessonProgress, Screen};
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::{Answer, Feedback};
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

#[derive(Serialize, Deserialize)]
struct Place {
    /// The screen, its run and its layout. Unlike the address of a lesson, it always has the run.
    address: String,
    /// The page of the lesson that is open, or that has led to a practice question.
    step: Option<usize>,
    answer: Option<StoredAnswer>,
    /// Whether the answer was right, and the reply to it.
    feedback: Option<(bool, String)>,
    hints: usize,
    /// Whether the run of a lesson is the author's solution.
    watching: bool,
    /// The place in [`SPEEDS`].
    speed: Option<usize>,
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
    /// Returns where the visitor is. An error says why the run has no link.
    pub fn place(&self) -> Result<String, String> {
        let (state, mut route) = (self.state(), self.shown_route()?);
        let lesson = state.lesson();
        if lesson.is_some() && state.has_run() {
            route.run = Some(self.playback.query(Player::link)?);
        }
        let helped = state.activity().map(Activity::helped).unwrap_or_default();
        let place = Place {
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
        serde_json::to_string(&place).map_err(|error| error.to_string())
    }

    /// Goes back to a [place](Actions::place), and pauses. The frame must have opened the same item again.
    pub fn return_to_place(&self, text: &str) -> Result<(), String> {
        let place: Place = serde_json::from_str(text).map_err(|error| error.to_string())?;
        let (route, state) = (Route::parse(&place.address).0, self.state());
        if let (Some(progress), Some(step)) = (state.lesson(), place.step) {
            self.return_to_step(&progress.lesson, step, &place)?;
        }
        let challenge = match &state.screen {
            Screen::Identify(challenge) => Some(challenge),
            _ => state.activity().and_then(Activity::challenged),
        };
        match (&route.destination, &route.run, challenge) {
            (Destination::Practice(kind, Some(seed)), ..) => {
                Kind::find(kind).into_iter().for_each(|kind| self.open_practice(kind, seed.parse().ok()));
            }
            (Destination::Page(page @ Page::Position { .. }), ..) => self.set_screen(Screen::Page(page.clone())),
            (Destination::Challenge(_), Some(_), Some(challenge)) => {
                self.update(|state| state.hints = Some((route.destination.clone(), place.hints)));
                self.open_solved(challenge.clone(), &route.fragment());
            }
            (Destination::Run | Destination::Lesson(..), Some(run), None) if program::peek(run).is_none() => {
                self.return_to_run(run)?;
            }
            (_, Some(_), _) => self.open_link(&route.fragment(), Screen::Run)?,
            (_, None, _) => {}
        }
        if self.state().has_run() {
            self.update(|state| state.layout = route.layout);
            self.return_to_playback(&place);
        }
        Ok(())
    }

    /// Adds a [place](Actions::place) to the screen that its address has just opened. A place is ignored if it is damaged, or if
    /// its lesson has another run by now.
    pub(super) fn restore_progress(&self, text: &str) {
        let Ok(place) = serde_json::from_str::<Place>(text) else { return };
        let (route, state) = (Route::parse(&place.address).0, self.state());
        if !state.has_run() || route.destination != state.screen.destination() {
            return;
        }
        match (state.activity(), &route.run) {
            (Some(Activity::Lesson(progress)), Some(run)) if self.is_of_present_scenario(run) => {
                let step = self.return_to_step(&progress.lesson, progress.step, &place);
                self.report(step.and_then(|()| self.return_to_run(run)));
                if place.playing {
                    self.play();
                }
            }
            (Some(Activity::Lesson(_)), _) => return,
            (Some(challenge), _) => {
                self.work_on(challenge.clone().with_help(Helped { hints: place.hints, watching: false }));
            }
            (None, _) => {}
        }
        self.return_to_playback(&place);
    }

    fn return_to_playback(&self, place: &Place) {
        let select_speed = if self.state().activity().is_some() { Player::borrow_speed } else { Player::set_speed };
        self.playback.change(|player| {
            if let Some(speed) = place.speed {
                select_speed(player, speed);
            }
            if let Some(beat) = place.beat {
                player.return_to_beat(beat);
            }
        });
    }

    /// Opens a step of a lesson with the learner's answer and the reply to it.
    fn return_to_step(&self, lesson: &Rc<Lesson>, step: usize, place: &Place) -> Result<(), String> {
        self.set_step(lesson.clone(), step.min(pages(lesson) - 1))?;
        let Some(opened) = self.state().lesson().cloned() else { return Ok(()) };
        let progress = LessonProgress {
            answer: place.answer.as_ref().map(|StoredAnswer(answer)| answer.clone()),
            feedback: place.feedback.clone().map(|(right, text)| Feedback { right, text }),
            helped: Helped { hints: place.hints, watching: place.watching },
            ..opened
        };
        if let (Some(question), Some((false, _)), Some(mut session)) =
            (progress.question(), &place.feedback, lesson.open(progress.step)?)
        {
            session.run_until(question.until.clone());
            self.update(|state| state.right_answer = RightAnswer::of(question, session.world()));
        }
        self.work_on(Activity::Lesson(progress));
        Ok(())
    }

    fn return_to_run(&self, run: &str) -> Result<(), String> {
        let (recording, _) = link::decode(run)?;
        self.playback.change(|player| player.return_to(recording))?;
        let scenario = Rc::new(self.playback.scenario());
        self.update(|state| state.scenario = scenario);
        Ok(())
    }
}
