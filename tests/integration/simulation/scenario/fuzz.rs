//! Fuzzes the parsers of scenario files and share links. They must never panic, every error must be a single line, and
//! every accepted input must round-trip exactly.
//!
//! `FUZZ_SEED` sets the first seed.

use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use consensus_protocols::erased::AnyProtocol;
use consensus_simulation::scenario::{Recording, Scenario, bounds, link};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use std::panic::{AssertUnwindSafe, catch_unwind};
use test_support::random_scenarios::Random;

/// Runs `check` once per input; the seed of the one that fails is printed.
fn for_each_input(check: impl Fn(&mut Random, &'static AnyProtocol)) {
    let effort = TestEffort::new(1_000, 20_000).overridden_by("FUZZ_INPUTS");
    for Case { protocol, seed, .. } in cases(effort.seeds_from("FUZZ_SEED", 1)) {
        let run = || check(&mut Random(seed.wrapping_mul(0x2545_F491_4F6C_DD1D)), protocol);
        if let Err(panic) = catch_unwind(AssertUnwindSafe(run)) {
            eprintln!("input {seed} failed: FUZZ_SEED={seed} FUZZ_INPUTS=1 repeats it");
            std::panic::resume_unwind(panic);
        }
    }
}

/// Asserts that an error message is a single line of bounded length.
fn assert_one_line(message: &str) {
    assert!(!message.is_empty() && message.len() < 2_000, "{} bytes: {message:?}", message.len());
    assert!(!message.contains(char::is_control), "more than a line: {message:?}");
}

fn read_file(text: &[u8]) -> bool {
    match Scenario::try_from_json(text) {
        Ok(scenario) => {
            let written = scenario.to_json();
            // A file near the size limit can exceed the limit once it is formatted.
            if written.len() <= bounds::FILE_BYTES {
                assert_eq!(Scenario::try_from_json(&written).as_ref(), Ok(&scenario), "{written}");
            }
            true
        }
        Err(message) => {
            assert_one_line(&message.to_string());
            false
        }
    }
}

fn read_link(text: &str) -> bool {
    match link::decode(text) {
        Ok((recording, _)) => {
            match link::try_encode(&recording) {
                Ok(again) => assert_eq!(link::decode(&again).map(|(recording, _)| recording), Ok(recording)),
                Err(message) => assert!(message.to_string().starts_with("the link has "), "{message}"),
            }
            true
        }
        Err(message) => {
            assert_one_line(&message.to_string());
            false
        }
    }
}

/// Valid and nearly valid JSON tokens to insert into a file.
const TOKENS: &[&str] = &[
    "-1",
    "0",
    "1",
    "2",
    "25",
    "26",
    "1e300",
    "-0.0",
    "0.5",
    "1e-7",
    "18446744073709551615",
    "18446744073709551616",
    "9223372036854775808",
    "-9223372036854775809",
    "86400001",
    "null",
    "true",
    "false",
    "[]",
    "{}",
    "[[0],[1,2]]",
    "\"all\"",
    "\"lost\"",
    "\"\\ud800\"",
    "\"\\u0000\"",
    "\"manual\"",
    "\"random\"",
    "\"asynchronous\"",
    "\"synchronous\"",
    "\"raft\"",
    "\"fifo\"",
    "\"settle\"",
    "\"deliver\"",
    "\"fire\"",
    "\"skew\"",
    "\"kind\"",
    "\"at_ms\"",
    "\"do\"",
    "\"node\"",
    "\"match\"",
    "\"count\"",
    "\"by_ms\"",
    ",",
    ":",
    "{",
    "}",
    "[",
    "]",
    "\"",
    "\\",
    " ",
    "\u{feff}",
    "\n",
    "é",
];

/// Applies one random mutation to `bytes`. With `use_tokens`, the mutation may insert one of [`TOKENS`].
fn mutate(random: &mut Random, bytes: &mut Vec<u8>, use_tokens: bool) {
    let start = random.index(bytes.len() + 1);
    let end = (start + random.index(12)).min(bytes.len());
    match random.bits() % 6 {
        0 if start < bytes.len() => bytes[start] ^= 1 << random.index(8),
        1 => drop(bytes.drain(start..end)),
        2 => {
            let copy = bytes[start..end].to_vec();
            let to = random.index(bytes.len() + 1);
            bytes.splice(to..to, copy);
        }
        3 => bytes.truncate(start),
        4 if use_tokens => drop(bytes.splice(start..end, random.pick(TOKENS).bytes())),
        _ => drop(bytes.splice(start..start, [random.bits() as u8])),
    }
}

/// Mutates a random part of the JSON tree. The result is still valid JSON, so it exercises the validation of fields.
fn mutate_json(random: &mut Random, value: &mut serde_json::Value) {
    use serde_json::Value;
    let child_count = match value {
        Value::Array(items) => items.len(),
        Value::Object(fields) => fields.len(),
        _ => 0,
    };
    if child_count == 0 || random.once_in(8) {
        let tokens: Vec<Value> = TOKENS.iter().filter_map(|token| serde_json::from_str(token).ok()).collect();
        *value = tokens[random.index(tokens.len())].clone();
        return;
    }
    let index = random.index(child_count);
    match value {
        Value::Array(items) if random.once_in(10) => drop(items.remove(index)),
        Value::Array(items) if random.once_in(10) => items.push(items[index].clone()),
        Value::Array(items) => mutate_json(random, &mut items[index]),
        Value::Object(fields) => {
            let name = fields.keys().nth(index).unwrap().clone();
            match random.bits() % 10 {
                0 => drop(fields.shift_remove(&name)),
                1 => drop(fields.insert(random.pick(TOKENS).to_string(), Value::Null)),
                _ => mutate_json(random, fields.get_mut(&name).unwrap()),
            }
        }
        _ => unreachable!("a scalar holds nothing"),
    }
}

/// Generates a valid recording. If its random settings are incompatible, they are reset to the defaults.
fn valid_recording(random: &mut Random, protocol: &'static AnyProtocol) -> Recording {
    let mut recording = random.recording(protocol);
    if let Err(message) = Scenario::try_from_json(recording.scenario.to_json()) {
        assert!(message.to_string().starts_with("settings: "), "{message}\n{}", recording.scenario.to_json());
        recording.scenario.settings.clear();
    }
    recording
}

#[test]
fn files_and_links_read_back_equal() {
    for_each_input(|random, protocol| {
        let recording = valid_recording(random, protocol);
        let file = recording.scenario.to_json();
        assert_eq!(Scenario::try_from_json(&file).as_ref(), Ok(&recording.scenario), "{file}");
        let link = link::try_encode(&recording).unwrap();
        assert_eq!(link::decode(&link), Ok((recording, None)));
    });
}

#[test]
fn changed_files_are_read_or_rejected() {
    let (mut read, mut all) = (0_u64, 0_u64);
    let counts = std::cell::RefCell::new((&mut read, &mut all));
    for_each_input(|random, protocol| {
        let mut text = valid_recording(random, protocol).scenario.to_json().into_bytes();
        for _ in 0..random.within(1, 4) {
            mutate(random, &mut text, true);
        }
        let mut counts = counts.borrow_mut();
        *counts.0 += u64::from(read_file(&text));
        *counts.1 += 1;
    });
    assert!(all < 1000 || (read > 0 && read < all), "{read} of {all} were read");
}

#[test]
fn changed_values_are_read_or_rejected() {
    let (mut read, mut all) = (0_u64, 0_u64);
    let counts = std::cell::RefCell::new((&mut read, &mut all));
    for_each_input(|random, protocol| {
        let mut value = serde_json::from_str(&valid_recording(random, protocol).scenario.to_json()).unwrap();
        for _ in 0..random.within(1, 3) {
            mutate_json(random, &mut value);
        }
        let mut counts = counts.borrow_mut();
        *counts.0 += u64::from(read_file(value.to_string().as_bytes()));
        *counts.1 += 1;
    });
    assert!(all < 1000 || (read > 0 && read < all), "{read} of {all} were read");
}

#[test]
fn any_bytes_are_read_or_rejected() {
    for_each_input(|random, _| {
        let bytes: Vec<u8> = (0..random.within(0, 200)).map(|_| random.bits() as u8).collect();
        read_file(&bytes);
        read_link(&String::from_utf8_lossy(&bytes));
        read_link(&format!("{}{}", link::PREFIX, BASE64URL.encode(&bytes)));
        let tokens: String = (0..random.within(0, 60)).map(|_| random.pick(TOKENS)).collect();
        read_file(tokens.as_bytes());
    });
}

#[test]
fn changed_links_are_rejected_or_show_the_same_run() {
    for_each_input(|random, protocol| {
        let link = link::try_encode(&valid_recording(random, protocol)).unwrap();
        let mut changed = link.clone().into_bytes();
        for _ in 0..random.within(1, 4) {
            mutate(random, &mut changed, false);
        }
        let changed = String::from_utf8_lossy(&changed).into_owned();
        // The decoder ignores surrounding text and line breaks, but no mutation may decode to a different run.
        if read_link(&changed) {
            assert_eq!(link::decode(&changed), link::decode(&link), "{changed} was misread");
        }
    });
}

/// Recomputes the checksum after mutating the payload, so that the input reaches the parser.
#[test]
fn forged_links_are_read_or_rejected() {
    let (mut read, mut all) = (0_u64, 0_u64);
    let counts = std::cell::RefCell::new((&mut read, &mut all));
    for_each_input(|random, protocol| {
        let link = link::try_encode(&valid_recording(random, protocol)).unwrap();
        let bytes = BASE64URL.decode(&link[link::PREFIX.len()..]).unwrap();
        let mut text = decompress_to_vec(&bytes[..bytes.len() - 4]).unwrap();
        for _ in 0..random.within(1, 4) {
            mutate(random, &mut text, true);
        }
        let mut bytes = compress_to_vec(&text, 1);
        bytes.extend(crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&bytes).to_le_bytes());
        let mut counts = counts.borrow_mut();
        *counts.0 += u64::from(read_link(&format!("{}{}", link::PREFIX, BASE64URL.encode(&bytes))));
        *counts.1 += 1;
    });
    assert!(all < 1000 || (read > 0 && read < all), "{read} of {all} were read");
}
