//! Regression tests for false statements on the page. `links.tsv` has the link to each run, under a name such as `L1`.

use consensus_engine::session::Session;
use consensus_narration::details::Details;
use consensus_presentation::player::status::PlaybackStatus;
use consensus_presentation::view::{View, ViewCache, ViewOptions};
use consensus_simulation::scenario::{Scenario, link};
use consensus_views::state::sides::SideNote;

pub(super) fn open(name: &str) -> Session {
    let mut lines = include_str!("links.tsv").lines().filter_map(|line| line.split_once('\t'));
    let (_, link) = lines.find(|(key, _)| *key == name).unwrap();
    Session::open(link::decode(link).unwrap().0).unwrap()
}

pub(super) fn view(session: &mut Session) -> View {
    cached_view(session, &mut ViewCache::default())
}

/// Returns the view as the page computes it from one frame to the next. A fresh cache would read the whole run again.
pub(super) fn cached_view(session: &mut Session, cache: &mut ViewCache) -> View {
    let options = ViewOptions { columns: 10, details: Some(Details::Properties), top: 0, perspective: None };
    let status = PlaybackStatus::paused(session.world().now());
    View::of(session, status, options, cache)
}

/// Asserts that the headline contains all `expected` phrases and no `forbidden` one.
#[track_caller]
pub(super) fn assert_says(session: &mut Session, expected: &[&str], forbidden: &[&str]) -> View {
    let view = view(session);
    let text = view.headline.text();
    assert!(
        expected.iter().all(|phrase| text.contains(phrase)) && !forbidden.iter().any(|phrase| text.contains(phrase)),
        "{text}"
    );
    view
}

fn notes(session: &Session, view: &View) -> Vec<String> {
    let notes = view
        .cluster
        .sides
        .iter()
        .filter_map(|side| SideNote::of(&view.cluster, side, session.scenario().protocol.problem));
    notes.map(|note| format!("{}: {}", note.words().0, note.words().1)).collect()
}

#[test]
fn a_recovering_node_is_named_as_the_one_that_a_quorum_lacks() {
    let expected = ["A quorum is three, but at most two", "n0 is recovering"];
    assert_says(&mut open("P12"), &expected, &[]);
}

#[test]
fn floodset_without_synchrony_is_outside_its_model() {
    let view = assert_says(&mut open("L2"), &["outside the protocol’s model: the network is not synchronous"], &[]);
    assert!(view.properties.outside.is_some());
    assert_eq!(view.properties.broken[0].breach, "the network is not synchronous");
}

#[test]
fn a_cut_leaves_the_synchronous_model() {
    let view = assert_says(&mut open("L4"), &["outside the protocol’s model: a link was cut"], &[]);
    assert!(view.broken.as_ref().unwrap().outside.is_some());
}

#[test]
fn only_the_node_without_a_sequencer_waits() {
    let mut session = open("L5");
    let view = assert_says(&mut session, &["separates n0, n1, n2 and n3 from n4", "Only n0 numbers"], &["Nothing"]);
    assert_eq!(notes(&session, &view), ["Four of five: with the sequencer", "One of five: without a sequencer"]);
}

#[test]
fn orders_are_judged_on_the_whole_run() {
    assert_says(&mut open("L6"), &["No total order"], &[]);
    assert_says(&mut open("L7"), &["No total order"], &["one order"]);
    assert_says(&mut open("L8"), &["order holds"], &["No total order"]);
}

#[test]
fn a_node_behind_a_cut_leaves_agreement_pending() {
    let mut session = open("L9");
    let view = assert_says(&mut session, &["separates n0, n1, n2 and n3 from n4"], &[]);
    assert_eq!(view.properties.lines.iter().find(|line| line.name == "Agreement").unwrap().status, "pending");
    assert_eq!(notes(&session, &view), ["Four of five: cut off from the rest", "One of five: cut off from the rest"]);
}

#[test]
fn paxos_stops_for_lack_of_proposers() {
    assert_says(&mut open("L11"), &["n0 and n4 are down", "In a copy with n0 running, progress resumed."], &[]);
}

#[test]
fn a_crashed_node_is_not_said_to_follow() {
    assert_says(&mut open("L12"), &["n1, n2, n3 and n4 have decided blue", "n0 is down"], &[]);
}

#[test]
fn the_title_of_an_author_stays() {
    let scenario = Scenario::try_from_json(include_str!("own-headline.json")).unwrap();
    let mut session = Session::try_new(scenario.clone()).unwrap();
    for at in (950_000..4_000_000).step_by(50_000) {
        session.advance(at);
        assert_eq!(view(&mut session).headline.heading, scenario.title, "at {at} µs");
    }
}
