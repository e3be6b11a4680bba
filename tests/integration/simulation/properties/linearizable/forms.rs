//! Tests how history files are interpreted: less common entry formats, ordering by timestamps, the initial value of a
//! register, and the notes that list what a verdict assumes.

use super::files::sample;
use consensus_simulation::properties::linearizable::{
    Options, Order, Verdict, Witness, check, notes, parse, parse_with,
};
use serde_json::{Value, json};
use test_support::random_histories::{self, Problem};

#[track_caller]
fn verdict_and_notes(text: &str, options: &Options) -> (Verdict, String) {
    let history = parse_with(text, options).unwrap_or_else(|cause| panic!("{cause}: {text}"));
    let verdict = check(&history);
    let notes = notes(&history, &verdict.witness).join(". ");
    (verdict, notes)
}

#[track_caller]
fn is_linearizable(text: &str) -> bool {
    verdict_and_notes(text, &Options::default()).0.linearizable.unwrap()
}

#[track_caller]
fn why(text: &str) -> String {
    let Witness::Conflict(conflict) = verdict_and_notes(text, &Options::default()).0.witness else { panic!("{text}") };
    conflict.why
}

#[track_caller]
fn assert_rejected(text: &str, part: &str) {
    let message = parse(text).map(drop).expect_err(text).to_string();
    assert!(message.contains(part), "{text}: {message}");
}

fn ordered(order: Order) -> Options {
    let mut options = Options::default();
    options.order = Some(order);
    options
}

#[test]
fn an_entry_can_be_a_row_in_brackets() {
    let rows = sample("vector-rows.edn");
    let json = "[[0, \"invoke\", \"write\", 1], [0, \"ok\", \"write\", 1],\n[1, \"invoke\", \"read\"], [1, \"ok\", \"read\", 1]]";
    for text in [
        rows.clone(),
        format!("[{}]", rows.replace('\n', " ")),
        format!("(\n[:nemesis :info :start ##Inf]\n{rows})"),
        rows.replace('[', "(").replace(']', ")").replace(':', ""),
        rows.replace('[', "INFO [worker 3] jepsen.util - ["),
        json.to_owned(),
    ] {
        assert_eq!(parse(&text).unwrap().len(), 2, "{text}");
        assert!(
            is_linearizable(&text)
                && !is_linearizable(&text.replace("read 1", "read 2").replace("\"read\", 1", "\"read\", 2")),
            "{text}"
        );
    }
    assert_rejected("[0 :invoke :write \"k\" 1]", "with a key, the value is [key value]");
    assert_rejected("[0 :invoke :read nil]\n[0 :okay :read 1]", "line 2: type: expected");
}

#[test]
fn a_cas_can_have_its_key_beside_its_values() {
    let text = sample("flat-cas.edn");
    assert!(is_linearizable(&text) && verdict_and_notes(&text, &Options::default()).1.contains("[key old new]"));
    assert!(!is_linearizable(&text.replace("[\"a\" \"x\" ", "[\"b\" \"x\" ")));
    assert_rejected("0 :invoke :write 1\n1 :invoke :cas [1 2 nil]", "line 2: a cas with three values");
    assert_rejected("1 :invoke :cas [1 2 3 4]", "[key [old new]]");
}

