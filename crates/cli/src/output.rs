//! Writes results to standard output, and errors and warnings to standard error.

use crate::error::PrefixError;
use anyhow::Result;
use consensus_simulation::english::printable;
use serde::Serialize;
use std::fmt::Display;
use std::io::{self, BufWriter, ErrorKind, Write};

/// Calls `write_content` with buffered standard output. A broken pipe, as caused by `head`, is ignored, so that the
/// command still exits with the code for its result.
pub(crate) fn write(write_content: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<()> {
    let mut output = BufWriter::new(io::stdout().lock());
    match write_content(&mut output).and_then(|()| output.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error).prefix_error("standard output"),
        _ => Ok(()),
    }
}

/// Prints `text` on standard output without adding a newline.
pub(crate) fn print_raw(text: &str) -> Result<()> {
    write(|output| output.write_all(text.as_bytes()))
}

/// Prints `text` and a newline on standard output, with control characters escaped.
pub(crate) fn print(text: impl Display) -> Result<()> {
    print_lines(text.to_string().split('\n'))
}

/// Prints each item as one line of standard output, with control characters escaped.
pub(crate) fn print_lines(mut lines: impl Iterator<Item = impl AsRef<str>>) -> Result<()> {
    write(|output| lines.try_for_each(|line| writeln!(output, "{}", printable(line.as_ref()))))
}

/// Prints `value` as indented JSON, without holding the text in memory.
pub(crate) fn print_json(value: &impl Serialize) -> Result<()> {
    write(|output| {
        serde_json::to_writer_pretty(Escaping(output), value)?;
        writeln!(output)
    })
}

/// Escapes the control characters that JSON allows in a string. Each write must be whole characters.
struct Escaping<'a>(&'a mut dyn Write);

impl Write for Escaping<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if bytes.iter().all(|byte| *byte <= b'~') {
            return self.0.write(bytes);
        }
        self.0.write_all(printable(&String::from_utf8_lossy(bytes)).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Prints one line on standard error. A failed write is ignored, because it could not be reported anywhere.
pub(crate) fn notice(message: impl Display) {
    let _ = writeln!(io::stderr(), "{}", printable(&message.to_string()));
}
