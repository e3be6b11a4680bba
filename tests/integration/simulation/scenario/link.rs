//! Tests share links, which encode a recording (a scenario and the user's interventions) in a URL fragment: round
//! trips, errors, size limits and compatibility with older encodings.

use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::link::{self, Notice};
use consensus_simulation::scenario::{
    Action, Count, ENGINE, Intervention, Names, Pattern, Recording, Scenario, Scheduler, Step, Verb, bounds,
};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use test_support::random_scenarios::Random;

const FILE: &str = r#"{
  "version": 1, "title": "Old leader behind a partition", "protocol": "raft", "nodes": 5, "seed": 7,
  "settings": { "pre_vote": true, "election_timeout_ms": [150, 300] },
  "network": { "model": "partially-synchronous", "gst_ms": 2000, "drift_ppm": 200, "loss": 0.05 },
  "clients": { "count": 2, "operations": 20, "state_machine": "register" },
  "script": [
    { "at_ms": 500, "do": "propose", "node": 0, "value": "x" },
    { "at_ms": 3000, "do": "partition", "groups": [[0, 1], [2, 3, 4]] },
    { "at_ms": 3001, "do": "drop", "match": { "from": 1, "kind": "AppendEntries" }, "count": "all" },
    { "at_ms": 6000, "do": "heal" }
  ],
  "stop": { "at_ms": 10000, "events": 200000, "quiescent": true }
}"#;

fn recording() -> Recording {
    let kinds = Names::of(registry::find("raft").unwrap()).kinds;
    let kind = kinds.iter().position(|kind| *kind == "RequestVote").map(|index| index as u8);
    let pattern = Pattern { to: Some(NodeId(4)), kind, ..Pattern::default() };
    let verb = Verb::Delay { pattern, count: Count::Number(2), by_us: 30_000 };
    let interventions = vec![
        Intervention { event: 10, action: Action::HoldMessage { id: 3 } },
        Intervention { event: 10, action: Action::Step(verb) },
        Intervention { event: 300, action: Action::DelayMessage { id: 7, by_us: 9_000 } },
    ];
    Recording { interventions, cursor: Some(123), ..Recording::new(Scenario::try_from_json(FILE).unwrap()) }
}

/// The result of `recording()` in every released encoding. These links must always open: a change to the encoding needs
/// a new prefix.
const RECORDED: &[&str] = &[
    "#v1.AQAAAB1PbGQgbGVhZGVyIGJlaGluZCBhIHBhcnRpdGlvbgRyYWZ0B2NvcnJlY3QFBwITZWxlY3Rpb25fdGltZW91dF9tcwKW\
    AawCCHByZV92b3RlAAEVcGFydGlhbGx5LXN5bmNocm9ub3VzBTLQD8gB0IYDAAZyYW5kb21k9AMBAhQIcmVnaXN0ZXJk6AcEAfQD\
    AAABeAG4FwUCAxwBuRcJAQEAAQABAfAuBgGQTgHAmgwBAwoCAwoACwABBAEBAAIerAIEBwkBewINQXBwZW5kRW50cmllcwtSZXF1\
    ZXN0Vm90ZWXe8sk",
    "#v1.AR1PbGQgbGVhZGVyIGJlaGluZCBhIHBhcnRpdGlvbgRyYWZ0B2NvcnJlY3QFBwITZWxlY3Rpb25fdGltZW91dF9tcwK\
    WAawCCHByZV92b3RlAAEBiCfQhgOAiXrIAdCGAwAAZPQDAQIUAaCNBsCEPQQBoMIeAAABeAHAjbcBBQIDHAGolbcBCQEBAAEEAAEBgJvuAgYBg\
    K3iBAHAmgwBAwoCAwoACwABBAEAAAACsOoBrAIEB6hGAXs1golL",
    "#v2.XVJNb9swDP0rgc7qIMfNivm2w84DdtglMALVZhyhsqhSdLYgyH8faWdJ2pstvS8-6mwgDSGBaSprSgfJU0DTnM0RqARM8zkHjoIwP2O_iu\
     B7oNUrHELqV36VPcm1Iq3JhIwdRoGS37OcJOyhmGYj2gC9aV70gzmkoahJJtgdkUWbaQJrIEKnWjsOI-DEu1Fg22rjbO1cexE94D9Ib8odRVqd\
     5gA-xtNTOaXuQJhwKmI9lIW-ds5Z01PY8y7ncT6wJmKRO_fFbUS1iwESz4k6nBILxhrMQF7DzBqSmz3DbvTdYa7LEAyhMJC5aHEUstC2Z-MX18\
     1sipqPMGOBaxniac3Rx0kl_gr3xqjdnfLQ6UA4ZW1h62zV2u3a1va5bT8SqyuxFy_hjJ67g06zJxznDb7JsuT-e86Q-h-JKchadPJlXCP9PWb5\
     es9yAC9Xrc4v2s0NUrkZA8elOW1Z_98nUZZnxMtKL-IRkrSksKVL6WgmqcR_D4z90wil-EF7ChK11jSfcbJwf3qcj-X0-TbdL3ifoPBvfVD32W\
     SVr6drUQ-itfug-sn-5Ub6prN3ExUkSbKuL_8ATAN3sQ",
];

