//! Decides how much the stage shows.
//!
//! | when | what |
//! |---|---|
//! | always | the nodes with their roles, their logs, the moving messages and how much is committed |
//! | while the text or the state of the run is about it | a [`Topic`] |
//! | with the Details switch | all topics, and everything that belongs to none |
//!
//! A lesson shows a topic that needs an explanation only after its text has introduced it.

pub use crate::topics::Topic;
use crate::topics::Topics;
use consensus_views::state::cluster::{Cluster, Side, Status};

/// What the visitor reads and does at one moment.
#[derive(Clone, Copy)]
pub struct Attention<'a> {
    pub cluster: &'a Cluster,
    /// What the headline or the beat is about, and the text of the lesson step, the challenge or the slide.
    pub topics: Topics,
    /// Whether there is such a text by an author.
    pub has_task: bool,
    pub is_stalled: bool,
    /// Whether the visitor steps through beats, or follows a command.
    pub follows_steps: bool,
    /// Whether the panel of a node or of the algorithm is open.
    pub inspects: bool,
}

/// The level of detail of the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Detail {
    topics: Topics,
    /// The topics that may appear. A lesson must introduce some first.
    allowed: Topics,
    shows_everything: bool,
    is_lane: bool,
}

impl Detail {
    /// The level of the Details switch.
    pub const ALL: Detail =
        Detail { topics: Topics::ALL, allowed: Topics::ALL, shows_everything: true, is_lane: false };

    /// The level of an exported figure, which labels the terms and the columns by itself.
    pub(crate) const FIGURE: Detail = Detail {
        topics: Topics::ALL.without(Topic::NodeTerms).without(Topic::EntryTerms).without(Topic::Indexes),
        ..Detail::ALL
    };

    /// Returns the level without the Details switch.
    pub fn of(attention: Attention<'_>) -> Detail {
        let Attention { cluster, topics, has_task, is_stalled, follows_steps, inspects } = attention;
        let works_with_entries = cluster.manual || inspects;
        let is_electing = is_electing(cluster);
        let lacks_quorum = cluster.sides.iter().any(|side| !side.enough);
        let rules = [
            (Topic::NodeTerms, works_with_entries || is_electing || epochs_differ(cluster)),
            (Topic::EntryTerms, works_with_entries),
            (Topic::Indexes, works_with_entries || follows_steps),
            (Topic::Timers, is_electing),
            (Topic::Votes, is_electing || follows_steps || works_with_entries),
            (Topic::Quorums, is_stalled && lacks_quorum),
            (Topic::Work, follows_steps || works_with_entries),
            (Topic::States, works_with_entries || has_task),
            (Topic::Waits, is_stalled || is_electing || cluster.divided()),
            (Topic::LateMessages, is_stalled),
            (Topic::MessageNames, true),
            (Topic::Goal, true),
            (Topic::Deliveries, true),
            (Topic::Gst, true),
        ];
        let of_state = rules.into_iter().filter(|(_, is_shown)| *is_shown).map(|(topic, _)| topic).collect();
        Detail { topics: topics.union(of_state), allowed: Topics::ALL, shows_everything: false, is_lane: false }
    }

    /// Returns the level for one of several runs side by side, which has no labels between its rows.
    pub fn of_lane(cluster: &Cluster) -> Detail {
        let attention = Attention {
            cluster,
            topics: Topics::NONE,
            has_task: false,
            is_stalled: false,
            follows_steps: false,
            inspects: false,
        };
        let allowed = [Topic::NodeTerms, Topic::Timers, Topic::Votes].into_iter().collect();
        Detail { allowed, is_lane: true, ..Detail::of(attention) }
    }

    /// Returns whether this is the level of [`Detail::of_lane`].
    pub fn is_lane(self) -> bool {
        self.is_lane
    }

    /// Hides the topics that a lesson has not introduced. `taught` has those of its steps up to the current one.
    pub fn in_lesson(self, taught: Topics) -> Detail {
        let rules = [
            (Topic::NodeTerms, taught.contains(Topic::NodeTerms)),
            (Topic::EntryTerms, taught.contains(Topic::Entries)),
            (Topic::Indexes, taught.contains(Topic::Entries) || taught.contains(Topic::Indexes)),
            (Topic::Quorums, taught.contains(Topic::Quorums)),
            (Topic::MessageNames, taught.contains(Topic::MessageNames)),
            (Topic::Goal, false),
            (Topic::Deliveries, false),
            (Topic::Gst, taught.contains(Topic::Gst)),
        ];
        let untaught = rules.into_iter().filter(|(_, is_taught)| !is_taught);
        Detail { allowed: untaught.fold(Topics::ALL, |allowed, (topic, _)| allowed.without(topic)), ..self }
    }

    pub fn shows(self, topic: Topic) -> bool {
        self.topics.contains(topic) && self.allows(topic)
    }

    /// Returns whether a topic may appear at all, even in passing.
    pub fn allows(self, topic: Topic) -> bool {
        self.allowed.contains(topic)
    }

    /// Returns whether the labels that belong to no topic are shown.
    pub fn shows_everything(self) -> bool {
        self.shows_everything
    }
}

/// Returns whether a side with a quorum has no leader, or a candidate.
fn is_electing(cluster: &Cluster) -> bool {
    let has = |side: &Side, status| side.nodes.iter().any(|node| cluster.nodes[node.index()].status == status);
    let mut with_quorum = cluster.sides.iter().filter(|side| side.enough);
    !cluster.has_no_roles() && with_quorum.any(|side| !has(side, Status::Leads) || has(side, Status::Asks))
}

/// Returns whether the nodes that are up are in different epochs. Without a leader, epochs only count batches.
fn epochs_differ(cluster: &Cluster) -> bool {
    let mut epochs = cluster.nodes.iter().filter(|node| node.up()).map(|node| node.epoch);
    !cluster.has_no_roles() && epochs.next().is_some_and(|first| epochs.any(|other| other != first))
}
