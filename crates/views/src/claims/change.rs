//! The statements that the page can make about the visitor's latest change to a run, and their text.

use crate::english::{count, short_seconds, upper};
use consensus_protocols::protocol::NodeId;

/// What has happened to a single message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageFault {
    Lost,
    Duplicated,
    Delayed,
}

/// A statement about a change. The comment on each variant defines when it is true. Times are in µs.
#[derive(Clone, Debug, PartialEq)]
pub enum ChangeClaim {
    /// This node is slowed down by this much.
    SlowNode { node: NodeId, by_us: u64 },
    /// The link from `from` to `to` is slowed down by this much. If `is_both`, so is the opposite direction.
    SlowLink { from: NodeId, to: NodeId, by_us: u64, is_both: bool },
    /// This node's links to all others are open, and those from all others are cut.
    Deaf(NodeId),
    /// This node's links from all others are open, and those to all others are cut.
    Mute(NodeId),
    /// The last intervention did this to a message of this kind.
    Message { fault: MessageFault, kind: &'static str, from: NodeId, to: NodeId },
    /// The last intervention fired a timer of this node before it was due.
    TimedOutEarly(NodeId),
    /// The last intervention set this node's clock forward or, if the time is negative, back.
    ClockSet { node: NodeId, by_us: i64 },
    /// This node has not crashed since it last began to lead, and another node has entered a later epoch.
    WronglySuspected(NodeId),
    /// A message was lost, and the protocol does not send it again.
    NeedsReliableLinks,
    /// No message arrives and no timer fires by itself, and this many messages wait.
    ByHand { waiting: usize },
}

impl ChangeClaim {
    pub(crate) fn sentence(&self) -> String {
        match *self {
            ChangeClaim::SlowNode { node, by_us } => {
                format!("Messages from and to {node} take {} longer.", short_seconds(by_us))
            }
            ChangeClaim::SlowLink { from, to, by_us, is_both: true } => {
                format!("Messages between {from} and {to} take {} longer.", short_seconds(by_us))
            }
            ChangeClaim::SlowLink { from, to, by_us, .. } => {
                format!("Messages from {from} to {to} take {} longer.", short_seconds(by_us))
            }
            ChangeClaim::Deaf(node) => format!("{node} can send, but receives nothing."),
            ChangeClaim::Mute(node) => format!("{node} can receive, but nothing that it sends arrives."),
            ChangeClaim::Message { fault, kind, from, to } => {
                let fate = match fault {
                    MessageFault::Lost => "is lost",
                    MessageFault::Duplicated => "was duplicated",
                    MessageFault::Delayed => "was delayed",
                };
                format!("One {kind} from {from} to {to} {fate}.")
            }
            ChangeClaim::TimedOutEarly(node) => format!("{node} has timed out early, as if its clock ran fast."),
            ChangeClaim::ClockSet { node, by_us } => {
                let direction = if by_us < 0 { "back" } else { "ahead" };
                format!("The clock of {node} was set {direction} by {}.", short_seconds(by_us.unsigned_abs()))
            }
            ChangeClaim::WronglySuspected(node) => format!("{node} was alive: the suspicion was wrong."),
            ChangeClaim::NeedsReliableLinks => {
                "This protocol assumes links that lose nothing, so it no longer promises progress.".to_owned()
            }
            ChangeClaim::ByHand { waiting: 0 } => "Nothing happens until you act: click a node.".to_owned(),
            ChangeClaim::ByHand { waiting } => {
                format!("{} for you.", upper(&count(waiting, "message waits", "messages wait")))
            }
        }
    }
}
