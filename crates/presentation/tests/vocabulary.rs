//! A plain word may stand beside the field's word, but never in its place.

use std::path::{Path, PathBuf};

/// Plain words, and the field's words of which one must be in the same text.
const TERMS: [(&str, &[&str]); 3] = [
    ("liar liars lie lies lying two-faced face faces", &["byzantine", "equivocat"]),
    ("fork forks forked", &["diverge"]),
    ("storm storms calm", &["gst", "stable"]),
];

/// Released values of a report's fields and of a rule, and errors that begin with the name of a setting.
const ALLOWED: &[&str] = &[
    "lying nodes",
    "A node may crash, but it never lies.",
    "Fewer than a third of the nodes lie.",
    "With promises from a majority the leader proposes again",
    "liars must be",
    "liars cannot be",
];

fn files(path: &Path) -> Vec<PathBuf> {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| files(&entry.unwrap().path())).collect(),
        Err(_) => vec![path.to_owned()],
    }
}

/// Returns the strings of a Rust or JSON file that have several words, without those of comments and tests.
fn texts(source: &str) -> Vec<String> {
    let lines = source.lines().take_while(|line| *line != "mod tests {");
    let code: String = lines.map(str::trim_start).filter(|line| !line.starts_with("//")).collect();
    let code = code.replace(r"\\", "").replace(r#"'"'"#, "").replace(r#"\""#, "");
    code.split('"').skip(1).step_by(2).filter(|text| text.contains(' ')).map(str::to_owned).collect()
}

fn lacks_the_fields_word(text: &str) -> bool {
    let text = text.to_lowercase();
    // Placeholders such as `{liar}` and names such as `first_liar` are not words.
    let words: Vec<_> = text.split(|letter: char| !letter.is_alphanumeric() && !"-_{}".contains(letter)).collect();
    TERMS.iter().any(|(plain, terms)| {
        plain.split(' ').any(|word| words.contains(&word)) && !terms.iter().any(|term| text.contains(term))
    })
}

#[test]
fn a_plain_word_stands_only_beside_the_fields_word() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut found = Vec::new();
    for file in crate::source_folders().iter().chain([&root.join("www")]).flat_map(|folder| files(folder)) {
        if file.extension().is_some_and(|ending| ending == "rs" || ending == "json") && !file.ends_with("tests.rs") {
            let mut texts = texts(&std::fs::read_to_string(&file).unwrap());
            texts.retain(|text| lacks_the_fields_word(text) && !ALLOWED.iter().any(|start| text.starts_with(start)));
            found.extend(texts.iter().map(|text| format!("{}: {text}", file.strip_prefix(&root).unwrap().display())));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn each_variable_in_the_pseudocode_is_one_word() {
    use consensus_engine::protocol::pseudocode::Declared;
    for protocol in consensus_engine::protocols::registry::ALL {
        let all = protocol.pseudocode().unwrap().declarations();
        let variables = all.iter().filter(|declared| matches!(declared.kind, Declared::Durable | Declared::Volatile));
        for declared in variables {
            let shown = consensus_presentation::algorithm::internal::with_identifiers(protocol, declared.name());
            assert!(!shown.contains(' '), "{}: {shown}", protocol.id);
        }
    }
}
