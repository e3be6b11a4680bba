//! The commands in `docs/command-line.md` are generated from the program's help.

#[path = "../../../../../tests/support/generated.rs"]
mod generated;

use crate::{repository, run_ok};

const PAGE: &str = "docs/command-line.md";
const START: &str = "<!-- help -->";

/// Returns the name and the description of each entry in one list of the help.
fn entries(list: &str) -> Vec<(&str, String)> {
    let mut entries: Vec<(&str, String)> = Vec::new();
    for line in list.lines() {
        // A description can begin on the line below its name.
        match entries.last_mut() {
            Some((_, description)) if line.starts_with("        ") => *description += &format!(" {}", line.trim()),
            _ => {
                let (name, description) = line.trim().split_once("  ").unwrap_or((line.trim(), ""));
                entries.push((name, description.to_owned()));
            }
        }
    }
    entries
}

/// Returns one paragraph of a command's help as Markdown. A list becomes a table.
fn markdown(paragraph: &str) -> String {
    if let Some(usage) = paragraph.strip_prefix("Usage: ") {
        return format!("```text\n{}\n```\n\n", usage.replace("\n       ", "\n"));
    }
    let Some((heading, list)) = paragraph.split_once(":\n") else {
        return format!("{}.\n\n", paragraph.replace('\n', " ").trim_end_matches('.'));
    };
    let entries = entries(list).into_iter().filter(|(name, _)| !name.ends_with("--help"));
    let rows: String = entries
        .map(|(name, text)| format!("| `{}` | {} |\n", name.replace('|', "\\|"), text.trim().replace('|', "\\|")))
        .collect();
    if rows.is_empty() { rows } else { format!("| {heading} | |\n|---|---|\n{rows}\n") }
}

#[test]
fn the_reference_of_the_commands_is_up_to_date() {
    let page = std::fs::read_to_string(repository(PAGE)).expect("the page");
    let (introduction, _) = page.split_once(START).expect("the start of the generated text");
    let help = run_ok(&["--help"]);
    let list = help.split("\n\n").find_map(|paragraph| paragraph.strip_prefix("Commands:\n")).expect("the commands");
    let mut text = format!("{introduction}{START}\n\n");
    for (command, _) in entries(list).into_iter().filter(|(command, _)| *command != "help") {
        text += &format!("## {command}\n\n");
        text.extend(run_ok(&[command, "--help"]).trim_end().split("\n\n").map(markdown));
    }
    generated::compare_or_update(repository(PAGE), &(text + "<!-- end -->\n"));
}
