//! The answer to a position for programs and for a terminal. The command line and JavaScript both return it.

use super::figure::table::{Row, Table};
use super::figure::words;
use super::{address, runs};
use consensus_position::internal::{
    Answer, Cell, Effort, Facts, Finding, Mistake, Panel, Position, Process, Reading, answer,
};
use serde_json::{Value, json};

/// The width at which sentences wrap, in characters.
const WIDTH: usize = 100;

/// A position with its answer.
pub struct Report {
    pub position: Position,
    pub answer: Answer,
    /// What was assumed to read the text. It is empty if nothing was.
    pub reading: String,
}

impl Report {
    /// Reads and answers the text of a position, or its link.
    pub fn of(text: &str) -> Result<Report, Mistake> {
        let linked = address::text(text).filter(|_| text.trim().lines().count() == 1);
        let Reading { position, assumptions } = Reading::of(linked.as_deref().unwrap_or(text), None)?;
        Ok(Report { answer: answer(&position, Effort::Full), position, reading: assumptions.join(" ") })
    }

    /// Returns the position's address from its `#` on. All spellings of a position have the same one.
    fn link(&self) -> String {
        address::fragment(&self.position.to_string())
    }

    /// Returns the object that `docs/positions.md` describes. An error says that a run does not fit into a link.
    pub fn json(&self) -> Result<Value, String> {
        let answer = &self.answer;
        let facts = match &answer.facts {
            Facts::Raft { electable, safe } => json!({ "kind": "raft", "electable": electable, "safe": safe }),
            Facts::Paxos { chosen } => json!({ "kind": "paxos", "chosen": chosen }),
            Facts::Broadcast { fifo, causal, total } => {
                json!({ "kind": "broadcast", "fifo": fifo, "causal": causal, "total": total })
            }
        };
        let details =
            answer.details.iter().map(|it| Ok(json!({ "title": it.title, "findings": findings(&it.findings)? })));
        let panel = |it: &Panel| json!({ "title": it.title, "caption": it.caption, "leader": it.leader, "state": it.state.to_string() });
        let parts = [
            json!({ "possible": answer.possible, "why": answer.why(), "link": self.link() }),
            facts,
            json!({
                "names": self.position.names(),
                "assumptions": answer.with_reading(&self.reading).assumptions,
                "at_fault": answer.at_fault,
                "at_risk": answer.at_risk,
                "findings": findings(&answer.findings)?,
                "remarks": findings(&answer.remarks)?,
                "details": details.collect::<Result<Value, String>>()?,
                "story": Value::from_iter(self.panels().iter().map(panel)),
                "run": answer.witness.as_ref().map(runs::link_of).transpose()?,
            }),
        ];
        Ok(Value::Object(parts.iter().filter_map(Value::as_object).flat_map(Clone::clone).collect()))
    }

    fn panels(&self) -> &[Panel] {
        self.answer.witness.as_ref().map_or(&[], |run| &run.panels)
    }

    /// Returns the answer as plain text.
    pub fn text(&self) -> String {
        let answer = &self.answer;
        let said =
            |findings: &[Finding], indent| findings.iter().map(|it| wrapped(&it.text, indent)).collect::<String>();
        let legend = [(&answer.at_fault, "[ ]", words::AT_FAULT), (&answer.at_risk, "( )", words::AT_RISK)];
        let legend =
            legend.iter().filter(|(cells, ..)| !cells.is_empty()).map(|(_, signs, it)| format!("{signs} {it}\n"));
        let mut blocks = vec![
            rows(&self.position, Some(answer), "") + &legend.collect::<String>(),
            wrapped(&self.reading, ""),
            wrapped(&answer.headline, ""),
            said(&answer.findings, ""),
        ];
        blocks
            .extend(answer.details.iter().map(|detail| format!("{}\n{}", detail.title, said(&detail.findings, "  "))));
        blocks.extend(self.panels().first().map(|_| format!("{}:\n", words::history(&self.position))));
        for panel in self.panels() {
            blocks.push(format!(
                "  {}\n{}{}",
                panel.title,
                wrapped(&panel.caption, "  "),
                rows(&panel.state, None, "    ")
            ));
        }
        blocks.extend([wrapped(&answer.assumptions, ""), self.link()]);
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n")
    }
}

