//! The verdict on one ordering guarantee (FIFO, causal or total) of a broadcast diagram, and helpers for its text.

use crate::answer::{Cell, Detail, Finding};
use consensus_simulation::english::{self, count};

/// The maximum number of violations in the main finding.
const MAX_MAIN_VIOLATIONS: usize = 2;
/// The maximum number of further violations in the details.
const MAX_FURTHER_VIOLATIONS: usize = 20;
/// The maximum number of items that a sentence lists.
const MAX_LISTED_ITEMS: usize = 8;

/// Whether a diagram satisfies an order, and why.
pub(super) struct Verdict {
    /// `None` if the diagram has too little information to decide.
    pub holds: Option<bool>,
    /// The order's name in the headline, such as "causal" or "totally ordered".
    pub adjective: &'static str,
    pub finding: Finding,
    /// The deliveries to highlight as violations.
    pub at_fault: Vec<Cell>,
    /// The violations that the finding leaves out.
    pub further: Option<Detail>,
}

/// The argument that one pair of messages breaks an order.
pub(super) struct Violation {
    pub finding: Finding,
    pub at_fault: Vec<Cell>,
}

impl Verdict {
    /// Creates a verdict without violations.
    pub(super) fn new(holds: Option<bool>, adjective: &'static str, text: String) -> Verdict {
        Verdict { holds, adjective, finding: Finding::new(text), at_fault: Vec::new(), further: None }
    }

    /// Creates a negative verdict. `violations` must not be empty. Only the first is highlighted, so it should be the
    /// clearest.
    pub(super) fn broken(adjective: &'static str, mut violations: impl ExactSizeIterator<Item = Violation>) -> Verdict {
        let mut verdict = Verdict::new(Some(false), adjective, format!("It is not {adjective}:"));
        for (index, Violation { finding, at_fault }) in violations.by_ref().take(MAX_MAIN_VIOLATIONS).enumerate() {
            if index == 0 {
                verdict.add(&finding.text);
                verdict.at_fault = at_fault;
            } else {
                verdict.add(&format!("Also, {}", finding.text));
            }
            verdict.finding.cells.extend(finding.cells);
        }
        if violations.len() > 0 {
            verdict.add("There are further violations.");
            let mut findings =
                Vec::from_iter(violations.by_ref().take(MAX_FURTHER_VIOLATIONS).map(|violation| violation.finding));
            if violations.len() > 0 {
                findings
                    .push(Finding::new(format!("The list leaves out {}.", count(violations.len(), "more", "more"))));
            }
            verdict.further = Some(Detail { title: format!("More reasons why it is not {adjective}"), findings });
        }
        verdict
    }

    /// Adds a sentence to the finding.
    pub(crate) fn add(&mut self, sentence: &str) {
        self.finding.text = format!("{} {sentence}", self.finding.text);
    }
}

/// Returns a list as in "a, b and c". A long list ends with the number of items that it leaves out.
pub(crate) fn abridged_list(items: impl IntoIterator<Item = String>) -> String {
    let mut items = Vec::from_iter(items);
    if items.len() > MAX_LISTED_ITEMS {
        let rest = items.split_off(MAX_LISTED_ITEMS - 1);
        items.push(count(rest.len(), "more", "more"));
    }
    english::and(items)
}

/// Joins clauses as in "n0 sends a, n1 sends b, and n2 sends c".
pub(crate) fn join_clauses(clauses: impl IntoIterator<Item = String>) -> String {
    let mut clauses = Vec::from_iter(clauses);
    if let [_, .., last] = &mut clauses[..] {
        last.insert_str(0, "and ");
    }
    clauses.join(", ")
}
