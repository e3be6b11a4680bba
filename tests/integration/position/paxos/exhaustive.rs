//! Compares the solver's verdicts on *positions* (typed acceptor states) with an enumeration of all states that Paxos
//! Made Simple, §2.2, can reach.

use super::chosen;
use consensus_position::*;
use std::collections::{BTreeMap, BTreeSet};

const VALUES: [&str; 3] = ["x", "y", "z"];

/// An acceptor: the last Prepare that it has answered, and the ballot and the value that it has accepted. Ballot 0 is none.
type Disk = (u8, (u8, u8));

/// A row as it is typed: `None` is unknown.
type Row = (Option<u8>, Option<(u8, u8)>);

/// The expected verdict on a position, combined over all runs that reach it.
#[derive(Clone, Copy, Default)]
struct Truth {
    chosen_in_some: bool,
    unchosen_in_some: bool,
    /// The values that can still be chosen, as bits.
    open: u8,
}

/// Returns the positions that describe `disks`, each with sorted rows. `mixed` lets the rows differ in which fields are
/// unknown.
fn views(disks: &[Disk], mixed: bool) -> Vec<Vec<Row>> {
    let nodes = disks.len() as u32;
    let choices: Vec<u32> = if mixed { (0..3_u32.pow(nodes)).collect() } else { vec![0, 3_u32.pow(nodes) / 2] };
    let view = |choice: u32| {
        let row = |(node, (promised, accepted)): (u32, &Disk)| match choice / 3_u32.pow(node) % 3 {
            0 => (Some(*promised), Some(*accepted)),
            1 => (None, Some(*accepted)),
            _ => (None, None),
        };
        let mut rows: Vec<Row> = (0..).zip(disks).map(row).collect();
        rows.sort_unstable();
        rows
    };
    choices.into_iter().map(view).collect()
}

/// Returns the truth about each view of the reachable states. A state has its disks, whether it has chosen, and its open values.
fn truths(states: BTreeSet<(Vec<Disk>, bool, u8)>, mixed: bool) -> BTreeMap<Vec<Row>, Truth> {
    let mut truths: BTreeMap<Vec<Row>, Truth> = BTreeMap::new();
    for (disks, is_chosen, open) in states {
        for view in views(&disks, mixed) {
            let truth = truths.entry(view).or_default();
            truth.chosen_in_some |= is_chosen;
            truth.unchosen_in_some |= !is_chosen;
            truth.open |= open;
        }
    }
    truths
}

/// Returns the values that a proposer can pick after the promises of some majority among `promisers`, as bits.
fn proposable(disks: &[Disk], promisers: u32, values: u8) -> u8 {
    let quorums = (0..=promisers).filter(|set| set & !promisers == 0 && set.count_ones() as usize > disks.len() / 2);
    let highest = |set: u32| (0..disks.len()).filter(|node| set >> node & 1 == 1).map(|node| disks[node].1).max();
    quorums
        .filter_map(highest)
        .fold(0, |all, (ballot, value)| all | if ballot == 0 { (1 << values) - 1 } else { 1 << value })
}

/// Plays the ballots one after the other, each with any promisers, value and acceptors.
fn ballot_by_ballot(nodes: usize, ballots: u8, values: u8) -> BTreeSet<(Vec<Disk>, bool, u8)> {
    let mut states = BTreeSet::from([(vec![(0, (0, 0)); nodes], false, 0)]);
    for ballot in 1..=ballots {
        for (disks, is_chosen, _) in std::mem::take(&mut states) {
            for promisers in 0..1_u32 << nodes {
                let allowed = proposable(&disks, promisers, values);
                let proposals = (0..values).filter(|value| allowed >> value & 1 == 1);
                let votes = proposals.flat_map(|value| (1..1_u32 << nodes).map(move |acceptors| (value, acceptors)));
                for (value, acceptors) in votes.chain([(0, 0)]) {
                    let disk = |(node, (promised, accepted)): (usize, &Disk)| {
                        let promised = if promisers >> node & 1 == 1 { ballot } else { *promised };
                        (promised, if acceptors >> node & 1 == 1 { (ballot, value) } else { *accepted })
                    };
                    let mut next: Vec<Disk> = disks.iter().enumerate().map(disk).collect();
                    next.sort_unstable();
                    states.insert((next, is_chosen || acceptors.count_ones() as usize > nodes / 2, 0));
                }
            }
        }
    }
    states
}

