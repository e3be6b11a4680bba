//! Questions about the logs of a whole Raft cluster: whether they can occur, and which entries are safe.
//!
//! A seed keeps its logs, so they may depend on a verdict of `consensus_position`, but never on its words or its runs.

use super::question::{Cell, Mistake, Posed, Question, Row, Table, choices};
use super::{Kind, drawn, search};
use crate::teaching::topics;
use consensus_engine::protocol::{NodeId, Protocol};
use consensus_engine::protocols::raft::Raft;
use consensus_engine::scenario::{Recording, Scenario};
use consensus_engine::session::Session;
use consensus_engine::simulation::Random;
use consensus_position::internal::raft::{Log, end, shared};
use consensus_position::internal::{Effort, Facts, Finding, Leader, Logs, Position, Run, Term, answer};
use consensus_stage::moment;

pub const POSSIBLE: Kind = Kind {
    id: "raft-possible",
    topic: topics::COMMITTING.title,
    title: "Can these logs occur?",
    about: "Three logs differ, and Raft may rule them out.",
    generate: |random| search(random, &POSSIBLE_CASES, possible),
};

pub const SAFE: Kind = Kind {
    id: "raft-safe",
    topic: topics::COMMITTING.title,
    title: "Which entries are safe?",
    about: "Five logs, and the leader may crash.",
    generate: |random| search(random, &SAFE_CASES, safe),
};

/// The number of random histories among which logs for a case are looked for.
const HISTORIES: usize = 100;

fn is_electable(logs: &[Log], log: &[Term]) -> bool {
    2 * logs.iter().filter(|voter| end(voter) <= end(log)).count() > logs.len()
}

/// Returns whether two of the logs are related like this.
fn any_two(logs: &[Log], related: impl Fn(&Log, &Log) -> bool) -> bool {
    logs.iter().any(|one| logs.iter().any(|other| related(one, other)))
}

fn conflict(one: &Log, other: &Log) -> bool {
    shared(one, other) < one.len().min(other.len())
}

/// Returns the logs after three or four terms, and the last leader. Each leader appends entries, and some followers get a part
/// of its log. Unless votes are `restricted` to logs that are up to date, at least one leader lacks a majority.
fn history(random: &mut Random, nodes: usize, restricted: bool) -> Option<(Vec<Log>, usize)> {
    let (mut logs, mut leader, mut is_legal) = (vec![Log::new(); nodes], 0, true);
    for term in 1..=random.within(3, 4) as Term {
        let candidates: Vec<usize> =
            (0..nodes).filter(|node| !restricted || is_electable(&logs, &logs[*node])).collect();
        leader = random.one_of(&candidates);
        is_legal &= is_electable(&logs, &logs[leader]);
        logs[leader].extend(vec![term; random.within(1, 2) as usize]);
        let whole = logs[leader].clone();
        for log in &mut logs {
            let sent = &whole[..random.within(0, whole.len() as u64) as usize];
            if random.below(3) > 0 && !log.starts_with(sent) {
                *log = sent.to_vec();
            }
        }
    }
    (is_legal == restricted).then_some((logs, leader))
}

fn latest_term(logs: &[Log]) -> Term {
    logs.iter().flatten().copied().max().unwrap_or(0)
}

fn position(logs: &[Log], leader: Option<usize>) -> Position {
    let latest_term = Some(latest_term(logs));
    let leader = leader.map(|node| Leader { node, term: latest_term });
    Position::Raft(Logs { leader, latest_term, ..drawn::terms_only(logs.iter().cloned().map(Some)) })
}

fn table(logs: &[Log]) -> Table {
    let cell = |(column, term): (usize, &Term)| Cell { colour: Some((*term).into()), ..Cell::new(column, term) };
    let rows = NodeId::all(logs.len()).zip(logs).map(|(node, log)| Row::new(node, log.iter().enumerate().map(cell)));
    Table::numbered("index", 1, rows.collect())
}

