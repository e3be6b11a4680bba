//! The weights of one walk. No single mix of faults finds every mistake, so each walk draws its own, and many leave a kind of
//! fault out altogether (swarm testing; Groce and others 2012).

use consensus_simulation::simulation::Random;

/// How often things happen, in thousandths.
#[derive(Clone, Copy, Debug)]
pub(super) struct Weights {
    /// Of each step: a timer fires although a message could arrive.
    pub timeout: u32,
    /// Of each step: a client sends a request.
    pub request: u32,
    /// Of each step: a node restarts.
    pub restart: u32,
    /// Of each step: a crash cuts the handlers short, if they write after another effect.
    pub cut: u32,
    /// Of each step: a new partition begins.
    pub partition: u32,
    /// Of each step: a held message arrives.
    pub release: u32,
    /// Of each message: it is held.
    pub hold: u32,
    /// Of each message of the kind [`Weights::slow_kind`]: it is held.
    pub hold_slow_kind: u32,
    /// A kind of message, modulo the number of kinds.
    pub slow_kind: u32,
    /// Of each node, in consensus: a client asks it before anything else happens.
    pub opening: u32,
    /// Of each arrival: a copy stays in flight.
    pub duplicate: u32,
    /// Of each arrival: it is any message in flight, not the oldest.
    pub reorder: u32,
    /// Of each election, new entry of a leader and first delivery at a position: a partition or a restart follows.
    pub targeted_fault: u32,
    /// By kind of timer: its weight when a timer is drawn.
    pub timers: [u32; 8],
}

impl Weights {
    pub fn draw(random: &mut Random) -> Weights {
        let slow_kind = random.below(1 << 16) as u32;
        Weights {
            timeout: random.one_of(&[0, 10, 30, 100]),
            request: random.one_of(&[10, 30, 60, 120]),
            restart: random.one_of(&[0, 5, 15, 40, 90]),
            cut: random.one_of(&[0, 0, 100, 400]),
            partition: random.one_of(&[0, 10, 25, 60]),
            release: random.one_of(&[10, 30, 100]),
            hold: random.one_of(&[0, 30, 100, 300]),
            hold_slow_kind: random.one_of(&[0, 0, 600, 900]),
            slow_kind,
            opening: random.one_of(&[0, 600, 1000]),
            duplicate: random.one_of(&[0, 0, 100, 300]),
            reorder: random.one_of(&[0, 300, 1000, 1000]),
            targeted_fault: random.one_of(&[0, 300, 600, 900]),
            timers: [(); 8].map(|()| random.one_of(&[1, 4, 16])),
        }
    }
}
