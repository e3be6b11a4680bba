//! Checks the Raft invariants that involve only one or two logs, such as Log Matching, and explains each violation.
//! These checks need no search. A row is one node of the user's input, and section numbers refer to the Raft paper.

use super::{Context, describe_log};
use crate::answer::{Cell, Finding};
use crate::position::Entry;
use crate::raft::cluster::entries_before;
use crate::raft::history::common_prefix_len;
use consensus_simulation::sorting::CompactSort;

/// The maximum number of violations to report.
const MAX_FINDINGS: usize = 6;

/// Returns the first violation of each row. A row is checked alone, and then against each earlier row that is valid on
/// its own. The leader's row comes first.
pub(crate) fn broken_rules(context: Context<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut valid_rows = Vec::new();
    let mut rows: Vec<usize> = (0..context.cluster.size()).collect();
    rows.compact_sort_by_key(|&row| context.cluster.leader.is_none_or(|(leader, _)| leader != row));
    for row in rows {
        let violation = check_no_holes(context, row)
            .or_else(|| check_term_order(context, row))
            .or_else(|| check_current_term(context, row));
        if let Some(violation) = violation {
            findings.push(violation);
            continue;
        }
        if context.cluster.logs[row].is_none() {
            continue;
        }
        // A duplicate of an earlier row would only repeat that row's violations.
        let is_repeated = valid_rows.iter().any(|&other| input_log(context, other) == input_log(context, row));
        if !is_repeated {
            findings.extend(check_against_rows(context, row, &valid_rows));
        }
        valid_rows.push(row);
    }
    findings.truncate(MAX_FINDINGS);
    findings
}

/// Returns the first rule for pairs of logs that `row` breaks together with one of `others`.
fn check_against_rows(context: Context<'_>, row: usize, others: &[usize]) -> Option<Finding> {
    let rules = [check_matching_prefix, check_matching_commands, check_term_start, check_leader_append_only];
    rules.iter().find_map(|rule| others.iter().find_map(|&other| rule(context, other, row)))
}

fn finding(text: String, cells: &[(usize, usize)]) -> Finding {
    Finding { cells: cells.iter().map(|&(row, column)| Cell { row, column }).collect(), ..Finding::new(text) }
}

fn input_log<'a>(context: Context<'a>, row: usize) -> &'a [Option<Entry>] {
    context.input.nodes[row].log.as_deref().unwrap_or_default()
}

fn check_no_holes(context: Context<'_>, row: usize) -> Option<Finding> {
    let offset = input_log(context, row).iter().position(Option::is_none)?;
    let text = format!(
        "{} has a hole at index {}. A leader only appends, and by the consistency check of AppendEntries, a follower \
         accepts an entry only if it has the one before it.",
        context.name(row),
        offset + 1
    );
    Some(finding(text, &[(row, offset)]))
}

fn check_term_order(context: Context<'_>, row: usize) -> Option<Finding> {
    let log = context.log(row);
    let offset = log.windows(2).position(|pair| pair[0] > pair[1])?;
    let name = context.name(row);
    let high = log[offset];
    let low = log[offset + 1];
    let text = format!(
        "{name} has term {low} after term {high}, at index {}. Terms never decrease along a log: the leader of term \
         {low} would have had an entry of term {high}, but a node with that entry is in term {high} or later.",
        offset + 2
    );
    Some(finding(text, &[(row, offset), (row, offset + 1)]))
}

/// Checks a node's current term against its role, the cluster's latest term and its own entries.
fn check_current_term(context: Context<'_>, row: usize) -> Option<Finding> {
    let name = context.name(row);
    let given_term = context.input.nodes[row].term;
    let max_term = context.cluster.max_terms[row];
    if let Some(given_term) = given_term.filter(|&given_term| given_term != max_term) {
        return Some(Finding::new(format!(
            "{name} is in term {given_term}, so it cannot lead term {max_term}. A leader leads its current term."
        )));
    }
    if let Some(latest) = context.input.latest_term.filter(|&latest| latest < max_term) {
        return Some(Finding::new(format!("{name} is in term {max_term}, so term {latest} is not the latest.")));
    }
    if context.cluster.leader == Some((row, 0)) {
        return Some(Finding::new(format!("{name} cannot lead in term 0. The first election is that of term 1.")));
    }
    let offset = context.log(row).iter().position(|&term| term > max_term)?;
    let term = context.log(row)[offset];
    let text = format!(
        "{name} has an entry of term {term}, although it has seen no term after {max_term}. A node moves to a \
         leader's term before it accepts any entry from that leader."
    );
    Some(finding(text, &[(row, offset)]))
}

