//! Checks that `docs/file-formats.md` and the JSON Schemas in `www/schemas` agree with the code on the formats of
//! scenarios, histories and reports.

use consensus_engine::session::Session;
use consensus_protocols::protocol::SettingKind;
use consensus_protocols::protocols::registry;
use consensus_simulation::catalogue;
use consensus_simulation::properties::linearizable;
use consensus_simulation::scenario::preset::Preset;
use consensus_simulation::scenario::{Scenario, library};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use std::fmt::Display;

const DOCUMENT: &str = include_str!("../../../../docs/file-formats.md");

/// The JSON Schemas, with a minimal validator for the keywords that they use.
pub(super) struct Schemas {
    pub scenario: Value,
    protocols: Value,
    history: Value,
    pub challenge: Value,
    pub lesson: Value,
    pub collection: Value,
    practice_set: Value,
    exercise: Value,
}

impl Schemas {
    pub(super) fn read() -> Schemas {
        let read = |text| serde_json::from_str(text).expect("a schema in JSON");
        Schemas {
            scenario: read(include_str!("../../../../www/schemas/scenario.json")),
            protocols: protocols_schema(),
            history: read(include_str!("../../../../www/schemas/history.json")),
            challenge: read(include_str!("../../../../www/schemas/challenge.json")),
            lesson: read(include_str!("../../../../www/schemas/lesson.json")),
            collection: read(include_str!("../../../../www/schemas/collection.json")),
            practice_set: read(include_str!("../../../../www/schemas/practice-set.json")),
            exercise: read(include_str!("../../../../www/schemas/exercise.json")),
        }
    }

    /// Returns why `value` does not fit `schema`, which is a part of `root`, or `None` if it fits.
    fn mismatch(&self, root: &Value, schema: &Value, value: &Value) -> Option<String> {
        let Value::Object(rules) = schema else {
            return (schema != true).then(|| "not allowed".to_owned());
        };
        rules.iter().find_map(|(keyword, rule)| self.mismatch_of_rule(root, rules, keyword, rule, value))
    }

    fn mismatch_of_rule(
        &self,
        root: &Value,
        rules: &Map<String, Value>,
        keyword: &str,
        rule: &Value,
        value: &Value,
    ) -> Option<String> {
        let mismatch = |schema: &Value| self.mismatch(root, schema, value);
        let inside = |name: &dyn Display, schema: &Value, value: &Value| {
            self.mismatch(root, schema, value).map(|why| format!("{name}: {why}"))
        };
        let number =
            |fits: fn(&f64, &f64) -> bool| value.as_f64().is_none_or(|value| fits(&value, &rule.as_f64().unwrap()));
        let within_max = |length: Option<usize>| length.is_none_or(|length| length as u64 <= rule.as_u64().unwrap());
        let fits = match keyword {
            "$schema" | "title" | "description" | "default" | "definitions" | "enumDescriptions" | "then" => true,
            // No example has a field with a pattern.
            "pattern" => value.is_string(),
            "$ref" => {
                let address = rule.as_str().unwrap();
                let (file, pointer) = address.split_once('#').unwrap_or((address, ""));
                let root = match file {
                    "" => root,
                    "scenario.json" => &self.scenario,
                    "protocols.json" => &self.protocols,
                    "challenge.json" => &self.challenge,
                    "lesson.json" => &self.lesson,
                    "practice-set.json" => &self.practice_set,
                    "exercise.json" => &self.exercise,
                    other => panic!("there is no schema {other}"),
                };
                return self.mismatch(root, root.pointer(pointer).expect("a definition"), value);
            }
            "type" => match rule {
                Value::Array(types) => types.iter().any(|name| has_type(value, name)),
                name => has_type(value, name),
            },
            "const" => value == rule,
            "enum" => rule.as_array().unwrap().contains(value),
            "minimum" => number(f64::ge),
            "maximum" => number(f64::le),
            "maxLength" => within_max(value.as_str().map(|text| text.chars().count())),
            "minLength" => value.as_str().is_none_or(|text| text.chars().count() as u64 >= rule.as_u64().unwrap()),
            "maxItems" => within_max(value.as_array().map(Vec::len)),
            "minItems" => value.as_array().is_none_or(|items| items.len() as u64 >= rule.as_u64().unwrap()),
            "minProperties" => value.as_object().is_none_or(|fields| fields.len() as u64 >= rule.as_u64().unwrap()),
            "maxProperties" => value.as_object().is_none_or(|fields| fields.len() as u64 <= rule.as_u64().unwrap()),
            "uniqueItems" => {
                let unique = |items: &Vec<Value>| (1..items.len()).all(|index| !items[..index].contains(&items[index]));
                value.as_array().is_none_or(unique)
            }
            "items" => {
                return (0..).zip(value.as_array()?).find_map(|(index, item): (usize, _)| inside(&index, rule, item));
            }
            "required" => {
                let fields = value.as_object()?;
                let mut names = rule.as_array().unwrap().iter().map(|name| name.as_str().unwrap());
                return names.find(|name| !fields.contains_key(*name)).map(|name| format!("{name} is missing"));
            }
            "properties" => {
                let fields = rule.as_object().unwrap();
                return fields.iter().find_map(|(name, schema)| inside(name, schema, value.get(name)?));
            }
            "additionalProperties" => {
                let known = |name: &str| rules.get("properties").is_some_and(|known| known.get(name).is_some());
                let mut others = value.as_object()?.iter().filter(|(name, _)| !known(name));
                return others.find_map(|(name, value)| inside(name, rule, value));
            }
            "allOf" => return rule.as_array().unwrap().iter().find_map(mismatch),
            "anyOf" | "oneOf" => {
                let fitting = rule.as_array().unwrap().iter().filter(|schema| mismatch(schema).is_none()).count();
                let fits = fitting == 1 || keyword == "anyOf" && fitting > 1;
                return (!fits).then(|| format!("{value} fits {fitting} of the alternatives"));
            }
            "if" => return if mismatch(rule).is_none() { mismatch(&rules["then"]) } else { None },
            other => panic!("this test does not know the keyword {other}"),
        };
        (!fits).then(|| format!("{value} does not fit {keyword} {rule}"))
    }

