//! Histories made by clients of a register that is linearizable.

use std::collections::BTreeMap;

/// What kind of history.
#[derive(Clone, Copy, Debug)]
pub struct Problem {
    pub operations: usize,
    pub processes: usize,
    pub keys: u64,
    /// Percent of operations whose outcome is unknown.
    pub unknown: u64,
    /// A late read returns a value that was overwritten (by a write between its return and the read's invocation).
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
    /// Completion fields, once it took effect.
    done: Option<String>,
    /// For a read: a value that was certainly overwritten before it. For a write: the value that it will overwrite.
    stale: Option<String>,
}

/// Per key: the last value whose write has returned, and one that another write followed, from its invocation to its
/// return.
#[derive(Default)]
struct Overwritten {
    returned: BTreeMap<u64, String>,
    followed: BTreeMap<u64, String>,
}

impl Overwritten {
    fn invoked(&self, f: &str, key: u64) -> Option<String> {
        let of = if matches!(f, "read" | "get") { &self.followed } else { &self.returned };
        of.get(&key).cloned()
    }

    fn returned(&mut self, flight: &InFlight) {
        if matches!(flight.f, "write" | "put") {
            self.returned.insert(flight.key, flight.value.clone());
            if let Some(stale) = &flight.stale {
                self.followed.insert(flight.key, stale.clone());
            }
        }
    }
}

/// Reads, writes and cas on five values. (A falsified read may well be right by luck.)
pub fn register(shape: &Problem) -> String {
    generate(shape, &mut |random| match random.below(4) {
        0 | 1 => ("read", String::new()),
        2 => ("write", random.below(5).to_string()),
        _ => ("cas", format!("[{},{}]", random.below(5), random.below(5))),
    })
}

/// Reads, writes and cas where every value is written once; a cas expects a recent value and often has it.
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

/// Gets, puts and appends of short strings, each of them different.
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

fn generate(shape: &Problem, ask: &mut dyn FnMut(&mut Random) -> (&'static str, String)) -> String {
    let mut random = Random(shape.seed.wrapping_mul(2).wrapping_add(1));
    let mut states: BTreeMap<u64, String> = BTreeMap::new();
    let mut in_flight: Vec<Option<InFlight>> = (0..shape.processes).map(|_| None).collect();
    let mut out = String::new();
    let (mut asked, mut falsified) = (0, !shape.falsify);
    let mut overwritten = Overwritten::default();
    loop {
        let process = random.below(shape.processes as u64) as usize;
        let Some(flight) = in_flight[process].take() else {
            if asked < shape.operations {
                asked += 1;
                let (f, value) = ask(&mut random);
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
        let Some(done) = flight.done.clone() else {
            // It takes effect now; or its outcome becomes unknown, and in half of those cases it had none.
            let unknown = random.below(100) < shape.unknown;
            let mut done = String::new();
            if !unknown || random.below(2) == 0 {
                done = effect(&flight, &mut states);
            }
            if unknown {
                out += &format!("{{\"process\":{process},\"type\":\"info\"}}\n");
            } else {
                in_flight[process] = Some(InFlight { done: Some(done), ..flight });
            }
            continue;
        };
        let mut done = done;
        let late = asked > shape.operations * 9 / 10 && matches!(flight.f, "read" | "get");
        if late
            && !falsified
            && let Some(stale) = &flight.stale
        {
            falsified = true;
            done = format!(",\"value\":{stale}");
        }
        overwritten.returned(&flight);
        out += &format!("{{\"process\":{process},\"type\":\"ok\",\"f\":\"{}\"{done}}}\n", flight.f);
    }
}

fn effect(flight: &InFlight, states: &mut BTreeMap<u64, String>) -> String {
    let state = states.entry(flight.key).or_insert_with(|| "null".into());
    match flight.f {
        "read" | "get" => return format!(",\"value\":{state}"),
        "append" if state != "null" => {
            state.pop();
            state.push_str(&flight.value[1..]);
        }
        "cas" => {
            let (old, new) = flight.value.trim_matches(['[', ']']).split_once(',').unwrap();
            let took = old == state;
            if took {
                *state = new.into();
            }
            return format!(",\"result\":{took}");
        }
        _ => *state = flight.value.clone(),
    }
    String::new()
}