#[test]
fn a_field_that_is_ignored_can_hold_anything() {
    assert_eq!(parse(&sample("odd-error-field.edn")).unwrap().unknown(), 1);
    for odd in [
        "##Inf :other ##NaN",
        "12345678901234567890123N",
        r#""\u00e9 \" }""#,
        r#"#"\d{2}""#,
        r#"#object[java.net.Socket 0x1f "a ] b"]"#,
        "#error {:cause \"x\"\n :via [{:at [a.b$c invoke \"f.clj\" 1]}]}",
        "#<Timeout after 5 s>",
        r"[\} \space] #_ :gone",
        "{:a 1 :a 2 :odd}",
        "#:jepsen{:a #{1 1}}",
        "#'jepsen.core/run!",
    ] {
        let text = |read| {
            format!("{{:process 0 :type :invoke :f :read}}\n{{:error {odd} :process 0 :type :ok :value {read}}}")
        };
        assert!(is_linearizable(&text("nil")) && !is_linearizable(&text("1")), "{odd}");
    }
    parse("{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :info :value [##Inf]}").unwrap();
    assert_rejected("{:process 0 :type :invoke :f :write\n:value ##Inf}", "line 2: not valid EDN");
    let json =
        r#"{"process": 0, "type": "invoke", "f": "write", "value": "NaN", "error": {"wait": -Infinity, "n": NaN}}"#;
    assert_eq!(parse(json).unwrap().record(0), parse("0 :invoke :write \"NaN\"").unwrap().record(0));
    assert_rejected(&json.replace("\"NaN\"", "NaN"), "a value is null");
}

