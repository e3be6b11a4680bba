//! The actions of the *workbench*, the screen on which a visitor writes a protocol in JavaScript and tests it.
//!
//! This file opens exercises and code, and decides whether that code may run. The editor holds either the visitor's own
//! *draft*, or a read-only *guest* program from a shared run (a link or a scenario file). Code from someone else runs
//! only with the visitor's consent. Runs appear on the *stage*, the picture of the nodes beside the editor.
//!
//! A [`Task`] is an exercise or, with the empty key, free programming. Code is *trusted* if it is the visitor's own or
//! a built-in task's starter code. Trusted or approved code is *permitted*, which enables the buttons that run it.
//! [`Work`] is what the browser stores for a task. [`Summary`] is the header above the editor, and an [`Offer`] is one
//! of its buttons.

use super::error::TaskError;
use super::model::{Document, Note, Trust, Workbench};
use super::summary::{Offer, Summary};
use super::task::Task;
use super::{editor, words};
use crate::browser::library::saved_code::{self, Work};
use crate::browser::navigation::state::{Screen, WorkbenchStatus};
use crate::browser::platform::address::{self, HistoryEntry};
use crate::browser::play::actions::run::{Actions, Autoplay};
use crate::route::{Destination, Route};
use consensus_engine::scenario::{link, program};
use consensus_presentation::workbench::words::not_loaded;
use consensus_workbench::Scope;
use std::rc::Rc;

impl Actions {
    /// Returns the workbench's state. Panics if the editor has not loaded yet.
    pub fn bench(&self) -> Rc<Workbench> {
        self.state().workbench.clone().expect("the workbench is loaded")
    }

    pub fn change_bench(&self, change: impl FnOnce(&mut Workbench)) {
        self.update(|state| change(Rc::make_mut(state.workbench.as_mut().expect("the workbench is loaded"))));
    }

    /// Opens the workbench with the program in `shared_run` (a link or a scenario file), or else with the draft.
    pub fn enter_workbench(&self, screen: Screen, shared_run: Option<String>) {
        let (key, screen) = match screen {
            Screen::Workbench(ref key) => (key.clone(), screen),
            Screen::Slide(_) => (String::new(), screen),
            _ => (String::new(), Screen::Workbench(String::new())),
        };
        let running_code = self.running_code();
        // Stop using the previous exercise while the new one loads.
        if self.state().workbench.as_ref().is_some_and(|bench| bench.task.key != key) {
            self.cancel_trial();
            self.set_summary(Summary::default());
        }
        self.set_screen(screen);
        self.clear_stage(shared_run.as_deref());
        let actions = self.clone();
        let visit = self.state().visit;
        yew::platform::spawn_local(async move {
            let loaded = actions.load_task(&key).await;
            // Discard the result if the visitor has opened another screen in the meantime.
            if actions.state().visit == visit {
                match loaded {
                    Ok((task, load_error)) => actions.open_task(task, shared_run, running_code, load_error),
                    Err(cause) => actions.show_workbench_error(not_loaded(&cause.to_string())),
                }
            }
        });
    }

    /// Shows a loading error in place of the workbench. An embedded page or a slide deck only gets a notice, so that
    /// the presenter can still go to the next slide.
    pub fn show_workbench_error(&self, message: String) {
        match (&self.state().screen, self.shown_route()) {
            (Screen::Workbench(_), Ok(route)) if !address::embedded() => {
                self.set_screen(Screen::Loading(route, Some(message)));
            }
            _ => self.show_error(message),
        }
    }

    /// Loads the editor and a task. If the task fails to load, returns the default task together with the error
    /// message.
    pub async fn load_task(&self, key: &str) -> Result<(Rc<Task>, Option<TaskError>), TaskError> {
        if self.state().workbench.is_none() {
            let edit_actions = self.clone();
            let run_actions = self.clone();
            let editor =
                editor::load(move |code| edit_actions.on_code_edited(code), move || run_actions.run_code()).await?;
            let bench = Workbench::new(editor);
            self.update(|state| _ = state.workbench.get_or_insert(Rc::new(bench)));
        }
        let current = self.bench().task.clone();
        // Reuse only built-in tasks: a lecturer's file may have been replaced under the same key.
        if current.is_built_in && current.key == key {
            return Ok((current, None));
        }
        match Task::load(key).await {
            Ok(task) => Ok((Rc::new(task), None)),
            Err(error) => Ok((Rc::new(Task::load("").await?), Some(error))),
        }
    }

