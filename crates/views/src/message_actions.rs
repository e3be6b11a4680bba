//! Labels for the actions on a message in flight.

pub const DELIVER: &str = "Deliver it now";
pub const HOLD: &str = "Hold it";
pub const RELEASE: &str = "Release it";
pub const DELAY: &str = "Delay it by 100 ms";
pub const DUPLICATE: &str = "Send it twice";
pub const DROP: &str = "Drop it";
pub(crate) const TAKE_OVER: &str = "Deliver all messages by hand";
