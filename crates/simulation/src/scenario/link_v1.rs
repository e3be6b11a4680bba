//! Decodes legacy links, which begin with `#v1.`, into the JSON that current links contain. Such links are no longer
//! written, but those that people have shared must keep working.
//!
//! A link holds a recording (a scenario plus the user's interventions) in postcard's binary format. Fields have no
//! names there, so the order of the reads below defines the format. A *verb* is the action of a script step.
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
const SECOND_ENCODING_VERBS: &str = "propose crash restart pause resume partition heal cut join drop duplicate delay \
    slow slow-link skew deliver fire settle";

/// The verbs in the order in which the first encoding numbers them.
const FIRST_ENCODING_VERBS: &str = "propose crash restart pause resume partition heal cut join drop duplicate delay \
    slow skew deliver fire settle slow-link";

/// Decodes a recording into the JSON of a current link, or returns `None` if `bytes` are malformed.
pub(super) fn recording(bytes: &[u8]) -> Option<Value> {
    // The first encoding starts with a small four-byte version. In the second, the three zeros would mean an empty
    // protocol name, so the two cannot be confused.
    match bytes {
        [engine, 0, 0, 0, rest @ ..] => decode_first_encoding(u32::from(*engine), rest),
        _ => decode_second_encoding(bytes),
    }
}

fn decode_first_encoding(engine: u32, rest: &[u8]) -> Option<Value> {
    // The table of message and timer names comes last. The first pass skips ahead to it, and the second uses it.
    let mut reader = Reader { rest, is_first_encoding: true, kinds: Vec::new(), timers: Vec::new() };
    reader.recording(engine)?;
    let names: Vec<&str> = reader.read()?;
    if !reader.rest.is_empty() {
        return None;
    }
    Reader { rest, is_first_encoding: true, kinds: names.clone(), timers: names }.recording(engine)
}

fn decode_second_encoding(bytes: &[u8]) -> Option<Value> {
    let mut reader = Reader { rest: bytes, is_first_encoding: false, kinds: Vec::new(), timers: Vec::new() };
    let engine = reader.read()?;
    let recording = reader.recording(engine)?;
    reader.rest.is_empty().then_some(recording)
}

/// Returns the object without its fields that are `null`.
fn without_nulls(mut object: Value) -> Value {
    if let Value::Object(fields) = &mut object {
        fields.retain(|_, value| !value.is_null());
    }
    object
}

/// Returns the name at `index`. If there is none, returns an empty name, which the scenario parser rejects later.
fn name_at<'a>(names: &[&'a str], index: u16) -> &'a str {
    names.get(usize::from(index)).copied().unwrap_or_default()
}

/// A cursor over the encoded bytes. Each read consumes one value, and returns `None` if it is malformed.
struct Reader<'a> {
    rest: &'a [u8],
    is_first_encoding: bool,
    kinds: Vec<&'a str>,
    timers: Vec<&'a str>,
}

