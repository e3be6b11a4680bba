//! Generates histories, as JSON lines, by simulating concurrent clients of linearizable registers. A stale read can be
//! injected.

use std::collections::BTreeMap;

/// The parameters of a generated history.
#[derive(Clone, Copy, Debug)]
pub struct Problem {
    pub operations: usize,
    pub processes: usize,
    pub keys: u64,
    /// Percent of operations whose outcome is unknown.
    pub unknown: u64,
    /// Whether to inject a stale read near the end: one whose value was overwritten before the read was invoked.
    pub falsify: bool,
    pub seed: u64,
}

impl Problem {
    pub fn plain(seed: u64) -> Self {
        Problem { operations: 100, processes: 5, keys: 1, unknown: 0, falsify: false, seed }
    }
}

struct Random(u64);

impl Random {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(0x5851_f42d_4c95_7f2d).wrapping_add(0x1405_7b7e_f767_814f);
        (self.0 >> 33) % bound
    }
}

/// An operation in flight.
struct InFlight {
    f: &'static str,
    key: u64,
    value: String,
    /// The JSON fields of the completion, once the operation has taken effect.
    done: Option<String>,
    /// For a read: a value that was certainly overwritten before it. For a write: the value that it will overwrite.
    stale: Option<String>,
}

/// Tracks, for each key, which value a stale read can return.
#[derive(Default)]
struct Overwritten {
    /// The value of the last write that returned.
    returned: BTreeMap<u64, String>,
    /// A value that is certainly stale: another write began after its write had returned, and has returned too.
    superseded: BTreeMap<u64, String>,
}

impl Overwritten {
    fn invoked(&self, f: &str, key: u64) -> Option<String> {
        let values = if matches!(f, "read" | "get") { &self.superseded } else { &self.returned };
        values.get(&key).cloned()
    }

    fn returned(&mut self, operation: &InFlight) {
        if matches!(operation.f, "write" | "put") {
            self.returned.insert(operation.key, operation.value.clone());
            if let Some(stale) = &operation.stale {
                self.superseded.insert(operation.key, stale.clone());
            }
        }
    }
}

/// Generates reads, writes and cas operations on five values. Values repeat, so an injected stale read may be valid.
pub fn register(shape: &Problem) -> String {
    generate(shape, &mut |random| match random.below(4) {
        0 | 1 => ("read", String::new()),
        2 => ("write", random.below(5).to_string()),
        _ => ("cas", format!("[{},{}]", random.below(5), random.below(5))),
    })
}

/// Generates reads, writes and cas operations with unique values. A cas expects a recent value, so it often succeeds.
pub fn distinct(shape: &Problem) -> String {
    let mut number = 0;
    generate(shape, &mut |random| match random.below(4) {
        0 | 1 => ("read", String::new()),
        2 => {
            number += 1;
            ("write", number.to_string())
        }
        _ => {
            number += 1;
            ("cas", format!("[{},{number}]", number - 1 - random.below(3).min(number - 1)))
        }
    })
}

/// Generates gets, puts and appends of short, unique strings.
pub fn key_value(shape: &Problem) -> String {
    let mut number = 0;
    generate(shape, &mut |random| {
        number += 1;
        match random.below(10) {
            0..=3 => ("get", String::new()),
            4 => ("put", format!("\"{number};\"")),
            _ => ("append", format!("\"{number};\"")),
        }
    })
}

fn generate(shape: &Problem, next_operation: &mut dyn FnMut(&mut Random) -> (&'static str, String)) -> String {
    let mut random = Random(shape.seed.wrapping_mul(2).wrapping_add(1));
    let mut states: BTreeMap<u64, String> = BTreeMap::new();
    let mut in_flight: Vec<Option<InFlight>> = (0..shape.processes).map(|_| None).collect();
    let mut out = String::new();
    let (mut invocations, mut falsified) = (0, !shape.falsify);
    let mut overwritten = Overwritten::default();
    loop {
        let process = random.below(shape.processes as u64) as usize;
        let Some(operation) = in_flight[process].take() else {
            if invocations < shape.operations {
                invocations += 1;
                let (f, value) = next_operation(&mut random);
                let key = random.below(shape.keys);
                let given = if value.is_empty() { String::new() } else { format!(",\"value\":{value}") };
                let line =
                    format!("{{\"process\":{process},\"type\":\"invoke\",\"f\":\"{f}\",\"key\":\"k{key}\"{given}}}\n");
                out += &line;
                in_flight[process] = Some(InFlight { f, key, value, done: None, stale: overwritten.invoked(f, key) });
            } else if in_flight.iter().all(Option::is_none) {
                return out;
            }
            continue;
        };
        let Some(done) = operation.done.clone() else {
            // Apply the operation now. If its outcome is to be unknown, apply it only half of the time.
            let unknown = random.below(100) < shape.unknown;
            let mut done = String::new();
            if !unknown || random.below(2) == 0 {
                done = apply(&operation, &mut states);
            }
            if unknown {
                out += &format!("{{\"process\":{process},\"type\":\"info\"}}\n");
            } else {
                in_flight[process] = Some(InFlight { done: Some(done), ..operation });
            }
            continue;
        };
        let mut done = done;
        let late = invocations > shape.operations * 9 / 10 && matches!(operation.f, "read" | "get");
        if late
            && !falsified
            && let Some(stale) = &operation.stale
        {
            falsified = true;
            done = format!(",\"value\":{stale}");
        }
        overwritten.returned(&operation);
        out += &format!("{{\"process\":{process},\"type\":\"ok\",\"f\":\"{}\"{done}}}\n", operation.f);
    }
}

fn apply(operation: &InFlight, states: &mut BTreeMap<u64, String>) -> String {
    let state = states.entry(operation.key).or_insert_with(|| "null".into());
    match operation.f {
        "read" | "get" => return format!(",\"value\":{state}"),
        "append" if state != "null" => {
            state.pop();
            state.push_str(&operation.value[1..]);
        }
        "cas" => {
            let (old, new) = operation.value.trim_matches(['[', ']']).split_once(',').unwrap();
            let swapped = old == state;
            if swapped {
                *state = new.into();
            }
            return format!(",\"result\":{swapped}");
        }
        _ => *state = operation.value.clone(),
    }
    String::new()
}
