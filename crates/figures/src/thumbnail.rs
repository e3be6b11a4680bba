//! The small picture of a scenario: the lists of its nodes at one moment, or their votes.

use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Scenario;
use consensus_engine::session::Session;
use consensus_stage::perspective::Perspective;
use consensus_stage::protocols::ben_or::votes::{Vote, Votes};
use consensus_stage::protocols::logs::{Logs, Look};
use consensus_stage::protocols::past::Past;
use consensus_stage::protocols::paxos::attempts::Column;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::cluster::{Cluster, Status};
use std::rc::Rc;

/// The number of commands for which a row has space. Ballots and rounds are drawn as narrow as commands, although on the stage
/// they need more space.
const CAPACITY: u64 = 8;
const ROUNDS_CAPACITY: u64 = 15;

/// A node and the end of its list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub leads: bool,
    pub up: bool,
    pub cells: Vec<Option<Cell>>,
}

/// A command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The colour of its client.
    pub colour: Option<u8>,
    pub confirmed: bool,
}

/// The picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Thumbnail {
    pub rows: Vec<Row>,
    /// The rows above which the network is cut.
    pub cuts: Vec<usize>,
    /// Whether a promised property is violated.
    pub violated: bool,
}

impl Thumbnail {
    /// Returns the picture of the present moment.
    pub fn of(session: &Session, past: &Past) -> Thumbnail {
        let perspective = Perspective::everything(session.world());
        let cluster = Cluster::of(&perspective, session.world().now());
        let logs = Logs::of(&perspective, &cluster, CAPACITY, None);
        let picture = Picture::of(&perspective, &cluster, past, ROUNDS_CAPACITY);
        let cells = |node: NodeId| match &picture {
            Picture::Attempts(attempts) => attempts.columns.iter().map(|column| accepted(column, node)).collect(),
            Picture::Votes(votes) => votes_of(votes, node),
            _ => logs.lists[node.index()].cells.iter().map(|cell| cell.as_ref().map(command)).collect(),
        };
        let row = |node: NodeId| {
            let own = &cluster.nodes[node.index()];
            Row { leads: own.status == Status::Leads, up: own.up(), cells: cells(node) }
        };
        let sizes = cluster.sides.iter().map(|side| side.nodes.len());
        let ends = sizes.scan(0, |above, size| {
            *above += size;
            Some(*above)
        });
        Thumbnail {
            rows: cluster.rows().map(row).collect(),
            cuts: ends.take(cluster.sides.len() - 1).collect(),
            violated: session.world().monitor().violated().is_some(),
        }
    }
}

fn command(cell: &consensus_stage::protocols::logs::Cell) -> Cell {
    Cell { colour: cell.colour, confirmed: cell.look >= Look::Unheard }
}

/// Returns what a node has accepted in a ballot.
fn accepted(column: &Column, node: NodeId) -> Option<Cell> {
    let Column::Attempt(attempt) = column else { return None };
    let value = attempt.acceptors[node.index()].accepted.as_ref()?;
    Some(Cell { colour: Some(value.colour), confirmed: attempt.chosen })
}

/// Returns the votes of a node, one for each round, and its decision.
fn votes_of(votes: &Votes, node: NodeId) -> Vec<Option<Cell>> {
    let vote = |vote: &Option<Vote>| Some(Cell { colour: Some(vote.as_ref()?.value.colour), confirmed: false });
    let decision = votes.decisions[node.index()].as_ref();
    let decision = decision.map(|value| Cell { colour: Some(value.colour), confirmed: true });
    votes.votes[node.index()].iter().map(vote).chain([decision]).collect()
}

/// Computes pictures, one after the other and in small steps, so that the page stays responsive.
#[derive(Default)]
pub struct Pictures {
    /// The scenarios, and the moments that their pictures show, µs. The last one is the next one.
    waiting: Vec<(Scenario, u64)>,
    running: Option<(Session, u64)>,
    past: Past,
    /// The pictures so far. A run that cannot start has none.
    pub done: Vec<Option<Rc<Thumbnail>>>,
}

