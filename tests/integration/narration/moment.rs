//! Checks when a scenario's title and hint take the place of the headline.

use consensus_engine::session::Session;
use consensus_narration::headline::Headline;
use consensus_narration::moment::{self, first_sentence};
use consensus_presentation::timeline::status::PlaybackStatus;
use consensus_presentation::view::{View, ViewCache, ViewOptions};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Verb, library};

fn session(stem: &str) -> Session {
    let mut session = Session::try_new(library::find(stem).expect(stem).try_scenario().expect(stem)).expect(stem);
    moment::open(&mut session);
    session
}

fn title(session: &mut Session, displayed_time: u64) -> String {
    headline(session, displayed_time).top_line().to_owned()
}

fn headline(session: &mut Session, displayed_time: u64) -> Headline {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let view = View::of(session, PlaybackStatus::paused(displayed_time), options, &mut ViewCache::default());
    Headline::clone(&view.headline)
}

#[test]
fn the_title_is_the_headline_until_the_run_is_changed() {
    let mut session = session("raft-split-brain");
    let scenario = session.scenario().clone();
    let opens_at = scenario.opens_at_us.unwrap();
    let passed = opens_at + 500_000;
    let watch = first_sentence(&scenario.watch).0;
    assert_eq!(headline(&mut session, opens_at).title, watch);
    session.advance(passed);
    assert_eq!(headline(&mut session, passed).title, watch);
    let later = headline(&mut session, passed + 1);
    assert_eq!(later.heading, scenario.title);
    assert_ne!(later.title, watch);
    assert!(session.perform(Verb::Crash { node: NodeId(0) }));
    assert_ne!(title(&mut session, opens_at), scenario.title);
}

#[test]
fn a_violation_is_the_headline_as_soon_as_it_happens() {
    let mut session = session("raft-commit-older-term");
    let opens_at = session.scenario().opens_at_us.unwrap();
    let scenario_title = session.scenario().title.clone();
    assert_eq!(title(&mut session, opens_at), scenario_title);
    assert!(session.step_until(100, |world| world.monitor().violated().is_some()));
    let now = session.world().now();
    assert_ne!(title(&mut session, now), scenario_title);
}
