//! The headline above the nodes. It describes the current state of the run, and has buttons for the suggested next
//! actions and for the *tools*, which inject a fault into the node that the user clicks next.

use super::actions::run::{Actions, use_actions};
use super::controls::{self, byzantine};
use crate::browser::learn::deck;
use crate::browser::navigation::state::{Notice, Overlay, State, Tool};
use crate::browser::platform::address;
use crate::browser::platform::dom::ignore_double_click;
use crate::browser::widgets::glossary::Explained;
use crate::browser::widgets::symbols::value;
use consensus_engine::scenario::{Action as RunAction, Verb};
use consensus_presentation::details::Details;
use consensus_presentation::headline::{Fact, Headline as Model, Suggestion, Try};
use consensus_presentation::internal::controls::{Controls, words::make_honest};
use consensus_presentation::labels::{act as words, dialog};
use consensus_presentation::{english, learning, network};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// How long a success notice is shown. An error stays until the user closes it.
const NOTICE_MS: u32 = 4000;

const TOOLS: [(Tool, &str); 3] =
    [(Tool::Crash, words::CRASH), (Tool::Slow, words::SLOW), (Tool::Isolate, words::ISOLATE)];

/// The HTML attributes of the button for a suggested action.
struct SuggestionSlot {
    id: &'static str,
    class: &'static str,
}

/// The headline shows a primary and a secondary suggestion at most.
const SUGGESTION_SLOTS: [SuggestionSlot; 2] =
    [SuggestionSlot { id: "suggestion", class: "button" }, SuggestionSlot { id: "second", class: "button second" }];

/// The buttons below the headline.
#[derive(Clone, PartialEq)]
pub struct HeadlineControls {
    run: Controls,
    /// Whether an embed has left the content that its host page set, and so offers a way back. This is a property
    /// because the host can change it without changing the run.
    has_left_item: bool,
}

#[derive(Clone, PartialEq, Properties)]
pub struct HeadlineProps {
    pub headline: Rc<Model>,
    pub controls: HeadlineControls,
    pub notice: Option<Notice>,
    pub tool: Option<Tool>,
    /// Whether the user has already changed the run. The tools appear only after that.
    pub changed: bool,
    /// Whether the page is embedded in another, which hides the tools and the repair button.
    pub embed: bool,
    /// The trace hash while the run is paused, or `None` while it plays.
    pub paused_hash: Option<String>,
    /// Whether delivery is manual and messages are waiting.
    pub by_hand: bool,
    /// The field for the visitor's command.
    pub field: Html,
}

/// Dismisses a success notice after a timeout.
#[hook]
pub fn use_notice(actions: &Actions, notice: &Option<Notice>) {
    let actions = actions.clone();
    use_effect_with(notice.clone(), move |notice| {
        let done = matches!(notice, Some(Notice::Done(_)));
        let timer = done.then(|| Timeout::new(NOTICE_MS, move || actions.set_notice(None)));
        move || drop(timer)
    });
}

/// Renders the button that delivers all waiting messages, if delivery is manual (`by_hand`) and that is allowed.
pub fn deliver_all_button(actions: &Actions, by_hand: bool) -> Html {
    // `Settle` is the scenario step that delivers the waiting messages. A challenge may forbid it.
    let allowed = actions.playback.query(|player| player.refuses(&RunAction::Step(Verb::Settle))).is_none();
    let actions = actions.clone();
    let onclick = ignore_double_click(move || actions.perform(Verb::Settle));
    html! {
        if by_hand && allowed {
            <button type="button" class="button second" id="settle" {onclick}>{ words::SETTLE }</button>
        }
    }
}

/// Renders the buttons for manual delivery: one lists the waiting messages, and one delivers them all.
pub fn delivery_buttons(actions: &Actions, by_hand: bool) -> Html {
    let messages = actions.on(|actions| actions.set_details(Some(Details::Messages)));
    html! {
        if by_hand {
            <button type="button" class="button second" onclick={messages}>{ learning::words::MESSAGES }</button>
            { deliver_all_button(actions, by_hand) }
        }
    }
}

/// Returns the buttons for the headline that the page shows.
pub fn controls(actions: &Actions, state: &State) -> HeadlineControls {
    let run = actions.playback.read(|session, _| Controls::of(session.world(), &state.view.headline));
    HeadlineControls { run, has_left_item: actions.has_left_item() }
}

