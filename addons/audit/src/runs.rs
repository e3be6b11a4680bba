//! Assigns each line of a message log to a *run*: one execution of a cluster, such as one test.
//!
//! If a line has a `cluster` field, that field decides. Otherwise a new run begins with each test, and wherever a node
//! logs a second `start`. The tests of MIT's Raft lab are an exception: if only one node logs a second `start` there,
//! it has restarted before it ever wrote to its disk.
//!
//! If each node has its own file, the files share their runs: the second run of `n1.log` is also the second run of
//! `n2.log`.

use super::json::hash_bytes;
use super::{Detail, Kind, Line};
use std::collections::{BTreeMap, BTreeSet};

/// A [`LoneStart`] counts as a restart once its node has received this many messages, and so have the other nodes
/// together.
const MIN_RECEIPTS: usize = 10;

/// A run of a cluster.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Run {
    /// Whether another run precedes it in its file, so that the threads of the earlier one may still print.
    pub follows_run: bool,
    /// Whether its test has passed, if the log says so.
    pub has_passed: Option<bool>,
    /// Whether its events are in one file, in chronological order.
    pub is_chronological: bool,
}

/// What is known of the current run of the current file.
#[derive(Clone, Copy, Debug, Default)]
struct CurrentRun {
    number: u32,
    has_messages: bool,
    has_starts: bool,
    /// Whether it begins with a heading, such as `=== RUN`, that is printed before its nodes start.
    has_heading: bool,
}

/// The latest line of a node.
#[derive(Clone, Copy, Debug)]
struct LatestLine {
    file: u32,
    run: u32,
    has_started: bool,
}

/// A node's second `start`, while no other node has started again. It begins a new run, but that is undone if the old
/// cluster keeps running.
#[derive(Debug)]
struct LoneStart {
    node: u16,
    /// The state before that start.
    current: CurrentRun,
    latest: BTreeMap<u16, LatestLine>,
    /// The number of lines from that start on.
    lines: usize,
    own_receipts: usize,
    other_receipts: usize,
}

#[derive(Debug, Default)]
pub(super) struct Runs {
    pub all: Vec<Run>,
    /// Whether the log contains the output of a test runner. It may then be an excerpt of a longer log.
    pub has_test_output: bool,
    /// Whether the files of one cluster have different numbers of runs, so that it is unknown which belong together.
    pub are_uneven: bool,
    /// Whether some run begins only because a node logs a `start`.
    pub are_split_at_start: bool,
    /// Whether the log has a heading of the MIT lab's tester, which never erases a node's disk.
    is_mit_lab: bool,
    lone_start: Option<LoneStart>,
    current: CurrentRun,
    /// The run with which the current file begins. It is the same for all files of one cluster.
    first_run_of_file: u32,
    /// The first and the last run of the latest file with events.
    latest_file: Option<(u32, u32)>,
    latest: BTreeMap<u16, LatestLine>,
    /// The run of each cluster of the current process.
    clusters: BTreeMap<u64, u32>,
    /// The node incarnations that have started in the current process.
    lives: BTreeSet<u64>,
}

impl Runs {
    pub(crate) fn begin_file(&mut self) {
        self.lone_start = None;
        self.current = CurrentRun { number: self.first_run_of_file, ..CurrentRun::default() };
    }

    /// Ends a file whose last event belongs to the run `last`.
    pub(crate) fn end_file(&mut self, last: u32) {
        let earlier = self.latest_file.replace((self.first_run_of_file, last));
        let differs = earlier.is_some_and(|(first, other)| first == self.first_run_of_file && other != last);
        self.are_uneven |= differs && self.clusters.is_empty();
    }

    /// Looks for the start or the result of a test in a line that `go test` or the MIT lab's tester may have printed.
    pub(crate) fn read_output(&mut self, text: &str) {
        let text = text.trim_start();
        let begins = |starts: &[&str]| starts.iter().any(|start| text.starts_with(start));
        if begins(&["=== RUN"]) {
            self.begin_run();
        } else if begins(&["Test (", "Test: "]) {
            self.is_mit_lab = true;
            // The lab's tester prints this line after the nodes have started.
            if !self.current.has_starts && !self.current.has_heading {
                self.advance();
            }
        } else if begins(&["--- PASS", "... Passed", "--- FAIL"]) {
            if let Some(run) = self.all.get_mut(self.current.number as usize)
                && run.has_passed != Some(false)
            {
                run.has_passed = Some(!begins(&["--- FAIL"]));
            }
        } else {
            return;
        }
        self.has_test_output = true;
        self.lone_start = None;
    }