/// Checks Log Matching (§5.3): logs with the same term at an index agree on all earlier terms.
fn check_matching_prefix(context: Context<'_>, one: usize, other: usize) -> Option<Finding> {
    let first = context.log(one);
    let second = context.log(other);
    let first_mismatch = common_prefix_len(first, second);
    let later_match =
        (first_mismatch..first.len().min(second.len())).find(|&offset| first[offset] == second[offset])?;
    let text = format!(
        "{} both have an entry of term {} at index {}, but they differ at index {} (term {} against term {}). That \
         breaks Log Matching: one leader created this entry, and the consistency check of AppendEntries lets a \
         follower accept it only if all entries before it match that leader's.",
        context.names(&[one, other]),
        first[later_match],
        later_match + 1,
        first_mismatch + 1,
        first[first_mismatch],
        second[first_mismatch]
    );
    Some(finding(text, &[(one, first_mismatch), (other, first_mismatch), (one, later_match), (other, later_match)]))
}

/// Checks Log Matching (§5.3): entries with the same index and term have the same command.
fn check_matching_commands(context: Context<'_>, one: usize, other: usize) -> Option<Finding> {
    let command = |row: usize, offset: usize| input_log(context, row)[offset].as_ref()?.command.as_deref();
    let differ = |offset: usize| {
        Some((offset, command(one, offset)?, command(other, offset)?)).filter(|(_, first, second)| first != second)
    };
    let (offset, first, second) = (0..common_prefix_len(context.log(one), context.log(other))).find_map(differ)?;
    let text = format!(
        "{} both have an entry of term {} at index {}, but with different commands ({first} and {second}). That \
         breaks Log Matching: a term has one leader (Election Safety), which creates at most one entry at each \
         index.",
        context.names(&[one, other]),
        context.log(one)[offset],
        offset + 1
    );
    Some(finding(text, &[(one, offset), (other, offset)]))
}

/// Checks that the first entry of each term follows the same prefix in both logs.
fn check_term_start(context: Context<'_>, one: usize, other: usize) -> Option<Finding> {
    let first = context.log(one);
    let second = context.log(other);
    let &term = first
        .iter()
        .find(|term| second.contains(term) && entries_before(first, **term) != entries_before(second, **term))?;
    let first = entries_before(first, term);
    let second = entries_before(second, term);
    let text = format!(
        "Term {term} begins at index {} in {}, and at index {} in {}. So its leader would have been elected both \
         with {} and with {}. But a term has only one leader (Election Safety), and a leader never overwrites its \
         own log (Leader Append-Only).",
        first.len() + 1,
        context.name(one),
        second.len() + 1,
        context.name(other),
        describe_log(first),
        describe_log(second)
    );
    Some(finding(text, &[(one, first.len()), (other, second.len())]))
}

/// Checks Leader Append-Only (§5.3): the leader has every entry of its own term.
fn check_leader_append_only(context: Context<'_>, leader: usize, follower: usize) -> Option<Finding> {
    let (_, term) = context.cluster.leader.filter(|&(named, _)| named == leader)?;
    let log = context.log(follower);
    let offset = (common_prefix_len(log, context.log(leader))..log.len()).find(|&offset| log[offset] == term)?;
    let text = format!(
        "{} has an entry of term {term} at index {}, which {} lacks. Only the leader of term {term} could have \
         created it, and a leader never removes an entry from its own log (Leader Append-Only).",
        context.name(follower),
        offset + 1,
        context.name(leader)
    );
    Some(finding(text, &[(follower, offset)]))
}
