//! A minimal TrueType reader that looks up glyph IDs and advance widths, which avoids depending on a full OpenType
//! library. It reads only the built-in fonts, so it may panic on malformed data.
//!
//! Table names and byte offsets are those of the OpenType specification.

/// The glyph that is shown for characters that a font lacks.
pub const MISSING_GLYPH: u16 = 0;

/// The bytes of a font file whose `cmap` has a subtable of format 12.
#[derive(Clone, Copy)]
pub struct TrueType(pub &'static [u8]);

impl TrueType {
    /// Returns the glyph ID of `character`, or [`MISSING_GLYPH`].
    pub fn glyph(self, character: char) -> u16 {
        const HEADER_BYTES: usize = 16;
        const GROUP_BYTES: usize = 12;
        let code = character as usize;
        let subtable = self.character_map_offset();
        let group_count = self.read_uint::<4>(subtable + 12);
        // Each group maps a range of characters to consecutive glyphs.
        for index in 0..group_count {
            let group = subtable + HEADER_BYTES + GROUP_BYTES * index;
            let first_code = self.read_uint::<4>(group);
            let last_code = self.read_uint::<4>(group + 4);
            if (first_code..=last_code).contains(&code) {
                let first_glyph = self.read_uint::<4>(group + 8);
                return (first_glyph + code - first_code) as u16;
            }
        }
        MISSING_GLYPH
    }

    /// Returns the advance width of a glyph, in thousandths of the font size.
    pub fn width(self, glyph: u16) -> f32 {
        const METRIC_BYTES: usize = 4;
        let metric_count = self.read_uint::<2>(self.table_offset(b"hhea") + 34);
        let units_per_em = self.read_uint::<2>(self.table_offset(b"head") + 18);
        // The glyphs after the last metric share its advance width.
        let index = usize::from(glyph).min(metric_count - 1);
        let advance = self.read_uint::<2>(self.table_offset(b"hmtx") + METRIC_BYTES * index);
        (1000.0 * advance as f32 / units_per_em as f32).round()
    }

    /// Returns the offset of the `cmap` subtable of format 12, which can map any Unicode character.
    fn character_map_offset(self) -> usize {
        const HEADER_BYTES: usize = 4;
        const RECORD_BYTES: usize = 8;
        let cmap = self.table_offset(b"cmap");
        let record_count = self.read_uint::<2>(cmap + 2);
        let records = (0..record_count).map(|index| cmap + HEADER_BYTES + RECORD_BYTES * index);
        let mut subtables = records.map(|record| cmap + self.read_uint::<4>(record + 4));
        subtables.find(|subtable| self.read_uint::<2>(*subtable) == 12).expect("a subtable of format 12")
    }

    /// Looks up the offset of a table in the directory at the start of the file.
    fn table_offset(self, tag: &[u8; 4]) -> usize {
        const HEADER_BYTES: usize = 12;
        const RECORD_BYTES: usize = 16;
        let table_count = self.read_uint::<2>(4);
        let mut records = (0..table_count).map(|index| HEADER_BYTES + RECORD_BYTES * index);
        let record = records.find(|record| self.0[*record..].starts_with(tag)).expect("a required table");
        self.read_uint::<4>(record + 8)
    }

    /// Reads an unsigned big-endian integer of `BYTES` bytes.
    fn read_uint<const BYTES: usize>(self, offset: usize) -> usize {
        self.0[offset..offset + BYTES].iter().fold(0, |number, byte| (number << 8) | usize::from(*byte))
    }
}
