//! Checks the timing model that the page's header names, the note below it and the global stabilisation time (GST),
//! while simulated users inject timing faults.

use crate::claims::known_cases::{assert_says, view};
use crate::claims::{Checked, network};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Model, Scenario, Verb, library};
use consensus_simulation::simulation::{EventKind, Random, World};
use consensus_views::network::{Outlook, Timing, cuts, words};
use consensus_views::setup;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::Witness;

/// Checks the header, the timeline and the list of broken assumptions against the trace.
fn check(moment: &Moment<'_>) -> Checked {
    let Moment { world, view, .. } = *moment;
    let timing = Timing::of(world, world.now());
    let timely = network::keeps_bounds_since(moment, None);
    match (world.scenario().network.model, timing) {
        (Model::Asynchronous, _) => ensure!(timing == Timing::Kept),
        (_, Timing::Unenforced) => ensure!(world.network().manual()),
        (_, Timing::Kept) => timely.clone()?,
        (Model::Synchronous, Timing::Ended { .. }) => {
            ensure!(timely.is_err() || is_tampered_with(world), "it is synchronous");
            ensure!(!view.properties.broken.is_empty(), "no assumption is listed as broken");
        }
        (Model::PartiallySynchronous, Timing::BeforeGst { .. }) => {
            ensure!(network::keeps_bounds_since(moment, Some(world.now())).is_err() || is_tampered_with(world));
        }
        (Model::PartiallySynchronous, Timing::AfterGst(gst)) => network::is_gst(moment, gst)?,
        (model, _) => ensure!(false, "{timing:?} in {model:?}"),
    }
    let gst = if let Timing::AfterGst(gst) = timing { Some(gst) } else { None };
    let gst = gst.filter(|_| consensus_views::network::subjects::is_about_delays(world));
    ensure!(view.story.gst == gst, "the timeline has GST at {:?}, and the header {timing:?}", view.story.gst);
    let safe = matches!(Outlook::of(world, timing), Some(Outlook::Safe | Outlook::SafeWithoutProgress));
    ensure!(!safe || world.scenario().protocol.id != "floodset" && view.broken.is_none(), "it is not safe");
    Ok(())
}

/// Returns whether a message was held, slowed down or dropped. The trace does not keep the time at which it was due.
fn is_tampered_with(world: &World) -> bool {
    world.trace().events.iter().any(|event| matches!(event.kind, EventKind::Slow | EventKind::Delay | EventKind::Drop))
}

fn random_action(random: &mut Random, world: &World) -> Option<Action> {
    let nodes = u64::from(world.scenario().nodes);
    let node = NodeId(random.below(nodes) as u8);
    let other = NodeId(((u64::from(node.0) + random.within(1, nodes - 1)) % nodes) as u8);
    let id = world.in_flight().find(|(_, flight)| flight.from != flight.to).map(|(_, flight)| flight.id);
    let by_us = [2_000, 200_000][random.below(2) as usize];
    let slowed = world.up().iter().find(|node| world.network().slowness(*node, *node) > 0);
    Some(match random.below(24) {
        0 => Action::Step(cuts::cut_off(world, node)),
        1 => Action::Step(Verb::Cut { from: node, to: other }),
        2 => Action::Step(Verb::Pause { node }),
        3 | 4 => Action::Step(Verb::Slow { node, by_us }),
        5 => Action::Step(Verb::Skew { node, by_us: by_us as i64, ppm: 0 }),
        6 => Action::Step(Verb::Crash { node }),
        7 | 8 => Action::DelayMessage { id: id?, by_us },
        9 => Action::HoldMessage { id: id? },
        10 => Action::DropMessage { id: id? },
        11 => Action::Step(setup::network_step(world)?),
        _ if !world.network().is_fully_connected() => Action::Step(Verb::Heal),
        _ => match (world.up().iter().find(|node| world.paused(*node)), slowed) {
            (Some(node), _) => Action::Step(Verb::Resume { node }),
            (_, Some(node)) => Action::Step(Verb::Slow { node, by_us: 0 }),
            _ => Action::ReleaseMessage { id: world.in_flight().find(|(_, flight)| flight.held)?.1.id },
        },
    })
}

