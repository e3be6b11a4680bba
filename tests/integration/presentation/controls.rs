//! Tests the controls of the main screen: the repair buttons, Undo, Start again, and replaying faults after a change of
//! protocol or network.

use consensus_engine::learning::Challenge;
use consensus_engine::session::Session;
use consensus_narration::details::arrival::{self, Obstacle};
use consensus_narration::details::messages::Messages;
use consensus_narration::headline::Try;
use consensus_presentation::controls::{Controls, disturbance};
use consensus_presentation::player::{Player, changes};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Links, Model, Verb, library};
use consensus_simulation::simulation::{EventKind, MessageStatus, Random, World};
use consensus_views::setup;
use std::collections::BTreeSet;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;
use test_support::players::{opening, player_of};

pub(crate) fn perform(player: &mut Player, verbs: impl IntoIterator<Item = Verb>) {
    let actions: Vec<Action> = verbs.into_iter().map(Action::Step).collect();
    assert_eq!(changes::act_together(player, &actions), changes::Outcome::Changed);
}

fn crash(node: u8) -> Verb {
    Verb::Crash { node: NodeId(node) }
}

fn restart(node: u8) -> Verb {
    Verb::Restart { node: NodeId(node), disk_lost: false }
}

fn cut_off(node: u8) -> Verb {
    Verb::Partition { groups: vec![NodeSet::of(NodeId(node))] }
}

fn disturb_network(player: &mut Player) {
    let verb = disturbance(player.session().world()).unwrap();
    perform(player, [verb]);
}

pub(crate) fn choose_protocol(player: &mut Player, id: &str) {
    changes::start_changed(player, |scenario| setup::first_run(scenario, registry::find(id).unwrap())).unwrap();
}

pub(crate) fn controls(player: &mut Player) -> Controls {
    let headline = player.view().headline;
    Controls::of(player.session().world(), &headline)
}

/// Plays to the fifth second, and returns how often an event of this kind has happened.
fn count_events(player: &mut Player, kind: EventKind) -> usize {
    player.run_to(5_000_000);
    player.session().world().trace().events.iter().filter(|event| event.kind == kind).count()
}

/// Returns the kinds of lasting faults in a world.
fn faults(world: &World) -> BTreeSet<&'static str> {
    let (network, nodes) = (world.network(), || NodeId::all(world.scenario().nodes.into()));
    let links = || nodes().flat_map(|from| nodes().map(move |to| (from, to)));
    let drifts = |node| world.clock(node, 0).is_some_and(|(_, ppm)| ppm.unsigned_abs() > network.config().drift_ppm);
    let kinds = [
        ("crash", nodes().any(|node| !world.up().contains(node))),
        ("pause", nodes().any(|node| world.paused(node))),
        ("cut", links().any(|(from, to)| network.blocked(from, to))),
        ("slowdown", links().any(|(from, to)| network.slowness(from, to) > 0)),
        ("drift", nodes().any(drifts)),
        ("unstable", world.is_unstable()),
        ("adversary", world.has_active_adversary()),
        ("held", world.in_flight().any(|(_, flight)| flight.held)),
    ];
    kinds.into_iter().filter_map(|(kind, is_present)| is_present.then_some(kind)).collect()
}

pub(crate) fn random_fault(random: &mut Random, world: &World) -> Option<Action> {
    let nodes = u64::from(world.scenario().nodes);
    let node = NodeId(random.below(nodes) as u8);
    let other = NodeId(((u64::from(node.0) + random.within(1, nodes - 1)) % nodes) as u8);
    let verb = match random.below(10) {
        0 | 1 => Verb::Crash { node },
        2 => Verb::Pause { node },
        3 => cut_off(node.0),
        4 => Verb::Cut { from: node, to: other },
        5 => Verb::Slow { node, by_us: 200_000 },
        6 => Verb::SlowLink { from: node, to: other, by_us: 200_000 },
        7 => Verb::Skew { node, by_us: 0, ppm: 100_000 },
        8 => disturbance(world)?,
        _ => return world.in_flight().next().map(|(_, flight)| Action::HoldMessage { id: flight.id }),
    };
    Some(Action::Step(verb))
}

/// Returns the interventions of the suggestions that cause no new fault.
fn repairing_suggestions(controls: &Controls) -> Vec<Vec<Action>> {
    let repairs = |action: &Action| match action {
        Action::Step(Verb::Slow { by_us, .. } | Verb::SlowLink { by_us, .. }) => *by_us == 0,
        Action::Step(Verb::Skew { ppm, .. }) => *ppm == 0,
        Action::Step(Verb::Restart { .. } | Verb::Resume { .. } | Verb::Heal | Verb::Join { .. }) => true,
        Action::Step(Verb::Stabilize | Verb::StopAdversary) | Action::ReleaseMessage { .. } => true,
        _ => false,
    };
    let actions = controls.suggestions.iter().filter_map(|suggestion| match &suggestion.what {
        Try::Act(actions) if actions.iter().all(repairs) => Some(actions.clone()),
        _ => None,
    });
    actions.collect()
}

