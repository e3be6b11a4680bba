//! [`Control`], the steps for which [`Verb`] has no variant. This module is internal, and can change in any release.
//!
//! `Verb` is released and exhaustive, yet recordings, replays and figures must all carry these steps. A control is
//! therefore stored as a step that affects zero messages, which no file or link has ever allowed. Only this module
//! knows that. In JSON, each control has a name of its own.

use super::format::{Count, Pattern, Verb};
use consensus_protocols::protocol::NodeId;

const NO_MESSAGES: Count = Count::Number(0);

/// A change to the way in which a run is simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Control {
    /// In-order links keep their order, but are no longer connections: a lost message stays lost, a duplicate arrives,
    /// and a cut blocks one direction.
    DisableTcp,
    /// The clients, the timers and the script wait, and so does each message until the user delivers it.
    Suspend,
    /// A run that the user delivers by hand continues by itself.
    HandBack,
    /// New messages take a given time instead of a random one. This is no fault, because Δ still limits the delay.
    FixDelay(FixedDelay),
}

/// The delay of the messages on some links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FixedDelay {
    /// The sender, or `None` for all.
    pub from: Option<NodeId>,
    /// The receiver, or `None` for all.
    pub to: Option<NodeId>,
    /// The delay, µs. Zero makes it random again.
    pub us: u64,
}

impl FixedDelay {
    /// The value of the field `do` in JSON.
    pub(super) const NAME: &str = "fix-delay";

    /// Returns whether this delay applies to a link. `None` stands for all nodes.
    pub(crate) fn covers(self, from: Option<NodeId>, to: Option<NodeId>) -> bool {
        (self.from.is_none() || self.from == from) && (self.to.is_none() || self.to == to)
    }
}

impl Control {
    pub(super) const WITHOUT_FIELDS: [Control; 3] = [Control::DisableTcp, Control::Suspend, Control::HandBack];

    /// Returns the control that a step stands for, if any.
    pub fn of(verb: &Verb) -> Option<Control> {
        match *verb {
            Verb::Drop { pattern, count: NO_MESSAGES } => Control::WITHOUT_FIELDS.get(pattern.skip as usize).copied(),
            Verb::Delay { pattern: Pattern { from, to, .. }, count: NO_MESSAGES, by_us } => {
                Some(Control::FixDelay(FixedDelay { from, to, us: by_us }))
            }
            _ => None,
        }
    }

    /// Returns whether a step is a [`Control::FixDelay`].
    pub fn fixes_delay(verb: &Verb) -> bool {
        matches!(Control::of(verb), Some(Control::FixDelay(_)))
    }

    /// Returns the value of the field `do` in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Control::DisableTcp => "disable-tcp",
            Control::Suspend => "suspend",
            Control::HandBack => "hand-back",
            Control::FixDelay(_) => FixedDelay::NAME,
        }
    }

    /// Returns whether a script can have this step. The others start or end the user's control of a run.
    pub fn is_scriptable(self) -> bool {
        !matches!(self, Control::Suspend | Control::HandBack)
    }
}

impl From<Control> for Verb {
    fn from(control: Control) -> Verb {
        if let Control::FixDelay(FixedDelay { from, to, us }) = control {
            return Verb::Delay { pattern: Pattern { from, to, ..Pattern::default() }, count: NO_MESSAGES, by_us: us };
        }
        let index = Control::WITHOUT_FIELDS.iter().take_while(|other| **other != control).count();
        Verb::Drop { pattern: Pattern { skip: index as u32, ..Pattern::default() }, count: NO_MESSAGES }
    }
}
