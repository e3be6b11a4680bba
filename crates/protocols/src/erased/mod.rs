//! Protocols without their types, so that simulator, checker and page are compiled once for all of them.
//!
//! - [`AnyProtocol`]: any protocol, also one from outside this crate.
//! - `cluster`: its nodes in a simulated run.
//! - `handlers`: its handlers for the checker, over the numbers that `table` gives.
//! - [`program`]: protocols that are read from a source text.

#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod cluster;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod handlers;
pub mod program;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod table;

use crate::protocol::liars::Liars;
use crate::protocol::two_faced::TwoFaced;
use crate::protocol::*;
use cluster::Cluster;
use handlers::ErasedProtocol;
use program::{Program, Source};
use std::fmt::{self, Debug};
use std::ops::Deref;

/// Any protocol: what a scenario names, and what simulator, swarm and checker run.
///
/// `AnyProtocol::of::<Mine>()` is all that a protocol needs to be run, also from outside this crate. Its fields are
/// those of its [`ProtocolInfo`].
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

/// The functions of a protocol in Rust.
struct Compiled {
    timers: fn() -> Vec<&'static str>,
    configure: fn(&Setup<'_>) -> Result<(), String>,
    cluster: fn(&Setup<'_>) -> Result<Box<dyn Cluster>, String>,
    handlers: fn(&Setup<'_>) -> Result<Box<dyn ErasedProtocol>, String>,
}

/// Creates the cluster of `P`. The constant condition keeps protocols that allow no liars from being compiled twice.
fn cluster_of<P: Inspect>(setup: &Setup<'_>) -> Result<Box<dyn Cluster>, String> {
    if const { P::INFO.allows_liars() } && setup.has_liars() {
        return cluster::build::<TwoFaced<P>>(setup);
    }
    cluster::build::<P>(setup)
}

/// Creates the handlers of `P`.
fn handlers_of<P: Inspect + Reductions>(setup: &Setup<'_>) -> Result<Box<dyn ErasedProtocol>, String> {
    if const { P::INFO.allows_liars() } && setup.has_liars() {
        return handlers::build::<TwoFaced<P>>(&Setup { given: &liars::at_once(setup.given), ..*setup });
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
                    configure: |setup| P::configure(setup).and_then(|_| Liars::read(setup)).map(drop),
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

    /// Returns what kind of protocol it is.
    pub fn model(&self) -> &ProtocolModel {
        &self.model
    }

    /// Returns whether it keeps its promises while fewer than a third of the nodes lie.
    pub fn tolerates_liars(&self) -> bool {
        self.model.faults == FaultModel::Byzantine
    }

    /// Returns how many liars it tolerates among `nodes` nodes.
    pub fn tolerated_liars(&self, nodes: usize) -> usize {
        if self.tolerates_liars() { liars::tolerable(nodes) } else { 0 }
    }

    /// Returns whether it keeps a log without a leader.
    pub fn is_leaderless_log(&self) -> bool {
        self.problem == Problem::Replication && self.model.leadership == LeaderModel::None
    }

    /// Returns how many of `nodes` nodes may fail; see [`ProtocolInfo::faults`].
    pub fn faults(&self, nodes: usize, given: &[(&'static str, SettingValue)]) -> Option<usize> {
        self.info.spare_nodes(self.tolerates_liars(), nodes, given)
    }

    /// Returns how many of `members` nodes it needs for a decision, or `None` if it counts no answers.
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

    /// Checks the settings. An error is the protocol's own sentence.
    pub fn configure(&self, setup: &Setup<'_>) -> Result<(), String> {
        match &self.implementation {
            Implementation::Compiled(compiled) => (compiled.configure)(setup),
            Implementation::Program(_) => Ok(()),
        }
    }

    /// Returns a cluster for a simulated run, none of its nodes started. An error is the protocol's own sentence.
    pub fn cluster(&self, setup: &Setup<'_>) -> Result<Box<dyn Cluster>, String> {
        match &self.implementation {
            Implementation::Compiled(compiled) => (compiled.cluster)(setup),
            Implementation::Program(program) => Ok(program.cluster(setup.nodes)),
        }
    }

    /// Returns the handlers for the checker. An error is the protocol's own sentence.
    pub fn handlers(&self, setup: &Setup<'_>) -> Result<Box<dyn ErasedProtocol>, String> {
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
