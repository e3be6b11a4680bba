//! The text of the map, the table of protocols against network models: its labels, and for each table cell (a
//! [`Square`]) the theoretical result that explains it.

use super::table::{Column, Row, Section, Square, Verdict};
use super::{ADVERSARY_LIMIT_US, LIMIT_US, NODES, SEEDS, SLOW_LIMIT_US};
use consensus_views::english::number;
use consensus_views::setup::{Family, Liveness, Needs, Safety};

pub const TITLE: &str = "When does total order grow, stall or diverge?";
pub const LEAD: &str = "Each curve is a real run. Choose one to see the theorem behind it.";
pub const FAULTS: &str = "Crashes";
pub const NO_CRASH: &str = "No crash";
pub const ONE_CRASH: &str = "One node crashes";
pub const NOT_MODELLED: &str = "not modelled";
pub const THEORY: &str = "Theory";
pub const KEY: &str = "A curve shows the progress of the slowest running node. A cross marks the crash of the leader or the sequencer, \
                       if there is one. Shading marks an unstable network or an active adversary.";

/// Returns a column's heading, its abbreviation, and a note on its network conditions.
pub fn column(column: Column) -> [&'static str; 3] {
    match column {
        Column::Synchronous => ["Synchronous", "Sync.", "always on time"],
        Column::PartiallySynchronous => ["Partially synchronous", "Partially sync.", "eventually on time"],
        Column::Random => ["Asynchronous", "Async., random", "random delays"],
        Column::Adversary => ["Asynchronous", "Async., adver\u{ad}sary", "an adversary’s delays"],
        Column::Byzantine => ["Byzantine leader", "Byzan\u{ad}tine", "on time, no crash"],
    }
}

/// Returns the heading of a group of rows.
pub fn section(section: Section) -> &'static str {
    match section {
        Section::TotalOrder => "Total order",
        Section::OneValue => "One value",
        Section::WeakerOrder => "Broadcast without total order",
    }
}

/// Returns the titles of a row's protocols.
pub fn row(row: Row) -> String {
    row.protocols().map(|protocol| protocol.title).collect::<Vec<_>>().join(", ")
}

/// Returns the assumption on which a row's guarantee depends.
pub fn assumption(row: Row) -> &'static str {
    let Some(promise) = row.square(Column::Synchronous, false).map(Square::promise) else { return "" };
    match (promise.progress, promise.needs) {
        (Liveness::FixedRounds, _) => "needs a bound on delays",
        (Liveness::ProbabilityOne, _) => "needs a majority, and coins",
        _ if row.first.tolerates_byzantine_faults() => "needs 3f + 1 nodes, and timely messages",
        (Liveness::WithTimeouts, _) => "needs a majority, and timely messages",
        (_, Needs::SenderAndReceiver) => "needs no agreement on an order",
        _ => "needs certain nodes to stay up",
    }
}

/// Returns a verdict's symbol, its label, and a qualifier, which may be empty.
pub fn verdict(square: Square, verdict: Verdict) -> [&'static str; 3] {
    let progress = match square.row.section() {
        Section::TotalOrder => "grows",
        Section::OneValue => "decides",
        Section::WeakerOrder => "delivers",
    };
    match verdict {
        Verdict::Promised if square.promise().progress == Liveness::ProbabilityOne => ["✓", progress, "probability 1"],
        Verdict::Promised => ["✓", progress, ""],
        Verdict::Observed => ["?", progress, "not promised"],
        Verdict::Stalls => ["‖", "stalls", ""],
        Verdict::Diverges => ["✗", "diverges", ""],
    }
}

/// Returns the network and the faults of a square.
pub fn situation(square: Square) -> String {
    let [name, _, note] = column(square.column);
    format!("{name}: {note}{}", if square.crash { ", one crash" } else { "" })
}

/// Returns the theoretical result that explains the outcome in a square.
pub fn theorem(square: Square) -> &'static str {
    let protocol = square.row.first;
    let promise = square.promise();
    match (square.column, promise.safety, promise.progress) {
        (Column::Byzantine, ..) if protocol.tolerates_byzantine_faults() => {
            "With at least 3f + 1 nodes, any two quorums share an honest node, so f Byzantine nodes cannot make the logs diverge. The honest nodes \
             replace a leader that makes no progress. The paper’s signed proofs are left out: Byzantine nodes here equivocate, \
             but forge no report."
        }
        (Column::Byzantine, ..) => {
            "Two majorities may share only one node. If that node equivocates, they can commit different commands, although every \
             message is on time."
        }
        (_, Safety::NoAgreement, _) => {
            "The protocol treats a node that is silent for a round as crashed. A late message misses its round, so nodes can know \
             different values when they decide. A stable network cannot undo that later."
        }
        (_, Safety::WithinBounds, _) => {
            "With a known bound on delays, silence means a crash. If at most f nodes crash, one of f + 1 rounds has no crash, and \
             after it all running nodes know the same values."
        }
        (.., Liveness::ProbabilityOne) => {
            "The FLP theorem applies only to deterministic protocols. Coins end a split vote with probability 1 under any delays, \
             but there is no time bound."
        }
        (.., Liveness::WithTimeouts) => {
            "Any two quorums overlap, so safety does not depend on timing. With timeouts that are long enough for the delays, one leader \
             lasts long enough to reach a quorum."
        }
        (.., Liveness::WithTimeoutsAfterGst) => {
            "Any two quorums overlap, so safety does not depend on timing. Progress can stop while messages are late. It resumes after GST, \
             when they stay on time, if the timeouts are long enough."
        }
        (Column::Adversary, _, Liveness::NotPromised) => {
            "The FLP theorem: no deterministic protocol that survives a crash makes progress in every asynchronous run. This \
             adversary delays each leader until it is replaced, and loses no message. Random timeouts do not help against it. \
             In Paxos, it needs two proposers."
        }
        (.., Liveness::NotPromised) => {
            "The FLP theorem: no deterministic protocol that survives a crash makes progress in every asynchronous run. Random \
             delays slow a protocol down and seldom stop it, but they can produce the same runs as the adversary."
        }
        _ if Family::of(protocol) == Family::WeakerOrder => {
            "Nodes need not agree on an order, so they wait for no quorum and the FLP theorem does not apply. Two nodes may \
             deliver the same messages in different orders."
        }
        _ if square.crash => {
            "Each delivery waits for certain nodes, and the protocol cannot replace them. Replacing them requires consensus, as in the rows \
             that survive a crash."
        }
        _ => {
            "Every message arrives eventually, so waiting is enough while no node crashes. The FLP theorem does not apply: it \
             is about protocols that tolerate a crash."
        }
    }
}

/// Returns the heading of a square's runs.
pub fn runs() -> String {
    format!("{SEEDS} runs on {} nodes", number(NODES.into()))
}

/// Returns the note that explains the workload and the time limits of a square's runs.
pub fn limits() -> String {
    let [usual, adversary, slow] = [LIMIT_US, ADVERSARY_LIMIT_US, SLOW_LIMIT_US].map(|us| us / 1_000_000);
    format!(
        "These runs have a fixed amount of work, so their curves level off. A run counts as stalled if it is unfinished after \
         {usual} s. A run that may only be slow continues beyond its curve, for up to {adversary} or {slow} s."
    )
}
