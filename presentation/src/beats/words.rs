//! The names and sentences of beats, and the labels of their controls.

use super::beat::{Beat, BeatMessage, Fate};
use super::claim::{Answer, BeatClaim, Fault, Fold, Reason, Silence, Tally};
use super::phrases::{self, Part};
use super::reasons::{self, Use};
use super::template::{self, Blanks, nodes};
use crate::colour;
use crate::english::{count, joined, number, short_seconds, upper};
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem, Purpose};
use consensus_engine::session::describe;
use consensus_engine::simulation::{EventKind, World};
use indexmap::{IndexMap, IndexSet};
use std::ops::Range;

pub const NEXT: &str = "Next";
pub const BACK: &str = "Back";
/// Their full names. A lesson has a *Next* and a *Back* of its own.
pub const NEXT_BEAT: &str = "Next beat";
pub const BACK_BEAT: &str = "Back one beat";
/// The label of the list of the beats so far.
pub const TRAIL: &str = "The story so far";

/// The most commands, faults, or reasons that a sentence names one by one.
const NAMED: usize = 3;

/// Returns the beat of a claim, with its words and the labels of its messages.
pub(super) fn beat(world: &World, events: Range<u32>, claim: BeatClaim, mut messages: Vec<BeatMessage>) -> Beat {
    let words = Words { world, messages: &messages };
    let (name, sentence) = words.claim(&claim);
    let labels: Vec<String> = messages.iter().map(|message| words.label(&claim, &name, message)).collect();
    messages.iter_mut().zip(labels).for_each(|(message, label)| message.label = label);
    let (nodes, sentence) = (NodeSet::default(), upper(&sentence.split_whitespace().collect::<Vec<_>>().join(" ")));
    Beat { events, name, sentence, nodes, messages, folded: false, claim, repeats: false }
}

/// Writes about one beat.
struct Words<'a> {
    world: &'a World,
    messages: &'a [BeatMessage],
}

