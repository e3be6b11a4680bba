//! Fits the picture of the nodes to the text around it: which entries keep their labels, and how much detail is shown.

use super::Player;
use crate::view::View;
use consensus_narration::details::Details;
use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::diagnosis::stall::Progress;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;
use consensus_stage::descriptions;
use consensus_stage::detail::{Attention, Detail, Topic};
use consensus_stage::topics::Topics;
use consensus_views::colour;
use consensus_views::perspective::Perspective;
use consensus_views::protocols::logs::LogsBuilder;
use consensus_views::protocols::logs::overview::Overview;
use consensus_views::state::cluster::Cluster;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The number of recent client operations whose names are looked for in the text.
const MAX_SEARCHED_OPERATIONS: usize = 64;

impl Player {
    /// Sets the text of the lesson step or the challenge. The entries that it names keep their labels.
    pub fn set_task_text(&mut self, text: String) {
        self.task_text = text;
    }

    /// Returns the stripes and the counts that go with the logs of the last view.
    pub fn overview(&self) -> Rc<Overview> {
        self.overview.clone()
    }

    /// Returns the level of detail for `view` while the Details switch is off. `task_text` is as for
    /// [`Player::set_task_text`].
    pub fn detail(&self, view: &View, task_text: &str) -> Detail {
        let mut task = task_text.to_owned();
        if let Some(narration) = self.narration() {
            let stops = narration.stops.iter().map(|stop| &stop.text);
            task.extend([&narration.caption, &narration.text].into_iter().chain(stops).flat_map(|text| [" ", text]));
        }
        task.extend(self.captions().iter().flat_map(|caption| [" ", &caption.text]));
        let of_headline = if self.captions().is_empty() { self.headline_topics(view) } else { Topics::NONE };
        let topics = Topics::guess(&task, self.session.scenario().protocol).union(of_headline);
        self.detail_for(view, topics, !task.is_empty())
    }

    /// Works like [`Player::detail`] in a lesson, whose text replaces the headline. `topics` are those of the current
    /// step; see [`Detail::in_lesson`] for `taught`.
    pub fn step_detail(&self, view: &View, topics: Topics, taught: Topics) -> Detail {
        let of_beat = self.narrated_beats().last().map_or(Topics::NONE, Topics::of_beat);
        self.detail_for(view, topics.union(of_beat), true).in_lesson(taught)
    }

    /// Works like [`Player::step_detail`], but guesses the topics from the step's text and from that of the lesson so far.
    pub fn lesson_detail(&self, view: &View, task_text: &str, taught: &str) -> Detail {
        let protocol = self.session.scenario().protocol;
        self.step_detail(view, Topics::guess(task_text, protocol), Topics::guess(taught, protocol))
    }

    /// Returns the topics of the current beat, or else of the headline.
    fn headline_topics(&self, view: &View) -> Topics {
        if let Some(beat) = self.narrated_beats().last() {
            return Topics::of_beat(beat);
        }
        let Scenario { watch, protocol, .. } = self.session.scenario();
        let shows_hint = !view.headline.title.is_empty() && watch.starts_with(&view.headline.title);
        if !shows_hint {
            return Topics::of_headline(&view.headline);
        }
        // A scenario's hint only introduces the run, so it does not change the rows.
        let of_rows = [Topic::EntryTerms, Topic::Indexes, Topic::Work, Topic::Clients];
        of_rows.into_iter().fold(Topics::guess(&view.headline.text(), protocol), Topics::without)
    }

    fn detail_for(&self, view: &View, topics: Topics, has_task: bool) -> Detail {
        // The logs alone do not show a vote or a coin.
        let protocol = self.session.scenario().protocol;
        let of_protocol = (protocol.is_leaderless_log() && protocol.model().randomised).then_some(Topic::Work);
        Detail::of(Attention {
            cluster: &view.cluster,
            topics: topics.union(of_protocol.into_iter().collect()),
            has_task,
            is_stalled: view.headline.stall.as_ref().is_some_and(|stall| stall.progress != Progress::Slow),
            follows_steps: !self.narrated_beats().is_empty() || self.commands.progress.is_some(),
            inspects: matches!(self.options.details, Some(Details::Algorithm(_) | Details::Node(_))),
        })
    }

    /// Says what twin 0 or 1 of a node has at a log index of the last view, or returns `None` if it has nothing there.
    pub fn describe_entry(&mut self, node: NodeId, twin: usize, index: u64) -> Option<String> {
        if let Some(lane) = self.active_lane() {
            return self.lane_mut(lane)?.describe_entry(node, twin, index);
        }
        let shown = self.shown();
        let perspective = Perspective::of(&self.session, self.options.perspective, &mut self.cache.known);
        let cluster = Cluster::of(&perspective, shown);
        let protocol = self.session.scenario().protocol;
        if let Some(band) = descriptions::band(&self.overview, (node, twin), index, protocol.problem) {
            return Some(band);
        }
        let cell = LogsBuilder::new(&perspective, &cluster).cell_of(node, twin, index)?;
        Some(descriptions::entry(&cell, node, &self.overview, protocol))
    }

    /// Gives a column to each entry that the text names, and describes the entries that have none.
    pub(super) fn fit_logs_to_text(&mut self, view: &mut View) {
        let beat = self.narrated_beats().last();
        let mut named = Vec::from_iter(beat.and_then(|beat| beat.position));
        let has_quorum_count = beat.is_some_and(|beat| beat.support.is_some());
        let mut commands = Vec::from_iter(self.commands.client.as_ref().map(|client| client.command));
        commands.extend(named_commands(self.session.world(), &format!("{} {}", view.headline.text(), self.task_text)));

        let capacity = self.options.columns;
        let perspective = Perspective::of(&self.session, self.options.perspective, &mut self.cache.known);
        let builder = LogsBuilder::new(&perspective, &view.cluster);
        named.extend(commands.into_iter().filter_map(|command| builder.index_of(command)));
        if named.iter().any(|index| !view.logs.columns.contains(index)) {
            view.logs = Rc::new(builder.build(builder.fitted_columns(capacity, &named)));
        }
        self.overview = Rc::new(builder.overview(&view.logs.columns, capacity));
        // Show only one quorum count at a time: the beat's replaces the log's.
        if has_quorum_count {
            Rc::make_mut(&mut view.logs).holders.clear();
        }
    }
}

/// Returns the recent commands whose names are words of `text`, the newest first. Of several commands with one name,
/// such as "get x", only the newest counts.
fn named_commands(world: &World, text: &str) -> Vec<Command> {
    let mut seen = BTreeSet::new();
    let is_named = |command: &Command| {
        let name = colour::name(*command, world.values());
        let is_whole_word = |(start, _): (usize, &str)| {
            !text[..start].ends_with(char::is_alphanumeric)
                && !text[start + name.len()..].starts_with(char::is_alphanumeric)
        };
        // A name such as "a" is also a word.
        let is_distinct = name.chars().count() > 1 || text.contains(&format!("“{name}”"));
        is_distinct && text.match_indices(&name).any(is_whole_word) && seen.insert(name.clone())
    };
    let recent = world.clients().history().iter().rev().take(MAX_SEARCHED_OPERATIONS);
    recent.map(|operation| operation.command).filter(is_named).collect()
}
