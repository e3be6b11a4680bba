//! Builds the episode that explains a safety violation. An *episode* is a part of a run that makes one diagram, such as
//! an election, and consists of *attempts*, such as candidacies.

use super::{Attempt, Episode, EpisodeFinder, Topic, words};
use crate::spacetime::transcript::NodeActionKind;
use consensus_protocols::protocol::{Command, Problem};
use consensus_views::state::deliveries::delivery;
use consensus_views::state::run;
use consensus_views::state::violation::BrokenGuarantee;
use std::collections::BTreeSet;

/// The maximum number of broadcasts that are shown to explain a violation.
const MAX_VIOLATION_BROADCASTS: usize = 4;

impl EpisodeFinder<'_> {
    /// Merges the episodes that lead to the violation into one. Returns `None` if there is no violation.
    pub(super) fn violation(&self, episodes: &[Episode]) -> Option<Episode> {
        let broken = BrokenGuarantee::of(self.present).filter(|broken| self.source.events.contains(&broken.event))?;
        let earlier: Vec<&Episode> = episodes.iter().filter(|episode| episode.first() <= broken.event).collect();
        let trigger = self.source.trigger(broken.event);
        let parts = self.causes(&broken, &earlier, trigger)?;

        let attempts = parts.iter().flat_map(|part| &part.attempts).filter(|attempt| attempt.first <= broken.event);
        let mut attempts: Vec<Attempt> = attempts.cloned().collect();
        let main = attempts.iter().position(|attempt| trigger.is_some_and(|id| attempt.messages.contains(&id)));
        let main = main.unwrap_or(attempts.len() - 1);
        attempts[main].messages.extend(trigger);

        let episode = Episode::new(Topic::Violation, words::VIOLATION.to_owned(), attempts, main, Some(broken.event));
        let commands = parts.iter().flat_map(|part| &part.commands).copied().collect();
        Some(Episode { commands, events: parts[0].events.start..episode.events.end, ..episode })
    }

    /// Selects the `earlier` episodes that explain a violation. `trigger` is the id of the message that revealed it.
    fn causes<'e>(
        &self,
        broken: &BrokenGuarantee,
        earlier: &[&'e Episode],
        trigger: Option<u32>,
    ) -> Option<Vec<&'e Episode>> {
        let commands = self.offending_commands(broken);
        let has_offending_command = |episode: &Episode| match episode.topic {
            Topic::Command(command) => commands.contains(&command),
            _ => episode.commands.iter().any(|command| commands.contains(command)),
        };
        let mut indices: Vec<usize> =
            (0..earlier.len()).filter(|index| has_offending_command(earlier[*index])).collect();
        if indices.is_empty() {
            // Fall back to the episode with the triggering message, or else to the latest episode.
            let latest = earlier.len().checked_sub(1)?;
            let with_trigger = earlier.iter().rposition(|episode| episode.messages().any(|id| Some(id) == trigger));
            indices.push(with_trigger.unwrap_or(latest));
        }

        // Add the context: all later elections, and the broadcasts that a delivery may have overtaken.
        let (first, last) = (indices[0], indices[indices.len() - 1]);
        indices.extend((first..earlier.len()).filter(|index| earlier[*index].is_election()));
        if run::problem(self.present) == Problem::Broadcast && broken.disagreement.is_none() {
            indices.extend((last + 1).saturating_sub(MAX_VIOLATION_BROADCASTS)..last);
        }
        Some(BTreeSet::from_iter(indices).into_iter().map(|index| earlier[index]).collect())
    }

    /// Returns the commands on which nodes disagree, or else the commands delivered in the violating event.
    fn offending_commands(&self, broken: &BrokenGuarantee) -> Vec<Command> {
        if let Some(fork) = &broken.disagreement {
            let conflicting = fork.sides.iter().filter_map(|(node, _)| delivery(self.present, *node, fork.index));
            return conflicting.map(|delivered| delivered.command).collect();
        }

        let mut commands = Vec::new();
        for action in self.source.actions.iter().filter(|action| action.event == broken.event) {
            if let NodeActionKind::Delivery { commands: delivered, .. } = &action.kind {
                commands.extend(delivered.iter().copied());
            }
        }
        commands
    }
}
