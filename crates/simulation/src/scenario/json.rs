//! Parses and formats JSON on top of `serde_json`. The parser rejects duplicate fields and explains syntax errors. The
//! formatter writes scenario files with one line per field and per script step.

pub use super::json_mistakes::JsonError;

use super::json_mistakes::{self, DUPLICATE_SUFFIX};
use crate::input;
use serde::Serialize;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::ser::{Formatter, Serializer};
use serde_json::{Map, Value};
use std::fmt::{self, Display};
use std::io::{self, Write};

/// The maximum number of characters of a field name or string that an error message quotes.
const MAX_QUOTED_CHARS: usize = 40;
const BYTE_ORDER_MARK: char = '\u{feff}';

/// The location of a value in a JSON document, such as `script[3].node`.
#[derive(Clone, Copy)]
pub enum Path<'a> {
    /// The whole document, with its name for error messages, such as "the scenario".
    Root(&'static str),
    /// A named field of the parent object.
    Field(&'a Path<'a>, &'a str),
    /// An element of the parent array.
    Index(&'a Path<'a>, usize),
}

impl Display for Path<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Path::Root(name) => f.write_str(name),
            Path::Field(parent, name) => {
                if !matches!(parent, Path::Root(_)) {
                    write!(f, "{parent}.")?;
                }
                // The name is user input, so truncate it and escape line breaks.
                write!(f, "{}", name.chars().take(MAX_QUOTED_CHARS).collect::<String>().escape_debug())
            }
            Path::Index(parent, index) => write!(f, "{parent}[{index}]"),
        }
    }
}

/// Parses JSON in any text encoding that [`input`] supports. The error message locates the mistake.
pub fn parse(text: &[u8]) -> Result<Value, JsonError> {
    let text = input::text(text)?;
    let mut deserializer = serde_json::Deserializer::from_str(&text);
    let value = StrictValue(&Path::Root("the text")).deserialize(&mut deserializer);
    value.and_then(|value| deserializer.end().map(|()| value)).map_err(|error| json_mistakes::explain(&text, &error))
}

/// Returns whether `text` starts like a JSON object, or like a comment or code fence that may precede one.
pub fn resembles(text: &str) -> bool {
    let text = text.trim_start_matches(|character: char| character.is_whitespace() || character == BYTE_ORDER_MARK);
    ["{", "//", "/*", "```json"].iter().any(|start| text.starts_with(start))
}

/// Deserializes the value at a path and rejects duplicate fields, where a plain [`Value`] would keep the last one.
struct StrictValue<'a>(&'a Path<'a>);

impl<'de> DeserializeSeed<'de> for StrictValue<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for StrictValue<'_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Value, E> {
        Ok(flag.into())
    }

    fn visit_u64<E>(self, number: u64) -> Result<Value, E> {
        Ok(number.into())
    }

    fn visit_i64<E>(self, number: i64) -> Result<Value, E> {
        Ok(number.into())
    }

    /// Converts whole numbers such as `5.0` and `1e3` to integers, within the range in which `f64` is exact.
    fn visit_f64<E>(self, number: f64) -> Result<Value, E> {
        let is_integer = number.fract() == 0.0 && number.abs() < (1u64 << f64::MANTISSA_DIGITS) as f64;
        Ok(if is_integer { (number as i64).into() } else { number.into() })
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let mut array = Vec::new();
        while let Some(item) = items.next_element_seed(StrictValue(&Path::Index(self.0, array.len())))? {
            array.push(item);
        }
        Ok(array.into())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Value, A::Error> {
        let mut object = Map::new();
        while let Some(name) = fields.next_key::<String>()? {
            let path = Path::Field(self.0, &name);
            if object.contains_key(&name) {
                return Err(Error::custom(format_args!("{path}{DUPLICATE_SUFFIX}")));
            }
            let value = fields.next_value_seed(StrictValue(&path))?;
            object.insert(name, value);
        }
        Ok(object.into())
    }
}

/// Returns `value` as an integer if it is one within `min..=max`.
pub fn unsigned(value: &Value, min: u64, max: u64) -> Option<u64> {
    value.as_u64().filter(|integer| (min..=max).contains(integer))
}

/// Returns whether `value` is the keyword `word`, ignoring case and separators: `Multi Paxos` matches `multi-paxos`.
pub fn is_word(value: &Value, word: &str) -> bool {
    fn normalized(text: &str) -> impl Iterator<Item = u8> {
        text.bytes().filter(|byte| !b" -_".contains(byte)).map(|byte| byte.to_ascii_lowercase())
    }
    value.as_str().is_some_and(|text| normalized(text).eq(normalized(word)))
}

/// Describes `value` briefly, for the end of an error message of the form "expected …, found …".
pub fn found(value: &Value) -> String {
    match value {
        Value::String(text) if text.chars().count() > MAX_QUOTED_CHARS => format!("a string of {} bytes", text.len()),
        Value::String(text) => format!("{text:?}"),
        Value::Array(items) => format!("an array of {}", items.len()),
        Value::Object(_) => "an object".to_owned(),
        scalar => scalar.to_string(),
    }
}

/// Pretty-prints a report, with one line per field.
pub fn report(report: &impl Serialize) -> String {
    let report = serde_json::to_value(report).expect("a report has string keys only");
    format!("{report:#}")
}

/// Formats a scenario file, with one line per top-level field and per script step.
pub fn file(object: &Map<String, Value>) -> String {
    let mut text = String::from("{\n");
    let line_end = |is_last: bool| if is_last { "\n" } else { ",\n" };
    for (number, (name, value)) in (1..).zip(object) {
        text += &format!("  {}: ", single_line(name));
        match value {
            Value::Array(steps) => {
                text += "[\n";
                for (number, step) in (1..).zip(steps) {
                    text += &format!("    {}{}", single_line(step), line_end(number == steps.len()));
                }
                text += "  ]";
            }
            value => text += &single_line(value),
        }
        text += line_end(number == object.len());
    }
    text + "}\n"
}

/// Formats `value` on one line, with a space after each colon and comma.
fn single_line(value: &(impl Serialize + ?Sized)) -> String {
    let mut bytes = Vec::new();
    value.serialize(&mut Serializer::with_formatter(&mut bytes, OneLine)).expect("a value with string keys");
    String::from_utf8(bytes).expect("serde_json writes UTF-8")
}

struct OneLine;

impl Formatter for OneLine {
    fn begin_array_value<W: ?Sized + Write>(&mut self, writer: &mut W, first: bool) -> io::Result<()> {
        if first { Ok(()) } else { writer.write_all(b", ") }
    }

    fn begin_object_key<W: ?Sized + Write>(&mut self, writer: &mut W, first: bool) -> io::Result<()> {
        if first { Ok(()) } else { writer.write_all(b", ") }
    }

    fn begin_object_value<W: ?Sized + Write>(&mut self, writer: &mut W) -> io::Result<()> {
        writer.write_all(b": ")
    }
}
