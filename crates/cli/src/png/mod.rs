//! Renders an SVG figure as a PNG. The built-in renderer roughly doubles the build time, so it requires the `png`
//! feature. Without that feature, the external program `rsvg-convert` is used.

#[cfg(feature = "png")]
mod built_in;
#[cfg(not(feature = "png"))]
mod installed;

#[cfg(feature = "png")]
pub(crate) use built_in::render;
#[cfg(not(feature = "png"))]
pub(crate) use installed::render;
