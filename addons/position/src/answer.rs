//! The result of analysing a position (a cluster state that a user enters): whether it can occur, why, and what follows
//! from it. It is plain data, which the page, the figures and the command line display.

use crate::position::Position;
use serde::{Deserialize, Serialize};

/// The work limit of a search. It is counted in steps, not time, so an answer is the same on every machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effort {
    /// Fast enough to run after every keystroke. If the search gives up, try again with `Full`.
    Quick,
    /// A few seconds at most.
    Full,
}

/// The verdict on a position, with its explanation and evidence.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    /// Whether the position can occur, or `None` if the search gave up.
    pub possible: Option<bool>,
    /// The verdict, in one or two short sentences.
    pub headline: String,
    /// The argument, and what follows from the position.
    pub findings: Vec<Finding>,
    /// One remark per node, shown beside its row, or none at all.
    pub remarks: Vec<Finding>,
    /// Further findings, which the page shows on request.
    pub details: Vec<Detail>,
    /// The cells that make the position impossible, or that break an order.
    pub at_fault: Vec<Cell>,
    /// The entries that can still be lost.
    pub at_risk: Vec<Cell>,
    /// The assumptions, in one or two sentences.
    pub assumptions: String,
    /// A run that ends in the position.
    pub witness: Option<Run>,
    pub facts: Facts,
}

/// A location in the table that displays a position. Each node is one row. The column is the zero-based offset of a log
/// entry or a broadcast event. For a Paxos acceptor, column 0 is its promise and column 1 its accepted proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Cell {
    pub row: usize,
    pub column: usize,
}

/// A statement with its evidence.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    pub text: String,
    /// The cells that the text refers to.
    pub cells: Vec<Cell>,
    pub proof: Option<Proof>,
}

/// A run that demonstrates a finding.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Proof {
    /// The phrase in the finding's text that links to the run, such as "can be elected".
    pub words: String,
    /// A run that opens at the position and continues from there. Its panels show only the continuation.
    pub run: Run,
}

/// Findings under a title.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Detail {
    pub title: String,
    pub findings: Vec<Finding>,
}

/// A scripted simulation, with a summary for display.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Run {
    /// The content of a scenario file.
    pub scenario: String,
    /// One panel for each term or ballot.
    pub panels: Vec<Panel>,
}

/// A captioned snapshot of the cluster at the end of a term or ballot.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Panel {
    /// For instance "n0 leads term 1".
    pub title: String,
    /// What happens, in one or two sentences.
    pub caption: String,
    /// The row of the leader or proposer.
    pub leader: Option<usize>,
    /// The state of the simulated nodes, under the names that the user gave them.
    pub state: Position,
}

/// The machine-readable results. `None` means that the position is impossible or does not determine the result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Facts {
    Raft {
        /// The rows that can win the next election.
        electable: Option<Vec<usize>>,
        /// The number of entries that every later leader has.
        safe: Option<usize>,
    },
    Paxos {
        /// The value that is certain to have been chosen.
        chosen: Option<String>,
    },
    Broadcast {
        fifo: Option<bool>,
        causal: Option<bool>,
        total: Option<bool>,
    },
}

impl Answer {
    /// Returns an answer that has only its verdict so far.
    pub(crate) fn new(possible: Option<bool>, headline: impl Into<String>, facts: Facts) -> Answer {
        Answer {
            possible,
            headline: headline.into(),
            findings: Vec::new(),
            remarks: Vec::new(),
            details: Vec::new(),
            at_fault: Vec::new(),
            at_risk: Vec::new(),
            assumptions: String::new(),
            witness: None,
            facts,
        }
    }

    /// Returns a copy with the parser's assumptions, `reading`, prepended to its own.
    pub fn with_parser_assumptions(&self, reading: &str) -> Answer {
        Answer { assumptions: format!("{reading} {}", self.assumptions).trim().to_owned(), ..self.clone() }
    }

    /// Returns the headline and the findings as one paragraph.
    pub fn why(&self) -> String {
        self.findings.iter().fold(self.headline.clone(), |all, finding| format!("{all} {}", finding.text))
    }
}

impl Finding {
    /// Returns a finding without cells or a run.
    pub(crate) fn new(text: impl Into<String>) -> Finding {
        Finding { text: text.into(), ..Finding::default() }
    }
}
