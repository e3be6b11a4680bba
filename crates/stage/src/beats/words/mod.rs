//! The names and sentences of beats, and the labels of their controls.

mod entries;
mod faults;
mod lies;
mod losses;
mod messages;
mod notes;
mod votes;

use super::beat::{Beat, BeatMessage};
use super::claim::{BeatClaim, Fold, Reason, Silence};
use super::faces::Face;
use super::item::Note;
use super::phrases;
use super::template::{self, Blanks};
use crate::claims::decision::DuelClaim;
use crate::colour;
use crate::english::{self, count, joined, number, short_seconds, upper};
use crate::protocols::narration::{Narration, Succession, Use};
use crate::state::origin::is_broken_variant;
use crate::state::safety::rests_on_bounds;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::protocol::pseudocode::Operand;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem, Purpose};
use consensus_engine::scenario::Model;
use consensus_engine::simulation::{MessageRecord, MilestoneKind, World};
use indexmap::IndexSet;
use std::ops::Range;

pub const NEXT: &str = "Next";
pub const BACK: &str = "Back";
/// The full names of the controls, which tell them from a lesson's own *Next* and *Back*.
pub const NEXT_BEAT: &str = "Next beat";
pub const BACK_BEAT: &str = "Back one beat";
/// The label of the list of the beats so far.
pub const TRAIL: &str = "Key moments so far";

/// The most commands, faults, or reasons that a sentence names one by one.
const NAMED: usize = 3;
/// The most characters of a name that tells the faces of liars apart.
const LONGEST_NAME: usize = 48;

/// Returns the beat of a claim, with its words and the labels of its messages.
pub(super) fn beat(world: &World, events: Range<u32>, claim: BeatClaim, all: Vec<BeatMessage>, notes: &[Note]) -> Beat {
    let example = notes::example(world, &claim, &all);
    let mut messages: Vec<BeatMessage> =
        all.iter().filter(|message| example.is_none_or(|to| to == message.to)).cloned().collect();
    let faces = lies::faces(all.iter().map(|message| (message.from, message.face)));
    let protocol = world.scenario().protocol;
    let words = Words { world, protocol, messages: &messages, all: &all, notes, faces: &faces, on_stage: true };
    let (mut name, sentence) = words.claim(&claim);
    if !faces.is_empty() && name.chars().count() > LONGEST_NAME {
        name = Words { faces: &[], ..words }.claim(&claim).0;
    }
    // Only a beat with messages can leave some out.
    let for_diagrams = (!all.is_empty()).then(|| Words { on_stage: false, ..words }.claim(&claim).1);
    let diagram_sentence = for_diagrams.filter(|other| *other != sentence).as_deref().map(tidy);
    let labels: Vec<String> = messages.iter().map(|message| words.label(&claim, &name, message)).collect();
    messages.iter_mut().zip(labels).for_each(|(message, label)| message.label = label);
    let (nodes, sentence, (folded, repeats, own_words)) = (NodeSet::default(), tidy(&sentence), Default::default());
    let (support, position) = (None, None);
    Beat {
        events,
        name,
        sentence,
        nodes,
        messages,
        folded,
        claim,
        support,
        position,
        repeats,
        own_words,
        diagram_sentence,
    }
}

