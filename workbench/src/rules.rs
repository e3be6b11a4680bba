//! Local rules: they fail at the faulty step, long before two nodes deliver different commands.
//!
//! A rule must hold for every correct program. So none counts a majority of copies: each asks whether the nodes *without* a
//! copy form a majority, which could go on alone. On four nodes, two copies are enough.

use crate::command;
use crate::description::Description;
use consensus_engine::diagnosis::names;
use consensus_engine::protocol::{Command, NodeId, NodeSet, majority};

/// A rule that a contract can name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// When a node commits an entry, every majority has a node with that entry on its disk.
    CommitsAreDurable,
    /// A node removes neither an entry that it has committed, nor the last copy of a committed entry in some majority.
    CommittedEntriesStay,
    /// When a node decides, there is a ballot in which some node of every majority has accepted the value.
    DecisionsAreChosen,
}

/// In the order of the enum.
pub const RULES: &[(&str, Rule)] = &[
    ("Commits are durable", Rule::CommitsAreDurable),
    ("Committed entries stay", Rule::CommittedEntriesStay),
    ("Decisions are chosen", Rule::DecisionsAreChosen),
];

impl Rule {
    /// Returns its name in contracts and verdicts.
    pub fn name(self) -> &'static str {
        RULES[self as usize].0
    }
}

/// An entry of a log: its epoch and its command.
pub type Entry = (u64, Command);

/// The log that a node shows.
#[derive(Clone, Debug, Default, Hash)]
pub struct Log {
    pub entries: Vec<Entry>,
    /// How many entries are committed; at most all.
    pub committed: usize,
}

/// The nodes after a step, in a run or in a walk.
pub trait Logs {
    /// Returns the size of the cluster.
    fn nodes(&self) -> usize;
    /// Returns the log of `node`, which is empty while the node is down.
    fn shown(&mut self, node: NodeId) -> Log;
    /// Returns the entries that `node` would show after a restart.
    fn durable(&mut self, node: NodeId) -> Vec<Entry>;
}

/// What a node has done in a step.
pub struct Step<'a> {
    pub node: NodeId,
    /// Its log before the step, which is empty at a start, and after it.
    pub before: &'a Log,
    pub after: &'a Log,
    /// The sender, if the step handles a message with the purpose `store`.
    pub proposer: Option<NodeId>,
    /// The ballots and values that it reports as accepted.
    pub accepted: Vec<(u64, Command)>,
    pub delivered: Vec<Command>,
}

/// A broken rule.
#[derive(Clone, Debug)]
pub struct Breach {
    pub rule: Rule,
    /// What has happened. Commands are written as programs see them.
    pub why: String,
}

/// The acceptances of one value in one ballot.
#[derive(Clone)]
struct Acceptances {
    ballot: u64,
    command: Command,
    reported: NodeSet,
    /// A proposer may accept its own proposal without a message and without a report.
    proposers: NodeSet,
}

/// Judges the steps of one run.
#[derive(Clone)]
pub struct Judge {
    rules: &'static [Rule],
    /// The protocol's word for an epoch.
    word: &'static str,
    acceptances: Vec<Acceptances>,
}

impl Judge {
    /// Creates the judge of a run that has not begun.
    pub fn new(rules: &'static [Rule], description: &Description) -> Judge {
        Judge { rules, word: description.info.epoch_word(), acceptances: Vec::new() }
    }

    /// Returns the first rule that `step` breaks.
    pub fn judge(&mut self, step: &Step<'_>, logs: &mut dyn Logs) -> Option<Breach> {
        self.rules.iter().find_map(|&rule| {
            let why = match rule {
                Rule::CommitsAreDurable => self.fragile_commit(step, logs),
                Rule::CommittedEntriesStay => self.removed_commit(step, logs),
                Rule::DecisionsAreChosen => self.unchosen_decision(step, logs.nodes()),
            };
            Some(Breach { rule, why: why? })
        })
    }

    fn fragile_commit(&self, step: &Step<'_>, logs: &mut dyn Logs) -> Option<String> {
        (step.before.committed..step.after.committed).find_map(|index| {
            let entry = step.after.entries[index];
            let copies = too_few_copies(logs, index, entry)?;
            Some(format!("{} commits {}, but {copies}", step.node, self.entry_in_words(index, entry)))
        })
    }

    fn removed_commit(&self, step: &Step<'_>, logs: &mut dyn Logs) -> Option<String> {
        let entries = step.before.entries.iter().copied().enumerate();
        entries.filter(|(index, entry)| step.after.entries.get(*index) != Some(entry)).find_map(|(index, entry)| {
            let removes = format!("{} removes {} from its log", step.node, self.entry_in_words(index, entry));
            if index < step.before.committed {
                return Some(format!("{removes}, although it has committed that entry"));
            }
            let committer = NodeId::all(logs.nodes()).find(|node| {
                let log = logs.shown(*node);
                index < log.committed && log.entries[index] == entry
            })?;
            let copies = too_few_copies(logs, index, entry)?;
            Some(format!("{removes}, although {committer} has committed that entry; now {copies}"))
        })
    }

    fn unchosen_decision(&mut self, step: &Step<'_>, nodes: usize) -> Option<String> {
        for &(ballot, command) in &step.accepted {
            let known = self.acceptances.iter().position(|other| (other.ballot, other.command) == (ballot, command));
            let place = known.unwrap_or_else(|| {
                let none = NodeSet::default();
                self.acceptances.push(Acceptances { ballot, command, reported: none, proposers: none });
                self.acceptances.len() - 1
            });
            self.acceptances[place].reported.insert(step.node);
            if let Some(proposer) = step.proposer {
                self.acceptances[place].proposers.insert(proposer);
            }
        }
        // A program that reports nothing is judged by its decisions alone.
        let command = *step.delivered.first().filter(|_| !self.acceptances.is_empty())?;
        let of_value = || self.acceptances.iter().filter(|acceptances| acceptances.command == command);
        let suffice = |it: &Acceptances| nodes - NodeSet(it.reported.0 | it.proposers.0).len() < majority(nodes);
        if of_value().any(suffice) {
            return None;
        }
        let reports: Vec<String> =
            of_value().map(|it| format!("{} in ballot {}", names(it.reported), it.ballot)).collect();
        let decides = format!("{} decides {}", step.node, command::write(command));
        Some(match &reports[..] {
            [] => format!("{decides}, but no node has reported that it accepts this value"),
            _ => format!(
                "{decides}, but no majority of the {nodes} nodes has accepted it in one ballot; the only acceptances are \
                 those of {}",
                reports.join(", and of ")
            ),
        })
    }

    fn entry_in_words(&self, index: usize, (epoch, command): Entry) -> String {
        format!("{} (position {}, {} {epoch})", command::write(command), index + 1, self.word)
    }
}

/// Says which nodes have `entry` on their disks, if the others form a majority.
fn too_few_copies(logs: &mut dyn Logs, index: usize, entry: Entry) -> Option<String> {
    let nodes = logs.nodes();
    let holders: NodeSet = NodeId::all(nodes).filter(|node| logs.durable(*node).get(index) == Some(&entry)).collect();
    (nodes - holders.len() >= majority(nodes)).then(|| match holders.len() {
        0 => "no node would have it after a restart".to_owned(),
        _ => format!("of the {nodes} nodes only {} would have it after a restart", names(holders)),
    })
}
