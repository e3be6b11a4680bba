//! Gives students different *instances* of a homework challenge: copies that differ in the simulation's random seed.
//!
//! A hash of the student's ID selects one of `count` instances. The seed of instance `n` is the first of `n + count`,
//! `n + 2 · count`, … on which the author's solution works. The grader can therefore map a seed back to its instance,
//! even after the solution has changed.
//!
//! With a class list, a student whose instance is already taken gets a later seed of the same series. The grader
//! accepts those seeds too, so it does not need the list. The students' copy of the challenge (the *handout*) has no
//! solution, and lists the seeds instead.

use super::{Student, words};
use consensus_engine::evaluation::run_until;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::{Challenge, grade, solution};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Recording, Scenario, Scheduler, Step};
use std::ops::Range;
use std::rc::Rc;

/// How many seeds to try for an instance before falling back to the author's seed.
const MAX_ATTEMPTS: u64 = 48;

/// The minimum number of usable seeds among the first [`MAX_ATTEMPTS`] for a challenge to get instances.
const MIN_USABLE_SEEDS: usize = 2;

/// An instance's scenario title is this prefix followed by the student's ID, so the checksum of a link to the run
/// covers the ID. Never change it: existing links depend on it.
const TITLE_PREFIX: &str = "Student ID: ";

/// The instances of a personal challenge.
#[derive(Clone, Debug, PartialEq)]
pub struct Instances {
    challenge: Rc<Challenge>,
    count: u64,
    /// The node states that every instance must start with. Set only if the challenge's texts mention a node by name.
    initial_states: Option<Vec<NodeState>>,
    /// The reason why all students get the author's run, if they do.
    shared: Option<&'static str>,
}

/// The facts about a node that a challenge's texts may rely on.
#[derive(Clone, Debug, PartialEq)]
struct NodeState {
    is_leader: bool,
    is_up: bool,
}

impl Instances {
    /// Returns the instances, or `None` if the challenge is not personal.
    pub fn of(challenge: &Rc<Challenge>) -> Option<Instances> {
        let count = challenge.personal.as_ref()?.instances;
        let mut instances = Instances { challenge: challenge.clone(), count, initial_states: None, shared: None };
        if !challenge.handout {
            instances.initial_states = if mentions_node(challenge) { initial_states(challenge) } else { None };
            instances.shared = instances.reason_to_share();
        }
        Some(instances)
    }

    /// Returns the number of instances.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// Returns why all students get the author's run, if they do.
    pub(crate) fn shared(&self) -> Option<&'static str> {
        self.shared
    }

    /// Returns the seed of the instance at `index`, or `None` if it falls back to the author's seed.
    pub fn seed(&self, index: u64) -> Option<u64> {
        match &self.challenge.personal {
            Some(personal) if self.challenge.handout => personal.seeds.get(index as usize).copied(),
            _ if self.shared.is_some() => None,
            _ => self.candidate_seeds(index).find(|seed| self.is_usable_seed(*seed)),
        }
    }

    /// Returns the seed of a student's instance.
    pub fn seed_of(&self, student: &Student) -> u64 {
        let hashed_id = self.hashed_id(student);
        if let Some(personal) = &self.challenge.personal
            && let Some((_, seed)) = personal.class_seeds.iter().find(|(id, _)| *id == hashed_id)
        {
            return *seed;
        }
        self.seed(self.index_of(student)).unwrap_or(self.challenge.scenario.seed)
    }

    /// Calls [`Instances::seed`] for each index, on one thread per index.
    pub(super) fn seeds_in_parallel(&self, indexes: Range<u64>) -> Vec<Option<u64>> {
        let Instances { challenge, count, initial_states, shared } = self;
        let challenge: &Challenge = challenge;
        // An `Rc` cannot cross threads, so each thread builds its own copy of `self`.
        let find = move |index| {
            let challenge = Rc::new(challenge.clone());
            Instances { challenge, count: *count, initial_states: initial_states.clone(), shared: *shared }.seed(index)
        };
        std::thread::scope(|scope| {
            let threads: Vec<_> = indexes.map(|index| scope.spawn(move || find(index))).collect();
            threads.into_iter().map(|thread| thread.join().expect("a run does not panic")).collect()
        })
    }

    /// Returns the next usable seed after `taken` in the student's series.
    pub(super) fn spare_seed(&self, student: &Student, taken: u64) -> Option<u64> {
        self.candidate_seeds(self.index_of(student)).find(|seed| *seed > taken && self.is_usable_seed(*seed))
    }

    /// Returns the hash that identifies a student in a handout. Never change it: existing handouts depend on it.
    pub(super) fn hashed_id(&self, student: &Student) -> String {
        format!("{:016x}", student.stable_hash(&format!("class of {}", self.challenge.id)))
    }

    /// Returns whether the student could have been given `seed` under some version of the author's solution. That
    /// excludes seeds on which the challenge is solved by just waiting.
    pub(crate) fn could_be(&self, student: &Student, seed: u64) -> bool {
        self.candidate_seeds(self.index_of(student)).any(|candidate| candidate == seed)
            && !is_solved_by_waiting(&self.challenge.with_seed(seed))
    }

    pub(super) fn index_of(&self, student: &Student) -> u64 {
        student.stable_hash("") % self.count
    }

    fn candidate_seeds(&self, index: u64) -> impl Iterator<Item = u64> {
        (1..=MAX_ATTEMPTS).map(move |attempt| index + attempt * self.count)
    }

    /// Samples some seeds, and returns the reason why all students must share one run, if there is one.
    fn reason_to_share(&self) -> Option<&'static str> {
        let author_seed = self.challenge.scenario.seed;
        let mut others = (1..=MAX_ATTEMPTS).filter(|seed| *seed != author_seed);
        if others.clone().filter(|seed| self.is_usable_seed(*seed)).take(MIN_USABLE_SEEDS).count() < MIN_USABLE_SEEDS {
            return Some(words::TOO_FEW_SEEDS);
        }
        // With manual delivery, timing is invisible, so the seed matters only if the protocol makes random choices.
        let seed_has_no_effect = match self.challenge.scenario.network.scheduler {
            Scheduler::Manual => others.all(|seed| self.is_usable_seed(seed)),
            _ => others
                .take(MIN_USABLE_SEEDS)
                .all(|seed| event_times(&self.challenge.with_seed(seed)) == event_times(&self.challenge)),
        };
        seed_has_no_effect.then_some(words::SEED_CHANGES_NOTHING)
    }

    /// Returns whether, with `seed`, the challenge's texts are still true and the solution works, but waiting does not.
    pub(crate) fn is_usable_seed(&self, seed: u64) -> bool {
        let challenge = self.challenge.with_seed(seed);
        if self.initial_states.is_some() && initial_states(&challenge) != self.initial_states {
            return false;
        }
        let solved = match &challenge.solution {
            Solution::Steps(steps) => is_solved_by(&challenge, steps),
            // An impossible challenge needs seeds too, or their absence from the handout would reveal the answer.
            Solution::Impossible { .. } => true,
        };
        solved && !is_solved_by_waiting(&challenge)
    }
}

