//! The words about what can still be decided.

pub const WAITING: &str = "…";
pub const NO_EFFECT: &str = "○ Delivering it changes nothing";

/// The mark of a kind of valence.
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

/// The next step of an adversary.
pub fn next(step: &str) -> String {
    format!("Next: {step}.")
}

/// The steps that an adversary avoids.
pub fn avoided(steps: &[String]) -> String {
    let shown = steps.len().min(2);
    let more = if steps.len() > shown { format!("; and {} more", steps.len() - shown) } else { String::new() };
    format!("Avoided: {}{more}.", steps[..shown].join("; "))
}

/// The effect of the delivery of a message.
pub fn delivery(kind: &str, makes: &str) -> String {
    match kind {
        "not settled" | "undecided" => format!("{} Delivering it: {makes}", mark(kind)),
        _ => format!("{} Delivering it {makes}", mark(kind)),
    }
}

/// The effect of another step.
pub fn step(kind: &str, step: &str, makes: &str) -> String {
    format!("{} {step}: {makes}", mark(kind))
}
