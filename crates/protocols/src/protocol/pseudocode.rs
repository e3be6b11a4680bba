//! The pseudocode of a protocol, and the rules that its handlers report. All of it is optional, and none of it influences a
//! run.
//!
//! [`Pseudocode`] consists of [`Block`]s, one for each kind of event, and each block consists of [`Line`]s. A line has
//! one [`Rule`] for each of its possible outcomes. A handler names the rule that it applies, with the values that its
//! decision was based on ([`Context::report`](super::Context::report)). [`Declaration`]s precede the blocks: the
//! assumptions, the state and the messages. The macro [`pseudocode!`](crate::pseudocode) declares all of this.

mod declarations;

pub use declarations::{Declaration, Declared};

use super::fields::{braced, conversions};
use super::{Command, NodeId, NodeSet, SettingValue, Setup, Value};
use std::ops::Deref;

/// The pseudocode of a protocol.
#[derive(Debug, PartialEq, Eq)]
pub struct Pseudocode {
    /// The publication whose sections the blocks name.
    pub source: &'static str,
    /// The layers on which the protocol builds. Their blocks come first.
    pub uses: &'static [&'static Pseudocode],
    /// The protocol's own blocks, in reading order. The first ones hold its [declarations](Pseudocode::declarations).
    pub blocks: &'static [Block],
}

impl Pseudocode {
    /// Returns the blocks of all layers, the lowest first, without those that hold declarations.
    pub fn all_blocks(&'static self) -> Vec<&'static Block> {
        let own = self.blocks.iter().filter(|block| Declared::by(block).is_none());
        self.uses.iter().flat_map(|layer| layer.all_blocks()).chain(own).collect()
    }

    /// Returns the lines of all layers, each with its block.
    pub fn lines(&'static self) -> impl Iterator<Item = (&'static Block, &'static Line)> {
        self.all_blocks().into_iter().flat_map(|block| block.lines.iter().map(move |line| (block, line)))
    }

    /// Returns the line to which `rule` belongs, with its block.
    pub fn line_of(&'static self, rule: &Rule) -> Option<(&'static Block, &'static Line)> {
        self.lines().find(|(_, line)| line.has(rule))
    }
}

/// What a node does on one kind of event.
#[derive(Debug, PartialEq, Eq)]
pub struct Block {
    /// Whether the block is part of the core, an extension or an implementation detail.
    pub part: Part,
    /// The event: "On RequestVote from candidate c".
    pub heading: &'static str,
    /// Where the source states it: "§5.2". Empty if the source does not; the page then marks the block as an addition.
    pub section: &'static str,
    pub lines: &'static [Line],
}

/// The part of an algorithm to which a block belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The algorithm as a textbook presents it.
    Core,
    /// An extension, which exists while the setting of this name is true or above 0.
    Extension(&'static str),
    /// Implementation details: restarts, retransmission, late messages.
    Detail,
}

/// One line of pseudocode.
#[derive(Debug, PartialEq, Eq)]
pub struct Line {
    /// The text. Two leading spaces indent a row by one level, and the first row by at most one. A line break separates
    /// statements that a node executes together. A comment begins with ` // `.
    pub text: &'static str,
    /// The setting on which the line depends, if there is one.
    pub switch: Option<Switch>,
    /// The possible outcomes of executing the line; at least one.
    pub rules: &'static [&'static Rule],
}

impl Line {
    /// Returns the line's unique id, which is the name of its first rule.
    pub fn id(&self) -> &'static str {
        self.rules[0].name
    }

    /// Returns whether `rule` belongs to this line.
    pub fn has(&self, rule: &Rule) -> bool {
        self.rules.iter().any(|own| own.name == rule.name)
    }

    /// Returns the ids of the broken variants that leave this line out. A shared line names those of all its protocols.
    pub fn variants(&self) -> impl Iterator<Item = &'static str> {
        self.rules.iter().filter_map(|rule| rule.variant)
    }

    /// Returns whether the line, which belongs to `block`, exists under `setup`. A variant can override a setting, so a
    /// line that it leaves out exists regardless of its switch.
    pub fn exists(&self, block: &Block, setup: &Setup<'_>) -> bool {
        let block_enabled = match block.part {
            Part::Extension(setting) => Switch::With(setting).holds(setup),
            Part::Core | Part::Detail => true,
        };
        let left_out = self.variants().any(|variant| variant == setup.variant);
        block_enabled && (left_out || self.switch.is_none_or(|switch| switch.holds(setup)))
    }
}

