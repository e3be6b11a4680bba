//! Writes the "Vector clocks" section of the answer to a broadcast diagram.

use super::execution::{Execution, Message, format_clock};
use super::verdict::abridged_list;
use crate::answer::{Detail, Finding};

/// Lists each message with its vector clock and the messages that are concurrent with it.
pub(crate) fn detail(execution: &Execution<'_>) -> Detail {
    let title = "Vector clocks".to_owned();
    let unsent = execution.unsent_messages();
    if !unsent.is_empty() {
        let sends = abridged_list(unsent.iter().map(|message| format!("“send {}”", execution.message_name(*message))));
        let text = format!("Vector clocks and hold-back need the sender of every message. Add {sends}.");
        return Detail { title, findings: vec![Finding::new(text)] };
    }
    let processes = Vec::from_iter((0..execution.row_count()).map(|row| execution.process_name(row))).join(", ");
    let convention = Finding::new(format!(
        "A clock has the entries [{processes}], and counts only broadcasts. A sender adds 1 to its own entry, and \
         stamps the message with the result. A delivery takes the maximum of each entry. Some books stamp before \
         they add, so the sender's entry is 1 less there."
    ));
    let messages = &execution.messages;
    let clocks = messages.iter().map(|message| {
        let is_concurrent =
            |other: &&Message<'_>| other.name != message.name && !other.precedes(message) && !message.precedes(other);
        let others = abridged_list(messages.iter().filter(is_concurrent).map(|other| other.name.to_owned()));
        let concurrent = if others.is_empty() { String::new() } else { format!(" It is concurrent with {others}.") };
        let text = format!("{} has the clock {}.{concurrent}", message.name, format_clock(&message.past));
        Finding { cells: Vec::from_iter(message.send), ..Finding::new(text) }
    });
    Detail { title, findings: clocks.chain([convention]).collect() }
}
