//! Writes results to standard output, and errors and warnings to standard error.

use crate::error::PrefixError;
use anyhow::Result;
use consensus_presentation::marks::terminal::printable;
use serde::Serialize;
use std::fmt::Display;
use std::io::{self, BufWriter, ErrorKind, Write};

/// Calls `write_content` with buffered standard output. A broken pipe, as caused by `head`, is ignored, so that the
/// command still exits with the code for its result.
pub fn write(write_content: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<()> {
    let mut output = BufWriter::new(io::stdout().lock());
    match write_content(&mut output).and_then(|()| output.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error).prefix_error("standard output"),
        _ => Ok(()),
    }
}

/// Prints `text` on standard output without adding a newline.
pub fn print_raw(text: &str) -> Result<()> {
    write(|output| output.write_all(text.as_bytes()))
}

/// Prints a line on standard output.
pub fn print(line: impl Display) -> Result<()> {
    write(|output| writeln!(output, "{line}"))
}

/// Prints `value` as indented JSON, without holding the text in memory.
pub fn print_json(value: &impl Serialize) -> Result<()> {
    write(|output| {
        serde_json::to_writer_pretty(&mut *output, value)?;
        writeln!(output)
    })
}

/// Prints one line on standard error. A failed write is ignored, because it could not be reported anywhere.
pub fn notice(message: impl Display) {
    let _ = writeln!(io::stderr(), "{}", printable(&message.to_string()));
}
