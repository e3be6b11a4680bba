//! The types with which a protocol declares how its runs are narrated. A run is narrated in steps called *beats*.
//!
//! A [`Narration`] has a text template for each kind of message ([`Phrase`]), and for each pseudocode rule that
//! explains a step ([`NarratedRule`]). `beats::template` lists the placeholders; `{0}` to `{9}` are the operands of a rule.
//! A *broken variant* is a version of a protocol that deliberately omits a rule.

use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocol::pseudocode::{Rule, TypedRule, operand_count};
use consensus_simulation::simulation::World;
use consensus_simulation::trace::TraceMessage;

/// The narration templates of one protocol. If `phrases` is empty, generic text is derived from each message's purpose.
pub struct Narration {
    /// The templates for messages, by message kind. Unlisted kinds count as replies or as routine traffic.
    pub phrases: &'static [(&'static str, Phrase)],
    /// The templates for rules. If a handler applies several rules with the same [`RuleUsage`], the first in this list
    /// is narrated.
    pub reasons: &'static [NarratedRule],
    /// The rules by which a node commits entries when it has counted a quorum. A broken variant does not use them.
    pub commit_rules: &'static [CommitRule],
    /// The sentence that explains that a leader counts replicas only for entries of its own epoch, as in Raft.
    pub own_epoch_only: Option<&'static str>,
    /// The sentence for the first node to commit `{what}`, if none of `commit_rules` applies. A broken variant does not
    /// use it.
    pub commit: Option<&'static str>,
    /// The sentence for nodes that remove `{what}` from their logs.
    pub removal: Option<&'static str>,
    /// The sentence for a node that times out waiting for the leader `{to}` to commit a command. If it is `None`, a
    /// timeout is narrated as silence from the leader.
    pub timeout: Option<&'static str>,
    /// The sentence that says why several nodes decide, if their reasons differ. A broken variant does not use it.
    pub decision: Option<&'static str>,
    /// Background that a reader needs to understand the protocol's message diagram, and that the arrows do not show.
    pub premise: Option<&'static str>,
    /// How the next leader is chosen.
    pub succession: Succession,
    /// The kind of message with which a node polls the others before it starts an election.
    pub pre_vote: Option<&'static str>,
    /// The kinds of message for which a follower waits before it can follow its leader.
    pub synchronization: &'static [&'static str],
    /// The rule by which a node rejects a proposal because of a higher ballot, which is the rule's second operand.
    pub preemption: Option<&'static Rule>,
    /// The details of the election, if nodes can change their votes, as in Zab.
    pub voting: Option<Voting>,
    /// The details of the rounds, if nodes toss coins between them, as in Ben-Or.
    pub coin_rounds: Option<CoinRounds>,
}

impl Narration {
    /// The default narration, without any protocol-specific text.
    pub(crate) const NEUTRAL: Narration = Narration {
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

    /// Returns whether any message kind has the role `part`.
    pub fn has(&self, part: MessageRole) -> bool {
        self.phrases.iter().any(|(_, phrase)| phrase.part == part)
    }

    /// Returns the role of a message kind, if it has a phrase.
    pub fn part(&self, kind: &str) -> Option<MessageRole> {
        self.phrases.iter().find(|(name, _)| *name == kind).map(|(_, phrase)| phrase.part)
    }

    /// Returns the template for the rule with this name, ignoring diagram notes.
    pub fn reason(&self, rule: &str) -> Option<&'static NarratedRule> {
        self.reasons.iter().find(|reason| reason.rule.name == rule && reason.used != RuleUsage::Note)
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

/// The entry for which a node has counted a quorum, when it commits several entries at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// The last one, which implies the earlier ones.
    LastEntry,
    /// The first one, whose index is the rule's second operand. The later ones already had quorums, and were waiting
    /// for it.
    FirstEntry,
    /// All of them at once.
    WholeLog,
}

/// How a replicated log chooses its next leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Succession {
    /// All nodes take part in one election.
    Elections,
    /// Each node campaigns for itself, and several can do so in one epoch.
    Candidacies,
    /// Each node starts ballots with numbers that only it may use.
    Ballots,
    /// The view number determines the leader.
    Views,
}

impl Succession {
    /// Returns the noun for an attempt to choose a leader, as (singular, plural).
    pub fn attempt(self) -> (&'static str, &'static str) {
        match self {
            Succession::Elections => ("election", "elections"),
            Succession::Candidacies => ("candidacy", "candidacies"),
            Succession::Ballots => ("ballot", "ballots"),
            Succession::Views => ("view change", "view changes"),
        }
    }

    /// Returns the protocol's term for the process of choosing a leader.
    pub fn election(self) -> &'static str {
        if self == Succession::Views { "view change" } else { "election" }
    }
}

/// An election in which a node changes its vote whenever it hears of a better candidate.
pub struct Voting {
    /// The rules by which a node casts a vote.
    pub rules: &'static [&'static Rule],
    /// Returns the candidate for which a message votes, and how up to date that candidate is.
    pub candidate: fn(&TraceMessage) -> Option<(NodeId, History)>,
    /// Returns how up to date a node is.
    pub history: fn(&World, NodeId) -> Option<History>,
    /// A sentence that explains how candidates are ranked.
    pub order: &'static str,
    /// Clauses that explain why a candidate is better: a later epoch, a longer history, a higher id, or none of these.
    pub merits: [&'static str; 4],
}

/// How up to date a candidate is: `[current epoch, epoch of its last entry, counter of its last entry]`.
pub type History = [u64; 3];

