//! What a learner does in lessons and challenges.

use super::{Actions, named_student};
use crate::courses;
use crate::courses::{Courses, Done};
use crate::state::{Action, Screen, State};
use crate::{address, dom, results};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::class::CLAIM;
use consensus_engine::learning::grade::{belongs, grade};
use consensus_engine::learning::lesson::{Answer, Exercise};
use consensus_engine::learning::{Challenge, Lesson, rescue};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Condition, Scheduler};
use consensus_engine::session::Session;
use consensus_presentation::homework::student_of;
use consensus_presentation::learning::course::{Attempt, Course, Progress, pages};
use consensus_presentation::learning::help::{Helped, Offer};
use consensus_presentation::player::Player;
use consensus_presentation::{headline, learning};
use gloo::events::EventListener;
use serde_json::json;
use std::rc::Rc;
use yew::prelude::*;

/// The place in [`consensus_presentation::player::SPEEDS`] of the speed for challenges: some take seconds of virtual time.
const CHALLENGE_SPEED: usize = 6;

impl Actions {
    /// Opens a step of a lesson, with its run. A run that is to be changed plays.
    pub fn open_step(&self, lesson: Rc<Lesson>, step: usize) {
        match lesson.open(step) {
            Ok(Some(session)) => self.take(session),
            // The run of the step before goes on.
            Ok(None) => {
                self.details(None);
                self.show(Screen::Stage);
            }
            Err(sentence) => return self.refuse(sentence),
        }
        let exercise = lesson.steps.get(step).map(|step| &step.exercise);
        if let Some(Exercise::Question(question)) = exercise {
            self.playback.change(|player| player.set_pace(&question.until));
            self.playback.change(Player::ask);
        }
        let changes = matches!(exercise, Some(Exercise::Tasks { .. }));
        show_address(&format!("lesson={}&step={}", lesson.id, step + 1));
        self.work_on(Course::lesson(lesson, step));
        if changes && !dom::reduced_motion() {
            self.playback.play();
        }
    }

    /// Loads a lesson and opens it, or the list of lessons if the present collection does not have it.
    pub fn open_lesson(&self, id: &'static str) {
        address::remember(&self.playback);
        let actions = self.clone();
        yew::platform::spawn_local(async move {
            let courses = courses::load().await.map(Rc::new);
            let lesson =
                courses.iter().find_map(|courses| courses.all_lessons().find(|lesson| lesson.id == id).cloned());
            actions.dispatch(Action::Courses(courses));
            match lesson {
                Some(lesson) => actions.open_step(lesson, 0),
                None => actions.show(Screen::Lessons),
            }
        });
    }

    /// Goes on after a step. After the last one the lesson is finished.
    pub fn next_step(&self, lesson: Rc<Lesson>, step: usize) {
        if step + 1 < pages(&lesson) {
            return self.open_step(lesson, step + 1);
        }
        Done::lesson(&lesson.id);
        self.dispatch(Action::Course(None));
        self.show(Screen::Lessons);
    }

    /// Opens a challenge at the beginning of its run. A personal one first asks for the student's ID.
    pub fn open_challenge(&self, challenge: Rc<Challenge>) {
        let Some(challenge) = self.instance_for(challenge, named_student()) else { return };
        match challenge.open() {
            Ok(session) => {
                self.take(session);
                self.obey(&challenge);
                if challenge.scenario.network.scheduler == Scheduler::Manual {
                    // The first messages come to where they wait.
                    self.playback.play();
                }
            }
            Err(sentence) => return self.refuse(sentence),
        }
        show_address(&format!("challenge={}", challenge.id));
        self.work_on(Course::challenge(challenge));
    }

    /// Lets the rules of a challenge hold. Where a person delivers the messages, each one can be followed; other runs go faster.
    fn obey(&self, challenge: &Rc<Challenge>) {
        self.playback.change(|player| player.obey(challenge.clone()));
        if challenge.scenario.network.scheduler != Scheduler::Manual {
            self.playback.change(|player| player.borrow_speed(CHALLENGE_SPEED));
        }
    }

    /// Opens a challenge with the run of a link. If the link has none, the challenge begins again; if the run belongs to another
    /// scenario, it opens without the challenge.
    fn resume_challenge(&self, challenge: Rc<Challenge>, link: &str) {
        let recording = match address::read(link) {
            Ok(opened) => opened.recording,
            Err(sentence) => {
                self.open_challenge(challenge);
                if link.len() > 1 {
                    self.refuse(sentence);
                }
                return;
            }
        };
        let Some(challenge) = self.instance_for(challenge, student_of(&recording.scenario)) else { return };
        self.open_link(link);
        if !belongs(&challenge, &recording) {
            return;
        }
        self.obey(&challenge);
        self.work_on(Course::Challenge(Attempt::resume(challenge, &recording, link)));
    }