fn mistake(variant: &str, answer: usize) -> Option<Mistake> {
    Some(Mistake { variant: Raft::INFO.variants.iter().find(|own| own.id == variant)?, answer: vec![answer] })
}

/// Returns a run at the moment at which it opens.
fn recording(run: &Run) -> Option<Recording> {
    let mut session = Session::new(Scenario::from_json(&run.scenario).ok()?).ok()?;
    moment::open(&mut session);
    Some(session.recording())
}

#[derive(Clone, Copy, PartialEq)]
enum Possible {
    /// They can occur, and two logs conflict.
    Conflict,
    /// They can occur, and a log with an older last term is longer than another.
    LongerButOlder,
    FallingTerm,
    /// Two logs have the same term at an index, and differ before it.
    LogMatching,
    /// Only the votes rule them out: a leader had no majority.
    NoMajority,
}

const POSSIBLE_CASES: [Possible; 10] = {
    use Possible::*;
    [
        Conflict,
        Conflict,
        LongerButOlder,
        LongerButOlder,
        LongerButOlder,
        FallingTerm,
        LogMatching,
        LogMatching,
        NoMajority,
        NoMajority,
    ]
};

/// Returns three logs with up to four entries that look like the case.
fn logs_to_judge(random: &mut Random, case: Possible) -> Option<Vec<Log>> {
    let (mut logs, _) = history(random, 3, case != Possible::NoMajority)?;
    if logs.iter().any(|log| !(1..=4).contains(&log.len())) {
        return None;
    }
    if matches!(case, Possible::FallingTerm | Possible::LogMatching) {
        let term = random.within(1, latest_term(&logs).into()) as Term;
        let log = &mut logs[random.below(3) as usize];
        let index = random.below(log.len() as u64) as usize;
        log[index] = term;
    }
    let falls = logs.iter().any(|log| !log.is_sorted());
    let meet_again = |one: &Log, other: &Log| one.iter().zip(other).skip(shared(one, other)).any(|(a, b)| a == b);
    let fits = match case {
        Possible::Conflict | Possible::NoMajority => true,
        Possible::LongerButOlder => any_two(&logs, |one, other| one.len() > other.len() && end(one) < end(other)),
        Possible::FallingTerm => falls,
        Possible::LogMatching => !falls && any_two(&logs, meet_again),
    };
    (fits && any_two(&logs, conflict)).then_some(logs)
}

fn possible(random: &mut Random, case: Possible) -> Option<Posed> {
    let logs = (0..HISTORIES).find_map(|_| logs_to_judge(random, case))?;
    let position = position(&logs, None);
    let answer = answer(&position, Effort::Full);
    let can_occur = answer.possible?;
    if can_occur != matches!(case, Possible::Conflict | Possible::LongerButOlder) {
        return None;
    }
    let why = match &answer.witness {
        Some(run) => run.panels.iter().fold("This is one way to get them.".to_owned(), |story, panel| {
            format!("{story} {}. {}", panel.title, panel.caption)
        }),
        // One argument is enough.
        None => answer.findings.first().map_or_else(|| answer.why(), |finding| finding.text.clone()),
    };
    let question = Question {
        ask: "Can these logs occur?".to_owned(),
        given: format!(
            "These are the logs of all three nodes of a Raft cluster, with the term of each entry. No node has seen a \
             term above {}. Nodes can crash and restart, messages can be lost, and a leader can send its entries one \
             at a time.",
            latest_term(&logs)
        ),
        table: table(&logs),
        choices: choices(["They can occur", "They cannot"]),
        answer: vec![usize::from(!can_occur)],
        why,
        // The history of these logs is a run of that variant.
        mistake: mistake("vote-ignores-log", 0).filter(|_| case == Possible::NoMajority),
        run: answer.witness.as_ref().and_then(recording),
        ..Question::default()
    };
    Some(question.drawing(position))
}

#[derive(Clone, Copy, PartialEq)]
enum Safe {
    /// An entry of the leader's term is on a majority, and protects older ones.
    OwnTerm,
    /// An older entry is on a majority, and a node without it can be elected, as in Figure 8 of the paper.
    Replaceable,
    /// An older entry is on a majority, and no log without it can ever win.
    NoRival,
}

