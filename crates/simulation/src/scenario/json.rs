//! Reads and writes JSON text with `serde_json`. Fields that are given twice are refused, and scenario files have a
//! line for each field and step.

use super::json_mistakes;
use crate::input;
use serde::Serialize;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::ser::{Formatter, Serializer};
use serde_json::{Map, Value};
use std::fmt::{self, Display};
use std::io::{self, Write};

/// The place of a value in the file: `script[3].node`.
#[derive(Clone, Copy)]
pub enum Path<'a> {
    /// The file, by its name in a sentence.
    Root(&'static str),
    /// A field.
    Field(&'a Path<'a>, &'a str),
    /// An element.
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
                // The name comes from the file: it is kept short and on one line.
                write!(f, "{}", name.chars().take(40).collect::<String>().escape_debug())
            }
            Path::Index(parent, index) => write!(f, "{parent}[{index}]"),
        }
    }
}

/// Reads a JSON text in any encoding of [`input`]. The error is a sentence that says where the text is wrong.
pub fn parse(text: &[u8]) -> Result<Value, String> {
    let text = input::text(text)?;
    let mut deserializer = serde_json::Deserializer::from_str(&text);
    let value = AnyValue(&Path::Root("the text")).deserialize(&mut deserializer);
    value
        .and_then(|value| deserializer.end().map(|()| value))
        .map_err(|error| if error.is_data() { error.to_string() } else { json_mistakes::explain(&text, &error) })
}

/// Returns whether a text is meant as a JSON object, even if a comment or a code fence stands before it.
pub fn resembles(text: &str) -> bool {
    let text = text.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '\u{feff}');
    ["{", "//", "/*", "```json"].iter().any(|start| text.starts_with(start))
}

/// Reads the value at a path. It refuses a field that is given twice, of which a plain [`Value`] keeps the last.
struct AnyValue<'a>(&'a Path<'a>);

impl<'de> DeserializeSeed<'de> for AnyValue<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for AnyValue<'_> {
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

    /// `5.0` and `1e3` are integers, as long as a double holds every integer of their size.
    fn visit_f64<E>(self, number: f64) -> Result<Value, E> {
        let is_integer = number.fract() == 0.0 && number.abs() < (1u64 << f64::MANTISSA_DIGITS) as f64;
        Ok(if is_integer { (number as i64).into() } else { number.into() })
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let mut array = Vec::new();
        while let Some(item) = items.next_element_seed(AnyValue(&Path::Index(self.0, array.len())))? {
            array.push(item);
        }
        Ok(array.into())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Value, A::Error> {
        let mut object = Map::new();
        while let Some(name) = fields.next_key::<String>()? {
            let path = Path::Field(self.0, &name);
            if object.contains_key(&name) {
                return Err(Error::custom(format_args!("{path}: given twice")));
            }
            let value = fields.next_value_seed(AnyValue(&path))?;
            object.insert(name, value);
        }
        Ok(object.into())
    }
}

/// The integer, if `value` is one within `min..=max`.
pub fn unsigned(value: &Value, min: u64, max: u64) -> Option<u64> {
    value.as_u64().filter(|integer| (min..=max).contains(integer))
}

/// Returns whether `value` is the keyword `word`, as a person may type it: `Multi Paxos` is `multi-paxos`.
pub fn is_word(value: &Value, word: &str) -> bool {
    fn letters(text: &str) -> impl Iterator<Item = u8> {
        text.bytes().filter(|byte| !b" -_".contains(byte)).map(|byte| byte.to_ascii_lowercase())
    }
    value.as_str().is_some_and(|text| letters(text).eq(letters(word)))
}

/// The value in a sentence: on one line, short.
pub fn found(value: &Value) -> String {
    match value {
        Value::String(text) if text.chars().count() > 40 => format!("a string of {} bytes", text.len()),
        Value::String(text) => format!("{text:?}"),
        Value::Array(items) => format!("an array of {}", items.len()),
        Value::Object(_) => "an object".to_owned(),
        scalar => scalar.to_string(),
    }
}

/// The text of a report, with a line for each field.
pub fn report(report: &impl Serialize) -> String {
    let report = serde_json::to_value(report).expect("a report has string keys only");
    format!("{report:#}")
}

/// The text of a scenario file: a line for each field, and one for each step of the script.
pub fn file(object: &Map<String, Value>) -> String {
    let mut text = String::from("{\n");
    let comma = |last: bool| if last { "\n" } else { ",\n" };
    for (at, (name, value)) in (1..).zip(object) {
        text += &format!("  {}: ", line(name));
        match value {
            Value::Array(steps) => {
                text += "[\n";
                for (at, step) in (1..).zip(steps) {
                    text += &format!("    {}{}", line(step), comma(at == steps.len()));
                }
                text += "  ]";
            }
            value => text += &line(value),
        }
        text += comma(at == object.len());
    }
    text + "}\n"
}

/// `value` on one line, with a space after each colon and comma.
fn line(value: &(impl Serialize + ?Sized)) -> String {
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