    /// Returns why `schema`, which is one of these, rejects a file, or `None` if it accepts it.
    pub(super) fn validation_error(&self, schema: &Value, file: &Value) -> Option<String> {
        self.mismatch(schema, schema, file)
    }

    /// Returns why the schema rejects a scenario, or `None` if it accepts it.
    fn scenario_error(&self, file: &Value) -> Option<String> {
        self.mismatch(&self.scenario, &self.scenario, file)
    }

    /// Returns why the schema rejects a line of a history, or `None` if it accepts it.
    fn history_error(&self, line: &Value) -> Option<String> {
        self.mismatch(&self.history, &self.history, line)
    }
}

fn has_type(value: &Value, name: &Value) -> bool {
    match name.as_str().unwrap() {
        "null" => value.is_null(),
        "boolean" => value.is_boolean(),
        // In JSON Schema, 5.0 is an integer.
        "integer" => value.as_f64().is_some_and(|number| number.fract() == 0.0),
        "number" => value.is_number(),
        "string" => value.is_string(),
        "array" => value.is_array(),
        "object" => value.is_object(),
        other => panic!("there is no type {other}"),
    }
}

/// Returns the spans of `text` that are enclosed in backticks.
pub(super) fn quoted(text: &str) -> BTreeSet<String> {
    text.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

/// Returns the document's text between `heading` and the next heading.
fn section(heading: &str) -> &'static str {
    let start = DOCUMENT.find(&format!("\n{heading}\n")).unwrap_or_else(|| panic!("no heading {heading}"));
    let rest = &DOCUMENT[start + heading.len() + 2..];
    &rest[..rest.find("\n#").unwrap_or(rest.len())]
}

/// Returns the first two cells of each row, from those tables under `heading` whose first column is titled `column`.
fn rows(heading: &str, column: &str) -> Vec<(String, &'static str)> {
    let mut inside = false;
    let mut rows = Vec::new();
    for line in section(heading).lines() {
        inside = line.starts_with(&format!("| {column} |")) || inside && line.starts_with('|');
        if inside && let Some(row) = line.strip_prefix("| `") {
            let (name, rest) = row.split_once('`').expect("a name in backquotes");
            rows.push((name.to_owned(), rest.split(" | ").nth(1).expect("a second column")));
        }
    }
    rows
}

