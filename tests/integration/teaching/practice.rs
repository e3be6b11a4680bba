//! Practice questions against an independent check. The check reads only what the page shows, which is the question, its
//! table and its choices. It uses nothing of the engine.
//!
//! CI checks 40 seeds of each kind. With `--ignored` it checks 1,000, and fails if always giving the same answer scores
//! more than 60%. `practice.txt` pins three questions of each kind, because a change of the generator would change what
//! existing links open.

use test_support::effort::TestEffort;
use test_support::generated;

use consensus_engine::learning::practice;
use consensus_engine::session::Session;
use consensus_narration::algorithm::{Access, Algorithm};
use consensus_position::{Effort, Event, Facts, Position, answer};
use consensus_presentation::player::status::PlaybackStatus;
use consensus_presentation::view::{View, ViewCache, ViewOptions};
use consensus_simulation::scenario::{Model, link};
use consensus_simulation::simulation::EventKind;
use consensus_teaching::practice::{Cell, KINDS, Kind, Posed, Question, Row, pose};
use consensus_views::perspective::Perspective;
use consensus_views::protocols::broadcast::held_back::HeldBack;
use consensus_views::protocols::past::Past;
use consensus_views::protocols::paxos::attempts::Attempts;
use consensus_views::state::cluster::Cluster;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

fn fact<'a>(row: &'a Row, name: &str) -> &'a str {
    row.facts.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

