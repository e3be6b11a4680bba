//! Tests the broken variants, each of which omits one rule of a protocol. A variant has a scenario in which it violates
//! a property, and the correct protocol violates nothing in that scenario. Together, the variants violate every
//! property that a protocol guarantees, except those in `UNBROKEN`.
//!
//! `cargo xtask update` writes `tests/integration/engine/testdata/broken.txt` and `docs/broken-variants.md`.

use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Problem, Variant};
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::{Name, Property, Status};
use consensus_simulation::scenario::{Scenario, library};
use consensus_simulation::simulation::EndReason;
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The promised properties that no variant violates, with the reason. Other tests cover them.
const UNBROKEN: &[(&str, &str)] = &[
    ("Integrity", "a node that has decided ignores further votes; no rule of the paper can be left out to change this"),
    ("No creation", "only a malicious node could invent a message, and nodes in the simulator only crash"),
    (
        "Leader Append-Only",
        "a Raft leader has no code that removes an entry (tests/properties/logs.rs violates the property)",
    ),
    (
        "One primary per view",
        "the view number alone determines the primary (tests/properties/logs.rs violates the property)",
    ),
];

/// Returns every variant with its protocol.
fn variants() -> impl Iterator<Item = (&'static AnyProtocol, &'static Variant)> {
    registry::ALL.iter().flat_map(|info| info.variants.iter().map(move |variant| (*info, variant)))
}

/// Returns the scenario of a variant.
fn scenario(info: &AnyProtocol, variant: &Variant) -> Scenario {
    let file = library::bug(info.id, variant.id)
        .unwrap_or_else(|| panic!("www/scenarios/bugs/{}-{}.json is missing in the library", info.id, variant.id));
    let scenario = file.try_scenario().unwrap_or_else(|error| panic!("{}: {error}", file.stem));
    assert_eq!((scenario.protocol.id, scenario.variant), (info.id, variant.id), "{}", file.stem);
    scenario
}

/// Runs the scenario to its end. Panics if a step of its script is rejected.
fn run(scenario: Scenario) -> Session {
    let name = format!("{} {}", scenario.protocol.id, scenario.variant);
    let mut session = Session::try_new(scenario).unwrap_or_else(|error| panic!("{name}: {error}"));
    session.run();
    if let Some(EndReason::Rejected(reason)) = session.world().ended() {
        panic!("{name}: {reason}");
    }
    session
}

/// Returns a line of `broken.txt` if the property failed: "Agreement @ 46: …" or "Validity stalled: …".
fn failure_line(property: &Property) -> Option<String> {
    match &property.status {
        Status::Violated { event, why } => Some(format!("{} @ {event}: {why}", property.name)),
        Status::Stalled { why } => Some(format!("{} stalled: {why}", property.name)),
        _ => None,
    }
}

/// Returns a line of `broken.txt` if a liveness property is still pending. This counts as a failure of a variant in which
/// a schedule prevents a decision for as long as it continues.
fn pending_line(property: &Property) -> Option<String> {
    match &property.status {
        Status::Pending { why } if property.liveness => Some(format!("{} pending: {why}", property.name)),
        _ => None,
    }
}

/// What went wrong in the scenario of a variant.
struct VariantResult {
    info: &'static AnyProtocol,
    variant: &'static Variant,
    title: String,
    /// The failure of the property that the variant names.
    named: String,
    /// The failures of other properties.
    others: Vec<String>,
    /// Why the run made no progress, if the engine found a reason.
    diagnosis: Option<String>,
}

