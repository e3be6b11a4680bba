//! The columns that a table takes for the ID, the name and the answer: guessed at first, or chosen by the lecturer.

use super::column::{Column, Pick, Role};
use super::id_column::{self, Fits};
use super::table::Table;
use super::{answer_column, name_column};
use consensus_simulation::input::InputError;

/// A sentence names at most this many columns.
const LISTED: usize = 20;

impl Table {
    /// Returns the number of columns in the file. The methods here count them from 0, and sentences from 1.
    pub fn width(&self) -> usize {
        self.all.len()
    }

    /// Names a column of the file in a sentence.
    pub fn label(&self, column: usize) -> String {
        self.all.get(column).map(|own| own.label(&self.all)).unwrap_or_default()
    }

    /// Names columns of the file in a sentence, with `conjunction` before the last one.
    pub fn labels(&self, columns: &[usize], conjunction: &str) -> String {
        let mut labels: Vec<String> = columns.iter().take(LISTED).map(|column| self.label(*column)).collect();
        labels.extend((columns.len() > LISTED).then(|| "others".to_owned()));
        let last = labels.pop().unwrap_or_default();
        if labels.is_empty() { last } else { format!("{} {conjunction} {last}", labels.join(", ")) }
    }

    /// Returns the column of the file that a person means by its number, its heading, or a part that only its heading
    /// has.
    pub fn column(&self, text: &str) -> Result<usize, InputError> {
        let wanted = text.trim().to_lowercase();
        let number = wanted.strip_prefix("column ").unwrap_or(&wanted).parse::<usize>().ok();
        let with = |test: &dyn Fn(&str) -> bool| -> Vec<usize> {
            (0..self.width()).filter(|index| test(&self.all[*index].heading.to_lowercase())).collect()
        };
        let mut found = match number {
            Some(number) if (1..=self.width()).contains(&number) => vec![number - 1],
            _ => with(&|heading| heading == wanted),
        };
        if found.is_empty() && number.is_none() {
            found = with(&|heading| heading.contains(&wanted));
        }
        Err(InputError::Refused(match found[..] {
            [only] => return Ok(only),
            [] => {
                let all: Vec<usize> = (0..self.width()).collect();
                format!("the table has no column “{text}”; it has {}", self.labels(&all, "and"))
            }
            _ => format!("“{text}” could be {}; give the number of the column", self.labels(&found, "or")),
        }))
    }

    /// Returns the columns of the file that are taken for a role.
    pub fn taken(&self, role: Role) -> &[usize] {
        &self.pick(role).taken
    }

    /// Returns the columns that could be meant for a role if the table does not tell, and otherwise none. Until somebody
    /// chooses, no row has an ID, or all these columns count as the answer.
    pub fn doubt(&self, role: Role) -> &[usize] {
        &self.pick(role).doubt
    }

    /// Takes these columns of the file for a role. Several columns make one name or one ID, and of several answers the
    /// best one counts.
    pub fn choose(&mut self, role: Role, columns: &[usize]) {
        let taken = columns.iter().copied().filter(|column| *column < self.width()).collect();
        self.picks[role as usize] = Pick { is_chosen: true, ..Pick::of(taken) };
        self.arrange();
    }

    /// Guesses the column of the IDs again, now with the IDs for which the links were made, and keeps the result. A column
    /// that was chosen stays.
    pub fn find_ids(&mut self, fits: Fits<'_>) {
        if self.ids_are_open() {
            self.picks[Role::Id as usize] = Pick { is_chosen: true, ..id_column::find(&self.all, &self.rows, fits) };
            self.arrange();
        }
    }

    /// Returns whether the column of the IDs is guessed from the headings alone.
    pub fn ids_are_open(&self) -> bool {
        !self.pick(Role::Id).is_chosen
    }

    /// Returns the last of the [`notices`](Table::notices), which names the columns that are taken. A list of names and
    /// links has none.
    pub fn roles_notice(&self) -> Option<&str> {
        self.roles_notice.as_deref()
    }

    fn pick(&self, role: Role) -> &Pick {
        &self.picks[role as usize]
    }

