//! Guesses which columns of a table of homework submissions make up a student's display name. All functions return
//! column indices.

use super::column::{Column, indices};
use super::meaning::Meaning;

/// Selects the columns with common headings such as "Name" or "Student ID". If none of them holds a name, as in an
/// anonymous form, also selects the columns whose heading is a longer question about the name.
pub(crate) fn find_with_heading(columns: &[Column]) -> Vec<usize> {
    let with_text = || columns.iter().filter(|column| column.label_count > 0 && !column.is_counter);
    let has_name = with_text().any(|column| column.has_identity_heading && column.meaning == Meaning::Name);
    let names = indices(
        with_text().filter(|column| column.has_identity_heading || (!has_name && column.meaning == Meaning::Name)),
    );
    if names.is_empty() { fallback(columns) } else { names }
}

/// Selects the name columns of a table without a heading row. If there is a name to the left of the answers, text to
/// their right is treated as a remark, unless it looks like an ID.
pub(crate) fn find_without_heading(columns: &[Column], answers: &[usize]) -> Vec<usize> {
    // The first of the answer columns with the most links.
    let main_answer =
        answers.iter().rev().max_by_key(|index| columns[**index].link_count).map_or(usize::MAX, |index| *index);

    let mut names: Vec<&Column> = columns.iter().filter(|column| column.label_count > 0).collect();
    let has_name_before_answer = names.iter().any(|column| column.index < main_answer && !column.has_ids);
    if has_name_before_answer {
        names.retain(|column| column.index <= main_answer || column.has_ids);
    }

    // Next to a real name, the form's response counter adds nothing.
    if names.iter().any(|column| !column.has_ids) {
        names.retain(|column| !column.is_counter);
    }
    indices(names)
}

/// Selects the columns to use if the regular name columns are empty: any text that may name the student, or else the
/// form's response counter, or else any text at all.
pub(super) fn fallback(columns: &[Column]) -> Vec<usize> {
    let with_text = || columns.iter().filter(|column| column.label_count > 0);
    let may_name_student = |column: &&Column| {
        // Text beside a link is a name only if each cell has it.
        let is_answer =
            column.meaning == Meaning::Answer && column.label_count < column.link_count + column.plain_text_count;
        !column.is_counter && !is_answer && !column.meaning.is_irrelevant()
    };
    let choices = [
        indices(with_text().filter(may_name_student)),
        indices(with_text().filter(|column| column.is_counter)),
        indices(with_text()),
    ];
    choices.into_iter().find(|names| !names.is_empty()).unwrap_or_default()
}
