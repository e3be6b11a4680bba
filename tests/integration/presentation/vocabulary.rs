//! Checks that user-facing text uses an informal word, such as "liar", only together with the technical term, such as
//! "Byzantine", and that pseudocode variables are single words.

use std::path::{Path, PathBuf};

/// Groups of informal words, each with the technical terms of which one must appear in the same text.
const TERMS: [(&str, &[&str]); 3] = [
    ("liar liars lie lies lying two-faced face faces", &["byzantine", "equivocat"]),
    ("fork forks forked", &["diverge"]),
    ("storm storms calm", &["gst", "stable"]),
];

/// Prefixes of exempt texts: released report values and rule texts, and errors that start with a setting's name.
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

fn lacks_technical_term(text: &str) -> bool {
    let text = text.to_lowercase();
    // Placeholders such as `{liar}` and names such as `first_liar` are not words.
    let words: Vec<_> =
        text.split(|character: char| !character.is_alphanumeric() && !"-_{}".contains(character)).collect();
    TERMS.iter().any(|(informal, terms)| {
        informal.split(' ').any(|word| words.contains(&word)) && !terms.iter().any(|term| text.contains(term))
    })
}

#[test]
fn informal_words_appear_only_with_the_technical_term() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut found = Vec::new();
    for file in test_support::sources::folders().iter().chain([&root.join("www")]).flat_map(|folder| files(folder)) {
        if file.extension().is_some_and(|extension| extension == "rs" || extension == "json")
            && !file.ends_with("tests.rs")
        {
            let mut texts = texts(&std::fs::read_to_string(&file).unwrap());
            texts.retain(|text| lacks_technical_term(text) && !ALLOWED.iter().any(|start| text.starts_with(start)));
            found.extend(texts.iter().map(|text| format!("{}: {text}", file.strip_prefix(&root).unwrap().display())));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn each_variable_in_the_pseudocode_is_one_word() {
    use consensus_protocols::protocol::pseudocode::Declared;
    for protocol in consensus_protocols::protocols::registry::ALL {
        let Some(pseudocode) = protocol.pseudocode() else { continue };
        let all = pseudocode.declarations();
        let variables = all.iter().filter(|declared| matches!(declared.kind, Declared::Durable | Declared::Volatile));
        for declared in variables {
            let shown = consensus_narration::algorithm::with_identifiers(protocol, declared.name());
            assert!(!shown.contains(' '), "{}: {shown}", protocol.id);
        }
    }
}
