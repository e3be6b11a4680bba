//! Recovery (§4.3): a restarted replica takes part in nothing until it knows at least what it knew before its crash.

use super::pseudocode as rule;
use super::{Broken, Config, Entries, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer, senders};
use crate::protocol::{Context, NodeId};

/// What came in a RECOVERYRESPONSE.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    /// The sender's view-number.
    pub v: ViewNumber,
    /// Log and commit-number, if the sender is the primary of its view.
    pub state: Option<(Entries, OpNumber)>,
}

impl Vr {
    /// Asks all other replicas for the state (§4.3, step 1).
    pub(super) fn recover(&mut self, config: &Config, ctx: &mut Context<Self>) {
        ctx.report(rule::RECOVER, self.disk.nonce);
        self.status = Status::Recovering(Vec::new());
        self.ask_to_recover(ctx);
        ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
    }

    pub(super) fn ask_to_recover(&self, ctx: &mut Context<Self>) {
        ctx.send_each(self.others(), &VrMessage::Recovery { i: self.me, x: self.disk.nonce, v: self.disk.view_number });
    }

    /// Answers with the view, if the status is normal. Only the primary adds its log (§4.3, step 2).
    pub(super) fn on_recovery(
        &mut self,
        config: &Config,
        from: NodeId,
        x: u32,
        v: ViewNumber,
        ctx: &mut Context<Self>,
    ) {
        if v > self.view {
            // The sender had left this view when it crashed and will not come back to it.
            self.start_view_change(config, v, ctx);
        } else if self.is_normal() {
            ctx.report(rule::ANSWER_RECOVERY, (from, self.view, self.primary(self.view)));
            let state = self.leads().then(|| (self.log.after(0), self.commit));
            ctx.send(from, VrMessage::RecoveryResponse { v: self.view, x, state, j: self.me });
        } else {
            ctx.report(rule::CANNOT_HELP, ());
        }
    }

    pub(super) fn on_recovery_response(
        &mut self,
        config: &Config,
        from: NodeId,
        x: u32,
        answer: Answer,
        ctx: &mut Context<Self>,
    ) {
        let Status::Recovering(answers) = &mut self.status else { return };
        // The nonce tells the answers to this recovery from those to an earlier one (§4.3).
        if x != self.disk.nonce {
            if config.broken != Some(Broken::AnyNonce) {
                return ctx.report(rule::OTHER_NONCE, (x, self.disk.nonce));
            }
            ctx.report(rule::ANY_NONCE, (x, self.disk.nonce));
        }
        match answers.binary_search_by_key(&from, |(sender, _)| *sender) {
            Ok(index) if answers[index].1.v > answer.v => {} // overtaken
            Ok(index) => answers[index].1 = answer,
            Err(index) => answers.insert(index, (from, answer)),
        }
        self.recover_if_due(config, ctx);
    }

    /// Ends the recovery with f + 1 answers, one of them from the primary of the latest view that they or the disk name (§4.3,
    /// step 3).
    fn recover_if_due(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Status::Recovering(answers) = &self.status else { return };
        let v = self.latest_heard();
        let primary = self.primary(v);
        let senders = senders(answers);
        ctx.report(rule::COUNT_ANSWERS, (senders, config.quorum(), primary, v));
        if senders.len() < config.quorum() {
            return;
        }
        let from_primary = |(sender, answer): &&(NodeId, Answer)| *sender == primary && answer.v == v;
        if let Some((_, Answer { state: Some((l, k)), .. })) = answers.iter().find(from_primary) {
            let (l, k) = (l.clone(), *k);
            ctx.report(rule::RECOVERED, (v, l.len()));
            ctx.cancel_timer(VrTimer::Resend);
            self.enter(config, v, (0, &l), k, ctx);
        }
    }

    /// The latest view that this recovering replica knows of.
    pub(super) fn latest_heard(&self) -> ViewNumber {
        let Status::Recovering(answers) = &self.status else { return self.view };
        answers.iter().fold(self.disk.view_number, |latest, (_, answer)| latest.max(answer.v))
    }
}
