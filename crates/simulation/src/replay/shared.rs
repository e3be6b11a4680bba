//! Adds to a replay the actions that the user takes in all lanes at once.

use super::{FaultReplay, Omission, StepRole, named_nodes, sides};
use crate::scenario::side_by_side::SharedAction;
use crate::scenario::{Action, Step, Verb};
use crate::simulation::{Options, World};
use consensus_protocols::protocol::{NodeSet, SettingsError};
use std::sync::Arc;

impl FaultReplay {
    /// Adds an action after the steps that are due by its time. It is omitted if the cluster lacks one of its nodes.
    pub fn add(&mut self, SharedAction { at_us, verb, leader }: SharedAction) {
        let nodes = NodeSet::all(self.scenario.nodes.into());
        if !named_nodes(&verb).difference(nodes).is_empty() {
            return self.omissions.push(Omission::Action { at_us, action: Action::Step(verb) });
        }
        let script = &mut self.scenario.script;
        let index = script.partition_point(|step| step.at_us <= Some(at_us));
        script.insert(index, Step { at_us: Some(at_us), verb: verb.clone(), optional: true });
        self.roles.steps.push(StepRole { at_us, verb, leader: leader.filter(|leader| nodes.contains(*leader)) });
    }

    /// Turns each crash into a pause, and each restart into the end of that pause.
    pub fn pause_instead_of_crashing(&mut self) {
        let script = self.scenario.script.iter_mut().map(|step| &mut step.verb);
        for verb in script.chain(self.roles.steps.iter_mut().map(|role| &mut role.verb)) {
            match *verb {
                Verb::Crash { node } => *verb = Verb::Pause { node },
                Verb::Restart { node, .. } => *verb = Verb::Resume { node },
                _ => {}
            }
        }
    }

    /// Returns the action that is `verb` in this replay at the time `at_us`, and hits the same roles in any other.
    pub fn share(&self, at_us: u64, verb: &Verb) -> Result<SharedAction, SettingsError> {
        let options = Options { trace: false, properties: false };
        let mut world = World::new(Arc::new(self.scenario.clone()), Arc::default(), options)?;
        world.follow_roles(&self.roles);
        while world.next_at().is_some_and(|next| next <= at_us) && world.step() {}
        let (mut verb, leader) = world.unbind(verb);
        // The largest side stays unlisted, so that it gets the further nodes of a larger cluster.
        if let Verb::Partition { groups } = &mut verb
            && let [smaller @ .., _] = &sides(groups, self.scenario.nodes)[..]
            && !smaller.is_empty()
        {
            *groups = smaller.to_vec();
        }
        Ok(SharedAction { at_us, verb, leader })
    }
}
