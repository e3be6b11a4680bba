//! Plays every lesson step and slide as the page does, and tests that a screen reader announces each *beat* (narrated
//! step) and each verdict exactly once.

use consensus_engine::learning::Slide;
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::lesson::{Answer, Answers, Exercise};
use consensus_engine::session::Session;
use consensus_presentation::player::{Announcer, Player};
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Condition, Verb, library, link};
use consensus_teaching::learning::course::{Activity, LessonProgress};
use consensus_teaching::learning::right_answer::RightAnswer;
use consensus_views::setup;
use test_support::ensure;

/// A simulated page, which records all screen reader announcements.
struct Page {
    player: Player,
    announcer: Announcer,
    activity: Option<Activity>,
    heard: Vec<String>,
}

impl Page {
    fn new(session: Session, activity: Option<Activity>) -> Page {
        let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
        let mut player = Player::new(Session::try_new(setup::opening()).unwrap(), options, || 0.0);
        player.take(session);
        player.watch(activity.iter().flat_map(Activity::awaited).collect());
        Page { player, announcer: Announcer::new(activity.is_none()), activity, heard: Vec::new() }
    }

    /// Returns what is announced now.
    fn render(&mut self) -> Vec<String> {
        let view = self.player.view();
        let verdicts = self.activity.iter().flat_map(|activity| activity.verdicts(&view.held, None, None)).collect();
        let news = self.announcer.news(Some((&self.player, &view)), verdicts);
        let news: Vec<String> = news.into_iter().map(|announcement| announcement.text).collect();
        self.heard.extend(news.clone());
        news
    }

    /// Plays the run until it stops by itself. Returns what is announced on the way.
    fn play(&mut self) -> Vec<String> {
        let first = self.heard.len();
        self.player.play();
        for frame in 0..2000 {
            self.player.advance(f64::from(frame) * 100.0);
            if !self.player.playing() {
                break;
            }
            if frame % 4 == 0 {
                self.render();
            }
        }
        self.render();
        assert_eq!(self.render(), [""; 0], "nothing has changed");
        self.heard[first..].to_vec()
    }

    fn is_done(&mut self) -> bool {
        self.player.view().held.iter().all(|held| *held)
    }

    fn times(&self, text: &str) -> usize {
        self.heard.iter().filter(|heard| *heard == text).count()
    }
}

/// Returns each step of each lesson at its beginning, with its name.
fn steps() -> impl Iterator<Item = (String, LessonProgress)> {
    crate::learning::lessons().into_iter().flat_map(|lesson| {
        (0..lesson.steps.len()).map(move |step| {
            let Activity::Lesson(progress) = Activity::lesson(lesson.clone(), step) else { unreachable!() };
            (format!("{} {}", lesson.id, step + 1), progress)
        })
    })
}

fn answer_correctly(mut progress: LessonProgress) -> Result<(), String> {
    let (question, open) = (progress.question().unwrap().clone(), progress.lesson.clone());
    let open = || open.open(progress.step).unwrap().unwrap();
    let (mut page, mut ahead) = (Page::new(open(), Some(Activity::Lesson(progress.clone()))), open());
    ahead.run_until(question.until.clone());
    let right = RightAnswer::of(&question, ahead.world()).unwrap().answers.remove(0);
    page.player.set_pace(&question.until);
    page.player.ask();
    page.render();
    if let (Answers::Moment { .. }, Answer::Moment(event)) = (&question.answers, &right) {
        page.player.seek(*event);
        progress = progress.pointed(page.player.session()).unwrap().0;
    } else {
        progress.answer(right);
        ensure!(progress.will_be_right());
        page.player.watch(Activity::Lesson(progress.clone()).awaited());
        page.play();
        ensure!(page.is_done(), "the run stops before the verdict");
        progress = progress.judged(page.player.session()).unwrap();
    }
    let reply = progress.feedback.clone().unwrap().text;
    page.activity = Some(Activity::Lesson(progress));
    page.render();
    page.render();
    ensure!(page.heard.ends_with(&["Right.".to_owned(), reply]) && page.times("Right.") == 1, "{:?}", page.heard);
    Ok(())
}

fn do_tasks(progress: LessonProgress) -> Result<(), String> {
    let activity = Activity::Lesson(progress);
    let (solution, tasks) = (activity.solution().map_err(|error| error.to_string())?.unwrap(), activity.awaited());
    let (title, manual) = (solution.scenario().title.clone(), solution.world().network().manual());
    let mut page = Page::new(solution, Some(activity));
    if !manual {
        page.player.set_pace(&Condition::All(tasks.clone()));
    }
    page.render();
    let heard = page.play();
    ensure!(page.is_done(), "the run stops before the tasks are done");
    ensure!((1..=tasks.len()).all(|task| page.times(&format!("Task {task} done.")) == 1), "{heard:?}");
    ensure!(!heard[0].starts_with("Task") && page.times(&title) == 0, "{heard:?}");
    Ok(())
}

#[test]
fn every_step_plays_to_its_verdict_and_announces_it_once() {
    let (mut played, mut failures) = (0, Vec::new());
    for (name, progress) in steps() {
        let outcome = match progress.exercise() {
            Exercise::Question(_) => answer_correctly(progress),
            Exercise::Tasks { .. } => do_tasks(progress),
            Exercise::Read | Exercise::Challenges(_) => continue,
        };
        failures.extend(outcome.err().map(|error| format!("{name}: {error}")));
        played += 1;
    }
    assert!(failures.is_empty() && played > 100, "{played}: {failures:#?}");
}

