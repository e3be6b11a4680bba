//! State-space reductions for the model checker; see [`Reductions`].
//!
//! As in the paper, `v` is a view-number, v′ the last view in which a replica's status was normal, n its op-number, and
//! `x` the nonce of a recovery.

use super::{Broken, Change, Config, Status, Vr, VrMessage};
use crate::protocol::{NodeId, NodeSet, Reductions};

impl Reductions for Vr {
    /// Normalises the fields that do not affect which states are reachable:
    ///
    /// - The order of the DOVIEWCHANGE messages does not matter, because those with the same v′ and n contain the same
    ///   log. The exception is [`Broken::LongestLog`], which ignores v′.
    /// - `transfer` is not read once the missing state has arrived.
    /// - `started` is not read once DOVIEWCHANGE has been sent.
    /// - `stalled_intervals` measures time, which the checker does not model. In a search, a backup's timeout starts
    ///   the view change instead.
    fn canonicalize(&mut self, config: &Config) {
        self.stalled_intervals = 0;
        self.transfer = self.pending_transfer();
        match &mut self.status {
            Status::Normal | Status::Recovering(_) => {}
            Status::ViewChange(Change { started, sent, reports }) => {
                if *sent {
                    *started = NodeSet::default();
                }
                if config.broken != Some(Broken::LongestLog) {
                    reports.sort_by_key(|(node, _)| *node);
                }
            }
        }
    }

    /// Returns whether `message` can no longer have an effect.
    ///
    /// With the view-number on the disk, a replica's view decreases only while it recovers, and then it handles nothing
    /// but RECOVERYRESPONSE. Nonces only increase. No message is obsolete in the variants that accept old nonces or
    /// serve old primaries.
    fn is_obsolete(&self, config: &Config, _: NodeId, message: &VrMessage) -> bool {
        let reads_old_messages = matches!(config.broken, Some(Broken::AnyNonce | Broken::AnswersOldPrimary));
        if reads_old_messages || !config.keeps_view_number() {
            return false;
        }
        let recovering = matches!(self.status, Status::Recovering(_));
        if let VrMessage::RecoveryResponse { x, .. } = message {
            return *x < self.disk.nonce || !recovering;
        }
        let min_view = if recovering { self.disk.view_number } else { self.view };
        let is_normal_in = |view| view == self.view && self.is_normal();
        match *message {
            VrMessage::Prepare { v, .. } | VrMessage::Commit { v, .. } => {
                v < min_view || (is_normal_in(v) && self.is_primary())
            }
            VrMessage::PrepareOk { v, .. } => v < min_view || (is_normal_in(v) && !self.is_primary()),
            VrMessage::DoViewChange { v, .. } | VrMessage::StartView { v, .. } => v < min_view || is_normal_in(v),
            VrMessage::NewState { v, .. } | VrMessage::GetState { v, .. } => v < min_view,
            VrMessage::StartViewChange { .. } | VrMessage::Recovery { .. } | VrMessage::RecoveryResponse { .. } => {
                false
            }
        }
    }
}