fn numbers(text: &str) -> Vec<usize> {
    text.split(|character: char| !character.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

fn number(row: &Row, name: &str) -> usize {
    fact(row, name).parse().unwrap()
}

fn epoch(cell: &Cell) -> usize {
    numbers(&cell.note)[0]
}

fn log_end(row: &Row) -> (usize, usize) {
    (row.cells.last().map_or(0, epoch), row.cells.len())
}

fn single_choice(text: &str) -> Vec<String> {
    vec![text.to_owned()]
}

fn either(condition: bool, yes: &str, no: &str) -> Vec<String> {
    single_choice(if condition { yes } else { no })
}

fn vote(voter: &Row, request: &Row) -> Vec<String> {
    let (term, current) = (number(request, "term"), number(voter, "currentTerm"));
    let may_vote =
        term > current || term == current && ["none", fact(request, "candidate")].contains(&fact(voter, "votedFor"));
    let is_up_to_date = (number(request, "lastLogTerm"), number(request, "lastLogIndex")) >= log_end(voter);
    either(may_vote && is_up_to_date, "It grants the vote", "It refuses")
}

fn append(follower: &Row, request: &Row) -> Vec<String> {
    let term_at = |column: usize| follower.cells.get(column).map(epoch);
    let matches = term_at(number(request, "prevLogIndex") - 1) == Some(number(request, "prevLogTerm"));
    single_choice(if number(request, "term") < number(follower, "currentTerm") || !matches {
        "It refuses"
    } else if request.cells.iter().any(|cell| term_at(cell.column).is_some_and(|term| term != epoch(cell))) {
        "It accepts, and removes entries"
    } else if request.cells.iter().any(|cell| term_at(cell.column).is_none()) {
        "It accepts, and only appends"
    } else {
        "It accepts, and its log stays as it is"
    })
}

fn commit(rows: &[Row]) -> Vec<String> {
    let counts = |cell: &&Cell| {
        epoch(cell) == number(&rows[0], "currentTerm")
            && rows.iter().filter(|row| row.cells.contains(cell)).count() >= 3
    };
    let counted = rows[0].cells.iter().filter(counts).map(|cell| cell.column + 1);
    single_choice(&counted.fold(number(&rows[0], "commitIndex"), usize::max).to_string())
}

fn electable(rows: &[Row]) -> Vec<String> {
    let up = || rows.iter().filter(|row| fact(row, "status") != "down");
    let wins = |candidate: &&Row| up().filter(|voter| log_end(voter) <= log_end(candidate)).count() >= 3;
    up().filter(wins).map(|row| row.name.clone()).collect()
}

/// The terms of a log's entries, padded with zeros.
type Log = [u8; 5];

fn logs(rows: &[Row]) -> Vec<Log> {
    let log =
        |row: &Row| std::array::from_fn(|index| row.cells.get(index).map_or(0, |cell| cell.text.parse().unwrap()));
    rows.iter().map(log).collect()
}

fn length(log: &Log) -> usize {
    log.iter().take_while(|term| **term > 0).count()
}

fn can_win(candidate: &Log, all: &[Log]) -> bool {
    let end = |log: &Log| (log[length(log).max(1) - 1], length(log));
    2 * all.iter().filter(|voter| end(voter) <= end(candidate)).count() > all.len()
}

/// Returns each log that a follower can have after AppendEntries from a leader, including the one that it has.
fn after_append(follower: Log, leader: Log) -> impl Iterator<Item = Log> {
    let differing_lengths = (1..=length(&leader)).filter(move |sent| follower[..*sent] != leader[..*sent]);
    differing_lengths
        .map(move |sent| std::array::from_fn(|index| if index < sent { leader[index] } else { 0 }))
        .chain([follower])
}

fn sorted(mut logs: Vec<Log>) -> Vec<Log> {
    logs.sort_unstable();
    logs
}

/// All logs of three nodes with up to four entries, after each of the terms 0 to 4. A term may have no leader, or no entry.
static REACHABLE: LazyLock<Vec<BTreeSet<Vec<Log>>>> = LazyLock::new(|| {
    let mut terms = vec![BTreeSet::from([vec![Log::default(); 3]])];
    for term in 1..=4 {
        let before = terms.last().unwrap();
        let mut after = before.clone();
        for (all, leader) in before.iter().flat_map(|all| (0..3).map(move |leader| (all, leader))) {
            let (mut own, from) = (all[leader], length(&all[leader]));
            for to in (from..=4).filter(|_| can_win(&all[leader], all)) {
                own[from..to].fill(term);
                for next in after_append(all[(leader + 1) % 3], own) {
                    after.extend(after_append(all[(leader + 2) % 3], own).map(|last| sorted(vec![own, next, last])));
                }
            }
        }
        terms.push(after);
    }
    terms
});

fn possible(question: &Question) -> Vec<String> {
    let [latest] = numbers(&question.given)[..] else { panic!("no latest term") };
    assert!(question.table.rows.len() == 3 && question.table.columns.len() <= 4);
    either(REACHABLE[latest].contains(&sorted(logs(&question.table.rows))), "They can occur", "They cannot")
}

/// Finds the prefix of a log that no later leader can lose, by letting every possible leader send any prefix of its
/// log. New entries can be ignored: they reach only nodes that have their leader's whole log, so they help no candidate
/// that lacks more.
fn safe(question: &Question) -> Vec<String> {
    let now = logs(&question.table.rows);
    let own = now[numbers(&question.ask)[0]];
    let (mut safe, mut seen, mut pending) = (length(&own), BTreeSet::new(), vec![now]);
    while let Some(all) = pending.pop() {
        for leader in all.iter().filter(|log| can_win(log, &all)) {
            safe = (0..safe).take_while(|index| leader[*index] == own[*index]).count();
            for follower in 0..all.len() {
                let with = |log: Log| sorted([&all[..follower], &[log], &all[follower + 1..]].concat());
                pending.extend(after_append(all[follower], *leader).map(with).filter(|next| seen.insert(next.clone())));
            }
        }
    }
    single_choice(&match safe {
        0 => "None".to_owned(),
        1 => "Only index 1".to_owned(),
        _ => format!("Up to index {safe}"),
    })
}

fn value(proposer: &Row, promises: &[Row]) -> Vec<String> {
    let highest = promises.iter().flat_map(|row| &row.cells).max_by_key(|cell| epoch(cell));
    either(promises.len() >= 3, highest.map_or(fact(proposer, "own value"), |cell| &cell.text), "None yet")
}

fn chosen(rows: &[Row]) -> Vec<String> {
    let cells = || rows.iter().flat_map(|row| &row.cells);
    let chosen = cells().find(|cell| cells().filter(|other| other == cell).count() >= 3);
    single_choice(chosen.map_or("None yet", |cell| &cell.text))
}

fn slot(question: &Question) -> Vec<String> {
    let slot = numbers(&question.ask)[1].to_string();
    let column = question.table.columns.iter().position(|heading| *heading == slot).unwrap();
    assert_eq!(question.table.rows.len(), 3);
    let cells = || question.table.rows.iter().flat_map(|row| &row.cells);
    match cells().filter(|cell| cell.column == column).max_by_key(|cell| epoch(cell)) {
        Some(cell) => single_choice(&cell.text),
        None => either(cells().any(|cell| cell.column > column), "no-op", "Nothing yet"),
    }
}

/// Returns all rows with the highest rank: more than one would make the question ambiguous.
fn best<Rank: Ord>(rows: &[Row], rank: impl Fn(&Row) -> Rank) -> Vec<String> {
    let highest = rows.iter().map(&rank).max().unwrap();
    rows.iter().filter(|row| rank(row) == highest).map(|row| row.name.clone()).collect()
}

fn deliver(node: &Row, messages: &[Row]) -> Vec<String> {
    let counter = |cell: &Cell| cell.text.parse::<usize>().unwrap();
    let mut clock: Vec<usize> = node.cells.iter().map(counter).collect();
    let mut delivered = Vec::new();
    for message in messages.iter().cycle().take(messages.len().pow(2)) {
        let sender = numbers(fact(message, "sender"))[0];
        let allows = |cell: &Cell| match cell.column == sender {
            true => counter(cell) == clock[sender] + 1,
            false => counter(cell) <= clock[cell.column],
        };
        if message.cells.iter().all(allows) {
            clock[sender] += 1;
            delivered.push(message.name.split(' ').next().unwrap().to_owned());
        }
    }
    delivered
}

fn by_timestamps(node: &Row, messages: &[Row]) -> Vec<String> {
    let stamp = |cell: &Cell| (cell.text.parse::<usize>().unwrap(), cell.column);
    let arrives = stamp(&messages.last().unwrap().cells[0]);
    let heard = node.cells.iter().map(stamp).map(|(time, sender)| if sender == arrives.1 { arrives.0 } else { time });
    let lowest = heard.min().unwrap();
    let broadcasts = messages.iter().filter(|row| !row.name.contains("Ack"));
    let queue: BTreeMap<_, _> =
        broadcasts.map(|row| (stamp(&row.cells[0]), row.name.split(' ').next().unwrap())).collect();
    let safe: Vec<&str> = queue.range(..(lowest + 1, 0)).map(|(_, name)| *name).collect();
    single_choice(&match safe[..] {
        [] => "Nothing yet".to_owned(),
        [only] => format!("Only {only}"),
        _ => format!("First {}", safe.join(", then ")),
    })
}

fn orders(rows: &[Row]) -> Vec<String> {
    // Pairs of messages, of which the first has to be delivered before the second.
    let pairs = |first: &[&str], second: &str| {
        let mut pairs = BTreeSet::new();
        for row in rows {
            for (index, later) in row.cells.iter().enumerate().filter(|(_, cell)| cell.note == second) {
                let earlier = row.cells[..index].iter().filter(|cell| first.contains(&&*cell.note));
                pairs.extend(earlier.map(|cell| (cell.text.clone(), later.text.clone())));
            }
        }
        pairs
    };
    assert!(rows.iter().all(|row| row.cells.iter().filter(|cell| cell.note == "deliver").count() == 3));
    // Every node delivers every message, so an order that keeps the direct pairs keeps their transitive closure.
    let delivered = pairs(&["deliver"], "deliver");
    let kept =
        |pairs: &BTreeSet<(String, String)>| pairs.iter().all(|(a, b)| !delivered.contains(&(b.clone(), a.clone())));
    let orders = [
        ("FIFO order", pairs(&["send"], "send")),
        ("Causal order", pairs(&["send", "deliver"], "send")),
        ("Total order", delivered.clone()),
    ];
    orders.iter().filter(|(_, pairs)| kept(pairs)).map(|(name, _)| name.to_string()).collect()
}

fn linearizable(remaining: &[&Cell], register: &str) -> bool {
    let may_be_first = |cell: &Cell| remaining.iter().all(|other| other.column + other.span > cell.column);
    let first = |index: usize| {
        let (cell, mut rest) = (remaining[index], remaining.to_vec());
        rest.remove(index);
        may_be_first(cell) && (cell.note == "write" || cell.text == register) && linearizable(&rest, &cell.text)
    };
    remaining.is_empty() || (0..remaining.len()).any(first)
}

fn quorum(question: &Question) -> Vec<String> {
    let up = |row: &Row| row.cells.iter().filter(|cell| cell.text == "up").count();
    let group = question.table.rows.iter().find(|row| 2 * up(row) > question.table.columns.len());
    single_choice(group.map_or("Neither", |row| &row.name))
}

fn models(question: &Question) -> Vec<String> {
    let [.., delta, gst] = numbers(&question.given)[..] else { panic!("no bounds") };
    let times = |row: &Row| (row.cells[0].text.parse::<usize>().unwrap(), row.cells[1].text.parse::<usize>().ok());
    let all = || question.table.rows.iter().map(times);
    // Some definitions demand that an early message arrives by GST + Δ. No answer may depend on that.
    assert!(all().all(|(sent, delay)| sent >= gst || sent + delay.unwrap_or(0) <= gst + delta));
    let bounded =
        |from| all().filter(|(sent, _)| *sent >= from).all(|(_, delay)| delay.is_some_and(|delay| delay <= delta));
    let allowed = [bounded(0), bounded(gst), all().all(|(_, delay)| delay.is_some())];
    question.choices.iter().zip(allowed).filter(|(_, allowed)| *allowed).map(|(name, _)| name.clone()).collect()
}

/// Returns what the asked node knows after the rounds of the table, if each node begins with its `input`.
fn flood(question: &Question, input: fn(&Row) -> Option<&str>) -> Vec<String> {
    let (asked, rows) = (numbers(&question.ask)[0], &question.table.rows);
    let mut known: Vec<BTreeSet<&str>> = rows.iter().map(|row| input(row).into_iter().collect()).collect();
    for round in 0..question.table.columns.len() {
        for (row, sent) in rows.iter().zip(known.clone()) {
            let receivers = match row.cells.first() {
                Some(crash) if crash.column < round => Vec::new(),
                Some(crash) if crash.column == round => numbers(&crash.note),
                _ => (0..rows.len()).collect(),
            };
            receivers.into_iter().for_each(|to| known[to].extend(&sent));
        }
    }
    known[asked].iter().map(|value| value.to_string()).collect()
}

fn ben_or(row: &Row) -> Vec<String> {
    let f = number(row, "f");
    assert_eq!(row.cells.len(), 5 - f);
    let with = |min_count| {
        ["0", "1"].into_iter().find(|v| row.cells.iter().filter(|cell| cell.text == *v).count() >= min_count)
    };
    single_choice(&match (&*row.name, with(f + 1), with(1)) {
        ("reports", ..) => format!("It proposes {}", with(3).unwrap_or("“?”")),
        (_, Some(value), _) => format!("It decides {value}"),
        (_, None, Some(value)) => format!("It takes {value} as its estimate, without deciding"),
        (_, None, None) => "It tosses a coin".to_owned(),
    })
}

fn batches(commands: &Row, proposals: &[Row]) -> Vec<String> {
    assert_eq!(proposals.len(), 2);
    let count = |batch: &Cell, text| proposals.iter().filter(|row| row.cells[batch.column].text == text).count();
    let accepted = commands.cells.iter().filter(|batch| count(batch, "in") == 2).map(|batch| &*batch.text);
    single_choice(&match commands.cells.iter().map(|batch| count(batch, "?")).max().unwrap() {
        0 => {
            let accepted: Vec<&str> = accepted.collect();
            let (last, others) = accepted.split_last().unwrap();
            format!("It delivers {} and {last}", others.join(", "))
        }
        1 => "It delivers nothing yet, and votes again without a coin".to_owned(),
        _ => "It delivers nothing yet, and tosses a coin".to_owned(),
    })
}

fn valence(rows: &[Row]) -> Vec<String> {
    let mut possible = BTreeSet::new();
    for proposer in rows.iter().filter(|row| !row.facts.is_empty()) {
        for other in rows.iter().filter(|row| *row != proposer) {
            let highest = proposer.cells.iter().chain(&other.cells).max_by_key(|cell| epoch(cell));
            possible.insert(highest.map_or(fact(proposer, "own value"), |cell| &cell.text));
        }
    }
    either(possible.len() == 2, "Red and blue: bivalent", &format!("Only {}: univalent", possible.first().unwrap()))
}

fn pbft_progress(question: &Question) -> Vec<String> {
    let ([me, n, f, ..], [prepares, commits, new]) = (&numbers(&question.given)[..], &question.table.rows[..]) else {
        panic!("no sizes, or no votes")
    };
    let voters = |row: &Row| -> BTreeSet<usize> {
        let arriving = new.cells.iter().filter(|_| new.name.split(' ').next() == row.name.split(' ').next());
        row.cells.iter().chain(arriving).map(|cell| cell.column).collect()
    };
    // Two quorums overlap in more replicas than can be Byzantine.
    let is_quorum = |voters: BTreeSet<usize>| 2 * voters.len() > n + f;
    single_choice(match (is_quorum(voters(prepares)), is_quorum(&voters(commits) | &BTreeSet::from([*me]))) {
        (false, _) => "It is not prepared yet",
        (true, false) => "It is prepared, but may not execute yet",
        (true, true) => "It executes red",
    })
}

/// Computes the correct choices for a question of the kind `id`, independently of the engine.
fn solve(id: &str, question: &Question) -> Vec<String> {
    let rows = &question.table.rows[..];
    match id {
        "raft-vote" => vote(&rows[0], &rows[1]),
        "raft-append" => append(&rows[0], &rows[1]),
        "raft-commit" => commit(rows),
        "raft-electable" => electable(rows),
        "raft-possible" => possible(question),
        "raft-safe" => safe(question),
        "paxos-accept" => {
            either(epoch(&rows[1].cells[0]) >= number(&rows[0], "promised ballot"), "It accepts", "It refuses")
        }
        "paxos-value" => value(&rows[0], &rows[1..]),
        "paxos-chosen" => chosen(rows),
        "multi-paxos-slot" => slot(question),
        "zab-history" => {
            best(rows, |row| (number(row, "currentEpoch"), row.cells.last().map(|cell| numbers(&cell.note))))
        }
        "vr-log" => best(rows, |row| (number(row, "last normal view"), row.cells.len())),
        "fifo-deliver" | "causal-deliver" => deliver(&rows[0], &rows[1..]),
        "lamport-deliver" => by_timestamps(&rows[0], &rows[1..]),
        "broadcast-order" => orders(rows),
        "linearizable" => {
            let operations: Vec<&Cell> = rows.iter().flat_map(|row| &row.cells).collect();
            either(linearizable(&operations, "empty"), "It is linearizable", "It is not")
        }
        "quorum-group" => quorum(question),
        "network-model" => models(question),
        "floodset-round" => {
            assert_eq!(numbers(&question.ask)[1], question.table.columns.len());
            flood(question, |row| Some(fact(row, "input")))
        }
        "floodset-log-epoch" => {
            flood(question, |row| (fact(row, "arrives") == "before round 1").then(|| fact(row, "command")))
        }
        "ben-or-log-round" => batches(&rows[0], &rows[1..]),
        "ben-or-step" => ben_or(&rows[0]),
        "flp-valence" => valence(rows),
        "pbft-votes" => pbft_progress(question),
        _ => panic!("{id} has no independent check"),
    }
}

/// Checks the answers of `seeds` questions. Returns the percentage that the best constant guess gets right, whether it
/// always picks the same text or the same index among the choices.
fn check(kind: &Kind, seeds: u64) -> u64 {
    let (mut answers, mut mistakes, mut tables) = (BTreeMap::<String, u64>::new(), 0, BTreeSet::new());
    for seed in 0..seeds {
        let question = kind.question(seed).unwrap_or_else(|| panic!("{} {seed} has no question", kind.id));
        let (mut answer, mut expected) = (question.texts(&question.answer), solve(kind.id, &question));
        answer.sort_unstable();
        expected.sort_unstable();
        assert_eq!(answer, expected, "{} {seed}: {:#?}", kind.id, Question { run: None, ..question.clone() });
        assert!(question.several || answer.len() == 1, "{} {seed}", kind.id);
        let explained = question.explanation.as_ref().is_some_and(|explanation| !explanation.reasons.is_empty());
        assert_eq!(explained, question.handled, "{} {seed}: a handler's answer comes with its rule", kind.id);
        let from_last: Vec<usize> = question.answer.iter().map(|choice| question.choices.len() - choice).collect();
        for constant in [format!("{answer:?}"), format!("first {:?}", question.answer), format!("last {from_last:?}")] {
            *answers.entry(constant).or_default() += 1;
        }
        let cells = question.table.rows.iter().flat_map(|row| &row.cells);
        let (terms, colours) = (BTreeSet::from_iter(cells.filter_map(|cell| cell.colour)), question.table.colours());
        let distinct_colours = BTreeSet::from_iter(terms.iter().map(|term| colours.of(*term)));
        assert_eq!(distinct_colours.len(), terms.len(), "{} {seed}: {terms:?} share a colour", kind.id);
        mistakes += u64::from(question.mistake.is_some());
        tables.insert(format!("{:?}", question.table));
    }
    let best = answers.into_values().max().unwrap() * 100;
    println!("{}: best constant {} %, {mistakes} with a mistake, {} tables", kind.id, best / seeds, tables.len());
    best.div_ceil(seeds)
}

#[test]
fn answers_follow_from_what_is_shown() {
    for kind in KINDS {
        // So few questions only show that the answer varies.
        assert!(check(kind, 40) <= 75, "{}", kind.id);
    }
}

#[test]
#[ignore = "25,000 questions"]
fn a_thousand_questions_of_each_kind_are_right_and_cannot_be_guessed() {
    std::thread::scope(|scope| {
        for kinds in KINDS.chunks(4) {
            scope.spawn(move || kinds.iter().for_each(|kind| assert!(check(kind, 1000) <= 60, "{}", kind.id)));
        }
    });
}

fn questions(id: &str) -> impl Iterator<Item = Question> {
    let kind = Kind::find(id).unwrap();
    (1..=40).map(|seed| kind.question(seed).unwrap())
}

/// Opens the run of a question through its link.
fn open(question: &Question) -> Session {
    let (recording, _) = link::decode(&link::try_encode(question.run.as_ref().unwrap()).unwrap()).unwrap();
    Session::open(recording).unwrap()
}

#[test]
fn the_run_of_a_network_question_keeps_the_strongest_model_that_allows_it() {
    for question in questions("network-model") {
        let Some(strongest) = question.answer.first() else {
            assert!(question.run.is_none(), "no model allows this run: {}", question.why);
            continue;
        };
        let [.., delta, gst] = numbers(&question.given)[..] else { panic!("no bounds") };
        let (delta, gst) = (1000 * delta as u64, 1000 * gst as u64);
        let models =
            [(Model::Synchronous, delta, 0), (Model::PartiallySynchronous, delta, gst), (Model::Asynchronous, 0, 0)];
        let mut session = open(&question);
        let (network, now) = (session.scenario().network, session.world().now());
        assert_eq!((network.model, network.delta_us, network.gst_us), models[*strongest], "{}", question.why);
        assert_eq!(session.world().gst(now), (*strongest == 1).then_some(gst), "{}", question.why);
        assert!(session.world().lapses(now).is_empty(), "{}", question.why);

        let options = ViewOptions { columns: 10, details: None, top: 0, perspective: None };
        let headline = View::of(&mut session, PlaybackStatus::paused(now), options, &mut ViewCache::default()).headline;
        let on_time = |row: &&Row| row.cells[1].text.parse().is_ok_and(|delay: u64| 1000 * delay <= delta);
        let subject = match question.table.rows.iter().find(|row| !on_time(row)) {
            Some(row) if row.cells[1].text == "lost" => format!("{} is lost", row.name),
            Some(row) => format!("{} takes {} ms", row.name, row.cells[1].text),
            None => "Every message arrives within Δ".to_owned(),
        };
        assert!(headline.title.starts_with(&subject), "{subject}: {:?}", headline.title);
    }
}

#[test]
fn floodset_gives_a_reason_for_every_value_that_is_missing() {
    for question in questions("floodset-round").chain(questions("floodset-log-epoch")) {
        let known = question.texts(&question.answer);
        for missing in question.choices.iter().filter(|value| !known.contains(&value.as_str())) {
            assert!(question.why.split([' ', ',', '.']).any(|word| word == missing), "{missing}: {}", question.why);
        }
    }
}

#[test]
fn the_randomised_log_has_a_question_for_every_choice() {
    let answers: BTreeSet<usize> = questions("ben-or-log-round").map(|question| question.answer[0]).collect();
    assert_eq!(answers, (0..6).collect());
}

#[test]
fn pbft_has_every_answer_for_every_size_and_catches_every_wrong_quorum() {
    let kind = Kind::find("pbft-votes").unwrap();
    let all: Vec<Question> = (0..80).map(|seed| kind.question(seed).unwrap()).collect();
    let answers: BTreeSet<_> = all.iter().map(|question| (question.table.columns.len(), question.answer[0])).collect();
    assert_eq!(answers.len(), 9);
    let mistakes: BTreeSet<_> = all.iter().filter_map(|question| Some(question.mistake.as_ref()?.variant.id)).collect();
    assert_eq!(mistakes, BTreeSet::from(["majority-quorum", "no-commit-round", "quorum-of-2f"]));
}

#[test]
fn ben_or_has_digits_only_for_values_and_formulas_and_keeps_no_foreign_estimate() {
    for Question { why, .. } in questions("ben-or-step") {
        let words: Vec<&str> = why.split(' ').collect();
        let mut digits =
            (0..words.len()).filter(|index| words[*index].starts_with(|character: char| character.is_ascii_digit()));
        assert!(digits.all(|index| index > 0 && ["value", "+", "="].contains(&words[index - 1])), "{why}");
        assert!(!why.contains("keep"), "{why}");
    }
}

/// Returns how the opened run of a question contradicts its answer, if it does.
fn contradiction(id: &str, question: &Question) -> Option<&'static str> {
    let session = open(question);
    let world = session.world();
    let answer = question.texts(&question.answer).join(" ");
    let mentions = |word: &str| answer.split([' ', ',']).any(|other| other == word);
    if id == "paxos-chosen" {
        let perspective = Perspective::everything(world);
        let mut past = Past::default();
        past.follow(&session);
        let ballots = Attempts::of(&perspective, &Cluster::of(&perspective, world.now()), &past, 15);
        let chosen = ballots.chosen().and_then(|ballot| ballot.proposes.as_ref());
        return (chosen.map_or("None yet", |value| &value.text) != answer).then_some("another value is chosen");
    }

    let explanation = question.explanation.as_ref()?;
    let receiver = explanation.event.node;
    if world.writing(receiver) {
        return Some("the node has not acted yet, because it waits for its disk");
    }
    let shown = Algorithm::of(&session, Some(receiver), Access::Full).and_then(|algorithm| algorithm.step);
    // A timer or a client's request can fall into the time of the write, because only a message can be delayed.
    let shown = shown.expect("a step").event;
    if shown != explanation.number && world.trace().events[shown as usize].kind == EventKind::Arrive {
        return Some("the pseudocode explains another message");
    }

    let node = &session.report().nodes[receiver.index()];
    let has_delivered = |name: &str| node.delivered.iter().any(|value| value == name);
    let rows = &question.table.rows;
    let agrees = match id {
        "fifo-deliver" | "causal-deliver" | "lamport-deliver" => {
            let held = HeldBack::all(world, Some(receiver));
            let is_held = |name: &str| held.iter().flat_map(|held| &held.messages).any(|held| &*held.text == name);
            let mut names =
                rows[1..].iter().filter_map(|row| row.name.split(' ').next()).filter(|name| name.len() == 1);
            names.all(|name| has_delivered(name) == mentions(name) && is_held(name) != mentions(name))
        }
        "ben-or-log-round" => ["red", "green", "blue"].into_iter().all(|name| has_delivered(name) == mentions(name)),
        "ben-or-step" => {
            ["0", "1"].into_iter().all(|value| has_delivered(value) == (mentions("decides") && mentions(value)))
        }
        "pbft-votes" => has_delivered("red") == mentions("executes"),
        "raft-commit" => node.committed.to_string() == answer,
        _ => true,
    };
    (!agrees).then_some("the node has delivered other messages")
}

#[test]
fn the_run_of_a_question_shows_what_the_answer_says() {
    let mut wrong = Vec::new();
    for kind in KINDS.iter().filter(|kind| kind.id == "paxos-chosen" || kind.question(0).unwrap().handled) {
        for seed in (0..TestEffort::new(20, 400).count).chain([44_504, 50_880]) {
            let found = contradiction(kind.id, &kind.question(seed).unwrap());
            wrong.extend(found.map(|found| format!("{} {seed}: {found}", kind.id)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn logs_that_can_occur_have_a_run_that_opens_with_them() {
    let terms = |position: Position| {
        let Position::Raft(logs) = position else { panic!("no logs") };
        Vec::from_iter(logs.nodes.into_iter().map(|node| node.log))
    };
    for id in ["raft-possible", "raft-safe"] {
        let mut mistakes = 0;
        for seed in 0..16 {
            let Posed { question, position, .. } = pose(Kind::find(id).unwrap(), seed).unwrap();
            assert_eq!(question.run.is_none(), question.texts(&question.answer) == ["They cannot"], "{id} {seed}");
            if question.run.is_some() {
                let shown = Position::capture(open(&question).world()).unwrap();
                assert_eq!(terms(shown), terms(position.unwrap()), "{id} {seed}");
            }
            mistakes += usize::from(question.mistake.is_some_and(|mistake| mistake.answer != question.answer));
        }
        assert!(mistakes > 0, "{id}");
    }
}

/// Checks that a position has what the table of its question shows.
fn assert_draws(question: &Question, position: &Position) {
    let rows = &question.table.rows;
    let row = |name: &str| rows.iter().find(|row| row.name.ends_with(name) && fact(row, "own value").is_empty());
    match position {
        Position::Raft(logs) => {
            for node in &logs.nodes {
                let terms = node.log.iter().flatten().flatten().map(|entry| Some(entry.term.into()));
                let cells = row(&node.name).into_iter().flat_map(|row| &row.cells);
                assert!(terms.eq(cells.map(|cell| cell.colour)), "{position}");
                assert_eq!(node.down, row(&node.name).is_some_and(|row| fact(row, "status") == "down"));
            }
        }
        Position::Paxos(acceptors) => {
            for (node, row) in acceptors.nodes.iter().filter_map(|node| Some((node, row(&node.name)?))) {
                let accepted = node.state.as_ref().unwrap().accepted.as_ref();
                assert_eq!(
                    accepted.map(|proposal| &proposal.value),
                    row.cells.last().map(|cell| &cell.text),
                    "{position}"
                );
            }
        }
        Position::Broadcast(diagram) if question.handled => {
            let events = &diagram.nodes[numbers(&question.ask)[0]].events;
            let arrives = events.iter().rposition(|event| matches!(event, Event::Receive(_))).unwrap();
            let delivered = |name: &String| events[arrives..].contains(&Event::Deliver(name.clone()));
            assert!(
                (0..).zip(&question.choices).all(|(index, name)| delivered(name) == question.answer.contains(&index))
            );
        }
        Position::Broadcast(_) => {
            let Facts::Broadcast { fifo, causal, total } = answer(position, Effort::Full).facts else { panic!() };
            assert_eq!([fifo, causal, total], [0, 1, 2].map(|order| Some(question.answer.contains(&order))));
        }
    }
}

#[test]
fn the_state_that_a_question_draws_opens_as_a_position_that_can_occur() {
    let others = ["fifo-deliver", "causal-deliver", "broadcast-order", "flp-valence"];
    let draws = |id: &str| id.starts_with("raft-") || id.starts_with("paxos-") || others.contains(&id);
    for (kind, seed) in KINDS.iter().filter(|kind| draws(kind.id)).flat_map(|kind| (0..6).map(move |seed| (kind, seed)))
    {
        let Posed { question, position, .. } = pose(kind, seed).unwrap();
        let position = position.unwrap_or_else(|| panic!("{} {seed} has no position", kind.id));
        assert_eq!(Position::read(&position.to_string()).ok().as_ref(), Some(&position), "{} {seed}", kind.id);
        assert_draws(&question, &position);
        let answer = answer(&position, Effort::Full);
        assert_eq!(answer.possible, Some(question.run.is_some()), "{} {seed}: {position}{}", kind.id, answer.why());
    }
}

#[test]
fn lessons_can_name_exactly_these_kinds() {
    assert_eq!(KINDS.len(), practice::KINDS.len());
    assert_eq!(BTreeSet::from_iter(KINDS.iter().map(|kind| &kind.id)), BTreeSet::from_iter(practice::KINDS));
}

/// A link names a kind and a seed, so these questions must stay what they are. Only their wording may change.
#[test]
fn the_file_of_pinned_questions_is_up_to_date() {
    let mut text = String::new();
    let kinds = practice::KINDS.iter().map(|id| Kind::find(id).unwrap());
    for (kind, seed) in kinds.flat_map(|kind| (0..3).map(move |seed| (kind, seed))) {
        let question = kind.question(seed).unwrap();
        text += &format!("{} {seed}: {} {:?}\n", kind.id, question.ask, question.texts(&question.answer));
        for Row { name, facts, cells } in &question.table.rows {
            let facts = facts.iter().map(|(name, value)| format!(", {name} {value}"));
            let cells = cells.iter().map(|cell| format!(" [{} {} {}]", cell.column, cell.text, cell.note));
            text += &format!("  {name}{}\n", facts.chain(cells).collect::<String>());
        }
        // These two kinds take their explanation from the position analysis, which has its own tests.
        if !["raft-possible", "raft-safe"].contains(&kind.id) {
            text += &format!("  {}\n", question.why);
        }
    }
    generated::compare_or_update("tests/integration/teaching/practice.txt", &text);
}
