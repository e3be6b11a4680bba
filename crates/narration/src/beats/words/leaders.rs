//! Writes the narration for changes of leader: a node times out, wins an election or steps down.
//!
//! [`Silence`] says what a node was waiting for when it timed out. A Byzantine node runs as two copies, its *twins*.

use super::Narrator;
use crate::beats::claim::{Reason, Silence};
use crate::beats::item::Note;
use crate::beats::phrases;
use crate::beats::template::Placeholders;
use consensus_protocols::protocol::pseudocode::Operand;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::TimingAssumption;
use consensus_views::english::short_seconds;
use consensus_views::protocols::narration::Succession;

impl Narrator<'_> {
    pub(super) fn timeout(&self, node: NodeId, silence: Silence) -> String {
        match silence {
            Silence::Leader { leader, for_us, up } => {
                let heard = match for_us {
                    Some(us) => format!("{node} has heard nothing from {leader} for {}", short_seconds(us)),
                    None => format!("When its timer runs out, {node} is still waiting to hear from {leader}"),
                };
                let keeps_bounds = || self.world.lapses(self.world.now()).is_empty() && !self.world.network().manual();
                let has_short_timeouts = || {
                    self.world
                        .timing_breaches()
                        .iter()
                        .any(|breach| breach.assumption == TimingAssumption::LongTimeouts)
                };
                match (up, self.world.scenario().network.model) {
                    (true, Model::Synchronous) if keeps_bounds() && has_short_timeouts() => {
                        format!("{heard}. {leader} is alive, but the timeout is too short for the known bound Δ.")
                    }
                    (true, Model::Synchronous) if keeps_bounds() => format!("{heard}, although {leader} is alive."),
                    (true, _) => format!("{heard}. {leader} is alive, but {node} cannot know that."),
                    // With bounded delays, a long silence does distinguish a crash from a delay.
                    (false, Model::Synchronous) => format!("{heard}, and suspects that it has crashed."),
                    (false, _) => format!("{heard}. It cannot tell a crash from a delay."),
                }
            }
            Silence::Unsynchronized { leader } => {
                format!("{node} has chosen {leader}, but times out before it has joined {leader}’s epoch.")
            }
            Silence::Unexecuted { leader } => {
                let placeholders = Placeholders { to: leader.to_string(), ..Placeholders::of(NodeSet::of(node)) };
                placeholders.fill(self.narration().timeout.unwrap_or_default())
            }
            Silence::SecondTwin => format!("A timer of {node}’s second copy runs out."),
            Silence::Election => {
                let election = self.narration().succession.election();
                format!("The {election} in which {node} took part has not ended in time, so {node} tries again.")
            }
            Silence::OwnQuorum => format!("{node} has not heard from a quorum in time, and gives up."),
            // A custom protocol need not expose which node it considers the leader.
            Silence::Unknown if !phrases::are_defined(self.protocol) => format!("A timer of {node} runs out."),
            Silence::Unknown if self.protocol.problem == Problem::Replication => {
                format!("{node} follows no {}, and its timer runs out.", self.protocol.leader_word())
            }
            Silence::Unknown => format!("{node} knows no decision yet, and its timer runs out."),
        }
    }

    /// Returns the title and the text for a node that becomes the leader.
    pub(super) fn new_leader(
        &self,
        node: NodeId,
        epoch: u64,
        has_quorum: bool,
        has_stepped_down: bool,
        reason: &Option<Reason>,
    ) -> (String, String) {
        let leader = self.protocol.leader_word();
        let role = match self.epoch(epoch) {
            Some(epoch) => format!("{leader} of {epoch}"),
            None => leader.to_owned(),
        };
        let why = if has_quorum { self.with_quorum() } else { String::new() };
        if has_stepped_down {
            let sentence = format!("{why}{node} became the {role}, but it stepped down while its disk was writing.");
            return (format!("{node} led only briefly"), sentence);
        }

        let kind = self.messages.first().map(|first| phrases::kind_name(self.protocol, first.kind));
        let announces = kind.map_or(String::new(), |kind| format!(", and announces it with {kind}"));
        let quorum = self.quorum();
        let sentence = if has_quorum && self.narration().succession == Succession::Views {
            format!(
                "It is {node}’s turn as the {role}. \
                With the reports of a quorum{quorum}, it begins that view{announces}."
            )
        } else {
            format!("{why}{node} becomes the {role}{announces}.")
        };

        // A remark that only names the quorum adds nothing to the first sentence.
        let names_quorum = reason.as_ref().is_some_and(|reason| matches!(reason.values[..], [_, Operand::Nodes(_)]));
        let is_redundant = names_quorum && has_quorum && !quorum.is_empty();
        let remark = if is_redundant { String::new() } else { self.reason(reason, NodeSet::of(node), None) };
        (format!("{node} leads"), format!("{sentence} {remark}"))
    }

    pub(super) fn step_down(&self, node: NodeId, reason: &Option<Reason>) -> (String, String) {
        let leader = self.protocol.leader_word();
        let mut cause = self.reason(reason, NodeSet::of(node), None);
        if cause.is_empty() {
            cause = self.later_epoch();
        }
        let why = if cause.is_empty() { String::new() } else { format!(", because {cause}") };
        let twin = if self.notes.iter().any(|note| matches!(note, Note::FirstTwin)) { "’s first copy" } else { "" };
        (format!("{node}{twin} steps down"), format!("{node}{twin} no longer acts as the {leader}{why}."))
    }
}
