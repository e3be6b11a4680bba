//! Runs and tests the protocol in the editor (the buttons Run, Try random faults and Check), and reports the outcome.
//!
//! A *trial* is a sequence of tests that looks for a failing run. Runs are passed around as *links* (URL fragments),
//! and shown on the *stage*, the picture of the nodes. A *guest* program is one that someone else has shared.

use super::drafts::{self, Pass, Work};
use super::summary::{Offer, Summary};
use super::words;
use crate::actions::Actions;
use crate::dom;
use crate::state::WorkbenchStatus;
use consensus_engine::erased::program::{NO_FAILURE, ProgramFailure, Source};
use consensus_engine::scenario::{link, program};
use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_presentation::workbench::steps::{self, Step, Steps};
use consensus_presentation::workbench::{self as run, words::highlight_label as handler_label};
use consensus_workbench::{Failure, Scope, Stage, Trial, TrialOptions, Verdict};
use yew::platform::spawn_local;

/// How long a trial computes before it yields to the browser's event loop.
const TIME_SLICE_MS: f64 = 12.0;

const STAGE_SELECTOR: &str = ".bench-run .stage";

/// A failure, and the run that ends in it.
struct FailureReport<'a> {
    sentence: &'a str,
    line: Option<u32>,
    /// Whether a property is violated. Otherwise the program has stopped with an error.
    is_violation: bool,
    /// Whether the run has already been minimized.
    shortened: bool,
    link: &'a str,
    note: Option<&'static str>,
}

impl Actions {
    /// Cancels the running trial, if there is one.
    pub(super) fn cancel_trial(&self) {
        self.change_bench(|bench| bench.tests.generation += 1);
    }

    /// Cancels the running trial, and reports that in the header.
    pub(super) fn stop_trial(&self) {
        self.cancel_trial();
        self.announce_summary(Summary::new(words::STOPPED.0, words::STOPPED.1));
    }

    /// Remembers the last failing run: in memory for a guest program, and in the browser's storage for the visitor's
    /// own.
    pub(super) fn set_failing_run(&self, link: Option<String>) {
        match self.bench().guest {
            Some(_) => self.change_bench(|bench| bench.tests.failing = link),
            None => Work::update(&self.bench().task.key, |work| work.failing = link),
        }
    }

    /// Returns the last failing run, if the code has been edited since. Without an edit, the same run would fail again.
    fn failure_to_retry(&self, code: &str) -> Option<String> {
        let bench = self.bench();
        let failing =
            if bench.guest.is_some() { bench.tests.failing.clone() } else { Work::of(&bench.task.key).failing };
        failing.filter(|link| program::peek(link).is_none_or(|source| source.code != code))
    }

    /// Opens the run of a link or a scenario file, whose code the visitor has written or agreed to.
    pub(super) fn open_run(&self, text: &str, code: &str) {
        // Stop only for errors in a line of code. The link can supply declarations that the code lacks, and opening the
        // run reports any other error.
        match consensus_workbench::load(&Source::new(code.to_owned(), None)) {
            Err(error @ ProgramFailure { line: Some(_), .. }) => self.show_code_error(&error, code),
            _ => {
                consensus_workbench::allow(code);
                self.put_on_stage(text);
                self.change_bench(|bench| bench.tests.reuse_scenario = true);
            }
        }
    }

    /// Shows the beginning of a run, without trying the last failing one.
    pub(super) fn begin_run(&self, autoplay: bool) {
        if let Some(code) = self.load_code() {
            self.start_run(&code, autoplay);
        }
    }

    /// Plays the last failing run if it still fails, and otherwise a new run.
    pub fn run_code(&self) {
        let Some(code) = self.load_code() else { return };
        let Some(last_failure) = self.failure_to_retry(&code) else {
            self.announce_summary(Summary::new(words::RUNNING.0, words::RUNNING.1));
            self.start_run(&code, true);
            return dom::reveal(STAGE_SELECTOR.to_owned(), false);
        };
        self.start_trial(code, Scope::Faults, Some(last_failure), Some(Stage::First), |actions, code, verdict| {
            if let Some(verdict) = verdict.filter(|verdict| !verdict.passed()) {
                return actions.show_failed_trial(&verdict, code);
            }
            actions.set_failing_run(None);
            actions.announce_summary(Summary::new(words::FIXED.0, words::FIXED.1).about(code, words::FIXED_EARLIER));
            actions.start_run(code, true);
            dom::reveal(STAGE_SELECTOR.to_owned(), false);
        });
    }

