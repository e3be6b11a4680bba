//! Interpreted protocols, called *programs*. Their source is loaded at run time, and their handlers can fail.
//!
//! The engine has no interpreter. The crate `consensus-workbench` implements [`Program`] for JavaScript.

use super::cluster::Cluster;
pub use super::cluster::ProgramFailure;
use super::handlers::ErasedProtocol;
use std::panic::RefUnwindSafe;

/// The id of every protocol that is a program.
pub const JAVASCRIPT: &str = "javascript";

/// The property name that reports give as violated when a program fails.
pub const NO_FAILURE: &str = "No failure";

/// The definition of a program in a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    /// The source text.
    pub code: String,
    /// The problem, the promises and the assumptions that replace those which the code declares.
    pub contract: Option<serde_json::Value>,
}

impl Source {
    pub fn new(code: String, contract: Option<serde_json::Value>) -> Source {
        Source { code, contract }
    }
}

/// An interpreted protocol. It has neither settings nor variants.
pub trait Program: Sync + RefUnwindSafe {
    fn source(&self) -> &Source;
    /// Returns the names of the timers.
    fn timers(&self) -> Vec<&'static str>;
    /// Returns a cluster of `nodes` nodes for a simulated run, none of them started.
    fn cluster(&'static self, nodes: usize) -> Box<dyn Cluster>;
    /// Returns the handlers of `nodes` nodes for the checker.
    fn handlers(&'static self, nodes: usize) -> Box<dyn ErasedProtocol>;
}
