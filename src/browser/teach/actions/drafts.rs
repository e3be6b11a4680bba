//! Actions that edit, save and hand out *drafts*: the challenges, lessons, decks and courses that a lecturer is
//! writing, which are stored in the browser. [`Authoring`] is the state of the authoring toolbar.

use crate::browser::library::courses;
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Authoring, SavedDraft};
use crate::browser::platform::download::save;
use crate::browser::platform::{dom, storage};
use crate::browser::play::actions::run::Actions;
use crate::route::{Page, Route};
use consensus_presentation::authoring::challenge::{self, Review};
use consensus_presentation::authoring::steps::lesson;
use consensus_presentation::authoring::{self, Draft, History, Kind};
use consensus_presentation::outline::{Entry, Offer, Outline};

/// The per-tab storage key that records whether the authoring toolbar is open.
const TOOLBAR_KEY: &str = "making";

/// Returns the initial state of the authoring toolbar, or `None` unless it was left open in this tab.
pub fn stored_authoring_state() -> Option<Authoring> {
    (storage::read_in_tab(TOOLBAR_KEY).as_deref() == Some("on")).then(Authoring::default)
}

/// Returns a random number that distinguishes the id of a new challenge from others.
pub(super) fn random_id_suffix() -> u16 {
    (js_sys::Math::random() * f64::from(u16::MAX)) as u16
}

/// Validates a draft and returns it ready for saving. A course gets the latest version of each entry's own draft.
pub(super) fn ready_to_save(key: Key) -> Result<Draft, ActionError> {
    let draft = drafts::read(key).ok_or(ActionError::DraftNotStored)?;
    if draft.kind != Kind::Course {
        authoring::try_saved(&draft)?;
        return Ok(draft);
    }
    let mut outline = Outline::read(&draft);
    outline.refresh(&drafts::all());
    // Treat every file that the course refers to as available. A missing one is reported when the files are loaded.
    // An `Offer` describes an available file, and an entry whose JSON is a string refers to a file by name.
    let to_offer = |entry: &Entry| entry.item.as_str().map(|name| Offer::new(entry.part, name, name, ""));
    let available: Vec<_> = outline.entries().filter_map(to_offer).collect();
    Ok(outline.try_finish(&draft, &available)?)
}

impl Actions {
    /// Edits a draft as one undo step. Consecutive edits in the same `text_field` share a step.
    pub fn edit_draft(&self, key: Key, text_field: Option<&str>, edit: impl FnOnce(&mut Draft)) {
        self.change_draft(key, |draft, history| {
            let before = draft.clone();
            edit(draft);
            if *draft != before {
                history.record(before, text_field);
            }
        });
    }

    /// Changes a draft and its undo history directly, and re-renders the page.
    pub fn change_draft(&self, key: Key, change: impl FnOnce(&mut Draft, &mut History)) {
        drafts::change(key, change);
        self.update(|_| {});
    }

    /// Stores a draft, unless one with the same content exists, and opens its editor.
    pub fn open_draft(&self, draft: Draft) {
        self.navigate(Page::Draft(drafts::add_or_reuse(draft).to_string()));
    }

    /// Opens the editor with a copy of the challenge, lesson or course at `address`.
    pub async fn edit_copy(&self, address: &str) -> Result<(), ActionError> {
        let text = courses::fetch(address).await?;
        let Draft { kind, file, .. } = Draft::try_from_file(&text)?;
        match kind {
            Kind::Challenge => self.open_draft(challenge::try_from_shipped(&text, random_id_suffix())?),
            Kind::Lesson => self.open_draft(Draft::new(kind, lesson::copy(file, dom::random_seed()))),
            _ => self.edit_course(&courses::fetch_inlined(address).await?)?,
        }
        Ok(())
    }

    /// Downloads the lecturer's copy of a draft, which includes the solutions. Returns the file's name and text.
    pub fn download_lecturer_copy(&self, key: Key) -> Result<(String, String), ActionError> {
        let draft = ready_to_save(key)?;
        // Only the lecturer's own challenges count. A built-in one or a students' copy cannot become a draft.
        let has_solution = |entry: &Entry| entry.to_draft().is_some_and(|item| item.kind == Kind::Challenge);
        let suffix = if Outline::read(&draft).entries().any(has_solution) { "-with-solutions.json" } else { ".json" };
        let name = draft.file_name().replace(".json", suffix);
        let text = draft.try_text()?;
        save(&name, &text);
        Ok((name, text))
    }

    /// Downloads the lecturer's copy as a backup, because browser storage can be lost, and then opens the screen that
    /// exports the students' copy.
    pub async fn hand_out_draft(&self, key: Key) -> Result<(), ActionError> {
        let draft = ready_to_save(key)?;
        if draft.kind == Kind::Challenge {
            // Only the validation is needed here.
            Review::try_begin(&draft)?;
        }
        let (file_name, text) = self.download_lecturer_copy(key)?;
        self.show_handout(&text, Some(SavedDraft { key, file_name }), challenge::gives_hints(&draft)).await
    }

    /// Opens the authoring toolbar with this state, or closes it for `None`.
    pub fn set_authoring(&self, authoring: Option<Authoring>) {
        storage::write_in_tab(TOOLBAR_KEY, if authoring.is_some() { "on" } else { "off" });
        self.update(|state| {
            state.authoring = authoring;
            state.overlay = None;
        });
    }

    /// Navigates to the playground with the authoring toolbar open.
    pub fn begin_authoring(&self) {
        self.set_authoring(Some(Authoring::default()));
        self.navigate(Route::default());
    }
}
