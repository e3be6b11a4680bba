//! Runs and tests the protocol in the editor (the buttons Run, Try random faults and Check).
//!
//! A *trial* is a sequence of tests that looks for a failing run. Runs are passed around as *links* (URL fragments),
//! and shown on the *stage*, the picture of the nodes. A *guest* program is one that someone else has shared.
//!
//! A trial's [`Scope`] selects its tests: `Faults` plays fixed and random runs, `Check` uses the model checker and
//! random walks, and `Grade` does both. The type [`Stage`] is a phase of a trial, unrelated to the picture.
//! `Stage::First` retries the last failing run.

use super::summary::{Offer, Summary, TestedCode};
use super::words;
use crate::browser::library::saved_code::{self, Work};
use crate::browser::navigation::state::WorkbenchStatus;
use crate::browser::platform::dom;
use crate::browser::play::actions::run::{Actions, Autoplay};
use consensus_engine::erased::program::{ProgramFailure, Source};
use consensus_engine::scenario::{link, program};
use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_presentation::workbench::steps;
use consensus_workbench::{Scope, Stage, Trial, TrialOptions, Verdict};
use std::ops::ControlFlow;
use yew::platform::spawn_local;

/// How long a trial computes before it yields to the browser's event loop.
const TIME_SLICE_MS: f64 = 12.0;

const STAGE_SELECTOR: &str = ".bench-run .stage";

/// What a trial tests.
struct TrialPlan {
    scope: Scope,
    /// The link of a failing run to try first.
    retry: Option<String>,
    /// If set, the trial stops after this phase.
    only_phase: Option<Stage>,
}

impl Actions {
    /// Cancels the running trial, if there is one.
    pub fn cancel_trial(&self) {
        // The loop in `start_trial` ends when it sees that this counter has changed.
        self.change_bench(|bench| bench.tests.generation += 1);
    }

    /// Cancels the running trial, and reports that in the header.
    pub fn stop_trial(&self) {
        self.cancel_trial();
        self.announce_summary(Summary::from(words::STOPPED));
    }

    /// Remembers the last failing run: in memory for a guest program, and in the browser's storage for the visitor's
    /// own.
    pub fn set_failing_run(&self, link: Option<String>) {
        match self.bench().guest {
            Some(_) => self.change_bench(|bench| bench.tests.failing = link),
            None => Work::update(&self.bench().task.key, |work| work.failing = link),
        }
    }

    /// Returns the last failing run, if the code has been edited since. Without an edit, the same run would fail again.
    pub fn failure_to_retry(&self, code: &str) -> Option<String> {
        let bench = self.bench();
        let failing =
            if bench.guest.is_some() { bench.tests.failing.clone() } else { Work::of(&bench.task.key).failing };
        failing.filter(|link| program::peek(link).is_none_or(|source| source.code != code))
    }