fn run_variants() -> Vec<VariantResult> {
    let run_variant = |(info, variant): (&'static AnyProtocol, &'static Variant)| {
        let scenario = scenario(info, variant);
        let title = scenario.title.clone();
        let session = run(scenario);
        let diagnosis = session
            .diagnosis()
            .map(|diagnosis| format!("{}: {}", diagnosis.cause.name(), diagnosis.why(session.world())));
        let liveness = Name::of(variant.breaks).is_some_and(|name| name.liveness(info.problem));
        assert!(!liveness || diagnosis.is_some(), "{} {} stalls without a diagnosis", info.id, variant.id);
        let properties = session.properties();
        let (named, others): (Vec<_>, Vec<_>) = properties.iter().partition(|property| property.name == variant.breaks);
        let named = named
            .iter()
            .find_map(|property| {
                failure_line(property).or_else(|| if liveness { pending_line(property) } else { None })
            })
            .unwrap_or_else(|| panic!("{} {} leaves {} intact", info.id, variant.id, variant.breaks));
        VariantResult {
            info,
            variant,
            title,
            named,
            others: others.iter().filter_map(|property| failure_line(property)).collect(),
            diagnosis,
        }
    };
    variants().map(run_variant).collect()
}

/// Returns the text of `broken.txt`: `protocol variant = property @ event: why`, and a line for each other property.
fn snapshot_text(variant_results: &[VariantResult]) -> String {
    let mut text = String::new();
    for VariantResult { info, variant, named, others, diagnosis, .. } in variant_results {
        writeln!(text, "{} {} = {named}", info.id, variant.id).unwrap();
        for other in others {
            writeln!(text, "    and {other}").unwrap();
        }
        if let Some(diagnosis) = diagnosis {
            writeln!(text, "    diagnosis: {diagnosis}").unwrap();
        }
    }
    text
}

const INTRODUCTION: &str = "\
# Broken variants

To see why a protocol needs one of its rules, run the protocol without it. Each *broken variant* below omits one rule,
and comes with a scenario in which a property is violated or the run stops making progress. With the variant `correct`,
nothing goes wrong in the same scenario.

To play a scenario, follow its link below, or choose **Explore** → **Scenarios** in the playground. On the command line,
join the ids of the protocol and the variant. For example, this runs Raft's variant `commit-older-term`:

```sh
consensus run raft-commit-older-term
```

## How to read an entry

Each heading starts with a label that other pages refer to, such as R1 for Raft's first variant, and ends with the
variant's id. Labels such as P5a and P5b mark variants that omit different parts of one rule.

An entry gives the missing rule, its source, the scenario and the result. It ends with the program's exact output for
each property that fails. That output uses these conventions:

| In the output | Meaning |
|---|---|
| `n0`, `n1`; `client a`, `client b` | Nodes and clients. |
| `red`, `blue`, `one`, `two`, `question`, `answer`, `x`, … | The names of the values or commands that clients send. `n1 delivered two before one` means that node n1 delivered the command “two” before the command “one”. |
| `delivered` | The node passed the message or command to its application. |
| `position 1` | Log index 1. |
| `appended blue as number 1` | The client was told that “blue” is the first item in the replicated list. |
| `no order of the operations explains` | No valid sequential order of the clients' operations gives this response. |
| `conditions have been good since …` | Since that time, the network has been stable, and enough nodes have been up and connected. |
| `the bound is …` | The time allowed for progress under those conditions. |
| `have a message held` | A message from each of these nodes is being held back in the network. |

A liveness property is *pending* if it is not yet satisfied but still can be, and *stalled* if it cannot be satisfied
unless something changes. A *diagnosis* is the program's explanation of why a run makes no progress.

`cargo xtask update` generates this page from the variants in `crates/protocols/src/protocols/` and the results of their
scenarios.
";

