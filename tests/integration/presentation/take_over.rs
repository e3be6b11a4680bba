//! Tests taking over a run and handing it back, and random sequences of the actions in the picture.

use consensus_engine::session::Session;
use consensus_presentation::player::changes::{self, Outcome};
use consensus_presentation::player::{Player, take_over};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Model, Verb, link};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::setup;
use test_support::cases::cases;
use test_support::effort::TestEffort;
use test_support::hands::{self, click_all, send};
use test_support::players::{opening, player_of};

fn trace_of(player: &Player) -> (u32, u64) {
    let world = player.session().world();
    (world.events(), world.trace().hash())
}

/// Returns whether a protocol may violate safety after what the visitor has done.
fn is_outside_model(world: &World) -> bool {
    let loses_disk = |action: &Action| matches!(action, Action::Step(Verb::Restart { disk_lost: true, .. }));
    world.scenario().protocol.id.starts_with("floodset")
        || world.interventions().iter().any(|intervention| loses_disk(&intervention.action))
}

fn assert_link_shows_same_moment(player: &Player, context: &str) {
    let (recording, _) = link::decode(&player.link().unwrap()).expect(context);
    let mut reader = player.snapshot();
    reader.open(recording).unwrap();
    assert_eq!((trace_of(&reader), reader.shown()), (trace_of(player), player.shown()), "{context}");
}

#[test]
fn random_clicks_violate_nothing_and_can_be_shared_and_undone() {
    let mut hand_backs = 0;
    let seeds = TestEffort::new(48, 2880).overridden_by("VISITORS").seeds_from("FIRST_VISITOR", 0);
    // With seed 1143, the run ends before the time on the clock.
    for case in cases(seeds).chain(cases(1143..1144)) {
        let (mut player, mut random) = hands::random_start(case);
        let mut before_clicks = Vec::new();
        for _ in 0..14 {
            let (before, was_on) = (trace_of(&player), take_over::is_on(&player));
            if hands::random_click(&mut player, &mut random) {
                before_clicks.push(before);
            }
            hand_backs += u32::from(was_on && !take_over::is_on(&player));
            if !take_over::is_on(&player) {
                player.run_to(player.shown() + random.below(2) * random.below(300_000));
            }
            player.view();
        }

        let world = player.session().world();
        let context = format!("seed {}, {}: {:?}", case.seed, case.protocol.id, world.interventions());
        let violation = world.monitor().violated();
        assert!(violation.is_none() || is_outside_model(world), "{violation:?} in {context}");
        let (recording, _) = link::decode(&player.link().unwrap()).expect(&context);
        let shared = Session::open(recording).unwrap();
        assert_eq!((shared.world().events(), shared.world().trace().hash()), trace_of(&player), "{context}");
        let mut moved = player.snapshot();
        assert_link_shows_same_moment(&moved, &context);
        for _ in 0..3 {
            moved.seek_time(random.below(player.shown() * 5 / 4 + 1));
            assert_link_shows_same_moment(&moved, &context);
        }
        for before in before_clicks.into_iter().rev() {
            player.undo();
            assert_eq!(trace_of(&player), before, "{context}");
        }
    }
    assert!(hand_backs > 20, "{hand_backs}");
}

#[test]
fn nothing_happens_by_itself_after_taking_over() {
    for case in cases(16..48) {
        let mut player = player_of(&setup::run_of(case.protocol, case.model, 5, case.seed));
        player.skip_beginning();
        player.run_to(player.shown() + 1000);
        assert_eq!(take_over::toggle(&mut player), Outcome::Changed, "{}", case.protocol.id);
        let taken_over = trace_of(&player);
        player.run_to(player.shown() + 5_000_000);
        assert_eq!(trace_of(&player), taken_over, "{}", case.protocol.id);
    }
}

#[test]
fn an_unanswered_command_is_not_sent_again() {
    let player = &mut hands::blank(&setup::opening());
    hands::click(player, hands::node(0), &["Time out now"]);
    click_all(player, "Let all arrive");
    send(player, 0, "once");
    click_all(player, "Drop all");
    player.run_to(player.shown() + 60_000_000);
    let cluster = player.session().world().cluster();
    assert!(cluster.log_entry(NodeId(0), 1).is_some() && cluster.log_entry(NodeId(0), 2).is_none());
}

#[test]
fn a_run_that_is_handed_back_continues_and_its_held_messages_are_late() {
    let player = &mut opening();
    take_over::toggle(player);
    send(player, 2, "x = 1");
    let world = player.session().world();
    let held = Vec::from_iter(world.in_flight().map(|(_, message)| message.id));
    let committed = world.max_delivered_index();
    assert!(!held.is_empty());

    assert_eq!(take_over::toggle(player), Outcome::Changed);
    assert_eq!(changes::undo_label(player).unwrap(), "Undo: hand back");
    let world = player.session().world();
    for (_, message) in world.in_flight().filter(|(_, message)| held.contains(&message.id)) {
        assert!(!message.held && message.arrives_at - message.sent_at > world.network().max_timely_delay_us());
    }
    let handed_back = world.events() as usize;
    player.run_to(player.shown() + 2_000_000);
    let world = player.session().world();
    assert!(world.max_delivered_index() > committed + 5, "the clients have not resumed");
    assert!(world.trace().events.iter().skip(handed_back).any(|event| event.kind == EventKind::Fire));
}

#[test]
fn the_synchronous_model_says_why_it_cannot_be_taken_over() {
    let player = player_of(&setup::with_model(&setup::opening(), Model::Synchronous));
    assert!(take_over::obstacle(&player).is_some_and(|reason| reason.contains("Δ")));
    assert_eq!(take_over::obstacle(&opening()), None);
}

#[test]
fn the_visitor_stays_in_control_of_another_cluster() {
    let player = &mut opening();
    take_over::toggle(player);
    assert_eq!(player.view().headline.title, "You have taken over.");
    changes::start_changed(player, |scenario| setup::resized(scenario, 3)).unwrap();
    assert!(take_over::is_on(player) && player.session().world().max_delivered_index() == 0);
    changes::start_changed(player, |scenario| setup::with_model(scenario, Model::Synchronous)).unwrap();
    assert!(!take_over::is_on(player));
}
