//! Viewstamped Replication (VR): total order broadcast under a primary that is determined by the view number.
//!
//! Written from B. Liskov and J. Cowling, *Viewstamped Replication Revisited*, MIT-CSAIL-TR-2012-021, 2012, cited by
//! section.
//!
//! # Model
//! The network is partially synchronous, and may lose, duplicate and reorder messages. A replica that crashes loses its
//! log and recovers it from the others. The protocol is always safe. It is live after the global stabilisation time
//! (GST) while f + 1 of 2f + 1 replicas are up, have recovered and are connected.
//!
//! A replica counts as failed until its recovery is complete (§8.2). If more than f replicas have failed at once, none
//! of them can recover, because state that only they held is lost. The group then stops permanently, but it delivers
//! nothing incorrect.
//!
//! # Messages
//! The fields have the paper's one-letter names, which [`VrMessage`] explains.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | PREPARE | v, m, n, k | the primary has appended a client's request m as op-number n; again while it is not prepared | backups append it, in order |
//! | PREPAREOK | v, n, i | a backup has all entries up to n | f of them commit n |
//! | COMMIT | v, k | the primary is idle; a replica in view v hears from one that is behind | backups execute up to k |
//! | STARTVIEWCHANGE | v, i | a backup hears from no primary for too long; a primary commits nothing for too long; a replica learns of view change v | the receiver leaves its view for v; f of them let it send its log |
//! | DOVIEWCHANGE | v, l, v′, n, k, i | f others sent STARTVIEWCHANGE for v, and v is on the disk | f + 1 of them start view v at its primary |
//! | STARTVIEW | v, l, n, k | view v starts | the receiver adopts the log and enters v |
//! | RECOVERY | i, x, v | a replica restarts | a replica in a view before v starts the view change to v; any other answers |
//! | RECOVERYRESPONSE | v, x, l, n, k, j (l, n, k from the primary only) | on RECOVERY, in status normal | f + 1 of them, one from the primary of the latest view, end the recovery |
//! | GETSTATE | v, n′, i | a message shows that the replica lacks entries | the receiver answers with NEWSTATE |
//! | NEWSTATE | v, l, n, k | on GETSTATE, in view v | the receiver appends the missing entries |
//!
//! The paper's REQUEST and REPLY are not messages here: the simulated clients call the node directly.
//!
//! # On the disk
//! The disk holds a count of starts, which serves as the recovery nonce, and the view-number, which is written before
//! DOVIEWCHANGE is sent. The log is not stored. A replica that has lost its disk recovers as in the paper, with a nonce
//! from its clock. It may have forgotten that it left a view (as in [`Broken::AsPublished`]), so safety is not
//! guaranteed after the loss of a disk.
//!
//! # Deviations from the paper
//! - **The view-number is on the disk before DOVIEWCHANGE is sent**, and a replica never recovers in an earlier view.
//!   Its RECOVERY contains the view, and a replica that is behind starts that view change. The paper argues that a
//!   replica which has sent DOVIEWCHANGE recovers in the new view because f + 1 replicas know of it (§8.2). But a
//!   replica that has sent STARTVIEWCHANGE may also crash and forget the view while its message is still in flight
//!   ([`Broken::AsPublished`]; the schedule is in `www/scenarios/vr-published-flaw.json`). §8.2 itself mentions the
//!   disk write, which the first version of VR had. The write is sufficient for these reasons:
//!   1. A replica that has sent DOVIEWCHANGE for v never again prepares anything in a view before v, because it
//!      recovers in v or later.
//!   2. Consider the last view that a replica was in before it crashed. The f + 1 replicas that answer its RECOVERY
//!      include one of the f + 1 whose DOVIEWCHANGE started that view, so it recovers in that view or a later one. The
//!      primary that supplies the log has not crashed since it started its view, because a primary cannot recover in
//!      its own view. So that log contains what the replica had.
//!   3. Therefore the f + 1 replicas that prepared an operation in v and the f + 1 that start a later view share a
//!      replica that prepared the operation before it sent DOVIEWCHANGE, and still had it then. This argument does not
//!      rely on STARTVIEWCHANGE, so a replica may forget that it sent one.
//! - **State transfer to a later view changes nothing until NEWSTATE arrives.** In the paper, the replica truncates its
//!   log to its commit-number and enters the later view before it has that view's log (§5.2). A view change can then
//!   mistake the truncated log for the latest one ([`Broken::TruncateOnGetState`]). Here, GETSTATE carries the
//!   requested view.
//! - Messages are retransmitted, which the paper leaves out (§4.1, §4.2). If a request has been pending since the
//!   previous commit timer, each backup that has not prepared it gets the last PREPARE instead of COMMIT. A replica in
//!   a view change, a recovery or a state transfer repeats its messages; each new GETSTATE goes to the next replica.
//! - A replica gives up a view change for the next one only if f others have joined it; until then it repeats
//!   STARTVIEWCHANGE. So an isolated replica does not keep raising its view-number. After failed view changes, the
//!   timeout grows to at most four times its initial value.
//! - **A primary that commits nothing for the longest view-change timeout, although a request is waiting, starts a view
//!   change.** It may be able to send but not to receive, and then its PREPARE and COMMIT messages would keep the
//!   backups from replacing it. An idle primary expects no answers, so it cannot detect this fault until a request
//!   reaches it.
//! - A replica in status normal answers the STARTVIEWCHANGE of a past view with a COMMIT of its own view.
//! - A replica in a view change that sees that the new view has already started requests a state transfer instead of
//!   waiting for STARTVIEW. It acknowledges NEWSTATE with PREPAREOK, as it would STARTVIEW.
//! - A backup redirects a client to the primary. The paper's client sends its request to all replicas.
//! - A log entry records the view in which it got its op-number, for the user interface and the property checks.
//! - In a group of even size a quorum is a majority, because two sets of f + 1 out of 2f + 2 need not intersect.
//! - Messages carry whole logs (§4.2, §4.3), as shared references. There are no checkpoints, no log suffixes (§5.1,
//!   §5.3) and no reconfiguration.