/// Describes in plain English what it means for `property` to fail in a protocol that solves `problem`.
fn describe_failure(property: &str, problem: Problem) -> String {
    let description = match (property, problem) {
        ("Agreement", Problem::Consensus) => "Two nodes decide different values.",
        ("Agreement", _) => "One node delivers a message that another running node never delivers.",
        ("Validity", Problem::Broadcast) => "A message is broadcast, but a running node never delivers it.",
        ("Validity", Problem::Replication) => "A client's command is left waiting to be executed.",
        ("Termination", _) => "At least one running node does not reach a decision.",
        ("No duplication", _) => "A node delivers the same command twice.",
        ("FIFO order", _) => "A node delivers one sender's messages in the wrong order.",
        ("Causal order", _) => "A node delivers a message before an earlier message that it depends on.",
        ("Total order", _) => "Two nodes deliver commands in different orders.",
        ("State Machine Safety", _) => "A node executes the wrong command for its next log index.",
        ("Linearizability", _) => "A client gets a response that a single, unreplicated server could not have given.",
        ("Election Safety", _) => "Two nodes become leader in the same term.",
        ("Leadership", _) => "Two nodes become leader in the same epoch.",
        ("Leader Completeness", _) => "A committed entry is missing from a later leader's log.",
        ("Acknowledged write not lost", _) => "A committed write is missing from a later primary's log.",
        ("Prefix consistency", _) => "Two different transactions are committed at the same log index.",
        ("Local primary order", _) => "A node delivers a transaction but skips an earlier one from the same leader.",
        ("Global primary order", _) => "A node delivers an old leader's transaction after one from a newer leader.",
        ("Primary integrity", _) => "A new leader misses an earlier transaction that another node delivers.",
        ("P2c", _) => "A proposal conflicts with a value that an earlier ballot may have chosen.",
        ("Promises never decrease", _) => "An acceptor takes part in a ballot lower than one that it has promised.",
        ("At most one proposed value per round", _) => "Two different values are proposed in the same round.",
        _ => return format!("The property “{property}” fails."),
    };
    description.to_owned()
}

/// Returns the text of `docs/broken-variants.md`.
fn document(variant_results: &[VariantResult]) -> String {
    let mut text = INTRODUCTION.to_owned();
    for (index, VariantResult { info, variant, title, named, others, diagnosis }) in variant_results.iter().enumerate()
    {
        if index == 0 || variant_results[index - 1].info.id != info.id {
            writeln!(text, "\n## {}", info.title).unwrap();
        }
        writeln!(text, "\n### {}. {} (`{}`)\n", variant.code, variant.title, variant.id).unwrap();
        writeln!(text, "- Missing rule: {}", variant.rule).unwrap();
        writeln!(text, "- Source: {}", variant.source).unwrap();
        let file = format!("www/scenarios/bugs/{}-{}.json", info.id, variant.id);
        writeln!(text, "- Scenario: [{title}](../{file})").unwrap();
        writeln!(text, "- Result: {}", describe_failure(variant.breaks, info.problem)).unwrap();
        writeln!(text, "- Program output:").unwrap();
        // Properties that fail at the same event for the same reason share a line.
        let mut results: Vec<(Failure, Vec<String>)> = Vec::new();
        for (name, failure) in std::iter::once(named).chain(others).map(|fault| name_and_failure(fault)) {
            match results.iter_mut().find(|(other, _)| *other == failure) {
                Some((_, names)) => names.push(format!("**{name}**")),
                None => results.push((failure, vec![format!("**{name}**")])),
            }
        }
        for (Failure { status, why }, names) in &results {
            let verb = if names.len() == 1 { "is" } else { "are" };
            let (last, others) = names.split_last().expect("a name");
            let names = if others.is_empty() { last.clone() } else { format!("{} and {last}", others.join(", ")) };
            writeln!(text, "  - {names} {verb} {status}: `{why}`").unwrap();
        }
        if let Some((cause, why)) = diagnosis.as_ref().and_then(|diagnosis| diagnosis.split_once(": "))
            && !named.contains(why)
        {
            writeln!(text, "  - Diagnosis: `{cause}: {why}`").unwrap();
        }
    }
    text
}

/// How a property fails: "violated at event 46" and "n1 decided red where n2 had decided blue".
#[derive(PartialEq)]
struct Failure {
    status: String,
    why: String,
}

/// Splits a line of `broken.txt` into the property and its failure.
fn name_and_failure(fault: &str) -> (&str, Failure) {
    let (what, why) = fault.split_once(": ").expect("a fault has a reason");
    let (name, status) = match what.split_once(" @ ") {
        Some((name, event)) => (name, format!("violated at event {event}")),
        None if what.ends_with(" stalled") => (what.trim_end_matches(" stalled"), "stalled".to_owned()),
        None => (what.trim_end_matches(" pending"), "still pending".to_owned()),
    };
    (name, Failure { status, why: why.to_owned() })
}

