//! Fuzzes the parsers of text, links and JSON. Valid data must round-trip, and any other input must be
//! accepted or rejected with a one-line error, without a panic.

use super::links;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use consensus_engine::learning::Document;
use consensus_simulation::input;
use consensus_simulation::scenario::{json, link};
use test_support::fuzz::{assert_single_line, choose, for_each_input, link_with_checksum, mutate, random_text};
use test_support::user_files::{RUN, case, utf_16};

#[test]
fn text_survives_each_encoding_and_mutated_bytes_give_plain_text_or_an_error() {
    for_each_input(|random| {
        let text = random_text(random, &["a", "Z", ",", " ", "\n", "é", "€", "名", "🙂"], 20);
        let saved = format!("\u{feff}{}", text.replace('\n', choose::<&str>(random, &["\n", "\r\n", "\r"])));
        let bytes = match random.index(3) {
            0 => saved.into_bytes(),
            1 => utf_16(&saved, u16::to_le_bytes),
            _ => utf_16(&saved, u16::to_be_bytes),
        };
        assert_eq!(input::text(&bytes).unwrap(), text);
        match input::text(&mutate(random, &bytes, &["", "\0", "\r", "\u{feff}", "\u{1a}", "PK\u{3}\u{4}"])) {
            Ok(text) => {
                assert!(!text.contains(['\r', '\0']) && !text.starts_with('\u{feff}'), "{text:?}");
                assert_eq!(input::text(text.as_bytes()), Ok(text.clone()));
            }
            Err(message) => assert_single_line(&message.to_string()),
        }
    });
}

#[test]
fn a_signature_is_found_after_several_byte_order_marks() {
    assert_eq!(input::text("\u{feff}\u{feff}PK\u{3}\u{4}".as_bytes()), Err(input::FileError::Zip));
}

#[test]
fn a_changed_wrapping_gives_the_same_run_or_none() {
    let wrappings = links::wrappings();
    let pieces = ["", " ", "\n", "%", "%2", "-2D", "#v2.", "%23v1.", "*v", "_", "&", "://", "é", "<wbr>", "=\n"];
    for_each_input(|random| {
        let wrapping = choose(random, &wrappings).as_bytes();
        let text = String::from_utf8_lossy(&mutate(random, wrapping, &pieces)).into_owned();
        let mut end = 0;
        for found in link::find(&text) {
            assert!(end <= found.span.start && text.get(found.span.clone()).is_some(), "{text}");
            let payload = |run: &str| run.split_once('.').unwrap().1.to_owned();
            assert!(!found.intact || payload(&found.run) == payload(&RUN), "{text}");
            assert!(found.parameters.is_ascii() && found.run.is_ascii(), "{text}");
            end = found.span.end;
        }
    });
}

#[test]
fn mutated_v1_links_are_decoded_or_rejected() {
    let table = String::from_utf8(case("first-links.tsv")).unwrap();
    let payload = |line: &str| BASE64URL.decode(line.split_once("#v1.")?.1).ok();
    let payloads: Vec<Vec<u8>> = table.lines().filter_map(payload).filter(|bytes| bytes.len() < 200).collect();
    assert!(payloads.len() > 5);
    for_each_input(|random| {
        let payload = choose(random, &payloads);
        let changed = mutate(random, &payload[..payload.len() - 4], &["", "\0", "\u{1}", "\u{2}", "\u{11}", "\u{7ff}"]);
        match link::decode(&link_with_checksum("#v1.", &changed)) {
            Ok((recording, _)) => {
                assert_eq!(link::decode(&link::try_encode(&recording).unwrap()).unwrap().0, recording)
            }
            Err(message) => assert_single_line(&message.to_string()),
        }
    });
}

const JSON_PIECES: &[&str] =
    &["", "//", "'", "“", "\u{a0}", ",", "\"", "\\", "\n", "\r", "{", "}", "[", "]", ":", "True", ".0", "e3", "-", "é"];

#[test]
fn the_json_parser_agrees_with_a_strict_parser_or_reports_an_error() {
    let text = "{\"protocol\": \"Raft\", \"nodes\": 5,\n \"é\": [true, null, -2, 0.5, {\"a\": \"b\"}]}";
    /// Makes all numbers doubles, so that 5 equals 5.0.
    fn doubles(json: serde_json::Value) -> serde_json::Value {
        match json {
            serde_json::Value::Number(number) => number.as_f64().into(),
            serde_json::Value::Array(items) => items.into_iter().map(doubles).collect(),
            serde_json::Value::Object(fields) => fields.into_iter().map(|(name, json)| (name, doubles(json))).collect(),
            other => other,
        }
    }
    for_each_input(|random| {
        let bytes = mutate(random, text.as_bytes(), JSON_PIECES);
        match (json::parse(&bytes), serde_json::from_slice(&bytes)) {
            (Ok(ours), Ok(strict)) => assert_eq!(doubles(ours), doubles(strict)),
            (Ok(_), Err(_)) => assert!(input::text(&bytes).unwrap().as_bytes() != bytes),
            (Err(message), strict) => {
                assert_single_line(&message.to_string());
                assert!(strict.is_err() || message.to_string().contains("given twice"), "{message}");
            }
        }
    });
}

#[test]
fn progress_is_read_back_and_nothing_else_is_taken_for_it() {
    for_each_input(|random| {
        let mut ids = || (0..random.index(3)).map(|_| format!("id-{}", random.index(99))).collect::<Vec<_>>();
        let (lessons, challenges) = (ids(), ids());
        let text = serde_json::json!({ "lessons": lessons, "challenges": challenges }).to_string();
        let Ok(Document::Progress(read)) = Document::from_json(&text) else { panic!("{text}") };
        assert_eq!((read.lessons, read.challenges), (lessons, challenges));
        let changed = String::from_utf8_lossy(&mutate(random, text.as_bytes(), JSON_PIECES)).into_owned();
        match Document::from_json(&changed) {
            Ok(Document::Progress(read)) => {
                assert!(changed.contains("\"lessons\"") || changed.contains("\"challenges\""), "{changed}");
                assert!(read.lessons.iter().chain(&read.challenges).all(|id| changed.contains(id)), "{changed}");
            }
            Ok(other) => panic!("{changed} is taken for {other:?}"),
            Err(message) => assert_single_line(&message.to_string()),
        }
    });
}