const SAFE_CASES: [Safe; 4] = [Safe::OwnTerm, Safe::Replaceable, Safe::Replaceable, Safe::NoRival];

/// Returns how many entries of a log are on a majority.
fn on_majority(logs: &[Log], log: &[Term]) -> usize {
    let holders = |length: usize| logs.iter().filter(|other| shared(log, other) >= length).count();
    (1..=log.len()).take_while(|length| 2 * holders(*length) > logs.len()).count()
}

/// Returns five logs of a case, and their leader. The next election settles the question, and no later one matters.
fn logs_with_leader(random: &mut Random, wanted: Safe) -> Option<(Vec<Log>, usize)> {
    let (logs, leader) = history(random, 5, true)?;
    let (own, term) = (&logs[leader], latest_term(&logs));
    // The leader of a term without entries could still write some, unaware of its successor.
    let shows_every_term = (1..term).all(|earlier| logs.iter().flatten().any(|own| *own == earlier));
    if !shows_every_term || own.len() < 3 || logs.iter().any(|log| log.len() > 5) || !any_two(&logs, conflict) {
        return None;
    }
    let kept = &own[..logs.iter().filter(|log| is_electable(&logs, log)).map(|log| shared(log, own)).min()?];
    let case = match kept.last() {
        _ if kept.len() < on_majority(&logs, own) => Safe::Replaceable,
        Some(last) if *last == term && kept[0] < term => Safe::OwnTerm,
        Some(last) if *last < term => Safe::NoRival,
        _ => return None,
    };
    let has_no_rival = logs.iter().all(|log| log.starts_with(kept) || end(log) < end(kept));
    (case == wanted && has_no_rival).then_some((logs, leader))
}

fn safe(random: &mut Random, case: Safe) -> Option<Posed> {
    let (logs, leader) = (0..HISTORIES).find_map(|_| logs_with_leader(random, case))?;
    let position = position(&logs, Some(leader));
    let answer = answer(&position, Effort::Full);
    let Facts::Raft { safe: Some(safe), .. } = answer.facts else { return None };
    let (own, name, held) = (&logs[leader], NodeId(leader as u8), on_majority(&logs, &logs[leader]));
    // These tell of the leader's last safe entry, and of the one after it.
    let tells = |finding: &&Finding| {
        finding.cells.iter().any(|cell| cell.row == leader && (cell.column + 1 == safe || cell.column == safe))
    };
    let findings = || answer.findings.iter().filter(tells);
    let loss = findings().find_map(|finding| finding.proof.as_ref()).map(|proof| &proof.run);
    let rule = match case {
        Safe::OwnTerm => format!("Entry {held} is from {name}’s own term and on a majority, so it is chosen."),
        Safe::Replaceable => "This is why a leader counts copies only for entries of its own term.".to_owned(),
        Safe::NoRival => {
            format!(
                "Entry {held} is safe although {name} may not commit it by counting copies: it is from an earlier term."
            )
        }
    };
    let range = |length: usize| match length {
        0 => "None".to_owned(),
        1 => "Only index 1".to_owned(),
        _ => format!("Up to index {length}"),
    };
    let question = Question {
        ask: format!("Which of {name}’s entries are safe?"),
        given: format!(
            "These are the logs of all five nodes of a Raft cluster, with the term of each entry. {name} leads term {}, \
             and no node has seen a higher term. An entry is safe if every later leader has it, whichever nodes crash \
             and whichever messages are lost.",
            latest_term(&logs)
        ),
        table: table(&logs),
        choices: choices((0..=own.len()).map(range)),
        answer: vec![safe],
        why: findings().map(|finding| format!("{} ", finding.text)).chain([rule]).collect(),
        mistake: mistake("commit-older-term", held).filter(|_| held != safe),
        run: loss.or(answer.witness.as_ref()).and_then(recording),
        ..Question::default()
    };
    Some(question.drawing(position))
}