#[test]
fn the_list_of_broken_variants_is_up_to_date() {
    // Fails if a variant does not violate the property that it names.
    let variant_results = run_variants();
    super::compare_or_update("tests/integration/engine/testdata/broken.txt", &snapshot_text(&variant_results));
    super::compare_or_update("docs/broken-variants.md", &document(&variant_results));
}

/// The correct protocol may not even send a message that the script waits for. The run ends there.
#[test]
fn the_correct_protocol_violates_nothing_in_these_scenarios() {
    for (info, variant) in variants() {
        let name = format!("correct {} on the scenario of {}", info.id, variant.id);
        let mut session = Session::try_new(Scenario { variant: "correct", ..scenario(info, variant) }).expect(&name);
        session.run();
        if let Some(EndReason::Rejected(reason)) = session.world().ended() {
            assert!(reason.contains("no message in flight"), "{name}: {reason}");
        }
        let faults: Vec<String> = session.properties().iter().filter_map(failure_line).collect();
        assert!(faults.is_empty(), "{name}: {faults:?}");
    }
}

#[test]
fn every_variant_has_a_code_and_a_scenario_of_its_own() {
    let mut stems: Vec<String> = variants().map(|(info, variant)| format!("{}-{}", info.id, variant.id)).collect();
    stems.sort();
    let shipped: Vec<&str> = library::BUGS.iter().map(|bug| bug.stem).collect();
    assert_eq!(shipped, stems, "one file in www/scenarios/bugs for each variant");
    let codes: BTreeSet<&str> = variants().map(|(_, variant)| variant.code).collect();
    assert_eq!(codes.len(), stems.len(), "two variants have one code");
    let titles: BTreeSet<String> = library::BUGS.iter().map(|bug| bug.try_scenario().unwrap().title).collect();
    assert_eq!(titles.len(), stems.len(), "two scenarios have one title");
}

/// Returns the names of the failed properties, or `None` if a step of the script is rejected.
fn failed_properties(scenario: Scenario) -> Option<Vec<&'static str>> {
    let mut session = Session::try_new(scenario).ok()?;
    session.run();
    let at_fault = |property: &Property| failure_line(property).map(|_| property.name);
    match session.world().ended() {
        Some(EndReason::Rejected(_)) => None,
        _ => Some(session.properties().iter().filter_map(at_fault).collect()),
    }
}

/// Without any one of its steps, a scenario violates fewer properties or is rejected.
#[test]
fn every_step_of_a_scenario_is_necessary() {
    for (info, variant) in variants() {
        let original = scenario(info, variant);
        let original_failures = failed_properties(original.clone());
        if original_failures.as_ref().is_some_and(Vec::is_empty) {
            continue; // A schedule that only delays a decision can have any length.
        }
        for left_out in 0..original.script.len() {
            let mut shorter = original.clone();
            shorter.script.remove(left_out);
            let same = failed_properties(shorter.clone()) == original_failures
                && failed_properties(Scenario { variant: "correct", ..shorter }) == Some(Vec::new());
            assert!(!same, "{} {}: script[{left_out}] may be left out", info.id, variant.id);
        }
    }
}

#[test]
fn variants_violate_every_promised_property() {
    let promised: BTreeSet<&str> = registry::ALL.iter().flat_map(|info| info.promises.iter().copied()).collect();
    let mut broken = BTreeSet::new();
    for (info, variant) in variants() {
        let properties = run(scenario(info, variant)).properties();
        let at_fault = properties.iter().filter(|property| failure_line(property).is_some());
        broken.extend(at_fault.map(|property| property.name));
    }
    let exempt: BTreeSet<&str> = UNBROKEN.iter().map(|(name, _)| *name).collect();
    assert!(promised.iter().all(|name| Name::of(name).is_some()));
    let unbroken: BTreeSet<&str> = promised.difference(&broken).copied().collect();
    assert_eq!(unbroken, exempt, "promised and broken by no variant, against those with a reason");
}
