//! Checks the events of a message log against the rules of Raft, and reports a violation only if the log proves it.
//!
//! A log can hold several *runs* of a cluster, such as one for each test. A node has a new *life* (incarnation) after
//! each restart, and the threads of a stopped life may keep printing. The audit therefore keeps two kinds of knowledge:
//! - An *obligation*, such as a vote or an acknowledged entry, comes only from a line that the current life has
//!   certainly printed.
//! - A *permission*, such as a received vote or entry, comes from every line that the current life may have printed,
//!   and from every line that may be missing.
//!
//! A *finding* is a line of the current life that contradicts an obligation or exceeds all permissions. An ambiguous
//! line can thus hide a bug, but cannot cause a finding. A second pass uses the most likely interpretation of the
//! ambiguous lines, and reports its violations as *suspicions*.
//!
//! Both passes assume the following:
//! - The program logs all messages. It logs a receipt before it handles the message, and a send between building and
//!   transmitting the message. Either delay can be long.
//! - No node receives the new messages of a stopped node, and a stopped node receives none that are sent after its
//!   successor has started. A message arrives, if at all, before the next run has ended.
//! - A program that logs `start` also logs `restart`.
//! - A log that begins with `start` lines, and shows no sign of an earlier run, has none.
//!
//! | module | question |
//! |---|---|
//! | `segment` | Which events certainly belong to one run? |
//! | `survey` | Which nodes take part, and from which term on does the log have all their events? |
//! | `origin`, `delivery`, `survey::signs` | Which life of a node has printed a line? |
//! | `pending` | Which requests may a reply answer? |
//! | `auditor`, `act`, `bounds`, `follower`, `leader`, `commit`, `entries` | Does a line break a rule? |
//! | `finding`, `coverage`, `stall` | What does the report say? |

mod act;
mod auditor;
mod bounds;
mod commit;
mod coverage;
mod delivery;
mod entries;
mod finding;
mod follower;
mod leader;
mod origin;
mod pending;
mod segment;
mod stall;
mod survey;
mod terms;

use super::names::Field;
use super::{Audit, Finding, Log, Report, Suspicion};
use auditor::Auditor;
use consensus_simulation::properties::local_rules::raft::RaftRule;
use coverage::Coverage;
use origin::Attributions;
use segment::{EarlierRuns, Segment};
use survey::{Survey, signs};

/// The maximum number of suspicions in a report.
const MAX_SUSPICIONS: usize = 3;

/// An assumption on which a suspicion depends, and advice on how to confirm it.
struct Assumption {
    guess: &'static str,
    remedy: &'static str,
}

const ONE_RUN: Assumption = Assumption {
    guess: "This assumes that these lines are of one cluster, and that no stopped node has printed them.",
    remedy: "To settle it, run one test in each process, and log a start or a restart whenever a node starts.",
};

const NO_STOPPED_NODE: Assumption = Assumption {
    guess: "This assumes that no stopped node has printed these lines, and that each reply answers a request that \
            the log shows.",
    remedy: "To settle it, give each line its call, life and cluster, as the manual's file for Go does.",
};

const GUESSED_NAMES: Assumption = Assumption {
    guess: "This assumes that the audit has guessed the meaning of the program's own names correctly.",
    remedy: "To settle it, say what each guessed name means, or use the paper's names.",
};

const NO_UNREAD_RESTART: Assumption = Assumption {
    guess: "This assumes that no unread line is a start or a restart, and that no stopped node has printed these \
            lines.",
    remedy: "To settle it, make the unread lines readable, and give each line its call, life and cluster.",
};

/// How ambiguous lines are interpreted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Interpretation {
    /// In the way that is most favourable to the program.
    Strict,
    /// In the most likely way, which proves nothing.
    Likely,
}

/// The result of checking a segment under one interpretation.
struct Pass {
    finding: Option<Finding>,
    attributions: Attributions,
    /// Whether ambiguous lines were skipped, so that a second pass may find more.
    has_ambiguous_lines: bool,
    /// Whether the log shows where the run begins, and that no other cluster prints during it.
    is_one_run: bool,
}

