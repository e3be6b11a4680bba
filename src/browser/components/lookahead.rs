//! The look-ahead: while it is on and the run rests, the page says which values can still be decided, and what each
//! possible next step changes about that.

use crate::actions::Actions;
use crate::checker::{Checker, Finding, Job, Question, Update};
use crate::state::LookaheadStatus;
use consensus_engine::checker::lookahead::{LookaheadReport, StepReport};
use consensus_presentation::check::lookahead as words;
use consensus_presentation::player::Player;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// The look-ahead begins when nothing has happened for this long, ms.
const REST_MS: u32 = 150;

/// Asks the checker about each moment at which the run rests, while `on`.
#[hook]
pub fn use_lookahead(actions: &Actions, on: bool, moment: (u32, String)) {
    let checker = use_mut_ref(|| None::<Checker>);
    use_effect_with((on, moment), {
        let actions = actions.clone();
        move |(on, _)| {
            let timer = on.then(|| {
                let (own, checker) = (actions.clone(), checker.clone());
                let on_update =
                    Callback::from(move |update| own.update(|state| state.lookahead = Some(status(update))));
                checker.borrow_mut().get_or_insert_with(|| Checker::new(on_update)).stop();
                actions.update(|state| state.lookahead = Some(LookaheadStatus::Waiting));
                Timeout::new(REST_MS, move || {
                    let question = Question::Lookahead { request: r#"{"timeouts": 1}"#.to_owned() };
                    let job = Job { source: actions.playback.query(Player::source), question };
                    if let Some(checker) = &*checker.borrow() {
                        checker.start(job);
                    }
                })
            });
            if timer.is_none() {
                checker.replace(None);
            }
            move || drop(timer)
        }
    });
}

fn status(update: Update) -> LookaheadStatus {
    match update.finding {
        Ok(Finding::Lookahead(report)) => LookaheadStatus::Found(Rc::new(report), update.complete),
        Ok(_) => LookaheadStatus::Waiting,
        Err(sentence) => LookaheadStatus::Failed(sentence),
    }
}

/// Returns the valence of the present moment, and the choice of an adversary. It is announced when it is complete.
pub fn line(status: &Option<LookaheadStatus>) -> Html {
    let (busy, content) = match status {
        None => (false, html! {}),
        Some(LookaheadStatus::Waiting) => (true, html! { <span>{ words::WAITING }</span> }),
        Some(LookaheadStatus::Failed(sentence)) => (false, html! { <span>{ sentence }</span> }),
        Some(LookaheadStatus::Found(lookahead, complete)) => (!complete, valence(lookahead)),
    };
    html! { <output class="ahead" id="ahead-says" aria-busy={busy.to_string()}>{ content }</output> }
}

fn valence(lookahead: &LookaheadReport) -> Html {
    let LookaheadReport { kind, word, says, .. } = lookahead;
    html! {
        <>
            if !word.is_empty() {
                <b data-kind={kind.clone()}>{ words::mark(kind) }{ " " }{ word }</b>
            }
            if !says.is_empty() {
                <span>{ says }{ "." }</span>
            }
            if let Some(adversary) = &lookahead.adversary {
                if let Some(step) = &adversary.picks {
                    <span>{ words::next(step) }</span>
                }
                if !adversary.avoids.is_empty() {
                    <span>{ words::avoided(&adversary.avoids) }</span>
                }
            }
        </>
    }
}

/// The answer of the look-ahead so far, and whether it is complete.
pub type Found = Option<(Rc<LookaheadReport>, bool)>;

/// Returns what the delivery of a message changes about the valence, for the list of messages.
pub fn effect_of_delivery(found: &Found, message: u32) -> Html {
    let steps = found.iter().flat_map(|(lookahead, _)| &lookahead.steps);
    let step = steps.into_iter().find(|step| step.messages.contains(&message));
    let complete = found.as_ref().is_some_and(|(_, complete)| *complete);
    let sentence = match step {
        Some(step) => words::delivery(&step.kind, &step.makes),
        None if complete => words::NO_EFFECT.to_owned(),
        None => String::new(),
    };
    let kind = step.map(|step| step.kind.clone());
    html! { <p class="ahead" data-message={message.to_string()} data-kind={kind}>{ sentence }</p> }
}

/// Returns the next steps that deliver no message, and what they change about the valence.
pub fn other_steps(found: &Found) -> Html {
    let steps = found.iter().flat_map(|(lookahead, _)| &lookahead.steps).filter(|step| step.messages.is_empty());
    let line = |step: &StepReport| {
        html! { <li data-kind={step.kind.clone()}>{ words::step(&step.kind, &step.step, &step.makes) }</li> }
    };
    html! { <ul class="ahead" id="ahead-steps">{ for steps.map(line) }</ul> }
}
