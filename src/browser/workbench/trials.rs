//! Puts the code in the editor to the test (*Run*, *Try random faults*, *Check*), and tells the outcome.

use super::drafts::{self, Pass, Work};
use super::summary::{Offer, Summary};
use super::words;
use crate::actions::Actions;
use crate::dom;
use crate::state::Bench;
use consensus_engine::erased::program::{NO_FAILURE, ProgramFailure, Source};
use consensus_engine::scenario::{link, program};
use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_presentation::workbench::steps::{self, Steps};
use consensus_presentation::workbench::{self as run, words::lit};
use consensus_workbench::{Failure, Scope, Stage, Trial, TrialOptions, Verdict};
use yew::platform::spawn_local;

/// The time for which a trial works before the page gets its turn, ms.
const SLICE_MS: f64 = 12.0;

const STAGE: &str = ".bench-run .stage";

/// A failure, and the run that ends in it.
struct Failed<'a> {
    sentence: &'a str,
    line: Option<u32>,
    /// Whether a promise is broken. Otherwise the program has stopped with an error.
    violates: bool,
    /// Whether the run is known to be short.
    shortened: bool,
    link: &'a str,
    note: Option<&'static str>,
}

impl Actions {
    /// Ends the trial that is under way.
    pub(super) fn cancel_trial(&self) {
        self.change_bench(|bench| bench.tests.begun += 1);
    }

    /// Ends the trial that is under way, and says so.
    pub(super) fn stop_trial(&self) {
        self.cancel_trial();
        self.announce(Summary::new(words::STOPPED.0, words::STOPPED.1));
    }

    pub(super) fn set_failing(&self, link: Option<String>) {
        match self.bench().guest {
            Some(_) => self.change_bench(|bench| bench.tests.failing = link),
            None => Work::update(&self.bench().task.key, |work| work.failing = link),
        }
    }

    /// Returns the last failing run, if the code has been edited since. Without an edit, the same run would fail again.
    fn failing_before(&self, code: &str) -> Option<String> {
        let bench = self.bench();
        let failing =
            if bench.guest.is_some() { bench.tests.failing.clone() } else { Work::of(&bench.task.key).failing };
        failing.filter(|link| program::peek(link).is_none_or(|source| source.code != code))
    }

    /// Opens the run of a link or a scenario file, whose code the visitor has written or agreed to.
    pub(super) fn open_run(&self, text: &str, code: &str) {
        // The contract in the link can supply what the code does not declare. The page tells any other error.
        match consensus_workbench::load(&Source::new(code.to_owned(), None)) {
            Err(error @ ProgramFailure { line: Some(_), .. }) => self.does_not_load(&error, code),
            _ => {
                consensus_workbench::allow(code);
                self.put_on_stage(text);
                self.change_bench(|bench| bench.tests.repeats = true);
            }
        }
    }

    /// Shows the beginning of a run, without trying the last failing one.
    pub(super) fn begin_run(&self, plays: bool) {
        self.load_code().iter().for_each(|code| self.start_run(code, plays));
    }

    /// Plays the last failing run if it still fails, and otherwise a new run.
    pub fn run_code(&self) {
        let Some(code) = self.load_code() else { return };
        let Some(first) = self.failing_before(&code) else {
            self.announce(Summary::new(words::RUNNING.0, words::RUNNING.1));
            self.start_run(&code, true);
            return dom::reveal(STAGE.to_owned(), false);
        };
        self.try_code(code, Scope::Faults, Some(first), Some(Stage::First), |actions, code, verdict| {
            if let Some(verdict) = verdict.filter(|verdict| !verdict.passed()) {
                return actions.fail(&verdict, code);
            }
            actions.set_failing(None);
            actions.announce(Summary::new(words::MENDED.0, words::MENDED.1).about(code, words::MENDED_EARLIER));
            actions.start_run(code, true);
            dom::reveal(STAGE.to_owned(), false);
        });
    }

    /// Looks for a failing run. After an edit, the last one is tried first.
    pub fn test_code(&self, scope: Scope) {
        let Some(code) = self.load_code() else { return };
        let first = self.failing_before(&code);
        let retried = first.is_some();
        self.try_code(code, scope, first, None, move |actions, code, verdict| match verdict.unwrap_or_default() {
            verdict if !verdict.passed() => actions.fail(&verdict, code),
            verdict if verdict.checked.is_empty() => {
                actions.announce(Summary::new(words::NOT_TESTED, &verdict.sentence))
            }
            verdict => {
                if retried {
                    actions.set_failing(None);
                }
                actions.pass(verdict, scope, code);
            }
        });
    }

