//! Turns the [`Note`]s of a beat (one narrated step of a run) into remarks on what caused it and which of its messages
//! are not drawn. A method returns an empty string if its remark does not apply.

use super::Narrator;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Support};
use crate::beats::item::Note;
use crate::beats::phrases;
use crate::beats::template::{Placeholders, nodes, nodes_with};
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem, Purpose};
use consensus_simulation::simulation::World;
use consensus_views::english::{count, number, upper};
use consensus_views::protocols;
use consensus_views::protocols::narration::MessageRole;
use consensus_views::state::origin::is_broken_variant;
use indexmap::IndexSet;

/// The maximum number of received values that a sentence lists individually.
const MAX_LISTED: usize = 5;

/// Picks the one node whose incoming messages are drawn, if an all-to-all round of Ben-Or has too many to draw.
pub(super) fn sample_receiver(world: &World, claim: &BeatClaim, all: &[BeatMessage]) -> Option<NodeId> {
    let BeatClaim::Sent { from, .. } = claim else { return None };
    let is_crowded = phrases::narration(world.scenario().protocol).coin_rounds.is_some() && from.len() > 2;
    if !is_crowded {
        return None;
    }
    from.iter().find(|node| all.iter().any(|message| message.to == *node))
}

impl Narrator<'_> {
    /// Returns a further sentence if the timeouts of `subject` have grown.
    pub(super) fn timeout_growth(&self, subject: NodeId) -> String {
        let sentence = |note: &Note| match *note {
            Note::TimeoutsGrew { node, factor: 2 } if node == subject => Some(" It doubles its timeouts.".to_owned()),
            Note::TimeoutsGrew { node, factor } if node == subject => {
                Some(format!(" It doubles its timeouts again, to {factor} times their first length."))
            }
            _ => None,
        };
        self.notes.iter().find_map(sentence).unwrap_or_default()
    }

    /// Returns the title and the text for nodes that call for an election that another node has already called. `joins`
    /// is the verb phrase for those that react to a message; the others have timed out on their own.
    pub(super) fn joined_election(&self, placeholders: &Placeholders<'_>, joins: &str) -> (String, String) {
        let first_caller = self.messages[0].to;
        let mut timed_out = Placeholders { from: NodeSet::default(), ..placeholders.clone() };
        let mut joiners = timed_out.clone();
        let mut heard_first_caller = NodeSet::default();
        for note in self.notes {
            let Note::Prompted { node, by: sender } = *note else { continue };
            if sender.is_some() {
                joiners.from.insert(node);
            } else {
                timed_out.from.insert(node);
            }
            if sender == Some(first_caller) {
                heard_first_caller.insert(node);
            }
        }

        let joined = joiners.fill(&format!("{{from}} {joins}"));
        // Each of the two copies of a Byzantine sender is heard by only some nodes.
        let (qualifier, receivers) =
            if self.twins.is_empty() { ("", "all others") } else { (" that hears {them}", "all that hear it") };
        if heard_first_caller == placeholders.from {
            let sends = upper(
                &placeholders
                    .fill(&["{it} send{s} {kind} back to {to}, and to every other node", qualifier, "."].concat()),
            );
            return (joined.clone(), format!("{joined}. {sends}"));
        }

        let timers = timed_out.fill("{from} act{s} on {its} own timer{plural}, not on a message.");
        let sends = upper(&placeholders.fill(&["{each} sends {kind} to ", receivers, "."].concat()));
        let sends = format!("{sends} {}", self.stage_shows(&format!("to {}", placeholders.to)));
        match (timed_out.from.len(), joiners.from.len()) {
            (0, _) => (joined.clone(), format!("{joined}. {sends}")),
            (_, 0) => (placeholders.fill("{from} time{s} out, too"), format!("{timers} {sends}")),
            _ => {
                (placeholders.fill("{from} call{s} for {epoch}, too"), format!("{timers} {}. {sends}", upper(&joined)))
            }
        }
    }

    /// Names the quorum on which a node acts, as in " (n1, n2 and n0 itself)". Returns no text if it is unknown or
    /// large.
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

    /// Names the nodes that have moved to a later epoch (term) since sending. `acted` is a verb phrase in the past
    /// tense.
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
        let placeholders = Placeholders { epoch, ..Placeholders::of(NodeSet::from_iter(from)) };
        placeholders.fill(&["{from} ", acted, " before {it} moved on to {epoch}.", disk].concat())
    }

    /// Says which nodes have taken this step before the one that the previous beat has shown.
    pub(super) fn sent_before(&self) -> String {
        let sentence = |note: &Note| {
            let Note::SentBefore { nodes, kind } = *note else { return None };
            let placeholders =
                Placeholders { what: phrases::kind_name(self.protocol, kind).to_string(), ..Placeholders::of(nodes) };
            Some(placeholders.fill("{from} did so before {it} sent {what}."))
        };
        self.notes.iter().find_map(sentence).unwrap_or_default()
    }

    /// Says that the answers of a beat come too late for their asker. Returns `None` if it still waits for them.
    pub(super) fn given_up(&self, claim: &BeatClaim) -> Option<String> {
        let BeatClaim::Answered { kind, asker, epoch, commands, tally, .. } = claim else { return None };
        if !self.notes.iter().any(|note| matches!(note, Note::GivenUp)) {
            return None;
        }
        let epoch = self.epoch(*epoch)?;
        let sentence = match phrases::part(self.protocol, *kind, Purpose::Store) {
            MessageRole::Command => format!("But {asker} no longer leads {epoch}."),
            _ => format!("{asker} has already given up on {epoch}."),
        };
        // A quorum of acceptances chooses a value, whether or not its proposer still counts them.
        let is_chosen = protocols::view(self.protocol).decides_by_position
            && !is_broken_variant(self.world.scenario())
            && !commands.is_empty()
            && tally.is_some_and(|tally| tally.have.len() >= tally.need);
        Some(if is_chosen { format!("{sentence} The value is chosen all the same.") } else { sentence })
    }

    /// Explains that a leader steps down because it saw a later epoch. Used if no pseudocode rule gives a reason.
    pub(super) fn later_epoch(&self) -> String {
        let epoch = |note: &Note| if let Note::LaterEpoch(epoch) = note { self.epoch(*epoch) } else { None };
        self.notes.iter().find_map(epoch).map(|epoch| format!("it has heard of {epoch}")).unwrap_or_default()
    }

    /// Says how a broadcast has reached the nodes that are cut off from its origin.
    pub(super) fn relays(&self) -> String {
        let relay = |note: &Note| if let Note::Relayed { node, by } = *note { Some((node, by)) } else { None };
        let (from, by): (Vec<NodeId>, Vec<NodeId>) = self.notes.iter().filter_map(relay).unzip();
        let placeholders =
            Placeholders { to: nodes(NodeSet::from_iter(by)), ..Placeholders::of(NodeSet::from_iter(from)) };
        if placeholders.from.is_empty() {
            String::new()
        } else {
            placeholders.fill("{from} get{s} it by relay, from {to}.")
        }
    }

    /// Says how many first-phase messages (reports) a Ben-Or node waits for before it proposes.
    pub(super) fn awaited_reports(&self) -> String {
        let Some(Note::ReportsReceived { zeros, ones, .. }) = self.notes.first() else { return String::new() };
        let only = if zeros + ones < self.world.scenario().nodes.into() { "only " } else { "" };
        format!("A node waits for {only}{} (n − f).", count(zeros + ones, "report", "reports"))
    }

    /// Returns the reports after which a node has proposed, as in "heard 1, 1, 0 and ".
    pub(super) fn received_reports(&self, proposer: NodeId) -> String {
        let format_reports = |note: &Note| match *note {
            Note::ReportsReceived { node, zeros, ones } if node == proposer => Some(match (zeros, ones) {
                _ if zeros + ones <= MAX_LISTED => [vec!["1"; ones], vec!["0"; zeros]].concat().join(", "),
                (0, _) => "only 1".to_owned(),
                (_, 0) => "only 0".to_owned(),
                _ => format!("1 from {} and 0 from {},", count(ones, "node", "nodes"), number(zeros)),
            }),
            _ => None,
        };
        self.notes.iter().find_map(format_reports).map_or(String::new(), |reports| format!("heard {reports} and "))
    }

    /// Says which messages are not drawn. There are three cases: a crowded round is drawn for one receiver only, a
    /// reply to all nodes is drawn only to the requester, or the narration has skipped earlier commands.
    pub(super) fn omitted_messages(&self) -> String {
        let drawn =
            self.stage_shows(&format!("to {}", nodes(self.messages.iter().map(|message| message.to).collect())));
        let earlier = |note: &Note| if let Note::PrecededBy { command, .. } = note { Some(*command) } else { None };
        let skipped: Vec<Command> =
            self.notes.iter().filter_map(earlier).collect::<IndexSet<_>>().into_iter().collect();
        if self.messages.len() < self.all_messages.len() {
            drawn
        } else if self.notes.iter().any(|note| matches!(note, Note::ToAll)) {
            let is_broadcast = self.protocol.problem == Problem::Broadcast;
            let answer = if is_broadcast { "acknowledgement" } else { "acceptance" };
            format!("Each {answer} goes to every node. {drawn}")
        } else if skipped.is_empty() {
            String::new()
        } else {
            let (comes, its) = if skipped.len() == 1 { ("comes", "its") } else { ("come", "their") };
            format!("In the log, {} {comes} first; {its} messages are not shown.", self.commands(&skipped))
        }
    }
}
