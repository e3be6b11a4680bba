//! Checks that the variables and messages declared in the pseudocode match those that the state inspector shows, and
//! that whenever a handler changes a variable, one of the pseudocode lines that it reports writes that variable.

use super::{protocols, pseudocode, random_scenario, scripted_scenarios, world};
use consensus_protocols::protocol::pseudocode::{Declaration, Declared};
use consensus_protocols::protocol::{NodeId, Variable};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{EventKind, World};
use std::collections::BTreeSet;

/// The number of random runs of each protocol.
const SEEDS: u64 = 40;
/// The maximum number of events per run.
const MAX_EVENTS: u32 = 1500;

/// Volatile variables that only pace messages or timeouts. The lines describe them in words.
const UNDECLARED: &[&str] = &["heard since check", "in flight", "probing", "lease until", "queue", "state transfer"];
/// Variables that are declared as functions of another one, and change with it.
const DERIVED: &[(&str, &str)] = &[("op-number", "log"), ("client-table", "log")];

/// Returns whether `text` writes the variable: by "name ← …", "name[i] ← …" or "other, name ← …", by adding or appending
/// "to name", or by removing or deleting "from name".
fn writes(text: &str, name: &str) -> bool {
    let name = name.trim_end_matches("[]");
    let assigns = |statement: &str| {
        let Some((targets, _)) = statement.split_once(" ←") else { return false };
        let targets = targets.trim_start_matches("otherwise ").trim_start_matches("then ");
        targets.split(", ").any(|target| target.split('[').next() == Some(name))
    };
    let changes = |statement: &str, verbs: [&str; 2], preposition: &str| {
        let object = format!(" {preposition} {name}");
        let ends_at_word_boundary =
            |offset: usize| !statement[offset + object.len()..].starts_with(|c: char| c.is_alphanumeric() || c == '-');
        verbs.iter().any(|verb| statement.trim_start_matches("otherwise ").starts_with(verb))
            && statement.match_indices(&object).any(|(offset, _)| ends_at_word_boundary(offset))
    };
    text.split([';', ':', '\n']).map(str::trim).any(|statement| {
        assigns(statement)
            || changes(statement, ["add ", "append "], "to")
            || changes(statement, ["remove ", "delete "], "from")
    })
}

/// Returns whether the inspector's `value` is the declared `initial` one. "[0, …]" stands for a list of zeros.
fn is_initial(value: &str, initial: &str) -> bool {
    match initial.strip_prefix('[').and_then(|list| list.strip_suffix(", …]")) {
        Some(item) => value.trim_matches(['[', ']']).split(", ").all(|element| element == item),
        None => value == initial || value.is_empty() && initial == "[]",
    }
}

/// Returns what the inspector shows of `node`, its role included.
fn variables(world: &World, node: NodeId) -> Vec<Variable> {
    let role = world.cluster().summary(node).map(|summary| Variable {
        name: "role",
        value: summary.role.into(),
        durable: false,
    });
    role.into_iter().chain(world.cluster().variables(node, &|value| value.0.to_string())).collect()
}

/// Finds a declaration among `all`, which come with their names because reading a name is slow.
fn find<'a>(all: &'a [(&str, Declaration)], kind: Declared, name: &str) -> Option<&'a Declaration> {
    all.iter().find(|(other, declared)| declared.kind == kind && *other == name).map(|(_, declared)| declared)
}

/// The variables, message fields and mismatches seen in the runs of one protocol.
#[derive(Default)]
struct Findings {
    variables: BTreeSet<&'static str>,
    /// The kind of a message, and one of its fields.
    fields: BTreeSet<(&'static str, &'static str)>,
    mismatches: BTreeSet<String>,
}

