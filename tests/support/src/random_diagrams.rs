//! Random diagrams of broadcasts. The tests of their drawing use them too.

use consensus_position::{Diagram, Event, Process};
use consensus_simulation::simulation::Random;

/// Returns the diagram of a random execution. Messages overtake each other, are held back, repeated or lost, and processes crash.
pub fn possible(seed: u64) -> Diagram {
    let mut random = Random::stream(seed, 0);
    let mut below = |bound: usize| random.below(bound as u64) as usize;
    let (rows, max_messages) = (2 + below(3), 2 + below(4));
    // Most courses draw only some kinds of event.
    let (delivers_at_once, shows_receives, is_lossy) = (below(2) == 0, below(2) == 0, below(3) == 0);
    let mut events_by_row = vec![Vec::new(); rows];
    let (mut pending, mut sent) = (vec![Vec::new(); rows], 0);
    for _ in 0..below(60) {
        let row = below(rows);
        let events = &mut events_by_row[row];
        if events.last() == Some(&Event::Crash) {
            continue;
        }
        if is_lossy && below(25) == 0 {
            events.push(Event::Crash);
        } else if sent < max_messages && below(3) == 0 {
            let name = char::from(b'a' + sent as u8).to_string();
            sent += 1;
            events.push(Event::Send(name.clone()));
            for (to, pending) in pending.iter_mut().enumerate() {
                match to == row && delivers_at_once {
                    true => events.push(Event::Deliver(name.clone())),
                    false if shows_receives => pending.push(Event::Receive(name.clone())),
                    false => pending.push(Event::Deliver(name.clone())),
                }
            }
        } else if !pending[row].is_empty() {
            let index = below(pending[row].len()) * below(2);
            let event = pending[row].remove(index);
            match &event {
                _ if is_lossy && below(8) == 0 => continue,
                Event::Receive(name) => pending[row].insert(0, Event::Deliver(name.clone())),
                _ if is_lossy && below(12) == 0 => pending[row].push(event.clone()),
                _ => {}
            }
            events.push(event);
        }
    }
    let process = |(row, events)| Process::with_explicit_deliveries(format!("n{row}"), events);
    Diagram { nodes: events_by_row.into_iter().enumerate().map(process).collect() }
}

/// Returns a diagram with two random events swapped in each row, which often makes it impossible.
pub fn shuffled(seed: u64) -> Diagram {
    let (mut diagram, mut random) = (possible(seed), Random::stream(seed, 1));
    for node in diagram.nodes.iter_mut().filter(|node| !node.events.is_empty()) {
        let [first, second] = [(); 2].map(|()| random.below(node.events.len() as u64) as usize);
        node.events.swap(first, second);
    }
    diagram
}
