//! The keywords of the parser for cluster states, with the synonyms that papers and courses use.

use crate::position::Kind;

/// The keyword category of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    /// Not a keyword: a name, value, command, number or symbol.
    None,
    /// A word that carries no information, such as "the".
    Filler,
    /// A role that changes no answer, such as "follower".
    Role,
    /// A word for a node, such as "server".
    Node,
    Nodes,
    Leader,
    Down,
    Restart,
    Term,
    CurrentTerm,
    Log,
    Index,
    Nothing,
    Unknown,
    Promised,
    Accepted,
    AcceptedBallot,
    Ballot,
    Value,
    Send,
    Receive,
    Deliver,
    /// State that the analysis does not model, such as `commitIndex`.
    Unsupported,
}

/// The words of each meaning, in lower case and without `_` or `-`.
const WORDS: [(Meaning, &str); 22] = [
    (
        Meaning::Filler,
        "the an is are was were has have had in of for at with and then now just been currently current latest highest \
         last new elected there cluster total its it state status role min max number anything yet",
    ),
    (Meaning::Role, "follower followers candidate campaigning campaigns up alive running"),
    (Meaning::Node, "node server process acceptor replica peer site machine host name"),
    (Meaning::Nodes, "nodes servers processes acceptors replicas peers machines"),
    (Meaning::Leader, "leader leads wins won"),
    (Meaning::Down, "down crash crashed crashes dead failed fails offline dies died"),
    (Meaning::Restart, "restart restarts restarted reboot reboots rebooted recover recovers recovered"),
    (Meaning::Term, "term"),
    (Meaning::CurrentTerm, "currentterm curterm currterm"),
    (Meaning::Log, "log logs entries terms"),
    (Meaning::Index, "index indexes indices idx logindex slot entry"),
    (Meaning::Nothing, "empty none nothing null nil no never ⊥ ∅ ø"),
    (Meaning::Unknown, "unknown"),
    (
        Meaning::Promised,
        "promised promise promises prepared prepare minproposal np nh maxbal nextbal rnd ballotnum promisedid \
         promisedn promisedballot promisedproposal lastpromise lastpromised maxprepare highestpromised",
    ),
    (Meaning::Accepted, "accepted accept accepts voted vote lastaccepted prevvote"),
    (
        Meaning::AcceptedBallot,
        "acceptedproposal acceptedballot acceptedid acceptedn acceptednum acceptnum accnum na maxvbal prevbal vrnd",
    ),
    (Meaning::Ballot, "ballot proposal round"),
    (Meaning::Value, "value val acceptedvalue acceptedval acceptval accval va maxval maxvval prevdec vval"),
    (
        Meaning::Send,
        "send sends sent broadcast broadcasts bcast bcasts multicast multicasts mcast rbbroadcast cobroadcast \
         tobroadcast sending broadcasted broadcasting multicasted multicasting mcasts snd posts posted replies replied",
    ),
    (
        Meaning::Receive,
        "receive receives received recv rcv recieve recieves recieved receiving recvs rcvs rcvd gets got hear hears \
         heard see sees saw arrive arrives arrived",
    ),
    (Meaning::Deliver, "deliver delivers delivered delivering dlv rbdeliver codeliver todeliver"),
    (
        Meaning::Unsupported,
        "commit committed commitindex lastapplied nextindex matchindex votedfor snapshot quorum majority chosen \
         decided proposer learner partition partitioned local internal lastindex lastterm lastlogindex lastlogterm",
    ),
];

/// The words between cases that are shown side by side.
pub(crate) const ALTERNATIVE: &str = "or vs versus";

/// The words that stand for all nodes.
pub(super) const ALL: &str = "all everyone everybody every each everywhere";

/// Returns whether the space-separated `list` contains `word`.
pub(crate) fn contains_word(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Normalises a word for lookup: lower case, without `_` or `-`.
pub(super) fn key(word: &str) -> String {
    word.to_lowercase().replace(['_', '-'], "")
}

/// Returns the digits of an entry such as `t3` or `Term3`.
pub(crate) fn term_digits(word: &str) -> Option<&str> {
    let digits = word.trim_start_matches(|character: char| character.is_ascii_alphabetic());
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    (is_number && contains_word("t term", &key(&word[..word.len() - digits.len()]))).then_some(digits)
}

/// Returns the protocol that a normalised word names, such as "raft".
pub(crate) fn kind_named(key: &str) -> Option<Kind> {
    let kinds =
        [(Kind::Raft, "raft"), (Kind::Paxos, "paxos synod"), (Kind::Broadcast, "broadcast broadcasts multicast")];
    kinds.into_iter().find(|(_, words)| contains_word(words, key)).map(|(kind, _)| kind)
}

impl Meaning {
    pub(super) fn of(key: &str) -> Meaning {
        WORDS.iter().find(|(_, words)| contains_word(words, key)).map_or(Meaning::None, |(meaning, _)| *meaning)
    }

    /// Returns the protocol that this keyword implies, if it belongs to only one.
    pub(super) fn kind(self) -> Option<Kind> {
        use Meaning::*;
        match self {
            Leader | Term | CurrentTerm => Some(Kind::Raft),
            Promised | Accepted | AcceptedBallot | Ballot | Value => Some(Kind::Paxos),
            Send | Receive | Deliver => Some(Kind::Broadcast),
            _ => Option::None,
        }
    }
}
