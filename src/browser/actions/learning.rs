//! What a learner does in lessons and challenges.

mod bookmark;
mod versions;

use super::Actions;
use super::challenge::drafted;
use super::navigation::Opening;
use crate::courses::{self, Course};
use crate::route::{Destination, Page, Route};
use crate::state::{Activity, LessonProgress, Notice, Screen, State};
use crate::{address, dom, learner, results};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::grade::{belongs, grade};
use consensus_engine::learning::internal::Stamp;
use consensus_engine::learning::lesson::{Answer, Exercise};
use consensus_engine::learning::{Challenge, Lesson, rescue};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Condition, Scheduler, link};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_presentation::homework::{student_of, words::internal::CHANGED};
use consensus_presentation::learning::course::Attempt;
use consensus_presentation::learning::help::{Helped, Offer};
use consensus_presentation::learning::right_answer::RightAnswer;
use consensus_presentation::player::Player;
use consensus_presentation::record::Record;
use consensus_presentation::record::internal::{end, next_page, pass};
use consensus_presentation::{headline, learning};
use serde_json::json;
use std::rc::Rc;
use yew::prelude::*;

/// The place in [`consensus_presentation::player::SPEEDS`] of the speed for challenges: some take seconds of virtual time.
const CHALLENGE_SPEED: usize = 6;

impl Actions {
    /// Returns the lessons and challenges, and loads them if they are not there yet. An error is one sentence.
    pub async fn course(&self) -> Result<Rc<Course>, String> {
        if let Some(Ok(course)) = &self.state().course {
            return Ok(course.clone());
        }
        let course = courses::load().await.map(Rc::new);
        // A collection from the visitor's disk may have come first.
        self.update(|state| state.course = state.course.take().filter(Result::is_ok).or(Some(course.clone())));
        course
    }

    /// Loads the lesson or the challenge of a route: from the collection, or from the file that was opened in this tab. An
    /// address that `names_step` of a lesson opens that step.
    pub(super) async fn find_activity(&self, route: &Route, names_step: bool) -> Result<Opening, String> {
        let (actions, link) = (self.clone(), route.fragment());
        if let Destination::Lesson(id, step) | Destination::ReleasedStep(id, step) = &route.destination {
            let lesson = self.find_lesson(id).await?;
            let asked = (names_step || *step > 0).then_some(step + route.destination.added_steps(lesson.steps.len()));
            return Ok(Box::new(move || actions.begin_lesson(lesson, asked)));
        }
        let (course, missing) = self.course_or_empty().await;
        let challenge = match &route.destination {
            Destination::Challenge(id) => {
                courses::find_challenge(&course, id).await?.or_else(|| drafted().find(|own| own.id == *id))
            }
            _ => None,
        };
        Ok(match (challenge, route.run.is_some()) {
            (Some(challenge), true) => Box::new(move || actions.resume_challenge(challenge, &link)),
            (Some(challenge), false) => Box::new(move || actions.set_challenge(challenge)),
            // The link of a student whose challenge came as a file shows the bare run.
            (None, true) => Box::new(move || actions.open_link(&link, Screen::Run).map(|()| actions.refuse(missing))),
            (None, false) => return Err(missing),
        })
    }

    /// Loads a lesson, if possible without waiting for the whole course.
    async fn find_lesson(&self, id: &str) -> Result<Rc<Lesson>, String> {
        if self.state().course.is_none()
            && let Some(lesson) = courses::find_shipped_lesson(id).await
        {
            return Ok(lesson);
        }
        let (course, missing) = self.course_or_empty().await;
        courses::find_lesson(&course, id).await?.ok_or(missing)
    }

    /// Returns the course, which is empty if it cannot be loaded, and the error message for an item that it lacks.
    async fn course_or_empty(&self) -> (Rc<Course>, String) {
        match self.course().await {
            Ok(course) => (course, learning::words::NOT_IN_COLLECTION.to_owned()),
            Err(message) => (Rc::default(), message),
        }
    }

