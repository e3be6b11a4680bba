//! Compares the solver's verdicts on *positions* (typed Raft logs) with exhaustive searches of the states that Figure 2
//! of the Raft paper allows. The searches replicate one entry at a time, and interleave terms freely.

use super::{Log, answer, branching_logs, logs, safe};
use consensus_position::raft::can_occur;
use consensus_position::{Effort, Leader, Term};
use consensus_simulation::simulation::Random;
use std::collections::BTreeSet;
use test_support::effort::TestEffort;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Node {
    log: Log,
    term: Term,
    leads: bool,
}

fn would_vote(voter: &Log, candidate: &Log) -> bool {
    (voter.last(), voter.len()) <= (candidate.last(), candidate.len())
}

/// Returns a follower's log after the leader's first entry that it lacks has arrived.
fn after_append(follower: &Log, leader: &Log) -> Option<Log> {
    let offset = (0..leader.len()).find(|&offset| follower.get(offset) != Some(&leader[offset]))?;
    Some(leader[..=offset].to_vec())
}

/// Returns all states that follow from `start`. The nodes of a state are sorted.
fn closure<T: Clone + Ord>(start: Vec<T>, next: impl Fn(&[T]) -> Vec<Vec<T>>) -> BTreeSet<Vec<T>> {
    let (mut seen, mut pending) = (BTreeSet::new(), vec![start]);
    while let Some(mut state) = pending.pop() {
        state.sort();
        if !seen.contains(&state) {
            pending.extend(next(&state));
            seen.insert(state);
        }
    }
    seen
}

/// Returns all states of three nodes. An election needs one voter, and both move to its term at once.
fn reachable(terms: Term, entries: usize) -> BTreeSet<Vec<Node>> {
    closure(vec![Node::default(); 3], |nodes| {
        let mut next = Vec::new();
        let mut add = |changes: Vec<(usize, Log, Term, bool)>| {
            let mut nodes = nodes.to_vec();
            changes.into_iter().for_each(|(node, log, term, leads)| nodes[node] = Node { log, term, leads });
            next.push(nodes);
        };
        for (me, Node { log, term, leads }) in nodes.iter().cloned().enumerate() {
            add(vec![(me, log.clone(), (term + Term::from(!leads)).min(terms), false)]);
            if leads && log.len() < entries {
                add(vec![(me, [&log[..], &[term]].concat(), term, true)]);
            }
            for (other, peer) in nodes.iter().enumerate().filter(|&(other, _)| other != me) {
                if term < terms && peer.term <= term && would_vote(&peer.log, &log) {
                    add(vec![(me, log.clone(), term + 1, true), (other, peer.log.clone(), term + 1, false)]);
                }
                if let Some(longer) = after_append(&peer.log, &log).filter(|_| leads && peer.term <= term) {
                    add(vec![(other, longer, term, false)]);
                }
            }
        }
        next
    })
}

/// Returns all logs with up to three entries of four terms, including those whose terms decrease.
fn small_logs() -> Vec<Log> {
    let of_length = |length: u32| {
        (0..4_u8.pow(length)).map(move |code| (0..length).map(|offset| code / 4_u8.pow(offset) % 4 + 1).collect())
    };
    let mut all: Vec<Log> = (0..=3).flat_map(of_length).collect();
    all.sort();
    all
}

/// Returns all sorted triples.
fn triples<T: Clone>(all: &[T]) -> impl Iterator<Item = Vec<T>> {
    let indices =
        (0..all.len()).flat_map(move |a| (a..all.len()).flat_map(move |b| (b..all.len()).map(move |c| [a, b, c])));
    indices.map(|indices| indices.map(|index| all[index].clone()).to_vec())
}

fn logs_of(nodes: &[Node]) -> Vec<Log> {
    nodes.iter().map(|node| node.log.clone()).collect()
}

#[test]
fn all_small_positions_get_the_verdict_of_an_exhaustive_search() {
    // An intermediate log may be longer than the final one, so allow a fourth entry.
    let states = reachable(4, 4);
    let reached: BTreeSet<Vec<Log>> = states.iter().map(|nodes| logs_of(nodes)).collect();
    let mut possible = 0;
    for three in triples(&small_logs()) {
        let mut typed = logs(&three);
        typed.latest_term = Some(4);
        assert_eq!(can_occur(&typed, Effort::Full), Some(reached.contains(&three)), "{three:?}");
        possible += usize::from(reached.contains(&three));
    }
    assert!(possible > 1000, "{possible}");

    let monotonic = || small_logs().into_iter().filter(|log| log.is_sorted());
    let pairs: BTreeSet<[&Log; 2]> = reached
        .iter()
        .flat_map(|three| [[0, 1], [0, 2], [1, 2]].map(|pair| pair.map(|offset| &three[offset])))
        .collect();
    for (one, other) in monotonic()
        .flat_map(|one| monotonic().map(move |other| (one.clone(), other)))
        .filter(|(one, other)| one <= other)
    {
        let mut typed = logs(&[one.clone(), other.clone(), Log::new()]);
        (typed.nodes[2].log, typed.latest_term) = (None, Some(4));
        assert_eq!(can_occur(&typed, Effort::Full), Some(pairs.contains(&[&one, &other])), "{one:?} {other:?} ?");
    }

    // Repeat the comparison with every current term, and with each node as the leader.
    let led: BTreeSet<(Vec<Node>, Option<Node>)> = states
        .iter()
        .filter(|nodes| nodes.iter().all(|node| node.log.len() <= 3))
        .flat_map(|nodes| {
            let plain = |node: &Node| Node { leads: false, ..node.clone() };
            let leaders = nodes.iter().filter(|node| node.leads).map(move |node| Some(plain(node)));
            leaders.chain([None]).map(move |leader| (nodes.iter().map(plain).collect(), leader))
        })
        .collect();
    let with_terms = |log: Log| {
        (log.last().copied().unwrap_or(0)..=4).map(move |term| Node { log: log.clone(), term, leads: false })
    };
    for nodes in triples(&monotonic().flat_map(with_terms).collect::<Vec<_>>()) {
        let mut typed = logs(&logs_of(&nodes));
        typed.nodes.iter_mut().zip(&nodes).for_each(|(server, node)| server.term = Some(node.term));
        for leader in [None, Some(0), Some(1), Some(2)] {
            typed.leader = leader.map(|node| Leader { node, term: None });
            let expected = led.contains(&(nodes.clone(), leader.map(|node| nodes[node].clone())));
            assert_eq!(can_occur(&typed, Effort::Full), Some(expected), "{nodes:?} {leader:?}");
        }
    }
}

