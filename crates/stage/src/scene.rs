//! The input for drawing one animation frame on the canvases: the run, the displayed time, and the relevant UI state.

use consensus_engine::session::Session;
use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::simulation::Values;

/// The duration of the animation of a command from its client to a node, in ms of real time.
pub const CLIENT_MS: f64 = 550.0;

/// A command that a client has sent and that has not arrived yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub node: NodeId,
    pub command: Command,
    /// The command's name. It is stored here with the colour, because the simulation does not know the command yet.
    pub name: String,
    pub colour: Option<u8>,
    /// When it arrives, µs.
    pub at: u64,
}

/// Everything that is needed to draw one frame.
pub struct Scene<'a> {
    /// The run that is shown.
    pub session: &'a Session,
    /// The simulated time that is displayed, µs.
    pub shown: u64,
    /// Set if an adversary schedules the messages: an event index, and a progress from 0 to 1. Messages that were sent
    /// at or after that event are drawn with that progress. Earlier messages wait at their receivers.
    pub on_way: Option<(u32, f64)>,
    /// The playback speed, in simulated seconds per real second.
    pub speed: f64,
    /// The commands on their way from their clients.
    pub requests: &'a [Request],
    /// Whether the introduction is playing.
    pub introduction: bool,
    /// The names of all values, those on their way from their clients included.
    pub values: &'a Values,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
    /// The message whose details are open.
    pub message: Option<u32>,
    /// Whether a lesson is asking what happens next, so that each message gets a label.
    pub question: bool,
    /// Whether the algorithm panel is open.
    pub named: bool,
}

impl<'a> Scene<'a> {
    /// Returns the scene of a run that is paused at the time `shown`, µs, with no panel open.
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
