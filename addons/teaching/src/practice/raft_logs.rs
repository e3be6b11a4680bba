//! Generates practice questions about the logs of a whole Raft cluster: can they occur, and which entries are safe?
//!
//! The logs are generated at random, and passed as a *position* (a description of a cluster's state) to the solver in
//! `consensus_position`. A seed must give the same logs in every release. The choice of logs may therefore depend on
//! the solver's verdict, but never on its wording or its example runs.

use super::question::{Cell, Mistake, Posed, Question, Row, Table, labels, yes_or_no};
use super::{Kind, find_question, positions};
use crate::topics;
use consensus_engine::session::Session;
use consensus_narration::moment;
use consensus_position::raft::history::{Log, common_prefix_len, last_term_and_index};
use consensus_position::{Effort, Facts, Finding, Leader, Logs, Position, Run, Term, answer};
use consensus_protocols::protocol::{NodeId, Protocol};
use consensus_protocols::protocols::raft::Raft;
use consensus_simulation::scenario::{Recording, Scenario};
use consensus_simulation::simulation::Random;

pub(crate) const POSSIBLE: Kind = Kind {
    id: "raft-possible",
    topic: topics::COMMITTING.title,
    title: "Can these logs occur?",
    about: "Three logs differ, and Raft may rule them out.",
    generate: |random| find_question(random, &POSSIBLE_CASES, possible_question),
};

pub(crate) const SAFE: Kind = Kind {
    id: "raft-safe",
    topic: topics::COMMITTING.title,
    title: "Which entries are safe?",
    about: "Five logs, and the leader may crash.",
    generate: |random| find_question(random, &SAFE_CASES, safe_question),
};

/// How many random histories are tried when looking for logs that match a case.
const MAX_ATTEMPTS: usize = 100;

/// Returns whether `log` is at least as up to date as a majority of `logs`.
fn is_electable(logs: &[Log], log: &[Term]) -> bool {
    2 * logs.iter().filter(|voter| last_term_and_index(voter) <= last_term_and_index(log)).count() > logs.len()
}

/// Returns whether some ordered pair of logs satisfies `predicate`.
fn any_pair(logs: &[Log], predicate: impl Fn(&Log, &Log) -> bool) -> bool {
    logs.iter().any(|one| logs.iter().any(|other| predicate(one, other)))
}

/// Returns whether neither log is a prefix of the other.
fn conflict(one: &Log, other: &Log) -> bool {
    common_prefix_len(one, other) < one.len().min(other.len())
}

/// Returns whether the logs have the same term at some index after their first difference.
fn violates_log_matching(one: &Log, other: &Log) -> bool {
    one.iter().zip(other).skip(common_prefix_len(one, other)).any(|(left, right)| left == right)
}

/// Whether the leaders of a random history obey Raft's election restriction.
#[derive(Clone, Copy, PartialEq)]
enum Elections {
    /// Every leader's log is at least as up to date as the logs of a majority.
    Legal,
    /// Any node can lead, and at least one leader must violate the restriction.
    Illegal,
}

/// Returns the logs after three or four random terms, and the last leader. In each term, the leader appends entries,
/// and some followers receive a prefix of its log.
///
/// Returns `None` if illegal elections are wanted, but all leaders happened to be electable.
fn random_history(random: &mut Random, nodes: usize, elections: Elections) -> Option<(Vec<Log>, usize)> {
    let must_be_legal = elections == Elections::Legal;
    let mut logs = vec![Log::new(); nodes];
    let mut leader = 0;
    let mut is_legal = true;
    for term in 1..=random.within(3, 4) as Term {
        let candidates: Vec<usize> =
            (0..nodes).filter(|node| !must_be_legal || is_electable(&logs, &logs[*node])).collect();
        leader = random.one_of(&candidates);
        is_legal &= is_electable(&logs, &logs[leader]);

        let new_entry_count = random.within(1, 2) as usize;
        logs[leader].extend(vec![term; new_entry_count]);
        let leader_log = logs[leader].clone();
        for log in &mut logs {
            let sent_count = random.within(0, leader_log.len() as u64) as usize;
            let sent = &leader_log[..sent_count];
            // One message in three is lost.
            let arrives = random.below(3) > 0;
            if arrives && !log.starts_with(sent) {
                *log = sent.to_vec();
            }
        }
    }
    (is_legal == must_be_legal).then_some((logs, leader))
}

fn latest_term(logs: &[Log]) -> Term {
    logs.iter().flatten().copied().max().unwrap_or(0)
}

/// Converts the logs to the solver's input. `leader`, if given, leads the latest term.
fn position(logs: &[Log], leader: Option<usize>) -> Position {
    let latest_term = Some(latest_term(logs));
    let leader = leader.map(|node| Leader { node, term: latest_term });
    Position::Raft(Logs { leader, latest_term, ..positions::logs_from_terms(logs.iter().cloned().map(Some)) })
}

