//! `consensus handout`: prints a copy of a lecturer's homework file without the solutions, to give to students.
//!
//! For a personalised assignment, it first generates the *instances*: the variations that different students get.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input;
use crate::numbers::default_threads;
use crate::output::{self, notice, print};
use crate::progress::StatusLine;
use anyhow::Result;
use consensus_teaching::class;
use consensus_teaching::homework::{ClassList, Handout};

/// Print a copy of a challenge or course for students, with the solutions removed
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The challenge, course or practice set file, or - for standard input
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    file: String,
    /// Keep the hints
    #[arg(long)]
    hints: bool,
    /// Print the link that opens a practice set
    #[arg(long, conflicts_with = "hints")]
    link: bool,
    /// Give each student in LIST a different version of the challenge. LIST is a file with one student ID per line, or
    /// a table
    #[arg(long, value_name = "LIST", conflicts_with = "link", value_hint = clap::ValueHint::FilePath)]
    class: Option<String>,
    /// The column of the class list that contains student IDs, given by heading or by number (counting from 1)
    #[arg(long, value_name = "COLUMN", requires = "class")]
    id_column: Option<String>,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let source = input::read_homework(&arguments.file)?;
    let file_name = input::display_name(&arguments.file);
    if arguments.link {
        print(source.link().prefix_error(file_name)?)?;
        return Ok(Exit::Success);
    }
    let mut handout = Handout::begin(&source).prefix_error(file_name)?;
    if let Some(path) = &arguments.class {
        let bytes = input::read_bytes(path, class::bounds::BYTES)?;
        let list = ClassList::read(&bytes, arguments.id_column.as_deref()).prefix_error(input::display_name(path))?;
        notice(list.notice());
        handout.set_class(list.students());
    }
    let threads = default_threads();
    let (_, total) = handout.progress();
    let progress = StatusLine::bar(total as u64, "instances");
    while handout.advance_on(threads) {
        let (completed, _) = handout.progress();
        progress.set_completed(completed as u64);
    }
    drop(progress);
    handout.notices().into_iter().for_each(notice);
    output::print_raw(&handout.text(arguments.hints))?;
    Ok(Exit::Success)
}
