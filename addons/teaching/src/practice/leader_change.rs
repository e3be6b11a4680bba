//! Generates practice questions about leader changes in Multi-Paxos, Zab and Viewstamped Replication: a quorum has
//! reported its logs, and the learner says which entries the new leader adopts.
//!
//! Random runs are searched for a [`Moment`], the state just before a message arrives at node `to`, that matches the
//! wanted case. Running the real handler on a copy of that node gives the right answer. A deliberately broken *variant*
//! of the protocol may supply a typical wrong answer.

use super::moment::{MAX_ENTRIES, Moment, log_entries};
use super::question::{Cell, Posed, Question, Row, Table, indexes_where, labels, sorted_unique};
use super::run::{self, NODES, QUORUM, Run};
use super::{Kind, find_question};
use crate::topics;
use consensus_protocols::protocol::{Command, Inspect, LogEntry, NodeId, Protocol};
use consensus_protocols::protocols::multi_paxos::{Ballot, MultiPaxos, MultiPaxosMessage};
use consensus_protocols::protocols::vr::{Vr, VrMessage};
use consensus_protocols::protocols::zab::{Body, Txns, Zab, ZabMessage};
use consensus_simulation::simulation::Random;
use consensus_simulation::sorting::CompactSort;
use serde_json::{Value, json};

pub(crate) const MULTI_PAXOS: Kind = Kind {
    id: "multi-paxos-slot",
    topic: topics::LEADER_CHANGE.title,
    title: "Multi-Paxos: fill the slot",
    about: "A quorum has promised. What goes into this slot?",
    generate: |random| {
        let cases = [SlotCase::Conflict, SlotCase::Conflict, SlotCase::Gap, SlotCase::OneReport, SlotCase::Unused];
        let network = json!({"model": "asynchronous", "min_ms": 1, "loss": 0.2});
        generate(random, &cases, &network, &["Promise"], multi_paxos_question)
    },
};

pub(crate) const ZAB: Kind = Kind {
    id: "zab-history",
    topic: topics::LEADER_CHANGE.title,
    title: "Zab: pick the history",
    about: "Whose history does the new epoch start with?",
    generate: |random| generate(random, &SHORTER_LOG_WINS, &run::network(20), &["ACK-E"], zab_question),
};

pub(crate) const VR: Kind = Kind {
    id: "vr-log",
    topic: topics::LEADER_CHANGE.title,
    title: "Viewstamped Replication: pick the log",
    about: "Whose log does the new view start with?",
    generate: |random| generate(random, &SHORTER_LOG_WINS, &run::network(20), &["DOVIEWCHANGE"], vr_question),
};

/// The cases for Zab and Viewstamped Replication: in two of three questions, the adopted log is not the longest.
const SHORTER_LOG_WINS: [bool; 3] = [true, true, false];