#[test]
fn the_buttons_of_one_screen_repair_every_fault_and_none_is_shown_twice() {
    let (mut seen, mut violations) = (BTreeSet::new(), 0);
    for Case { protocol, model, seed } in cases(TestEffort::new(144, 288).seeds()) {
        let mut random = Random::stream(seed, 1);
        let mut player = player_of(&setup::run_of(protocol, model, random.within(2, 6) as u8, seed));
        for _ in 0..random.within(1, 5) {
            if let Some(action) = random_fault(&mut random, player.session().world()) {
                player.act(action);
            }
            (0..random.below(2) * random.below(60)).for_each(|_| player.step());
        }
        seen.extend(faults(player.session().world()));
        violations += usize::from(player.view().headline.broken.is_some());

        let shown = controls(&mut player);
        let mut clicks = repairing_suggestions(&shown);
        if let Some(repair) = shown.repair {
            assert!(!faults(player.session().world()).is_empty(), "seed {seed}: {repair:?}");
            assert!(!clicks.contains(&repair.actions), "seed {seed}: {repair:?}");
            assert!(shown.suggestions.iter().all(|suggestion| suggestion.label != repair.label), "seed {seed}");
            clicks.push(repair.actions);
        }
        for actions in clicks {
            changes::act_together(&mut player, &actions);
        }
        assert_eq!(faults(player.session().world()), BTreeSet::new(), "seed {seed}, {}", protocol.id);
        assert_eq!(controls(&mut player).repair, None, "seed {seed}");
    }
    assert_eq!(seen.len(), 8, "{seen:?}");
    assert!(violations > 0);
}

#[test]
fn a_repair_names_the_one_fault_that_the_headline_leaves() {
    let mut player = opening();
    choose_protocol(&mut player, "sequencer");
    perform(&mut player, [cut_off(3)]);
    perform(&mut player, [crash(0)]);
    let shown = controls(&mut player);
    let suggested = shown.suggestions.into_iter().map(|suggestion| suggestion.label);
    let labels: BTreeSet<String> = suggested.chain(shown.repair.map(|repair| repair.label)).collect();
    assert!(labels.contains("Heal the network") && labels.contains("Restart n0"), "{labels:?}");
}

#[test]
fn undo_names_one_click_and_takes_back_all_its_interventions() {
    let mut player = opening();
    assert_eq!(changes::undo_label(&player), None);
    perform(&mut player, [crash(2)]);
    perform(&mut player, [crash(0)]);
    perform(&mut player, [restart(0), restart(2), cut_off(1)]);
    for (label, left) in [("restart n0 and n2 and partition", 2), ("crash n0", 1), ("crash n2", 0)] {
        assert_eq!(changes::undo_label(&player), Some(format!("Undo: {label}")));
        player.undo();
        assert_eq!(player.session().interventions().len(), left);
    }
    assert!(changes::undo_label(&player).is_none() && !changes::can_start_again(&player));
}

#[test]
fn the_limit_of_a_challenge_holds_within_one_click() {
    let challenge = Challenge::from_json(include_str!("../../../www/challenges/one-crash-and-stuck.json")).unwrap();
    let mut player = player_of(&challenge.scenario);
    player.set_challenge(challenge.into());
    let outcome = changes::act_together(&mut player, &[crash(0), crash(1)].map(Action::Step));
    assert!(matches!(outcome, changes::Outcome::Forbidden(_)), "{outcome:?}");
    assert_eq!(player.session().interventions().len(), 1);
}

#[test]
fn starting_again_returns_to_the_first_screen_of_every_protocol_and_network() {
    for (protocol, model) in registry::ALL.iter().flat_map(|protocol| setup::MODELS.map(|model| (*protocol, model))) {
        let mut player = opening();
        changes::start_changed(&mut player, |scenario| {
            setup::from_first_election(setup::run_of(protocol, model, 4, scenario.seed))
        })
        .unwrap();
        let first_screen = player.session().recording();
        assert!(!changes::can_start_again(&player), "{} {model:?}", protocol.id);
        if let Ok(byzantine) = setup::byzantine::with_byzantine_leader(player.session())
            && setup::byzantine::are_possible(player.session().scenario())
        {
            player.revise(byzantine).unwrap();
            assert_eq!(changes::undo_label(&player).unwrap(), "Undo: Byzantine fault");
        }
        if disturbance(player.session().world()).is_some() {
            disturb_network(&mut player);
        }
        perform(&mut player, [crash(1)]);
        assert!(changes::can_start_again(&player));
        changes::start_again(&mut player).unwrap();
        assert_eq!(player.session().recording(), first_screen, "{} {model:?}", protocol.id);
    }
}

