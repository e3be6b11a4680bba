//! Labels, exam questions and warnings for the figures of a position (a cluster state that the user types).

use crate::{Detail, Leader, Position, Proposal};
use consensus_figures::figure::sheet::as_sentence;
use consensus_figures::figure::storyboard::letter;
use consensus_views::english::{count, joined as listed};

pub(super) const TERM: &str = "term";
pub(super) const ACCEPTOR_HEADINGS: [&str; 2] = ["promised", "accepted"];
pub(super) const UNKNOWN: &str = "unknown";
pub(super) const UNKNOWN_LOG: &str = "unknown log";
pub(super) const EMPTY: &str = "empty log";
pub(super) const NONE: &str = "nothing";
pub(super) const HOLE: &str = "no entry";
pub(super) const TERMS_OF_ENTRIES: &str = "entries of the terms";
pub(super) const LEADER: &str = "leader";
pub(super) const PROPOSER: &str = "proposer";
pub(super) const CRASHED: &str = "crashed";
pub(crate) use crate::words::{AT_FAULT, AT_RISK};

/// Panels are lettered from (a) to (z).
const MAX_LETTERED_PANELS: usize = 26;

pub(super) const SMALL_TEXT_ADVICE: &str = "Hand it out on paper, or use a smaller position.";
pub(super) const NO_STORYBOARD: &str = "The answer has no run to tell, so the figure shows the answer.";

/// Returns the title of a question. It states the cluster size, which determines the majority.
pub fn subject(position: &Position) -> String {
    let rows = position.names().len();
    match position {
        Position::Raft(_) => format!("The logs of a Raft cluster of {}", count(rows, "node", "nodes")),
        Position::Paxos(_) => format!("Paxos with {}", count(rows, "acceptor", "acceptors")),
        Position::Broadcast(_) => format!("Broadcasts among {}", count(rows, "process", "processes")),
    }
}

/// Returns the numbered questions. They are the same for all positions of a kind.
pub fn questions(position: &Position) -> Vec<String> {
    let questions = match position {
        Position::Raft(_) => [
            "Can these logs occur? Show how, or explain why they cannot.",
            "If they can, which nodes can win the next election, and with whose votes?",
            "Which entries are safe, that is, in the log of every later leader?",
        ],
        Position::Paxos(_) => [
            "Can this state occur? Show how, or explain why it cannot.",
            "If it can, has a value been chosen?",
            "What must a new ballot propose after each quorum of promises?",
        ],
        Position::Broadcast(_) => [
            "Can this diagram occur? If it can, are its deliveries in FIFO order?",
            "Are they in causal order?",
            "Are they in total order? For each “no”, name the messages that show it.",
        ],
    };
    questions.iter().zip(1..).map(|(question, number)| format!("{number}. {question}")).collect()
}

/// Returns the assumptions that a student needs to reach the same answer. They depend only on which facts the position
/// states, not on their values.
pub fn assumptions(position: &Position) -> String {
    match position {
        Position::Raft(logs) => {
            let terms = match (logs.latest_term, logs.leader) {
                (Some(_), _) => "",
                (None, Some(_)) => " No node is in a later term than the leader, unless its current term is given.",
                (None, None) => " A current term that is not given can have any value.",
            };
            format!(
                "Assume Figure 2 of the Raft paper, without no-ops. Nodes can crash and restart, messages can be lost, and an \
                 AppendEntries can carry any number of entries.{terms} For questions 2 and 3, deposed leaders send nothing more."
            )
        }
        Position::Paxos(_) => {
            "Assume single-decree Paxos, in which any majority is a quorum. Nodes can crash and restart, \
                               but keep their disks. Messages can be lost or late. A new ballot is above every promise."
                .to_owned()
        }
        Position::Broadcast(_) => {
            "Assume that every message is a broadcast to all processes, and that it depends on what its \
                                   sender had sent or delivered before. Time runs from left to right."
                .to_owned()
        }
    }
}

pub(crate) fn storyboard_title(position: &Position) -> &'static str {
    if matches!(position, Position::Raft(_)) { "One way to reach these logs" } else { "One way to reach this state" }
}

/// Explains how to read the cells.
pub(super) fn notation_note(position: &Position, has_commands: bool) -> Option<String> {
    let command = if has_commands { " and its command" } else { "" };
    match position {
        Position::Raft(_) => Some(format!("A cell shows its entry’s term{command}, under its index.")),
        Position::Paxos(_) => Some("A proposal is written as (ballot, value).".to_owned()),
        Position::Broadcast(_) => None,
    }
}

/// States the highest current term, if the position specifies it.
pub fn latest_term(position: &Position) -> Option<String> {
    let Position::Raft(logs) = position else { return None };
    logs.latest_term.map(|term| format!("The highest current term of any node is {term}."))
}

pub(crate) fn current_term(term: &str) -> String {
    format!("in term {term}")
}

pub(super) fn status(leader: Option<Leader>, is_down: bool) -> String {
    let role = leader.map(|leader| leader.term.map_or(LEADER.to_owned(), |term| format!("{LEADER} of term {term}")));
    joined(&[&role.unwrap_or_default(), if is_down { CRASHED } else { "" }], ", ")
}

pub(super) fn proposal(proposal: &Proposal) -> String {
    format!("({}, {})", proposal.ballot, proposal.value)
}

/// Returns the label of panel `index` out of `count`. Uses a letter, or a number if there are too many panels or the
/// nodes are already named by letters.
pub fn label(position: &Position, index: usize, count: usize) -> String {
    let is_letter = |name: &&str| matches!(name.trim_matches(['(', ')']).as_bytes(), [b'a'..=b'z']);
    let use_numbers = count > MAX_LETTERED_PANELS || position.names().iter().any(is_letter);
    if use_numbers { format!("{}.", index + 1) } else { letter(index) }
}

/// Joins the title and the findings of `detail` into one paragraph.
pub(super) fn detail(detail: &Detail) -> String {
    let texts = [&detail.title].into_iter().chain(detail.findings.iter().map(|finding| &finding.text));
    texts.map(|text| as_sentence(text)).collect::<String>().trim_end().to_owned()
}

/// Warns that a figure is `factor` times as wide as a page.
pub(super) fn too_wide(factor: f64) -> String {
    format!(
        "The figure is {factor:.1} times as wide as a page, so its type shrinks there. Print it sideways, or use shorter rows."
    )
}

pub(super) fn without_details(details: &[Detail]) -> String {
    let titles = Vec::from_iter(details.iter().map(|detail| format!("“{}”", detail.title)));
    format!("The slide has no room for {}; the figure for paper has all.", listed(&titles))
}

/// Joins the parts that are not empty.
pub(crate) fn joined(parts: &[&str], separator: &str) -> String {
    Vec::from_iter(parts.iter().copied().filter(|part| !part.is_empty())).join(separator)
}
