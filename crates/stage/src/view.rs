//! All that the page shows at one moment. Its parts are comparable, so that a component is rendered only if its part has
//! changed.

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

/// What the views contain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViewOptions {
    /// The number of columns for which the lists have room.
    pub columns: u64,
    /// What a visitor has opened beside the stage.
    pub details: Option<Details>,
    /// The first visible row of the list of events.
    pub top: u32,
    /// The node whose knowledge is shown; `None` shows everything.
    pub perspective: Option<NodeId>,
}

/// Results that take long to compute and are needed for the next view, too.
#[derive(Default)]
pub struct ViewCache {
    /// What a node knows about the others.
    pub known: perspective::KnownWorlds,
    /// The inspected node before its last event.
    pub before: node::WorldBefore,
    /// The search of the list of events.
    pub search: events::Search,
    /// The progress curve.
    pub story: curve::StoryCache,
    /// The past of the nodes, for the pictures of protocols that decide one value.
    pub past: past::Past,
}

/// What the page shows at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    pub headline: Rc<headline::Headline>,
    /// The broken guarantee that the stage shows.
    pub broken: Option<Rc<violation::BrokenGuarantee>>,
    pub cluster: Rc<cluster::Cluster>,
    pub logs: Rc<logs::Logs>,
    pub picture: Rc<picture::Picture>,
    pub story: Rc<curve::Story>,
    pub clock: Rc<clock::Clock>,
    /// Empty unless they are open.
    pub properties: Rc<properties::Properties>,
    /// None unless it is open.
    pub node: Option<Rc<node::NodeDetail>>,
    /// Empty unless they are open.
    pub messages: Rc<messages::Messages>,
    /// Empty unless it is open.
    pub log: Rc<events::Log>,
    /// The hash of the trace up to the cursor: 16 hex digits.
    pub hash: String,
    /// For each condition that a lesson or a challenge waits for, whether it has held.
    pub held: Vec<bool>,
    /// The number of interventions after which that was so.
    pub held_after: usize,
}

impl View {
    /// Computes the view of `session` at its cursor.
    pub fn of(session: &mut Session, status: PlaybackStatus, options: ViewOptions, cache: &mut ViewCache) -> View {
        View::with_story(session, status, options, cache, true, None)
    }

    /// Does the same as [`View::of`]. Without `story`, the headline says what is going on, and never what to watch.
    /// The logs show the position `focus`, also if they differ at another one.
    pub(crate) fn with_story(
        session: &mut Session,
        status: PlaybackStatus,
        options: ViewOptions,
        cache: &mut ViewCache,
        story: bool,
        focus: Option<u64>,
    ) -> View {
        let ended = session.next_at().is_none();
        let session = &*session;
        cache.past.follow(session);
        let world = session.world();
        // A node cannot know why nothing moves: a slow node and a crashed one look the same to it.
        let everything = options.perspective.is_none();
        // The causes of a stall rest on the rules of our own protocols.
        let diagnosed = everything && !crate::state::origin::is_script(world.scenario().protocol);
        let diagnosis = if diagnosed { session.diagnosis() } else { None };
        let diagnosis = diagnosis.as_ref();
        let perspective = perspective::Perspective::of(session, options.perspective, &mut cache.known);
        let cluster = cluster::Cluster::of(&perspective, status.shown);
        let broken = if everything { violation::BrokenGuarantee::of(world) } else { None };
        let mut shown = broken.clone();
        if let Some(shown) = &mut shown {
            shown.disagreement.take_if(|fork| focus.is_some_and(|position| position != fork.place));
        }
        let fork = shown.as_ref().and_then(|shown| Some(shown.disagreement.as_ref()?.place));
        let logs = logs::Logs::with_focus(&perspective, &cluster, options.columns, fork, focus);
        let picture = picture::Picture::of(&perspective, &cluster, &cache.past, options.columns);
        let opened = |details| options.details == Some(details);
        let mut headline =
            headline::Headline::of(session, &perspective, &cluster, &logs, &picture, diagnosis, broken.as_ref());
        if everything {
            moment::introduce_with(&mut headline, session, story && moment::lasts(session, status.shown));
        }
        let mut story = curve::Story::of(session, status, diagnosis, &mut cache.story);
        if let Some(viewer) = options.perspective {
            story.marks.retain(|mark| mark.node == viewer && !mark.kind.concerns_all());
            (story.stretches, story.gst) = Default::default();
        }
        let properties = opened(Details::Properties).then(|| properties::Properties::of(session, diagnosis));
        let log = opened(Details::Events).then(|| events::Log::of(session, options.top, &cache.search));
        View {
            headline: Rc::new(headline),
            broken: shown.map(Rc::new),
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
