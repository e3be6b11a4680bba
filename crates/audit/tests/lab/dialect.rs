//! Rewrites a log as a program with other conventions would print it.

use consensus_simulation::simulation::Random;
use serde_json::Value;

const TERMS: [&str; 3] = ["Term", "LastLogTerm", "PrevLogTerm"];
const INDICES: [&str; 3] = ["LastLogIndex", "PrevLogIndex", "LastIncludedIndex"];
const NAMES: [(&str, &str); 4] =
    [("LastLogTerm", "CandidateLastTerm"), ("PrevLogIndex", "PreLogIdx"), ("Entries", "Logs"), ("Success", "Accepted")];

/// Counts terms or entries from 0, uses other names, or lets callers add a field to replies, each by chance. Commit lines
/// still count from 1.
pub fn translate(lines: &mut [String], random: &mut Random) {
    let mut lowered = Vec::new();
    let mut chance = || random.below(5) == 0;
    let (terms_from_0, entries_from_0, has_own_names, fills_replies) = (chance(), chance(), chance(), chance());
    lowered.extend(TERMS.into_iter().filter(|_| terms_from_0));
    lowered.extend(INDICES.into_iter().filter(|_| entries_from_0));
    lowered.extend((entries_from_0 && random.below(2) == 0).then_some("LeaderCommit"));
    let needs_values = !lowered.is_empty() || fills_replies;
    for line in lines.iter_mut().filter(|line| line.contains("fields")) {
        if needs_values {
            let mut event: Value = serde_json::from_str(line).unwrap();
            lower(&mut event["fields"], &lowered);
            if fills_replies && event["kind"] == "receive" && event["type"] == "AppendEntriesReply" {
                event["fields"]["Hint"] = 1.into();
            }
            *line = event.to_string();
        }
        for (usual, own) in NAMES.into_iter().filter(|_| has_own_names) {
            *line = line.replace(&format!("\"{usual}\""), &format!("\"{own}\""));
        }
    }
}

/// Subtracts 1 from the fields with these names, also in entries.
fn lower(fields: &mut Value, names: &[&str]) {
    for (name, value) in fields.as_object_mut().unwrap() {
        if let Some(entries) = value.as_array_mut() {
            entries.iter_mut().for_each(|entry| lower(entry, names));
        } else if names.contains(&&**name) {
            *value = (value.as_i64().unwrap() - 1).into();
        }
    }
}
