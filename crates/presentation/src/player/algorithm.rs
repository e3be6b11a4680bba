//! Lets the pseudocode panel drive the player like a debugger: step from one handler call to the next, or run to a
//! line. A *step* is an event in which a node runs a handler, and the *cursor* is the current position in the run.

use super::Player;
use consensus_engine::session::Session;
use consensus_narration::algorithm::{self, Access, Algorithm, Reason};
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocol::pseudocode::Rule;
use consensus_views::state::origin::is_broken_variant;

/// The maximum number of events to search for a step or a line.
const SEARCHED_EVENTS: u32 = 20_000;
/// The limit under the adversarial scheduler, whose events take far longer to compute.
const SEARCHED_ADVERSARY_EVENTS: u32 = 300;

/// Where the search found an event that executes a pseudocode line, relative to the cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineFound {
    Later,
    /// The line is not executed again soon, but it was before.
    Earlier,
    /// No such event was found, and the cursor has not moved.
    Nowhere,
}

impl Player {
    /// Returns how much of the pseudocode the current challenge lets the visitor see and change.
    fn access(&self) -> Access {
        match &self.task.challenge {
            None if self.session.scenario().hides_variant() => Access::Concealed,
            None => Access::Full,
            Some(challenge) if !is_broken_variant(&challenge.scenario) => Access::Fixed,
            Some(_) => Access::Concealed,
        }
    }

    /// Returns the node whose steps are shown. If the run is seen from one node's perspective, that overrides `node`.
    fn followed_node(&self, node: Option<NodeId>) -> Option<NodeId> {
        self.options.perspective.or(node)
    }

    /// Returns the pseudocode with the last step (of `node`, if given), or `None` if the protocol has no pseudocode.
    pub fn algorithm(&self, node: Option<NodeId>) -> Option<Algorithm> {
        Algorithm::of(&self.session, self.followed_node(node), self.access())
    }

    /// Returns the reasons for a node's actions in `event`, except those that the current challenge hides.
    pub fn reasons(&self, event: u32) -> Vec<Reason> {
        let step = Algorithm::at(&self.session, Some(event), self.access()).and_then(|algorithm| algorithm.step);
        step.map_or_else(Vec::new, |step| step.reasons)
    }

    /// Goes to the next event in which a handler runs, at `node` if one is given. Without one, the cursor stays.
    pub fn next_step_of(&mut self, node: Option<NodeId>) {
        let node = self.followed_node(node);
        self.navigate(|session| {
            let start = session.world().events();
            for event in start..start + search_limit(session) {
                if session.next_at().is_none() || !session.step() {
                    break;
                }
                if algorithm::handled_at(session.world(), event, node) {
                    return;
                }
            }
            session.seek(start);
        });
    }

    /// Goes back to the step before the one that is shown, of `node` if one is given.
    pub fn previous_step_of(&mut self, node: Option<NodeId>) {
        let node = self.followed_node(node);
        self.navigate(|session| {
            let shown = algorithm::last_handled(session.world(), node);
            if let Some(event) = shown.and_then(|shown| algorithm::handled_before(session.world(), shown, node)) {
                session.seek(event + 1);
            }
        });
    }

    /// Goes to the next event that executes the line `id` (at `node`, if given), or else to an earlier one. If a broken
    /// variant omits the line, the search is for an event in which the node deviates from it.
    pub fn run_to_line(&mut self, id: &str, node: Option<NodeId>) -> LineFound {
        if self.access() == Access::Concealed {
            return LineFound::Nowhere;
        }
        let node = self.followed_node(node);
        let scenario = self.session.scenario();
        let code = scenario.protocol.pseudocode();
        let Some((_, line)) = code.and_then(|code| code.lines().find(|(_, line)| line.id() == id)) else {
            return LineFound::Nowhere;
        };
        let is_omitted = line.variants().any(|variant| variant == scenario.variant);
        let wanted = |rule: &Rule| line.has(rule) && (!is_omitted || rule.variant.is_some());
        self.navigate(|session| {
            let start = session.world().events();
            let search_limit = search_limit(session);
            if seek_rule(session, start + search_limit, node, wanted) {
                return LineFound::Later;
            }
            session.seek(start.saturating_sub(search_limit));
            if seek_rule(session, start, node, wanted) {
                return LineFound::Earlier;
            }
            session.seek(start);
            LineFound::Nowhere
        })
    }
}

fn search_limit(session: &Session) -> u32 {
    if session.world().network().adversarial() { SEARCHED_ADVERSARY_EVENTS } else { SEARCHED_EVENTS }
}

/// Moves the cursor just after the next event before `end` that applies a `wanted` rule. Returns whether there is one.
fn seek_rule(session: &mut Session, end: u32, node: Option<NodeId>, wanted: impl Fn(&Rule) -> bool) -> bool {
    while let Some(event) = session.next_applying(end.saturating_sub(session.world().events()), &wanted) {
        session.seek(event + 1);
        if algorithm::handled_at(session.world(), event, node) {
            return true;
        }
    }
    false
}
