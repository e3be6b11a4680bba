//! `consensus grade`: grades one student's submission, or a table with those of a whole class.
//!
//! A *challenge* asks a student to steer a simulated cluster to a goal. The student submits a link that encodes the
//! run, or claims that the goal is impossible, which the model checker then examines. A *practice set* is a generated
//! quiz, and a *collection* is a course file that can hold several assignments.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input;
use crate::numbers::default_threads;
use crate::output::{self, notice, print, print_json};
use crate::progress::StatusLine;
use anyhow::{Result, bail};
use consensus_teaching::class::{self, CLAIM};
use consensus_teaching::homework::{self, Assignment, Student};
use consensus_teaching::marks::worksheet::{Points, Policy, Worksheet};
use consensus_teaching::marks::{Submissions, columns, report, terminal};

/// Grade one student's answer to a challenge, or the answers of a whole class
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The challenge, practice set or course file
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    file: String,
    /// The student's answer: a link, a file containing a link, or the word "impossible" to claim that the
    /// challenge has no solution
    #[arg(value_name = "LINK", value_hint = clap::ValueHint::FilePath)]
    source: Option<String>,
    /// Grade a whole class from this table, such as a CSV file, with a student's link in each row; pass - for standard
    /// input
    #[arg(long, value_name = "TABLE", value_hint = clap::ValueHint::FilePath)]
    submissions: Option<String>,
    /// Print the class's marks as JSON
    #[arg(long)]
    json: bool,
    /// Print the class's marks as CSV, keeping the other columns of the submissions table. A flagged row is
    /// `undecided`
    #[arg(long, requires = "submissions", conflicts_with = "json")]
    csv: bool,
    /// Print the class's marks as a text table (the default)
    #[arg(long, requires = "submissions", conflicts_with_all = ["json", "csv"])]
    table: bool,
    /// Print the submissions table with its "Grade" column filled in, ready to upload to Moodle
    #[arg(long, requires = "submissions", conflicts_with_all = ["json", "csv", "table"])]
    worksheet: bool,
    /// The points awarded for a correct answer. Defaults to the worksheet's "Maximum Grade"
    #[arg(long, value_name = "NUMBER", requires = "worksheet")]
    points: Option<String>,
    /// Also award points to answers that are flagged as late, as drafts, or as made for a student ID that is not in the
    /// table (other-id). Can be repeated
    #[arg(long, value_name = "KIND", requires = "worksheet", value_parser = ["late", "draft", "other-id"])]
    accept: Vec<String>,
    /// Replace the grades that the worksheet already has
    #[arg(long, requires = "worksheet")]
    regrade: bool,
    /// Flag answers submitted after this time as late, for example "2026-12-27 18:00". Use the same time zone as the
    /// table
    #[arg(long, value_name = "TIME", requires = "submissions")]
    deadline: Option<String>,
    /// Print a link to the reference solution
    #[arg(long)]
    solution: bool,
    /// If each student has a personal version of the task, grade or solve the version for this student ID
    #[arg(long, value_name = "ID", conflicts_with = "submissions")]
    student: Option<String>,
    /// The challenge to grade, if FILE is a course. Defaults to the challenge that most submissions answer
    #[arg(long, value_name = "ID")]
    challenge: Option<String>,
    /// The column that contains student IDs, given by heading or by number (counting from 1)
    #[arg(long, value_name = "COLUMN", requires = "submissions")]
    id_column: Option<String>,
    /// The column that contains student names. Repeat the option to join columns, such as first and last name
    #[arg(long, value_name = "COLUMN", requires = "submissions")]
    name_column: Vec<String>,
    /// The column that contains the answers. If you repeat the option, each student's best answer counts
    #[arg(long, value_name = "COLUMN", requires = "submissions")]
    answer_column: Vec<String>,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let homework = input::read_homework(&arguments.file)?;
    let student = arguments.student.as_deref().map(Student::new).transpose()?;
    match (&arguments.source, &arguments.submissions, arguments.solution) {
        (Some(source), None, false) => grade_submission(&arguments, &homework, source, student.as_ref()),
        (None, Some(table_path), false) => grade_class(&arguments, &homework, table_path),
        (None, None, true) => {
            let assignment = select_assignment(&arguments, &homework)?;
            print(report::solution(&assignment, student)?)?;
            Ok(Exit::Success)
        }
        _ => bail!("expected one of: a link or a file, --submissions FILE, --solution"),
    }
}

