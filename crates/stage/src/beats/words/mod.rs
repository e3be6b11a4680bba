//! Writes the title (`name`) and the text (`sentence`) of each beat, one narrated step of a run, from the facts in its
//! [`BeatClaim`]. Also holds the labels of the controls that step through the beats.
//!
//! The *stage* is the picture of the cluster. A Byzantine node runs as two copies, its *twins*, which `Face`
//! identifies.

mod byzantine;
mod entries;
mod faults;
mod losses;
mod messages;
mod notes;
mod votes;

use super::beat::{Beat, BeatMessage};
use super::claim::{BeatClaim, Fold, Reason, Silence};
use super::faces::Face;
use super::item::Note;
use super::phrases;
use super::template::{self, Placeholders};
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
/// The full names of the controls, which distinguish them from a lesson's own *Next* and *Back*.
pub const NEXT_BEAT: &str = "Next beat";
pub const BACK_BEAT: &str = "Back one beat";
/// The label of the list of the beats so far.
pub const TRAIL: &str = "Key moments so far";

/// The maximum number of commands, faults or reasons that a sentence names individually.
const MAX_NAMED: usize = 3;
/// The maximum number of proposed values that a sentence names individually.
const MAX_NAMED_VALUES: usize = 5;
/// A property name with more words than this is a whole statement, and is put in quotes.
const MAX_UNQUOTED_WORDS: usize = 3;
/// A title with more characters than this is shortened by not saying which twin acts.
const MAX_NAME_CHARS: usize = 48;

/// Builds the beat for `claim`, with its title, its text and the labels of its messages.
pub(super) fn beat(
    world: &World,
    events: Range<u32>,
    claim: BeatClaim,
    all_messages: Vec<BeatMessage>,
    notes: &[Note],
) -> Beat {
    let only_receiver = notes::sample_receiver(world, &claim, &all_messages);
    let mut messages: Vec<BeatMessage> =
        all_messages.iter().filter(|message| only_receiver.is_none_or(|to| to == message.to)).cloned().collect();
    let faces = byzantine::single_twin_senders(all_messages.iter().map(|message| (message.from, message.face)));
    let protocol = world.scenario().protocol;
    let narrator = Narrator {
        world,
        protocol,
        messages: &messages,
        all_messages: &all_messages,
        notes,
        faces: &faces,
        on_stage: true,
    };
    let (mut name, sentence) = narrator.describe(&claim);
    if !faces.is_empty() && name.chars().count() > MAX_NAME_CHARS {
        name = Narrator { faces: &[], ..narrator }.describe(&claim).0;
    }
    // The text for diagrams differs only in the remark about hidden messages.
    let mut diagram_sentence = None;
    if !all_messages.is_empty() {
        let (_, text) = Narrator { on_stage: false, ..narrator }.describe(&claim);
        if text != sentence {
            diagram_sentence = Some(tidy(&text));
        }
    }
    let labels: Vec<String> = messages.iter().map(|message| narrator.label(&claim, &name, message)).collect();
    for (message, label) in messages.iter_mut().zip(labels) {
        message.label = label;
    }
    Beat {
        events,
        name,
        sentence: tidy(&sentence),
        nodes: NodeSet::default(),
        messages,
        folded: false,
        claim,
        support: None,
        position: None,
        repeats: false,
        own_words: false,
        diagram_sentence,
    }
}

