//! How the beats tell of a protocol: the part that each kind of message plays, and the rules that explain a step.
//! `beats::template` lists the placeholders. `{0}` to `{9}` are the operands of a rule.

use consensus_engine::internal::trace::TraceMessage;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocol::pseudocode::{Rule, TypedRule, operand_count};
use consensus_engine::simulation::World;

/// The words and the landmarks of a protocol's story. Without `phrases`, it is told by the purposes of its messages.
pub struct Narration {
    /// The phrases, by the name of a kind of message. Any other kind is an answer or routine.
    pub phrases: &'static [(&'static str, Phrase)],
    /// The rules that are told. Of several with one use that a handler applies, the first one here is told.
    pub reasons: &'static [ToldRule],
    /// The rules by which a node commits entries when it has counted a quorum. A broken variant does not use them.
    pub commit_rules: &'static [CommitRule],
    /// The sentence that says that a leader counts copies only for entries of its own epoch, if that is so.
    pub own_epoch_only: Option<&'static str>,
    /// The sentence for a node that is the first to commit `{what}`, by none of those rules. A broken variant does not use it.
    pub commit: Option<&'static str>,
    /// The sentence for nodes that remove `{what}` from their logs.
    pub removal: Option<&'static str>,
    /// The sentence for a node that stops waiting for a command under the leader `{to}`. Without it, a node that times out
    /// has waited to hear from that leader.
    pub timeout: Option<&'static str>,
    /// The sentence that says why several nodes decide, if their reasons differ. A broken variant does not use it.
    pub decision: Option<&'static str>,
    /// What a reader must know to understand a figure of its rounds, and no arrow shows.
    pub premise: Option<&'static str>,
    /// How a log comes to its next leader.
    pub succession: Succession,
    /// The kind of message with which a node polls the others before it starts an election.
    pub pre_vote: Option<&'static str>,
    /// The kinds of message for which a follower waits before it can follow its leader.
    pub synchronization: &'static [&'static str],
    /// The rule by which a node refuses a proposal for a rival's higher ballot, which is its second operand.
    pub preemption: Option<&'static Rule>,
    /// The election, if nodes change their votes in it.
    pub voting: Option<Voting>,
    /// The rounds, if nodes toss coins between them.
    pub coin_rounds: Option<CoinRounds>,
}

impl Narration {
    /// The narration of a protocol without words of its own. Others take from it what they leave out.
    pub const NEUTRAL: Narration = Narration {
        phrases: &[],
        reasons: &[],
        commit_rules: &[],
        own_epoch_only: None,
        commit: None,
        removal: None,
        timeout: None,
        decision: None,
        premise: None,
        succession: Succession::Elections,
        pre_vote: None,
        synchronization: &[],
        preemption: None,
        voting: None,
        coin_rounds: None,
    };

    /// Returns whether some kind of message plays this part.
    pub fn has(&self, part: Part) -> bool {
        self.phrases.iter().any(|(_, phrase)| phrase.part == part)
    }

    /// Returns the part that a kind of message plays, if it has a phrase.
    pub fn part(&self, kind: &str) -> Option<Part> {
        self.phrases.iter().find(|(name, _)| *name == kind).map(|(_, phrase)| phrase.part)
    }

    /// Returns how the rule with this name is told.
    pub fn reason(&self, rule: &str) -> Option<&'static ToldRule> {
        self.reasons.iter().find(|told| told.rule.name == rule && told.used != Use::Note)
    }
}

/// A rule by which a node commits entries when it has counted a quorum.
#[derive(Debug)]
pub struct CommitRule {
    pub rule: &'static Rule,
    pub counted: Counted,
    /// The sentence about the counted entry, which is `{what}` at `{position}`. `{epoch}` is that of the node.
    pub sentence: &'static str,
    /// The sentence about the further entries `{what}` that are committed as a result.
    pub further: &'static str,
}

/// Which of the entries that a handler commits it has counted a quorum for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// The last one, which implies the earlier ones.
    LastEntry,
    /// The first one, whose position is the rule's second operand. The later ones have quorums of their own, and have waited.
    FirstEntry,
    /// All of them at once.
    WholeLog,
}

/// How a log comes to its next leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Succession {
    /// All nodes take part in one election.
    Elections,
    /// Each node stands for itself, and several can do so in one epoch.
    Candidacies,
    /// Each node begins epochs of its own.
    Ballots,
    /// The number of the view names its leader.
    Views,
}

impl Succession {
    /// Returns the words for one attempt to find a leader, and for several.
    pub fn attempt(self) -> (&'static str, &'static str) {
        match self {
            Succession::Elections => ("election", "elections"),
            Succession::Candidacies => ("candidacy", "candidacies"),
            Succession::Ballots => ("ballot", "ballots"),
            Succession::Views => ("view change", "view changes"),
        }
    }

    /// Returns the word for what the nodes do together while they have no leader.
    pub fn election(self) -> &'static str {
        if self == Succession::Views { "view change" } else { "election" }
    }
}

