//! Tests that the main button on each protocol's opening screen demonstrates that protocol.

use crate::claims::known_cases::view;
use consensus_engine::session::Session;
use consensus_narration::headline::Try;
use consensus_narration::moment;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Scenario, library};
use consensus_views::setup;
use test_support::ensure;

fn opened(scenario: Scenario) -> Session {
    let mut session = Session::try_new(scenario).unwrap();
    moment::open(&mut session);
    session
}

fn first_screen(protocol: &'static AnyProtocol) -> Session {
    opened(setup::first_run(&setup::opening(), protocol))
}

/// Presses the main button, and returns the run that follows.
fn press(mut session: Session) -> Result<Session, String> {
    let suggestion = view(&mut session).headline.suggestions.first().cloned().ok_or("no button")?;
    ensure!(!suggestion.disturbs_network(), "“{}” is about the network", suggestion.label);
    let scenario = Scenario::clone(session.scenario());
    match suggestion.what {
        Try::Act(actions) => {
            ensure!(actions.into_iter().all(|action| session.act(action)), "“{}” has no effect", suggestion.label);
            Ok(session)
        }
        Try::Open(name) => Ok(opened(library::shipped(name).unwrap().try_scenario().unwrap())),
        Try::NextSeed => Ok(opened(Scenario { seed: scenario.seed + 1, ..scenario })),
        other => Err(format!("“{}” does {other:?}", suggestion.label)),
    }
}

#[test]
fn no_main_button_leaves_its_protocol() {
    let mut wrong = Vec::new();
    for protocol in registry::ALL {
        // A visitor presses it at once, or after watching for a while.
        for waited_us in [0, 30_000, 3_000_000] {
            let mut session = first_screen(protocol);
            session.advance(session.world().now() + waited_us);
            match press(session) {
                Ok(next) if next.scenario().protocol.id == protocol.id => {}
                Ok(next) => wrong.push(format!("{} opens {}", protocol.id, next.scenario().protocol.id)),
                Err(why) => wrong.push(format!("{} after {waited_us} µs: {why}", protocol.id)),
            }
        }
    }
    assert!(wrong.is_empty(), "crates/narration/src/headline/ chooses the button below the headline: {wrong:#?}");
}

fn demonstration(protocol: &str) -> Session {
    let session = press(first_screen(registry::find(protocol).unwrap())).unwrap();
    assert_eq!(session.scenario().protocol.id, protocol);
    session
}

/// Returns how many messages each node that is up has delivered at the end of the run.
fn final_deliveries(mut session: Session) -> Vec<u64> {
    session.run();
    session.world().up().iter().map(|node| session.world().application(node).position).collect()
}

#[test]
fn only_reliable_broadcast_survives_the_crash_of_a_sender() {
    assert_eq!(final_deliveries(demonstration("best-effort")), [1, 0]);
    assert_eq!(final_deliveries(demonstration("reliable")), [1, 1]);
}
