//! Assigns the roles of student ID, name and answer to the columns of a table of homework submissions, and fills each
//! row from those columns. The roles are guessed at first, and the lecturer can override them.
//!
//! `file_columns` and `Row::source` hold the whole file. `columns` and `Row::cells` hold the part that is shown beside
//! the marks.

use super::column::{Column, Role, Selection, indices};
use super::id_column::{self, Fits};
use super::table::Table;
use super::{answer_column, name_column};
use consensus_simulation::input::InputError;

/// The maximum number of columns that a message lists.
const MAX_LISTED_COLUMNS: usize = 20;

impl Table {
    /// Returns the number of columns in the file. Column indices start at 0, but messages number columns from 1.
    pub fn width(&self) -> usize {
        self.file_columns.len()
    }

    /// Returns the name of a column, for use in messages.
    pub(crate) fn label(&self, column: usize) -> String {
        self.file_columns.get(column).map(|column| column.label(&self.file_columns)).unwrap_or_default()
    }

    /// Lists the names of `columns` for a message, with `conjunction` before the last one.
    pub(crate) fn labels(&self, columns: &[usize], conjunction: &str) -> String {
        let mut labels: Vec<String> =
            columns.iter().take(MAX_LISTED_COLUMNS).map(|column| self.label(*column)).collect();
        if columns.len() > MAX_LISTED_COLUMNS {
            labels.push("others".to_owned());
        }
        let last = labels.pop().unwrap_or_default();
        if labels.is_empty() { last } else { format!("{} {conjunction} {last}", labels.join(", ")) }
    }

    /// Resolves user input to a column index. `text` is a column number, a heading, or a unique part of a heading.
    pub(crate) fn column(&self, text: &str) -> Result<usize, InputError> {
        let found = self.matching_columns(&text.trim().to_lowercase());
        let message = match found[..] {
            [only] => return Ok(only),
            [] => {
                let all: Vec<usize> = (0..self.width()).collect();
                format!("the table has no column “{text}”; it has {}", self.labels(&all, "and"))
            }
            _ => format!("“{text}” could be {}; give the number of the column", self.labels(&found, "or")),
        };
        Err(InputError::Rejected(message))
    }

    /// Returns the columns that the lower-case `query` can mean. A number takes precedence over a whole heading, and a
    /// whole heading over a part of one.
    fn matching_columns(&self, query: &str) -> Vec<usize> {
        let number = query.strip_prefix("column ").unwrap_or(query).parse::<usize>().ok();
        if let Some(number) = number
            && (1..=self.width()).contains(&number)
        {
            return vec![number - 1];
        }

        let exact_matches = indices(self.file_columns.iter().filter(|column| column.heading.to_lowercase() == query));
        if !exact_matches.is_empty() || number.is_some() {
            return exact_matches;
        }
        indices(self.file_columns.iter().filter(|column| column.heading.to_lowercase().contains(query)))
    }

    /// Returns the columns that are used for `role`.
    pub fn taken(&self, role: Role) -> &[usize] {
        &self.selection(role).taken
    }

    /// Returns the candidate columns for `role` if the guess is ambiguous, and otherwise none. While the ID is
    /// ambiguous, no row has an ID. While the answer is ambiguous, only the [`taken`](Table::taken) columns are marked.
    pub fn ambiguous_columns(&self, role: Role) -> &[usize] {
        &self.selection(role).ambiguous
    }

    /// Overrides the columns for `role`. Several name or ID columns are concatenated. With several answer columns, the
    /// best answer counts.
    pub fn choose(&mut self, role: Role, columns: &[usize]) {
        let taken = columns.iter().copied().filter(|column| *column < self.width()).collect();
        self.selections[role as usize] = Selection { is_fixed: true, ..Selection::of(taken) };
        self.assign_roles();
    }

    /// Guesses the ID column again, this time using the IDs recorded in the students' links, and makes the result
    /// final. Does nothing if the column has already been chosen.
    pub(crate) fn find_ids(&mut self, fits: Fits<'_>) {
        if self.is_id_column_provisional() {
            self.selections[Role::Id as usize] =
                Selection { is_fixed: true, ..id_column::find(&self.file_columns, &self.rows, fits) };
            self.assign_roles();
        }
    }

    /// Returns whether the ID column is still a provisional guess, made without looking at the links.
    pub(crate) fn is_id_column_provisional(&self) -> bool {
        !self.selection(Role::Id).is_fixed
    }

    /// Returns the last of the [`notices`](Table::notices), which says which column has which role. A simple list of
    /// names and links has no such notice.
    pub fn roles_notice(&self) -> Option<&str> {
        self.roles_notice.as_deref()
    }

    fn selection(&self, role: Role) -> &Selection {
        &self.selections[role as usize]
    }

    /// Guesses the columns that are not chosen, and fills the rows from them.
    ///
    /// The order matters: names are located relative to the answers, and IDs are judged by how well they distinguish
    /// the names.
    pub(super) fn assign_roles(&mut self) {
        if !self.selection(Role::Answer).is_fixed {
            self.selections[Role::Answer as usize] = match self.heading_width {
                0 => answer_column::find_without_heading(&self.file_columns, &self.rows),
                heading_width => answer_column::find_with_heading(&self.file_columns, heading_width, &self.rows),
            };
        }
        if !self.selection(Role::Name).is_fixed {
            self.selections[Role::Name as usize] = Selection::of(match self.heading_width {
                0 => name_column::find_without_heading(&self.file_columns, self.taken(Role::Answer)),
                _ => name_column::find_with_heading(&self.file_columns),
            });
        }
        self.fill_answers();
        self.fill_names();
        if self.is_id_column_provisional() {
            // The links are not decoded yet, so no cell matches the ID in a link.
            self.selections[Role::Id as usize] = id_column::find(&self.file_columns, &self.rows, &|_, _| None);
        }
        let ids = self.taken(Role::Id).to_vec();
        for row in &mut self.rows {
            row.id = row.joined_labels(&ids);
        }
        self.fill_cells();

        // Replace the notice about the previous roles.
        self.notices.retain(|notice| Some(notice) != self.roles_notice.as_ref());
        self.roles_notice = self.describe_roles();
        self.notices.extend(self.roles_notice.clone());
    }

