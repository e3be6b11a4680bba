//! Fuzzes the parsers of text, links, class tables and JSON. Valid data must round-trip, and any other input must be
//! accepted or rejected with a one-line error, without a panic.
//!
//! `FUZZ_SEED` sets the first seed.

use super::{RUN, case, challenge, links, utf_16};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use consensus_engine::learning::Document;
use consensus_engine::learning::class::{self, Table};
use consensus_simulation::input;
use consensus_simulation::scenario::{json, link};
use std::panic::{AssertUnwindSafe, catch_unwind};
use test_support::effort::TestEffort;
use test_support::random_scenarios::Random;

fn for_each_input(check: impl Fn(&mut Random)) {
    for seed in TestEffort::new(500, 3_000).overridden_by("FUZZ_INPUTS").seeds_from("FUZZ_SEED", 1) {
        let checked = catch_unwind(AssertUnwindSafe(|| check(&mut Random(seed.wrapping_mul(0x2545_F491_4F6C_DD1D)))));
        assert!(checked.is_ok(), "FUZZ_SEED={seed} FUZZ_INPUTS=1 repeats this failure");
    }
}

fn choose<'a, T>(random: &mut Random, items: &'a [T]) -> &'a T {
    &items[random.index(items.len())]
}

/// Concatenates up to `max_pieces` randomly chosen pieces.
fn random_text(random: &mut Random, pieces: &[&str], max_pieces: usize) -> String {
    (0..random.index(max_pieces + 1)).map(|_| *choose(random, pieces)).collect()
}

/// Replaces up to three short ranges, each with one of `pieces` or with a random byte.
fn mutate(random: &mut Random, bytes: &[u8], pieces: &[&str]) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    for _ in 0..=random.index(3) {
        let start = random.index(bytes.len() + 1);
        let end = bytes.len().min(start + random.index(4));
        let new =
            if random.index(4) == 0 { vec![random.bits() as u8] } else { choose(random, pieces).as_bytes().to_vec() };
        bytes.splice(start..end, new);
    }
    bytes
}

fn assert_single_line(message: &str) {
    assert!((1..2000).contains(&message.len()) && !message.contains(char::is_control), "{message:?}");
}

/// Returns a link with `bytes` as its payload and a valid checksum.
fn link_with_checksum(prefix: &str, bytes: &[u8]) -> String {
    let checksum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(bytes).to_le_bytes();
    format!("{prefix}{}", BASE64URL.encode([bytes, &checksum].concat()))
}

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

#[test]
fn a_written_table_is_read_back() {
    let characters = ["a", "é", "名", ",", ";", "|", "\"", "'", "-", "=", "#"];
    let prose = ["Hi", ",", ";", " ", "\t", "\n", "\"", "|", "<p>", "&amp;", "impossible"];
    for_each_input(|random| {
        let mut writer = csv::WriterBuilder::new();
        let style = *choose(random, &[csv::QuoteStyle::Always, csv::QuoteStyle::Necessary]);
        let end = *choose(random, &[csv::Terminator::CRLF, csv::Terminator::Any(b'\n')]);
        writer.delimiter(*choose(random, b",;\t")).quote_style(style).terminator(end);
        let mut writer = writer.from_writer(Vec::new());
        writer.write_record(["Name", "Answer"]).unwrap();
        let mut written = Vec::new();
        for _ in 0..=random.index(3) {
            let (name, link) = (
                format!("A{}z", random_text(random, &characters, 3)),
                link_with_checksum("#v2.", &random.bits().to_le_bytes()),
            );
            let answer = format!("{} {link} {}", random_text(random, &prose, 3), random_text(random, &prose, 3));
            writer.write_record([&name, &answer]).unwrap();
            written.push((name, link));
        }
        let text = String::from_utf8(writer.into_inner().unwrap()).unwrap();
        let table = Table::read(text.as_bytes()).unwrap();
        let found = Vec::from_iter(table.rows.iter().map(|row| (row.name.clone(), row.first_answer())));
        assert_eq!((found, table.has_heading_row()), (written, true), "{text}");
    });
}

#[test]
fn any_table_is_marked_and_exported_or_rejected() {
    let link = link_with_checksum("#v2.", b"not a run");
    let pieces = [
        &link,
        &link[..9],
        &link[9..],
        "https://a.org/?x",
        "impossible",
        "&",
        "Name",
        "Link",
        "Ada",
        "é",
        "a@b.c",
        "9:15",
        "=",
        "sep=;",
        "# ",
        ",",
        ",",
        ";",
        "\t",
        "|",
        " ",
        "\"",
        "\"",
        "\n",
        "\n",
        "\r",
        "<p>",
        "<a ",
        ">",
        "&#10;",
        "\u{feff}",
    ];
    let challenge = challenge("unseat-a-leader");
    for_each_input(|random| {
        let text = random_text(random, &pieces, 16);
        let table = match Table::read(text.as_bytes()) {
            Ok(table) => table,
            Err(message) => return assert_single_line(&message.to_string()),
        };
        table.notices.iter().chain(table.rows.iter().map(|row| &row.name)).for_each(|text| assert_single_line(text));
        assert!(table.rows.is_sorted_by(|previous, next| previous.line < next.line), "{text:?}");
        assert!(table.rows.iter().all(|row| row.cells.len() <= table.columns.len()), "{text:?}");
        let marks: Vec<_> = class::mark_all(&challenge, &table.rows, 1).collect();
        let exported = class::to_csv(&table, &marks);
        assert_eq!(exported.lines().count(), table.rows.len() + 1, "{text:?}");
        assert!(!exported.contains("\n\"="), "{text:?}");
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
