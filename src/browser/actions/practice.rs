//! Opening practice questions, and the runs that they are about.

use super::Actions;
use crate::dom;
use crate::route::{Layout, Page, Pane, Route};
use crate::state::{Drill, Screen};
use consensus_engine::scenario::link;
use consensus_presentation::details::Details;
use consensus_presentation::practice::{Kind, Question, words};

impl Actions {
    /// Goes to the question of a seed, or to a random one. It leads back to the lesson that has offered it.
    pub fn open_practice(&self, kind: &'static Kind, seed: Option<u64>) {
        let state = self.state();
        let lesson = match &state.screen {
            Screen::Practice(drill) => drill.lesson.clone(),
            _ => state.lesson().map(|progress| (progress.lesson.clone(), progress.step)),
        };
        let drill = Drill { kind, seed: seed.unwrap_or_else(dom::random_seed), lesson };
        self.visit_screen(Screen::Practice(drill));
    }

    /// Opens the question that an address names, or else the list of all kinds. An error is one sentence.
    pub(super) fn open_named_practice(&self, id: &str, seed: Option<&str>) -> Result<(), String> {
        self.set_screen(Screen::Page(Page::Practice));
        let kind = Kind::find(id).ok_or_else(|| words::unknown_kind(id))?;
        let seed = seed.map(|seed| seed.parse().map_err(|_| words::bad_seed(seed))).transpose()?;
        self.set_screen(Screen::Practice(Drill { kind, seed: seed.unwrap_or_else(dom::random_seed), lesson: None }));
        Ok(())
    }

    /// Opens the run of a question right after its moment.
    pub fn watch_question(&self, question: &Question) {
        let Some(Ok(link)) = question.run.as_ref().map(link::encode) else { return };
        let layout = match question {
            Question { handled: true, .. } => Layout { details: Some(Details::Algorithm(None)), ..Layout::default() },
            Question { about_clients: true, .. } => Layout { pane: Pane::Clients, ..Layout::default() },
            _ => Layout::default(),
        };
        self.go(Route { run: Some(link), layout, ..Route::default() });
    }
}
