//! When a run last made progress, and when it was last disturbed. Liveness and quiescence are judged by both.

/// How far a run has come. All times are in µs.
#[derive(Clone, Default)]
pub(super) struct ProgressTracker {
    /// The time of the last delivery or election.
    pub last_at: u64,
    /// The time of the last new command: the first delivery of a command in a log, and any delivery elsewhere.
    pub advanced_at: u64,
    /// The highest position that any node has delivered.
    pub frontier: u64,
    /// The highest epoch, and the time at which it began.
    pub highest_epoch: u64,
    pub epoch_at: u64,
    /// How many epochs have become the highest since the last delivery.
    pub epochs_without_delivery: u64,
}

impl ProgressTracker {
    /// Records a delivery at `position`. `advances` says whether it counts as a new command.
    pub fn note_delivery(&mut self, now: u64, position: u64, advances: bool) {
        if advances {
            self.advanced_at = now;
        }
        self.frontier = self.frontier.max(position);
        self.last_at = now;
        self.epochs_without_delivery = 0;
    }

    pub fn note_election(&mut self, now: u64) {
        self.last_at = now;
    }

    /// Records that a node has entered `epoch`.
    pub fn note_epoch(&mut self, now: u64, epoch: u64) {
        if epoch > self.highest_epoch {
            (self.highest_epoch, self.epoch_at) = (epoch, now);
            self.epochs_without_delivery += 1;
        }
    }
}

/// What has disturbed a run. All times are in µs.
#[derive(Clone, Default)]
pub(super) struct Disturbances {
    /// The time of the last disturbance. Progress is owed from then on.
    pub stable_since: u64,
    /// The time of the last fault, intervention or client operation.
    pub last_input_at: u64,
    /// The last three times at which a fault has happened or ended, the oldest first; 0 where there were fewer.
    pub last_faults: [u64; 3],
    /// The time until which timers are late because clocks were set back.
    set_back_until: u64,
}

impl Disturbances {
    /// Records a fault or an intervention.
    pub fn note_fault(&mut self, now: u64) {
        self.stable_since = now;
        self.last_input_at = now;
        if let [_, second, last] = self.last_faults
            && last < now
        {
            self.last_faults = [second, last, now];
        }
    }

    pub fn note_operation(&mut self, now: u64) {
        self.last_input_at = now;
    }

    pub fn note_clock_set_back(&mut self, now: u64, by_us: u64) {
        self.set_back_until = self.set_back_until.max(now) + by_us;
    }

    /// Records that the run passes GST.
    pub fn note_gst(&mut self, gst_us: u64) {
        self.stable_since = self.stable_since.max(gst_us);
    }

    /// Makes the time that is allowed for progress start again at `now`, although no fault has happened.
    pub fn restart_deadline(&mut self, now: u64) {
        self.stable_since = now;
    }

    /// Returns the time from which no disturbance delays the nodes.
    pub fn over_at(&self) -> u64 {
        self.stable_since.max(self.set_back_until)
    }
}
