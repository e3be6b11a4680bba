//! Writes the TypeScript types of scenarios and conditions from the JSON Schemas.
//!
//! The alternatives of a schema become one interface with optional fields: TypeScript widens `"crash"` to `string` in a
//! variable, so it could not tell the alternatives apart. `src/browser/js/types.d.ts` defines `Field`, `Fields` and `List`.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The definitions that get an interface of their own.
const NAMED: [(&str, &str); 2] = [("#/definitions/step", "Step"), ("#/definitions/condition", "Condition")];

/// The union of the types that the schemas allow for one value.
#[derive(Default)]
struct Shape {
    name: Option<&'static str>,
    descriptions: BTreeSet<String>,
    scalars: BTreeSet<String>,
    fields: BTreeMap<String, Shape>,
    items: Option<Box<Shape>>,
}

fn read(file: &str) -> Value {
    let path = format!("{}/../../www/schemas/{file}", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap()
}

impl Shape {
    fn add(&mut self, schema: &Value, root: &Value) {
        let list = |keyword: &str| schema[keyword].as_array().into_iter().flatten();
        match schema["$ref"].as_str() {
            Some(address) if !address.starts_with('#') => self.add(&read(address), root),
            Some(address) => match NAMED.iter().find(|(named_address, _)| *named_address == address) {
                Some((_, name)) => self.name = Some(name),
                None => self.add(root.pointer(&address[1..]).unwrap(), root),
            },
            None => {}
        }
        self.scalars.extend(list("enum").chain(schema.get("const")).map(Value::to_string));
        match schema["type"].as_str() {
            Some("integer") => _ = self.scalars.insert("number".to_owned()),
            Some(scalar @ ("number" | "string" | "boolean")) => _ = self.scalars.insert(scalar.to_owned()),
            _ => {}
        }
        for (name, field) in schema["properties"].as_object().into_iter().flatten() {
            let shape = self.fields.entry(name.clone()).or_default();
            shape.descriptions.extend(field["description"].as_str().map(str::to_owned));
            shape.add(field, root);
        }
        if let Some(items) = schema.get("items") {
            self.items.get_or_insert_default().add(items, root);
        }
        for part in list("allOf").chain(list("anyOf")).chain(list("oneOf")).chain(schema.get("then")) {
            self.add(part, root);
        }
    }

    fn has_fields(&self) -> bool {
        self.name.is_some() || !self.fields.is_empty()
    }

    fn typescript(&self, indent: &str) -> String {
        // Omit `string` from a union with string literals, or editors would not suggest the literals.
        let has_string_literals = self.scalars.iter().any(|scalar| scalar.starts_with('"'));
        let scalars = self.scalars.iter().filter(|scalar| !has_string_literals || *scalar != "string").cloned();
        let scalars = scalars.collect::<Vec<_>>().join(" | ");
        match (self.name, &self.items) {
            (Some(name), _) => format!("Fields<{name}>"),
            (_, Some(items)) if items.has_fields() => format!("List<{}>", items.typescript(indent)),
            (_, Some(items)) => format!("Field<readonly {}[]>", items.typescript(indent)),
            _ if self.fields.is_empty() => format!("Field<{scalars}>"),
            _ if scalars.is_empty() => format!("Fields<{}>", self.body(indent)),
            _ => format!("{scalars} | Fields<{}>", self.body(indent)),
        }
    }

    fn body(&self, indent: &str) -> String {
        let inner = format!("{indent}  ");
        let field = |(name, shape): (&String, &Shape)| {
            // Where the alternatives describe a field differently, no description is true of all.
            let description = if shape.descriptions.len() == 1 { shape.descriptions.first() } else { None };
            let comment = description.map_or(String::new(), |text| format!("{inner}/** {text} */\n"));
            format!("{comment}{inner}{name}?: {};\n", shape.typescript(&inner))
        };
        format!("{{\n{}{indent}}}", self.fields.iter().map(field).collect::<String>())
    }
}

#[test]
fn the_typescript_of_scenarios_is_up_to_date() {
    let root = read("scenario.json");
    let mut text =
        "// Written by `cargo xtask update` from www/schemas. docs/file-formats.md describes the fields.\n".to_owned();
    for (address, name) in [("#", "Scenario")].into_iter().chain(NAMED) {
        let mut shape = Shape::default();
        shape.add(root.pointer(&address[1..]).unwrap(), &root);
        text += &format!("\nexport interface {name} {}\n", shape.body(""));
    }
    super::compare_or_update("src/browser/js/scenario.d.ts", &text);
}