#[test]
fn links_of_earlier_releases_still_open() {
    for link in RECORDED {
        assert_eq!(link::decode(link), Ok((recording(), None)), "{link}");
    }
}

/// A link made from `testdata/every-verb.json`, in the second of the two `#v1.` encodings.
const EVERY_VERB: &str = "#v1.AQpFdmVyeSB2ZXJiBHJhZnQRY29tbWl0LW9sZGVyLXRlcm0FCQITZWxlY3Rpb25fdGltZW91dF9tcwKWAawCCHByZV92b3RlAAEB0A_AuALg\
    3CqsAsjQB5BOAQdaAQIUAogn8KIEEgGIJwAAB3B1dCBrIHgAAQEAAgEBAAMCAAQCAAUCEQIABgAHAwQACAMEAahGCQEBAQIBCQMBAAoAAAAAAAQA\
    CwABAAAAAAHwLgAMAsA-AA0CAahGAA4Dn5wBFQAPAAABAAAAAQAQBAEAEQGA6jABhAcBAADzGZod";

/// The same file with the first encoding.
const EVERY_VERB_FIRST: &str = "#v1.AQAAAApFdmVyeSB2ZXJiBHJhZnQRY29tbWl0LW9sZGVyLXRlcm0FCQITZWxlY3Rpb25fdGltZW91dF9tcwKWAawCCHByZV92b3RlAAEVcG\
    FydGlhbGx5LXN5bmNocm9ub3VzAii8BawCyNAHkE4GbWFudWFsB1oBAhQCa3YFRhIBBQAAB3B1dCBrIHgAAQEAAgEBAAMCAAQCAAUCEQIABgAH\
    AwQACAMEAQkJAQEBAgEAAgMAAAoAAAAABAALAAEAAAABBgAMAggAEQIBCQANAxMVAA4AAAEBAAEADwQCABABoAYBhAcBAAADEUhlYXJ0YmVhdF\
    Jlc3BvbnNlC1JlcXVlc3RWb3RlCUhlYXJ0YmVhdHv-67I";

#[test]
fn every_verb_of_both_v1_encodings_is_read() {
    let file = include_str!("../testdata/every-verb.json");
    let recording = Recording::new(Scenario::try_from_json(file).unwrap());
    assert_eq!(link::decode(EVERY_VERB_FIRST), Ok((recording.clone(), None)));
    assert_eq!(link::decode(EVERY_VERB), Ok((recording, None)));
}

#[test]
fn a_link_is_short() {
    let link = link::try_encode(&recording()).unwrap();
    assert!(link.starts_with("#v2.") && link.len() < 640, "{} characters: {link}", link.len());
    let safe = |c: char| c.is_ascii_alphanumeric() || "-_.#".contains(c);
    assert!(link.chars().all(safe), "{link}");
}

#[test]
fn a_whole_address_and_white_space_around_a_link_are_fine() {
    let link = link::try_encode(&recording()).unwrap();
    for text in [format!("https://example.org/play/?x=1{link}"), format!("  {link}\n"), link] {
        assert_eq!(link::decode(&text), Ok((recording(), None)));
    }
}

#[test]
fn another_engine_is_noticed_and_the_recording_opened() {
    let other = Recording { engine: ENGINE + 1, ..recording() };
    let link = link::try_encode(&other).unwrap();
    let (opened, notice) = link::decode(&link).unwrap();
    assert_eq!((&opened, notice), (&other, Some(Notice::OtherEngine { made_by: ENGINE + 1 })));
    assert_eq!(notice.unwrap().to_string(), "this link was made by engine 2; this is engine 1, and the run may differ");
}

#[track_caller]
fn assert_rejected(text: &str, message: &str) {
    assert_eq!(
        link::decode(text).map(|_| "the link is accepted").map_err(|error| error.to_string()),
        Err(message.to_string())
    );
}

#[test]
fn text_that_is_not_a_link_is_rejected() {
    let message = "this is not a link to a run, which begins with #v2.";
    for text in ["", "#", "#about", "https://example.org/", "v2.AAAA", "#V2.AAAA", "#v.", "#very", "#v1damaged", "#v2"]
    {
        assert_rejected(text, message);
    }
}

