//! Fills a figure's table for the protocols that have no log: Paxos, FloodSet, Ben-Or and the broadcasts.
//!
//! The [`Table`] has one row per node, and its columns form titled groups. Legend entries and notes go to the
//! [`Sheet`].
//!
//! A cell's [`EntryStyle`] shows the status of its value: merely accepted (`Waiting`), chosen without this node knowing
//! it (`Unheard`), or known to be final (`Confirmed`).

use super::table::{Link, Table};
use crate::drawing::Ink;
use crate::figure::sheet::Sheet;
use crate::figure::symbol::{Cell, Symbol};
use crate::figure::words;
use consensus_protocols::protocol::NodeId;
use consensus_stage::words as stage;
use consensus_views::colour::Label;
use consensus_views::english::{joined, thousands};
use consensus_views::protocols::ben_or::votes::{Reason, Votes};
use consensus_views::protocols::broadcast::orders::Orders;
use consensus_views::protocols::floodset::known_values::Knowledge;
use consensus_views::protocols::logs::EntryStyle;
use consensus_views::protocols::paxos::attempts::{Attempt, Attempts, Column, is_last_with_decision, shows_decision};
use consensus_views::protocols::words::DECIDES;
use consensus_views::protocols::work::{Chip, OpenWork};
use consensus_views::protocols::{ben_or, broadcast, floodset, paxos};
use consensus_views::state::cluster::Cluster;
use consensus_views::text::shortened;
use indexmap::IndexMap;

fn value_cell(label: Option<&Label>) -> Symbol {
    label.map_or(Symbol::Empty, |label| Symbol::Cell(Cell::value(label, EntryStyle::Confirmed)))
}

fn add_decisions(table: &mut Table, decisions: &[Option<Label>]) {
    table.group(DECIDES, "");
    table.column("", |node| value_cell(decisions[node.index()].as_ref()));
}

/// Adds a column group for each Paxos ballot.
///
/// An [`Attempt`] is one ballot. Promises get a column only if there is room for them (`attempts.detailed`).
pub(crate) fn fill_paxos(table: &mut Table, sheet: &mut Sheet, attempts: &Attempts) {
    use paxos::words as text;
    if attempts.wants.iter().any(Option::is_some) {
        // Show the value that a proposer wants as plain text, because a cell means that a value is accepted.
        let wanted = |label: &Label| Symbol::Words(shortened(&label.text));
        table.column(text::WANTS, |node| attempts.wants[node.index()].as_ref().map_or(Symbol::Empty, wanted));
    }
    for column in &attempts.columns {
        let attempt = match column {
            Column::Attempt(attempt) => attempt,
            Column::Folded(count) => {
                table.group(&format!("{} {}", thousands(*count), text::AGAIN[0]), text::AGAIN[1]);
                table.column("", |_| Symbol::Words("…".to_owned()));
                continue;
            }
        };
        let acceptor = |node: NodeId| &attempt.acceptors[node.index()];
        table.group(&text::title(attempt), &proposal(attempt, attempts.detailed));
        if attempts.detailed {
            table.column(text::PROMISED, |node| match acceptor(node) {
                acceptor if acceptor.promised => Symbol::Yes(shortened(&text::has(acceptor))),
                _ => Symbol::Empty,
            });
        }
        table.column(text::ACCEPTED, |node| acceptance(node, attempt, attempts));
        NodeId::all(attempt.acceptors.len())
            .for_each(|node| add_to_legend(sheet, &acceptance(node, attempt, attempts)));
        if attempt.proposes.is_some() && (attempts.detailed || attempt.chosen) {
            let (title, sentence) = text::outcome(attempt, attempts);
            sheet.notes.push(format!("{}: {}", text::title(attempt), format!("{title} {sentence}").trim_start()));
        }
    }
}

/// Adds the symbol of an acceptance to the legend.
fn add_to_legend(sheet: &mut Sheet, acceptance: &Symbol) {
    match acceptance {
        Symbol::No => sheet.explain(Symbol::No, paxos::words::TOO_LATE),
        Symbol::Cell(cell) => {
            let meaning = match cell.style {
                EntryStyle::Confirmed => words::DECIDED,
                EntryStyle::Unheard => words::ACCEPTED_AND_CHOSEN,
                EntryStyle::Waiting | EntryStyle::Replaced => words::ACCEPTED,
            };
            sheet.explain(Symbol::Cell(Cell::sample(cell.style)), meaning);
            if cell.frame.is_some() {
                sheet.explain(Symbol::Cell(Cell { frame: cell.frame, ..Cell::sample(cell.style) }), words::CHOSEN);
            }
        }
        _ => {}
    }
}

