//! Shows a run from one node's point of view. That node, the *viewer*, sees each other node as it was after its latest
//! event in the viewer's causal past. A slow node and a crashed one therefore look the same.

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::{Event, EventKind, World};
use std::rc::Rc;

/// A cache of the past simulation states that the viewer knows of, so that they are not replayed for every frame.
#[derive(Default)]
pub struct KnownWorlds {
    /// The branch of the run's history for which the cache is valid.
    branch: usize,
    /// For each node its last known event, and the world after it.
    worlds: Vec<Option<(u32, Rc<World>)>>,
}

/// Access to the nodes' states, either as one node knows them or as they really are.
pub struct Perspective<'a> {
    world: &'a World,
    /// The viewer and the past states that it knows of, or `None` for the global view.
    viewer: Option<(NodeId, &'a KnownWorlds)>,
}

/// The age of what is known about a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LastSeen {
    /// Its current state is known.
    Now,
    /// Its state some milliseconds ago is known.
    Ago(u64),
    /// No message has come from it.
    Never,
}

impl<'a> Perspective<'a> {
    /// Returns the global view, in which every node's current state is visible.
    pub fn everything(world: &'a World) -> Perspective<'a> {
        Perspective { world, viewer: None }
    }

    /// Returns the perspective of `viewer`, or the global view for `None`. Updates the cache `known`.
    pub fn of(session: &'a Session, viewer: Option<NodeId>, known: &'a mut KnownWorlds) -> Perspective<'a> {
        let Some(viewer) = viewer else { return Perspective::everything(session.world()) };
        if known.branch != session.branch() {
            *known = KnownWorlds { branch: session.branch(), worlds: Vec::new() };
        }
        let last_events = session.known(viewer);
        known.worlds.resize(last_events.len(), None);
        for (last, slot) in last_events.into_iter().zip(&mut known.worlds) {
            if slot.as_ref().map(|(event, _)| *event) != last {
                *slot = last.map(|event| (event, Rc::new(session.at(event + 1))));
            }
        }
        Perspective { world: session.world(), viewer: Some((viewer, known)) }
    }

    /// Returns the node whose knowledge this is; `None` if everything is known.
    pub fn viewer(&self) -> Option<NodeId> {
        self.viewer.map(|(viewer, _)| viewer)
    }

    /// Returns the current world.
    pub fn world(&self) -> &'a World {
        self.world
    }

    /// Returns the simulation state from which to read `node`, or `None` if the viewer knows nothing about it.
    pub fn at(&self, node: NodeId) -> Option<&'a World> {
        match self.viewer {
            Some((viewer, known)) if viewer != node => {
                known.worlds.get(node.index())?.as_ref().map(|(_, world)| &**world)
            }
            _ => Some(self.world),
        }
    }

    /// Returns the age of what is known about `node` at the moment `shown`, µs.
    pub(crate) fn last_seen(&self, node: NodeId, shown: u64) -> LastSeen {
        match self.viewer {
            Some((viewer, _)) if viewer != node => match self.at(node) {
                Some(world) => LastSeen::Ago(shown.saturating_sub(world.now()) / 1000),
                None => LastSeen::Never,
            },
            _ => LastSeen::Now,
        }
    }

    /// Returns the time since a message from `node` last reached the viewer. `seen` is the result of
    /// `Perspective::last_seen`, which also counts news that came through other nodes.
    pub fn last_heard(&self, node: NodeId, seen: LastSeen) -> LastSeen {
        let (LastSeen::Ago(age_ms), Some(known)) = (seen, self.at(node)) else { return seen };
        let shown = (known.now() + age_ms * 1000).max(self.world.now());
        let is_from_node =
            |event: &&Event| event.kind == EventKind::Arrive && Some(event.node) == self.viewer() && event.peer == node;
        match self.world.trace().events.iter().rfind(is_from_node) {
            Some(arrival) => LastSeen::Ago((shown - arrival.at) / 1000),
            None => LastSeen::Never,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_simulation::scenario::Verb;

    fn session() -> Session {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        session
    }

    /// Returns what n1 knows about n0: its role, and the length of its log.
    fn seen(session: &Session) -> Option<(&'static str, u64)> {
        let mut cache = KnownWorlds::default();
        let perspective = Perspective::of(session, Some(NodeId(1)), &mut cache);
        perspective
            .at(NodeId(0))
            .and_then(|world| world.cluster().summary(NodeId(0)))
            .map(|view| (view.role, view.last))
    }

    #[test]
    fn nothing_is_known_before_the_first_message() {
        let mut session = session();
        session.seek(5);
        assert_eq!(seen(&session), None);
    }

    #[test]
    fn slow_disconnected_and_crashed_nodes_look_the_same() {
        let mut views = Vec::new();
        for verb in [
            Verb::Crash { node: NodeId(0) },
            Verb::Pause { node: NodeId(0) },
            Verb::Cut { from: NodeId(0), to: NodeId(1) },
        ] {
            let mut session = session();
            session.perform(verb);
            // Earlier messages of n0 have arrived by then.
            session.step_until(500, |world| world.now() > setup::OPENING_US + 20_000);
            assert!(session.world().now() > setup::OPENING_US);
            views.push(seen(&session));
        }
        assert!(views[0].is_some_and(|(role, _)| role != "down"));
        assert_eq!((views[0], views[0]), (views[1], views[2]));
    }

    #[test]
    fn a_node_is_known_as_it_was() {
        let session = session();
        let known = session.known(NodeId(1));
        let event = known[0].expect("a message came from n0");
        assert!(session.past(known[1].unwrap()).unwrap().contains(&event), "it is in the causal past of n1");
        assert!(session.at(event + 1).now() < session.world().now());
        assert_eq!(
            known[1],
            (0..session.world().events()).rev().find(|at| {
                let event = session.world().trace().events[*at as usize];
                event.node == NodeId(1) && event.kind.local()
            })
        );
    }
}
