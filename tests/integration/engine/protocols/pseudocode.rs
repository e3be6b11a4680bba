//! Checks each protocol's pseudocode against its handlers. A handler reports the rules that it applies, and each rule
//! belongs to a line of the pseudocode.

mod declarations;

use consensus_checker::swarm;
use consensus_engine::session::{Explanation, Session};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::pseudocode::{Line, Part, Pseudocode, Rule};
use consensus_protocols::protocol::{SettingKind, SettingValue};
use consensus_protocols::protocols::{paxos, raft, registry};
use consensus_simulation::scenario::{Scenario, library};
use consensus_simulation::simulation::World;
use std::collections::BTreeSet;

/// The number of random runs of a correct protocol, and the maximum for a broken variant to reach its faulty rule.
const SEEDS: u64 = 40;
/// The maximum number of events per run.
const MAX_EVENTS: u32 = 2000;

/// Returns the protocols that have pseudocode, which is optional.
fn protocols() -> impl Iterator<Item = &'static AnyProtocol> {
    let all = registry::ALL.iter().copied().filter(|protocol| protocol.pseudocode().is_some());
    assert!(all.clone().count() >= 12);
    all
}

fn pseudocode(protocol: &AnyProtocol) -> &'static Pseudocode {
    protocol.pseudocode().unwrap()
}

fn world(scenario: &Scenario) -> World {
    Session::try_new(scenario.clone()).unwrap().world().clone()
}

/// Returns a random scenario. Every third seed inverts a boolean setting, because the generator never varies some of
/// them.
fn random_scenario(protocol: &'static AnyProtocol, variant: &'static str, seed: u64) -> Scenario {
    let generated = swarm::generate(protocol, variant, seed);
    let flags = protocol.settings.iter().filter_map(|setting| match setting.kind {
        SettingKind::Flag { default } => Some((setting.name, SettingValue::Flag(!default))),
        _ => None,
    });
    let Some(flag) = (if seed.is_multiple_of(3) { flags.cycle().nth(seed as usize / 3) } else { None }) else {
        return generated;
    };
    let mut toggled = generated.clone();
    toggled.settings.retain(|(name, _)| *name != flag.0);
    toggled.settings.push(flag);
    if protocol.configure(&toggled.setup()).is_ok() { toggled } else { generated }
}

/// Returns the built-in scenarios, and extra ones for the rules that no random run reaches.
fn scripted_scenarios(protocol: &AnyProtocol, variant: &'static str) -> Vec<Scenario> {
    let shipped = library::all().chain(library::BUGS).map(|shipped| shipped.try_scenario().unwrap());
    let rare = include_str!("../testdata/rare-rules.jsonl").lines().map(|line| Scenario::try_from_json(line).unwrap());
    let matching = shipped.chain(rare).filter(|scenario| scenario.protocol == protocol);
    // The script that breaks a variant leads the correct protocol to the line that the variant lacks.
    matching
        .filter(|scenario| variant == "correct" || scenario.variant == variant)
        .map(|scenario| Scenario { variant, ..scenario })
        .collect()
}

/// Runs `scenario`, checks the reports of every event, and adds their rules to `reached`.
fn check_reports(scenario: &Scenario, reached: &mut BTreeSet<&'static str>) {
    let code = pseudocode(scenario.protocol);
    let mut world = world(scenario);
    let mut rules: Vec<&Rule> = Vec::new();
    while world.events() < MAX_EVENTS
        && let Some(applied) = world.step_reporting()
    {
        let event = world.trace().events[world.events() as usize - 1];
        let line = || consensus_simulation::report::describe(&world, &event);
        assert_eq!(event.runs_handler(), !applied.is_empty(), "{}: {}", scenario.title, line());
        for applied in applied {
            if !rules.iter().any(|rule| rule.name == applied.rule.name) {
                rules.push(applied.rule);
            }
        }
    }
    for rule in rules {
        let (block, line) = code.line_of(rule).unwrap_or_else(|| panic!("{} has no line", rule.name));
        assert!(line.exists(block, &scenario.setup()), "{}: the line of {} is hidden", scenario.title, rule.name);
        assert!(rule.variant.is_none_or(|variant| variant == scenario.variant), "{}: {}", scenario.title, rule.name);
        reached.insert(rule.name);
    }
}

