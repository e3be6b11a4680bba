//! Chooses and lays out the entries of the legend. It explains only the symbols that are on the stage (the main
//! picture). It has one line, with the entries that matter most.

use super::cards::Card;
use super::content::Content;
use super::legend_entry::{Entry, Sample};
use super::row::Row;
use super::sizes::Room;
use crate::detail::Topic;
use crate::entry_key::TileStyle;
use crate::evidence::Fact;
use crate::inboxes::Inboxes;
use crate::signs::Glyph;
use crate::words;
use consensus_protocols::protocol::Problem;
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::Rect;
use consensus_views::protocols::broadcast;
use consensus_views::state::cluster::Node;
use consensus_views::text;
use std::collections::BTreeSet;

/// The height of a line, the width of a sample with its gap, and the gap between entries, as multiples of the font
/// size.
const LINE_HEIGHT: f64 = 1.75;
const SAMPLE_WIDTH: f64 = 1.5;
const GAP: f64 = 0.9;
/// The width that the Details switch takes at the end of the line, as a multiple of the font size.
const SWITCH_WIDTH: f64 = 6.0;
/// The width from which the legend names the protocol's goal, as a multiple of the font size.
const MIN_CAPTION_WIDTH: f64 = 60.0;
/// The share of a wide line that names the messages in flight.
const WAVES_SHARE: f64 = 0.5;
/// The maximum number of entries.
const MAX_ENTRIES: usize = 4;
/// The symbols that the legend explains first, beginning with the abbreviations on inbox cards. The label of
/// the commit line explains a filled entry too.
const PRIORITY: [Sample; 13] = [
    Sample::Sign(Glyph::Plain),
    Sample::CutLink,
    Sample::SlowLink,
    Sample::Held,
    Sample::Hint,
    Sample::Parked,
    Sample::Timer,
    Sample::Replaced,
    Sample::Again,
    Sample::Chosen,
    Sample::Uncommitted,
    Sample::Unheard,
    Sample::Committed,
];

/// The icons of the votes in an all-to-all round.
const VOTES: [Glyph; 2] = [Glyph::Stored, Glyph::Yes];

/// The positioned entries. Coordinates are relative to the legend's top left corner.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Legend {
    pub height: f64,
    /// The width at the start of the line that names the messages in flight.
    pub waves_width: f64,
    pub entries: Vec<(Rect, Entry)>,
    /// The entries that the current picture needs, without those that are only kept from earlier frames.
    pub needed: Vec<Entry>,
}