#[test]
fn an_authored_scenario_starts_again_with_its_script() {
    let storm = library::shipped("storm-raft").unwrap().try_scenario().unwrap();
    let mut player = player_of(&storm);
    assert!(!changes::can_start_again(&player));
    perform(&mut player, [Verb::Pause { node: NodeId(0) }]);
    changes::start_again(&mut player).unwrap();
    assert_eq!((&player.session().scenario().script, player.session().interventions()), (&storm.script, &[][..]));
    choose_protocol(&mut player, "zab");
    assert!(player.session().scenario().script.is_empty() && changes::can_replay_faults(&player));
}

#[test]
fn changing_the_setup_clears_the_faults_and_replays_them_on_request() {
    let mut player = opening();
    perform(&mut player, [crash(2)]);
    choose_protocol(&mut player, "zab");
    changes::start_changed(&mut player, |scenario| setup::with_model(scenario, Model::Synchronous)).unwrap();
    assert_eq!(count_events(&mut player, EventKind::Crash), 0);
    assert!(changes::can_replay_faults(&player) && !changes::can_start_again(&player));

    changes::replay_faults(&mut player).unwrap();
    let leader = player.view().cluster.leaders()[0].id;
    assert_eq!(count_events(&mut player, EventKind::Crash), 1);
    assert!(leader != NodeId(2) && !player.session().world().up().contains(leader), "Zab's own leader crashes");
    assert_eq!(changes::undo_label(&player).unwrap(), "Undo: replay the faults");

    // A link has the replayed faults in its script.
    let mut linked = opening();
    linked.open(player.session().recording()).unwrap();
    assert!(changes::can_start_again(&linked));
    changes::start_again(&mut linked).unwrap();
    assert_eq!(count_events(&mut linked, EventKind::Crash), 0);

    player.undo();
    assert!(changes::can_replay_faults(&player));
    assert_eq!(count_events(&mut player, EventKind::Crash), 0);
}

#[test]
fn an_unstable_period_is_replayed_in_its_own_network_only() {
    let mut player = opening();
    disturb_network(&mut player);
    choose_protocol(&mut player, "zab");
    assert_eq!(count_events(&mut player, EventKind::Destabilize), 0);
    changes::replay_faults(&mut player).unwrap();
    assert_eq!(count_events(&mut player, EventKind::Destabilize), 1);
    assert!(player.session().world().is_unstable());
    changes::start_changed(&mut player, |scenario| setup::with_model(scenario, Model::Synchronous)).unwrap();
    assert!(!changes::can_replay_faults(&player));
}

#[test]
fn a_dropped_message_is_lost_or_marked_as_retransmitted() {
    for links in [Links::InOrder, Links::AnyOrder] {
        let mut scenario = setup::opening();
        scenario.network.links = links;
        let mut session = Session::try_new(scenario).unwrap();
        assert!(session.step_until(1000, |world| world.in_flight().any(|(_, flight)| flight.from != flight.to)));
        let id = session.world().in_flight().find(|(_, flight)| flight.from != flight.to).unwrap().1.id;
        assert!(!arrival::is_retransmitted(session.world(), id));
        assert!(session.act(Action::DropMessage { id }));
        let is_in_flight = session.world().in_flight().any(|(_, flight)| flight.id == id);
        assert_eq!(is_in_flight, links == Links::InOrder);
        assert_eq!(arrival::is_retransmitted(session.world(), id), is_in_flight);
    }
}

#[test]
fn a_listed_message_arrives_unless_the_list_names_an_obstacle() {
    let node = NodeId(0);
    let faults = [
        (Verb::Crash { node }, Obstacle::Crashed(node)),
        (Verb::Pause { node }, Obstacle::PausedReceiver),
        (Verb::Partition { groups: vec![NodeSet::of(node)] }, Obstacle::CutLink),
    ];
    for (fault, expected) in faults {
        let mut session = Session::try_new(setup::opening()).unwrap();
        assert!(session.step_until(1000, |world| world.in_flight().any(|(_, flight)| flight.to == node)));
        assert!(session.act(Action::Step(fault)));
        let before = session.world().clone();
        session.play(before.now() + 200_000, 100_000);
        let messages = Messages::of(&before, before.now()).lines;
        assert!(messages.iter().any(|message| message.to == node));
        for message in messages {
            let has_arrived = session.world().trace().messages[message.id as usize].status == MessageStatus::Arrived;
            assert_eq!(Obstacle::of(&before, &message), (!has_arrived).then_some(expected), "{message:?}");
        }
    }
}
