//! The store of the run: the last view that [`Playback`] has published, and what the page keeps about the run.

use super::planning::PlanningJob;
use super::playback::Playback;
use crate::browser::platform::context::{AppContext, store};
use consensus_presentation::player::Player;
use consensus_presentation::view::{LaneView, View};
use consensus_simulation::scenario::Scenario;
use std::rc::Rc;

#[derive(Clone)]
pub(crate) struct PlayState {
    pub view: Rc<View>,
    pub scenario: Rc<Scenario>,
    pub suspended: SuspendedRun,
    pub deferred: Option<DeferredAction>,
    /// The number of events that a long replay has simulated so far.
    pub replayed_events: Option<u32>,
    /// The actions that wait for that replay, in their order.
    pub after_replay: Vec<yew::Callback<()>>,
}

store!(PlayState);

impl PlayState {
    /// Creates the player and this store, which receives the views that the player publishes.
    pub(crate) fn init(cx: &AppContext, autoplay: bool) {
        let playback = Playback::of(cx);
        cx.stores().init(|_| PlayState {
            view: Rc::new(playback.view()),
            scenario: Rc::new(playback.scenario()),
            suspended: SuspendedRun { playing: autoplay, ..SuspendedRun::default() },
            deferred: None,
            replayed_events: None,
            after_replay: Vec::new(),
        });
        playback.subscribe(cx.handler(|cx, view: Rc<View>| {
            if view != cx.get::<PlayState>().view {
                cx.update(|play: &mut PlayState| play.show(&view));
            }
        }));
    }

    fn show(&mut self, view: &View) {
        if view.clock.playing || view.hash != self.view.hash {
            self.deferred = None;
        }
        self.view = share_unchanged_parts(&self.view, view);
    }
}

/// The playground's run, saved while the visitor is on another screen.
#[derive(Clone, Default)]
pub(crate) struct SuspendedRun {
    /// `None` until the visitor has seen the playground.
    pub player: Option<Rc<Player>>,
    /// The link that identifies the run in the browser's history.
    pub link: Option<String>,
    pub playing: bool,
    /// Whether the player has loaded another run since this one was saved.
    pub replaced: bool,
}

/// An action that waits until its events have been simulated.
#[derive(Clone)]
pub(crate) struct DeferredAction {
    pub job: PlanningJob,
    pub resume: yew::Callback<()>,
}

/// Copies `new`, reusing the `Rc`s of `old` for unchanged parts, so that components can compare them by pointer.
fn share_unchanged_parts(old: &View, new: &View) -> Rc<View> {
    fn reuse<T: PartialEq>(old: &Rc<T>, new: &Rc<T>) -> Rc<T> {
        if old == new { old.clone() } else { new.clone() }
    }
    let share_lane = |(index, lane): (usize, &LaneView)| match old.lanes.get(index) {
        Some(old) => LaneView { view: share_unchanged_parts(&old.view, &lane.view), ..lane.clone() },
        None => lane.clone(),
    };
    Rc::new(View {
        headline: reuse(&old.headline, &new.headline),
        broken: if old.broken == new.broken { old.broken.clone() } else { new.broken.clone() },
        cluster: reuse(&old.cluster, &new.cluster),
        logs: reuse(&old.logs, &new.logs),
        picture: reuse(&old.picture, &new.picture),
        story: reuse(&old.story, &new.story),
        clock: reuse(&old.clock, &new.clock),
        properties: reuse(&old.properties, &new.properties),
        node: new.node.clone(),
        messages: reuse(&old.messages, &new.messages),
        log: reuse(&old.log, &new.log),
        hash: new.hash.clone(),
        held: new.held.clone(),
        held_after: new.held_after,
        lanes: new.lanes.iter().enumerate().map(share_lane).collect(),
    })
}
