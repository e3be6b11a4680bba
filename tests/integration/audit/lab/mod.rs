//! Property tests of the audit on logs from a simulation of MIT's Raft lab. Truncating or corrupting a correct log
//! never yields a finding (a proven violation), and injected bugs are still found.

mod dialect;
mod excerpts;
mod node;
mod tester;
mod unreadable;

use super::read;
use consensus_audit::{Report, Verdict};
use consensus_simulation::simulation::Random;
use node::Mistake::*;
use test_support::effort::TestEffort;
use tester::Style;

/// The fields that a program may give a name that the audit does not know.
const FIELDS: [&str; 8] =
    ["LastLogIndex", "LastLogTerm", "VoteGranted", "PrevLogIndex", "PrevLogTerm", "Entries", "LeaderCommit", "Success"];

/// Applies each of these changes at random: truncates the log at either end, corrupts lines, and renames a field.
fn disturb(mut lines: Vec<String>, random: &mut Random) -> Vec<String> {
    let is_boundary = |line: &String| line.starts_with(['=', 'T']) || line.contains(r#""start","node":0"#);
    let boundaries = Vec::from_iter((0..lines.len()).filter(|index| is_boundary(&lines[*index])));
    let first = match random.below(4) {
        0 => random.below(lines.len() as u64) as usize,
        1 if !boundaries.is_empty() => boundaries[random.below(boundaries.len() as u64) as usize],
        _ => 0,
    };
    lines.drain(..first);
    if random.below(3) == 0 {
        lines.truncate(random.within(1, lines.len() as u64) as usize);
    }
    for _ in 0..[0, 0, 1, 3, 30][random.below(5) as usize] {
        let index = random.below(lines.len() as u64) as usize;
        let line = &lines[index];
        // Keep at least three characters, because a shorter fragment is indistinguishable from other output.
        if line.starts_with('{') && line.ends_with('}') && !line.contains("debug") {
            let (head, tail) = line.split_at(random.within(3, line.len() as u64 - 1) as usize);
            lines[index] = if random.below(3) == 0 { head.to_owned() } else { format!("{head}12:00 debug\n{tail}") };
        }
    }
    if random.below(6) == 0 {
        let field = format!("\"{}\"", FIELDS[random.below(FIELDS.len() as u64) as usize]);
        lines.iter_mut().for_each(|line| *line = line.replace(&field, "\"Other\""));
    }
    lines
}

/// Returns the style and the disturbed log of a program. Its style is random, apart from `change`.
fn log(seed: u64, change: impl Fn(Style) -> Style) -> (Style, String) {
    let mut random = Random::stream(seed, 0);
    let style = change(Style::random(&mut random));
    let mut lines = tester::run(style, random.within(1, 3) as usize, Random::stream(seed, 1));
    dialect::translate(&mut lines, &mut Random::stream(seed, 2));
    (style, disturb(lines, &mut random).join("\n"))
}

fn report(text: &str) -> Report {
    read(&[text]).map(|log| log.report()).unwrap_or_default()
}

fn assert_no_findings(seeds: std::ops::Range<u64>) {
    let (runs, mut suspected) = (seeds.end - seeds.start, 0);
    for seed in seeds {
        let (style, text) = log(seed, |style| style);
        let report = report(&text);
        assert_eq!(report.audit.finding, None, "seed {seed}: {style:?}");
        assert!(report.suspicions.is_empty() || !style.has_identities, "seed {seed}: {:?}", report.suspicions);
        suspected += u64::from(!report.suspicions.is_empty() && style.logs_starts);
    }
    println!("{suspected} of {runs} logs have starts and a suspicion.");
    assert!(suspected * 20 < runs);
}

#[test]
fn an_intact_log_of_a_correct_raft_passes() {
    for seed in TestEffort::new(12, 60).seeds() {
        let style = Style { logs_starts: true, ..Style::random(&mut Random::stream(seed, 0)) };
        let audit = report(&tester::run(style, 1, Random::stream(seed, 1)).join("\n")).audit;
        assert_eq!(audit.verdict(), Verdict::Passed, "seed {seed}: {:?}", audit.unchecked);
    }
}

#[test]
fn no_disturbed_log_of_a_correct_raft_has_a_finding() {
    assert_no_findings(TestEffort::new(80, 300).seeds());
}

#[test]
#[ignore = "takes minutes"]
fn none_of_twenty_thousand_disturbed_logs_has_a_finding() {
    assert_no_findings(0..20_000);
}

#[test]
fn each_mistake_is_proven_in_disturbed_logs_with_and_without_identities() {
    // The search for a proof begins at a seed that is known to have one.
    let mistakes = [
        (VotesTwice, 0, "One vote per term"),
        (ForgetsVote, 173, "One vote per term"),
        (ForgetsTerm, 33, "Terms never go back"),
        (ForgetsLog, 0, "Acknowledged entries stay"),
        (IgnoresLogInVotes, 1, "Votes go to up-to-date logs"),
        (CountsOldVotes, 33, "Leaders have a majority"),
        (ObeysOldLeaders, 1, "Terms never go back"),
        (SkipsPreviousTerm, 4, "Appends match the log"),
        (Truncates, 0, "Acknowledged entries stay"),
        (AppendsTwice, 0, "Entries come from leaders"),
        (DropsTailAtSnapshot, 153, "Acknowledged entries stay"),
        (CommitsWithMinority, 1, "Commits have a majority"),
        (CommitsOldTerm, 0, "Commits are of the leader's term"),
        (CommitsToLogLength, 323, "Commits are confirmed"),
    ];
    for (mistake, first_seed, rule) in mistakes {
        let is_proven = |seed: u64, has_identities: bool| {
            let change =
                |style| Style { mistake: Some(mistake), has_identities, logs_starts: true, linger_ticks: 60, ..style };
            report(&log(seed, change).1).audit.finding.is_some_and(|finding| finding.rule == rule)
        };
        let seed = (first_seed..3000).find(|seed| is_proven(*seed, true) && is_proven(*seed, false));
        println!("{mistake:?} is proven in the run of seed {seed:?}.");
        assert!(seed.is_some(), "{mistake:?}");
    }
}
