//! Recognises pre-votes and membership changes, which the rules about votes and majorities must skip.
//!
//! The names of nodes and the contents of commands are users' data, which may contain any word. A keyword therefore
//! counts only in what a programmer has named, or as the name of a command.

use super::json::{Json, Member, matches_name, normalize};
use crate::json::JsonExt;

/// The endings of the names of fields that say what kind of message or entry this is.
const TAG_ENDINGS: [&str; 15] = [
    "type",
    "kind",
    "op",
    "operation",
    "action",
    "phase",
    "mode",
    "stage",
    "step",
    "state",
    "role",
    "round",
    "context",
    "purpose",
    "campaign",
];

/// The names of commands that change the members.
const MEMBERSHIP_COMMANDS: [&str; 11] = [
    "confchange",
    "configchange",
    "membershipchange",
    "changemembership",
    "addserver",
    "removeserver",
    "addnode",
    "removenode",
    "addvoter",
    "removevoter",
    "addlearner",
];

/// Returns the text of a field that is a tag, such as `phase` or `EntryType`.
fn tag<'a>((name, value): &'a Member<'_>) -> Option<&'a str> {
    let text = value.as_str()?;
    let name = normalize(name);
    TAG_ENDINGS.iter().any(|ending| name.ends_with(ending)).then_some(text)
}

/// Returns whether a field, such as `IsPreElection: true` or `phase: "pre-vote"`, marks its message as a pre-vote.
pub(super) fn marks_pre_vote(field: &Member<'_>) -> bool {
    let (name, value) = field;
    let marker = normalize(if *value == Json::Bool(true) { name } else { tag(field).unwrap_or_default() });
    ["pre", "dry", "trial", "probe"].iter().any(|start| marker.trim_start_matches("is").starts_with(start))
}

/// Returns whether a name that a programmer has chosen, such as that of a field or an event, is about membership.
pub(super) fn mentions_membership(name: &str) -> bool {
    let name = normalize(name);
    ["config", "member", "voter"].iter().chain(&MEMBERSHIP_COMMANDS).any(|keyword| name.contains(keyword))
}

/// Returns whether a log entry changes the members, judging by its own fields or by its command.
pub(super) fn entry_changes_members(entry: &Json<'_>) -> bool {
    // A field such as `config` counts only if it is set, because some programs print it in every entry.
    let is_marker = |field: &Member<'_>| {
        let (name, value) = field;
        let is_metadata = !value.is_empty() && !matches_name(name, "term") && !matches_name(name, "command");
        is_metadata
            && (mentions_membership(name)
                || (is_entry_type(name) && value.as_str().is_some_and(mentions_membership))
                || command_changes_members(value))
    };
    match entry.object() {
        Some(fields) => fields.iter().any(is_marker) || entry.member("command").is_some_and(command_changes_members),
        None => command_changes_members(entry),
    }
}

fn is_entry_type(name: &str) -> bool {
    let name = normalize(name);
    name.ends_with("type") || name.ends_with("kind")
}

/// Returns whether a command changes the members, as `"AddServer 4"`, `{"op": "add_node"}` and `{"voters": [1, 2]}` do.
pub(super) fn command_changes_members(command: &Json<'_>) -> bool {
    match command {
        Json::Str(text) => is_membership_command(text),
        Json::Object(fields) => fields.as_vec().iter().any(|field| field_changes_members(field, fields.len() == 1)),
        _ => false,
    }
}

/// Judges one field of a command. Among several fields, only a tag names the operation, and other texts are its data.
fn field_changes_members(field: &Member<'_>, is_only_field: bool) -> bool {
    let (name, value) = field;
    let lists_members = value.as_array().is_some() && mentions_membership(name) && is_node_id(value);
    let may_be_command = is_only_field
        || value.as_str().is_some_and(is_own_membership_command)
        || tag(field).is_some()
        || value.object().is_some();
    !value.is_empty()
        && (lists_members || is_membership_command(name) || (may_be_command && command_changes_members(value)))
}

/// Returns whether a value can identify nodes, as `3`, `"n3"` and lists of those do.
fn is_node_id(value: &Json<'_>) -> bool {
    match (value.as_array(), value.as_str()) {
        (Some(items), _) => items.iter().all(is_node_id),
        (_, Some(text)) => is_node_name(text),
        _ => true,
    }
}

fn is_node_name(text: &str) -> bool {
    text.len() == 1 || text.contains(|character: char| character.is_ascii_digit())
}

/// Returns whether a text is one of the playground's own commands, "add n3" and "remove n3".
fn is_own_membership_command(text: &str) -> bool {
    let node = text.strip_prefix("add n").or_else(|| text.strip_prefix("remove n"));
    node.is_some_and(|number| number.parse::<u8>().is_ok())
}

/// Returns whether a text is the name of a membership command, followed at most by its arguments.
fn is_membership_command(text: &str) -> bool {
    if is_own_membership_command(text) {
        return true;
    }
    let head = text.split(['(', '{', ':', '=']).next().unwrap_or_default();
    let words: Vec<&str> = head.split_whitespace().collect();
    let name_length = words.iter().skip(1).take_while(|word| !is_node_name(word)).count() + 1;
    let name: String = words.iter().take(name_length).map(|word| normalize(word)).collect();
    // etcd's commands have names such as `ConfChangeAddNode`.
    name.starts_with("confchange") || MEMBERSHIP_COMMANDS.contains(&name.as_str())
}
