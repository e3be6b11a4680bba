//! Reads the state of each direction of each link: cut, slow or lossy.

use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::english::percent;
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::scenario::{Lateness, Model};
use consensus_simulation::simulation::World;
use consensus_views::english::{self, short_seconds};
use consensus_views::state::cluster::Cluster;
use consensus_views::state::run;

const ALL_PPM: u32 = 1_000_000;

/// A script with more commands needs the width for its logs.
const MAX_SHORT_LOG: usize = 5;

/// How long the messages on a link take.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Delay {
    #[default]
    Timely,
    /// Messages can be late on every link.
    Unstable,
    /// This link, or a node at one of its ends, was slowed down.
    Slowed,
}

/// The state of one direction of a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinkState {
    pub is_cut: bool,
    pub delay: Delay,
    pub is_lossy: bool,
}

/// A direction of a link whose messages take longer than others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct SlowLink {
    from: NodeId,
    to: NodeId,
    by_us: u64,
}

/// The state of the network. The default is a healthy one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Links {
    /// The directions that are cut within a side of the network.
    cuts: Vec<(NodeId, NodeId)>,
    slow_links: Vec<SlowLink>,
    /// The nodes all of whose links are slow.
    slow_nodes: NodeSet,
    /// Whether messages can be late on every link.
    is_unstable: bool,
    /// The delays of an unstable network, if a step has set them.
    lateness: Option<Lateness>,
    loss_ppm: u32,
    has_adversary: bool,
    /// Whether the adversary may hold a message for longer than Δ.
    is_adversary_unbounded: bool,
    /// Whether messages wait as cards in a run whose logs need little space. It changes only with *Take over*.
    pub(crate) needs_room: bool,
}

impl Links {
    /// Returns the present state. A single node cannot observe it, so all links look healthy from its perspective.
    pub fn of(world: &World, cluster: &Cluster) -> Links {
        if cluster.perspective.is_some() {
            return Links::default();
        }
        let network = world.network();
        let config = network.config();
        let has_adversary = world.has_active_adversary();
        let has_random_delays = !network.manual();
        let may_lose = config.model == Model::Asynchronous || world.is_unstable();
        // A step can postpone GST only to permit loss, and keep the usual delays.
        let exceeds_usual_delays =
            |late: Lateness| config.model == Model::Asynchronous || late.max_us > config.delta_us;
        // An adversary postpones GST, but it is the adversary that makes messages late then.
        let is_unstable = network.lateness().map_or(world.is_unstable() && !has_adversary, exceeds_usual_delays);
        let scripted_commands = world.scenario().script.iter().filter(|step| step.verb.is_proposal()).count();
        Links {
            needs_room: config.scheduler == Scheduler::Manual && scripted_commands <= MAX_SHORT_LOG,
            cuts: cluster.cuts.clone(),
            slow_links: network.slow_links().iter().map(|&(from, to, by_us)| SlowLink { from, to, by_us }).collect(),
            slow_nodes: run::nodes(world).filter(|node| network.slowness(*node, *node) > 0).collect(),
            is_unstable: is_unstable && has_random_delays,
            lateness: network.lateness().filter(|late| exceeds_usual_delays(*late)),
            loss_ppm: if may_lose { config.loss_ppm } else { 0 },
            has_adversary,
            is_adversary_unbounded: world.has_unbounded_adversary(),
        }
    }

    /// Returns the state of the direction from `from` to `to`.
    pub fn state(&self, from: NodeId, to: NodeId) -> LinkState {
        let has_slow_end = self.slow_nodes.contains(from) || self.slow_nodes.contains(to);
        let delay = if has_slow_end || self.slow_links.iter().any(|link| (link.from, link.to) == (from, to)) {
            Delay::Slowed
        } else if self.is_unstable {
            Delay::Unstable
        } else {
            Delay::Timely
        };
        LinkState { is_cut: self.cuts.contains(&(from, to)), delay, is_lossy: self.loss_ppm > 0 }
    }

    pub(crate) fn has_cut(&self) -> bool {
        !self.cuts.is_empty()
    }

    /// Returns whether a single link or node was slowed down.
    pub(crate) fn has_slowed_link(&self) -> bool {
        !self.slow_links.is_empty() || !self.slow_nodes.is_empty()
    }

    /// Returns the labels for what is wrong with all links, the longest first. There are none if nothing is.
    pub(crate) fn captions(&self) -> Vec<String> {
        let loss = percent(self.loss_ppm).replace(' ', "\u{a0}");
        let is_lossy = self.loss_ppm > 0;
        let delays = match self.lateness {
            _ if self.is_adversary_unbounded => {
                ["Messages are held at the bars".to_owned(), "messages held".to_owned()]
            }
            _ if self.has_adversary => ["Messages are held for up to Δ".to_owned(), "held up to Δ".to_owned()],
            Some(Lateness { share_ppm: ALL_PPM.., .. }) => ["Every link is slow".to_owned(), "all slow".to_owned()],
            _ if self.is_unstable => ["Any message can be late".to_owned(), "often late".to_owned()],
            _ if is_lossy => return vec![format!("Every link loses {loss}"), format!("{loss} lost")],
            _ => return Vec::new(),
        };
        if is_lossy {
            let [long, short] = delays;
            return vec![
                format!("{long}; {loss} of messages lost"),
                format!("{short}, {loss} lost"),
                format!("{loss} lost"),
            ];
        }
        delays.into()
    }

    /// Describes the links that are not healthy, for screen readers. The name of a slow node says that it is slow.
    pub fn describe(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        if self.has_adversary {
            sentences.push("An adversary holds messages back on the links.".to_owned());
        }
        if self.is_unstable {
            sentences.push("Messages can be late on every link.".to_owned());
        }
        if self.loss_ppm > 0 {
            sentences.push(format!("Every link loses {} of its messages.", percent(self.loss_ppm)));
        }
        let senders: NodeSet = self.cuts.iter().map(|(from, _)| *from).collect();
        for sender in senders.iter() {
            let receivers: NodeSet = self.cuts.iter().filter(|(from, _)| *from == sender).map(|(_, to)| *to).collect();
            let (links, are) = if receivers.len() == 1 { ("link", "is") } else { ("links", "are") };
            sentences.push(format!("The {links} from {sender} to {} {are} cut.", english::nodes(receivers)));
        }
        for SlowLink { from, to, by_us } in &self.slow_links {
            sentences.push(format!("The link from {from} to {to} is slower by {}.", short_seconds(*by_us)));
        }
        sentences
    }
}
