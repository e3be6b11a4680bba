//! The durable state of a replica: a nonce and a view-number. Normal operation writes nothing (§4.1), because the log
//! is replicated in memory only.

use super::ViewNumber;
use crate::protocol::Stable;

/// The disk of one node. Neither number ever decreases.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// How often the node has started, which is the nonce of its recovery (§4.3). 0 means that it has never started.
    pub nonce: u32,
    /// The highest view for which it may have sent DOVIEWCHANGE.
    pub view_number: ViewNumber,
}

/// The nonce that marks a replacement for a lost disk. No real count of starts reaches this value.
pub(super) const LOST_DISK_NONCE: u32 = u32::MAX;

/// Each write replaces the whole disk.
impl Stable for Disk {
    type Write = Disk;

    fn apply(&mut self, write: &Disk) {
        *self = *write;
    }

    /// Returns a disk that is marked as a replacement. The replica then recovers as after any restart, but without its
    /// previous nonce and view-number.
    fn lost() -> Disk {
        Disk { nonce: LOST_DISK_NONCE, view_number: 0 }
    }
}