/// Returns the assignment named by `--challenge`, or the only one in the file.
fn select_assignment(arguments: &Arguments, homework: &homework::Source) -> Result<Assignment> {
    let file_name = input::display_name(&arguments.file);
    report::choose(homework, arguments.challenge.as_deref(), None).prefix_error(file_name)
}

/// Grades one submission, and prints the grade as JSON.
fn grade_submission(
    arguments: &Arguments,
    homework: &homework::Source,
    source: &str,
    student: Option<&Student>,
) -> Result<Exit> {
    let text = if source.eq_ignore_ascii_case(CLAIM) { CLAIM.to_owned() } else { input::resolve_source(source)? };
    // Only the claim that the goal is impossible takes long to grade.
    let progress = class::claims(&text).then(|| StatusLine::spinner("searching for a solution"));
    let assignment = select_assignment(arguments, homework)?;
    let grade = report::grade_one(&assignment, &text, student, default_threads())?;
    drop(progress);
    if let Some(notes) = grade["notes"].as_array() {
        notes.iter().filter_map(|note| note.as_str()).for_each(notice);
    }
    print_json(&grade)?;
    Ok(Exit::verdict(grade["met"] != true))
}

/// Grades every row of a table of submissions, and prints the marks in the requested format.
fn grade_class(arguments: &Arguments, homework: &homework::Source, table_path: &str) -> Result<Exit> {
    let file_name = input::display_name(&arguments.file);
    let table_name = input::display_name(table_path);
    let print_notices = |messages: &[String]| {
        for message in messages {
            notice(format_args!("{table_name}: {message}"));
        }
    };

    let bytes = input::read_bytes(table_path, class::bounds::BYTES)?;
    let chosen_columns =
        [Vec::from_iter(arguments.id_column.clone()), arguments.name_column.clone(), arguments.answer_column.clone()];
    let mut table = columns::read(&bytes, &chosen_columns).prefix_error(table_name)?;
    // Select the assignment, and detect the columns that the options have not specified.
    let assignment = report::settle(homework, arguments.challenge.as_deref(), &mut table).prefix_error(file_name)?;
    if let Some((role, ambiguity)) = columns::question(&table) {
        bail!("{table_name}: {ambiguity}; choose with --{}-column", role.word().to_lowercase());
    }

    // Validate the remaining options before grading, which can be slow.
    let worksheet = read_worksheet(arguments, &bytes, &table).prefix_error(table_name)?;
    let policy = Policy::read(&arguments.accept, arguments.regrade)?;
    let submissions = Submissions::of(&table);
    let deadline = match &arguments.deadline {
        Some(text) => Some(submissions.deadline(text).prefix_error(table_name)?),
        None => None,
    };
    print_notices(&table.notices);

    let progress = StatusLine::bar(table.rows.len() as u64, "submissions");
    let mut marks = report::mark_table(&assignment, &table, default_threads(), &|| progress.advance());
    drop(progress);
    submissions.flag(&mut marks, deadline);
    print_notices(&submissions.notices(&marks, deadline));

    if let Some((worksheet, points)) = worksheet {
        let filled = worksheet.fill(&marks, points, &policy).prefix_error(table_name)?;
        print_notices(&filled.notices);
        output::print_raw(&filled.text)?;
    } else if arguments.csv {
        output::print_raw(&class::to_csv(&table, &marks))?;
    } else if arguments.json {
        print_json(&report::rows_json(&table, &marks))?;
    } else {
        output::print_raw(&terminal::table(&assignment, &table, &marks))?;
    }
    Ok(Exit::Success)
}

/// Reads the table as a Moodle worksheet if `--worksheet` is given. Also returns the points for a correct answer.
fn read_worksheet(arguments: &Arguments, bytes: &[u8], table: &class::Table) -> Result<Option<(Worksheet, Points)>> {
    if !arguments.worksheet {
        return Ok(None);
    }
    let worksheet = Worksheet::read(bytes, table)?;
    let requested_points = arguments.points.as_deref().map(Points::read).transpose()?;
    let points = worksheet.points(requested_points)?;
    Ok(Some((worksheet, points)))
}
