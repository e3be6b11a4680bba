//! The channel between a follower and its leader.
//!
//! Zab assumes that an open channel neither loses nor reorders messages, and that all its messages belong to one
//! iteration of the protocol (§II). Its authors use a new TCP connection for each iteration. Here, a channel is
//! identified by two session ids, one from each end, and its messages have sequence numbers. A duplicate is ignored. A
//! gap in the sequence breaks the channel, and all its later messages are ignored.

/// The header of a message: the session ids that identify its channel, and its sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link {
    /// The follower's session id, which is new for each of its attempts to join a leader.
    pub(crate) follower: u64,
    /// The leader's session id, which is new for each of its attempts to lead; 0 while the follower does not know it.
    pub(crate) leader: u64,
    /// The sequence number. Each direction counts from 0.
    pub(crate) number: u32,
}

/// One end of a channel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Channel {
    /// The number of the next message to receive.
    next_in: u32,
    /// The number of the next message to send.
    next_out: u32,
}

/// How the sequence number of a received message compares with the expected one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fit {
    /// The message is the expected one.
    Next,
    /// The message has been received before.
    Old,
    /// An earlier message is missing.
    Gap,
}

impl Channel {
    /// Checks the sequence number of a received message, and advances the channel if it is the expected one.
    pub(crate) fn take(&mut self, number: u32) -> Fit {
        match number {
            number if number < self.next_in => Fit::Old,
            number if number > self.next_in => Fit::Gap,
            _ => {
                self.next_in += 1;
                Fit::Next
            }
        }
    }

    /// Allocates the sequence number for the next outgoing message.
    pub(crate) fn give(&mut self) -> u32 {
        self.next_out += 1;
        self.next_out - 1
    }
}