    /// Searches for a failing run. After an edit, the last failing run is retried first.
    pub fn test_code(&self, scope: Scope) {
        let Some(code) = self.load_code() else { return };
        let last_failure = self.failure_to_retry(&code);
        let retried = last_failure.is_some();
        self.start_trial(code, scope, last_failure, None, move |actions, code, verdict| {
            let verdict = verdict.unwrap_or_default();
            if !verdict.passed() {
                return actions.show_failed_trial(&verdict, code);
            }
            if verdict.checked.is_empty() {
                return actions.announce_summary(Summary::new(words::NOT_TESTED, &verdict.sentence));
            }
            if retried {
                actions.set_failing_run(None);
            }
            actions.show_passed_trial(verdict, scope, code);
        });
    }

    /// Asks the model checker for a failing run of at most `max_steps` steps. If it finds none, the current run stays.
    pub(super) fn shorten(&self, max_steps: u32) {
        let mut summary = self.bench().summary.clone();
        let Some((code, _)) = summary.about.clone() else { return };
        self.playback.pause();
        self.start_trial(code, Scope::Check, None, None, move |actions, code, verdict| {
            let verdict = verdict.unwrap_or_default();
            if failing_run_length(&verdict).is_some_and(|length| length <= max_steps) {
                return actions.show_failed_trial(&verdict, code);
            }
            summary.offers.retain(|offer| !matches!(offer, Offer::Shorten(_)));
            summary.notes = [words::NONE_SHORTER.to_owned()].into_iter().chain(verdict.checked).collect();
            actions.announce_summary(summary);
        });
    }

    /// Plays a failing run from its beginning.
    pub(super) fn replay(&self, link: &str) {
        self.put_on_stage(link);
        self.playback.change(Player::rewind);
        self.playback.play();
        // Publish the start now. A short run can end within one frame, and the step list would then see no change.
        self.playback.publish();
        dom::reveal(STAGE_SELECTOR.to_owned(), false);
    }

    /// Highlights the handler of the current step in the editor, and reports a failure that playback has reached.
    pub fn follow_stage(&self, steps: &Steps) {
        let bench = self.bench();
        let Some(code) = self.running_code() else { return };
        let failure = self.playback.read(|session, _| session.world().failure());
        let violation = self.playback.read(|session, _| run::violation(session.world()));
        let line = failure.as_ref().and_then(|failure| failure.line);
        if bench.shows(&code) {
            let step = step_to_highlight(steps);
            let label = step.map(|step| handler_label(step.number, step.node)).unwrap_or_default();
            let scroll = line.is_some() || self.playback.query(should_scroll_to_handler);
            bench.editor.light(step.and_then(|step| step.handler.as_deref()), &label, line, scroll);
        }
        let is_violation = failure.is_none();
        let Some(sentence) = failure.map(|failure| failure.sentence).or(violation) else { return };
        if bench.tests.failure_reported || bench.summary.is_testing() {
            return;
        }
        let Ok(link) = self.playback.query(Player::try_link) else { return };
        if bench.shows(&code) {
            self.set_failing_run(Some(link.clone()));
        }
        let failed =
            FailureReport { sentence: &sentence, line, is_violation, shortened: false, link: &link, note: None };
        self.announce_failure(failed, &code);
    }

    /// Loads the code in the editor, and returns it if it may run and has no error.
    fn load_code(&self) -> Option<String> {
        let bench = self.bench();
        if !bench.permitted {
            return None;
        }
        self.cancel_trial();
        self.playback.pause();
        if bench.guest.is_none() {
            drafts::record_run(&bench.task.key, &bench.code);
        }
        let loaded = match &bench.task.exercise {
            Some(exercise) => exercise.load(&bench.code),
            None => consensus_workbench::load(&Source::new(bench.code.clone(), None)),
        };
        let description = match loaded {
            Ok(program) => program.to_json(),
            Err(error) => {
                self.show_code_error(&error, &bench.code);
                return None;
            }
        };
        let warnings: Vec<String> =
            description["warnings"].as_array().into_iter().flatten().map(words::warning).collect();
        let note = warnings.join(" ");
        self.set_editor_note(if note.is_empty() { None } else { Some(note.as_str()) });
        Some(bench.code.clone())
    }

