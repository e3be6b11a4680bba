//! Tests the solver for Paxos *positions*: acceptor states that a user types.

mod exhaustive;
mod histories;
mod runs;
mod witnesses;
mod words;

use consensus_position::*;

/// Reads rows that are separated by bars, and names them S1, S2 and so on.
fn position(rows: &str) -> Position {
    let line = |(index, row): (usize, &str)| match row.trim() {
        row if row.starts_with("down") => format!("{row}\n"),
        row => format!("S{}: {row}\n", index + 1),
    };
    Position::read(&format!("paxos\n{}", rows.split('|').enumerate().map(line).collect::<String>())).unwrap()
}

fn chosen(answer: &Answer) -> Option<&str> {
    let Facts::Paxos { chosen } = &answer.facts else { panic!("an answer about Paxos") };
    chosen.as_deref()
}
