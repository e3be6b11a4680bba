//! What the monitor has found: the first violation or counterexample of each property, and what liveness waits for.

use crate::properties::name::{Name, NameSet};
use crate::properties::observation::Moment;
use crate::properties::sentence::{Sentence, Words};
use crate::properties::status::{Property, Status, Violation};
use consensus_protocols::protocol::{Problem, ProtocolInfo};

/// How a liveness property stands that waits for something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Waiting {
    /// It may still happen.
    Pending(Sentence),
    /// It cannot happen without a change; the reason.
    Stalled(String),
}

/// The findings of a run.
#[derive(Clone, Debug)]
pub struct Findings {
    /// The moment of the observation or judgement under way.
    pub now: Moment,
    problem: Problem,
    watched: NameSet,
    promised: NameSet,
    /// Watched and not violated yet: only these are judged.
    open: NameSet,
    /// In the order in which they were found.
    found: Vec<(Name, Violation)>,
    /// The liveness properties that wait for something; the others hold.
    waiting: Vec<(Name, Waiting)>,
    /// The safety properties on which a search has given up, and why.
    unsettled: Vec<(Name, Sentence)>,
    /// What had been pending for the longest time at the last judgement, and since when, in µs.
    pub longest_pending: Option<(u64, Sentence)>,
}

impl Findings {
    /// Creates the findings about the `watched` properties of a protocol.
    pub fn new(info: &ProtocolInfo, watched: NameSet) -> Self {
        let promised = NameSet::promised(info);
        Findings {
            now: Moment::default(),
            problem: info.problem,
            watched,
            promised,
            open: watched,
            found: Vec::new(),
            waiting: Vec::new(),
            unsettled: Vec::new(),
            longest_pending: None,
        }
    }

    /// Returns whether `name` is watched and has not been violated yet.
    #[inline]
    pub fn is_open(&self, name: Name) -> bool {
        self.open.has(name)
    }

    /// Returns whether the protocol promises `name`.
    pub fn is_promised(&self, name: Name) -> bool {
        self.promised.has(name)
    }

    /// Returns whether one of `names` is watched and has not been violated yet.
    #[inline]
    pub fn any_open(&self, names: NameSet) -> bool {
        self.open.any(names)
    }

    /// Records the first violation of `name`. Later ones are ignored.
    pub fn report(&mut self, name: Name, why: Sentence) {
        if self.is_open(name) {
            self.open = self.open.without(NameSet::of(&[name]));
            self.waiting.retain(|(other, _)| *other != name);
            self.found.push((name, Violation { name: name.text(), moment: self.now, why }));
        }
    }

    /// Records a violation of a rule that goes by several names.
    pub fn report_all(&mut self, names: &[Name], why: &Sentence) {
        names.iter().for_each(|name| self.report(*name, why.clone()));
    }

    /// Records that a search has given up on the safety property `name`. A violation can still be found.
    pub fn give_up(&mut self, name: Name, why: Sentence) {
        if self.unsettled.iter().all(|(other, _)| *other != name) {
            self.unsettled.push((name, why));
        }
    }

    /// Returns whether a search has given up on a promised property that is not known to be violated.
    pub fn is_inconclusive(&self) -> bool {
        self.unsettled.iter().any(|(name, _)| self.is_open(*name) && self.promised.has(*name))
    }

    /// Records how the liveness property `name` stands; `None` if it waits for nothing.
    pub fn update(&mut self, name: Name, waiting: Option<Waiting>) {
        self.waiting.retain(|(other, _)| *other != name);
        if self.is_open(name) {
            self.waiting.extend(waiting.map(|waiting| (name, waiting)));
        }
    }

    /// Returns the first violation of a promised property.
    #[inline]
    pub fn violated(&self) -> Option<&Violation> {
        self.found.iter().find(|(name, _)| self.promised.has(*name)).map(|(_, violation)| violation)
    }

    /// Returns all watched properties.
    pub fn properties(&self, words: &Words<'_>) -> impl Iterator<Item = Property> {
        self.watched.iter().map(|name| Property {
            name: name.text(),
            source: name.source_among(self.promised, self.problem),
            liveness: name.liveness(self.problem),
            status: self.status(name, words),
        })
    }

    fn status(&self, name: Name, words: &Words<'_>) -> Status {
        let found = self.found.iter().find(|(other, _)| *other == name);
        let found = found.map(|(_, violation)| (violation.moment.event, violation.why.render(words)));
        match (self.promised.has(name), found) {
            (false, counterexample) => Status::NotPromised { counterexample },
            (true, Some((event, why))) => Status::Violated { event, why },
            (true, None) => match self.waiting.iter().find(|(other, _)| *other == name) {
                Some((_, Waiting::Pending(why))) => Status::Pending { why: why.render(words) },
                Some((_, Waiting::Stalled(why))) => Status::Stalled { why: why.clone() },
                None => match self.unsettled.iter().find(|(other, _)| *other == name) {
                    Some((_, why)) => Status::Pending { why: why.render(words) },
                    None => Status::Holds,
                },
            },
        }
    }
}