    /// Clears the stage, and reports why `code` fails to load.
    fn show_code_error(&self, ProgramFailure { sentence, line }: &ProgramFailure, code: &str) {
        let bench = self.bench();
        self.clear_stage(bench.guest.as_deref());
        self.save_to_history();
        // Clear the status line, which may refer to the run that was just removed.
        self.set_editor_note(None);
        let summary = Summary::new(&words::does_not_load(*line), &words::capitalised(sentence));
        let offers = line.iter().copied().map(Offer::GoTo).collect();
        self.announce_summary(Summary { offers, ..summary }.about(code, words::DOES_NOT_LOAD_EARLIER));
        if bench.shows(code) {
            bench.editor.light(None, "", *line, true);
        }
    }

    /// Puts a new run of `code` on the stage, reusing the current run's scenario where possible.
    fn start_run(&self, code: &str, autoplay: bool) {
        let bench = self.bench();
        let manual = self.playback.read(|session, _| session.world().network().manual());
        let reuse_scenario = bench.tests.reuse_scenario && self.running_code().is_some() && !manual;
        let previous_run = if reuse_scenario { self.playback.query(Player::try_link).ok() } else { None };
        let show_error = |sentence| self.show_code_error(&ProgramFailure { sentence, line: None }, code);
        let exercise = bench.task.exercise.as_ref();
        let recording = match consensus_workbench::initial_recording(code, exercise, previous_run.as_deref()) {
            Ok(recording) => recording,
            Err(error) => return show_error(error.to_string()),
        };
        match link::try_encode(&recording) {
            Ok(link) => self.put_on_stage(&link),
            Err(error) => return show_error(error.to_string()),
        }
        self.change_bench(|bench| {
            bench.tests.reuse_scenario = true;
            bench.tests.failure_reported = false;
        });
        self.playback.change(Player::rewind);
        if autoplay {
            self.play();
        }
        self.save_to_history();
    }

    /// Shows `summary` in the header and scrolls to it, because it may be off screen in a narrow window.
    fn announce_summary(&self, summary: Summary) {
        self.set_summary(summary);
        dom::reveal(".bench > .headline".to_owned(), false);
    }

