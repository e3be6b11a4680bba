//! Says which [`Topic`]s a text is about. Generated text has them from its values, and a lesson can declare them. Only
//! for other text by an author are they guessed, from English words.

use consensus_narration::beats::{Beat, BeatClaim};
use consensus_narration::headline::Headline;
use consensus_protocols::erased::AnyProtocol;
use consensus_simulation::account::{Fault, Observation, Rule, Sentence};

/// A group of labels that the stage shows only while they matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// The term, ballot, epoch or view of each node.
    NodeTerms,
    /// The term of every entry. Otherwise only an entry at which the term changes shows it.
    EntryTerms,
    /// The index above each column.
    Indexes,
    Timers,
    Leases,
    /// The dots that count votes and acknowledgements.
    Votes,
    /// The size of each side of a partition, and whether it is a quorum.
    Quorums,
    /// Who has voted for whom, what an entry waits for, and each node's queue or round.
    Work,
    /// The style of an entry that is chosen, but not committed yet.
    Chosen,
    /// The clients, even on a narrow stage.
    Clients,
    /// The contents of each node's state machine, even on a narrow stage.
    States,
    /// How long each client has waited.
    Waits,
    /// The number of late messages.
    LateMessages,
    /// The paper's names for the messages, and their fields. Otherwise the legend explains their icons.
    MessageNames,
    /// The problem that the protocol solves.
    Goal,
    /// How many messages a broadcast has delivered, and the sentence that compares their orders.
    Deliveries,
    /// The global stabilisation time on the timeline.
    Gst,
    /// Log entries. This has no labels of its own, but a lesson shows their terms and indexes only after it.
    Entries,
}

/// The names with which a lesson declares the topics of a step.
pub const NAMES: [(&str, Topic); 16] = [
    ("terms", Topic::NodeTerms),
    ("entries", Topic::Entries),
    ("entry-terms", Topic::EntryTerms),
    ("indexes", Topic::Indexes),
    ("timers", Topic::Timers),
    ("leases", Topic::Leases),
    ("votes", Topic::Votes),
    ("quorums", Topic::Quorums),
    ("work", Topic::Work),
    ("chosen", Topic::Chosen),
    ("clients", Topic::Clients),
    ("states", Topic::States),
    ("waits", Topic::Waits),
    ("late-messages", Topic::LateMessages),
    ("message-names", Topic::MessageNames),
    ("gst", Topic::Gst),
];

/// A set of topics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Topics(u32);

impl FromIterator<Topic> for Topics {
    fn from_iter<I: IntoIterator<Item = Topic>>(topics: I) -> Topics {
        Topics(topics.into_iter().fold(0, |bits, topic| bits | 1 << topic as u32))
    }
}

impl Topics {
    pub const NONE: Topics = Topics(0);
    pub const ALL: Topics = Topics(u32::MAX);

    pub fn contains(self, topic: Topic) -> bool {
        self.0 & 1 << topic as u32 != 0
    }

    pub fn union(self, other: Topics) -> Topics {
        Topics(self.0 | other.0)
    }

    pub const fn without(self, topic: Topic) -> Topics {
        Topics(self.0 & !(1 << topic as u32))
    }

    /// Returns the topics of a headline's status.
    pub fn of_headline(headline: &Headline) -> Topics {
        let of_violation = headline.broken.map_or(&[][..], |_| &[Topic::NodeTerms, Topic::Leases, Topic::Chosen]);
        headline.sentences().flat_map(of_sentence).chain(of_violation).copied().collect()
    }

    /// Returns the topics of a beat, apart from those that every beat has.
    pub fn of_beat(beat: &Beat) -> Topics {
        let topics: &[Topic] = match &beat.claim {
            BeatClaim::TimedOut { .. } => &[Topic::Timers, Topic::NodeTerms],
            BeatClaim::Voted { .. } => &[Topic::NodeTerms, Topic::EntryTerms],
            BeatClaim::Leads { .. } => &[Topic::NodeTerms, Topic::Quorums],
            BeatClaim::StepsDown { .. } | BeatClaim::Folded(_) | BeatClaim::Removed { .. } => &[Topic::NodeTerms],
            // A message about no entry belongs to an election.
            BeatClaim::Sent { epoch: 1.., .. } | BeatClaim::Answered { epoch: 1.., .. } if beat.position.is_none() => {
                &[Topic::NodeTerms, Topic::Quorums]
            }
            BeatClaim::Answered { .. } | BeatClaim::Committed { .. } | BeatClaim::Faults(_) => &[Topic::Quorums],
            _ => &[],
        };
        topics.iter().copied().collect()
    }

