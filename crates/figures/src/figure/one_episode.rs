//! The figure of one episode: which one it is, its title, its axis, and the advice on the others.

use super::episode::Episodes;
use super::excerpt::{Excerpt, Filter};
use super::sheet::Sheet;
use super::{Figure, Kind, spacetime, words};
use crate::spacetime::columns::{Exchange, MOST_NODES};
use crate::spacetime::episodes::Topic;
use consensus_stage::english::upper;

/// The most other episodes that the advice lists.
const LISTED: usize = 8;

/// Returns the names of the episodes up to the end of a figure.
#[doc(hidden)]
pub fn episode_names(figure: &Figure<'_>) -> Vec<String> {
    figure.episodes().all.iter().map(|episode| episode.name.clone()).collect()
}

impl Figure<'_> {
    pub(super) fn episodes(&self) -> &Episodes {
        self.episodes.get_or_init(|| Episodes::of(self.session(), self.request.to.is_some()))
    }

    /// Returns the index of the episode that a diagram shows. It shows none if it has a beginning, a scenario's point or all
    /// heartbeats.
    pub(super) fn episode(&self) -> Option<usize> {
        let world = self.session().world();
        match self.options.episode {
            Some(number) => Some(number - 1),
            None if self.request.from.is_some() || self.options.heartbeats == Some(true) => None,
            // A visitor's own run has no title, and no point that an author has chosen.
            None if (!world.scenario().title.is_empty() || world.ended().is_some()) && self.point().is_some() => None,
            None => self.episodes().default,
        }
    }

    /// Returns the name of the episode, unless the figure has another title or must not tell the outcome.
    pub(super) fn title_of_episode(&self) -> Option<String> {
        let is_open = self.request.kind() == Kind::Spacetime && self.request.title.is_none() && !self.options.bare;
        let index = (is_open && self.storyboard.is_none()).then(|| self.episode())??;
        let episode = &self.episodes().all[index];
        match (self.title(), episode.topic) {
            (_, Topic::Script) => None,
            ("", _) => Some(upper(&episode.name)),
            (title, _) => Some(words::episode_of(title, &episode.name)),
        }
    }

    pub(super) fn excerpt_of(&self, index: usize) -> (Excerpt, Exchange) {
        let filter = Filter { options: &self.options, kinds: self.kinds.as_deref(), heartbeats: false };
        self.episodes().excerpt(self.session(), index, &filter)
    }

    /// Returns the diagram of an episode, and the advice.
    pub(super) fn draw_episode(&self, index: usize, width: u64) -> (Sheet, Vec<String>) {
        let (world, steps) = (self.episodes().world(), self.request.steps);
        let in_rounds = (self.options.rounds || steps.is_none() && world.scenario().nodes <= MOST_NODES).then(|| {
            let (excerpt, exchange) = self.excerpt_of(index);
            spacetime::rounds::draw_episode(world, excerpt, exchange, width)
        });
        let (sheet, mut advice) = match in_rounds.flatten() {
            Some(drawn) => (drawn.sheet, drawn.advice),
            None => {
                let mut excerpt = self.excerpt_of(index).0;
                excerpt.limit_messages();
                excerpt.advice.extend(self.options.rounds.then(|| words::NO_ROUNDS.to_owned()));
                spacetime::draw(world, &excerpt, steps, width)
            }
        };
        advice.extend(self.advice_on_episodes(index));
        (sheet, advice)
    }

    /// Returns the advice on a diagram without the list of other episodes.
    #[doc(hidden)]
    pub fn advice_beside_menu(&self) -> String {
        let advice = self.advice().join(" ");
        let Some((shown, list)) = self.episode().and_then(|shown| Some((shown, self.advice_on_episodes(shown)?)))
        else {
            return advice;
        };
        advice.replace(&list, &words::this_episode(shown + 1, self.episodes().all.len()))
    }

    /// Lists other episodes: elections first, then those that are near the one that is `shown`.
    fn advice_on_episodes(&self, shown: usize) -> Option<String> {
        let all = &self.episodes().all;
        let mut others: Vec<usize> = (0..all.len()).filter(|index| *index != shown).collect();
        others.sort_by_key(|index| (matches!(all[*index].topic, Topic::Command(_)), index.abs_diff(shown)));
        others.truncate(LISTED);
        others.sort();
        let others = Vec::from_iter(others.into_iter().map(|index| (index + 1, all[index].name.as_str())));
        (!others.is_empty()).then(|| words::other_episodes(shown + 1, all.len(), &others))
    }
}
