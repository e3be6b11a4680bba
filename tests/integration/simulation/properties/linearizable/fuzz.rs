//! Fuzzes the history parser with generated histories in every notation, and with corrupted files.

use super::files::sample;
use consensus_simulation::properties::linearizable::{History, Record, check_within, parse};
use consensus_simulation::simulation::Random;
use serde_json::Value;
use test_support::random_histories::{self, Problem};

fn pick<'a>(random: &mut Random, all: &[&'a str]) -> &'a str {
    all[random.below(all.len() as u64) as usize]
}

fn edn(value: &Value) -> String {
    match value {
        Value::Null => "nil".to_owned(),
        Value::Array(items) => format!("[{}]", items.iter().map(edn).collect::<Vec<_>>().join(" ")),
        other => other.to_string(),
    }
}

/// Writes JSON lines as Jepsen would: with the key in the value, and with lines about faults.
fn rewritten(jsonl: &str, random: &mut Random) -> String {
    let notation = random.below(3);
    let (open, close) = [("", ""), ("[", "]"), ("(", ")")][if notation == 0 { 0 } else { random.below(3) as usize }];
    let prefix = pick(random, &["", "INFO  jepsen.util - ", "12:00:01,5 [worker 7] jepsen.print: "]);
    let mut invocations = std::collections::BTreeMap::new();
    let mut text = open.to_owned();
    for line in jsonl.lines() {
        let entry: Value = serde_json::from_str(line).unwrap();
        let (process, kind) = (entry["process"].as_u64().unwrap(), entry["type"].as_str().unwrap());
        if kind == "invoke" {
            invocations.insert(process, entry.clone());
        }
        let invocation = &invocations[&process];
        let f = invocation["f"].as_str().unwrap();
        let pair = Value::from([invocation["key"].clone(), entry.get("value").unwrap_or(&invocation["value"]).clone()]);
        let (value, gap) = (edn(&pair), pick(random, &[" ", "\t", "   "]));
        let comma = pick(random, &[", ", " ", ",\n  "]);
        text += &match notation {
            0 => format!("{prefix}{process}{gap}:{kind}{gap}:{f}{gap}{value}"),
            1 => format!(
                "{{:type :{kind}{comma}:f :{f}{comma}:value {value}{comma}:process {process}{comma}:time 7}} ; }}"
            ),
            _ => format!(r#"{{"index": 1, "process": {process}, "type": "{kind}", "f": "{f}", "value": {pair}}},"#),
        };
        text += pick(random, &["\n", "\r\n", "\n\n"]);
        if random.below(6) == 0 {
            text += [
                ":nemesis :info :start nil\n",
                "{:process :nemesis :type :info :f :cut :value {\"a\" #{\"b\"}} :at #inst \"2020\"}\n",
                "{\"process\": \"nemesis\", \"type\": \"info\", \"f\": \"kill\", \"value\": {\"a\": [1.5]}}\n",
            ][notation as usize];
        }
    }
    text + close
}

fn records(history: &History) -> Vec<Record<'_>> {
    (0..).map_while(|number| history.record(number)).collect()
}

#[test]
fn a_history_is_the_same_in_every_notation() {
    let mut random = Random::stream(1, 1);
    for seed in 0..600 {
        let kind = [random_histories::register, random_histories::key_value][seed as usize % 2];
        let jsonl = kind(&Problem { operations: 12, keys: 2, unknown: 20, ..Problem::plain(seed) });
        // Jepsen's notation cannot express a cas that completes without writing.
        let jsonl = jsonl.replace("\"result\":false", "\"result\":true");
        let text = rewritten(&jsonl, &mut random);
        let history = parse(&text).unwrap_or_else(|why| panic!("{why}: {text}"));
        assert_eq!(records(&history), records(&parse(&jsonl).unwrap()), "{text}");
    }
}

/// Corrupts `count` sample files. Each must either parse or be rejected with a one-line error at a valid line number.
fn damage(count: u32) {
    const PIECES: &str = "{ } [ ] ( ) #{ #_ #t \" \\ ; : , nil :ok :fail :info :invoke :cas :get :append :key :value \"\" -1 0x \
                          1/0 1e999 99999999999999999999 36r é ٣ \u{feff} \u{2028} \n \r \t \0";
    let pieces: Vec<&str> = PIECES.split(' ').chain([" "]).collect();
    let names =
        ["array.json", "columns.txt", "empty-string.edn", "keys.edn", "logger.log", "partition.edn", "wrapped.edn"];
    let samples: Vec<String> = names
        .into_iter()
        .chain(["lone-conflict.jsonl", "vector-rows.edn", "by-client.jsonl", "call-return.jsonl"])
        .map(sample)
        .collect();
    let (mut random, mut judged) = (Random::stream(2, 2), 0);
    for _ in 0..count {
        let mut text = samples[random.below(samples.len() as u64) as usize].clone();
        for _ in 0..random.within(1, 3) {
            let from = text.floor_char_boundary(random.below(text.len() as u64 + 1) as usize);
            let to = text.floor_char_boundary(from + random.doubling(8) as usize - 1);
            let piece = match random.below(4) {
                0 => String::new(),
                1 => text[from..to].repeat(2),
                _ => pick(&mut random, &pieces).to_owned(),
            };
            text.replace_range(from..to, &piece);
        }
        match parse(&text) {
            Ok(history) => judged += u32::from(check_within(&history, 100_000).linearizable.is_some()),
            Err(message) if message.to_string().contains("no operations") => {}
            Err(message) => {
                let line = message
                    .to_string()
                    .strip_prefix("line ")
                    .and_then(|rest| rest.split_once(": ")?.0.parse::<usize>().ok());
                let lines = 1..=text.split('\n').count();
                assert!(line.is_some_and(|line| lines.contains(&line)), "{message}: {text:?}");
                assert!(!message.to_string().contains('\n') && message.to_string().len() < 400, "{message}: {text:?}");
            }
        }
    }
    assert!((count / 20..count / 2).contains(&judged), "{judged} of {count}");
}

#[test]
fn damaged_files_are_judged_or_rejected() {
    damage(10_000);
}

#[test]
#[ignore = "a million inputs"]
fn a_million_damaged_files_are_judged_or_rejected() {
    damage(1_000_000);
}
