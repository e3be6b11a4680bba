//! The released sentences of the headline. The page says `consensus_presentation::claims` instead, which are checked against
//! the run.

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

/// The first sight of a replicated log.
pub fn opening(n: usize) -> String {
    if n == 1 {
        "One node, one list.".to_owned()
    } else {
        format!("{} nodes, one list. Try to break it.", upper(&number(n)))
    }
}

/// What the leader does.
pub fn leads(leader: NodeId, need: usize, n: usize) -> (String, String) {
    let who =
        if need == n && n > 1 { "all nodes".to_owned() } else { format!("{} of the {}", number(need), number(n)) };
    let rest = format!("It passes every command on, and confirms a command once {who} say they have it.");
    (format!("{leader} leads."), rest)
}

/// There is a leader after a crash or a cut.
pub fn leads_now(leader: NodeId) -> String {
    format!("{leader} leads now.")
}

/// The same node has led since before the last fault or repair.
pub fn still_leads(leader: NodeId) -> String {
    format!("{leader} still leads.")
}

/// A node has crashed that did not lead.
pub fn crashed_and_leads(crashed: NodeId, leader: NodeId) -> String {
    format!("{crashed} has crashed. {leader} still leads.")
}

/// An `expect` step of the scenario has ended the run.
pub const UNMET: &str = "This is not what the scenario expects.";

/// The leader changes again and again since some links were cut. The same node can be elected twice.
pub fn elections(times: usize) -> String {
    format!("{} since the cut.", upper(&count(times, "election", "elections")))
}

/// Why that happens although all nodes work.
pub fn unheard(term: &str) -> String {
    format!(
        "A node that does not hear the leader begins a new {term}. The leader hears of it from the others, and steps down."
    )
}

/// The network is not divided, but some nodes do not reach each other.
pub const SOME_CUTS: &str = "Some nodes still do not reach each other.";

/// Some links are still cut, but the leader reaches every other node.
pub const REACHES_ALL: &str = "It reaches every other node, although some links are cut.";

/// A node that was cut off asks for votes.
pub fn will_step_down(node: NodeId, leader: NodeId, term: &str) -> String {
    format!(
        "{node} heard from no leader for a while, and began a new {term}. When {leader} hears of that, it steps down."
    )
}

/// A leader stepped down because of a message from `node`.
pub fn stepped_down(leader: NodeId, node: NodeId, term: &str) -> String {
    format!("{node} had begun a newer {term}. When {leader} heard of that, it stepped down.")
}

/// The network was divided, and some nodes still have commands that were never confirmed.
pub const REPLACED_NOW: &str = "The smaller side takes over the new leader’s list.";

/// No confirmed command has disappeared.
pub const NOTHING_LOST: &str = "No confirmed command was lost.";

/// Commands that were not confirmed before the network was healed, and whether their clients repeat them.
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

/// The next command was written in an earlier term.
pub fn of_an_earlier_term(command: &str, leader: NodeId, term: &str) -> String {
    format!(
        "{} is from an earlier {term}. However many nodes have it, {leader} can confirm it only together with a new command.",
        upper(command)
    )
}

/// Which nodes are down or have no list yet, and how many more crashes the cluster tolerates.
pub fn spare(crashed: NodeSet, recovering: NodeSet, need: usize, n: usize) -> String {
    if crashed.is_empty() && recovering.is_empty() {
        return "Every node gets the same list again.".to_owned();
    }
    let verb = |nodes: NodeSet, one, more| if nodes.len() == 1 { one } else { more };
    let down = if crashed.is_empty() {
        String::new()
    } else {
        format!("{} {} down. ", nodes(crashed), verb(crashed, "is", "are"))
    };
    let asks = if recovering.is_empty() {
        String::new()
    } else {
        format!("{} {} the others for the list. ", nodes(recovering), verb(recovering, "still asks", "still ask"))
    };
    let more = match (n - crashed.len() - recovering.len()).saturating_sub(need) {
        0 => "If one more node crashes, nothing can be confirmed any more.".to_owned(),
        1 => "The cluster goes on after one more crash, but not after two more.".to_owned(),
        more => format!("The cluster goes on even after {} more crashes.", number(more)),
    };
    format!("{down}{asks}{more}")
}

/// No node leads. `last`: the last node that led.
pub fn nobody_leads(last: Option<NodeId>, crashed: NodeSet) -> String {
    match last {
        Some(node) if crashed.contains(node) => format!("{node} has crashed. Who leads next?"),
        Some(node) => format!("{node} no longer leads. Who is next?"),
        None => "Who will lead?".to_owned(),
    }
}

/// How a protocol finds a leader.
pub fn election(scenario: &Scenario, need: usize, n: usize) -> String {
    let enough = format!("{} of {}", number(need), number(n));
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
            let polls = !scenario.settings.contains(&("pre_vote", SettingValue::Flag(false)));
            let first = if polls { ", after a trial vote that does not count" } else { "" };
            format!(
                "A node that hears from no leader asks the others for their votes{first}. With {enough} votes, it leads."
            )
        }
    }
}

