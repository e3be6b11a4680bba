//! The headline: what is going on, and what to try next.

use super::glossary::Explained;
use super::symbols::value;
use crate::actions::{Actions, use_actions};
use crate::address;
use crate::dom::unless_repeated;
use crate::state::{Notice, Overlay, State, Tool};
use consensus_engine::scenario::{Action as RunAction, Verb};
use consensus_presentation::details::Details;
use consensus_presentation::headline::{Fact, Headline as Model, Suggestion, Try};
use consensus_presentation::internal::controls::{Controls, words::make_honest};
use consensus_presentation::labels::{act as words, dialog};
use consensus_presentation::{english, learning, network};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// The time for which the result of an action is shown, ms. A refusal stays until it is closed.
const NOTICE_MS: u32 = 4000;

const TOOLS: [(Tool, &str); 3] =
    [(Tool::Crash, words::CRASH), (Tool::Slow, words::SLOW), (Tool::Isolate, words::ISOLATE)];

/// The buttons below the headline.
#[derive(Clone, PartialEq)]
pub struct HeadlineControls {
    run: Controls,
    /// Whether a frame offers to return to its item. A new item changes this without changing the run.
    has_left_item: bool,
}

#[derive(Clone, PartialEq, Properties)]
pub struct HeadlineProps {
    pub headline: Rc<Model>,
    pub controls: HeadlineControls,
    pub notice: Option<Notice>,
    pub tool: Option<Tool>,
    /// Whether the visitor has changed the run already: then there is more to choose from.
    pub changed: bool,
    /// Shows the title and the suggestion only, for a frame in another page.
    pub embed: bool,
    /// The hash of the trace where the run rests; `None` while it plays.
    pub rests_at: Option<String>,
    /// Whether a person delivers the messages, and there are some.
    pub by_hand: bool,
    /// The field for the visitor's command.
    pub field: Html,
}

/// Removes the result of an action after a while.
#[hook]
pub fn use_notice(actions: &Actions, notice: &Option<Notice>) {
    let actions = actions.clone();
    use_effect_with(notice.clone(), move |notice| {
        let done = matches!(notice, Some(Notice::Done(_)));
        let timer = done.then(|| Timeout::new(NOTICE_MS, move || actions.notice(None)));
        move || drop(timer)
    });
}

/// Lets all messages arrive, where a person delivers them.
pub fn settle(actions: &Actions, by_hand: bool) -> Html {
    let allowed = actions.playback.query(|player| player.refuses(&RunAction::Step(Verb::Settle))).is_none();
    let actions = actions.clone();
    let onclick = unless_repeated(move || actions.perform(Verb::Settle));
    html! { if by_hand && allowed { <button type="button" class="button second" id="settle" {onclick}>{ words::SETTLE }</button> } }
}

/// What a learner needs where a person delivers the messages: their list, and a way to let all of them arrive.
pub fn deliveries(actions: &Actions, by_hand: bool) -> Html {
    let messages = actions.on(|actions| actions.details(Some(Details::Messages)));
    html! {
        if by_hand {
            <button type="button" class="button second" onclick={messages}>{ learning::words::MESSAGES }</button>
            { settle(actions, by_hand) }
        }
    }
}

/// Returns the buttons for the headline that the page shows.
pub fn controls(actions: &Actions, state: &State) -> HeadlineControls {
    let run = actions.playback.read(|session, _| Controls::of(session.world(), &state.view.headline));
    HeadlineControls { run, has_left_item: actions.has_left_item() }
}

/// The headline.
#[component]
pub fn Headline(
    HeadlineProps { headline, controls, notice, tool, changed, embed, rests_at, by_hand, field }: &HeadlineProps,
) -> Html {
    let actions = use_actions();
    let HeadlineControls { run: controls, has_left_item } = controls;
    let suggestion = |((id, class), suggestion): ((&'static str, &'static str), &Suggestion)| {
        let leaves = matches!(suggestion.what, Try::Open(_) | Try::Protocol(_) | Try::Lesson(_) | Try::Scenarios);
        // The loader lets an intervention through before the whole program has arrived.
        let intervenes = matches!(suggestion.what, Try::Act(_));
        let class = classes!(class, leaves.then_some("leaves-run"), intervenes.then_some("intervenes"));
        let (actions, what) = (actions.clone(), suggestion.what.clone());
        html! {
            // A new suggestion is a new button: the focus must not stay on one that now does something else.
            <button type="button" {class} {id} key={suggestion.label.clone()}
                onclick={unless_repeated(move || actions.follow(&what))}>{ &suggestion.label }</button>
        }
    };
    let suggestions = [("suggestion", "button"), ("second", "button second")].into_iter().zip(&controls.suggestions);
    let chosen = tool.and_then(|tool| TOOLS.iter().find(|(own, _)| *own == tool)).map(|(_, name)| words::choose(name));
    let byzantine_tool = byzantine_tool(&actions);
    // While the run plays, the link leads to where it was last stopped.
    let in_full = use_memo((*embed, rests_at.clone()), |_| embed.then(|| actions.link().unwrap_or_default()));
    let [title_lang, lead_lang] = super::deck::languages(&actions);
    html! {
        <section class="headline" aria-label={words::LABEL}>
            <h1 lang={title_lang}><Explained text={headline.title.clone()} /></h1>
            <p class="lead" lang={lead_lang.filter(|_| chosen.is_none())}>
                if let Some(sentence) = &chosen {
                    <b>{ sentence }</b>
                } else {
                    if !headline.lead.0.is_empty() {
                        <b><Explained text={headline.lead.0.clone()} before={headline.title.clone()} /></b>{ " " }
                    }
                    <Explained text={headline.lead.1.clone()} before={format!("{} {}", headline.title, headline.lead.0)} />
                }
            </p>
            if !headline.facts.is_empty() {
                <ul class="large-facts">{ for headline.facts.iter().map(fact) }</ul>
            }
            { field.clone() }
            <div class="try">
                <>{ for suggestions.map(suggestion) }</>
                { settle(&actions, *by_hand) }
                if !embed {
                    { repair(&actions, controls) }
                    if *changed && headline.broken.is_none() {
                        if !controls.suggestions.is_empty() && controls.repair.is_none() {
                            <span class="soft">{ words::OR }</span>
                        }
                        { tools(&actions, *tool, None) }
                    } else if let Some(button) = byzantine_tool && (headline.broken.is_none() || !controls.byzantine.is_empty()) {
                        <p class="tools">{ button }</p>
                    }
                }
                if let Some(verb) = &controls.disturbance {
                    { super::network::step_button(&actions, verb, Some("network-step"), "button second") }
                }
                if *has_left_item {
                    <button type="button" class="link" id="back-to-item" onclick={actions.on(Actions::return_to_item)}>
                        { consensus_presentation::labels::host::BACK_TO_ITEM }
                    </button>
                }
                if let Some(link) = &*in_full {
                    <a class="link" id="in-full" href={format!("./{}{link}", address::file_name())} target="_blank">{ words::IN_FULL }</a>
                }
                if let Some(notice) = notice {
                    { notice_line(&actions, notice) }
                }
            </div>
        </section>
    }
}

