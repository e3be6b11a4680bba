//! A JSON value that borrows its strings from a line of a log, and so parses several times faster than
//! `serde_json::Value`. This module also hashes such values, and compares keys regardless of case and punctuation.

use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use std::borrow::Cow;
use std::fmt;

/// Exceeds the magnitude of every accepted index and term, so it serves as infinity. The sum of two such numbers cannot
/// overflow.
pub(super) const UNBOUNDED: i64 = 1 << 60;

/// The maximum number of characters of a name or a value in a report.
pub(super) const MAX_SHOWN_CHARACTERS: usize = 40;

/// Truncates `text` for a report, and replaces control characters with spaces.
pub(super) fn abbreviate(text: &str) -> impl Iterator<Item = char> {
    let characters = text.chars().map(|character| if character.is_control() { ' ' } else { character });
    characters.take(MAX_SHOWN_CHARACTERS).chain(text.chars().nth(MAX_SHOWN_CHARACTERS).map(|_| '…'))
}

/// A key of an object, and its value.
pub(super) type Member<'a> = (Cow<'a, str>, Json<'a>);

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Json<'a> {
    Null,
    Bool(bool),
    /// A whole number, also if it is written as `1.0`.
    Integer(i128),
    Fraction(f64),
    Text(Cow<'a, str>),
    List(Vec<Json<'a>>),
    Object(Vec<Member<'a>>),
}

impl<'a> Json<'a> {
    /// Reads an integer, also from a string, because Protocol Buffers writes 64-bit integers that way.
    pub fn integer(&self) -> Option<i64> {
        let number = match self {
            Json::Integer(number) => i64::try_from(*number).ok(),
            Json::Text(text) => text.parse().ok(),
            _ => None,
        };
        number.filter(|number| (-UNBOUNDED..UNBOUNDED).contains(number))
    }

    pub fn text(&self) -> Option<&str> {
        if let Json::Text(text) = self { Some(text) } else { None }
    }

    pub fn list(&self) -> Option<&[Json<'a>]> {
        if let Json::List(items) = self { Some(items) } else { None }
    }

    pub fn object(&self) -> Option<&[Member<'a>]> {
        if let Json::Object(members) = self { Some(members) } else { None }
    }

    /// Returns the member with this normalised name, if the value is an object.
    pub fn get(&self, name: &str) -> Option<&Json<'a>> {
        find_member(self.object()?, &[name])
    }

    /// Returns whether the value is `null` or `[]`. Encodings such as Go's omit these values, or turn one into the
    /// other.
    pub fn is_empty(&self) -> bool {
        *self == Json::Null || self.list().is_some_and(<[_]>::is_empty)
    }

    /// Hashes the value into `state`, ignoring empty members and the order of members.
    pub fn fingerprint(&self, state: u64) -> u64 {
        match self {
            Json::Object(members) => fingerprint_of_members(state, members),
            Json::List(items) => items.iter().fold(state, |state, item| item.fingerprint(state)),
            Json::Text(text) => hash_bytes(state, text.as_bytes()),
            Json::Integer(number) => hash_bytes(state, &(*number as u64).to_le_bytes()),
            Json::Fraction(number) => hash_bytes(state, &number.to_le_bytes()),
            Json::Bool(flag) => hash_bytes(state, &[u8::from(*flag)]),
            Json::Null => hash_bytes(state, &[2]),
        }
    }
}

pub(super) fn fingerprint_of_members(state: u64, members: &[Member<'_>]) -> u64 {
    let non_empty = members.iter().filter(|(_, value)| !value.is_empty());
    non_empty.fold(state, |sum, (key, value)| sum.wrapping_add(value.fingerprint(hash_bytes(state, key.as_bytes()))))
}

/// Continues the FNV-1a hash `state` with `bytes`, and spreads its bits.
pub(super) fn hash_bytes(state: u64, bytes: &[u8]) -> u64 {
    const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const FNV_PRIME: u64 = 0x100_0000_01b3;
    const GOLDEN_RATIO: u64 = 0x9e37_79b9_7f4a_7c15;
    // Multiply first, so that a small state cannot cancel out against the first byte.
    let start = state.wrapping_mul(GOLDEN_RATIO) ^ FNV_OFFSET_BASIS;
    let hash = bytes.iter().fold(start, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(FNV_PRIME));
    (hash ^ (hash >> 32)).wrapping_mul(GOLDEN_RATIO).rotate_left(29)
}

/// Returns a name in lower case and without punctuation, so that `PrevLogIndex` equals `prev_log_index`.
pub(super) fn normalize(name: &str) -> String {
    normalized_bytes(name).map(char::from).collect()
}

fn normalized_bytes(name: &str) -> impl Iterator<Item = u8> {
    name.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase())
}

/// Returns whether `key` normalises to `name`, without allocating.
#[inline]
pub(super) fn matches_name(key: &str, name: &str) -> bool {
    if key.len() < name.len() {
        return false;
    }
    // Fast path: most keys differ in their first character.
    if let (Some(actual), Some(expected)) = (key.bytes().next(), name.bytes().next())
        && actual.is_ascii_alphabetic()
        && actual.to_ascii_lowercase() != expected
    {
        return false;
    }
    normalizes_to(key, name)
}

fn normalizes_to(key: &str, name: &str) -> bool {
    key.eq_ignore_ascii_case(name) || (key.len() > name.len() && normalized_bytes(key).eq(name.bytes()))
}

/// Looks up each of the normalised `names` in turn, and returns the first value that is found.
pub(super) fn find_member<'a, 'b>(object: &'b [Member<'a>], names: &[&str]) -> Option<&'b Json<'a>> {
    names.iter().find_map(|name| object.iter().find(|(key, _)| matches_name(key, name))).map(|(_, value)| value)
}