    /// Shows a lesson at the step that is `asked` for, or where the learner has left it.
    pub(super) fn begin_lesson(&self, lesson: Rc<Lesson>, asked: Option<usize>) -> Result<(), String> {
        let step = bookmark::opening(&lesson, asked);
        self.set_step(lesson, step)
    }

    /// Goes to a step of a lesson.
    pub fn open_step(&self, lesson: Rc<Lesson>, step: usize) {
        self.report(self.visit(|| self.set_step(lesson, step)));
    }

    /// Shows a step of a lesson, with its run. A run that is to be changed plays.
    pub(super) fn set_step(&self, lesson: Rc<Lesson>, step: usize) -> Result<(), String> {
        let activity = Activity::lesson(lesson.clone(), step);
        let goes_on =
            self.state().lesson().is_some_and(|before| before.lesson.id == lesson.id && before.step + 1 == step);
        // The learner's own run goes on after tasks. Whoever comes from elsewhere gets that of the author's solution.
        let solved = || if goes_on { None } else { (0..step).rev().find_map(|before| lesson.solved(before).ok()) };
        match lesson.open(step)?.or_else(solved) {
            Some(session) => self.take(session, activity),
            None => {
                self.set_screen(Screen::Activity(activity.clone()));
                self.work_on(activity);
            }
        }
        match lesson.steps.get(step).map(|step| &step.exercise) {
            Some(Exercise::Question(question)) => {
                self.playback.change(|player| player.set_pace(&question.until));
                self.playback.change(Player::ask);
            }
            Some(Exercise::Tasks { .. }) => self.play(),
            _ => {}
        }
        bookmark::set(&lesson, step);
        Ok(())
    }

    /// Goes on after a step, and to the list of lessons after the last one.
    pub fn next_step(&self, lesson: Rc<Lesson>, step: usize) {
        // A quick click can come before the effect that notes this.
        self.note_pass();
        // A frame shows each step to each reader.
        let record = if address::embedded() { Record::default() } else { learner::record() };
        if let Some(next) = next_page(&record, &lesson, step) {
            return self.open_step(lesson, next);
        }
        self.end_lesson(&lesson);
        if self.holds_item() {
            return self.notify(consensus_presentation::labels::host::END_OF_LESSON.to_owned());
        }
        self.go(Page::Lessons);
    }

    /// Notes it in the record if the learner has passed the present page of a lesson.
    fn note_pass(&self) {
        if let Some((id, step)) = passed(&self.state()) {
            learner::update(|record| pass(record, &id, &[step]));
        }
    }

    /// Notes and reports that the learner leaves a lesson at its end, whether it is done or not.
    pub fn end_lesson(&self, lesson: &Lesson) {
        let done = learner::update(|record| end(record, lesson));
        bookmark::clear(lesson);
        results::announce(&json!({"kind": "lesson", "id": lesson.id, "done": done}));
    }

    /// Answers the question of the lesson, or a part of it.
    pub fn answer(&self, answer: Answer) {
        self.update(|state| {
            if let Screen::Activity(Activity::Lesson(progress)) = &mut state.screen {
                progress.answer(answer);
            }
        });
        // The learner can leave in many ways before the run has come to the verdict.
        if let Some(progress) = self.state().lesson().filter(|progress| progress.answered() && progress.will_be_right())
        {
            learner::update(|record| pass(record, &progress.lesson.id, &[progress.step]));
        }
    }

    /// Shows how the present lesson or challenge has gone on.
    fn set_activity(&self, activity: Activity) {
        self.update(|state| {
            if let Screen::Activity(present) = &mut state.screen {
                *present = activity;
            }
        });
    }

    /// Shows how the attempt at the present challenge has gone on.
    pub fn attempt(&self, attempt: Attempt) {
        self.set_activity(Activity::Challenge(attempt));
    }

