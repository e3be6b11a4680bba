//! Chooses the events of a log that are shown.

use super::Opened;
use consensus_engine::internal::audit::{Kind, Log};

/// The number of events that are shown at once.
pub const PAGE: usize = 10;

/// The part of a log from which events are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The event that breaks a rule or may do so, the events that prove it, and the other ends of their messages.
    Causes,
    /// The causal past of the chosen event.
    Past,
    All,
}

/// What the visitor has chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    pub scope: Scope,
    pub chosen: Option<usize>,
    /// The only node whose events and messages are shown.
    pub node: Option<usize>,
    /// The types of message that are left out.
    pub hidden: Vec<String>,
    /// The page ends with the last event of the scope that is no later than this one.
    pub last: usize,
}

impl Selection {
    /// Returns the first selection: the causes of a mistake, the last commit of a stalled run, or else the beginning of the log.
    pub fn of(opened: &Opened) -> Selection {
        let chosen = opened.focus().map(|finding| finding.event);
        let scope = if chosen.is_some() { Scope::Causes } else { Scope::All };
        let last = chosen.or(opened.report.stall.first().and_then(|fact| fact.event)).unwrap_or(0);
        Selection { scope, chosen, node: None, hidden: Vec::new(), last }
    }

    /// Returns it with another scope, and with the page of the event that the scope is about.
    pub fn within(&self, scope: Scope, opened: &Opened) -> Selection {
        let chosen = if scope == Scope::Causes { Selection::of(opened).chosen } else { self.chosen };
        Selection { scope, chosen, last: chosen.unwrap_or(self.last), ..self.clone() }
    }

    /// Returns all events that pass, in their order. The chosen one passes every filter.
    pub fn events(&self, opened: &Opened) -> Vec<usize> {
        let log = &opened.log;
        let within = match (self.scope, self.chosen, opened.focus()) {
            (Scope::Causes, _, Some(finding)) => {
                let mut within = vec![false; finding.event + 1];
                for event in finding.evidence.iter().chain([&finding.event]) {
                    for end in log.event(*event).partner.iter().chain([event]) {
                        within.get_mut(*end).into_iter().for_each(|own| *own = true);
                    }
                }
                within
            }
            (Scope::Past, Some(chosen), _) => past(log, chosen),
            _ => vec![true; log.len()],
        };
        let passes = |index: &usize| {
            let event = log.event(*index);
            self.node.is_none_or(|node| event.node == node || event.peer == Some(node))
                && !self.hidden.iter().any(|name| name == log.message_type(*index))
        };
        (0..within.len()).filter(|index| within[*index] && (self.chosen == Some(*index) || passes(index))).collect()
    }

    /// Returns the places of the page among `events`.
    pub fn page(&self, events: &[usize]) -> std::ops::Range<usize> {
        let end = events.partition_point(|event| *event <= self.last).max(PAGE).min(events.len());
        end.saturating_sub(PAGE)..end
    }
}

/// Returns, for each event up to `last`, whether it happens before that one, or is that one.
fn past(log: &Log, last: usize) -> Vec<bool> {
    let (mut within, mut reached) = (vec![false; last + 1], vec![false; log.nodes().len()]);
    within[last] = true;
    for index in (0..=last).rev() {
        let event = log.event(index);
        reached[event.node] |= within[index];
        within[index] = reached[event.node];
        if let (true, Kind::Receive, Some(sending)) = (within[index], event.kind, event.partner) {
            within[sending] = true;
        }
    }
    within
}
