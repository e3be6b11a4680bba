//! Renders an SVG figure as a PNG by running the external program `rsvg-convert`.

use crate::error::PrefixError;
use anyhow::{Result, bail};
use consensus_figures::figure::png_scale;
use std::io::{self, ErrorKind, Write};
use std::process::{Command, Output, Stdio};

const PIXELS_PER_INCH: f64 = 96.0;
const MM_PER_INCH: f64 = 25.4;

/// Returns the bytes of the PNG file.
pub(crate) fn render(svg: &str) -> Result<Vec<u8>> {
    match convert(svg) {
        Ok(output) if output.status.success() => Ok(output.stdout),
        Ok(output) => bail!("rsvg-convert: {}", String::from_utf8_lossy(&output.stderr).trim()),
        Err(error) if error.kind() == ErrorKind::NotFound => {
            bail!("a PNG needs the program rsvg-convert; install it, or build consensus with --features png")
        }
        Err(error) => Err(error).prefix_error("rsvg-convert"),
    }
}

fn convert(svg: &str) -> io::Result<Output> {
    let width = root_length(svg, "width").unwrap_or(1.0);
    let height = root_length(svg, "height").unwrap_or(1.0);
    let mut command = Command::new("rsvg-convert");
    command.arg(format!("--zoom={}", png_scale(width, height)));
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    // This cannot deadlock, because `rsvg-convert` reads all of its input before it writes.
    if let Some(mut input) = child.stdin.take() {
        input.write_all(svg.as_bytes())?;
    }
    child.wait_with_output()
}

/// Returns the root element's `width` or `height` in pixels. The attribute's first occurrence belongs to the root.
fn root_length(svg: &str, attribute: &str) -> Option<f64> {
    let (_, rest) = svg.split_once(&format!(" {attribute}=\""))?;
    let length = rest.split('"').next()?;
    match length.strip_suffix("mm") {
        Some(mm) => Some(mm.parse::<f64>().ok()? * PIXELS_PER_INCH / MM_PER_INCH),
        None => length.parse().ok(),
    }
}
