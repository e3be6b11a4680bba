//! What kind of protocol something is. Code that serves all protocols asks for this, and never for a protocol's name.

use super::{LivenessCondition, Problem, ProtocolInfo, Setting, SettingValue, TimingModel};

/// The design of a protocol, as in `ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::Fixed).with_phases(…)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProtocolModel {
    /// The faults that it tolerates.
    pub faults: FaultModel,
    /// How a node becomes its leader.
    pub leadership: LeaderModel,
    /// Whether its progress rests on coins. Random timeouts do not count.
    pub randomised: bool,
    /// Whether the nodes of a quorum must hear each other. Otherwise it is enough that one node reaches them.
    pub all_to_all: bool,
    /// What its timeouts must outlast. If none is given and it needs a majority, each timeout must outlast a round trip.
    pub deadlines: &'static [Deadline],
    /// Its phases, in the order of the paper. An answer that none of them lists belongs to the phase of its request.
    pub phases: &'static [MessagePhase],
    /// Its named choices of settings.
    pub presets: &'static [Preset],
    /// Its settings that are lists of integers, each declared as one of its items. A scenario has one entry in its settings
    /// for each item, after all other entries. A list is empty by default, and a swarm does not draw it.
    pub lists: &'static [Setting],
    /// A sentence that says why a leader that hears nothing stays in office, if the design allows that.
    pub deaf_leader: Option<&'static str>,
    /// Whether it commits as Raft does: only a leader counts copies, and only those of an entry of its own epoch.
    #[doc(hidden)]
    pub commits_own_epoch: bool,
}

/// The ways in which nodes may fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultModel {
    /// A node that crashes never returns.
    CrashStop,
    /// A node may restart with what it has on its disk.
    CrashRecovery,
    /// Besides, fewer than a third of the nodes may [lie](super::liars).
    Byzantine,
}

/// The ways in which a node becomes the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LeaderModel {
    /// Any node can win the support of a quorum.
    Elected,
    /// The nodes take turns: the leader of epoch *e* is node *e* mod *n*.
    Rotating,
    /// The settings or the code name the leader, and no node replaces it.
    Fixed,
    /// No node leads.
    None,
    /// The protocol is a program, which does not say.
    Unknown,
}

impl ProtocolModel {
    /// Creates the model of a deterministic protocol.
    pub const fn new(faults: FaultModel, leadership: LeaderModel) -> Self {
        ProtocolModel {
            faults,
            leadership,
            randomised: false,
            all_to_all: false,
            deadlines: &[],
            phases: &[],
            presets: &[],
            lists: &[],
            deaf_leader: None,
            commits_own_epoch: false,
        }
    }

    /// Returns the model of a protocol that states none, as far as its description implies one.
    pub const fn implied_by(info: &ProtocolInfo) -> Self {
        let spares_f = matches!(info.liveness_condition, LivenessCondition::AllButF);
        let faults = match (spares_f && info.allows_liars(), info.restarts) {
            (true, _) => FaultModel::Byzantine,
            (false, true) => FaultModel::CrashRecovery,
            (false, false) => FaultModel::CrashStop,
        };
        let leadership = match (info.leader_word, info.liveness_condition) {
            (None, _) => LeaderModel::None,
            (_, LivenessCondition::Setting(_) | LivenessCondition::AllNodes) => LeaderModel::Fixed,
            _ => LeaderModel::Elected,
        };
        // No deterministic protocol solves consensus in the asynchronous model if a node may crash (Fischer, Lynch and
        // Paterson 1985).
        let randomised = matches!(info.timing, TimingModel::Asynchronous)
            && !matches!(info.problem, Problem::Broadcast)
            && (spares_f || info.liveness_condition.majority());
        ProtocolModel { randomised, all_to_all: spares_f, ..ProtocolModel::new(faults, leadership) }
    }

    /// Sets [`ProtocolModel::randomised`].
    pub const fn with_coins(self) -> Self {
        ProtocolModel { randomised: true, ..self }
    }

    /// Sets [`ProtocolModel::all_to_all`].
    pub const fn with_all_to_all(self) -> Self {
        ProtocolModel { all_to_all: true, ..self }
    }

