//! Tracks when a run last made progress and when a fault last disturbed it. These times decide whether the protocol has
//! missed its liveness deadline, and whether an inactive run can end.

/// The latest deliveries, elections and epochs (terms, ballots or views) of a run. All times are in µs.
#[derive(Clone, Default)]
pub(super) struct ProgressTracker {
    /// The time of the last delivery or election.
    pub last_progress_at: u64,
    /// The time at which a new command was last delivered. For a replicated log, only a command's first delivery
    /// counts; for other protocols, every delivery does.
    pub advanced_at: u64,
    /// The number of those deliveries.
    pub new_deliveries: u64,
    /// The highest log index that any node has delivered.
    pub frontier: u64,
    /// The highest epoch that any node has entered.
    pub highest_epoch: u64,
    /// The time at which `highest_epoch` began.
    pub epoch_at: u64,
    /// How many times `highest_epoch` has increased since the last delivery.
    pub epochs_without_delivery: u64,
}

impl ProgressTracker {
    /// Records a delivery at the log index `position`.
    pub(crate) fn note_delivery(&mut self, now: u64, position: u64, is_new_command: bool) {
        if is_new_command {
            self.advanced_at = now;
            self.new_deliveries += 1;
        }
        self.frontier = self.frontier.max(position);
        self.last_progress_at = now;
        self.epochs_without_delivery = 0;
    }

    pub(crate) fn note_election(&mut self, now: u64) {
        self.last_progress_at = now;
    }

    /// Records that a node has entered `epoch`.
    pub(crate) fn note_epoch(&mut self, now: u64, epoch: u64) {
        if epoch > self.highest_epoch {
            self.highest_epoch = epoch;
            self.epoch_at = now;
            self.epochs_without_delivery += 1;
        }
    }
}

/// The times of the latest faults and other external inputs, in µs.
#[derive(Clone, Default)]
pub(super) struct Disturbances {
    /// The time of the last disturbance. The deadline for progress is measured from here.
    pub stable_since: u64,
    /// The time of the last step that began or ended a fault.
    pub changed_at: u64,
    /// The time of the last fault, intervention or client operation.
    pub last_input_at: u64,
    /// The last three distinct times at which a fault began or ended, oldest first, padded with leading zeros.
    pub last_faults: [u64; 3],
    /// The time until which timers are late because clocks were set back.
    set_back_until: u64,
}

impl Disturbances {
    /// Records a fault or an intervention.
    pub(crate) fn note_fault(&mut self, now: u64) {
        self.stable_since = now;
        self.last_input_at = now;
        let [_, previous, latest] = self.last_faults;
        if latest < now {
            self.last_faults = [previous, latest, now];
        }
    }

    pub(crate) fn note_operation(&mut self, now: u64) {
        self.last_input_at = now;
    }

    pub(crate) fn note_clock_set_back(&mut self, now: u64, by_us: u64) {
        self.set_back_until = self.set_back_until.max(now) + by_us;
    }

    /// Records that the run has reached the global stabilisation time (GST).
    pub(crate) fn note_gst(&mut self, gst_us: u64) {
        self.stable_since = self.stable_since.max(gst_us);
    }

    /// Restarts the deadline for progress at `now`, without recording a fault.
    pub(crate) fn restart_deadline(&mut self, now: u64) {
        self.stable_since = now;
    }

    /// Returns the time at which the last disturbance stops delaying the nodes.
    pub(crate) fn settled_at(&self) -> u64 {
        self.stable_since.max(self.set_back_until)
    }
}