impl<'a> Reader<'a> {
    fn read<T: Deserialize<'a>>(&mut self) -> Option<T> {
        let (value, rest) = postcard::take_from_bytes(self.rest).ok()?;
        self.rest = rest;
        Some(value)
    }

    /// Reads a keyword, which is a string in the first encoding and an index into `keywords` in the second.
    fn keyword(&mut self, keywords: &[&'static str]) -> Option<&'a str> {
        if self.is_first_encoding { self.read() } else { keywords.get(self.read::<u32>()? as usize).copied() }
    }

    /// Reads the index of a message kind or a timer.
    fn name_index(&mut self) -> Option<u16> {
        if self.is_first_encoding { self.read() } else { self.read::<u8>().map(u16::from) }
    }

    fn list(&mut self, mut read_item: impl FnMut(&mut Self) -> Option<Value>) -> Option<Vec<Value>> {
        (0..self.read::<u64>()?).map(|_| read_item(self)).collect()
    }

    /// Returns the number of the link's units of time in a millisecond.
    fn units_per_ms(&self) -> u16 {
        if self.is_first_encoding { 1 } else { 1000 }
    }

    fn milliseconds(&mut self) -> Option<u64> {
        Some(self.read::<u64>()? / u64::from(self.units_per_ms()))
    }

    fn optional<T>(&mut self, read_item: impl FnOnce(&mut Self) -> Option<T>) -> Option<Option<T>> {
        if self.read()? { read_item(self).map(Some) } else { Some(None) }
    }

    fn recording(&mut self, engine: u32) -> Option<Value> {
        Some(without_nulls(json!({
            "engine": engine, "scenario": self.scenario()?,
            "interventions": self.list(Reader::intervention)?, "cursor": self.read::<Option<u64>>()?,
        })))
    }

    fn scenario(&mut self) -> Option<Value> {
        let (title, protocol, variant): (String, String, String) = self.read()?;
        let (nodes, seed): (u8, u64) = self.read()?;
        if !self.is_first_encoding
            && let Some((_, kinds, timers)) = NAMES.iter().find(|(id, ..)| *id == protocol)
        {
            self.kinds = kinds.split(' ').collect();
            self.timers = timers.split(' ').collect();
        }
        let settings = self.settings()?;
        let mut scenario = json!({
            "version": 1, "title": title, "protocol": protocol, "variant": variant, "nodes": nodes, "seed": seed,
            "settings": settings, "network": self.network()?,
        });
        let (min_us, max_us): (u64, u64) = self.read()?;
        scenario["disk"] = json!({ "min_us": min_us, "max_us": max_us });
        let has_clients: bool = self.read()?;
        if has_clients {
            let (count, operations): (u16, u32) = self.read()?;
            scenario["clients"] = json!({
                "count": count, "operations": operations, "state_machine": self.keyword(&["log", "register", "kv"])?,
                "think_ms": self.milliseconds()?, "timeout_ms": self.milliseconds()?,
            });
        }
        scenario["script"] = self.list(Reader::step)?.into();
        let at_ms = self.optional(Reader::milliseconds)?;
        let (events, quiescent): (Option<u64>, bool) = self.read()?;
        scenario["stop"] = without_nulls(json!({ "at_ms": at_ms, "events": events, "quiescent": quiescent }));
        Some(scenario)
    }

    fn settings(&mut self) -> Option<Map<String, Value>> {
        let mut settings = Map::new();
        for _ in 0..self.read::<u64>()? {
            let name = self.read()?;
            // The tag selects a flag, an integer or a range.
            let value = match self.read::<u32>()? {
                0 => json!(self.read::<bool>()?),
                1 => json!(self.read::<u64>()?),
                2 => json!(self.read::<(u64, u64)>()?),
                _ => return None,
            };
            settings.insert(name, value);
        }
        Some(settings)
    }

    fn step(&mut self) -> Option<Value> {
        let at_ms = self.optional(Reader::milliseconds)?;
        let mut step = self.verb()?;
        step["at_ms"] = json!(at_ms);
        Some(without_nulls(step))
    }

    fn network(&mut self) -> Option<Value> {
        let model = self.keyword(&["synchronous", "partially-synchronous", "asynchronous"])?;
        let mut network = json!({ "model": model, "min_ms": self.milliseconds()? });
        // Omit zeros: the scenario parser rejects fields that the network model does not use, and these are stored as
        // 0.
        let mut put = |name: &str, value: Value| {
            if value.as_f64() != Some(0.0) {
                network[name] = value;
            }
        };
        put("delta_ms", json!(self.milliseconds()?));
        put("gst_ms", json!(self.milliseconds()?));
        put("drift_ppm", json!(self.read::<u32>()?));
        put("loss", json!(f64::from(self.read::<u32>()?) / 1e6));
        put("duplication", json!(f64::from(self.read::<u32>()?) / 1e6));
        network["scheduler"] = json!(self.keyword(&["random", "manual", "adversary"])?);
        Some(network)
    }

    fn intervention(&mut self) -> Option<Value> {
        let event: u64 = self.read()?;
        let mut action = match self.read::<u32>()? {
            0 => self.verb()?,
            1 => json!({ "do": "deliver-message", "id": self.read::<u32>()? }),
            2 => json!({ "do": "hold-message", "id": self.read::<u32>()? }),
            3 => json!({ "do": "release-message", "id": self.read::<u32>()? }),
            4 => json!({ "do": "delay-message", "id": self.read::<u32>()?, "by_ms": self.milliseconds()? }),
            5 => json!({ "do": "duplicate-message", "id": self.read::<u32>()? }),
            6 => json!({ "do": "drop-message", "id": self.read::<u32>()? }),
            7 => json!({ "do": "take-over", "seed": self.read::<u32>()? }),
            _ => return None,
        };
        action["event"] = event.into();
        Some(action)
    }

    fn verb(&mut self) -> Option<Value> {
        let verbs = if self.is_first_encoding { FIRST_ENCODING_VERBS } else { SECOND_ENCODING_VERBS };
        let verb = verbs.split(' ').nth(self.read::<u32>()? as usize)?;
        let mut step = match verb {
            "propose" => {
                let (node, value): (u8, String) = self.read()?;
                json!({ "node": node, "value": value })
            }
            "restart" => {
                let (node, lost): (u8, bool) = self.read()?;
                json!({ "node": node, "disk": if lost { "lost" } else { "kept" } })
            }
            "crash" | "pause" | "resume" => json!({ "node": self.read::<u8>()? }),
            "partition" => {
                // Each group is a bit mask of nodes.
                let groups: Vec<u32> = self.read()?;
                let nodes = |group: &u32| (0..32).filter(|node| (group >> node) & 1 == 1).collect::<Vec<u32>>();
                json!({ "groups": groups.iter().map(nodes).collect::<Vec<_>>() })
            }
            "cut" | "join" => {
                let (from, to): (u8, u8) = self.read()?;
                json!({ "from": from, "to": to })
            }
            "drop" | "duplicate" | "deliver" => self.message_selection()?,
            "delay" => {
                let mut step = self.message_selection()?;
                step["by_ms"] = json!(self.milliseconds()?);
                step
            }
            "slow" => json!({ "node": self.read::<u8>()?, "by_ms": self.milliseconds()? }),
            "slow-link" => {
                let (from, to): (u8, u8) = self.read()?;
                json!({ "do": "slow", "node": from, "to": to, "by_ms": self.milliseconds()? })
            }
            "skew" => {
                let (node, offset, ppm): (u8, i64, i32) = self.read()?;
                json!({ "node": node, "by_ms": offset / i64::from(self.units_per_ms()), "ppm": ppm })
            }
            "fire" => {
                let node: u8 = self.read()?;
                let timer = self.name_index()?;
                json!({ "node": node, "timer": name_at(&self.timers, timer) })
            }
            _ => json!({}),
        };
        if step.get("do").is_none() {
            step["do"] = verb.into();
        }
        Some(step)
    }

    /// Reads the `match` and `count` fields, which select the messages that a step applies to.
    fn message_selection(&mut self) -> Option<Value> {
        let (from, to): (Option<u8>, Option<u8>) = self.read()?;
        let kind = self.optional(Reader::name_index)?.map(|kind| name_at(&self.kinds, kind));
        let mut skip: u32 = if self.is_first_encoding { 0 } else { self.read()? };
        let count = match self.read::<u32>()? {
            0 => json!(self.read::<u32>()?),
            1 => json!("all"),
            // The first encoding has a third tag: a number to skip, and then a count in which 0 means all.
            2 if self.is_first_encoding => {
                skip = self.read()?;
                self.read::<u32>().map(|count| if count == 0 { json!("all") } else { json!(count) })?
            }
            _ => return None,
        };
        let pattern = without_nulls(json!({ "from": from, "to": to, "kind": kind, "skip": skip }));
        Some(json!({ "match": pattern, "count": count }))
    }
}