fn findings(findings: &[Finding]) -> Result<Value, String> {
    let finding = |finding: &Finding| {
        let run = finding.proof.as_ref().map(|proof| runs::link_of(&proof.run)).transpose()?;
        Ok(json!({ "text": finding.text, "cells": finding.cells, "run": run }))
    };
    findings.iter().map(finding).collect()
}

/// Breaks a paragraph into lines. Each but the first is indented a little further.
fn wrapped(text: &str, indent: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < WIDTH => line.extend([" ", word]),
            Some(_) => lines.push(format!("{indent}  {word}")),
            None => lines.push(format!("{indent}{word}")),
        }
    }
    lines.into_iter().map(|line| line + "\n").collect()
}

/// Returns the texts of each row's cells, and what is noted beside the row.
fn contents(position: &Position, with_terms: bool) -> Vec<(Vec<String>, String)> {
    if let Position::Broadcast(diagram) = position {
        let events = |node: &Process| (node.events.iter().map(ToString::to_string).collect(), String::new());
        return diagram.nodes.iter().map(events).collect();
    }
    let rows = Table::of(position).into_iter().flat_map(|table| table.rows);
    let row = |row: Row| {
        let cells = row
            .cells
            .iter()
            .map(|cell| cell.as_ref().map_or("_".to_owned(), |it| words::joined(&[&it.text, &it.command], ":")));
        let term = if with_terms && !row.term.is_empty() { words::current_term(&row.term) } else { String::new() };
        (cells.collect(), words::joined(&[row.blank, &row.status, &term], "; "))
    };
    rows.map(row).collect()
}

/// Returns the rows in columns. With an answer, they have their marks and remarks.
fn rows(position: &Position, answer: Option<&Answer>, indent: &str) -> String {
    let marked = |cell: Cell, text: &str| match answer {
        Some(answer) if answer.at_fault.contains(&cell) => format!("[{text}]"),
        Some(answer) if answer.at_risk.contains(&cell) => format!("({text})"),
        _ => format!(" {text} "),
    };
    // Each line has its columns, and a remark behind them.
    let mut lines: Vec<(Vec<String>, String)> = Vec::new();
    if let Some(table) =
        Table::of(position).filter(|table| !table.headings.is_empty() && (answer.is_some() || !table.has_logs))
    {
        let corner = if table.has_logs { "index" } else { "" }.to_owned();
        lines.push((
            [corner].into_iter().chain(table.headings.iter().map(|it| format!(" {it} "))).collect(),
            String::new(),
        ));
    }
    for (row, ((cells, note), name)) in
        contents(position, answer.is_some()).into_iter().zip(position.names()).enumerate()
    {
        let cells = cells.iter().enumerate().map(|(column, text)| marked(Cell { row, column }, text));
        let remark = answer.and_then(|answer| answer.remarks.get(row)).map_or("", |remark| &remark.text);
        lines.push(([name.to_owned()].into_iter().chain(cells).collect(), words::joined(&[&note, remark], "; ")));
    }
    let width = |at: usize| lines.iter().filter_map(|(columns, _)| Some(columns.get(at)?.chars().count())).max();
    let widths: Vec<usize> = (0..).map_while(width).collect();
    let line = |(columns, remark): &(Vec<String>, String)| {
        let padded =
            widths.iter().enumerate().map(|(at, width)| format!("{:width$} ", columns.get(at).map_or("", |it| it)));
        format!("{indent}{} {remark}", padded.collect::<String>()).trim_end().to_owned() + "\n"
    };
    lines.iter().map(line).collect()
}
