//! Tests the offline linearizability checker on linearizable, non-linearizable and malformed histories.

mod arbitrary;
mod doubts;
mod files;
mod forms;
mod fuzz;
mod reference;

use consensus_simulation::properties::linearizable::{
    Conflict, Judge, Verdict, Witness, check, check_within, notes, parse,
};
use proptest::prelude::*;
use test_support::effort::TestEffort;
use test_support::random_histories;

/// Converts lines of the shorthand `process type f[@key] [value] [result]` to JSON lines. A value of `-` is omitted.
fn history(text: &str) -> String {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let lines = lines.map(|line| {
        let mut words = line.split_whitespace();
        let mut word = || words.next();
        let (process, kind, f) = (word().unwrap(), word().unwrap(), word().unwrap());
        let (f, key) = f.split_once('@').map_or((f, String::new()), |(f, key)| (f, format!(",\"key\":\"{key}\"")));
        let value = word().filter(|value| *value != "-").map_or(String::new(), |value| format!(",\"value\":{value}"));
        let result = word().map_or(String::new(), |result| format!(",\"result\":{result}"));
        format!("{{\"process\":{process},\"type\":\"{kind}\",\"f\":\"{f}\"{key}{value}{result}}}\n")
    });
    lines.collect()
}

fn judge(text: &str) -> Verdict {
    let jsonl = history(text);
    let parsed = parse(&jsonl).unwrap();
    let verdict = check(&parsed);
    reference::audit(&jsonl, &verdict);
    verdict
}

#[track_caller]
fn linearizes(text: &str, order: &[u32]) {
    let verdict = judge(text);
    assert_eq!(verdict.linearizable, Some(true));
    assert_eq!(verdict.witness, Witness::Linearization(order.to_vec()));
}

#[track_caller]
fn conflicts(text: &str, prefix: u32, operations: &[u32]) -> Conflict {
    let verdict = judge(text);
    assert_eq!(verdict.linearizable, Some(false), "{verdict:?}");
    let Witness::Conflict(conflict) = verdict.witness else { panic!("{:?}", verdict.witness) };
    assert_eq!((conflict.prefix, &conflict.operations[..]), (prefix, operations), "{}", conflict.why);
    conflict
}

#[test]
fn a_register_is_null_until_it_is_written() {
    linearizes("0 invoke read\n 0 ok read null", &[0]);
    conflicts("0 invoke read\n 0 ok read 1", 2, &[0]);
}

#[test]
fn a_read_that_overlaps_a_write_may_come_before_or_after_it() {
    for (value, order) in [("null", [1, 0]), ("1", [0, 1])] {
        let text = format!("0 invoke write 1\n 1 invoke read\n 1 ok read {value}\n 0 ok write");
        linearizes(&text, &order);
    }
}

#[test]
fn a_read_that_follows_two_writes_does_not_return_the_first() {
    let conflict = conflicts(
        "0 invoke write 1
         0 ok write 1
         1 invoke write 2
         1 ok write 2
         2 invoke read
         2 ok read 1
         2 invoke read
         2 ok read 2",
        6,
        &[0, 1, 2],
    );
    let why = "line 6: process 2 read 1, but process 1 wrote 2 (line 4) before this operation began, and no write of 1 can \
               have taken effect in between";
    assert_eq!(conflict.why, why);
}