/// A condition on the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Switch {
    /// The setting is true or above 0.
    With(&'static str),
    /// The setting is false or 0.
    Without(&'static str),
}

impl Switch {
    fn holds(self, setup: &Setup<'_>) -> bool {
        let is_off = |name| matches!(setup.value(name), SettingValue::Flag(false) | SettingValue::Integer(0));
        match self {
            Switch::With(name) => !is_off(name),
            Switch::Without(name) => is_off(name),
        }
    }
}

/// One possible outcome of executing a line.
#[derive(Debug, PartialEq, Eq)]
pub struct Rule {
    /// The name of the constant.
    pub name: &'static str,
    /// What the node does and why, in the first person. `{0}` to `{9}` are placeholders for the operands.
    pub sentence: &'static str,
    /// The broken variant in which the node departs from the line in this way; `None` if the node obeys the line.
    pub variant: Option<&'static str>,
}

/// A rule whose sentence takes `N` operands, so that the compiler checks the number of operands in each report.
#[derive(Clone, Copy, Debug)]
pub struct TypedRule<const N: usize>(pub &'static Rule);

impl<const N: usize> Deref for TypedRule<N> {
    type Target = Rule;

    fn deref(&self) -> &Rule {
        self.0
    }
}

/// Returns how many operands `sentence` takes.
pub const fn operand_count(sentence: &str) -> usize {
    let bytes = sentence.as_bytes();
    let mut offset = 0;
    let mut count = 0;
    while offset + 2 < bytes.len() {
        if let (b'{', digit @ b'0'..=b'9', b'}') = (bytes[offset], bytes[offset + 1], bytes[offset + 2])
            && (digit - b'0') as usize >= count
        {
            count = (digit - b'0') as usize + 1;
        }
        offset += 1;
    }
    count
}

/// A value that a node's decision was based on. It fills a placeholder in a rule's sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operand {
    /// An absent value: "none".
    None,
    /// A term, an index, a count.
    Number(u64),
    Node(NodeId),
    Nodes(NodeSet),
    /// A value that a client has proposed.
    Value(Value),
    /// A set of such values.
    Values(Vec<Value>),
    /// Anything else, such as a vector clock.
    Text(String),
}

impl Operand {
    /// Returns the operand as text. `value` returns the text of a value.
    pub fn show(&self, value: &dyn Fn(Value) -> String) -> String {
        match self {
            Operand::None => "none".to_owned(),
            Operand::Number(number) => number.to_string(),
            Operand::Node(node) => node.to_string(),
            Operand::Nodes(nodes) => braced(nodes.iter()),
            Operand::Value(proposed) if *proposed == Command::NOOP.value => "no-op".to_owned(),
            Operand::Value(proposed) => format!("“{}”", value(*proposed)),
            Operand::Values(items) => braced(items.iter().map(|item| Operand::Value(*item).show(value))),
            Operand::Text(text) => text.clone(),
        }
    }
}

conversions! { Operand:
    number: u8 => Operand::Number(number.into());
    number: u32 => Operand::Number(number.into());
    number: u64 => Operand::Number(number);
    number: usize => Operand::Number(number as u64);
    node: NodeId => Operand::Node(node);
    nodes: NodeSet => Operand::Nodes(nodes);
    value: Value => Operand::Value(value);
    command: Command => Operand::Value(command.value);
    text: &str => Operand::Text(text.to_owned());
}

impl<T: Into<Operand>> From<Option<T>> for Operand {
    fn from(option: Option<T>) -> Operand {
        option.map_or(Operand::None, Into::into)
    }
}

/// `N` operands: `()`, one value, or a tuple of up to six.
pub trait Operands<const N: usize> {
    /// Returns the operands in their order.
    fn list(self) -> Vec<Operand>;
}

impl<A: Into<Operand>> Operands<1> for A {
    fn list(self) -> Vec<Operand> {
        vec![self.into()]
    }
}

macro_rules! tuples_of_operands {
    ($($count:literal: $($item:ident $field:tt)*;)+) => {$(
        impl<$($item: Into<Operand>),*> Operands<$count> for ($($item,)*) {
            fn list(self) -> Vec<Operand> {
                vec![$(self.$field.into()),*]
            }
        }
    )+};
}

tuples_of_operands! {
    0: ;
    2: A 0 B 1;
    3: A 0 B 1 C 2;
    4: A 0 B 1 C 2 D 3;
    5: A 0 B 1 C 2 D 3 E 4;
    6: A 0 B 1 C 2 D 3 E 4 F 5;
}

/// A rule that a handler has applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppliedRule {
    pub rule: &'static Rule,
    /// The values for the placeholders in the rule's sentence.
    pub operands: Vec<Operand>,
}

impl AppliedRule {
    /// Returns the rule's sentence with the operands in it. `value` returns the text of a value.
    pub fn sentence(&self, value: &dyn Fn(Value) -> String) -> String {
        let mut parts = self.rule.sentence.split('{');
        let mut sentence = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let operand = match part.as_bytes() {
                [digit @ b'0'..=b'9', b'}', ..] => self.operands.get(usize::from(digit - b'0')),
                _ => None,
            };
            match operand {
                Some(operand) => sentence.extend([&operand.show(value), &part[2..]]),
                None => sentence.extend(["{", part]),
            }
        }
        sentence
    }
}

