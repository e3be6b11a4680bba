//! The workbench, in which a visitor writes a protocol: which exercise and which code are open, and whether that code may run.

pub mod catalogue;
pub mod drafts;
pub mod editor;
pub mod model;
pub mod summary;
pub mod task;
mod trials;
pub mod words;

use crate::actions::Actions;
use crate::address::{self, Entry};
use crate::route::{Destination, Route};
use crate::state::{Bench, Screen};
use consensus_engine::scenario::{link, program};
use consensus_presentation::workbench::words::not_loaded;
use consensus_workbench::Scope;
use drafts::Work;
use model::{Note, Workbench};
use std::rc::Rc;
use summary::{Offer, Summary};
use task::Task;

impl Actions {
    /// Returns the workbench. It exists from the moment when the editor has arrived.
    fn bench(&self) -> Rc<Workbench> {
        self.state().workbench.clone().expect("the workbench is loaded")
    }

    fn change_bench(&self, change: impl FnOnce(&mut Workbench)) {
        self.update(|state| change(Rc::make_mut(state.workbench.as_mut().expect("the workbench is loaded"))));
    }

    /// Opens the workbench on a screen: with the draft, or with the program of a link or a scenario file.
    pub fn enter_workbench(&self, screen: Screen, carried: Option<String>) {
        let (key, screen) = match screen {
            Screen::Workbench(ref key) => (key.clone(), screen),
            Screen::Slide(_) => (String::new(), screen),
            _ => (String::new(), Screen::Workbench(String::new())),
        };
        let running = self.running();
        // The exercise before must not stay in use while this one loads.
        if self.state().workbench.as_ref().is_some_and(|bench| bench.task.key != key) {
            self.cancel_trial();
            self.tell(Summary::default());
        }
        self.set_screen(screen);
        self.clear_stage(carried.as_deref());
        let (actions, visit) = (self.clone(), self.state().visit);
        yew::platform::spawn_local(async move {
            let loaded = actions.load_task(&key).await;
            if actions.state().visit == visit {
                match loaded {
                    Ok((task, refusal)) => actions.open_task(task, carried, running, refusal),
                    Err(cause) => actions.fail_to_load(not_loaded(&cause)),
                }
            }
        });
    }

    /// Says why the workbench is missing, in its place. A deck stays open, so that the clicker goes on to the next slide.
    fn fail_to_load(&self, sentence: String) {
        match (&self.state().screen, self.shown_route()) {
            (Screen::Workbench(_), Ok(route)) if !address::embedded() => {
                self.set_screen(Screen::Loading(route, Some(sentence)));
            }
            _ => self.refuse(sentence),
        }
    }

    /// Loads the editor and a task. In place of a task that cannot be loaded, it returns free work and the reason.
    async fn load_task(&self, key: &str) -> Result<(Rc<Task>, Option<String>), String> {
        if self.state().workbench.is_none() {
            let (edits, runs) = (self.clone(), self.clone());
            let editor = editor::load(move |code| edits.edited(code), move || runs.run_code()).await?;
            let (task, code, guest, permitted, summary, note, agreed, known, document, tests) = Default::default();
            let bench =
                Workbench { editor, task, code, guest, permitted, summary, note, agreed, known, document, tests };
            self.update(|state| _ = state.workbench.get_or_insert(Rc::new(bench)));
        }
        let present = self.bench().task.clone();
        // A file may have been opened again under its key.
        if present.ours && present.key == key {
            return Ok((present, None));
        }
        match Task::load(key).await {
            Ok(task) => Ok((Rc::new(task), None)),
            Err(sentence) => Ok((Rc::new(Task::load("").await?), Some(sentence))),
        }
    }

    /// Shows a task. `running` is the code that was on the stage before.
    fn open_task(&self, task: Rc<Task>, carried: Option<String>, running: Option<String>, refusal: Option<String>) {
        let bench = self.bench();
        let same = task.key == bench.task.key && bench.permitted && !bench.summary.title.is_empty();
        self.update(|state| {
            if let Screen::Workbench(key) = &mut state.screen {
                key.clone_from(&task.key);
            }
        });
        self.change_bench(|bench| bench.task = task.clone());
        match carried.and_then(|text| Some((program::peek(&text)?.code, text))) {
            // The back button and the page's own dialogs lead to other moments of the program on the stage.
            Some((code, text)) if same && running.as_ref() == Some(&code) => self.put_on_stage(&text),
            Some((code, text)) => self.open_program(text, &code),
            None => {
                self.show_draft();
                self.permit();
                // A draft that has never run may be a copy from a link, a file or a lecturer: it waits for *Run*.
                let code = self.bench().code.clone();
                if task.trusts(&code) {
                    self.begin_run(code == task.starter);
                }
            }
        }
        self.remember();
        refusal.into_iter().for_each(|sentence| self.refuse(sentence));
    }

    fn open_program(&self, carried: String, code: &str) {
        let task = self.bench().task.clone();
        let (own, work) = (task.trusts(code), Work::of(&task.key));
        // After a reload, the address has the last run, and the draft may be newer.
        if own && (work.ran.as_deref() == Some(code) || work.code.as_ref().unwrap_or(&task.starter) == code) {
            self.show_draft();
            if !self.bench().shows(code) {
                self.say(Some(words::EDITED));
            }
        } else {
            self.show_code(code, Some(carried.clone()));
        }
        if own || self.bench().agreed.iter().any(|agreed| agreed == code) {
            self.permit();
            return self.open_run(&carried, code);
        }
        self.cancel_trial();
        self.change_bench(|bench| bench.permitted = false);
        self.tell(Summary { offers: vec![Offer::Agree], ..Summary::new(words::CONSENT.0, words::CONSENT.1) });
    }

