//! Generates practice questions about PBFT: after one more PREPARE or COMMIT vote arrives, is a replica prepared, and
//! may it execute the request?
//!
//! Random runs are searched for a [`Moment`], the state just before a message arrives at node `to`, that matches the
//! wanted case. Running the real handler on a copy of that node gives the right answer. A deliberately broken *variant*
//! of the protocol may supply a typical wrong answer.

use super::moment::Moment;
use super::question::{Cell, Posed, Question, Row, Table, labels};
use super::run::{self, Run};
use super::{Kind, find_question};
use crate::topics;
use consensus_protocols::protocol::{Command, NodeId, Protocol, liars};
use consensus_protocols::protocols::pbft::{Message, Pbft, Phase};
use consensus_simulation::simulation::Random;
use serde_json::json;

pub(crate) const VOTES: Kind = Kind {
    id: "pbft-votes",
    topic: topics::BYZANTINE.title,
    title: "PBFT: prepared, or ready to execute?",
    about: "A vote arrives at one of four to six replicas.",
    generate: |random| find_question(random, &[Case::Accepted, Case::Prepared, Case::Executes], try_random_run),
};

/// The deliberately broken variants whose answers can be shown as typical mistakes.
const BROKEN_VARIANTS: [&str; 3] = ["majority-quorum", "no-commit-round", "quorum-of-2f"];
/// The choices, indexed by [`Case`].
const CHOICES: [&str; 3] = ["It is not prepared yet", "It is prepared, but may not execute yet", "It executes red"];
/// The primary of view 0.
const PRIMARY: NodeId = NodeId(0);

/// The state of the replica after it has handled the vote.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// It has accepted the PRE-PREPARE, but has no quorum of PREPARE votes.
    Accepted,
    /// It has a quorum of PREPARE votes, but not of COMMIT votes.
    Prepared,
    /// It has both quorums.
    Executes,
}

/// Simulates one request, and asks about the first vote at a random replica that matches `case`.
fn try_random_run(random: &mut Random, case: Case) -> Option<Posed> {
    let nodes = random.within(4, 6);
    // Pick the replica in advance. Otherwise the first match would usually be the primary, which needs no PRE-PREPARE.
    let replica = NodeId(random.below(4) as u8);
    let script = json!([{"at_ms": 1, "do": "propose", "node": PRIMARY.0, "value": "red"}]);
    let session =
        run::session(random, Pbft::INFO.id, nodes as u8, json!({"network": run::network(60), "script": script}));
    let ask = |moment: &Moment<'_, Pbft>| if moment.to == replica { question_at(moment, case) } else { None };
    Run::new(session, &["PREPARE", "COMMIT"], ask).play_script()
}

/// Builds the question if the arriving vote is new, and leaves its receiver in the `wanted` state.
fn question_at(moment: &Moment<'_, Pbft>, wanted: Case) -> Option<Question> {
    let Moment { from, to, .. } = *moment;
    let nodes = usize::from(moment.world.scenario().nodes);
    let (phase, message_name) = match moment.message {
        Message::Prepare { view: 0, .. } => (Phase::Prepare, "PREPARE"),
        Message::Commit { view: 0, .. } => (Phase::Commit, "COMMIT"),
        _ => return None,
    };
    let state = moment.state(to);
    // Ask about the first request that the replica has accepted but not executed.
    let (sequence, command) = state.open()?;
    let voters_before = |phase| state.voters(sequence, phase, command);
    if voters_before(phase).contains(from) || outcome(moment, "correct", sequence, command) != wanted {
        return None;
    }

    let mut prepare_voters = voters_before(Phase::Prepare);
    let mut commit_voters = voters_before(Phase::Commit);
    if phase == Phase::Prepare {
        prepare_voters.insert(from);
    } else {
        commit_voters.insert(from);
    }
    // A prepared replica has cast its own COMMIT vote.
    if wanted != Case::Accepted {
        commit_voters.insert(to);
    }
    let prepares = prepare_voters.len();
    let commits = commit_voters.len();

    let f = liars::tolerable(nodes);
    let quorum = liars::quorum(nodes);
    // A waiting replica must lack exactly one vote, so that assuming too small a quorum leads to a wrong answer.
    let lacks_several_votes = match wanted {
        Case::Accepted => prepares + 1 < quorum,
        Case::Prepared => commits + 1 < quorum,
        Case::Executes => false,
    };
    if lacks_several_votes {
        return None;
    }

    let why = explain(wanted, to, quorum, prepares, commits);
    let cell = |node: NodeId| Cell::new(node.index(), moment.text(command));
    let rows = vec![
        Row::new("PREPARE votes so far", voters_before(Phase::Prepare).iter().map(cell)),
        Row::new("COMMIT votes so far", voters_before(Phase::Commit).iter().map(cell)),
        Row::new(format!("{message_name} arrives now"), [cell(from)]),
    ];
    let question = Question {
        ask: format!("How far is {to} after this message?"),
        given: format!(
            "You are {to} in PBFT, with n = {nodes} replicas of which f = {f} may be Byzantine. You have accepted red \
             for sequence number {sequence}. The PRE-PREPARE of the primary, {PRIMARY}, is shown as its PREPARE vote."
        ),
        table: Table { counts: "vote of", columns: labels(NodeId::all(nodes)), rows },
        choices: labels(CHOICES),
        why,
        handled: true,
        ..Question::default()
    };
    Some(question.with_answers(Pbft::INFO.variants, &BROKEN_VARIANTS, |variant| {
        vec![outcome(moment, variant, sequence, command) as usize]
    }))
}

/// Returns how far `command` gets when the receiver handles the arriving vote in this `variant` of PBFT.
fn outcome(moment: &Moment<'_, Pbft>, variant: &str, sequence: u64, command: Command) -> Case {
    let reaction = moment.handle_arrival(variant);
    if !reaction.delivered.is_empty() {
        Case::Executes
    } else if reaction.state.voters(sequence, Phase::Commit, command).contains(moment.to) {
        Case::Prepared
    } else {
        Case::Accepted
    }
}

/// Explains the state of replica `to` by comparing its vote counts with the `quorum` size.
fn explain(case: Case, to: NodeId, quorum: usize, prepares: usize, commits: usize) -> String {
    let mut why = format!(
        "A quorum has ⌊(n + f) / 2⌋ + 1 = {quorum} replicas, so that any two quorums share an honest one. {to} has \
         {prepares} PREPARE votes, counting the PRE-PREPARE. "
    );
    why += &match case {
        Case::Accepted => "It needs one more to be prepared, and only a prepared replica sends COMMIT.".to_owned(),
        Case::Prepared => {
            format!("It is prepared, and has {commits} COMMIT votes, counting its own. It needs one more to execute.")
        }
        Case::Executes => format!("It is prepared, and has {commits} COMMIT votes, counting its own. So it executes."),
    };
    why
}
