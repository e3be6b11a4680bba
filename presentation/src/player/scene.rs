//! What moves at one moment, for the canvases.

use super::Player;
use super::ahead::Request;
use super::pace::SLOW;
use crate::details::Details;
use crate::stage::traffic::Telling;
use consensus_engine::protocol::NodeId;
use consensus_engine::session::Session;
use consensus_engine::simulation::Values;

/// The time that a command needs from its client to a node, as the visitor sees it, ms.
pub const CLIENT_MS: f64 = 550.0;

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
    /// Whether the run is being introduced: words follow the first command.
    pub introduction: bool,
    /// The names of all values, those on their way from their clients included.
    pub values: &'a Values,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
    /// The message whose details are open.
    pub message: Option<u32>,
    /// Whether a lesson asks what happens next, so that each message says where it goes.
    pub question: bool,
    /// Whether the algorithm is open, so that messages carry the paper's names.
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

impl Player {
    /// Returns what moves at the present moment.
    pub fn scene(&mut self) -> Scene<'_> {
        self.told_scene().0
    }

    /// Returns what moves at the present moment, and how the visitor follows it.
    pub fn told_scene(&mut self) -> (Scene<'_>, Telling<'_>) {
        let (session, shown, speed) = (&self.session, self.shown as u64, self.speed);
        // At high speeds a command would be on its way for many events.
        let travel = if speed <= SLOW { (CLIENT_MS * 1000.0 * speed) as u64 } else { 0 };
        // An adversary takes long to pick events, and nothing is on its way from clients then.
        if !session.world().network().adversarial() {
            self.ahead.follow(session, shown + travel);
        }
        let named = matches!(self.options.details, Some(Details::Algorithm(_)));
        let pause = self.pause;
        let scene = Scene {
            session,
            shown,
            on_way: (pause.ms > 0.0 && session.world().events() == pause.to)
                .then(|| (pause.from, 1.0 - self.until_delivery / pause.ms)),
            speed,
            requests: self.ahead.requests(),
            values: self.ahead.values().unwrap_or(session.world().values()),
            introduction: !named && self.pace.introduces(session, self.shown),
            question: self.asked_at == Some(session.world().events()) && !self.playing,
            named,
            perspective: self.options.perspective,
            message: match self.options.details {
                Some(Details::Message(id)) => Some(id),
                _ => None,
            },
        };
        (scene, Telling::new(self.beat(), self.beat_progress(), self.playing))
    }
}
