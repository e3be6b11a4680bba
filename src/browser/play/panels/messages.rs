//! The panel that lists the messages in flight, with buttons to deliver, drop, hold, delay or duplicate each one.

use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::actions::run::intervene;
use crate::browser::play::lookahead::{LatestReport, effect_of_delivery, other_steps};
use crate::browser::play::run::Run;
use crate::browser::widgets::symbols::colour_class;
use consensus_engine::scenario::Action;
use consensus_narration::details::arrival::Obstacle;
use consensus_narration::details::messages::{Field, MessageLine, Messages};
use consensus_narration::details::{message_words, words};
use yew::prelude::*;

/// Renders the list of messages or, if `is_single`, the details of the one message that the user selected.
pub fn list(cx: &AppContext, run: &Run, messages: &Messages, lookahead: &LatestReport, is_single: bool) -> Html {
    // With manual delivery, the messages are grouped into one inbox per receiver.
    let manual = messages.inboxes;
    if is_single && let [line] = &messages.lines[..] {
        return message_details(cx, run, line, manual, lookahead);
    }
    let mut previous_receiver = None;
    let list_item = |line: &MessageLine| {
        let starts_inbox = manual && previous_receiver != Some(line.to);
        previous_receiver = Some(line.to);
        let available = message_actions(run, line, manual);
        let buttons = available.into_iter().map(|action| action_button(cx, run, line, action, ButtonKind::InList));
        html! {
            <>
                if starts_inbox {
                    <li><h3>{ words::inbox(line.to) }</h3></li>
                }
                <li key={line.id}>
                    <p>
                        <b>{ &line.sentence }</b>
                        if let Some(obstacle) = obstacle(run, line) {
                            <em class="obstacle">{ obstacle.label(line) }</em>
                        } else {
                            <em>{ words::arrives(line.held, line.in_ms) }</em>
                        }
                    </p>
                    <p class="fields">{ line.summary() }</p>
                    { effect_of_delivery(lookahead, line.id) }
                    <p class="action-list">
                        { for buttons }
                    </p>
                </li>
            </>
        }
    };
    html! {
        <>
            if !is_single {
                { other_steps(lookahead) }
            }
            if messages.lines.is_empty() && !is_single {
                <p class="soft">{ words::NO_MESSAGES }</p>
            }
            <ul class="messages">{ for messages.lines.iter().map(list_item) }</ul>
            if messages.more > 0 {
                <p class="soft">{ words::more(messages.more) }</p>
            }
        </>
    }
}

/// Returns what keeps the message from arriving, if anything does.
fn obstacle(run: &Run, line: &MessageLine) -> Option<Obstacle> {
    Obstacle::of(run.world(), line)
}

/// Renders one message's arrival status, action buttons and fields. The panel's title already describes the message.
fn message_details(cx: &AppContext, run: &Run, line: &MessageLine, manual: bool, lookahead: &LatestReport) -> Html {
    let mut offered = message_actions(run, line, manual).into_iter();
    let first = offered.next();
    // Fields without a label, which only have their name from the protocol's paper, come last.
    let (labelled, unlabelled): (Vec<&Field>, Vec<&Field>) =
        line.fields.iter().partition(|field| !field.label.is_empty());
    html! {
        <div class="message">
            if let Some(obstacle) = obstacle(run, line) {
                <p>{ obstacle.explanation(line) }</p>
            } else {
                <p>{ message_words::arrives(line.held, manual, line.in_ms) }</p>
            }
            { effect_of_delivery(lookahead, line.id) }
            <p class="try">
                { for first.map(|action| action_button(cx, run, line, action, ButtonKind::Primary)) }
                { for offered.map(|action| action_button(cx, run, line, action, ButtonKind::Secondary)) }
            </p>
            <dl class="box message-fields">{ for labelled.into_iter().chain(unlabelled).map(field_row) }</dl>
            <p class="soft">{ message_words::paper(line.kind) }</p>
        </div>
    }
}