/// Renders the title, the explanation, the command input and the buttons.
#[component]
pub fn Headline(
    HeadlineProps { headline, controls, notice, tool, changed, embed, paused_hash, by_hand, field }: &HeadlineProps,
) -> Html {
    let actions = use_actions();
    let HeadlineControls { run: controls, has_left_item } = controls;
    let suggestions = controls
        .suggestions
        .iter()
        .zip(SUGGESTION_SLOTS)
        .map(|(suggestion, slot)| suggestion_button(&actions, suggestion, slot));
    let (bold_lead, plain_lead) = &headline.lead;
    let has_violation = headline.broken.is_some();
    let selected_tool = TOOLS.iter().find(|(listed, _)| Some(*listed) == *tool);
    let tool_prompt = selected_tool.map(|(_, name)| words::choose(name));
    let byzantine_tool = byzantine_tool(&actions);
    // An embed links to its run in the full page. The link is not updated during playback.
    let full_page_link = use_memo((*embed, paused_hash.clone()), |_| embed.then(|| actions.link().unwrap_or_default()));
    let [title_lang, lead_lang] = deck::languages(&actions);
    let lead_lang = if tool_prompt.is_some() { None } else { lead_lang };
    // A violation hides the tools, but the user can still reconfigure an existing Byzantine node.
    let offers_byzantine_tool = !has_violation || !controls.byzantine.is_empty();
    html! {
        <section class="headline" aria-label={words::LABEL}>
            <h1 lang={title_lang}><Explained text={headline.title.clone()} /></h1>
            <p class="lead" lang={lead_lang}>
                if let Some(message) = &tool_prompt {
                    <b>{ message }</b>
                } else {
                    if !bold_lead.is_empty() {
                        <b><Explained text={bold_lead.clone()} before={headline.title.clone()} /></b>{ " " }
                    }
                    <Explained text={plain_lead.clone()}
                        before={format!("{} {bold_lead}", headline.title)} />
                }
            </p>
            if !headline.facts.is_empty() {
                <ul class="large-facts">{ for headline.facts.iter().map(fact) }</ul>
            }
            { field.clone() }
            <div class="try">
                <>{ for suggestions }</>
                { deliver_all_button(&actions, *by_hand) }
                if !embed {
                    { repair(&actions, controls) }
                    if *changed && !has_violation {
                        if !controls.suggestions.is_empty() && controls.repair.is_none() {
                            <span class="soft">{ words::OR }</span>
                        }
                        { tools(&actions, *tool, None) }
                    } else if let Some(button) = byzantine_tool && offers_byzantine_tool {
                        <p class="tools">{ button }</p>
                    }
                }
                // A scenario step that makes the network unstable or adds an adversary.
                if let Some(verb) = &controls.disturbance {
                    { controls::network::step_button(&actions, verb, Some("network-step"), "button second") }
                }
                if *has_left_item {
                    <button type="button" class="link" id="back-to-item" onclick={actions.on(Actions::return_to_item)}>
                        { consensus_presentation::labels::host::BACK_TO_ITEM }
                    </button>
                }
                if let Some(link) = &*full_page_link {
                    <a class="link" id="in-full" href={format!("./{}{link}", address::file_name())} target="_blank">
                        { words::IN_FULL }
                    </a>
                }
                if let Some(notice) = notice {
                    { notice_line(&actions, notice) }
                }
            </div>
        </section>
    }
}

fn suggestion_button(actions: &Actions, suggestion: &Suggestion, SuggestionSlot { id, class }: SuggestionSlot) -> Html {
    let leaves_run = matches!(suggestion.what, Try::Open(_) | Try::Protocol(_) | Try::Lesson(_) | Try::Scenarios);
    // The loader uses this class to allow the click before all of the WebAssembly has been downloaded.
    let intervenes = matches!(suggestion.what, Try::Act(_));
    let class = classes!(class, leaves_run.then_some("leaves-run"), intervenes.then_some("intervenes"));
    let (actions, action) = (actions.clone(), suggestion.what.clone());
    html! {
        // The key replaces the button, so that the focus does not stay on one that now does something else.
        <button type="button" {class} {id} key={suggestion.label.clone()}
            onclick={ignore_double_click(move || actions.follow_suggestion(&action))}>{ &suggestion.label }</button>
    }
}

