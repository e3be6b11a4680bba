//! Filters and paginates the events of an imported message log for the log viewer. Events are identified by their
//! indices in the log.

use super::Opened;
use crate::{Kind, Log};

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

/// The user's current filters, selected event and page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    pub scope: Scope,
    /// The selected event.
    pub chosen: Option<usize>,
    /// If set, only events that involve this node are shown.
    pub node: Option<usize>,
    /// The types of message that are left out.
    pub hidden: Vec<String>,
    /// The page ends with the last event of the scope that is no later than this one.
    pub last: usize,
}

impl Selection {
    /// Returns the initial selection: the causes of a finding, the last commit of a stalled run, or else the start of
    /// the log.
    pub fn of(opened: &Opened) -> Selection {
        let chosen = opened.focus().map(|finding| finding.event);
        let scope = if chosen.is_some() { Scope::Causes } else { Scope::All };
        let last = chosen.or(opened.report.stall.first().and_then(|fact| fact.event)).unwrap_or(0);
        Selection { scope, chosen, node: None, hidden: Vec::new(), last }
    }

    /// Returns a copy with another scope, moved to the page of the selected event.
    pub fn within(&self, scope: Scope, opened: &Opened) -> Selection {
        let chosen = if scope == Scope::Causes { Selection::of(opened).chosen } else { self.chosen };
        Selection { scope, chosen, last: chosen.unwrap_or(self.last), ..self.clone() }
    }

    /// Returns the events in scope that pass the filters, in log order. The selected event passes every filter.
    pub fn events(&self, opened: &Opened) -> Vec<usize> {
        let log = &opened.log;
        let in_scope = match (self.scope, self.chosen, opened.focus()) {
            (Scope::Causes, _, Some(finding)) => {
                let mut in_scope = vec![false; finding.event + 1];
                for event in finding.evidence.iter().chain([&finding.event]) {
                    for end in log.event(*event).partner.iter().chain([event]) {
                        if let Some(is_in_scope) = in_scope.get_mut(*end) {
                            *is_in_scope = true;
                        }
                    }
                }
                in_scope
            }
            (Scope::Past, Some(chosen), _) => causal_past(log, chosen),
            _ => vec![true; log.len()],
        };
        let passes_filters = |index: &usize| {
            let event = log.event(*index);
            self.node.is_none_or(|node| event.node == node || event.peer == Some(node))
                && !self.hidden.iter().any(|name| name == log.message_type(*index))
        };
        (0..in_scope.len())
            .filter(|index| in_scope[*index] && (self.chosen == Some(*index) || passes_filters(index)))
            .collect()
    }

    /// Returns the range of `events` that the current page shows.
    pub fn page(&self, events: &[usize]) -> std::ops::Range<usize> {
        let end = events.partition_point(|event| *event <= self.last).max(PAGE).min(events.len());
        end.saturating_sub(PAGE)..end
    }
}

/// Returns, for each event up to and including `last`, whether it is `last` or happens before it in Lamport's sense.
fn causal_past(log: &Log, last: usize) -> Vec<bool> {
    let mut in_past = vec![false; last + 1];
    in_past[last] = true;
    // Scan backwards. Once one event of a node is in the causal past, so are all its earlier events.
    let mut is_node_reached = vec![false; log.nodes().len()];
    for index in (0..=last).rev() {
        let event = log.event(index);
        is_node_reached[event.node] |= in_past[index];
        in_past[index] = is_node_reached[event.node];
        if in_past[index]
            && event.kind == Kind::Receive
            && let Some(send) = event.partner
        {
            in_past[send] = true;
        }
    }
    in_past
}