    /// Opens the run of a link or a scenario file, whose code the visitor has written or agreed to.
    pub fn open_run(&self, text: &str, code: &str) {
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
    pub fn begin_run(&self, autoplay: Autoplay) {
        if let Some(code) = self.load_code() {
            self.start_run(&code, autoplay);
        }
    }

    /// Plays the last failing run if it still fails, and otherwise a new run.
    pub fn run_code(&self) {
        let Some(code) = self.load_code() else { return };
        let Some(last_failure) = self.failure_to_retry(&code) else {
            self.announce_summary(Summary::from(words::RUNNING));
            self.start_run(&code, Autoplay::On);
            return dom::reveal(STAGE_SELECTOR.to_owned());
        };
        let plan = TrialPlan { scope: Scope::Faults, retry: Some(last_failure), only_phase: Some(Stage::First) };
        self.start_trial(code, plan, |actions, code, verdict| {
            if let Some(verdict) = verdict.filter(|verdict| !verdict.passed()) {
                return actions.show_failed_trial(&verdict, code);
            }
            actions.set_failing_run(None);
            actions.announce_summary(Summary::from(words::FIXED).for_code(code, words::FIXED_EARLIER));
            actions.start_run(code, Autoplay::On);
            dom::reveal(STAGE_SELECTOR.to_owned());
        });
    }

    /// Searches for a failing run. After an edit, the last failing run is retried first.
    pub fn test_code(&self, scope: Scope) {
        let Some(code) = self.load_code() else { return };
        let last_failure = self.failure_to_retry(&code);
        let retried = last_failure.is_some();
        let plan = TrialPlan { scope, retry: last_failure, only_phase: None };
        self.start_trial(code, plan, move |actions, code, verdict| {
            let verdict = verdict.unwrap_or_default();
            if !verdict.passed() {
                return actions.show_failed_trial(&verdict, code);
            }
            let has_tested_nothing = verdict.checked.is_empty();
            if has_tested_nothing {
                return actions.announce_summary(Summary::new(words::NOT_TESTED, &verdict.sentence));
            }
            if retried {
                actions.set_failing_run(None);
            }
            actions.show_passed_trial(verdict, scope, code);
        });
    }

    /// Asks the model checker for a failing run of at most `max_steps` steps. If it finds none, the current run stays.
    pub fn shorten(&self, max_steps: u32) {
        let mut summary = self.bench().summary.clone();
        let Some(TestedCode { code, .. }) = summary.tested.clone() else { return };
        self.playback.pause();
        let plan = TrialPlan { scope: Scope::Check, retry: None, only_phase: None };
        self.start_trial(code, plan, move |actions, code, verdict| {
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
    pub fn replay(&self, link: &str) {
        self.put_on_stage(link);
        self.playback.change(Player::rewind);
        self.playback.play();
        // Publish the start now. A short run can end within one frame, and the step list would then see no change.
        self.playback.publish();
        dom::reveal(STAGE_SELECTOR.to_owned());
    }

    /// Loads the code in the editor, and returns it if it may run and has no error.
    pub fn load_code(&self) -> Option<String> {
        let bench = self.bench();
        if !bench.permitted {
            return None;
        }
        self.cancel_trial();
        self.playback.pause();
        if bench.guest.is_none() {
            saved_code::record_run(&bench.task.key, &bench.code);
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

    /// Puts a new run of `code` on the stage, reusing the current run's scenario where possible.
    pub fn start_run(&self, code: &str, autoplay: Autoplay) {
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
        if autoplay == Autoplay::On {
            self.play();
        }
        self.save_to_history();
    }

    /// Runs a trial in time slices, and shows its progress.
    ///
    /// Calls `on_done` with the verdict, or with `None` if the trial finishes `plan.only_phase` without one. Does
    /// not call it if the trial is cancelled or cannot start.
    pub fn start_trial(
        &self,
        code: String,
        plan: TrialPlan,
        on_done: impl FnOnce(&Actions, &str, Option<Verdict>) + 'static,
    ) {
        self.cancel_trial();
        let TrialPlan { scope, retry, only_phase } = plan;
        let title = if only_phase.is_some() { words::TRYING_FIRST } else { words::progress_title(scope) };
        self.announce_summary(Summary { offers: vec![Offer::Stop], ..Summary::new(title, "") });

        let actions = self.clone();
        let bench = self.bench();
        let keep_cluster_size = self.running_code().is_some() && only_phase.is_none();
        let nodes = if keep_cluster_size { Some(self.state().scenario.nodes) } else { None };
        let options = TrialOptions { exercise: bench.task.exercise.as_ref(), scope, first: retry.as_deref(), nodes };
        let mut trial = match Trial::try_new(&code, options) {
            Ok(trial) => trial,
            Err(error) => {
                return self.announce_summary(Summary::new(words::NOT_TESTED, &words::capitalised(&error.to_string())));
            }
        };

        spawn_local(async move {
            loop {
                dom::yield_to_event_loop().await;
                let is_cancelled = actions.bench().tests.generation != bench.tests.generation;
                if is_cancelled {
                    return;
                }
                if actions.state().bench == WorkbenchStatus::Closed {
                    return actions.stop_trial();
                }

                actions.change_bench(|bench| bench.summary.lead = trial.progress().sentence());
                if let ControlFlow::Break(verdict) = run_time_slice(&mut trial, only_phase) {
                    return on_done(&actions, &code, verdict);
                }
            }
        });
    }
}

/// Advances a trial for one time slice. Breaks with the verdict, or with `None` once `only_phase` is over.
fn run_time_slice(trial: &mut Trial, only_phase: Option<Stage>) -> ControlFlow<Option<Verdict>> {
    let deadline = dom::now() + TIME_SLICE_MS;
    while dom::now() < deadline {
        if only_phase.is_some_and(|phase| trial.progress().stage != phase) {
            return ControlFlow::Break(None);
        }
        if let Some(verdict) = trial.advance(1) {
            return ControlFlow::Break(Some(verdict.clone()));
        }
    }
    ControlFlow::Continue(())
}

/// Returns the number of steps in the verdict's failing run, if it has one.
fn failing_run_length(verdict: &Verdict) -> Option<u32> {
    let failure = verdict.failure.as_ref()?;
    let (recording, _) = link::try_decode(failure.link.as_ref()?).ok()?;
    let session = Session::try_open(recording).ok()?;
    Some(steps::count(session.world()))
}
