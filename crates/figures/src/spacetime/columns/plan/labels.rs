//! Labels the columns of a space–time diagram, each of which holds one round of messages.
//!
//! The fields that all messages of a column share, such as "term 2", go into its heading. The other fields go into a
//! box at each sender.

use super::{Plan, Step, StepKind};
use crate::drawing::Ink;
use crate::spacetime::columns::exchange::{Arrow, NoteKind};
use crate::spacetime::words;
use consensus_simulation::sorting::CompactSort;
use consensus_views::text::Font;
use indexmap::IndexSet;
use std::collections::BTreeSet;

/// The width above which a text wraps into two lines, as a multiple of the font size.
const WRAP_WIDTH_EM: i32 = 8;

impl Plan {
    /// Sets the heading of a column and the text in its senders' boxes.
    pub(super) fn label_column(&mut self, column: usize, allow_two_lines: bool) {
        let arrows = &self.exchange.arrows;
        let mut sends: Vec<(&mut Step, Vec<&Arrow>)> = Vec::new();
        let mut names = IndexSet::new();
        for step in self.steps.iter_mut().filter(|step| step.column == column) {
            match &step.kind {
                StepKind::Send(indices) => {
                    let step_arrows = indices.iter().map(|arrow| &arrows[*arrow]).collect();
                    sends.push((step, step_arrows));
                }
                // These notes concern all nodes, so their text moves into the heading.
                StepKind::Note(NoteKind::Network | NoteKind::Folded) => {
                    names.extend(step.lines.drain(..).map(|(text, _)| text))
                }
                StepKind::Note(NoteKind::Stall) => _ = names.insert(words::STALLED.to_owned()),
                _ => {}
            }
        }

        // The arrows of one send have equal labels, so the first represents them all. Rejections are named last.
        let mut representatives: Vec<&Arrow> = sends.iter().map(|(_, step_arrows)| step_arrows[0]).collect();
        representatives.compact_sort_by_key(|arrow| arrow.ink == Ink::Alarm);
        names.extend(representatives.iter().map(|arrow| arrow.name.to_owned()));
        let heading_fields = heading_fields(&representatives);

        let font = self.font;
        let Font(font_size, _) = font;
        let wrap_width = WRAP_WIDTH_EM * font_size;
        let max_box_width = if allow_two_lines { wrap_width } else { i32::MAX };
        for (step, step_arrows) in sends {
            let first = step_arrows[0];
            let mut fields = first.parts.clone();
            fields.retain(|field| !heading_fields.contains(field));
            if first.name != names[0] {
                fields.insert(0, first.name.to_owned());
            }
            if !fields.is_empty() && !first.is_reply && varies_by_receiver(first, &representatives) {
                fields.push(words::to(step_arrows.iter().map(|arrow| arrow.to)));
            }
            let is_bold = false;
            step.lines = wrap(&fields, font, max_box_width).into_iter().map(|line| (line, is_bold)).collect();
        }

        let name = Vec::from_iter(names).join(" / ");
        let bold_font = Font(font_size, true);
        self.columns[column].details = wrap(&heading_fields, font, bold_font.width(&name).max(wrap_width));
        self.columns[column].name = name;
    }
}

/// Returns the fields for the heading of a column with these arrows.
fn heading_fields(arrows: &[&Arrow]) -> Vec<String> {
    // All clients share one line, which has no room for a box each, so the heading lists all their commands.
    let has_only_client_arrows = arrows.iter().all(|arrow| arrow.id.is_none());
    if has_only_client_arrows {
        let commands: BTreeSet<String> = arrows.iter().flat_map(|arrow| arrow.parts.clone()).collect();
        return commands.into_iter().collect();
    }
    let mut shared = arrows[0].parts.clone();
    shared.retain(|field| arrows.iter().all(|arrow| arrow.parts.contains(field)));
    shared
}

/// Returns whether the sender of `arrow` also sends a message with different fields in the same event.
fn varies_by_receiver(arrow: &Arrow, others: &[&Arrow]) -> bool {
    others.iter().any(|other| other.from == arrow.from && other.sent == arrow.sent && other.parts != arrow.parts)
}

/// Joins `parts` into one line if that fits `width`, or else into two lines that are as short as possible.
fn wrap(parts: &[String], font: Font, width: i32) -> Vec<String> {
    let whole = parts.join(", ");
    let (units, separator) = if parts.len() > 1 {
        (parts.iter().map(String::as_str).collect(), ", ")
    } else {
        (Vec::from_iter(whole.split(' ')), " ")
    };
    let halves = (1..units.len()).map(|cut| vec![units[..cut].join(separator), units[cut..].join(separator)]);
    let best = halves.min_by_key(|lines| lines.iter().map(|line| font.width(line)).max());
    match best {
        Some(lines) if font.width(&whole) > width => lines,
        _ if whole.is_empty() => Vec::new(),
        _ => vec![whole],
    }
}
