//! The scene of the present moment.

use super::Player;
use super::pace::SLOW;
use crate::details::Details;
use crate::stage::traffic::Telling;

pub use crate::stage::scene::{CLIENT_MS, Scene};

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
            question: self.task.asked_at == Some(session.world().events()) && !self.playing,
            named,
            perspective: self.options.perspective,
            message: match self.options.details {
                Some(Details::Message(id)) => Some(id),
                _ => None,
            },
        };
        let mut telling = Telling::new(self.beat(), self.beat_progress(), self.playing);
        telling.receiver = match self.options.details {
            Some(Details::Node(node) | Details::Algorithm(Some(node))) => Some(node),
            _ => None,
        };
        (scene, telling)
    }
}
