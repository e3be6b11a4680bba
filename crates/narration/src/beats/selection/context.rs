//! Describes the segment that is being narrated, and limits how often each kind of repetition is narrated in it.
//!
//! A *segment* is the part of a run up to the next fault. An *item* is what one event contributes to the narration, a
//! *thread* is a chain of causally related items, and an *attempt* is the thread of an election or ballot. A Byzantine
//! node runs as two copies, its *twins* or *faces*.

use crate::beats::beat::Beat;
use crate::beats::epochs::EpochHistory;
use crate::beats::item::{Item, Thread, ThreadKind};
use crate::beats::twins::Twin;
use consensus_protocols::protocol::{Command, NodeId, Problem};
use consensus_simulation::simulation::{FIRST_ONE_SHOT, World};

/// A category of threads or items that can repeat. Each category has its own quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Category {
    FailedAttempt,
    SuccessfulAttempt,
    /// The commands of one leader or twin, or all broadcasts.
    Command(Option<(NodeId, Option<Twin>)>),
    /// Two twins send different commands for one log index.
    Conflict,
    Repair,
    Round,
    Other(NodeId),
    StepDown,
    Rule(&'static str),
    MessageFault,
    Removal,
    Loss,
}

/// A segment of the run, with the settings that affect its narration.
pub(crate) struct Context<'a> {
    pub problem: Problem,
    /// The name of the rule by which a node rejects a proposal because of a higher ballot.
    pub preemption: Option<&'static str>,
    /// Whether a script or the user delivers each message. The narration then has more detail.
    pub manual_delivery: bool,
    /// Whether a script or the user also fires each timer, so that every event is explicitly requested.
    pub manual_timers: bool,
    /// Whether the script is too repetitive to narrate in full, such as a duel of twenty ballots.
    pub is_long_script: bool,
    /// The `segment_len` items of the segment, followed by some lookahead.
    pub items: &'a [Item],
    pub segment_len: usize,
    pub epochs: &'a EpochHistory,
    /// The narrated steps of the earlier segments.
    pub earlier: &'a [Beat],
    /// Whether the segment ends with a fault, a violation or the end of the run.
    pub has_conclusion: bool,
    pub world: &'a World,
}

impl Context<'_> {
    /// Returns how often a category may be narrated between two faults.
    pub(super) fn quota(&self, category: Category) -> usize {
        match category {
            Category::MessageFault if self.manual_timers => usize::MAX,
            // It takes two failed ballots to show proposers preempting each other.
            Category::FailedAttempt if self.problem == Problem::Consensus => 2,
            // The order of broadcasts is visible only with several messages.
            Category::Command(_) if self.manual_delivery && self.problem == Problem::Broadcast => 3,
            Category::Command(_) if self.manual_delivery || self.problem == Problem::Broadcast => 2,
            Category::SuccessfulAttempt | Category::Repair if self.manual_delivery => 2,
            Category::Round if self.problem == Problem::Replication => 1,
            Category::Round | Category::Other(_) | Category::StepDown => 2,
            Category::Rule(_) | Category::MessageFault | Category::Removal => 3,
            _ => 1,
        }
    }

    /// Returns whether a thread orders commands: it is a command, or an epoch of a log without a leader.
    pub(super) fn orders_commands(&self, thread: Thread) -> bool {
        thread.kind == ThreadKind::Command || (thread.kind == ThreadKind::Round && self.problem == Problem::Replication)
    }

    /// Returns whether `first` starts an attempt or a command that a script or the user requested.
    pub(super) fn is_requested(&self, first: &Item) -> bool {
        if !first.starts_thread || self.is_long_script {
            return false;
        }
        let is_command = first.has_thread_kind(ThreadKind::Command);
        if self.manual_timers {
            return is_command || first.has_thread_kind(ThreadKind::Attempt);
        }

        // An explicitly proposed command comes from a one-shot client, not from the background workload.
        is_command
            && first.sent_command().is_some_and(|command| !command.is_noop() && command.client.0 >= FIRST_ONE_SHOT)
    }

    pub(super) fn is_user_command(&self, command: Command) -> bool {
        crate::command::input::is_visitors(self.world, command)
    }

    pub(super) fn segment(&self) -> &[Item] {
        &self.items[..self.segment_len]
    }
}
