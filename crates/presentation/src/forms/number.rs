//! Reads numbers and ranges as people type them: `2.5`, `2,5`, `1 000 000`, `200-400` or `200 to 400 ms`.

use std::fmt;
use thiserror::Error;

/// The numbers that a field accepts. Values are fixed-point: with three decimals, 2.5 is 2500.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NumberFormat {
    min: u64,
    max: u64,
    decimals: u32,
    /// The unit that may follow the number.
    unit: &'static str,
}

/// Why a text is not a valid number or range.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum NumberError {
    #[error("Enter {0}.")]
    Invalid(NumberFormat),
    #[error("Enter {0}, with at most {decimals} decimals.", decimals = .0.decimals)]
    TooPrecise(NumberFormat),
    /// A separator before three digits may mark either thousands or decimals.
    #[error("“{text}” can be read in two ways. Enter {format}, without a separator for thousands.")]
    Ambiguous { text: String, format: NumberFormat },
    #[error("Enter two numbers, as in 150–300. Each must be {0}.")]
    InvalidRange(NumberFormat),
    #[error("Enter the smaller number first.")]
    Descending,
}

impl NumberFormat {
    /// A percentage, whose value is in parts per million.
    pub const PERCENT: NumberFormat = NumberFormat::whole(0, 1_000_000).with_decimals(4).with_unit("%");

    pub const fn whole(min: u64, max: u64) -> NumberFormat {
        NumberFormat { min, max, decimals: 0, unit: "" }
    }

    /// Makes the last `decimals` digits of each value, and of the bounds, its fraction.
    pub const fn with_decimals(self, decimals: u32) -> NumberFormat {
        NumberFormat { decimals, ..self }
    }

    pub const fn with_unit(self, unit: &'static str) -> NumberFormat {
        NumberFormat { unit, ..self }
    }

    pub fn is_whole(self) -> bool {
        self.decimals == 0
    }

    /// Returns the shortest text that [`NumberFormat::parse`] reads as `value`.
    pub fn print(self, value: u64) -> String {
        let scale = 10_u64.pow(self.decimals);
        let text = format!("{}.{:0width$}", value / scale, value % scale, width = self.decimals as usize);
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    }

    pub fn print_range(self, (low, high): (u64, u64)) -> String {
        format!("{}–{}", self.print(low), self.print(high))
    }

    pub fn parse(self, text: &str) -> Result<u64, NumberError> {
        let text = text.trim();
        let text = text.strip_suffix(self.unit).unwrap_or(text).trim_end();
        let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
        let as_decimal = self.value_of(whole, fraction);
        let Some(digits) = without_thousands_separators(text) else { return as_decimal };

        let as_thousands = self.value_of(&digits, "");
        if text.matches(['.', ',']).count() != 1 {
            return as_thousands;
        }
        // Where decimals are allowed, a point always marks them.
        if !self.is_whole() && (text.contains('.') || as_thousands.is_err()) {
            return as_decimal;
        }
        Err(NumberError::Ambiguous { text: text.to_owned(), format: self })
    }

    /// Reads two numbers with a hyphen, a dash or "to" between them.
    pub fn parse_range(self, text: &str) -> Result<(u64, u64), NumberError> {
        let text = text.to_lowercase();
        let is_dash = |character| matches!(character, '-' | '\u{2010}'..='\u{2015}' | '−');
        let ends = text.split_once("to").or_else(|| text.split_once(is_dash));
        let (low, high) = ends.ok_or(NumberError::InvalidRange(self))?;
        let parse_end = |end| match self.parse(end) {
            Err(NumberError::Invalid(_)) => Err(NumberError::InvalidRange(self)),
            result => result,
        };
        let low = parse_end(low)?;
        let high = parse_end(high)?;
        if low <= high { Ok((low, high)) } else { Err(NumberError::Descending) }
    }

    /// Returns the value with these digits before and after the decimal mark.
    fn value_of(self, whole: &str, fraction: &str) -> Result<u64, NumberError> {
        if !is_digits(&format!("{whole}{fraction}")) {
            return Err(NumberError::Invalid(self));
        }
        let fraction = fraction.trim_end_matches('0');
        let width = self.decimals as usize;
        if fraction.len() > width {
            return Err(if self.is_whole() { NumberError::Invalid(self) } else { NumberError::TooPrecise(self) });
        }
        match format!("0{whole}{fraction:0<width$}").parse() {
            Ok(value) if (self.min..=self.max).contains(&value) => Ok(value),
            _ => Err(NumberError::Invalid(self)),
        }
    }
}

impl fmt::Display for NumberFormat {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = if self.is_whole() { "a whole number" } else { "a number" };
        let text = format!("{kind} from {} to {} {}", self.print(self.min), self.print(self.max), self.unit);
        formatter.write_str(text.trim_end())
    }
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns the digits of a number in which one kind of separator divides groups of three.
fn without_thousands_separators(text: &str) -> Option<String> {
    let separator = text.chars().find(|character| character.is_whitespace() || ".,'’_".contains(*character))?;
    let groups: Vec<&str> = text.split(separator).collect();
    let is_grouped = groups[0].len() <= 3 && groups[1..].iter().all(|group| group.len() == 3);
    (is_grouped && !text.starts_with('0') && groups.iter().copied().all(is_digits)).then(|| groups.concat())
}
