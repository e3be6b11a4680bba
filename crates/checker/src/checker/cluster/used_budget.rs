//! Counts the crashes, lost disks, client requests and retries on the path to a state, so that the model checker can
//! enforce its bounds on them.

/// The counters, packed into one word because every state holds them. From the lowest bit: 8 bits for crashes, 16 flags
/// for the requested commands, 4 bits for retries and 4 bits for lost disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct UsedBudget(pub u32);

const COMMANDS_SHIFT: u32 = 8;
const RETRIES_SHIFT: u32 = 24;
const LOST_DISKS_SHIFT: u32 = 28;
const MAX_RETRIES: u32 = 0b1111;
const COMMANDS_MASK: u32 = (1 << RETRIES_SHIFT) - (1 << COMMANDS_SHIFT);

impl UsedBudget {
    /// Returns the number of crashes.
    pub(crate) fn crashes(self) -> u8 {
        self.0 as u8
    }

    /// Returns how often clients have retried.
    pub(crate) fn retries(self) -> u8 {
        ((self.0 >> RETRIES_SHIFT) & MAX_RETRIES) as u8
    }

    /// Returns the number of lost disks.
    pub(crate) fn lost_disks(self) -> u8 {
        (self.0 >> LOST_DISKS_SHIFT) as u8
    }

    /// Returns whether a client has requested the command with this index.
    pub(crate) fn has_asked(self, command: u8) -> bool {
        (self.0 >> (COMMANDS_SHIFT + u32::from(command))) & 1 == 1
    }

    /// Counts a crash.
    pub(crate) fn crash(&mut self) {
        self.0 += 1;
    }

    /// Counts a lost disk.
    pub(crate) fn lose_disk(&mut self) {
        self.0 += 1 << LOST_DISKS_SHIFT;
    }

    /// Records that a client asks for a command. If it has asked before, this is a retry.
    pub(crate) fn ask(&mut self, command: u8) {
        if self.has_asked(command) {
            self.0 += 1 << RETRIES_SHIFT;
        } else {
            self.0 |= 1 << (COMMANDS_SHIFT + u32::from(command));
        }
    }

    /// Returns a copy in which `permute` has been applied to the bit set of requested commands.
    #[inline]
    pub(crate) fn permuted(self, permute: impl Fn(u32) -> u32) -> UsedBudget {
        let requested = (self.0 & COMMANDS_MASK) >> COMMANDS_SHIFT;
        let counters = self.0 & !COMMANDS_MASK;
        UsedBudget(counters | (permute(requested) << COMMANDS_SHIFT))
    }
}