    /// Goes to the beginning of a challenge. A personal one first asks for the student's ID.
    pub fn open_challenge(&self, challenge: Rc<Challenge>) {
        self.report(self.visit(|| self.set_challenge(challenge)));
    }

    pub(super) fn set_challenge(&self, challenge: Rc<Challenge>) -> Result<(), String> {
        let Some(challenge) = self.instance_for(challenge, address::student()) else { return Ok(()) };
        self.take(challenge.open()?, Activity::challenge(challenge.clone()));
        self.obey(&challenge);
        if versions::is_outdated(&challenge) {
            self.notify(CHANGED.to_owned());
        }
        if challenge.scenario.network.scheduler == Scheduler::Manual {
            // The first messages come to where they wait.
            self.playback.play();
        }
        Ok(())
    }

    /// Lets the rules of a challenge hold. Where a person delivers the messages, each one can be followed; other runs go faster.
    fn obey(&self, challenge: &Rc<Challenge>) {
        self.playback.change(|player| player.obey(challenge.clone()));
        if challenge.scenario.network.scheduler != Scheduler::Manual {
            self.playback.change(|player| player.borrow_speed(CHALLENGE_SPEED));
        }
    }

    /// Opens a challenge with the run of a link. If the link is damaged, the challenge begins again; if the run belongs to
    /// another scenario, it opens without the challenge.
    fn resume_challenge(&self, challenge: Rc<Challenge>, link: &str) -> Result<(), String> {
        let recording = match link::decode(link) {
            Ok((recording, _)) => recording,
            Err(sentence) => return self.set_challenge(challenge).map(|()| self.refuse(sentence)),
        };
        let Some(challenge) = self.instance_for(challenge, student_of(&recording.scenario)) else { return Ok(()) };
        self.open_link(link, Screen::Run)?;
        if versions::is_for_another(&challenge, link) && !grade(&challenge, &recording).met {
            self.notify(CHANGED.to_owned());
        }
        if belongs(&challenge, &recording) {
            self.obey(&challenge);
            let mut attempt = Attempt::resume(challenge, &recording, link);
            // An attempt that is still under way goes on without a verdict.
            let clock = self.playback.view().clock;
            attempt.grade = attempt.grade.filter(|grade| grade.met || clock.over && !clock.by_hand);
            self.work_on(Activity::Challenge(attempt));
        }
        Ok(())
    }

    /// Returns whether a challenge has changed since the learner solved it.
    pub fn has_changed(&self, challenge: &Challenge) -> bool {
        versions::has_changed(challenge)
    }

    /// Goes to the run with which the learner has solved a challenge before.
    pub fn open_solved(&self, challenge: Rc<Challenge>, link: &str) {
        self.report(self.visit(|| self.resume_challenge(challenge, link)));
    }

    /// Begins a challenge or the tasks of a lesson again. The hints stay.
    pub fn try_again(&self, activity: &Activity) {
        let fresh = self.reopen(activity);
        self.set_activity(fresh.with_help(Helped { watching: false, ..activity.helped() }));
    }

    /// Opens a challenge or a step of a lesson at its beginning, and returns it.
    fn reopen(&self, activity: &Activity) -> Activity {
        match activity {
            Activity::Lesson(LessonProgress { lesson, step, .. }) => {
                self.open_step(lesson.clone(), *step);
                Activity::lesson(lesson.clone(), *step)
            }
            Activity::Challenge(Attempt { challenge, .. }) => {
                self.open_challenge(challenge.clone());
                Activity::challenge(challenge.clone())
            }
        }
    }