fn names(heading: &str, column: &str) -> BTreeSet<String> {
    rows(heading, column).into_iter().map(|(name, _)| name).filter(|name| !name.contains('.')).collect()
}

/// Returns a scenario that runs `script` under the manual scheduler.
fn manual_scenario(script: Value) -> Value {
    json!({
        "version": 1, "protocol": "raft", "nodes": 3, "network": { "model": "asynchronous", "scheduler": "manual" },
        "disk": {}, "clients": { "count": 1, "operations": 1 }, "script": script, "stop": { "events": 9 }
    })
}

/// Parses the invalid `file`, and returns the names that the error message lists after `marker`.
fn names_in_error(file: &Value, marker: &str) -> BTreeSet<String> {
    let error = Scenario::try_from_json(file.to_string()).expect_err("a file with an error").to_string();
    let (_, list) = error.split_once(marker).unwrap_or_else(|| panic!("{error}"));
    list.split(", ").map(str::to_owned).collect()
}

pub(super) fn fields(schema: &Value) -> BTreeSet<String> {
    schema["properties"].as_object().expect("properties").keys().cloned().collect()
}

#[test]
fn every_field_is_documented_and_in_the_schema() {
    let schema = Schemas::read().scenario;
    for (pointer, heading, part) in [
        ("", "## Scenario", &schema),
        ("/network", "### Network", &schema["definitions"]["network"]),
        ("/disk", "### Disk", &schema["properties"]["disk"]),
        ("/clients", "### Clients", &schema["properties"]["clients"]),
        ("/stop", "### Stop", &schema["properties"]["stop"]),
        ("/script/0/match", "### Message filter", &schema["definitions"]["match"]),
    ] {
        let mut file = manual_scenario(json!([{ "do": "drop", "match": {} }]));
        file.pointer_mut(pointer).expect(pointer)["unknown"] = json!(1);
        if pointer.is_empty() {
            // Only the scenario of a JavaScript protocol accepts every field.
            file["protocol"] = json!("javascript");
        }
        let known = names_in_error(&file, " has ");
        assert_eq!(names(heading, "field"), known, "the document, {heading}");
        assert_eq!(fields(part), known, "the schema, {heading}");
    }
}

#[test]
fn every_verb_is_documented_and_in_the_schema() {
    let schema = Schemas::read().scenario;
    let verbs = names_in_error(&manual_scenario(json!([{}])), "missing; expected one of ");
    assert_eq!(names("### Script step", "verb"), verbs);
    let steps = schema["definitions"]["step"]["oneOf"].as_array().unwrap();
    let in_schema = |verb: &str| steps.iter().find(|step| step["properties"]["do"]["const"] == verb);
    assert_eq!(steps.len(), verbs.len());
    for (verb, documented) in rows("### Script step", "verb") {
        let mut known = names_in_error(&manual_scenario(json!([{ "do": verb, "unknown": 1 }])), " has ");
        assert_eq!(fields(in_schema(&verb).expect(&verb)), known, "the schema, {verb}");
        known.retain(|name| !["do", "at_ms", "optional"].contains(&name.as_str()));
        assert_eq!(quoted(documented), known, "the document, {verb}");
    }
}

#[test]
fn every_condition_is_documented_and_in_the_schema() {
    let expect = |that: Value| manual_scenario(json!([{ "do": "expect", "that": that }]));
    let conditions = names_in_error(&expect(json!({})), "which has one of ");
    assert_eq!(names("### Condition", "condition"), conditions);
    let schema = Schemas::read().scenario;
    let forms = schema["definitions"]["condition"]["anyOf"].as_array().unwrap();
    let rows = rows("### Condition", "condition");
    for condition in conditions {
        let documented: String = rows.iter().filter(|(name, _)| *name == condition).map(|(_, more)| *more).collect();
        let fitting = forms.iter().filter(|form| form["properties"].get(&condition).is_some());
        let mut in_schema: BTreeSet<String> = fitting.flat_map(fields).collect();
        assert!(in_schema.remove(&condition), "the schema lacks {condition}");
        let known = match names_in_error(&expect(json!({ &condition: 1, "unknown": 1 })), "unknown field; ") {
            known if known.iter().any(|text| text.ends_with("no other fields")) => BTreeSet::new(),
            known => known.iter().map(|name| name.rsplit(' ').next().unwrap().to_owned()).collect(),
        };
        let known: BTreeSet<String> = known.into_iter().filter(|name| *name != condition).collect();
        assert_eq!(quoted(&documented), known, "the document, {condition}");
        if !known.is_empty() {
            assert_eq!(in_schema, known, "the schema, {condition}");
        }
    }
}

