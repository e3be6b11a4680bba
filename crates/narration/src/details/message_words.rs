//! Protocol-independent text for the panel that shows one message in flight.

pub(crate) const YES: &str = "yes";
pub(crate) const NO: &str = "no";
/// Shown for a field that holds no command or no log index.
pub const NONE: &str = "none";

/// Says when a message will arrive. `held` means that the user holds it back, and `manual` that the user delivers all
/// messages by hand.
pub fn arrives(held: bool, manual: bool, in_ms: u64) -> String {
    match (held, manual) {
        (_, true) => "It waits until you deliver it. You are the network.".to_owned(),
        (true, _) => "It is held until you release it.".to_owned(),
        _ => format!("It arrives in {in_ms} ms, unless you intervene. You are the network."),
    }
}

/// Returns the caption that gives the name of the message type in the protocol's paper.
pub fn paper(kind: &str) -> String {
    format!("The protocol calls this message {kind}. The names of its fields are on the right.")
}
