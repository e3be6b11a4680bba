//! Decides to which run of a cluster each line belongs.
//!
//! A `cluster` in the line decides alone. Otherwise a run begins where a node has a second `start`, or where a test begins.
//! In the course's tests, a second `start` of a single node is a restart with a disk that the node has never written.

use super::json::mix;
use super::{Detail, Kind, Line};
use std::collections::{BTreeMap, BTreeSet};

/// After this many receipts by a node that has started again, and as many by the others, their cluster has certainly gone on.
const LEAST_RECEIPTS: usize = 10;

/// A run of a cluster.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Run {
    /// Whether another run precedes it in its file, so that the threads of the earlier one may still print.
    pub follows_run: bool,
    /// Whether its test has passed, if the log tells.
    pub has_passed: Option<bool>,
    /// Whether one file has its events in the order of time.
    pub is_chronological: bool,
}

/// What is known of the present run of the present file.
#[derive(Clone, Copy, Debug, Default)]
struct Present {
    number: u32,
    has_messages: bool,
    has_starts: bool,
    /// Whether it begins at a line that precedes the starts of its nodes.
    has_heading: bool,
}

/// The latest line of a node.
#[derive(Clone, Copy, Debug)]
struct Latest {
    file: u32,
    run: u32,
    has_started: bool,
}

/// The second start of a node, which has begun the present run and is its only start so far.
#[derive(Debug)]
struct LoneStart {
    node: u16,
    /// The state before that start.
    present: Present,
    latest: BTreeMap<u16, Latest>,
    /// The number of lines since, and the numbers of receipts among them: by other nodes, and by this node.
    lines: usize,
    receipts: [usize; 2],
}

#[derive(Debug, Default)]
pub(super) struct Runs {
    pub all: Vec<Run>,
    /// Whether the log has the output of a test runner. It may then be a part of a longer one.
    pub has_tests: bool,
    /// Whether the files of one cluster have different numbers of runs, so that it is unknown which belong together.
    pub are_uneven: bool,
    /// Whether some run begins only because a node logs a `start`.
    pub are_split_at_start: bool,
    /// Whether the log has a heading of the course's tester, which never takes a node's disk away.
    is_of_course: bool,
    lone_start: Option<LoneStart>,
    present: Present,
    /// The run in which a file begins.
    first: u32,
    /// The first and the last run of the latest file with events.
    latest_file: Option<(u32, u32)>,
    latest: BTreeMap<u16, Latest>,
    /// The run of each cluster of the present process, and the lives that have begun in that process.
    clusters: BTreeMap<u64, u32>,
    lives: BTreeSet<u64>,
}

impl Runs {
    pub fn begin_file(&mut self) {
        self.lone_start = None;
        self.present = Present { number: self.first, ..Present::default() };
    }

    /// Ends a file whose last event is of the run `last`.
    pub fn end_file(&mut self, last: u32) {
        let earlier = self.latest_file.replace((self.first, last));
        let differs = earlier.is_some_and(|(first, other)| first == self.first && other != last);
        self.are_uneven |= differs && self.clusters.is_empty();
    }

    /// Reads a line of other output, which may be that of `go test` or of the usual course's tester.
    pub fn read_output(&mut self, text: &str) {
        let text = text.trim_start();
        let begins = |starts: &[&str]| starts.iter().any(|start| text.starts_with(start));
        if begins(&["=== RUN"]) {
            self.begin_run();
        } else if begins(&["Test (", "Test: "]) {
            self.is_of_course = true;
            // The course's tester prints this line after the nodes have started.
            if !self.present.has_starts && !self.present.has_heading {
                self.next();
            }
        } else if begins(&["--- PASS", "... Passed", "--- FAIL"]) {
            let run = self.all.get_mut(self.present.number as usize).filter(|run| run.has_passed != Some(false));
            run.into_iter().for_each(|run| run.has_passed = Some(!begins(&["--- FAIL"])));
        } else {
            return;
        }
        (self.has_tests, self.lone_start) = (true, None);
    }

    /// Begins a run at a line that precedes the starts of its nodes.
    pub fn begin_run(&mut self) {
        self.next();
        self.present.has_heading = true;
    }

    /// Begins another run, unless the present one has no message yet.
    fn next(&mut self) {
        self.lone_start = None;
        if self.present.has_messages && self.clusters.is_empty() {
            self.present = Present { number: self.present.number + 1, ..Present::default() };
        }
    }

    /// Returns the run of a line that names its cluster. `born` is the life that begins with this line.
    pub fn of_cluster(&mut self, cluster: u64, born: Option<u64>) -> u32 {
        // Another process uses the same numbers again.
        if let Some(life) = born.map(|life| mix(life, &cluster.to_le_bytes()))
            && !self.lives.insert(life)
        {
            (self.clusters, self.lives) = (BTreeMap::new(), BTreeSet::from([life]));
        }
        let new = self.all.len() as u32;
        let run = *self.clusters.entry(cluster).or_insert(new);
        if run == new {
            self.all.push(Run::default());
            self.present = Present { number: new, ..Present::default() };
        }
        run
    }

    /// Returns the run of any other line.
    pub fn of_node(&mut self, node: u16, file: u32, is_start: bool, is_message: bool) -> u32 {
        let Present { number, has_starts, has_heading, .. } = self.present;
        self.lone_start.take_if(|_| is_start);
        match self.latest.get(&node) {
            // The order of two files of one node is unknown, and they may be of different clusters.
            Some(latest) if latest.file != file && latest.run >= number => {
                self.first = self.all.len() as u32;
                self.begin_file();
            }
            // A line of the node before its start is that of an earlier run.
            Some(latest) if is_start && latest.run == number && (latest.has_started || !has_starts && !has_heading) => {
                let (present, latest) = (self.present, self.latest.clone());
                self.next();
                self.are_split_at_start |= self.present.number != number;
                let have_all_started = latest.values().all(|own| own.run != number || own.has_started);
                if self.is_of_course && have_all_started && self.present.number != number {
                    self.lone_start = Some(LoneStart { node, present, latest, lines: 0, receipts: [0; 2] });
                }
            }
            _ => {}
        }
        let run = self.present.number;
        let has_started = is_start || self.latest.get(&node).is_some_and(|own| own.run == run && own.has_started);
        self.latest.insert(node, Latest { file, run, has_started });
        self.present.has_starts |= is_start;
        self.present.has_messages |= is_message;
        if self.all.len() <= run as usize {
            self.all.resize(run as usize + 1, Run { follows_run: run > self.first, ..Run::default() });
        }
        run
    }

    /// Counts the last of `lines`. Joins the present run to the one before, if the cluster goes on after a lone start.
    pub fn take_lone_start_for_restart(&mut self, lines: &mut [Line]) {
        let Some((start, line)) = self.lone_start.as_mut().zip(lines.last()) else { return };
        start.lines += 1;
        start.receipts[usize::from(line.node == start.node)] += usize::from(line.kind == Kind::Receive);
        let goes_on = |start: &mut LoneStart| start.receipts.iter().all(|receipts| *receipts >= LEAST_RECEIPTS);
        let Some(start) = self.lone_start.take_if(goes_on).filter(|_| self.clusters.is_empty()) else { return };
        let first = lines.len() - start.lines;
        lines[first].detail = Detail::None;
        lines[first..].iter_mut().for_each(|line| line.run = start.present.number);
        self.all.truncate(start.present.number as usize + 1);
        (self.present, self.latest) = (start.present, start.latest);
    }
}
