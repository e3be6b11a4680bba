//! Checks the documentation against the code. `README.md` and `docs/glossary.md` must list every protocol, and the
//! tests, files and UI labels that the documentation mentions must exist.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::Problem;
use consensus_protocols::protocols::registry;
use test_support::sources;

/// Returns the row of one protocol in the glossary.
fn glossary_row(info: &AnyProtocol) -> String {
    let messages = info.message_kinds().iter().map(|kind| kind.name).collect();
    let word = |word: Option<&'static str>| word.unwrap_or("–");
    let code = |words: Vec<&str>| words.iter().map(|word| format!("`{word}`")).collect::<Vec<_>>().join(", ");
    let (epoch, position, leader) = (word(info.epoch_word), info.position_word, word(info.leader_word));
    let id = info.id;
    format!("| `{id}` | {epoch} | {position} | {leader} | {} | {} |", code(messages), code(info.timers()))
}

/// Reads a file of `docs/`.
pub(super) fn document(name: &str) -> String {
    std::fs::read_to_string(format!("{}/../../docs/{name}", env!("CARGO_MANIFEST_DIR"))).expect("a document")
}

/// Returns `text` with new rows in the table that has this header. The table ends at the next empty line.
pub(super) fn with_rows(text: &str, header: &str, rows: &[String]) -> String {
    let (before, rest) = text.split_once(header).expect("the header of the table");
    let (_, after) = rest.split_once("\n\n").expect("text after the table");
    format!("{before}{header}{}\n\n{after}", rows.join("\n"))
}

#[test]
fn the_glossary_is_up_to_date() {
    let header = "| id | epoch | position | leader | messages | timers |\n|---|---|---|---|---|---|\n";
    let rows: Vec<String> = registry::ALL.iter().map(|info| glossary_row(info)).collect();
    super::compare_or_update("docs/glossary.md", &with_rows(&document("glossary.md"), header, &rows));
}

#[test]
fn the_readme_is_up_to_date() {
    let problems = [
        ("Replicated log", Problem::Replication),
        ("One decision", Problem::Consensus),
        ("Broadcast", Problem::Broadcast),
    ];
    let rows = problems.map(|(name, problem)| {
        let protocols = registry::ALL.iter().filter(|info| info.problem == problem);
        let protocols = protocols.map(|info| info.title.trim_end_matches(" broadcast"));
        format!("| {name} | {} |", protocols.collect::<Vec<_>>().join(", "))
    });
    let text = with_rows(&document("../README.md"), "| Problem | Protocols |\n|---|---|\n", &rows);
    super::compare_or_update("README.md", &text);
}

/// Appends all Rust code in `folder` to `all`.
fn append_sources(folder: &std::path::Path, all: &mut String) {
    for entry in std::fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            append_sources(&path, all);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            all.push_str(&std::fs::read_to_string(&path).expect("text"));
        }
    }
}

/// The last column of each table names the tests.
#[test]
fn every_deviation_is_pinned_by_a_test() {
    let mut tests = String::new();
    for folder in [".", "../../crates", "../../addons"] {
        append_sources(&std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &mut tests);
    }
    let file = document("deviations.md");
    let mut rows = 0;
    for line in file.lines().filter(|line| line.starts_with("| ") && !line.starts_with("| #")) {
        let test_names = line.trim_end_matches(" |").rsplit(" | ").next().expect("a last column");
        for name in test_names.split(", ").map(|name| name.trim_matches('`')) {
            assert!(tests.contains(&format!("fn {name}()")), "no test is called {name}: {line}");
        }
        rows += 1;
    }
    assert!(rows >= 10, "{rows}");
}

/// Returns the words in backquotes that begin with one of the project's folders.
fn quoted_paths(text: &str) -> impl Iterator<Item = &str> {
    const FOLDERS: [&str; 8] = ["crates/", "addons/", "src/", "www/", "tests/", "docs/", "tools/", "benches/"];
    text.split('`').skip(1).step_by(2).filter(|word| {
        FOLDERS.iter().any(|folder| word.starts_with(folder)) && !word.contains(['<', '*', ' ', '…', '{'])
    })
}

/// Returns the paths that a document names: the targets of its relative links, and the quoted paths.
fn named_paths(folder: &str, text: &str) -> Vec<String> {
    let links = text.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
    let links = links.filter(|link| !link.is_empty() && !link.contains("://")).map(|link| format!("{folder}{link}"));
    links.chain(quoted_paths(text).map(str::to_string)).collect()
}

#[test]
fn documents_name_files_that_exist() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let documents = std::fs::read_dir(root.join("docs")).expect("docs");
    let documents = documents.map(|entry| format!("docs/{}", entry.expect("an entry").file_name().display()));
    let documents = documents.filter(|name| name.ends_with(".md"));
    let mut missing = Vec::new();
    let mut named = 0;
    for name in documents.chain(["README.md", "CONTRIBUTING.md"].map(str::to_string)) {
        let text = std::fs::read_to_string(root.join(&name)).expect("a document");
        for path in named_paths(if name.starts_with("docs/") { "docs/" } else { "" }, &text) {
            named += 1;
            let is_saved_by_reader = text.replace('\n', " ").contains(&format!(" as `{path}`:"));
            if !is_saved_by_reader && !root.join(&path).exists() {
                missing.push(format!("{name}: {path}"));
            }
        }
    }
    assert!(named >= 50, "{named}");
    assert!(missing.is_empty(), "these files do not exist:\n{}", missing.join("\n"));
}

/// A path in a comment is relative to the repository root or to its crate.
#[test]
fn comments_name_files_that_exist() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let others = ["src", "tests", "tools/xtask"].map(|folder| root.join(folder));
    let mut missing = Vec::new();
    for folder in sources::packages("crates").chain(sources::packages("addons")).chain(others) {
        let mut code = String::new();
        append_sources(&folder, &mut code);
        let comments = code.lines().map(str::trim_start).filter(|line| line.starts_with("//"));
        let is_missing = |path: &&str| !folder.join(path).exists() && !root.join(path).exists();
        missing.extend(comments.flat_map(quoted_paths).filter(is_missing).map(str::to_owned));
    }
    assert!(missing.is_empty(), "comments name files that do not exist: {missing:?}");
}

/// Bold text is treated as a UI label, unless it is a whole sentence or begins a paragraph or a list item.
#[test]
fn the_manual_names_labels_that_exist() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut code = String::new();
    for folder in [
        "src",
        "crates/views/src",
        "crates/narration/src",
        "crates/stage/src",
        "crates/presentation/src",
        "crates/figures/src",
        "addons",
    ] {
        append_sources(&root.join(folder), &mut code);
    }
    let pages = document("SUMMARY.md");
    let (guides, _) = pages.split_once("# Reference").expect("the reference");
    let mut missing = Vec::new();
    let mut labels = 0;
    for name in named_paths("", guides).into_iter().chain(["../README.md".to_owned()]) {
        for line in document(&name).lines() {
            let parts: Vec<&str> = line.split("**").collect();
            for pair in
                parts.as_chunks::<2>().0.iter().filter(|pair| !["", "- "].contains(&pair[0]) && !pair[1].ends_with('.'))
            {
                labels += 1;
                // Each protocol has its own word for the leader.
                let spellings = ["leader", "{word}", "{}"].map(|word| pair[1].replace("leader", word));
                if !spellings.iter().any(|label| code.contains(&format!("\"{label}\""))) {
                    missing.push(format!("{name}: {}", pair[1]));
                }
            }
        }
    }
    assert!(labels >= 50, "{labels}");
    assert!(missing.is_empty(), "the page has no such labels:\n{}", missing.join("\n"));
}