fn step(name: &str) -> LessonProgress {
    steps().find(|(step_name, _)| step_name == name).unwrap().1
}

#[test]
fn a_wrong_answer_is_not_taken_for_a_right_one_before_the_verdict() {
    let will_be_right =
        |choice| LessonProgress { answer: Some(Answer::Choice(choice)), ..step("a-log-with-a-liar 1") }.will_be_right();
    assert_eq!([0, 1, 2].map(will_be_right), [false, false, true]);
}

#[test]
fn a_learner_hears_what_comes_of_each_delivery() {
    let progress = step("electing-a-leader 3");
    let mut page = Page::new(progress.lesson.open(2).unwrap().unwrap(), Some(Activity::Lesson(progress)));
    page.render();
    page.play();
    let timers = page.player.session().scenario().protocol.timers();
    let timer = timers.iter().position(|name| *name == "Election").unwrap() as u8;
    assert!(page.player.act(Action::Step(Verb::Fire { node: NodeId(2), timer })));
    assert_eq!(page.play(), ["n2 times out.", "n2 asks for votes.", "Task 1 done."]);
    let mut deliver = |from, to| {
        let mut flights = page.player.session().world().in_flight().map(|(_, flight)| flight);
        let id = flights.find(|flight| (flight.from, flight.to) == (NodeId(from), NodeId(to))).unwrap().id;
        drop(flights);
        assert!(page.player.act(Action::DeliverMessage { id }));
        page.play()
    };
    assert_eq!(deliver(2, 1), ["n1 votes for n2."]);
    assert_eq!(deliver(1, 2)[..2], ["n2 leads.", "Task 2 done."]);
    assert_eq!(page.times("n2 leads."), 1, "{:?}", page.heard);
}

#[test]
fn every_slide_announces_its_beginning_and_each_stop_once() {
    let shipped = library::all().map(|shipped| Slide::of(Run::Scenario(shipped.try_scenario().unwrap().into())));
    for slide in crate::plans::all_slides().into_iter().chain(shipped) {
        let mut page = Page::new(Session::try_new(setup::opening()).unwrap(), None);
        match &slide.run {
            Run::Link(text) => page.player.open(link::decode(text).unwrap().0).unwrap(),
            Run::Scenario(scenario) => page.player.start(scenario).unwrap(),
        }
        page.player.load_slide_narration(&slide);
        page.player.begin_slide();
        let beginning = page.render();
        assert_eq!(beginning.len(), 1, "{slide:?}");
        for stop in 0.. {
            if !page.player.play_to_next_stop() {
                break;
            }
            assert_eq!(page.render(), [""; 0], "{beginning:?}: on the way to stop {stop}");
            page.player.pause();
            let (news, beat) = (page.render().join(" "), page.player.beat().unwrap().clone());
            let is_named = news.starts_with(&beat.title()) || news.starts_with(page.player.view().headline.top_line());
            assert!(is_named && page.render().is_empty() && stop < 400, "{beginning:?}: {news} at {beat:?}");
        }
    }
}

/// Returns the third step of the first lesson, with n0 crashed. The run plays, as it does after each move.
fn raft_by_hand() -> Page {
    let progress = step("why-consensus 3");
    let mut page = Page::new(progress.lesson.open(2).unwrap().unwrap(), Some(Activity::Lesson(progress)));
    assert!(page.player.act(Action::Step(Verb::Crash { node: NodeId(0) })));
    page.player.play();
    page.render();
    page
}

/// Delivers the first message on a link. Returns what is announced once no event follows, while other messages still travel.
fn deliver_while_playing(page: &mut Page, from: u8, to: u8) -> Vec<String> {
    let flights = page.player.session().world().in_flight().map(|(_, flight)| flight);
    let on_link = flights.filter(|flight| (flight.from, flight.to) == (NodeId(from), NodeId(to)));
    let id = on_link.map(|flight| flight.id).min().unwrap();
    assert!(page.player.act(Action::DeliverMessage { id }));
    page.player.rest();
    page.player.play();
    page.render()
}

#[test]
fn a_delivery_is_announced_while_other_messages_still_travel() {
    let mut page = raft_by_hand();
    assert_eq!(deliver_while_playing(&mut page, 2, 0), ["AppendEntries from n2 to n0 is lost."]);
    assert_eq!(deliver_while_playing(&mut page, 2, 1), ["n1 acknowledges “Bob”."]);
}

#[test]
fn a_step_announces_its_question_or_its_tasks() {
    for (name, progress) in steps() {
        let expected = match progress.exercise() {
            Exercise::Question(question) => vec![question.ask.clone()],
            Exercise::Tasks { tasks, .. } => tasks.iter().map(|task| task.text.clone()).collect(),
            Exercise::Read | Exercise::Challenges(_) => continue,
        };
        let verdicts = Activity::Lesson(progress).verdicts(&[], None, None);
        let texts: Vec<String> = verdicts.into_iter().map(|announcement| announcement.text).collect();
        assert!(texts.ends_with(&expected), "{name}: {texts:?}");
    }
}
