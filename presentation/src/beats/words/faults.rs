//! The words for faults and repairs.

use super::{NAMED, Words};
use crate::beats::claim::Fault;
use crate::beats::template::{Blanks, nodes};
use crate::english::{count, joined, number};
use crate::state::run;
use consensus_engine::protocol::NodeSet;
use consensus_engine::scenario::Model;
use consensus_engine::session::describe;
use consensus_engine::simulation::EventKind;
use indexmap::IndexSet;

impl Words<'_> {
    pub(super) fn faults(&self, faults: &[Fault]) -> (String, String) {
        let leader = self.protocol.leader_word();
        let is_log = run::is_log(self.world);
        let all = |kind: EventKind| faults.iter().all(|fault| fault.event.kind == kind);
        let blanks = Blanks::of(faults.iter().map(|fault| fault.event.node).collect());
        let clause = |Fault { event, .. }: &Fault| match event.kind {
            EventKind::Slow if event.data == 0 && event.node == event.peer => {
                format!("{} is no longer slowed", event.node)
            }
            EventKind::Slow if event.data == 0 => {
                format!("the link from {} to {} is no longer slowed", event.node, event.peer)
            }
            _ => describe(self.world, event),
        };
        let clauses: IndexSet<String> = faults.iter().map(clause).collect();
        let clauses: Vec<String> = clauses.into_iter().collect();
        let listed = match clauses.len() {
            ..=NAMED => joined(&clauses),
            more => format!("{}, and there are {} more changes", clauses[..2].join(", "), number(more - 2)),
        };
        match faults {
            _ if all(EventKind::Crash) => {
                let cut_short = self.cut_short();
                let sentence = match faults.iter().find(|fault| fault.led && is_log) {
                    Some(fault) => {
                        format!("The {leader} {} falls silent. No message tells the others why.", fault.event.node)
                    }
                    None if !cut_short.is_empty() => cut_short,
                    None => blanks.fill("{from} fall{s} silent. No message tells the others why."),
                };
                (blanks.fill("{from} {has} crashed"), sentence)
            }
            _ if all(EventKind::Start) => (
                blanks.fill("{from} restart{s}"),
                blanks.fill("{from} start{s} again, and know{s} only what is on {its} disk{plural}."),
            ),
            [Fault { sides, .. }] if sides.len() > 1 => {
                let sides: Vec<String> = sides.iter().map(|side| nodes(*side)).collect();
                (listed, format!("The partition separates these groups: {}.", sides.join("; ")))
            }
            [Fault { sides, .. }] if sides.len() == 1 => {
                ("all nodes are on one side".to_owned(), "This partition separates no node from the others.".to_owned())
            }
            [Fault { event, .. }]
                if event.kind == EventKind::Stabilize && self.world.scenario().network.model != Model::Asynchronous =>
            {
                ("the network stabilises".to_owned(), "The unstable period is over.".to_owned())
            }
            [Fault { event, .. }] if event.kind == EventKind::Heal => {
                (listed, "Every link carries messages again.".to_owned())
            }
            _ if all(EventKind::Cut) || all(EventKind::Join) => {
                let links: IndexSet<NodeSet> =
                    faults.iter().map(|fault| NodeSet::from_iter([fault.event.node, fault.event.peer])).collect();
                let both = faults.len() == 2 * links.len();
                let pairs: Vec<String> = if both {
                    links.iter().map(|link| format!("between {}", nodes(*link))).collect()
                } else {
                    faults.iter().map(|Fault { event, .. }| format!("from {} to {}", event.node, event.peer)).collect()
                };
                let (state, passes, and) = if all(EventKind::Cut) {
                    ("cut", "No message passes", ", or ")
                } else {
                    ("restored", "Messages pass again", ", and ")
                };
                let name = count(pairs.len(), &format!("link is {state}"), &format!("links are {state}"));
                let more = if pairs.len() > NAMED { ", among others" } else { "" };
                (name, format!("{passes} {}{more}.", pairs[..pairs.len().min(NAMED)].join(and)))
            }
            _ if all(EventKind::Drop) || all(EventKind::Delay) => {
                let fate = if all(EventKind::Drop) { "dropped" } else { "delayed" };
                let name = count(faults.len(), &format!("message is {fate}"), &format!("messages are {fate}"));
                // Messages of one kind on one link share a clause.
                let sum = if clauses.len() < faults.len() { format!(" In all, {name}.") } else { String::new() };
                (name, format!("{listed}.{sum}"))
            }
            [fault] => {
                let detail = run::detail(self.world, fault.number);
                (listed.clone(), format!("{listed}{detail}."))
            }
            _ => (format!("{} changes at once", number(clauses.len())), format!("{listed}.")),
        }
    }
}
