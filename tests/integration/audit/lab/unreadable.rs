//! Makes random lines of a correct Raft's log unreadable. The audit must count those lines, and must not report a
//! violation or a stall because their events are missing.

use super::super::{read, unread_lines};
use super::tester::{self, Style};
use consensus_simulation::simulation::Random;
use serde_json::{Value, json};
use test_support::effort::TestEffort;

/// Returns an unreadable form of an event, or `None` if this fault does not apply to it.
type Fault = fn(&Value) -> Option<String>;

const FAULTS: [Fault; 12] = [
    |event| replace(event, "kind", json!("Handle")),
    |event| replace(event, "kind", Value::Null),
    |event| replace(event, "from", json!({"id": 1})),
    |event| replace(event, "index", json!("latest")),
    |event| replace(event, "type", json!("Packet")),
    |event| replace(event, "type", json!("dict")),
    |event| replace(event, "fields", json!("<object>")),
    |event| Some(event.to_string().replace("\"kind\"", "\"action\"")),
    |event| Some(event.to_string().replace('"', "'")),
    |event| Some(event.to_string().replace('"', "")),
    |event| Some(first_half(event)),
    |event| Some(first_half(&json!({"log": event.to_string()}))),
];

/// Texts that select the lines to be made unreadable.
const SELECTORS: [&str; 10] = ["kind", "kind", "send", "receive", "Reply", "Args", "Vote", "Append", "commit", "start"];

fn replace(event: &Value, member: &str, value: Value) -> Option<String> {
    let mut event = event.clone();
    *event.get_mut(member)? = value;
    Some(event.to_string())
}

fn first_half(value: &Value) -> String {
    let text = value.to_string();
    text[..text.len() / 2].to_owned()
}

fn pick<T: Copy>(random: &mut Random, items: &[T]) -> T {
    items[random.below(items.len() as u64) as usize]
}

/// Makes some lines unreadable, and returns their indices.
fn corrupt(lines: &mut [String], random: &mut Random) -> Vec<usize> {
    let fault = pick(random, &FAULTS);
    let selector = pick(random, &SELECTORS);
    let percentage = pick(random, &[1, 10, 50, 100, 100]);
    let start = random.below(lines.len() as u64) as usize;
    let (first, length) = pick(random, &[(0, lines.len()), (0, lines.len()), (start, 30), (start, 400)]);
    let mut corrupted = Vec::new();
    for (index, line) in lines.iter_mut().enumerate().skip(first).take(length) {
        if line.contains(selector)
            && random.below(100) < percentage
            && let Ok(event) = serde_json::from_str(line)
            && let Some(unreadable) = fault(&event)
        {
            *line = unreadable;
            corrupted.push(index);
        }
    }
    corrupted
}

fn check(seed: u64) {
    let mut random = Random::stream(seed, 0);
    let style = Style::random(&mut random);
    let mut lines = tester::run(style, random.within(1, 2) as usize, Random::stream(seed, 1));
    let intact = lines.join("\n");
    let corrupted = corrupt(&mut lines, &mut random);
    let Ok(log) = read(&[&lines.join("\n")]) else { return };
    let report = log.report();
    if corrupted.is_empty() || !report.audit.is_raft {
        return;
    }
    let context = format!("seed {seed}, {} lines such as {}", corrupted.len(), lines[corrupted[0]]);
    assert_eq!(report.audit.finding, None, "{context}");
    // The tester partitions the network and kills nodes, so even the intact log can have a stall or a suspicion.
    assert!(report.stall.is_empty() || !super::report(&intact).stall.is_empty(), "{context}: {:?}", report.stall);
    let names_unread_lines = report.suspicions.iter().all(|suspicion| suspicion.guess.contains("unread"));
    assert!(names_unread_lines || !super::report(&intact).suspicions.is_empty(), "{context}: {:?}", report.suspicions);
    assert_eq!(unread_lines(&log, lines.len()), corrupted.len(), "{context}");
    assert!(report.audit.checked.is_empty() && !report.audit.unchecked.is_empty(), "{context}");
}

/// Checks all seeds, so that one run shows every failure.
fn check_all(seeds: impl Iterator<Item = u64>) {
    let failed = Vec::from_iter(seeds.filter(|seed| std::panic::catch_unwind(|| check(*seed)).is_err()));
    assert!(failed.is_empty(), "seeds {failed:?}");
}

#[test]
fn unreadable_lines_are_counted_and_cause_no_accusation_or_stall() {
    // In the last three logs, the unread lines hide the beginning of a second run.
    check_all(TestEffort::new(80, 300).seeds().chain([2069, 2076, 4481]));
}

#[test]
#[ignore = "takes minutes"]
fn five_thousand_logs_with_unreadable_lines_cause_no_accusation_or_stall() {
    check_all(0..5000);
}
