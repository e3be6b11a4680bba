//! `consensus audit`: checks the message log of a user's own Raft implementation against Raft's rules.
//!
//! A *finding* is a violation that the log proves. A *suspicion* is a likely violation that it does not prove.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input;
use crate::output::{notice, print};
use crate::progress::StatusLine;
use anyhow::{Context, Result, bail};
use consensus_audit::{Finding, Log, MAX_BYTES, Names, Reader, Report, Suspicion, UnknownName, Verdict};
use consensus_simulation::english::pluralize;

/// Check the message log of your own Raft implementation, and report the first event that breaks a rule
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// One log file for the cluster or one per node (optionally gzipped), or - for standard input
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath, required = true)]
    files: Vec<String>,
    /// Map a field, message type or event kind in your log to its standard name, for example CandidateTerm=term. Can be
    /// repeated
    #[arg(long = "name", value_name = "NAME=MEANING")]
    names: Vec<String>,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let names = parse_name_mappings(&arguments.names)?;
    let progress = StatusLine::spinner("reading the log");
    let log = read_log(&arguments.files, names)?;
    let report = log.report();
    drop(progress);
    print(if arguments.json { report.to_json(&log).to_string() } else { format_report(&log, &report) })?;
    if !report.audit.is_raft {
        notice(
            "inconclusive: no message that was read has a term and a type such as RequestVote or AppendEntries, so no rule was checked",
        );
    }
    Ok(match report.audit.verdict() {
        Verdict::Passed => Exit::Success,
        Verdict::Violated => Exit::Violated,
        Verdict::Inconclusive => Exit::Inconclusive,
    })
}

/// Parses the `--name` options, which map the names in the user's log to those that the audit knows.
fn parse_name_mappings(options: &[String]) -> Result<Names> {
    let mut names = Names::default();
    for option in options {
        let parts = option.rsplit_once('=').filter(|(name, _)| !name.trim().is_empty());
        let (name, meaning) =
            parts.with_context(|| format!("--name {option}: write NAME=MEANING, such as CandidateTerm=term"))?;
        names.add(name, meaning).prefix_error("--name")?;
    }
    Ok(names)
}

/// Reads all files into one log, after checking their total size.
fn read_log(files: &[String], names: Names) -> Result<Log> {
    let bytes: u64 = files.iter().filter_map(|file| std::fs::metadata(file).ok()).map(|file| file.len()).sum();
    if bytes > MAX_BYTES {
        bail!("the log has {bytes} bytes; at most {MAX_BYTES} are read, so audit one run at a time");
    }
    let mut reader = Reader::with_names(names);
    for file in files {
        reader.read_from(input::display_name(file), input::open(file)?)?;
    }
    Ok(reader.finish()?)
}

fn format_report(log: &Log, report: &Report) -> String {
    let Report { audit, suspicions, stall, unknown_names, .. } = report;
    let mut lines = Vec::new();
    let log_size =
        format!("{} of {}", pluralize(log.len() as u64, "event"), pluralize(log.nodes().len() as u64, "node"));
    match &audit.finding {
        Some(finding) => {
            lines.push(format!("{}: the rule “{}” is broken.", log.location(finding.event), finding.rule));
            lines.push(format_finding(log, finding));
            lines.push(format!("The scenario {} shows why the rule matters.", finding.scenario));
        }
        None if !suspicions.is_empty() => lines.push(format!("Inconclusive: no proof of a broken rule in {log_size}.")),
        None if audit.is_raft => {
            lines.push(match audit.verdict() {
                Verdict::Passed => format!("No broken rule in {log_size}."),
                _ => format!("Inconclusive: no broken rule in {log_size}, but the check is incomplete."),
            });
            if !audit.checked.is_empty() {
                lines.push(format!("Checked: {}.", audit.checked.join("; ")));
            }
        }
        None => lines.push(format!("Read {log_size}.")),
    }
    for Suspicion { finding, guess, remedy, .. } in suspicions {
        lines.push(format!(
            "\nSuspicion at {}: the rule “{}” may be broken.",
            log.location(finding.event),
            finding.rule
        ));
        lines.push(format!("{}\n{guess}\n{remedy}\n", format_finding(log, finding)));
    }
    if !stall.is_empty() {
        lines.push(
            "The commits stop. A partition can have the same effect as a bug, so these facts blame no node:".into(),
        );
        for fact in stall {
            let reference = fact.event.map(|event| format!(" See {}.", log.location(event))).unwrap_or_default();
            lines.push(format!("  {}{reference}", fact.sentence));
        }
    }
    lines.extend(audit.unchecked.iter().cloned());
    lines.extend(log.notices());
    lines.extend(describe_unknown_names(unknown_names));
    lines.join("\n")
}

/// Formats a finding as two paragraphs: its description, and the events that support it.
fn format_finding(log: &Log, finding: &Finding) -> String {
    let events = finding.evidence.iter().chain([&finding.event]);
    let events = events.map(|&event| format!("  {}: {}\n", log.location(event), log.describe_fully(event)));
    format!("{}\n\n{}", finding.sentence, String::from_iter(events))
}

/// Returns one line each for the unknown event kinds, message types and fields, with advice on using `--name`.
fn describe_unknown_names(unknown_names: &[UnknownName]) -> impl Iterator<Item = String> {
    let category_of = |unknown: &UnknownName| match unknown.field_of {
        Some(_) => "fields",
        None if unknown.is_kind => "kinds",
        None => "types",
    };
    ["kinds", "types", "fields"].into_iter().filter_map(move |category| {
        let in_category = Vec::from_iter(unknown_names.iter().filter(|unknown| category_of(unknown) == category));
        let first = in_category.first()?;
        let names = Vec::from_iter(in_category.iter().map(|unknown| &*unknown.name)).join(", ");
        let is_one_word = first.name.chars().all(|character| character.is_alphanumeric() || "_.-".contains(character));
        let option = if is_one_word { format!("{}=MEANING", first.name) } else { "\"NAME=MEANING\"".to_owned() };
        let meanings = first.meanings().join(", ");
        Some(format!("Unknown {category}: {names}. Map each with --name {option}, where MEANING is one of {meanings}."))
    })
}
