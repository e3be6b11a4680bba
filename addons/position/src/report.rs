//! Formats the analysis of a position (a cluster state that the user types) as JSON or plain text, for the command line
//! and the JavaScript API.
//!
//! The solver's [`Answer`] has *findings* (the steps of its argument), *remarks* (one per node) and *details* (further
//! findings under a title). A cell *at fault* breaks a rule, whereas a cell *at risk* can still be overwritten.

use super::address;
use super::figure::table::{Row, Table};
use super::figure::words;
use super::runs::{self, WitnessError};
use crate::{Answer, Cell, Detail, Effort, Facts, Finding, Mistake, Panel, Position, Process, Reading, answer};
use serde_json::{Value, json};

/// The width at which sentences wrap, in characters.
const LINE_WIDTH: usize = 100;

/// A position with its answer.
pub struct Report {
    pub position: Position,
    pub answer: Answer,
    /// The assumptions that the parser made. May be empty.
    pub reading: String,
}

impl Report {
    /// Parses and analyses a position, given as text or as a link.
    pub fn of(text: &str) -> Result<Report, Mistake> {
        let is_single_line = text.trim().lines().count() == 1;
        let linked = if is_single_line { address::text(text) } else { None };
        let Reading { position, assumptions } = Reading::of(linked.as_deref().unwrap_or(text), None)?;
        Ok(Report { answer: answer(&position, Effort::Full), position, reading: assumptions.join(" ") })
    }

    /// Returns the position's URL fragment. It uses the standard notation, however the position was typed.
    fn link(&self) -> String {
        address::fragment(&self.position.to_string())
    }

    /// Returns the object that `docs/positions.md` describes. Fails if a run is too large for a link.
    pub fn json(&self) -> Result<Value, WitnessError> {
        let answer = &self.answer;
        let facts = match &answer.facts {
            Facts::Raft { electable, safe } => json!({ "kind": "raft", "electable": electable, "safe": safe }),
            Facts::Paxos { chosen } => json!({ "kind": "paxos", "chosen": chosen }),
            Facts::Broadcast { fifo, causal, total } => {
                json!({ "kind": "broadcast", "fifo": fifo, "causal": causal, "total": total })
            }
        };
        let parts = [
            json!({ "possible": answer.possible, "why": answer.why(), "link": self.link() }),
            facts,
            json!({
                "names": self.position.names(),
                "assumptions": answer.with_parser_assumptions(&self.reading).assumptions,
                "at_fault": answer.at_fault,
                "at_risk": answer.at_risk,
                "findings": findings_json(&answer.findings)?,
                "remarks": findings_json(&answer.remarks)?,
                "details": answer.details.iter().map(detail_json).collect::<Result<Value, WitnessError>>()?,
                "story": Value::from_iter(self.panels().iter().map(panel_json)),
                "run": answer.witness.as_ref().map(runs::link_of).transpose()?,
            }),
        ];
        Ok(Value::Object(parts.iter().filter_map(Value::as_object).flat_map(Clone::clone).collect()))
    }

    /// Returns the steps of the run that reaches the position, if there is one.
    fn panels(&self) -> &[Panel] {
        self.answer.witness.as_ref().map_or(&[], |run| &run.panels)
    }

    /// Returns the answer as plain text.
    pub fn text(&self) -> String {
        let answer = &self.answer;
        let mut table = format_table(&self.position, Some(answer), "");
        if !answer.at_fault.is_empty() {
            table += &format!("[ ] {}\n", words::AT_FAULT);
        }
        if !answer.at_risk.is_empty() {
            table += &format!("( ) {}\n", words::AT_RISK);
        }
        let mut blocks =
            vec![table, wrap(&self.reading, ""), wrap(&answer.headline, ""), format_findings(&answer.findings, "")];
        for detail in &answer.details {
            blocks.push(format!("{}\n{}", detail.title, format_findings(&detail.findings, "  ")));
        }
        if !self.panels().is_empty() {
            blocks.push(format!("{}:\n", words::storyboard_title(&self.position)));
        }
        for panel in self.panels() {
            let caption = wrap(&panel.caption, "  ");
            let state = format_table(&panel.state, None, "    ");
            blocks.push(format!("  {}\n{caption}{state}", panel.title));
        }
        blocks.extend([wrap(&answer.assumptions, ""), self.link()]);
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n")
    }
}

