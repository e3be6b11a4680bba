//! Fuzzes the parser with random *positions* (typed cluster states) in many notations, mixed with unrelated text. Each
//! input must be parsed as the original position or rejected.

use consensus_position::Position;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use std::cell::Cell;
use test_support::effort::{TestEffort, env_number};

/// Notations of an entry with index `I`, term `N` and command `C`.
const ENTRIES: &[&str] = &[
    "N",
    "N.0",
    "tN",
    "TN",
    "[N]",
    "term N",
    "(term N)",
    "N:C",
    "N/C",
    "NC",
    "N C",
    "N(C)",
    "N (C)",
    "(N, C)",
    "(C, N)",
    "C(N)",
    "C (tN)",
    "C@N",
    "C:N",
    "(I, N)",
    "(N, I)",
    "<I,N>",
    "I.N",
    "N.I",
    "I:N",
    "[I:N]",
    "[I:tN]",
    "[ItN]",
    "(I, tN)",
    "(tN, I)",
    "I(tN)",
    "I:tN:C",
    "(I, N, C)",
    "(I, tN, C)",
    "(I, C, N)",
    "I:C(tN)",
    "(index I, term N)",
    "NE+00",
    "Ne0",
];

/// Notations of an acceptor with promise `P`, accepted ballot `B` and value `V`, and of one that has accepted nothing.
const ACCEPTORS: &[[&str; 2]] = &[
    ["promised P, accepted B V", "promised P"],
    ["accepted V in ballot B; promised P", "promised P, no prior accept"],
    ["promised P, accepted (V, B)", "promised P, accepted nothing"],
    ["np=P na=B va=V", "np=P na=-1 va=nil"],
    ["(P, B, V)", "(P, ⊥, ⊥)"],
    ["P (B, V)", "P none"],
];

const HISTORIES: &[[&str; 2]] = &[["pB", "aBV"], ["pB", "aBvV"], ["P(B)", "A(B, V)"], ["prepare B", "accept B V"]];

const EVENTS: &[[&str; 3]] = &[
    ["send M", "receive M", "deliver M"],
    ["s(M)", "r(M)", "d(M)"],
    ["bcast(M)", "recv(M)", "deliver(M)"],
    ["posts M", "M arrives", "delivers M"],
];

const NAMES: &[[&str; 4]] = &[
    ["S1", "S2", "S3", "S4"],
    ["A", "B", "C", "D"],
    ["(a)", "(b)", "(c)", "(d)"],
    ["Server 1", "Server 2", "Server 3", "Server 4"],
    ["Alice", "Bob", "Carol", "Dave"],
];

/// Layouts of a row with name `N` and cells `C`, each with the separator of its cells.
const LAYOUTS: &[[&str; 2]] = &[
    ["N: C", " "],
    ["N: C", ", "],
    ["N = [C]", ", "],
    ["N  C", "  "],
    ["- N: C", " → "],
    ["N,C", ","],
    ["N;C", ";"],
    ["N\tC", "\t"],
    ["| N | C |", " | "],
];

const REMARKS: &[&str] = &[
    " # 2 more",
    " // old",
    " (received only two)",
    " (missed 2 entries)",
    " (stale)",
    " ← sent late",
    " <- has 3",
    " -- slow",
    " *",
];

const PROSE: &[&str] = &[
    "Figure 7",
    "Consider the following state:",
    "Who can win?",
    "valid?",
    "Case 2",
    "Before the election:",
    "It took 3 rounds.",
];

/// The cells of each row, in the standard notation and in another one.
type Rows = Vec<Vec<(String, String)>>;

/// Replaces the placeholders of a template.
fn fill(template: &str, values: &[(char, &dyn ToString)]) -> String {
    let expand = |character: char| match values.iter().find(|(placeholder, _)| *placeholder == character) {
        Some((_, value)) => value.to_string(),
        None => character.to_string(),
    };
    template.chars().map(expand).collect()
}

/// Returns one of the options in a third of the cases, and otherwise an empty string.
fn sometimes(options: &'static [&'static str]) -> impl Strategy<Value = &'static str> {
    prop_oneof![2 => Just(""), 1 => select(options)]
}

