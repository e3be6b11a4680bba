//! The variables of `Paxos.tla` for any number of ballots, and two *widenings*: actions that the specification lacks
//! but Multi-Paxos needs.

use crate::conformance::trace::{Checked, require};
use consensus_checker::checker::{Model, ModelProperty, Steps};
use consensus_protocols::fingerprint;
use smallvec::SmallVec;
use test_support::paxos_tla::{ACCEPTORS, Action, Message, Paxos, Rule, VALUES, Variables, Vote};

/// One instance of Paxos.
#[derive(Clone, Debug, Hash)]
pub(super) struct Instance {
    /// `maxBal` and the vote of each acceptor.
    acceptors: SmallVec<(u16, Vote), 3>,
    /// `msgs`, in ascending order.
    messages: Vec<Message>,
}

impl Variables for Instance {
    fn acceptors(&self) -> u8 {
        self.acceptors.len() as u8
    }

    fn promised(&self, acceptor: u8) -> u16 {
        self.acceptors[usize::from(acceptor)].0
    }

    fn vote(&self, acceptor: u8) -> Vote {
        self.acceptors[usize::from(acceptor)].1
    }

    fn set(&mut self, acceptor: u8, promised: u16, vote: Vote) {
        self.acceptors[usize::from(acceptor)] = (promised, vote);
    }

    fn send(&mut self, message: Message) {
        if let Err(index) = self.messages.binary_search(&message) {
            self.messages.insert(index, message);
        }
    }

    fn has(&self, message: Message) -> bool {
        self.messages.binary_search(&message).is_ok()
    }

    fn has_proposed(&self, ballot: u16) -> bool {
        self.proposals().any(|vote| vote.ballot == ballot)
    }

    fn reports(&self, acceptor: u8, ballot: u16) -> impl Iterator<Item = Vote> {
        let first = Message::OneB { acceptor, ballot, vote: Vote::default() };
        self.messages_from(first).map_while(move |message| match message {
            Message::OneB { acceptor: sender, ballot: promised_ballot, vote }
                if (sender, promised_ballot) == (acceptor, ballot) =>
            {
                Some(vote)
            }
            _ => None,
        })
    }
}

/// A step of the specification, or of a widening.
#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    Specified(Action),
    /// An acceptor sends a 1b message for the ballot that it has already promised, with its present vote.
    PromiseAgain {
        acceptor: u8,
        ballot: u16,
    },
    /// An acceptor replaces its vote by a proposal of the chosen value, unless it has voted for that value. The
    /// proposal's ballot is at most the acceptor's promise.
    Learn {
        acceptor: u8,
        vote: Vote,
    },
}

impl Instance {
    /// Creates the initial state.
    pub(super) fn new(acceptors: u8) -> Self {
        Instance {
            acceptors: std::iter::repeat_n((0, Vote::default()), acceptors.into()).collect(),
            messages: Vec::new(),
        }
    }

    fn messages_from(&self, first: Message) -> impl Iterator<Item = Message> {
        self.messages[self.messages.partition_point(|message| *message < first)..].iter().copied()
    }

    fn proposals(&self) -> impl Iterator<Item = Vote> {
        self.messages_from(Message::TwoA { vote: Vote::default() }).map_while(|message| match message {
            Message::TwoA { vote } => Some(vote),
            _ => None,
        })
    }

    /// Returns whether `value` is chosen in some ballot.
    pub(super) fn has_chosen(&self, value: u16) -> bool {
        self.proposals().any(|vote| vote.value == value && self.is_chosen(vote))
    }

    /// Returns whether the last vote of `acceptor` is for `value`.
    pub(super) fn holds(&self, acceptor: u8, value: u16) -> bool {
        self.vote(acceptor).ballot > 0 && self.vote(acceptor).value == value
    }

    fn allows(&self, step: Step) -> bool {
        match step {
            Step::Specified(action) => self.ways(action, Rule::Highest) > 0,
            Step::PromiseAgain { acceptor, ballot } => {
                ballot == self.promised(acceptor) && self.has(Message::OneA { ballot })
            }
            Step::Learn { acceptor, vote } => {
                let is_proposed = vote.ballot <= self.promised(acceptor) && self.has(Message::TwoA { vote });
                is_proposed && !self.holds(acceptor, vote.value) && self.has_chosen(vote.value)
            }
        }
    }

    /// Takes `step` if it is enabled.
    pub(super) fn take(&mut self, step: Step) -> Checked {
        require(self.allows(step), || format!("{step:?} is not enabled"))?;
        match step {
            Step::Specified(action) => self.apply(action),
            Step::PromiseAgain { acceptor, ballot } => self.apply(Action::Phase1b { acceptor, ballot }),
            Step::Learn { acceptor, vote } => self.set(acceptor, self.promised(acceptor), vote),
        }
        Ok(())
    }
}

/// The specification over an [`Instance`], for a search.
pub(super) struct Widened {
    pub ballots: u16,
    pub has_widenings: bool,
}

impl Widened {
    fn specification(&self) -> Paxos {
        Paxos::new(self.ballots, Rule::Highest)
    }
}

impl Model for Widened {
    type State = Instance;
    type Action = Step;

    fn initial(&self) -> Vec<Instance> {
        vec![Instance::new(ACCEPTORS)]
    }

    fn successors(&self, state: &Instance, steps: &mut impl Steps<Self>) {
        self.specification().steps(state, &mut |action, next| steps.step(Step::Specified(action), next));
        for acceptor in (0..ACCEPTORS).filter(|_| self.has_widenings) {
            let votes = (1..=self.ballots).flat_map(|ballot| (0..VALUES).map(move |value| Vote { ballot, value }));
            let again = Step::PromiseAgain { acceptor, ballot: state.promised(acceptor) };
            for step in votes.map(|vote| Step::Learn { acceptor, vote }).chain([again]) {
                if state.allows(step) {
                    let mut next = state.clone();
                    next.take(step).expect("an enabled step");
                    steps.step(step, next);
                }
            }
        }
    }

    fn properties(&self) -> Vec<ModelProperty> {
        self.specification().properties()
    }

    fn judge(&self, state: &Instance) -> u64 {
        self.specification().marks(state)
    }

    /// With widenings, leaves out the 1b messages of ballots that have proposed. No later step reads them.
    fn fingerprint(&self, state: &Instance) -> u64 {
        let is_obsolete =
            |message: &Message| matches!(*message, Message::OneB { ballot, .. } if state.has_proposed(ballot));
        let messages = state.messages.iter().filter(|message| !(self.has_widenings && is_obsolete(message)));
        fingerprint::of(&(&state.acceptors, Vec::from_iter(messages)))
    }
}
