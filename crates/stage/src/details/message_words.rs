//! The words around a message. What it says comes from its protocol's view.

pub const YES: &str = "yes";
pub const NO: &str = "no";
/// The value of a field that carries no command, or names no position.
pub const NONE: &str = "none";

/// Says when a message arrives, and that the visitor can change that.
pub fn arrives(held: bool, manual: bool, in_ms: u64) -> String {
    match (held, manual) {
        (_, true) => "It waits until you deliver it. You are the network.".to_owned(),
        (true, _) => "It is held until you release it.".to_owned(),
        _ => format!("It arrives in {in_ms} ms, unless you intervene. You are the network."),
    }
}

/// Names the kind of a message.
pub fn paper(kind: &str) -> String {
    format!("The protocol calls this message {kind}. The names of its fields are on the right.")
}
