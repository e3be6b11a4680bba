//! Builds the [`View`]: all the data that the page shows for one moment of a run.
//!
//! Its parts implement `PartialEq`, so that a UI component is rendered again only if its part has changed.

use crate::details::{Details, messages, node, properties};
use crate::moment;
use crate::protocols::logs;
use crate::protocols::{past, picture};
use crate::state::{cluster, violation};
use crate::timeline::status::PlaybackStatus;
use crate::timeline::{clock, curve};
use crate::{events, headline, perspective};
use consensus_engine::protocol::NodeId;
use consensus_engine::session::Session;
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
    pub known: perspective::KnownWorlds,
    /// The inspected node before its last event.
    pub before: node::WorldBefore,
    /// The search state of the event list.
    pub search: events::Search,
    /// The progress curve.
    pub story: curve::StoryCache,
    /// The history of the nodes' variables, for visualising single-value consensus.
    pub past: past::Past,
}

/// What the page shows at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// The text above the nodes, which says what is happening.
    pub headline: Rc<headline::Headline>,
    /// The violated property to highlight, if any.
    pub broken: Option<Rc<violation::BrokenGuarantee>>,
    pub cluster: Rc<cluster::Cluster>,
    pub logs: Rc<logs::Logs>,
    /// The protocol-specific visualisation beside the nodes.
    pub picture: Rc<picture::Picture>,
    /// The timeline's progress chart.
    pub story: Rc<curve::Story>,
    pub clock: Rc<clock::Clock>,
    /// The checked properties. Empty unless their panel is open.
    pub properties: Rc<properties::Properties>,
    /// The inspected node. `None` unless its panel is open.
    pub node: Option<Rc<node::NodeDetail>>,
    /// The in-flight messages. Empty unless their panel is open.
    pub messages: Rc<messages::Messages>,
    /// The event list. Empty unless its panel is open.
    pub log: Rc<events::Log>,
    /// The hash of the trace up to the cursor: 16 hex digits.
    pub hash: String,
    /// For each condition that a lesson or a challenge waits for, whether it has been met.
    pub held: Vec<bool>,
    /// The number of user interventions at the time when `held` was evaluated.
    pub held_after: usize,
}

impl View {
    /// Computes the view of `session` at its cursor, the current playback position.
    pub fn of(session: &mut Session, status: PlaybackStatus, options: ViewOptions, cache: &mut ViewCache) -> View {
        View::with_hint_and_focus(session, status, options, cache, true, None)
    }

    /// Works like [`View::of`], with two more options. `show_hint` lets the headline suggest what to watch. `focus` is
    /// a log index that stays visible, even if the logs disagree at another index.
    pub(crate) fn with_hint_and_focus(
        session: &mut Session,
        status: PlaybackStatus,
        options: ViewOptions,
        cache: &mut ViewCache,
        show_hint: bool,
        focus: Option<u64>,
    ) -> View {
        let ended = session.next_at().is_none();
        let session = &*session;
        cache.past.follow(session);
        let world = session.world();
        // Only the global perspective explains stalls: a node cannot distinguish a slow peer from a crashed one.
        let is_global = options.perspective.is_none();
        // The diagnosis relies on the rules of the built-in protocols.
        let can_diagnose = is_global && !crate::state::origin::is_script(world.scenario().protocol);
        let diagnosis = if can_diagnose { session.diagnosis() } else { None };
        let diagnosis = diagnosis.as_ref();
        let perspective = perspective::Perspective::of(session, options.perspective, &mut cache.known);
        let cluster = cluster::Cluster::of(&perspective, status.shown);
        let broken = if is_global { violation::BrokenGuarantee::of(world) } else { None };
        // A disagreement narrows the logs to its index, unless the focus is on a different one.
        let mut highlighted = broken.clone();
        let mut conflict_index = None;
        if let Some(guarantee) = &mut highlighted {
            guarantee.disagreement.take_if(|conflict| focus.is_some_and(|index| index != conflict.place));
            conflict_index = guarantee.disagreement.as_ref().map(|conflict| conflict.place);
        }
        let logs = logs::Logs::with_focus(&perspective, &cluster, options.columns, conflict_index, focus);
        let picture = picture::Picture::of(&perspective, &cluster, &cache.past, options.columns);
        let is_open = |details| options.details == Some(details);
        let mut headline =
            headline::Headline::of(session, &perspective, &cluster, &logs, &picture, diagnosis, broken.as_ref());
        if is_global {
            moment::introduce_with(&mut headline, session, show_hint && moment::lasts(session, status.shown));
        }
        let mut story = curve::Story::of(session, status, diagnosis, &mut cache.story);
        if let Some(viewer) = options.perspective {
            // A node knows only its own events, and nothing about the state of the network.
            story.marks.retain(|mark| mark.node == viewer && !mark.kind.concerns_all());
            story.stretches.clear();
            story.gst = None;
        }
        let properties = is_open(Details::Properties).then(|| properties::Properties::of(session, diagnosis));
        let log = is_open(Details::Events).then(|| events::Log::of(session, options.top, &cache.search));
        View {
            headline: Rc::new(headline),
            broken: highlighted.map(Rc::new),
            cluster: Rc::new(cluster),
            logs: Rc::new(logs),
            picture: Rc::new(picture),
            story: Rc::new(story),
            clock: Rc::new(clock::Clock::of(session, status, ended)),
            properties: Rc::new(properties.unwrap_or_default()),
            node: match options.details {
                Some(Details::Node(id)) => Some(Rc::new(node::NodeDetail::of(session, id, &mut cache.before))),
                _ => None,
            },
            messages: Rc::new(match options.details {
                Some(Details::Messages) => messages::Messages::of(world, status.shown),
                Some(Details::Message(id)) => messages::Messages::only(world, status.shown, id),
                _ => Default::default(),
            }),
            log: Rc::new(log.unwrap_or_default()),
            hash: format!("{:016x}", world.trace().hash()),
            held: Vec::new(),
            held_after: 0,
        }
    }
}
