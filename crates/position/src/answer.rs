//! The answer to a position, as plain data that the page, the figures and the command line show.

use crate::position::Position;
use serde::{Deserialize, Serialize};

/// How long a search may take. It counts steps, so an answer is the same on every machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effort {
    /// Short enough to follow a keystroke. If the search gives up, try again with `Full`.
    Quick,
    /// A few seconds at most.
    Full,
}

/// Everything that is said about a position.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    /// Whether the position can occur, or `None` if the search gave up.
    pub possible: Option<bool>,
    /// The verdict, in one or two short sentences.
    pub headline: String,
    /// The argument, and what follows from the position.
    pub findings: Vec<Finding>,
    /// What is said beside each row. It is empty if nothing is.
    pub remarks: Vec<Finding>,
    /// Further findings, which are one click away.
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

/// A place in a row. The column is a log's index less one, the number of a process's event, or for an acceptor 0 for its promise
/// and 1 for its proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Cell {
    pub row: usize,
    pub column: usize,
}

/// A statement with its evidence.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    pub text: String,
    /// The cells that it speaks of.
    pub cells: Vec<Cell>,
    pub proof: Option<Proof>,
}

/// A run that does what a finding says can happen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Proof {
    /// The words of the finding's text that open the run, such as "can be elected".
    pub words: String,
    /// It reaches the position, opens there, and goes on. Its panels show only what comes after the position.
    pub run: Run,
}

/// Findings under a title.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Detail {
    pub title: String,
    pub findings: Vec<Finding>,
}

/// A run of the engine.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Run {
    /// The content of a scenario file.
    pub scenario: String,
    /// One panel for each term or ballot.
    pub panels: Vec<Panel>,
}

/// The end of a term or a ballot in a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Panel {
    /// For instance "n0 leads term 1".
    pub title: String,
    /// What happens, in one or two sentences.
    pub caption: String,
    /// The row of the leader or proposer.
    pub leader: Option<usize>,
    /// The state of the engine's nodes, under the names that were typed.
    pub state: Position,
}

/// The results for programs. `None` means that the position is impossible, or leaves the result open.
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

    /// Returns a copy whose assumptions begin with those that were made to read the position's text.
    pub fn with_reading(&self, reading: &str) -> Answer {
        Answer { assumptions: format!("{reading} {}", self.assumptions).trim().to_owned(), ..self.clone() }
    }

    /// Returns the headline and the findings as one paragraph.
    pub fn why(&self) -> String {
        self.findings.iter().fold(self.headline.clone(), |all, finding| format!("{all} {}", finding.text))
    }
}

impl Finding {
    /// Returns a finding without cells or a run.
    pub(crate) fn says(text: impl Into<String>) -> Finding {
        Finding { text: text.into(), ..Finding::default() }
    }
}
