//! Tests the linearizability checker on history files in the formats of other tools, such as Jepsen: its verdicts, its
//! explanations of conflicts and its parse errors.

use consensus_simulation::properties::linearizable::{
    Conflict, DEFAULT_STEPS, Judge, Verdict, Witness, check, check_within, parse,
};
use test_support::random_histories::{self, Problem};

pub(super) fn sample(name: &str) -> String {
    std::fs::read_to_string(format!("{}/simulation/testdata/histories/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

#[track_caller]
fn verdict(text: &str) -> Verdict {
    check(&parse(text).unwrap())
}

#[track_caller]
fn conflict(text: &str) -> Conflict {
    let Witness::Conflict(conflict) = verdict(text).witness else { panic!("linearizable: {text}") };
    conflict
}

#[test]
fn one_history_gets_one_verdict_in_every_notation() {
    let round = sample("wrapped.edn").replacen("[{", "({", 1).replace("}]", "})");
    let records = sample("maps.edn").replace('{', "#jepsen.history.Op{:time 1.5e3, ");
    let named =
        ["maps.edn", "array.json", "read-value.edn", "logger.log", "partition.edn", "columns.txt", "wrapped.edn"];
    // The line of the stale read, and that of the cas before it.
    let lines = [(8, 4), (8, 4), (8, 4), (8, 4), (9, 5), (9, 5), (10, 6), (10, 6), (8, 4)];
    for (text, (read, cas)) in named.map(sample).into_iter().chain([round, records]).zip(lines) {
        assert_eq!(verdict(&text).operations, 4, "{text}");
        let why = format!(
            "line {read}: process 0 read 10, but process 1 replaced 10 with 20 (line {cas}) before this operation began, \
             and no write of 10 can have taken effect in between"
        );
        assert_eq!(conflict(&text), Conflict { prefix: read, key: None, operations: vec![0, 1, 3], why });
    }
}

#[test]
fn entries_that_share_a_line_keep_their_order() {
    let conflict = conflict(&sample("array.json").replace('\n', ""));
    assert!(conflict.why.starts_with("line 1, entry 8: process 0 read 10,"), "{}", conflict.why);
    assert!(conflict.why.contains("(line 1, entry 4)"), "{}", conflict.why);
}

#[test]
fn a_value_can_carry_its_key() {
    let text = sample("keys.edn");
    assert_eq!((verdict(&text).linearizable, verdict(&text).operations), (Some(true), 4));
    let other_register = conflict(&text.replace(":ok, :f :read, :value [1 10]", ":ok, :f :read, :value [1 30]"));
    assert_eq!(other_register.why, "line 8: process 0 read 30 on register \"1\", which nobody had written");
    let tagged = text.replace("[1 10]", "#jepsen.independent.Tuple{:key 1, :value 10}");
    assert_eq!(verdict(&tagged), verdict(&text));
}

#[test]
fn the_empty_string_is_a_value() {
    let why = conflict(&sample("empty-string.edn")).why;
    assert!(why.starts_with(r#"line 4: process 1 replaced nil with "a", but process 0 wrote "" (line 2)"#), "{why}");
}

#[test]
fn a_get_returns_the_empty_string_for_a_key_that_is_unwritten_or_empty() {
    let get = "1 :invoke :get nil\n1 :ok :get \"\"\n";
    let done = |f: &str, value: &str| format!("0 :invoke :{f} {value}\n0 :ok :{f} {value}\n");
    let [empty, full, cas] = [done("put", "\"\""), done("append", "\"a\""), done("cas", "[nil \"a\"]")];
    for (parts, linearizable) in [
        (vec![get], true),
        (vec![get, &cas, &empty, get], true),
        (vec![get, &full, &empty, get], true),
        (vec![&full, get], false),
        (vec![get, &empty, &cas], false),
        (vec![&get.replace("get", "read")], false),
    ] {
        assert_eq!(verdict(&parts.concat()).linearizable, Some(linearizable), "{parts:?}");
    }
}

#[test]
fn a_log_has_other_lines_among_its_entries() {
    let log = "[2024-05-01 10:00:00] INFO jepsen.core - Running 5 workers: 3 ok\n".to_owned()
        + &sample("logger.log").replace("INFO ", "2024-05-01 10:00:01,250{GMT}\tINFO\t[jepsen worker 3]")
        + "INFO jepsen.core - {:valid? false, :op {:process 0, :type :ok, :f :read, :value 10}}\n";
    assert_eq!((verdict(&log).operations, conflict(&log).prefix), (4, 9));
}

#[test]
fn a_conflict_says_why() {
    let why = conflict(&sample("lone-conflict.jsonl")).why;
    assert!(why.starts_with("line 2: process 5 read 12, which nobody had written;"), "{why}");
    for (text, why) in [
        (
            "3 invoke write 1\n3 fail write 1\n4 invoke read nil\n4 ok read 1",
            "line 4: process 4 read 1, but every write of 1 had failed: process 3 failed to write 1 (line 2)",
        ),
        ("3 invoke cas [1 2]\n3 ok cas [1 2]", "line 2: process 3 replaced 1 with 2, but nobody had written 1"),
        (
            "3 invoke cas [nil 1]\n4 invoke cas [nil 2]\n3 ok cas [nil 1]\n4 ok cas [nil 2]",
            "line 4: process 4 replaced nil with 2, and no order of the operations explains both this and that process 3 \
             replaced nil with 1 (line 3)",
        ),
    ] {
        assert_eq!(conflict(text).why.split(';').next(), Some(why));
    }
}

/// The verdict on a lost write takes no search at all, however many outcomes are unknown.
#[test]
fn a_lost_write_is_found_before_any_search() {
    let last_read = "{\"process\":999,\"type\":\"invoke\",\"f\":\"read\",\"key\":\"k0\"}\n\
                     {\"process\":999,\"type\":\"ok\",\"value\":null}\n";
    let many =
        random_histories::register(&Problem { operations: 5_000, processes: 10, unknown: 20, ..Problem::plain(1) });
    for (text, operations, named) in [(sample("slow.jsonl"), 201, 2), (many + last_read, 5_001, 3)] {
        let judge = Judge::new(parse(&text).unwrap(), DEFAULT_STEPS);
        assert_eq!((judge.linearizable(), judge.progress().steps), (Some(false), 0));
        let verdict = judge.explain();
        let Witness::Conflict(conflict) = verdict.witness else { panic!("{verdict:?}") };
        assert_eq!(
            (verdict.operations, conflict.prefix, conflict.operations.len()),
            (operations, 2 * operations, named)
        );
        assert!(conflict.why.contains("process 999 read null"), "{}", conflict.why);
    }
}

#[test]
fn search_steps_grow_linearly_with_the_history() {
    for kind in [random_histories::register, random_histories::distinct] {
        let steps = |operations| {
            let text = kind(&Problem { operations, processes: 10, unknown: 5, ..Problem::plain(1) });
            let mut judge = Judge::new(parse(&text).unwrap(), DEFAULT_STEPS);
            judge.run(u64::MAX);
            assert_eq!(judge.linearizable(), Some(true));
            judge.progress().steps
        };
        let (short, long) = (steps(5_000), steps(50_000));
        assert!(long < 20 * short, "{short} and {long}");
    }
}

#[test]
fn an_incremental_check_gives_the_same_verdict_and_reports_progress() {
    let history =
        parse(&random_histories::key_value(&Problem { operations: 600, keys: 3, unknown: 5, ..Problem::plain(2) }))
            .unwrap();
    let (mut judge, mut passed) = (Judge::new(&history, DEFAULT_STEPS), vec![0]);
    while judge.run(50) {
        passed.push(judge.progress().passed);
    }
    assert!(passed.len() > 20 && passed.is_sorted() && passed.last() > Some(&500), "{passed:?}");
    assert_eq!(judge.explain(), check_within(&history, DEFAULT_STEPS));
}

#[test]
fn a_file_that_would_be_misread_is_rejected_with_its_line() {
    for (text, message) in [
        ("hello", "line 1: expected an operation as a JSON object, an EDN map or columns such as"),
        ("[{:process 0 :type :invoke :f :read}\n", "line 1: the closing ] is missing"),
        ("{:process 0 :type :invoke :f :read}\n{:process 0 :ty", "line 2: the file ends within this entry"),
        ("{:process\r0\n :type}", "line 2: not valid EDN: a key of a map has no value"),
        ("{:process 0 :type :invoke :f :read}\nhello", "line 2: expected an entry in braces, found \"hello\""),
        ("{:process 0 :type :invoke :f :txn :value [[:r 1 nil]]}", "line 1: the entry is a transaction"),
        ("{:process 0 :type :invoke :f :grow}", "line 1: f: expected an operation on a register"),
        ("{:process [1] :type :invoke :f :read}", "line 1: process: expected a number from 0, or a name"),
        (
            "{:process 0 :type :invoke :f :write :value #{1}}",
            "line 1: a value is null, true, false, an integer or a string",
        ),
        ("0 :invoke :read nil\n0 :okay :read 1", "line 2: type: expected invoke, ok, fail or info, found \":okay\""),
        ("0 :invoke :read nil\n0 :ok", "line 2: a read completes with the value that it returned"),
        ("0 :invoke :cas [1 2", "line 1: the line ends within the value"),
        (
            "0 :invoke :read [1 nil]\n0 :ok :read [2 5]",
            "line 2: completes on a different key than was invoked in line 1",
        ),
    ] {
        let error = parse(text).unwrap_err().to_string();
        assert!(error.starts_with(message), "{text}: {error}");
    }
    for deep in ["[", "{:a ", "#t ", "#_"] {
        assert!(parse(&format!("{{:process 0 :type :invoke :f :write :value {}", deep.repeat(100_000))).is_err());
    }
    let nested = format!("{{:process 0 :type :invoke :f :write :value {}{}}}", "[".repeat(30_000), "]".repeat(30_000));
    assert!(parse(&nested).unwrap_err().to_string().starts_with("line 1: a value is"));
}
