//! Tests `consensus explain`, which prints the causal past of an event.

use super::*;
use consensus_simulation::simulation::EventKind;
use std::collections::BTreeSet;

/// Computes the causal past from its definition: all events that lead to `event` through messages, timers or the order
/// of events on one node.
fn past(session: &Session, event: usize) -> BTreeSet<usize> {
    let events = events(session);
    let (mut past, mut pending) = (BTreeSet::from([event]), vec![event]);
    while let Some(index) = pending.pop() {
        let local = |event: &Event| event.kind.local() && !(event.kind == EventKind::Ask && event.aux & 2 == 2);
        let on_same_node = |other: &usize| {
            local(&events[index]) && local(&events[*other]) && events[*other].node == events[index].node
        };
        let before: Vec<usize> = (0..index).filter(on_same_node).chain([events[index].cause as usize]).collect();
        pending.extend(before.into_iter().filter(|earlier| past.insert(*earlier)));
    }
    past
}

#[test]
fn explain_prints_the_causal_past() {
    let script = json!([
        { "at_ms": 300, "do": "propose", "node": 0, "value": "x" },
        { "at_ms": 300, "do": "drop", "match": { "to": 2 }, "count": 3 },
        { "at_ms": 500, "do": "crash", "node": 1 }, { "at_ms": 600, "do": "restart", "node": 1, "disk": "lost" },
        { "at_ms": 600, "do": "pause", "node": 2 }, { "at_ms": 700, "do": "resume", "node": 2 }
    ]);
    let scenario = scenario("raft", partially_synchronous(), script, json!({ "stop": { "at_ms": 1500 } }));
    let path = file("explained.json", scenario.to_json().as_bytes());
    let mut session = Session::try_new(scenario).unwrap();
    session.run();
    let last = session.world().events() as usize;
    for event in (0..last).step_by(7) {
        let expected = past(&session, event);
        assert_eq!(session.past(event as u32).unwrap(), expected.iter().map(|index| *index as u32).collect::<Vec<_>>());
        if event % 91 == 0 {
            let printed = run_ok(&["explain", &path, "--event", &event.to_string()]);
            let numbers: BTreeSet<usize> =
                printed.lines().map(|line| line.split_whitespace().next().unwrap().parse().unwrap()).collect();
            assert_eq!(numbers, expected);
        }
    }
    assert_eq!(session.past(last as u32), None);
}