    /// Sets [`ProtocolModel::deadlines`].
    pub const fn with_deadlines(self, deadlines: &'static [Deadline]) -> Self {
        ProtocolModel { deadlines, ..self }
    }

    /// Sets [`ProtocolModel::phases`].
    pub const fn with_phases(self, phases: &'static [MessagePhase]) -> Self {
        ProtocolModel { phases, ..self }
    }

    /// Sets [`ProtocolModel::presets`].
    pub const fn with_presets(self, presets: &'static [Preset]) -> Self {
        ProtocolModel { presets, ..self }
    }

    /// Sets [`ProtocolModel::lists`].
    pub(crate) const fn with_lists(self, lists: &'static [Setting]) -> Self {
        ProtocolModel { lists, ..self }
    }

    /// Returns whether the setting `name` is one of [`ProtocolModel::lists`].
    pub fn is_list(&self, name: &str) -> bool {
        self.lists.iter().any(|list| list.name == name)
    }

    /// Sets [`ProtocolModel::deaf_leader`].
    pub const fn with_deaf_leader(self, sentence: &'static str) -> Self {
        ProtocolModel { deaf_leader: Some(sentence), ..self }
    }

    /// Declares that it commits as Raft does, so that walks judge it by Raft's rules of commits.
    pub(crate) const fn with_commits_of_own_epoch(self) -> Self {
        ProtocolModel { commits_own_epoch: true, ..self }
    }

    /// Returns the name of the phase that lists a kind of message.
    pub fn phase_of(&self, kind: &str) -> Option<&'static str> {
        self.phases.iter().find(|(_, kinds)| kinds.contains(&kind)).map(|(name, _)| *name)
    }
}

/// The name of a phase in the paper, and the names of its kinds of message.
pub type MessagePhase = (&'static str, &'static [&'static str]);

/// A time that a setting must allow for: "broadcastTime ≪ electionTimeout" (Ongaro and Ousterhout 2014, §5.6), where
/// broadcastTime includes the writes to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deadline {
    /// The setting, in ms.
    #[doc(hidden)]
    pub setting: &'static str,
    /// Whether the width of the setting's range counts, and not its least value.
    #[doc(hidden)]
    pub is_spread: bool,
    /// What must fit into it, as the subject of "can take".
    #[doc(hidden)]
    pub what: &'static str,
    /// The number of message delays, and of writes, that follow each other in that time.
    #[doc(hidden)]
    pub messages: u64,
    #[doc(hidden)]
    pub writes: u64,
    /// The setting of an interval that comes on top.
    #[doc(hidden)]
    pub interval: Option<&'static str>,
}

impl Deadline {
    /// Declares that `setting` must outlast `what`, which takes this many message delays and writes in a row.
    pub const fn new(setting: &'static str, what: &'static str, messages: u64, writes: u64) -> Deadline {
        Deadline { setting, is_spread: false, what, messages, writes, interval: None }
    }

    /// Declares that `setting` must outlast a message and its answer.
    pub const fn round_trip(setting: &'static str) -> Deadline {
        Deadline::new(setting, "a message and its answer", 2, 2)
    }

    /// Declares that `setting` must outlast the wait for a leader that sends once in each `interval`.
    pub const fn heartbeat(setting: &'static str, interval: &'static str) -> Deadline {
        Deadline::new(setting, "the next message of a leader", 1, 2).after(interval)
    }

    /// Declares that the range of `setting` must be wide enough for one candidate to be the first.
    pub const fn spread(setting: &'static str) -> Deadline {
        Deadline { is_spread: true, ..Deadline::new(setting, "the news of a candidate", 1, 1) }
    }

    /// Adds the time of the setting `interval`.
    pub const fn after(self, interval: &'static str) -> Deadline {
        Deadline { interval: Some(interval), ..self }
    }
}

/// A choice of settings with a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Preset {
    /// The id of its protocol.
    pub protocol: &'static str,
    /// Its name in a scenario file.
    pub id: &'static str,
    /// Its name for people.
    pub title: &'static str,
    /// What it does, in a sentence or two.
    pub about: &'static str,
    /// The settings that it stands for.
    pub settings: &'static [(&'static str, SettingValue)],
}
