//! Builds the *headline*, the text that describes the state of the cluster above the picture of the nodes.
//!
//! Kept for backward compatibility. The application now uses `consensus_presentation::claims`, whose statements are
//! checked against the run.
//!
//! A returned pair is `(title, explanation)`. The output is for beginners, so it says "list" for log, "place" for
//! index, and "confirmed" for committed. A `term` parameter is the protocol's word for a term, such as "view" or
//! "epoch".

pub use consensus_presentation::headline::words::*;

use consensus_engine::diagnosis::Diagnosis;
use consensus_engine::internal::english;
use consensus_engine::protocol::{NodeId, NodeSet, Problem, SettingValue};
use consensus_engine::scenario::Scenario;
use consensus_presentation::colour::Label;
use consensus_presentation::english::{count, nodes, number, thousands, upper};
use consensus_presentation::perspective::LastSeen;
use consensus_presentation::protocols::broadcast::orders::Orders;
use consensus_presentation::protocols::paxos::attempts::{Attempt, Attempts};
use consensus_presentation::stage::cluster::{Cluster, Node};
use consensus_presentation::stage::logs::Logs;
use consensus_presentation::stage::violation::{BrokenGuarantee, Disagreement};
use consensus_presentation::stage::words::{BROKEN, SHOULD_HOLD};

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
    let enough = format!("{} of {}", number(quorum), number(node_count));
    match scenario.protocol.id {
        "vr" => {
            format!("The nodes take turns: if the leader is silent, the next one takes over as soon as {enough} agree.")
        }
        "zab" => format!("Every node votes for the node with the newest history. With {enough} votes, it leads."),
        "multi-paxos" => {
            format!(
                "A node that hears from no leader asks the others to follow it. If {enough} promise that, it leads."
            )
        }
        _ => {
            let uses_pre_vote = !scenario.settings.contains(&("pre_vote", SettingValue::Flag(false)));
            let pre_vote = if uses_pre_vote { ", after a trial vote that does not count" } else { "" };
            format!(
                "A node that hears from no leader asks the others for their votes{pre_vote}. With {enough} votes, it leads."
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
    let Some(Disagreement { place, sides: [(one, first), (other, second)], told, .. }) = &guarantee.disagreement else {
        return (
            format!("A guarantee is broken: {}.", guarantee.name),
            (String::new(), format!("{}.", upper(&plainly(&guarantee.why)))),
        );
    };
    let title = match problem {
        Problem::Consensus => disagree((*one, first), (*other, second)),
        Problem::Replication => format!("{one} and {other} confirmed different commands in place {place}."),
        Problem::Broadcast => format!("{one} and {other} delivered different messages in place {place}."),
    };
    let explanation = match (problem, told) {
        (Problem::Replication, true) => {
            format!("A client was told that {first} is confirmed. {other} has {second} in its place.")
        }
        (Problem::Replication, false) => format!("{one} has {first}, and {other} has {second}."),
        _ => format!("{BROKEN}: {}. {SHOULD_HOLD}{}.", guarantee.name, guarantee.says),
    };
    (title, (String::new(), explanation))
}

/// Replaces the papers' terminology in `sentence` with the wording for beginners.
pub fn plainly(sentence: &str) -> String {
    let words = [
        ("committed", "confirmed"),
        ("at index", "in place"),
        ("in the log", "in the list"),
        ("An entry", "A command"),
        (", which may have caused it: ", ". "),
        ("was in the past of", "was known to"),
    ];
    words.iter().fold(sentence.to_owned(), |sentence, (technical, simple)| sentence.replace(technical, simple))
}

/// No value is decided.
pub const UNDECIDED: &str = "Nothing is decided yet.";
/// An adversary keeps the run undecided.
pub const NEVER_DECIDED: &str = "Every message arrives. No node crashes. Still nothing is decided.";
/// Explains how the adversary prevents a decision.
pub const TOO_LATE: &str = "An adversary chooses which message arrives next. Whenever a ballot is about to succeed, it lets the other node begin a new one.";
/// Explains, at the end of an undecided run, that the ballots could continue forever.
pub fn could_go_on(attempts: usize) -> String {
    format!("The page stops after {} ballots. The nodes could go on like this for ever.", thousands(attempts))
}

/// Says which nodes propose a value.
pub fn proposers(proposers: NodeSet) -> String {
    match proposers.len() {
        0 => "The nodes must agree on one of the proposed values.".to_owned(),
        1 => format!("{} proposes a value. The nodes must agree on one.", nodes(proposers)),
        _ => format!("{} propose different values. The nodes must agree on one.", nodes(proposers)),
    }
}

/// Describes the progress of `attempt`, the latest Paxos ballot.
pub fn attempt(attempt: &Attempt, attempts: &Attempts) -> (String, String) {
    let Attempt { proposer, wanted, proposes, .. } = attempt;
    let enough = format!("{} of the {}", number(attempts.need), number(attempt.acceptors.len()));
    match (wanted, proposes) {
        (Some(wanted), Some(value)) if attempt.gave_up() => {
            let (wanted, value) = (&wanted.text, &value.text);
            let before = attempt.because_of().map(|node| format!("{node} had already accepted {value}. "));
            (
                format!("{proposer} wanted {wanted}. It had to propose {value}."),
                format!(
                    "{}{proposer} cannot rule out that {value} was chosen, so it must repeat {value}.",
                    before.unwrap_or_default()
                ),
            )
        }
        (_, Some(value)) if attempt.chosen => (
            format!("{} is chosen.", upper(&value.text)),
            format!(
                "{} nodes have accepted it in one ballot. From now on, every proposer will hear of it.",
                upper(&enough)
            ),
        ),
        (_, Some(value)) => (
            format!("{proposer} proposes {}.", value.text),
            format!("The value is chosen as soon as {enough} nodes have accepted it in this ballot."),
        ),
        (wanted, None) => (
            match wanted {
                Some(value) => format!("{proposer} wants {}. May it propose?", value.text),
                None => format!("{proposer} asks whether it may propose."),
            },
            format!("It needs the promises of {enough} nodes. Each one says what it has accepted before."),
        ),
    }
}

/// Explains why the successful Paxos ballot proposed the value that it did.
pub fn reason(chosen: &Attempt, quorum: usize) -> String {
    let Attempt { proposer, wanted, proposes, .. } = chosen;
    match (wanted, proposes) {
        (Some(wanted), Some(value)) if chosen.gave_up() => {
            format!(
                "{proposer} wanted {}, but had to repeat {}, the newest value that it heard of.",
                wanted.text, value.text
            )
        }
        (_, Some(Label { text, .. })) => {
            let asked = format!("{proposer} first asked what had been accepted.");
            match chosen.because_of() {
                Some(_) => {
                    let late = chosen.ignored_late().map_or(String::new(), |(node, other)| {
                        format!(" {node} had accepted {}, but its answer came later.", other.text)
                    });
                    let heard = nodes(chosen.heard());
                    format!(
                        "{asked} In the answers of {heard}, the newest value was {text}. So it had to propose {text}.{late}"
                    )
                }
                None => format!(
                    "{asked} {} nodes answered: nothing yet. So it could propose its own value, {text}.",
                    upper(&number(quorum))
                ),
            }
        }
        _ => String::new(),
    }
}

/// Says that a proposer broke the Paxos rule by ignoring a value that `node` had accepted.
pub fn ignored(attempt: &Attempt, node: NodeId, value: &str) -> String {
    format!(
        "{} ignored that {node} had accepted {value}. If {value} had been chosen already, there could now be two decisions.",
        attempt.proposer
    )
}

/// Says that two nodes have decided different values.
pub fn disagree(one: (NodeId, &str), other: (NodeId, &str)) -> String {
    format!("{} decided {}, and {} decided {}.", one.0, one.1, other.0, other.1)
}

/// Returns the label of the button that disables the rule that a proposer must adopt an accepted value.
pub fn insist(attempt: &Attempt) -> String {
    let wanted = attempt.wanted.as_ref().map_or("its value", |value| &*value.text);
    format!("Let {} insist on {wanted}", attempt.proposer)
}

/// Says which nodes have decided `value`. `correct` is false for a deliberately broken variant of the protocol.
pub fn decided(deciders: NodeSet, node_count: usize, value: &str, correct: bool) -> (String, String) {
    if deciders.len() == node_count {
        return (
            format!("All {} decided {value}.", number(node_count)),
            "One value on every node: consensus. It is final.".to_owned(),
        );
    }
    let verb = if deciders.len() == 1 { "has" } else { "have" };
    let explanation = if correct { "No other value can be decided any more. The other nodes will follow." } else { "" };
    (format!("{} {verb} decided {value}.", nodes(deciders)), explanation.to_owned())
}

/// How FloodSet works.
pub const FLOODSET: &str = "In each round, every node tells the others all that it knows.";
/// What FloodSet waits for.
pub const FLOODSET_GOAL: &str =
    "After the last round, all know the same values, even if nodes have crashed. They decide the one that came first.";

/// Returns the title for a round of FloodSet.
pub fn floods(round: u64) -> String {
    format!("Round {round}: every node says what it knows.")
}

/// Explains that crashes have hidden a value in every FloodSet round but the last.
pub fn hidden(value: &str, rounds: usize, crashes: usize) -> (String, String) {
    let title = format!(
        "{} can hide {value} for {}, but not for {}.",
        upper(&count(crashes, "crash", "crashes")),
        count(rounds - 1, "round", "rounds"),
        number(rounds)
    );
    (title, format!("{FLOODSET} Follow the path of {value}."))
}

/// How Ben-Or works.
pub const BEN_OR: &str =
    "No leader, no clock. A value needs the votes of more than half of the nodes. Who hears of too few tosses a coin.";

/// Summarizes the votes for 0 and for 1 in a round of Ben-Or.
pub fn voting([zeros, ones]: [usize; 2], nodes: usize) -> String {
    let (more, fewer) = (zeros.max(ones), zeros.min(ones));
    let tally = format!("{} against {}", upper(&number(more)), number(fewer));
    let has_majority = 2 * more > nodes;
    match fewer {
        0 if has_majority => "All votes are the same. Now the nodes can decide.".to_owned(),
        _ if has_majority => {
            format!("{tally}. A node that hears of {} equal votes follows them.", number(nodes / 2 + 1))
        }
        _ if more + fewer < nodes => format!("{tally}, so far."),
        _ => format!("{tally}: no majority, so they toss coins."),
    }
}

/// Says how many rounds and coin tosses Ben-Or needed to decide.
pub fn coins(coins: usize, rounds: u64) -> String {
    let rounds = count(rounds as usize, "round", "rounds");
    match coins {
        0 => format!("It took {rounds} and no coin. No leader, no clock."),
        _ => format!("It took {rounds} and {}. No leader, no clock.", count(coins, "coin", "coins")),
    }
}

/// Says whether the nodes have delivered the broadcast messages in the same order.
pub fn broadcast(node_count: usize, orders: &Orders) -> (String, String) {
    let same = count(orders.common, "message", "messages");
    match (orders.common, orders.orders, orders.sequencer) {
        (0 | 1, ..) => (
            format!("{} nodes send messages to each other.", upper(&number(node_count))),
            "Does every node get them in the same order?".to_owned(),
        ),
        (_, 1, Some(node)) => (
            format!("The same {same}, in one order."),
            format!("{node} gives every message a number. All nodes follow these numbers: total order broadcast."),
        ),
        (_, 1, None) => (
            format!("The same {same}, in one order so far."),
            "This protocol does not promise one order. Others may still arrive in different orders.".to_owned(),
        ),
        (_, different, _) => (
            format!("The same {same}, in {} orders.", number(different)),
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
