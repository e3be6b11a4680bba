//! Recovery (§4.3): a restarted replica does not participate until its state is at least as recent as before its crash.

use super::{
    Broken, Config, Entries, OpNumber, Status, ViewNumber, Vr, VrMessage, VrTimer, pseudocode as rule, senders,
};
use crate::protocol::{Context, NodeId};

/// The contents of a RECOVERYRESPONSE.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    /// The sender's view-number.
    pub(crate) v: ViewNumber,
    /// The log and the commit-number, if the sender is the primary of its view.
    pub(crate) state: Option<(Entries, OpNumber)>,
}

impl Vr {
    /// Asks all other replicas for the state (§4.3, step 1).
    pub(super) fn start_recovery(&mut self, config: &Config, ctx: &mut Context<Self>) {
        ctx.report(rule::RECOVER, self.disk.nonce);
        self.status = Status::Recovering(Vec::new());
        self.send_recovery(ctx);
        ctx.set_timer(VrTimer::Resend, config.resend, config.resend);
    }

    pub(super) fn send_recovery(&self, ctx: &mut Context<Self>) {
        ctx.send_each(self.others(), &VrMessage::Recovery { i: self.me, x: self.disk.nonce, v: self.disk.view_number });
    }

    /// Answers with the view, if the status is normal. Only the primary adds its log (§4.3, step 2).
    pub(super) fn on_recovery(
        &mut self,
        config: &Config,
        from: NodeId,
        nonce: u32,
        view: ViewNumber,
        ctx: &mut Context<Self>,
    ) {
        if view > self.view {
            // The sender had left this view when it crashed and will not come back to it.
            self.start_view_change(config, view, ctx);
        } else if self.is_normal() {
            ctx.report(rule::ANSWER_RECOVERY, (from, self.view, self.primary(self.view)));
            let state = self.is_primary().then(|| (self.log.after(0), self.commit));
            ctx.send(from, VrMessage::RecoveryResponse { v: self.view, x: nonce, state, j: self.me });
        } else {
            ctx.report(rule::CANNOT_HELP, ());
        }
    }

    pub(super) fn on_recovery_response(
        &mut self,
        config: &Config,
        from: NodeId,
        nonce: u32,
        answer: Answer,
        ctx: &mut Context<Self>,
    ) {
        let Status::Recovering(answers) = &mut self.status else { return };
        // The nonce distinguishes the answers to this recovery from those to an earlier one (§4.3).
        if nonce != self.disk.nonce {
            if config.broken != Some(Broken::AnyNonce) {
                return ctx.report(rule::OTHER_NONCE, (nonce, self.disk.nonce));
            }
            ctx.report(rule::ANY_NONCE, (nonce, self.disk.nonce));
        }
        match answers.binary_search_by_key(&from, |(sender, _)| *sender) {
            Ok(index) if answers[index].1.v > answer.v => {} // The sender has already answered from a later view.
            Ok(index) => answers[index].1 = answer,
            Err(index) => answers.insert(index, (from, answer)),
        }
        self.try_finish_recovery(config, ctx);
    }

    /// Ends the recovery if f + 1 replicas have answered, including the primary of the latest known view (§4.3, step
    /// 3).
    fn try_finish_recovery(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Status::Recovering(answers) = &self.status else { return };
        let view = self.latest_known_view();
        let primary = self.primary(view);
        let senders = senders(answers);
        ctx.report(rule::COUNT_ANSWERS, (senders, config.quorum(), primary, view));
        if senders.len() < config.quorum() {
            return;
        }
        let primary_answer = answers.iter().find(|(sender, answer)| *sender == primary && answer.v == view);
        let Some((_, Answer { state: Some(state), .. })) = primary_answer else { return };
        let (entries, commit) = state.clone();
        ctx.report(rule::RECOVERED, (view, entries.len()));
        ctx.cancel_timer(VrTimer::Resend);
        self.enter_as_backup(config, view, 0, &entries, commit, ctx);
    }

    /// Returns the latest view that this recovering replica knows of, from its disk or from an answer.
    pub(super) fn latest_known_view(&self) -> ViewNumber {
        let Status::Recovering(answers) = &self.status else { return self.view };
        answers.iter().fold(self.disk.view_number, |latest, (_, answer)| latest.max(answer.v))
    }
}
