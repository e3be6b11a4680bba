//! The released names of methods that have been renamed.

use crate::properties::{Conditions, Moment, Monitor, Newcomers, Property};
use crate::simulation::{Adversary, Network, World};
use consensus_protocols::protocol::NodeId;
use std::rc::Rc;

impl World {
    /// The released name of [`Self::set_adversary`].
    pub fn consult(&mut self, adversary: Rc<dyn Adversary>) {
        self.set_adversary(adversary);
    }

    /// The released name of [`Self::tolerated_faults`].
    pub fn faults(&self) -> Option<usize> {
        self.tolerated_faults()
    }

    /// The released name of [`Self::required_properties`].
    pub fn owed_properties(&self) -> Vec<Property> {
        self.required_properties()
    }
}

impl Network {
    /// The released name of [`Self::is_fully_connected`].
    pub fn whole(&self) -> bool {
        self.is_fully_connected()
    }

    /// The released name of [`Self::record_arrival`].
    pub fn overtakes(&mut self, from: NodeId, to: NodeId, id: u32) -> bool {
        self.record_arrival(from, to, id)
    }
}

impl Monitor {
    /// The released name of [`Self::check_liveness`].
    pub fn judge(&mut self, moment: &Moment, conditions: &Conditions<'_>) {
        self.check_liveness(moment, conditions);
    }

    /// The released name of [`Self::check_liveness_with`].
    pub fn judge_with(&mut self, moment: &Moment, conditions: &Conditions<'_>, newcomers: Newcomers) {
        self.check_liveness_with(moment, conditions, newcomers);
    }
}
