//! What is said about one order.

use crate::answer::{Cell, Detail, Finding};
use consensus_engine::internal::english::{self, count};

/// The most violations that a finding spells out, and the most that follow in the details.
const SPELLED_OUT: usize = 2;
const FURTHER: usize = 20;
/// The most items of a list in a sentence.
const LISTED: usize = 8;

/// Whether a diagram keeps an order, and why.
pub struct Verdict {
    /// `None` means that the diagram leaves it open.
    pub holds: Option<bool>,
    /// What the headline calls a diagram that keeps the order.
    pub adjective: &'static str,
    pub finding: Finding,
    /// The deliveries that the finding blames.
    pub at_fault: Vec<Cell>,
    /// The violations that the finding leaves out.
    pub further: Option<Detail>,
}

/// The argument that one pair of messages breaks an order.
pub struct Violation {
    pub finding: Finding,
    pub at_fault: Vec<Cell>,
}

impl Verdict {
    /// Returns a verdict that blames no delivery.
    pub fn new(holds: Option<bool>, adjective: &'static str, text: String) -> Verdict {
        Verdict { holds, adjective, finding: Finding::says(text), at_fault: Vec::new(), further: None }
    }

    /// Returns the verdict on a broken order. There is at least one violation, and the clearest one comes first and is marked.
    pub fn broken(adjective: &'static str, mut violations: impl ExactSizeIterator<Item = Violation>) -> Verdict {
        let mut verdict = Verdict::new(Some(false), adjective, format!("It is not {adjective}:"));
        for (index, Violation { finding, at_fault }) in violations.by_ref().take(SPELLED_OUT).enumerate() {
            verdict.add(&if index == 0 { finding.text } else { format!("Also, {}", finding.text) });
            verdict.finding.cells.extend(finding.cells);
            if index == 0 {
                verdict.at_fault = at_fault;
            }
        }
        if violations.len() > 0 {
            verdict.add("There are further violations.");
            let mut findings = Vec::from_iter(violations.by_ref().take(FURTHER).map(|violation| violation.finding));
            if violations.len() > 0 {
                findings
                    .push(Finding::says(format!("The list leaves out {}.", count(violations.len(), "more", "more"))));
            }
            verdict.further = Some(Detail { title: format!("More reasons why it is not {adjective}"), findings });
        }
        verdict
    }

    /// Adds a sentence to the finding.
    pub fn add(&mut self, sentence: &str) {
        self.finding.text = format!("{} {sentence}", self.finding.text);
    }
}

/// Returns a list as in "a, b and c". A long list ends with the number of items that it leaves out.
pub fn abridged(items: impl IntoIterator<Item = String>) -> String {
    let mut items = Vec::from_iter(items);
    if items.len() > LISTED {
        let rest = items.split_off(LISTED - 1);
        items.push(count(rest.len(), "more", "more"));
    }
    english::and(items)
}

/// Joins clauses as in "n0 sends a, n1 sends b, and n2 sends c".
pub fn clauses(clauses: impl IntoIterator<Item = String>) -> String {
    let mut clauses = Vec::from_iter(clauses);
    if let [_, .., last] = &mut clauses[..] {
        last.insert_str(0, "and ");
    }
    clauses.join(", ")
}
