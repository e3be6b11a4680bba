//! All that an audit has to say.

use super::{Audit, Finding, Log, UnknownName};
use serde_json::{Value, json};

/// The result of an audit, with what it cannot prove.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// What the log proves.
    pub audit: Audit,
    /// At most one for each run.
    pub suspicions: Vec<Suspicion>,
    /// If the commits of a run stop: the last commit, and what has repeated since. These facts blame no node.
    pub stall: Vec<Fact>,
    pub unknown_names: Vec<UnknownName>,
}

/// An event that breaks a rule if a guess about the log is right.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Suspicion {
    /// The finding that would follow.
    pub finding: Finding,
    /// A sentence that names the guess.
    pub guess: &'static str,
    /// A sentence that says how to get a log that needs no guess.
    pub remedy: &'static str,
}

/// A sentence about a log, and an event that shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Fact {
    pub sentence: String,
    pub event: Option<usize>,
}

impl Report {
    /// Returns the object that `consensus audit --json` prints.
    pub fn to_json(&self, log: &Log) -> Value {
        let event = |event: usize| {
            let ((file, line), node) = (log.file_and_line(event), &log.nodes()[log.event(event).node]);
            json!({"file": file, "line": line, "node": node, "event": log.describe_fully(event)})
        };
        let finding = |Finding { event: at, rule, sentence, evidence, scenario }: &Finding| {
            let evidence: Vec<Value> = evidence.iter().copied().map(event).collect();
            json!({"rule": rule, "sentence": sentence, "at": event(*at), "evidence": evidence, "scenario": scenario})
        };
        let suspicion = |suspicion: &Suspicion| {
            let mut object = finding(&suspicion.finding);
            (object["guess"], object["remedy"]) = (suspicion.guess.into(), suspicion.remedy.into());
            object
        };
        let fact = |fact: &Fact| json!({"sentence": fact.sentence, "at": fact.event.map(event)});
        let unknown = |unknown: &UnknownName| json!({"name": unknown.name, "field_of": unknown.field_of, "is_kind": unknown.is_kind});
        json!({
            "is_raft": self.audit.is_raft,
            "events": log.len(),
            "lines": log.accounting.to_json(&log.files),
            "nodes": log.nodes(),
            "finding": self.audit.finding.as_ref().map(finding),
            "suspicions": Value::from_iter(self.suspicions.iter().map(suspicion)),
            "stall": Value::from_iter(self.stall.iter().map(fact)),
            "checked": self.audit.checked,
            "unchecked": self.audit.unchecked,
            "unknown_names": Value::from_iter(self.unknown_names.iter().map(unknown)),
            "notices": log.notices(),
        })
    }
}
