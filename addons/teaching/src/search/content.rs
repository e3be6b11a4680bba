//! Fills the search index with the playground's content: glossary terms, protocols, scenarios, lessons and the manual.

use super::item::{Item, Kind, Target};
use super::{Index, words};
use crate::learning::course::pages;
use crate::practice::KINDS;
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::learning::{Challenge, Lesson};
use consensus_presentation::glossary::ENTRIES;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::pseudocode::{Part, Switch};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::library;
use consensus_views::setup::setting_words;
use serde_json::Value;

impl Default for Index {
    fn default() -> Index {
        Index::new()
    }
}

impl Index {
    /// Returns the index of the terms, protocols, algorithms, settings, scenarios and kinds of practice question.
    pub fn new() -> Index {
        let mut index = Index { items: Vec::new(), vocabulary: Default::default() };
        for entry in ENTRIES {
            let names: Vec<&str> = entry.other_names().chain([entry.term]).collect();
            let item = Item::new(Kind::Term, Target::Term(entry.id), entry.term, entry.meaning);
            let context = if entry.further_reading().is_some() { words::NOT_SIMULATED } else { "" };
            index.add(item.with_context(context).with_name(without_parenthetical(entry.term)).with_aliases(&names));
        }

        for kind in KINDS {
            let item = Item::new(Kind::Practice, Target::Practice(kind.id), kind.title, kind.about);
            let keywords = format!("{} {}", kind.id, words::PRACTICE_KEYWORDS);
            index.add(item.with_context(kind.topic).with_keywords(&keywords));
        }

        for (label, about) in words::RUN_SETTINGS {
            let target = Target::Setting { protocol: None, label: (*label).to_owned() };
            index.add(Item::new(Kind::Setting, target, label, about).with_context(setting_words::TITLE));
        }
        registry::ALL.iter().for_each(|protocol| index.add_protocol(protocol));
        library::all().chain(library::BUGS).for_each(|shipped| index.add_scenario(shipped));
        index
    }

    /// Adds a protocol, its settings and each line of its pseudocode.
    fn add_protocol(&mut self, protocol: &'static AnyProtocol) {
        let (id, title) = (protocol.id, protocol.title);
        let about = format!("{} {}", protocol.about, consensus_views::protocols::view(protocol).in_practice);
        self.add(Item::new(Kind::Protocol, Target::Protocol(id), title, about.trim_end()).with_keywords(id));
        for setting in protocol.settings {
            let label = setting_words::label(setting.name);
            let target = Target::Setting { protocol: Some(id), label: label.clone() };
            let item = Item::new(Kind::Setting, target, &label, setting.about);
            self.add(item.with_name(setting.name).with_context(title));
        }
        for (block, line) in protocol.pseudocode().into_iter().flat_map(|code| code.lines()) {
            // The line appears only while this setting is on.
            let needs = match (block.part, line.switch) {
                (Part::Extension(setting), _) | (_, Some(Switch::With(setting))) => Some(setting),
                _ => None,
            };
            let text = line.text.split_whitespace().collect::<Vec<_>>().join(" ");
            let item =
                Item::new(Kind::Line, Target::Line { protocol: id, line: line.id(), needs }, block.heading, &text);
            self.add(item.without_name().with_keywords(block.heading).with_context(title));
        }
    }

    /// Adds a scenario under its own title, and again under each glossary term that uses it as an example.
    fn add_scenario(&mut self, shipped: &library::Shipped) {
        let Ok(scenario) = shipped.try_scenario() else { return };
        let variant = scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant);
        let text = match variant {
            Some(variant) if scenario.watch.is_empty() => {
                format!("{}{}", consensus_views::labels::LEFT_OUT, variant.rule)
            }
            _ => scenario.watch.clone(),
        };