/// Returns a text with a capital letter at its beginning, and without the spaces that empty parts have left.
fn tidy(text: &str) -> String {
    upper(&text.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Adds a remark to each delivery that would read like the previous one: in one event, a node delivers several messages with
/// the same name.
pub(super) fn tell_namesakes_apart(beats: &mut [Beat]) {
    let delivers = |beat: &Beat| matches!(beat.claim, BeatClaim::Delivered { .. });
    let alike = |a: &Beat, b: &Beat| delivers(a) && delivers(b) && a.name == b.name && b.events.is_empty();
    for (earlier, beat) in beats.chunk_by_mut(alike).flat_map(|run| run.iter_mut().enumerate().skip(1)) {
        beat.sentence +=
            &format!(" It has the same name as the previous {}, but it is a different message.", number(earlier));
    }
}

/// Writes about one beat.
struct Words<'a> {
    world: &'a World,
    protocol: &'static AnyProtocol,
    /// The messages that are drawn, and all that the beat speaks of.
    messages: &'a [BeatMessage],
    all: &'a [BeatMessage],
    notes: &'a [Note],
    /// The liars that have sent their messages with one face.
    faces: &'a [(NodeId, Face)],
    /// Whether the words stand beside the stage, and not below a diagram.
    on_stage: bool,
}

impl Words<'_> {
    fn narration(&self) -> &'static Narration {
        phrases::narration(self.protocol)
    }

    /// Says which messages the stage draws of those that the beat speaks of. A diagram may draw more.
    fn stage_shows(&self, which: &str) -> String {
        if self.on_stage { format!("The stage shows only the messages {which}.") } else { String::new() }
    }

    /// Returns the name and the sentence.
    fn claim(&self, claim: &BeatClaim) -> (String, String) {
        let leader = self.protocol.leader_word();
        match claim {
            BeatClaim::Faults(faults) => {
                let (name, sentence) = self.faults(faults);
                (name, format!("{sentence} {}", self.stopped()))
            }
            BeatClaim::Lost => self.loss(),
            BeatClaim::Lies { nodes, audiences } => lies::beginning(*nodes, *audiences),
            BeatClaim::TimedOut { node, silence, .. } => (format!("{node} times out"), self.timeout(*node, *silence)),
            BeatClaim::Sent { kind, from, to, epoch, joins, reason } => {
                let (name, sentence) = self.sent(*kind, *from, *to, *epoch, *joins);
                let sentence = if self.quorum().is_empty() { sentence } else { self.with_quorum() + &sentence };
                let remark = self.reason(reason, *from, None);
                let meaning =
                    [sentence, self.retries(), self.other_face(), self.echoes(*from), remark, self.left_out()]
                        .join(" ");
                let history = [self.vote_changes(true), self.sent_before(), self.moved_on("took this step")].join(" ");
                (name, [meaning, history, self.cut_off(*from), self.losses()].join(" "))
            }
            BeatClaim::Answered { asker, answers, tally, .. } => self.answers(claim, *asker, answers, *tally),
            BeatClaim::Voted { votes } => self.votes(votes),
            BeatClaim::Leads { node, epoch, elected, ended, reason } => {
                let of = self.epoch(*epoch).map_or(String::new(), |epoch| format!(" of {epoch}"));
                let why = if *elected { self.with_quorum() } else { String::new() };
                if *ended {
                    let sentence =
                        format!("{why}{node} became the {leader}{of}, but it stepped down while its disk was writing.");
                    return (format!("{node} led only briefly"), sentence);
                }
                let kind = self.messages.first().map(|first| phrases::kind_name(self.protocol, first.kind));
                let tells = kind.map_or(String::new(), |kind| format!(", and announces it with {kind}"));
                let remark = self.reason(reason, NodeSet::of(*node), None);
                // A remark that only names the quorum adds nothing to the first sentence.
                let names_quorum =
                    reason.as_ref().is_some_and(|reason| matches!(reason.values[..], [_, Operand::Nodes(_)]));
                let remark = if names_quorum && *elected && !self.quorum().is_empty() { String::new() } else { remark };
                let sentence = match self.narration().succession {
                    Succession::Views if *elected => format!(
                        "It is {node}’s turn as the {leader}{of}. With the reports of a quorum{}, it begins that view{tells}.",
                        self.quorum()
                    ),
                    _ => format!("{why}{node} becomes the {leader}{of}{tells}."),
                };
                (format!("{node} leads"), format!("{sentence} {remark}"))
            }
            BeatClaim::StepsDown { node, reason } => {
                let why = self.reason(reason, NodeSet::of(*node), None);
                let why = if why.is_empty() { self.later_epoch() } else { why };
                let why = if why.is_empty() { why } else { format!(", because {why}") };
                let face =
                    if self.notes.iter().any(|note| matches!(note, Note::FirstFace)) { "’s first copy" } else { "" };
                (format!("{node}{face} steps down"), format!("{node}{face} no longer acts as the {leader}{why}."))
            }
            BeatClaim::Committed { node, commands, .. } => self.commit(*node, commands),
            BeatClaim::Delivered { nodes, command, before, reason } => self.delivery(*nodes, *command, *before, reason),
            BeatClaim::Applied { nodes, reason } => {
                let blanks = Blanks { operands: &reason.operands, ..Blanks::of(*nodes) };
                let entry = self.narration().reason(reason.rule);
                let words = entry.and_then(|told| Some((blanks.fill(told.used.name()?), blanks.fill(told.words))));
                words.unwrap_or_default()
            }
            BeatClaim::Removed { nodes, .. } => self.removal(*nodes),
            BeatClaim::CaughtUp { nodes } => {
                let fill = |template| Blanks::of(*nodes).fill(template);
                (fill("{from} catch{es} up"), fill("{from} receive{s} the committed entries that {it} lacked."))
            }
            BeatClaim::Recovered { node } => {
                (format!("{node} has recovered"), format!("{node} has recovered its log, and takes part again."))
            }
            // Some names of properties are whole statements.
            BeatClaim::Violated { property, why } if property.split(' ').count() > NAMED => {
                (format!("“{property}” is violated"), format!("{why}."))
            }
            BeatClaim::Violated { property, why } => (format!("{property} is violated"), format!("{why}.")),
            BeatClaim::Folded(fold) => self.fold(fold),
            BeatClaim::Ended if self.world.network().manual() => {
                ("the run is idle".to_owned(), "Nothing more happens by itself.".to_owned())
            }
            BeatClaim::Ended => ("the run ends".to_owned(), "This is the last moment of the run.".to_owned()),
        }
    }

    fn label(&self, claim: &BeatClaim, name: &str, message: &BeatMessage) -> String {
        match claim {
            BeatClaim::Leads { .. } if message.contents.commands.len() > NAMED => format!("{name}, and sends entries"),
            BeatClaim::Sent { .. } | BeatClaim::Leads { .. } => name.to_owned(),
            BeatClaim::Voted { votes } => {
                votes.iter().find(|vote| vote.from == message.from).map(votes::label).unwrap_or_default()
            }
            BeatClaim::Answered { .. } => {
                let yes = message.contents.purpose != Purpose::Refuse;
                self.answer(claim, NodeSet::of(message.from), yes)
            }
            _ => format!("{} from {}", phrases::kind_name(self.protocol, message.kind), message.from),
        }
    }

    fn timeout(&self, node: NodeId, silence: Silence) -> String {
        match silence {
            Silence::Leader { leader, for_us, up } => {
                let heard = match for_us {
                    Some(us) => format!("{node} has heard nothing from {leader} for {}", short_seconds(us)),
                    None => format!("When its timer runs out, {node} is still waiting to hear from {leader}"),
                };
                match (up, self.world.scenario().network.model) {
                    (true, _) => format!("{heard}. {leader} is alive, but {node} cannot know that."),
                    // Where delays have a bound, a long silence does tell a crash from a delay.
                    (false, Model::Synchronous) => format!("{heard}, and suspects that it has crashed."),
                    (false, _) => format!("{heard}. It cannot tell a crash from a delay."),
                }
            }
            Silence::Unsynchronized { leader } => {
                format!("{node} has chosen {leader}, but times out before it has joined {leader}’s epoch.")
            }
            Silence::Unexecuted { leader } => {
                let blanks = Blanks { to: leader.to_string(), ..Blanks::of(NodeSet::of(node)) };
                blanks.fill(self.narration().timeout.unwrap_or_default())
            }
            Silence::SecondFace => format!("A timer of {node}’s second copy runs out."),
            Silence::Election => {
                let election = self.narration().succession.election();
                format!("The {election} in which {node} took part has not ended in time, so {node} tries again.")
            }
            Silence::OwnQuorum => format!("{node} has not heard from a quorum in time, and gives up."),
            // A protocol need not show which node it takes for the leader.
            Silence::Unknown if !phrases::exist(self.protocol) => format!("A timer of {node} runs out."),
            Silence::Unknown if self.protocol.problem == Problem::Replication => {
                format!("{node} follows no {}, and its timer runs out.", self.protocol.leader_word())
            }
            Silence::Unknown => format!("{node} knows no decision yet, and its timer runs out."),
        }
    }

    fn delivery(&self, nodes: NodeSet, command: Command, before: bool, reason: &Option<Reason>) -> (String, String) {
        let decides = self.protocol.problem == Problem::Consensus;
        let blanks = Blanks { what: self.commands(&[command]), ..Blanks::of(nodes) };
        let name = blanks.fill(if decides { "{from} decide{s} {what}" } else { "{from} deliver{s} {what}" });
        let senders: NodeSet = self.messages.iter().map(|message| message.from).collect();
        let earlier = self.notes.iter().find_map(|note| if let Note::Waited(own) = note { Some(*own) } else { None });
        let after = earlier.map_or(String::new(), |earlier| format!(" right after {}", self.commands(&[earlier])));
        let sentence = match (self.reason(reason, nodes, None), self.messages.len()) {
            (why, _) if !why.is_empty() => format!("{name}{after}, because {why}."),
            _ if decides => {
                let rule = self.narration().decision.filter(|_| !is_broken_variant(self.world.scenario()));
                format!(
                    "{name}{}. {}",
                    if before { ", too" } else { "" },
                    upper(&blanks.fill(rule.unwrap_or_default()))
                )
            }
            (_, arrived) if arrived == nodes.len() && senders.len() == 1 => {
                let blanks = Blanks { to: template::nodes(senders), ..blanks };
                blanks.fill("{from} receive{s} {what} from {to}, and deliver{s} it.")
            }
            _ => blanks.fill("{from} deliver{s} {what} to {its} application{plural}."),
        };
        let (sentence, crashes) = (format!("{sentence} {}", self.relays()), self.cut_short());
        (name, if crashes.is_empty() { sentence } else { format!("{sentence} Earlier, {crashes}") })
    }

    fn fold(&self, fold: &Fold) -> (String, String) {
        let more = |n: usize, one: &str, many: &str| {
            (n > 0).then(|| count(n, &format!("more {one}"), &format!("more {many}")))
        };
        let is_pre_vote = |message: &MessageRecord| {
            Some(phrases::kind_name(self.protocol, message.kind)) == self.narration().pre_vote
                && fold.failed.first() <= Some(&message.sent)
        };
        let (attempt, attempts) = match self.protocol.problem {
            // A node that fails in a pre-vote starts no election.
            Problem::Replication if self.world.trace().messages.iter().any(is_pre_vote) => {
                ("attempt to lead", "attempts to lead")
            }
            Problem::Replication => self.narration().succession.attempt(),
            _ => ("attempt", "attempts"),
        };
        let (ends, end) =
            if fold.under_way { ("begins, and will fail", "begin, and will fail") } else { ("fails", "fail") };
        let failed =
            more(fold.failed.len() + fold.ended.len(), &format!("{attempt} {ends}"), &format!("{attempts} {end}"));
        let (takes_turns, leader) = (self.narration().succession == Succession::Views, self.protocol.leader_word());
        let clauses = [
            match fold.leaders[..] {
                [node] if takes_turns => Some(format!("{node} takes its turn as the {leader}")),
                _ if takes_turns => more(fold.leaders.len(), "view begins", "views begin"),
                [node] => Some(format!("{node} wins another election")),
                _ => more(fold.leaders.len(), "election is won", "elections are won"),
            },
            failed,
            match self.protocol.problem {
                // An epoch without commands sends no message there, so it is not counted.
                Problem::Replication if rests_on_bounds(self.protocol) => {
                    more(fold.rounds, "epoch with commands begins", "epochs with commands begin")
                }
                Problem::Replication => more(fold.rounds, "epoch begins", "epochs begin"),
                _ => more(fold.rounds, "round begins", "rounds begin"),
            },
            more(fold.committed, "command is committed", "commands are committed"),
            more(fold.broadcast, "message is broadcast", "messages are broadcast"),
        ];
        let clauses: Vec<String> = clauses.into_iter().flatten().collect();
        let last =
            if let [_, .., node] = fold.leaders[..] { format!(" The last {leader} is {node}.") } else { String::new() };
        let decided =
            self.world.trace().milestones.iter().find(|mark| matches!(mark.kind, MilestoneKind::Delivered { .. }));
        let is_open = fold.failed.last().is_some_and(|last| decided.is_none_or(|decided| decided.event > *last));
        let nothing = match self.protocol.problem {
            Problem::Replication if fold.committed == 0 => " No command is committed in this time.",
            Problem::Consensus if is_open => " No node has decided yet.",
            _ => "",
        };
        let ended: Vec<String> = fold.ended.iter().filter_map(|ballot| self.epoch(*ballot)).collect();
        let ended = if ended.is_empty() { String::new() } else { format!(" That counts {}.", joined(&ended)) };
        let ended = ended + if fold.last_is_open { " The last one fails a little later." } else { "" };
        let duel = self.duel(fold, is_open);
        let meanwhile =
            if clauses.len() > 1 { format!(" Meanwhile, {}.", joined(&clauses[1..])) } else { String::new() };
        (clauses[0].clone(), format!("{}.{ended}{last}{meanwhile}{nothing} {duel}", clauses[0]))
    }

    /// Sums up a duel of proposers. `is_open`: no node has decided by its end.
    fn duel(&self, fold: &Fold, is_open: bool) -> String {
        let refused = match fold.preempted.len() {
            0 => return String::new(),
            all if all == fold.failed.len() => "each Accept is",
            _ => "most Accepts are",
        };
        let is_livelock = is_open && self.world.monitor().violated().is_none();
        let livelock = if is_livelock { DuelClaim::Livelock.sentence() } else { String::new() };
        let rivals = template::nodes(fold.rivals);
        format!(
            "{rivals} preempt each other: {refused} refused, because a rival’s Prepare has begun a higher ballot. \
            {livelock}"
        )
    }

    fn reason(&self, reason: &Option<Reason>, from: NodeSet, to: Option<NodeId>) -> String {
        let Some(Reason { rule, operands, .. }) = reason else { return String::new() };
        let Some(told) = self.narration().reason(rule) else { return String::new() };
        let to = to.map(|to| to.to_string()).unwrap_or_default();
        let past = told.used == Use::Addition && self.has_moved_on();
        Blanks { from, past, to, operands, ..Blanks::default() }.fill(told.words)
    }

    /// Returns an epoch in the paper's word, as in "term 3".
    fn epoch(&self, epoch: u64) -> Option<String> {
        self.protocol.epoch_word.map(|word| format!("{word} {epoch}"))
    }

    /// Returns a few commands by their names, or the number of many.
    fn commands(&self, commands: &[Command]) -> String {
        let quoted = |command| english::quoted(colour::name(command, self.world.values()));
        let name = |command: &Command| if command.is_noop() { template::NO_OP.to_owned() } else { quoted(*command) };
        let names: Vec<String> = commands.iter().map(name).collect::<IndexSet<_>>().into_iter().collect();
        match self.protocol.problem {
            _ if names.len() <= NAMED => joined(&names),
            Problem::Consensus if names.len() <= NAMED + 2 => joined(&names),
            Problem::Consensus => count(names.len(), "value", "values"),
            _ => count(commands.len(), "entry", "entries"),
        }
    }
}
