//! The names of a protocol's messages and timers, which scripts use.

use super::format::{Model, Scenario};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::Setup;

/// The names of messages and timers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// The message kinds, by `Message::kind`.
    pub kinds: Vec<&'static str>,
    /// The timers, by `Timer::index`.
    pub timers: Vec<&'static str>,
}

impl Names {
    /// The names of `protocol`.
    pub fn of(protocol: &AnyProtocol) -> Names {
        Names { kinds: protocol.message_kinds().iter().map(|kind| kind.name).collect(), timers: protocol.timers() }
    }
}

impl Scenario {
    /// The information that a protocol gets when it is configured.
    pub fn setup(&self) -> Setup<'_> {
        Setup {
            nodes: usize::from(self.nodes),
            variant: self.variant,
            given: &self.settings,
            declared: self.protocol.settings,
            delta: (self.network.model == Model::Synchronous).then_some(self.network.delta_us),
        }
    }
}
