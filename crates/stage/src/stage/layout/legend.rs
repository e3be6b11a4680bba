//! Chooses and lays out the entries of the legend. It explains only the symbols that are on the stage (the main
//! picture), and reserves a fixed number of lines so that its height is steady while entries come and go.

use super::cards::Card;
use super::content::Content;
use super::legend_entry::{Entry, Sample};
use super::row::Row;
use super::sizes::Room;
use crate::english::NO_OP;
use crate::geometry::Rect;
use crate::protocols::logs::{Cell, EntryStyle, List};
use crate::stage::entry_key::EntryKey;
use crate::stage::inboxes::Inboxes;
use crate::stage::signs::Glyph;
use crate::stage::words;
use crate::text;
use consensus_engine::protocol::Problem;
use std::collections::BTreeSet;

/// The height of a line, the width of a sample with its gap, and the gap between entries, as multiples of the font
/// size.
const LINE_HEIGHT: f64 = 1.75;
const SAMPLE_WIDTH: f64 = 1.9;
const GAP: f64 = 1.3;
/// The number of lines that are reserved for the legend of a replicated log.
const LOG_LINES: usize = 2;
/// The width from which a single line is enough for that legend, as a multiple of the font size.
const SINGLE_LINE_WIDTH: f64 = 88.0;

/// The positioned entries. Coordinates are relative to the legend's top left corner.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Legend {
    pub height: f64,
    pub entries: Vec<(Rect, Entry)>,
    /// The entries that the current picture needs, without those that are only kept from earlier frames.
    pub needed: Vec<Entry>,
}

impl Entry {
    /// Returns the entries for what is on the stage.
    fn all(content: &Content<'_>, rows: &[Row]) -> Vec<Entry> {
        let Content { cluster, inboxes, .. } = *content;
        let mut entries = Vec::new();
        let mut add_if = |is_shown: bool, sample: Sample, label: &str| {
            if is_shown {
                entries.push(Entry { sample, words: label.to_owned() });
            }
        };

        // The styles of log entries: known to be committed, chosen without this node knowing, only stored, and about to
        // be overwritten. `Again` marks a retried command that is also committed at an earlier index.
        let key = EntryKey::of(cluster);
        let has_style =
            |look: EntryStyle| content.problem == Problem::Replication && content.cells().any(|cell| cell.look == look);
        add_if(has_style(EntryStyle::Confirmed), Sample::Committed, key.meaning(EntryStyle::Confirmed));
        add_if(has_style(EntryStyle::Unheard), Sample::Unheard, key.meaning(EntryStyle::Unheard));
        add_if(has_style(EntryStyle::Waiting), Sample::Uncommitted, key.meaning(EntryStyle::Waiting));
        add_if(has_style(EntryStyle::Replaced), Sample::Replaced, key.meaning(EntryStyle::Replaced));
        add_if(content.cells().any(|cell| cell.text.is_empty()), Sample::NoOp, NO_OP);
        add_if(content.cells().any(|cell| cell.again), Sample::Again, words::AGAIN);

        // The icons on inbox cards. Those of moving messages are explained above the stage instead.
        let mut glyphs = BTreeSet::new();
        for card in rows.iter().flat_map(|row| &row.inbox.cards) {
            let Some(sign) = &card.face.sign else { continue };
            match explain_abbreviation(card, inboxes) {
                Some(explanation) => add_if(true, Sample::Sign(sign.glyph), &explanation),
                None => {
                    glyphs.insert(sign.glyph);
                }
            }
        }
        for glyph in glyphs {
            let meaning = words::sign(glyph, content.problem, cluster.epoch_word, content.work);
            add_if(!meaning.is_empty(), Sample::Sign(glyph), meaning);
        }
        add_if(inboxes.loses, Sample::Lost, words::LOST);

        // Hints, which have no symbol.
        add_if(inboxes.tally.is_some(), Sample::Hint, words::TALLY);
        add_if(content.framed_twins().is_some(), Sample::Hint, words::AUDIENCE);

        let shows_retry =
            has_style(EntryStyle::Waiting) && content.logs.lists.iter().any(|log| has_retried_command(log));
        add_if(shows_retry, Sample::Hint, words::RESENT);
        let has_open_button = inboxes.by_hand && rows.iter().any(|row| row.inbox.has_opener());
        add_if(has_open_button, Sample::Hint, words::OPENER);
        let has_terms = content.shows_terms() && content.cells().any(|cell| cell.epoch > 0);
        if let Some(labels) = content.labels {
            add_if(has_terms, Sample::Hint, &labels.hint());
        }
        entries
    }