        let scenario_item = |target, text: &str| Item::new(Kind::Scenario, target, &scenario.title, text);
        for entry in ENTRIES {
            let example = entry.example();
            if example.scenario == Some(shipped.stem) && example.tool.is_none() {
                let description = if example.note.is_empty() { text.as_str() } else { example.note };
                let item = scenario_item(Target::Example(entry.id), description);
                self.add(
                    item.with_name(without_parenthetical(entry.term)).with_context(&words::example_of(entry.term)),
                );
            }
        }
        let item = scenario_item(Target::Scenario(shipped.stem), &text);
        self.add(item.with_keywords(shipped.stem).with_context(scenario.protocol.title));
    }

    /// Adds a lesson with its steps and takeaways. The feedback on its questions is not indexed.
    pub fn add_lesson(&mut self, lesson: &Lesson) {
        let page_item = |page, text: &str| {
            Item::new(Kind::Lesson, Target::Lesson { id: lesson.id.clone(), page }, &lesson.title, text)
        };
        let terms: Vec<&str> = lesson.remember.iter().map(|takeaway| takeaway.term.as_str()).collect();
        let keywords = format!("{} {}", lesson.id, terms.join(" "));
        self.add(page_item(0, &lesson.summary).with_aliases(&terms).with_keywords(&keywords));
        for (page, step) in lesson.steps.iter().enumerate() {
            let exercise = match &step.exercise {
                Exercise::Question(question) => question.ask.clone(),
                Exercise::Tasks { tasks, .. } => tasks.iter().map(|task| format!("{}. ", task.text)).collect(),
                Exercise::Read | Exercise::Challenges(_) => String::new(),
            };
            let text = format!("{} {exercise}", step.text);
            self.add(page_item(page, text.trim()).without_name().with_context(&words::step(page)));
        }
        for takeaway in &lesson.remember {
            let item = page_item(pages(lesson) - 1, &format!("{}: {}", takeaway.term, takeaway.statement));
            let context = crate::learning::words::REMEMBER;
            self.add(item.without_name().with_keywords(&takeaway.term).with_context(context));
        }
    }

    /// Adds a challenge with its mission. Its hints and protocol variant are omitted, as they reveal the solution.
    pub fn add_challenge(&mut self, Challenge { id, title, mission, scenario, .. }: &Challenge) {
        let item = Item::new(Kind::Challenge, Target::Challenge(id.clone()), title, mission);
        self.add(item.with_context(scenario.protocol.title));
    }

    /// Adds a screen or a feature of the app, which the URL `address` opens.
    pub fn add_page(&mut self, title: &str, description: &str, keywords: &str, address: &str) {
        let item = Item::new(Kind::Page, Target::Address(address.to_owned()), title, description);
        self.add(item.with_keywords(keywords));
    }

    /// Adds a programming exercise.
    pub fn add_exercise(&mut self, title: &str, description: &str, keywords: &str, address: &str) {
        let item = Item::new(Kind::Exercise, Target::Address(address.to_owned()), title, description);
        self.add(item.with_keywords(keywords));
    }

    /// Adds the manual: an array of sections, each with `page`, `heading`, `address` and `text`. A section with
    /// `"contributors": true` ranks last. One with `"chapter": true` is from the introductory chapter, and ranks first.
    pub fn add_manual(&mut self, sections: &Value) {
        for section in sections.as_array().into_iter().flatten() {
            let field = |name: &str| section[name].as_str().unwrap_or_default();
            let (page, heading, address) = (field("page"), field("heading"), field("address"));
            if !address.is_empty() {
                let (title, context) = if heading.is_empty() || heading == page { (page, "") } else { (heading, page) };
                let kind = if section["chapter"] == true { Kind::Chapter } else { Kind::Manual };
                let item = Item::new(kind, Target::Address(address.to_owned()), title, field("text"));
                self.add(Item { for_contributors: section["contributors"] == true, ..item.with_context(context) });
            }
        }
    }
}

/// Strips a trailing parenthetical from a glossary term.
fn without_parenthetical(term: &str) -> &str {
    term.split_once(" (").map_or(term, |(term, _)| term)
}
