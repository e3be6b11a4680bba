//! The entries of the search index, their ranking by kind, and the targets that search results open.

use super::tokens;

/// The category of a search result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A screen or a feature of the app.
    Page,
    /// A glossary term.
    Term,
    Lesson,
    Protocol,
    Practice,
    Scenario,
    Setting,
    Challenge,
    Exercise,
    Manual,
    /// A line of pseudocode.
    Line,
    /// A section of the introductory chapter.
    Chapter,
}

impl Kind {
    /// Returns the score bonus for this kind, which ranks the more general of two equal matches first.
    pub(super) fn bonus(self) -> u32 {
        match self {
            Kind::Page => 400,
            Kind::Term => 380,
            Kind::Lesson | Kind::Protocol => 340,
            Kind::Practice => 320,
            Kind::Scenario => 200,
            Kind::Setting | Kind::Challenge | Kind::Exercise => 180,
            Kind::Manual | Kind::Chapter => 100,
            Kind::Line => 0,
        }
    }
}

/// What a hit opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// The URL of a screen, an exercise or a section of the manual.
    Address(String),
    /// The id of an entry of the glossary.
    Term(&'static str),
    /// A lesson and the zero-based index of one of its pages.
    Lesson { id: String, page: usize },
    /// The id of a protocol.
    Protocol(&'static str),
    /// The id of a kind of practice question.
    Practice(&'static str),
    /// The name of a shipped scenario.
    Scenario(&'static str),
    /// The id of a glossary entry whose example run is opened.
    Example(&'static str),
    /// The id of a challenge.
    Challenge(String),
    /// A field of the settings, identified by its label. `protocol` is `None` if all protocols have the setting.
    Setting { protocol: Option<&'static str>, label: String },
    /// A line of pseudocode, identified by its id. `needs` names a setting that must be on for the line to appear.
    Line { protocol: &'static str, line: &'static str, needs: Option<&'static str> },
}

/// A coarse rank that takes precedence over the score. Earlier variants rank higher.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tier {
    /// Lessons, scenarios, and items with the query in their name or keywords.
    Primary,
    /// The chapter, which explains more than the manual does.
    Chapter,
    /// The manual, pseudocode, and items that only mention the query in their text.
    Mention,
    /// Matches only within longer words.
    Incidental,
    /// The manual's pages for contributors.
    Contributors,
}

/// An entry of the search index.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub kind: Kind,
    pub target: Target,
    pub title: String,
    /// Where the item belongs, such as its protocol or its page of the manual.
    pub context: String,
    pub text: String,
    /// The text with the highest search weight. Defaults to the title, and is empty if the title is that of a parent,
    /// as for a step of a lesson.
    pub name: String,
    /// The stems of the name.
    pub stems: Vec<String>,
    /// Alternative names, each stored as its concatenated stems.
    pub aliases: Vec<String>,
    pub keywords: String,
    /// Whether the item is on one of the manual's pages for contributors.
    pub for_contributors: bool,
}

impl Item {
    pub(super) fn new(kind: Kind, target: Target, title: &str, text: &str) -> Item {
        Item {
            kind,
            target,
            title: title.to_owned(),
            context: String::new(),
            text: text.to_owned(),
            name: title.to_owned(),
            stems: tokens::stems(title),
            aliases: Vec::new(),
            keywords: String::new(),
            for_contributors: false,
        }
    }

    pub(crate) fn with_name(self, name: &str) -> Item {
        Item { name: name.to_owned(), stems: tokens::stems(name), ..self }
    }

    /// Clears the name, so that the title is displayed but not searched.
    pub(crate) fn without_name(self) -> Item {
        self.with_name("")
    }

    /// Sets the alternative names, and uses them as the keywords too.
    pub(crate) fn with_aliases(self, names: &[&str]) -> Item {
        let aliases = names.iter().map(|name| tokens::stems(name).concat()).collect();
        Item { aliases, ..self.with_keywords(&names.join(" ")) }
    }

    pub(crate) fn with_context(self, context: &str) -> Item {
        Item { context: context.to_owned(), ..self }
    }

    pub(crate) fn with_keywords(self, keywords: &str) -> Item {
        Item { keywords: keywords.to_owned(), ..self }
    }

    /// Returns the item's tier. `is_about_query` means that the query matches its name or keywords.
    pub(crate) fn tier(&self, is_about_query: bool, is_incidental: bool) -> Tier {
        match self.kind {
            _ if self.for_contributors => Tier::Contributors,
            _ if is_incidental => Tier::Incidental,
            Kind::Lesson | Kind::Scenario => Tier::Primary,
            Kind::Chapter => Tier::Chapter,
            Kind::Manual | Kind::Line => Tier::Mention,
            _ if is_about_query => Tier::Primary,
            _ => Tier::Mention,
        }
    }

    /// Returns whether the two items are so similar that the results should list only one.
    pub(crate) fn duplicates(&self, other: &Item) -> bool {
        match (&self.target, &other.target) {
            (Target::Lesson { id, .. }, Target::Lesson { id: other, .. }) => id == other,
            // One scenario is the example of several terms.
            (Target::Example(_) | Target::Scenario(_), Target::Example(_) | Target::Scenario(_)) => {
                self.title == other.title
            }
            // Protocols that share a lower layer have identical lines of pseudocode.
            (Target::Line { .. }, Target::Line { .. }) => self.text == other.text,
            (target, other_target) => target == other_target && (self.kind != Kind::Page || self.title == other.title),
        }
    }
}
