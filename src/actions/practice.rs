//! Opening practice questions, and their addresses: `?practice=raft-vote&seed=7`.

use super::{Actions, with_collection};
use crate::dom;
use crate::state::{Action, Screen, State};
use consensus_engine::scenario::link;
use consensus_presentation::practice::{Kind, Question, words};
use yew::prelude::*;

/// Returns the address of a question.
pub fn practice_address(id: &str, seed: u64) -> String {
    with_collection(&format!("practice={id}&seed={seed}"))
}

/// Returns whether the address names a practice question or a set of them. The address then needs no run.
pub fn names_practice() -> bool {
    dom::parameter("practice").is_some() || dom::parameter("set").is_some()
}

/// The address of a frame stays as its host has written it.
fn replace_address(address: &str) {
    if !dom::embedded() {
        dom::replace_address(address);
    }
}

impl Actions {
    /// Opens the question of a seed, or a random one. A lesson that is open stays open beneath it.
    pub fn open_practice(&self, id: &str, seed: Option<u64>) {
        let Some(kind) = Kind::find(id) else { return self.refuse_practice(words::unknown_kind(id)) };
        let seed = seed.unwrap_or_else(dom::random_seed);
        // The back button leads out of the practice, and not through all its questions.
        if names_practice() || dom::embedded() {
            replace_address(&practice_address(kind.id, seed));
        } else {
            dom::push_address(&practice_address(kind.id, seed));
        }
        self.playback.pause();
        self.dispatch(Action::Notice(None));
        self.dispatch(Action::Screen(Screen::Practice(kind.id, seed)));
        dom::scroll_to_top();
    }

    /// Opens the question that the address names. Returns false if it names none.
    pub(super) fn open_named_practice(&self) -> bool {
        let Some(id) = dom::parameter("practice") else { return self.open_named_set() };
        let seed = dom::parameter("seed").map(|seed| seed.parse().map_err(|_| words::bad_seed(&seed)));
        match seed.transpose() {
            Ok(seed) => self.open_practice(&id, seed),
            Err(sentence) => self.refuse_practice(sentence),
        }
        true
    }

    fn refuse_practice(&self, sentence: String) {
        self.dispatch(Action::Screen(Screen::Lessons));
        self.refuse(sentence);
    }

    /// Opens the run of a question right after its moment.
    pub fn watch_question(&self, question: &Question) {
        let Some(Ok(link)) = question.run.as_ref().map(link::encode) else { return };
        let link = match question {
            Question { handled: true, .. } => format!("{link}&details=algorithm"),
            Question { about_clients: true, .. } => format!("{link}&screen=clients"),
            _ => link,
        };
        if !dom::embedded() {
            dom::push_address(&format!("{}{link}", with_collection("")));
        }
        self.open_link(&link);
        dom::scroll_to_top();
    }
}

/// Opens the question that the address names at first, and takes it out of the address when the visitor leaves it.
#[hook]
pub fn use_practice(actions: &Actions, state: &State) {
    let (actions, started) = (actions.clone(), use_mut_ref(|| false));
    use_effect_with(state.screen, move |screen| {
        if !started.replace(true) {
            actions.open_named_practice();
        } else if names_practice() && !matches!(screen, Screen::Practice(..) | Screen::Homework) {
            replace_address(&with_collection(""));
        }
    });
}
