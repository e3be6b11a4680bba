//! The workbench: the verdict and the tests above, the code on the left, and the stage with its steps on the right.

mod code;
pub mod exercises;
mod steps;
pub mod templates;

use super::glossary::Explained;
use super::headline::{notice_line, settle, tools};
use crate::actions::Actions;
use crate::state::{Bench, State};
use crate::workbench::drafts::Work;
use crate::workbench::model::Workbench;
use crate::workbench::summary::Offer;
use crate::workbench::words;
use consensus_presentation::workbench::{self as run, words as run_words};
use consensus_workbench::Scope;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the screen. `by_hand`: a person delivers the messages, and there are some.
pub fn screen(actions: &Actions, state: &State, stage: Html, by_hand: bool) -> Html {
    let notice = state.notice.as_ref().map(|notice| notice_line(actions, notice));
    let Some(bench) = state.workbench.as_ref().filter(|bench| !bench.summary.title.is_empty()) else {
        return html! { <><h1>{ run_words::LOADING }</h1>{ notice }</> };
    };
    let (headline, clock) = (&state.view.headline, &state.view.clock);
    let lead = format!("{} {}", headline.lead.0, headline.lead.1).trim().to_owned();
    let suggestion = headline.suggestion.clone().map(|suggestion| {
        let (actions, what) = (actions.clone(), suggestion.what);
        html! { <button type="button" class="link" onclick={move |_| actions.follow(&what)}>{ suggestion.label }</button> }
    });
    let told = |sentence: Option<String>| sentence.is_some_and(|sentence| bench.summary.lead.contains(&sentence));
    let told = actions.playback.read(|session, _| match session.world() {
        world if told(world.failure().map(|failure| failure.sentence)) => Some("told-error"),
        world => (bench.summary.about.is_some() && told(run::violation(world))).then_some("told-violation"),
    });
    html! {
        <>
            <div class="bench">
                { head(actions, bench) }
                <code::Code bench={code::Shown(bench.clone())} />
            </div>
            if state.bench == Bench::Running {
                <section class="bench-run" aria-label={run_words::RUN}>
                    <h2><Explained text={headline.title.clone()} /></h2>
                    <div class="aids">
                        if !lead.is_empty() {
                            <p class={classes!("soft", told)}>{ lead }</p>
                        }
                        { suggestion }
                        { settle(actions, by_hand && headline.broken.is_none()) }
                        if headline.broken.is_none() && !clock.over {
                            { tools(actions, state.tool, None) }
                        }
                        { notice }
                    </div>
                    { stage }
                    <steps::StepList hash={state.view.hash.clone()} playing={clock.playing} run={Rc::as_ptr(&state.scenario) as usize} />
                </section>
            } else {
                <div class="bench-run">{ notice }</div>
            }
        </>
    }
}

/// Returns the task or the verdict, and the buttons that put the code to the test.
fn head(actions: &Actions, bench: &Workbench) -> Html {
    let summary = &bench.summary;
    let earlier = summary.about.as_ref().filter(|(code, _)| !bench.shows(code));
    let title = earlier.map_or(&summary.title, |(_, title)| title);
    let offer = |(place, offer): (usize, &Offer)| {
        let (actions, label, offer) = (actions.clone(), offer.label(), offer.clone());
        html! {
            // The focus must not stay on a button that now does something else.
            <button type="button" key={label.clone()} class={if place == 0 { "button" } else { "link" }}
                onclick={move |_| actions.take_offer(&offer)}>{ &label }</button>
        }
    };
    let pass = summary.introduces.then(|| Work::of(&bench.task.key).pass).flatten();
    let run = classes!("button", (!summary.offers.is_empty()).then_some("second"));
    html! {
        <section class={classes!("headline", summary.introduces.then_some("introduces"))}>
            <h1>{ title }</h1>
            <p class="lead">{ &summary.lead }</p>
            <ul class="checked">
                { for summary.notes.iter().map(|note| html! { <li>{ note }</li> }) }
                if let Some(pass) = pass {
                    <li><details><summary>{ words::PASSED_BEFORE }</summary>{ pass.sentence }</details></li>
                }
            </ul>
            <div class="buttons">
                if !summary.offers.is_empty() {
                    <div class="offers">
                        <>{ for summary.offers.iter().enumerate().map(offer) }</>
                        if summary.working() {
                            <progress aria-label={words::WORKING} />
                        }
                    </div>
                }
                if bench.permitted {
                    <div class="tests">
                        <button type="button" id="run-code" class={run} title={words::RUN_KEY} onclick={actions.on(Actions::run_code)}>{ words::RUN }</button>
                        <button type="button" class="button second" onclick={actions.on(|actions| actions.test_code(Scope::Faults))}>{ words::FAULTS }</button>
                        <button type="button" class="button second" onclick={actions.on(Actions::check_code)}>{ words::CHECK }</button>
                    </div>
                }
            </div>
            // Screen readers are not interrupted with the progress.
            <p class="hidden" role="status">{ if summary.working() { title.clone() } else { format!("{title} {}", summary.lead) } }</p>
        </section>
    }
}
