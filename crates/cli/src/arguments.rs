//! Parses the command line with clap, and rewrites clap's errors as single lines like the program's other errors.

use crate::commands::Command;
use crate::exit;
use anyhow::{Result, bail};
use clap::error::{ContextKind, ErrorKind};
use clap::{CommandFactory, FromArgMatches, Parser};
use consensus_simulation::scenario::ENGINE;
use std::error::Error as _;
use std::ffi::OsString;

/// Runs, checks and compares consensus protocols without a browser
#[derive(Parser)]
#[command(after_help = exit::HELP, args_override_self = true)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

/// What the command line asks for.
pub(crate) enum Request {
    Run(Box<Command>),
    /// Print this help or version text.
    Print(String),
}

/// Returns clap's definition of all commands and options.
pub(crate) fn definition() -> clap::Command {
    let version = format!("{} (engine {ENGINE})", env!("CARGO_PKG_VERSION"));
    // Always treat the argument after an option as its value, so that `--runs -1` is reported as an invalid number and
    // not as an unknown option.
    let allow_hyphen_values = |argument: clap::Arg| {
        let is_option = argument.get_long().is_some() && argument.get_action().takes_values();
        argument.allow_hyphen_values(is_option)
    };
    Arguments::command()
        .name("consensus")
        .bin_name("consensus")
        .version(version)
        .mut_subcommands(|command| command.mut_args(allow_hyphen_values))
}

/// Parses `args`, whose first element is the program name.
pub(crate) fn parse(args: Vec<OsString>) -> Result<Request> {
    let mut definition = definition();
    definition.build();
    if let Some(help) = requested_help(&mut definition, args.get(1..).unwrap_or_default()) {
        return Ok(Request::Print(help));
    }
    let matches = definition.try_get_matches_from_mut(&args);
    match matches.and_then(|matches| Arguments::from_arg_matches(&matches)) {
        Ok(arguments) => Ok(Request::Run(Box::new(arguments.command))),
        Err(error) if !error.use_stderr() => Ok(Request::Print(error.to_string())),
        Err(error) => {
            let command = args.get(1).and_then(|name| definition.find_subcommand(name));
            bail!(describe_error(&error, &definition, command))
        }
    }
}

/// Returns the help text if `args` is empty or asks for help, even if the other arguments are invalid.
fn requested_help(definition: &mut clap::Command, args: &[OsString]) -> Option<String> {
    let is_help_command = args.first().is_none_or(|first| first == "help");
    if !is_help_command && !args.iter().any(|arg| arg == "--help" || arg == "-h") {
        return None;
    }
    let command_name = args.iter().find(|arg| *arg != "help" && definition.find_subcommand(arg).is_some());
    let command = match command_name {
        Some(name) => definition.find_subcommand_mut(name)?,
        None => definition,
    };
    Some(command.render_help().to_string())
}

/// Formats a usage error as one line. `command` is the subcommand, if a valid one was given.
fn describe_error(error: &clap::Error, definition: &clap::Command, command: Option<&clap::Command>) -> String {
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    let argument = context(ContextKind::InvalidArg);
    // clap reports an option with its placeholder, as in `--runs <N>`. Keep only the option.
    let option = argument.split(' ').next().unwrap_or_default();
    let program = definition.get_name();
    let help_hint = match command {
        Some(command) => format!("see `{program} {} --help`", command.get_name()),
        None => format!("see `{program} --help`"),
    };
    match (error.kind(), error.source()) {
        (ErrorKind::InvalidSubcommand, _) => {
            let names: Vec<&str> = definition.get_subcommands().map(clap::Command::get_name).collect();
            format!("{}: no such command; there are {}", context(ContextKind::InvalidSubcommand), names.join(", "))
        }
        (ErrorKind::UnknownArgument, _) if argument.starts_with('-') => match error.get(ContextKind::SuggestedArg) {
            Some(similar) => format!("invalid option '{argument}'; did you mean '{similar}'?"),
            None => format!("invalid option '{argument}'; {help_hint}"),
        },
        (ErrorKind::UnknownArgument, _) => format!("unexpected argument {argument:?}; {help_hint}"),
        (ErrorKind::MissingRequiredArgument, _) if argument.contains("<FILE|LINK>") => {
            format!("expected a file or a link; {help_hint}")
        }
        (ErrorKind::MissingRequiredArgument, _) if argument.contains("<FILE>") => {
            format!("expected a file; {help_hint}")
        }
        (ErrorKind::MissingRequiredArgument, _) => format!("expected {argument}; {help_hint}"),
        (ErrorKind::ValueValidation, Some(reason)) => format!("{option}: {reason}"),
        _ => {
            let text = error.to_string();
            let first_paragraph = text.trim_start_matches("error: ").lines().take_while(|line| !line.is_empty());
            format!("{}; {help_hint}", first_paragraph.map(str::trim).collect::<Vec<_>>().join(" "))
        }
    }
}