/// Adds a rule to `applied`. It is never inlined, to keep the conversions out of the handlers' code.
#[cold]
#[inline(never)]
pub(super) fn record<const N: usize>(applied: &mut Vec<AppliedRule>, rule: TypedRule<N>, operands: impl Operands<N>) {
    applied.push(AppliedRule { rule: rule.0, operands: operands.list() });
}

/// Declares the constant `PSEUDOCODE`, and one constant for each rule. Use it in a module of its own.
///
/// ```text
/// pseudocode! {
///     source: "A. Author, The Paper, 2014",
///     uses: [links::pseudocode::PSEUDOCODE];             // optional: the layers below
///
///     [Durable] {                                        // optional: declarations of one kind, see `Declared`
///         "currentTerm = 0": "the latest term that I have seen";
///     }
///     Core, "On Vote from c", "§5.2" {                   // a `Part`, the heading, the section
///         "if term < currentTerm: refuse"                // a line, and below it its rules
///             STALE: "refused: term {0} is older than mine, {1}";
///             ANY_TERM in "any-term": "skipped: …";      // how a broken variant departs from the line
///         "append a no-op" [With("no_op")]               // a line that depends on a `Switch`
///             NO_OP: "the no-op gets index {0}";
///         "votedFor ← c"                                 // one line in two rows
///         "grant the vote"
///             GRANT: "{0} has my vote";
///     }
/// }
/// ```
///
/// | syntax | meaning |
/// |---|---|
/// | `source: "…";` | The publication; it comes first. `source: "…", uses: [OTHER];` puts the pseudocode of a lower layer in front. |
/// | `[Assumption]`, `[Durable]`, `[Volatile]`, `[Message]` | Declarations, before the blocks: `"name = initial value": "meaning";` or `"Name(field, field)": "meaning";`. A variable of one role has no initial value. |
/// | `Core` | The textbook algorithm: at most 45 lines. |
/// | `Extension("setting")` | Shown while that setting is true or above 0. |
/// | `Detail` | Restarts, retries and late messages; folded on the page. |
/// | `"  text"` | An indented line. Its further rows can be up to three levels deep. |
/// | `"text // ours"` | A comment. This one marks an addition to the paper; an empty section marks a whole block. |
/// | `"row" "row"` | One line in several rows, for statements that a node executes together. A row has at most 56 characters. |
/// | `"text" [With("setting")]` | A line or a declaration that depends on a setting; `Without` is the opposite. |
/// | `NAME in "variant"` | How that broken variant departs from the line. The page offers to strike the line out. |
/// | `{0}` to `{5}` | Placeholders for the operands: numbers, nodes, sets of nodes, commands, `Option`s of them, or a type with `impl From<Mine> for Operand`. |
#[macro_export]
macro_rules! pseudocode {
    (@optional) => { None };
    (@optional $value:expr) => { Some($value) };
    (
        source: $source:literal $(, uses: [$($layer:expr),+])?;
        $([$kind:ident] {
            $($declared:literal $([$condition:ident($option:literal)])?: $meaning:literal;)+
        })*
        $($part:ident $(($setting:literal))?, $heading:literal, $section:literal {
            $($text:literal $($row:literal)* $([$switch:ident($flag:literal)])?
                $($name:ident $(in $variant:literal)?: $sentence:literal;)+
            )+
        })+
    ) => {
        use $crate::protocol::pseudocode::*;

        $($($(
            #[doc = concat!("`", $sentence, "`")]
            pub const $name: TypedRule<{ operand_count($sentence) }> = TypedRule(&Rule {
                name: stringify!($name),
                sentence: $sentence,
                variant: $crate::pseudocode!(@optional $($variant)?),
            });
        )+)+)+

        /// The pseudocode.
        pub const PSEUDOCODE: &Pseudocode = &Pseudocode {
            source: $source,
            uses: &[$($($layer),+)?],
            blocks: &[$(Block {
                part: Part::Detail,
                heading: Declared::$kind.heading(),
                section: "",
                lines: &[$(Line {
                    text: $declared,
                    switch: $crate::pseudocode!(@optional $(Switch::$condition($option))?),
                    rules: &[&Rule { name: $declared, sentence: $meaning, variant: None }],
                }),+],
            },)* $(Block {
                part: Part::$part $(($setting))?,
                heading: $heading,
                section: $section,
                lines: &[$(Line {
                    text: concat!($text $(, "\n", $row)*),
                    switch: $crate::pseudocode!(@optional $(Switch::$switch($flag))?),
                    rules: &[$($name.0),+],
                }),+],
            }),+],
        };
    };
}
