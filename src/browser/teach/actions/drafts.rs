//! Actions that edit, save and hand out *drafts*: the challenges, lessons, decks and courses that a lecturer is
//! writing, which are stored in the browser. [`Authoring`] is the state of the authoring toolbar.

use crate::browser::learn::actions::homework::open_for_marking;
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::actions::close_overlay;
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::{Material, SavedDraft, Screen};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::download::save;
use crate::browser::platform::storage;
use crate::browser::play::actions::screens::visit_screen;
use crate::browser::teach::state::{Authoring, TOOLBAR_KEY, TeachState};
use crate::route::{Page, Route};
use consensus_simulation::scenario::json;
use consensus_teaching::authoring::challenge::{self, ChallengeError, Review};
use consensus_teaching::authoring::{self, Draft, Kind};
use consensus_teaching::outline::{Entry, Offer, Outline};
use std::rc::Rc;

/// Returns a random number that distinguishes the id of a new challenge from others.
pub(super) fn random_id_suffix() -> u16 {
    (js_sys::Math::random() * f64::from(u16::MAX)) as u16
}

/// Validates a draft and returns it ready for saving. A course gets the latest version of each entry's own draft.
pub(super) fn ready_to_save(key: Key) -> Result<Draft, ActionError> {
    let draft = drafts::read(key).ok_or(ActionError::DraftNotStored)?;
    if draft.kind != Kind::Course {
        authoring::saved(&draft)?;
        return Ok(draft);
    }
    let mut outline = Outline::read(&draft);
    outline.refresh(&drafts::all());
    let linked_drafts = outline.entries().filter_map(|entry| drafts::read(entry.draft?));
    for linked in linked_drafts.filter(|linked| linked.kind == Kind::Challenge) {
        let labels = challenge::unchecked_texts(&linked);
        if !labels.is_empty() {
            return Err(ChallengeError::UncheckedTexts { title: linked.title().to_owned(), labels }.into());
        }
    }
    // Treat every file that the course refers to as available. A missing one is reported when the files are loaded.
    // An `Offer` describes an available file, and an entry whose JSON is a string refers to a file by name.
    let to_offer = |entry: &Entry| entry.item.as_str().map(|name| Offer::new(entry.part, name, name, ""));
    let available: Vec<_> = outline.entries().filter_map(to_offer).collect();
    Ok(outline.finish(&draft, &available)?)
}

/// Stores a draft, unless one with the same content exists, and opens its editor.
pub(crate) fn open_draft(cx: &AppContext, draft: Draft) {
    navigate(cx, Page::Draft(drafts::add_or_reuse(draft).to_string()));
}

/// Downloads the lecturer's copy of a draft, which includes the solutions. Returns the file's name and text.
pub(crate) fn download_lecturer_copy(key: Key) -> Result<(String, String), ActionError> {
    let draft = ready_to_save(key)?;
    // Only the lecturer's own challenges count. A built-in one or a students' copy cannot become a draft.
    let has_solution = |entry: &Entry| entry.to_draft().is_some_and(|item| item.kind == Kind::Challenge);
    let suffix = if Outline::read(&draft).entries().any(has_solution) { "-with-solutions.json" } else { ".json" };
    let name = draft.file_name().replace(".json", suffix);
    let text = draft.text()?;
    save(&name, &text);
    Ok((name, text))
}

/// Downloads the lecturer's copy as a backup, because browser storage can be lost, and then opens the screen that
/// exports the students' copy.
pub(crate) async fn hand_out_draft(cx: &AppContext, key: Key) -> Result<(), ActionError> {
    let draft = ready_to_save(key)?;
    if draft.kind == Kind::Challenge {
        // Only the validation is needed here.
        Review::begin(&draft)?;
    }
    let (file_name, text) = download_lecturer_copy(key)?;
    show_handout(cx, &text, Some(SavedDraft { key, file_name }), challenge::gives_hints(&draft)).await
}

/// Opens the authoring toolbar with this state, or closes it for `None`.
pub(crate) fn set_authoring(cx: &AppContext, authoring: Option<Authoring>) {
    storage::write_in_tab(TOOLBAR_KEY, if authoring.is_some() { "on" } else { "off" });
    cx.update(|teach: &mut TeachState| teach.authoring = authoring);
    close_overlay(cx);
}

/// Navigates to the playground with the authoring toolbar open.
pub(crate) fn begin_authoring(cx: &AppContext) {
    set_authoring(cx, Some(Authoring::default()));
    navigate(cx, Route::default());
}

/// Opens the screen that exports the students' copy of a file.
pub(crate) async fn open_handout_screen(cx: &AppContext, text: &str) -> Result<(), ActionError> {
    let hints_by_default = false;
    show_handout(cx, text, None, hints_by_default).await
}

/// Works like [`Self::open_handout_screen`], for a file that may come from a draft.
async fn show_handout(
    cx: &AppContext,
    text: &str,
    draft: Option<SavedDraft>,
    hints_by_default: bool,
) -> Result<(), ActionError> {
    let file = json::parse(text.as_bytes())?;
    let source = open_for_marking(text).await?;
    visit_screen(cx, Screen::Handout(Rc::new(Material { file, source, draft, hints_by_default })));
    Ok(())
}
