//! Encodes text for a PDF file, and embeds the subset of the font that the text uses.
//!
//! Each distinct character gets its own code, so even one without a glyph can be searched for and copied.

use super::File;
use crate::error::PrefixError;
use anyhow::Result;
use pdf_writer::types::{CidFontType, FontFlags, SystemInfo, UnicodeCmap};
use pdf_writer::{Name, Rect, Ref, Str};
use skrifa::instance::{LocationRef, Size};
use skrifa::{FontRef, MetadataProvider};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use subsetter::GlyphRemapper;

/// The glyph that is shown for characters that a font lacks.
const MISSING_GLYPH: u16 = 0;

const IDENTITY: SystemInfo<'_> = SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };

/// The right-to-left scripts. They are unsupported, because they need reordering and, in most cases, shaping.
const RIGHT_TO_LEFT: [RangeInclusive<char>; 3] =
    ['\u{590}'..='\u{8ff}', '\u{fb1d}'..='\u{fdff}', '\u{fe70}'..='\u{fefc}'];

/// A font, and the characters that have been encoded with it so far.
pub(super) struct Font {
    name: &'static str,
    file: &'static [u8],
    used: BTreeMap<char, EncodedChar>,
}

#[derive(Clone, Copy)]
struct EncodedChar {
    /// The character identifier (CID) in the PDF file, starting at 1.
    code: u16,
    glyph: u16,
    /// In thousandths of the font's size.
    width: f32,
}

impl Font {
    pub(super) fn regular() -> Font {
        Font { name: "DejaVuSans", file: dejavu::sans::regular(), used: BTreeMap::new() }
    }

    pub(super) fn bold() -> Font {
        Font { name: "DejaVuSans-Bold", file: dejavu::sans::bold(), used: BTreeMap::new() }
    }

    /// Returns the codes of `text`, and its width as a multiple of the font's size.
    pub(super) fn encode(&mut self, text: impl Iterator<Item = char>) -> (Vec<u8>, f32) {
        let font = FontRef::new(self.file).expect("a built-in font");
        let charmap = font.charmap();
        let metrics = font.glyph_metrics(Size::new(1000.0), LocationRef::default());
        let mut codes = Vec::new();
        let mut width = 0.0;
        for character in text {
            let code = u16::try_from(self.used.len() + 1).unwrap_or(u16::MAX);
            let encoded = self.used.entry(character).or_insert_with(|| {
                let glyph = charmap.map(character).unwrap_or_default();
                let width = metrics.advance_width(glyph).unwrap_or_default().round();
                EncodedChar { code, glyph: glyph.to_u32() as u16, width }
            });
            codes.extend(encoded.code.to_be_bytes());
            width += encoded.width / 1000.0;
        }
        (codes, width)
    }

    /// Returns the characters that appear as empty boxes, or in the wrong order.
    pub(super) fn unsupported_characters(&self) -> impl Iterator<Item = char> {
        let is_right_to_left = |character: &char| RIGHT_TO_LEFT.iter().any(|script| script.contains(character));
        self.used
            .iter()
            .filter(move |(character, encoded)| encoded.glyph == MISSING_GLYPH || is_right_to_left(character))
            .map(|(character, _)| *character)
    }

    /// Writes the font as the object `id`, with the glyphs that were used.
    pub(super) fn embed(&self, file: &mut File, id: Ref) -> Result<()> {
        // Build the table from codes to the subset's glyph IDs. Code 0 is unused.
        let mut characters = Vec::from_iter(self.used.values());
        characters.sort_by_key(|encoded| encoded.code);
        let mut remapper = GlyphRemapper::new();
        let glyphs = [MISSING_GLYPH].into_iter().chain(characters.iter().map(|encoded| remapper.remap(encoded.glyph)));
        let glyphs: Vec<u8> = glyphs.flat_map(u16::to_be_bytes).collect();
        let subset = subsetter::subset(self.file, 0, &remapper).prefix_error("the PDF's font")?;
        let mut unicode = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
        self.used.iter().for_each(|(character, encoded)| unicode.pair(encoded.code, *character));

        let [descendant, descriptor, font_file, to_glyph, to_unicode] = [(); 5].map(|()| file.reserve());
        let name = format!("{}+{}", subset_tag(&subset), self.name);
        let name = Name(name.as_bytes());
        file.pdf
            .type0_font(id)
            .base_font(name)
            .encoding_predefined(Name(b"Identity-H"))
            .descendant_font(descendant)
            .to_unicode(to_unicode);
        file.pdf
            .cid_font(descendant)
            .subtype(CidFontType::Type2)
            .base_font(name)
            .system_info(IDENTITY)
            .font_descriptor(descriptor)
            .cid_to_gid_map_stream(to_glyph)
            .widths()
            .consecutive(0, [0.0].into_iter().chain(characters.iter().map(|encoded| encoded.width)));
        // A viewer uses these metrics only for text selection, so both weights share them.
        file.pdf
            .font_descriptor(descriptor)
            .name(name)
            .flags(FontFlags::SYMBOLIC)
            .font_file2(font_file)
            .bbox(Rect::new(-1070.0, -463.0, 1976.0, 1233.0))
            .italic_angle(0.0)
            .ascent(760.0)
            .descent(-240.0)
            .cap_height(729.0)
            .stem_v(95.0);
        file.stream(font_file, &subset, |stream| _ = stream.pair(Name(b"Length1"), subset.len() as i32));
        file.stream(to_glyph, &glyphs, |_| {});
        file.stream(to_unicode, &unicode.finish(), |_| {});
        Ok(())
    }
}

/// Returns the six capital letters that prefix the name of a font subset. They are a hash of the subset, because LaTeX
/// merges the fonts of different figures if their names are equal.
fn subset_tag(subset: &[u8]) -> String {
    let hash = subset.iter().fold(0_u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(u32::from(*byte)));
    (0..6).map(|digit| char::from(b'A' + (hash / 26_u32.pow(digit) % 26) as u8)).collect()
}
