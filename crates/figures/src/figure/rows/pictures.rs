//! The pictures of Paxos, FloodSet, Ben-Or and the broadcasts as tables.

use super::table::{Link, Table};
use crate::drawing::Ink;
use crate::figure::sheet::Sheet;
use crate::figure::symbol::{Cell, Symbol};
use crate::figure::words;
use consensus_engine::protocol::NodeId;
use consensus_stage::colour::Label;
use consensus_stage::english::{joined, thousands};
use consensus_stage::protocols::ben_or::votes::{Reason, Votes};
use consensus_stage::protocols::broadcast::orders::Orders;
use consensus_stage::protocols::floodset::known_values::Knowledge;
use consensus_stage::protocols::logs::Look;
use consensus_stage::protocols::paxos::attempts::internal::{has_missed_accept, shows_decision};
use consensus_stage::protocols::paxos::attempts::{Attempt, Attempts, Column};
use consensus_stage::protocols::words::DECIDES;
use consensus_stage::protocols::work::{Chip, OpenWork};
use consensus_stage::protocols::{ben_or, broadcast, floodset, paxos};
use consensus_stage::stage::words as stage;
use consensus_stage::state::cluster::Cluster;
use consensus_stage::text::shortened;
use indexmap::IndexMap;

fn value(label: Option<&Label>) -> Symbol {
    label.map_or(Symbol::Empty, |label| Symbol::Cell(Cell::value(label, Look::Confirmed)))
}

fn decisions(table: &mut Table, decisions: &[Option<Label>]) {
    table.group(DECIDES, "");
    table.column("", &|node| value(decisions[node.index()].as_ref()));
}

/// Paxos: a group for each ballot.
pub fn attempts(table: &mut Table, sheet: &mut Sheet, attempts: &Attempts) {
    use paxos::words as said;
    if attempts.wants.iter().any(Option::is_some) {
        // In this figure, a cell means that a value is accepted.
        let wanted = |label: &Label| Symbol::Words(shortened(&label.text));
        table.column(said::WANTS, &|node| attempts.wants[node.index()].as_ref().map_or(Symbol::Empty, wanted));
    }
    for column in &attempts.columns {
        let attempt = match column {
            Column::Attempt(attempt) => attempt,
            Column::Folded(count) => {
                table.group(&format!("{} {}", thousands(*count), said::AGAIN[0]), said::AGAIN[1]);
                table.column("", &|_| Symbol::Words("…".to_owned()));
                continue;
            }
        };
        let acceptor = |node: NodeId| &attempt.acceptors[node.index()];
        table.group(&said::title(attempt), &proposal(attempt, attempts.detailed));
        if attempts.detailed {
            table.column(said::PROMISED, &|node| match acceptor(node) {
                acceptor if acceptor.promised => Symbol::Yes(shortened(&said::has(acceptor))),
                _ => Symbol::Empty,
            });
        }
        table.column(said::ACCEPTED, &|node| acceptance(node, attempt, attempts));
        NodeId::all(attempt.acceptors.len()).for_each(|node| explain(sheet, &acceptance(node, attempt, attempts)));
        if attempt.proposes.is_some() && (attempts.detailed || attempt.chosen) {
            let (title, sentence) = said::outcome(attempt, attempts);
            sheet.notes.push(format!("{}: {}", said::title(attempt), format!("{title} {sentence}").trim_start()));
        }
    }
}

/// Adds the symbol of an acceptance to the key.
fn explain(sheet: &mut Sheet, acceptance: &Symbol) {
    match acceptance {
        Symbol::No => sheet.explain(Symbol::No, paxos::words::TOO_LATE),
        Symbol::Cell(cell) => {
            let meaning = match cell.look {
                Look::Confirmed => words::DECIDED,
                Look::Unheard => words::ACCEPTED_AND_CHOSEN,
                Look::Waiting | Look::Replaced => words::ACCEPTED,
            };
            sheet.explain(Symbol::Cell(Cell::sample(cell.look)), meaning);
            if cell.frame.is_some() {
                sheet.explain(Symbol::Cell(Cell { frame: cell.frame, ..Cell::sample(cell.look) }), words::CHOSEN);
            }
        }
        _ => {}
    }
}

