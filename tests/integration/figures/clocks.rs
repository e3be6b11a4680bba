//! Tests that Lamport and vector clocks agree with reachability in the graph of events and messages, and that the
//! space–time diagram shows them.

use super::diagram::{labels_of, window};
use super::shipped;
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_figures::drawing::{Drawing, Form, Ink};
use consensus_figures::spacetime::clock_words::reading;
use consensus_figures::spacetime::clocks::{Causality, ClockKind, Clocks, Relation, counts};
use consensus_figures::spacetime::diagram::{STEP, SpacetimeDiagram, Window};
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Scenario, Verb};
use consensus_simulation::simulation::{EventKind, MessageStatus, Trace};
use std::collections::BTreeSet;

/// Returns three random runs of each protocol, with extra duplicated messages and duplicates of duplicates.
fn runs() -> impl Iterator<Item = Session> {
    let seeds = registry::ALL.iter().flat_map(|protocol| (0..3).map(move |seed| (*protocol, seed)));
    seeds.map(|(protocol, seed)| {
        let mut session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
        while session.head().events() < 400 && session.step() {
            for _ in 0..if session.head().events().is_multiple_of(23) { 2 } else { 0 } {
                let newest = session.head().in_flight().map(|(_, flight)| flight.id).max();
                newest.into_iter().for_each(|id| _ = session.act(Action::DuplicateMessage { id }));
            }
        }
        session
    })
}

fn clocked_events(trace: &Trace) -> Vec<u32> {
    (0..trace.events.len() as u32).filter(|event| counts(&trace.events[*event as usize])).collect()
}

/// Returns the events that are reachable from each event. The edges come from the message records, which the clocks do
/// not use, so the check is independent.
fn reachable(trace: &Trace) -> Vec<BTreeSet<u32>> {
    let (events, node) = (clocked_events(trace), |event: u32| trace.events[event as usize].node);
    let mut edges = vec![Vec::new(); trace.events.len()];
    for (index, event) in events.iter().enumerate() {
        edges[*event as usize].extend(events[index + 1..].iter().find(|later| node(**later) == node(*event)));
    }
    for message in trace.messages.iter().filter(|message| message.status == MessageStatus::Arrived) {
        let mut original = message;
        while trace.events[original.sent as usize].kind == EventKind::Duplicate {
            original = &trace.messages[trace.events[original.sent as usize].data as usize];
        }
        assert!(events.contains(&original.sent) && events.contains(&message.ended), "{message:?}");
        assert_eq!((node(original.sent), node(message.ended)), (message.from, message.to));
        edges[original.sent as usize].push(message.ended);
    }
    let search = |first: &Vec<u32>| {
        let (mut found, mut pending) = (BTreeSet::new(), first.clone());
        while let Some(event) = pending.pop() {
            if found.insert(event) {
                pending.extend(&edges[event as usize]);
            }
        }
        found
    };
    edges.iter().map(search).collect()
}

/// Computes the clocks of a run incrementally, as the diagram does.
fn clocks(session: &Session) -> Clocks {
    let mut clocks = Clocks::new(session.scenario().nodes.into());
    for end in [7, 100, 50, u32::MAX] {
        clocks.read(session.head().trace(), end);
    }
    clocks
}

#[test]
fn vector_order_is_reachability() {
    let mut kinds = BTreeSet::new();
    for session in runs() {
        let (trace, nodes, title) =
            (session.head().trace(), session.scenario().nodes.into(), &session.scenario().title);
        let (events, reachable, clocks) = (clocked_events(trace), reachable(trace), clocks(&session));
        let all: Vec<_> = events.iter().map(|event| (*event, Causality::of(trace, nodes, *event).unwrap())).collect();
        for (a, first) in &all {
            assert!(nodes > 7 || clocks.vector(*a) == Some(first.vector()), "{title}: event {a}");
            for (b, second) in all.iter().filter(|(b, _)| a != b) {
                let expected = match (reachable[*a as usize].contains(b), reachable[*b as usize].contains(a)) {
                    (true, _) => Relation::Future,
                    (_, true) => Relation::Past,
                    _ => Relation::Concurrent,
                };
                let is_less = first.vector().iter().zip(second.vector()).all(|(first, second)| first <= second);
                assert_eq!(is_less, expected == Relation::Future, "{title}: events {a} and {b}");
                assert_eq!(first.relation(*b, trace.events[*b as usize].node), expected, "{title}: events {a} and {b}");
            }
        }
        kinds.extend(trace.events.iter().map(|event| (event.kind, event.kind == EventKind::Start && event.aux == 1)));
    }
    let faults = [EventKind::Duplicate, EventKind::Lose, EventKind::Write, EventKind::Crash].map(|kind| (kind, false));
    assert!(faults.iter().all(|kind| kinds.contains(kind)) && kinds.contains(&(EventKind::Start, true)), "{kinds:?}");
}

#[test]
fn a_lamport_clock_is_one_more_than_the_largest_in_its_causal_past() {
    for session in runs() {
        let trace = session.head().trace();
        let (events, reachable, clocks) = (clocked_events(trace), reachable(trace), clocks(&session));
        for event in &events {
            let past = events.iter().filter(|earlier| reachable[**earlier as usize].contains(event));
            let largest = past.map(|earlier| clocks.lamport(*earlier).unwrap()).max().unwrap_or(0);
            assert_eq!(clocks.lamport(*event), Some(largest + 1), "{}: event {event}", session.scenario().title);
        }
    }
}

