//! Decides which of a node's timers may fire during a search, and counts their timeouts against the search's bounds.

use super::TransitionCache;
use crate::checker::cluster::bounds::{TIMER_KINDS, UNCOUNTED};
use crate::checker::cluster::node_step::Member;
use consensus_protocols::protocol::NodeId;

/// The width of each timer's counter in [`Member::fired`].
const FIRED_BITS: u32 = 4;
const FIRED_MASK: u32 = (1 << FIRED_BITS) - 1;

impl TransitionCache {
    /// Returns one more than the highest timer kind that may fire, or 0 if none may.
    pub fn timers(&self) -> u8 {
        for timer in (0..TIMER_KINDS).rev() {
            if NodeId::all(self.checked.nodes).any(|node| self.bounds.max_timeouts(timer, Some(node)) > 0) {
                return timer + 1;
            }
        }
        0
    }

    /// Returns whether `timer` is armed, is within its bound, and need not wait for a timer that was armed earlier.
    pub(super) fn may_fire(&self, member: &Member, timer: u8) -> bool {
        let Some(index) = member.timers.iter().position(|armed| armed.timer == timer) else { return false };
        let (min_duration, _) = member.timers[index].range;
        if self.reductions.timer_order {
            for earlier in &member.timers[..index] {
                let (_, earlier_max_duration) = earlier.range;
                if earlier_max_duration <= min_duration {
                    return false;
                }
            }
        }
        self.has_timeouts_left(member, timer)
    }

    /// Returns whether the bound lets the timer fire again.
    fn has_timeouts_left(&self, member: &Member, timer: u8) -> bool {
        let fired = (member.fired >> (FIRED_BITS * u32::from(timer))) & FIRED_MASK;
        fired < u32::from(self.bounds.max_timeouts(timer, Some(member.node)))
    }

    /// Returns whether some timer has fired as often as the bound allows.
    pub(crate) fn has_exhausted_timer(&self, member: &Member) -> bool {
        (0..self.timers()).any(|timer| !self.has_timeouts_left(member, timer))
    }

    /// Disarms the timers that can never fire again.
    pub(crate) fn disarm(&self, member: &mut Member) {
        if self.reductions.normal {
            let before = member.clone();
            member.timers.retain(|armed| self.has_timeouts_left(&before, armed.timer));
        }
    }

    /// Disarms `timer`, which has fired, and counts the timeout unless its bound is unlimited.
    pub(super) fn record_timeout(&self, member: &mut Member, timer: u8) {
        member.timers.retain(|armed| armed.timer != timer);
        if self.bounds.max_timeouts(timer, Some(member.node)) < UNCOUNTED {
            member.fired += 1 << (FIRED_BITS * u32::from(timer));
        }
    }
}
