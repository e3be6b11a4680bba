//! The words for faults and repairs.

use super::{NAMED, Words};
use crate::beats::claim::Fault;
use crate::beats::phrases;
use crate::beats::template::{Blanks, nodes};
use crate::english::{count, joined, number, upper};
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeSet, Problem};
use consensus_engine::scenario::Model;
use consensus_engine::session::describe;
use consensus_engine::simulation::EventKind;
use indexmap::{IndexMap, IndexSet};

/// The most characters of a list of changes that serves as the name of their beat.
const LONGEST_NAME: usize = 60;

impl Words<'_> {
    pub(super) fn faults(&self, faults: &[Fault]) -> (String, String) {
        let leader = self.protocol.leader_word();
        // A proposer leads only its own ballot.
        let has_leader = self.protocol.problem != Problem::Consensus;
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
                let sentence = match faults.iter().find(|fault| fault.led && has_leader && cut_short.is_empty()) {
                    Some(fault) => {
                        format!("The {leader} {} falls silent. No message tells the others why.", fault.event.node)
                    }
                    None if !cut_short.is_empty() => cut_short,
                    None => blanks.fill("{from} fall{s} silent. No message tells the others why."),
                };
                (blanks.fill("{from} {has} crashed"), sentence)
            }
            _ if all(EventKind::Start) => {
                let mut sentence =
                    blanks.fill("{from} start{s} again, and know{s} only what is on {its} disk{plural}.");
                if self.protocol.problem == Problem::Broadcast && self.protocol.restarts {
                    sentence += " A restarted application is empty, so it gets the earlier messages again.";
                }
                (blanks.fill("{from} restart{s}"), sentence)
            }
            [Fault { sides, .. }] if sides.len() == 2 => {
                let [few, many] = if sides[0].len() <= sides[1].len() { [0, 1] } else { [1, 0] }.map(|at| sides[at]);
                let other =
                    if many.len() > NAMED { format!("the other {} nodes", number(many.len())) } else { nodes(many) };
                (listed, format!("The partition separates {} from {other}.", nodes(few)))
            }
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
                let name = match (self.all.len(), faults.len()) {
                    (1, 2) => format!("one message is {fate} twice"),
                    (1, times @ 3..) => format!("one message is {fate} {} times", number(times)),
                    (messages, _) => count(messages, &format!("message is {fate}"), &format!("messages are {fate}")),
                };
                (name, self.disturbed(fate))
            }
            _ if all(EventKind::Pause) => {
                let sentence = "{from} keep{s} {its} memory, but handle{s} no message and no timer for now.";
                (blanks.fill("{from} {is} paused"), blanks.fill(sentence))
            }
            [fault] => {
                let detail = run::detail(self.world, fault.number);
                (listed.clone(), format!("{listed}{detail}."))
            }
            _ if clauses.len() == 1 => (listed.clone(), format!("{listed}.")),
            _ if listed.chars().count() <= LONGEST_NAME => {
                let sentence = format!("{} changes at once: {listed}.", upper(&number(clauses.len())));
                (listed, sentence)
            }
            _ => (format!("{} changes at once", number(clauses.len())), format!("{listed}.")),
        }
    }

    /// Says which messages are dropped or delayed. Those of one kind and sender share a clause.
    fn disturbed(&self, fate: &str) -> String {
        let mut receivers: IndexMap<(u8, NodeId), NodeSet> = IndexMap::new();
        for message in self.messages {
            receivers.entry((message.kind, message.from)).or_default().insert(message.to);
        }
        let clause = |(&(kind, from), to): (&(u8, NodeId), &NodeSet)| {
            format!("{} from {from} to {}", phrases::kind_name(self.protocol, kind), nodes(*to))
        };
        let clauses: Vec<String> = receivers.iter().take(NAMED).map(clause).collect();
        let more = if receivers.len() > NAMED { "; and others" } else { "" };
        format!("{}: {}{more}.", upper(fate), clauses.join("; "))
    }
}
