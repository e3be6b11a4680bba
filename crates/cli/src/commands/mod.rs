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

use crate::exit::Exit;
use anyhow::Result;

#[derive(clap::Subcommand)]
pub enum Command {
    Run(run::Arguments),
    Check(check::Arguments),
    Link(link::Arguments),
    Scenario(scenario::Arguments),
    Explain(explain::Arguments),
    Trace(trace::Arguments),
    Export(export::Arguments),
    Swarm(swarm::Arguments),
    Storm(storm::Arguments),
    History(history::Arguments),
    Linearize(linearize::Arguments),
    Audit(audit::Arguments),
    Position(position::Arguments),
    List(list::Arguments),
    Grade(grade::Arguments),
    Handout(handout::Arguments),
    Lesson(lesson::Arguments),
    Completions(completions::Arguments),
}

impl Command {
    /// Runs the command. `definition` builds clap's definition of the program, which only `completions` needs.
    pub fn run(self, definition: impl FnOnce() -> clap::Command) -> Result<Exit> {
        match self {
            Command::Run(arguments) => run::run(arguments),
            Command::Check(arguments) => check::run(arguments),
            Command::Link(arguments) => link::run(arguments),
            Command::Scenario(arguments) => scenario::run(arguments),
            Command::Explain(arguments) => explain::run(arguments),
            Command::Trace(arguments) => trace::run(arguments),
            Command::Export(arguments) => export::run(arguments),
            Command::Swarm(arguments) => swarm::run(arguments),
            Command::Storm(arguments) => storm::run(arguments),
            Command::History(arguments) => history::run(arguments),
            Command::Linearize(arguments) => linearize::run(arguments),
            Command::Audit(arguments) => audit::run(arguments),
            Command::Position(arguments) => position::run(arguments),
            Command::List(arguments) => list::run(arguments),
            Command::Grade(arguments) => grade::run(arguments),
            Command::Handout(arguments) => handout::run(arguments),
            Command::Lesson(arguments) => lesson::run(arguments),
            Command::Completions(arguments) => completions::run(arguments, definition()),
        }
    }
}