/// Says who proposes what in a ballot.
fn proposal(attempt: &Attempt, detailed: bool) -> String {
    use paxos::words as text;
    let (verb, value) = match (&attempt.proposes, &attempt.wanted) {
        (Some(value), _) if detailed => (text::PROPOSES, value),
        (None, Some(value)) if detailed => (text::WANTS, value),
        _ => return format!("{} {}", text::BY, attempt.proposer),
    };
    format!("{} {verb} {}", attempt.proposer, shortened(&value.text))
}

/// Returns the symbol that shows whether `node` has accepted the value of a ballot.
fn acceptance(node: NodeId, attempt: &Attempt, attempts: &Attempts) -> Symbol {
    let acceptor = &attempt.acceptors[node.index()];
    let decided = shows_decision(acceptor, attempt, attempts);
    match &acceptor.accepted {
        Some(value) => {
            let undecided = if attempt.chosen { EntryStyle::Unheard } else { EntryStyle::Waiting };
            let cell = Cell::value(value, if decided { EntryStyle::Confirmed } else { undecided });
            Symbol::Cell(Cell { frame: acceptor.frame.map(|_| Ink::Text), ..cell })
        }
        // The node has not accepted. Show that it learned the decision anyway, that it has promised a higher ballot, or
        // that it missed the Accept.
        None if is_last_with_decision(node, attempt, attempts) => Symbol::Words(paxos::words::LEARNED.to_owned()),
        None if acceptor.too_late && (acceptor.promised || !attempts.detailed) => Symbol::No,
        None if acceptor.missed_accept => Symbol::Words(paxos::words::MISSED.to_owned()),
        None => Symbol::Empty,
    }
}

/// Adds a column group for each FloodSet round, with a column for each value.
pub(crate) fn fill_floodset(table: &mut Table, sheet: &mut Sheet, knowledge: &Knowledge) {
    use floodset::words as text;
    // Each round that is shown, with its first column.
    let mut starts = Vec::new();
    for round in &knowledge.rounds {
        starts.push((round.number, table.columns.len()));
        table.group(&text::round(round.number, round.over), "");
        for (index, label) in knowledge.values.iter().enumerate() {
            let knows = |node: NodeId| round.known[node.index()].as_ref().is_some_and(|known| known[index]);
            table.column("", |node| value_cell(knows(node).then_some(label)));
        }
        if !round.behind.is_empty() || knowledge.values.is_empty() {
            let note = |node| if round.behind.contains(node) { text::NOT_BEGUN } else { "" };
            table.column("", |node| Symbol::Words(note(node).to_owned()));
        }
    }
    add_decisions(table, &knowledge.decisions);
    // Trace the value that passed through the most nodes with arrows.
    if let Some((index, steps)) = &knowledge.hidden {
        let column = |round: u64| starts.iter().find(|(number, _)| *number == round).map(|(_, first)| first + index);
        for step in steps {
            if let (Some(from), Some(to)) = (column(step.round - 1), column(step.round)) {
                table.links.push(Link { from: (step.from, from), to: (step.to, to), colour: None });
                sheet.explain(Symbol::Arrow, words::HIDDEN_VALUE);
            }
        }
    }
    if !knowledge.too_late.is_empty() {
        sheet.notes.push(text::missed_the_start(knowledge.too_late));
    }
    if !knowledge.began_again.is_empty() {
        sheet.notes.push(text::began_again(knowledge.began_again));
    }
}

