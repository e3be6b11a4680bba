//! Type-erased protocols, so that the simulator, the checker and the page are compiled once for all of them.
//!
//! - [`AnyProtocol`]: any protocol, including one from outside this crate.
//! - `cluster`: its nodes in a simulated run.
//! - `handlers`: its handlers for the checker, which operate on ids interned by `table`.
//! - [`program`]: protocols that are read from a source text.

pub mod cluster;
pub mod handlers;
pub mod program;
pub mod table;

use crate::protocol::liars::ByzantineConfig;
use crate::protocol::twins::Twins;
use crate::protocol::*;
use cluster::Cluster;
use handlers::ErasedProtocol;
use program::{Program, Source};
use std::fmt::{self, Debug};
use std::ops::Deref;

/// A type-erased protocol. A scenario names one, and the simulator, swarm testing and the checker run it.
///
/// `AnyProtocol::of::<Mine>()` makes a protocol runnable, even one from outside this crate. The type dereferences to
/// its [`ProtocolInfo`].
pub struct AnyProtocol {
    info: &'static ProtocolInfo,
    model: ProtocolModel,
    pseudocode: Option<&'static Pseudocode>,
    message_kinds: &'static [MessageKind],
    implementation: Implementation,
}

enum Implementation {
    Compiled(Compiled),
    Program(&'static dyn Program),
}

/// The entry points of a protocol written in Rust.
struct Compiled {
    timers: fn() -> Vec<&'static str>,
    configure: fn(&Setup<'_>) -> Result<(), SettingsError>,
    cluster: fn(&Setup<'_>) -> Result<Box<dyn Cluster>, SettingsError>,
    handlers: fn(&Setup<'_>) -> Result<Box<dyn ErasedProtocol>, SettingsError>,
}

/// Checks the settings of `P`, and then those of the Byzantine nodes.
fn check_settings<P: Protocol>(setup: &Setup<'_>) -> Result<(), SettingsError> {
    P::configure(setup).map_err(|message| SettingsError::Configure { message })?;
    ByzantineConfig::read(setup)?;
    Ok(())
}

/// Creates the cluster of `P`. The constant condition keeps protocols without support for Byzantine nodes from being
/// compiled twice.
fn cluster_of<P: Inspect>(setup: &Setup<'_>) -> Result<Box<dyn Cluster>, SettingsError> {
    if const { P::INFO.allows_byzantine_nodes() } && setup.has_byzantine_nodes() {
        return cluster::build::<Twins<P>>(setup);
    }
    cluster::build::<P>(setup)
}

/// Creates the handlers of `P`.
fn handlers_of<P: Inspect + Reductions>(setup: &Setup<'_>) -> Result<Box<dyn ErasedProtocol>, SettingsError> {
    if const { P::INFO.allows_byzantine_nodes() } && setup.has_byzantine_nodes() {
        return handlers::build::<Twins<P>>(&Setup { given: &liars::at_once(setup.given), ..*setup });
    }
    handlers::build::<P>(setup)
}

impl AnyProtocol {
    /// Returns the protocol `P`.
    pub const fn of<P: Inspect + Reductions>() -> &'static AnyProtocol {
        const {
            &AnyProtocol {
                info: P::INFO,
                model: P::MODEL,
                pseudocode: P::PSEUDOCODE,
                message_kinds: P::Message::KINDS,
                implementation: Implementation::Compiled(Compiled {
                    timers: || P::Timer::ALL.iter().map(|(_, name)| *name).collect(),
                    configure: check_settings::<P>,
                    cluster: cluster_of::<P>,
                    handlers: handlers_of::<P>,
                }),
            }
        }
    }

    /// Returns the protocol that `program` implements.
    pub fn of_program(
        info: &'static ProtocolInfo,
        message_kinds: &'static [MessageKind],
        program: &'static dyn Program,
    ) -> AnyProtocol {
        let model = ProtocolModel { leadership: LeaderModel::Unknown, ..ProtocolModel::implied_by(info) };
        AnyProtocol { info, model, pseudocode: None, message_kinds, implementation: Implementation::Program(program) }
    }

    /// Returns the protocol's design characteristics.
    pub fn model(&self) -> &ProtocolModel {
        &self.model
    }

    /// Returns whether the protocol's properties hold while fewer than a third of the nodes are Byzantine.
    pub fn tolerates_byzantine_faults(&self) -> bool {
        self.model.faults == FaultModel::Byzantine
    }

    /// Returns how many Byzantine nodes the protocol tolerates among `nodes` nodes.
    pub fn tolerated_byzantine_nodes(&self, nodes: usize) -> usize {
        if self.tolerates_byzantine_faults() { liars::tolerable(nodes) } else { 0 }
    }

    /// Returns whether the protocol replicates a log without a leader.
    pub fn is_leaderless_log(&self) -> bool {
        self.problem == Problem::Replication && self.model.leadership == LeaderModel::None
    }

    /// Returns whether the protocol is a log whose leader may be replaced.
    pub fn has_failover(&self) -> bool {
        self.problem == Problem::Replication && !matches!(self.model.leadership, LeaderModel::Fixed | LeaderModel::None)
    }

    /// Returns how many of `nodes` nodes may fail; see [`ProtocolInfo::faults`].
    pub fn faults(&self, nodes: usize, given: &[(&'static str, SettingValue)]) -> Option<usize> {
        self.info.max_faults(self.tolerates_byzantine_faults(), nodes, given)
    }

    /// Returns the quorum size among `members` nodes, or `None` if the protocol uses no quorums.
    pub fn quorum(&self, members: usize, given: &[(&'static str, SettingValue)]) -> Option<usize> {
        match self.liveness_condition {
            LivenessCondition::AllNodes => Some(members),
            LivenessCondition::Majority | LivenessCondition::RecoveredMajority => Some(majority(members)),
            LivenessCondition::AllButF => Some(members - self.faults(members, given).unwrap_or(0)),
            LivenessCondition::Setting(_) | LivenessCondition::SenderAndReceiver => None,
        }
    }

    /// Returns the source of a protocol that is a program.
    pub fn source(&self) -> Option<&'static Source> {
        match self.implementation {
            Implementation::Compiled(_) => None,
            Implementation::Program(program) => Some(program.source()),
        }
    }

    /// Returns the kinds of messages, indexed by [`Message::kind`].
    pub fn message_kinds(&self) -> &'static [MessageKind] {
        self.message_kinds
    }

    /// Returns the names of the timers, indexed by [`Timer::index`].
    pub fn timers(&self) -> Vec<&'static str> {
        match &self.implementation {
            Implementation::Compiled(compiled) => (compiled.timers)(),
            Implementation::Program(program) => program.timers(),
        }
    }

    /// Returns the pseudocode, if the protocol has any.
    pub fn pseudocode(&self) -> Option<&'static Pseudocode> {
        self.pseudocode
    }

    /// Checks the settings. Fails with the protocol's error message if a setting is invalid.
    pub fn configure(&self, setup: &Setup<'_>) -> Result<(), SettingsError> {
        match &self.implementation {
            Implementation::Compiled(compiled) => (compiled.configure)(setup),
            Implementation::Program(_) => Ok(()),
        }
    }

    /// Returns a cluster for a simulated run, none of its nodes started. Fails with the protocol's error message if a
    /// setting is invalid.
    pub fn cluster(&self, setup: &Setup<'_>) -> Result<Box<dyn Cluster>, SettingsError> {
        match &self.implementation {
            Implementation::Compiled(compiled) => (compiled.cluster)(setup),
            Implementation::Program(program) => Ok(program.cluster(setup.nodes)),
        }
    }

    /// Returns the handlers for the checker. Fails with the protocol's error message if a setting is invalid.
    pub fn handlers(&self, setup: &Setup<'_>) -> Result<Box<dyn ErasedProtocol>, SettingsError> {
        match &self.implementation {
            Implementation::Compiled(compiled) => (compiled.handlers)(setup),
            Implementation::Program(program) => Ok(program.handlers(setup.nodes)),
        }
    }
}

impl Deref for AnyProtocol {
    type Target = ProtocolInfo;

    fn deref(&self) -> &ProtocolInfo {
        self.info
    }
}

impl Debug for AnyProtocol {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.info.id)
    }
}

impl PartialEq for AnyProtocol {
    fn eq(&self, other: &Self) -> bool {
        self.info == other.info && self.source() == other.source()
    }
}

impl Eq for AnyProtocol {}
