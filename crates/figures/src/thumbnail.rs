//! Computes the thumbnails of scenarios. A thumbnail shows one moment of a run, with a row of coloured cells for each
//! node: its log entries, its accepted values (Paxos) or its votes (Ben-Or).

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Scenario;
use consensus_views::perspective::Perspective;
use consensus_views::protocols::ben_or::votes::{Vote, Votes};
use consensus_views::protocols::logs::{EntryStyle, Logs};
use consensus_views::protocols::past::Past;
use consensus_views::protocols::paxos::attempts::Column;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::cluster::{Cluster, Status};
use std::rc::Rc;

/// The number of log entries that fit in a row.
const LOG_CAPACITY: u64 = 8;
/// The capacity for ballots and rounds. It is larger because the full-size view, whose layout is reused here, makes
/// them wider than log entries, while a thumbnail does not.
const ROUNDS_CAPACITY: u64 = 15;

/// A node's status and its latest entries or votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub leads: bool,
    pub up: bool,
    pub cells: Vec<Option<Cell>>,
}

/// A log entry, an accepted value or a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The palette index of the command's client, or of the value.
    pub colour: Option<u8>,
    /// Whether the entry or value is final, as opposed to merely stored or proposed.
    pub confirmed: bool,
}

/// A miniature view of the cluster at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Thumbnail {
    pub rows: Vec<Row>,
    /// The indices of the rows that have a partition border above them.
    pub cuts: Vec<usize>,
    /// Whether a promised property is violated.
    pub violated: bool,
}

