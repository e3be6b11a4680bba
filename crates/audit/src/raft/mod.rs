//! Judges the events of a log by the rules of Raft. It accuses only with a proof.
//!
//! The audit keeps two kinds of knowledge about a node:
//! - An *obligation*, such as a vote or an acknowledged entry, comes only from a line that is certainly the node's own.
//! - A *permission*, such as a received vote or entry, comes from every line that may be the node's own, and from every line
//!   that the log may lack.
//!
//! A finding is a line that is certainly the node's own, and that contradicts an obligation or exceeds all permissions. A
//! doubtful line can thus hide a mistake, but it cannot cause a finding. A second pass takes the most likely reading of the
//! doubtful lines, and what it finds is a suspicion.
//!
//! Every reading shares these premises:
//! - The program logs all messages. It logs a receipt before it handles the message, and a sending after it has decided on
//!   the message and before that leaves. Either delay can be long.
//! - A stopped node can go on printing. No node receives its new messages, and it receives none that are sent after its
//!   successor has started. A message arrives, if at all, before the next run has ended.
//! - A program that logs `start` also logs `restart`.
//! - A log that begins with `start` lines, and shows no sign of an earlier run, has none.
//!
//! | module | question |
//! |---|---|
//! | `stretch` | Which events are certainly of one run? |
//! | `survey` | Which nodes take part, and from which term on does the log have all their events? |
//! | `origin`, `delivery`, `survey::signs` | Which life of a node has printed a line? |
//! | `pending` | Which requests may a reply answer? |
//! | `auditor`, `act`, `bounds`, `follower`, `leader`, `commit`, `entries` | Does a line break a rule? |
//! | `breach`, `coverage`, `stall` | What does the report say? |

mod act;
mod auditor;
mod bounds;
mod breach;
mod commit;
mod coverage;
mod delivery;
mod entries;
mod follower;
mod leader;
mod origin;
mod pending;
mod stall;
mod stretch;
mod survey;
mod terms;

use super::names::Field;
use super::{Audit, Finding, Log, Report, Suspicion};
use auditor::Auditor;
use consensus_simulation::properties::local_rules::raft::RaftRule;
use coverage::Coverage;
use origin::Marks;
use stretch::{Past, Stretch};
use survey::{Survey, signs};

/// The maximum number of suspicions in a report.
const MOST_SUSPICIONS: usize = 3;

/// The guesses of the likely reading, each with its remedy.
const ONE_RUN: (&str, &str) = (
    "This assumes that these lines are of one cluster, and that no stopped node has printed them.",
    "To settle it, run one test in each process, and log a start or a restart whenever a node starts.",
);
const OWN_LINES: (&str, &str) = (
    "This assumes that no stopped node has printed these lines, and that each reply answers a request that the log shows.",
    "To settle it, give each line its call, life and cluster, as the manual's file for Go does.",
);

const NAMES: (&str, &str) = (
    "This assumes that the audit has guessed the meaning of the program's own names correctly.",
    "To settle it, say what each guessed name means, or use the paper's names.",
);

const NO_UNREAD_RESTART: (&str, &str) = (
    "This assumes that no unread line is a start or a restart, and that no stopped node has printed these lines.",
    "To settle it, make the unread lines readable, and give each line its call, life and cluster.",
);

/// How the lines are read whose meaning is open.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reading {
    /// In the way that is most favourable to the program.
    Strict,
    Likely,
}

/// The result of one reading of a stretch.
struct Pass {
    finding: Option<Finding>,
    marks: Marks,
    /// Whether another reading may find more.
    has_doubts: bool,
    /// Whether the log shows where the run begins, and that no other cluster prints during it.
    is_one_run: bool,
}

