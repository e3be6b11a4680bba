//! The subcommands. Each module has a `run` function, and an `Arguments` struct whose doc comments clap shows as help.

mod audit;
mod check;
mod completions;
mod explain;
mod export;
mod grade;
mod handout;
mod history;
mod lesson;
mod linearize;
mod link;
mod list;
mod position;
mod run;
mod scenario;
mod storm;
mod swarm;
mod trace;

use crate::exit::{Check, Exit};
use anyhow::Result;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    Run(Check<run::Arguments>),
    Check(Check<check::Arguments>),
    Link(link::Arguments),
    Scenario(scenario::Arguments),
    Explain(explain::Arguments),
    Trace(trace::Arguments),
    Export(export::Arguments),
    Swarm(Check<swarm::Arguments>),
    Storm(Check<storm::Arguments>),
    History(history::Arguments),
    Linearize(Check<linearize::Arguments>),
    Audit(Check<audit::Arguments>),
    Position(Check<position::Arguments>),
    List(list::Arguments),
    Grade(grade::Arguments),
    Handout(handout::Arguments),
    Lesson(lesson::Arguments),
    Completions(completions::Arguments),
}

impl Command {
    /// Runs the command. `definition` builds clap's definition of the program, which only `completions` needs.
    pub(crate) fn run(self, definition: impl FnOnce() -> clap::Command) -> Result<Exit> {
        match self {
            Command::Run(check) => check.run(run::run),
            Command::Check(check) => check.run(check::run),
            Command::Link(arguments) => link::run(arguments),
            Command::Scenario(arguments) => scenario::run(arguments),
            Command::Explain(arguments) => explain::run(arguments),
            Command::Trace(arguments) => trace::run(arguments),
            Command::Export(arguments) => export::run(arguments),
            Command::Swarm(check) => check.run(swarm::run),
            Command::Storm(check) => check.run(storm::run),
            Command::History(arguments) => history::run(arguments),
            Command::Linearize(check) => check.run(linearize::run),
            Command::Audit(check) => check.run(audit::run),
            Command::Position(check) => check.run(position::run),
            Command::List(arguments) => list::run(arguments),
            Command::Grade(arguments) => grade::run(arguments),
            Command::Handout(arguments) => handout::run(arguments),
            Command::Lesson(arguments) => lesson::run(arguments),
            Command::Completions(arguments) => completions::run(arguments, definition()),
        }
    }
}
