//! Tests the protocol of `docs/adding-a-protocol.md` with its view. This module is compiled into the crate's unit
//! tests, which register the view.

#[path = "../../../engine/examples/primary_backup.rs"]
#[allow(dead_code)]
mod primary_backup;
mod view;

pub use view::VIEW;

use crate::setup::{Family, Liveness, Promise};
use consensus_engine::scenario::Model;

#[test]
fn the_protocol_of_the_tutorial_is_classified_narrated_and_explained() {
    let session = primary_backup::run().unwrap();
    let protocol = session.scenario().protocol;
    assert_eq!(Family::of(protocol), Family::WithoutCrashes);
    assert_eq!(Promise::of(protocol, Model::Asynchronous).progress, Liveness::Eventually);
    let beats = crate::beats::between(&session, 3..200);
    let sentences: Vec<&str> = beats.iter().take(3).map(|beat| beat.sentence.as_str()).collect();
    assert_eq!(
        sentences,
        [
            "n0 sends C1 to all others. It has position 1.",
            "n1 and n2 store C1. With n0 itself, that makes three once the answers arrive; a quorum is three.",
            "Every node has stored C1, so n0 commits it."
        ]
    );
    let applied_rules = session.explain(beats[0].events.start).unwrap().reasons;
    assert!(!applied_rules.is_empty(), "its first event lights a line of the pseudocode");
}
