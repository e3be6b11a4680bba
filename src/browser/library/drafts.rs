//! Stores a lecturer's drafts (homework, lessons, slides and courses that are being edited) in the browser.
//!
//! Each draft has up to three storage entries: its content, its undo history, and the version last given to students.
//! An index lists the drafts.

use crate::browser::platform::storage::{self, Durability};
use consensus_engine::learning::Challenge;
use consensus_teaching::authoring::{Draft, History, Kind};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The ID of a draft. IDs are never reused.
pub(crate) type Key = u32;

/// The name of the index's storage entry, and the prefix of all other entries.
const INDEX: &str = "made";

/// The maximum number of removed drafts that can still be restored.
const MAX_REMOVED: usize = 5;

#[derive(Default, Serialize, Deserialize)]
struct Index {
    /// The highest key assigned so far.
    last: Key,
    /// The active drafts, most recently changed first.
    kept: Vec<Key>,
    /// The drafts that can be restored, most recently removed first.
    removed: Vec<Key>,
}

fn load<T: DeserializeOwned>(name: &str) -> Option<T> {
    serde_json::from_str(&storage::read(name)?).ok()
}

fn store(name: &str, value: &impl Serialize) {
    storage::ask_to_persist();
    storage::write(name, &serde_json::to_string(value).unwrap_or_default());
}

fn draft_name(key: Key) -> String {
    format!("{INDEX} {key}")
}

fn history_name(key: Key) -> String {
    format!("{INDEX} {key} history")
}

fn handed_out_name(key: Key) -> String {
    format!("{INDEX} {key} handed out")
}

fn index() -> Index {
    load(INDEX).unwrap_or_default()
}

fn read_drafts(keys: Vec<Key>) -> Vec<(Key, Draft)> {
    keys.into_iter().filter_map(|key| Some((key, read(key)?))).collect()
}

/// Returns the active drafts, most recently changed first.
pub(crate) fn all() -> Vec<(Key, Draft)> {
    read_drafts(index().kept)
}

/// Returns the removed drafts that can still be restored.
pub(crate) fn removed() -> Vec<(Key, Draft)> {
    read_drafts(index().removed)
}

/// Returns the key of the most recently changed draft of this kind.
pub(crate) fn latest(kind: Kind) -> Option<Key> {
    index().kept.into_iter().find(|key| read(*key).is_some_and(|draft| draft.kind == kind))
}

pub(crate) fn read(key: Key) -> Option<Draft> {
    load(&draft_name(key))
}

/// Returns the undo history of a draft.
pub(crate) fn history(key: Key) -> History {
    load(&history_name(key)).unwrap_or_default()
}

/// Returns the version of a draft that was last given to students. Undo never changes it, because they already have it.
pub(crate) fn handed_out(key: Key) -> Option<Draft> {
    load(&handed_out_name(key))
}

/// Records `draft` as the version that students were given.
pub(crate) fn hand_out(key: Key, draft: &Draft) {
    store(&handed_out_name(key), &Draft::new(draft.kind, draft.file.clone()));
}

/// Returns how long the browser keeps a draft.
pub(crate) fn durability(key: Key) -> Durability {
    storage::durability(INDEX).min(storage::durability(&draft_name(key)))
}

/// Stores `draft` and returns its key. If an active draft has the same content, reuses that draft instead.
pub(crate) fn add_or_reuse(draft: Draft) -> Key {
    let duplicate = all().into_iter().find(|(_, stored)| stored.file == draft.file);
    let Some((key, _)) = duplicate else { return add(draft) };
    move_to_front(key);
    key
}

/// Stores `draft` under a new key, and returns the key.
pub(crate) fn add(draft: Draft) -> Key {
    let key = index().last + 1;
    store(&draft_name(key), &draft);
    move_to_front(key);
    key
}

/// Applies `edit` to a draft and its undo history, and stores both.
pub(crate) fn change(key: Key, edit: impl FnOnce(&mut Draft, &mut History)) {
    let Some(mut draft) = read(key) else { return };
    let mut history = history(key);
    edit(&mut draft, &mut history);
    // Free the history's space first, so that the draft takes priority if the storage is nearly full.
    storage::remove(&history_name(key));
    store(&draft_name(key), &draft);
    move_to_front(key);
    store(&history_name(key), &history);
}

/// Moves a draft to the top of the active list, restoring it if it was removed.
pub(crate) fn move_to_front(key: Key) {
    let mut index = index_without(key);
    index.kept.insert(0, key);
    store(INDEX, &Index { last: index.last.max(key), ..index });
}

/// Moves a draft to the removed list, and permanently deletes the oldest drafts beyond [`MAX_REMOVED`].
pub(crate) fn remove(key: Key) {
    let mut index = index_without(key);
    index.removed.insert(0, key);
    for expired in index.removed.split_off(index.removed.len().min(MAX_REMOVED)) {
        storage::remove(&draft_name(expired));
        storage::remove(&history_name(expired));
        storage::remove(&handed_out_name(expired));
    }
    store(INDEX, &index);
}

fn index_without(key: Key) -> Index {
    let mut index = index();
    index.kept.retain(|listed| *listed != key);
    index.removed.retain(|listed| *listed != key);
    index
}

/// Returns the challenges among the drafts. For a draft that was handed out, returns the version that students got.
pub(crate) fn drafted_challenges() -> impl Iterator<Item = Rc<Challenge>> {
    let drafts = all().into_iter().filter(|(_, draft)| draft.kind == Kind::Challenge);
    drafts.filter_map(|(key, draft)| {
        let version = handed_out(key).unwrap_or(draft);
        parse_challenge(&version).map(Rc::new)
    })
}

pub(crate) fn parse_challenge(draft: &Draft) -> Option<Challenge> {
    Challenge::from_json(&draft.file.to_string()).ok()
}

/// Edits a draft as one undo step. Consecutive edits in the same `text_field` share a step.
pub(crate) fn edit_draft(key: Key, text_field: Option<&str>, edit: impl FnOnce(&mut Draft)) {
    change(key, |draft, history| {
        let before = draft.clone();
        edit(draft);
        if *draft != before {
            history.record(before, text_field);
        }
    });
}