/// Returns the code blocks in `language` from the document's sections on scenarios.
fn examples(language: &str) -> Vec<&'static str> {
    let start = format!("```{language}\n");
    let (scenarios, _) = DOCUMENT.split_once("\n## Link\n").expect("the section after the scenarios");
    let blocks: Vec<&str> = scenarios.split(start.as_str()).skip(1).collect();
    blocks.into_iter().map(|block| block.split("```").next().expect("the end of a block")).collect()
}

#[test]
fn every_scenario_and_example_is_accepted_by_parser_and_schema() {
    let schemas = Schemas::read();
    let shipped = library::all().chain(library::BUGS).map(|shipped| shipped.json);
    assert!(examples("json").len() >= 5);
    for text in shipped.chain(examples("json")) {
        let file = serde_json::from_str(text).unwrap();
        let rejected = Scenario::try_from_json(text)
            .map_err(|error| error.to_string())
            .err()
            .or_else(|| schemas.scenario_error(&file));
        assert!(rejected.is_none(), "{}: {}", file["title"], rejected.unwrap());
    }
}

/// Appends the JSON pointers of `value` and of every value nested in it to `found`.
fn pointers(value: &Value, prefix: &str, found: &mut Vec<String>) {
    found.push(prefix.to_owned());
    match value {
        Value::Array(items) => {
            (0..).zip(items).for_each(|(index, item): (usize, _)| pointers(item, &format!("{prefix}/{index}"), found));
        }
        Value::Object(fields) => {
            fields.iter().for_each(|(name, value)| pointers(value, &format!("{prefix}/{name}"), found));
        }
        _ => {}
    }
}

/// Returns copies of `value` that each have one change: a replaced value, a removed field or an unknown field. Some
/// copies may still be valid.
pub(super) fn mutations(value: &Value) -> Vec<Value> {
    let replacements = [
        json!(null),
        json!(true),
        json!(-1),
        json!(0),
        json!(1),
        json!(1.5),
        json!(26),
        json!(1e9),
        json!(""),
        json!("x"),
        json!("all"),
        json!("read"),
        json!("manual"),
        json!("synchronous"),
        json!([]),
        json!([1, 0]),
        json!({}),
    ];
    let mut all = Vec::new();
    let mut all_pointers = Vec::new();
    pointers(value, "", &mut all_pointers);
    for pointer in all_pointers {
        for replacement in &replacements {
            let mut changed = value.clone();
            *changed.pointer_mut(&pointer).unwrap() = replacement.clone();
            all.push(changed);
        }
        if let Some(Value::Object(fields)) = value.pointer(&pointer) {
            for name in fields.keys().map(String::as_str).chain(["unknown"]) {
                let mut changed = value.clone();
                let fields = changed.pointer_mut(&pointer).unwrap().as_object_mut().unwrap();
                if fields.remove(name).is_none() {
                    fields.insert(name.to_owned(), json!(1));
                }
                all.push(changed);
            }
        }
    }
    all
}

