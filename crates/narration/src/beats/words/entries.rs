//! Writes the narration for log entries that are committed, removed or sent again.

use super::{MAX_NAMED, Narrator};
use crate::beats::entry::{Entry, EntryFate};
use crate::beats::item::{CommitCause, Note};
use crate::beats::phrases;
use crate::beats::template::Placeholders;
use consensus_protocols::protocol::{Command, Membership, NodeId, NodeSet};
use consensus_views::english::{joined, lower, upper};
use consensus_views::state::origin::is_broken_variant;
use indexmap::{IndexMap, IndexSet};

/// The maximum number of indices or terms that are listed individually.
const MAX_LISTED: usize = 5;

/// The singular and plural text for each status that a removed entry can have.
const FATE_TEXTS: [(EntryFate, &str, &str); 4] = [
    (EntryFate::Chosen, "is chosen all the same", "are chosen all the same"),
    (EntryFate::Committed, "is committed all the same", "are committed all the same"),
    (
        EntryFate::CommittedAsAnother,
        "is a duplicate: its command is committed in another entry",
        "are duplicates: their commands are committed in other entries",
    ),
    (EntryFate::Uncommitted, "is not committed", "are not committed"),
];

impl Narrator<'_> {
    /// Returns the title and the text for a node that is the first to commit `commands`.
    pub(super) fn commit(&self, node: NodeId, commands: &[Command]) -> (String, String) {
        let what = self.commands(commands);
        let them = if commands.len() == 1 { "it" } else { "them" };
        let cause = self.notes.iter().find_map(|note| if let Note::Commit(cause) = note { Some(cause) } else { None });
        let template = if is_broken_variant(self.world.scenario()) { None } else { self.narration().commit };

        // Use the most specific explanation that is available.
        let sentence = match (cause, template, self.messages) {
            (Some(cause), ..) => self.commit_cause(node, cause),
            (_, Some(template), _) => {
                Placeholders { what: what.clone(), ..Placeholders::of(NodeSet::of(node)) }.fill(template)
            }
            (.., [message]) => {
                let sender =
                    Placeholders { twins: self.twins, ..Placeholders::of(NodeSet::of(message.from)) }.fill("{from}");
                format!("On a message from {sender}, {node} commits {what} and applies {them}.")
            }
            _ if self.protocol.is_leaderless_log() && phrases::are_defined(self.protocol) => {
                format!("The epoch ends, and {node} is the first to commit {what}.")
            }
            _ => format!("{node} commits {what}, and applies {them} to its state machine."),
        };
        let describe_change = |command: &Command| match command.value.membership()? {
            Membership::Add(node) if self.world.members().contains(node) => {
                Some(format!(" {node} is now a member, and counts towards a quorum."))
            }
            Membership::Remove(node) if !self.world.members().contains(node) => {
                Some(format!(" {node} is no longer a member, and does not count towards a quorum."))
            }
            _ => None,
        };
        let changes = commands.iter().filter_map(describe_change);
        (format!("{node} commits {what}"), sentence + &String::from_iter(changes))
    }

    /// Describes the entry for which `node` counted a quorum, and the other entries that it commits as a result.
    fn commit_cause(&self, node: NodeId, cause: &CommitCause) -> String {
        let CommitCause { rule, counted, epoch, further, earlier } = cause;
        let placeholders = Placeholders {
            what: self.commands(&[counted.command]),
            position: counted.position,
            epoch: self.epoch(*epoch).unwrap_or_default(),
            quorum: self.quorum(),
            ..Placeholders::of(NodeSet::of(node))
        };
        let mut sentences = vec![placeholders.fill(rule.sentence)];
        if !further.is_empty() {
            sentences.push(Placeholders { what: self.entries(further), ..placeholders }.fill(rule.further));
        }
        if further.iter().any(|entry| entry.epoch.is_some_and(|entry_epoch| entry_epoch < *epoch)) {
            sentences.extend(self.narration().own_epoch_only.map(str::to_owned));
        }
        if !earlier.is_empty() {
            sentences
                .push(format!("While its disk was writing, {node} had already committed {}.", self.entries(earlier)));
        }
        sentences.join(" ")
    }

    /// Returns the title and the text for nodes that remove entries from their logs.
    pub(super) fn removal(&self, nodes: NodeSet) -> (String, String) {
        let mut by_node: IndexMap<NodeId, IndexSet<Entry>> = IndexMap::new();
        let mut fates: &[(Entry, EntryFate)] = &[];
        for note in self.notes {
            if let Note::Removed { node, entries, fates: latest } = note {
                by_node.entry(*node).or_default().extend(entries);
                fates = latest;
            }
        }
        let removed = Vec::from_iter(IndexSet::<Entry>::from_iter(by_node.values().flatten().copied()));

        // Nodes share a sentence only if they remove the same entries.
        let mut groups: IndexMap<Vec<Entry>, NodeSet> = IndexMap::new();
        for (node, entries) in by_node {
            groups.entry(Vec::from_iter(entries)).or_default().insert(node);
        }
        let mut sentences = if groups.len() <= MAX_NAMED {
            groups.iter().map(|(entries, nodes)| self.removal_sentence(*nodes, entries)).collect()
        } else {
            vec![format!("Between them, {}", lower(&self.removal_sentence(nodes, &removed)))]
        };

        for (fate, singular, plural) in FATE_TEXTS {
            let entries: Vec<Entry> = removed.iter().copied().filter(|entry| fates.contains(&(*entry, fate))).collect();
            if entries.is_empty() {
                continue;
            }
            let (noun, predicate) = if entries.len() == 1 { ("entry", singular) } else { ("entries", plural) };
            let were_just_listed = entries.len() == removed.len() && groups.len() == 1;
            let subject = if were_just_listed { format!("The removed {noun}") } else { upper(&self.entries(&entries)) };
            sentences.push(format!("{subject} {predicate}."));
        }
        (Placeholders::of(nodes).fill("{from} remove{s} entries"), sentences.join(" "))
    }

    fn removal_sentence(&self, nodes: NodeSet, entries: &[Entry]) -> String {
        let default_template = match nodes.len() {
            1 => "{from} removes {what} from its log, to match the log that it has been sent.",
            _ => "{from} make their logs match what they have been sent. This removes {what}.",
        };
        Placeholders { what: self.entries(entries), ..Placeholders::of(nodes) }
            .fill(self.narration().removal.unwrap_or(default_template))
    }

    /// Points out the sent commands that are client retries, and already appear earlier in the log.
    pub(super) fn retries(&self) -> String {
        let word = self.protocol.position_word;
        let sentence = |note: &Note| {
            let Note::Retry { command, position, earlier } = *note else { return None };
            let name = self.commands(&[command]);
            Some(format!("{name} was sent again: {word} {position} repeats the command of {word} {earlier}."))
        };
        let sentences: IndexSet<String> = self.notes.iter().filter_map(sentence).collect();
        Vec::from_iter(sentences.into_iter().take(MAX_NAMED)).join(" ")
    }

    /// Names entries by their commands, positions and epochs, as in "A2 and B3 (index 5 to 6, term 1)".
    fn entries(&self, entries: &[Entry]) -> String {
        let commands: Vec<Command> = entries.iter().map(|entry| entry.command).collect();
        let positions =
            format_numbers(self.protocol.position_word, entries.iter().map(|entry| entry.position).collect());
        let epochs: Option<Vec<u64>> = entries.iter().map(|entry| entry.epoch).collect();
        let epochs =
            self.protocol.epoch_word.zip(epochs).map(|(word, epochs)| format!(", {}", format_numbers(word, epochs)));
        format!("{} ({positions}{})", self.commands(&commands), epochs.unwrap_or_default())
    }
}

/// Formats numbers as a range or a list after `word`, as in "index 5 to 8" or "index 5, 6 and 8".
fn format_numbers(word: &str, mut numbers: Vec<u64>) -> String {
    numbers.sort_unstable();
    numbers.dedup();
    match numbers[..] {
        [] => String::new(),
        [only] => format!("{word} {only}"),
        [first, _, .., last] if last - first + 1 == numbers.len() as u64 => format!("{word} {first} to {last}"),
        [first, .., last] if numbers.len() > MAX_LISTED => format!("{word} between {first} and {last}"),
        _ => format!("{word} {}", joined(&Vec::from_iter(numbers.iter().map(u64::to_string)))),
    }
}
