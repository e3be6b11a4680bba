//! What moves at one moment, for the canvases.

use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::session::Session;
use consensus_engine::simulation::Values;

/// The time that a command needs from its client to a node, as the visitor sees it, ms.
pub const CLIENT_MS: f64 = 550.0;

/// A command that a client has sent and that has not arrived yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub node: NodeId,
    pub command: Command,
    /// The name of the command and its colour. The run itself does not know the command yet.
    pub name: String,
    pub colour: Option<u8>,
    /// When it arrives, µs.
    pub at: u64,
}

/// What the painters show.
pub struct Scene<'a> {
    /// The run.
    pub session: &'a Session,
    /// The moment, µs.
    pub shown: u64,
    /// In a run of an adversary: the event from which on the messages were sent that are on their way, and how far they have
    /// come, from 0 to 1. Earlier ones wait at their receivers.
    pub on_way: Option<(u32, f64)>,
    /// Virtual seconds per second.
    pub speed: f64,
    /// The commands on their way from their clients.
    pub requests: &'a [Request],
    /// Whether the run is being introduced: words follow the first command from its client.
    pub introduction: bool,
    /// The names of all values, those on their way from their clients included.
    pub values: &'a Values,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
    /// The message whose details are open.
    pub message: Option<u32>,
    /// Whether a lesson asks what happens next, so that each message says where it goes.
    pub question: bool,
    /// Whether the algorithm is open.
    pub named: bool,
}

impl<'a> Scene<'a> {
    /// Returns the scene of a run that stands still at the moment `shown`, µs, with nothing open beside it.
    pub fn paused(session: &'a Session, shown: u64) -> Scene<'a> {
        Scene {
            session,
            shown,
            on_way: None,
            speed: 0.0,
            requests: &[],
            introduction: false,
            values: session.world().values(),
            perspective: None,
            message: None,
            question: false,
            named: false,
        }
    }
}
