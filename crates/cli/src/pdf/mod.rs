//! Writes figures as the pages of a PDF file. The shapes stay vectors, and the texts can be searched and copied.
//!
//! - [`page`]: the shapes of one figure.
//! - [`font`]: the two weights of DejaVu Sans, for which figures are laid out. A file has only the glyphs that it uses.
//! - [`truetype`]: reads the glyph and the width of a character.

mod font;
mod page;

use anyhow::Result;
use consensus_figures::figure::{Document, Size};
use consensus_views::text::printable;
use font::Font;
use pdf_writer::{Filter, Name, Pdf, Rect, Ref, Stream, TextStr};
use std::collections::BTreeSet;

const POINTS_PER_MM: f32 = 72.0 / 25.4;
const POINTS_PER_PIXEL: f32 = 0.75;
/// The width of a Beamer slide with `aspectratio=169`.
const SLIDE_WIDTH_MM: f32 = 160.0;
/// The maximum number of unsupported characters that the warning lists.
const MAX_LISTED_CHARACTERS: usize = 8;
const COMPRESSION_LEVEL: u8 = 6;

/// A PDF file that is being written.
struct File {
    pdf: Pdf,
    object_count: i32,
}

impl File {
    /// Allocates the ID of a new object.
    fn reserve(&mut self) -> Ref {
        self.object_count += 1;
        Ref::new(self.object_count)
    }

    /// Writes a compressed stream. `add_entries` adds entries to its dictionary.
    fn stream(&mut self, id: Ref, bytes: &[u8], add_entries: impl FnOnce(&mut Stream<'_>)) {
        let compressed = miniz_oxide::deflate::compress_to_vec_zlib(bytes, COMPRESSION_LEVEL);
        add_entries(self.pdf.stream(id, &compressed).filter(Filter::FlateDecode));
    }
}

/// Returns a PDF file with one page per figure, and a warning if some of the text cannot be displayed.
pub(crate) fn write(documents: &[Document], title: &str) -> Result<(Vec<u8>, Option<String>)> {
    let mut file = File { pdf: Pdf::new(), object_count: 0 };
    let [catalog, page_tree, information, regular, bold] = [(); 5].map(|()| file.reserve());
    let mut fonts = [Font::regular(), Font::bold()];
    let mut pages = Vec::new();
    for document in documents {
        let (id, contents) = (file.reserve(), file.reserve());
        let scale = page_width(document) / document.width as f32;
        file.stream(contents, &page::content(document, scale, &mut fonts), |_| {});
        let mut page = file.pdf.page(id);
        page.parent(page_tree).contents(contents);
        page.media_box(Rect::new(0.0, 0.0, page_width(document), scale * document.height as f32));
        let mut resources = page.resources();
        resources.fonts().pairs(page::FONTS.into_iter().zip([regular, bold]));
        let mut states = resources.ext_g_states();
        for (name, opacity) in page::OPACITIES {
            let mut state = states.insert(name).dict();
            // `ca` is the fill opacity, and `CA` the stroke opacity.
            state.pair(Name(b"ca"), opacity).pair(Name(b"CA"), opacity);
        }
        pages.push(id);
    }
    for (font, id) in fonts.iter().zip([regular, bold]) {
        font.embed(&mut file, id)?;
    }
    file.pdf.pages(page_tree).count(pages.len() as i32).kids(pages);
    file.pdf.catalog(catalog).pages(page_tree).lang(TextStr("en"));
    file.pdf.document_info(information).title(TextStr(&title.chars().map(printable).collect::<String>()));
    Ok((file.pdf.finish(), font_warning(&fonts)))
}

/// Returns the width of a figure's page in points.
fn page_width(document: &Document) -> f32 {
    match document.size {
        Size::Pixels => document.width as f32 * POINTS_PER_PIXEL,
        Size::Paper(mm) => mm as f32 * POINTS_PER_MM,
        Size::Slide => SLIDE_WIDTH_MM * POINTS_PER_MM,
    }
}

/// Returns a warning that lists the characters that the fonts cannot display, if there are any.
fn font_warning(fonts: &[Font]) -> Option<String> {
    let unsupported: BTreeSet<char> = fonts.iter().flat_map(Font::unsupported_characters).collect();
    if unsupported.is_empty() {
        return None;
    }
    let listed: Vec<String> = unsupported.iter().take(MAX_LISTED_CHARACTERS).map(char::to_string).collect();
    let ellipsis = if unsupported.len() > MAX_LISTED_CHARACTERS { " …" } else { "" };
    Some(format!("The PDF cannot show these characters properly: {}{ellipsis}. Use SVG or PNG.", listed.join(" ")))
}
