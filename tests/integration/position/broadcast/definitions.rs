//! Compares the solver's verdicts on random broadcast diagrams with the textbook definitions of FIFO, causal and total
//! order. The reference code uses neither vector clocks nor the engine.

use super::{answer, orders};
use consensus_position::{Diagram, Event};
use std::collections::{BTreeMap, BTreeSet};
use test_support::random_diagrams;

type Relation<T> = BTreeSet<(T, T)>;

fn transitive_closure<T: Ord + Copy>(mut relation: Relation<T>) -> Relation<T> {
    for via in BTreeSet::from_iter(relation.iter().map(|pair| pair.0)) {
        let from = Vec::from_iter(relation.iter().filter(|pair| pair.1 == via).map(|pair| pair.0));
        let to = Vec::from_iter(relation.iter().filter(|pair| pair.0 == via).map(|pair| pair.1));
        relation.extend(from.iter().flat_map(|from| to.iter().map(move |to| (*from, *to))));
    }
    relation
}

/// Returns all pairs of an event and a later one of the same process.
fn process_order_pairs(diagram: &Diagram) -> impl Iterator<Item = (&Event, &Event)> {
    diagram.nodes.iter().flat_map(|node| {
        node.events
            .iter()
            .enumerate()
            .flat_map(|(at, first)| node.events[at + 1..].iter().map(move |second| (first, second)))
    })
}

fn can_occur(diagram: &Diagram) -> bool {
    let before = process_order_pairs(diagram).filter_map(|pair| match pair {
        (Event::Send(first) | Event::Receive(first) | Event::Deliver(first), Event::Send(second)) => {
            Some((first, second))
        }
        _ => None,
    });
    let delivers_first = diagram.nodes.iter().any(|node| {
        let at = |event: Event| node.events.iter().position(|each| *each == event);
        node.events.iter().enumerate().any(|(delivery, event)| {
            matches!(event, Event::Deliver(name)
                if at(Event::Send(name.clone())).is_none() && at(Event::Receive(name.clone())) > Some(delivery))
        })
    });
    !delivers_first
        && process_order_pairs(diagram).all(|(first, _)| *first != Event::Crash)
        && transitive_closure(before.collect()).iter().all(|(first, second)| first != second)
}

/// Returns the messages that each process delivers, in the order of their first deliveries.
fn logs(diagram: &Diagram) -> Vec<Vec<&String>> {
    let mut logs = vec![Vec::new(); diagram.nodes.len()];
    for (log, node) in logs.iter_mut().zip(&diagram.nodes) {
        for event in &node.events {
            match event {
                Event::Deliver(name) if !log.contains(&name) => log.push(name),
                _ => {}
            }
        }
    }
    logs
}

/// Returns whether the diagram has FIFO, causal and total order.
fn by_definition(diagram: &Diagram) -> [bool; 3] {
    let logs = logs(diagram);
    let respects = |relation: &Relation<&String>| {
        let mut cases = logs.iter().flat_map(|log| relation.iter().map(move |pair| (log, pair)));
        cases.all(|(log, (first, second))| {
            log.iter().position(|name| name == second).is_none_or(|at| log[..at].contains(first))
        })
    };
    let (mut fifo, mut causal) = (Relation::new(), Relation::new());
    for pair in process_order_pairs(diagram) {
        if let (Event::Send(first), Event::Send(second)) = pair {
            fifo.insert((first, second));
        }
        if let (Event::Send(first) | Event::Deliver(first), Event::Send(second)) = pair {
            causal.insert((first, second));
        }
    }
    let pairs = logs
        .iter()
        .flat_map(|log| (0..log.len()).flat_map(move |second| (0..second).map(move |at| (log[at], log[second]))));
    let pairs = Relation::from_iter(pairs);
    [
        respects(&fifo),
        respects(&transitive_closure(causal)),
        pairs.iter().all(|&(first, second)| !pairs.contains(&(second, first))),
    ]
}

/// Returns whether some sender delivers its own message. The definitions then apply without any convention.
fn is_explicit(diagram: &Diagram) -> bool {
    process_order_pairs(diagram).any(|pair| matches!(pair, (Event::Send(sent), Event::Deliver(name)) if sent == name))
}

#[test]
fn verdicts_follow_the_definitions() {
    let mut seen = BTreeMap::<_, u32>::new();
    for diagram in (0..1500).flat_map(|seed| [random_diagrams::possible(seed), random_diagrams::shuffled(seed)]) {
        let answer = answer(&diagram);
        assert_eq!(answer.possible, Some(can_occur(&diagram)), "{diagram:?}");
        if answer.possible == Some(false) {
            assert!(!answer.at_fault.is_empty() && orders(&answer) == [None; 3], "{diagram:?}");
            *seen.entry(None).or_default() += 1;
        } else if is_explicit(&diagram) {
            let expected = by_definition(&diagram);
            assert_eq!(orders(&answer), expected.map(Some), "{diagram:?}");
            assert_eq!(answer.at_fault.is_empty(), expected == [true; 3], "{diagram:?}");
            *seen.entry(Some(expected)).or_default() += 1;
        }
    }
    // Causal order implies FIFO order, which leaves six combinations beside the impossible diagrams.
    assert!(seen.len() == 7 && seen.values().all(|count| *count >= 5), "{seen:?}");
}

#[test]
fn a_missing_send_never_leads_to_a_wrong_verdict() {
    let mut seen = BTreeSet::new();
    for mut diagram in (0..300).map(random_diagrams::possible).filter(is_explicit) {
        let truth = by_definition(&diagram);
        diagram.nodes.iter_mut().for_each(|node| node.events.retain(|event| *event != Event::Send("a".to_owned())));
        // The solver can notice the missing send only if some process delivers the message.
        if is_explicit(&diagram) && logs(&diagram).concat().iter().any(|name| *name == "a") {
            let found = orders(&answer(&diagram));
            assert!(
                found.iter().zip(truth).all(|(found, truth)| found.is_none_or(|found| found == truth)),
                "{diagram:?}"
            );
            assert!(found[2].is_some());
            seen.insert(found[1]);
        }
    }
    assert!(seen.contains(&None) && seen.contains(&Some(false)), "{seen:?}");
}
