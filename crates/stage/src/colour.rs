//! Whose command a cell shows: each client has a colour, and each value that is the name of a colour has that one.

use crate::assignment::Assignment;
use consensus_engine::protocol::{Command, Value};
use consensus_engine::simulation::{FIRST_ONE_SHOT, Op, Values};
use indexmap::IndexMap;
use std::cell::RefCell;
use std::rc::Rc;

/// The number of colours in the style sheet, `own-0` to `own-5`.
pub const COLOURS: u32 = 6;

/// The values that have a colour of their own: blue, orange, green, yellow, red and white, as in the style sheet. Other
/// values that are compared with each other in a scenario are told apart in the same way.
const NAMED: [(&str, u8); 17] = [
    ("blue", 0),
    ("orange", 1),
    ("green", 2),
    ("yellow", 3),
    ("red", 4),
    ("white", 5),
    ("0", 0),
    ("1", 1),
    ("one", 0),
    ("two", 1),
    ("three", 2),
    ("four", 3),
    ("five", 4),
    ("question", 1),
    ("reply", 0),
    ("from the east", 0),
    ("from the west", 2),
];

/// Returns the colour of a command. A command without effect has none.
pub fn colour(command: Command, values: &Values) -> Option<u8> {
    if command.is_noop() || command.value.membership().is_some() {
        return None;
    }
    if command.client.0 < FIRST_ONE_SHOT {
        return Some((command.client.0 % COLOURS) as u8);
    }
    let name = name(command, values);
    // Assignments take turns in two colours that the three usual clients leave free.
    Some(if Assignment::parse(&name).is_some() { 3 + (command.client.0 % 2) as u8 } else { of_text(&name) })
}

/// Returns the colour of a value by its name.
#[doc(hidden)]
pub fn of_text(text: &str) -> u8 {
    if let Some((_, colour)) = NAMED.iter().find(|(name, _)| *name == text) {
        return *colour;
    }
    // "A1" and "a2" belong together, as do all values that begin with the same letter.
    let letter = text.bytes().next().unwrap_or(b'a').to_ascii_lowercase();
    (u32::from(letter.wrapping_sub(b'a')) % COLOURS) as u8
}

/// A value with its colour.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    pub text: Rc<str>,
    pub colour: u8,
}

impl Label {
    /// Returns a value that a client has proposed, whatever its text.
    pub fn value(value: Value, values: &Values) -> Label {
        let text = values.show(value);
        Label { colour: of_text(&text), text: text.into() }
    }

    /// Returns the value with this name; `None` if a variable says that it has none.
    pub fn of(text: &str) -> Option<Label> {
        (text != "none" && !text.is_empty()).then(|| Label { text: text.into(), colour: of_text(text) })
    }
}

/// Returns a command as a cell shows it: "a5" of client A as "A5", of "write a5" the value only, "put x a5" as "x = A5", and
/// "cas x a1 b2" as "x: A1→B2".
pub fn name(command: Command, values: &Values) -> String {
    let text = match values.op(command.value) {
        Some(Op::Cas(None, old, new)) => format!("cas {} {}", operand(*old, values), operand(*new, values)),
        Some(Op::Cas(Some(key), old, new)) => {
            format!("{}: {}→{}", values.show(*key), operand(*old, values), operand(*new, values))
        }
        Some(Op::Write(None, value)) => values.show(*value),
        Some(Op::Write(Some(key), value)) => format!("{} = {}", values.show(*key), operand(*value, values)),
        _ => values.show(command.value),
    };
    let numbered = command.client.0 < FIRST_ONE_SHOT && !text.contains(' ');
    if numbered { text.to_ascii_uppercase() } else { text }
}

/// Returns a value as text, in capitals if it is the numbered command of a client.
pub(crate) fn operand(value: Value, values: &Values) -> String {
    let text = values.show(value);
    if matches!(values.op(value), Some(Op::Numbered { .. })) { text.to_ascii_uppercase() } else { text }
}

type Named = (Rc<str>, Option<u8>);

/// The names and colours of commands for a view. Each is computed once, although many nodes have the same commands.
pub struct Names<'a> {
    values: &'a Values,
    known: RefCell<IndexMap<Command, Named>>,
}

impl<'a> Names<'a> {
    pub fn new(values: &'a Values) -> Names<'a> {
        Names { values, known: RefCell::default() }
    }

    /// Returns the name and the colour of a command.
    pub fn of(&self, command: Command) -> Named {
        let mut known = self.known.borrow_mut();
        known
            .entry(command)
            .or_insert_with(|| (name(command, self.values).into(), colour(command, self.values)))
            .clone()
    }

    /// Returns a command as a label. One without a colour gets the first one.
    #[doc(hidden)]
    pub fn label(&self, command: Command) -> Label {
        let (text, colour) = self.of(command);
        Label { text, colour: colour.unwrap_or(0) }
    }
}