fn check(kind: &str, headers: &'static [&'static str], rows: impl Strategy<Value = Rows>) {
    let seed = env_number("FUZZ_SEED").unwrap_or(1);
    let count = TestEffort::new(500, 4000).count as u32;
    let config =
        Config { cases: count, rng_seed: RngSeed::Fixed(seed), failure_persistence: None, ..Config::default() };
    let noise = (sometimes(PROSE), sometimes(headers), sometimes(REMARKS), sometimes(PROSE));
    let cases = (rows, select(NAMES), select(LAYOUTS), noise, select(&["\n", "\r\n", "\n\n"][..]));
    let accepted = Cell::new(0);
    let result = TestRunner::new(config).run(&cases, |(rows, names, [layout, separator], noise, line_break)| {
        let (above, header, remark, below) = noise;
        let line = |name: &str, cells: &[&str]| fill(layout, &[('N', &name), ('C', &cells.join(separator))]);
        let mut standard = kind.to_owned();
        let mut lines = vec![above.to_owned()];
        if !header.is_empty() {
            lines.push(line(header, &["1", "2", "3", "4", "5"]));
        }
        for (row, name) in rows.iter().zip(names) {
            let (plain, typed): (Vec<&str>, Vec<&str>) = row.iter().map(|(plain, typed)| (&**plain, &**typed)).unzip();
            standard += &format!("\n{name}: {}", plain.join(if kind == "raft" { " " } else { ", " }));
            lines.push(line(name, &typed) + if name == names[1] { remark } else { "" });
        }
        lines.push(below.to_owned());
        let text = lines.join(line_break);
        prop_assert_eq!(&Position::read(&standard)?.to_string(), &standard);
        if let Ok(position) = Position::read(&text) {
            accepted.set(accepted.get() + 1);
            prop_assert_eq!(position.to_string(), standard, "{:?}", text);
        }
        Ok(())
    });
    result.unwrap();
    assert!(accepted.get() > count / 4, "only {} texts were read", accepted.get());
}

#[test]
fn logs_are_never_misread() {
    let rows = select(ENTRIES).prop_flat_map(|notation| {
        let cell = move |((term, command), index): ((u8, &str), usize)| {
            let values: [(char, &dyn ToString); 3] = [('I', &index), ('N', &term), ('C', &command)];
            (fill(if notation.contains('C') { "N:C" } else { "N" }, &values), fill(notation, &values))
        };
        let log = move |min_length| {
            let entries = vec((1..5_u8, select(&["x", "add", "y←3"][..])), min_length..=5);
            entries.prop_map(move |entries| entries.into_iter().zip(1..).map(cell).collect::<Vec<_>>())
        };
        // One log has two entries, because a lone `(2, x)` is documented as a proposal.
        (log(2), vec(log(1), 1..4)).prop_map(|(first, others)| [vec![first], others].concat())
    });
    check("raft", &["index", "Server", "Knoten", " "], rows);
}

#[test]
fn acceptors_are_never_misread() {
    let rows = select(ACCEPTORS).prop_flat_map(|notation| {
        let row = move |min_ballot| {
            (1..12, min_ballot..4, select(&["red", "X", "v1"][..])).prop_map(move |(promise, ballot, value)| {
                let values: [(char, &dyn ToString); 3] = [('P', &promise), ('B', &ballot), ('V', &value)];
                let form = usize::from(ballot == 0);
                vec![(fill(ACCEPTORS[0][form], &values), fill(notation[form], &values))]
            })
        };
        // One acceptor has a value, because numbers alone are logs.
        (row(1), vec(row(0), 1..4)).prop_map(|(first, others)| [vec![first], others].concat())
    });
    check("paxos", &[""], rows);
}

#[test]
fn histories_are_never_misread() {
    let rows = select(HISTORIES).prop_flat_map(|notation| {
        let message = (0..2_usize, 1..12, select(&["X", "Y"][..])).prop_map(move |(form, ballot, value)| {
            let values: [(char, &dyn ToString); 2] = [('B', &ballot), ('V', &value)];
            (fill(["prepare(B)", "accept(B, V)"][form], &values), fill(notation[form], &values))
        });
        vec(vec(message, 2..5), 2..=4)
    });
    check("paxos", &[""], rows);
}

#[test]
fn broadcasts_are_never_misread() {
    let rows = select(EVENTS).prop_flat_map(|notation| {
        let event = (0..3_usize, select(&["x", "m1", "red"][..])).prop_map(move |(verb, message)| {
            (fill(EVENTS[0][verb], &[('M', &message)]), fill(notation[verb], &[('M', &message)]))
        });
        vec(vec(event, 1..5), 2..=4)
    });
    check("broadcast", &[""], rows);
}