/// Returns the window with the last 20 events of a run.
fn with_clocks(session: &Session, kind: ClockKind, selected: Option<u32>) -> Window {
    let mut window = window(session, 25 * STEP, true, 1300.0);
    (window.clocks, window.selected) = (Some(kind), selected);
    window
}

#[test]
fn the_bands_cover_the_past_and_the_future_and_each_label_is_at_its_event() {
    let session = shipped("raft-split-brain", 3400);
    let (trace, end, clocks) = (session.head().trace(), session.head().events(), clocks(&session));
    let shown: Vec<u32> = clocked_events(trace).into_iter().filter(|event| *event >= end - 19).collect();
    let mut seen = Vec::new();
    for chosen in &shown {
        let window = with_clocks(&session, ClockKind::Lamport, Some(*chosen));
        let drawing = SpacetimeDiagram::default().draw(&session, &window).0;
        let causality = Causality::of(trace, 5, *chosen).unwrap();
        for event in shown.iter().filter(|event| *event != chosen) {
            let node = trace.events[*event as usize].node;
            let x = ((u64::from(*event) + 1) * STEP - window.from) as f64 / window.width as f64 * window.size.0;
            let y = window.rows[node.index()];
            let band = drawing.shapes.iter().find_map(|shape| match shape.form {
                Form::Box(area, _) if area.y == y - 6.0 && (area.x..area.right()).contains(&x) => {
                    Some(if shape.style.fill == Some(Ink::Soft) { Relation::Past } else { Relation::Future })
                }
                _ => None,
            });
            assert_eq!(band.unwrap_or(Relation::Concurrent), causality.relation(*event, node), "{chosen}, {event}");
            let clock = clocks.lamport(*event).unwrap().to_string();
            let mut near =
                drawing.texts().filter(|text| (text.anchor().x - x).abs() < 4.0 && (text.anchor().y - y).abs() < 20.0);
            assert!(near.any(|text| text.words == clock), "{chosen}, {event}");
            seen.push(band);
        }
        assert!(["causal past", "causal future", "concurrent"].iter().all(|key| labels_of(&drawing).contains(key)));
    }
    assert!([None, Some(Relation::Past), Some(Relation::Future)].iter().all(|band| seen.contains(band)));
}

#[test]
fn the_clocks_follow_a_growing_run_a_branch_and_another_run() {
    let mut diagram = SpacetimeDiagram::default();
    let mut check = |session: &Session| {
        let window = with_clocks(session, ClockKind::Vector, Some(4));
        let fresh = SpacetimeDiagram::default().draw(session, &window).0;
        assert!(labels_of(&fresh).iter().any(|word| word.starts_with('[')));
        assert!(diagram.draw(session, &window).0 == fresh, "{}", session.scenario().title);
    };
    let mut session = shipped("raft-split-brain", 0);
    check(&session);
    session.seek(60);
    check(&session);
    session.seek(30);
    check(&session);
    assert!(session.perform(Verb::Crash { node: NodeId(1) }));
    session.seek(60);
    check(&session);
    session.switch(0);
    check(&session);
    check(&shipped("vr-view-change", 2430));
}

#[test]
fn of_25_nodes_only_the_chosen_event_has_a_vector() {
    let scenario = r#"{"version": 1, "protocol": "raft", "nodes": 25, "network": {"model": "partially-synchronous"},
        "stop": {"events": 100}}"#;
    let mut session = Session::try_new(Scenario::try_from_json(scenario).unwrap()).unwrap();
    session.seek(24);
    let vectors = |drawing: Drawing| labels_of(&drawing).iter().filter(|word| word.starts_with('[')).count();
    for (selected, expected) in [(None, 0), (Some(10), 1)] {
        let window = with_clocks(&session, ClockKind::Vector, selected);
        assert_eq!(vectors(SpacetimeDiagram::default().draw(&session, &window).0), expected);
    }
    let text = reading(&session, 10).unwrap().replace('\u{a0}', " ");
    assert!(text.contains("Lamport clock 1, vector clock [n0: 0, ") && text.contains(" n10: 1, "), "{text}");
}

#[test]
fn a_partition_has_no_clocks() {
    let session = shipped("raft-split-brain", 3400);
    let event = session.head().trace().events.iter().position(|event| event.kind == EventKind::Partition).unwrap();
    assert!(reading(&session, event as u32).unwrap().ends_with("it has no clocks."));
}

#[test]
fn the_vector_clocks_of_a_broadcast_count_its_broadcasts() {
    let session = shipped("causal-reply", 1000);
    let events = session.world().events();
    let mut window = window(&session, u64::from(events + 2) * STEP, true, 4000.0);
    (window.from, window.clocks) = (0, Some(ClockKind::Vector));
    let drawing = SpacetimeDiagram::default().draw(&session, &window).0;
    let vectors: BTreeSet<&str> = labels_of(&drawing).into_iter().filter(|word| word.starts_with('[')).collect();
    assert_eq!(Vec::from_iter(vectors), ["[0,0,0]", "[1,0,0]", "[1,1,0]"]);
    let last = *clocked_events(session.world().trace()).last().unwrap();
    assert!(reading(&session, last).unwrap().contains("[n0:\u{a0}1, n1:\u{a0}1, n2:\u{a0}0]"));
}
