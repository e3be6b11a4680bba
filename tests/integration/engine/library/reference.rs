//! Generates the tables of `docs/file-formats.md` from the JSON Schemas in `www/schemas`.
//!
//! The text between `<!-- schema ADDRESS -->` and `<!-- end -->` describes the schema at that address, such as
//! `scenario.json#/definitions/network`. Other tables link to the heading above it.

use super::documents::document;
use super::scenario_format::protocols_schema;
use serde_json::Value;

const START: &str = "<!-- schema ";
const END: &str = "<!-- end -->";
/// The fields of a condition's time window, which the page describes once, below the table of conditions.
const WINDOW_FIELDS: [&str; 3] = ["from_ms", "to_ms", "for_ms"];
/// The settings that the page explains under "Settings by example".
const SETTINGS_WITH_EXAMPLES: [&str; 4] = ["`preset`", "`ballots`", "`proposers`", "`second_face`"];

/// A part of a schema, with its address.
struct Subschema {
    address: String,
    schema: Value,
}

impl Subschema {
    fn read(address: &str) -> Subschema {
        let (file, pointer) = address.split_once('#').expect("a file and a pointer");
        let root = match file {
            "protocols.json" => protocols_schema(),
            _ => serde_json::from_str(&document(&format!("../www/schemas/{file}"))).expect("a schema"),
        };
        Subschema { address: address.to_owned(), schema: root.pointer(pointer).expect(address).clone() }
    }

    fn child(&self, path: &str) -> Option<Subschema> {
        let schema = self.schema.pointer(&format!("/{path}"))?.clone();
        Some(Subschema { address: format!("{}/{path}", self.address), schema })
    }

    /// Returns the subschema that this one's `$ref` points to, if any.
    fn target(&self) -> Option<Subschema> {
        let address = self.schema["$ref"].as_str().or(self.schema["allOf"][0]["$ref"].as_str())?;
        let file = if address.starts_with('#') { self.address.split('#').next()? } else { "" };
        Some(Subschema::read(&format!("{file}{address}")))
    }

    fn fields(&self) -> Vec<(String, Subschema)> {
        let names = self.schema["properties"].as_object().into_iter().flat_map(|fields| fields.keys());
        names.filter_map(|name| Some((name.clone(), self.child(&format!("properties/{name}"))?))).collect()
    }

    fn alternatives(&self) -> Vec<Subschema> {
        let children_of =
            |keyword: &'static str| (0..).map_while(move |index| self.child(&format!("{keyword}/{index}")));
        children_of("anyOf").chain(children_of("oneOf")).collect()
    }

    fn description(&self) -> String {
        let own = self.schema["description"].as_str().map(str::to_owned);
        own.or_else(|| self.target().map(|target| target.description())).unwrap_or_default()
    }
}

/// Formats a value for a table: numbers with thousands separators, and anything else in backticks.
fn literal(value: &Value) -> String {
    match value {
        Value::String(word) => format!("`{word}`"),
        Value::Number(number) => {
            let mut digits = number.to_string();
            let first = usize::from(digits.starts_with('-')) + 1;
            (first..digits.len().saturating_sub(2)).rev().step_by(3).for_each(|index| digits.insert(index, ','));
            digits
        }
        other => format!("`{other}`"),
    }
}

fn table(header: &[&str], rows: &[Vec<String>]) -> String {
    let lines = rows.iter().map(|cells| format!("| {} |\n", cells.join(" | "))).collect::<String>();
    format!("| {} |\n|{}\n{lines}\n", header.join(" | "), "---|".repeat(header.len()))
}

/// The addresses that have a section in the page, each with the link to it.
struct Sections(Vec<(String, String)>);

impl Sections {
    fn of(page: &str) -> Sections {
        let mut sections = Vec::new();
        let mut heading = "";
        for line in page.lines() {
            if line.starts_with('#') {
                heading = line.trim_start_matches(['#', ' ']);
            } else if let Some(address) = line.strip_prefix(START) {
                let title = heading.to_lowercase();
                let link = format!("[{title}](#{})", title.replace(' ', "-"));
                sections.push((address.trim_end_matches(" -->").to_owned(), link));
            }
        }
        Sections(sections)
    }

