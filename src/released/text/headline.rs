//! Builds the *headline*, the text that describes the state of the cluster above the picture of the nodes.
//!
//! Kept for backward compatibility. The application now uses `consensus_views::claims`, whose statements are
//! checked against the run.
//!
//! A returned pair is `(title, explanation)`. The output is for beginners, so it says "list" for log, "place" for
//! index, and "confirmed" for committed. A `term` parameter is the protocol's word for a term, such as "view" or
//! "epoch".

mod single_value;

pub use consensus_narration::headline::words::*;
pub use single_value::{
    BEN_OR, FLOODSET, FLOODSET_GOAL, NEVER_DECIDED, TOO_LATE, UNDECIDED, attempt, coins, could_go_on, decided,
    disagree, floods, hidden, ignored, insist, proposers, reason, voting,
};

use consensus_engine::diagnosis::Diagnosis;
use consensus_engine::internal::english;
use consensus_engine::protocol::{NodeId, NodeSet, Problem, SettingValue};
use consensus_engine::scenario::Scenario;
use consensus_stage::words::{BROKEN, SHOULD_HOLD};
use consensus_views::english::{count, nodes, number, upper};
use consensus_views::perspective::LastSeen;
use consensus_views::protocols::broadcast::orders::Orders;
use consensus_views::protocols::logs::Logs;
use consensus_views::state::cluster::{Cluster, Node};
use consensus_views::state::violation::{BrokenGuarantee, Disagreement};

/// Returns the opening title for a replicated log.
pub fn opening(node_count: usize) -> String {
    if node_count == 1 {
        "One node, one list.".to_owned()
    } else {
        format!("{} nodes, one list. Try to break it.", upper(&number(node_count)))
    }
}

/// Describes the leader's job.
pub fn leads(leader: NodeId, quorum: usize, node_count: usize) -> (String, String) {
    let who = if quorum == node_count && node_count > 1 {
        "all nodes".to_owned()
    } else {
        format!("{} of the {}", number(quorum), number(node_count))
    };
    let explanation = format!("It passes every command on, and confirms a command once {who} say they have it.");
    (format!("{leader} leads."), explanation)
}

/// Announces a new leader after a crash or a partition.
pub fn leads_now(leader: NodeId) -> String {
    format!("{leader} leads now.")
}

/// Says that the leader has not changed since before the last fault or repair.
pub fn still_leads(leader: NodeId) -> String {
    format!("{leader} still leads.")
}

/// Says that a follower has crashed and the leader is unchanged.
pub fn crashed_and_leads(crashed: NodeId, leader: NodeId) -> String {
    format!("{crashed} has crashed. {leader} still leads.")
}

/// An `expect` step of the scenario has ended the run.
pub const UNMET: &str = "This is not what the scenario expects.";

/// Counts the elections since some links were cut. The same node may have won several.
pub fn elections(times: usize) -> String {
    format!("{} since the cut.", upper(&count(times, "election", "elections")))
}

/// Explains why elections repeat although no node has crashed.
pub fn unheard(term: &str) -> String {
    format!(
        "A node that does not hear the leader begins a new {term}. The leader hears of it from the others, and steps down."
    )
}

/// Shown when some links are cut, but the network is not partitioned.
pub const SOME_CUTS: &str = "Some nodes still do not reach each other.";

/// Some links are still cut, but the leader reaches every other node.
pub const REACHES_ALL: &str = "It reaches every other node, although some links are cut.";

/// Warns that a previously isolated node is campaigning and will depose the leader.
pub fn will_step_down(node: NodeId, leader: NodeId, term: &str) -> String {
    format!(
        "{node} heard from no leader for a while, and began a new {term}. When {leader} hears of that, it steps down."
    )
}

/// Explains that the leader stepped down on learning of the newer term of `node`.
pub fn stepped_down(leader: NodeId, node: NodeId, term: &str) -> String {
    format!("{node} had begun a newer {term}. When {leader} heard of that, it stepped down.")
}

/// Shown after a partition heals, while the minority still has uncommitted entries.
pub const REPLACED_NOW: &str = "The smaller side takes over the new leader’s list.";

/// Shown when every committed entry has survived.
pub const NOTHING_LOST: &str = "No confirmed command was lost.";

/// Describes the uncommitted commands that were overwritten after a partition. `repeated` says whether clients retry.
pub fn replaced(names: &[String], repeated: bool) -> String {
    let list = english::and(names);
    let sentence = match (names.len(), repeated) {
        (0 | 1, true) => format!("{list} is in no list: its client sends it again."),
        (0 | 1, false) => format!("{list} was never confirmed, so the new leader could replace it."),
        (_, true) => format!("{list} are in no list: their clients send them again."),
        (_, false) => format!("{list} were never confirmed, so the new leader could replace them."),
    };
    upper(&sentence)
}

/// Explains that an entry from an earlier term can be committed only together with a new entry.
pub fn of_an_earlier_term(command: &str, leader: NodeId, term: &str) -> String {
    format!(
        "{} is from an earlier {term}. However many nodes have it, {leader} can confirm it only together with a new command.",
        upper(command)
    )
}