    /// Shows the next hint, or plays the solution after the last one.
    pub fn take_help(&self, activity: &Activity) {
        let helped = activity.helped();
        if activity.offer() != Some(Offer::Solution) {
            let helped = Helped { hints: helped.hints + 1, ..helped };
            self.update(|state| state.hints = Some((state.screen.destination(), helped.hints)));
            return self.set_activity(activity.clone().with_help(helped));
        }
        let solution = match activity.solution() {
            Ok(solution) => solution,
            Err(sentence) => return self.refuse(sentence),
        };
        let own_attempt = self.shown_route().ok().and_then(|route| route.run);
        self.update(|state| state.own_attempt = own_attempt);
        let watching = self.reopen(activity).with_help(Helped { watching: true, ..helped });
        self.work_on(watching.clone());
        self.remember();
        let Some(session) = solution else { return };
        let manual = session.world().network().manual();
        self.take(session, watching.clone());
        if !manual {
            self.playback.change(|player| player.set_pace(&Condition::All(watching.awaited())));
        }
        self.play();
    }

    /// Shows a lesson or a challenge, and lets its run wait for what it needs.
    pub(super) fn work_on(&self, activity: Activity) {
        self.playback.change(|player| player.watch(activity.awaited()));
        let (destination, helped) = (Screen::Activity(activity.clone()).destination(), activity.helped());
        self.update(|state| {
            // Hints outlast a look at another screen.
            let taken = state.hints.as_ref().filter(|(own, _)| *own == destination).map_or(0, |(_, hints)| *hints);
            state.screen = Screen::Activity(activity.with_help(Helped { hints: taken.max(helped.hints), ..helped }));
        });
        self.playback.publish();
    }

    /// Shows the verdict on a challenge.
    pub fn finish_challenge(&self, mut attempt: Attempt) {
        self.playback.pause();
        // On a phone, the learner has scrolled down to the nodes.
        dom::scroll_to_top();
        if attempt.met() {
            // What follows needs the space.
            self.details(None);
            let stamp = Stamp::of(&attempt.challenge);
            attempt.solved = self.link().ok().map(|link| match attempt.challenge.solution {
                Solution::Impossible { .. } => stamp.claim(&link),
                Solution::Steps(_) => stamp.solution(&link),
            });
            versions::note_solved(&attempt.challenge);
            learner::solve_challenge(&attempt.challenge, attempt.solved.as_deref());
        }
        self.attempt(attempt.clone());
        // A SCORM package reads the address when it hears of a result.
        self.remember();
        if attempt.met() {
            results::announce(&json!({"kind": "challenge", "id": attempt.challenge.id, "link": attempt.solved}));
        }
    }

    /// Says whether a challenge can still be won. If not, the run goes back to the last moment at which it could.
    pub fn back_to_last_chance(&self, attempt: &Attempt) {
        let (recording, now) = self.playback.read(|session, _| (session.recording(), session.world().events()));
        let Some(event) = rescue::last_chance(&attempt.challenge, &recording) else { return };
        if event >= now.into() {
            return self.notify(learning::words::STILL_POSSIBLE.to_owned());
        }
        self.playback.seek(event as u32);
        self.attempt(Attempt { grade: None, ..attempt.clone() });
        self.notice(Some(Notice::Warning(learning::words::POSSIBLE_AGAIN.to_owned())));
    }

    /// Plays the steps that broke a protocol again, on the correct one.
    pub fn restore_rule(&self) {
        let recording = self.playback.read(|session, _| session.recording());
        let has_too_many_liars = self.playback.read(|session, _| session.world().too_many_liars().is_some());
        let outside = has_too_many_liars || self.playback.view().broken.is_some_and(|broken| broken.outside.is_some());
        match Challenge::on_correct_protocol(recording) {
            Ok(mut scenario) => {
                scenario.title = headline::words::RESTORED.to_owned();
                let within = headline::words::restored(scenario.protocol.problem);
                scenario.watch = if outside { headline::words::RESTORED_OUTSIDE } else { within }.to_owned();
                scenario.opens_at_us.get_or_insert(0);
                self.try_start(scenario);
            }
            Err(sentence) => self.refuse(sentence),
        }
    }