mod config;
mod inspect;
mod log;
mod message;
mod normal;
pub mod pseudocode;
mod recovery;
mod reduce;
mod stable;
mod transfer;
mod variant;
mod view_change;

pub use config::Config;
pub use log::{Entries, Entry, Log};
pub use message::{Report, VrMessage};
pub use recovery::Answer;
pub use stable::Disk;
pub(crate) use transfer::Transfer;
pub use variant::{Broken, VARIANTS};
pub use view_change::Change;

use crate::protocol::{
    Command, Context, Deadline, Fact, FaultModel, LeaderModel, NodeId, NodeSet, Protocol, ProtocolInfo, ProtocolModel,
    Pseudocode, Setup, Timer,
};
use normal::Prepare;
use pseudocode as rule;

/// A view-number. A run has at most two million events, so 32 bits never wrap.
pub type ViewNumber = u32;

/// An index in the log, from 1. Like [`ViewNumber`], it never wraps.
pub type OpNumber = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VrTimer {
    /// The primary has been silent for too long, or a view change has not finished in time.
    ViewChange,
    /// The primary sends its next COMMIT.
    Commit,
    /// The replica retransmits the unanswered messages of a view change, a recovery or a state transfer.
    Resend,
}

impl Timer for VrTimer {
    const ALL: &'static [(Self, &'static str)] =
        &[(VrTimer::ViewChange, "ViewChange"), (VrTimer::Commit, "Commit"), (VrTimer::Resend, "Resend")];
}

/// The status of a replica (Figure 2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// The replica takes part in its view.
    Normal,
    /// The replica has left its view, and the new one has not started yet.
    ViewChange(Change),
    /// The replica has restarted and is requesting its state. Holds the answers so far, sorted by sender.
    Recovering(Vec<(NodeId, Answer)>),
}

/// The state of a VR replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vr {
    me: NodeId,
    nodes: u8,
    /// The contents of the disk after all pending writes. This copy changes at once; only effects wait for a write.
    disk: Disk,
    /// The view-number. It is at least the one on the disk.
    view: ViewNumber,
    /// v′: the latest view in which the status was normal. It is `view` in status normal, and lower in a view change.
    last_normal_view: ViewNumber,
    status: Status,
    /// The log is empty while the replica recovers.
    log: Log,
    /// The commit-number: all operations up to it are executed. It is at most the op-number.
    commit: OpNumber,
    /// For each replica, the last op-number of this log that it has prepared. The list is empty unless this replica is
    /// the primary of its view in status normal.
    prepared: Vec<OpNumber>,
    /// At the primary: its op-number when the commit timer last fired. Requests up to it are due for retransmission.
    resend_up_to: OpNumber,
    /// At the primary: how many COMMIT intervals have passed without a commit while a request was waiting.
    stalled_intervals: u64,
    /// The last state transfer that was requested. It may be complete; see [`Vr::pending_transfer`].
    transfer: Option<Transfer>,
}

