//! Reads links that begin with `#v1.`. They hold a recording by position, in postcard's encoding. No such link is
//! written any more, but people have shared some, and they must keep opening.
//!
//! The prefix has had two encodings, which differ in these points:
//!
//! | | first | second |
//! |---|---|---|
//! | version of the engine | four bytes | a varint |
//! | times | milliseconds | microseconds |
//! | model, scheduler, state machine | their names | their numbers |
//! | message kinds, timers | indices in a list at the end of the link | indices in [`NAMES`] |
//! | verb `slow-link` | the last | after `slow` |
//! | `skip` of a pattern | a kind of count | a field of the pattern |

use serde::Deserialize;
use serde_json::{Map, Value, json};

/// For each protocol, its message kinds and its timers in the order in which the second encoding numbers them.
const NAMES: &[(&str, &str, &str)] = &[
    ("best-effort", "Data Ack", "Retransmit"),
    ("reliable", "Data Ack Relay", "Retransmit"),
    ("fifo", "Data Ack Relay", "Retransmit"),
    ("causal", "Data Ack Relay", "Retransmit"),
    ("sequencer", "Request Order Ack", "Retransmit"),
    ("floodset", "Flood", "Round"),
    ("ben-or", "Report Proposal Decided", "Retry"),
    ("paxos", "Prepare Promise Accept Accepted Nack Decided", "Retry"),
    ("multi-paxos", "Prepare Promise Accept Accepted Nack Heartbeat Alive Decision", "Election Heartbeat"),
    (
        "raft",
        "RequestVote RequestVoteResponse PreVote PreVoteResponse AppendEntries AppendEntriesResponse InstallSnapshot \
         InstallSnapshotResponse Heartbeat HeartbeatResponse",
        "Election Heartbeat",
    ),
    (
        "zab",
        "Notification CEPOCH NEWEPOCH ACK-E NEWLEADER ACK-LD COMMIT-LD PROPOSE ACK COMMIT PING PONG",
        "Election Tick Timeout",
    ),
    (
        "vr",
        "PREPARE PREPAREOK COMMIT STARTVIEWCHANGE DOVIEWCHANGE STARTVIEW RECOVERY RECOVERYRESPONSE GETSTATE NEWSTATE",
        "ViewChange Commit Resend",
    ),
];

/// The verbs in the order in which the second encoding numbers them.
const VERBS: &str = "propose crash restart pause resume partition heal cut join drop duplicate delay slow slow-link skew deliver fire settle";

/// The verbs in the order in which the first encoding numbers them.
const FIRST_VERBS: &str = "propose crash restart pause resume partition heal cut join drop duplicate delay slow skew deliver fire settle slow-link";

/// Returns the recording as the JSON of a newer link. `None` if the bytes do not hold one.
pub fn recording(bytes: &[u8]) -> Option<Value> {
    // In the second encoding, these zeros would be a scenario without a protocol.
    let [engine, 0, 0, 0, rest @ ..] = bytes else {
        let mut reader = Reader { rest: bytes, first: false, kinds: Vec::new(), timers: Vec::new() };
        let engine = reader.take()?;
        let recording = reader.recording(engine)?;
        return reader.rest.is_empty().then_some(recording);
    };
    // The names come last, so one pass finds them and another one uses them.
    let mut reader = Reader { rest, first: true, kinds: Vec::new(), timers: Vec::new() };
    reader.recording((*engine).into())?;
    let names: Vec<&str> = reader.take()?;
    if !reader.rest.is_empty() {
        return None;
    }
    Reader { rest, first: true, kinds: names.clone(), timers: names }.recording((*engine).into())
}

/// Returns the object without its fields that are `null`.
fn given(mut object: Value) -> Value {
    if let Value::Object(fields) = &mut object {
        fields.retain(|_, value| !value.is_null());
    }
    object
}

/// Returns the name with this number, or an empty one, which the rules of a file refuse.
fn name<'a>(names: &[&'a str], number: u16) -> &'a str {
    names.get(usize::from(number)).copied().unwrap_or_default()
}

struct Reader<'a> {
    rest: &'a [u8],
    /// Whether the link has the first encoding.
    first: bool,
    kinds: Vec<&'a str>,
    timers: Vec<&'a str>,
}