    fn link(&self, part: &Subschema) -> Option<String> {
        self.0.iter().find(|(address, _)| *address == part.address).map(|(_, link)| link.clone())
    }

    /// Returns the type of a part with its bounds, or the link to its section.
    fn type_text(&self, part: &Subschema) -> String {
        let schema = &part.schema;
        if let Some(link) = self.link(part).or_else(|| part.target().map(|target| self.type_text(&target))) {
            return link;
        }
        let values = schema["enum"].as_array().into_iter().flatten().chain(schema.get("const"));
        let values: Vec<String> = values.map(literal).collect();
        if !values.is_empty() {
            return values.join(", ");
        }
        let bound = |keyword: &str| schema.get(keyword).map(literal);
        let describe_max =
            |keyword, unit| bound(keyword).map(|max| format!(" (up to {max} {unit})")).unwrap_or_default();
        let describe_type = |name: &Value| match (name.as_str().expect("a type"), bound("minimum"), bound("maximum")) {
            ("integer" | "number", Some(low), Some(high)) => format!("{low} to {high}"),
            ("string", ..) => format!("string{}", describe_max("maxLength", "characters")),
            ("array", ..) if schema["items"]["type"] == "array" => "array of arrays".to_owned(),
            ("array", ..) => {
                let items = part.child("items").map(|items| format!(", each item: {}", self.type_text(&items)));
                let length = match bound("minItems") {
                    Some(length) if schema["minItems"] == schema["maxItems"] => format!(" ({length} items)"),
                    _ => describe_max("maxItems", "items"),
                };
                format!("array{length}{}", items.unwrap_or_default())
            }
            (name, ..) => name.to_owned(),
        };
        let kinds: Vec<String> = match &schema["type"] {
            Value::Null => part.alternatives().iter().map(|alternative| self.type_text(alternative)).collect(),
            Value::Array(names) => names.iter().map(describe_type).collect(),
            name => vec![describe_type(name)],
        };
        let has_compound_kind = kinds.iter().any(|kind| kind.contains(", "));
        if kinds.len() > 1 && has_compound_kind {
            return format!("one of:<br>• {}", kinds.join("<br>• "));
        }
        kinds.join(" or ")
    }

    fn type_text_with_default(&self, part: &Subschema) -> String {
        let default = part.schema.get("default").filter(|default| *default != "");
        self.type_text(part) + &default.map(|default| format!("; default {}", literal(default))).unwrap_or_default()
    }

    /// Returns a row for each field, followed by the rows of its own fields unless it has a section.
    fn field_rows(&self, part: &Subschema, prefix: &str) -> Vec<Vec<String>> {
        let mut rows = Vec::new();
        for (name, field) in part.fields() {
            let is_required =
                part.schema["required"].as_array().is_some_and(|names| names.contains(&name.as_str().into()));
            let kind = self.type_text_with_default(&field) + if is_required { " <br>(required)" } else { "" };
            let mut meaning = field.description();
            if self.link(&field).is_some() || field.schema["description"].is_null() {
                meaning.truncate(meaning.find(". ").map_or(meaning.len(), |end| end + 1));
            }
            rows.push(vec![format!("`{prefix}{name}`"), kind, meaning]);
            rows.extend(self.inner_rows(&field, &format!("{prefix}{name}")));
        }
        rows
    }

    /// Returns the rows for the fields nested in `part`, unless it has its own section.
    fn inner_rows(&self, part: &Subschema, path: &str) -> Vec<Vec<String>> {
        if self.link(part).is_some() {
            return Vec::new();
        }
        let mut rows = self.field_rows(part, &format!("{path}."));
        rows.extend(part.child("items").iter().flat_map(|items| self.inner_rows(items, &format!("{path}[]"))));
        let objects = part.alternatives().into_iter().filter(|_| part.schema["type"].is_null());
        rows.extend(objects.flat_map(|object| self.inner_rows(&object, path)));
        rows
    }

