//! Renders a node's inbox. Pending messages appear as cards on their lanes, and can be expanded into a full list, the
//! *tray*, which covers the other rows.

use super::positioning::use_area;
use super::row::find_node;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::platform::dom::use_first_focus;
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::actions::menu;
use crate::browser::play::actions::run::intervene;
use crate::browser::play::panels::messages::other_actions;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_lane, use_run};
use crate::browser::widgets::symbols::{Mark, colour_class, mark};
use consensus_narration::details::messages::{MessageLine, Messages};
use consensus_narration::details::{self, Details};
use consensus_presentation::controls::menu::Target;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Action;
use consensus_stage::inboxes::Waiting;
use consensus_stage::signs::{Glyph, Sign};
use consensus_stage::{layout, words};
use consensus_views::geometry::Rect;
use yew::prelude::*;

/// Closes the open inbox once it is empty and therefore no longer shown. Also closes it when a challenge is solved, so
/// that all rows are visible with the result.
#[hook]
pub fn use_auto_close(opened: &UseStateHandle<Option<NodeId>>, is_shown: bool, solved: bool) {
    let setter = opened.setter();
    use_effect_with((**opened, is_shown), move |(_, is_shown)| {
        if !is_shown {
            setter.set(None);
        }
    });
    let setter = opened.setter();
    use_effect_with(solved, move |solved| {
        if *solved {
            setter.set(None);
        }
    });
}

/// Renders the icon for a message.
pub(super) fn message_icon(sign: &Sign) -> Html {
    let colour = colour_class(sign.colour);
    match (sign.glyph, &sign.name) {
        (Glyph::Command, Some(name)) => {
            html! { <span class={classes!("carried", colour)}><span>{ name.to_string() }</span></span> }
        }
        (Glyph::Command, None) => html! { <span class="carried begins"></span> },
        (Glyph::Commit, _) => {
            let class = if sign.colour.is_some() { colour } else { "sample".to_owned() };
            html! { <span class={classes!("commit", class)}></span> }
        }
        (Glyph::Ask, _) => mark(Mark::Ask),
        (Glyph::Yes, _) => mark(Mark::Yes),
        (Glyph::No, _) => mark(Mark::No),
        (Glyph::Stored, _) => mark(Mark::Stored),
        _ => mark(Mark::Plain),
    }
}

/// Converts `area` to the coordinates of the row whose top edge is at `row_top`.
fn relative_to_row(area: Rect, row_top: f64) -> Rect {
    Rect::new(area.x, area.y - row_top, area.width, area.height)
}

