//! Text that earlier releases showed on the map, the table of protocols against network models. The page no longer
//! uses it, but it remains part of the public API.

use super::{ADVERSARY_LIMIT_US, Cell, LIMIT_US, NODES, SEEDS, SLOW_LIMIT_US, adversary_span, span};
use consensus_engine::protocol::Problem;
use consensus_views::english::number;

pub const TITLE: &str = "Every protocol in every network";
pub const CRASH: &str = "Add one crash";
pub const CRASH_NOTE: &str = "The leader or the sequencer crashes, or another node if there is none.";
pub const ADVERSARY: &str = "Add an adversary";
pub const ADVERSARY_NOTE: &str = "It chooses the delays of the asynchronous network, and loses no message.";
pub const LIAR: &str = "Add a Byzantine node";
pub const LIAR_NOTE: &str = "The leader becomes Byzantine, after GST if there is one, and a crash hits another node. Only the logs with a leader are shown. With a crash as well, its two copies seldom both find a quorum, so few runs diverge.";
pub const WITH_ADVERSARY: &str = "with an adversary";
pub const BACK: &str = "Back to the run";

/// Returns the accessible name of a cell, which a screen reader announces when the cell gets the focus.
pub fn name(cell: Cell) -> String {
    format!("{}, {}: ", cell.protocol.title, consensus_views::setup::words::model(cell.model))
}

/// Returns the introduction above the table.
pub fn lead() -> String {
    format!(
        "Each cell shows what theory promises, and what {SEEDS} runs on {} nodes did, each with its own seed. Choose a cell to \
         watch a run.",
        number(NODES.into())
    )
}

/// Returns the footnotes, which define "safe" and "stalled" and list the assumptions of the guarantees.
pub fn notes() -> [String; 4] {
    [
        "Safe: no safety property of the protocol is violated. Best-effort, reliable, FIFO and causal broadcast promise no \
         total order."
            .to_owned(),
        format!(
            "Stalled: after {} s, a running node still lacks a command, a decision or a message; against the adversary, \
             single decisions and broadcasts get {} s. A log gets {} s, unless an experiment finds it stalled. \
             A shaded stretch is unstable and ends at GST, or belongs to the adversary. A cross marks the crash.",
            LIMIT_US / 1_000_000,
            ADVERSARY_LIMIT_US / 1_000_000,
            SLOW_LIMIT_US / 1_000_000
        ),
        "Without a Byzantine node, theory assumes that nodes fail only by crashing, and that no link between correct nodes stays cut. Paxos and the \
         logs with a leader also need timeouts that are long enough for Δ. Paxos, Multi-Paxos and Raft rely on random \
         timeouts to end a contest for the lead. Paxos and Ben-Or need a proposer that stays up."
            .to_owned(),
        "In the asynchronous network, random delays usually let Paxos and the logs with a leader go on. That is luck: an adversary holds them \
         up without losing a message, if Paxos has two proposers. It only slows Ben-Or, its log and the broadcasts down. The fixed sequencer and Lamport’s \
         total order do not contradict FLP: one crash can stop them."
            .to_owned(),
    ]
}

/// Returns the legend of the progress curves for the protocols that solve `problem`.
pub fn curves(problem: Problem) -> String {
    let what = match problem {
        Problem::Replication => "commands that every running node has applied",
        Problem::Consensus => "nodes that have decided",
        Problem::Broadcast => "messages delivered by the running node that is furthest behind",
    };
    format!("Curves: {what}, over {} s", span(problem) / 1_000_000)
}

/// Returns the legend of [`curves`], and adds the longer time axis of runs against the adversary if it differs.
pub fn curves_with_adversary(problem: Problem) -> String {
    match adversary_span(problem) {
        same if same == span(problem) => curves(problem),
        longer => format!("{}, or {} s with the adversary", curves(problem), longer / 1_000_000),
    }
}
