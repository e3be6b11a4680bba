//! Checks two generated documents: `docs/glossary.md`, and the table of question kinds in `docs/file-formats.md`.

use test_support::generated;

use consensus_presentation::glossary::{Entry, chapters};
use consensus_teaching::practice::KINDS;

const PAGE: &str = "docs/glossary.md";
/// The first heading after the generated entries.
const TABLES: &str = "## What each paper calls it";

fn line(entry: &Entry) -> String {
    let more = entry.page.map(|(title, file)| format!(" See [{title}]({file})."));
    let more = more.or(entry.further_reading().map(|reading| format!(" {reading}")));
    format!("- **{}.** {}{}\n", entry.term, entry.meaning, more.unwrap_or_default())
}

#[test]
fn the_glossary_page_is_up_to_date() {
    let page = std::fs::read_to_string(format!("{}/../../{PAGE}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let (introduction, tables) = (&page[..page.find("## ").unwrap()], &page[page.find(TABLES).unwrap()..]);
    let section = |(title, entries): (&str, Vec<&Entry>)| {
        format!("## {title}\n\n{}\n", entries.into_iter().map(line).collect::<String>())
    };
    let sections: String = chapters().into_iter().map(section).collect();
    generated::compare_or_update(PAGE, &format!("{introduction}{sections}{tables}"));
}

#[test]
fn the_table_of_question_kinds_is_up_to_date() {
    let (path, header) = ("docs/file-formats.md", "| kind | topic | what the student works out |\n|---|---|---|\n");
    let page = std::fs::read_to_string(format!("{}/../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let (before, rest) = page.split_once(header).unwrap();
    let (table, after) = rest.split_once("\n\n").unwrap();
    // The last column is written in the page itself, and is preserved.
    let description = |id: &str| {
        let row = table.lines().find(|row| row.starts_with(&format!("| `{id}` |")));
        let row = row.unwrap_or_else(|| panic!("add a row for `{id}` to {path}"));
        row.trim_end_matches(" |").rsplit(" | ").next().unwrap()
    };
    let rows: String =
        KINDS.iter().map(|kind| format!("| `{}` | {} | {} |\n", kind.id, kind.topic, description(kind.id))).collect();
    generated::compare_or_update(path, &format!("{before}{header}{rows}\n{after}"));
}