    /// Guesses the topics of an author's English text from the words in it.
    pub fn guess(text: &str, protocol: &AnyProtocol) -> Topics {
        let lowercase = text.to_lowercase();
        let mentions = |stems: &[&str]| stems.iter().any(|stem| has_word_with(&lowercase, stem));
        let has_word = |word: &str| mentions(&[&format!("{word} "), &format!("{word}s ")]);
        let has_epochs = protocol.epoch_word.is_some_and(has_word);
        let has_indexes = mentions(&["index", "position", protocol.position_word]);
        let has_votes = mentions(&["vot", "quorum", "majorit", "acknowledg", "promis"]);
        let names_message = protocol.message_kinds().iter().any(|kind| has_word_with(text, &format!("{} ", kind.name)));
        let rules = [
            (Topic::NodeTerms, has_epochs),
            (Topic::Entries, has_indexes || mentions(&["entr", "zxid"])),
            (Topic::EntryTerms, has_epochs || mentions(&["zxid"])),
            (Topic::Indexes, has_indexes),
            (Topic::Timers, mentions(&["timeout", "timer", "time out", "times out", "timed out"])),
            (Topic::Leases, mentions(&["lease"])),
            (Topic::Votes, has_votes),
            (Topic::Quorums, mentions(&["quorum"])),
            (Topic::Work, has_votes || mentions(&["queue", "timestamp", "batch", "round ", "rounds ", "coin"])),
            (Topic::Chosen, mentions(&["chosen"])),
            (Topic::Clients, mentions(&["client"])),
            (Topic::States, mentions(&["state"])),
            (Topic::Waits, mentions(&["wait", "slow"])),
            (Topic::LateMessages, mentions(&["late ", "delay", "unstable", "adversary", "messages take"])),
            (Topic::MessageNames, names_message),
            (Topic::Gst, mentions(&["gst", "stabili"])),
        ];
        rules.into_iter().filter(|(_, is_mentioned)| *is_mentioned).map(|(topic, _)| topic).collect()
    }
}

fn of_sentence(sentence: &Sentence) -> &'static [Topic] {
    use Observation::{Adopted, AwaitsQuorum, Chosen, Decided, Epochs, NoLeader, Undecided};
    match sentence {
        Sentence::Observation(Epochs(_)) => &[Topic::NodeTerms],
        Sentence::Rule(Rule::OlderEntry { .. }) => &[Topic::NodeTerms, Topic::EntryTerms],
        Sentence::Rule(Rule::Commit { .. } | Rule::NoQuorum { .. } | Rule::Isolated { .. })
        | Sentence::Fault(Fault::Partition(_))
        | Sentence::Observation(
            NoLeader | AwaitsQuorum { .. } | Undecided | Decided { .. } | Chosen { .. } | Adopted { .. },
        ) => &[Topic::Votes, Topic::Quorums],
        Sentence::Fault(Fault::Unstable | Fault::Late(_) | Fault::Adversary) => &[Topic::LateMessages],
        Sentence::Rule(Rule::OutsideModel(_)) => &[Topic::NodeTerms, Topic::Leases, Topic::Chosen],
        _ => &[],
    }
}

/// Returns whether a word of `text` begins with `stem`. A stem that ends with a space must be a whole word.
fn has_word_with(text: &str, stem: &str) -> bool {
    let word = stem.trim_end();
    let is_letter = |character: Option<char>| character.is_some_and(char::is_alphabetic);
    let fits = |(start, _): (usize, &str)| {
        let continues = is_letter(text[start + word.len()..].chars().next());
        !is_letter(text[..start].chars().next_back()) && (word == stem || !continues)
    };
    !word.is_empty() && text.match_indices(word).any(fits)
}
