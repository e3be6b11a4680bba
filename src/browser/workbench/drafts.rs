//! What the browser keeps for each exercise: the draft, the versions that something replaced, the last failing run, the pass.

use crate::courses::store;
use crate::storage;
use js_sys::{Date, JSON};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The name of the programs that the visitor has written and run. The back button leads to their links.
const OWN: &str = "workbench-own";
const OWN_KEPT: usize = 10;

/// The visitor's work on an exercise.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Work {
    /// The draft. There is none before the first edit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The drafts that a template, a file, a link or another tab replaced, the newest first.
    pub earlier: Vec<Version>,
    /// The draft as it was last run.
    pub ran: Option<String>,
    /// The link to the last run that failed.
    pub failing: Option<String>,
    pub pass: Option<Pass>,
    /// The bytes of an exercise that was opened as a file, one in each character.
    pub file: Option<String>,
}

/// A draft that was replaced.
#[derive(Serialize, Deserialize)]
pub struct Version {
    pub code: String,
    /// When it was replaced, in milliseconds since 1970.
    pub at: f64,
}

/// The last draft that passed, with the seeds and bounds.
#[derive(Serialize, Deserialize)]
pub struct Pass {
    pub code: String,
    pub sentence: String,
}

/// Reads with the browser's parser: a draft may hold half a character, which would make `serde_json` refuse all of it.
fn read<T: DeserializeOwned + Default>(name: &str) -> T {
    let json = store::read(name).and_then(|text| JSON::parse(&text).ok());
    json.and_then(|json| serde_wasm_bindgen::from_value(json).ok()).unwrap_or_default()
}

fn name(key: &str) -> String {
    format!("workbench:{key}")
}

impl Work {
    /// Returns the work on the exercise with this key.
    pub fn of(key: &str) -> Work {
        read(&name(key))
    }

    /// Changes the work on an exercise.
    pub fn update(key: &str, change: impl FnOnce(&mut Work)) {
        let mut work = Work::of(key);
        change(&mut work);
        work.store(key);
    }

    fn store(&self, key: &str) {
        store::write(&name(key), &serde_json::to_string(self).expect("plain data"));
    }

    /// Keeps a draft that is about to be replaced. No earlier version is ever dropped.
    pub fn keep(&mut self, code: String) {
        self.earlier.retain(|version| version.code != code);
        self.earlier.insert(0, Version { code, at: Date::now() });
    }
}

/// Returns whether the work on an exercise will survive a reload.
pub fn lasts(key: &str) -> bool {
    storage::lasts(&store::name(&name(key)))
}

/// Notes that the visitor has run their draft.
pub fn note_run(key: &str, code: &str) {
    Work::update(key, |work| work.ran = Some(code.to_owned()));
    let others = read::<Vec<String>>(OWN).into_iter().filter(|other| other != code);
    let own: Vec<String> = [code.to_owned()].into_iter().chain(others).take(OWN_KEPT).collect();
    store::write(OWN, &serde_json::Value::from(own).to_string());
}

/// Returns whether the visitor has run this very code as a draft. Code that was only copied into a draft does not count.
pub fn is_own(key: &str, code: &str) -> bool {
    let Work { ran, pass, .. } = Work::of(key);
    ran.into_iter().chain(pass.map(|pass| pass.code)).chain(read::<Vec<String>>(OWN)).any(|own| own == code)
}
