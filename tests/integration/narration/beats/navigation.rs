//! Tests where the Next button stops, how a beat (a narrated step) is restored after a reload, and how the user's own
//! actions are narrated.

use consensus_engine::session::Session;
use consensus_narration::beats::{self, BeatClaim};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Verb, link};
use consensus_views::setup;

/// Returns the run with which a protocol opens on the page.
fn player(id: &str) -> Player {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let session = Session::try_new(setup::first_run(&setup::opening(), registry::find(id).unwrap())).unwrap();
    let mut player = Player::new(session, options, || 0.0);
    player.rewind();
    player.skip_beginning();
    player
}

#[test]
fn next_stays_near_the_decision_while_a_crashed_node_is_sent_retransmissions() {
    for protocol in registry::ALL.iter().filter(|protocol| protocol.problem == Problem::Consensus) {
        let mut player = player(protocol.id);
        assert!(player.act(Action::Step(Verb::Crash { node: NodeId(4) })));
        while player.next_beat() {
            player.pause();
        }
        assert!(!player.next_beat(), "{}", protocol.id);
        let world = player.session().world();
        let last_decision = world.trace().milestones.last().unwrap().event;
        let idle_us = world.now() - world.trace().events[last_decision as usize].at;
        assert!(idle_us <= 2_000_000, "{}: {idle_us} µs", protocol.id);
        let title = player.view().headline.text();
        assert!(title.contains(" decided "), "{}: {title}", protocol.id);
    }
}

#[test]
fn a_message_that_is_delayed_repeatedly_counts_once() {
    let mut player = player("paxos");
    let first_message = |player: &Player| {
        let mut flights = player.session().world().in_flight().map(|(_, flight)| flight);
        flights.find(|flight| flight.from != flight.to).map(|flight| flight.id)
    };
    while first_message(&player).is_none() {
        player.step();
    }
    let (id, start) = (first_message(&player).unwrap(), player.session().world().events());
    for _ in 0..3 {
        assert!(player.act(Action::DelayMessage { id, by_us: 100_000 }));
    }
    let all = beats::between(player.session(), start..start + 3);
    let beat = all.iter().find(|beat| matches!(beat.claim, BeatClaim::Faults(_))).unwrap();
    assert_eq!((beat.name.as_str(), beat.messages.len()), ("a message is delayed", 1));
}

#[test]
fn a_bookmark_leads_back_to_its_beat_in_the_run_of_a_link() {
    let mut returned = 0;
    for protocol in registry::ALL {
        let mut visited = player(protocol.id);
        visited.run_to(visited.shown() + 20_000);
        // The backward moves pass the event at which the narration began.
        for is_forward in [true, true, true, true, false, false, false, false, false, true] {
            _ = if is_forward { visited.next_beat() } else { visited.previous_beat() };
            visited.pause();
            let Some(bookmark) = visited.beat_bookmark() else { continue };
            let mut reloaded = player(protocol.id);
            reloaded.open(link::decode(&visited.link().unwrap()).unwrap().0).unwrap();
            reloaded.return_to_beat(bookmark);
            assert_eq!(reloaded.narrated_beats(), visited.narrated_beats(), "{}", protocol.id);
            assert_eq!(reloaded.view().headline.title, visited.view().headline.title, "{}", protocol.id);
            reloaded.seek(0);
            reloaded.return_to_beat(bookmark);
            assert_eq!(reloaded.beat(), None, "{}", protocol.id);
            returned += 1;
        }
    }
    assert!(returned > 80, "{returned}");
}
