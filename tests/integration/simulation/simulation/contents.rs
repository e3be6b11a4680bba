//! Tests that each message's `Contents`, the protocol-independent summary of its purpose and payload, agrees with the
//! message's own fields.

use crate::simulation::scenario;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Contents, Problem, Purpose, Value};
use consensus_protocols::protocols::registry;
use consensus_simulation::simulation::{InFlight, World};
use serde_json::json;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The protocols whose message kinds [`purposes`] must cover. A new protocol need not be listed.
const KNOWN: [&str; 12] = [
    "best-effort",
    "reliable",
    "fifo",
    "causal",
    "sequencer",
    "floodset",
    "ben-or",
    "paxos",
    "multi-paxos",
    "raft",
    "zab",
    "vr",
];

/// Returns the purposes allowed for a message kind, or `None` if the kind is not listed.
fn purposes(kind: &str) -> Option<&'static [Purpose]> {
    use Purpose::*;
    let purposes: &[Purpose] = match kind {
        "AppendEntries" | "NEWLEADER" | "STARTVIEW" => &[Store, Alive],
        "Accept" | "PROPOSE" | "PREPARE" | "Flood" | "Report" | "Data" | "Relay" | "Request" | "Order" => &[Store],
        "AppendEntriesResponse" => &[Stored, Refuse, Alive],
        "ACK-LD" => &[Stored, Alive],
        "Accepted" | "ACK" | "PREPAREOK" | "Ack" => &[Stored],
        "Notification" => &[AskToLead, Alive],
        "RequestVote" | "PreVote" | "Prepare" | "NEWEPOCH" | "STARTVIEWCHANGE" => &[AskToLead],
        "RequestVoteResponse" | "PreVoteResponse" | "ACK-E" | "Proposal" => &[Support, Refuse],
        "Promise" | "CEPOCH" | "DOVIEWCHANGE" => &[Support],
        "Nack" => &[Refuse],
        "COMMIT-LD" => &[Confirm, Alive],
        "Decided" => &[Confirm],
        // Zab's is sent once, VR's is a heartbeat.
        "COMMIT" => &[Confirm, Alive],
        "Heartbeat" | "HeartbeatResponse" | "Alive" | "PING" | "PONG" => &[Alive],
        "InstallSnapshot" | "InstallSnapshotResponse" | "Decision" => &[CatchUp],
        "RECOVERY" | "RECOVERYRESPONSE" | "GETSTATE" | "NEWSTATE" => &[CatchUp],
        _ => return None,
    };
    Some(purposes)
}

/// Returns the purposes allowed for a PBFT message. VR and Zab give other meanings to `PREPARE` and `COMMIT`.
fn purposes_in_pbft(kind: &str) -> &'static [Purpose] {
    match kind {
        "REQUEST" | "PRE-PREPARE" => &[Purpose::Store],
        "PREPARE" => &[Purpose::Stored],
        "COMMIT" => &[Purpose::Support],
        "VIEW-CHANGE" => &[Purpose::AskToLead],
        "NEW-VIEW" | "EXECUTED" => &[Purpose::CatchUp],
        "STATUS" => &[Purpose::Alive],
        _ => &[],
    }
}

/// Returns the names of the fields that hold the epoch, the stored index and the commit index.
fn numeric_fields(protocol: &str) -> [&'static [&'static str]; 3] {
    match protocol {
        "raft" => [&["term"], &["matchIndex", "lastIncludedIndex"], &["leaderCommit", "lastIncludedIndex"]],
        "multi-paxos" => [&["bal"], &["slot"], &["chosen"]],
        "zab" => [&["epoch", "zxid"], &[], &[]],
        "vr" => [&["v"], &["n"], &["k"]],
        "sequencer" => [&[], &[], &["seqnum"]],
        "floodset" => [&["round"], &[], &[]],
        "ben-or" => [&["k"], &[], &[]],
        "paxos" => [&["bal"], &[], &[]],
        _ => [&[], &[], &[]],
    }
}

/// Sets up a run that sends as many kinds of messages as possible.
fn session(protocol: &str, problem: Problem) -> Session {
    let script = match problem {
        Problem::Consensus => json!([
            { "at_ms": 10, "do": "propose", "node": 0, "value": "a" },
            { "at_ms": 12, "do": "propose", "node": 4, "value": "b" },
            { "at_ms": 14, "do": "propose", "node": 2, "value": "c" }
        ]),
        _ => json!([
            { "at_ms": 1000, "do": "crash", "node": 0 },
            { "at_ms": 2000, "do": "restart", "node": 0, "disk": "kept" },
            { "at_ms": 3000, "do": "partition", "groups": [[0, 1], [2, 3, 4]] },
            { "at_ms": 5000, "do": "heal" }
        ]),
    };
    let mut overrides = json!({ "nodes": 5, "seed": 3, "stop": { "at_ms": 7000 } });
    if problem != Problem::Consensus {
        overrides["clients"] = json!({ "count": 3, "operations": 1000, "think_ms": 30, "timeout_ms": 200 });
    }
    if protocol == "raft" {
        overrides["settings"] = json!({ "snapshot_every": 20, "lease_reads": true });
    }
    let model = if protocol.starts_with("floodset") { "synchronous" } else { "partially-synchronous" };
    let network = json!({ "model": model, "min_ms": 2, "delta_ms": 20 });
    Session::try_new(scenario(protocol, network, script, overrides)).expect(protocol)
}