#[test]
fn a_conflict_has_the_pending_write_that_a_read_has_seen() {
    for end in ["0 ok write", "0 fail write", "0 info write", ""] {
        let text = format!(
            "0 invoke write 1\n 1 invoke read\n 0 ok write\n 0 invoke write 2\n 1 ok read 2\n 2 invoke read\n 2 ok read 1\n {end}"
        );
        let conflict = conflicts(&text, 7, &[0, 1, 2, 3]);
        let why = "line 7: process 2 read 1, but process 1 read 2 (line 5) before this operation began, and that value is \
                   newer: process 0 began to write 2 (line 4) after process 0 wrote 1 (line 3)";
        assert_eq!(conflict.why, why);
        // A later completion of the pending write is not part of the conflict, even if it is on the same line.
        let array = format!("[{}]", history(&text).trim().replace('\n', ","));
        for file in [history(&text), array] {
            let mut judge = Judge::new(parse(&file).unwrap(), 10_000);
            judge.run(10_000);
            let Witness::Conflict(conflict) = judge.explain().witness else { panic!("{file}") };
            assert_eq!((judge.best_order(&conflict), judge.completed(&conflict)), (vec![0, 2, 1, 3], vec![0, 1, 3]));
        }
        assert!(notes(&parse(&history(&text)).unwrap(), &Witness::Conflict(conflict)).is_empty());
    }
    for (write, value) in [("append \"a\"", "\"a\""), ("cas [null,1]", "1")] {
        let text = format!("0 invoke {write}\n 1 invoke read\n 1 ok read {value}\n 1 invoke read\n 1 ok read null");
        let why = conflicts(&text, 5, &[0, 1, 2]).why;
        assert!(why.contains("; process 0 began to ") && why.ends_with("(line 1)"), "{why}");
    }
}

#[test]
fn two_reads_in_a_row_do_not_go_back_in_time() {
    // A regular register allows this, but a linearizable one does not (Herlihy and Wing): both reads overlap the write,
    // and the second returns the older value.
    conflicts(
        "0 invoke write 1
         1 invoke read
         1 ok read 1
         1 invoke read
         1 ok read null
         0 ok write 1",
        5,
        &[0, 1, 2],
    );
}

#[test]
fn an_operation_that_failed_never_took_effect() {
    linearizes("0 invoke write 1\n 0 fail write 1\n 1 invoke read\n 1 ok read null", &[1]);
    conflicts("0 invoke write 1\n 0 fail write 1\n 1 invoke read\n 1 ok read 1", 4, &[0, 1]);
}

#[test]
fn a_failure_that_comes_after_its_effect_was_seen_is_the_conflict() {
    let conflict = conflicts("0 invoke write 1\n 1 invoke read\n 1 ok read 1\n 0 fail write 1", 4, &[0, 1]);
    assert!(
        conflict.why.starts_with(
            "line 4: process 0 failed to write 1, but only its effect explains that process 1 read 1 (line 3);"
        ),
        "{}",
        conflict.why
    );
}

#[test]
fn an_unknown_outcome_takes_effect_at_any_later_time_or_never() {
    let late = "0 invoke write 1
                0 info write 1
                1 invoke read
                1 ok read null
                1 invoke write 2
                1 ok write 2
                1 invoke read
                1 ok read 1";
    linearizes(late, &[1, 2, 0, 3]);
    linearizes("0 invoke write 1\n 0 info write\n 1 invoke read\n 1 ok read null", &[1]);
    linearizes("0 invoke write 1\n 1 invoke read\n 1 ok read 1", &[0, 1]);
}

#[test]
fn an_unknown_outcome_takes_effect_once_and_not_before_it_was_asked_for() {
    let twice = "0 invoke write 1
                 0 info write 1
                 1 invoke read
                 1 ok read 1
                 1 invoke write 2
                 1 ok write 2
                 1 invoke read
                 1 ok read 1";
    conflicts(twice, 8, &[0, 1, 2, 3]);
    conflicts("1 invoke read\n 1 ok read 1\n 0 invoke write 1\n 0 info write 1", 2, &[0]);
}

#[test]
fn a_process_goes_on_after_an_unknown_outcome() {
    linearizes(
        "0 invoke write 1\n 0 info write\n 0 invoke write 2\n 0 ok write\n 0 invoke read\n 0 ok read 1",
        &[1, 0, 2],
    );
}

