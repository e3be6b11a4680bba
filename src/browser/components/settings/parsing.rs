//! Parses the text in the fields of the settings dialog, and converts it to the units that a scenario uses.

use consensus_engine::scenario::Scenario;
use consensus_presentation::setup::setting_words as words;
use std::rc::Rc;

/// The text in a field is not a value of the expected kind.
#[derive(Debug, thiserror::Error)]
pub enum ParseError {
    #[error("{}", words::NOT_A_NUMBER)]
    Integer,
    #[error("{}", words::NOT_A_SHARE)]
    Percentage,
    #[error("{}", words::NOT_A_RANGE)]
    Range,
}

/// Parses a field's text and stores the value in a scenario. The error is a message for the user.
pub type FieldSetter = Rc<dyn Fn(&mut Scenario, &str) -> Result<(), ParseError>>;

pub fn field_setter(set: impl Fn(&mut Scenario, &str) -> Result<(), ParseError> + 'static) -> FieldSetter {
    Rc::new(set)
}

/// Returns a setter that parses a non-negative integer.
pub fn integer_setter(set: impl Fn(&mut Scenario, u64) + 'static) -> FieldSetter {
    field_setter(move |scenario, text| {
        set(scenario, text.trim().parse().map_err(|_| ParseError::Integer)?);
        Ok(())
    })
}

/// Returns a setter that parses milliseconds and passes microseconds to `set`.
pub fn ms_setter(set: impl Fn(&mut Scenario, u64) + 'static) -> FieldSetter {
    integer_setter(move |scenario, ms| set(scenario, ms.saturating_mul(1000)))
}

const PPM_PER_PERCENT: f64 = 10_000.0;

pub fn format_percent(ppm: u32) -> String {
    (f64::from(ppm) / PPM_PER_PERCENT).to_string()
}

/// Returns a setter that parses a percentage and passes parts per million to `set`.
pub fn percent_setter(set: impl Fn(&mut Scenario, u32) + 'static) -> FieldSetter {
    field_setter(move |scenario, text| {
        // Parse as JSON, to accept the same numbers as a scenario file.
        let percent = serde_json::from_str::<f64>(text).ok().filter(|percent| (0.0..=100.0).contains(percent));
        set(scenario, (percent.ok_or(ParseError::Percentage)? * PPM_PER_PERCENT).round() as u32);
        Ok(())
    })
}