/// Says which nodes are down or recovering, and how many more crashes the cluster tolerates.
pub fn spare(crashed: NodeSet, recovering: NodeSet, quorum: usize, node_count: usize) -> String {
    if crashed.is_empty() && recovering.is_empty() {
        return "Every node gets the same list again.".to_owned();
    }
    let verb = |subject: NodeSet, singular, plural| if subject.len() == 1 { singular } else { plural };
    let down = if crashed.is_empty() {
        String::new()
    } else {
        format!("{} {} down. ", nodes(crashed), verb(crashed, "is", "are"))
    };
    let recovery = if recovering.is_empty() {
        String::new()
    } else {
        format!("{} {} the others for the list. ", nodes(recovering), verb(recovering, "still asks", "still ask"))
    };
    let available = node_count - crashed.len() - recovering.len();
    let tolerance = match available.saturating_sub(quorum) {
        0 => "If one more node crashes, nothing can be confirmed any more.".to_owned(),
        1 => "The cluster goes on after one more crash, but not after two more.".to_owned(),
        more => format!("The cluster goes on even after {} more crashes.", number(more)),
    };
    format!("{down}{recovery}{tolerance}")
}

/// Returns the title for a cluster without a leader. `last` is the most recent leader.
pub fn nobody_leads(last: Option<NodeId>, crashed: NodeSet) -> String {
    match last {
        Some(node) if crashed.contains(node) => format!("{node} has crashed. Who leads next?"),
        Some(node) => format!("{node} no longer leads. Who is next?"),
        None => "Who will lead?".to_owned(),
    }
}

/// Explains how the scenario's protocol elects a leader.
pub fn election(scenario: &Scenario, quorum: usize, node_count: usize) -> String {
    let quorum_text = format!("{} of {}", number(quorum), number(node_count));
    match scenario.protocol.id {
        "vr" => {
            format!(
                "The nodes take turns: if the leader is silent, the next one takes over as soon as {quorum_text} agree."
            )
        }
        "zab" => format!("Every node votes for the node with the newest history. With {quorum_text} votes, it leads."),
        "multi-paxos" => {
            format!(
                "A node that hears from no leader asks the others to follow it. If {quorum_text} promise that, it leads."
            )
        }
        _ => {
            let uses_pre_vote = !scenario.settings.contains(&("pre_vote", SettingValue::Flag(false)));
            let pre_vote = if uses_pre_vote { ", after a trial vote that does not count" } else { "" };
            format!(
                "A node that hears from no leader asks the others for their votes{pre_vote}. With {quorum_text} votes, it leads."
            )
        }
    }
}

/// Describes a partitioned cluster, depending on which leaders can reach a quorum.
pub fn divided(cluster: &Cluster, logs: &Logs) -> (String, String) {
    let leaders = cluster.leaders();
    let (with_quorum, without_quorum): (Vec<&Node>, Vec<&Node>) =
        leaders.iter().copied().partition(|leader| cluster.side(leader.id).enough);
    let node_count = cluster.nodes.len();
    let reached = |node: NodeId| format!("{} of the {} nodes", number(cluster.side(node).up), number(node_count));
    let quorum = number(cluster.need.unwrap_or(node_count));
    match (&with_quorum[..], &without_quorum[..]) {
        ([winner, ..], [loser, ..]) => (
            format!("{} and {} both lead. Only {} can confirm.", loser.id, winner.id, winner.id),
            format!(
                "This split brain does no harm: {} reaches {}, and needs {quorum}. Clients that get no answer from it ask the other side, too.",
                loser.id,
                reached(loser.id)
            ),
        ),
        ([], [loser, ..]) => {
            let partition = logs.lines.iter().zip(&cluster.sides).find(|(_, side)| side.nodes.contains(loser.id));
            let waiting = partition.map_or(0, |(line, _)| line.waiting);
            leads_in_vain(loser.id, cluster.side(loser.id).up, cluster, waiting)
        }
        ([winner, ..], []) => {
            let minority: NodeSet =
                cluster.sides.iter().filter(|side| !side.enough).flat_map(|side| side.nodes.iter()).collect();
            let explanation = format!("It reaches {}: enough to confirm.", reached(winner.id));
            (format!("{} leads, without {}.", winner.id, nodes(minority)), explanation)
        }
        ([], []) if cluster.sides.iter().any(|side| side.enough) => (
            "The network is cut. Who will lead?".to_owned(),
            format!("Only a side with {quorum} nodes can elect a leader."),
        ),
        ([], []) => ("Nobody can lead.".to_owned(), format!("No side has {quorum} nodes.")),
    }
}

/// Describes a leader without a quorum. It reaches `reached` live nodes, itself included, and has `waiting` uncommitted
/// commands.
pub fn leads_in_vain(leader: NodeId, reached: usize, cluster: &Cluster, waiting: usize) -> (String, String) {
    let node_count = cluster.nodes.len();
    let waiting = match waiting {
        0 => String::new(),
        waiting => format!(" {}.", upper(&count(waiting, "command waits", "commands wait"))),
    };
    let reached = number(reached);
    let quorum = number(cluster.need.unwrap_or(node_count));
    (
        format!("{leader} still leads, but it can confirm nothing."),
        format!(
            "It reaches {reached} of the {} nodes, itself included, and needs {quorum}.{waiting}",
            number(node_count)
        ),
    )
}

