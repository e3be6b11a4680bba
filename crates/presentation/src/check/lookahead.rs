//! Labels that show how each possible next step affects the *valence* of a consensus run: which values can still be
//! decided. As in the FLP proof, a state is bivalent if two values are still possible, and univalent if only one is.

pub const WAITING: &str = "…";
pub const NO_EFFECT: &str = "○ Delivering it changes nothing";

/// Returns the symbol for a kind of valence, as named by the model checker.
pub fn mark(kind: &str) -> &'static str {
    match kind {
        "bivalent" => "◐",
        "univalent" | "decides" => "●",
        "undecided" => "○",
        "not settled" => "?",
        "chance" => "◌",
        _ => "",
    }
}

/// Announces the next step of the adversary, a scheduler that tries to prevent a decision.
pub fn next(step: &str) -> String {
    format!("Next: {step}.")
}

/// Lists the first two steps that the adversary avoids, and counts the rest.
pub fn avoided(steps: &[String]) -> String {
    let shown = steps.len().min(2);
    let more = if steps.len() > shown { format!("; and {} more", steps.len() - shown) } else { String::new() };
    format!("Avoided: {}{more}.", steps[..shown].join("; "))
}

/// Describes the `effect` of delivering a message. `kind` is the resulting valence.
pub fn delivery(kind: &str, effect: &str) -> String {
    match kind {
        "not settled" | "undecided" => format!("{} Delivering it: {effect}", mark(kind)),
        _ => format!("{} Delivering it {effect}", mark(kind)),
    }
}

/// Describes the `effect` of a step other than a delivery. `kind` is the resulting valence.
pub fn step(kind: &str, step: &str, effect: &str) -> String {
    format!("{} {step}: {effect}", mark(kind))
}