    /// Collects each row's answers, and notes any link that the student put into another column.
    fn fill_answers(&mut self) {
        let answers = self.taken(Role::Answer).to_vec();
        let unmarked_columns = self.unmarked_link_columns();
        let may_shift = self.has_heading_row() && !self.selection(Role::Answer).is_fixed;
        for row in &mut self.rows {
            row.collect_answers(&answers);

            // A comma in a name without quotes moves the other cells to the right.
            let row_width = row.source.iter().rposition(|cell| !cell.text.is_empty()).map_or(0, |last| last + 1);
            let extra_cells = if may_shift { row_width.saturating_sub(self.heading_width) } else { 0 };
            let mut answer_columns = answers.clone();
            if extra_cells > 0 && row.links().next().is_none() {
                for index in &mut answer_columns {
                    *index += extra_cells;
                }
                row.collect_answers(&answer_columns);
            }

            let has_link = |index: &usize| {
                !answer_columns.contains(index) && row.source.get(*index).is_some_and(|cell| cell.has_link())
            };
            row.unmarked_link_column =
                unmarked_columns.iter().find(|(index, _)| has_link(index)).map(|(_, label)| label.clone());
        }
    }

    /// Returns the index and label of each column that has students' links but is not an answer column.
    fn unmarked_link_columns(&self) -> Vec<(usize, String)> {
        let mut unmarked = Vec::new();
        for column in &self.file_columns {
            let is_answer = self.taken(Role::Answer).contains(&column.index);
            if column.link_count > 0 && !is_answer && !answer_column::has_teacher_links(column) {
                unmarked.push((column.index, column.label(&self.file_columns)));
            }
        }
        unmarked
    }

    fn fill_names(&mut self) {
        let Selection { taken, is_fixed, .. } = self.selection(Role::Name).clone();
        let fallback = if is_fixed { Vec::new() } else { name_column::fallback(&self.file_columns) };
        for row in &mut self.rows {
            let name = row.name_in(&taken).or_else(|| row.name_in(&fallback));
            row.name = name.unwrap_or_else(|| format!("line {}", row.line));
        }
    }

    /// Fills in the headings and cells for display and export, omitting blank columns and those with only answers.
    fn fill_cells(&mut self) {
        let answers = self.taken(Role::Answer).to_vec();
        let names = self.taken(Role::Name).to_vec();
        let kept: Vec<&Column> = self.file_columns.iter().filter(|column| self.is_displayed(column)).collect();

        self.columns = match kept[..] {
            [] => vec!["Name".to_owned()],
            [_] if !self.has_heading_row() => vec!["Name".to_owned()],
            _ if !self.has_heading_row() => kept.iter().map(|column| format!("Column {}", column.index + 1)).collect(),
            _ => kept.iter().map(|column| column.heading.clone()).collect(),
        };
        self.identifying = kept.iter().map(|column| column.has_identity_heading).collect();
        let has_heading_row = self.has_heading_row();
        for row in &mut self.rows {
            let text = |column: &&Column| {
                let cell = row.source.get(column.index)?;
                // If a cell has both the name and the link, show only the name.
                let is_name = names.contains(&column.index) && answers.contains(&column.index);
                Some(if is_name { cell.label.clone() } else { cell.text.clone() })
            };
            row.cells = kept.iter().map_while(text).collect();
            if kept.is_empty() || (!has_heading_row && row.cells.iter().all(String::is_empty)) {
                row.cells = vec![row.name.clone()];
            }
        }
    }

    fn is_displayed(&self, column: &Column) -> bool {
        if !self.taken(Role::Answer).contains(&column.index) {
            return !column.heading.is_empty() || !column.is_blank();
        }
        // An answer column is displayed only if it contains more than answers.
        let is_name_column = self.taken(Role::Name).contains(&column.index);
        let may_have_names = !self.has_heading_row() && column.label_count > 0;
        column.plain_text_count > 0 || is_name_column || may_have_names
    }

    /// Builds the text of [`Table::roles_notice`].
    fn describe_roles(&self) -> Option<String> {
        let describe = |role: &Role| match self.selection(*role) {
            Selection { ambiguous, .. } if !ambiguous.is_empty() => {
                Some(format!("{} for the {}", self.labels(ambiguous, "or"), role.word()))
            }
            Selection { taken, .. } if taken.is_empty() => None,
            Selection { taken, .. } => Some(format!("{} for the {}", self.labels(taken, "and"), role.word())),
        };
        let is_list = !self.has_heading_row() && self.width() <= 2 && self.ambiguous_columns(Role::Answer).is_empty();
        if is_list {
            return None;
        }
        let roles: Vec<String> = Role::ALL.iter().filter_map(describe).collect();
        Some(format!("the columns taken are {}", roles.join("; ")))
    }
}
