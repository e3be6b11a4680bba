//! Configures how the page presents best-effort, reliable, FIFO and causal broadcast. They share their message types
//! and their visualisation.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

pub mod comparison;
pub mod counterexample;
pub mod held_back;
pub mod orders;
pub mod words;

use super::narration::*;
use super::view::Demonstration;
use super::{ProtocolView, neutral};
use consensus_protocols::protocols::{best_effort, causal, fifo, reliable};

// Node variables that several broadcasts have, as (name, explanation).
const SEEN: (&str, &str) = ("seen", "Messages received without a gap, per node");
const UNACKED: (&str, &str) = ("unacked", "Messages that each node has yet to acknowledge");
const HELD_BACK: (&str, &str) = ("pending", "Messages held back, each with its origin and its number");

/// The settings that all four broadcasts share.
const SHARED: ProtocolView = ProtocolView {
    label: words::label,
    field: words::field,
    variable: words::variable,
    meanings: &[SEEN, UNACKED],
    narration: Narration { phrases: &[("Data", BROADCAST)], ..Narration::NEUTRAL },
    ..neutral::VIEW
};

/// The boolean parameter of `words::message` says whether the protocol relays messages. The texts in `narration` are
/// templates, whose placeholders are listed in `beats::template`.
pub(super) const VIEWS: [ProtocolView; 4] = [
    ProtocolView {
        id: "best-effort",
        in_practice: "Core NATS is similar, but can lose messages.",
        message: words::message::<best_effort::AtOnce, false>,
        demonstration: Some(Demonstration { label: "See a sender crash halfway", scenario: "best-effort-crash" }),
        ..SHARED
    },
    ProtocolView {
        id: "reliable",
        in_practice: "Riak relays its cluster metadata in a similar way.",
        message: words::message::<reliable::AtOnce, true>,
        demonstration: Some(Demonstration { label: "See a relay save a message", scenario: "reliable-relay" }),
        ..SHARED
    },
    ProtocolView {
        id: "fifo",
        in_practice: "JGroups and Spread offer this order.",
        message: words::message::<fifo::FifoOrder, true>,
        narration: Narration {
            phrases: &[("Data", BROADCAST)],
            reasons: &[
                told(
                    fifo::pseudocode::HOLD_BACK,
                    HOLDS_BACK,
                    "{from} {has} received {0}, message {1} of {2}, but must deliver message {3} first.",
                ),
                told(fifo::pseudocode::DELIVER_PENDING, RuleUsage::Delivery, WAS_PENDING),
            ],
            ..Narration::NEUTRAL
        },
        meanings: &[SEEN, UNACKED, HELD_BACK, ("next", "Number of the next message to deliver, per node")],
        ..SHARED
    },
    ProtocolView {
        id: "causal",
        in_practice: "Isis and Spread offer this order.",
        message: words::message::<causal::CausalOrder, true>,
        narration: Narration {
            phrases: &[("Data", BROADCAST)],
            reasons: &[
                told(
                    causal::pseudocode::WAIT_FOR_SENDER,
                    HOLDS_BACK,
                    "{from} {has} received {0}, but must first deliver an earlier message of {3}.",
                ),
                told(
                    causal::pseudocode::WAIT_FOR_CAUSE,
                    HOLDS_BACK,
                    "{from} {has} received {0}. By its vector clock, a message of {3} comes first, and that one is \
                     still missing.",
                ),
                told(causal::pseudocode::DELIVER_PENDING, RuleUsage::Delivery, WAS_PENDING),
            ],
            ..Narration::NEUTRAL
        },
        meanings: &[SEEN, UNACKED, HELD_BACK, ("VT", "Its vector clock")],
        ..SHARED
    },
];
