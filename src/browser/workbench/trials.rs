//! Runs and tests the protocol in the editor (the buttons Run, Try random faults and Check).
//!
//! A *trial* is a sequence of tests that looks for a failing run. Runs are passed around as *links* (URL fragments),
//! and shown on the *stage*, the picture of the nodes. A *guest* program is one that someone else has shared.
//!
//! A trial's [`Scope`] selects its tests: `Faults` plays fixed and random runs, `Check` uses the model checker and
//! random walks, and `Grade` does both. The type [`Stage`] is a phase of a trial, unrelated to the picture.
//! `Stage::First` retries the last failing run.

use super::reports::{announce_summary, show_code_error, show_failed_trial, show_passed_trial, start_run};
use super::state::{change_bench, current_bench, put_on_stage, running_code, set_editor_note, set_failing_run};
use super::summary::{Offer, Summary, TestedCode};
use super::words;
use crate::browser::library::saved_code::{self, Work};
use crate::browser::navigation::state::{ScreenState, WorkbenchStatus};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::actions::screens::Autoplay;
use crate::browser::play::playback::Playback;
use crate::browser::play::state::PlayState;
use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_protocols::erased::program::{ProgramFailure, Source};
use consensus_simulation::scenario::{link, program};
use consensus_workbench::{Scope, Stage, Trial, TrialOptions, Verdict, steps};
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

/// Cancels the running trial, if there is one.
pub(super) fn cancel_trial(cx: &AppContext) {
    // The loop in `start_trial` ends when it sees that this counter has changed.
    change_bench(cx, |bench| bench.tests.generation += 1);
}

/// Cancels the running trial, and reports that in the header.
pub(super) fn stop_trial(cx: &AppContext) {
    cancel_trial(cx);
    announce_summary(cx, Summary::from(words::STOPPED));
}

/// Returns the last failing run, if the code has been edited since. Without an edit, the same run would fail again.
fn failure_to_retry(cx: &AppContext, code: &str) -> Option<String> {
    let bench = current_bench(cx);
    let failing = if bench.guest.is_some() { bench.tests.failing.clone() } else { Work::of(&bench.task.key).failing };
    failing.filter(|link| program::peek(link).is_none_or(|source| source.code != code))
}

/// Opens the run of a link or a scenario file, whose code the visitor has written or agreed to.
pub(super) fn open_run(cx: &AppContext, text: &str, code: &str) {
    // Stop only for errors in a line of code. The link can supply declarations that the code lacks, and opening the
    // run reports any other error.
    match consensus_workbench::load(&Source::new(code.to_owned(), None)) {
        Err(error @ ProgramFailure { line: Some(_), .. }) => show_code_error(cx, &error, code),
        _ => {
            consensus_workbench::allow(code);
            put_on_stage(cx, text);
            change_bench(cx, |bench| bench.tests.reuse_scenario = true);
        }
    }
}

/// Shows the beginning of a run, without trying the last failing one.
pub(super) fn begin_run(cx: &AppContext, autoplay: Autoplay) {
    if let Some(code) = load_code(cx) {
        start_run(cx, &code, autoplay);
    }
}

/// Plays the last failing run if it still fails, and otherwise a new run.
pub(super) fn run_code(cx: &AppContext) {
    let Some(code) = load_code(cx) else { return };
    let Some(last_failure) = failure_to_retry(cx, &code) else {
        announce_summary(cx, Summary::from(words::RUNNING));
        start_run(cx, &code, Autoplay::On);
        return dom::reveal(STAGE_SELECTOR.to_owned());
    };
    let plan = TrialPlan { scope: Scope::Faults, retry: Some(last_failure), only_phase: Some(Stage::First) };
    start_trial(cx, code, plan, |cx, code, verdict| {
        if let Some(verdict) = verdict.filter(|verdict| !verdict.passed()) {
            return show_failed_trial(cx, &verdict, code);
        }
        set_failing_run(cx, None);
        announce_summary(cx, Summary::from(words::FIXED).for_code(code, words::FIXED_EARLIER));
        start_run(cx, code, Autoplay::On);
        dom::reveal(STAGE_SELECTOR.to_owned());
    });
}

