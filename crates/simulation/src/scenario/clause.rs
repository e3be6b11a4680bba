//! An English clause that records how it is negated, for describing conditions to the user.
//!
//! The negation determines the wording and position of a time phrase. Compare "n1 leads at some point" with "at some
//! point, no node leads".

use std::fmt;

/// How a clause is negated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Negation {
    /// The clause is affirmative, or its negation does not affect a time phrase.
    None,
    /// The clause starts with a negative subject: "no node leads".
    Subject,
    /// The clause starts with a negated quantifier: "not every node is up".
    Quantifier,
    /// The negation comes later in the clause: "n1 does not lead".
    Inner,
}

impl Negation {
    /// Returns this negation, or none if the clause is affirmative.
    pub(super) fn unless(self, is_affirmative: bool) -> Negation {
        if is_affirmative { Negation::None } else { self }
    }
}

/// A statement without a full stop.
pub(super) struct Clause {
    pub text: String,
    pub negation: Negation,
}

impl Clause {
    pub(super) fn new(text: String, negation: Negation) -> Clause {
        Clause { text, negation }
    }

    /// Creates a clause without a negation.
    pub(crate) fn plain(text: String) -> Clause {
        Clause::new(text, Negation::None)
    }

    /// Returns whether the clause takes "at any time" in place of "at all times".
    pub(crate) fn is_negative(&self) -> bool {
        matches!(self.negation, Negation::Subject | Negation::Inner)
    }

    /// Prepends `phrase`. The result no longer starts with a negative subject or quantifier.
    pub(crate) fn preceded_by(self, phrase: &str) -> Clause {
        let negation = match self.negation {
            Negation::None | Negation::Subject => Negation::None,
            Negation::Quantifier | Negation::Inner => Negation::Inner,
        };
        Clause::new(format!("{phrase} {self}"), negation)
    }

    pub(crate) fn followed_by(self, phrase: &str) -> Clause {
        Clause::new(format!("{self} {phrase}"), self.negation)
    }
}

impl fmt::Display for Clause {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.text)
    }
}