impl Pictures {
    /// Returns the pictures of these scenarios at these moments, µs. None of them has been computed yet.
    pub fn new(mut scenarios: Vec<(Scenario, u64)>) -> Pictures {
        scenarios.reverse();
        Pictures { waiting: scenarios, ..Pictures::default() }
    }

    /// Computes up to `events` events; returns whether there is more to do.
    pub fn advance(&mut self, events: u32) -> bool {
        let Some((session, until)) = &mut self.running else {
            let Some((scenario, until)) = self.waiting.pop() else { return false };
            match Session::new(scenario) {
                Ok(session) => (self.running, self.past) = (Some((session, until)), Past::default()),
                Err(_) => self.done.push(None),
            }
            return true;
        };
        for _ in 0..events {
            if session.next_at().is_none_or(|next| next > *until) || !session.step() {
                self.done.push(Some(Rc::new(Thumbnail::of(session, &self.past))));
                self.running = None;
                break;
            }
            self.past.follow(session);
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::library;
    use consensus_stage::moment::first_sentence;

    fn pictures() -> Vec<(&'static str, Rc<Thumbnail>)> {
        let entries = library::GROUPS.iter().flat_map(|group| group.pictures);
        let scenarios = entries.clone().map(|(stem, ms)| {
            let scenario = library::find(stem).expect(stem).scenario().expect(stem);
            (scenario, ms * 1000)
        });
        let mut pictures = Pictures::new(scenarios.collect());
        while pictures.advance(64) {}
        entries.zip(pictures.done).map(|((stem, _), picture)| (*stem, picture.expect(stem))).collect()
    }

    /// Returns the picture as text: A to F for the colours, small letters for what is not confirmed.
    fn text(picture: &Thumbnail) -> String {
        let cell = |cell: &Option<Cell>| match cell {
            None => ' ',
            Some(Cell { colour: None, confirmed: true }) => '#',
            Some(Cell { colour: None, confirmed: false }) => '+',
            Some(Cell { colour: Some(colour), confirmed }) => char::from(if *confirmed { b'A' } else { b'a' } + colour),
        };
        let row = |(place, row): (usize, &Row)| {
            let wall = if picture.cuts.contains(&place) { "-----\n" } else { "" };
            let node = if row.leads {
                '*'
            } else if row.up {
                'o'
            } else {
                '.'
            };
            format!("{wall}{node} {}", row.cells.iter().map(cell).collect::<String>().trim_end())
        };
        let mark = if picture.violated { "\n≠" } else { "" };
        picture.rows.iter().enumerate().map(row).collect::<Vec<_>>().join("\n") + mark
    }

    #[test]
    fn the_pictures_show_what_goes_wrong() {
        let pictures = pictures();
        let shown = |stem: &str| text(&pictures.iter().find(|(own, _)| *own == stem).expect(stem).1);
        assert_eq!(shown("raft-two-leaders"), "* AABBAba\no AABBAba\n-----\no AABBA#B\no AABBA#B\n* AABBA#B");
        assert_eq!(shown("fifo-two-orders"), "o AB\no BA\no AB");
        assert_eq!(shown("sequencer-one-order"), "* AB\no AB\no AB");
        assert_eq!(shown("floodset-one-round-less"), ". \no E\no A\n≠");
    }

    #[test]
    fn no_two_pictures_are_equal_and_each_has_a_title_and_a_short_line() {
        let mut seen: Vec<String> = Vec::new();
        for (stem, picture) in pictures() {
            let scenario = library::find(stem).unwrap().scenario().unwrap();
            let line = first_sentence(&scenario.watch).0;
            assert!((1..=32).contains(&scenario.title.chars().count()), "{stem}: {}", scenario.title);
            assert!((1..=48).contains(&line.chars().count()), "{stem}: {line}");
            assert!(!seen.contains(&text(&picture)), "{stem} looks like another scenario");
            seen.push(text(&picture));
        }
    }
}