#[test]
fn a_cas_replaces_the_old_value_and_tells_whether_it_did() {
    linearizes("0 invoke cas [null,1]\n 0 ok cas - true\n 0 invoke read\n 0 ok read 1", &[0, 1]);
    linearizes("0 invoke cas [5,1]\n 0 ok cas [5,1] false\n 0 invoke read\n 0 ok read null", &[0, 1]);
    conflicts("0 invoke cas [5,1]\n 0 ok cas [5,1] true", 2, &[0]);
    conflicts("0 invoke cas [null,1]\n 0 ok cas - false", 2, &[0]);
    // Only one of two competing cas operations can succeed.
    let both =
        |second: &str| format!("0 invoke cas [null,1]\n 1 invoke cas [null,2]\n 0 ok cas - true\n 1 ok cas - {second}");
    linearizes(&both("false"), &[0, 1]);
    conflicts(&both("true"), 4, &[0, 1]);
}

#[test]
fn unknown_outcomes_of_cas_form_a_chain() {
    let chain = "0 invoke cas [null,1]
                 0 info cas
                 1 invoke cas [1,2]
                 1 info cas
                 2 invoke read
                 2 ok read 2";
    linearizes(chain, &[0, 1, 2]);
}

#[test]
fn an_open_write_that_nobody_reads_may_still_be_why_a_cas_was_rejected() {
    linearizes("0 invoke write 7\n 1 invoke cas [null,1]\n 1 ok cas - false", &[0, 1]);
}

#[test]
fn appends_concatenate_in_one_order() {
    let appends = |read: &str| {
        format!(
            "0 invoke append@k \"a\"
             1 invoke append@k \"b\"
             2 invoke append@k \"c\"
             0 ok append@k
             1 ok append@k
             2 ok append@k
             3 invoke get@k
             3 ok get@k {read}"
        )
    };
    linearizes(&appends("\"cab\""), &[2, 0, 1, 3]);
    conflicts(&appends("\"ca\""), 8, &[1, 3]);
    conflicts(&appends("\"abca\""), 8, &[3]);
    conflicts(&appends("null"), 8, &[2, 3]);
}

