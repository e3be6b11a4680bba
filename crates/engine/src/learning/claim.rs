//! Uses the model checker to verify a learner's claim that the goal of a challenge is impossible to reach.
//!
//! A search supports the claim only for the kinds of moves (crashes, timeouts and so on) that it explores. The author's
//! search bounds are therefore first widened to include one move of each kind that the challenge allows. If that search
//! is inconclusive, the original bounds are used, and the verdict lists the moves that they omit.

use super::challenge::{Challenge, Solution};
use super::error::ClaimError;
use consensus_checker::checker::cluster::runs_in_rounds;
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
    /// The searches in the order in which they run. The first conclusive one decides.
    pub searches: Vec<ClaimSearch>,
    /// A warning for the author, if the challenge allows kinds of moves that its search bounds omit.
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

/// The result of checking a claim.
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

/// A kind of move that the challenge allows but its search bounds omit.
struct MissingMoves {
    /// The name of these moves in messages.
    moves: &'static str,
    /// The field of the check request that enables them.
    field: &'static str,
    /// The smallest value of `field` that does so.
    value: Value,
}

impl Claim {
    /// Plans the searches. Returns `None` if the challenge has a solution.
    pub fn of(challenge: &Challenge) -> Result<Option<Claim>, ClaimError> {
        let Solution::Impossible { request } = &challenge.solution else { return Ok(None) };
        let missing_kinds = missing_moves(challenge, &CheckRequest::from_json(request, &challenge.scenario)?);

        let original = plan_search(challenge, request.clone(), &missing_kinds)?;
        let mismatch = if original.left_out.is_empty() {
            None
        } else {
            let moves: Vec<&str> = original.left_out.iter().map(String::as_str).collect();
            Some(format!("the challenge allows {}, which the bounds in \"impossible\" leave out", list(&moves)))
        };
        if missing_kinds.is_empty() {
            return Ok(Some(Claim { searches: vec![original], mismatch }));
        }

        let mut widened: Value = serde_json::from_str(request)?;
        for missing in missing_kinds {
            widened[missing.field] = missing.value;
        }
        Ok(Some(Claim { searches: vec![plan_search(challenge, widened.to_string(), &[])?, original], mismatch }))
    }

    /// Returns the verdict after the search at `index` has ended, or `None` if the next search must decide.
    pub fn verdict_after(&self, index: usize, ended: Option<StopReason>) -> Option<ClaimVerdict> {
        let ClaimSearch { bounds, left_out, .. } = self.searches.get(index)?;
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
            _ if index + 1 < self.searches.len() => return None,
            _ => format!("{INCONCLUSIVE}: the checker reached a bound before it had seen every state."),
        };
        Some(ClaimVerdict { met: ended == Some(StopReason::Exhausted), sentence })
    }

    /// Runs the searches on up to `threads` threads, and returns the verdict.
    pub fn examine(&self, scenario: &Scenario, threads: usize) -> Result<ClaimVerdict, ClaimError> {
        for (index, search) in self.searches.iter().enumerate() {
            let CheckRequest { question, order, bounds } = CheckRequest::from_json(&search.request, scenario)?;
            let ended = answer::try_ask(scenario, &question, order, bounds, threads)?.progress.ended;
            if let Some(verdict) = self.verdict_after(index, ended) {
                return Ok(verdict);
            }
        }
        Err(ClaimError::NoSearch)
    }
}

/// Describes the search for `request`, whose bounds omit `missing_kinds`.
fn plan_search(
    challenge: &Challenge,
    request: String,
    missing_kinds: &[MissingMoves],
) -> Result<ClaimSearch, ClaimError> {
    let bounds = CheckRequest::from_json(&request, &challenge.scenario)?.question.bounds;
    let mut left_out: Vec<String> = missing_kinds.iter().map(|missing| missing.moves.to_owned()).collect();
    left_out.extend(unsupported_moves(challenge));
    Ok(ClaimSearch { request, bounds: answer_report::bounds_in_words(&challenge.scenario, &bounds), left_out })
}

/// Returns the kinds of moves that the challenge allows and a wider `request` would try.
fn missing_moves(challenge: &Challenge, request: &CheckRequest) -> Vec<MissingMoves> {
    let scenario = &challenge.scenario;
    let bounds = &request.question.bounds;
    let allows = |verb| challenge.allow.contains(&verb);
    let may_break = |assumption| !challenge.keep.contains(&assumption);
    let can_time_out = allows("fire") || scenario.network.scheduler != Scheduler::Manual;
    let can_crash = allows("crash") && challenge.limits.crashes != Some(0);
    let can_restart =
        can_crash && allows("restart") && (scenario.protocol.restarts || may_break(Assumption::CrashStop));
    let no_timeouts = !NodeId::all(scenario.nodes.into()).any(|node| bounds.fires_at(node));
    let mut missing = Vec::new();
    if can_time_out && no_timeouts {
        missing.push(MissingMoves { moves: "timeouts", field: "timeouts", value: json!(1) });
    }
    if can_crash && bounds.crashes == 0 {
        missing.push(MissingMoves { moves: "crashes", field: "crashes", value: json!(1) });
    }
    // Only a crash-stop protocol needs restarts to be enabled explicitly.
    if can_restart && !scenario.protocol.restarts && !bounds.restarts {
        missing.push(MissingMoves { moves: "restarts", field: "restarts", value: json!(true) });
    }
    if can_restart && may_break(Assumption::StableStorage) && bounds.lost_disks == 0 {
        missing.push(MissingMoves { moves: "lost disks", field: "lost_disks", value: json!(1) });
    }
    missing
}

/// Returns the kinds of moves that the challenge allows and no search tries.
fn unsupported_moves(challenge: &Challenge) -> Vec<String> {
    let Scenario { network, protocol, clients, .. } = &challenge.scenario;
    let allows = |verbs: &[&str]| verbs.iter().any(|verb| challenge.allow.contains(verb));
    // In the synchronous model, the search delivers each message once and in its round. FIFO channels neither lose nor
    // duplicate messages.
    let in_rounds = runs_in_rounds(&challenge.scenario);
    let reliable = in_rounds || protocol.fifo_channels;
    let kinds = [
        (allows(&["propose"]) || clients.is_some(), "requests beyond those of the script"),
        (reliable && allows(&["drop", "cut", "partition"]), "lost messages"),
        (reliable && allows(&["duplicate"]), "duplicated messages"),
        (in_rounds && allows(&["delay", "hold", "slow", "pause"]), "late messages"),
        (network.model != Model::Asynchronous && allows(&["skew"]), "clock skew"),
    ];
    kinds.into_iter().filter(|(missing, _)| *missing).map(|(_, moves)| moves.to_owned()).collect()
}
