//! Generates practice questions about quorums: after some crashes, which side of a partition can elect a Raft leader?

use super::question::{Cell, Question, Row, Table, indexes_where, labels};
use super::{Kind, find_question, run};
use crate::topics;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::Random;
use consensus_views::english::number;
use serde_json::{Value, json};

pub(crate) const GROUP: Kind = Kind {
    id: "quorum-group",
    topic: topics::QUORUMS.title,
    title: "Which group has a quorum?",
    about: "Nodes have crashed, and the network is partitioned.",
    generate: |random| {
        let cases = [Case::ExactQuorum, Case::Half, Case::ExactQuorum, Case::MajorityOfLive, Case::ExactQuorum];
        find_question(random, &cases, try_random_cluster)
    },
};

const GROUPS: [&str; 2] = ["Group A", "Group B"];
/// How long the simulated cluster gets to elect a leader.
const RUN_US: u64 = 2_000_000;

/// The situation to ask about, in terms of the group with the most live nodes.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// Its live nodes are just enough for a quorum.
    ExactQuorum,
    /// Its live nodes are exactly half of the cluster.
    Half,
    /// It has a majority of the live nodes, but not of the cluster.
    MajorityOfLive,
}

struct Node {
    /// The node's side of the partition, as an index into [`GROUPS`].
    group: usize,
    is_up: bool,
}

/// Partitions and crashes nodes at random, and builds the question if the result matches the `wanted` case.
fn try_random_cluster(random: &mut Random, wanted: Case) -> Option<Question> {
    let size = random.within(4, 6) as usize;
    let nodes: Vec<Node> =
        (0..size).map(|_| Node { group: random.below(2) as usize, is_up: random.below(4) > 0 }).collect();
    let live_count = |group: usize| nodes.iter().filter(|node| node.group == group && node.is_up).count();
    let max_live = live_count(0).max(live_count(1));
    let majority = size / 2 + 1;
    let (case, conclusion) = if max_live == majority {
        (Case::ExactQuorum, "The larger of these numbers is a quorum.")
    } else if 2 * max_live == size {
        (Case::Half, "Exactly half is not enough, because two halves have no node in common.")
    } else if max_live < majority && live_count(0) != live_count(1) {
        (Case::MajorityOfLive, "A majority of the nodes that are up is not enough.")
    } else {
        return None;
    };
    if case != wanted || members(&nodes, 0).is_empty() || members(&nodes, 1).is_empty() {
        return None;
    }

    // Get the answer by running Raft.
    let script = fault_script(&nodes);
    let mut session = run::session(random, "raft", size as u8, json!({"network": run::network(10), "script": script}));
    session.advance(RUN_US);
    let leader = session.world().leaderships().last().map(|leadership| leadership.node);

    Some(Question {
        ask: "Which group can elect a leader?".to_owned(),
        given: format!(
            "A Raft cluster has {} nodes. A partition separates two groups, and the nodes that are down stay down.",
            number(size)
        ),
        table: group_table(&nodes),
        choices: labels(GROUPS.iter().chain(&["Neither"])),
        answer: vec![leader.map_or(GROUPS.len(), |leader| nodes[leader.index()].group)],
        why: format!(
            "A quorum is more than half of all nodes, crashed ones included: {majority} of {size}. Nodes that are up: \
             {} in group A, and {} in group B. {conclusion}",
            live_count(0),
            live_count(1)
        ),
        run: Some(session.recording()),
        ..Question::default()
    })
}

fn members(nodes: &[Node], group: usize) -> Vec<usize> {
    indexes_where(nodes, |node| node.group == group)
}

/// Returns the script steps that partition the cluster and crash the nodes that are down.
fn fault_script(nodes: &[Node]) -> Vec<Value> {
    let mut script = vec![json!({"at_ms": 1, "do": "partition", "groups": [members(nodes, 0), members(nodes, 1)]})];
    let crashed = indexes_where(nodes, |node| !node.is_up);
    script.extend(crashed.iter().map(|node| json!({"at_ms": 1, "do": "crash", "node": node})));
    script
}

/// Returns a table with one row per group, which shows whether each member is up.
fn group_table(nodes: &[Node]) -> Table {
    let cell = |node: usize| Cell::new(node, if nodes[node].is_up { "up" } else { "down" });
    let rows = (0..).zip(GROUPS).map(|(group, name)| Row::new(name, members(nodes, group).into_iter().map(cell)));
    Table { counts: "node", columns: labels(NodeId::all(nodes.len())), rows: rows.collect() }
}
