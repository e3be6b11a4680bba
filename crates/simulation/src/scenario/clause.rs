//! A clause together with its negation, which decides where a phrase of time can go.

use std::fmt;

/// How a clause is negated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Negation {
    /// Nothing in the clause affects a phrase of time.
    None,
    /// It opens with a negative subject: "no node leads".
    Subject,
    /// It opens with a negated quantifier: "not every node is up".
    Quantifier,
    /// It is negated after its opening: "n1 does not lead".
    Inner,
}

impl Negation {
    /// Returns this negation, or none if the clause is affirmative.
    pub fn unless(self, is_affirmative: bool) -> Negation {
        if is_affirmative { Negation::None } else { self }
    }
}

/// A statement without a full stop.
pub struct Clause {
    pub text: String,
    pub negation: Negation,
}

impl Clause {
    pub fn new(text: String, negation: Negation) -> Clause {
        Clause { text, negation }
    }

    /// Creates a clause that any phrase of time can follow.
    pub fn plain(text: String) -> Clause {
        Clause::new(text, Negation::None)
    }

    /// Returns whether the clause takes "at any time" in place of "at all times".
    pub fn is_negative(&self) -> bool {
        matches!(self.negation, Negation::Subject | Negation::Inner)
    }

    /// Puts `phrase` in front, where it becomes the opening of the clause.
    pub fn preceded_by(self, phrase: &str) -> Clause {
        let negation = match self.negation {
            Negation::None | Negation::Subject => Negation::None,
            Negation::Quantifier | Negation::Inner => Negation::Inner,
        };
        Clause::new(format!("{phrase} {self}"), negation)
    }

    pub fn followed_by(self, phrase: &str) -> Clause {
        Clause::new(format!("{self} {phrase}"), self.negation)
    }
}

impl fmt::Display for Clause {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.text)
    }
}