/// Says who proposes what in a ballot.
fn proposal(attempt: &Attempt, detailed: bool) -> String {
    use paxos::words as said;
    let (verb, value) = match (&attempt.proposes, &attempt.wanted) {
        (Some(value), _) if detailed => (said::PROPOSES, value),
        (None, Some(value)) if detailed => (said::WANTS, value),
        _ => return format!("{} {}", said::BY, attempt.proposer),
    };
    format!("{} {verb} {}", attempt.proposer, shortened(&value.text))
}

fn acceptance(node: NodeId, attempt: &Attempt, attempts: &Attempts) -> Symbol {
    let acceptor = &attempt.acceptors[node.index()];
    let (decided, detailed) = (shows_decision(acceptor, attempt, attempts), attempts.detailed);
    match &acceptor.accepted {
        Some(value) => {
            let undecided = if attempt.chosen { Look::Unheard } else { Look::Waiting };
            let cell = Cell::value(value, if decided { Look::Confirmed } else { undecided });
            Symbol::Cell(Cell { frame: acceptor.frame.map(|_| Ink::Text), ..cell })
        }
        None if decided => Symbol::Words(paxos::words::TOLD.to_owned()),
        None if acceptor.too_late && (acceptor.promised || !detailed) => Symbol::No,
        None if has_missed_accept(node, attempt, attempts) => Symbol::Words(paxos::words::MISSED.to_owned()),
        None => Symbol::Empty,
    }
}

/// FloodSet: a group for each round, with a column for each value.
pub fn knowledge(table: &mut Table, sheet: &mut Sheet, knowledge: &Knowledge) {
    use floodset::words as said;
    // Each round that is shown, with its first column.
    let mut starts = Vec::new();
    for round in &knowledge.rounds {
        starts.push((round.number, table.columns.len()));
        table.group(&said::round(round.number, round.over), "");
        for (index, label) in knowledge.values.iter().enumerate() {
            let knows = |node: NodeId| round.known[node.index()].as_ref().is_some_and(|known| known[index]);
            table.column("", &|node| value(knows(node).then_some(label)));
        }
        if !round.behind.is_empty() || knowledge.values.is_empty() {
            let note = |node| if round.behind.contains(node) { said::NOT_BEGUN } else { "" };
            table.column("", &|node| Symbol::Words(note(node).to_owned()));
        }
    }
    decisions(table, &knowledge.decisions);
    if let Some((index, steps)) = &knowledge.hidden {
        let column = |round: u64| starts.iter().find(|(number, _)| *number == round).map(|(_, first)| first + index);
        for step in steps {
            if let (Some(from), Some(to)) = (column(step.round - 1), column(step.round)) {
                table.links.push(Link { from: (step.from, from), to: (step.to, to), colour: None });
                sheet.explain(Symbol::Arrow, words::HIDDEN_VALUE);
            }
        }
    }
    sheet.notes.extend((!knowledge.too_late.is_empty()).then(|| said::missed_the_start(knowledge.too_late)));
    sheet.notes.extend((!knowledge.began_again.is_empty()).then(|| said::began_again(knowledge.began_again)));
}

/// Ben-Or: a group for each round, with the estimate and what leads to the next one.
pub fn votes(table: &mut Table, sheet: &mut Sheet, votes: &Votes) {
    use ben_or::words as said;
    for (index, (round, tally)) in votes.rounds.iter().enumerate() {
        let vote = |node: NodeId| votes.votes[node.index()][index].as_ref();
        table.group(&said::vote(*round), &said::tally(*tally));
        table.column("", &|node| value(vote(node).map(|vote| &vote.value)));
        table.column("", &|node| match vote(node).and_then(|vote| vote.next.zip(vote.becomes.as_ref())) {
            Some((Reason::Coin, next)) => Symbol::Coin(next.text.to_string()),
            Some((Reason::Majority, next)) => Symbol::Words(said::hears(&next.text)),
            Some((Reason::Joined, next)) => Symbol::Words(format!("{}{}", said::COPIES, next.text)),
            None => Symbol::Empty,
        });
    }
    decisions(table, &votes.decisions);
    if votes.votes.iter().flatten().flatten().any(|vote| vote.next == Some(Reason::Coin)) {
        sheet.explain(Symbol::Coin(String::new()), said::COIN);
        sheet.notes.push(said::COIN_NOTE.to_owned());
    }
}