#[test]
fn the_parser_rejects_what_the_schema_rejects() {
    let schemas = Schemas::read();
    let steps = json!([
        { "at_ms": 1, "do": "propose", "node": 0, "value": "x" }, { "do": "restart", "node": 0, "disk": "lost" },
        { "do": "partition", "groups": [[0], [1, 2]] }, { "do": "cut", "from": 1, "to": 0 }, { "do": "heal" },
        { "do": "delay", "match": { "from": 1, "to": 2, "kind": "AppendEntries", "skip": 1 }, "count": "all", "by_ms": 3 },
        { "do": "slow", "node": 2, "to": 0, "by_ms": 9 }, { "do": "skew", "node": 2, "by_ms": -9, "ppm": 4 },
        { "do": "destabilize", "min_ms": 3, "max_ms": 4, "share": 0.5 }, { "do": "stabilize" },
        { "do": "start-adversary" }, { "do": "stop-adversary" },
        { "do": "fire", "node": 0, "timer": "Heartbeat", "optional": true },
        { "do": "propose", "node": "leader", "value": "x", "retry": false },
        { "do": "expect", "that": { "never": { "leader": 1, "epoch": 2 }, "from_ms": 1, "to_ms": 2 } },
        { "do": "expect", "that": { "all": [{ "node": "any", "logged": "x", "position": 1 }, { "node": 1, "is": "up" }] } },
        { "do": "expect", "that": { "any": [{ "property": "Validity", "is": "holds" }, { "events": { "at_least": 1 } }] } },
        { "do": "expect", "that": { "any": [{ "stalled": "any" }, { "broken": "majority up" }, { "lists": "equal" }] } }
    ]);
    let mut rejected = 0;
    let files =
        examples("json").into_iter().map(|text| serde_json::from_str(text).unwrap()).chain([manual_scenario(steps)]);
    for file in files.flat_map(|file| mutations(&file)).filter(|file| schemas.scenario_error(file).is_some()) {
        rejected += 1;
        assert!(Scenario::try_from_json(file.to_string()).is_err(), "the parser accepts {file}");
    }
    assert!(rejected > 1000, "only {rejected} files are refused by the schema");
}

#[test]
fn parser_and_schema_agree_on_histories() {
    let (schemas, document) = (Schemas::read(), include_str!("../../../../docs/histories.md"));
    let block = |language: &str| {
        let (_, rest) = document.split_once(&format!("```{language}\n")).expect("an example");
        rest.split("```").next().expect("the end of a block")
    };
    linearizable::parse(block("jsonl")).expect("the history of the document");
    for line in block("jsonl").lines() {
        assert_eq!(schemas.history_error(&serde_json::from_str(line).unwrap()), None, "{line}");
    }
    // The parser accepts more than the schema, to read other tools' files. Both must reject these invalid lines.
    for line in [
        json!({"type": "invoke", "f": "read"}),
        json!({"process": -1, "type": "invoke", "f": "read"}),
        json!({"process": 0, "type": "begin", "f": "read"}),
        json!({"process": 0, "type": "invoke"}),
        json!({"process": 0, "type": "invoke", "f": "add", "value": 1}),
        json!({"process": 0, "type": "invoke", "f": "write"}),
        json!({"process": 0, "type": "invoke", "f": "write", "value": {}}),
        json!({"process": 0, "type": "invoke", "f": "cas", "value": [1]}),
        json!({"process": 0, "type": "invoke", "f": "cas", "value": [1, 2], "result": true}),
        json!({"process": 0, "type": "invoke", "f": "append", "value": 1}),
        json!({"process": 0, "type": "invoke", "f": "read", "key": []}),
    ] {
        assert!(schemas.history_error(&line).is_some() && linearizable::parse(&line.to_string()).is_err(), "{line}");
    }
    for field in fields(&schemas.history) {
        assert!(section("## History entry").contains(&format!("\n| `{field}` | ")), "{field} is not documented");
    }
    let history = linearizable::parse(block("edn")).unwrap();
    let verdict = linearizable::check(&history);
    let mut printed = json!(verdict);
    printed["notes"] = json!(linearizable::notes(&history, &verdict.witness));
    assert_eq!(printed, serde_json::from_str::<Value>(block("json")).unwrap());
}

/// Adds the names of all fields nested in `value` to `found`.
fn keys(value: &Value, found: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| keys(item, found)),
        Value::Object(fields) => {
            found.extend(fields.keys().cloned());
            fields.values().for_each(|value| keys(value, found));
        }
        _ => {}
    }
}