#[test]
fn the_name_of_the_network_stays_true_whatever_a_visitor_does() {
    let mut timings_seen = std::collections::BTreeSet::new();
    for case in cases(TestEffort::new(48, 216).seeds()) {
        let Case { protocol, seed, .. } = case;
        let mut random = Random::stream(seed, 2);
        let model = setup::MODELS[case.cycle() % 2];
        let mut scenario = setup::run_of(protocol, model, random.within(2, 5) as u8, seed);
        if seed / 24 % 2 == 1 {
            scenario.network.links = consensus_simulation::scenario::Links::AnyOrder;
        }
        let (mut witness, mut session) = (Witness::new(scenario.nodes), Session::try_new(scenario).unwrap());
        for sample in 0..20 {
            let acted = sample % 2 == 1
                && random_action(&mut random, session.world()).is_some_and(|action| session.act(action));
            if acted {
                witness.observe(session.world());
            }
            for _ in 0..if sample % 2 == 1 { 0 } else { random.within(5, 150) } {
                if session.next_at().is_some() && session.step() {
                    witness.observe(session.world());
                }
            }
            let (view, world) = (view(&mut session), session.world());
            let moment = Moment { visitor: seed, session: &session, world, view: &view, witness: &witness };
            check(&moment).unwrap_or_else(|why| panic!("{why}\n{} {}", protocol.id, moment.describe()));
            timings_seen.insert(
                format!("{:?}", Timing::of(world, world.now()))
                    .replace(|character: char| character.is_ascii_digit(), ""),
            );
        }
    }
    assert!(timings_seen.len() >= 14, "{timings_seen:#?}");
}

#[test]
fn the_name_of_the_network_is_true_in_the_shipped_scenarios() {
    let shipped = library::all().chain(library::BUGS).map(|shipped| shipped.try_scenario().unwrap());
    for scenario in shipped.filter(|scenario| scenario.network.model != Model::Asynchronous) {
        test_support::visitor::watch(scenario, |moment| {
            check(moment).unwrap_or_else(|why| panic!("{why}\n{}", moment.describe()));
        });
    }
}

fn raft(model: Model, at: u64) -> Session {
    let mut session = Session::try_new(setup::with_model(&setup::opening(), model)).unwrap();
    session.advance(at);
    session
}

/// Returns the name of the network and the note below it. A warning begins with "!".
fn header(session: &Session) -> (String, String) {
    let (world, timing) = (session.world(), Timing::of(session.world(), session.world().now()));
    let [_, adjective, ending] = words::name(world.scenario().network.model, timing);
    let note = match words::note(world.scenario().protocol, timing, Outlook::of(world, timing)) {
        Some((Some(warning), note)) => format!("! {warning} {note}"),
        note => note.map(|(_, note)| note).unwrap_or_default(),
    };
    (format!("{adjective}{ending}"), note)
}

#[test]
fn a_cut_a_pause_and_a_slowdown_end_synchrony_at_once_and_undo_restores_it() {
    let node = NodeId(2);
    for (verb, cause) in [
        (Verb::Partition { groups: vec![NodeSet::from_iter([node])] }, "a link was cut"),
        (Verb::Pause { node }, "n2 was paused"),
        (Verb::Slow { node, by_us: 200_000 }, "messages were slowed down beyond Δ"),
    ] {
        let mut session = raft(Model::Synchronous, 2_200_000);
        let before = session.world().events();
        assert!(session.perform(verb));
        let (name, note) = header(&session);
        assert_eq!(name, "no longer synchronous.");
        assert!(note.ends_with(&format!("{cause}. Raft is still safe.")), "{note}");
        assert_eq!(view(&mut session).properties.broken.len(), 1, "{cause}");
        session.advance(2_360_000);
        assert_says(&mut session, &[], &["No message takes longer"]);
        session.seek(before);
        assert_eq!(header(&session), ("synchronous.".to_owned(), String::new()));
    }
}

