//! Rewrites a log as a program with other conventions would print it.

use consensus_simulation::simulation::Random;
use serde_json::Value;

const TERMS: [&str; 3] = ["Term", "LastLogTerm", "PrevLogTerm"];
const INDICES: [&str; 3] = ["LastLogIndex", "PrevLogIndex", "LastIncludedIndex"];
const NAMES: [(&str, &str); 4] =
    [("LastLogTerm", "CandidateLastTerm"), ("PrevLogIndex", "PreLogIdx"), ("Entries", "Logs"), ("Success", "Accepted")];

/// Applies each of these changes at random: terms start at 0, indices start at 0, fields have other names, and callers
/// add a field to replies. Commit lines still count from 1.
pub(super) fn translate(lines: &mut [String], random: &mut Random) {
    let mut zero_based_fields = Vec::new();
    let mut chance = || random.below(5) == 0;
    let (terms_from_0, entries_from_0, has_custom_names, fills_replies) = (chance(), chance(), chance(), chance());
    zero_based_fields.extend(TERMS.into_iter().filter(|_| terms_from_0));
    zero_based_fields.extend(INDICES.into_iter().filter(|_| entries_from_0));
    zero_based_fields.extend((entries_from_0 && random.below(2) == 0).then_some("LeaderCommit"));
    let needs_values = !zero_based_fields.is_empty() || fills_replies;
    for line in lines.iter_mut().filter(|line| line.contains("fields")) {
        if needs_values {
            let mut event: Value = serde_json::from_str(line).unwrap();
            decrement(&mut event["fields"], &zero_based_fields);
            if fills_replies && event["kind"] == "receive" && event["type"] == "AppendEntriesReply" {
                event["fields"]["Hint"] = 1.into();
            }
            *line = event.to_string();
        }
        for (usual, custom) in NAMES.into_iter().filter(|_| has_custom_names) {
            *line = line.replace(&format!("\"{usual}\""), &format!("\"{custom}\""));
        }
    }
}

/// Subtracts 1 from the fields with these names, also in entries.
fn decrement(fields: &mut Value, names: &[&str]) {
    for (name, value) in fields.as_object_mut().unwrap() {
        if let Some(entries) = value.as_array_mut() {
            entries.iter_mut().for_each(|entry| decrement(entry, names));
        } else if names.contains(&&**name) {
            *value = (value.as_i64().unwrap() - 1).into();
        }
    }
}