    /// Does what the head offers.
    pub fn take_offer(&self, offer: &Offer) {
        match offer {
            Offer::Agree => {
                let Some(carried) = self.bench().guest.clone() else { return };
                let Some(source) = program::peek(&carried) else { return };
                self.change_bench(|bench| bench.agreed.push(source.code.clone()));
                self.permit();
                self.open_run(&carried, &source.code);
                self.remember();
            }
            Offer::Stop => self.stop_trial(),
            Offer::GoTo(line) => self.bench().editor.go_to(*line),
            Offer::Play(link, _) => self.replay(link),
            Offer::Shorten(steps) => self.shorten(*steps),
            Offer::Next(exercise) => self.go(Destination::Workbench(exercise.id.clone())),
        }
    }

    /// Runs the tests of the exercise, or without one the searches and walks.
    pub fn check_code(&self) {
        self.test_code(if self.bench().task.exercise.is_some() { Scope::Grade } else { Scope::Check });
    }

    fn show_draft(&self) {
        let task = self.bench().task.clone();
        let draft = Work::of(&task.key).code;
        self.show_code(draft.as_ref().unwrap_or(&task.starter), None);
        self.change_bench(|bench| bench.known = draft);
    }

    fn show_code(&self, code: &str, guest: Option<String>) {
        let before = self.bench();
        let document = Some((before.task.key.clone(), guest.is_some()));
        // The same document keeps its undo history.
        if before.document != document || !before.shows(code) {
            before.editor.open(code, guest.is_some());
        }
        let code = before.editor.text();
        self.change_bench(|bench| {
            (bench.code, bench.guest, bench.note, bench.document) = (code, guest, None, document)
        });
    }

    /// Stores the draft. What another tab has stored meanwhile becomes an earlier version.
    fn edited(&self, code: String) {
        let bench = self.bench();
        Work::update(&bench.task.key, |work| {
            let is_foreign = |draft: &String| Some(draft) != bench.known.as_ref() && *draft != code;
            if let Some(draft) = work.code.replace(code.clone()).filter(is_foreign) {
                work.keep(draft);
            }
        });
        self.change_bench(|bench| (bench.known, bench.code) = (Some(code.clone()), code));
        self.say(self.running().filter(|running| !self.bench().shows(running)).map(|_| words::EDITED));
    }

    /// Replaces the draft, and keeps the one before as an earlier version. `runs`: whether the code may run unasked.
    pub fn replace_draft(&self, code: &str, runs: bool) {
        if self.bench().guest.is_some() {
            self.show_draft();
        }
        let before = self.bench();
        let keeps = !before.shows(code) && !before.shows(&before.task.starter);
        if keeps {
            Work::update(&before.task.key, |work| work.keep(before.code.clone()));
        }
        before.editor.replace(code);
        self.permit();
        self.set_failing(None);
        if runs || before.agreed.iter().any(|agreed| agreed == code) || drafts::is_own(&before.task.key, code) {
            self.begin_run(true);
        } else {
            // The link in the address would ask again after a reload.
            address::write(&self.state().screen.destination().into(), Entry::New);
            self.clear_stage(None);
            self.say(None);
        }
        if keeps {
            self.change_bench(|bench| bench.note = Some(Note::Replaced(before.code.clone())));
        }
    }

    /// Lets the code in the editor be tested, and shows the task.
    fn permit(&self) {
        self.cancel_trial();
        self.change_bench(|bench| (bench.permitted, bench.tests) = (true, bench.tests.fresh()));
        let bench = self.bench();
        let (title, task) =
            bench.task.exercise.as_ref().map_or(words::FREE, |exercise| (&exercise.title, &exercise.task));
        self.tell(match bench.guest {
            Some(_) => Summary::new(words::GUEST.0, words::GUEST.1),
            None => Summary { introduces: true, ..Summary::new(title, task.lines().next().unwrap_or_default()) },
        });
    }

    /// Puts a line below the editor, or the usual one.
    pub fn say(&self, note: Option<&str>) {
        self.change_bench(|bench| bench.note = note.map(|note| Note::Text(note.to_owned())));
    }

    fn tell(&self, summary: Summary) {
        self.change_bench(|bench| bench.summary = summary);
    }

    /// Returns the code of the run on the stage.
    fn running(&self) -> Option<String> {
        let state = self.state();
        if state.bench == Bench::Running { Some(state.scenario.protocol.source()?.code.clone()) } else { None }
    }

    /// Takes the run off the stage. The address keeps `carried` if it is a link.
    fn clear_stage(&self, carried: Option<&str>) {
        let link = carried.filter(|text| link::in_file(text)).map(|text| Route::of_link(text).fragment());
        self.playback.pause();
        self.update(|state| {
            (state.bench, state.layout, state.lookahead) = (Bench::Waiting(link), Default::default(), None)
        });
    }

    /// Puts the run of a link or a scenario file on the stage. Its code must be allowed.
    fn put_on_stage(&self, text: &str) {
        let before = self.state();
        self.report(self.open_allowed(text, before.screen.clone()));
        // A trial can end while a dialog is open.
        self.update(|state| state.overlay.clone_from(&before.overlay));
    }
}