/// Explains why the cluster cannot make progress until a fault is repaired.
pub fn stuck(diagnosis: &Diagnosis, cluster: &Cluster, logs: &Logs) -> (String, String) {
    let quorum = cluster.need.unwrap_or(0);
    let up = cluster.nodes.len() - cluster.crashed().len();
    if diagnosis.cause != "no quorum reachable" || up >= quorum || cluster.divided() {
        return ("Nothing can be confirmed any more.".to_owned(), diagnosis.why.clone());
    }
    let verb = if up == 1 { "is" } else { "are" };
    let title = format!(
        "Nothing can be confirmed: {} of {} nodes must be up, and {} {verb}.",
        number(quorum),
        number(cluster.nodes.len()),
        number(up)
    );
    let waiting = logs.lines.first().map_or(0, |line| line.waiting);
    let explanation = match cluster.leaders().first() {
        Some(leader) if waiting > 0 => {
            format!("{} still leads and still takes commands. They pile up, and no client gets an answer.", leader.id)
        }
        _ => "Clients ask again and again, and no node can answer.".to_owned(),
    };
    (title, explanation)
}

/// Describes a violated property. Returns the title and a two-part explanation, whose first part is always empty.
pub fn broken(guarantee: &BrokenGuarantee, problem: Problem) -> (String, (String, String)) {
    let Some(Disagreement { place: index, sides, told: client_was_told, .. }) = &guarantee.disagreement else {
        return (
            format!("A guarantee is broken: {}.", guarantee.name),
            (String::new(), format!("{}.", upper(&plainly(&guarantee.why)))),
        );
    };
    let [(first_node, first_value), (second_node, second_value)] = sides;
    let title = match problem {
        Problem::Consensus => disagree((*first_node, first_value), (*second_node, second_value)),
        Problem::Replication => {
            format!("{first_node} and {second_node} confirmed different commands in place {index}.")
        }
        Problem::Broadcast => format!("{first_node} and {second_node} delivered different messages in place {index}."),
    };
    let explanation = match (problem, client_was_told) {
        (Problem::Replication, true) => {
            format!("A client was told that {first_value} is confirmed. {second_node} has {second_value} in its place.")
        }
        (Problem::Replication, false) => {
            format!("{first_node} has {first_value}, and {second_node} has {second_value}.")
        }
        _ => format!("{BROKEN}: {}. {SHOULD_HOLD}{}.", guarantee.name, guarantee.says),
    };
    (title, (String::new(), explanation))
}

/// Replaces the papers' terminology in `sentence` with the wording for beginners.
pub fn plainly(sentence: &str) -> String {
    let replacements = [
        ("committed", "confirmed"),
        ("at index", "in place"),
        ("in the log", "in the list"),
        ("An entry", "A command"),
        (", which may have caused it: ", ". "),
        ("was in the past of", "was known to"),
    ];
    replacements.iter().fold(sentence.to_owned(), |sentence, (technical, simple)| sentence.replace(technical, simple))
}

/// Says whether the nodes have delivered the broadcast messages in the same order.
pub fn broadcast(node_count: usize, orders: &Orders) -> (String, String) {
    let messages = count(orders.common, "message", "messages");
    match (orders.common, orders.orders, orders.sequencer) {
        (0 | 1, ..) => (
            format!("{} nodes send messages to each other.", upper(&number(node_count))),
            "Does every node get them in the same order?".to_owned(),
        ),
        (_, 1, Some(node)) => (
            format!("The same {messages}, in one order."),
            format!("{node} gives every message a number. All nodes follow these numbers: total order broadcast."),
        ),
        (_, 1, None) => (
            format!("The same {messages}, in one order so far."),
            "This protocol does not promise one order. Others may still arrive in different orders.".to_owned(),
        ),
        (_, different, _) => (
            format!("The same {messages}, in {} orders.", number(different)),
            "Where two lines cross, two nodes disagree about the order of two messages.".to_owned(),
        ),
    }
}

/// Returns the title for the view that shows only what `viewer` knows.
pub fn knows(viewer: NodeId) -> String {
    format!("This is all that {viewer} can know.")
}

/// Says when a node last heard from each of the others.
pub fn heard(others: &[(NodeId, LastSeen)]) -> String {
    let describe = |(node, seen): &(NodeId, LastSeen)| match seen {
        LastSeen::Ago(ms) => format!("{node} {ms} ms ago"),
        LastSeen::Never => format!("{node} never"),
        LastSeen::Now => node.to_string(),
    };
    let others = others.iter().map(describe).collect::<Vec<_>>().join(", ");
    format!(
        "Its last news from the others: {others}. Each row shows how things stood when that news left, even if it said less."
    )
}
