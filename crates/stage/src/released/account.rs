//! The released form of a [`Summary`].

use super::claim::Claim;
use crate::headline::suggestion::Suggestion;
use crate::headline::summary::{Fact, Summary};

/// What is going on, as claims, and what to try.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Account {
    pub title: Vec<Claim>,
    /// The claim that stands out below the title.
    pub stress: Option<Claim>,
    /// The further claims.
    pub body: Vec<Claim>,
    pub facts: Vec<Fact>,
    /// The things to try, the best one first.
    pub suggestions: Vec<Suggestion>,
}

impl Account {
    /// Returns all claims, in the order in which they are said.
    pub fn claims(&self) -> impl Iterator<Item = &Claim> {
        self.title.iter().chain(&self.stress).chain(&self.body)
    }
}

impl From<Summary> for Account {
    fn from(Summary { title, stress, body, facts, suggestions, .. }: Summary) -> Account {
        let [title, body] = [title, body].map(|claims| claims.into_iter().map(Claim::from).collect());
        Account { title, stress: stress.map(Claim::from), body, facts, suggestions }
    }
}