    /// Runs a trial in time slices, and shows its progress. `first` is the link of a failing run to retry first.
    ///
    /// Calls `on_done` with the verdict, or with `None` if the trial finishes the phase `only_stage` without one. Does
    /// not call it if the trial is cancelled or cannot start.
    fn start_trial(
        &self,
        code: String,
        scope: Scope,
        first: Option<String>,
        only_stage: Option<Stage>,
        on_done: impl FnOnce(&Actions, &str, Option<Verdict>) + 'static,
    ) {
        self.cancel_trial();
        let title = if only_stage.is_some() { words::TRYING_FIRST } else { words::progress_title(scope) };
        self.announce_summary(Summary { offers: vec![Offer::Stop], ..Summary::new(title, "") });
        let actions = self.clone();
        let bench = self.bench();
        let keep_cluster_size = self.running_code().is_some() && only_stage.is_none();
        let nodes = if keep_cluster_size { Some(self.state().scenario.nodes) } else { None };
        let options = TrialOptions { exercise: bench.task.exercise.as_ref(), scope, first: first.as_deref(), nodes };
        let mut trial = match Trial::try_new(&code, options) {
            Ok(trial) => trial,
            Err(error) => {
                return self.announce_summary(Summary::new(words::NOT_TESTED, &words::capitalised(&error.to_string())));
            }
        };
        spawn_local(async move {
            let verdict = 'trial: loop {
                dom::yield_to_event_loop().await;
                let is_cancelled = actions.bench().tests.generation != bench.tests.generation;
                if is_cancelled {
                    return;
                }
                if actions.state().bench == WorkbenchStatus::Closed {
                    return actions.stop_trial();
                }
                actions.change_bench(|bench| bench.summary.lead = trial.progress().sentence());
                let deadline = dom::now() + TIME_SLICE_MS;
                while dom::now() < deadline {
                    if only_stage.is_some_and(|stage| trial.progress().stage != stage) {
                        break 'trial None;
                    }
                    if let Some(verdict) = trial.advance(1) {
                        break 'trial Some(verdict.clone());
                    }
                }
            };
            on_done(&actions, &code, verdict);
        });
    }

    /// Reports a pass, and stores it if the visitor's own code has solved the exercise.
    fn show_passed_trial(&self, verdict: Verdict, scope: Scope, code: &str) {
        let bench = self.bench();
        let solves_exercise = scope == Scope::Grade && bench.guest.is_none();
        if solves_exercise {
            let pass = Pass { code: code.to_owned(), sentence: verdict.checked.join(" ") };
            Work::update(&bench.task.key, |work| work.pass = Some(pass));
        }
        let [title, lead, outdated_title] = words::passed(scope);
        let summary = Summary::new(title, lead);
        let offers = if solves_exercise { Vec::from_iter(bench.task.next().map(Offer::Next)) } else { Vec::new() };
        self.announce_summary(Summary { notes: verdict.checked, offers, ..summary }.about(code, outdated_title));
        if self.running_code().as_deref() != Some(code) {
            self.start_run(code, false);
        }
    }

    /// Reports a failed trial, and puts its failing run on the stage if there is one.
    fn show_failed_trial(&self, verdict: &Verdict, code: &str) {
        let Some(Failure { stage, property, line, link, shortest, steps, .. }) = &verdict.failure else { return };
        let Some(link) = link else {
            let summary =
                Summary { notes: steps.clone(), ..Summary::new(words::FAILED_WITHOUT_RUN, &verdict.sentence) };
            return self.announce_summary(summary.about(code, words::FAILED_WITHOUT_RUN_EARLIER));
        };
        self.set_failing_run(Some(link.clone()));
        self.change_bench(|bench| bench.tests.reuse_scenario = false);
        self.put_on_stage(link);
        self.save_to_history();
        // A trial minimizes every failure except the one that it was given to retry.
        let shortened = *stage != Stage::First;
        let note = if *shortest {
            Some(words::SHORTEST)
        } else if shortened {
            None
        } else {
            Some(words::TRIED_FIRST)
        };
        let is_violation = *property != NO_FAILURE;
        let report = FailureReport { sentence: &verdict.sentence, line: *line, is_violation, shortened, link, note };
        self.announce_failure(report, code);
    }

    /// Describes the failure that the stage shows, with buttons to locate, replay and shorten it.
    fn announce_failure(&self, report: FailureReport<'_>, code: &str) {
        let FailureReport { sentence, line, is_violation, shortened, link, note } = report;
        let steps = self.playback.read(|session, _| steps::count(session.world()));
        let mut offers = Vec::from_iter(line.map(Offer::GoTo));
        if steps > 0 {
            offers.push(Offer::Play(link.to_owned(), steps));
        }
        if steps > 1 && !shortened {
            offers.push(Offer::Shorten(steps));
        }
        let subject = if self.bench().guest.is_some() { words::THIS_PROTOCOL } else { words::YOUR_PROTOCOL };
        let summary = Summary {
            notes: note.into_iter().map(str::to_owned).collect(),
            offers,
            ..Summary::new(&words::fails(subject, steps, is_violation), sentence)
        };
        self.change_bench(|bench| bench.tests.failure_reported = true);
        self.announce_summary(summary.about(code, &words::fails(words::EARLIER_VERSION, steps, is_violation)));
    }
}

/// Returns the number of steps in the verdict's failing run, if it has one.
fn failing_run_length(verdict: &Verdict) -> Option<u32> {
    let failure = verdict.failure.as_ref()?;
    let (recording, _) = link::try_decode(failure.link.as_ref()?).ok()?;
    let session = Session::try_open(recording).ok()?;
    Some(steps::count(session.world()))
}

/// Returns the step whose handler caused the current event.
fn step_to_highlight(steps: &Steps) -> Option<&Step> {
    let played = &steps.rows[..=steps.present?];
    let last = played.last()?;
    if last.number.is_some() {
        return Some(last);
    }
    // An unnumbered event, such as a completed disk write, continues the node's most recent handler.
    played.iter().rfind(|step| step.node == last.node && step.handler.is_some())
}

/// Returns whether the editor should scroll along with the run, which it does only while the visitor steps manually.
fn should_scroll_to_handler(player: &Player) -> bool {
    let world = player.session().world();
    // While the nodes start, the editor stays at the beginning of the code.
    let nodes_have_started = world.events() > world.scenario().nodes.into();
    nodes_have_started && (world.network().manual() || !player.playing())
}
