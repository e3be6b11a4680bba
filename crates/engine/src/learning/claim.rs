//! The claim that a challenge is impossible, and the searches that examine it.
//!
//! A search supports the claim only for the kinds of moves that it tries. So the bounds of the challenge are widened to one
//! move of each kind that the challenge allows. If that search is inconclusive, the challenge's own bounds decide, and the
//! verdict says what they leave out.

use super::challenge::{Challenge, Solution};
use consensus_checker::checker::request::CheckRequest;
use consensus_checker::checker::{StopReason, answer, answer_report};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::fields::list;
use consensus_simulation::scenario::{Model, Scenario, Scheduler};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The first word of a verdict that neither supports nor refutes the claim.
pub(super) const INCONCLUSIVE: &str = "Inconclusive";

/// The searches that examine the claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The first one that is conclusive decides.
    pub searches: Vec<ClaimSearch>,
    /// For the author: the kinds of moves that the challenge allows and its bounds leave out, in one sentence.
    pub mismatch: Option<String>,
}

/// One search for a run that reaches the goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimSearch {
    /// The text that [`CheckRequest::from_json`] reads.
    pub request: String,
    /// Its bounds: "crashes: 1 · Retry timeouts of a node: 0".
    pub bounds: String,
    /// The kinds of moves that the challenge allows and the search does not try.
    pub left_out: Vec<String>,
}

/// Whether the claim stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimVerdict {
    /// Whether a search has seen every state within its bounds, and none that reaches the goal.
    pub met: bool,
    /// What was shown, and within which bounds.
    pub sentence: String,
}

impl ClaimVerdict {
    /// Returns the verdict of a search that could not start or has crashed.
    pub fn failed(cause: &str) -> ClaimVerdict {
        ClaimVerdict { met: false, sentence: format!("{INCONCLUSIVE}. {cause}") }
    }
}

/// A kind of move that the bounds leave out, and the field of a request that lets it in.
struct Gap {
    moves: &'static str,
    field: &'static str,
    value: Value,
}

impl Claim {
    /// Plans the searches. Returns `None` if the challenge has a solution. An error is one sentence.
    pub fn of(challenge: &Challenge) -> Result<Option<Claim>, String> {
        let Solution::Impossible { request } = &challenge.solution else { return Ok(None) };
        let gaps = gaps(challenge, &CheckRequest::from_json(request, &challenge.scenario)?);
        let search = |request: String, gaps: &[Gap]| {
            let bounds = CheckRequest::from_json(&request, &challenge.scenario)?.question.bounds;
            let bounds = answer_report::bounds_in_words(&challenge.scenario, &bounds);
            let left_out = gaps.iter().map(|gap| gap.moves.to_owned()).chain(beyond_the_checker(challenge)).collect();
            Ok::<_, String>(ClaimSearch { request, bounds, left_out })
        };
        let own = search(request.clone(), &gaps)?;
        let mismatch = (!own.left_out.is_empty()).then(|| {
            let moves: Vec<&str> = own.left_out.iter().map(String::as_str).collect();
            format!("the challenge allows {}, which the bounds in \"impossible\" leave out", list(&moves))
        });
        if gaps.is_empty() {
            return Ok(Some(Claim { searches: vec![own], mismatch }));
        }
        let mut widened: Value = serde_json::from_str(request).map_err(|error| error.to_string())?;
        gaps.into_iter().for_each(|gap| widened[gap.field] = gap.value);
        Ok(Some(Claim { searches: vec![search(widened.to_string(), &[])?, own], mismatch }))
    }

    /// Returns the verdict after the search with this number has ended, or `None` if the next search must decide.
    pub fn verdict_after(&self, number: usize, ended: Option<StopReason>) -> Option<ClaimVerdict> {
        let ClaimSearch { bounds, left_out, .. } = self.searches.get(number)?;
        let left_out: Vec<&str> = left_out.iter().map(String::as_str).collect();
        let sentence = match ended {
            Some(StopReason::Exhausted) if left_out.is_empty() => {
                format!("The checker found no counterexample within its bounds ({bounds}).")
            }
            Some(StopReason::Exhausted) => format!(
                "The checker found no counterexample within its bounds ({bounds}). It left out {}, which the challenge \
                 allows.",
                list(&left_out)
            ),
            Some(StopReason::Found) => "The checker found a run that reaches the goal.".to_owned(),
            _ if number + 1 < self.searches.len() => return None,
            _ => format!("{INCONCLUSIVE}: the checker reached a bound before it had seen every state."),
        };
        Some(ClaimVerdict { met: ended == Some(StopReason::Exhausted), sentence })
    }

    /// Runs the searches on up to `threads` threads. An error is one sentence.
    pub fn examine(&self, scenario: &Scenario, threads: usize) -> Result<ClaimVerdict, String> {
        for (number, search) in self.searches.iter().enumerate() {
            let CheckRequest { question, order, bounds } = CheckRequest::from_json(&search.request, scenario)?;
            let ended = answer::ask(scenario, &question, order, bounds, threads)?.progress.ended;
            if let Some(verdict) = self.verdict_after(number, ended) {
                return Ok(verdict);
            }
        }
        Err("a claim needs a search".to_owned())
    }
}

/// Returns the kinds of moves that the challenge allows and a wider `request` would try.
fn gaps(challenge: &Challenge, request: &CheckRequest) -> Vec<Gap> {
    let (scenario, bounds) = (&challenge.scenario, &request.question.bounds);
    let allows = |verb| challenge.allow.contains(&verb);
    let may_break = |assumption| !challenge.keep.contains(&assumption);
    let fires = allows("fire") || scenario.network.scheduler != Scheduler::Manual;
    let crashes = allows("crash") && challenge.limits.crashes != Some(0);
    let restarts = crashes && allows("restart") && (scenario.protocol.restarts || may_break(Assumption::CrashStop));
    let no_timeouts = !NodeId::all(scenario.nodes.into()).any(|node| bounds.fires_at(node));
    let all = [
        (fires && no_timeouts, "timeouts", "timeouts", json!(1)),
        (crashes && bounds.crashes == 0, "crashes", "crashes", json!(1)),
        (restarts && !scenario.protocol.restarts && !bounds.restarts, "restarts", "restarts", json!(true)),
        (
            restarts && may_break(Assumption::StableStorage) && bounds.lost_disks == 0,
            "lost disks",
            "lost_disks",
            json!(1),
        ),
    ];
    all.into_iter()
        .filter(|(missing, ..)| *missing)
        .map(|(_, moves, field, value)| Gap { moves, field, value })
        .collect()
}

/// Returns the kinds of moves that the challenge allows and no search tries.
fn beyond_the_checker(challenge: &Challenge) -> Vec<String> {
    let Scenario { network, protocol, clients, .. } = &challenge.scenario;
    let allows = |verbs: &[&str]| verbs.iter().any(|verb| challenge.allow.contains(verb));
    // In the synchronous model, the search delivers each message once and in its round. Queues lose and repeat nothing.
    let in_rounds = network.model == Model::Synchronous;
    let reliable = in_rounds || protocol.fifo_channels;
    let all = [
        (allows(&["propose"]) || clients.is_some(), "requests beyond those of the script"),
        (reliable && allows(&["drop", "cut", "partition"]), "lost messages"),
        (reliable && allows(&["duplicate"]), "duplicated messages"),
        (in_rounds && allows(&["delay", "hold", "slow", "pause"]), "late messages"),
        (network.model != Model::Asynchronous && allows(&["skew"]), "clock skew"),
    ];
    all.into_iter().filter(|(missing, _)| *missing).map(|(_, moves)| moves.to_owned()).collect()
}
