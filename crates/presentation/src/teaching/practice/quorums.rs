//! A question about quorums: which side of a partition can still elect a leader.

use super::question::{Cell, Question, Row, Table, choices, those};
use super::{Kind, run, search};
use crate::teaching::topics;
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::Random;
use consensus_stage::english::number;
use serde_json::{Value, json};

pub const GROUP: Kind = Kind {
    id: "quorum-group",
    topic: topics::QUORUMS.title,
    title: "Which group has a quorum?",
    about: "Nodes have crashed, and the network is partitioned.",
    generate: |random| search(random, &[Case::Bare, Case::Half, Case::Bare, Case::OfTheRest, Case::Bare], group),
};

const GROUPS: [&str; 2] = ["Group A", "Group B"];

#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// A group has just enough nodes that are up.
    Bare,
    /// The strongest group has exactly half of all nodes.
    Half,
    /// The strongest group has a majority only of the nodes that are up.
    OfTheRest,
}

fn group(random: &mut Random, wanted: Case) -> Option<Question> {
    let n = random.within(4, 6) as usize;
    let nodes: Vec<(usize, bool)> = (0..n).map(|_| (random.below(2) as usize, random.below(4) > 0)).collect();
    let members = |group: usize| those(&nodes, |(own, _)| *own == group);
    let up = |group: usize| nodes.iter().filter(|node| **node == (group, true)).count();
    let (most, majority) = (up(0).max(up(1)), n / 2 + 1);
    let (case, conclusion) = match most {
        _ if most == majority => (Case::Bare, "The larger of these numbers is a quorum."),
        _ if 2 * most == n => (Case::Half, "Exactly half is not enough, because two halves have no node in common."),
        _ if most < majority && up(0) != up(1) => {
            (Case::OfTheRest, "A majority of the nodes that are up is not enough.")
        }
        _ => return None,
    };
    if case != wanted || members(0).is_empty() || members(1).is_empty() {
        return None;
    }
    let mut script: Vec<Value> = vec![json!({"at_ms": 1, "do": "partition", "groups": [members(0), members(1)]})];
    script.extend(those(&nodes, |(_, up)| !up).iter().map(|node| json!({"at_ms": 1, "do": "crash", "node": node})));
    let mut session = run::session(random, "raft", n as u8, json!({"network": run::network(10), "script": script}));
    session.advance(2_000_000);
    let leader = session.world().leaderships().last().map(|leadership| leadership.node);
    let cell = |node: usize| Cell::new(node, if nodes[node].1 { "up" } else { "down" });
    let rows = (0..).zip(GROUPS).map(|(group, name)| Row::new(name, members(group).into_iter().map(cell)));
    Some(Question {
        ask: "Which group can elect a leader?".to_owned(),
        given: format!(
            "A Raft cluster has {} nodes. A partition separates two groups, and the nodes that are down stay down.",
            number(n)
        ),
        table: Table { counts: "node", columns: choices(NodeId::all(n)), rows: rows.collect() },
        choices: choices(GROUPS.iter().chain(&["Neither"])),
        answer: vec![leader.map_or(GROUPS.len(), |leader| nodes[leader.index()].0)],
        why: format!(
            "A quorum is more than half of all nodes, crashed ones included: {majority} of {n}. Nodes that are up: {} \
             in group A, and {} in group B. {conclusion}",
            up(0),
            up(1)
        ),
        run: Some(session.recording()),
        ..Question::default()
    })
}
