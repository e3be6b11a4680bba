//! The probabilities of faults and other events in one random walk.
//!
//! No single mix of faults finds every bug, so each walk draws its own mix, and many walks omit some kinds of fault
//! entirely (swarm testing; Groce and others 2012).

use consensus_simulation::simulation::Random;

/// The maximum number of kinds of timer in a protocol.
const TIMER_KINDS: usize = 8;

/// The scheduler's parameters for one walk. All chances are in thousandths.
#[derive(Clone, Copy, Debug)]
pub(super) struct Weights {
    /// The chance per step that a timer fires even though a message could be delivered.
    pub timeout: u32,
    /// The chance per step of a client request.
    pub request: u32,
    /// The chance per step that a node restarts.
    pub restart: u32,
    /// The chance that a crash interrupts a step. It applies only if the step writes to disk after another effect.
    pub mid_step_crash: u32,
    /// The chance per step that the network partition changes.
    pub partition: u32,
    /// The chance per step that a delayed message is delivered.
    pub deliver_delayed: u32,
    /// The chance that a message is delayed indefinitely.
    pub delay: u32,
    /// The additional chance that a message of the kind [`Weights::slow_kind`] is delayed.
    pub delay_slow_kind: u32,
    /// Selects the slow kind of message, modulo the protocol's number of kinds.
    pub slow_kind: u32,
    /// The chance that a node gets a request at the start of the walk. Only for consensus on a single value.
    pub initial_request: u32,
    /// The chance that a delivery leaves a duplicate in the network.
    pub duplicate: u32,
    /// The chance that a delivery picks a random message instead of the oldest.
    pub reorder: u32,
    /// The chance of a partition or restart right after a node wins an election, appends an entry as leader, or is the
    /// first to deliver an entry.
    pub targeted_fault: u32,
    /// The relative weight of each kind of timer, for picking the timer that fires.
    pub timers: [u32; TIMER_KINDS],
}

impl Weights {
    /// Draws each weight from a short list. A value that is listed twice is twice as likely.
    pub(crate) fn draw(random: &mut Random) -> Weights {
        let slow_kind = random.below(1 << 16) as u32;
        Weights {
            timeout: random.one_of(&[0, 10, 30, 100]),
            request: random.one_of(&[10, 30, 60, 120]),
            restart: random.one_of(&[0, 5, 15, 40, 90]),
            mid_step_crash: random.one_of(&[0, 0, 100, 400]),
            partition: random.one_of(&[0, 10, 25, 60]),
            deliver_delayed: random.one_of(&[10, 30, 100]),
            delay: random.one_of(&[0, 30, 100, 300]),
            delay_slow_kind: random.one_of(&[0, 0, 600, 900]),
            slow_kind,
            initial_request: random.one_of(&[0, 600, 1000]),
            duplicate: random.one_of(&[0, 0, 100, 300]),
            reorder: random.one_of(&[0, 300, 1000, 1000]),
            targeted_fault: random.one_of(&[0, 300, 600, 900]),
            timers: [(); TIMER_KINDS].map(|()| random.one_of(&[1, 4, 16])),
        }
    }
}