    /// Shows a loaded task. `running_code` is the program that was on the stage before.
    pub fn open_task(
        &self,
        task: Rc<Task>,
        shared_run: Option<String>,
        running_code: Option<String>,
        load_error: Option<TaskError>,
    ) {
        let bench = self.bench();
        // `enter_workbench` clears the header when it switches to another task.
        let has_header = !bench.summary.title.is_empty();
        let is_already_open = task.key == bench.task.key && bench.permitted && has_header;
        self.update(|state| {
            if let Screen::Workbench(key) = &mut state.screen {
                key.clone_from(&task.key);
            }
        });
        self.change_bench(|bench| bench.task = task.clone());

        if let Some(text) = shared_run
            && let Some(source) = program::peek(&text)
        {
            if is_already_open && running_code.as_ref() == Some(&source.code) {
                // The back button or a dialog has led to another run of the program that is already on the stage.
                self.put_on_stage(&text);
            } else {
                self.open_program(text, &source.code);
            }
        } else {
            self.resume_draft(&task);
        }

        self.save_to_history();
        if let Some(error) = load_error {
            self.show_error(error);
        }
    }

    /// Shows the visitor's draft, and starts a run if its code is trusted.
    pub fn resume_draft(&self, task: &Task) {
        self.show_draft();
        self.permit_code();
        // A draft that has never run may have been copied from someone else, so wait for a click on Run.
        let code = self.bench().code.clone();
        if task.trusts(&code) {
            let autoplay = if code == task.starter { Autoplay::On } else { Autoplay::Off };
            self.begin_run(autoplay);
        }
    }

    /// Shows `code`, the program in `shared_run`. Opens the run if the code is trusted, and otherwise asks for consent.
    pub fn open_program(&self, shared_run: String, code: &str) {
        let task = self.bench().task.clone();
        let is_trusted = task.trusts(code);
        let work = Work::of(&task.key);
        // After a reload, the URL holds the code that was last run, and the draft may be newer.
        let was_last_run = work.ran.as_deref() == Some(code);
        let matches_draft = work.code.as_ref().unwrap_or(&task.starter) == code;
        if is_trusted && (was_last_run || matches_draft) {
            self.show_draft();
            if !self.bench().shows(code) {
                self.set_editor_note(Some(words::EDITED));
            }
        } else {
            self.show_code(code, Some(shared_run.clone()));
        }
        if is_trusted || self.bench().has_consent_for(code) {
            self.permit_code();
            return self.open_run(&shared_run, code);
        }
        self.cancel_trial();
        self.change_bench(|bench| bench.permitted = false);
        self.set_summary(Summary { offers: vec![Offer::Agree], ..Summary::from(words::CONSENT) });
    }

    /// Performs the action of a button in the workbench's header.
    pub fn take_offer(&self, offer: &Offer) {
        match offer {
            Offer::Agree => {
                let Some(shared_run) = self.bench().guest.clone() else { return };
                let Some(source) = program::peek(&shared_run) else { return };
                self.change_bench(|bench| bench.approved_programs.push(source.code.clone()));
                self.permit_code();
                self.open_run(&shared_run, &source.code);
                self.save_to_history();
            }
            Offer::Stop => self.stop_trial(),
            Offer::GoTo(line) => self.bench().editor.go_to(*line),
            Offer::Play { link, .. } => self.replay(link),
            Offer::Shorten(steps) => self.shorten(*steps),
            Offer::Next(exercise) => self.navigate(Destination::Workbench(exercise.id.clone())),
        }
    }

    /// Runs the exercise's tests or, without an exercise, the model checker and random walks.
    pub fn check_code(&self) {
        self.test_code(if self.bench().task.exercise.is_some() { Scope::Grade } else { Scope::Check });
    }

    pub fn show_draft(&self) {
        let task = self.bench().task.clone();
        let draft = Work::of(&task.key).code;
        self.show_code(draft.as_ref().unwrap_or(&task.starter), None);
        self.change_bench(|bench| bench.last_synced_draft = draft);
    }

