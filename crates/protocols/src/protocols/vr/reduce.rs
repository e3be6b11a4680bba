//! What an exhaustive search may merge or leave out; see [`Reductions`].

use super::{Broken, Change, Config, Status, Vr, VrMessage};
use crate::protocol::{NodeId, NodeSet, Reductions};

impl Reductions for Vr {
    /// - The order in which DOVIEWCHANGE messages arrived is not read: with the same v′ and n they contain the same log,
    ///   except in the variant that ignores v′.
    /// - `transfer` is not read once the missing state has arrived.
    /// - `started` is read until DOVIEWCHANGE has been sent.
    /// - `stalled` measures time, which a search does not have. There, the timeout of a backup starts the view change.
    fn canonicalize(&mut self, config: &Config) {
        self.stalled = 0;
        self.transfer = self.wanted();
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

    /// With the view-number on the disk, views decrease only while a replica recovers, and then it reads nothing but
    /// RECOVERYRESPONSE. Nonces only increase. V4 reads the answers to earlier nonces, and V6 the messages of earlier
    /// primaries.
    fn is_obsolete(&self, config: &Config, _: NodeId, message: &VrMessage) -> bool {
        let reads_old_messages = matches!(config.broken, Some(Broken::AnyNonce | Broken::AnswersOldPrimary));
        if reads_old_messages || !config.keeps_view_number() {
            return false;
        }
        let recovering = matches!(self.status, Status::Recovering(_));
        if let VrMessage::RecoveryResponse { x, .. } = message {
            return *x < self.disk.nonce || !recovering;
        }
        let seen = if recovering { self.disk.view_number } else { self.view };
        let normal = |v| v == self.view && self.is_normal();
        match *message {
            VrMessage::Prepare { v, .. } | VrMessage::Commit { v, .. } => v < seen || normal(v) && self.leads(),
            VrMessage::PrepareOk { v, .. } => v < seen || normal(v) && !self.leads(),
            VrMessage::DoViewChange { v, .. } | VrMessage::StartView { v, .. } => v < seen || normal(v),
            VrMessage::NewState { v, .. } | VrMessage::GetState { v, .. } => v < seen,
            VrMessage::StartViewChange { .. } | VrMessage::Recovery { .. } | VrMessage::RecoveryResponse { .. } => {
                false
            }
        }
    }
}
