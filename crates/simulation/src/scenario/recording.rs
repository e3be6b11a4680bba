//! A recording: a scenario, the interventions of a person, and a cursor. It holds no computed state. Opening it
//! replays the run.

use super::format::{Scenario, Verb};

/// The version of the engine's traces. It increases whenever the same recording gives another trace.
pub const ENGINE: u32 = 1;

/// A scenario with the interventions of a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    /// The scenario.
    pub scenario: Scenario,
    /// The interventions, in the order of events.
    pub interventions: Vec<Intervention>,
    /// The number of events that are shown. `None`: the whole run.
    pub cursor: Option<u64>,
    /// The time at which the run was left, µs, if that is later than the last of these events.
    pub left_at_us: Option<u64>,
    /// The version of the engine that made it.
    pub engine: u32,
}

impl Recording {
    /// A recording without interventions.
    pub fn new(scenario: Scenario) -> Self {
        Recording { scenario, interventions: Vec::new(), cursor: None, left_at_us: None, engine: ENGINE }
    }
}

/// An action of a person, and when it took place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Intervention {
    /// The number of events before it. It never decreases along a recording.
    pub event: u64,
    /// The action.
    pub action: Action,
}

impl Intervention {
    /// Whether the person has cut links or restored them. The rest of the script then leaves the network alone.
    pub fn changes_links(&self) -> bool {
        matches!(&self.action, Action::Step(verb) if verb.changes_links())
    }

    /// Whether a later step of the script is left out because of this intervention. A person who has cut links does not
    /// expect them to heal by themselves, nor an unstable network to stabilize, nor the adversary to stop.
    pub fn overrides(&self, step: &Verb) -> bool {
        let Action::Step(own) = &self.action else { return false };
        [Verb::changes_links, Verb::changes_stability, Verb::changes_adversary].iter().any(|is| is(own) && is(step))
    }
}

/// An action of a person: any verb of a script, or an action on one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A verb of the script.
    Step(Verb),
    /// The message arrives now.
    DeliverMessage { id: u32 },
    /// The message waits until it is released.
    HoldMessage { id: u32 },
    /// The message continues.
    ReleaseMessage { id: u32 },
    /// The message arrives later.
    DelayMessage { id: u32, by_us: u64 },
    /// The message arrives twice.
    DuplicateMessage { id: u32 },
    /// The message is lost.
    DropMessage { id: u32 },
    /// The run switches to the manual scheduler, without the clients and the rest of the script. Random choices are
    /// drawn from `seed`.
    TakeOver { seed: u32 },
}
