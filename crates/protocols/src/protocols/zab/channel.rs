//! The channel between a follower and its leader.
//!
//! Zab assumes that an open channel neither loses nor reorders messages, and that all its messages belong to one
//! iteration (§II). Its authors use a new TCP connection for each iteration. Here, a channel numbers its messages, and
//! has a name of two parts, one from each end. An old message is ignored. A gap in the numbers breaks the channel, and
//! all its later messages are ignored.

/// The channel and the number of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link {
    /// The follower's half of the name: new for each of its attempts to join a leader.
    pub follower: u64,
    /// The leader's half: new for each of its attempts to lead; 0 while the follower does not know it.
    pub leader: u64,
    /// The number of the message in its direction, from 0.
    pub number: u32,
}

/// One end of a channel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Channel {
    /// The number of the next message to receive.
    next_in: u32,
    /// The number of the next message to send.
    next_out: u32,
}

/// The position of a received message in its channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// It is the next message.
    Next,
    /// It is an old message.
    Old,
    /// An earlier message is missing.
    Gap,
}

impl Channel {
    /// Receives the message with this number.
    pub fn take(&mut self, number: u32) -> Fit {
        match number {
            number if number < self.next_in => Fit::Old,
            number if number > self.next_in => Fit::Gap,
            _ => {
                self.next_in += 1;
                Fit::Next
            }
        }
    }

    /// Returns the number of the next message to send.
    pub fn give(&mut self) -> u32 {
        self.next_out += 1;
        self.next_out - 1
    }
}
