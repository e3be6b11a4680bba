//! Reports load errors, failures and test results in the header above the protocol editor.
//!
//! A *trial* is a sequence of tests that looks for a failing run. Runs are passed around as *links* (URL fragments),
//! and shown on the *stage*, the picture of the nodes. A *guest* program is one that someone else has shared.
//!
//! The visitor can edit the code while its run plays. `bench.shows(code)` says whether the editor still holds the code
//! that ran; lines are highlighted only then. `Summary::for_code` gives a result a second title for after such an edit.

use super::summary::{Offer, Summary};
use super::words;
use crate::browser::library::saved_code::{Pass, Work};
use crate::browser::platform::dom;
use crate::browser::play::actions::run::{Actions, Autoplay};
use consensus_engine::erased::program::{NO_FAILURE, ProgramFailure};
use consensus_presentation::player::Player;
use consensus_presentation::workbench::steps::{self, Step, Steps};
use consensus_presentation::workbench::{violation, words::highlight_label};
use consensus_workbench::{Failure, Scope, Stage, Verdict};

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
    /// Highlights the handler of the current step in the editor, and reports a failure that playback has reached.
    pub fn follow_stage(&self, steps: &Steps) {
        let bench = self.bench();
        let Some(code) = self.running_code() else { return };
        let failure = self.playback.read(|session, _| session.world().failure());
        let violation_text = self.playback.read(|session, _| violation(session.world()));
        let line = failure.as_ref().and_then(|failure| failure.line);
        if bench.shows(&code) {
            self.highlight_handler(steps, line);
        }

        let is_violation = failure.is_none();
        let Some(sentence) = failure.map(|failure| failure.sentence).or(violation_text) else { return };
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

    pub fn highlight_handler(&self, steps: &Steps, error_line: Option<u32>) {
        let step = step_to_highlight(steps);
        let label = step.map(|step| highlight_label(step.number, step.node)).unwrap_or_default();
        let scroll = error_line.is_some() || self.playback.query(should_scroll_to_handler);
        self.bench().editor.light(step.and_then(|step| step.handler.as_deref()), &label, error_line, scroll);
    }

    /// Clears the stage, and reports why `code` fails to load.
    pub fn show_code_error(&self, ProgramFailure { sentence, line }: &ProgramFailure, code: &str) {
        let bench = self.bench();
        self.clear_stage(bench.guest.as_deref());
        self.save_to_history();
        // Clear the status line, which may refer to the run that was just removed.
        self.set_editor_note(None);
        let summary = Summary::new(&words::does_not_load(*line), &words::capitalised(sentence));
        let offers = line.iter().copied().map(Offer::GoTo).collect();
        self.announce_summary(Summary { offers, ..summary }.for_code(code, words::DOES_NOT_LOAD_EARLIER));
        if bench.shows(code) {
            let scroll = true;
            bench.editor.light(None, "", *line, scroll);
        }
    }

    /// Shows `summary` in the header and scrolls to it, because it may be off screen in a narrow window.
    pub fn announce_summary(&self, summary: Summary) {
        self.set_summary(summary);
        dom::reveal(".bench > .headline".to_owned());
    }

    /// Reports a pass, and stores it if the visitor's own code has solved the exercise.
    pub fn show_passed_trial(&self, verdict: Verdict, scope: Scope, code: &str) {
        let bench = self.bench();
        let solves_exercise = scope == Scope::Grade && bench.guest.is_none();
        if solves_exercise {
            let pass = Pass { code: code.to_owned(), sentence: verdict.checked.join(" ") };
            Work::update(&bench.task.key, |work| work.pass = Some(pass));
        }
        let words::PassText { title, lead, outdated_title } = words::passed(scope);
        let summary = Summary::new(title, lead);
        let offers = if solves_exercise { Vec::from_iter(bench.task.next().map(Offer::Next)) } else { Vec::new() };
        self.announce_summary(Summary { notes: verdict.checked, offers, ..summary }.for_code(code, outdated_title));
        if self.running_code().as_deref() != Some(code) {
            self.start_run(code, Autoplay::Off);
        }
    }

    /// Reports a failed trial, and puts its failing run on the stage if there is one.
    pub fn show_failed_trial(&self, verdict: &Verdict, code: &str) {
        let Some(Failure { stage, property, line, link, shortest, steps, .. }) = &verdict.failure else { return };
        let Some(link) = link else {
            let summary =
                Summary { notes: steps.clone(), ..Summary::new(words::FAILED_WITHOUT_RUN, &verdict.sentence) };
            return self.announce_summary(summary.for_code(code, words::FAILED_WITHOUT_RUN_EARLIER));
        };
        self.set_failing_run(Some(link.clone()));
        self.change_bench(|bench| bench.tests.reuse_scenario = false);
        self.put_on_stage(link);
        self.save_to_history();
        // A trial minimizes every failure except the one that it was given to retry.
        // `Stage::First` is the phase of the trial that does this retry.
        let shortened = *stage != Stage::First;
        let note = if *shortest {
            Some(words::SHORTEST)
        } else if shortened {
            None
        } else {
            Some(words::TRIED_FIRST)
        };
        // `NO_FAILURE` names the property "the program runs without an error", so violating it means a program error.
        let is_violation = *property != NO_FAILURE;
        let report = FailureReport { sentence: &verdict.sentence, line: *line, is_violation, shortened, link, note };
        self.announce_failure(report, code);
    }

    /// Describes the failure that the stage shows, with buttons to locate, replay and shorten it.
    pub fn announce_failure(&self, report: FailureReport<'_>, code: &str) {
        let FailureReport { sentence, line, is_violation, shortened, link, note } = report;
        let steps = self.playback.read(|session, _| steps::count(session.world()));
        let mut offers = Vec::from_iter(line.map(Offer::GoTo));
        if steps > 0 {
            offers.push(Offer::Play { link: link.to_owned(), steps });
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
        self.announce_summary(summary.for_code(code, &words::fails(words::EARLIER_VERSION, steps, is_violation)));
    }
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