fn table(logs: &[Log]) -> Table {
    let cell = |(column, term): (usize, &Term)| Cell { colour: Some((*term).into()), ..Cell::new(column, term) };
    let rows = NodeId::all(logs.len()).zip(logs).map(|(node, log)| Row::new(node, log.iter().enumerate().map(cell)));
    Table::numbered("index", 1, rows.collect())
}

/// Returns the wrong `answer`, attributed to a deliberately broken variant of Raft.
fn mistake(variant_id: &str, answer: usize) -> Option<Mistake> {
    let variant = Raft::INFO.variants.iter().find(|variant| variant.id == variant_id)?;
    Some(Mistake { variant, answer: vec![answer] })
}

/// Plays an example run of the solver up to the time at which the page should first show it, and records it.
fn recording(run: &Run) -> Option<Recording> {
    let mut session = Session::try_new(Scenario::try_from_json(&run.scenario).ok()?).ok()?;
    moment::open(&mut session);
    Some(session.recording())
}

/// The situation in a question about whether logs can occur.
#[derive(Clone, Copy, PartialEq)]
enum PossibleCase {
    /// Possible, although two logs conflict.
    Conflict,
    /// Possible, although a log with an older last term is longer than another.
    LongerButOlder,
    /// Impossible: the terms within a log decrease.
    DecreasingTerm,
    /// Impossible: two logs have the same term at an index, but differ before it.
    LogMatching,
    /// Impossible: some leader cannot have won a majority of the votes.
    NoMajority,
}

/// The cases to pick from. Repeating a case makes it more likely.
const POSSIBLE_CASES: [PossibleCase; 10] = {
    use PossibleCase::*;
    [
        Conflict,
        Conflict,
        LongerButOlder,
        LongerButOlder,
        LongerButOlder,
        DecreasingTerm,
        LogMatching,
        LogMatching,
        NoMajority,
        NoMajority,
    ]
};

/// Makes one attempt to generate three logs of up to four entries for `case`. The solver still has to confirm them.
fn logs_for_possible_case(random: &mut Random, case: PossibleCase) -> Option<Vec<Log>> {
    let elections = if case == PossibleCase::NoMajority { Elections::Illegal } else { Elections::Legal };
    let (mut logs, _leader) = random_history(random, 3, elections)?;
    if logs.iter().any(|log| !(1..=4).contains(&log.len())) {
        return None;
    }
    if matches!(case, PossibleCase::DecreasingTerm | PossibleCase::LogMatching) {
        // Corrupt the term of one random entry.
        let term = random.within(1, latest_term(&logs).into()) as Term;
        let log = &mut logs[random.below(3) as usize];
        let index = random.below(log.len() as u64) as usize;
        log[index] = term;
    }
    let has_decreasing_term = logs.iter().any(|log| !log.is_sorted());
    let matches_case = match case {
        PossibleCase::Conflict | PossibleCase::NoMajority => true,
        PossibleCase::LongerButOlder => any_pair(&logs, |one, other| {
            one.len() > other.len() && last_term_and_index(one) < last_term_and_index(other)
        }),
        PossibleCase::DecreasingTerm => has_decreasing_term,
        PossibleCase::LogMatching => !has_decreasing_term && any_pair(&logs, violates_log_matching),
    };
    (matches_case && any_pair(&logs, conflict)).then_some(logs)
}

/// Asks whether three logs can occur together.
fn possible_question(random: &mut Random, case: PossibleCase) -> Option<Posed> {
    let logs = (0..MAX_ATTEMPTS).find_map(|_| logs_for_possible_case(random, case))?;
    let position = position(&logs, None);
    let answer = answer(&position, Effort::Full);
    let can_occur = answer.possible?;
    if can_occur != matches!(case, PossibleCase::Conflict | PossibleCase::LongerButOlder) {
        return None;
    }
    let why = match &answer.witness {
        Some(run) => run.panels.iter().fold("This is one way to get them.".to_owned(), |text, panel| {
            format!("{text} {}. {}", panel.title, panel.caption)
        }),
        // The first reason is enough to rule the logs out.
        None => answer.findings.first().map_or_else(|| answer.why(), |finding| finding.text.clone()),
    };
    // Logs without the election restriction can occur (choice 0) in the variant whose voters ignore the logs.
    let mistake = if case == PossibleCase::NoMajority { mistake("vote-ignores-log", 0) } else { None };
    let question = Question {
        ask: "Can these logs occur?".to_owned(),
        given: format!(
            "These are the logs of all three nodes of a Raft cluster, with the term of each entry. No node has seen a \
             term above {}. Nodes can crash and restart, messages can be lost, and a leader can send its entries one \
             at a time.",
            latest_term(&logs)
        ),
        table: table(&logs),
        choices: labels(["They can occur", "They cannot"]),
        answer: yes_or_no(can_occur),
        why,
        mistake,
        run: answer.witness.as_ref().and_then(recording),
        ..Question::default()
    };
    Some(question.with_position(position))
}

