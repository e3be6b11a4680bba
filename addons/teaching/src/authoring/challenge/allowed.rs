//! The groups of moves that a lecturer can allow in a challenge, a puzzle in which students steer a run to a goal. A
//! move is an intervention such as a crash, and a challenge file names it by a verb such as `crash`.

use crate::authoring::files::{ChallengeFile, Fields};
use consensus_engine::learning::challenge::verb;
use consensus_simulation::scenario::{Action, Scenario, Scheduler, Step, Verb};
use serde_json::Value;

/// Moves that are allowed together. For example, a student who may partition the network may also heal it.
#[derive(Debug, PartialEq, Eq)]
pub struct Group {
    /// A label that completes the sentence "You may …".
    pub words: &'static str,
    pub verbs: &'static [&'static str],
}

const fn group(words: &'static str, verbs: &'static [&'static str]) -> Group {
    Group { words, verbs }
}

pub const GROUPS: &[Group] = &[
    group("crash nodes", &["crash"]),
    group("restart nodes", &["restart"]),
    group("pause nodes", &["pause", "resume"]),
    group("slow nodes down", &["slow"]),
    group("partition the network", &["partition", "heal"]),
    group("cut links", &["cut", "join"]),
    group("delay messages", &["delay", "hold"]),
    group("drop messages", &["drop"]),
    group("duplicate messages", &["duplicate"]),
    group("send commands", &["propose"]),
    group("change clocks", &["skew"]),
    group("deliver messages", &["deliver", "settle"]),
    group("let timers fire", &["fire"]),
];

impl Group {
    /// Returns whether the file of a challenge allows one of these moves.
    pub fn is_allowed(&self, file: &Value) -> bool {
        self.is_in(&ChallengeFile::read(file))
    }

    pub(super) fn is_in(&self, file: &ChallengeFile) -> bool {
        file.allow.iter().flatten().any(|verb| self.verbs.contains(&verb.as_str()))
    }

    /// Returns whether these moves are available in `scenario`. The random scheduler delivers messages and fires timers
    /// itself.
    pub fn fits(&self, scenario: &Scenario) -> bool {
        !matches!(self.verbs[0], "deliver" | "fire") || scenario.network.scheduler != Scheduler::Random
    }
}

/// Returns whether a script step belongs to one of the groups, so that a student could perform it.
pub(super) fn is_move(step: &Verb) -> bool {
    let name = verb(&Action::Step(step.clone()));
    GROUPS.iter().any(|group| group.verbs.contains(&name))
}

/// Returns the verbs of the groups that a solution uses.
pub(super) fn for_solution(solution: &[Step]) -> Vec<String> {
    let used: Vec<&str> = solution.iter().map(|step| verb(&Action::Step(step.verb.clone()))).collect();
    let groups = GROUPS.iter().filter(|group| group.verbs.iter().any(|verb| used.contains(verb)));
    groups.flat_map(|group| group.verbs).map(|verb| (*verb).to_owned()).collect()
}
