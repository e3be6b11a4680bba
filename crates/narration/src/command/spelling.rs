//! Recognises the usual other spellings of a read and of a write, so that they are not committed as plain text.

use consensus_simulation::scenario::StateMachine;
use consensus_views::assignment::{Assignment, is_variable};

const READ_VERBS: [&str; 2] = ["get", "read"];
const WRITE_VERBS: [&str; 4] = ["set", "put", "write", "let"];
const ASSIGNMENT_SIGNS: [&str; 3] = [":=", "<-", "←"];

/// Rewrites `read x` as `get x`, and `x := 4` or `set x 4` as `x = 4`. Any other text stays as it is. Returns
/// `None` for a read or a write that lacks its variable.
pub(super) fn standardize(text: &str, machine: StateMachine) -> Option<String> {
    let spaced = text.replace(['(', ')', ',', ';'], " ");
    let assigned = ASSIGNMENT_SIGNS.iter().fold(spaced, |text, sign| text.replace(sign, "=")).replace('=', " = ");
    let words = Vec::from_iter(assigned.split_whitespace());
    let is_among = |verbs: &[&str], word: &str| verbs.iter().any(|verb| verb.eq_ignore_ascii_case(word));
    let is_number = |word: &str| word.parse::<i64>().is_ok();
    let has_variables = machine != StateMachine::Register;
    Some(match words[..] {
        _ if Assignment::parse(text).is_some() => text.to_owned(),
        [verb, name] if is_among(&READ_VERBS, verb) && is_variable(name) => format!("get {name}"),
        [verb] if is_among(&READ_VERBS, verb) && has_variables => return None,
        [verb] if is_among(&READ_VERBS, verb) => "read".to_owned(),
        [verb, value] if is_among(&WRITE_VERBS, verb) && is_number(value) && has_variables => {
            return None;
        }
        [verb, value] if is_among(&WRITE_VERBS, verb) && is_number(value) => format!("write {value}"),
        [verb, name, value] | [verb, name, "=" | "to", value]
            if is_among(&WRITE_VERBS, verb) && is_variable(name) && is_number(value) =>
        {
            format!("{name} = {value}")
        }
        [name, "=", ..] if is_variable(name) => words.join(" "),
        _ => text.to_owned(),
    })
}
