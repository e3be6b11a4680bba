//! [`Control`], the steps for which [`Verb`] has no variant. This module is internal, and can change in any release.
//!
//! `Verb` is released and exhaustive, yet recordings, replays and figures must all carry these steps. A control is
//! therefore stored as a [`Verb::Drop`] of zero messages, which no file or link has ever allowed. Only this module
//! knows that. In JSON, each control has a name of its own.

use super::format::{Count, Pattern, Verb};
use super::recording::Action;

/// A change to the way in which a run is simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Control {
    /// In-order links keep their order, but are no longer connections: a lost message stays lost, a duplicate arrives,
    /// and a cut blocks one direction.
    DisableTcp = 1,
    /// The clients, the timers and the script wait, and so does each message until the user delivers it.
    Suspend,
    /// A run that the user delivers by hand continues by itself.
    HandBack,
}

impl Control {
    pub(super) const ALL: [Control; 3] = [Control::DisableTcp, Control::Suspend, Control::HandBack];

    /// Returns the control that a step stands for, if any.
    pub fn of(verb: &Verb) -> Option<Control> {
        Control::ALL.into_iter().find(|control| Verb::from(*control) == *verb)
    }

    /// Returns the control that an intervention stands for, if any.
    pub fn of_action(action: &Action) -> Option<Control> {
        if let Action::Step(verb) = action { Control::of(verb) } else { None }
    }

    /// Returns the value of the field `do` in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Control::DisableTcp => "disable-tcp",
            Control::Suspend => "suspend",
            Control::HandBack => "hand-back",
        }
    }

    /// Returns whether a script can have this step. The others start or end the user's control of a run.
    pub fn is_scriptable(self) -> bool {
        self == Control::DisableTcp
    }
}

impl From<Control> for Verb {
    fn from(control: Control) -> Verb {
        Verb::Drop { pattern: Pattern { skip: control as u32, ..Pattern::default() }, count: Count::Number(0) }
    }
}

impl From<Control> for Action {
    fn from(control: Control) -> Action {
        Action::Step(control.into())
    }
}
