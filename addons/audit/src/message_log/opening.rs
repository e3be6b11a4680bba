//! Parses and audits log files in small steps, so that a large log does not freeze the page.

use super::{Files, MAX_MESSAGE_TYPES, Naming, OpenError, Opened};
use crate::{Log, Names, ReadError, Reader, reader};
use std::borrow::Cow;
use std::mem::take;
use std::rc::Rc;

/// One step reads the lines that begin within this many bytes.
const STEP_BYTES: usize = 64 << 10;

/// Log files that are being opened.
pub struct Opening {
    sources: Rc<Files>,
    names: Vec<Naming>,
    reader: Reader,
    /// The index of the file that is being read.
    file: usize,
    /// Its lines, if it is compressed or has another encoding.
    decoded: Option<Vec<u8>>,
    /// The number of bytes of those lines that have been read.
    offset: usize,
    /// The whole log, until it is audited.
    log: Option<Log>,
}

impl Opening {
    /// Begins to open the files.
    pub fn new(files: Files) -> Opening {
        Opening::with(Rc::new(files), Vec::new(), Reader::default())
    }

    /// Begins to open the files of a log again, with new mappings for the unrecognised names.
    pub fn renamed(opened: &Opened, names: Vec<Naming>) -> Result<Opening, OpenError> {
        let mut known = Names::default();
        for (unknown, meaning) in &names {
            if let Some(meaning) = *meaning {
                known.add(&unknown.name, meaning)?;
            }
        }
        Ok(Opening::with(opened.sources.clone(), names, Reader::with_names(known)))
    }

    fn with(sources: Rc<Files>, names: Vec<Naming>, reader: Reader) -> Opening {
        Opening { sources, names, reader, file: 0, decoded: None, offset: 0, log: None }
    }

    /// Returns the number of events that have been read.
    pub fn events(&self) -> usize {
        self.log.as_ref().map_or(self.reader.events(), Log::len)
    }

    /// Does one step. Returns the log after the last one.
    pub fn advance(&mut self) -> Result<Option<Opened>, OpenError> {
        if let Some(log) = self.log.take() {
            return Ok(Some(self.audit(log)));
        }
        let sources = self.sources.clone();
        match sources.get(self.file) {
            Some((name, bytes)) => self.read(name, bytes).map_err(|cause| ReadError { file: name.clone(), cause })?,
            None => self.log = Some(take(&mut self.reader).finish()?),
        }
        Ok(None)
    }

    /// Does all remaining steps.
    pub fn finish(mut self) -> Result<Opened, OpenError> {
        loop {
            if let Some(opened) = self.advance()? {
                return Ok(opened);
            }
        }
    }

    /// Reads the next lines of the current file.
    fn read(&mut self, name: &str, bytes: &[u8]) -> Result<(), crate::ReadErrorKind> {
        if self.offset == 0 {
            self.reader.begin_file(name);
            self.decoded = match reader::plain_lines(bytes)? {
                Cow::Borrowed(_) => None,
                Cow::Owned(lines) => Some(lines),
            };
        }
        let rest = &self.decoded.as_deref().unwrap_or(bytes)[self.offset..];
        let next_newline = rest.iter().skip(STEP_BYTES).position(|byte| *byte == b'\n');
        let length = next_newline.map_or(rest.len(), |index| STEP_BYTES + index + 1);
        self.reader.read_lines(&rest[..length])?;
        self.offset += length;
        if length == rest.len() {
            self.reader.end_file()?;
            self.file += 1;
            self.offset = 0;
        }
        Ok(())
    }

    fn audit(&mut self, log: Log) -> Opened {
        let mut types: Vec<String> = Vec::new();
        for name in (0..log.len()).map(|event| log.message_type(event)) {
            if !name.is_empty() && types.len() < MAX_MESSAGE_TYPES && !types.iter().any(|listed| listed == name) {
                types.push(name.to_owned());
            }
        }
        let report = log.report();
        let mut names = take(&mut self.names);
        for unknown in &report.unknown_names {
            if !names.iter().any(|(listed, _)| listed.name == unknown.name && listed.meanings() == unknown.meanings()) {
                names.push((unknown.clone(), None));
            }
        }
        let files = self.sources.iter().map(|(name, _)| name.clone()).collect();
        let sources = if names.is_empty() { Rc::default() } else { self.sources.clone() };
        Opened { log, report, types, files, names, sources }
    }
}
