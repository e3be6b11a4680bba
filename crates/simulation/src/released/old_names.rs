//! The released names of methods that have been renamed.

use crate::properties::{Conditions, Moment, Monitor, Newcomers, Property};
use crate::scenario::Condition;
use crate::simulation::{Adversary, Network, World};
use consensus_protocols::protocol::liars::ByzantineConfig;
use consensus_protocols::protocol::{NodeId, NodeSet};
use std::rc::Rc;

impl World {
    /// The former name of [`Self::set_adversary`].
    pub fn consult(&mut self, adversary: Rc<dyn Adversary>) {
        self.set_adversary(adversary);
    }

    /// The former name of [`Self::tolerated_faults`].
    pub fn faults(&self) -> Option<usize> {
        self.tolerated_faults()
    }

    /// The former name of [`Self::required_properties`].
    pub fn owed_properties(&self) -> Vec<Property> {
        self.required_properties()
    }

    /// The former name of [`Self::max_delivered_index`].
    pub fn frontier(&self) -> u64 {
        self.max_delivered_index()
    }

    /// The former name of [`Self::byzantine_nodes`].
    pub fn lying(&self) -> NodeSet {
        self.byzantine_nodes()
    }

    /// The former name of [`Self::byzantine_config`].
    pub fn liars(&self) -> &ByzantineConfig {
        self.byzantine_config()
    }

    /// The former name of [`Self::has_active_adversary`].
    pub fn is_held_up(&self) -> bool {
        self.has_active_adversary()
    }
}

impl Network {
    /// The former name of [`Self::is_fully_connected`].
    pub fn whole(&self) -> bool {
        self.is_fully_connected()
    }

    /// The former name of [`Self::record_arrival`].
    pub fn overtakes(&mut self, from: NodeId, to: NodeId, id: u32) -> bool {
        self.record_arrival(from, to, id)
    }

    /// The former name of [`Self::max_timely_delay_us`].
    pub fn late_after(&self) -> u64 {
        self.max_timely_delay_us()
    }
}

impl Monitor {
    /// The former name of [`Self::check_liveness`].
    pub fn judge(&mut self, moment: &Moment, conditions: &Conditions<'_>) {
        self.check_liveness(moment, conditions);
    }

    /// The former name of [`Self::check_liveness_with`].
    pub fn judge_with(&mut self, moment: &Moment, conditions: &Conditions<'_>, newcomers: Newcomers) {
        self.check_liveness_with(moment, conditions, newcomers);
    }
}

impl Condition {
    /// The former name of [`Self::depends_on_history`].
    pub fn looks_back(&self) -> bool {
        self.depends_on_history()
    }
}
