//! Text templates for the step-by-step narration of Zab, ZooKeeper's atomic broadcast.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::facts::state_of;
use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocol::{FieldValue, NodeId, Purpose};
use consensus_protocols::protocols::zab::{Zab, pseudocode as rule};
use consensus_simulation::simulation::World;
use consensus_simulation::trace::TraceMessage;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        // Notifications are narrated through `voting` below, so they need no sentence.
        ("Notification", phrase(MessageRole::Call, "{kind}", "", "")),
        (
            "CEPOCH",
            phrase(
                MessageRole::Report,
                "{from} follow{s} {to}",
                "{from} believe{s} that {to} has won, and tell{s} it with CEPOCH which epoch {it} last promised.",
                "",
            ),
        ),
        (
            "NEWEPOCH",
            phrase(
                MessageRole::Request,
                "{from} asks for promises",
                "{from} sends NEWEPOCH to {to}: it asks for a promise for {epoch}, and for each receiver’s history.",
                PROMISES,
            ),
        ),
        (
            "NEWLEADER",
            phrase(
                MessageRole::Request,
                "{from} sends its history",
                "{from} sends NEWLEADER to {to}, with the history to adopt in {epoch}.",
                "adopt{s} the history",
            ),
        ),
        ("PROPOSE", LOG),
    ],
    reasons: &[
        told(rule::PROMISED_ELSEWHERE, RuleUsage::Rejection, "{it} {has} promised epoch {0} to {1 or itself}"),
        told(rule::QUORUM_SILENT, RuleUsage::StepDown, NO_QUORUM),
        told(
            rule::LATER_PROMISE,
            RuleUsage::StepDown,
            "{0} has promised the later epoch {1} (a rule that is not in the paper)",
        ),
        told(rule::ELECTED, RuleUsage::Remark, "A quorum now votes for {2}."),
        told(rule::LEADER_EXISTS, RuleUsage::Remark, "{0} has announced that it has won an election."),
        told(rule::CHOOSE_HISTORY, RuleUsage::Remark, "That history comes from {0}."),
        told(
            rule::GIVE_UP_VOTE,
            RuleUsage::VoteChange,
            "{0} did not win in time, so {from} began a new round of voting",
        ),
        told(
            rule::LEADER_SILENT,
            RuleUsage::VoteChange,
            "then heard nothing from the node that {it} followed, and began a new round of voting",
        ),
        told(rule::LEADER_LOOKING, RuleUsage::VoteChange, "{0} gave up leading, so {from} began a new round of voting"),
        told(rule::START, RuleUsage::VoteChange, "then restarted"),
        told(rule::LOOK, RuleUsage::VoteChange, "a new round of voting began, in which earlier votes do not count"),
        told(rule::BETTER_VOTE, RuleUsage::VoteChange, "then heard of a better candidate"),
    ],
    commit_rules: &[
        CommitRule {
            rule: rule::ESTABLISH.0,
            counted: Counted::WholeLog,
            sentence: "A quorum has adopted the initial history of {epoch}{quorum}, so {from} commits all of it.",
            further: "It includes {what}.",
        },
        CommitRule {
            rule: rule::COMMIT.0,
            counted: Counted::LastEntry,
            sentence: "A quorum has stored {what} at position {position} in {epoch}{quorum}, so {from} commits it.",
            further: "An acknowledgement covers all earlier transactions, so that also commits {what}.",
        },
    ],
    synchronization: &["NEWEPOCH", "NEWLEADER", "COMMIT-LD"],
    voting: Some(Voting {
        rules: &[rule::LOOK.0, rule::BETTER_VOTE.0],
        candidate,
        history,
        order: "A node votes for the best candidate that it knows: by epoch, then last zxid, then id.",
        merits: [
            "whose history is of a later epoch",
            "whose history ends with a higher zxid",
            "which has an equally new history and a higher id",
            "which has lost fewer elections in a row. That rule is not in the paper, and takes priority over history \
             and id",
        ],
    }),
    ..Narration::NEUTRAL
};

/// Returns the candidate that a notification votes for, with its current epoch and last zxid (epoch, counter).
fn candidate(message: &TraceMessage) -> Option<(NodeId, History)> {
    match (message.field("leader")?, message.field("currentEpoch")?, message.field("zxid")?) {
        (FieldValue::Node(node), FieldValue::Number(epoch), FieldValue::Tuple(zxid)) => {
            Some((*node, [*epoch, zxid[0], zxid[1]]))
        }
        _ => None,
    }
}

/// Returns the current epoch and the last zxid of `node`, by which it is ranked as a candidate.
fn history(world: &World, node: NodeId) -> Option<History> {
    let own_vote = state_of::<Zab>(world, node)?.own_vote();
    Some([own_vote.epoch, own_vote.zxid.epoch, own_vote.zxid.counter].map(u64::from))
}

/// Returns whether the candidate of a notification has lost fewer elections in a row than `voter`.
pub(super) fn has_fewer_losses(world: &World, voter: NodeId, message: &TraceMessage) -> bool {
    let candidate_losses = match message.field("lost elections") {
        Some(FieldValue::Number(losses)) => *losses,
        _ => 0,
    };
    state_of::<Zab>(world, voter).is_some_and(|state| candidate_losses < state.own_vote().lost.0.into())
}

/// Returns the key fields for a message's label: the candidate of a vote, or the zxid (id) of a transaction.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    let text = match sent.kind {
        "Notification" => vote(sent)?,
        "PROPOSE" => format!("{} as zxid {}", sent.commands()?, sent.text("zxid")?),
        "ACK" | "COMMIT" => format!("zxid {}", sent.text("zxid")?),
        _ => return None,
    };
    Some(vec![text])
}

/// Returns the candidate of a notification in an election, as in "for n4".
pub(crate) fn vote(sent: &Labelled<'_>) -> Option<String> {
    let candidate = sent.text("leader")?;
    (sent.contents.purpose == Purpose::AskToLead).then(|| format!("for {candidate}"))
}