    /// Begins a challenge or the tasks of a lesson again. The hints stay.
    pub fn try_again(&self, course: &Course) {
        let fresh = self.reopen(course);
        self.dispatch(Action::Course(Some(fresh.with_help(Helped { watching: false, ..course.helped() }))));
    }

    /// Opens a challenge or a step of a lesson at its beginning, and returns it.
    fn reopen(&self, course: &Course) -> Course {
        match course {
            Course::Lesson(Progress { lesson, step, .. }) => {
                self.open_step(lesson.clone(), *step);
                Course::lesson(lesson.clone(), *step)
            }
            Course::Challenge(Attempt { challenge, .. }) => {
                self.open_challenge(challenge.clone());
                Course::challenge(challenge.clone())
            }
        }
    }

    /// Shows the next hint, or plays the solution after the last one.
    pub fn take_help(&self, course: &Course) {
        let helped = course.helped();
        if course.offer() != Some(Offer::Solution) {
            let helped = Helped { hints: helped.hints + 1, ..helped };
            return self.dispatch(Action::Course(Some(course.clone().with_help(helped))));
        }
        let solution = match course.solution() {
            Ok(solution) => solution,
            Err(sentence) => return self.refuse(sentence),
        };
        let watching = self.reopen(course).with_help(Helped { watching: true, ..helped });
        let Some(session) = solution else { return self.work_on(watching) };
        let manual = session.world().network().manual();
        self.take(session);
        if !manual {
            self.playback.change(|player| player.set_pace(&Condition::All(watching.awaited())));
        }
        self.work_on(watching);
        if !dom::reduced_motion() {
            self.playback.play();
        }
    }

    /// Shows a lesson or a challenge, and lets its run wait for what it needs.
    fn work_on(&self, course: Course) {
        self.playback.change(|player| player.watch(course.awaited()));
        scroll_up();
        self.dispatch(Action::Course(Some(course)));
    }

    fn take(&self, session: Session) {
        let scenario = Rc::new(session.scenario().clone());
        self.playback.change(|player| player.take(session));
        self.dispatch(Action::Run(scenario, None));
    }

    /// Shows the verdict on a challenge.
    pub fn finish_challenge(&self, mut attempt: Attempt) {
        self.playback.pause();
        if attempt.met() {
            // What follows needs the room.
            self.details(None);
            Done::challenge(&attempt.challenge.id);
            attempt.solved = address::link(&self.playback).ok().map(|link| match attempt.challenge.solution {
                Solution::Impossible { .. } => format!("{link}&{CLAIM}"),
                Solution::Steps(_) => link,
            });
            attempt.solved.iter().for_each(|link| address::replace(link));
            results::announce(&json!({"kind": "challenge", "id": attempt.challenge.id, "link": attempt.solved}));
        }
        self.dispatch(Action::Course(Some(Course::Challenge(attempt))));
    }

    /// Says whether a challenge can still be won. If not, the run goes back to the last moment at which it could.
    pub fn back_to_last_chance(&self, attempt: &Attempt) {
        let (recording, now) = self.playback.read(|session, _| (session.recording(), session.world().events()));
        let Some(event) = rescue::last_chance(&attempt.challenge, &recording) else { return };
        if event >= now.into() {
            return self.notify(learning::words::STILL_POSSIBLE.to_owned());
        }
        self.playback.seek(event as u32);
        self.dispatch(Action::Course(Some(Course::Challenge(Attempt { grade: None, ..attempt.clone() }))));
        self.notify(learning::words::POSSIBLE_AGAIN.to_owned());
    }

    /// Plays the steps that broke a protocol again, on the correct one.
    pub fn restore_rule(&self) {
        let recording = self.playback.read(|session, _| session.recording());
        let outside = self.playback.view().broken.is_some_and(|broken| broken.outside.is_some());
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
            self.dispatch(Action::Answer(Answer::Command(value)));
        }
    }

    /// Takes the present moment as the answer to a question, and shows the right one.
    pub fn point_at_moment(&self, progress: &Progress) {
        let Some((progress, right)) = self.playback.read(|session, _| progress.pointed(session)) else { return };
        self.playback.seek(right);
        self.dispatch(Action::Course(Some(Course::Lesson(progress))));
    }

    /// Judges the answer or the challenge, now that the run has come to what was awaited.
    fn judge(&self, course: &Course) {
        match course {
            Course::Lesson(progress) => {
                let Some(progress) = self.playback.read(|session, _| progress.judged(session)) else { return };
                scroll_up();
                self.dispatch(Action::Course(Some(Course::Lesson(progress))));
            }
            Course::Challenge(attempt) if attempt.open() => {
                let recording = self.playback.read(|session, _| session.recording());
                let grade = Some(grade(&attempt.challenge, &recording));
                self.finish_challenge(Attempt { grade, ..attempt.clone() });
            }
            Course::Challenge(_) => {}
        }
    }
}

