//! Lamport's `Paxos.tla`: single-decree Paxos with all messages ever sent as one set, action by action.
//!
//! The actions are methods of [`Variables`], so that a search can keep a state in two words and the conformance tests
//! can keep one of any size. Ballots are counted from 1 here, and 0 is the specification's −1.
//!
//! A search has three acceptors and two values, and its quorums are all pairs. A step counts once for each way in which
//! its action is enabled, as TLC counts: `Phase2a` once for every quorum, and for every message of it, that allows the
//! value.

use consensus_checker::checker::{Model, ModelProperty, Steps};
use consensus_protocols::fingerprint::scramble;

/// The number of acceptors in a search.
pub const ACCEPTORS: u8 = 3;
/// The number of values in a search.
pub const VALUES: u16 = 2;
/// The maximum number of ballots that a [`State`] can store.
const MAX_BALLOTS: u16 = 3;
const QUORUMS: [u8; 3] = [0b110, 0b101, 0b011];

/// A ballot with its value. The default stands for no vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub ballot: u16,
    pub value: u16,
}

/// An element of `msgs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    OneA { ballot: u16 },
    OneB { acceptor: u8, ballot: u16, vote: Vote },
    TwoA { vote: Vote },
    TwoB { acceptor: u8, vote: Vote },
}

/// The actions. Acceptors and values are numbers from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A ballot's leader asks for promises.
    Phase1a { ballot: u16 },
    /// An acceptor promises.
    Phase1b { acceptor: u8, ballot: u16 },
    /// A ballot's leader proposes. `quorum` has a bit for each acceptor whose promise it uses.
    Phase2a { vote: Vote, quorum: u8 },
    /// An acceptor votes.
    Phase2b { acceptor: u8, vote: Vote },
}

/// Which value a ballot may propose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// The value of the highest-ballot vote that the quorum reports, or any value if it reports none.
    Highest,
    /// Unsafe: the value of any vote that the quorum reports, or any value if it reports none.
    AnyReported,
    /// Unsafe: any value.
    Any,
}

/// The variables of the specification, and its actions.
pub trait Variables: Clone {
    /// Returns the number of acceptors.
    fn acceptors(&self) -> u8;
    /// Returns `maxBal`.
    fn promised(&self, acceptor: u8) -> u16;
    /// Returns `maxVBal` and `maxVal`.
    fn vote(&self, acceptor: u8) -> Vote;
    /// Sets the three variables of `acceptor`.
    fn set(&mut self, acceptor: u8, promised: u16, vote: Vote);
    /// Adds `message` to `msgs`.
    fn send(&mut self, message: Message);
    /// Returns whether `message` is in `msgs`.
    fn has(&self, message: Message) -> bool;
    /// Returns whether `ballot` has a 2a message.
    fn has_proposed(&self, ballot: u16) -> bool;
    /// Returns the votes in the 1b messages of `acceptor` for `ballot`.
    fn reports(&self, acceptor: u8, ballot: u16) -> impl Iterator<Item = Vote>;

    /// Returns the number of ways in which `action` is enabled.
    #[inline(always)]
    fn ways(&self, action: Action, rule: Rule) -> usize {
        match action {
            Action::Phase1a { .. } => 1,
            Action::Phase1b { acceptor, ballot } => {
                usize::from(ballot > self.promised(acceptor) && self.has(Message::OneA { ballot }))
            }
            Action::Phase2a { vote, .. } if self.has_proposed(vote.ballot) => 0,
            Action::Phase2a { vote, quorum } => {
                let members = (0..self.acceptors()).filter(|acceptor| quorum >> acceptor & 1 == 1);
                let all_promised = members.clone().all(|member| self.reports(member, vote.ballot).next().is_some());
                if !all_promised || !self.is_majority(members.clone().count()) {
                    return 0;
                }
                let reports = || members.clone().flat_map(|member| self.reports(member, vote.ballot));
                let highest = reports().map(|report| report.ballot).max().unwrap_or(0);
                if rule == Rule::Any || highest == 0 {
                    return 1;
                }
                let lowest = if rule == Rule::AnyReported { 1 } else { highest };
                reports().filter(|report| report.ballot >= lowest && report.value == vote.value).count()
            }
            Action::Phase2b { acceptor, vote } => {
                usize::from(vote.ballot >= self.promised(acceptor) && self.has(Message::TwoA { vote }))
            }
        }
    }

    /// Takes `action`, which must be enabled.
    #[inline(always)]
    fn apply(&mut self, action: Action) {
        match action {
            Action::Phase1a { ballot } => self.send(Message::OneA { ballot }),
            Action::Phase1b { acceptor, ballot } => {
                let vote = self.vote(acceptor);
                self.set(acceptor, ballot, vote);
                self.send(Message::OneB { acceptor, ballot, vote });
            }
            Action::Phase2a { vote, .. } => self.send(Message::TwoA { vote }),
            Action::Phase2b { acceptor, vote } => {
                self.set(acceptor, vote.ballot, vote);
                self.send(Message::TwoB { acceptor, vote });
            }
        }
    }

    /// Returns whether `count` acceptors are a quorum.
    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.acceptors().into()
    }

    /// Returns whether a quorum has sent a 2b message with `vote`.
    fn is_chosen(&self, vote: Vote) -> bool {
        self.is_majority((0..self.acceptors()).filter(|&acceptor| self.has(Message::TwoB { acceptor, vote })).count())
    }
}