/// Renders a button that repairs a fault which the suggestions do not cover. Making Byzantine nodes honest is offered
/// last, because it rewinds the run.
fn repair(actions: &Actions, controls: &Controls) -> Html {
    let actions = actions.clone();
    let (label, onclick) = match &controls.repair {
        Some(repair) => {
            let action = Try::Act(repair.actions.clone());
            (repair.label.clone(), Callback::from(ignore_double_click(move || actions.follow_suggestion(&action))))
        }
        None if controls.byzantine.is_empty() => return html! {},
        None => (
            make_honest(controls.byzantine),
            Callback::from(ignore_double_click(move || actions.set_twin_audience(None))),
        ),
    };
    // The key replaces the button for the next repair, so that a repeated key press does not trigger that one too.
    html! {
        <><button type="button" class="button second" id="repair" key={label.clone()} {onclick}>{ label }</button></>
    }
}

/// Renders the Byzantine fault tool if the protocol tolerates such faults or the run has one. Otherwise the tool is
/// only in the *More* dialog.
fn byzantine_tool(actions: &Actions) -> Option<Html> {
    let is_relevant = actions.playback.read(|session, _| {
        let scenario = session.scenario();
        scenario.protocol.tolerates_byzantine_faults() || scenario.setup().has_byzantine_nodes()
    });
    if is_relevant { byzantine::button(actions, "lie-tool", "tool") } else { None }
}

/// Renders the tools for node faults and partitions. A challenge restricts them to its `allowed` verbs.
pub fn tools(actions: &Actions, selected: Option<Tool>, allowed: Option<&[&str]>) -> Html {
    let tool_button = |(tool, name): (Tool, &'static str)| {
        let actions = actions.clone();
        let is_selected = selected == Some(tool);
        let tool_after_click = if is_selected { None } else { Some(tool) };
        html! {
            <button type="button" class="tool" aria-pressed={is_selected.to_string()}
                onclick={ignore_double_click(move || actions.select(tool_after_click))}>{ name }</button>
        }
    };
    let allows = |tool: Tool| allowed.is_none_or(|verbs| verbs.contains(&required_verb(tool)));
    // Pause is offered only in challenges.
    let pause_tool = allowed.is_some().then_some((Tool::Pause, words::PAUSE));
    let buttons: Vec<_> =
        TOOLS.into_iter().chain(pause_tool).filter(|(tool, _)| allows(*tool)).map(tool_button).collect();
    if buttons.is_empty() {
        return html! {};
    }
    // With two nodes, the Isolate tool already creates the only possible partition.
    let can_partition = actions.playback.read(|session, _| session.scenario().nodes > 2);
    let open_partition_dialog = actions.on(|actions| actions.open(Overlay::Partition));
    html! {
        <p class="tools">
            { buttons }<span>{ words::A_NODE }</span>
            if can_partition && allows(Tool::Isolate) {
                <button type="button" class="tool" id="partition-tool" aria-haspopup="dialog"
                    title={network::words::PARTITION_HINT}
                    onclick={open_partition_dialog}>{ network::words::PARTITION }</button>
            }
            if allowed.is_none() { { byzantine_tool(actions) } }
        </p>
    }
}

/// Returns the scenario verb that a challenge must allow for `tool` to be offered.
fn required_verb(tool: Tool) -> &'static str {
    match tool {
        Tool::Crash => "crash",
        Tool::Slow => "slow",
        Tool::Pause => "pause",
        Tool::Isolate => "partition",
        Tool::Bet => "propose",
    }
}

/// Renders a key number or a list of values in large type, with a caption.
fn fact(fact: &Fact) -> Html {
    match fact {
        Fact::Number(number, caption) => html! { <li><b>{ english::thousands(*number) }</b>{ *caption }</li> },
        Fact::Values(values, caption) => {
            html! { <li><span>{ for values.iter().map(|label| value(label, "confirmed")) }</span>{ *caption }</li> }
        }
    }
}

/// Renders the result of the user's last action. Errors and warnings are alerts with a close button.
pub fn notice_line(actions: &Actions, notice: &Notice) -> Html {
    let (class, role, message) = match notice {
        Notice::Done(message) => ("notice", None, message),
        Notice::Error(message) | Notice::Warning(message) => ("notice refused", Some("alert"), message),
    };
    html! {
        <p {class} {role}>
            { message }
            if role.is_some() {
                <button type="button" class="icon" aria-label={dialog::CLOSE}
                    onclick={actions.on(|actions| actions.set_notice(None))}>{ "×" }</button>
            }
        </p>
    }
}
