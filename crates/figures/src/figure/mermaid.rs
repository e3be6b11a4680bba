//! A range as a sequence diagram in Mermaid's syntax.

use super::excerpt::Excerpt;
use super::words;
use crate::spacetime::content::MarkKind;
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::{MessageRecord, MessageStatus, World};
use consensus_stage::labels;
use consensus_stage::state::origin::missing_rule;
use consensus_stage::text::printable;
use indexmap::IndexMap;

/// The longest text that Mermaid draws unless its `maxTextSize` is raised.
const MOST_BYTES: usize = 50_000;

/// Returns the diagram. An error is one sentence.
pub fn write(world: &World, excerpt: &Excerpt, title: &str, bare: bool) -> Result<String, String> {
    let (scenario, content) = (world.scenario(), &excerpt.content);
    let mut diagram = "sequenceDiagram\n".to_owned();
    let mut add = |statement: &str, text: &str| diagram += &format!("    {statement} {}\n", escaped(text));
    if !title.is_empty() {
        add("title", title);
    }
    for node in NodeId::all(scenario.nodes.into()) {
        add("participant", &node.to_string());
    }
    let over_all = format!("Note over n0,{}:", NodeId(scenario.nodes - 1));
    if !bare {
        add(&over_all, &format!("{}, {}.", words::run(scenario), words::range(excerpt.times, &content.events)));
        if let Some(rule) = missing_rule(scenario) {
            add(&format!("{over_all}wrap:"), &format!("{}{rule}", labels::LEFT_OUT));
        }
    }
    add(&over_all, words::ARROW_ORDER);
    for note in &excerpt.notes {
        add(&format!("{over_all}wrap:"), note);
    }
    // Mermaid's arrows are level. In the order of their ends, each node receives its messages in the true order.
    let mut by_end: IndexMap<u32, Vec<usize>> = IndexMap::new();
    for (index, message) in content.messages.iter().enumerate() {
        by_end.entry(message.record.ended).or_default().push(index);
    }
    let mut marks = content.marks.iter().peekable();
    for event in content.events.clone().chain([MessageRecord::IN_FLIGHT]) {
        let ending = || by_end.get(&event).into_iter().flatten().map(|index| &content.messages[*index]);
        // What a node does in an event comes after what it receives, and before what it sends.
        for arrived in [true, false] {
            for message in ending().filter(|message| (message.record.status == MessageStatus::Arrived) == arrived) {
                let (arrow, fate) = match message.record.status {
                    MessageStatus::Arrived => (if message.kind.reply { "-->>" } else { "->>" }, String::new()),
                    MessageStatus::InFlight if message.is_blocked() => ("-)", format!(", {}", words::BLOCKED)),
                    MessageStatus::InFlight => ("-)", format!(", {}", words::IN_FLIGHT)),
                    MessageStatus::Lost | MessageStatus::LostAtOnce => ("-x", format!(", {}", words::LOST)),
                };
                let MessageRecord { from, to, .. } = message.record;
                add(&format!("{from}{arrow}{to}:"), &format!("{}{}{fate}", message.kind.name, message.details()));
            }
            while let Some(mark) = marks.next_if(|mark| mark.event <= event) {
                match mark.kind {
                    MarkKind::Network | MarkKind::Violation => add(&over_all, mark.text.as_str()),
                    MarkKind::Folded => add(&over_all, words::FOLDED),
                    _ => add(&format!("Note over {}:", mark.node), &mark.sentence()),
                }
            }
        }
        for remark in excerpt.remarks.iter().filter(|remark| remark.event == event) {
            add(&format!("{over_all}wrap:"), &remark.sentence);
        }
    }
    if excerpt.crowded || diagram.len() > MOST_BYTES {
        return Err(words::TOO_LONG_FOR_MERMAID.to_owned());
    }
    Ok(diagram)
}

/// Returns `text` with an entity code for each character that could mean something to Mermaid, Markdown, KaTeX or HTML.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    let mut letters = text.chars().map(printable).peekable();
    while let Some(letter) = letters.next() {
        let plain = match letter {
            ':' => letters.peek() == Some(&' ') && !escaped.to_ascii_lowercase().ends_with("wrap"),
            // Mermaid keeps entity codes between these while it parses.
            'ﬂ' | '¶' => false,
            _ => !letter.is_ascii_punctuation() || ".,()-+=/?!'".contains(letter),
        };
        if plain {
            escaped.push(letter);
        } else {
            escaped += &format!("#{};", u32::from(letter));
        }
    }
    escaped
}
