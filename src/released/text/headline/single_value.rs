//! Builds the *headline*, the text above the picture of the nodes, for Paxos, FloodSet and Ben-Or.
//!
//! Kept for backward compatibility. A returned pair is `(title, explanation)`, and an [`Attempt`] is a Paxos ballot.

use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_views::colour::Label;
use consensus_views::english::{count, nodes, number, thousands, upper};
use consensus_views::protocols::paxos::attempts::{Attempt, Attempts};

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
    let quorum_text = format!("{} of the {}", number(attempts.need), number(attempt.acceptors.len()));
    match (wanted, proposes) {
        (Some(wanted), Some(value)) if attempt.adopted_other_value() => {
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
                upper(&quorum_text)
            ),
        ),
        (_, Some(value)) => (
            format!("{proposer} proposes {}.", value.text),
            format!("The value is chosen as soon as {quorum_text} nodes have accepted it in this ballot."),
        ),
        (wanted, None) => (
            match wanted {
                Some(value) => format!("{proposer} wants {}. May it propose?", value.text),
                None => format!("{proposer} asks whether it may propose."),
            },
            format!("It needs the promises of {quorum_text} nodes. Each one says what it has accepted before."),
        ),
    }
}

/// Explains why the successful Paxos ballot proposed the value that it did.
pub fn reason(chosen: &Attempt, quorum: usize) -> String {
    let proposer = chosen.proposer;
    let Some(Label { text, .. }) = &chosen.proposes else { return String::new() };
    if let Some(wanted) = &chosen.wanted
        && chosen.adopted_other_value()
    {
        return format!(
            "{proposer} wanted {}, but had to repeat {text}, the reported value with the highest ballot.",
            wanted.text
        );
    }

    let opening = format!("{proposer} first asked what had been accepted.");
    let was_free_to_choose = chosen.because_of().is_none();
    if was_free_to_choose {
        let quorum = upper(&number(quorum));
        return format!("{opening} {quorum} nodes answered: nothing yet. So it could propose its own value, {text}.");
    }

    let responders = nodes(chosen.heard());
    let late_reply = match chosen.ignored_late() {
        Some((node, value)) => format!(" {node} had accepted {}, but its answer came later.", value.text),
        None => String::new(),
    };
    let cause = format!("In the answers of {responders}, the value with the highest ballot was {text}.");
    format!("{opening} {cause} So it had to propose {text}.{late_reply}")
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
    let (first_node, first_value) = one;
    let (second_node, second_value) = other;
    format!("{first_node} decided {first_value}, and {second_node} decided {second_value}.")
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