/// The network is divided.
pub fn divided(cluster: &Cluster, logs: &Logs) -> (String, String) {
    let leaders = cluster.leaders();
    let (able, unable): (Vec<&Node>, Vec<&Node>) =
        leaders.iter().copied().partition(|leader| cluster.side(leader.id).enough);
    let n = cluster.nodes.len();
    let reached = |node: NodeId| format!("{} of the {} nodes", number(cluster.side(node).up), number(n));
    let need = number(cluster.need.unwrap_or(n));
    match (&able[..], &unable[..]) {
        ([winner, ..], [loser, ..]) => (
            format!("{} and {} both lead. Only {} can confirm.", loser.id, winner.id, winner.id),
            format!(
                "This split brain does no harm: {} reaches {}, and needs {need}. Clients that get no answer from it ask the other side, too.",
                loser.id,
                reached(loser.id)
            ),
        ),
        ([], [loser, ..]) => {
            let waiting = logs.lines.iter().zip(&cluster.sides).find(|(_, side)| side.nodes.contains(loser.id));
            leads_in_vain(loser.id, cluster.side(loser.id).up, cluster, waiting.map_or(0, |(line, _)| line.waiting))
        }
        ([winner, ..], []) => {
            let behind: NodeSet =
                cluster.sides.iter().filter(|side| !side.enough).flat_map(|side| side.nodes.iter()).collect();
            let lead = format!("It reaches {}: enough to confirm.", reached(winner.id));
            (format!("{} leads, without {}.", winner.id, nodes(behind)), lead)
        }
        ([], []) if cluster.sides.iter().any(|side| side.enough) => (
            "The network is cut. Who will lead?".to_owned(),
            format!("Only a side with {need} nodes can elect a leader."),
        ),
        ([], []) => ("Nobody can lead.".to_owned(), format!("No side has {need} nodes.")),
    }
}

/// A leader reaches `reached` running nodes, itself included, and these are too few.
pub fn leads_in_vain(leader: NodeId, reached: usize, cluster: &Cluster, waiting: usize) -> (String, String) {
    let n = cluster.nodes.len();
    let waiting = match waiting {
        0 => String::new(),
        waiting => format!(" {}.", upper(&count(waiting, "command waits", "commands wait"))),
    };
    let (reached, need) = (number(reached), number(cluster.need.unwrap_or(n)));
    (
        format!("{leader} still leads, but it can confirm nothing."),
        format!("It reaches {reached} of the {} nodes, itself included, and needs {need}.{waiting}", number(n)),
    )
}

/// Nothing can be confirmed or decided without a change.
pub fn stuck(diagnosis: &Diagnosis, cluster: &Cluster, logs: &Logs) -> (String, String) {
    let need = cluster.need.unwrap_or(0);
    let up = cluster.nodes.len() - cluster.crashed().len();
    if diagnosis.cause != "no quorum reachable" || up >= need || cluster.divided() {
        return ("Nothing can be confirmed any more.".to_owned(), diagnosis.why.clone());
    }
    let verb = if up == 1 { "is" } else { "are" };
    let title = format!(
        "Nothing can be confirmed: {} of {} nodes must be up, and {} {verb}.",
        number(need),
        number(cluster.nodes.len()),
        number(up)
    );
    let waiting = logs.lines.first().map_or(0, |line| line.waiting);
    let lead = match cluster.leaders().first() {
        Some(leader) if waiting > 0 => {
            format!("{} still leads and still takes commands. They pile up, and no client gets an answer.", leader.id)
        }
        _ => "Clients ask again and again, and no node can answer.".to_owned(),
    };
    (title, lead)
}

/// A guarantee is broken: what has happened, and what it means.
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
    let lead = match (problem, told) {
        (Problem::Replication, true) => {
            format!("A client was told that {first} is confirmed. {other} has {second} in its place.")
        }
        (Problem::Replication, false) => format!("{one} has {first}, and {other} has {second}."),
        _ => format!("{BROKEN}: {}. {SHOULD_HOLD}{}.", guarantee.name, guarantee.says),
    };
    (title, (String::new(), lead))
}

/// Puts the words of this page in place of those of the papers.
pub fn plainly(sentence: &str) -> String {
    let words = [
        ("committed", "confirmed"),
        ("at index", "in place"),
        ("in the log", "in the list"),
        ("An entry", "A command"),
        (", which may have caused it: ", ". "),
        ("was in the past of", "was known to"),
    ];
    words.iter().fold(sentence.to_owned(), |sentence, (theirs, ours)| sentence.replace(theirs, ours))
}

