//! Generated files. A test that writes one is called `…_is_up_to_date`: `cargo xtask update` runs the tests with such names.

use std::path::Path;

/// Compares `text` with a committed file, or writes the file if `PLAYGROUND_UPDATE` is set. A relative `path` starts in the
/// root of the repository.
pub fn compare_or_update(path: impl AsRef<Path>, text: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path);
    let committed = std::fs::read_to_string(&path).unwrap_or_default();
    if committed == text {
        return;
    }
    if std::env::var_os("PLAYGROUND_UPDATE").is_some() {
        return std::fs::write(&path, text).expect("the file can be written");
    }
    let same = committed.lines().zip(text.lines()).take_while(|(old, new)| old == new).count();
    let [old, new] = [&committed, text].map(|text| text.lines().nth(same).unwrap_or("(end of the file)"));
    panic!("{}:{}: run `cargo xtask update`\n  file: {old}\n   now: {new}", path.display(), same + 1);
}