/// A proposer of [`Interleaving`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Proposer {
    /// The acceptors whose promises have arrived, and their highest report.
    Preparing(u8, (u8, u8)),
    /// The value, and its acceptors.
    Accepting(u8, u8),
}

/// Three acceptors and three ballots, whose messages are lost or arrive in any order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Interleaving {
    disks: [Disk; 3],
    proposers: [Proposer; 3],
}

impl Interleaving {
    fn successors(self) -> Vec<Interleaving> {
        let mut all = Vec::new();
        for (node, ballot) in (0..3).flat_map(|node| (1..=3_u8).map(move |ballot| (node, ballot))) {
            let (promised, accepted) = self.disks[node];
            let proposer = self.proposers[usize::from(ballot) - 1];
            let mut add = |disk, proposer| {
                let mut next = self;
                (next.disks[node], next.proposers[usize::from(ballot) - 1]) = (disk, proposer);
                all.push(next);
            };
            if ballot > promised && ballot >= accepted.0 {
                let disk = (ballot, accepted);
                add(disk, proposer);
                match proposer {
                    Proposer::Preparing(0, _) => add(disk, Proposer::Preparing(1 << node, accepted)),
                    Proposer::Preparing(_, report) => match report.max(accepted) {
                        (0, _) => (0..3).for_each(|value| add(disk, Proposer::Accepting(value, 0))),
                        (_, value) => add(disk, Proposer::Accepting(value, 0)),
                    },
                    Proposer::Accepting(..) => {}
                }
            }
            if let Proposer::Accepting(value, acceptors) = proposer
                && ballot >= promised
                && ballot > accepted.0
            {
                add((promised, (ballot, value)), Proposer::Accepting(value, acceptors | 1 << node));
            }
        }
        all
    }

    /// Visits all states from this one on. Returns the values that a later ballot can choose in one of them.
    fn explore(self, open: &mut BTreeMap<Interleaving, u8>) -> u8 {
        if let Some(values) = open.get(&self) {
            return *values;
        }
        let now = proposable(&self.disks, 0b111, 3);
        let values = self.successors().into_iter().fold(now, |all, next| all | next.explore(open));
        open.insert(self, values);
        values
    }
}

fn position(rows: &[Row]) -> Position {
    let ballot = |round: u8| (round > 0).then_some(Ballot { round: round.into(), proposer: None });
    let acceptor = |(node, (promised, accepted)): (usize, &Row)| {
        let promised =
            promised.map_or(Promised::Unknown, |own| ballot(own).map_or(Promised::Nothing, Promised::Ballot));
        let state = accepted.map(|(own, value)| {
            let accepted = ballot(own).map(|ballot| Proposal { ballot, value: VALUES[usize::from(value)].to_owned() });
            AcceptorState::new(promised, accepted)
        });
        Acceptor { name: format!("n{node}"), state, down: false }
    };
    Position::Paxos(Acceptors { nodes: rows.iter().enumerate().map(acceptor).collect() })
}