impl Thumbnail {
    /// Returns the thumbnail of the session's current state. `past` holds the earlier ballots and votes.
    pub fn of(session: &Session, past: &Past) -> Thumbnail {
        let perspective = Perspective::everything(session.world());
        let cluster = Cluster::of(&perspective, session.world().now());
        let logs = Logs::of(&perspective, &cluster, LOG_CAPACITY, None);
        let picture = Picture::of(&perspective, &cluster, past, ROUNDS_CAPACITY);
        let cells = |node: NodeId| match &picture {
            Picture::Attempts(attempts) => attempts.columns.iter().map(|column| accepted_cell(column, node)).collect(),
            Picture::Votes(votes) => vote_cells(votes, node),
            _ => logs.lists[node.index()].cells.iter().map(|cell| cell.as_ref().map(log_cell)).collect(),
        };
        let row = |node: NodeId| {
            let state = &cluster.nodes[node.index()];
            Row { leads: state.status == Status::Leads, up: state.up(), cells: cells(node) }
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

fn log_cell(cell: &consensus_views::protocols::logs::Cell) -> Cell {
    // From `Unheard` upwards, an entry meets the commit condition, whether or not this node knows that.
    Cell { colour: cell.colour, confirmed: cell.style >= EntryStyle::Unheard }
}

/// Returns what a node has accepted in a ballot.
fn accepted_cell(column: &Column, node: NodeId) -> Option<Cell> {
    let Column::Attempt(attempt) = column else { return None };
    let value = attempt.acceptors[node.index()].accepted.as_ref()?;
    Some(Cell { colour: Some(value.colour), confirmed: attempt.chosen })
}

/// Returns the votes of a node, one for each round, and its decision.
fn vote_cells(votes: &Votes, node: NodeId) -> Vec<Option<Cell>> {
    let vote = |vote: &Option<Vote>| Some(Cell { colour: Some(vote.as_ref()?.value.colour), confirmed: false });
    let decision = votes.decisions[node.index()].as_ref();
    let decision = decision.map(|value| Cell { colour: Some(value.colour), confirmed: true });
    votes.votes[node.index()].iter().map(vote).chain([decision]).collect()
}

/// Computes thumbnails one after the other, in small batches of events, so that the web page stays responsive.
#[derive(Default)]
pub struct Pictures {
    /// A stack of the remaining scenarios, each with the time in µs that its thumbnail shows.
    waiting: Vec<(Scenario, u64)>,
    running: Option<(Session, u64)>,
    past: Past,
    /// The finished thumbnails, with `None` for a scenario that could not start.
    pub done: Vec<Option<Rc<Thumbnail>>>,
}

impl Pictures {
    /// Queues the scenarios, each with the time in µs that its thumbnail should show.
    pub fn new(mut scenarios: Vec<(Scenario, u64)>) -> Pictures {
        scenarios.reverse();
        Pictures { waiting: scenarios, ..Pictures::default() }
    }

    /// Simulates up to `events` events. Returns `false` once nothing is left to do.
    pub fn advance(&mut self, events: u32) -> bool {
        let Some((session, until)) = &mut self.running else {
            let Some((scenario, until)) = self.waiting.pop() else { return false };
            match Session::try_new(scenario) {
                Ok(session) => {
                    self.running = Some((session, until));
                    self.past = Past::default();
                }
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
    use consensus_narration::moment::first_sentence;
    use consensus_simulation::scenario::library;

    fn pictures() -> Vec<(&'static str, Rc<Thumbnail>)> {
        let entries = library::GROUPS.iter().flat_map(|group| group.pictures);
        let scenarios = entries.clone().map(|(stem, ms)| {
            let scenario = library::find(stem).expect(stem).try_scenario().expect(stem);
            (scenario, ms * 1000)
        });
        let mut pictures = Pictures::new(scenarios.collect());
        while pictures.advance(64) {}
        entries.zip(pictures.done).map(|((stem, _), picture)| (*stem, picture.expect(stem))).collect()
    }

    /// Renders a thumbnail as text. A row starts with `*` for a leader, `o` for another running node or `.` for a
    /// crashed one. Cells are A to F by colour, or `#` without one. Unconfirmed cells are lower case, or `+`.
    fn text(picture: &Thumbnail) -> String {
        let cell = |cell: &Option<Cell>| match cell {
            None => ' ',
            Some(Cell { colour: None, confirmed: true }) => '#',
            Some(Cell { colour: None, confirmed: false }) => '+',
            Some(Cell { colour: Some(colour), confirmed }) => char::from(if *confirmed { b'A' } else { b'a' } + colour),
        };
        let row = |(index, row): (usize, &Row)| {
            let border = if picture.cuts.contains(&index) { "-----\n" } else { "" };
            let node = if row.leads {
                '*'
            } else if row.up {
                'o'
            } else {
                '.'
            };
            format!("{border}{node} {}", row.cells.iter().map(cell).collect::<String>().trim_end())
        };
        let mark = if picture.violated { "\n≠" } else { "" };
        picture.rows.iter().enumerate().map(row).collect::<Vec<_>>().join("\n") + mark
    }

    #[test]
    fn the_pictures_show_what_goes_wrong() {
        let pictures = pictures();
        let shown = |stem: &str| text(&pictures.iter().find(|(name, _)| *name == stem).expect(stem).1);
        assert_eq!(shown("raft-two-leaders"), "* AABBAba\no AABBAba\n-----\no AABBA#B\no AABBA#B\n* AABBA#B");
        assert_eq!(shown("fifo-two-orders"), "o AB\no BA\no AB");
        assert_eq!(shown("sequencer-one-order"), "* AB\no AB\no AB");
        assert_eq!(shown("floodset-one-round-less"), ". \no E\no A\n≠");
    }

    #[test]
    fn no_two_pictures_are_equal_and_each_has_a_title_and_a_short_line() {
        let mut seen: Vec<String> = Vec::new();
        for (stem, picture) in pictures() {
            let scenario = library::find(stem).unwrap().try_scenario().unwrap();
            let line = first_sentence(&scenario.watch).0;
            assert!((1..=32).contains(&scenario.title.chars().count()), "{stem}: {}", scenario.title);
            assert!((1..=48).contains(&line.chars().count()), "{stem}: {line}");
            assert!(!seen.contains(&text(&picture)), "{stem} looks like another scenario");
            seen.push(text(&picture));
        }
    }
}
