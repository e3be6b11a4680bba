//! Creates players for tests.

use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_simulation::scenario::Scenario;
use consensus_views::setup;

pub fn player_of(scenario: &Scenario) -> Player {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario.clone()).unwrap(), options, || 0.0);
    player.start(scenario).unwrap();
    player
}

pub fn opening() -> Player {
    let mut player = player_of(&setup::opening());
    player.run_to(setup::OPENING_US);
    player
}