/// Adds a column group for each Ben-Or round, with each node's estimate and the reason for its next one.
pub(crate) fn fill_ben_or(table: &mut Table, sheet: &mut Sheet, votes: &Votes) {
    use ben_or::words as text;
    for (index, (round, tally)) in votes.rounds.iter().enumerate() {
        let vote = |node: NodeId| votes.votes[node.index()][index].as_ref();
        table.group(&text::vote(*round), &text::tally(*tally));
        table.column("", |node| value_cell(vote(node).map(|vote| &vote.value)));
        table.column("", |node| match vote(node).and_then(|vote| vote.next.zip(vote.becomes.as_ref())) {
            Some((Reason::Coin, next)) => Symbol::Coin(next.text.to_string()),
            Some((Reason::Majority, next)) => Symbol::Words(text::hears(&next.text)),
            Some((Reason::Joined, next)) => Symbol::Words(format!("{}{}", text::COPIES, next.text)),
            None => Symbol::Empty,
        });
    }
    add_decisions(table, &votes.decisions);
    if votes.votes.iter().flatten().flatten().any(|vote| vote.next == Some(Reason::Coin)) {
        sheet.explain(Symbol::Coin(String::new()), text::COIN);
        sheet.notes.push(text::COIN_NOTE.to_owned());
    }
}

/// Adds the broadcast messages in each node's order of delivery, with lines between equal messages in adjacent rows.
pub(crate) fn fill_broadcast(table: &mut Table, sheet: &mut Sheet, orders: &Orders, cluster: &Cluster) {
    use broadcast::words as text;
    let sequence = |node: NodeId| &orders.sequences[node.index()];
    let first_column = table.columns.len();
    for index in 0..sequence(NodeId(0)).messages.len() {
        table.column("", |node| value_cell(sequence(node).messages[index].as_ref()));
    }
    table.column("", |node| match sequence(node) {
        sequence if sequence.is_out_of_sight() => Symbol::Words(text::behind(sequence)),
        _ => Symbol::Empty,
    });
    for (node, next) in cluster.rows().zip(cluster.rows().skip(1)) {
        for join in &sequence(node).joins {
            let (from, to) = ((node, first_column + join.from), (next, first_column + join.to));
            table.links.push(Link { from, to, colour: Some(join.colour) });
        }
    }
    sheet.notes.extend(text::order(orders));
    if !table.links.is_empty() {
        sheet.notes.push(text::CROSSED.to_owned());
    }
}

/// The maximum number of *chips* per node. A chip is a cell for one pending item, such as a queued message.
const MAX_CHIPS: usize = 5;

/// Appends columns for each node's pending items and what it waits for. A tight table has the latter in its notes
/// instead.
pub(crate) fn add_pending_work(table: &mut Table, sheet: &mut Sheet, work: &OpenWork) {
    let work_of = |node: NodeId| &work.nodes[node.index()];
    let cell = |chip: &Chip| {
        Symbol::Cell(Cell {
            corner: chip.detail.clone(),
            description: chip.detail.clone(),
            ..Cell::new(&chip.name, chip.colour, chip.style)
        })
    };
    let max_chips = work.nodes.iter().map(|work| work.chips.len()).max().unwrap_or(0);
    if work.nodes.iter().all(|work| work.words().is_empty()) {
        return;
    }
    let is_tight = table.is_tight;
    if max_chips > 0 || !is_tight {
        table.group(work.title, "");
    }
    for index in 0..max_chips.min(MAX_CHIPS) {
        table.column("", |node| work_of(node).chips.get(index).map_or(Symbol::Empty, cell));
    }
    table.column("", |node| {
        let mut parts = Vec::new();
        let more = work_of(node).chips.len().saturating_sub(MAX_CHIPS);
        if more > 0 {
            parts.push(format!("+{more}"));
        }
        if !is_tight {
            parts.extend(work_of(node).notes.first().cloned());
        }
        if parts.is_empty() { Symbol::Empty } else { Symbol::Words(parts.join("; ")) }
    });
    if is_tight {
        sheet.notes.extend(describe_waiting(work));
    }
    sheet.notes.push(work.key.to_owned());
}

/// Returns what the nodes wait for, with one sentence for all that wait for the same thing.
fn describe_waiting(work: &OpenWork) -> Option<String> {
    let mut waiting: IndexMap<&str, Vec<String>> = IndexMap::new();
    let nodes = (0..).map(NodeId).zip(&work.nodes).take(work.nodes.len() - work.second_twins.len());
    let second_twins = work.second_twins.iter().map(|(node, work)| (format!("{node} ({})", stage::twin(1)), work));
    for (name, work) in nodes.map(|(node, work)| (node.to_string(), work)).chain(second_twins) {
        if let Some(note) = work.notes.first() {
            waiting.entry(note).or_default().push(name);
        }
    }
    let sentences = Vec::from_iter(waiting.iter().map(|(note, names)| format!("{}: {note}.", joined(names))));
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
