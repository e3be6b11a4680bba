//! The user-facing text of the settings dialog, and the translation of validation errors into the dialog's terms.

pub const TITLE: &str = "Settings of the run";
pub const NOTE: &str = "They apply to a new run.";
pub const NETWORK: &str = "Network";
pub const DELTA: &str = "Longest delay Δ (ms)";
pub const MIN: &str = "Shortest delay (ms)";
pub const GST: &str = "Stabilisation time GST (ms)";
pub const GST_NOTE: &str = "From then on no message is lost, and each arrives within Δ.";
pub const LATE: &str = "Late messages";
pub const LATE_CHOICES: [&str; 2] = ["only at random", "as set here"];
pub const UNSTABLE_FROM: &str = "Unstable from (ms)";
pub const UNSTABLE_FOR: &str = "Unstable for (ms)";
pub const UNSTABLE_NOTE: &str =
    "The end of this period is GST. From then on no message is lost, and each arrives within Δ.";
pub const LATE_SHARE: &str = "Share of late messages (%)";
pub const LATE_MIN: &str = "Shortest delay of a late message (ms)";
pub const LATE_MAX: &str = "Longest delay of a late message (ms)";
pub const DRIFT: &str = "Actual clock drift ρ (ppm)";
pub const LOSS: &str = "Messages lost (%)";
pub const LOSS_GST: &str = "Messages lost before GST (%)";
pub const DUPLICATION: &str = "Messages duplicated (%)";
pub const SCHEDULER: &str = "Scheduler";
pub const RANDOM: &str = "random";
pub const MANUAL: &str = "manual";
pub const ADVERSARY: &str = "adversary";
pub const LINKS: &str = "Links";
pub const ANY_ORDER: &str = "messages in any order";
pub const IN_ORDER: &str = "messages in order, as with TCP";
pub const PROTOCOL: &str = "Protocol";
pub const VARIANT: &str = "Variant";
pub const CORRECT: &str = "correct: all rules are kept";
pub const RULES: &str = "Rules";
pub const NO_PRESET: &str = "as set below";
pub const WORKLOAD: &str = "Workload";
pub const CLIENTS: &str = "Clients (0 for none)";
pub const MACHINE: &str = "State machine";
pub const MACHINES: [&str; 3] = ["log", "register", "key–value"];
pub const THINK: &str = "Pause between operations (ms)";
pub const APPLY: &str = "Start the run";

/// Maps the field paths of a scenario file to their labels in the dialog.
const FIELD_LABELS: [(&str, &str); 7] = [
    ("network.delta_ms", DELTA),
    ("delta_ms", DELTA),
    ("network.min_ms", MIN),
    ("network.gst_ms", GST),
    ("network.drift_ppm", DRIFT),
    ("clients.count", CLIENTS),
    ("clients.think_ms", THINK),
];

/// Returns the label of a protocol's setting: "Election timeout (ms)" for "election_timeout_ms".
pub fn label(name: &str) -> String {
    let humanise = |name: &str| match name {
        "f" => name.to_owned(),
        _ => crate::english::upper(&name.replace('_', " ")),
    };
    match name.rsplit_once('_') {
        Some((name, unit @ ("ms" | "ppm"))) => format!("{} ({unit})", humanise(name)),
        _ => humanise(name),
    }
}

/// Rewrites a scenario's validation error for the dialog, by replacing each field path with the field's label.
pub fn rejection(error: &str) -> String {
    let delimiters = [' ', ':', ')'];
    let replace_path = |token: &str| {
        let word = token.trim_end_matches(delimiters);
        match field_label(word) {
            Some(label) => token.replace(word, &label),
            None => token.to_owned(),
        }
    };
    error.split_inclusive(delimiters).map(replace_path).collect()
}

/// Returns the label for a field path such as "network.min_ms", or `None` if the dialog has no such field.
fn field_label(path: &str) -> Option<String> {
    if let Some((_, label)) = FIELD_LABELS.iter().find(|(field, _)| *field == path) {
        return Some((*label).to_owned());
    }
    if let Some(setting) = path.strip_prefix("settings.") {
        return Some(label(setting));
    }
    let is_in_script = path.starts_with("script[");
    if is_in_script && path.ends_with(".min_ms") {
        Some(LATE_MIN.to_owned())
    } else if is_in_script && path.ends_with(".max_ms") {
        Some(LATE_MAX.to_owned())
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_names_the_fields_of_the_dialog() {
        let refused = rejection("network.min_ms: expected a number of milliseconds (no more than delta_ms), found 12");
        assert_eq!(refused, format!("{MIN}: expected a number of milliseconds (no more than {DELTA}), found 12"));
        assert_eq!(rejection("settings.max_batch: found 0.5 of f"), "Max batch: found 0.5 of f");
        assert_eq!((&*label("clock_drift_ppm"), &*label("f")), ("Clock drift (ppm)", "f"));
    }
}
