//! Connects a scenario to its protocol: the message and timer names that a script can use, and the protocol's
//! configuration.

use super::format::{Model, Scenario};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::Setup;

/// Tables that map a protocol's message and timer indices to their names in scenario files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// The names of the message kinds, indexed by `Message::kind`.
    pub kinds: Vec<&'static str>,
    /// The names of the timers, indexed by `Timer::index`.
    pub timers: Vec<&'static str>,
}

impl Names {
    /// Collects the names that `protocol` declares.
    pub fn of(protocol: &AnyProtocol) -> Names {
        Names { kinds: protocol.message_kinds().iter().map(|kind| kind.name).collect(), timers: protocol.timers() }
    }
}

impl Scenario {
    /// Returns the parameters that configure the protocol. Only the synchronous model reveals its delay bound.
    pub fn setup(&self) -> Setup<'_> {
        Setup {
            nodes: usize::from(self.nodes),
            variant: self.variant_id(),
            given: &self.settings,
            declared: self.protocol.settings,
            delta: (self.network.model == Model::Synchronous).then_some(self.network.delta_us),
        }
    }
}
