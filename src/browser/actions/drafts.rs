//! What a lecturer does with drafts of any kind.

use super::Actions;
use crate::download::save;
use crate::drafts::{self, Key};
use crate::route::{Page, Route};
use crate::state::Making;
use crate::{courses, dom, storage};
use consensus_presentation::authoring::challenge::{self, Review};
use consensus_presentation::authoring::steps::lesson;
use consensus_presentation::authoring::{self, Draft, History, Kind, words};
use consensus_presentation::outline::{Entry, Offer, Outline};

/// The name under which a tab remembers that the lecturer's tools are open.
const MAKING: &str = "making";

/// Returns the lecturer's tools as this tab has left them.
pub fn stored_making() -> Option<Making> {
    (storage::read_in_tab(MAKING).as_deref() == Some("on")).then(Making::default)
}

/// Returns what tells the id of a new challenge from others.
pub(super) fn tag() -> u16 {
    (js_sys::Math::random() * f64::from(u16::MAX)) as u16
}

/// Returns a draft as it is saved: a course has the present state of its entries. An error is one sentence.
pub(super) fn finished(key: Key) -> Result<Draft, String> {
    let draft = drafts::read(key).ok_or(words::NO_DRAFT)?;
    if draft.kind != Kind::Course {
        return authoring::saved(&draft).map(|_| draft);
    }
    let mut outline = Outline::read(&draft);
    outline.refresh(&drafts::all());
    // A name whose file is missing is reported when the files are loaded.
    let named = |entry: &Entry| entry.item.as_str().map(|name| Offer::new(entry.part, name, name, ""));
    outline.finish(&draft, &outline.entries().filter_map(named).collect::<Vec<_>>())
}

impl Actions {
    /// Changes a draft. That is one step of undo, and so is all that is typed in one field at a time.
    pub fn edit_draft(&self, key: Key, typed_in: Option<&str>, edit: impl FnOnce(&mut Draft)) {
        self.change_draft(key, |draft, history| {
            let before = draft.clone();
            edit(draft);
            if *draft != before {
                history.record(before, typed_in);
            }
        });
    }

    pub fn change_draft(&self, key: Key, change: impl FnOnce(&mut Draft, &mut History)) {
        drafts::change(key, change);
        self.update(|_| {});
    }

    /// Keeps a draft, unless its file is kept already, and opens its editor.
    pub fn open_draft(&self, draft: Draft) {
        self.go(Page::Draft(drafts::keep_draft(draft).to_string()));
    }

    /// Opens the editor with a copy of a challenge, a lesson or a course of the site. An error is one sentence.
    pub async fn edit_copy(&self, address: &str) -> Result<(), String> {
        let text = courses::fetch(address).await?;
        let Draft { kind, file, .. } = Draft::from_file(&text)?;
        match kind {
            Kind::Challenge => self.open_draft(challenge::from_shipped(&text, tag())?),
            Kind::Lesson => self.open_draft(Draft::new(kind, lesson::copy(file, dom::random_seed()))),
            _ => self.edit_course(&courses::whole_file(address).await?)?,
        }
        Ok(())
    }

    /// Saves the file of a draft, with its solutions. Returns the name and the text of the file. An error is one sentence.
    pub fn save_own_copy(&self, key: Key) -> Result<(String, String), String> {
        let draft = finished(key)?;
        let has_solution = |entry: &Entry| entry.to_draft().is_some_and(|own| own.kind == Kind::Challenge);
        let ending = if Outline::read(&draft).entries().any(has_solution) { "-with-solutions.json" } else { ".json" };
        let (name, text) = (draft.file_name().replace(".json", ending), draft.text()?);
        save(&name, &text);
        Ok((name, text))
    }

    /// Saves the lecturer's copy of a draft, because a browser can lose the draft, and goes on to the students' copy. An error
    /// is one sentence.
    pub async fn hand_out_draft(&self, key: Key) -> Result<(), String> {
        let draft = finished(key)?;
        if draft.kind == Kind::Challenge {
            Review::begin(&draft)?;
        }
        let (name, text) = self.save_own_copy(key)?;
        self.prepare(&text, Some((key, name)), challenge::gives_hints(&draft)).await
    }

    /// Opens or closes the lecturer's tools above the playground's run.
    pub fn set_making(&self, making: Option<Making>) {
        storage::write_in_tab(MAKING, if making.is_some() { "on" } else { "off" });
        self.update(|state| (state.making, state.overlay) = (making, None));
    }

    /// Goes to the playground with the lecturer's tools.
    pub fn begin_making(&self) {
        self.set_making(Some(Making::default()));
        self.go(Route::default());
    }
}
