//! The words for what has led to a beat, and for the messages that it does not draw.

use super::Words;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Support};
use crate::beats::item::Note;
use crate::beats::phrases;
use crate::beats::template::{Blanks, nodes, nodes_with};
use crate::english::{count, number, upper};
use crate::protocols;
use crate::protocols::narration::Part;
use crate::state::origin::is_broken_variant;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem, Purpose};
use consensus_engine::simulation::World;
use indexmap::IndexSet;

/// The most reports that a sentence lists one by one.
const LISTED: usize = 5;

/// Returns the one node whose incoming messages are drawn, where several nodes send to all in a round with coins.
pub(super) fn example(world: &World, claim: &BeatClaim, all: &[BeatMessage]) -> Option<NodeId> {
    let BeatClaim::Sent { from, .. } = claim else { return None };
    let is_heap = phrases::narration(world.scenario().protocol).coin_rounds.is_some() && from.len() > 2;
    from.iter().find(|node| is_heap && all.iter().any(|message| message.to == *node))
}

impl Words<'_> {
    /// Tells of nodes that call for an election after another one. Only those that act on a message join it.
    pub(super) fn joining(&self, blanks: &Blanks<'_>, joins: &str) -> (String, String) {
        let prompted = |wanted: &dyn Fn(Option<NodeId>) -> bool| {
            let node = |note: &Note| match note {
                Note::Prompted { node, by } if wanted(*by) => Some(*node),
                _ => None,
            };
            Blanks { from: self.notes.iter().filter_map(node).collect::<NodeSet>(), ..blanks.clone() }
        };
        let (alone, joiners) = (prompted(&|by| by.is_none()), prompted(&|by| by.is_some()));
        let joined = joiners.fill(&format!("{{from}} {joins}"));
        let (heard, all) =
            if self.faces.is_empty() { ("", "all others") } else { (" that hears {them}", "all that hear it") };
        if prompted(&|by| by == Some(self.messages[0].to)).from == blanks.from {
            let sends = upper(
                &blanks.fill(&["{it} send{s} {kind} back to {to}, and to every other node", heard, "."].concat()),
            );
            return (joined.clone(), format!("{joined}. {sends}"));
        }
        let timers = alone.fill("{from} act{s} on {its} own timer{plural}, not on a message.");
        let sends = upper(&blanks.fill(&["{each} sends {kind} to ", all, "."].concat()));
        let sends = format!("{sends} {}", self.stage_shows(&format!("to {}", blanks.to)));
        match (alone.from.len(), joiners.from.len()) {
            (0, _) => (joined.clone(), format!("{joined}. {sends}")),
            (_, 0) => (blanks.fill("{from} time{s} out, too"), format!("{timers} {sends}")),
            _ => (blanks.fill("{from} call{s} for {epoch}, too"), format!("{timers} {}. {sends}", upper(&joined))),
        }
    }

    /// Names the quorum on which a node acts, as in " (n1, n2 and n0 itself)". Returns no text if it is unknown or large.
    pub(super) fn quorum(&self) -> String {
        let names = Note::support(self.notes).and_then(|Support { node, from, .. }| nodes_with(from, node));
        names.map_or(String::new(), |names| format!(" ({names})"))
    }

    /// Returns the beginning of a sentence about a node that acts on the answers of a quorum.
    pub(super) fn with_quorum(&self) -> String {
        format!("With the answers of a quorum{}, ", self.quorum())
    }

    /// Returns whether a node has left the epoch in which it has sent one of the beat's messages.
    pub(super) fn has_moved_on(&self) -> bool {
        self.notes.iter().any(|note| matches!(note, Note::MovedOn { .. }))
    }

    /// Says which nodes have left the epoch of their messages since they `acted`, which is a verb in the past tense.
    pub(super) fn moved_on(&self, acted: &str) -> String {
        let moved = |note: &Note| if let Note::MovedOn { node, epoch } = *note { Some((node, epoch)) } else { None };
        let (from, epochs): (Vec<NodeId>, IndexSet<u64>) = self.notes.iter().filter_map(moved).unzip();
        let word = self.protocol.epoch_word();
        let epoch = match epochs.len() {
            0 => return String::new(),
            1 => format!("{word} {}", epochs[0]),
            _ => format!("later {word}s"),
        };
        let has_waited = self.notes.iter().any(|note| matches!(note, Note::WaitedForDisk));
        let disk = if has_waited { " The messages have waited for the disk." } else { "" };
        let blanks = Blanks { epoch, ..Blanks::of(NodeSet::from_iter(from)) };
        blanks.fill(&["{from} ", acted, " before {it} moved on to {epoch}.", disk].concat())
    }

    /// Says which nodes have taken this step before the one that the previous beat has shown.
    pub(super) fn sent_before(&self) -> String {
        let sentence = |note: &Note| {
            let Note::SentBefore { nodes, kind } = *note else { return None };
            let blanks = Blanks { what: phrases::kind_name(self.protocol, kind).to_string(), ..Blanks::of(nodes) };
            Some(blanks.fill("{from} did so before {it} sent {what}."))
        };
        self.notes.iter().find_map(sentence).unwrap_or_default()
    }

    /// Says that the answers of a beat come too late for their asker. Returns `None` if it still waits for them.
    pub(super) fn given_up(&self, claim: &BeatClaim) -> Option<String> {
        let BeatClaim::Answered { kind, asker, epoch, commands, tally, .. } = claim else { return None };
        self.notes.iter().find(|note| matches!(note, Note::GivenUp))?;
        let epoch = self.epoch(*epoch)?;
        let sentence = match phrases::part(self.protocol, *kind, Purpose::Store) {
            Part::Command => format!("But {asker} no longer leads {epoch}."),
            _ => format!("{asker} has already given up on {epoch}."),
        };
        // A quorum of acceptances chooses a value, whether or not its proposer still counts them.
        let is_chosen = protocols::view(self.protocol).decides_by_position
            && !is_broken_variant(self.world.scenario())
            && !commands.is_empty()
            && tally.is_some_and(|tally| tally.have.len() >= tally.need);
        Some(if is_chosen { format!("{sentence} The value is chosen all the same.") } else { sentence })
    }

    /// Says why a leader steps down that has no rule to tell.
    pub(super) fn later_epoch(&self) -> String {
        let epoch = |note: &Note| if let Note::LaterEpoch(epoch) = note { self.epoch(*epoch) } else { None };
        self.notes.iter().find_map(epoch).map(|epoch| format!("it has heard of {epoch}")).unwrap_or_default()
    }

    /// Says how a broadcast has reached the nodes that are cut off from its origin.
    pub(super) fn relays(&self) -> String {
        let relay = |note: &Note| if let Note::Relayed { node, by } = *note { Some((node, by)) } else { None };
        let (from, by): (Vec<NodeId>, Vec<NodeId>) = self.notes.iter().filter_map(relay).unzip();
        let blanks = Blanks { to: nodes(NodeSet::from_iter(by)), ..Blanks::of(NodeSet::from_iter(from)) };
        if blanks.from.is_empty() { String::new() } else { blanks.fill("{from} get{s} it by relay, from {to}.") }
    }

    /// Says for how many reports a node of Ben-Or waits before it proposes.
    pub(super) fn awaited(&self) -> String {
        let Some(Note::Heard { zeros, ones, .. }) = self.notes.first() else { return String::new() };
        let only = if zeros + ones < self.world.scenario().nodes.into() { "only " } else { "" };
        format!("A node waits for {only}{} (n − f).", count(zeros + ones, "report", "reports"))
    }

    /// Returns the reports after which a node has proposed, as in "heard 1, 1, 0 and ".
    pub(super) fn heard(&self, proposer: NodeId) -> String {
        let words = |note: &Note| match *note {
            Note::Heard { node, zeros, ones } if node == proposer => Some(match (zeros, ones) {
                _ if zeros + ones <= LISTED => [vec!["1"; ones], vec!["0"; zeros]].concat().join(", "),
                (0, _) => "only 1".to_owned(),
                (_, 0) => "only 0".to_owned(),
                _ => format!("1 from {} and 0 from {},", count(ones, "node", "nodes"), number(zeros)),
            }),
            _ => None,
        };
        self.notes.iter().find_map(words).map_or(String::new(), |reports| format!("heard {reports} and "))
    }

    /// Says which messages are not drawn.
    pub(super) fn left_out(&self) -> String {
        let drawn =
            self.stage_shows(&format!("to {}", nodes(self.messages.iter().map(|message| message.to).collect())));
        let earlier = |note: &Note| if let Note::After { command, .. } = note { Some(*command) } else { None };
        let passed: Vec<Command> = self.notes.iter().filter_map(earlier).collect::<IndexSet<_>>().into_iter().collect();
        if self.messages.len() < self.all.len() {
            drawn
        } else if self.notes.iter().any(|note| matches!(note, Note::ToAll)) {
            let is_broadcast = self.protocol.problem == Problem::Broadcast;
            let answer = if is_broadcast { "acknowledgement" } else { "acceptance" };
            format!("Each {answer} goes to every node. {drawn}")
        } else if passed.is_empty() {
            String::new()
        } else {
            let (comes, its) = if passed.len() == 1 { ("comes", "its") } else { ("come", "their") };
            format!("In the log, {} {comes} first; {its} messages are not shown.", self.commands(&passed))
        }
    }
}