    /// Guesses the columns that are not chosen, and fills the rows from them.
    pub(super) fn arrange(&mut self) {
        if !self.pick(Role::Answer).is_chosen {
            self.picks[Role::Answer as usize] = match self.headed {
                0 => answer_column::in_list(&self.all, &self.rows),
                headed => answer_column::under_heading(&self.all, headed, &self.rows),
            };
        }
        if !self.pick(Role::Name).is_chosen {
            self.picks[Role::Name as usize] = Pick::of(match self.headed {
                0 => name_column::in_list(&self.all, self.taken(Role::Answer)),
                _ => name_column::under_heading(&self.all),
            });
        }
        self.fill_answers();
        self.fill_names();
        if self.ids_are_open() {
            self.picks[Role::Id as usize] = id_column::find(&self.all, &self.rows, &|_, _| None);
        }
        let ids = self.taken(Role::Id).to_vec();
        self.rows.iter_mut().for_each(|row| row.id = row.joined(&ids));
        self.fill_cells();
        self.notices.retain(|notice| Some(notice) != self.roles_notice.as_ref());
        self.roles_notice = self.describe_roles();
        self.notices.extend(self.roles_notice.clone());
    }

    fn fill_answers(&mut self) {
        let answers = self.taken(Role::Answer).to_vec();
        let is_stray =
            |column: &&Column| column.links > 0 && !answers.contains(&column.index) && !answer_column::is_given(column);
        let strays: Vec<(usize, String)> =
            self.all.iter().filter(is_stray).map(|column| (column.index, column.label(&self.all))).collect();
        let shifts = self.headed > 0 && !self.pick(Role::Answer).is_chosen;
        for row in &mut self.rows {
            row.take_answers(&answers);
            // A comma in a name without quotes moves the other cells to the right.
            let used = row.source.iter().rposition(|cell| !cell.text.is_empty()).map_or(0, |last| last + 1);
            let surplus = if shifts { used.saturating_sub(self.headed) } else { 0 };
            let mut own = answers.clone();
            if surplus > 0 && row.links().next().is_none() {
                own.iter_mut().for_each(|index| *index += surplus);
                row.take_answers(&own);
            }
            let has_link =
                |index: &usize| !own.contains(index) && row.source.get(*index).is_some_and(|cell| cell.has_link());
            row.stray = strays.iter().find(|(index, _)| has_link(index)).map(|(_, label)| label.clone());
        }
    }

    fn fill_names(&mut self) {
        let Pick { taken, is_chosen, .. } = self.pick(Role::Name).clone();
        let spare = if is_chosen { Vec::new() } else { name_column::spare(&self.all) };
        for row in &mut self.rows {
            let name = row.name_in(&taken).or_else(|| row.name_in(&spare));
            row.name = name.unwrap_or_else(|| format!("line {}", row.line));
        }
    }

    /// Keeps all columns but those that hold nothing except answers.
    fn fill_cells(&mut self) {
        let (answers, names) = (self.taken(Role::Answer).to_vec(), self.taken(Role::Name).to_vec());
        let is_kept = |column: &&Column| {
            if answers.contains(&column.index) {
                column.texts > 0 || names.contains(&column.index) || self.headed == 0 && column.labels > 0
            } else {
                !column.heading.is_empty() || !column.is_blank()
            }
        };
        let kept: Vec<&Column> = self.all.iter().filter(is_kept).collect();
        self.columns = match kept[..] {
            [] => vec!["Name".to_owned()],
            [_] if self.headed == 0 => vec!["Name".to_owned()],
            _ if self.headed == 0 => kept.iter().map(|column| format!("Column {}", column.index + 1)).collect(),
            _ => kept.iter().map(|column| column.heading.clone()).collect(),
        };
        self.identifying = kept.iter().map(|column| column.identifies).collect();
        for row in &mut self.rows {
            let text = |column: &&Column| {
                let cell = row.source.get(column.index)?;
                let is_name = names.contains(&column.index) && answers.contains(&column.index);
                Some(if is_name { cell.label.clone() } else { cell.text.clone() })
            };
            row.cells = kept.iter().map_while(text).collect();
            if kept.is_empty() || self.headed == 0 && row.cells.iter().all(String::is_empty) {
                row.cells = vec![row.name.clone()];
            }
        }
    }

    fn describe_roles(&self) -> Option<String> {
        let describe = |role: &Role| match self.pick(*role) {
            Pick { doubt, .. } if !doubt.is_empty() => {
                Some(format!("{} for the {}", self.labels(doubt, "or"), role.word()))
            }
            Pick { taken, .. } if taken.is_empty() => None,
            Pick { taken, .. } => Some(format!("{} for the {}", self.labels(taken, "and"), role.word())),
        };
        let is_list = self.headed == 0 && self.width() <= 2 && self.doubt(Role::Answer).is_empty();
        let roles: Vec<String> = Role::ALL.iter().filter_map(describe).collect();
        (!is_list).then(|| format!("the columns taken are {}", roles.join("; ")))
    }
}
