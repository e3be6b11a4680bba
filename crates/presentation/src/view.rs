//! Builds the [`View`]: all the data that the page shows for one moment of a run.
//!
//! Its parts implement `PartialEq`, so that a UI component is rendered again only if its part has changed.

use crate::lanes::Mark;
use crate::timeline::clock::Clock;
use crate::timeline::curve;
use crate::timeline::status::PlaybackStatus;
use consensus_engine::session::Session;
use consensus_narration::beats::latest::LatestBeats;
use consensus_narration::details::Details;
use consensus_narration::details::messages::Messages;
use consensus_narration::details::node::{NodeDetail, WorldBefore};
use consensus_narration::details::properties::Properties;
use consensus_narration::headline::Headline;
use consensus_narration::{events, moment};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::account::Outage;
use consensus_views::perspective::{KnownWorlds, Perspective};
use consensus_views::protocols::logs::{Logs, LogsBuilder};
use consensus_views::protocols::past::Past;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::cluster::Cluster;
use consensus_views::state::violation::BrokenGuarantee;
use std::rc::Rc;

/// The UI state that determines what a view contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViewOptions {
    /// The number of log columns that fit on the screen.
    pub columns: u64,
    /// The detail panel that the user has opened.
    pub details: Option<Details>,
    /// The first visible row of the list of events.
    pub top: u32,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
}

/// Expensive results that are reused from one view to the next.
#[derive(Default)]
pub struct ViewCache {
    /// What a node knows about the others.
    pub(crate) known: KnownWorlds,
    /// The inspected node before its last event.
    pub(crate) before: WorldBefore,
    /// The search state of the event list.
    pub(crate) search: events::Search,
    /// The beats of the first line of the headline.
    pub(crate) latest: LatestBeats,
    /// The history of the nodes' variables, for visualising single-value consensus.
    pub past: Past,
}

/// What the page shows at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// The text above the nodes, which says what is happening.
    pub headline: Rc<Headline>,
    /// The violated property to highlight, if any.
    pub broken: Option<Rc<BrokenGuarantee>>,
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    /// The protocol-specific visualisation beside the nodes.
    pub picture: Rc<Picture>,
    /// The timeline's progress chart.
    pub story: Rc<curve::ProgressChart>,
    pub clock: Rc<Clock>,
    /// The checked properties. Empty unless their panel is open.
    pub properties: Rc<Properties>,
    /// The inspected node. `None` unless its panel is open.
    pub node: Option<Rc<NodeDetail>>,
    /// The in-flight messages. Empty unless their panel is open.
    pub messages: Rc<Messages>,
    /// The event list. Empty unless its panel is open.
    pub log: Rc<events::Log>,
    /// The hash of the trace up to the cursor: 16 hex digits.
    pub hash: String,
    /// For each condition that a lesson or a challenge waits for, whether it has been met.
    pub held: Vec<bool>,
    /// The number of user interventions at the time when `held` was evaluated.
    pub held_after: usize,
    /// The runs that are shown side by side in place of this one.
    pub lanes: Vec<LaneView>,
}

/// What one of several runs side by side shows.
#[derive(Clone, Debug, PartialEq)]
pub struct LaneView {
    pub name: String,
    /// Whether menus and actions refer to the nodes of this lane.
    pub is_active: bool,
    /// The title of the latest beat.
    pub beat: String,
    /// How much is committed, as in "21 committed".
    pub count: String,
    pub marks: Vec<Mark>,
    /// The newest first.
    pub outages: Vec<Outage>,
    /// The picture of the run, without a headline.
    pub view: Rc<View>,
}

/// What the headline of a view says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HeadlineKind {
    /// The beat and the status, or the scenario's hint on what to watch.
    WithHint,
    WithoutHint,
    /// Nothing, which spares the experiments on a stall.
    Empty,
}

impl View {
    /// Computes the view of `session` at its cursor, the current playback position.
    pub fn of(session: &mut Session, status: PlaybackStatus, options: ViewOptions, cache: &mut ViewCache) -> View {
        View::with_headline(session, status, options, cache, HeadlineKind::WithHint)
    }

    /// Works like [`View::of`], but lets the caller choose the headline.
    pub(crate) fn with_headline(
        session: &mut Session,
        status: PlaybackStatus,
        options: ViewOptions,
        cache: &mut ViewCache,
        headline_kind: HeadlineKind,
    ) -> View {
        let has_ended = session.next_at().is_none();
        let session = &*session;
        let world = session.world();
        let displayed_time = status.shown;
        cache.past.follow(session);

        // A single node cannot know about stalls or violations.
        let is_global = options.perspective.is_none();
        let violation = if is_global { BrokenGuarantee::of(world) } else { None };

        let perspective = Perspective::of(session, options.perspective, &mut cache.known);
        let cluster = Cluster::of(&perspective, displayed_time);
        let builder = LogsBuilder::new(&perspective, &cluster);
        let logs = builder.build(builder.fitted_columns(options.columns, &[]));
        let picture = Picture::of(&perspective, &cluster, &cache.past, options.columns);

        let mut headline = match options.perspective {
            _ if headline_kind == HeadlineKind::Empty => Headline::default(),
            Some(viewer) => Headline::of_perspective(&perspective, &cluster, viewer),
            None => Headline::of(session, displayed_time, &picture, violation.as_ref(), &mut cache.latest),
        };
        if is_global && headline_kind != HeadlineKind::Empty {
            // A titled scenario supplies the headline, with its author's hint around the moment that it demonstrates.
            let show_hint = headline_kind == HeadlineKind::WithHint && moment::lasts(session, displayed_time);
            moment::introduce(&mut headline, session, show_hint);
        }

        let mut progress_chart = curve::ProgressChart::of(session, status);
        if let Some(viewer) = options.perspective {
            progress_chart.restrict_to(viewer);
        }

        let mut view = View {
            headline: Rc::new(headline),
            broken: violation.map(Rc::new),
            cluster: Rc::new(cluster),
            logs: Rc::new(logs),
            picture: Rc::new(picture),
            story: Rc::new(progress_chart),
            clock: Rc::new(Clock::of(session, status, has_ended)),
            properties: Rc::default(),
            node: None,
            messages: Rc::default(),
            log: Rc::default(),
            hash: format!("{:016x}", world.trace().hash()),
            // The player tracks the conditions of lessons, and fills in these two fields.
            held: Vec::new(),
            held_after: 0,
            lanes: Vec::new(),
        };
        view.fill_open_panel(session, options, cache);
        view
    }

    /// Computes the contents of the open detail panel. Closed panels stay empty, to save time.
    fn fill_open_panel(&mut self, session: &Session, options: ViewOptions, cache: &mut ViewCache) {
        let world = session.world();
        match options.details {
            Some(Details::Properties) => self.properties = Rc::new(Properties::of(session)),
            Some(Details::Events) => self.log = Rc::new(events::Log::of(session, options.top, &cache.search)),
            Some(Details::Node(id)) => self.node = Some(Rc::new(NodeDetail::of(session, id, &mut cache.before))),
            Some(Details::Messages) => self.messages = Rc::new(Messages::of(world, self.clock.now)),
            Some(Details::Message(id)) => self.messages = Rc::new(Messages::only(world, self.clock.now, id)),
            _ => {}
        }
    }
}
