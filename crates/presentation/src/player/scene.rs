//! Collects the [`Scene`]: what the canvas needs to draw one frame of the moving messages and client requests.

use super::Player;
use super::pace::SLOW;
use consensus_narration::details::Details;
use consensus_stage::traffic::FrameState;

pub use consensus_stage::scene::{CLIENT_MS, Scene};

impl Player {
    /// Returns the scene of the current frame.
    pub fn scene(&mut self) -> Scene<'_> {
        self.narrated_scene().0
    }

    /// Returns the scene of the current frame, and the state of the narration that accompanies it.
    pub fn narrated_scene(&mut self) -> (Scene<'_>, FrameState<'_>) {
        let session = &self.session;
        let shown = self.shown as u64;
        let speed = self.speed;
        // Requests are not animated at high speeds, where that would mean simulating many events ahead.
        let lookahead_us = if speed <= SLOW { (CLIENT_MS * 1000.0 * speed) as u64 } else { 0 };
        // Do not look ahead under an adversary: its events are expensive, and there are no client requests to animate.
        if !session.world().network().adversarial() {
            self.ahead.follow(session, shown + lookahead_us);
        }
        let shows_pseudocode = matches!(self.options.details, Some(Details::Algorithm(_)));
        // Under an adversary, newly sent messages move during the real-time pause after each delivery.
        let pause = self.pause;
        let is_between_deliveries = pause.ms > 0.0 && session.world().events() == pause.to;
        let on_way = if is_between_deliveries {
            let fraction_elapsed = 1.0 - self.until_delivery / pause.ms;
            Some((pause.from, fraction_elapsed))
        } else {
            None
        };
        let scene = Scene {
            session,
            shown,
            on_way,
            speed,
            requests: self.ahead.requests(),
            values: self.ahead.values().unwrap_or(session.world().values()),
            introduction: !shows_pseudocode && self.pace.introduces(session, self.shown),
            question: self.task.asked_at == Some(session.world().events()) && !self.playing,
            named: shows_pseudocode,
            perspective: self.options.perspective,
            message: match self.options.details {
                Some(Details::Message(id)) => Some(id),
                _ => None,
            },
        };
        let mut narration =
            FrameState::new(self.beat().filter(|beat| !beat.is_exact), self.beat_progress(), self.playing);
        narration.receiver = match self.options.details {
            Some(Details::Node(node) | Details::Algorithm(Some(node))) => Some(node),
            _ => None,
        };
        (scene, narration)
    }
}