pub(super) fn report(log: &Log) -> Report {
    let (mut report, mut coverage) = (Report::default(), Coverage::default());
    let (mut finding, mut past) = (None, Past::default());
    let runs = stretch::runs(log);
    let stalled = stall::run_to_describe(log, &runs);
    for run in &runs {
        if !log.runs[log.lines[run.events.start].run as usize].follows_run {
            past = Past::default();
        }
        let is_described = stalled == Some(run.events.start);
        let (before, parts) = (past.clone(), run.split());
        let (mut has_doubts, mut is_one_run) = (parts.len() > 1, parts.len() == 1);
        let mut marks = None;
        for part in parts {
            past.has_survivors |= past.exists && !part.has_lives() && signs::of_survivors(&part);
            if finding.is_none() {
                let pass = read(&part, &past, Reading::Strict, &mut coverage);
                (has_doubts, is_one_run) = (has_doubts || pass.has_doubts, is_one_run && pass.is_one_run);
                (finding, marks) = (pass.finding, Some(pass.marks));
            }
            past = past.after(&part);
        }
        if let Some(finding) = finding.take_if(|finding| rests_on_doubtful_name(log, finding)) {
            report.suspicions.push(Suspicion { finding, guess: NAMES.0, remedy: NAMES.1 });
            continue;
        }
        if finding.is_some() {
            break;
        }
        // No reading is likely if several clusters print at once.
        if has_doubts && !past.has_survivors {
            let pass = read(run, &before, Reading::Likely, &mut Coverage::default());
            report.suspicions.extend(pass.finding.and_then(|finding| suspicion(run, finding, is_one_run)));
            marks = Some(pass.marks);
        }
        if let Some(marks) = marks.filter(|_| is_described && !past.has_survivors) {
            report.stall = stall::facts(run, &marks);
        }
    }
    let (mut checked, unchecked) = coverage.sentences(log, &report.suspicions);
    // The audit ends at a finding.
    checked.retain(|_| finding.is_none());
    report.suspicions.truncate(MOST_SUSPICIONS);
    Report { audit: Audit { is_raft: true, finding, checked, unchecked }, ..report }
}

/// Turns a finding of the likely reading into a suspicion, unless an unread message may explain it.
fn suspicion(run: &Stretch<'_>, finding: Finding, is_one_run: bool) -> Option<Suspicion> {
    if run.lines_up_to(finding.event).any(|line| line.lost > 0) {
        return None;
    }
    let (guess, remedy) = if run.lines_up_to(finding.event).any(|line| line.may_follow_restart) {
        NO_UNREAD_RESTART
    } else if is_one_run {
        OWN_LINES
    } else {
        ONE_RUN
    };
    Some(Suspicion { finding, guess, remedy })
}

/// Returns whether a finding may depend on a field whose meaning is a guess.
fn rests_on_doubtful_name(log: &Log, finding: &Finding) -> bool {
    let of_elections = [RaftRule::OneVotePerTerm, RaftRule::LeadersHaveAMajority, RaftRule::OneLeaderPerTerm];
    let needs_logs = of_elections.iter().all(|rule| rule.name() != finding.rule);
    log.synonyms.doubts().any(|field| needs_logs || matches!(field, Field::Term | Field::VoteGranted))
}

fn read(stretch: &Stretch<'_>, past: &Past, reading: Reading, coverage: &mut Coverage) -> Pass {
    let survey = Survey::new(stretch, past);
    let marks = Marks::new(stretch, past, &survey, reading);
    if survey.is_mixed {
        coverage.mixed.get_or_insert(stretch.events.start);
    }
    let is_one_run = survey.has_starts && !survey.is_mixed;
    let mut auditor = Auditor::new(stretch, survey, &marks, reading, coverage);
    let may_span_runs = |finding: &Finding| {
        finding.evidence.first().is_some_and(|first| stretch.may_begin_unread(*first, finding.event))
    };
    let finding = auditor.first_finding().filter(|finding| !may_span_runs(finding));
    let has_doubts = auditor.has_doubts;
    Pass { finding, marks, has_doubts, is_one_run }
}