/// The rules of a randomised protocol with all-to-all rounds, in which each node acts on the first messages to arrive.
pub struct CoinRounds {
    /// The rules by which a node counts a received message.
    pub counts: &'static [&'static Rule],
    /// The rule that counts reports, and the kind of message that a node sends next. The rule's second and third
    /// operands are the nodes that reported 0 and 1.
    pub reports: (&'static Rule, &'static str),
    /// The rules by which a node takes its next value (their first operand) from a coin toss.
    pub tosses: &'static [&'static Rule],
    /// The rules by which a node takes its next value (their first operand) from a proposal.
    pub adoptions: &'static [&'static Rule],
}

/// The role of a message kind in the narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageRole {
    /// A node campaigns for itself, as with Raft's RequestVote.
    Election,
    /// A node calls for an election, and the others join with the same kind of message, as with VR's STARTVIEWCHANGE.
    Call,
    /// Each node reports its state to the prospective leader, as with Zab's CEPOCH.
    Report,
    /// Any other request that one node sends to the rest.
    Request,
    /// A node replicates or broadcasts commands, as with AppendEntries.
    Command,
    /// Every node sends to all in each round, as in FloodSet and Ben-Or.
    Round,
    /// The nodes vote all-to-all on a leader's proposal, as with PBFT's Prepare and Commit.
    Echo,
    /// A reply to another message.
    Answer,
    /// A heartbeat, or bookkeeping.
    Routine,
}

/// The narration templates for one message kind.
#[derive(Clone, Copy, Debug)]
pub struct Phrase {
    pub part: MessageRole,
    /// The name of the beat, and the label of its messages.
    pub name: &'static str,
    /// The sentence that narrates sending the message.
    pub sentence: &'static str,
    /// What a receiver does when it agrees, as in "vote{s} for {to}". Three roles use this field differently:
    ///
    /// - [`MessageRole::Call`]: what the other nodes do.
    /// - [`MessageRole::Round`]: what a single node sends.
    /// - [`MessageRole::Echo`]: the message of the leader `{to}` that counts as its echo, if there is one.
    pub reply: &'static str,
}

/// Creates a [`Phrase`] from its fields, to keep the protocols' tables short.
pub const fn phrase(part: MessageRole, name: &'static str, sentence: &'static str, reply: &'static str) -> Phrase {
    Phrase { part, name, sentence, reply }
}

/// Where the text of a rule appears in the narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleUsage {
    /// A clause that says why a node rejects a request.
    Rejection,
    /// A clause that says what else a positive reply contains.
    Addition,
    /// A clause that says why a leader steps down.
    StepDown,
    /// A clause that says why a node has withdrawn its vote. It follows "n1 had voted for n3, but".
    VoteChange,
    /// An extra sentence after the one about a request or an election.
    Remark,
    /// A clause that says why a node delivers or decides.
    Delivery,
    /// Two or three words in a box on the node's line in a diagram of rounds, for a step that no arrow explains.
    Note,
    /// The sentence of a separate beat with this title.
    Beat(&'static str),
    /// A beat that says why index `{0}` is not committed. It is omitted if an earlier leader has committed that index:
    /// the node does not know that, but the sentence would mislead.
    Obstacle(&'static str),
    /// A beat that says how a node chooses its value for a new round. It appears in each round, once the value is on
    /// disk. If a handler applies several such rules, the first in [`Narration::reasons`] is narrated.
    Estimate(&'static str),
}

impl RuleUsage {
    /// Returns the title of the beat, if the rule gets a separate one.
    pub fn name(self) -> Option<&'static str> {
        match self {
            RuleUsage::Beat(name) | RuleUsage::Obstacle(name) | RuleUsage::Estimate(name) => Some(name),
            _ => None,
        }
    }
}

/// A pseudocode rule with the template that narrates it. In the template, `{to}` is the sender of the request.
pub struct NarratedRule {
    pub rule: &'static Rule,
    pub used: RuleUsage,
    pub words: &'static str,
}

/// Pairs a rule with its template. In a constant, a template that uses an operand which the rule lacks fails to
/// compile.
pub(crate) const fn told<const N: usize>(rule: TypedRule<N>, used: RuleUsage, words: &'static str) -> NarratedRule {
    assert!(operand_count(words) <= N, "the words name an operand that the rule lacks");
    NarratedRule { rule: rule.0, used, words }
}

// Templates that several protocols share.
const ACKNOWLEDGES: &str = "acknowledge{s} {what}";
pub(crate) const PROMISES: &str = "promise{s} {epoch}";
/// The phrase for a leader's replication message, such as AppendEntries.
pub(crate) const LOG: Phrase =
    phrase(MessageRole::Command, "{from} sends {what}", "{from} sends {kind} to {to}, with {what}.", ACKNOWLEDGES);
pub(crate) const PREPARE: Phrase = phrase(
    MessageRole::Election,
    "{from} asks for promises",
    "{from} sends Prepare to {to}: it asks for a promise to refuse every ballot below {number}. Only {from} \
     may use that number.",
    PROMISES,
);
pub(crate) const BROADCAST: Phrase =
    phrase(MessageRole::Command, "{from} broadcasts {what}", "{from} sends {what} to {to}.", "");
pub(crate) const HIGHER_BALLOT: &str = "{it} {has} promised the higher ballot {1}";
pub(crate) const NO_QUORUM: &str = "no quorum has answered it in time";
pub(crate) const HOLDS_BACK: RuleUsage = RuleUsage::Beat("{from} hold{s} {0} back");
pub(crate) const WAS_PENDING: &str = "it no longer has to wait for an earlier message";