/// The situation in a question about which entries are safe, meaning that every later leader has them.
#[derive(Clone, Copy, PartialEq)]
enum SafeCase {
    /// An entry of the leader's term is on a majority, and protects older ones.
    OwnTerm,
    /// An older entry is on a majority, and a node without it can be elected, as in Figure 8 of the paper.
    Replaceable,
    /// An older entry is on a majority, and no log without it can ever win.
    NoRival,
}

const SAFE_CASES: [SafeCase; 4] = [SafeCase::OwnTerm, SafeCase::Replaceable, SafeCase::Replaceable, SafeCase::NoRival];

/// Returns how many entries of a log are on a majority.
fn majority_prefix_len(logs: &[Log], log: &[Term]) -> usize {
    let holders = |length: usize| logs.iter().filter(|other| common_prefix_len(log, other) >= length).count();
    (1..=log.len()).take_while(|length| 2 * holders(*length) > logs.len()).count()
}

/// Makes one attempt to generate five logs for the `wanted` case, and returns them with their leader. The answer must
/// follow from the next election alone, so that the learner need not consider later ones.
fn logs_for_safe_case(random: &mut Random, wanted: SafeCase) -> Option<(Vec<Log>, usize)> {
    let (logs, leader) = random_history(random, 5, Elections::Legal)?;
    let leader_log = &logs[leader];
    let term = latest_term(&logs);
    // Every term must have an entry. Otherwise its leader could still append some, unaware of its successor.
    let shows_every_term = (1..term).all(|earlier| logs.iter().any(|log| log.contains(&earlier)));
    let has_suitable_lengths = leader_log.len() >= 3 && logs.iter().all(|log| log.len() <= 5);
    if !shows_every_term || !has_suitable_lengths || !any_pair(&logs, conflict) {
        return None;
    }

    // The safe entries are the prefix of the leader's log that every possible next leader has too.
    let electable_logs = logs.iter().filter(|log| is_electable(&logs, log));
    let safe_len = electable_logs.map(|log| common_prefix_len(log, leader_log)).min()?;
    let safe_prefix = &leader_log[..safe_len];
    let case = match safe_prefix.last() {
        _ if safe_len < majority_prefix_len(&logs, leader_log) => SafeCase::Replaceable,
        Some(last) if *last == term && safe_prefix[0] < term => SafeCase::OwnTerm,
        Some(last) if *last < term => SafeCase::NoRival,
        _ => return None,
    };
    // A rival is a log that lacks a safe entry, but is up to date enough that it might win a later election.
    let has_no_rival = logs
        .iter()
        .all(|log| log.starts_with(safe_prefix) || last_term_and_index(log) < last_term_and_index(safe_prefix));
    (case == wanted && has_no_rival).then_some((logs, leader))
}

/// Asks how many of the leader's entries are safe.
fn safe_question(random: &mut Random, case: SafeCase) -> Option<Posed> {
    let (logs, leader) = (0..MAX_ATTEMPTS).find_map(|_| logs_for_safe_case(random, case))?;
    let position = position(&logs, Some(leader));
    let answer = answer(&position, Effort::Full);
    let Facts::Raft { safe: Some(safe), .. } = answer.facts else { return None };
    let leader_log = &logs[leader];
    let name = NodeId(leader as u8);
    let majority_index = majority_prefix_len(&logs, leader_log);
    // Quote only the solver's findings about the leader's last safe entry and the entry after it.
    let is_relevant = |finding: &&Finding| {
        finding.cells.iter().any(|cell| cell.row == leader && (cell.column + 1 == safe || cell.column == safe))
    };
    let findings = || answer.findings.iter().filter(is_relevant);
    let run_losing_entry = findings().find_map(|finding| finding.proof.as_ref()).map(|proof| &proof.run);
    let rule = match case {
        SafeCase::OwnTerm => {
            format!("Entry {majority_index} is from {name}’s own term and on a majority, so it is chosen.")
        }
        SafeCase::Replaceable => "This is why a leader counts copies only for entries of its own term.".to_owned(),
        SafeCase::NoRival => {
            format!(
                "Entry {majority_index} is safe although {name} may not commit it by counting copies: it is from an \
                 earlier term."
            )
        }
    };
    let choice_label = |length: usize| match length {
        0 => "None".to_owned(),
        1 => "Only index 1".to_owned(),
        _ => format!("Up to index {length}"),
    };
    let question = Question {
        ask: format!("Which of {name}’s entries are safe?"),
        given: format!(
            "These are the logs of all five nodes of a Raft cluster, with the term of each entry. {name} leads term \
             {}, and no node has seen a higher term. An entry is safe if every later leader has it, whichever nodes \
             crash and whichever messages are lost.",
            latest_term(&logs)
        ),
        table: table(&logs),
        choices: labels((0..=leader_log.len()).map(choice_label)),
        answer: vec![safe],
        why: findings().map(|finding| format!("{} ", finding.text)).chain([rule]).collect(),
        mistake: if majority_index == safe { None } else { mistake("commit-older-term", majority_index) },
        run: run_losing_entry.or(answer.witness.as_ref()).and_then(recording),
        ..Question::default()
    };
    Some(question.with_position(position))
}
