//! Adds Lamport or vector clocks to a space–time diagram, and highlights the messages in the causal past and future of
//! the event that the user has selected.

use super::clock_words;
use super::clocks::{Broadcasts, Causality, ClockKind, Clocks, Relation, counts, departure};
use super::content::{Content, Stamp, Weight};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{MessageStatus, Trace};

/// The logical clocks of one run, computed incrementally.
pub(crate) struct ClockView {
    nodes: usize,
    clocks: Clocks,
    /// Present for broadcast protocols, whose vector clocks count only broadcasts.
    broadcasts: Option<Broadcasts>,
    /// The causal past and future of the selected event.
    selected: Option<Causality>,
}

impl ClockView {
    pub(super) fn new(scenario: &Scenario) -> ClockView {
        let nodes = scenario.nodes.into();
        ClockView { nodes, clocks: Clocks::new(nodes), broadcasts: Broadcasts::of(scenario), selected: None }
    }

    /// Computes the clocks of the events before `end`, and updates the causal past and future of `selected`.
    pub(super) fn read(&mut self, trace: &Trace, end: u32, selected: Option<u32>) {
        self.clocks.read(trace, end);
        if let Some(broadcasts) = &mut self.broadcasts {
            broadcasts.read(trace);
        }
        match self.selected.as_mut().filter(|causality| Some(causality.event) == selected) {
            Some(causality) => causality.read(trace),
            None => self.selected = selected.and_then(|event| Causality::of(trace, self.nodes, event)),
        }
    }

    /// Formats the clock of an event. Returns `None` if no such clock is stored.
    fn label(&self, kind: ClockKind, event: u32) -> Option<String> {
        let selected = self.selected.as_ref().filter(|causality| causality.event == event).map(Causality::vector);
        match kind {
            ClockKind::Lamport => self.clocks.lamport(event).map(|clock| clock.to_string()),
            ClockKind::Vector => selected.or(self.clocks.vector(event)).map(|vector| match &self.broadcasts {
                Some(broadcasts) => clock_words::label(&broadcasts.within(vector)),
                None => clock_words::label(vector),
            }),
        }
    }

    /// Adds the clocks of `events` to `content`, and emphasises or fades each message according to its causal relation
    /// to the selected event.
    pub(super) fn show(
        &self,
        content: &mut Content,
        trace: &Trace,
        kind: ClockKind,
        events: impl Iterator<Item = u32>,
    ) {
        let stamp = |event: u32| {
            let node = trace.events.get(event as usize).filter(|event| counts(event))?.node;
            Some(Stamp { event, node, clock: self.label(kind, event) })
        };
        content.stamps = events.filter_map(stamp).collect();
        content.causality.clone_from(&self.selected);
        for message in &mut content.messages {
            // A duplicated message carries the original's clock, so its arrow starts where the original was sent.
            message.record.sent = departure(trace, message.record.sent);
            let Some(selected) = &self.selected else { continue };
            let record = message.record;
            let relations = (selected.relation(record.sent, record.from), selected.relation(record.ended, record.to));
            message.weight = match relations {
                _ if record.status != MessageStatus::Arrived => Weight::Faint,
                (_, Relation::Past | Relation::Same) => Weight::Strong,
                (Relation::Same | Relation::Future, _) => Weight::Plain,
                _ => Weight::Faint,
            };
        }
    }
}