impl Findings {
    fn run(&mut self, scenario: &Scenario) {
        let code = pseudocode(scenario.protocol);
        let all: Vec<_> = code.declarations().into_iter().map(|declared| (declared.name(), declared)).collect();
        let setup = scenario.setup();
        let mut world = world(scenario);
        let mut states = vec![Vec::new(); usize::from(scenario.nodes)];
        let mut next_message_id = 0;
        while world.events() < MAX_EVENTS
            && let Some(applied) = world.step_reporting()
        {
            let event = world.trace().events[world.events() as usize - 1];
            if !event.runs_handler() {
                continue;
            }
            let applied_lines: Vec<&str> =
                applied.iter().filter_map(|step| code.line_of(step.rule)).map(|(_, line)| line.text).collect();
            let before = std::mem::replace(&mut states[event.node.index()], variables(&world, event.node));
            for variable in &states[event.node.index()] {
                let name = variable.name;
                self.variables.insert(name);
                let kind = if variable.durable { Declared::Durable } else { Declared::Volatile };
                let Some(declared) = find(&all, kind, name) else {
                    // Most protocols derive the role from other variables.
                    if variable.durable || !(name == "role" || UNDECLARED.contains(&name)) {
                        self.mismatches.insert(format!("{name} is not declared as {kind:?}"));
                    }
                    continue;
                };
                let unchanged = match event.kind {
                    EventKind::Start if variable.durable && event.aux == 1 => true,
                    EventKind::Start => declared.initial().is_some_and(|initial| is_initial(&variable.value, initial)),
                    _ => before.contains(variable),
                };
                let source = DERIVED.iter().find(|(derived, _)| *derived == name).map_or(name, |(_, source)| source);
                let is_written = || declared.exists(&setup) && applied_lines.iter().any(|text| writes(text, source));
                if !unchanged && !is_written() {
                    let rules: BTreeSet<&str> = applied.iter().map(|step| step.rule.name).collect();
                    self.mismatches.insert(format!("{name} changes, but no line of {rules:?} writes it"));
                }
            }
            next_message_id = self.read_messages(&world, &all, next_message_id);
        }
    }

    /// Reads the messages in flight from the id `first` on, and returns the id after the last one.
    fn read_messages(&mut self, world: &World, all: &[(&str, Declaration)], first: u32) -> u32 {
        let (scenario, mut next) = (world.scenario(), first);
        for (slot, flight) in world.in_flight().filter(|(_, flight)| flight.id >= first) {
            next = next.max(flight.id + 1);
            let kind = scenario.protocol.message_kinds()[usize::from(flight.kind)].name;
            let declared = find(all, Declared::Message, kind);
            let declared = declared.filter(|declared| declared.exists(&scenario.setup()));
            for (field, _) in world.cluster().message_fields(slot, &|_| String::new()) {
                self.fields.insert((kind, field));
                if !declared.is_some_and(|declared| declared.fields().any(|declared_field| declared_field == field)) {
                    self.mismatches.insert(format!("{field} of {kind} is not declared"));
                }
            }
        }
        next
    }

    fn check_shown(&mut self, declared: &Declaration) {
        let name = declared.name();
        if matches!(declared.kind, Declared::Durable | Declared::Volatile) && !self.variables.contains(name) {
            self.mismatches.insert(format!("the inspector never shows {name}"));
        }
        for field in declared.fields().filter(|field| !self.fields.contains(&(name, *field))) {
            self.mismatches.insert(format!("the inspector never shows {field} of {name}"));
        }
    }
}

#[test]
fn every_write_has_a_reported_line_and_the_declarations_match_the_inspector() {
    let mut mismatches = Vec::new();
    for protocol in protocols() {
        let mut findings = Findings::default();
        let random = (0..SEEDS).map(|seed| random_scenario(protocol, "correct", seed));
        random.chain(scripted_scenarios(protocol, "correct")).for_each(|scenario| findings.run(&scenario));
        let declarations = pseudocode(protocol).declarations();
        declarations.iter().for_each(|declared| findings.check_shown(declared));
        for kind in [Declared::Assumption, Declared::Durable, Declared::Message] {
            assert!(declarations.iter().any(|declared| declared.kind == kind), "{protocol:?} declares no {kind:?}");
        }
        mismatches.extend(findings.mismatches.iter().map(|mismatch| format!("{}: {mismatch}", protocol.id)));
    }
    assert!(
        mismatches.is_empty(),
        "{}\nThe declarations in `pseudocode!` must match `Inspect::variables` and `Message::data`. A line writes a \
         variable with “name ← …”, “append … to name” or “remove … from name”. The start writes \
         each variable that lacks its declared initial value, as in “log = []”.",
        mismatches.join("\n")
    );
}

#[test]
fn a_line_that_only_reads_a_variable_does_not_write_it() {
    assert!(writes("if b > maxBal: maxBal ← b", "maxBal") && writes("a, nextIndex[f] ← 1", "nextIndex[]"));
    assert!(writes("otherwise append m to log;\nstop", "log") && writes("remove f from ACK-E of", "ACK-E of"));
    assert!(!writes("if b < maxBal: b ← maxBal", "maxBal") && !writes("send it to log", "log"));
    assert!(!writes("view-number on disk ← v", "view-number") && !writes("add it to logs", "log"));
}
