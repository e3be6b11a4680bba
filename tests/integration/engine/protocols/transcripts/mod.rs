//! Transcript tests: text files of commands, each followed by the engine's expected output. The files are
//! `tests/integration/engine/testdata/<protocol>/*.txt`, and `cargo xtask update` regenerates their output.
//!
//! A file begins with a JSON scenario (without `script` and `stop`) and a blank line. After that, `> …` is a command,
//! `# …` is a comment, and everything else is output. Most commands are script steps, with positional or named fields:
//!
//! ```text
//! > propose 0 red          > crash 1                > partition 0,1 2,3,4
//! > deliver kind=Prepare from=0 count=all           > fire 1 Retry
//! > run 300                (advances by 300 ms; not under the manual scheduler)
//! > show [node]   > log   > delivered   > leaders   > flights   > properties   > stalled
//! ```

mod engine;
mod queries;

use engine::Engine;
use std::path::{Path, PathBuf};

/// Returns the transcript with the same commands and the engine's current output.
fn replay(text: &str) -> String {
    let (header, commands) = text.split_once("\n\n").expect("a scenario, a blank line, commands");
    let mut engine = Engine::new(header);
    let mut output = format!("{header}\n");
    for line in commands.lines() {
        if line.starts_with('#') {
            // Leave no blank line between a comment and the command that follows it.
            let separator = if output.lines().last().is_some_and(|last| last.starts_with('#')) { "" } else { "\n" };
            output += &format!("{separator}{line}\n");
        } else if let Some(command) = line.strip_prefix("> ") {
            let separator = if output.lines().last().is_some_and(|last| last.starts_with('#')) { "" } else { "\n" };
            output += &format!("{separator}> {command}\n{}", engine.answer(command));
        }
    }
    output
}

fn transcripts(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() && !path.ends_with("histories") {
            found.extend(transcripts(&path));
        } else if path.extension().is_some_and(|extension| extension == "txt") && path.parent() != Some(&root()) {
            found.push(path);
        }
    }
    found.sort();
    found
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("engine/testdata")
}

#[test]
fn every_transcript_is_up_to_date() {
    let files = transcripts(&root());
    assert!(files.len() >= 15, "only {} transcripts", files.len());
    for path in files {
        let written = std::fs::read_to_string(&path).unwrap();
        test_support::generated::compare_or_update(path, &replay(&written));
    }
}

#[test]
fn an_invalid_command_prints_an_error_and_changes_nothing() {
    let header = "{\"version\": 1, \"title\": \"t\", \"protocol\": \"paxos\", \"nodes\": 3, \"seed\": 1,\n \
                  \"network\": {\"model\": \"asynchronous\", \"scheduler\": \"manual\"}}";
    let mut engine = Engine::new(header);
    assert_eq!(engine.answer("deliver kind=Accept"), "refused: deliver: no message in flight of kind Accept\n");
    assert_eq!(engine.answer("propose 3 x"), "refused: node: expected a node from 0 to 2, found 3\n");
    assert_eq!(engine.answer("fly 0"), "refused: no such command\n");
    let proposed = engine.answer("propose 0 x");
    assert!(proposed.starts_with("a client sends a request to n0\n"), "{proposed}");
    assert!(engine.answer("deliver kind=Prepare to=1").contains("n1 receives Prepare from n0"));
}