#[test]
fn strings_are_compared_by_content_however_they_were_made() {
    linearizes(
        "0 invoke put@k \"ab\"
         0 ok put@k
         0 invoke append@k \"cd\"
         0 ok append@k
         1 invoke cas@k [\"abcd\",\"a\"]
         1 ok cas@k - true
         1 invoke append@k \"bcd\"
         1 ok append@k
         0 invoke cas@k [\"abcd\",1]
         0 ok cas@k - true
         0 invoke get@k
         0 ok get@k 1",
        &[0, 1, 2, 3, 4, 5],
    );
    linearizes("0 invoke append \"\"\n 0 ok append\n 0 invoke read\n 0 ok read \"\"", &[0, 1]);
}

#[test]
fn nothing_is_appended_to_a_number() {
    conflicts("0 invoke put 1\n 0 ok put\n 0 invoke append \"a\"\n 0 ok append", 4, &[0, 1]);
    linearizes(
        "0 invoke put 1\n 0 ok put\n 0 invoke append \"a\"\n 0 info append\n 0 invoke get\n 0 ok get 1",
        &[0, 2],
    );
}

#[test]
fn values_of_different_types_differ() {
    for (written, read) in [("1", "\"1\""), ("0", "false"), ("\"\"", "null"), ("null", "\"null\"")] {
        let verdict = judge(&format!("0 invoke write {written}\n 0 ok write\n 0 invoke read\n 0 ok read {read}"));
        assert_eq!(verdict.linearizable, Some(false), "{written} {read}");
    }
}

#[test]
fn registers_are_judged_one_by_one_and_merged_in_real_time() {
    linearizes(
        "0 invoke put@x 1
         1 invoke put@y 1
         1 ok put@y
         2 invoke get@x
         2 ok get@x null
         0 ok put@x
         1 invoke get@y
         1 ok get@y 1
         0 invoke get@x
         0 ok get@x 1",
        &[1, 2, 0, 3, 4],
    );
    // The register that conflicts first is reported.
    let conflict = conflicts(
        "0 invoke put@x 1
         0 ok put@x
         1 invoke get@y
         1 ok get@y 5
         0 invoke get@x
         0 ok get@x null",
        4,
        &[1],
    );
    assert_eq!(conflict.key.as_deref(), Some("y"));
}

#[test]
fn the_conflict_leaves_out_what_has_no_part_in_it() {
    let mut text = String::new();
    for value in 0..200 {
        text += &format!("0 invoke write {value}\n 0 ok write\n 1 invoke read\n 1 ok read {value}\n");
    }
    text += "2 invoke read\n 2 ok read 150\n 0 invoke write 9999\n 0 ok write\n";
    // The conflict needs only the stale read (operation 400) and the few operations that show it to be stale.
    let verdict = judge(&text);
    let Witness::Conflict(conflict) = verdict.witness else { panic!("{:?}", verdict.witness) };
    assert_eq!(conflict.prefix, 802);
    assert!(conflict.operations.len() <= 4 && conflict.operations.contains(&400), "{:?}", conflict.operations);
}

#[test]
fn a_verdict_serializes_to_json() {
    let json = |text: &str| serde_json::to_string(&judge(text)).unwrap();
    assert_eq!(json("0 invoke write 1\n 0 ok write"), r#"{"linearizable":true,"operations":1,"witness":[0]}"#);
    assert_eq!(
        json("0 invoke read@k\n 0 ok read@k 1"),
        concat!(
            r#"{"linearizable":false,"operations":1,"witness":{"prefix":2,"key":"k","operations":[0],"#,
            r#""why":"line 2: process 0 read 1 on register \"k\", which nobody had written; "#,
            r#"registers are assumed to start empty, and a first value of 1 would explain the history up to there"}}"#
        )
    );
}

#[test]
fn a_search_that_runs_out_of_steps_says_so() {
    let jsonl = random_histories::register(&random_histories::Problem {
        operations: 300,
        processes: 10,
        ..random_histories::Problem::plain(1)
    });
    let verdict = check_within(&parse(&jsonl).unwrap(), 100);
    assert_eq!(verdict.linearizable, None);
    let json = serde_json::to_string(&verdict).unwrap();
    assert!(json.contains(
        r#""linearizable":null,"operations":300,"witness":{"unsettled":"inconclusive: not settled within 100 steps"#
    ));
}

/// Generates a history and returns its verdict, which must be conclusive within two million steps (a few hundredths of
/// a second).
#[track_caller]
fn check_generated(kind: fn(&random_histories::Problem) -> String, shape: random_histories::Problem) -> Verdict {
    let jsonl = kind(&shape);
    let verdict = check_within(&parse(&jsonl).unwrap(), 2_000_000);
    reference::audit(&jsonl, &verdict);
    assert!(verdict.linearizable.is_some(), "{shape:?} {:?}", verdict.witness);
    verdict
}

/// Covers histories with and without a stale read, in which 0 to 40 % of the outcomes are unknown.
#[test]
fn a_thousand_operations_of_ten_processes_are_settled() {
    for seed in TestEffort::new(4, 12).seeds() {
        for unknown in [0, 1, 10, 40] {
            let shape = random_histories::Problem {
                operations: 1_000,
                processes: 10,
                unknown,
                ..random_histories::Problem::plain(seed)
            };
            assert_eq!(check_generated(random_histories::distinct, shape).linearizable, Some(true), "{shape:?}");
            let shape = random_histories::Problem { falsify: true, ..shape };
            let Witness::Conflict(conflict) = check_generated(random_histories::distinct, shape).witness else {
                panic!("{shape:?}")
            };
            // The conflict has only the write of the stale value, the operations that overwrote it, and the read.
            assert!((2..=6).contains(&conflict.operations.len()), "{shape:?} {conflict:?}");
            assert!((1_700..1_999).contains(&conflict.prefix), "{shape:?} {conflict:?}");
        }
    }
}

/// Five values are written repeatedly, so many different writes can explain each read.
#[test]
fn values_that_repeat_are_settled() {
    for seed in TestEffort::new(3, 12).seeds() {
        for unknown in [0, 1, 10, 40] {
            let shape = random_histories::Problem {
                operations: 1_000,
                processes: 10,
                unknown,
                ..random_histories::Problem::plain(seed)
            };
            assert_eq!(check_generated(random_histories::register, shape).linearizable, Some(true), "{shape:?}");
            // With more unknown outcomes, ruling out every write that could take effect late is too expensive.
            if unknown <= 1 {
                check_generated(random_histories::register, random_histories::Problem { falsify: true, ..shape });
            }
        }
    }
}

/// This is a typical workload for testing a key-value store.
#[test]
fn fifty_clients_that_append_on_ten_keys_are_settled() {
    for seed in TestEffort::new(2, 8).seeds() {
        for unknown in [0, 2, 10] {
            let shape = random_histories::Problem {
                operations: 2_024,
                processes: 50,
                keys: 10,
                unknown,
                ..random_histories::Problem::plain(seed)
            };
            assert_eq!(check_generated(random_histories::key_value, shape).linearizable, Some(true), "{shape:?}");
            let shape = random_histories::Problem { falsify: true, ..shape };
            assert_eq!(check_generated(random_histories::key_value, shape).linearizable, Some(false), "{shape:?}");
        }
    }
}

#[test]
fn a_long_history_neither_recurses_nor_slows_down() {
    let shape = random_histories::Problem { operations: 100_000, processes: 5, ..random_histories::Problem::plain(3) };
    let verdict = check_within(&parse(&random_histories::register(&shape)).unwrap(), 20_000_000);
    assert_eq!(verdict.linearizable, Some(true));
}

#[test]
fn an_invalid_history_is_rejected_with_the_line_and_the_reason() {
    let cases = [
        ("{", "line 1: the file ends within this entry"),
        ("[{]", "line 1: not valid JSON: key must be a string"),
        ("{}", "line 1: process is missing; expected a number from 0, or a name"),
        (r#"{"process":0,"type":"invoke"}"#, "line 1: an invoke names its f"),
        (
            r#"{"process":-1,"type":"invoke","f":"read"}"#,
            "line 1: process: expected a number from 0, or a name, found -1",
        ),
        (
            r#"{"process":0,"type":"begin","f":"read"}"#,
            r#"line 1: type: expected invoke, ok, fail or info, found "begin""#,
        ),
        (r#"{"process":0,"type":"invoke","f":"read","f":"get"}"#, "line 1: not valid JSON: duplicate field `f`"),
        (r#"{"process":0,"type":"invoke","f":"write"}"#, "line 1: a write needs the value that it writes"),
        (
            r#"{"process":0,"type":"invoke","f":"cas","value":[1]}"#,
            "line 1: a cas needs [old, new] as its value, or [key [old new]] with a key",
        ),
        (
            r#"{"process":0,"type":"invoke","f":"cas","value":1}"#,
            "line 1: a cas needs [old, new] as its value, or [key [old new]] with a key",
        ),
        (
            r#"{"process":0,"type":"invoke","f":"append","value":1}"#,
            "line 1: an append needs a string as its value, or it appends to a list; this data type is not supported, only registers are",
        ),
        (
            r#"{"process":0,"type":"invoke","f":"write","value":[1]}"#,
            "line 1: a value is null, true, false, an integer or a string; lists, sets and other data types are not supported",
        ),
        (r#"{"process":0,"type":"invoke","f":"write","value":1.5}"#, "line 1: a number is an integer of 64 bits"),
        (
            r#"{"process":0,"type":"invoke","f":"write","value":1,"result":true}"#,
            "line 1: result belongs to the completion of a cas",
        ),
    ];
    for (text, message) in cases {
        assert_eq!(parse(text).unwrap_err().to_string(), message, "{text}");
    }
}

#[test]
fn completions_must_match_their_invocations() {
    let cases = [
        ("0 ok read 1", "line 1: process 0 completes without an invoke"),
        ("0 info read", "line 1: process 0 completes without an invoke"),
        ("0 invoke read\n 1 fail read", "line 2: process 1 completes without an invoke"),
        ("0 invoke read\n 0 invoke read", "line 2: process 0 invokes while its operation of line 1 is open"),
        ("0 invoke read\n 0 ok read 1\n 0 ok read 1", "line 3: process 0 completes without an invoke"),
        ("0 invoke read\n 0 ok write 1", "line 2: completes with a different f than was invoked in line 1"),
        ("0 invoke read@a\n 0 ok read@b 1", "line 2: completes on a different key than was invoked in line 1"),
        ("0 invoke read\n 0 ok read@b 1", "line 2: completes on a different key than was invoked in line 1"),
        ("0 invoke read\n 0 ok read", "line 2: a read completes with the value that it returned"),
        ("0 invoke write 1\n 0 ok write 2", "line 2: completes with a different value than was invoked in line 1"),
        (
            "0 invoke cas [1,2]\n 0 ok cas [1,3] true",
            "line 2: completes with a different value than was invoked in line 1",
        ),
        ("0 invoke cas [1,2]\n 0 info cas - true", "line 2: result belongs to the completion of a cas"),
        ("0 invoke write 1\n 0 ok write 1 true", "line 2: result belongs to the completion of a cas"),
    ];
    for (text, message) in cases {
        assert_eq!(parse(&history(text)).unwrap_err().to_string(), message, "{text}");
    }
}

#[test]
fn size_limits_are_enforced_and_reported() {
    let long = format!(r#"{{"process":0,"type":"invoke","f":"write","value":"{}"}}"#, "x".repeat(64 * 1024));
    let message = "line 2: an entry has at most 65536 bytes";
    assert_eq!(parse(&format!("\n{long}")).unwrap_err().to_string(), message);
    let mut many = String::new();
    for _ in 0..500_001 {
        many += "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n{\"process\":0,\"type\":\"info\"}\n";
        many += "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\"}\n{\"process\":1,\"type\":\"info\"}\n";
    }
    assert_eq!(parse(&many).unwrap_err().to_string(), "line 2000001: a history has at most 1000000 operations");
    assert_eq!(
        parse(&"\n".repeat(4_000_001)).unwrap_err().to_string(),
        "line 4000001: a history has at most 4000000 lines"
    );
    let nested = format!(r#"{{"process":0,"type":"invoke","f":"write","value":{}}}"#, "[".repeat(60_000));
    assert!(parse(&nested).unwrap_err().to_string().starts_with("line 1: not valid JSON: recursion limit exceeded"));
}

#[test]
fn empty_lines_count_as_lines() {
    let text =
        "\n{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\r\n\n{\"process\":0,\"type\":\"ok\",\"value\":3}\n";
    let Witness::Conflict(conflict) = check(&parse(text).unwrap()).witness else { panic!() };
    assert_eq!((conflict.prefix, conflict.operations), (4, vec![0]));
}

proptest! {
    #![proptest_config(crate::properties::cases(4_000))]

    /// The verdict, the witness and the shortest conflicting prefix agree with the brute-force reference.
    #[test]
    fn small_histories_are_judged_as_by_trying_every_order(jsonl in arbitrary::small()) {
        let verdict = check(&parse(&jsonl).unwrap());
        let expected = jsonl.contains("\"ok\"").then(|| reference::is_linearizable(&jsonl));
        prop_assert_eq!(verdict.linearizable, expected);
        reference::audit(&jsonl, &verdict);
    }

    /// A corrupted file either parses or is rejected with a one-line error that starts with a line number.
    #[test]
    fn damaged_files_are_rejected_with_a_message(
        jsonl in arbitrary::small(), at in 0_usize..2_000, byte in any::<char>(), cut in any::<bool>(),
    ) {
        let mut damaged: Vec<char> = jsonl.chars().collect();
        let at = at % (damaged.len() + 1);
        if cut { damaged.truncate(at) } else { damaged.insert(at, byte) }
        match parse(&damaged.into_iter().collect::<String>()) {
            Ok(history) => { check_within(&history, 1_000_000); }
            Err(message) if at == 0 => prop_assert!(!message.to_string().contains('\n'), "{message}"),
            Err(message) => prop_assert!(message.to_string().starts_with("line ") && !message.to_string().contains('\n'), "{message}"),
        }
    }
}
