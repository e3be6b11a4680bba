//! Shows the algorithm, and moves the cursor by its steps and lines.

use super::Player;
use crate::algorithm::{self, Access, Algorithm, Reason};
use crate::state::origin::is_broken_variant;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocol::pseudocode::Rule;
use consensus_engine::session::Session;

/// The number of events within which a line must apply. An adversary takes far longer for each event.
const SEARCHED_EVENTS: u32 = 20_000;
const SEARCHED_ADVERSARY_EVENTS: u32 = 300;

/// Where a line applies, seen from the cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineFound {
    Later,
    /// It does not apply again soon, but it did before.
    Earlier,
    /// The cursor has stayed where it was.
    Nowhere,
}

impl Player {
    fn access(&self) -> Access {
        match &self.task.challenge {
            None => Access::Full,
            Some(challenge) if !is_broken_variant(&challenge.scenario) => Access::Fixed,
            Some(_) => Access::Concealed,
        }
    }

    /// Returns the node whose steps are shown. A node's own view of the run has no steps of other nodes.
    fn followed(&self, node: Option<NodeId>) -> Option<NodeId> {
        self.options.perspective.or(node)
    }

    /// Returns the pseudocode with the last step, of `node` if one is given. Returns `None` if the protocol has no pseudocode.
    pub fn algorithm(&self, node: Option<NodeId>) -> Option<Algorithm> {
        Algorithm::of(&self.session, self.followed(node), self.access())
    }

    /// Returns why the node of `event` did what it did, as far as a challenge lets that be seen.
    pub fn reasons(&self, event: u32) -> Vec<Reason> {
        let step = Algorithm::at(&self.session, Some(event), self.access()).and_then(|algorithm| algorithm.step);
        step.map_or_else(Vec::new, |step| step.reasons)
    }

    /// Goes to the next event in which a handler runs, at `node` if one is given. Without one, the cursor stays.
    pub fn next_step_of(&mut self, node: Option<NodeId>) {
        let node = self.followed(node);
        self.navigate(|session| {
            let start = session.world().events();
            for number in start..start + limit(session) {
                if session.next_at().is_none() || !session.step() {
                    break;
                }
                if algorithm::handled_at(session.world(), number, node) {
                    return;
                }
            }
            session.seek(start);
        });
    }

    /// Goes back to the step before the one that is shown, of `node` if one is given.
    pub fn previous_step_of(&mut self, node: Option<NodeId>) {
        let node = self.followed(node);
        self.navigate(|session| {
            let shown = algorithm::last_handled(session.world(), node);
            if let Some(event) = shown.and_then(|shown| algorithm::handled_before(session.world(), shown, node)) {
                session.seek(event + 1);
            }
        });
    }

    /// Goes to the next event in which the line `id` applies, at `node` if one is given, or else to an earlier one. A line that
    /// is struck out applies where the node departs from it.
    pub fn run_to_line(&mut self, id: &str, node: Option<NodeId>) -> LineFound {
        let (node, scenario) = (self.followed(node), self.session.scenario());
        let code = if self.access() == Access::Concealed { None } else { scenario.protocol.pseudocode() };
        let Some((_, line)) = code.and_then(|code| code.lines().find(|(_, line)| line.id() == id)) else {
            return LineFound::Nowhere;
        };
        let struck = line.variants().any(|variant| variant == scenario.variant);
        let wanted = |rule: &Rule| line.has(rule) && (!struck || rule.variant.is_some());
        self.navigate(|session| {
            let (start, limit) = (session.world().events(), limit(session));
            if seek_rule(session, start + limit, node, wanted) {
                return LineFound::Later;
            }
            session.seek(start.saturating_sub(limit));
            if seek_rule(session, start, node, wanted) {
                return LineFound::Earlier;
            }
            session.seek(start);
            LineFound::Nowhere
        })
    }
}

fn limit(session: &Session) -> u32 {
    if session.world().network().adversarial() { SEARCHED_ADVERSARY_EVENTS } else { SEARCHED_EVENTS }
}

/// Moves the cursor behind the next event before `end` that applies a `wanted` rule. Returns whether there is one.
fn seek_rule(session: &mut Session, end: u32, node: Option<NodeId>, wanted: impl Fn(&Rule) -> bool) -> bool {
    while let Some(event) = session.next_applying(end.saturating_sub(session.world().events()), &wanted) {
        session.seek(event + 1);
        if algorithm::handled_at(session.world(), event, node) {
            return true;
        }
    }
    false
}
