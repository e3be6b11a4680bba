//! The reader's errors carry their cause and location as data.

use consensus_audit::{MAX_NODES, NoMessagesError, ReadErrorKind, Reader};
use serde_json::json;

#[test]
fn too_many_nodes_reports_the_file_and_the_limit() {
    let text: String = (0..=MAX_NODES).map(|node| json!({"kind": "crash", "node": node}).to_string()).collect();
    let error = Reader::default().read("a.log", text.as_bytes()).unwrap_err();
    assert_eq!(error.file, "a.log");
    assert!(matches!(error.cause, ReadErrorKind::TooManyNodes { limit: MAX_NODES }), "{error:?}");
}

#[test]
fn a_log_without_readable_messages_reports_its_first_damaged_line() {
    let mut reader = Reader::default();
    reader.read("a.log", b"starting\n{\"kind\":\"send\",\"from\":0,\n").unwrap();
    let error = reader.finish().unwrap_err();
    let NoMessagesError::Unreadable { lines, .. } = &error else { panic!("{error:?}") };
    assert_eq!((lines.file.as_str(), lines.line, lines.count), ("a.log", 2, 1));
}
