//! `headless grade`.

use crate::exit::{Exit, Result};
use crate::input;
use crate::numbers::threads;
use crate::output::{self, notice, print, print_json};
use crate::progress::Progress;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::class::{self, CLAIM, Mark, Role, Status, Table};
use consensus_engine::scenario::link;
use consensus_presentation::homework::{Assignment, Instances, Sheet, Student, instance};
use consensus_presentation::marks::{columns, report, words};

/// Decide whether a run meets a challenge, or grade a whole class
#[derive(clap::Args)]
pub struct Arguments {
    /// The file of the challenge, of a practice set or of a collection
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    file: String,
    /// The submission: a link, a file with a link or a scenario, or the word "impossible"
    #[arg(value_name = "LINK", value_hint = clap::ValueHint::FilePath)]
    source: Option<String>,
    /// Grade a class: a table with a link in each row, or - for standard input
    #[arg(long, value_name = "TABLE", value_hint = clap::ValueHint::FilePath)]
    submissions: Option<String>,
    /// Print the marks of a class as JSON
    #[arg(long)]
    json: bool,
    /// Print the marks of a class as CSV, with the other columns of its table
    #[arg(long, requires = "submissions", conflicts_with = "json")]
    csv: bool,
    /// Print the link of the reference solution
    #[arg(long)]
    solution: bool,
    /// The ID of the student whose personal link or solution this is
    #[arg(long, value_name = "ID", conflicts_with = "submissions")]
    student: Option<String>,
    /// The challenge of a collection; by default the one that most links of the table answer
    #[arg(long, value_name = "ID")]
    challenge: Option<String>,
    /// The column of the table with the students' IDs: its heading, or its number from 1
    #[arg(long, value_name = "COLUMN", requires = "submissions")]
    id_column: Option<String>,
    /// The column with the names; repeat the option to join several
    #[arg(long, value_name = "COLUMN", requires = "submissions")]
    name_column: Vec<String>,
    /// The column with the answers; repeat the option to mark the best link of several
    #[arg(long, value_name = "COLUMN", requires = "submissions")]
    answer_column: Vec<String>,
}

pub fn run(arguments: Arguments) -> Result<Exit> {
    let file = input::homework(&arguments.file)?;
    let choose = |table: Option<&Table>| {
        let chosen = report::choose(&file, arguments.challenge.as_deref(), table);
        chosen.map_err(|sentence| format!("{}: {sentence}", input::name(&arguments.file)))
    };
    let student = arguments.student.as_deref().map(Student::new).transpose()?;
    match (&arguments.source, &arguments.submissions, arguments.solution) {
        (Some(source), None, false) => {
            let text = if source.eq_ignore_ascii_case(CLAIM) { CLAIM.to_owned() } else { input::content(source)? };
            let progress = class::claims(&text).then(|| Progress::spinner("searching for a solution"));
            let grade = report::grade_one(&choose(None)?, &text, student.as_ref(), threads())?;
            drop(progress);
            grade["notes"].as_array().into_iter().flatten().filter_map(|note| note.as_str()).for_each(notice);
            print_json(&grade)?;
            Ok(Exit::verdict(grade["met"] != true))
        }
        (None, Some(submissions), false) => {
            let name = input::name(submissions);
            let bytes = input::bytes(submissions, class::bounds::BYTES)?;
            let mut table = read_table(&bytes, &arguments).map_err(|sentence| format!("{name}: {sentence}"))?;
            let assignment = choose(Some(&table))?;
            columns::settle(&mut table, &assignment);
            if let Some((role, question)) = columns::question(&table) {
                return Err(format!("{name}: {question}; choose with --{}-column", role.word().to_lowercase()).into());
            }
            table.notices.iter().for_each(|sentence| notice(format_args!("{name}: {sentence}")));
            if file.assignments.len() > 1 {
                notice(format_args!("the challenge {} is marked", assignment.id()));
            }
            let progress = Progress::bar(table.rows.len() as u64, "submissions");
            let marks = report::mark_table(&assignment, &table, threads(), &|| progress.advance());
            drop(progress);
            if arguments.csv {
                output::write(|output| output.write_all(class::to_csv(&table, &marks).as_bytes()))?;
            } else if arguments.json {
                print_json(&report::rows_json(&table, &marks))?;
            } else {
                print_marks(&table, &marks, matches!(assignment, Assignment::Practice(_)))?;
            }
            Ok(Exit::Success)
        }
        (None, None, true) => print(solution(choose(None)?, student)?).map(|()| Exit::Success),
        _ => Err("expected one of: a link or a file, --submissions FILE, --solution".into()),
    }
}

/// Returns the link of the reference solution, for the instance of `student` if the assignment is personal.
fn solution(assignment: Assignment, student: Option<Student>) -> Result<String> {
    let missing = "each student has another solution; name one with --student ID";
    let challenge = match assignment {
        Assignment::Challenge(challenge) => challenge,
        Assignment::Practice(set) => return Ok(Sheet::new(set, Some(student.ok_or(missing)?)).solved().link()),
    };
    if matches!(challenge.solution, Solution::Impossible { .. }) {
        return Ok(CLAIM.to_owned());
    }
    let solved = match Instances::of(&challenge).filter(|_| !challenge.handout) {
        Some(instances) => {
            let student = student.ok_or(missing)?;
            instance(&challenge, &student, instances.seed_of(&student)).solved()
        }
        None => challenge.solved(),
    };
    Ok(link::encode(&solved?)?)
}

/// Reads a table with the columns that the arguments name.
fn read_table(bytes: &[u8], arguments: &Arguments) -> std::result::Result<Table, String> {
    let mut table = Table::read(bytes)?;
    columns::choose(&mut table, Role::Id, arguments.id_column.as_slice())?;
    columns::choose(&mut table, Role::Name, &arguments.name_column)?;
    columns::choose(&mut table, Role::Answer, &arguments.answer_column)?;
    Ok(table)
}

/// Prints a line for each row, and the totals. A practice set is `scored`.
fn print_marks(table: &Table, marks: &[Mark], scored: bool) -> Result<()> {
    let names = table.rows.iter().map(|row| row.name.chars().count()).fold("name".len(), usize::max);
    let words = marks.iter().map(|mark| mark.status.word().len()).fold("met".len(), usize::max);
    let count = |status| marks.iter().filter(|mark| mark.status == status).count();
    output::write(|output| {
        let counted = if scored { "right answers" } else { "interventions" };
        writeln!(output, "{:names$}  {:words$}  {counted}  reason", "name", "met")?;
        for (row, mark) in table.rows.iter().zip(marks) {
            let interventions =
                mark.grade.as_ref().ok().filter(|_| !scored).map(|grade| grade.interventions.to_string());
            let number = mark.score.map(words::score).or(interventions).unwrap_or_else(|| "-".to_owned());
            let notes = mark.notes.iter().map(|note| format!(" ({note})"));
            let remarks: String = std::iter::once(mark.reason().to_owned()).chain(notes).collect();
            let (name, met, remarks) = (&row.name, mark.status.word(), remarks.trim_start());
            writeln!(output, "{}", format!("{name:names$}  {met:words$}  {number:>13}  {remarks}").trim_end())?;
        }
        write!(output, "{} of {} met", count(Status::Met), marks.len())?;
        let open = [Status::Unreadable, Status::Inconclusive, Status::OtherId];
        for status in open.into_iter().filter(|status| count(*status) > 0) {
            write!(output, ", {} {}", count(status), status.word())?;
        }
        writeln!(output)
    })
}