impl Entry {
    /// Returns the entries for what is on the stage.
    fn all(content: &Content<'_>, rows: &[Row], room: Room) -> Vec<Entry> {
        let Content { cluster, inboxes, .. } = *content;
        let mut entries = Vec::new();
        let mut add_if = |is_shown: bool, sample: Sample, label: &str| {
            if is_shown {
                entries.push(Entry { sample, words: label.to_owned() });
            }
        };

        if content.problem == Problem::Replication {
            let styles: BTreeSet<TileStyle> =
                content.cells().map(|cell| TileStyle::of(cell, content.overview, content.detail)).collect();
            for style in styles {
                let sample = match style {
                    TileStyle::Committed => Sample::Committed,
                    TileStyle::Unheard => Sample::Unheard,
                    TileStyle::Chosen => Sample::Chosen,
                    TileStyle::Uncommitted => Sample::Uncommitted,
                    TileStyle::Replaced => Sample::Replaced,
                };
                add_if(true, sample, style.label());
            }
        }
        add_if(content.cells().any(|cell| cell.text.is_empty()), Sample::NoOp, words::WITHOUT_COMMAND);
        add_if(content.cells().any(|cell| cell.again), Sample::Again, words::SENT_TWICE);

        // The icons on inbox cards. Those of moving messages are explained above the stage if it names them.
        let mut glyphs = BTreeSet::new();
        if !content.detail.shows(Topic::MessageNames) {
            glyphs.extend(inboxes.glyphs.iter().filter(|glyph| **glyph != Glyph::Plain));
        } else if names_votes(content, room) {
            glyphs.extend(inboxes.glyphs.iter().filter(|glyph| VOTES.contains(glyph)));
        }
        for card in rows.iter().flat_map(|row| &row.inbox.cards) {
            let Some(sign) = &card.label.sign else { continue };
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
        if let Some(links) = content.links {
            let has_timer = |node: &Node| {
                let facts = content.evidence.map_or(&[][..], |evidence| evidence.facts(node.id));
                facts.iter().any(|fact| matches!(fact, Fact::Timeout { .. }))
            };
            let has_held_card = !inboxes.by_hand && inboxes.waiting.iter().any(|message| message.is_held);
            add_if(links.has_cut(), Sample::CutLink, words::CUT_LINK);
            add_if(links.has_slowed_link(), Sample::SlowLink, words::SLOW_LINK);
            add_if(inboxes.withholds || has_held_card, Sample::Held, words::HELD);
            add_if(
                content.detail.shows(Topic::Timers) && cluster.nodes.iter().any(has_timer),
                Sample::Timer,
                words::TIMER,
            );
            add_if(rows.iter().any(|row| !row.parked.is_empty()), Sample::Parked, words::PARKED);
        }

        // Hints, which have no symbol.
        let has_open_button = inboxes.by_hand && rows.iter().any(|row| row.inbox.has_opener());
        add_if(has_open_button, Sample::Hint, words::OPENER);
        if let Some(counterexample) = content.overview.and_then(|overview| overview.counterexample.as_ref()) {
            add_if(true, Sample::Hint, broadcast::words::outlined(counterexample.order));
        }
        let caption =
            if content.twins.is_some() { Some(words::CAPTION_WITH_TWINS) } else { words::caption(content.problem) };
        let has_space = room.width >= MIN_CAPTION_WIDTH * room.font;
        add_if(
            has_space && caption.is_some() && content.detail.shows(Topic::Goal),
            Sample::Caption,
            caption.unwrap_or_default(),
        );
        add_if(content.shows_progress(), Sample::Hint, words::PROGRESS);
        add_if(content.detail.shows_everything() && content.framed_twins().is_some(), Sample::Hint, words::AUDIENCE);
        entries
    }

    fn width(&self, font: f64) -> f64 {
        let sample = if matches!(self.sample, Sample::Caption | Sample::Hint) { 0.0 } else { SAMPLE_WIDTH * font };
        sample + text::width(&self.words, font, self.sample == Sample::Caption)
    }
}

/// Returns whether the legend names the votes of an all-to-all round, because a compact stage has no line that does.
fn names_votes(content: &Content<'_>, room: Room) -> bool {
    content.shows_network() && room.is_compact() && content.work.is_some() && !content.detail.shows_everything()
}

/// Returns "abbreviation: full name" if a card abbreviates the kind of its message. Only messages without an icon of
/// their own are abbreviated.
fn explain_abbreviation(card: &Card, inboxes: &Inboxes) -> Option<String> {
    if card.label.sign.as_ref()?.glyph != Glyph::Plain {
        return None;
    }
    let kind = inboxes.waiting.iter().find(|message| card.messages == [message.id])?.kind;
    let is_abbreviated = card.label.title == kind.short && kind.short != kind.name;
    is_abbreviated.then(|| format!("{}: {}", kind.short, kind.name))
}

impl Legend {
    /// Lays out the legend. It is empty while the space–time diagram is shown.
    pub(super) fn of(content: &Content<'_>, rows: &[Row], room: Room) -> Legend {
        if content.shows_spacetime_diagram() {
            return Legend::default();
        }
        let needed = Entry::all(content, rows, room);
        let mut entries = [&needed, content.earlier_entries].concat();
        entries.compact_sort();
        entries.dedup();
        let width = room.width - SWITCH_WIDTH * room.font;
        let waves_width = (width * waves_share(content, room)).floor();
        entries.retain(|entry| entry.width(room.font) <= width - waves_width);
        keep_one_line(&mut entries, width - waves_width, room.font, names_votes(content, room));

        let height = (LINE_HEIGHT * room.font).round();
        let mut placed = Vec::new();
        let mut x = waves_width;
        for entry in entries {
            let entry_width = entry.width(room.font);
            placed.push((Rect::new(x, 0.0, entry_width, height), entry));
            x += entry_width + GAP * room.font;
        }
        Legend { height, waves_width, entries: placed, needed }
    }
}

/// Returns the share of the legend's line that names the messages in flight. A compact stage has space for only one of
/// the two, and names the messages of a beat, or all of them with Details.
fn waves_share(content: &Content<'_>, room: Room) -> f64 {
    if !content.shows_network() || !content.detail.shows(Topic::MessageNames) {
        0.0
    } else if !room.is_compact() {
        WAVES_SHARE
    } else if content.inboxes.is_narrating() || content.detail.shows_everything() {
        1.0
    } else {
        0.0
    }
}

/// Removes the least important entries until the others fit into one line.
fn keep_one_line(entries: &mut Vec<Entry>, width: f64, font: f64, prefers_votes: bool) {
    entries.compact_sort_by_key(|entry| match entry.sample {
        Sample::Sign(glyph) if prefers_votes && VOTES.contains(&glyph) => 0,
        _ => PRIORITY.iter().position(|sample| *sample == entry.sample).unwrap_or(PRIORITY.len()),
    });
    entries.truncate(MAX_ENTRIES);
    while entries.iter().map(|entry| entry.width(font) + GAP * font).sum::<f64>() > width + GAP * font {
        entries.pop();
    }
    entries.compact_sort();
}
