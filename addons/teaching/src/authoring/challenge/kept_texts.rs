//! Tracks the lecturer's own texts across changes to the rules of a challenge.
//!
//! The editor regenerates its default texts, but cannot know what the lecturer's own say. Such a text is *unchecked*
//! from a change of the rules until the lecturer edits it, confirms it, or changes the rules back.

use super::{Goal, scenario_of, words};
use crate::authoring::Draft;
use crate::authoring::files::{ChallengeFile, ChallengeNotes, Fields, KeptText, Limits};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// A text that the lecturer has written, and the rules that it may describe.
struct OwnText {
    field: words::Text,
    text: String,
    rules: Value,
}

impl OwnText {
    fn is(&self, kept: &KeptText) -> bool {
        self.field.field == kept.field && self.text == kept.text
    }
}

/// Returns the texts of a draft that are neither empty nor generated.
fn own_texts(draft: &Draft) -> Vec<OwnText> {
    let file = ChallengeFile::read(&draft.file);
    let known_goal = Goal::of(&file.goal).zip(scenario_of(&file));
    let (defaults, goal) = match &known_goal {
        // The condition also changes with the takeover, which no text states.
        Some((goal, scenario)) => (words::default_texts(goal, scenario, &file), json!(words::task(goal, scenario))),
        None => (Default::default(), file.goal.clone()),
    };
    let allowed: BTreeSet<&String> = file.allow.iter().flatten().collect();
    let all_rules = json!([goal, allowed, Limits::read(&file.limits).interventions]);

    let [title, task, after] = words::TEXTS;
    let fields = [(title, &file.title, &goal), (task, &file.mission, &all_rules), (after, &file.after, &goal)];
    let hints = file.hint.iter().chain(&file.hints).map(|hint| (words::HINT, hint, &all_rules));
    let texts = fields.into_iter().chain(hints).filter(|(_, text, _)| !text.is_empty() && !defaults.contains(text));
    texts.map(|(field, text, rules)| OwnText { field, text: text.clone(), rules: rules.clone() }).collect()
}

/// Records for which rules the lecturer's texts were written. Call this before each change of the rules.
pub(super) fn record(draft: &mut Draft) {
    let texts = own_texts(draft);
    ChallengeNotes::edit(&mut draft.notes, |notes| {
        notes.kept_texts.retain(|kept| texts.iter().any(|own| own.is(kept)));
        for own in texts {
            if !notes.kept_texts.iter().any(|kept| own.is(kept)) {
                notes.kept_texts.push(KeptText {
                    field: own.field.field.to_owned(),
                    text: own.text,
                    written_for: own.rules,
                });
            }
        }
    });
}

/// Returns the labels of the fields whose text was written for other rules, and has not been checked since.
pub fn unchecked_texts(draft: &Draft) -> Vec<&'static str> {
    let kept_texts = ChallengeNotes::read(&draft.notes).kept_texts;
    if kept_texts.is_empty() {
        return Vec::new();
    }
    let is_unchecked = |own: &OwnText| kept_texts.iter().any(|kept| own.is(kept) && kept.written_for != own.rules);
    let mut labels: Vec<_> = own_texts(draft).into_iter().filter(is_unchecked).map(|own| own.field.label).collect();
    labels.dedup();
    labels
}

/// Records that all texts fit the present rules.
pub fn confirm_texts(draft: &mut Draft) {
    ChallengeNotes::edit(&mut draft.notes, |notes| notes.kept_texts.clear());
}
