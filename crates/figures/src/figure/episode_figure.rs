//! The methods of [`Figure`] that select, title and draw the space–time diagram of one episode.
//!
//! An *episode* is a self-contained part of a run, such as one election or the replication of one command. The figure's
//! *advice* (hints for its author) lists other episodes to choose from.

use super::episode::Episodes;
use super::excerpt::{Excerpt, Filter};
use super::sheet::Sheet;
use super::{Figure, Kind, spacetime, words};
use crate::spacetime::columns::{Exchange, MAX_NODES};
use crate::spacetime::episodes::Topic;
use consensus_simulation::sorting::CompactSort;
use consensus_views::english::upper;

const MAX_LISTED_EPISODES: usize = 8;

/// Returns the names of the episodes up to the end of a figure.
pub fn episode_names(figure: &Figure<'_>) -> Vec<String> {
    figure.episodes().all.iter().map(|episode| episode.name.clone()).collect()
}

impl Figure<'_> {
    pub(super) fn episodes(&self) -> &Episodes {
        self.episodes.get_or_init(|| Episodes::of(self.session(), self.request.to.is_some()))
    }

    /// Returns the index of the episode to show. Returns `None` if the diagram has an explicit start, includes all
    /// heartbeats, or shows the events that its scenario was written to demonstrate.
    pub(super) fn episode(&self) -> Option<usize> {
        let world = self.session().world();
        if let Some(number) = self.options.episode {
            return Some(number - 1);
        }
        if self.request.from.is_some() || self.options.heartbeats == Some(true) {
            return None;
        }
        // An untitled run that is still going is the user's own, so it was not written to demonstrate anything.
        let is_user_run = world.scenario().title.is_empty() && world.ended().is_none();
        if !is_user_run && self.demonstrated_events().is_some() {
            return None;
        }
        self.episodes().default
    }

    /// Returns a title that names the episode, unless the figure has another title or must hide the outcome.
    pub(super) fn title_of_episode(&self) -> Option<String> {
        let needs_title = self.request.kind() == Kind::Spacetime && self.request.title.is_none() && !self.options.bare;
        if !needs_title || self.storyboard.is_some() {
            return None;
        }
        let index = self.episode()?;
        let episode = &self.episodes().all[index];
        match (self.title(), episode.topic) {
            (_, Topic::Script) => None,
            ("", _) => Some(upper(&episode.name)),
            (title, _) => Some(words::episode_title(title, &episode.name)),
        }
    }

    pub(super) fn excerpt_of(&self, index: usize) -> (Excerpt, Exchange) {
        let filter = Filter { options: &self.options, kinds: self.kinds.as_deref(), heartbeats: false };
        self.episodes().excerpt(self.session(), index, &filter)
    }

    /// Draws an episode `width` mm wide, with one column per round of messages if possible. Also returns the advice.
    pub(super) fn draw_episode(&self, index: usize, width: u64) -> (Sheet, Vec<String>) {
        let world = self.episodes().world();
        let steps = self.request.steps;
        let prefers_rounds = self.options.rounds || (steps.is_none() && world.scenario().nodes <= MAX_NODES);
        let in_rounds = if prefers_rounds {
            let (excerpt, exchange) = self.excerpt_of(index);
            spacetime::rounds::draw_episode(world, excerpt, exchange, width)
        } else {
            None
        };
        let (sheet, mut advice) = match in_rounds {
            Some(drawn) => (drawn.sheet, drawn.advice),
            None => {
                let (mut excerpt, _) = self.excerpt_of(index);
                excerpt.limit_messages();
                if self.options.rounds {
                    excerpt.advice.push(words::NO_ROUNDS.to_owned());
                }
                spacetime::draw(world, &excerpt, steps, width)
            }
        };
        advice.extend(self.advice_on_episodes(index));
        (sheet, advice)
    }

    /// Returns the advice without the list of other episodes, for a dialog that already has a menu of them.
    pub fn advice_beside_menu(&self) -> String {
        let advice = self.advice().join(" ");
        let Some(selected) = self.episode() else { return advice };
        let Some(list) = self.advice_on_episodes(selected) else { return advice };
        advice.replace(&list, &words::this_episode(selected + 1, self.episodes().all.len()))
    }

    /// Lists other episodes. If there are too many, it prefers elections to commands, and then those nearest to
    /// `selected`.
    fn advice_on_episodes(&self, selected: usize) -> Option<String> {
        let all = &self.episodes().all;
        let mut others: Vec<usize> = (0..all.len()).filter(|index| *index != selected).collect();
        others.compact_sort_by_key(|index| (matches!(all[*index].topic, Topic::Command(_)), index.abs_diff(selected)));
        others.truncate(MAX_LISTED_EPISODES);
        others.compact_sort();
        let others = Vec::from_iter(others.into_iter().map(|index| (index + 1, all[index].name.as_str())));
        (!others.is_empty()).then(|| words::other_episodes(selected + 1, all.len(), &others))
    }
}