/// All variables of a search, packed into two 64-bit words.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// A bit for each 1a message, by ballot; 2a, by vote; 2b, by acceptor and vote.
    messages: u64,
    /// Four bits for each acceptor and ballot: the 1b message, 0 if there is none, else 1 + the vote that it reports.
    /// Then, for each acceptor, `maxBal` in two bits, and its vote in three.
    acceptors: u64,
}

fn pack(vote: Vote) -> u64 {
    u64::from(vote.ballot * VALUES + vote.value)
}

fn unpack(bits: u64) -> Vote {
    Vote { ballot: bits as u16 / VALUES, value: bits as u16 % VALUES }
}

fn offset_of_1b(acceptor: u8, ballot: u16) -> u16 {
    (u16::from(acceptor) * MAX_BALLOTS + ballot - 1) * 4
}

/// Returns the state that has nothing but `message`.
fn only(message: Message) -> State {
    let bit = |offset: u64| State { messages: 1 << offset, acceptors: 0 };
    match message {
        Message::OneA { ballot } => bit(ballot.into()),
        Message::OneB { acceptor, ballot, vote } => {
            State { messages: 0, acceptors: (1 + pack(vote)) << offset_of_1b(acceptor, ballot) }
        }
        Message::TwoA { vote } => bit(4 + pack(vote)),
        Message::TwoB { acceptor, vote } => bit(16 + u64::from(acceptor) * 8 + pack(vote)),
    }
}

impl Variables for State {
    fn acceptors(&self) -> u8 {
        ACCEPTORS
    }

    fn promised(&self, acceptor: u8) -> u16 {
        (self.acceptors >> (40 + acceptor * 5)) as u16 & 3
    }

    fn vote(&self, acceptor: u8) -> Vote {
        unpack(self.acceptors >> (42 + acceptor * 5) & 7)
    }

    fn set(&mut self, acceptor: u8, promised: u16, vote: Vote) {
        let offset = 40 + acceptor * 5;
        self.acceptors = self.acceptors & !(31 << offset) | (u64::from(promised) | pack(vote) << 2) << offset;
    }

    fn send(&mut self, message: Message) {
        self.messages |= only(message).messages;
        self.acceptors |= only(message).acceptors;
    }

    fn has(&self, message: Message) -> bool {
        match message {
            Message::OneB { acceptor, ballot, vote } => self.reports(acceptor, ballot).any(|report| report == vote),
            _ => self.messages & only(message).messages != 0,
        }
    }

    fn has_proposed(&self, ballot: u16) -> bool {
        (0..VALUES).any(|value| self.has(Message::TwoA { vote: Vote { ballot, value } }))
    }

    fn reports(&self, acceptor: u8, ballot: u16) -> impl Iterator<Item = Vote> {
        (self.acceptors >> offset_of_1b(acceptor, ballot) & 15).checked_sub(1).map(unpack).into_iter()
    }
}

/// At most one value is chosen.
pub const CONSISTENCY: usize = 0;
/// Some run chooses a value.
const CHOSEN: usize = 1;

/// The specification, with the bounds of a search.
#[derive(Clone, Copy, Debug)]
pub struct Paxos {
    ballots: u16,
    rule: Rule,
}

impl Paxos {
    /// Creates the specification with `ballots` ballots, at most `MAX_BALLOTS`.
    pub fn new(ballots: u16, rule: Rule) -> Self {
        Paxos { ballots: ballots.clamp(1, MAX_BALLOTS), rule }
    }

    /// Passes every step from `state` to `step`.
    pub fn steps<V: Variables>(self, state: &V, step: &mut impl FnMut(Action, V)) {
        for ballot in 1..self.ballots + 1 {
            self.offer(state, Action::Phase1a { ballot }, step);
            for value in 0..VALUES {
                for quorum in QUORUMS {
                    self.offer(state, Action::Phase2a { vote: Vote { ballot, value }, quorum }, step);
                }
            }
        }
        for acceptor in 0..ACCEPTORS {
            for ballot in 1..self.ballots + 1 {
                self.offer(state, Action::Phase1b { acceptor, ballot }, step);
            }
            for ballot in 1..self.ballots + 1 {
                for value in 0..VALUES {
                    self.offer(state, Action::Phase2b { acceptor, vote: Vote { ballot, value } }, step);
                }
            }
        }
    }

    #[inline(always)]
    fn offer<V: Variables>(self, state: &V, action: Action, step: &mut impl FnMut(Action, V)) {
        for _ in 0..state.ways(action, self.rule) {
            let mut next = state.clone();
            next.apply(action);
            step(action, next);
        }
    }

    /// Returns a bit for each property that `state` violates (consistency) or witnesses (chosen); see [`Model::judge`].
    pub fn marks(self, state: &impl Variables) -> u64 {
        let chosen = |value| (1..=self.ballots).any(|ballot| state.is_chosen(Vote { ballot, value }));
        let (first, second) = (chosen(0), chosen(1));
        u64::from(first && second) << CONSISTENCY | u64::from(first || second) << CHOSEN
    }
}

impl Model for Paxos {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn successors(&self, state: &State, steps: &mut impl Steps<Self>) {
        self.steps(state, &mut |action, next| steps.step(action, next));
    }

    fn properties(&self) -> Vec<ModelProperty> {
        vec![ModelProperty::always("at most one value is chosen"), ModelProperty::sometimes("a value is chosen")]
    }

    fn judge(&self, state: &State) -> u64 {
        self.marks(state)
    }

    fn fingerprint(&self, state: &State) -> u64 {
        scramble(scramble(state.messages) ^ state.acceptors)
    }
}