#[test]
fn the_operations_of_porcupine_are_read() {
    let text = sample("call-return.jsonl");
    assert!(why(&text).starts_with(r#"line 2: process 1 read "" on register "k", but process 0 wrote "a" (line 1)"#));
    assert!(verdict_and_notes(&text, &Options::default()).1.contains("Porcupine's key-value model"));
    assert!(why(&format!("[{}]", text.replace('\n', ""))).starts_with("line 1, entry 2: "));
    for call in ["20", "5"] {
        let text = text.replace("\"Call\": 30", &format!("\"Call\": {call}"));
        assert!(
            is_linearizable(&text) && is_linearizable(&text.replace("\"ClientId\": 1", "\"ClientId\": 0")),
            "{text}"
        );
    }
    for other in [
        &text.replace("\"Op\": 1", "\"Op\": 1, \"Version\": 3"),
        &text.replace("\"Return\": 20", "\"Return\": 9"),
        r#"{"client": 0, "op": "write", "value": 1, "start_ns": 10, "end_ns": 20}"#,
        r#"{"process": 0, "type": "ok", "f": "write", "value": 1, "invokeTime": 10, "completeTime": 20}"#,
        "{:process 0 :f :write :value 1 :call 10 :return 20}",
    ] {
        assert_rejected(other, "line 1: the entry has both the call and the return");
    }
    assert_rejected(r#"{"ClientId": 0, "Kind": false, "Value": 1, "Id": 0}"#, "Porcupine's Event");
}

#[test]
fn other_data_types_are_rejected_as_such() {
    for text in [
        "{:process 0 :type :invoke :value [[:append 1 2] [:r 1 nil]]}",
        "{:type :ok :f nil :value [[:w :x 1]]}",
        r#"{"process": 0, "type": "invoke", "value": [["append", 1, 2]]}"#,
        "0 :invoke :txn [[:r 1 nil]]",
        "0 :invoke :read [[:r 1 nil] [:r 2 nil]]",
        "0 :invoke :append [1 2]",
        "0 :invoke :add 1",
        "0 :invoke :enqueue 1",
        "0 :invoke :acquire nil",
        "0 :invoke :generate nil",
        "0 :invoke :read nil\n0 :ok :read #{1 2}",
    ] {
        assert_rejected(text, "not supported");
    }
}

#[test]
fn a_file_that_lists_one_client_after_the_other_is_judged_by_its_times() {
    let text = sample("by-client.jsonl");
    let (verdict, notes) = verdict_and_notes(&text, &Options::default());
    assert_eq!(verdict.linearizable, Some(true));
    assert!(notes.contains("first in line 3") && notes.ends_with("in the order of their times"), "{notes}");
    assert!(why(&text.replace("null, \"time\": 20", "1, \"time\": 20")).starts_with("line 4: process 1 read 1,"));
    assert!(is_linearizable(
        &text.replace("\"time\": ", "\"timestamp\": \"2026-10-05T09:14:02.").replace("0}", "Z\"}")
    ));
    assert_eq!(verdict_and_notes(&text, &ordered(Order::File)).0.linearizable, Some(false));

    let mut refuted = 0;
    for seed in 0..200 {
        let text =
            random_histories::register(&Problem { operations: 14, keys: 2, unknown: 10, ..Problem::plain(seed) });
        let mut entries: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        if let Some(read) =
            entries.iter_mut().rfind(|entry| entry["type"] == "ok" && entry["value"].is_number() && seed % 2 == 0)
        {
            read["value"] = if read["f"] == "write" { read["value"].clone() } else { Value::Null };
        }
        entries.iter_mut().zip(0..).for_each(|(entry, time)| entry["time"] = json!(time));
        let written = |entries: &[Value]| entries.iter().map(|entry| format!("{entry}\n")).collect::<String>();
        let expected = is_linearizable(&written(&entries));
        refuted += usize::from(!expected);
        entries.sort_by_key(|entry| entry["process"].as_u64());
        assert_eq!(is_linearizable(&written(&entries)), expected, "{seed}");
    }
    assert!(refuted > 20, "{refuted}");
}

#[test]
fn a_stale_read_is_found_by_times_in_any_zone() {
    let history = |field: &str, read: [&str; 2], write: [&str; 2]| -> String {
        let entry = |process: u8, f: &str, value: Value, [kind, time]: [&str; 2]| {
            format!("{}\n", json!({ "process": process, "type": kind, "f": f, "value": value, field: time }))
        };
        let reads = [["invoke", read[0]], ["ok", read[1]]].map(|fields| entry(0, "read", Value::Null, fields));
        let writes = [["invoke", write[0]], ["ok", write[1]]].map(|fields| entry(1, "write", json!(1), fields));
        reads.concat() + &writes.concat()
    };
    let write = ["2028-03-01T01:00:10+02:00", "2028-03-01 01:00:20.5 +0200"];
    for field in ["time", "ts"] {
        for (invoked, expected) in [("2028-02-29T18:00:30-05:00", false), ("2028-02-29T18:00:15-05:00", true)] {
            let text = history(field, [invoked, "2028-02-29T23:00:40Z"], write);
            assert_eq!(verdict_and_notes(&text, &ordered(Order::Time)).0.linearizable, Some(expected), "{field}");
        }
    }
    let unreadable = history("time", ["noon", "later"], ["dusk", "night"]);
    assert_eq!(verdict_and_notes(&unreadable, &Options::default()).0.linearizable, None);
    assert_eq!(verdict_and_notes(&unreadable, &ordered(Order::File)).0.linearizable, Some(true));
}

/// Returns a history that lists one client's write and then another's read of null, at the given `times`. `begin` and
/// `end` name the time fields of invocations and completions.
fn by_client([begin, end]: [&str; 2], times: [u32; 4]) -> String {
    let entries = [(0, "invoke", "write"), (0, "ok", "write"), (1, "invoke", "read"), (1, "ok", "read")];
    let line = |((process, kind, f), time)| {
        let (value, field) = ((f == "write").then_some(1), if kind == "ok" { end } else { begin });
        format!("{}\n", json!({ "process": process, "type": kind, "f": f, "value": value, field: time }))
    };
    entries.into_iter().zip(times).map(line).collect()
}

#[test]
fn a_time_is_read_under_any_name_that_leaves_no_doubt() {
    for name in ["time_ns", "timeMs", "Time", "TS_US", "@timestamp", "unix_nanos", "wall-clock", "t"] {
        let text = by_client([name; 2], [30, 40, 10, 20]);
        let edn =
            text.replace("\":", " ").replace("{\"", "{:").replace(",\"", " :").replace("null", "nil").replace('@', "");
        for text in [text, edn] {
            let (verdict, notes) = verdict_and_notes(&text, &ordered(Order::Time));
            assert!(verdict.linearizable == Some(true) && !notes.contains("ignored"), "{text}: {notes}");
        }
    }
}

#[test]
fn a_notice_names_another_field_that_looks_like_a_time_and_runs_backwards() {
    for names in [["commit_ts"; 2], ["loggedAt"; 2], ["start_us", "end_us"]] {
        let text = by_client(names, [30, 40, 10, 20]);
        let (verdict, notes) = verdict_and_notes(&text, &Options::default());
        assert!(verdict.linearizable.is_none() && notes.contains("looks like a time, first in line 3"), "{notes}");
    }
    for (name, times) in [("latency_ms", [0, 40, 30, 20]), ("logged_at", [10, 20, 30, 40]), ("serial", [1, 2, 1, 2])] {
        let (_, notes) = verdict_and_notes(&by_client([name; 2], times), &Options::default());
        assert!(notes.contains("ignored") && !notes.contains("looks like"), "{notes}");
    }
}

#[test]
fn a_note_names_the_fields_that_are_ignored() {
    let json = r#"{"process": 0, "type": "invoke", "f": "write", "value": 1, "index": 0, "register": "a"}"#;
    let edn = "{:process 0 :type :invoke :f :write :value 1 :index 0 :register {:name :a}}";
    for text in [json, edn] {
        let (_, notes) = verdict_and_notes(text, &Options::default());
        assert!(notes.contains("register") && !notes.contains("index") && !notes.contains("name"), "{notes}");
        assert!(!verdict_and_notes(&text.replace("register", "node"), &Options::default()).1.contains("ignored"));
    }
}

fn timed(entries: &[(u32, &str, &str, &str, u32)]) -> String {
    let line = |(process, kind, f, value, time): &(u32, &str, &str, &str, u32)| {
        format!("{{:process {process} :type :{kind} :f :{f} :value {value} :time {time}}}\n")
    };
    entries.iter().map(line).collect()
}

#[test]
fn neither_order_is_preferred_if_times_are_only_slightly_out_of_order() {
    let text = timed(&[
        (2, "invoke", "read", "nil", 0),
        (0, "invoke", "write", "1", 10),
        (0, "ok", "write", "1", 20),
        (1, "invoke", "read", "nil", 19),
        (1, "ok", "read", "nil", 30),
        (2, "ok", "read", "nil", 40),
    ]);
    let (verdict, notes) = verdict_and_notes(&text, &Options::default());
    assert!(verdict.linearizable.is_none() && notes.ends_with("judged in both orders"), "{notes}");
    assert_eq!(verdict_and_notes(&text, &ordered(Order::File)).0.linearizable, Some(false));
    assert_eq!(verdict_and_notes(&text, &ordered(Order::Time)).0.linearizable, Some(true));
    let untimed = parse_with(&text.replace(" :time 19", ""), &ordered(Order::Time)).map(drop).unwrap_err().to_string();
    assert_eq!(untimed, "line 4: the entry has no time that can be read, so the times give no order");
}

#[test]
fn equal_times_overlap_between_processes_but_not_within_one() {
    let text = |reader| {
        timed(&[
            (0, "invoke", "write", "1", 10),
            (0, "ok", "write", "1", 20),
            (reader, "invoke", "read", "nil", 20),
            (reader, "ok", "read", "nil", 20),
        ])
    };
    let verdicts = [1, 0].map(|reader| verdict_and_notes(&text(reader), &ordered(Order::Time)).0.linearizable);
    assert_eq!(verdicts, [Some(true), Some(false)]);
}

#[test]
fn an_initial_value_is_a_write_before_all_operations() {
    let mut verdicts = [0; 2];
    for seed in 0..300 {
        let (kind, initial) = [
            (random_histories::register as fn(&Problem) -> String, json!(1)),
            (random_histories::key_value, json!("a")),
        ][seed as usize % 2]
            .clone();
        let text = kind(&Problem { operations: 6, keys: 1, unknown: 20, ..Problem::plain(seed) });
        let text = if seed % 4 < 2 { text.replace("\"value\":null", &format!("\"value\":{initial}")) } else { text };
        let write = format!(r#"{{"process":999,"type":"invoke","f":"write","key":"k0","value":{initial}}}"#);
        let Ok(written) = parse(&format!("{write}\n{{\"process\":999,\"type\":\"ok\"}}\n{text}")) else { continue };
        let mut options = Options::default();
        options.initial = initial;
        let (verdict, _) = verdict_and_notes(&text, &options);
        assert_eq!(verdict.linearizable, check(&written).linearizable, "{text}");
        assert!(!matches!(&verdict.witness, Witness::Linearization(order) if order.iter().any(|id| *id >= 6)));
        verdicts[usize::from(verdict.linearizable.unwrap())] += 1;
    }
    assert!(verdicts.iter().all(|count| *count > 30), "{verdicts:?}");
}

#[test]
fn a_conflict_names_the_initial_value_only_if_that_matters() {
    for text in [
        &sample("starts-at-zero.txt"),
        "0 invoke cas [0 1]\n0 ok cas [0 1]",
        "0 invoke read nil\n0 ok read \"\"",
        "0 invoke write 0\n0 fail write 0\n0 invoke read nil\n0 ok read 0",
    ] {
        assert!(why(text).contains("; registers are assumed to start empty, and a first value of "), "{text}");
    }
    let after_a_write = why("0 invoke write 1\n0 ok write 1\n0 invoke read nil\n0 ok read 0");
    assert_eq!(after_a_write, "line 4: process 0 read 0, which nobody had written");
}

#[test]
fn an_initial_value_that_the_history_contradicts_is_not_suggested() {
    let read = |key: &str, value: &str| {
        format!(
            "{{:process 0 :type :invoke :f :read :key {key}}}\n{{:process 0 :type :ok :f :read :key {key} :value {value}}}\n"
        )
    };
    for text in
        [read("1", "nil") + &read("2", "5"), read("1", "5") + &read("1", "7"), read("1", "5") + &read("2", "nil")]
    {
        assert!(why(&text).ends_with("; even if registers start with 5, the history is not linearizable"), "{text}");
    }
    // A common initial value, such as 0, is suggested even if the history also writes that value.
    let text = "0 invoke write 0\n1 invoke read nil\n1 ok read 0\n1 invoke write 1\n1 ok write 1\n2 invoke read nil\n2 ok read 0";
    assert!(why(text).contains("a first value of 0"), "{}", why(text));
    assert!(!why(&text.replace("e 0", "e 7").replace("d 0", "d 7")).contains("first value"));
}

#[test]
fn a_verdict_names_its_conventions() {
    for (text, note) in [
        ("0 invoke get nil\n0 ok get \"\"", "a get that returns \"\""),
        ("0 invoke write 1\n0 info write 1\n1 invoke read nil\n1 ok read 1", "an operation whose outcome is unknown"),
        ("0 invoke cas [nil 1]\n0 fail cas [nil 1]\n0 invoke read nil\n0 ok read nil", "a cas that fails"),
        ("0 invoke write 1\n0 fail write 1\n1 invoke read nil\n1 ok read 1", "an operation that fails"),
    ] {
        assert!(verdict_and_notes(text, &Options::default()).1.starts_with(note), "{text}");
    }
    assert_eq!(verdict_and_notes(&sample("vector-rows.edn"), &Options::default()).1, "");
}

#[test]
fn a_structured_loggers_other_messages_are_skipped() {
    let entry =
        |process, kind, f, value| json!({"msg": "op", "process": process, "type": kind, "f": f, "value": value});
    let log = |message: &str, read: u8| {
        let write = [entry(0, "invoke", "write", 1), entry(0, "ok", "write", 1)];
        let other = [json!({"level": "info", "msg": message})];
        let read = [entry(1, "invoke", "read", 0), entry(1, "ok", "read", read)];
        [&other[..], &write, &other, &read].concat().iter().map(|line| format!("{line}\n")).collect::<String>()
    };
    assert!(is_linearizable(&log("connected to cluster", 1)));
    assert!(!is_linearizable(&log("connected to cluster", 2)));
    assert_rejected(&log("2 :ok :read 7", 1), "line 1: ");
}