    /// Asks the checker for a failing run. Without one, the longer run stays.
    pub(super) fn shorten(&self, steps: u32) {
        let mut summary = self.bench().summary.clone();
        let Some((code, _)) = summary.about.clone() else { return };
        self.playback.pause();
        self.try_code(code, Scope::Check, None, None, move |actions, code, verdict| {
            let verdict = verdict.unwrap_or_default();
            let session = |link: &String| Session::open(link::decode(link).ok()?.0).ok();
            let found = verdict.failure.as_ref().and_then(|failure| session(failure.link.as_ref()?));
            if found.is_some_and(|session| steps::count(session.world()) <= steps) {
                return actions.fail(&verdict, code);
            }
            summary.offers.retain(|offer| !matches!(offer, Offer::Shorten(_)));
            summary.notes = [words::NONE_SHORTER.to_owned()].into_iter().chain(verdict.checked).collect();
            actions.announce(summary);
        });
    }

    /// Plays a failing run from its beginning.
    pub(super) fn replay(&self, link: &str) {
        self.put_on_stage(link);
        self.playback.change(Player::rewind);
        self.playback.play();
        // A short run can end within one frame. Without a view of its start, the steps would see no change and stay there.
        self.playback.publish();
        dom::reveal(STAGE.to_owned(), false);
    }

    /// Follows the stage: lights the handler of its last step, and tells a failure that a run comes to by itself.
    pub fn follow_stage(&self, steps: &Steps) {
        let (bench, Some(code)) = (self.bench(), self.running()) else { return };
        let (failure, violation, slow) = self.playback.query(|player| {
            let world = player.session().world();
            // While the nodes start, the editor shows the beginning of the code.
            let started = world.events() > world.scenario().nodes.into();
            (world.failure(), run::violation(world), started && (world.network().manual() || !player.playing()))
        });
        let line = failure.as_ref().and_then(|failure| failure.line);
        if bench.shows(&code) {
            let present = steps.present.map_or(&[][..], |place| &steps.rows[..=place]);
            // What a node does after a disk write, its last handler has asked for.
            let step = present.last().and_then(|last| match last.number {
                Some(_) => Some(last),
                None => present.iter().rfind(|step| step.node == last.node && step.handler.is_some()),
            });
            let label = step.map(|step| lit(step.number, step.node)).unwrap_or_default();
            // The editor follows the steps that an eye can follow.
            bench.editor.light(step.and_then(|step| step.handler.as_deref()), &label, line, line.is_some() || slow);
        }
        let violates = failure.is_none();
        let Some(sentence) = failure.map(|failure| failure.sentence).or(violation) else { return };
        if bench.tests.told || bench.summary.working() {
            return;
        }
        let Ok(link) = self.playback.query(Player::link) else { return };
        if bench.shows(&code) {
            self.set_failing(Some(link.clone()));
        }
        let failed = Failed { sentence: &sentence, line, violates, shortened: false, link: &link, note: None };
        self.tell_failure(failed, &code);
    }

    /// Loads the code in the editor, and returns it if it may run and has no error.
    fn load_code(&self) -> Option<String> {
        let bench = Some(self.bench()).filter(|bench| bench.permitted)?;
        self.cancel_trial();
        self.playback.pause();
        if bench.guest.is_none() {
            drafts::note_run(&bench.task.key, &bench.code);
        }
        let loaded = match &bench.task.exercise {
            Some(exercise) => exercise.load(&bench.code),
            None => consensus_workbench::load(&Source::new(bench.code.clone(), None)),
        };
        let description = loaded.map_err(|error| self.does_not_load(&error, &bench.code)).ok()?.to_json();
        let warnings: Vec<String> =
            description["warnings"].as_array().into_iter().flatten().map(words::warning).collect();
        self.say(Some(warnings.join(" ")).filter(|note| !note.is_empty()).as_deref());
        Some(bench.code.clone())
    }

    fn does_not_load(&self, ProgramFailure { sentence, line }: &ProgramFailure, code: &str) {
        let bench = self.bench();
        self.clear_stage(bench.guest.as_deref());
        self.remember();
        // A note below the editor may speak of the stage.
        self.say(None);
        let summary = Summary::new(&words::does_not_load(*line), &words::capitalised(sentence));
        let offers = line.iter().copied().map(Offer::GoTo).collect();
        self.announce(Summary { offers, ..summary }.about(code, words::DOES_NOT_LOAD_EARLIER));
        if bench.shows(code) {
            bench.editor.light(None, "", *line, true);
        }
    }

    fn start_run(&self, code: &str, plays: bool) {
        let bench = self.bench();
        let manual = self.playback.read(|session, _| session.world().network().manual());
        let repeats = bench.tests.repeats && self.running().is_some() && !manual;
        let like = if repeats { self.playback.query(Player::link).ok() } else { None };
        let opening = consensus_workbench::opening(code, bench.task.exercise.as_ref(), like.as_deref());
        match opening.and_then(|recording| link::encode(&recording)) {
            Ok(link) => self.put_on_stage(&link),
            Err(sentence) => return self.does_not_load(&ProgramFailure { sentence, line: None }, code),
        }
        self.change_bench(|bench| (bench.tests.repeats, bench.tests.told) = (true, false));
        self.playback.change(Player::rewind);
        if plays {
            self.play();
        }
        self.remember();
    }