/// Picks one of `cases`, and simulates leader changes until `question_at` accepts an arrival of one of `message_kinds`.
fn generate<P: Inspect, Case: Copy>(
    random: &mut Random,
    cases: &[Case],
    network: &Value,
    message_kinds: &'static [&'static str],
    question_at: fn(&Moment<'_, P>, Case) -> Option<Question>,
) -> Option<Posed> {
    find_question(random, cases, |random, case| {
        let session = run::session(random, P::INFO.id, NODES, json!({"network": network}));
        Run::new(session, message_kinds, |moment: &Moment<'_, P>| question_at(moment, case))
            .force_leader_changes(random)
    })
}

/// What the quorum reports for the Multi-Paxos slot in question.
#[derive(Clone, Copy, PartialEq)]
enum SlotCase {
    /// Different commands.
    Conflict,
    /// Nothing, but a later slot is in use.
    Gap,
    /// A command that only one acceptor reports.
    OneReport,
    /// Nothing, and no later slot is in use.
    Unused,
}

const NOTHING: &str = "Nothing yet";

/// The uncommitted entries that one acceptor reports in its promise.
struct Promise {
    node: NodeId,
    accepted: Vec<SlotEntry>,
}

struct SlotEntry {
    slot: u64,
    /// The command, with the ballot in which it was accepted as its `epoch`.
    entry: LogEntry,
}

/// Builds the question if the arriving promise completes a quorum, and some slot matches the `wanted` case.
fn multi_paxos_question(moment: &Moment<'_, MultiPaxos>, wanted: SlotCase) -> Option<Question> {
    let MultiPaxosMessage::Promise { ballot, .. } = *moment.message else { return None };
    let to = moment.to;
    let before = moment.world.cluster().summary(to)?;
    let reaction = moment.handle_arrival("correct");
    let after = reaction.state.summary(&reaction.config);
    if before.leads || !after.leads {
        return None;
    }

    let first_slot = after.committed + 1;
    let leader_entries = (first_slot..=before.last)
        .filter_map(|slot| Some(SlotEntry { slot, entry: moment.state(to).log_entry(slot)? }));
    let mut promises = vec![Promise { node: to, accepted: leader_entries.collect() }];
    promises.extend(received_promises(moment, ballot, first_slot));
    if promises.len() != QUORUM {
        return None;
    }

    let reported: Vec<&SlotEntry> = promises.iter().flat_map(|promise| &promise.accepted).collect();
    let last_slot = reported.iter().map(|report| report.slot).max()?;
    // The table also shows the first unused slot.
    let table_slots = first_slot..=last_slot + 1;
    if table_slots.clone().count() > MAX_ENTRIES {
        return None;
    }

    let slot = table_slots.clone().find(|slot| classify_slot(&reported, *slot, last_slot) == Some(wanted))?;
    let highest = entries_in_slot(&reported, slot).into_iter().max_by_key(|entry| entry.epoch);
    let why = explain_slot(wanted, to, slot, last_slot, highest.map(|entry| (moment.text(entry.command), entry.epoch)));

    let options = command_options(moment, &reported);
    let earlier_slots =
        if first_slot > 1 { format!(" All slots before {first_slot} are known to be chosen.") } else { String::new() };
    let question = Question {
        ask: format!("What does {to} propose in slot {slot}?"),
        given: format!(
            "You are {to}, one of five Multi-Paxos nodes, and a quorum has just promised your ballot {}. The rows show \
             what you and the other two have accepted.{earlier_slots} No new command has arrived.",
            ballot.0
        ),
        table: Table {
            counts: "slot",
            columns: labels(table_slots),
            rows: promises.iter().map(|promise| promise_row(moment, promise, first_slot)).collect(),
        },
        choices: options.clone(),
        why,
        handled: true,
        ..Question::default()
    };
    Some(question.with_answers(MultiPaxos::INFO.variants, &[], |variant| {
        let proposed = proposed_command(moment, variant, slot);
        indexes_where(&options, |choice| choice == proposed.as_deref().unwrap_or(NOTHING))
    }))
}

/// Returns the answers to offer: each reported command, a no-op, and nothing.
fn command_options(moment: &Moment<'_, MultiPaxos>, reported: &[&SlotEntry]) -> Vec<String> {
    let commands = reported.iter().map(|report| report.entry.command).filter(|command| !command.is_noop());
    let mut options = sorted_unique(commands.map(|command| moment.text(command)));
    options.extend([moment.text(Command::NOOP), NOTHING.to_owned()]);
    options
}

/// Returns the command that `variant` proposes in `slot` when the promise arrives, if any.
fn proposed_command(moment: &Moment<'_, MultiPaxos>, variant: &str, slot: u64) -> Option<String> {
    moment.handle_arrival(variant).sent.into_iter().find_map(|message| match message {
        MultiPaxosMessage::Accept { slot: sent_slot, command, .. } if sent_slot == slot => Some(moment.text(command)),
        _ => None,
    })
}

/// Returns the promises for `ballot` that the new leader has received, with their entries from `first_slot` on.
fn received_promises(moment: &Moment<'_, MultiPaxos>, ballot: Ballot, first_slot: u64) -> Vec<Promise> {
    let received = moment.received(|message| match message {
        MultiPaxosMessage::Promise { ballot: promised, accepted, .. } if *promised == ballot => {
            let mut entries = Vec::new();
            for report in accepted.iter().filter(|report| report.slot >= first_slot) {
                let entry = LogEntry { epoch: report.proposal.ballot.0, command: report.proposal.command };
                entries.push(SlotEntry { slot: report.slot, entry });
            }
            Some(entries)
        }
        _ => None,
    });
    received.into_iter().map(|(node, accepted)| Promise { node, accepted }).collect()
}

fn entries_in_slot(reported: &[&SlotEntry], slot: u64) -> Vec<LogEntry> {
    reported.iter().filter(|report| report.slot == slot).map(|report| report.entry).collect()
}

/// Returns the case of `slot`, or `None` if it has several reports that all agree.
fn classify_slot(reported: &[&SlotEntry], slot: u64, last_slot: u64) -> Option<SlotCase> {
    let entries = entries_in_slot(reported, slot);
    let has_conflict = sorted_unique(entries.iter().map(|entry| entry.command)).len() > 1;
    match entries.len() {
        0 if slot > last_slot => Some(SlotCase::Unused),
        0 => Some(SlotCase::Gap),
        1 => Some(SlotCase::OneReport),
        _ if has_conflict => Some(SlotCase::Conflict),
        _ => None,
    }
}

fn promise_row(moment: &Moment<'_, MultiPaxos>, promise: &Promise, first_slot: u64) -> Row {
    let node = promise.node;
    let name = if node == moment.to { node.to_string() } else { format!("Promise of {node}") };
    let mut cells = Vec::new();
    for report in &promise.accepted {
        let column = (report.slot - first_slot) as usize;
        cells.extend(moment.cells(column, &[report.entry], "ballot"));
    }
    Row::new(name, cells)
}

/// Explains what the new leader `to` proposes in `slot`. `highest` is the command and ballot of the report with the
/// highest ballot for that slot.
fn explain_slot(case: SlotCase, to: NodeId, slot: u64, last_slot: u64, highest: Option<(String, u64)>) -> String {
    match (case, highest) {
        (SlotCase::Conflict, Some((text, ballot))) => format!(
            "Each slot is an instance of Paxos. Of the ballots reported for slot {slot}, {ballot} is the highest, so \
             {to} must propose its command, {text}."
        ),
        (_, Some((text, _))) => format!(
            "One report is enough: the two acceptors outside this quorum may have accepted {text} in the same \
             ballot. Then it is chosen, so {to} must propose it again."
        ),
        (SlotCase::Gap, None) => format!(
            "Nothing is reported for slot {slot}, so any command would be safe. But slot {last_slot} is in use and \
             cannot be executed across a gap, so {to} proposes a no-op at once."
        ),
        (_, None) => {
            format!("Nothing is reported for slot {slot} or any later one, so it stays free for the next command.")
        }
    }
}

/// The log that a member of the quorum reports to the new leader.
struct LogReport {
    node: NodeId,
    /// The last epoch or view in which the node followed a leader.
    epoch: u64,
    commands: Vec<Command>,
    /// The report as the question's table shows it.
    row: Row,
}

/// Adds the table, choices and answer to a `question` about whose log the new leader adopts.
///
/// Returns `None` unless the adopted log is that of exactly one node. If `shorter_wins`, another log must be longer;
/// otherwise none may be. `explain` is called with the winning report.
fn complete_log_question<P: Inspect>(
    moment: &Moment<'_, P>,
    question: Question,
    reports: &[LogReport],
    shorter_wins: bool,
    broken_variant: &str,
    explain: impl Fn(&LogReport) -> String,
) -> Option<Question> {
    let adopted_by = |variant: &str| {
        let commands: Vec<Command> =
            log_entries(&moment.handle_arrival(variant).state).iter().map(|entry| entry.command).collect();
        indexes_where(reports, |report| report.commands == commands)
    };
    let [winner_index] = adopted_by("correct")[..] else { return None };
    let winner = &reports[winner_index];
    let max_length = reports.iter().map(|report| report.commands.len()).max()?;
    let winner_is_shorter = winner.commands.len() < max_length;
    if winner_is_shorter != shorter_wins || max_length > MAX_ENTRIES || winner.commands.is_empty() {
        return None;
    }
    let question = Question {
        table: Table::numbered(question.table.counts, 1, reports.iter().map(|report| report.row.clone()).collect()),
        choices: labels(reports.iter().map(|report| report.node)),
        why: explain(winner),
        handled: true,
        ..question
    };
    Some(
        question.with_answers(P::INFO.variants, &[broken_variant], |variant| {
            adopted_by(variant).into_iter().take(1).collect()
        }),
    )
}

/// Builds the question if the arriving ACK-E completes the quorum of a prospective Zab leader.
fn zab_question(moment: &Moment<'_, Zab>, shorter_wins: bool) -> Option<Question> {
    let disk = moment.receiver_disk_if_synced()?;
    let (_, promised) = moment.awaited_quorum()?;
    let is_new_leader =
        |message: &ZabMessage| matches!(message, ZabMessage::Channel { body: Body::NewLeader { .. }, .. });
    // The receiver must not have entered the new epoch yet, and this ACK-E must make it announce its history.
    if disk.current_epoch == disk.accepted_epoch || !moment.handle_arrival("correct").sent.iter().any(is_new_leader) {
        return None;
    }

    // Collect the currentEpoch and the history of each member of the quorum, including the leader.
    let mut acks = moment.received(|message| match message {
        ZabMessage::Channel { body: Body::AckEpoch { current_epoch, history, .. }, .. } => {
            Some((*current_epoch, history.clone()))
        }
        _ => None,
    });
    acks.retain(|(node, _)| promised.contains(*node) || *node == moment.from);
    acks.push((moment.to, (disk.current_epoch, disk.history.after(0))));
    acks.compact_sort_by_key(|(node, _)| *node);
    let reports: Vec<LogReport> =
        acks.iter().map(|(node, (epoch, history))| zab_report(moment, *node, *epoch, history)).collect();
    if reports.len() != QUORUM {
        return None;
    }
    let question = Question {
        ask: format!("Whose history does epoch {} start with?", disk.accepted_epoch),
        given:
            "These three of five Zab nodes have promised the new epoch. currentEpoch is the last epoch whose leader \
                a node has synchronised with. Below each transaction is its zxid: ⟨epoch, counter⟩."
                .to_owned(),
        table: Table { counts: "position", ..Table::default() },
        ..Question::default()
    };
    let explain = |winner: &LogReport| match reports.iter().filter(|report| report.epoch == winner.epoch).count() {
        1 => format!(
            "{} has the highest currentEpoch, {}, and that counts first. Its history contains every committed \
             transaction.",
            winner.node, winner.epoch
        ),
        _ => format!(
            "The highest currentEpoch is {}. Among the nodes that have it, {} has the highest last zxid.",
            winner.epoch, winner.node
        ),
    };
    complete_log_question(moment, question, &reports, shorter_wins, "history-by-zxid", explain)
}

/// Builds the report of a Zab node from its currentEpoch and its history of transactions.
fn zab_report(moment: &Moment<'_, Zab>, node: NodeId, epoch: u32, history: &Txns) -> LogReport {
    let cells = history.iter().enumerate().map(|(column, txn)| Cell {
        note: txn.zxid.to_string(),
        colour: Some(txn.zxid.epoch.into()),
        ..Cell::new(column, moment.text(txn.command))
    });
    let row = Row::new(node, cells).fact("currentEpoch", epoch);
    LogReport { node, epoch: epoch.into(), commands: history.iter().map(|txn| txn.command).collect(), row }
}

/// Builds the question if the arriving DOVIEWCHANGE lets the new primary start its view.
fn vr_question(moment: &Moment<'_, Vr>, shorter_wins: bool) -> Option<Question> {
    let VrMessage::DoViewChange { v: view, .. } = *moment.message else { return None };
    if !moment.handle_arrival("correct").sent.iter().any(|message| matches!(message, VrMessage::StartView { .. })) {
        return None;
    }
    let received = moment.received(|message| match message {
        VrMessage::DoViewChange { v, report, .. } if *v == view => Some(report.clone()),
        _ => None,
    });
    if received.len() < QUORUM {
        return None;
    }
    let reports = received.iter().map(|(node, report)| {
        let commands: Vec<Command> = report.l.iter().map(|entry| entry.command).collect();
        let cells = commands.iter().enumerate().map(|(column, command)| Cell::new(column, moment.text(*command)));
        let row = Row::new(node, cells).fact("last normal view", report.normal);
        LogReport { node: *node, epoch: report.normal.into(), commands, row }
    });
    let reports: Vec<LogReport> = reports.collect();
    let question = Question {
        ask: format!("Whose log does view {view} start with?"),
        given: format!(
            "You are {}, the primary of the new view in Viewstamped Replication. These replicas, a quorum of the five, \
             have sent you their logs in DOVIEWCHANGE.",
            moment.to
        ),
        table: Table { counts: "op-number", ..Table::default() },
        ..Question::default()
    };
    let explain = |winner: &LogReport| match reports.iter().filter(|report| report.epoch == winner.epoch).count() {
        1 => format!(
            "{} was in normal operation most recently, in view {}, and that counts before the length. Its log contains \
             every committed entry.",
            winner.node, winner.epoch
        ),
        _ => format!(
            "The latest normal view is {}. Among the replicas that were in it, {} has the longest log.",
            winner.epoch, winner.node
        ),
    };
    complete_log_question(moment, question, &reports, shorter_wins, "longest-log", explain)
}