/// Returns the nodes that can be elected.
fn leaders(logs: &[Log]) -> Vec<usize> {
    let votes = |node: usize| logs.iter().filter(|voter| would_vote(voter, &logs[node])).count();
    (0..logs.len()).filter(|&node| 2 * votes(node) > logs.len()).collect()
}

fn common_prefix_len(one: &Log, other: &Log) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Returns the number of entries that all later leaders have, if up to two of them append an entry.
fn safe_by_search(start: &[Log]) -> usize {
    let written = start.iter().flatten().copied().max().unwrap_or(0);
    let states = closure(start.to_vec(), |logs| {
        let (mut next, term) = (Vec::new(), logs.iter().flatten().copied().fold(written, Term::max) + 1);
        for leader in leaders(logs) {
            let appended = (term <= written + 2).then(|| (leader, [&logs[leader][..], &[term]].concat()));
            let copies = (0..logs.len()).filter_map(|node| Some((node, after_append(&logs[node], &logs[leader])?)));
            for (node, log) in copies.chain(appended) {
                next.push(logs.to_vec());
                next.last_mut().unwrap()[node] = log;
            }
        }
        next
    });
    let all: BTreeSet<&Log> =
        states.iter().flat_map(|logs| leaders(logs).into_iter().map(|leader| &logs[leader])).collect();
    common_prefix_len(all.first().unwrap(), all.last().unwrap())
}

/// Returns whether some log lacks the common prefix of all electable nodes, yet is at least as up to date as that
/// prefix.
fn has_outsider(logs: &[Log]) -> bool {
    let electable = || leaders(logs).into_iter().map(|node| &logs[node]);
    let first = electable().min().unwrap();
    let common = first[..electable().map(|log| common_prefix_len(first, log)).min().unwrap()].to_vec();
    logs.iter().any(|log| !log.starts_with(&common) && would_vote(&common, log))
}

#[test]
fn the_safe_entries_are_those_of_an_exhaustive_search() {
    let monotonic: Vec<Log> = small_logs().into_iter().filter(|log| log.is_sorted()).collect();
    let is_possible = |cluster: &Vec<Log>| can_occur(&logs(cluster), Effort::Full) == Some(true);
    let mut random = Random::stream(1, 0);
    let fives = std::iter::repeat_with(|| branching_logs(&mut random, 5));
    let effort = TestEffort::new(10, 150);
    let fives = fives.filter(|five| has_outsider(five) && is_possible(five)).take(effort.count as usize);
    let mut indirect = 0;
    for cluster in triples(&monotonic).filter(is_possible).step_by(3).chain(fives) {
        let answer = answer(&logs(&cluster));
        assert_eq!(safe(&answer), Some(safe_by_search(&cluster)), "{cluster:?}");
        indirect += usize::from(answer.why().contains("cut back"));
    }
    assert!(indirect > effort.scaled(5), "{indirect}");
}

#[test]
fn the_end_of_a_random_history_of_a_larger_cluster_is_possible() {
    let mut random = Random::stream(3, 0);
    let mut below = |bound: usize| random.below(bound as u64) as usize;
    for _ in 0..10_000 {
        let (mut all, terms) = (vec![Log::new(); 4 + below(4)], 4 + below(7) as Term);
        for term in 1..=terms {
            // The least up-to-date leaders make the most conflicts.
            let mut electable = leaders(&all);
            electable.sort_by_key(|&node| (all[node].last().copied(), all[node].len()));
            let leader = electable[below(electable.len()).min(below(electable.len()))];
            all[leader].extend(vec![term; below(2)]);
            for _ in 0..below(4) {
                let follower = below(all.len());
                all[follower] = after_append(&all[follower], &all[leader]).unwrap_or(all[follower].clone());
            }
        }
        let mut typed = logs(&all);
        typed.latest_term = (below(2) == 0).then_some(terms);
        assert_eq!(can_occur(&typed, Effort::Full), Some(true), "{all:?} {:?}", typed.latest_term);
    }
}
