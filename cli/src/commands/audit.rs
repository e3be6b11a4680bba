//! `headless audit`.

use crate::exit::{Exit, Result};
use crate::input;
use crate::output::{notice, print};
use crate::progress::StatusLine;
use consensus_engine::internal::audit::{Audit, Finding, Log, MOST_BYTES, Reader};
use serde_json::{Value as Json, json};

/// Find the first event in your own Raft's message log that breaks a rule
#[derive(clap::Args)]
pub struct Arguments {
    /// The log, or one file for each node, also compressed with gzip, or - for standard input
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath, required = true)]
    files: Vec<String>,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
    /// Exit with 5 if some rule cannot be checked in this log
    #[arg(long)]
    require_complete: bool,
}

pub fn run(arguments: Arguments) -> Result<Exit> {
    let progress = StatusLine::spinner("reading the log");
    let log = read(&arguments.files)?;
    let audit = log.audit();
    drop(progress);
    print(if arguments.json { as_json(&log, &audit).to_string() } else { as_text(&log, &audit) })?;
    if !audit.is_raft {
        notice(
            "inconclusive: no message has a term and a type such as RequestVote or AppendEntries, so no rule was checked",
        );
    }
    Ok(match audit {
        Audit { finding: Some(_), .. } => Exit::Violated,
        Audit { is_raft: true, unchecked, .. } if unchecked.is_empty() || !arguments.require_complete => Exit::Success,
        _ if arguments.require_complete => Exit::Inconclusive,
        _ => Exit::Error,
    })
}

fn read(files: &[String]) -> Result<Log> {
    let bytes: u64 = files.iter().filter_map(|file| std::fs::metadata(file).ok()).map(|file| file.len()).sum();
    if bytes > MOST_BYTES {
        return Err(
            format!("the log has {bytes} bytes; at most {MOST_BYTES} are read, so audit one run at a time").into()
        );
    }
    let mut reader = Reader::default();
    for file in files {
        reader.read_from(input::name(file), input::open(file)?)?;
    }
    Ok(reader.finish()?)
}

fn as_text(log: &Log, audit: &Audit) -> String {
    let mut lines = Vec::new();
    let extent = format!("{} events of {} nodes", log.len(), log.nodes().len());
    match &audit.finding {
        Some(finding) => {
            lines.push(format!("{}: the rule “{}” is broken.", log.location(finding.event), finding.rule));
            lines.push(format!("{}\n", finding.sentence));
            let events = finding.evidence.iter().chain([&finding.event]);
            lines.extend(events.map(|&event| format!("  {}: {}", log.location(event), describe(log, event))));
            lines.push(format!("\nThe scenario {} shows why the rule matters.", finding.scenario));
        }
        None if audit.is_raft => {
            let caveat = if audit.unchecked.is_empty() { "" } else { ", but the check is incomplete" };
            lines.push(format!("No broken rule in {extent}{caveat}."));
            lines.extend((!audit.checked.is_empty()).then(|| format!("Checked: {}.", audit.checked.join("; "))));
        }
        None => lines.push(format!("Read {extent}.")),
    }
    lines.extend(audit.unchecked.iter().cloned().chain(log.notices()));
    lines.join("\n")
}

fn as_json(log: &Log, audit: &Audit) -> Json {
    let event = |event: usize| {
        let (file, line) = log.file_and_line(event);
        json!({"file": file, "line": line, "node": log.nodes()[log.event(event).node], "event": describe(log, event)})
    };
    let finding = audit.finding.as_ref().map(|Finding { event: at, rule, sentence, evidence, scenario }| {
        let evidence: Vec<Json> = evidence.iter().copied().map(event).collect();
        json!({"rule": rule, "sentence": sentence, "at": event(*at), "evidence": evidence, "scenario": scenario})
    });
    json!({
        "is_raft": audit.is_raft,
        "events": log.len(),
        "nodes": log.nodes(),
        "finding": finding,
        "checked": audit.checked,
        "unchecked": audit.unchecked,
        "notices": log.notices(),
    })
}

/// Returns an event in a few words, with its fields.
fn describe(log: &Log, index: usize) -> String {
    let (what, fields) = (log.describe(index), log.fields(index));
    if fields.is_empty() { what } else { format!("{what} ({fields})") }
}
