//! Exhaustive searches with known counts. `tests/web.rs` does the same in a browser.

use consensus_checker::checker::StopReason;
use consensus_checker::checker::cluster::Origin;
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Recording, Scenario};
use test_support::known_searches::{KNOWN, LARGE, answer, exhausts};

#[test]
fn every_state_is_counted() {
    KNOWN.iter().for_each(|known| exhausts(known, 1));
}

/// A search has the same states from the start, from the first event, and from the event at which all nodes have
/// started.
#[test]
fn a_search_from_the_first_events_finds_all_states() {
    for known in KNOWN {
        let scenario = Scenario::try_from_json(known.file).expect("a scenario");
        for event in [0, scenario.nodes.into()] {
            let recording = Recording { cursor: Some(event), ..Recording::new(scenario.clone()) };
            let session = Session::open(recording).expect("a session");
            assert_eq!(u64::from(session.world().events()), event);
            let answer = answer(known, Origin::Run(session.world()), 1);
            let progress = &answer.progress;
            assert_eq!(progress.ended, Some(StopReason::Exhausted), "{}", answer.text());
            assert_eq!((progress.unique, progress.generated, progress.depth), known.counts, "{}", answer.text());
        }
    }
}

#[test]
fn threads_change_no_count() {
    exhausts(&KNOWN[1], 3);
}

#[test]
#[ignore = "takes longer"]
fn every_state_of_the_large_ones_is_counted() {
    LARGE.iter().for_each(|known| exhausts(known, 2));
}