impl<'a> Reader<'a> {
    fn take<T: Deserialize<'a>>(&mut self) -> Option<T> {
        let (value, rest) = postcard::take_from_bytes(self.rest).ok()?;
        self.rest = rest;
        Some(value)
    }

    /// Reads one of `words`.
    fn word(&mut self, words: &[&'static str]) -> Option<&'a str> {
        if self.first { self.take() } else { words.get(self.take::<u32>()? as usize).copied() }
    }

    /// Reads the number of a message kind or a timer.
    fn name_number(&mut self) -> Option<u16> {
        if self.first { self.take() } else { self.take::<u8>().map(u16::from) }
    }

    fn list(&mut self, mut item: impl FnMut(&mut Self) -> Option<Value>) -> Option<Vec<Value>> {
        (0..self.take::<u64>()?).map(|_| item(self)).collect()
    }

    /// Returns the number of the link's units of time in a millisecond.
    fn per_ms(&self) -> u16 {
        if self.first { 1 } else { 1000 }
    }

    fn milliseconds(&mut self) -> Option<u64> {
        Some(self.take::<u64>()? / u64::from(self.per_ms()))
    }

    fn optional<T>(&mut self, item: impl FnOnce(&mut Self) -> Option<T>) -> Option<Option<T>> {
        if self.take()? { item(self).map(Some) } else { Some(None) }
    }

    fn recording(&mut self, engine: u32) -> Option<Value> {
        Some(given(json!({
            "engine": engine, "scenario": self.scenario()?,
            "interventions": self.list(Reader::intervention)?, "cursor": self.take::<Option<u64>>()?,
        })))
    }

    fn scenario(&mut self) -> Option<Value> {
        let (title, protocol, variant): (String, String, String) = self.take()?;
        let (nodes, seed): (u8, u64) = self.take()?;
        if let Some((_, kinds, timers)) = NAMES.iter().find(|(id, ..)| !self.first && *id == protocol) {
            (self.kinds, self.timers) = (kinds.split(' ').collect(), timers.split(' ').collect());
        }
        let mut settings = Map::new();
        for _ in 0..self.take::<u64>()? {
            let name = self.take()?;
            let value = match self.take::<u32>()? {
                0 => json!(self.take::<bool>()?),
                1 => json!(self.take::<u64>()?),
                2 => json!(self.take::<(u64, u64)>()?),
                _ => return None,
            };
            settings.insert(name, value);
        }
        let mut scenario = json!({
            "version": 1, "title": title, "protocol": protocol, "variant": variant, "nodes": nodes, "seed": seed,
            "settings": settings, "network": self.network()?,
        });
        let (min_us, max_us): (u64, u64) = self.take()?;
        scenario["disk"] = json!({ "min_us": min_us, "max_us": max_us });
        if self.take::<bool>()? {
            let (count, operations): (u16, u32) = self.take()?;
            scenario["clients"] = json!({
                "count": count, "operations": operations, "state_machine": self.word(&["log", "register", "kv"])?,
                "think_ms": self.milliseconds()?, "timeout_ms": self.milliseconds()?,
            });
        }
        let step = |reader: &mut Self| {
            let at_ms = reader.optional(Reader::milliseconds)?;
            let mut step = reader.verb()?;
            step["at_ms"] = json!(at_ms);
            Some(given(step))
        };
        scenario["script"] = self.list(step)?.into();
        let at_ms = self.optional(Reader::milliseconds)?;
        let (events, quiescent): (Option<u64>, bool) = self.take()?;
        scenario["stop"] = given(json!({ "at_ms": at_ms, "events": events, "quiescent": quiescent }));
        Some(scenario)
    }

    fn network(&mut self) -> Option<Value> {
        let model = self.word(&["synchronous", "partially-synchronous", "asynchronous"])?;
        let mut network = json!({ "model": model, "min_ms": self.milliseconds()? });
        // A model has no field for what it does not use, and a 0 there says nothing.
        let mut put = |name: &str, value: Value| {
            if value.as_f64() != Some(0.0) {
                network[name] = value;
            }
        };
        put("delta_ms", json!(self.milliseconds()?));
        put("gst_ms", json!(self.milliseconds()?));
        put("drift_ppm", json!(self.take::<u32>()?));
        put("loss", json!(f64::from(self.take::<u32>()?) / 1e6));
        put("duplication", json!(f64::from(self.take::<u32>()?) / 1e6));
        network["scheduler"] = json!(self.word(&["random", "manual", "adversary"])?);
        Some(network)
    }

    fn intervention(&mut self) -> Option<Value> {
        let event: u64 = self.take()?;
        let mut action = match self.take::<u32>()? {
            0 => self.verb()?,
            1 => json!({ "do": "deliver-message", "id": self.take::<u32>()? }),
            2 => json!({ "do": "hold-message", "id": self.take::<u32>()? }),
            3 => json!({ "do": "release-message", "id": self.take::<u32>()? }),
            4 => json!({ "do": "delay-message", "id": self.take::<u32>()?, "by_ms": self.milliseconds()? }),
            5 => json!({ "do": "duplicate-message", "id": self.take::<u32>()? }),
            6 => json!({ "do": "drop-message", "id": self.take::<u32>()? }),
            7 => json!({ "do": "take-over", "seed": self.take::<u32>()? }),
            _ => return None,
        };
        action["event"] = event.into();
        Some(action)
    }

    fn verb(&mut self) -> Option<Value> {
        let verbs = if self.first { FIRST_VERBS } else { VERBS };
        let verb = verbs.split(' ').nth(self.take::<u32>()? as usize)?;
        let mut step = match verb {
            "propose" => {
                let (node, value): (u8, String) = self.take()?;
                json!({ "node": node, "value": value })
            }
            "restart" => {
                let (node, lost): (u8, bool) = self.take()?;
                json!({ "node": node, "disk": if lost { "lost" } else { "kept" } })
            }
            "crash" | "pause" | "resume" => json!({ "node": self.take::<u8>()? }),
            "partition" => {
                let groups: Vec<u32> = self.take()?;
                let nodes = |group: &u32| (0..32).filter(|node| group >> node & 1 == 1).collect::<Vec<u32>>();
                json!({ "groups": groups.iter().map(nodes).collect::<Vec<_>>() })
            }
            "cut" | "join" => {
                let (from, to): (u8, u8) = self.take()?;
                json!({ "from": from, "to": to })
            }
            "drop" | "duplicate" | "deliver" => self.matching()?,
            "delay" => {
                let mut step = self.matching()?;
                step["by_ms"] = json!(self.milliseconds()?);
                step
            }
            "slow" => json!({ "node": self.take::<u8>()?, "by_ms": self.milliseconds()? }),
            "slow-link" => {
                let (from, to): (u8, u8) = self.take()?;
                json!({ "do": "slow", "node": from, "to": to, "by_ms": self.milliseconds()? })
            }
            "skew" => {
                let (node, by, ppm): (u8, i64, i32) = self.take()?;
                json!({ "node": node, "by_ms": by / i64::from(self.per_ms()), "ppm": ppm })
            }
            "fire" => {
                let (node, timer) = (self.take::<u8>()?, self.name_number()?);
                json!({ "node": node, "timer": name(&self.timers, timer) })
            }
            _ => json!({}),
        };
        if step.get("do").is_none() {
            step["do"] = verb.into();
        }
        Some(step)
    }

    fn matching(&mut self) -> Option<Value> {
        let (from, to): (Option<u8>, Option<u8>) = self.take()?;
        let kind = self.optional(Reader::name_number)?.map(|kind| name(&self.kinds, kind));
        let mut skip: u32 = if self.first { 0 } else { self.take()? };
        let count = match self.take::<u32>()? {
            0 => json!(self.take::<u32>()?),
            1 => json!("all"),
            2 if self.first => {
                skip = self.take()?;
                self.take::<u32>().map(|count| if count == 0 { json!("all") } else { json!(count) })?
            }
            _ => return None,
        };
        let pattern = given(json!({ "from": from, "to": to, "kind": kind, "skip": skip }));
        Some(json!({ "match": pattern, "count": count }))
    }
}