/// Renders a field's label, its value, and its name in the protocol's paper.
fn field_row(field: &Field) -> Html {
    let command = |(name, colour): &(String, Option<u8>)| {
        html! { <span class={classes!("cell", "confirmed", colour_class(*colour))}>{ name }</span> }
    };
    html! {
        <div>
            <dt>{ field.label }</dt>
            <dd>
                if field.commands.is_empty() || field.commands.len() > MAX_COMMAND_CELLS {
                    { &field.value }
                } else {
                    { for field.commands.iter().map(command) }
                }
            </dd>
            <dd class="paper">{ &field.paper }</dd>
        </div>
    }
}

/// Renders the action buttons of a message in an open inbox. If a click on the message itself delivers it,
/// there is no button for delivery.
pub fn other_actions(cx: &AppContext, run: &Run, line: &MessageLine, click_delivers: bool) -> Html {
    let manual = run.world().network().manual();
    let needs_button = |(_, action): &(&str, Action)| match action {
        Action::DeliverMessage { .. } => !click_delivers,
        Action::DropMessage { .. } => true,
        // Without `click_delivers`, a click opens the details panel, which offers the remaining actions.
        _ => click_delivers,
    };
    let others = message_actions(run, line, manual).into_iter().filter(needs_button);
    others.map(|action| action_button(cx, run, line, action, ButtonKind::InList)).collect()
}

/// The largest number of commands that are drawn as cells.
const MAX_COMMAND_CELLS: usize = 4;

/// How long the delay button postpones a message, in microseconds.
const DELAY_US: u64 = 100_000;

/// Returns the labelled actions that are allowed on a message, most useful first. A challenge may forbid some. With
/// `manual` delivery, every message already waits for the user, so it cannot be held or delayed.
fn message_actions(run: &Run, line: &MessageLine, manual: bool) -> Vec<(&'static str, Action)> {
    let id = line.id;
    let drop = (words::DROP, Action::DropMessage { id });
    let deliver = (words::DELIVER, Action::DeliverMessage { id });
    let duplicate = (words::DUPLICATE, Action::DuplicateMessage { id });
    let release = (words::RELEASE, Action::ReleaseMessage { id });
    let hold = if line.held { release } else { (words::HOLD, Action::HoldMessage { id }) };
    let delay = (words::DELAY, Action::DelayMessage { id, by_us: DELAY_US });
    let all = if manual { vec![deliver, drop, duplicate] } else { vec![drop, deliver, hold, delay, duplicate] };
    all.into_iter().filter(|(_, action)| run.refuses(action).is_none()).collect()
}

#[derive(Clone, Copy, PartialEq)]
enum ButtonKind {
    /// A button in a list of messages.
    InList,
    /// The first button in the panel of a single message.
    Primary,
    /// Any other button in that panel.
    Secondary,
}

fn action_button(
    cx: &AppContext,
    run: &Run,
    line: &MessageLine,
    (label, action): (&'static str, Action),
    kind: ButtonKind,
) -> Html {
    // In-order links discard duplicates, as TCP does.
    let in_order = run.world().network().in_order();
    if in_order && matches!(action, Action::DuplicateMessage { .. }) {
        return html! {};
    }
    let cx = cx.clone();
    let name = words::message(line.kind, line.from, line.to);
    let class = match kind {
        ButtonKind::InList => None,
        ButtonKind::Primary => Some("button"),
        ButtonKind::Secondary => Some("tool"),
    };
    // A list stays open after a delivery, because it has other messages to show.
    let closes_panel = kind != ButtonKind::InList && matches!(action, Action::DeliverMessage { .. });
    let onclick = move |_| {
        intervene(&cx, action.clone());
        if closes_panel {
            set_details(&cx, None);
        }
    };
    html! { <button type="button" {class} aria-label={format!("{label}: {name}")} {onclick}>{ label }</button> }
}