    /// Takes a command in a list as the answer to a question.
    pub fn point_at_command(&self, node: NodeId, position: u64) {
        let value = self.playback.read(|session, _| {
            let world = session.world();
            Some(world.values().show(world.cluster().log_entry(node, position)?.command.value))
        });
        if let Some(value) = value {
            self.answer(Answer::Command(value));
        }
    }

    /// Takes the present moment as the answer to a question, and shows the right one.
    pub fn point_at_moment(&self, progress: &LessonProgress) {
        let Some((progress, right)) = self.playback.read(|session, _| progress.pointed(session)) else { return };
        self.playback.seek(right);
        self.reply(progress, Session::head);
    }

    /// Shows the reply to an answer, and after a wrong one the right answer. `world` returns the run that has judged it.
    fn reply(&self, progress: LessonProgress, world: fn(&Session) -> &World) {
        let is_wrong = progress.feedback.as_ref().is_some_and(|reply| !reply.right);
        let question = if is_wrong { progress.question() } else { None };
        let right = self.playback.read(|session, _| RightAnswer::of(question?, world(session)));
        self.update(|state| state.right_answer = right);
        self.set_activity(Activity::Lesson(progress));
    }

    /// Judges the answer or the challenge, now that the run has come to what was awaited.
    fn judge(&self, activity: &Activity) {
        match activity {
            Activity::Lesson(progress) => {
                let Some(progress) = self.playback.read(|session, _| progress.judged(session)) else { return };
                // On a phone, the learner may have scrolled down to the answers or to the nodes.
                dom::scroll_to_top();
                self.reply(progress, Session::world);
            }
            Activity::Challenge(attempt) if attempt.open() => {
                let recording = self.playback.read(|session, _| session.recording());
                let grade = Some(grade(&attempt.challenge, &recording));
                self.finish_challenge(Attempt { grade, ..attempt.clone() });
            }
            Activity::Challenge(_) => {}
        }
    }
}

/// Returns the id of the present lesson and its present page, if the learner has passed that page.
fn passed(state: &State) -> Option<(String, usize)> {
    let progress = state.lesson()?;
    let passes = match progress.exercise() {
        Exercise::Question(_) => progress.feedback.as_ref().is_some_and(|reply| reply.right),
        Exercise::Tasks { .. } => progress.finished(&state.view.held) && !progress.helped.watching,
        Exercise::Read | Exercise::Challenges(_) => !address::embedded(),
    };
    passes.then(|| (progress.lesson.id.clone(), progress.step))
}

/// Lets time run once a question is answered, notes passed steps, and judges the lesson or the challenge when what it awaits has come.
#[hook]
pub fn use_activity(actions: &Actions, state: &State) {
    let answered = state.lesson().is_some_and(|progress| progress.answered() && progress.feedback.is_none());
    use_effect_with(answered, {
        let (playback, activity) = (actions.playback.clone(), state.activity().cloned());
        move |answered| {
            if let (true, Some(activity)) = (*answered, &activity) {
                playback.change(|player| player.watch(activity.awaited()));
                if dom::reduced_motion() { playback.change(Player::hurry) } else { playback.play() }
            }
        }
    });
    use_effect_with(passed(state), {
        let actions = actions.clone();
        move |_| actions.note_pass()
    });
    // A challenge is judged again after each intervention, and where the run ends.
    let all = !state.view.held.is_empty() && state.view.held.iter().all(|held| *held);
    let over = state.view.clock.over && !state.view.clock.by_hand;
    use_effect_with((all.then_some(state.view.held_after), over), {
        let (actions, activity) = (actions.clone(), state.activity().cloned());
        move |(all, over)| {
            let is_due = |own: &&Activity| all.is_some() || *over && matches!(own, Activity::Challenge(_));
            activity.iter().filter(is_due).for_each(|activity| actions.judge(activity));
        }
    });
}