#[test]
fn a_later_layout_is_rejected_as_such() {
    let message = "the link is of a later version; this playground reads those that begin with #v2.";
    assert_rejected("#v3.AAAA", message);
    assert_rejected("#v10.AAAA", message);
}

#[test]
fn every_single_change_of_a_character_is_found() {
    let link = link::try_encode(&recording()).unwrap();
    for index in link::PREFIX.len()..link.len() {
        for other in ["A", "b", "-", "9", "%", "é"] {
            let mut changed = link.clone();
            changed.replace_range(index..=index, other);
            if changed != link {
                let message = link::decode(&changed).map(|_| changed).unwrap_err().to_string();
                assert!(message.starts_with("the link is damaged: "), "{message}");
            }
        }
    }
}

#[test]
fn a_link_that_was_cut_short_is_found() {
    let link = link::try_encode(&recording()).unwrap();
    for len in link::PREFIX.len()..link.len() {
        let message = link::decode(&link[..len]).map(|_| len).unwrap_err().to_string();
        assert!(message.starts_with("the link is damaged: "), "{message}");
    }
}

/// Builds a link with `text` as its payload and a valid checksum.
fn forge_link(text: &str) -> String {
    let mut bytes = compress_to_vec(text.as_bytes(), 1);
    bytes.extend(crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&bytes).to_le_bytes());
    format!("{}{}", link::PREFIX, BASE64URL.encode(&bytes))
}

/// Returns the JSON payload of the link to `recording`.
fn text(recording: &Recording) -> String {
    let link = link::try_encode(recording).unwrap();
    let bytes = BASE64URL.decode(&link[link::PREFIX.len()..]).unwrap();
    String::from_utf8(decompress_to_vec(&bytes[..bytes.len() - 4]).unwrap()).unwrap()
}

#[test]
fn a_link_keeps_the_time_between_two_events() {
    let between = Recording { left_at_us: Some(1_234_567), ..recording() };
    assert_eq!(link::decode(&link::try_encode(&between).unwrap()), Ok((between, None)));
}

#[test]
fn a_forged_link_is_rejected_by_the_rules_of_a_file() {
    let text = text(&recording());
    assert_eq!(link::decode(&forge_link(&text)), Ok((recording(), None)));
    let replaced = |from: &str, to: &str| {
        assert!(text.contains(from), "{from} is not in {text}");
        forge_link(&text.replace(from, to))
    };
    assert_rejected(&replaced("\"nodes\":5", "\"nodes\":26"), "nodes: expected a number from 1 to 25, found 26");
    let protocol = link::decode(&replaced("\"raft\"", "\"roft\"")).unwrap_err().to_string();
    assert!(protocol.starts_with("protocol: expected one of "), "{protocol}");
    let kind = link::decode(&replaced("AppendEntries", "Appendix")).unwrap_err().to_string();
    assert!(kind.starts_with("script[2].match.kind: expected one of "), "{kind}");
    assert_rejected(
        &replaced("\"cursor\":", "\"curser\":"),
        "curser: unknown field; a recording has engine, scenario, interventions, cursor, left_at_us, side_by_side, unrepeated, story",
    );
    assert_rejected(&replaced("\"engine\":1,", ""), "engine: missing; expected the version of the engine");
    assert_rejected(
        &forge_link(&text.replace("\"engine\":1", "\"engine\":9").replace("\"nodes\":5", "\"nodes\":0")),
        "nodes: expected a number from 1 to 25, found 0 (the link was made by engine 9, this is engine 1)",
    );
    assert_rejected(&forge_link(""), "not JSON: the text is empty");
    assert_rejected(&forge_link("[]"), "the recording: expected an object, found an array of 0");
}

#[test]
fn interventions_are_held_to_the_rules_of_the_script() {
    let assert_rejected = |interventions: Vec<Intervention>, message: &str| {
        let recording = Recording { interventions, ..recording() };
        assert_eq!(link::try_encode(&recording).map_err(|error| error.to_string()), Err(message.to_string()));
    };
    let at = |event, action| Intervention { event, action };
    assert_rejected(
        vec![at(0, Action::Step(Verb::Crash { node: NodeId(5) }))],
        "interventions[0].node: expected a node from 0 to 4, found 5",
    );
    assert_rejected(
        vec![at(2_000_001, Action::DropMessage { id: 0 })],
        "interventions[0].event: expected an event from 0 to 2000000 (they do not decrease), found 2000001",
    );
    assert_rejected(
        vec![at(8, Action::DropMessage { id: 0 }), at(7, Action::DropMessage { id: 0 })],
        "interventions[1].event: expected an event from 8 to 2000000 (they do not decrease), found 7",
    );
    assert_rejected(
        vec![at(0, Action::DelayMessage { id: 0, by_us: 0 })],
        "interventions[0].by_ms: expected a number of milliseconds from 1 to 600000, found 0",
    );
    assert_rejected(
        vec![at(0, Action::Step(Verb::Settle))],
        "interventions[0].do: settle needs the scheduler \"manual\" or \"adversary\"",
    );
    let cursor = Recording { cursor: Some(2_000_001), ..recording() };
    assert_eq!(
        link::try_encode(&cursor).map_err(|error| error.to_string()),
        Err("cursor: expected an event from 0 to 2000000, found 2000001".to_string())
    );
}