/// Returns the button that repairs what the suggestions leave broken. Byzantine nodes come last, because their repair goes
/// back in time.
fn repair(actions: &Actions, controls: &Controls) -> Html {
    let actions = actions.clone();
    let (label, onclick) = match &controls.repair {
        Some(repair) => {
            let what = Try::Act(repair.actions.clone());
            (repair.label.clone(), Callback::from(unless_repeated(move || actions.follow(&what))))
        }
        None if controls.byzantine.is_empty() => return html! {},
        None => (make_honest(controls.byzantine), Callback::from(unless_repeated(move || actions.choose_faces(None)))),
    };
    // Another repair is a new button, so that a second key press does not execute it.
    html! { <><button type="button" class="button second" id="repair" key={label.clone()} {onclick}>{ label }</button></> }
}

/// Returns the tool for Byzantine faults, if the protocol is made for them or the run has one. Otherwise it is under *More*.
fn byzantine_tool(actions: &Actions) -> Option<Html> {
    let is_relevant = actions.playback.read(|session, _| {
        let scenario = session.scenario();
        scenario.protocol.tolerates_liars() || scenario.setup().has_liars()
    });
    if is_relevant { super::liars::button(actions, "lie-tool", "tool") } else { None }
}

/// What can be done to a node, before it is clicked, and to the network. A challenge allows some of it only.
pub fn tools(actions: &Actions, selected: Option<Tool>, allowed: Option<&[&str]>) -> Html {
    let choice = |(own, name): (Tool, &'static str)| {
        let (actions, selected) = (actions.clone(), selected == Some(own));
        html! {
            <button type="button" class="tool" aria-pressed={selected.to_string()}
                onclick={unless_repeated(move || actions.select((!selected).then_some(own)))}>{ name }</button>
        }
    };
    let needs = |tool: Tool| match tool {
        Tool::Crash => "crash",
        Tool::Slow => "slow",
        Tool::Pause => "pause",
        Tool::Isolate => "partition",
        Tool::Bet => "propose",
    };
    let allows = |(tool, _): &(Tool, &str)| allowed.is_none_or(|verbs| verbs.contains(&needs(*tool)));
    // Only some challenges need this one.
    let rare = allowed.map(|_| (Tool::Pause, words::PAUSE));
    let choices: Vec<_> = TOOLS.into_iter().chain(rare).filter(allows).map(choice).collect();
    if choices.is_empty() {
        return html! {};
    }
    // Of two nodes, one can be cut off, and no other partition exists.
    let divisible = actions.playback.read(|session, _| session.scenario().nodes > 2);
    html! {
        <p class="tools">
            { choices }<span>{ words::A_NODE }</span>
            if divisible && allows(&(Tool::Isolate, words::ISOLATE)) {
                <button type="button" class="tool" id="partition-tool" aria-haspopup="dialog" title={network::words::PARTITION_HINT}
                    onclick={actions.on(|actions| actions.open(Overlay::Partition))}>{ network::words::PARTITION }</button>
            }
            if allowed.is_none() { { byzantine_tool(actions) } }
        </p>
    }
}

/// A large number, or some values, with a few words below.
fn fact(fact: &Fact) -> Html {
    match fact {
        Fact::Number(number, words) => html! { <li><b>{ english::thousands(*number) }</b>{ *words }</li> },
        Fact::Values(values, words) => {
            html! { <li><span>{ for values.iter().map(|label| value(label, "confirmed")) }</span>{ *words }</li> }
        }
    }
}

/// Returns what has just been done, or why it could not be done.
pub fn notice_line(actions: &Actions, notice: &Notice) -> Html {
    let (class, role, sentence) = match notice {
        Notice::Done(sentence) => ("notice", None, sentence),
        Notice::Refused(sentence) | Notice::Warning(sentence) => ("notice refused", Some("alert"), sentence),
    };
    html! {
        <p {class} {role}>
            { sentence }
            if role.is_some() {
                <button type="button" class="icon" aria-label={dialog::CLOSE}
                    onclick={actions.on(|actions| actions.notice(None))}>{ "×" }</button>
            }
        </p>
    }
}