    /// Returns the row for one alternative (`form`) of a script step or a condition. An alternative without a required
    /// field gets one row per field.
    fn form_rows(&self, form: &Subschema) -> Vec<Vec<String>> {
        let verb = form.schema["properties"]["do"]["const"].as_str();
        let Some(name) = verb.or(form.schema["required"][0].as_str()) else {
            let row =
                |(name, field): (String, Subschema)| vec![format!("`{name}`"), "–".to_owned(), field.description()];
            return form.fields().into_iter().map(row).collect();
        };
        let (mut names, mut meaning) = (Vec::new(), vec![form.description()]);
        for (field_name, field) in form.fields() {
            if verb.is_some() && ["do", "at_ms", "optional"].contains(&field_name.as_str()) {
                continue;
            }
            let description = field.description();
            let has_details = field.schema["enum"].is_array() || field.target().is_none() && !description.is_empty();
            if has_details && !WINDOW_FIELDS.contains(&field_name.as_str()) {
                let kind = self.type_text_with_default(&field);
                meaning.push(format!("<br>`{field_name}`: {kind}. {description}").trim_end().to_owned());
            }
            if field_name != name {
                names.push(format!("`{field_name}`"));
            }
        }
        let names = if names.is_empty() { "–".to_owned() } else { names.join(", ") };
        vec![vec![format!("`{name}`"), names, meaning.join(" ").trim_start().trim_start_matches("<br>").to_owned()]]
    }

    /// Returns a row for each setting. Protocols with the same setting share its row.
    fn setting_rows(&self, protocols: &Subschema) -> Vec<Vec<String>> {
        let mut rows: Vec<Vec<String>> = Vec::new();
        for case in (0..).map_while(|index| protocols.child(&format!("allOf/{index}"))) {
            let id = literal(&case.schema["if"]["properties"]["protocol"]["const"]);
            for mut row in self.field_rows(&case.child("then/properties/settings").expect("settings"), "") {
                if SETTINGS_WITH_EXAMPLES.contains(&row[0].as_str()) {
                    row[2] = format!("{} See [Settings by example](#settings-by-example).", row[2]).trim().to_owned();
                }
                match rows.iter_mut().find(|earlier| earlier[1..] == row) {
                    Some(earlier) => earlier[0] += &format!(", {id}"),
                    None => {
                        row.insert(0, id.clone());
                        rows.push(row);
                    }
                }
            }
        }
        rows
    }

    /// Generates the Markdown that describes the schema at `address`.
    fn text(&self, address: &str) -> String {
        let part = Subschema::read(address);
        let forms = || part.alternatives().iter().flat_map(|form| self.form_rows(form)).collect::<Vec<_>>();
        let mut rows = self.field_rows(&part, "");
        let table = match address {
            "protocols.json#" => return table(&["protocol", "setting", "type", "meaning"], &self.setting_rows(&part)),
            "scenario.json#/definitions/condition" => table(&["condition", "fields", "meaning"], &forms()),
            "scenario.json#/definitions/step" => {
                let shared = ["at_ms", "optional", "node", "count"].map(|name| {
                    let field = Subschema::read(&format!("scenario.json#/definitions/{name}"));
                    vec![format!("`{name}`"), self.type_text_with_default(&field), field.description()]
                });
                table(&["verb", "fields", "effect"], &forms()) + &table(&["field", "type", "meaning"], &shared)
            }
            _ if rows.is_empty() => String::new(),
            _ if rows.iter().all(|row| row[1].is_empty()) => {
                rows.iter_mut().for_each(|row| drop(row.remove(1)));
                table(&["field", "meaning"], &rows)
            }
            _ => table(&["field", "type", "meaning"], &rows),
        };
        format!("{}\n\n{table}", part.description()).trim_start().to_owned()
    }
}

#[test]
fn the_reference_of_the_file_formats_is_up_to_date() {
    let page = document("file-formats.md");
    let sections = Sections::of(&page);
    let mut parts = page.split(START);
    let mut text = parts.next().expect("an introduction").to_owned();
    for part in parts {
        let (address, rest) = part.split_once(" -->").expect("an address");
        let (_, after) = rest.split_once(END).expect("the end of the generated text");
        text += &format!("{START}{address} -->\n\n{}{END}{after}", sections.text(address));
    }
    super::compare_or_update("docs/file-formats.md", &text);
}
