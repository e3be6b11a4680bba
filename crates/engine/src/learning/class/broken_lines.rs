//! Joins links that a mail program or an editor has broken over lines, so that their pieces do not become students.

use super::CLAIM;
use consensus_simulation::scenario::link;

/// Puts each link on its first line. Empty lines take the place of the pieces, so the other lines keep their numbers.
pub fn join(text: &str) -> String {
    join_lines(&join_runs(&join_lines(text, continues_address)), continues_claim)
}

/// Puts each run that was broken over lines on its first line. The other lines keep their numbers.
fn join_runs(text: &str) -> String {
    let mut joined = String::with_capacity(text.len());
    let (mut copied, mut owed_lines) = (0, 0);
    let copy = |joined: &mut String, part: &str, owed_lines: &mut usize| match part.split_once('\n') {
        Some((end_of_line, rest)) => joined.extend([end_of_line, &"\n".repeat(1 + std::mem::take(owed_lines)), rest]),
        None => joined.push_str(part),
    };
    for found in link::find(text) {
        let breaks = text[found.span.clone()].matches('\n').count();
        if breaks > 0 {
            copy(&mut joined, &text[copied..found.span.start], &mut owed_lines);
            joined.extend([found.address, found.run]);
            (copied, owed_lines) = (found.span.end, owed_lines + breaks);
        }
    }
    copy(&mut joined, &text[copied..], &mut owed_lines);
    joined
}

/// Appends each line to the one before it if it `continues` that one's last word.
fn join_lines(text: &str, continues: fn(&str, &str) -> bool) -> String {
    let mut joined = String::with_capacity(text.len() + 1);
    let (mut last_word, mut owed_lines) = ("", 0);
    for line in text.lines() {
        if !line.is_empty() {
            if !continues(last_word, line) {
                joined.extend(std::iter::repeat_n('\n', std::mem::take(&mut owed_lines)));
            }
            joined.push_str(line);
            last_word = line.rsplit(ends_word).next().unwrap_or_default();
        }
        owed_lines += 1;
    }
    joined + "\n"
}

fn ends_word(letter: char) -> bool {
    letter.is_whitespace() || ",;|\"".contains(letter)
}

/// Returns whether `line` has the run of an address that has none so far.
fn continues_address(address: &str, line: &str) -> bool {
    let word = line.split(ends_word).next().unwrap_or_default();
    let has_run = |text: &str| link::find(text).next().is_some();
    address.contains("://") && !word.contains("://") && !has_run(address) && has_run(&format!("{address}{word}"))
}

/// Returns whether `line` is the rest of the claim after a run.
fn continues_claim(link: &str, line: &str) -> bool {
    let Some((_, run)) = link.split_once("#v") else { return false };
    let parameters = format!("{}{line}", run.find('&').map_or("", |at| &run[at..]));
    parameters.starts_with('&') && parameters.ends_with(&format!("&{CLAIM}")) && !line.contains(['#', ' '])
}