/// An election in which a node changes its vote whenever it hears of a better candidate.
pub struct Voting {
    /// The rules by which a node casts a vote.
    pub rules: &'static [&'static Rule],
    /// Returns the candidate for which a message votes, and how new the candidate's history is.
    pub candidate: fn(&TraceMessage) -> Option<(NodeId, History)>,
    /// Returns how new the history of a node is.
    pub history: fn(&World, NodeId) -> Option<History>,
    /// How a node chooses, in a sentence.
    pub order: &'static str,
    /// The clauses for a candidate with a later epoch, a longer history or a higher id, and for one that wins without any.
    pub merits: [&'static str; 4],
}

/// How new the history of a candidate is: its epoch, and the two parts of the number of its last entry.
pub type History = [u64; 3];

/// Rounds in which all nodes tell all others, and each acts on the first messages that it gets.
pub struct CoinRounds {
    /// The rules by which a node makes use of a message.
    pub counts: &'static [&'static Rule],
    /// The rule that counts reports, whose second and third operands are the nodes that reported 0 and 1; and the kind of
    /// message that follows from them.
    pub reports: (&'static Rule, &'static str),
    /// The rules by which a node takes its next value, their first operand, from a coin or from a proposal.
    pub tosses: &'static [&'static Rule],
    pub adoptions: &'static [&'static Rule],
}

/// The part that a kind of message plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// A node begins or continues an election of its own.
    Election,
    /// A node calls for an election, and the others join it with messages of the same kind.
    Call,
    /// The nodes send it to the one that is to lead.
    Report,
    /// Another step that its sender takes for all.
    Request,
    /// It spreads the commands of clients.
    Command,
    /// Every node sends it in each round.
    Round,
    /// Every node sends it to all, about a command that a leader has sent.
    Echo,
    /// It answers the message whose arrival has caused it.
    Answer,
    /// A heartbeat, or bookkeeping.
    Routine,
}

/// The words for a kind of message.
#[derive(Clone, Copy, Debug)]
pub struct Phrase {
    pub part: Part,
    /// The name of the beat, and the label of its messages.
    pub name: &'static str,
    pub sentence: &'static str,
    /// What a node does that says yes; for a [`Part::Call`], what the others do; for a [`Part::Round`], what one node sends; for a
    /// [`Part::Echo`], the message of the leader `{to}` that counts as one, if any does.
    pub reply: &'static str,
}

/// Creates a phrase.
pub const fn phrase(part: Part, name: &'static str, sentence: &'static str, reply: &'static str) -> Phrase {
    Phrase { part, name, sentence, reply }
}

/// Where a story uses a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Use {
    /// A clause that says why a node refuses.
    Refusal,
    /// A clause that says what a node adds to its yes.
    Addition,
    /// A clause that says why a leader steps down.
    StepDown,
    /// A clause that says why a node has withdrawn its vote. It follows "n1 had voted for n3, but".
    VoteChange,
    /// A sentence after that of a request or of an election.
    Remark,
    /// A clause that says why a node delivers or decides.
    Delivery,
    /// Two or three words in a box on the node's line in a diagram of rounds, for a step that no arrow explains.
    Note,
    /// The sentence of a beat of its own, with this name.
    Beat(&'static str),
    /// A beat that says why position `{0}` is not committed. It is left out if an earlier leader has committed that position:
    /// the node does not know it, but the sentence would mislead.
    Obstacle(&'static str),
    /// A beat that says how a node comes to its value for a new round. It is told in each round, once the value is on the disk.
    /// Of several that a handler applies, the first in the table is told.
    Estimate(&'static str),
}

impl Use {
    /// Returns the name of its beat, if it has one of its own.
    pub fn name(self) -> Option<&'static str> {
        match self {
            Use::Beat(name) | Use::Obstacle(name) | Use::Estimate(name) => Some(name),
            _ => None,
        }
    }
}

/// A rule of the pseudocode, in the third person. `{to}` is the node that has asked.
pub struct ToldRule {
    pub rule: &'static Rule,
    pub used: Use,
    pub words: &'static str,
}

/// Creates a told rule. Words that name an operand which the rule lacks do not compile.
pub const fn told<const N: usize>(rule: TypedRule<N>, used: Use, words: &'static str) -> ToldRule {
    assert!(operand_count(words) <= N, "the words name an operand that the rule lacks");
    ToldRule { rule: rule.0, used, words }
}

// The words that several protocols share.
pub const ACKNOWLEDGES: &str = "acknowledge{s} {what}";
pub const PROMISES: &str = "promise{s} {epoch}";
pub const LOG: Phrase =
    phrase(Part::Command, "{from} sends {what}", "{from} sends {kind} to {to}, with {what}.", ACKNOWLEDGES);
pub const PREPARE: Phrase = phrase(
    Part::Election,
    "{from} asks for promises",
    "{from} sends Prepare to {to}: it asks for a promise to refuse every ballot below {number}. Only {from} \
     may use that number.",
    PROMISES,
);
pub const BROADCAST: Phrase = phrase(Part::Command, "{from} broadcasts {what}", "{from} sends {what} to {to}.", "");
pub const HIGHER_BALLOT: &str = "{it} {has} promised the higher ballot {1}";
pub const NO_QUORUM: &str = "no quorum has answered it in time";
pub const HOLDS_BACK: Use = Use::Beat("{from} hold{s} {0} back");
pub const WAS_PENDING: &str = "it no longer has to wait for an earlier message";