#[test]
fn an_invalid_recording_gets_no_link() {
    let mut fractional = recording();
    fractional.scenario.network.min_us = 5_500;
    assert_eq!(
        link::try_encode(&fractional).map_err(|error| error.to_string()),
        Err("the recording holds a time that is not a whole number of milliseconds".to_string())
    );
    let mut adversary = recording();
    adversary.scenario.network.scheduler = Scheduler::Adversary;
    assert_ne!(adversary.scenario.network.model, consensus_simulation::scenario::Model::Asynchronous);
    let message = link::try_encode(&adversary).unwrap_err().to_string();
    assert!(message.starts_with("network.scheduler: "), "{message}");
}

/// Returns proposals with random values, which compress poorly.
fn random_proposals(count: usize) -> Vec<Step> {
    let mut random = Random(1);
    let mut character = || char::from(b' ' + (random.bits() % 95) as u8);
    let mut step = || {
        let value = (0..bounds::VALUE_BYTES).map(|_| character()).collect();
        Step { at_us: None, verb: Verb::Propose { node: NodeId(0), value }, optional: false }
    };
    (0..count).map(|_| step()).collect()
}

#[test]
fn a_link_past_64_kib_is_not_made_for_sharing() {
    let mut long = recording();
    long.scenario.script = random_proposals(210);
    let link = link::try_encode(&long).unwrap();
    assert_eq!(link::decode(&link), Ok((long.clone(), None)));
    assert!(link.len() > 60_000, "{}", link.len());
    long.scenario.script = random_proposals(250);
    let message = link::try_encode(&long).unwrap_err().to_string();
    assert!(message.starts_with("the link has ") && message.ends_with("; at most 65536 are allowed"), "{message}");
}

#[test]
fn a_link_that_is_too_long_to_share_still_opens() {
    let mut long = recording();
    long.scenario.script = random_proposals(250);
    let link = link::encode_long(&long).unwrap();
    assert!(link.len() > bounds::LINK_BYTES);
    assert_eq!(Recording::from_file(link.as_bytes()), Ok((long, None)));
    let endless = format!("#v2.{}", "A".repeat(bounds::LONG_LINK_BYTES));
    assert_rejected(&endless, "the link has 4194308 characters; at most 4194304 are allowed");
}

/// DEFLATE can expand its input a thousandfold, so the decompressed size needs its own limit.
#[test]
fn a_short_link_cannot_fill_the_memory() {
    let bomb = forge_link(&" ".repeat(bounds::RECORDING_BYTES + 1));
    assert!(bomb.len() < bounds::LINK_BYTES, "{}", bomb.len());
    assert_rejected(&bomb, "the link holds more than 8388608 bytes, which is the limit");
}

/// Builds a `#v1.` link with `bytes` as its payload and a valid checksum.
fn v1_link(bytes: &[u8]) -> String {
    let checksum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(bytes).to_le_bytes();
    format!("#v1.{}", BASE64URL.encode([bytes, &checksum].concat()))
}

#[test]
fn forged_v1_links_are_rejected() {
    // A length prefix of 2^60, for the title or for the settings, must not cause an allocation of that size.
    let huge_length = [0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x10];
    let settings = [b"\x01\x00\x04raft\x07correct\x05\x07".as_slice(), &huge_length].concat();
    let recorded = BASE64URL.decode(&RECORDED[1]["#v1.".len()..]).unwrap();
    let recorded = &recorded[..recorded.len() - 4];
    assert_eq!(link::decode(&v1_link(recorded)), Ok((recording(), None)));
    let longer = [recorded, &[0]].concat();
    for bytes in [[&[1], huge_length.as_slice()].concat(), settings, longer, recorded[..90].to_vec()] {
        assert_rejected(&v1_link(&bytes), "the link does not hold a recording");
    }
}

#[test]
fn any_recording_reads_back_equal() {
    for Case { protocol, seed, .. } in cases(TestEffort::new(160, 500).seeds()) {
        let recording = Random(seed).recording(protocol);
        match link::try_encode(&recording) {
            Ok(link) => assert_eq!(link::decode(&link), Ok((recording, None))),
            Err(message) => assert!(message.to_string().starts_with("settings: "), "{message}"),
        }
    }
}
