//! Writes an excerpt of a run (its selected messages and annotated events) as a Mermaid sequence diagram.

use super::excerpt::Excerpt;
use super::{FigureError, words};
use crate::spacetime::content::{MarkKind, Message};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::{MessageRecord, MessageStatus, World};
use consensus_views::labels;
use consensus_views::state::origin::missing_rule;
use consensus_views::text::printable;
use indexmap::IndexMap;

/// The longest text that Mermaid draws unless its `maxTextSize` is raised.
const MAX_BYTES: usize = 50_000;

/// Returns the diagram's source text, or an error if it is too long. A `bare` diagram, for an exam, does not name the
/// run.
pub(super) fn write(world: &World, excerpt: &Excerpt, title: &str, bare: bool) -> Result<String, FigureError> {
    let scenario = world.scenario();
    let content = &excerpt.content;
    let mut diagram = "sequenceDiagram\n".to_owned();
    let mut add_line = |statement: &str, text: &str| diagram += &format!("    {statement} {}\n", escaped(text));
    if !title.is_empty() {
        add_line("title", title);
    }
    for node in NodeId::all(scenario.nodes.into()) {
        add_line("participant", &node.to_string());
    }
    let note_over_all = format!("Note over n0,{}:", NodeId(scenario.nodes - 1));
    if !bare {
        add_line(
            &note_over_all,
            &format!("{}, {}.", words::run(scenario), words::range(excerpt.times, &content.events)),
        );
        // A deliberately broken variant of a protocol names the rule that it skips.
        if let Some(rule) = missing_rule(scenario) {
            add_line(&format!("{note_over_all}wrap:"), &format!("{}{rule}", labels::LEFT_OUT));
        }
    }
    add_line(&note_over_all, words::ARROW_ORDER);
    for note in &excerpt.notes {
        add_line(&format!("{note_over_all}wrap:"), note);
    }

    // Mermaid's arrows are horizontal. Ordering them by the event in which they end preserves each node's order of
    // receipt.
    let mut by_end: IndexMap<u32, Vec<&Message>> = IndexMap::new();
    for message in &content.messages {
        by_end.entry(message.record.ended).or_default().push(message);
    }
    let mut marks = content.marks.iter().peekable();
    // Messages that are still in flight come last.
    for event in content.events.clone().chain([MessageRecord::IN_FLIGHT]) {
        let ending = by_end.get(&event).into_iter().flatten().copied();
        let (arrived, undelivered): (Vec<&Message>, Vec<&Message>) =
            ending.partition(|message| message.record.status == MessageStatus::Arrived);
        // Within an event, write the arriving messages, then the notes on what the node does, then the other messages.
        for (statement, label) in arrived.into_iter().map(statement_and_label) {
            add_line(&statement, &label);
        }
        while let Some(mark) = marks.next_if(|mark| mark.event <= event) {
            match mark.kind {
                MarkKind::Network | MarkKind::Violation => add_line(&note_over_all, mark.text.as_str()),
                MarkKind::Folded => add_line(&note_over_all, words::FOLDED),
                _ => add_line(&format!("Note over {}:", mark.node), &mark.sentence()),
            }
        }
        for (statement, label) in undelivered.into_iter().map(statement_and_label) {
            add_line(&statement, &label);
        }
        for remark in excerpt.remarks.iter().filter(|remark| remark.event == event) {
            add_line(&format!("{note_over_all}wrap:"), &remark.sentence);
        }
    }
    // A crowded excerpt had so many messages that all were removed, which leaves no sequence to show.
    if excerpt.is_crowded || diagram.len() > MAX_BYTES {
        return Err(FigureError::TooLongForMermaid);
    }
    Ok(diagram)
}

/// Returns the two parts of a message's line, such as `n0->>n1:` and `Prepare`.
fn statement_and_label(message: &Message) -> (String, String) {
    let (arrow, suffix) = arrow_and_suffix(message);
    let MessageRecord { from, to, .. } = message.record;
    (format!("{from}{arrow}{to}:"), format!("{}{}{suffix}", message.kind.name, message.details()))
}

/// Returns Mermaid's arrow for a message, and a suffix for its label if it has not arrived.
fn arrow_and_suffix(message: &Message) -> (&'static str, String) {
    match message.record.status {
        MessageStatus::Arrived if message.kind.reply => ("-->>", String::new()),
        MessageStatus::Arrived => ("->>", String::new()),
        MessageStatus::InFlight if message.is_blocked() => ("-)", format!(", {}", words::BLOCKED)),
        MessageStatus::InFlight => ("-)", format!(", {}", words::IN_FLIGHT)),
        MessageStatus::Lost | MessageStatus::LostAtOnce => ("-x", format!(", {}", words::LOST)),
    }
}

/// Returns `text` with an entity code for each character that could mean something to Mermaid, Markdown, KaTeX or HTML.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    let mut characters = text.chars().map(printable).peekable();
    while let Some(character) = characters.next() {
        let is_safe = match character {
            // A colon is safe as punctuation before a space, except in Mermaid's `wrap:` directive.
            ':' => characters.peek() == Some(&' ') && !escaped.to_ascii_lowercase().ends_with("wrap"),
            // Mermaid's parser uses these characters internally to delimit entity codes.
            'ﬂ' | '¶' => false,
            _ => !character.is_ascii_punctuation() || ".,()-+=/?!'".contains(character),
        };
        if is_safe {
            escaped.push(character);
        } else {
            escaped += &format!("#{};", u32::from(character));
        }
    }
    escaped
}