    /// Begins a run at a heading that is printed before its nodes start.
    pub(crate) fn begin_run(&mut self) {
        self.advance();
        self.current.has_heading = true;
    }

    /// Begins another run, unless the current one has no message yet.
    fn advance(&mut self) {
        self.lone_start = None;
        if self.current.has_messages && self.clusters.is_empty() {
            self.current = CurrentRun { number: self.current.number + 1, ..CurrentRun::default() };
        }
    }

    /// Returns the run of a line that names its cluster. `new_life` is the node incarnation that starts at this line,
    /// if any.
    pub(crate) fn of_cluster(&mut self, cluster: u64, new_life: Option<u64>) -> u32 {
        // If an incarnation starts twice, a new process is reusing the IDs.
        if let Some(life) = new_life.map(|life| hash_bytes(life, &cluster.to_le_bytes()))
            && !self.lives.insert(life)
        {
            self.clusters = BTreeMap::new();
            self.lives = BTreeSet::from([life]);
        }
        let new = self.all.len() as u32;
        let run = *self.clusters.entry(cluster).or_insert(new);
        if run == new {
            self.all.push(Run::default());
            self.current = CurrentRun { number: new, ..CurrentRun::default() };
        }
        run
    }

    /// Assigns a line that does not name its cluster to a run, which may be a new one, and returns that run.
    pub(crate) fn of_node(&mut self, node: u16, file: u32, is_start: bool, is_message: bool) -> u32 {
        let CurrentRun { number, has_starts, has_heading, .. } = self.current;
        let has_unmarked_beginning = !has_starts && !has_heading;
        if is_start {
            self.lone_start = None;
        }
        match self.latest.get(&node) {
            // A second file of the same node begins a new run: the files' order is unknown, and their clusters may
            // differ.
            Some(latest) if latest.file != file && latest.run >= number => {
                self.first_run_of_file = self.all.len() as u32;
                self.begin_file();
            }
            // Whatever the node has printed before this start belongs to an earlier run.
            Some(latest) if is_start && latest.run == number && (latest.has_started || has_unmarked_beginning) => {
                self.split_at_start(node);
            }
            _ => {}
        }
        let run = self.current.number;
        let has_started = is_start || self.latest.get(&node).is_some_and(|line| line.run == run && line.has_started);
        self.latest.insert(node, LatestLine { file, run, has_started });
        self.current.has_starts |= is_start;
        self.current.has_messages |= is_message;
        if self.all.len() <= run as usize {
            self.all.resize(run as usize + 1, Run { follows_run: run > self.first_run_of_file, ..Run::default() });
        }
        run
    }

    /// Begins a new run at a `start` of `node`. In the MIT lab, also saves the state needed to undo the split.
    fn split_at_start(&mut self, node: u16) {
        let current = self.current;
        self.advance();
        if self.current.number == current.number {
            return;
        }
        self.are_split_at_start = true;

        let have_all_started = self.latest.values().all(|line| line.run != current.number || line.has_started);
        if self.is_mit_lab && have_all_started {
            let latest = self.latest.clone();
            self.lone_start = Some(LoneStart { node, current, latest, lines: 0, own_receipts: 0, other_receipts: 0 });
        }
    }

    /// Counts the newest of `lines`. If the cluster has kept running after a [`LoneStart`], turns that start into a
    /// restart, and merges the current run into the previous one.
    pub(crate) fn resolve_lone_start(&mut self, lines: &mut [Line]) {
        let Some((start, line)) = self.lone_start.as_mut().zip(lines.last()) else { return };
        start.lines += 1;
        if line.kind == Kind::Receive {
            if line.node == start.node {
                start.own_receipts += 1;
            } else {
                start.other_receipts += 1;
            }
        }
        let keeps_running = |start: &mut LoneStart| start.own_receipts.min(start.other_receipts) >= MIN_RECEIPTS;
        let Some(start) = self.lone_start.take_if(keeps_running) else { return };
        if !self.clusters.is_empty() {
            return;
        }
        let first = lines.len() - start.lines;
        lines[first].detail = Detail::None;
        for line in lines[first..].iter_mut() {
            line.run = start.current.number;
        }
        self.all.truncate(start.current.number as usize + 1);
        self.current = start.current;
        self.latest = start.latest;
    }
}
