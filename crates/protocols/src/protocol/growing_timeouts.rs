//! The setting `growing_timeouts`, which the leader-based logs share.
//!
//! Under partial synchrony, delays have a bound that no node knows. Timeouts that keep growing exceed it in the end
//! (Dwork, Lynch and Stockmeyer 1988, §4). Each node multiplies its timeouts by a factor, which doubles whenever the
//! node gives up waiting for a leader, an election or a quorum. Only a crash resets it. Heartbeats keep their interval.
//!
//! The factor is kept beside the protocol's state, like the timers. The model checker lets timers fire at any time, and
//! does not need it.

use super::{Context, Protocol, Setting, SettingValue};

pub const SETTING: Setting = Setting::flag("growing_timeouts", false).about(
    "A node doubles its timeouts each time it gives up waiting for a leader, an election or a quorum, up to 64 times \
     their first length. They shrink only when it restarts.",
);

/// The entry of a scenario's settings that enables the growth.
pub const ENABLED: (&str, SettingValue) = (SETTING.name, SettingValue::Flag(true));

/// The largest factor. Without a limit, a long partition would make the next failover take just as long.
pub const MAX_FACTOR: u64 = 64;

pub mod rule {
    crate::pseudocode! {
        source: "Dwork, Lynch and Stockmeyer, Consensus in the Presence of Partial Synchrony, 1988";

        [Assumption] {
            "factor" [With("growing_timeouts")]:
                "is 1 after each start. Every timeout lasts at least factor times its setting. Heartbeats keep their \
                 interval.";
        }

        Extension("growing_timeouts"), "Whenever a timeout makes me give up waiting", "" {
            "factor ← min(2 × factor, 64)"
                DOUBLE_TIMEOUTS: "I may have given up too early, so my timeouts are now {0} times their first length";
                LONGEST_TIMEOUTS: "my timeouts have reached their limit, {0} times their first length";
        }
    }
}

impl<P: Protocol> Context<'_, P> {
    /// Returns the factor by which the node's timeouts have grown.
    pub(crate) fn timeout_factor(&self) -> u64 {
        self.timeout_factor.as_deref().copied().unwrap_or(1)
    }

    /// Arms `timer` like [`Context::set_timer`], for a duration that grows with the node's factor.
    pub(crate) fn set_timeout(&mut self, timer: P::Timer, min: u64, max: u64) {
        let factor = self.timeout_factor();
        self.set_timer(timer, min * factor, max * factor);
    }

    /// Doubles the node's future timeouts, if the setting is on.
    pub(crate) fn grow_timeouts(&mut self) {
        let Some(factor) = self.timeout_factor.as_deref_mut() else { return };
        if *factor >= MAX_FACTOR {
            return self.report(rule::LONGEST_TIMEOUTS, MAX_FACTOR);
        }
        *factor *= 2;
        self.report(rule::DOUBLE_TIMEOUTS, self.timeout_factor());
    }
}