/// Returns a copy of the challenge that uses `seed` and carries the student's ID.
pub fn instance(challenge: &Challenge, student: &Student, seed: u64) -> Challenge {
    let mut instance = challenge.with_seed(seed);
    instance.scenario.title = format!("{TITLE_PREFIX}{}", student.id());
    // This description of the author's run may be wrong for another seed.
    instance.scenario.watch.clear();
    instance
}

/// Returns the student whose [`instance`] has this scenario.
pub fn student_of(scenario: &Scenario) -> Option<Student> {
    Student::new(scenario.title.strip_prefix(TITLE_PREFIX)?).ok()
}

/// Returns whether the grader accepts the run with these steps.
fn is_solved_by(challenge: &Challenge, steps: &[Step]) -> bool {
    Session::try_new(challenge.scenario.clone()).is_ok_and(|mut session| {
        solution::play(&mut session, steps).is_ok()
            && session.run_until(challenge.goal.clone())
            && grade(challenge, &session.recording()).met
    })
}

/// Returns whether the grader accepts the run without interventions.
fn is_solved_by_waiting(challenge: &Challenge) -> bool {
    // Waiting rarely reaches the goal, so check that first with a cheaper run that keeps no history.
    let world = Session::initial_world(Recording::new(challenge.scenario.clone()));
    world.is_ok_and(|mut world| run_until(challenge.goal.clone(), &mut world)) && is_solved_by(challenge, &[])
}

/// Returns the state of each node at the point where the student takes over.
fn initial_states(challenge: &Challenge) -> Option<Vec<NodeState>> {
    let session = challenge.open().ok()?;
    let world = session.world();
    let state = |node| NodeState { is_leader: world.leadership(node).is_some(), is_up: world.up().contains(node) };
    Some(NodeId::all(challenge.scenario.nodes.into()).map(state).collect())
}

/// Returns the times of all events in the run without interventions.
fn event_times(challenge: &Challenge) -> Option<Vec<u64>> {
    let mut session = Session::try_new(challenge.scenario.clone()).ok()?;
    session.run();
    Some(session.world().trace().events.iter().map(|event| event.at).collect())
}

/// Returns whether the title, the mission or a hint contains a node name such as "n1".
fn mentions_node(challenge: &Challenge) -> bool {
    let texts = [&challenge.title, &challenge.mission].into_iter().chain(&challenge.help.hints);
    let mut words = texts.flat_map(|text| text.split(|character: char| !character.is_ascii_alphanumeric()));
    words.any(|word| matches!(word.as_bytes(), [b'n' | b'N', b'0'..=b'9']))
}
