//! The lecturer's drafts, in the browser's storage. Each change reads them again, so several tabs can work on them.

use crate::storage;
use consensus_presentation::authoring::{Draft, History, Kind};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The number of a draft. None is used twice.
pub type Key = u32;

const INDEX: &str = "made";

/// The number of removed drafts that can be brought back.
const MOST_REMOVED: usize = 5;

#[derive(Default, Serialize, Deserialize)]
struct Index {
    last: Key,
    /// In both lists, the one that was touched last comes first.
    kept: Vec<Key>,
    removed: Vec<Key>,
}

fn load<T: DeserializeOwned>(name: &str) -> Option<T> {
    serde_json::from_str(&storage::read(name)?).ok()
}

fn store(name: &str, value: &impl Serialize) {
    storage::write(name, &serde_json::to_string(value).unwrap_or_default());
}

fn draft_name(key: Key) -> String {
    format!("{INDEX} {key}")
}

fn history_name(key: Key) -> String {
    format!("{INDEX} {key} history")
}

fn given_name(key: Key) -> String {
    format!("{INDEX} {key} handed out")
}

fn index() -> Index {
    load(INDEX).unwrap_or_default()
}

fn with_drafts(keys: Vec<Key>) -> Vec<(Key, Draft)> {
    keys.into_iter().filter_map(|key| Some((key, read(key)?))).collect()
}

/// Returns all drafts, the one that was changed last first.
pub fn all() -> Vec<(Key, Draft)> {
    with_drafts(index().kept)
}

/// Returns the drafts that can be brought back.
pub fn removed() -> Vec<(Key, Draft)> {
    with_drafts(index().removed)
}

/// Returns the draft of this kind that was changed last.
pub fn latest(kind: Kind) -> Option<Key> {
    index().kept.into_iter().find(|key| read(*key).is_some_and(|draft| draft.kind == kind))
}

pub fn read(key: Key) -> Option<Draft> {
    load(&draft_name(key))
}

pub fn history(key: Key) -> History {
    load(&history_name(key)).unwrap_or_default()
}

/// Returns a draft as it was last handed out. Undo does not reach this: students have it.
pub fn handed_out(key: Key) -> Option<Draft> {
    load(&given_name(key))
}

pub fn hand_out(key: Key, draft: &Draft) {
    storage::ask_to_persist();
    store(&given_name(key), &Draft::new(draft.kind, draft.file.clone()));
}

/// Returns whether a draft will survive a reload.
pub fn lasts(key: Key) -> bool {
    storage::lasts(INDEX) && storage::lasts(&draft_name(key))
}

/// Returns the number of the draft with the same file, or else adds this one.
pub fn keep_draft(draft: Draft) -> Key {
    let same = all().into_iter().find(|(_, own)| own.file == draft.file).map(|(key, _)| key);
    same.inspect(|key| keep(*key)).unwrap_or_else(|| add(draft))
}

pub fn add(draft: Draft) -> Key {
    storage::ask_to_persist();
    let key = index().last + 1;
    store(&draft_name(key), &draft);
    keep(key);
    key
}

/// Changes a draft and its history. Where the storage is nearly full, the draft comes first.
pub fn change(key: Key, change: impl FnOnce(&mut Draft, &mut History)) {
    let (Some(mut draft), mut history) = (read(key), history(key)) else { return };
    change(&mut draft, &mut history);
    storage::remove(&history_name(key));
    store(&draft_name(key), &draft);
    keep(key);
    store(&history_name(key), &history);
}

/// Puts a draft at the top of the list, also one that was removed.
pub fn keep(key: Key) {
    let mut index = without(key);
    index.kept.insert(0, key);
    store(INDEX, &Index { last: index.last.max(key), ..index });
}

pub fn remove(key: Key) {
    let mut index = without(key);
    index.removed.insert(0, key);
    for old in index.removed.split_off(index.removed.len().min(MOST_REMOVED)) {
        storage::remove(&draft_name(old));
        storage::remove(&history_name(old));
        storage::remove(&given_name(old));
    }
    store(INDEX, &index);
}

fn without(key: Key) -> Index {
    let mut index = index();
    index.kept.retain(|own| *own != key);
    index.removed.retain(|own| *own != key);
    index
}