#[test]
fn every_handled_event_reports_a_rule_and_every_line_is_reached() {
    let mut missed = Vec::new();
    for protocol in protocols() {
        let mut reached = BTreeSet::new();
        let random = (0..SEEDS).map(|seed| random_scenario(protocol, "correct", seed));
        random
            .chain(scripted_scenarios(protocol, "correct"))
            .for_each(|scenario| check_reports(&scenario, &mut reached));
        let is_reached = |line: &Line| line.rules.iter().any(|rule| reached.contains(rule.name));
        let lines = pseudocode(protocol).lines().filter(|(_, line)| !is_reached(line));
        missed.extend(lines.map(|(_, line)| format!("{protocol:?}: {}", line.text)));
    }
    assert!(
        missed.is_empty(),
        "no run reaches {missed:#?}; report a rule of each line, or add a scenario that reaches it to \
         tests/integration/engine/testdata/rare-rules.jsonl"
    );
}

#[test]
fn every_broken_variant_reports_where_it_departs_from_a_line() {
    let mut missed = Vec::new();
    for protocol in protocols() {
        for variant in protocol.variants {
            let rules = pseudocode(protocol).lines().flat_map(|(_, line)| line.rules);
            let departures: Vec<_> = rules.filter(|rule| rule.variant == Some(variant.id)).collect();
            let mut reached = BTreeSet::new();
            let random = (0..SEEDS).map(|seed| random_scenario(protocol, variant.id, seed));
            let departs = scripted_scenarios(protocol, variant.id).into_iter().chain(random).any(|scenario| {
                check_reports(&scenario, &mut reached);
                departures.iter().any(|rule| reached.contains(rule.name))
            });
            if !departs {
                missed.push(format!("{protocol:?}: {}", variant.id));
            }
        }
    }
    assert!(missed.is_empty(), "no run reports a departure of {missed:#?}");
}

#[test]
fn reporting_changes_no_run() {
    for protocol in protocols() {
        let variants = protocol.variants.iter().map(|variant| variant.id).chain(["correct"; 4]);
        for (seed, variant) in (0..).zip(variants) {
            let scenario = random_scenario(protocol, variant, seed);
            let (mut silent, mut reporting) = (world(&scenario), world(&scenario));
            while silent.events() < MAX_EVENTS && silent.step() {
                reporting.step_reporting().expect("as many events");
            }
            assert_eq!(silent.trace().hash(), reporting.trace().hash(), "{}", scenario.title);
        }
    }
}

#[test]
fn the_core_is_short_and_names_its_sections_and_only_variants_that_exist() {
    for protocol in protocols() {
        let code = pseudocode(protocol);
        let names: Vec<&str> = code.lines().flat_map(|(_, line)| line.rules).map(|rule| rule.name).collect();
        assert_eq!(names.len(), BTreeSet::from_iter(&names).len(), "{protocol:?}: two layers share the name of a rule");
        let core = code.lines().filter(|(block, _)| block.part == Part::Core);
        assert!((2..=45).contains(&core.count()), "{protocol:?}: its `pseudocode!` needs 2 to 45 `Core` lines");
        for (block, line) in code.lines() {
            assert!(
                block.part != Part::Core || !block.section.is_empty(),
                "{protocol:?}: in its `pseudocode!`, name the source’s section after the heading “{}”",
                block.heading
            );
            // A row fits the panel, and is a statement rather than the start of a sentence.
            let is_code = |row: &str| row.chars().count() <= 56 && !row.ends_with([';', '.']);
            assert!(
                line.text.lines().all(is_code) && !line.text.starts_with("   "),
                "{protocol:?}: a row of `pseudocode!` has at most 56 characters and no final stop, and a line begins \
                 with at most two spaces: {}",
                line.text
            );
        }
        let own_lines = code.lines().filter(|(block, _)| code.blocks.contains(block));
        for id in own_lines.flat_map(|(_, line)| line.variants()) {
            assert!(protocol.variants.iter().any(|variant| variant.id == id), "{protocol:?} has no {id}");
        }
    }
}

