//! Tests playback of the run that leads to a *position*, a cluster state typed as text.

use consensus_engine::session::Session;
use consensus_position::{Effort, Position, answer};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_simulation::scenario::Scenario;

#[test]
fn playing_skips_the_wait_for_the_clients() {
    let run = answer(&Position::read("1 1 | 1 | 1").unwrap(), Effort::Quick).witness.unwrap();
    let scenario = Scenario::try_from_json(&run.scenario).unwrap();
    let end = scenario.opens_at_us.unwrap();
    assert!(end > 1_000_000, "the second command is never answered");
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario.clone()).unwrap(), options, || 0.0);
    player.start(&scenario).unwrap();
    player.seek(0);
    player.play();
    // Ten seconds, in frames of 100 ms.
    (0..100).for_each(|frame| player.advance(f64::from(frame) * 100.0));
    assert!(player.shown() >= end, "{} µs", player.shown());
}
