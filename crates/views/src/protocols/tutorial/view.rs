//! Primary–backup replication, as `docs/adding-a-protocol.md` shows it.

use super::primary_backup::rule;
use crate::protocols::facts::FieldKind;
use crate::protocols::narration::*;
use crate::protocols::{ProtocolView, neutral};

pub(crate) const VIEW: ProtocolView = ProtocolView {
    id: "primary-backup",
    field: |name| match name {
        "position" => Some(("Position", FieldKind::Plain)),
        "command" => Some(("Command", FieldKind::Commands)),
        _ => None,
    },
    meanings: &[
        ("log", "Its commands"),
        ("delivered", "The last position that it has delivered"),
        ("acked[]", "How much of the log each node has on its disk"),
    ],
    narration: Narration {
        phrases: &[(
            "Append",
            phrase(MessageRole::Command, "{from} sends {what}", "{from} sends {what} to {to}.", "store{s} {what}"),
        )],
        reasons: &[told(rule::APPEND, RuleUsage::Remark, "It has position {1}.")],
        commit: Some("Every node has stored {what}, so {from} commits it."),
        ..Narration::NEUTRAL
    },
    ..neutral::VIEW
};
