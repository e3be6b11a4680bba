//! The versions in which the learner has solved each challenge. A lecturer can change a challenge that is on a site.

use crate::{learner, storage};
use consensus_engine::learning::class::claims;
use consensus_engine::learning::internal::Stamp;
use consensus_engine::learning::{Challenge, grade};
use consensus_engine::scenario::link;

fn name(challenge: &Challenge) -> String {
    format!("solved versions:{}", challenge.id)
}

/// Notes that the present version is solved. Earlier ones stay, because two courses can have a challenge with one id.
pub fn note_solved(challenge: &Challenge) {
    let (solved, version) = (storage::read(&name(challenge)).unwrap_or_default(), Stamp::of(challenge).version);
    if !solved.contains(&version) {
        storage::write(&name(challenge), &format!("{solved}{version} "));
    }
}

/// Returns whether only other versions are solved.
pub fn has_changed(challenge: &Challenge) -> bool {
    storage::read(&name(challenge)).is_some_and(|solved| !solved.contains(&Stamp::of(challenge).version))
}

/// Returns whether the learner's solution was for another version. Earlier releases noted no version, so their link is replayed.
pub fn is_outdated(challenge: &Challenge) -> bool {
    let fails = |kept: String| !claims(&kept) && link::decode(&kept).is_ok_and(|(run, _)| !grade(challenge, &run).met);
    learner::record().has_challenge(&challenge.id)
        && (has_changed(challenge) || learner::solved_link(challenge).is_some_and(fails))
}

/// Returns whether a link was handed in for another version.
pub fn is_for_another(challenge: &Challenge, text: &str) -> bool {
    link::best(text).as_ref().and_then(Stamp::read).is_some_and(|own| own.version != Stamp::of(challenge).version)
}