    /// Tells the outcome of a test. In a narrow window, the head may be out of sight.
    fn announce(&self, summary: Summary) {
        self.tell(summary);
        dom::reveal(".bench > .headline".to_owned(), false);
    }

    /// Runs a trial in slices, and shows its progress. Unless it is stopped or refused, `done` gets its verdict, or `None`
    /// if the trial has left the stage `only` without one.
    fn try_code(
        &self,
        code: String,
        scope: Scope,
        first: Option<String>,
        only: Option<Stage>,
        done: impl FnOnce(&Actions, &str, Option<Verdict>) + 'static,
    ) {
        self.cancel_trial();
        let title = if only.is_some() { words::TRYING_FIRST } else { words::under_way(scope) };
        self.announce(Summary { offers: vec![Offer::Stop], ..Summary::new(title, "") });
        let (actions, bench) = (self.clone(), self.bench());
        let nodes = (self.running().is_some() && only.is_none()).then(|| self.state().scenario.nodes);
        let (exercise, first) = (bench.task.exercise.as_ref(), first.as_deref());
        let mut trial = match Trial::new(&code, TrialOptions { exercise, scope, first, nodes }) {
            Ok(trial) => trial,
            Err(sentence) => return self.announce(Summary::new(words::NOT_TESTED, &words::capitalised(&sentence))),
        };
        spawn_local(async move {
            let verdict = 'trial: loop {
                dom::next_turn().await;
                if actions.bench().tests.begun != bench.tests.begun {
                    return;
                }
                if actions.state().bench == Bench::Closed {
                    return actions.stop_trial();
                }
                actions.change_bench(|bench| bench.summary.lead = trial.progress().sentence());
                let end = dom::now() + SLICE_MS;
                while dom::now() < end {
                    if only.is_some_and(|stage| trial.progress().stage != stage) {
                        break 'trial None;
                    }
                    if let Some(verdict) = trial.advance(1) {
                        break 'trial Some(verdict.clone());
                    }
                }
            };
            done(&actions, &code, verdict);
        });
    }

    fn pass(&self, verdict: Verdict, scope: Scope, code: &str) {
        let bench = self.bench();
        let solves = scope == Scope::Grade && bench.guest.is_none();
        if solves {
            let pass = Pass { code: code.to_owned(), sentence: verdict.checked.join(" ") };
            Work::update(&bench.task.key, |work| work.pass = Some(pass));
        }
        let [title, lead, earlier] = words::passed(scope);
        let summary = Summary::new(title, lead);
        let offers = if solves { Vec::from_iter(bench.task.next().map(Offer::Next)) } else { Vec::new() };
        self.announce(Summary { notes: verdict.checked, offers, ..summary }.about(code, earlier));
        if self.running().as_deref() != Some(code) {
            self.start_run(code, false);
        }
    }

    /// Puts a failing run on the stage.
    fn fail(&self, verdict: &Verdict, code: &str) {
        let Some(Failure { stage, property, line, link, shortest, steps, .. }) = &verdict.failure else { return };
        let Some(link) = link else {
            let summary = Summary { notes: steps.clone(), ..Summary::new(words::NO_RUN, &verdict.sentence) };
            return self.announce(summary.about(code, words::NO_RUN_EARLIER));
        };
        self.set_failing(Some(link.clone()));
        self.change_bench(|bench| bench.tests.repeats = false);
        self.put_on_stage(link);
        self.remember();
        // A trial has shortened every failure that it found itself.
        let (sentence, shortened) = (&verdict.sentence, *stage != Stage::First);
        let note = shortest.then_some(words::SHORTEST).or((!shortened).then_some(words::TRIED_FIRST));
        let violates = *property != NO_FAILURE;
        self.tell_failure(Failed { sentence, line: *line, violates, shortened, link, note }, code);
    }

    /// Tells the failure at which the stage stands.
    fn tell_failure(&self, Failed { sentence, line, violates, shortened, link, note }: Failed<'_>, code: &str) {
        let steps = self.playback.read(|session, _| steps::count(session.world()));
        let offers = [
            line.map(Offer::GoTo),
            (steps > 0).then(|| Offer::Play(link.to_owned(), steps)),
            (steps > 1 && !shortened).then_some(Offer::Shorten(steps)),
        ];
        let subject = if self.bench().guest.is_some() { words::THIS_PROTOCOL } else { words::YOUR_PROTOCOL };
        let summary = Summary {
            notes: note.into_iter().map(str::to_owned).collect(),
            offers: offers.into_iter().flatten().collect(),
            ..Summary::new(&words::fails(subject, steps, violates), sentence)
        };
        self.change_bench(|bench| bench.tests.told = true);
        self.announce(summary.about(code, &words::fails(words::EARLIER_VERSION, steps, violates)));
    }
}