    /// Shows `code` in the editor. If it comes from a shared run, given as `guest`, the editor is read-only.
    pub fn show_code(&self, code: &str, guest: Option<String>) {
        let before = self.bench();
        let document = Some(Document { task_key: before.task.key.clone(), read_only: guest.is_some() });
        // Reopening clears the undo history, so do it only if something has changed.
        if before.document != document || !before.shows(code) {
            before.editor.open(code, guest.is_some());
        }
        let code = before.editor.text();
        self.change_bench(|bench| {
            bench.code = code;
            bench.guest = guest;
            bench.note = None;
            bench.document = document;
        });
    }

    /// Stores the draft after an edit. A draft that another tab has stored meanwhile is archived as an earlier version.
    pub fn on_code_edited(&self, code: String) {
        let bench = self.bench();
        Work::update(&bench.task.key, |work| {
            let Some(stored) = work.code.replace(code.clone()) else { return };
            let is_from_other_tab = bench.last_synced_draft.as_ref() != Some(&stored);
            if is_from_other_tab && stored != code {
                work.keep(stored);
            }
        });
        self.change_bench(|bench| {
            bench.last_synced_draft = Some(code.clone());
            bench.code = code;
        });
        let run_is_outdated = self.running_code().is_some_and(|running_code| !self.bench().shows(&running_code));
        self.set_editor_note(run_is_outdated.then_some(words::EDITED));
    }

    /// Replaces the draft, and archives the previous one. Runs the new code if it needs no consent.
    pub fn replace_draft(&self, code: &str, trust: Trust) {
        if self.bench().guest.is_some() {
            self.show_draft();
        }
        let before = self.bench();
        let should_archive = !before.shows(code) && !before.shows(&before.task.starter);
        if should_archive {
            Work::update(&before.task.key, |work| work.keep(before.code.clone()));
        }
        before.editor.replace(code);
        self.permit_code();
        self.set_failing_run(None);
        if trust == Trust::Trusted || before.has_consent_for(code) || saved_code::is_own(&before.task.key, code) {
            self.begin_run(Autoplay::On);
        } else {
            // Remove the shared link from the URL, or a reload would ask for consent again.
            address::write(&self.state().screen.destination().into(), HistoryEntry::New);
            self.clear_stage(None);
            self.set_editor_note(None);
        }
        if should_archive {
            self.change_bench(|bench| bench.note = Some(Note::Replaced(before.code.clone())));
        }
    }

    /// Allows the code in the editor to run, resets the test results, and shows the task in the header.
    pub fn permit_code(&self) {
        self.cancel_trial();
        self.change_bench(|bench| {
            bench.permitted = true;
            bench.tests = bench.tests.fresh();
        });
        let bench = self.bench();
        if bench.guest.is_some() {
            return self.set_summary(Summary::from(words::GUEST));
        }
        let summary = match &bench.task.exercise {
            Some(exercise) => Summary::new(&exercise.title, exercise.task.lines().next().unwrap_or_default()),
            None => Summary::from(words::DEFAULT_TASK),
        };
        self.set_summary(Summary { shows_task: true, ..summary });
    }

    /// Sets the status line below the editor. `None` restores the default text.
    pub fn set_editor_note(&self, note: Option<&str>) {
        self.change_bench(|bench| bench.note = note.map(|note| Note::Text(note.to_owned())));
    }

    pub fn set_summary(&self, summary: Summary) {
        self.change_bench(|bench| bench.summary = summary);
    }

    /// Returns the code of the run on the stage.
    pub fn running_code(&self) -> Option<String> {
        let state = self.state();
        if state.bench == WorkbenchStatus::Running {
            Some(state.scenario.protocol.source()?.code.clone())
        } else {
            None
        }
    }

    /// Removes the run from the stage. If `shared_run` is a link, it stays in the URL.
    pub fn clear_stage(&self, shared_run: Option<&str>) {
        let link = shared_run.filter(|text| link::in_file(text)).map(|text| Route::of_link(text).fragment());
        self.playback.pause();
        self.update(|state| {
            state.bench = WorkbenchStatus::Waiting(link);
            state.layout = Default::default();
            state.lookahead = None;
        });
    }

    /// Puts the run of a link or a scenario file on the stage. Its code must be allowed.
    pub fn put_on_stage(&self, text: &str) {
        let before = self.state();
        self.report_error(self.open_trusted_link(text, before.screen.clone()));
        // A test can finish while a dialog is open. Keep that dialog open.
        self.update(|state| state.overlay.clone_from(&before.overlay));
    }
}