impl Vr {
    /// Returns the other replicas.
    fn others(&self) -> NodeSet {
        NodeSet::all(self.nodes.into()).without(self.me)
    }

    /// Returns the primary of `view`: the replicas take turns (§4).
    fn primary(&self, view: ViewNumber) -> NodeId {
        NodeId((view % ViewNumber::from(self.nodes)) as u8)
    }

    /// Returns whether this replica is the primary of its view, and the view has started.
    fn is_primary(&self) -> bool {
        !self.prepared.is_empty()
    }

    fn is_normal(&self) -> bool {
        matches!(self.status, Status::Normal)
    }

    fn observe_view(&self, ctx: &mut Context<Self>) {
        ctx.observe(Fact::Epoch { epoch: self.view.into() });
    }

    /// Becomes the primary of the current view. The log must already be the view's initial log.
    fn become_primary(&mut self, config: &Config, ctx: &mut Context<Self>) {
        self.status = Status::Normal;
        self.last_normal_view = self.view;
        self.prepared = vec![0; usize::from(self.nodes)];
        self.resend_up_to = 0;
        self.stalled_intervals = 0;
        ctx.observe(Fact::Leads { epoch: self.view.into() });
        ctx.cancel_timer(VrTimer::ViewChange);
        ctx.cancel_timer(VrTimer::Resend);
        ctx.set_timer(VrTimer::Commit, config.commit, config.commit);
    }

    fn stop_leading(&mut self, ctx: &mut Context<Self>) {
        if self.is_primary() {
            self.prepared.clear();
            ctx.observe(Fact::StepsDown);
            ctx.cancel_timer(VrTimer::Commit);
        }
    }

    /// Enters `view` as a backup: replaces the log after op-number `after` with `entries`, and executes up to `commit`.
    fn enter_as_backup(
        &mut self,
        config: &Config,
        view: ViewNumber,
        after: OpNumber,
        entries: &[Entry],
        commit: OpNumber,
        ctx: &mut Context<Self>,
    ) {
        self.stop_leading(ctx);
        let view_changed = view != self.view;
        self.view = view;
        self.last_normal_view = view;
        self.status = Status::Normal;
        if view_changed {
            self.observe_view(ctx);
        }
        self.replace_log_after(after, entries, ctx);
        self.reset_view_change_timer(config, ctx);
        self.acknowledge(commit, ctx);
        self.execute(commit, ctx);
    }

    /// Replaces the log after op-number `after` with `entries`. A prefix that already matches is left in place.
    fn replace_log_after(&mut self, after: OpNumber, entries: &[Entry], ctx: &mut Context<Self>) {
        let last_matching = self.log.common(after, entries);
        if last_matching < self.log.op_number() {
            self.log.truncate(last_matching);
            ctx.observe(Fact::Truncates { from: u64::from(last_matching) + 1 });
        }
        for entry in &entries[(last_matching - after) as usize..] {
            self.append(*entry, ctx);
        }
    }

    fn append(&mut self, entry: Entry, ctx: &mut Context<Self>) {
        self.log.push(entry);
        let Entry { view, command } = entry;
        ctx.observe(Fact::Appends { position: self.log.op_number().into(), epoch: view.into(), command });
    }

    /// Sends PREPAREOK if the log has entries beyond the commit-number `commit` (§4.2).
    fn acknowledge(&self, commit: OpNumber, ctx: &mut Context<Self>) {
        let op_number = self.log.op_number();
        if op_number > commit {
            ctx.send(self.primary(self.view), VrMessage::PrepareOk { v: self.view, n: op_number, i: self.me });
        }
    }

    /// Executes the entries up to `commit` that are in the log and have not been executed yet.
    fn execute(&mut self, commit: OpNumber, ctx: &mut Context<Self>) {
        let commit = commit.min(self.log.op_number());
        if commit <= self.commit {
            return;
        }
        ctx.report(rule::EXECUTE, (self.commit, commit));
        ctx.observe(Fact::Commits { position: commit.into() });
        for op_number in self.commit + 1..=commit {
            if let Some(entry) = self.log.get(op_number) {
                ctx.deliver(op_number.into(), entry.command);
            }
        }
        self.commit = commit;
        self.stalled_intervals = 0;
    }
}

