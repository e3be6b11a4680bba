//! A brute-force reference for the linearizability checker. It tries every order and shares no logic with the checker.

use consensus_simulation::properties::linearizable::{Verdict, Witness};
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
struct Operation {
    f: String,
    key: Value,
    value: Value,
    invoked: usize,
    /// The completion's line, whether its type is `ok`, and its JSON entry. `None` if the outcome is unknown.
    completed: Option<(usize, bool, Value)>,
}

/// Parses the operations of the first `lines` lines, in invocation order.
fn operations(jsonl: &str, lines: usize) -> Vec<Operation> {
    let mut operations: Vec<Operation> = Vec::new();
    let mut open: BTreeMap<u64, usize> = BTreeMap::new();
    for (line, text) in jsonl.lines().enumerate().take(lines) {
        let entry: Value = serde_json::from_str(text).unwrap();
        let process = entry["process"].as_u64().unwrap();
        match entry["type"].as_str().unwrap() {
            "invoke" => {
                open.insert(process, operations.len());
                let (f, key, value) = (&entry["f"], &entry["key"], &entry["value"]);
                let f = f.as_str().unwrap().replace("get", "read").replace("put", "write");
                let (key, value) = (key.clone(), value.clone());
                operations.push(Operation { f, key, value, invoked: line, completed: None });
            }
            "info" => drop(open.remove(&process)),
            kind => operations[open.remove(&process).unwrap()].completed = Some((line, kind == "ok", entry)),
        }
    }
    operations
}

/// Returns the state after `operation`, or `None` if the operation or its result is impossible in `state`.
fn step(state: &Value, operation: &Operation) -> Option<Value> {
    let completion = operation.completed.as_ref().map(|(_, _, entry)| entry);
    match operation.f.as_str() {
        "read" => completion.is_none_or(|entry| entry["value"] == *state).then(|| state.clone()),
        "write" => Some(operation.value.clone()),
        "append" => match state {
            Value::Null => Some(operation.value.clone()),
            Value::String(text) => Some(Value::String(format!("{text}{}", operation.value.as_str().unwrap()))),
            _ => None,
        },
        "cas" => {
            let swapped = operation.value[0] == *state;
            let result_matches = completion.is_none_or(|entry| entry["result"].as_bool().unwrap() == swapped);
            result_matches.then(|| if swapped { operation.value[1].clone() } else { state.clone() })
        }
        other => panic!("{other}"),
    }
}

/// Returns whether the `remaining` operations, all on one register, can be linearized starting from `state`.
fn can_linearize(state: &Value, remaining: &[Operation]) -> bool {
    let first_return = remaining.iter().filter_map(|o| o.completed.as_ref()).map(|(line, ..)| *line).min();
    let Some(first_return) = first_return else { return true };
    (0..remaining.len()).any(|index| {
        let mut rest = remaining.to_vec();
        let next = rest.remove(index);
        next.invoked < first_return && step(state, &next).is_some_and(|state| can_linearize(&state, &rest))
    })
}

fn prefix_is_linearizable(jsonl: &str, lines: usize) -> bool {
    let mut registers: BTreeMap<String, Vec<Operation>> = BTreeMap::new();
    for operation in operations(jsonl, lines) {
        let failed = operation.completed.as_ref().is_some_and(|(_, ok, _)| !ok);
        if !failed {
            registers.entry(operation.key.to_string()).or_default().push(operation);
        }
    }
    registers.values().all(|operations| can_linearize(&Value::Null, operations))
}

/// Returns whether the history is linearizable, by trying every order.
pub(super) fn is_linearizable(jsonl: &str) -> bool {
    prefix_is_linearizable(jsonl, usize::MAX)
}