/// Returns the accessible name and the click handler of a message's button. A click delivers the message if the user
/// may do so, and otherwise opens its menu.
fn message_button(cx: &AppContext, run: &Run, message: &Waiting, by_hand: bool) -> (String, Callback<MouseEvent>) {
    let cx = cx.clone();
    let id = message.id;
    let delivers = by_hand && run.allows(&Action::DeliverMessage { id });
    let onclick = Callback::from(move |event: MouseEvent| {
        if delivers {
            intervene(&cx, Action::DeliverMessage { id });
        } else {
            menu::open_at_button(&cx, Target::Message(id), &event);
        }
    });
    (words::card(message, delivers), onclick)
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct InboxProps {
    pub inbox: layout::Inbox,
    /// The pending messages. Must not be empty.
    pub messages: Vec<Waiting>,
    /// Whether the user delivers the messages manually.
    pub by_hand: bool,
    /// The y coordinate of the row's top edge.
    pub row_top: f64,
    /// Whether the tray is open.
    pub open: bool,
    pub on_open: UseStateSetter<Option<NodeId>>,
}

/// Renders the cards, and in a column an arrow from them to the node. With manual delivery, a button opens the tray.
#[component]
pub(super) fn Inbox(InboxProps { inbox, messages, by_hand, row_top, open, on_open }: &InboxProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let node = messages[0].to;
    let arrow = use_area(relative_to_row(inbox.arrow.unwrap_or_default(), *row_top));
    let toggle = {
        let (playback, on_open) = (Playback::of(&cx), on_open.clone());
        let (open, by_hand) = (*open, *by_hand);
        Callback::from(move |_: MouseEvent| {
            // Pause on opening, or the messages would be delivered while the user reads them.
            if !open && !by_hand {
                playback.pause();
            }
            on_open.set((!open).then_some(node));
        })
    };
    let card = |card: &layout::Card| {
        // A card shows either one message with its icon, or a count of messages. Clicking a count toggles the tray.
        let single_message = messages.iter().find(|message| card.label.sign.is_some() && card.messages == [message.id]);
        let key = single_message.map_or_else(|| "count".to_owned(), |message| message.id.to_string());
        let (name, onclick) = match single_message {
            Some(message) => message_button(&cx, &run, message, *by_hand),
            None => (words::open_inbox(node), toggle.clone()),
        };
        html! {
            <Card {key} card={card.clone()} row_top={*row_top} {name} {onclick}
                expanded={single_message.is_none().then_some(*open)} />
        }
    };
    html! {
        <>
            <ul class="inbox" aria-label={words::inbox(node)}>{ for inbox.cards.iter().map(card) }</ul>
            <span class="placed points" ref={arrow}>
                if *by_hand && inbox.has_opener() {
                    <button type="button" aria-label={words::open_inbox(node)} title={words::open_inbox(node)}
                        aria-expanded={open.to_string()} onclick={toggle}></button>
                }
            </span>
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CardProps {
    card: layout::Card,
    row_top: f64,
    name: String,
    onclick: Callback<MouseEvent>,
    /// Whether the tray is open, for a card that shows a message count. `None` for a single message.
    expanded: Option<bool>,
}

#[component]
fn Card(CardProps { card, row_top, name, onclick, expanded }: &CardProps) -> Html {
    let element = use_area(relative_to_row(card.area, *row_top));
    let shows_count = expanded.is_some();
    let content = &card.label;
    let class = classes!(
        if shows_count { "letters" } else { "letter" },
        card.late.then_some("overdue"),
        // None of the card's messages can have an effect.
        card.idle.then_some("idle"),
        card.two_lines.then_some("two-lines")
    );
    let label = if shows_count { format!("{} {}: {name}", content.title, content.sender) } else { name.clone() };
    html! {
        <li class="placed" ref={element}>
            <button type="button" {class} title={name.clone()}
                aria-expanded={expanded.map(|expanded| expanded.to_string())} {onclick}>
                <span class="hidden">{ label }</span>
                <span class="what" aria-hidden="true">
                    { content.sign.as_ref().map(message_icon) }
                    if !content.title.is_empty() {
                        <span>{ &content.title }</span>
                    }
                </span>
                if !content.kinds.is_empty() {
                    <span aria-hidden="true">{ &content.kinds }</span>
                }
                if !content.sender.is_empty() {
                    <span class="sender" aria-hidden="true">{ &content.sender }</span>
                }
            </button>
        </li>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct TrayProps {
    pub area: Rect,
    /// The pending messages. Must not be empty.
    pub messages: Vec<Waiting>,
    pub by_hand: bool,
    pub row_top: f64,
    pub on_open: UseStateSetter<Option<NodeId>>,
}

/// Lists all of a node's pending messages, each with a description and action buttons.
#[component]
pub(super) fn Tray(TrayProps { area, messages, by_hand, row_top, on_open }: &TrayProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let lane = use_lane();
    let element = use_area(relative_to_row(*area, *row_top));
    use_first_focus(&element);
    let ids: Vec<u32> = messages.iter().map(|message| message.id).collect();
    let lines = Messages::among(run.world(), run.shown(), &ids);
    let list_item = |line: &MessageLine| {
        let message = messages.iter().find(|message| message.id == line.id)?;
        let (name, onclick) = message_button(&cx, &run, message, *by_hand);
        let show_details = cx.on_with(Some(Details::Message(line.id)), set_details);
        Some(html! {
            <li key={line.id}>
                <button type="button" class="letter" title={name.clone()} {onclick}>
                    <span class="hidden">{ name }{ ": " }</span>
                    <span aria-hidden="true">{ message_icon(&message.sign) }</span><span>{ &line.sentence }</span>
                </button>
                <p class="action-list">
                    { other_actions(&cx, &run, line, *by_hand) }
                    if *by_hand {
                        <button type="button" onclick={show_details}>{ details::words::LABEL }</button>
                    }
                </p>
            </li>
        })
    };
    let on_open = on_open.clone();
    let node = messages[0].to;
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            dom::focus(find_node(lane, node));
            on_open.set(None);
        }
    };
    html! {
        <ul class="placed tray" aria-label={words::inbox(node)} ref={element} {onkeydown}>
            { for lines.iter().filter_map(list_item) }
        </ul>
    }
}