fn detail_json(detail: &Detail) -> Result<Value, WitnessError> {
    Ok(json!({ "title": detail.title, "findings": findings_json(&detail.findings)? }))
}

fn panel_json(panel: &Panel) -> Value {
    json!({ "title": panel.title, "caption": panel.caption, "leader": panel.leader, "state": panel.state.to_string() })
}

fn findings_json(findings: &[Finding]) -> Result<Value, WitnessError> {
    let finding = |finding: &Finding| {
        let run = finding.proof.as_ref().map(|proof| runs::link_of(&proof.run)).transpose()?;
        Ok(json!({ "text": finding.text, "cells": finding.cells, "run": run }))
    };
    findings.iter().map(finding).collect()
}

fn format_findings(findings: &[Finding], indent: &str) -> String {
    findings.iter().map(|finding| wrap(&finding.text, indent)).collect()
}

/// Wraps a paragraph, with a hanging indent of two spaces.
fn wrap(text: &str, indent: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < LINE_WIDTH => line.extend([" ", word]),
            Some(_) => lines.push(format!("{indent}  {word}")),
            None => lines.push(format!("{indent}{word}")),
        }
    }
    lines.into_iter().map(|line| line + "\n").collect()
}

/// A row of a plain-text table.
struct TextRow {
    cells: Vec<String>,
    /// The text after the last column.
    note: String,
}

/// Returns one row per node, without its name.
fn node_rows(position: &Position, with_terms: bool) -> Vec<TextRow> {
    if let Position::Broadcast(diagram) = position {
        let event_row = |node: &Process| TextRow {
            cells: node.events.iter().map(ToString::to_string).collect(),
            note: String::new(),
        };
        return diagram.nodes.iter().map(event_row).collect();
    }
    let text_row = |row: Row| {
        let cells = row.cells.iter().map(|cell| match cell {
            Some(cell) => words::joined(&[&cell.text, &cell.command], ":"),
            None => "_".to_owned(),
        });
        let term = if with_terms && !row.term.is_empty() { words::current_term(&row.term) } else { String::new() };
        TextRow { cells: cells.collect(), note: words::joined(&[row.placeholder, &row.status, &term], "; ") }
    };
    Table::of(position).into_iter().flat_map(|table| table.rows).map(text_row).collect()
}

/// Formats a position as a table. With an `answer`, brackets the highlighted cells and adds the remarks.
fn format_table(position: &Position, answer: Option<&Answer>, indent: &str) -> String {
    let format_cell = |cell: Cell, text: &str| match answer {
        Some(answer) if answer.at_fault.contains(&cell) => format!("[{text}]"),
        Some(answer) if answer.at_risk.contains(&cell) => format!("({text})"),
        _ => format!(" {text} "),
    };
    let mut rows = Vec::new();
    if let Some(table) = Table::of(position)
        && !table.headings.is_empty()
        && (answer.is_some() || !table.has_logs)
    {
        let corner = if table.has_logs { "index" } else { "" };
        let mut cells = vec![corner.to_owned()];
        cells.extend(table.headings.iter().map(|heading| format!(" {heading} ")));
        rows.push(TextRow { cells, note: String::new() });
    }
    let nodes = node_rows(position, answer.is_some());
    for (row, (node, name)) in nodes.iter().zip(position.names()).enumerate() {
        let mut cells = vec![name.to_owned()];
        cells.extend(node.cells.iter().enumerate().map(|(column, text)| format_cell(Cell { row, column }, text)));
        let remark = answer.and_then(|answer| answer.remarks.get(row)).map_or("", |remark| &remark.text);
        rows.push(TextRow { cells, note: words::joined(&[&node.note, remark], "; ") });
    }
    align_columns(&rows, indent)
}

/// Pads each cell to the width of its column, and joins the rows.
fn align_columns(rows: &[TextRow], indent: &str) -> String {
    let column_width = |column: usize| rows.iter().filter_map(|row| Some(row.cells.get(column)?.chars().count())).max();
    let widths: Vec<usize> = (0..).map_while(column_width).collect();
    let format_row = |row: &TextRow| {
        let mut line = indent.to_owned();
        for (column, &width) in widths.iter().enumerate() {
            let cell = row.cells.get(column).map_or("", String::as_str);
            line += &format!("{cell:width$} ");
        }
        format!("{line} {}", row.note).trim_end().to_owned() + "\n"
    };
    rows.iter().map(format_row).collect()
}