/// Broadcasts: a column for each position in the order of delivery.
pub fn orders(table: &mut Table, sheet: &mut Sheet, orders: &Orders, cluster: &Cluster) {
    use broadcast::words as said;
    let sequence = |node: NodeId| &orders.sequences[node.index()];
    table.group(words::DELIVERED, if orders.earlier { stage::EARLIER } else { "" });
    for index in 0..sequence(NodeId(0)).messages.len() {
        table.column("", &|node| value(sequence(node).messages[index].as_ref()));
    }
    table.column("", &|node| match sequence(node) {
        sequence if sequence.is_out_of_sight() => Symbol::Words(said::behind(sequence)),
        _ => Symbol::Empty,
    });
    for (node, next) in cluster.rows().zip(cluster.rows().skip(1)) {
        for join in &sequence(node).joins {
            table.links.push(Link { from: (node, join.from), to: (next, join.to), colour: Some(join.colour) });
        }
    }
    sheet.notes.extend(said::order(orders));
    sheet.notes.extend((!table.links.is_empty()).then(|| said::CROSSED.to_owned()));
}

/// The greatest number of chips of one node.
const CHIPS: usize = 5;

/// Adds the open work of the nodes after their lists. A tight table leaves what they wait for to the notes below it.
pub fn work(table: &mut Table, sheet: &mut Sheet, work: &OpenWork) {
    let of = |node: NodeId| &work.nodes[node.index()];
    let cell = |chip: &Chip| {
        Symbol::Cell(Cell {
            corner: chip.detail.clone(),
            description: chip.detail.clone(),
            ..Cell::new(&chip.name, chip.colour, chip.look)
        })
    };
    let most = work.nodes.iter().map(|work| work.chips.len()).max().unwrap_or(0);
    if work.nodes.iter().all(|work| work.words().is_empty()) {
        return;
    }
    let is_tight = table.is_tight;
    if most > 0 || !is_tight {
        table.group(work.title, "");
    }
    for index in 0..most.min(CHIPS) {
        table.column("", &|node| of(node).chips.get(index).map_or(Symbol::Empty, cell));
    }
    table.column("", &|node| {
        let more = of(node).chips.len().checked_sub(CHIPS).filter(|more| *more > 0).map(|more| format!("+{more}"));
        let note = of(node).notes.first().filter(|_| !is_tight);
        let words: Vec<String> = more.into_iter().chain(note.cloned()).collect();
        if words.is_empty() { Symbol::Empty } else { Symbol::Words(words.join("; ")) }
    });
    if is_tight {
        sheet.notes.extend(waits(work));
    }
    sheet.notes.push(work.key.to_owned());
}

/// Returns what the nodes wait for, with one sentence for all that wait for the same thing.
fn waits(work: &OpenWork) -> Option<String> {
    let mut waiting: IndexMap<&str, Vec<String>> = IndexMap::new();
    let first = (0..).map(NodeId).zip(&work.nodes).take(work.nodes.len() - work.second_faces.len());
    let second = work.second_faces.iter().map(|(liar, work)| (format!("{liar} ({})", stage::face(1)), work));
    for (name, work) in first.map(|(node, work)| (node.to_string(), work)).chain(second) {
        if let Some(note) = work.notes.first() {
            waiting.entry(note).or_default().push(name);
        }
    }
    let sentences = Vec::from_iter(waiting.iter().map(|(note, names)| format!("{}: {note}.", joined(names))));
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
