//! The look-ahead. While the run is paused, the model checker computes which values can still be decided (the state's
//! *valence*, as in the FLP proof), and how each possible next step would change that.

use super::playback::Playback;
use super::state::{LookaheadStatus, PlayState};
use crate::browser::platform::checker::{Checker, Finding, Job, Question, Update};
use crate::browser::platform::context::AppContext;
use consensus_checker::checker::lookahead::{LookaheadReport, StepReport};
use consensus_presentation::check::lookahead as words;
use consensus_presentation::player::Player;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// How long the run must stay unchanged before a search starts.
const DEBOUNCE_MS: u32 = 150;

/// While `enabled`, restarts the search whenever `moment`, which identifies the state of the run, changes.
#[hook]
pub fn use_lookahead(cx: &AppContext, enabled: bool, moment: (u32, String)) {
    let checker = use_mut_ref(|| None::<Checker>);
    use_effect_with((enabled, moment), {
        let cx = cx.clone();
        move |(enabled, _)| {
            let timer = if *enabled {
                Some(schedule_search(cx, checker))
            } else {
                checker.replace(None);
                None
            };
            move || drop(timer)
        }
    });
}

/// Stops the current search, and starts a new one after a delay. Dropping the returned timer cancels the start.
fn schedule_search(cx: AppContext, checker: Rc<RefCell<Option<Checker>>>) -> Timeout {
    let on_update = cx.handler(|cx, update: Update| {
        cx.update(|play: &mut PlayState| play.lookahead = Some(status(update)));
    });
    checker.borrow_mut().get_or_insert_with(|| Checker::new(on_update)).stop();
    cx.update(|play: &mut PlayState| play.lookahead = Some(LookaheadStatus::Waiting));
    Timeout::new(DEBOUNCE_MS, move || {
        // Bound the number of timeouts, because each one can start a new round and enlarge the search.
        let question = Question::Lookahead { request: r#"{"timeouts": 1}"#.to_owned() };
        let job = Job { source: Playback::of(&cx).query(Player::source), question };
        if let Some(checker) = &*checker.borrow() {
            checker.start(job);
        }
    })
}

fn status(update: Update) -> LookaheadStatus {
    match update.finding {
        Ok(Finding::Lookahead(report)) => LookaheadStatus::Found(Rc::new(report), update.complete),
        Ok(_) => LookaheadStatus::Waiting,
        Err(text) => LookaheadStatus::Failed(text),
    }
}

/// Renders the current valence and the step that an adversary would pick. Screen readers hear only the final result.
pub(crate) fn line(status: &Option<LookaheadStatus>) -> Html {
    let (busy, content) = match status {
        None => (false, html! {}),
        Some(LookaheadStatus::Waiting) => (true, html! { <span>{ words::WAITING }</span> }),
        Some(LookaheadStatus::Failed(text)) => (false, html! { <span>{ text }</span> }),
        Some(LookaheadStatus::Found(lookahead, complete)) => (!complete, valence(lookahead)),
    };
    html! { <output class="ahead" id="ahead-says" aria-busy={busy.to_string()}>{ content }</output> }
}

fn valence(lookahead: &LookaheadReport) -> Html {
    let LookaheadReport { kind, word: label, says: description, .. } = lookahead;
    html! {
        <>
            if !label.is_empty() {
                <b data-kind={kind.clone()}>{ words::mark(kind) }{ " " }{ label }</b>
            }
            if !description.is_empty() {
                <span>{ description }{ "." }</span>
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

/// The latest report of the search, and whether it is final.
pub(crate) type LatestReport = Option<(Rc<LookaheadReport>, bool)>;

/// Describes how delivering `message` would change the valence.
pub(crate) fn effect_of_delivery(found: &LatestReport, message: u32) -> Html {
    let mut steps = found.iter().flat_map(|(lookahead, _)| &lookahead.steps);
    let step = steps.find(|step| step.messages.contains(&message));
    let complete = found.as_ref().is_some_and(|(_, complete)| *complete);
    let text = match step {
        Some(step) => words::delivery(&step.kind, &step.makes),
        None if complete => words::NO_EFFECT.to_owned(),
        None => String::new(),
    };
    let kind = step.map(|step| step.kind.clone());
    html! { <p class="ahead" data-message={message.to_string()} data-kind={kind}>{ text }</p> }
}

/// Lists the possible next steps other than deliveries, and how each would change the valence.
pub(crate) fn other_steps(found: &LatestReport) -> Html {
    let steps = found.iter().flat_map(|(lookahead, _)| &lookahead.steps).filter(|step| step.messages.is_empty());
    let line = |step: &StepReport| {
        html! { <li data-kind={step.kind.clone()}>{ words::step(&step.kind, &step.step, &step.makes) }</li> }
    };
    html! { <ul class="ahead" id="ahead-steps">{ for steps.map(line) }</ul> }
}