/// Returns the run of the correct protocol under the script that breaks `variant`, before its first event.
fn correct_session(protocol: &str, variant: &str) -> Session {
    let scenario = library::bug(protocol, variant).unwrap().try_scenario().unwrap();
    Session::try_new(Scenario { variant: "correct", ..scenario }).unwrap()
}

/// Runs to the next event that applies `rule`, and returns its explanation.
fn run_to(session: &mut Session, rule: &Rule) -> Explanation {
    let cursor = session.world().events();
    let number = session.next_applying(10_000, |applied| applied == rule).expect(rule.name);
    assert_eq!(session.world().events(), cursor);
    session.seek(number + 1);
    session.explain(number).unwrap()
}

#[test]
fn a_proposer_says_why_it_changes_its_value() {
    let mut session = correct_session("paxos", "own-value");
    let explanation = run_to(&mut session, &paxos::pseudocode::ADOPT_VALUE);
    let reason = explanation.reason(&paxos::pseudocode::ADOPT_VALUE).unwrap();
    assert!(reason.sentence.starts_with("I must propose “red” instead of my own “blue”: it was accepted in ballot 3,"));
    assert_eq!(reason.block.section, "§2.2");
    assert_eq!(explanation.event.node.0, 2);
    assert!(explanation.fields.contains(&("maxVal", "red".to_owned())), "{:?}", explanation.fields);
    // A past event keeps its explanation, and there is nothing to find or explain after the end of the run.
    session.run();
    assert_eq!(session.explain(explanation.number), Some(explanation));
    assert_eq!(session.next_applying(10_000, |rule| *rule == *paxos::pseudocode::ADOPT_VALUE), None);
    assert_eq!(session.explain(session.world().events()), None);
}

#[test]
fn a_voter_says_why_it_rejects_and_shows_what_changed() {
    let scenario = r#"{"version": 1, "protocol": "raft", "nodes": 3, "settings": {"pre_vote": false, "check_quorum": false},
        "network": {"model": "asynchronous", "scheduler": "manual"}, "script": [
        {"do": "fire", "node": 0, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "to": 1}},
        {"do": "deliver", "match": {"kind": "RequestVoteResponse"}},
        {"do": "fire", "node": 2, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "from": 2, "to": 1}},
        {"do": "fire", "node": 2, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "from": 2, "to": 0}, "count": "all"}],
        "stop": {"events": 100}}"#;
    let mut session = Session::try_new(Scenario::try_from_json(scenario).unwrap()).unwrap();
    let sentences = |explanation: &Explanation| -> Vec<String> {
        explanation.reasons.iter().map(|reason| reason.sentence.clone()).collect()
    };
    let second_vote = run_to(&mut session, &raft::pseudocode::ALREADY_VOTED);
    assert_eq!(sentences(&second_vote), ["refused: I have already voted for n0 in term 1"]);
    assert_eq!(second_vote.changes, []);

    let stale_log = run_to(&mut session, &raft::pseudocode::OLDER_LAST_TERM);
    assert_eq!(sentences(&stale_log)[1], "refused: the candidate's last term 0 is older than mine, 1");
    let change = |name| {
        let change = stale_log.changes.iter().find(|change| change.name == name).expect(name);
        (change.before.as_deref(), change.after.as_deref())
    };
    assert_eq!(change("role"), (Some("leader"), Some("follower")));
    assert_eq!(change("currentTerm"), (Some("1"), Some("2")));
    assert_eq!(change("matchIndex[]").1, None);
}