/// Checks the runs of `log` in order, up to the first proven violation.
pub(super) fn report(log: &Log) -> Report {
    let mut report = Report::default();
    let mut coverage = Coverage::default();
    let mut finding = None;
    let mut earlier_runs = EarlierRuns::default();
    let runs = segment::runs(log);
    let stalled = stall::run_to_describe(log, &runs);
    for run in &runs {
        // Only a run that precedes this one in the same file can still print into it.
        if !log.runs[log.lines[run.events.start].run as usize].follows_run {
            earlier_runs = EarlierRuns::default();
        }
        let should_describe_stall = stalled == Some(run.events.start);
        // The strict pass adds this run to `earlier_runs`, but the second pass needs the state before it.
        let before = earlier_runs.clone();
        let pass = check_run_strictly(run, &mut earlier_runs, &mut coverage);
        let Pass { mut attributions, has_ambiguous_lines, is_one_run, .. } = pass;
        finding = pass.finding;

        if let Some(finding) = finding.take_if(|finding| depends_on_guessed_name(log, finding)) {
            report.suspicions.push(Suspicion { finding, guess: GUESSED_NAMES.guess, remedy: GUESSED_NAMES.remedy });
            continue;
        }

        if finding.is_some() {
            break;
        }
        // If several clusters print at once, no interpretation is likely enough to report.
        if earlier_runs.is_cluster_still_running {
            continue;
        }

        if has_ambiguous_lines {
            let pass = check_segment(run, &before, Interpretation::Likely, &mut Coverage::default());
            report.suspicions.extend(pass.finding.and_then(|finding| suspicion(run, finding, is_one_run)));
            attributions = pass.attributions;
        }
        if should_describe_stall {
            report.stall = stall::facts(run, &attributions);
        }
    }

    let (mut checked, unchecked) = coverage.summarize(log, &report.suspicions);
    // The audit stops at a finding, so no rule was checked throughout.
    if finding.is_some() {
        checked.clear();
    }
    let is_complete = finding.is_none() && report.suspicions.is_empty() && coverage.is_complete(log);
    report.suspicions.truncate(MAX_SUSPICIONS);
    Report { audit: Audit { is_raft: true, finding, checked, unchecked, is_complete }, ..report }
}

/// Checks the segments of `run` up to the first finding, and adds all of them to `earlier_runs`. The result has the
/// attributions of the last segment that was checked.
fn check_run_strictly(run: &Segment<'_>, earlier_runs: &mut EarlierRuns, coverage: &mut Coverage) -> Pass {
    let segments = run.split();
    let mut last_pass: Option<Pass> = None;
    for segment in &segments {
        if earlier_runs.exist && !segment.has_life_ids() && signs::is_earlier_cluster_running(segment) {
            earlier_runs.is_cluster_still_running = true;
        }
        if last_pass.as_ref().is_none_or(|pass| pass.finding.is_none()) {
            last_pass = Some(check_segment(segment, earlier_runs, Interpretation::Strict, coverage));
        }
        *earlier_runs = std::mem::take(earlier_runs).after(segment);
    }

    let mut pass = last_pass.expect("a run has at least one segment");
    if segments.len() > 1 {
        pass.has_ambiguous_lines = true;
        pass.is_one_run = false;
    }
    pass
}

/// Turns a finding of the second pass into a suspicion, unless an unreadable message may explain it.
fn suspicion(run: &Segment<'_>, finding: Finding, is_one_run: bool) -> Option<Suspicion> {
    if run.lines_up_to(finding.event).any(|line| line.lost_events > 0) {
        return None;
    }
    let Assumption { guess, remedy } = if run.lines_up_to(finding.event).any(|line| line.may_follow_restart) {
        NO_UNREAD_RESTART
    } else if is_one_run {
        NO_STOPPED_NODE
    } else {
        ONE_RUN
    };
    Some(Suspicion { finding, guess, remedy })
}

/// Returns whether a finding may depend on a field whose meaning is a guess.
fn depends_on_guessed_name(log: &Log, finding: &Finding) -> bool {
    let election_rules = [RaftRule::OneVotePerTerm, RaftRule::LeadersHaveAMajority, RaftRule::OneLeaderPerTerm];
    let needs_logs = election_rules.iter().all(|rule| rule.name() != finding.rule);
    log.synonyms.ambiguous_fields().any(|field| needs_logs || matches!(field, Field::Term | Field::VoteGranted))
}

fn check_segment(
    segment: &Segment<'_>,
    earlier_runs: &EarlierRuns,
    interpretation: Interpretation,
    coverage: &mut Coverage,
) -> Pass {
    let survey = Survey::new(segment, earlier_runs);
    let attributions = Attributions::new(segment, earlier_runs, &survey, interpretation);
    if survey.has_other_cluster {
        coverage.other_cluster.get_or_insert(segment.events.start);
    }
    let is_one_run = survey.has_starts && !survey.has_other_cluster;
    let mut auditor = Auditor::new(segment, survey, &attributions, interpretation, coverage);
    let may_span_runs = |finding: &Finding| {
        finding.evidence.first().is_some_and(|first| segment.may_hide_run_start(*first, finding.event))
    };
    let finding = auditor.first_finding().filter(|finding| !may_span_runs(finding));
    let has_ambiguous_lines = auditor.has_ambiguous_lines;
    Pass { finding, attributions, has_ambiguous_lines, is_one_run }
}
