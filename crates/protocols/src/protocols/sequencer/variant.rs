//! The fixed sequencer with a rule left out.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Broken {
    RestartNumbers,
    SequencedTwice,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 2] = [
    Variant {
        broken: Broken::RestartNumbers,
        id: "restart-numbers",
        code: "S1",
        title: "The sequencer forgets its numbers",
        rule: "The sequencer writes each number to its disk before it sends the number. Otherwise it may use a number \
               twice after a restart.",
        source: "Défago, Schiper and Urbán 2004, fixed sequencer (seqnum only ever grows)",
        breaks: "Total order",
    },
    Variant {
        broken: Broken::SequencedTwice,
        id: "sequenced-twice",
        code: "S2",
        title: "A repeated request gets a second number",
        rule: "The sequencer gives each message one number, however often the request arrives.",
        source: "Hadzilacos and Toueg 1994, Integrity: every message is delivered at most once",
        breaks: "No duplication",
    },
];