/// Verifies a verdict's witness. A linearization must be valid. A conflict's prefix must be the shortest that is not
/// linearizable, which is checked only for histories of up to eight operations.
pub(super) fn audit(jsonl: &str, verdict: &Verdict) {
    let all = operations(jsonl, usize::MAX);
    assert_eq!(verdict.operations as usize, all.len());
    match &verdict.witness {
        Witness::Linearization(order) => audit_order(&all, order),
        Witness::Conflict(conflict) => {
            assert!(conflict.operations.windows(2).all(|pair| pair[0] < pair[1]));
            let prefix = conflict.prefix as usize;
            if all.len() <= 8 {
                assert!(!prefix_is_linearizable(jsonl, prefix), "{conflict:?}");
                assert!(prefix_is_linearizable(jsonl, prefix - 1), "{conflict:?}");
                audit_core(jsonl, prefix, &conflict.operations);
            }
        }
        Witness::Unsettled { .. } => {}
    }
}

fn audit_order(all: &[Operation], order: &[u32]) {
    let mut indexes: Vec<Option<usize>> = vec![None; all.len()];
    let mut states: BTreeMap<String, Value> = BTreeMap::new();
    for (index, &id) in order.iter().enumerate() {
        let operation = &all[id as usize];
        assert_eq!(indexes[id as usize].replace(index), None, "operation {id} takes effect twice");
        let state = states.entry(operation.key.to_string()).or_default();
        *state = step(state, operation).unwrap_or_else(|| panic!("operation {id} does not fit {state}"));
    }
    let mut latest_invoked = 0;
    for &id in order {
        let operation = &all[id as usize];
        let returned = operation.completed.as_ref().map_or(usize::MAX, |(line, ..)| *line);
        assert!(latest_invoked < returned, "operation {id} comes after one that was invoked after its return");
        latest_invoked = latest_invoked.max(operation.invoked);
    }
    for (id, operation) in all.iter().enumerate() {
        match &operation.completed {
            Some((_, true, _)) => assert!(indexes[id].is_some(), "operation {id} is missing"),
            Some((_, false, _)) => assert!(indexes[id].is_none(), "operation {id} failed"),
            None => {}
        }
    }
}

/// Asserts that the outcomes of the operations in `core` conflict, and that some minimal conflicting subset contains
/// all of its reads. For each value read, `core` must also contain a write of it, if the history has one.
fn audit_core(jsonl: &str, prefix: usize, core: &[u32]) {
    let is_linearizable_given = |known: &dyn Fn(u32) -> bool| {
        let mut registers: BTreeMap<String, Vec<Operation>> = BTreeMap::new();
        for (id, mut operation) in operations(jsonl, prefix).into_iter().enumerate() {
            match &operation.completed {
                Some(_) if !known(id as u32) => operation.completed = None,
                Some((_, false, _)) => continue,
                _ => {}
            }
            registers.entry(operation.key.to_string()).or_default().push(operation);
        }
        registers.values().all(|operations| can_linearize(&Value::Null, operations))
    };
    assert!(!is_linearizable_given(&|id| core.contains(&id)), "{core:?} do not conflict");
    let all = operations(jsonl, prefix);
    let subsets = (0..1u32 << core.len()).map(|bits| {
        let indexes = (0..core.len()).filter(move |index| bits >> index & 1 == 1);
        indexes.map(|index| core[index]).collect::<Vec<u32>>()
    });
    let mut with_all_reads =
        subsets.filter(|subset| core.iter().all(|id| subset.contains(id) || all[*id as usize].f != "read"));
    let is_minimal = |subset: Vec<u32>| {
        !is_linearizable_given(&|id| subset.contains(&id))
            && subset.iter().all(|omitted| is_linearizable_given(&|id| id != *omitted && subset.contains(&id)))
    };
    assert!(with_all_reads.any(is_minimal), "a read has no part in {core:?}");
    for &id in core {
        let Operation { f, key, completed: Some((returned, true, entry)), .. } = &all[id as usize] else { continue };
        let is_source = |write: &Operation| {
            let has_failed = write.completed.as_ref().is_some_and(|(_, ok, _)| !ok);
            write.f == "write"
                && write.key == *key
                && write.value == entry["value"]
                && write.invoked < *returned
                && !has_failed
        };
        if f == "read" && !entry["value"].is_null() && all.iter().any(is_source) {
            let has_source =
                |other: &u32| is_source(&all[*other as usize]) || matches!(&*all[*other as usize].f, "cas" | "append");
            assert!(core.iter().any(has_source), "{core:?} lacks the write that {id} has read");
        }
    }
}
