//! Collects the results of monitoring a run: the first violation of each property, and what each liveness property is
//! waiting for.
//!
//! A *watched* property is one that the monitor checks, and a *promised* property is one that the protocol guarantees.
//! A violation of a property that is not promised is reported only as a counterexample.

use crate::properties::name::{Name, NameSet};
use crate::properties::observation::Moment;
use crate::properties::sentence::{Sentence, Words};
use crate::properties::status::{Property, Status, Violation};
use consensus_protocols::protocol::{Problem, ProtocolInfo};

/// The state of a liveness property that is waiting for an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Waiting {
    /// The event may still happen.
    Pending(Sentence),
    /// The event cannot happen under the current conditions, for this reason.
    Stalled(String),
}

/// The status of all watched properties of a run.
#[derive(Clone, Debug)]
pub(super) struct Findings {
    /// The event number and time of the check in progress.
    pub now: Moment,
    problem: Problem,
    watched: NameSet,
    promised: NameSet,
    /// The watched properties that have not been violated yet. Only these are still checked.
    checking: NameSet,
    /// The first violation of each property, in the order of discovery.
    violations: Vec<(Name, Violation)>,
    /// The liveness properties that wait for something; the others hold.
    waiting: Vec<(Name, Waiting)>,
    /// The safety properties on which a search has given up, and why.
    inconclusive: Vec<(Name, Sentence)>,
    /// The start time (in µs) and description of the longest-pending event at the last liveness check.
    pub longest_pending: Option<(u64, Sentence)>,
}

impl Findings {
    /// Creates the findings about the `watched` properties of a protocol.
    pub(super) fn new(info: &ProtocolInfo, watched: NameSet) -> Self {
        let promised = NameSet::promised(info);
        Findings {
            now: Moment::default(),
            problem: info.problem,
            watched,
            promised,
            checking: watched,
            violations: Vec::new(),
            waiting: Vec::new(),
            inconclusive: Vec::new(),
            longest_pending: None,
        }
    }

    /// Returns whether `name` is watched and has not been violated yet.
    #[inline]
    pub(crate) fn is_checking(&self, name: Name) -> bool {
        self.checking.has(name)
    }

    /// Returns whether the protocol promises `name`.
    pub(crate) fn is_promised(&self, name: Name) -> bool {
        self.promised.has(name)
    }

    /// Returns whether one of `names` is watched and has not been violated yet.
    #[inline]
    pub(crate) fn is_checking_any(&self, names: NameSet) -> bool {
        self.checking.any(names)
    }

    /// Records the first violation of `name`. Later ones are ignored.
    pub(super) fn report(&mut self, name: Name, why: Sentence) {
        if self.is_checking(name) {
            self.checking = self.checking.without(NameSet::of(&[name]));
            self.waiting.retain(|(other, _)| *other != name);
            self.violations.push((name, Violation { name: name.text(), moment: self.now, why }));
        }
    }

    /// Records a violation of a rule that goes by several names.
    pub(crate) fn report_all(&mut self, names: &[Name], why: &Sentence) {
        names.iter().for_each(|name| self.report(*name, why.clone()));
    }

    /// Records that a search has given up on the safety property `name`. A violation can still be found.
    pub(crate) fn give_up(&mut self, name: Name, why: Sentence) {
        if self.inconclusive.iter().all(|(other, _)| *other != name) {
            self.inconclusive.push((name, why));
        }
    }

    /// Returns whether a search has given up on a promised property that is not known to be violated.
    pub(crate) fn is_inconclusive(&self) -> bool {
        self.inconclusive.iter().any(|(name, _)| self.is_checking(*name) && self.promised.has(*name))
    }

    /// Records what the liveness property `name` is waiting for, or `None` if nothing is pending.
    pub(crate) fn update(&mut self, name: Name, waiting: Option<Waiting>) {
        self.waiting.retain(|(other, _)| *other != name);
        if self.is_checking(name) {
            self.waiting.extend(waiting.map(|waiting| (name, waiting)));
        }
    }

    /// Returns the first violation of a promised property.
    #[inline]
    pub(super) fn violated(&self) -> Option<&Violation> {
        self.violations.iter().find(|(name, _)| self.promised.has(*name)).map(|(_, violation)| violation)
    }

    /// Returns all watched properties.
    pub(super) fn properties(&self, words: &Words<'_>) -> impl Iterator<Item = Property> {
        self.watched.iter().map(|name| Property {
            name: name.text(),
            source: name.source_for_promises(self.promised, self.problem),
            liveness: name.liveness(self.problem),
            status: self.status(name, words),
        })
    }

    fn status(&self, name: Name, words: &Words<'_>) -> Status {
        let violation = lookup(&self.violations, name);
        let counterexample = violation.map(|violation| (violation.moment.event, violation.why.render(words)));
        if !self.promised.has(name) {
            return Status::NotPromised { counterexample };
        }
        if let Some((event, why)) = counterexample {
            return Status::Violated { event, why };
        }
        match lookup(&self.waiting, name) {
            Some(Waiting::Pending(why)) => Status::Pending { why: why.render(words) },
            Some(Waiting::Stalled(why)) => Status::Stalled { why: why.clone() },
            None => match lookup(&self.inconclusive, name) {
                Some(why) => Status::Pending { why: why.render(words) },
                None => Status::Holds,
            },
        }
    }
}

fn lookup<T>(entries: &[(Name, T)], name: Name) -> Option<&T> {
    entries.iter().find(|(other, _)| *other == name).map(|(_, value)| value)
}
