//! Provides files and links as people save and send them.

use consensus_engine::learning::Challenge;
use consensus_simulation::scenario::link;
use std::path::Path;
use std::sync::LazyLock;

/// Reads a fixture from `tests/support/testdata/files`.
pub fn case(name: &str) -> Vec<u8> {
    std::fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("testdata/files").join(name)).expect(name)
}

/// Returns a challenge that comes with the playground.
pub fn challenge(id: &str) -> Challenge {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../www/challenges/{id}.json"));
    Challenge::from_json(&std::fs::read_to_string(path).expect(id)).expect(id)
}

/// Returns the link of a challenge's reference solution.
pub fn solution(id: &str) -> String {
    link::try_encode(&challenge(id).solved().unwrap()).unwrap()
}

/// The URL fragment, including `#`, of a run that solves the challenge "Unseat a leader".
pub static RUN: LazyLock<String> = LazyLock::new(|| solution("unseat-a-leader"));

/// The part of the URL that precedes [`RUN`].
pub const ADDRESS: &str = "https://example.org/playground/?challenge=unseat-a-leader";

/// Breaks a text into lines of `width` characters, with `gap` between them.
pub fn wrap(text: &str, width: usize, gap: &str) -> String {
    text.as_bytes().chunks(width).map(|line| std::str::from_utf8(line).unwrap()).collect::<Vec<_>>().join(gap)
}

pub fn utf_16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}