/// No value is decided.
pub const UNDECIDED: &str = "Nothing is decided yet.";
/// An adversary keeps the run undecided.
pub const NEVER_DECIDED: &str = "Every message arrives. No node crashes. Still nothing is decided.";
pub const TOO_LATE: &str = "An adversary chooses which message arrives next. Whenever a ballot is about to succeed, it lets the other node begin a new one.";
/// The same at the end of the recording.
pub fn could_go_on(attempts: usize) -> String {
    format!("The page stops after {} ballots. The nodes could go on like this for ever.", thousands(attempts))
}

/// The nodes that propose a value.
pub fn proposers(asks: NodeSet) -> String {
    match asks.len() {
        0 => "The nodes must agree on one of the proposed values.".to_owned(),
        1 => format!("{} proposes a value. The nodes must agree on one.", nodes(asks)),
        _ => format!("{} propose different values. The nodes must agree on one.", nodes(asks)),
    }
}

/// The last ballot of Paxos.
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

/// Why a value is decided.
pub fn reason(chosen: &Attempt, need: usize) -> String {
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
                    upper(&number(need))
                ),
            }
        }
        _ => String::new(),
    }
}

/// A proposer has ignored a value that `node` had accepted, which the rule forbids.
pub fn ignored(attempt: &Attempt, node: NodeId, value: &str) -> String {
    format!(
        "{} ignored that {node} had accepted {value}. If {value} had been chosen already, there could now be two decisions.",
        attempt.proposer
    )
}

/// Two nodes have decided different values.
pub fn disagree(one: (NodeId, &str), other: (NodeId, &str)) -> String {
    format!("{} decided {}, and {} decided {}.", one.0, one.1, other.0, other.1)
}

/// The button that leaves out the rule that a proposer has to repeat an accepted value.
pub fn insist(attempt: &Attempt) -> String {
    let wanted = attempt.wanted.as_ref().map_or("its value", |value| &*value.text);
    format!("Let {} insist on {wanted}", attempt.proposer)
}

/// The nodes that have decided.
pub fn decided(deciders: NodeSet, n: usize, value: &str, correct: bool) -> (String, String) {
    if deciders.len() == n {
        return (
            format!("All {} decided {value}.", number(n)),
            "One value on every node: consensus. It is final.".to_owned(),
        );
    }
    let verb = if deciders.len() == 1 { "has" } else { "have" };
    let rest = if correct { "No other value can be decided any more. The other nodes will follow." } else { "" };
    (format!("{} {verb} decided {value}.", nodes(deciders)), rest.to_owned())
}

/// How FloodSet works.
pub const FLOODSET: &str = "In each round, every node tells the others all that it knows.";
/// What FloodSet waits for.
pub const FLOODSET_GOAL: &str =
    "After the last round, all know the same values, even if nodes have crashed. They decide the one that came first.";

/// A round of FloodSet.
pub fn floods(round: u64) -> String {
    format!("Round {round}: every node says what it knows.")
}

/// Crashes have hidden a value for all rounds but the last one.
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

/// The votes of a round of Ben-Or.
pub fn voting([zeros, ones]: [usize; 2], nodes: usize) -> String {
    let (more, fewer) = (zeros.max(ones), zeros.min(ones));
    let tally = format!("{} against {}", upper(&number(more)), number(fewer));
    match fewer {
        0 if 2 * more > nodes => "All votes are the same. Now the nodes can decide.".to_owned(),
        _ if 2 * more > nodes => {
            format!("{tally}. A node that hears of {} equal votes follows them.", number(nodes / 2 + 1))
        }
        _ if more + fewer < nodes => format!("{tally}, so far."),
        _ => format!("{tally}: no majority, so they toss coins."),
    }
}

/// How many coins a decision of Ben-Or has taken.
pub fn coins(coins: usize, rounds: u64) -> String {
    let rounds = count(rounds as usize, "round", "rounds");
    match coins {
        0 => format!("It took {rounds} and no coin. No leader, no clock."),
        _ => format!("It took {rounds} and {}. No leader, no clock.", count(coins, "coin", "coins")),
    }
}

/// What the nodes have delivered in a broadcast.
pub fn broadcast(n: usize, orders: &Orders) -> (String, String) {
    let same = count(orders.common, "message", "messages");
    match (orders.common, orders.orders, orders.sequencer) {
        (0 | 1, ..) => (
            format!("{} nodes send messages to each other.", upper(&number(n))),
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

/// The knowledge of one node.
pub fn knows(viewer: NodeId) -> String {
    format!("This is all that {viewer} can know.")
}

/// When a node last heard of the others.
pub fn heard(others: &[(NodeId, LastSeen)]) -> String {
    let one = |(node, seen): &(NodeId, LastSeen)| match seen {
        LastSeen::Ago(ms) => format!("{node} {ms} ms ago"),
        LastSeen::Never => format!("{node} never"),
        LastSeen::Now => node.to_string(),
    };
    let others = others.iter().map(one).collect::<Vec<_>>().join(", ");
    format!(
        "Its last news from the others: {others}. Each row shows how things stood when that news left, even if it said less."
    )
}