/// Returns all positions up to the order of the rows and the names of the values.
fn positions(nodes: usize, ballots: u8, values: u8, mixed: bool) -> Vec<Vec<Row>> {
    let proposals = (1..=ballots).flat_map(|ballot| (0..values).map(move |value| (ballot, value))).chain([(0, 0)]);
    let promises = || (0..=ballots).map(Some).chain([None]);
    let mut kinds: Vec<Row> = proposals.flat_map(|own| promises().map(move |promised| (promised, Some(own)))).collect();
    kinds.extend(mixed.then_some((None, None)));
    let mut all: Vec<Vec<Row>> = vec![Vec::new()];
    for _ in 0..nodes {
        let longer = all.iter().flat_map(|rows| {
            let used =
                rows.iter().filter_map(|row| row.1).filter(|own| own.0 > 0).map(|own| own.1 + 1).max().unwrap_or(0);
            let fits = move |row: &&Row| {
                let is_in_order = |last: &Row| last <= *row && (mixed || last.0.is_some() == row.0.is_some());
                rows.last().is_none_or(is_in_order) && row.1.is_none_or(|(_, value)| value <= used)
            };
            kinds.iter().filter(fits).map(move |row| [rows.as_slice(), &[*row]].concat())
        });
        all = longer.collect();
    }
    all
}

/// Compares the verdicts on a position, and returns the answer if the position can occur.
fn compare(rows: &[Row], truth: Option<&Truth>) -> Option<Answer> {
    let position = position(rows);
    let answer = answer(&position, Effort::Quick);
    let context = || format!("{position}{}", answer.why());
    assert_eq!(answer.possible, Some(truth.is_some()), "{}", context());
    assert_eq!(answer.at_fault.is_empty(), truth.is_some(), "{}", context());
    let truth = truth?;
    let last = rows.iter().filter_map(|row| row.1).max().map(|(_, value)| VALUES[usize::from(value)]);
    assert_eq!(chosen(&answer), last.filter(|_| !truth.unchosen_in_some), "{}", context());
    assert_eq!(answer.headline.contains("no value is chosen"), !truth.chosen_in_some, "{}", context());
    Some(answer)
}

#[test]
fn three_acceptors_agree_with_every_order_of_messages() {
    let mut open = BTreeMap::new();
    Interleaving { disks: [(0, (0, 0)); 3], proposers: [Proposer::Preparing(0, (0, 0)); 3] }.explore(&mut open);
    let states = open.into_iter().map(|(mut state, open)| {
        let has_chosen = |proposer: &Proposer| matches!(proposer, Proposer::Accepting(_, set) if set.count_ones() > 1);
        state.disks.sort_unstable();
        (state.disks.to_vec(), state.proposers.iter().any(has_chosen), open)
    });
    let truths = truths(states.collect(), true);
    for rows in positions(3, 3, 3, true) {
        let Some(answer) = compare(&rows, truths.get(&rows)).filter(|answer| chosen(answer).is_none()) else {
            continue;
        };
        // An unknown row can hold a fourth ballot, which the enumeration lacks.
        if rows.iter().any(|row| row.1.is_none()) {
            continue;
        }
        let explanation = answer.findings.iter().map(|finding| finding.text.as_str());
        let explanation: String =
            explanation.filter(|text| text.contains("can still be chosen") || text.contains("can be chosen")).collect();
        let is_any = explanation.contains("ny value") || explanation.contains("A new value");
        let is_mentioned = |value: &str| is_any || explanation.split([' ', ',']).any(|word| word == value);
        let open = [0, 1, 2].map(|value| truths[&rows].open >> value & 1 == 1);
        assert_eq!(VALUES.map(is_mentioned), open, "{}{}", position(&rows), answer.why());
    }
}

#[test]
fn other_sizes_agree_with_ballots_played_in_order() {
    for (nodes, ballots, values, mixed, stride) in
        [(1, 3, 2, true, 1), (2, 3, 2, true, 1), (3, 5, 3, true, 41), (4, 3, 2, true, 41), (5, 3, 2, false, 101)]
    {
        let truths = truths(ballot_by_ballot(nodes, ballots, values), mixed);
        for rows in positions(nodes, ballots, values, mixed).iter().step_by(stride) {
            compare(rows, truths.get(rows));
        }
    }
}
