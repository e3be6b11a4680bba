//! Tells a learner's own runs of a challenge from those in other people's links.
//!
//! A link does not say who made it, and a reload or a bookmark opens an own run from a link too. The browser therefore
//! stores a fingerprint of the learner's moves after each of them.

use crate::browser::library::courses::store;
use crate::browser::library::learner;
use crate::route::Route;
use consensus_engine::learning::Challenge;
use consensus_protocols::fingerprint;
use consensus_simulation::scenario::{Recording, link};
use consensus_teaching::class::claims;

/// How many fingerprints are kept for each challenge.
const MAX_FINGERPRINTS: usize = 300;

fn storage_key(challenge: &Challenge) -> String {
    format!("own runs:{}", challenge.id)
}

/// Returns the fingerprint of the moves in `recording`, which is the same at every moment of the run.
fn fingerprint_of(challenge: &Challenge, recording: &Recording, is_claim: bool) -> String {
    let moves =
        Recording { interventions: recording.interventions.clone(), ..Recording::new(challenge.scenario.clone()) };
    format!("{:x}", fingerprint::of(&(link::try_encode(&moves).unwrap_or_default(), is_claim)))
}

/// Records that the learner has made the moves in `recording` and, with `is_claim`, has then claimed that the goal is
/// impossible.
pub(super) fn remember(challenge: &Challenge, recording: &Recording, is_claim: bool) {
    if recording.interventions.is_empty() && !is_claim {
        return;
    }
    let newest = fingerprint_of(challenge, recording, is_claim);
    let stored = store::read(&storage_key(challenge)).unwrap_or_default();
    let mut fingerprints: Vec<&str> = stored.split_whitespace().filter(|earlier| *earlier != newest).collect();
    fingerprints.insert(0, &newest);
    fingerprints.truncate(MAX_FINGERPRINTS);
    store::write(&storage_key(challenge), &fingerprints.join(" "));
}

/// Returns whether the link `text`, which encodes `recording`, has a move or a claim that the learner has not made.
pub(super) fn is_foreign(challenge: &Challenge, recording: &Recording, text: &str) -> bool {
    let is_claim = claims(text);
    if (recording.interventions.is_empty() && !is_claim) || is_saved_solution(challenge, text) {
        return false;
    }
    let stored = store::read(&storage_key(challenge)).unwrap_or_default();
    let wanted = fingerprint_of(challenge, recording, is_claim);
    !stored.split_whitespace().any(|own| own == wanted)
}

/// Returns whether `text` is the link with which the learner last solved the challenge, in any layout.
pub(super) fn is_saved_solution(challenge: &Challenge, text: &str) -> bool {
    learner::solved_link(challenge).is_some_and(|saved| Route::of_link(&saved).run == Route::of_link(text).run)
}