/// Compares the contents of a newly sent message with its fields and its sender's log. `seen` counts the epochs, stored
/// indexes, commit indexes and log entries encountered.
fn check(world: &World, slot: u32, flight: &InFlight, seen: &mut [u32; 4]) {
    let protocol = world.scenario().protocol;
    let kind = protocol.message_kinds()[usize::from(flight.kind)].name;
    let contents = world.message_contents(slot);
    let values = RefCell::new(Vec::new());
    let show = |value: Value| {
        values.borrow_mut().push(value);
        String::new()
    };
    let fields = world.cluster().message_fields(slot, &show);
    let values = values.into_inner();
    let message = format!("{} {kind} {fields:?}: {contents:?}", protocol.id);
    let Contents { purpose, epoch, commands, stored, confirmed } = contents;

    let known = if protocol.id == "pbft" { Some(purposes_in_pbft(kind)) } else { purposes(kind) };
    assert!(known.map_or(!KNOWN.contains(&protocol.id), |purposes| purposes.contains(&purpose)), "{message}");
    assert_eq!(purpose == Purpose::Refuse && kind != "Proposal", !world.cluster().positive(slot), "{message}");
    assert!(purpose != Purpose::Store || !commands.is_empty(), "{message}");

    // The fields omit no-ops, and abbreviate a long list of commands.
    let carried: Vec<Value> = commands.iter().filter(|(_, c)| !c.is_noop()).map(|(_, c)| c.value).collect();
    let reports = ["VIEW-CHANGE", "NEW-VIEW"].contains(&kind);
    assert!(
        values.is_empty() || reports || carried.windows(values.len()).any(|part| part == values),
        "{message} {values:?}"
    );
    assert!(values.len() >= carried.len().min(7), "{message} {values:?}");

    for (i, (number, names)) in [epoch, stored, confirmed].into_iter().zip(numeric_fields(protocol.id)).enumerate() {
        let matches_number = |(name, text): &(&str, String)| {
            names.contains(name) && (*text == number.to_string() || text.starts_with(&format!("⟨{number},")))
        };
        assert!(number == 0 || names.is_empty() || fields.iter().any(matches_number), "{message}");
        seen[i] += u32::from(number > 0);
    }
    if protocol.problem == Problem::Replication
        && let Some(sender) = world.cluster().summary(flight.from)
    {
        assert!(stored <= sender.last && confirmed <= sender.committed, "{message} {sender:?}");
    }
    // Without a leader, a command has no log index until it is committed. A forwarded request has none either.
    let is_forwarded = world.leadership(flight.from).is_none() && commands.iter().all(|(position, _)| *position == 0);
    let has_position = protocol.leader_word.is_some() && kind != "REQUEST" && !is_forwarded;
    if protocol.problem == Problem::Replication && has_position && purpose == Purpose::Store {
        assert!(commands.iter().all(|(position, _)| *position > 0), "{message}");
        for (position, command) in commands.iter() {
            if let Some(entry) = world.cluster().log_entry(flight.from, *position) {
                assert_eq!(entry.command, *command, "{message}");
                seen[3] += 1;
            }
        }
    }
}

#[test]
fn contents_agree_with_fields() {
    for protocol in registry::ALL {
        let mut session = session(protocol.id, protocol.problem);
        let (mut kinds, mut seen, mut next) = (BTreeSet::new(), [0; 4], 0);
        while session.step() {
            let world = session.world();
            let new: Vec<_> = world.in_flight().filter(|(_, flight)| flight.id >= next).collect();
            for (slot, flight) in &new {
                check(world, *slot, flight, &mut seen);
                kinds.insert(flight.kind);
            }
            next = new.iter().map(|(_, flight)| flight.id + 1).max().unwrap_or(next);
        }
        let all = protocol.message_kinds();
        let unseen: Vec<&str> = (0..).zip(all).filter(|(i, _)| !kinds.contains(i)).map(|(_, kind)| kind.name).collect();
        assert!(unseen.is_empty(), "{}: extend `session` in {} so that its run sends {unseen:?}", protocol.id, file!());
        let compared = seen.iter().zip(numeric_fields(protocol.id)).all(|(seen, names)| names.is_empty() || *seen > 0);
        assert!(compared, "{}: {seen:?}", protocol.id);
        // A protocol without epochs has none in its messages.
        let mut needed = seen.iter().skip(usize::from(protocol.epoch_word.is_none()));
        assert!(
            protocol.problem != Problem::Replication || !KNOWN.contains(&protocol.id) || needed.all(|seen| *seen > 100),
            "{}: {seen:?}",
            protocol.id
        );
    }
}