impl fmt::Display for Json<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comma = |index: usize| if index == 0 { "" } else { "," };
        match self {
            Json::Null => f.write_str("null"),
            Json::Bool(flag) => flag.fmt(f),
            Json::Integer(number) => number.fmt(f),
            Json::Fraction(number) => serde_json::Value::from(*number).fmt(f),
            Json::Text(text) => write!(f, "\"{text}\""),
            Json::List(items) => {
                f.write_str("[")?;
                items.iter().enumerate().try_for_each(|(index, item)| write!(f, "{}{item}", comma(index)))?;
                f.write_str("]")
            }
            Json::Object(members) => {
                f.write_str("{")?;
                let mut members = members.iter().enumerate();
                members.try_for_each(|(index, (key, value))| write!(f, "{}\"{key}\":{value}", comma(index)))?;
                f.write_str("}")
            }
        }
    }
}

impl<'a> Deserialize<'a> for Json<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(JsonVisitor)
    }
}

struct JsonVisitor;

impl<'a> Visitor<'a> for JsonVisitor {
    type Value = Json<'a>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Json<'a>, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Json<'a>, E> {
        Ok(Json::Bool(flag))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Json<'a>, E> {
        Ok(Json::Integer(number.into()))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Json<'a>, E> {
        Ok(Json::Integer(number.into()))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Json<'a>, E> {
        let is_whole = number.fract() == 0.0 && number.abs() < 1e19;
        Ok(if is_whole { Json::Integer(number as i128) } else { Json::Fraction(number) })
    }

    fn visit_borrowed_str<E>(self, text: &'a str) -> Result<Json<'a>, E> {
        Ok(Json::Text(text.into()))
    }

    fn visit_str<E>(self, text: &str) -> Result<Json<'a>, E> {
        Ok(Json::Text(text.to_owned().into()))
    }

    fn visit_seq<A: SeqAccess<'a>>(self, mut source: A) -> Result<Json<'a>, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = source.next_element()? {
            items.push(item);
        }
        Ok(Json::List(items))
    }

    fn visit_map<A: MapAccess<'a>>(self, mut source: A) -> Result<Json<'a>, A::Error> {
        let mut members = Vec::with_capacity(8);
        while let Some((Json::Text(key), value)) = source.next_entry()? {
            members.push((key, value));
        }
        Ok(Json::Object(members))
    }
}