/// Returns the replicas that have sent these messages.
fn senders<T>(messages: &[(NodeId, T)]) -> NodeSet {
    messages.iter().map(|(sender, _)| *sender).collect()
}

impl Protocol for Vr {
    type Config = Config;
    type Message = VrMessage;
    type Timer = VrTimer;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = config::INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::Rotating)
        .with_deadlines(&[
            Deadline::new("view_change_timeout_ms", "a view change", 3, 2),
            Deadline::heartbeat("view_change_timeout_ms", "commit_ms"),
        ])
        .with_phases(&[
            ("normal operation", &["PREPARE", "PREPAREOK", "COMMIT"]),
            ("view change", &["STARTVIEWCHANGE", "DOVIEWCHANGE", "STARTVIEW"]),
            ("recovery", &["RECOVERY", "RECOVERYRESPONSE"]),
            ("state transfer", &["GETSTATE", "NEWSTATE"]),
        ]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Config::read(setup)
    }

    fn start(config: &Config, me: NodeId, stable: &Disk, ctx: &mut Context<Self>) -> Self {
        let nonce = match stable.nonce {
            // The count of starts is lost, so derive an unused nonce from the monotonic clock (§4.3).
            stable::LOST_DISK_NONCE => (ctx.local_now() % u64::from(stable::LOST_DISK_NONCE - 1)) as u32 + 1,
            starts => starts + 1,
        };
        let disk = Disk { nonce, ..*stable };
        let mut node = Vr {
            me,
            nodes: config.nodes,
            disk,
            view: disk.view_number,
            last_normal_view: 0,
            status: Status::Normal,
            log: Log::default(),
            commit: 0,
            prepared: Vec::new(),
            resend_up_to: 0,
            stalled_intervals: 0,
            transfer: None,
        };
        // Persist the start before sending any message, so that after a crash the replica knows that it must recover.
        ctx.persist(disk);
        node.observe_view(ctx);
        if stable.nonce > 0 {
            node.start_recovery(config, ctx);
            return node;
        }
        ctx.report(rule::START, node.primary(0));
        if me == node.primary(0) {
            node.become_primary(config, ctx);
        } else {
            node.reset_view_change_timer(config, ctx);
        }
        node
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: VrMessage, ctx: &mut Context<Self>) {
        if let Status::Recovering(_) = self.status {
            // A recovering replica takes part neither in normal operation nor in view changes (§4.3).
            if let VrMessage::RecoveryResponse { v, x, state, .. } = message {
                self.on_recovery_response(config, from, x, Answer { v, state }, ctx);
            } else {
                ctx.report(rule::STILL_RECOVERING, ());
            }
            return;
        }
        match message {
            VrMessage::Prepare { v, m, n, k } => {
                let prepare = Prepare { view: v, entry: m, op_number: n, commit: k };
                self.on_prepare(config, from, prepare, ctx);
            }
            VrMessage::PrepareOk { v, n, .. } => self.on_prepare_ok(config, from, v, n, ctx),
            VrMessage::Commit { v, k } => self.on_commit(config, from, v, k, ctx),
            VrMessage::StartViewChange { v, .. } => self.on_start_view_change(config, from, v, ctx),
            VrMessage::DoViewChange { v, report, .. } => self.on_do_view_change(config, from, v, report, ctx),
            VrMessage::StartView { v, l, k } => self.on_start_view(config, v, &l, k, ctx),
            VrMessage::Recovery { x, v, .. } => self.on_recovery(config, from, x, v, ctx),
            VrMessage::RecoveryResponse { .. } => ctx.report(rule::RECOVERY_OVER, ()),
            VrMessage::GetState { v, n, .. } => self.on_get_state(from, v, n, ctx),
            VrMessage::NewState { v, l, n, k } => self.on_new_state(config, v, &l, n, k, ctx),
        }
    }

    fn on_timer(&mut self, config: &Config, timer: VrTimer, ctx: &mut Context<Self>) {
        match timer {
            VrTimer::ViewChange => self.on_view_change_timeout(config, ctx),
            VrTimer::Commit => self.on_commit_due(config, ctx),
            VrTimer::Resend => self.on_resend_timeout(config, ctx),
        }
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        self.on_client_request(config, command, ctx);
    }
}
