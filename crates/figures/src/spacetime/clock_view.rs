//! What the diagram shows of the logical clocks.

use super::clock_words;
use super::clocks::{Broadcasts, Causality, ClockKind, Clocks, Relation, counts, departure};
use super::content::{Content, Stamp, Weight};
use consensus_engine::scenario::Scenario;
use consensus_engine::simulation::{MessageStatus, Trace};

/// The clocks of one run, and the causality of its chosen event.
pub(crate) struct ClockView {
    nodes: usize,
    clocks: Clocks,
    broadcasts: Option<Broadcasts>,
    chosen: Option<Causality>,
}

impl ClockView {
    pub fn new(scenario: &Scenario) -> ClockView {
        let nodes = scenario.nodes.into();
        ClockView { nodes, clocks: Clocks::new(nodes), broadcasts: Broadcasts::of(scenario), chosen: None }
    }

    /// Reads the events before `end`, and follows the chosen event.
    pub fn read(&mut self, trace: &Trace, end: u32, chosen: Option<u32>) {
        self.clocks.read(trace, end);
        self.broadcasts.iter_mut().for_each(|broadcasts| broadcasts.read(trace));
        match self.chosen.as_mut().filter(|known| Some(known.event) == chosen) {
            Some(causality) => causality.read(trace),
            None => self.chosen = chosen.and_then(|event| Causality::of(trace, self.nodes, event)),
        }
    }

    /// Returns the clock of an event as a label; `None` if it is not kept.
    pub fn label(&self, kind: ClockKind, event: u32) -> Option<String> {
        let chosen = self.chosen.as_ref().filter(|known| known.event == event).map(Causality::vector);
        match kind {
            ClockKind::Lamport => self.clocks.lamport(event).map(|clock| clock.to_string()),
            ClockKind::Vector => chosen.or(self.clocks.vector(event)).map(|vector| match &self.broadcasts {
                Some(broadcasts) => clock_words::label(&broadcasts.within(vector)),
                None => clock_words::label(vector),
            }),
        }
    }

    /// Adds the clocks of `events` to a diagram, and weighs its messages by their relation to the chosen event.
    pub fn show(&self, content: &mut Content, trace: &Trace, kind: ClockKind, events: impl Iterator<Item = u32>) {
        let stamp = |event: u32| {
            let node = trace.events.get(event as usize).filter(|event| counts(event))?.node;
            Some(Stamp { event, node, clock: self.label(kind, event) })
        };
        content.stamps = events.filter_map(stamp).collect();
        content.causality.clone_from(&self.chosen);
        for message in &mut content.messages {
            // The arrow of a copy begins at the event whose clock it carries.
            message.record.sent = departure(trace, message.record.sent);
            let (Some(chosen), record) = (&self.chosen, message.record) else { continue };
            let ends = (chosen.relation(record.sent, record.from), chosen.relation(record.ended, record.to));
            message.weight = match ends {
                _ if record.status != MessageStatus::Arrived => Weight::Faint,
                (_, Relation::Past | Relation::Same) => Weight::Strong,
                (Relation::Same | Relation::Future, _) => Weight::Plain,
                _ => Weight::Faint,
            };
        }
    }
}
