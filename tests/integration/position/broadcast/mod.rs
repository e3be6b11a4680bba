//! Tests the solver for broadcast diagrams: its verdicts, its explanations, and the runs that reproduce a diagram.

mod definitions;
mod witnesses;
mod words;

use consensus_position::{Answer, Diagram, Effort, Facts, Kind, Position};

fn answer(diagram: &Diagram) -> Answer {
    consensus_position::answer(&Position::Broadcast(diagram.clone()), Effort::Quick)
}

/// Returns whether the diagram is FIFO, causal and totally ordered.
fn orders(answer: &Answer) -> [Option<bool>; 3] {
    let Facts::Broadcast { fifo, causal, total } = answer.facts else { panic!("{:?}", answer.facts) };
    [fifo, causal, total]
}

/// Reads rows as in "send a, deliver a | receive a, crash".
fn diagram(rows: &str) -> Diagram {
    let rows = rows.split('|').enumerate().map(|(row, events)| format!("n{row}: {events}\n"));
    let Ok(Position::Broadcast(diagram)) = Position::read_as(&String::from_iter(rows), Kind::Broadcast) else {
        panic!()
    };
    diagram
}
