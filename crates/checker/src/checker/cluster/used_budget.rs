//! What a run has used of the bounds: crashes, lost disks, retries, and the commands that clients have asked for.

/// Counters in one word, since every state has them: crashes in the lowest byte, then one bit per command, then four
/// bits each for retries and lost disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct UsedBudget(pub u32);

const COMMANDS: u32 = 8;
const RETRIES: u32 = 24;
const LOST_DISKS: u32 = 28;

impl UsedBudget {
    /// Returns the number of crashes.
    pub fn crashes(self) -> u8 {
        self.0 as u8
    }

    /// Returns how often clients have retried.
    pub fn retries(self) -> u8 {
        (self.0 >> RETRIES & 15) as u8
    }

    /// Returns the number of lost disks.
    pub fn lost_disks(self) -> u8 {
        (self.0 >> LOST_DISKS) as u8
    }

    /// Returns whether a client has asked for the command with this number.
    pub fn has_asked(self, command: u8) -> bool {
        self.0 >> (COMMANDS + u32::from(command)) & 1 == 1
    }

    /// Counts a crash.
    pub fn crash(&mut self) {
        self.0 += 1;
    }

    /// Counts a lost disk.
    pub fn lose_disk(&mut self) {
        self.0 += 1 << LOST_DISKS;
    }

    /// Records that a client asks for a command. If it has asked before, this is a retry.
    pub fn ask(&mut self, command: u8) {
        if self.has_asked(command) {
            self.0 += 1 << RETRIES;
        } else {
            self.0 |= 1 << (COMMANDS + u32::from(command));
        }
    }

    /// Returns the same budget after a permutation of the commands, which are a set of bits.
    #[inline]
    pub fn permuted(self, commands: impl Fn(u32) -> u32) -> UsedBudget {
        const ASKED: u32 = (1 << RETRIES) - (1 << COMMANDS);
        UsedBudget(self.0 & !ASKED | commands((self.0 & ASKED) >> COMMANDS) << COMMANDS)
    }
}