/// Lets time run once a question is answered, and judges the lesson or the challenge when what it awaits has come.
#[hook]
pub fn use_course(actions: &Actions, state: &State) {
    let answered =
        matches!(&state.course, Some(Course::Lesson(progress)) if progress.answered() && progress.feedback.is_none());
    use_effect_with(answered, {
        let (playback, course) = (actions.playback.clone(), state.course.clone());
        move |answered| {
            if let (true, Some(course)) = (*answered, &course) {
                playback.change(|player| player.watch(course.awaited()));
                if dom::reduced_motion() { playback.change(Player::hurry) } else { playback.play() }
            }
        }
    });
    // A challenge is judged again after each intervention, and where the run ends.
    let all = !state.view.held.is_empty() && state.view.held.iter().all(|held| *held);
    let over = state.view.clock.over && !state.view.clock.by_hand;
    use_effect_with((all.then_some(state.view.held_after), over), {
        let (actions, course) = (actions.clone(), state.course.clone());
        move |(all, over)| match &course {
            Some(course) if all.is_some() || *over && matches!(course, Course::Challenge(_)) => actions.judge(course),
            _ => {}
        }
    });
}

/// Shows the head of a lesson: on a phone, the learner may have scrolled down to the answers or to the nodes.
fn scroll_up() {
    gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Goes to the address of a lesson or a challenge.
fn show_address(own: &str) {
    if !dom::search().ends_with(own) {
        dom::push_address(&with_collection(own));
    }
}

/// Returns the address of a lesson or a challenge. The collection and the student stay there.
pub fn with_collection(own: &str) -> String {
    let kept = |name| dom::escaped_parameter(name).map(|value| format!("{name}={value}&")).unwrap_or_default();
    format!("?{}{}{own}", kept("lessons"), kept("student"))
}

/// Returns whether the address names a lesson or a challenge.
pub fn names_course() -> bool {
    names_lesson() || dom::parameter("challenge").is_some()
}

/// Returns whether the address names a lesson. Its steps have runs of their own, so the address needs none.
pub fn names_lesson() -> bool {
    dom::parameter("lesson").is_some()
}

/// Opens the lesson or the challenge that the address names. Returns false if there is none.
fn open_named(actions: &Actions, courses: &Courses) -> bool {
    let [lesson, challenge] = [dom::parameter("lesson"), dom::parameter("challenge")];
    if let Some(lesson) = courses.all_lessons().find(|own| Some(&own.id) == lesson.as_ref()) {
        let step = dom::parameter("step").and_then(|step| step.parse::<usize>().ok()).unwrap_or(1);
        actions.open_step(lesson.clone(), step.clamp(1, pages(lesson)) - 1);
    } else if let Some(own) = courses.all_challenges().find(|own| Some(&own.id) == challenge.as_ref()) {
        actions.resume_challenge(own.clone(), &dom::hash());
    } else {
        return false;
    }
    true
}

/// Follows the browser's back and forward buttons between screens, and between the steps of a lesson.
#[hook]
pub fn use_history(actions: &Actions, state: &State) {
    let courses = state.courses.as_ref().and_then(|courses| courses.as_ref().ok().cloned());
    let actions = actions.clone();
    // Collections are large, and this runs for each frame: their places in memory are compared, not their contents.
    use_effect_with((courses.as_ref().map(Rc::as_ptr), state.course.is_some()), move |&(_, learning)| {
        let listener = EventListener::new(&gloo::utils::window(), "popstate", move |_| {
            if !courses.as_ref().is_some_and(|courses| open_named(&actions, courses)) {
                // Browsers report no new link if the rest of the address differs, too.
                if (learning || names_course()) && dom::hash().len() > 1 {
                    actions.open_link(&dom::hash());
                }
                actions.dispatch(Action::Course(None));
                actions.show_screen_in_history();
            }
        });
        move || drop(listener)
    });
}

/// Loads the lessons and challenges when they are needed, and opens the one that the address names.
#[hook]
pub fn use_courses(actions: &Actions, state: &State) {
    let needed = matches!(state.screen, Screen::Lessons | Screen::Remember) || names_course();
    let learning = state.course.is_some() || state.screen == Screen::Homework;
    use_effect_with((state.courses.is_some(), learning), move |&(loaded, learning)| {
        // A reload must not return to a lesson that is over.
        if loaded && !learning && names_course() {
            dom::replace_address(&with_collection(""));
        }
    });
    use_effect_with(needed && state.courses.is_none(), {
        let actions = actions.clone();
        move |missing| {
            if !missing {
                return;
            }
            yew::platform::spawn_local(async move {
                let courses = courses::load().await.map(Rc::new);
                let named = match &courses {
                    // A lesson or a challenge from a file has written the address itself.
                    _ if learning || !names_course() => Ok(()),
                    Ok(courses) if open_named(&actions, courses) => Ok(()),
                    Ok(_) => Err(learning::words::NOT_IN_COLLECTION.to_owned()),
                    Err(sentence) => Err(sentence.clone()),
                };
                actions.dispatch(Action::Courses(courses));
                if let Err(sentence) = named {
                    actions.refuse(sentence);
                }
            });
        }
    });
}
