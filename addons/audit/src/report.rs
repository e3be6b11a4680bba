//! The report of an audit of a Raft message log, and its JSON form.

use super::{Audit, Finding, Log, UnknownName};
use serde_json::{Value, json};

/// The proven result of an audit, together with unproven observations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// What the log proves.
    pub audit: Audit,
    /// Likely violations that the log does not prove, at most one for each run of a cluster.
    pub suspicions: Vec<Suspicion>,
    /// If the commits of a run stop: the last commit, and what has repeated since. These facts blame no node.
    pub stall: Vec<Fact>,
    pub unknown_names: Vec<UnknownName>,
}

/// An event that breaks a rule if an assumption about the log holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suspicion {
    /// The violation that follows from the assumption.
    pub finding: Finding,
    /// Describes the assumption.
    pub guess: &'static str,
    /// Explains how to produce a log that needs no such assumption.
    pub remedy: &'static str,
}

/// An observation about a log, and the index of an event that shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    pub sentence: String,
    pub event: Option<usize>,
}

impl Report {
    /// Returns the object that `consensus audit --json` prints.
    pub fn to_json(&self, log: &Log) -> Value {
        let event = |event: usize| {
            let (file, line) = log.file_and_line(event);
            let node = &log.nodes()[log.event(event).node];
            json!({"file": file, "line": line, "node": node, "event": log.describe_fully(event)})
        };
        let finding = |Finding { event: at, rule, sentence, evidence, scenario }: &Finding| {
            let evidence: Vec<Value> = evidence.iter().copied().map(event).collect();
            json!({"rule": rule, "sentence": sentence, "at": event(*at), "evidence": evidence, "scenario": scenario})
        };
        let suspicion = |suspicion: &Suspicion| {
            let mut object = finding(&suspicion.finding);
            object["guess"] = suspicion.guess.into();
            object["remedy"] = suspicion.remedy.into();
            object
        };
        let fact = |fact: &Fact| json!({"sentence": fact.sentence, "at": fact.event.map(event)});
        let unknown = |UnknownName { name, field_of, is_kind }: &UnknownName| {
            json!({
                "name": name,
                "field_of": field_of,
                "is_kind": is_kind,
            })
        };
        json!({
            "verdict": self.audit.verdict(),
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