    fn width(&self, font: f64) -> f64 {
        let sample = if matches!(self.sample, Sample::Caption | Sample::Hint) { 0.0 } else { SAMPLE_WIDTH * font };
        sample + text::width(&self.words, font, self.sample == Sample::Caption)
    }
}

/// Returns "abbreviation: full name" if a card abbreviates the kind of its message. Only messages without an icon of
/// their own are abbreviated.
fn explain_abbreviation(card: &Card, inboxes: &Inboxes) -> Option<String> {
    if card.face.sign.as_ref()?.glyph != Glyph::Plain {
        return None;
    }
    let kind = inboxes.waiting.iter().find(|message| card.messages == [message.id])?.kind;
    let is_abbreviated = card.face.title == kind.short && kind.short != kind.name;
    is_abbreviated.then(|| format!("{}: {}", kind.short, kind.name))
}

/// Returns whether a log shows the same client command twice, apart from the cells that are marked as duplicates.
fn has_retried_command(log: &List) -> bool {
    let cells = log.cells.iter().flatten().filter(|cell| words::is_of_client(&cell.text) && !cell.again);
    let is_repeat = |cell: &Cell| cells.clone().any(|other| other.text == cell.text && other.position < cell.position);
    cells.clone().any(is_repeat)
}

impl Legend {
    /// Lays out the legend. It is empty while the space–time diagram is shown.
    pub(super) fn of(content: &Content<'_>, rows: &[Row], room: Room) -> Legend {
        if content.shows_spacetime_diagram() {
            return Legend::default();
        }
        let needed = Entry::all(content, rows);
        let mut entries = [&needed, content.earlier_entries].concat();
        entries.sort();
        entries.dedup();
        entries.retain(|entry| entry.width(room.font) <= room.width);
        let is_narrow = room.width < SINGLE_LINE_WIDTH * room.font;
        let reserved_lines = if content.problem == Problem::Replication && is_narrow { LOG_LINES } else { 1 };
        let caption = match content.faces {
            _ if room.is_compact() => None,
            Some(_) => Some(words::CAPTION_WITH_LIARS),
            None => words::caption(content.problem),
        };
        let caption = caption.map(|words| Entry { sample: Sample::Caption, words: words.to_owned() });
        // The caption and the hints must not make the legend taller than the symbols alone do. Hints are sorted last.
        // Keep as many of them as possible, and add the caption if it still fits.
        let symbol_count = entries.iter().take_while(|entry| entry.sample != Sample::Hint).count();
        // Where a further line would move the rows, the last symbols are omitted too.
        let min_count = if content.fits_window && !room.is_compact() { 0 } else { symbol_count };
        let minimal = Legend::wrap(&entries[..min_count], room, reserved_lines);
        for count in (min_count..=entries.len()).rev() {
            let kept = &entries[..count];
            let with_caption: Vec<Entry> = caption.iter().chain(kept).cloned().collect();
            for candidate in [with_caption.as_slice(), kept] {
                let legend = Legend::wrap(candidate, room, reserved_lines);
                if legend.height <= minimal.height {
                    return Legend { needed, ..legend };
                }
            }
        }
        Legend { needed, ..minimal }
    }

    /// Fills lines from left to right. The caption gets a line of its own if more than one line is reserved.
    fn wrap(entries: &[Entry], room: Room, reserved_lines: usize) -> Legend {
        let height = (LINE_HEIGHT * room.font).round();
        let mut placed = Vec::new();
        let mut x = 0.0;
        let mut line = 0;
        for entry in entries {
            let width = entry.width(room.font);
            if x > 0.0 && x + width > room.width {
                x = 0.0;
                line += 1;
            }
            placed.push((Rect::new(x, line as f64 * height, width, height), entry.clone()));
            x += if entry.sample == Sample::Caption && reserved_lines > 1 {
                room.width
            } else {
                width + GAP * room.font
            };
        }
        Legend { height: (line + 1).max(reserved_lines) as f64 * height, entries: placed, needed: Vec::new() }
    }
}