impl Words<'_> {
    /// Returns the name and the sentence.
    fn claim(&self, claim: &BeatClaim) -> (String, String) {
        let leader = self.world.scenario().protocol.leader_word();
        match claim {
            BeatClaim::Faults(faults) => self.faults(faults),
            BeatClaim::TimedOut { node, silence, .. } => (format!("{node} times out"), self.timeout(*node, *silence)),
            BeatClaim::Sent { kind, from, to, epoch, joins, reason } => {
                let (name, sentence) = self.sent(*kind, *from, *to, *epoch, *joins);
                (name, format!("{sentence} {} {}", self.reason(reason, *from, None), self.losses()))
            }
            BeatClaim::Answered { asker, answers, tally, .. } => self.answers(claim, *asker, answers, *tally),
            BeatClaim::Leads { node, epoch, elected, reason } => {
                let of = self.epoch(*epoch).map_or(String::new(), |epoch| format!(" of {epoch}"));
                let why = if *elected { "With the answers of a quorum, " } else { "" };
                let tells = if self.messages.is_empty() { "" } else { ", and says so" };
                let remark = self.reason(reason, one(*node), None);
                (format!("{node} leads"), format!("{why}{node} becomes the {leader}{of}{tells}. {remark}"))
            }
            BeatClaim::StepsDown { node, reason } => {
                let why = because(&self.reason(reason, one(*node), None));
                (format!("{node} steps down"), format!("{node} no longer acts as the {leader}{why}."))
            }
            BeatClaim::Committed { node, commands, stored } => {
                let (what, them) = (self.commands(commands), if commands.len() == 1 { "it" } else { "them" });
                let sentence = match stored {
                    true => format!("A quorum has stored {what}, so {node} commits {them}."),
                    false => format!("{node} commits {what}, and applies {them} to its state machine."),
                };
                (format!("{node} commits {what}"), sentence)
            }
            BeatClaim::Delivered { nodes, command, before, reason } => self.delivery(*nodes, *command, *before, reason),
            BeatClaim::Applied { nodes, reason } => {
                let blanks = Blanks { from: *nodes, operands: &reason.operands, ..Blanks::default() };
                match reasons::entry(self.world.scenario().protocol.id, reason.rule) {
                    Some((Use::Beat(name), sentence)) => (blanks.fill(name), blanks.fill(sentence)),
                    _ => Default::default(),
                }
            }
            BeatClaim::Removed { nodes, commands } => {
                let blanks = Blanks { from: *nodes, what: self.commands(commands), ..Blanks::default() };
                let sentence = match nodes.len() {
                    1 => "{from} removes {what} from its log, to match the log that it has been sent.",
                    _ => "{from} make their logs match what they have been sent. This removes {what}.",
                };
                (blanks.fill("{from} remove{s} entries"), blanks.fill(sentence))
            }
            BeatClaim::CaughtUp { nodes } => {
                let blanks = Blanks { from: *nodes, ..Blanks::default() };
                (
                    blanks.fill("{from} catch{es} up"),
                    blanks.fill("{from} receive{s} the committed entries that {it} lacked."),
                )
            }
            BeatClaim::Recovered { node } => {
                (format!("{node} has recovered"), format!("{node} has its log again, and takes part from now on."))
            }
            BeatClaim::Violated { property, why } => (format!("{property} is violated"), format!("{why}.")),
            BeatClaim::Folded(fold) => self.fold(fold),
            BeatClaim::Ended if self.world.network().manual() => {
                ("the run rests".to_owned(), "Nothing more happens by itself.".to_owned())
            }
            BeatClaim::Ended => ("the run ends".to_owned(), "This is the last moment of the run.".to_owned()),
        }
    }

    fn label(&self, claim: &BeatClaim, name: &str, message: &BeatMessage) -> String {
        let protocol = self.world.scenario().protocol;
        match claim {
            BeatClaim::Sent { .. } | BeatClaim::Leads { .. } => name.to_owned(),
            BeatClaim::Answered { .. } => {
                let yes = message.contents.purpose != Purpose::Refuse;
                self.answer(claim, one(message.from), yes)
            }
            _ => format!("{} from {}", phrases::kind_name(protocol, message.kind), message.from),
        }
    }

    fn faults(&self, faults: &[Fault]) -> (String, String) {
        let leader = self.world.scenario().protocol.leader_word();
        let is_log = self.world.scenario().protocol.problem == Problem::Replication;
        let all = |kind: EventKind| faults.iter().all(|fault| fault.event.kind == kind);
        let blanks = Blanks { from: faults.iter().map(|fault| fault.event.node).collect(), ..Blanks::default() };
        let clauses: IndexSet<String> = faults.iter().map(|fault| describe(self.world, &fault.event)).collect();
        let clauses: Vec<String> = clauses.into_iter().collect();
        let listed = match clauses.len() {
            ..=NAMED => joined(&clauses),
            more => format!("{}, and there are {} more changes", clauses[..2].join(", "), number(more - 2)),
        };
        match faults {
            _ if all(EventKind::Crash) => {
                let sentence = match faults.iter().find(|fault| fault.led && is_log) {
                    Some(fault) => {
                        format!("The {leader} {} falls silent. No message tells the others why.", fault.event.node)
                    }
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
                (listed, format!("No message passes between these sides: {}.", sides.join("; ")))
            }
            [Fault { sides, .. }] if sides.len() == 1 => {
                ("all nodes are on one side".to_owned(), "This partition separates no node from the others.".to_owned())
            }
            [Fault { event, .. }] if event.kind == EventKind::Heal => {
                (listed, "Every link carries messages again.".to_owned())
            }
            _ if all(EventKind::Cut) || all(EventKind::Join) => {
                let links: IndexSet<NodeSet> =
                    faults.iter().map(|it| NodeSet::from_iter([it.event.node, it.event.peer])).collect();
                let both = faults.len() == 2 * links.len();
                let pairs: Vec<String> = match both {
                    true => links.iter().map(|link| format!("between {}", nodes(*link))).collect(),
                    false => faults.iter().map(|it| format!("from {} to {}", it.event.node, it.event.peer)).collect(),
                };
                let (name, passes, and) = match all(EventKind::Cut) {
                    true => (count(pairs.len(), "link is cut", "links are cut"), "No message passes", ", or "),
                    false => {
                        (count(pairs.len(), "link is restored", "links are restored"), "Messages pass again", ", and ")
                    }
                };
                let more = if pairs.len() > NAMED { ", among others" } else { "" };
                (name, format!("{passes} {}{more}.", pairs[..pairs.len().min(NAMED)].join(and)))
            }
            _ if all(EventKind::Drop) => {
                (count(faults.len(), "message is dropped", "messages are dropped"), format!("{listed}."))
            }
            _ if all(EventKind::Delay) => {
                (count(faults.len(), "message is delayed", "messages are delayed"), format!("{listed}."))
            }
            [fault] => {
                let details = self.world.trace().details.iter().rev().find(|(event, _)| *event == fault.number);
                (
                    listed.clone(),
                    format!("{listed}{}.", details.map_or(String::new(), |(_, words)| format!(" {words}"))),
                )
            }
            _ => (format!("{} changes at once", number(clauses.len())), format!("{listed}.")),
        }
    }

    fn timeout(&self, node: NodeId, silence: Silence) -> String {
        let protocol = self.world.scenario().protocol;
        match silence {
            Silence::Leader { leader, for_us, up } => {
                let heard = match for_us {
                    Some(us) => format!("{node} has heard nothing from {leader} for {}", short_seconds(us)),
                    None => format!("The timer of {node} runs out before it hears from {leader} again"),
                };
                let truth = if up {
                    format!("{leader} is alive, but {node} cannot know that.")
                } else {
                    "It cannot tell a crash from a delay.".to_owned()
                };
                format!("{heard}. {truth}")
            }
            Silence::Election => {
                format!("The election in which {node} took part has not ended in time, so {node} tries again.")
            }
            Silence::OwnQuorum => format!("{node} has not heard from a quorum in time, and gives up."),
            Silence::Unknown if protocol.problem == Problem::Replication => {
                format!("{node} follows no {}, and its timer runs out.", protocol.leader_word())
            }
            Silence::Unknown => format!("{node} knows no decision yet, and its timer runs out."),
        }
    }

    fn sent(&self, kind: u8, from: NodeSet, to: NodeSet, epoch: u64, joins: bool) -> (String, String) {
        let protocol = self.world.scenario().protocol;
        let first = &self.messages[0].contents;
        let phrase = phrases::of(protocol, kind, first.purpose);
        let commands = |message: &BeatMessage| message.contents.commands.iter().map(|(_, it)| *it).collect::<Vec<_>>();
        let same = self.messages.iter().all(|message| message.contents.commands == first.commands);
        let others = usize::from(self.world.scenario().nodes) - 1;
        let blanks = Blanks {
            from,
            to: if to.len() == others && others > 1 && phrase.part != Part::Report {
                "all others".to_owned()
            } else {
                nodes(to)
            },
            epoch: self.epoch(epoch).unwrap_or_default(),
            what: if same { self.commands(&commands(&self.messages[0])) } else { "entries".to_owned() },
            kind: phrases::kind_name(protocol, kind),
            ..Blanks::default()
        };
        if joins {
            let name = format!("{} {}", nodes(from), blanks.fill(phrase.reply));
            return (
                name.clone(),
                format!("{name}. {}", upper(&blanks.fill("{it} send{s} {kind} to the others, too."))),
            );
        }
        if phrase.part != Part::Round {
            return (blanks.fill(phrase.name), blanks.fill(phrase.sentence));
        }
        let mut senders: IndexMap<String, NodeSet> = IndexMap::new();
        for message in self.messages {
            let what = if message.contents.commands.is_empty() {
                "no value".to_owned()
            } else {
                self.commands(&commands(message))
            };
            senders.entry(what).or_default().insert(message.from);
        }
        let clause = |(what, from): (String, NodeSet)| {
            format!("{} {}", nodes(from), Blanks { from, what, ..Blanks::default() }.fill(phrase.reply))
        };
        let clauses: Vec<String> = senders.into_iter().map(clause).collect();
        let told = if clauses.len() <= NAMED + 1 { format!(" {}.", upper(&clauses.join("; "))) } else { String::new() };
        (blanks.fill(phrase.name), format!("{}{told}", phrase.sentence))
    }

    /// Returns what some nodes answer, as in "n0 and n2 vote for n1".
    fn answer(&self, claim: &BeatClaim, from: NodeSet, yes: bool) -> String {
        let BeatClaim::Answered { kind, asker, epoch, commands, .. } = claim else { return String::new() };
        let protocol = self.world.scenario().protocol;
        let reply = self.messages.iter().find(|message| from.contains(message.from));
        let blanks = Blanks {
            from,
            to: asker.to_string(),
            epoch: self.epoch(*epoch).unwrap_or_default(),
            what: if commands.is_empty() { "the entries".to_owned() } else { self.commands(commands) },
            reply: reply.map_or("", |message| phrases::kind_name(protocol, message.kind)),
            ..Blanks::default()
        };
        let words = match phrases::of(protocol, *kind, Purpose::Store).reply {
            _ if !yes && phrases::exist(protocol) => "refuse{s}",
            "" => "answer{s}",
            words => words,
        };
        format!("{} {}", nodes(from), blanks.fill(words))
    }

    fn answers(&self, claim: &BeatClaim, asker: NodeId, answers: &[Answer], tally: Option<Tally>) -> (String, String) {
        // Nodes with the same reason share a clause.
        let mut alike: IndexMap<(bool, String, u8), (NodeSet, &Option<Reason>)> = IndexMap::new();
        for (answer, message) in answers.iter().zip(self.messages) {
            let key = (!answer.yes, self.reason(&answer.reason, one(asker), Some(asker)), message.kind);
            alike.entry(key).or_insert((NodeSet::default(), &answer.reason)).0.insert(answer.from);
        }
        alike.sort_by(|a, _, b, _| a.0.cmp(&b.0));
        let clause = |((refuses, ..), (from, reason)): (&(bool, String, u8), &(NodeSet, &Option<Reason>))| {
            let (answer, reason) = (self.answer(claim, *from, !refuses), self.reason(reason, *from, Some(asker)));
            match refuses {
                _ if reason.is_empty() => format!("{}.", upper(&answer)),
                true => format!("{}, because {reason}.", upper(&answer)),
                false => format!("{}, and {reason}.", upper(&answer)),
            }
        };
        let mut sentences: Vec<String> = alike.iter().map(clause).collect();
        sentences.extend(tally.map(|Tally { have, need }| {
            let only = if have.len() < need { "only " } else { "" };
            let makes = match (have.contains(asker), have.len()) {
                (_, 0) => "No node has agreed so far".to_owned(),
                (true, 1) => format!("So far, {asker} has only itself"),
                (true, all) => format!("With {asker} itself, that makes {only}{}", number(all)),
                (false, all) => format!("That makes {only}{}", number(all)),
            };
            format!("{makes}; a quorum is {}.", number(need))
        }));
        sentences.push(self.losses());
        let of = |yes: bool| answers.iter().filter(|it| it.yes == yes).map(|it| it.from).collect::<NodeSet>();
        let name = match (of(true), of(false)) {
            (yes, NodeSet(0)) if phrases::exist(self.world.scenario().protocol) => self.answer(claim, yes, true),
            (NodeSet(0), no) if phrases::exist(self.world.scenario().protocol) => {
                Blanks { from: no, to: asker.to_string(), ..Blanks::default() }.fill("{from} say{s} no to {to}")
            }
            _ => format!("the answers to {asker}"),
        };
        (name, sentences.join(" "))
    }

    fn delivery(&self, nodes: NodeSet, command: Command, before: bool, reason: &Option<Reason>) -> (String, String) {
        let decides = self.world.scenario().protocol.problem == Problem::Consensus;
        let blanks = Blanks { from: nodes, what: self.commands(&[command]), ..Blanks::default() };
        let name = blanks.fill(if decides { "{from} decide{s} {what}" } else { "{from} deliver{s} {what}" });
        let senders: NodeSet = self.messages.iter().map(|message| message.from).collect();
        let sentence = match (self.reason(reason, nodes, None), self.messages.len()) {
            (why, _) if !why.is_empty() => format!("{name}, because {why}."),
            _ if decides => format!("{name}{}.", if before { ", too" } else { "" }),
            (_, arrived) if arrived == nodes.len() && senders.len() == 1 => {
                format!(
                    "{} from {}, and {} it.",
                    blanks.fill("{from} receive{s} {what}"),
                    template::nodes(senders),
                    blanks.fill("deliver{s}")
                )
            }
            _ => blanks.fill("{from} hand{s} {what} to {its} application{plural}."),
        };
        (name, sentence)
    }

    fn fold(&self, fold: &Fold) -> (String, String) {
        let protocol = self.world.scenario().protocol;
        let more = |n: usize, one: &str, many: &str| {
            (n > 0).then(|| count(n, &format!("more {one}"), &format!("more {many}")))
        };
        let failed = match protocol.problem {
            Problem::Replication => more(fold.failed.len(), "election fails", "elections fail"),
            _ => more(fold.failed.len(), "attempt fails", "attempts fail"),
        };
        let clauses = [
            match fold.leaders[..] {
                [node] => Some(format!("{node} wins another election")),
                _ => more(fold.leaders.len(), "election is won", "elections are won"),
            },
            failed,
            more(fold.rounds, "round begins", "rounds begin"),
            more(fold.committed, "command is committed", "commands are committed"),
            more(fold.broadcast, "message is broadcast", "messages are broadcast"),
        ];
        let clauses: Vec<String> = clauses.into_iter().flatten().collect();
        let stalls = protocol.problem == Problem::Replication && fold.committed == 0;
        let last = fold
            .leaders
            .last()
            .filter(|_| fold.leaders.len() > 1)
            .map_or(String::new(), |node| format!(" The last winner is {node}."));
        let nothing = if stalls { " No command is committed in this time." } else { "" };
        let meanwhile =
            if clauses.len() > 1 { format!(" Meanwhile, {}.", joined(&clauses[1..])) } else { String::new() };
        (clauses[0].clone(), format!("{}.{last}{meanwhile}{nothing}", clauses[0]))
    }

    /// Says which of the beat's messages the network has lost already. One that has come to a crashed node is no news.
    fn losses(&self) -> String {
        let trace = self.world.trace();
        let is_lost = |message: &&BeatMessage| {
            let ended = trace.events.get(trace.messages[message.id as usize].ended as usize);
            message.fate == Fate::Lost && ended.is_some_and(|event| event.kind != EventKind::Lose)
        };
        let lost: Vec<&BeatMessage> = self.messages.iter().filter(is_lost).collect();
        let ends = |end: fn(&BeatMessage) -> NodeId| lost.iter().map(|message| end(message)).collect::<NodeSet>();
        let (from, to) = (ends(|it| it.from), ends(|it| it.to));
        match lost.len() {
            0 => String::new(),
            1 if self.messages.len() == 1 => "The message is lost.".to_owned(),
            all if all == self.messages.len() => "All these messages are lost.".to_owned(),
            1 => format!("The message from {} to {} is lost.", nodes(from), nodes(to)),
            _ if self.messages.iter().all(|it| from == one(it.from)) => {
                format!("The messages to {} are lost.", nodes(to))
            }
            some => format!("{} of these messages are lost.", upper(&number(some))),
        }
    }

    fn reason(&self, reason: &Option<Reason>, from: NodeSet, to: Option<NodeId>) -> String {
        let Some(Reason { rule, operands, .. }) = reason else { return String::new() };
        let blanks =
            Blanks { from, to: to.map(|to| to.to_string()).unwrap_or_default(), operands, ..Blanks::default() };
        reasons::entry(self.world.scenario().protocol.id, rule).map(|(_, words)| blanks.fill(words)).unwrap_or_default()
    }

    /// Returns an epoch in the paper's word, as in "term 3".
    fn epoch(&self, epoch: u64) -> Option<String> {
        self.world.scenario().protocol.epoch_word.map(|word| format!("{word} {epoch}"))
    }

    /// Returns a few commands by their names, or the number of many.
    fn commands(&self, commands: &[Command]) -> String {
        let name = |command: &Command| match command.is_noop() {
            true => template::NO_OP.to_owned(),
            false => template::quoted(colour::name(*command, self.world.values())),
        };
        let names: Vec<String> = commands.iter().map(name).collect::<IndexSet<_>>().into_iter().collect();
        match self.world.scenario().protocol.problem {
            _ if names.len() <= NAMED => joined(&names),
            Problem::Consensus if names.len() <= NAMED + 2 => joined(&names),
            Problem::Consensus => count(names.len(), "value", "values"),
            _ => count(commands.len(), "entry", "entries"),
        }
    }
}

fn one(node: NodeId) -> NodeSet {
    NodeSet::from_iter([node])
}

fn because(reason: &str) -> String {
    if reason.is_empty() { String::new() } else { format!(", because {reason}") }
}