#[test]
fn every_field_of_the_report_is_documented() {
    let documented = quoted(section("## Report"));
    for name in ["raft-first-run", "raft-no-quorum", "raft-split-brain"] {
        let mut session = Session::try_new(library::shipped(name).unwrap().try_scenario().unwrap()).unwrap();
        session.seek(2500);
        let mut report: Value = serde_json::from_str(&session.report().json()).unwrap();
        // Ignore these keys, which are the protocol's message kinds.
        report["messages"] = report["messages"].as_object().unwrap().values().cloned().collect();
        // Ignore the protocol-specific names of settings.
        report["settings"].take();
        // Ignore the protocol-specific names of variables.
        report["nodes"].as_array_mut().unwrap().iter_mut().for_each(|node| drop(node["variables"].take()));
        let mut found = BTreeSet::new();
        keys(&report, &mut found);
        let missing: Vec<_> = found.difference(&documented).collect();
        assert!(missing.is_empty(), "{missing:?}");
    }
}

/// Returns what each protocol adds to the schema of a scenario: its variants, settings, messages and timers.
pub(super) fn protocols_schema() -> Value {
    let catalogue: Value = serde_json::from_str(&catalogue::json()).unwrap();
    let protocols = catalogue["protocols"].as_array().unwrap();
    let column = |list: &Value, name: &str| -> Value {
        list.as_array().unwrap().iter().map(|entry| entry[name].clone()).collect()
    };
    let column_with = |name: &str, last: &str| -> Value {
        protocols.iter().map(|protocol| protocol[name].clone()).chain([json!(last)]).collect()
    };
    let setting = |setting: &Value| {
        let mut schema = json!({ "description": setting["about"], "default": setting["default"] });
        let bounds = json!({ "type": "integer", "minimum": setting["min"], "maximum": setting["max"] });
        let more = match setting["type"].as_str().unwrap() {
            "flag" => json!({ "type": "boolean" }),
            "integer" => bounds,
            _ => json!({ "type": "array", "minItems": 2, "maxItems": 2, "items": bounds }),
        };
        schema.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        (setting["name"].as_str().unwrap().to_owned(), schema)
    };
    let cases = protocols.iter().map(|protocol| {
        let mut settings: Map<_, _> = protocol["settings"].as_array().unwrap().iter().map(setting).collect();
        let known = registry::ALL.iter().find(|known| protocol["id"] == known.id).unwrap();
        for list in known.model().lists {
            let SettingKind::Integer { min, max, .. } = list.kind else { panic!("a list holds integers") };
            let items = json!({ "type": "integer", "minimum": min, "maximum": max });
            let schema = json!({ "description": list.about, "type": "array", "maxItems": 100, "items": items });
            settings.insert(list.name.to_owned(), schema);
        }
        let presets = Preset::of(protocol["id"].as_str().unwrap());
        let (ids, texts): (Vec<_>, Vec<_>) = presets.map(|preset| (preset.id, preset.about)).unzip();
        if !ids.is_empty() {
            settings.insert("preset".to_owned(), json!({ "enum": ids, "enumDescriptions": texts }));
        }
        let mut step = json!({
            "timer": { "enum": protocol["timers"] },
            "match": { "properties": { "kind": { "enum": protocol["messages"] } } }
        });
        if protocol["values"] != json!([]) {
            step["value"] = json!({ "enum": protocol["values"] });
        }
        json!({
            "if": { "required": ["protocol"], "properties": { "protocol": { "const": protocol["id"] } } },
            "then": { "properties": {
                "variant": {
                    "enum": column(&protocol["variants"], "id"),
                    "enumDescriptions": column(&protocol["variants"], "title")
                },
                "settings": { "properties": settings, "additionalProperties": false },
                "script": { "items": { "properties": step } }
            } }
        })
    });
    json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "What each protocol adds to a scenario. Written by `cargo xtask update`.",
        "properties": { "protocol": {
            "enum": column_with("id", "javascript"),
            "enumDescriptions": column_with("about", "Your own protocol, in the field `code`.")
        } },
        "allOf": cases.collect::<Vec<_>>()
    })
}

#[test]
fn the_schema_of_the_protocols_is_up_to_date() {
    let text = serde_json::to_string_pretty(&protocols_schema()).unwrap() + "\n";
    super::compare_or_update("www/schemas/protocols.json", &text);
}