/// Searches for a failing run. After an edit, the last failing run is retried first.
pub(super) fn test_code(cx: &AppContext, scope: Scope) {
    let Some(code) = load_code(cx) else { return };
    let last_failure = failure_to_retry(cx, &code);
    let retried = last_failure.is_some();
    let plan = TrialPlan { scope, retry: last_failure, only_phase: None };
    start_trial(cx, code, plan, move |cx, code, verdict| {
        let verdict = verdict.unwrap_or_default();
        if !verdict.passed() {
            return show_failed_trial(cx, &verdict, code);
        }
        let has_tested_nothing = verdict.checked.is_empty();
        if has_tested_nothing {
            return announce_summary(cx, Summary::new(words::NOT_TESTED, &verdict.sentence));
        }
        if retried {
            set_failing_run(cx, None);
        }
        show_passed_trial(cx, verdict, scope, code);
    });
}

/// Asks the model checker for a failing run of at most `max_steps` steps. If it finds none, the current run stays.
pub(super) fn shorten(cx: &AppContext, max_steps: u32) {
    let mut summary = current_bench(cx).summary.clone();
    let Some(TestedCode { code, .. }) = summary.tested.clone() else { return };
    Playback::of(cx).pause();
    let plan = TrialPlan { scope: Scope::Check, retry: None, only_phase: None };
    start_trial(cx, code, plan, move |cx, code, verdict| {
        let verdict = verdict.unwrap_or_default();
        if failing_run_length(&verdict).is_some_and(|length| length <= max_steps) {
            return show_failed_trial(cx, &verdict, code);
        }
        summary.offers.retain(|offer| !matches!(offer, Offer::Shorten(_)));
        summary.notes = [words::NONE_SHORTER.to_owned()].into_iter().chain(verdict.checked).collect();
        announce_summary(cx, summary);
    });
}

/// Plays a failing run from its beginning.
pub(super) fn replay_failure(cx: &AppContext, link: &str) {
    put_on_stage(cx, link);
    Playback::of(cx).change(Player::rewind);
    Playback::of(cx).play();
    // Publish the start now. A short run can end within one frame, and the step list would then see no change.
    Playback::of(cx).publish();
    dom::reveal(STAGE_SELECTOR.to_owned());
}

/// Loads the code in the editor, and returns it if it may run and has no error.
fn load_code(cx: &AppContext) -> Option<String> {
    let bench = current_bench(cx);
    if !bench.permitted {
        return None;
    }
    cancel_trial(cx);
    Playback::of(cx).pause();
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
            show_code_error(cx, &error, &bench.code);
            return None;
        }
    };
    let warnings: Vec<String> = description["warnings"].as_array().into_iter().flatten().map(words::warning).collect();
    let note = warnings.join(" ");
    set_editor_note(cx, if note.is_empty() { None } else { Some(note.as_str()) });
    Some(bench.code.clone())
}

/// Runs a trial in time slices, and shows its progress.
///
/// Calls `on_done` with the verdict, or with `None` if the trial finishes `plan.only_phase` without one. Does
/// not call it if the trial is cancelled or cannot start.
fn start_trial(
    cx: &AppContext,
    code: String,
    plan: TrialPlan,
    on_done: impl FnOnce(&AppContext, &str, Option<Verdict>) + 'static,
) {
    cancel_trial(cx);
    let TrialPlan { scope, retry, only_phase } = plan;
    let title = if only_phase.is_some() { words::TRYING_FIRST } else { words::progress_title(scope) };
    announce_summary(cx, Summary { offers: vec![Offer::Stop], ..Summary::new(title, "") });

    let cx = cx.clone();
    let bench = current_bench(&cx);
    let keep_cluster_size = running_code(&cx).is_some() && only_phase.is_none();
    let nodes = if keep_cluster_size { Some(cx.get::<PlayState>().scenario.nodes) } else { None };
    let options = TrialOptions { exercise: bench.task.exercise.as_ref(), scope, first: retry.as_deref(), nodes };
    let mut trial = match Trial::new(&code, options) {
        Ok(trial) => trial,
        Err(error) => {
            return announce_summary(&cx, Summary::new(words::NOT_TESTED, &words::capitalised(&error.to_string())));
        }
    };

    spawn_local(async move {
        loop {
            dom::yield_to_event_loop().await;
            let is_cancelled = current_bench(&cx).tests.generation != bench.tests.generation;
            if is_cancelled {
                return;
            }
            if cx.get::<ScreenState>().bench == WorkbenchStatus::Closed {
                return stop_trial(&cx);
            }

            change_bench(&cx, |bench| bench.summary.lead = trial.progress().sentence());
            if let ControlFlow::Break(verdict) = run_time_slice(&mut trial, only_phase) {
                return on_done(&cx, &code, verdict);
            }
        }
    });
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
    let (recording, _) = link::decode(failure.link.as_ref()?).ok()?;
    let session = Session::open(recording).ok()?;
    Some(steps::count(session.world()))
}
