//! The legend: it explains what is on the stage, and nothing else. It keeps its height while entries come and go.

use super::content::Content;
use super::entry::{Entry, Sample};
use super::row::Row;
use super::sizes::Room;
use crate::english::NO_OP;
use crate::geometry::Rect;
use crate::protocols::logs::{Cell, List, Look};
use crate::stage::entry_key::EntryKey;
use crate::stage::signs::Glyph;
use crate::stage::words;
use crate::text;
use consensus_engine::protocol::Problem;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The height of a line, the width of a sample with its gap, and the gap between entries, as multiples of the font's size.
const LINE: f64 = 1.75;
const SAMPLE: f64 = 1.9;
const GAP: f64 = 1.3;
/// The number of lines that are reserved for a log, and the width from which one is enough, as a multiple of the font's size.
const LINES: usize = 2;
const WIDE: f64 = 88.0;

/// The entries with their places, from the upper left corner of the legend.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Legend {
    pub height: f64,
    pub entries: Vec<(Rect, Entry)>,
    /// The entries for what is on the stage now, without the earlier ones.
    pub needed: Vec<Entry>,
}

impl Entry {
    /// Returns the entries for what is on the stage.
    fn all(content: &Content<'_>, rows: &[Row]) -> Vec<Entry> {
        let (cluster, inboxes) = (content.cluster, content.inboxes);
        let mut entries = Vec::new();
        let mut add = |shown: bool, sample: Sample, words: &str| {
            entries.extend(shown.then(|| Entry { sample, words: words.to_owned() }));
        };
        let key = EntryKey::of(cluster);
        let has = |look: Look| content.problem == Problem::Replication && content.cells().any(|cell| cell.look == look);
        add(has(Look::Confirmed), Sample::Committed, key.meaning(Look::Confirmed));
        add(has(Look::Unheard), Sample::Unheard, key.meaning(Look::Unheard));
        add(has(Look::Waiting), Sample::Uncommitted, key.meaning(Look::Waiting));
        add(has(Look::Replaced), Sample::Replaced, key.meaning(Look::Replaced));
        add(content.cells().any(|cell| cell.text.is_empty()), Sample::NoOp, NO_OP);
        add(content.cells().any(|cell| cell.again), Sample::Again, words::AGAIN);
        // The lines above the stage name the moving signs.
        let mut glyphs = BTreeSet::new();
        for card in rows.iter().flat_map(|row| &row.inbox.cards) {
            let Some(sign) = &card.face.sign else { continue };
            // Only a message without a sign of its own has its kind abbreviated.
            let plain = if sign.glyph == Glyph::Plain { &inboxes.waiting[..] } else { &[] };
            let kind = plain.iter().find(|message| card.messages == [message.id]).map(|message| message.kind);
            match kind.filter(|kind| card.face.title == kind.short && kind.short != kind.name) {
                Some(kind) => add(true, Sample::Sign(sign.glyph), &format!("{}: {}", kind.short, kind.name)),
                None => _ = glyphs.insert(sign.glyph),
            }
        }
        for glyph in glyphs {
            let meaning = words::sign(glyph, content.problem, cluster.epoch_word, content.work);
            add(!meaning.is_empty(), Sample::Sign(glyph), meaning);
        }
        add(inboxes.loses, Sample::Lost, words::LOST);
        add(inboxes.tally.is_some(), Sample::Hint, words::TALLY);
        add(content.framed_faces().is_some(), Sample::Hint, words::AUDIENCE);
        add(content.cells().any(|cell| words::is_of_client(&cell.text)), Sample::Hint, words::OF_CLIENT);
        let repeats = |list: &Rc<List>| {
            let cells = list.cells.iter().flatten().filter(|cell| words::is_of_client(&cell.text) && !cell.again);
            let repeats =
                |cell: &Cell| cells.clone().any(|other| other.text == cell.text && other.position < cell.position);
            cells.clone().any(repeats)
        };
        add(has(Look::Waiting) && content.logs.lists.iter().any(repeats), Sample::Hint, words::RESENT);
        let has_opener = inboxes.by_hand && rows.iter().any(|row| row.inbox.has_opener());
        add(has_opener, Sample::Hint, words::OPENER);
        let has_terms = content.shows_terms() && content.cells().any(|cell| cell.epoch > 0);
        add(has_terms, Sample::Hint, &words::term_on_entry(cluster.epoch_word));
        entries
    }

    fn width(&self, font: f64) -> f64 {
        let sample = if matches!(self.sample, Sample::Caption | Sample::Hint) { 0.0 } else { SAMPLE * font };
        sample + text::width(&self.words, font, self.sample == Sample::Caption)
    }
}

impl Legend {
    pub(super) fn of(content: &Content<'_>, rows: &[Row], room: Room) -> Legend {
        if content.unrolled {
            return Legend::default();
        }
        let needed = Entry::all(content, rows);
        let mut entries = [&needed, content.earlier_entries].concat();
        entries.sort();
        entries.dedup();
        entries.retain(|entry| entry.width(room.font) <= room.width);
        let reserved = if content.problem == Problem::Replication && room.width < WIDE * room.font { LINES } else { 1 };
        let caption = match content.faces {
            _ if room.is_compact() => None,
            Some(_) => Some(words::CAPTION_WITH_LIARS),
            None => words::caption(content.problem),
        };
        let caption = caption.map(|words| Entry { sample: Sample::Caption, words: words.to_owned() });
        // The caption and the hints give way to the samples.
        let samples = entries.iter().take_while(|entry| entry.sample != Sample::Hint).count();
        let least = Legend::flow(&entries[..samples], room, reserved);
        let mut choices = (samples..=entries.len())
            .rev()
            .flat_map(|kept| [caption.iter().chain(&entries[..kept]).cloned().collect(), entries[..kept].to_vec()]);
        let fitting = |entries: Vec<Entry>| {
            Some(Legend::flow(&entries, room, reserved)).filter(|legend| legend.height <= least.height)
        };
        Legend { needed, ..choices.find_map(fitting).unwrap_or(least) }
    }

    /// Fills lines from left to right. The caption has a line of its own if `reserved` lines are more than one.
    fn flow(entries: &[Entry], room: Room, reserved: usize) -> Legend {
        let height = (LINE * room.font).round();
        let (mut placed, mut x, mut line) = (Vec::new(), 0.0, 0);
        for entry in entries {
            let width = entry.width(room.font);
            if x > 0.0 && x + width > room.width {
                (x, line) = (0.0, line + 1);
            }
            placed.push((Rect::new(x, line as f64 * height, width, height), entry.clone()));
            x += if entry.sample == Sample::Caption && reserved > 1 { room.width } else { width + GAP * room.font };
        }
        Legend { height: (line + 1).max(reserved) as f64 * height, entries: placed, needed: Vec::new() }
    }
}