/// Capitalises `text`, and removes the extra spaces left by empty parts.
fn tidy(text: &str) -> String {
    upper(&text.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Adds a remark to each delivery that would read like the previous one: in one event, a node delivers several messages
/// with the same name.
pub(super) fn distinguish_identical_deliveries(beats: &mut [Beat]) {
    let delivers = |beat: &Beat| matches!(beat.claim, BeatClaim::Delivered { .. });
    let are_identical = |a: &Beat, b: &Beat| delivers(a) && delivers(b) && a.name == b.name && b.events.is_empty();
    for (earlier, beat) in beats.chunk_by_mut(are_identical).flat_map(|run| run.iter_mut().enumerate().skip(1)) {
        beat.sentence +=
            &format!(" It has the same name as the previous {}, but it is a different message.", number(earlier));
    }
}

/// Writes the text of one beat. Methods for an optional remark return an empty string if it does not apply.
struct Narrator<'a> {
    world: &'a World,
    protocol: &'static AnyProtocol,
    /// The messages that are drawn.
    messages: &'a [BeatMessage],
    /// All messages that the beat describes, drawn or not.
    all_messages: &'a [BeatMessage],
    notes: &'a [Note],
    /// The Byzantine senders whose messages all came from one twin.
    faces: &'a [(NodeId, Face)],
    /// Whether the text appears beside the stage rather than below a diagram.
    on_stage: bool,
}

impl Narrator<'_> {
    fn narration(&self) -> &'static Narration {
        phrases::narration(self.protocol)
    }

    /// Returns the remark that the stage draws only some of the messages. It is omitted for diagrams, which may draw
    /// more.
    fn stage_shows(&self, which: &str) -> String {
        if self.on_stage { format!("The stage shows only the messages {which}.") } else { String::new() }
    }

    /// Returns the title and the text for `claim`.
    fn describe(&self, claim: &BeatClaim) -> (String, String) {
        match claim {
            BeatClaim::Faults(faults) => {
                let (name, sentence) = self.faults(faults);
                (name, format!("{sentence} {}", self.blocked_replies()))
            }
            BeatClaim::Lost => self.lost_messages(),
            BeatClaim::Lies { nodes, audiences } => byzantine::introduction(*nodes, *audiences),
            BeatClaim::TimedOut { node, silence, .. } => (format!("{node} times out"), self.timeout(*node, *silence)),
            BeatClaim::Sent { kind, from, to, epoch, joins, reason } => {
                let (name, sentence) = self.sent(*kind, *from, *to, *epoch, *joins);
                let sentence = if self.quorum().is_empty() { sentence } else { self.with_quorum() + &sentence };
                let remark = self.reason(reason, *from, None);
                let meaning =
                    [sentence, self.retries(), self.other_twin(), self.echoes(*from), remark, self.omitted_messages()]
                        .join(" ");
                let history = [self.vote_changes(true), self.sent_before(), self.moved_on("took this step")].join(" ");
                (name, [meaning, history, self.cut_off(*from), self.loss_remark()].join(" "))
            }
            BeatClaim::Answered { asker, answers, tally, .. } => self.answers(claim, *asker, answers, *tally),
            BeatClaim::Voted { votes } => self.votes(votes),
            BeatClaim::Leads { node, epoch, elected, ended, reason } => {
                self.new_leader(*node, *epoch, *elected, *ended, reason)
            }
            BeatClaim::StepsDown { node, reason } => self.step_down(*node, reason),
            BeatClaim::Committed { node, commands, .. } => self.commit(*node, commands),
            BeatClaim::Delivered { nodes, command, before, reason } => self.delivery(*nodes, *command, *before, reason),
            BeatClaim::Applied { nodes, reason } => {
                let placeholders = Placeholders { operands: &reason.operands, ..Placeholders::of(*nodes) };
                let entry = self.narration().reason(reason.rule);
                let words = entry
                    .and_then(|entry| Some((placeholders.fill(entry.used.name()?), placeholders.fill(entry.words))));
                words.unwrap_or_default()
            }
            BeatClaim::Removed { nodes, .. } => self.removal(*nodes),
            BeatClaim::CaughtUp { nodes } => {
                let fill = |template| Placeholders::of(*nodes).fill(template);
                (fill("{from} catch{es} up"), fill("{from} receive{s} the committed entries that {it} lacked."))
            }
            BeatClaim::Recovered { node } => {
                (format!("{node} has recovered"), format!("{node} has recovered its log, and takes part again."))
            }
            BeatClaim::Violated { property, why } if property.split(' ').count() > MAX_UNQUOTED_WORDS => {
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

    /// Returns the title and the text for a [`BeatClaim::Leads`] with these fields.
    fn new_leader(
        &self,
        node: NodeId,
        epoch: u64,
        elected: bool,
        ended: bool,
        reason: &Option<Reason>,
    ) -> (String, String) {
        let leader = self.protocol.leader_word();
        let role = match self.epoch(epoch) {
            Some(epoch) => format!("{leader} of {epoch}"),
            None => leader.to_owned(),
        };
        let why = if elected { self.with_quorum() } else { String::new() };
        if ended {
            let sentence = format!("{why}{node} became the {role}, but it stepped down while its disk was writing.");
            return (format!("{node} led only briefly"), sentence);
        }
        let kind = self.messages.first().map(|first| phrases::kind_name(self.protocol, first.kind));
        let announces = kind.map_or(String::new(), |kind| format!(", and announces it with {kind}"));
        let quorum = self.quorum();
        let sentence = if elected && self.narration().succession == Succession::Views {
            format!(
                "It is {node}’s turn as the {role}. \
                With the reports of a quorum{quorum}, it begins that view{announces}."
            )
        } else {
            format!("{why}{node} becomes the {role}{announces}.")
        };
        // A remark that only names the quorum adds nothing to the first sentence.
        let names_quorum = reason.as_ref().is_some_and(|reason| matches!(reason.values[..], [_, Operand::Nodes(_)]));
        let is_redundant = names_quorum && elected && !quorum.is_empty();
        let remark = if is_redundant { String::new() } else { self.reason(reason, NodeSet::of(node), None) };
        (format!("{node} leads"), format!("{sentence} {remark}"))
    }

    fn step_down(&self, node: NodeId, reason: &Option<Reason>) -> (String, String) {
        let leader = self.protocol.leader_word();
        let mut cause = self.reason(reason, NodeSet::of(node), None);
        if cause.is_empty() {
            cause = self.later_epoch();
        }
        let why = if cause.is_empty() { String::new() } else { format!(", because {cause}") };
        let twin = if self.notes.iter().any(|note| matches!(note, Note::FirstTwin)) { "’s first copy" } else { "" };
        (format!("{node}{twin} steps down"), format!("{node}{twin} no longer acts as the {leader}{why}."))
    }

    /// Returns the label drawn on a message. `name` is the beat's title.
    fn label(&self, claim: &BeatClaim, name: &str, message: &BeatMessage) -> String {
        match claim {
            BeatClaim::Leads { .. } if message.contents.commands.len() > MAX_NAMED => {
                format!("{name}, and sends entries")
            }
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
            Silence::SecondFace => format!("A timer of {node}’s second copy runs out."),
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

    fn delivery(&self, nodes: NodeSet, command: Command, before: bool, reason: &Option<Reason>) -> (String, String) {
        let decides = self.protocol.problem == Problem::Consensus;
        let placeholders = Placeholders { what: self.commands(&[command]), ..Placeholders::of(nodes) };
        let name = placeholders.fill(if decides { "{from} decide{s} {what}" } else { "{from} deliver{s} {what}" });
        let senders: NodeSet = self.messages.iter().map(|message| message.from).collect();
        let earlier = self
            .notes
            .iter()
            .find_map(|note| if let Note::DeliveredAfter(previous) = note { Some(*previous) } else { None });
        let after = earlier.map_or(String::new(), |earlier| format!(" right after {}", self.commands(&[earlier])));
        let sentence = match (self.reason(reason, nodes, None), self.messages.len()) {
            (why, _) if !why.is_empty() => format!("{name}{after}, because {why}."),
            _ if decides => {
                let rule = if is_broken_variant(self.world.scenario()) { None } else { self.narration().decision };
                format!(
                    "{name}{}. {}",
                    if before { ", too" } else { "" },
                    upper(&placeholders.fill(rule.unwrap_or_default()))
                )
            }
            (_, arrived) if arrived == nodes.len() && senders.len() == 1 => {
                let placeholders = Placeholders { to: template::nodes(senders), ..placeholders };
                placeholders.fill("{from} receive{s} {what} from {to}, and deliver{s} it.")
            }
            _ => placeholders.fill("{from} deliver{s} {what} to {its} application{plural}."),
        };
        let sentence = format!("{sentence} {}", self.relays());
        let crashes = self.partial_broadcast();
        (name, if crashes.is_empty() { sentence } else { format!("{sentence} Earlier, {crashes}") })
    }

    /// Returns a clause for each kind of repetition in `fold`, most important first: "three more elections fail".
    fn fold_clauses(&self, fold: &Fold) -> Vec<String> {
        let count_more = |amount: usize, one: &str, many: &str| {
            (amount > 0).then(|| count(amount, &format!("more {one}"), &format!("more {many}")))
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
        let (singular, plural) =
            if fold.under_way { ("begins, and will fail", "begin, and will fail") } else { ("fails", "fail") };
        let failures = fold.failed.len() + fold.ended.len();
        let failed = count_more(failures, &format!("{attempt} {singular}"), &format!("{attempts} {plural}"));
        let takes_turns = self.narration().succession == Succession::Views;
        let leader = self.protocol.leader_word();
        let clauses = [
            match fold.leaders[..] {
                [node] if takes_turns => Some(format!("{node} takes its turn as the {leader}")),
                _ if takes_turns => count_more(fold.leaders.len(), "view begins", "views begin"),
                [node] => Some(format!("{node} wins another election")),
                _ => count_more(fold.leaders.len(), "election is won", "elections are won"),
            },
            failed,
            match self.protocol.problem {
                // In a synchronous protocol, an epoch without commands sends no messages, so it is not counted.
                Problem::Replication if rests_on_bounds(self.protocol) => {
                    count_more(fold.rounds, "epoch with commands begins", "epochs with commands begin")
                }
                Problem::Replication => count_more(fold.rounds, "epoch begins", "epochs begin"),
                _ => count_more(fold.rounds, "round begins", "rounds begin"),
            },
            count_more(fold.committed, "command is committed", "commands are committed"),
            count_more(fold.broadcast, "message is broadcast", "messages are broadcast"),
        ];
        clauses.into_iter().flatten().collect()
    }

    /// Returns the title and the text for a summary of repetitions.
    fn fold(&self, fold: &Fold) -> (String, String) {
        let clauses = self.fold_clauses(fold);
        let mut text = format!("{}.", clauses[0]);
        let ended: Vec<String> = fold.ended.iter().filter_map(|ballot| self.epoch(*ballot)).collect();
        if !ended.is_empty() {
            text += &format!(" That counts {}.", joined(&ended));
        }
        if fold.last_is_open {
            text += " The last one fails a little later.";
        }
        if let [_, .., node] = fold.leaders[..] {
            text += &format!(" The last {} is {node}.", self.protocol.leader_word());
        }
        if clauses.len() > 1 {
            text += &format!(" Meanwhile, {}.", joined(&clauses[1..]));
        }
        let decision = self
            .world
            .trace()
            .milestones
            .iter()
            .find(|milestone| matches!(milestone.kind, MilestoneKind::Delivered { .. }));
        let is_undecided =
            fold.failed.last().is_some_and(|last| decision.is_none_or(|decision| decision.event > *last));
        text += match self.protocol.problem {
            Problem::Replication if fold.committed == 0 => " No command is committed in this time.",
            Problem::Consensus if is_undecided => " No node has decided yet.",
            _ => "",
        };
        (clauses[0].clone(), format!("{text} {}", self.duel(fold, is_undecided)))
    }

    /// Describes proposers that keep preempting each other, if `fold` has any.
    fn duel(&self, fold: &Fold, is_undecided: bool) -> String {
        let subject = match fold.preempted.len() {
            0 => return String::new(),
            all if all == fold.failed.len() => "each Accept is",
            _ => "most Accepts are",
        };
        let is_livelock = is_undecided && self.world.monitor().violated().is_none();
        let livelock = if is_livelock { DuelClaim::Livelock.sentence() } else { String::new() };
        let rivals = template::nodes(fold.rivals);
        format!(
            "{rivals} preempt each other: {subject} refused, because a rival’s Prepare has begun a higher ballot. \
            {livelock}"
        )
    }

    /// Fills in the protocol's template for a pseudocode rule that the nodes in `from` executed.
    fn reason(&self, reason: &Option<Reason>, from: NodeSet, to: Option<NodeId>) -> String {
        let Some(Reason { rule, operands, .. }) = reason else { return String::new() };
        let Some(entry) = self.narration().reason(rule) else { return String::new() };
        let to = to.map(|to| to.to_string()).unwrap_or_default();
        let past = entry.used == Use::Addition && self.has_moved_on();
        Placeholders { from, past, to, operands, ..Placeholders::default() }.fill(entry.words)
    }

    /// Formats an epoch in the protocol's own terminology, as in "term 3" or "view 3".
    fn epoch(&self, epoch: u64) -> Option<String> {
        self.protocol.epoch_word.map(|word| format!("{word} {epoch}"))
    }

    /// Lists the commands by name, or returns their count if there are too many.
    fn commands(&self, commands: &[Command]) -> String {
        let quoted = |command| english::quoted(colour::name(command, self.world.values()));
        let name = |command: &Command| if command.is_noop() { template::NO_OP.to_owned() } else { quoted(*command) };
        let names: Vec<String> = commands.iter().map(name).collect::<IndexSet<_>>().into_iter().collect();
        match self.protocol.problem {
            _ if names.len() <= MAX_NAMED => joined(&names),
            Problem::Consensus if names.len() <= MAX_NAMED_VALUES => joined(&names),
            Problem::Consensus => count(names.len(), "value", "values"),
            _ => count(commands.len(), "entry", "entries"),
        }
    }
}
