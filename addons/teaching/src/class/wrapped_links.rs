//! Rejoins submitted links that a mail program or an editor has wrapped, so that the pieces are not read as extra rows.
//!
//! A link has three parts, each of which may be wrapped: the URL of the page, the encoded run (`#v2.…`), and parameters
//! such as `&impossible`, the student's claim that the task has no solution.

use super::CLAIM;
use consensus_simulation::scenario::link;

/// Moves each wrapped link onto its first line, and inserts empty lines so that later line numbers do not change.
pub(super) fn join(text: &str) -> String {
    let text = join_lines(text, continues_url);
    let text = join_runs(&text);
    join_lines(&text, continues_claim)
}

/// Moves each wrapped encoded run onto its first line, preserving later line numbers.
fn join_runs(text: &str) -> String {
    let mut joined = String::with_capacity(text.len());
    let mut copied_until = 0;
    let mut pending_newlines = 0;
    for found in link::find(text) {
        let breaks = text[found.span.clone()].matches('\n').count();
        if breaks > 0 {
            push_restoring_newlines(&mut joined, &text[copied_until..found.span.start], &mut pending_newlines);
            joined.extend([found.address, found.run]);
            copied_until = found.span.end;
            pending_newlines += breaks;
        }
    }
    push_restoring_newlines(&mut joined, &text[copied_until..], &mut pending_newlines);
    joined
}

/// Appends `part` to `output`. If `part` has a line break, the newlines that were removed earlier are inserted there.
fn push_restoring_newlines(output: &mut String, part: &str, pending_newlines: &mut usize) {
    let Some((end_of_line, rest)) = part.split_once('\n') else {
        output.push_str(part);
        return;
    };
    let newlines = "\n".repeat(1 + std::mem::take(pending_newlines));
    output.extend([end_of_line, newlines.as_str(), rest]);
}

/// Appends a line to the previous one if `continues(last_word, line)` holds for the previous line's last word.
fn join_lines(text: &str, continues: fn(&str, &str) -> bool) -> String {
    let mut joined = String::with_capacity(text.len() + 1);
    let mut last_word = "";
    let mut pending_newlines = 0;
    for line in text.lines() {
        if !line.is_empty() {
            if !continues(last_word, line) {
                joined.extend(std::iter::repeat_n('\n', std::mem::take(&mut pending_newlines)));
            }
            joined.push_str(line);
            last_word = line.rsplit(ends_word).next().unwrap_or_default();
        }
        pending_newlines += 1;
    }
    joined + "\n"
}

fn ends_word(character: char) -> bool {
    character.is_whitespace() || ",;|\"".contains(character)
}

/// Returns whether `url` lacks an encoded run, and `line` begins with the rest of the link.
fn continues_url(url: &str, line: &str) -> bool {
    let word = line.split(ends_word).next().unwrap_or_default();
    let has_run = |text: &str| link::find(text).next().is_some();
    url.contains("://") && !word.contains("://") && !has_run(url) && has_run(&format!("{url}{word}"))
}

/// Returns whether `line` completes the parameters of `link` so that they end in `&impossible`.
fn continues_claim(link: &str, line: &str) -> bool {
    let Some((_, run)) = link.split_once("#v") else { return false };
    let parameters = format!("{}{line}", run.find('&').map_or("", |at| &run[at..]));
    parameters.starts_with('&') && parameters.ends_with(&format!("&{CLAIM}")) && !line.contains(['#', ' '])
}
