//! Renders an SVG figure as a PNG with the resvg library and the system's fonts.

use crate::error::PrefixError;
use anyhow::{Context, Result};
use consensus_figures::figure::png_scale;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree, fontdb};

/// Returns the bytes of the PNG file.
pub(crate) fn render(svg: &str) -> Result<Vec<u8>> {
    let mut fonts = fontdb::Database::new();
    fonts.load_system_fonts();
    // Set a fallback font. Without one, all text would be missing on a system that has none of the figure's fonts.
    let families = || fonts.faces().flat_map(|face| &face.families).map(|(name, _)| name);
    let fallback = families().find(|name| name.ends_with(" Sans")).or_else(|| families().next()).cloned();
    let fallback = fallback.context("a PNG needs a font, and none is installed; install one, or use SVG")?;
    fonts.set_sans_serif_family(fallback);
    let fonts = FontdbResolver::new(move || fonts);
    let tree = Tree::from_str(svg, &Options::default(), &Resolvers { font: &fonts, ..Resolvers::default() });
    let tree = tree.prefix_error("the figure cannot be drawn")?;
    let (width, height) = (tree.size().width(), tree.size().height());
    let scale = png_scale(width.into(), height.into()) as f32;
    let mut pixels = Pixmap::new((width * scale) as u32, (height * scale) as u32).context("the figure is empty")?;
    resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixels.as_mut());
    pixels.encode_png().prefix_error("the PNG cannot be written")
}