#[test]
fn a_crash_and_a_delay_within_the_bound_leave_the_network_synchronous() {
    let mut session = raft(Model::Synchronous, 2_200_000);
    let early = |world: &World| {
        world
            .in_flight()
            .find(|(_, flight)| flight.from != flight.to && flight.arrives_at < flight.sent_at + 30_000)
            .map(|(_, flight)| flight.id)
    };
    while early(session.world()).is_none() {
        assert!(session.step());
    }
    assert!(session.act(Action::DelayMessage { id: early(session.world()).unwrap(), by_us: 2_000 }));
    assert!(session.perform(Verb::Crash { node: NodeId(2) }));
    session.advance(4_000_000);
    assert_eq!(header(&session), ("synchronous.".to_owned(), String::new()));
}

#[test]
fn a_cut_after_gst_moves_gst_to_its_end() {
    let mut session = raft(Model::PartiallySynchronous, 4_400_000);
    assert_eq!(view(&mut session).story.gst, Some(3_200_000));
    let before = session.world().events();
    assert!(session.perform(cuts::cut_off(session.world(), NodeId(4))));
    let said = words::timing(Timing::of(session.world(), 0)).unwrap();
    assert!(said.starts_with("A link was cut, so 3.20 s was not GST."), "{said}");
    assert_eq!(header(&session).0, "partially synchronous, before GST.");
    let cut = view(&mut session);
    assert_eq!((cut.story.gst, cut.story.disruptions.len(), cut.properties.broken.len()), (None, 2, 1));

    session.advance(5_000_000);
    assert!(session.perform(Verb::Heal));
    let healed = session.world().now();
    session.advance(6_000_000);
    assert_eq!((view(&mut session).story.gst, &*header(&session).0), (Some(healed), "partially synchronous."));
    session.seek(before);
    assert_eq!(assert_says(&mut session, &["leads"], &["GST has come", "since"]).story.gst, Some(healed));
}

#[test]
fn lost_progress_is_a_note_and_lost_safety_a_warning() {
    let note = |scenario: Scenario| header(&Session::try_new(scenario).unwrap()).1;
    let asynchronous = |id| setup::run_of(registry::find(id).unwrap(), Model::Asynchronous, 5, 113);
    assert_eq!(note(asynchronous("paxos")), "Still safe; progress is not promised.");
    assert_eq!(note(asynchronous("ben-or")), "");
    assert!(note(asynchronous("floodset")).starts_with("! Agreement is no longer promised."));
    let figure_8 = library::bug("raft", "commit-older-term").unwrap().try_scenario().unwrap();
    assert_eq!(note(Scenario { variant: "correct", ..figure_8.clone() }), "Still safe; progress is not promised.");
    assert_eq!(note(figure_8), "Progress is not promised in this network.");

    let mut floodset = Session::try_new(setup::with_model(&asynchronous("floodset"), Model::Synchronous)).unwrap();
    floodset.advance(80_000);
    assert!(floodset.perform(Verb::Slow { node: NodeId(0), by_us: 200_000 }));
    assert!(header(&floodset).1.starts_with("! Agreement is no longer promised. Synchrony ended"));
    assert!(view(&mut floodset).properties.outside.is_some());
}

#[test]
fn an_election_is_not_interrupted_by_the_offer_of_an_unstable_network() {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    let offered = |session: &mut Session| {
        view(session).headline.suggestions.iter().any(|suggestion| suggestion.disturbs_network())
    };
    assert!(offered(&mut session));
    assert!(session.perform(Verb::Crash { node: NodeId(2) }));
    while session.world().now() < 3_500_000 {
        assert!(!offered(&mut session) && session.step());
    }
}
