//! The messages that wait for a node: cards in its row, and the list that opens below it.

use super::place::use_place;
use super::row::focus_node;
use crate::actions::{Actions, use_actions};
use crate::components::focus::use_first_focus;
use crate::components::messages::other_actions;
use crate::components::symbols::{Mark, colour_class, mark};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Action;
use consensus_presentation::details::messages::{MessageLine, Messages};
use consensus_presentation::details::{self, Details};
use consensus_presentation::geometry::Rect;
use consensus_presentation::stage::inboxes::Waiting;
use consensus_presentation::stage::layout;
use consensus_presentation::stage::signs::{Glyph, Sign};
use consensus_presentation::stage::words;
use yew::prelude::*;

/// Closes the open inbox when its last message has left, so that it `is_shown` no longer. It also closes when the run has
/// `solved` a challenge, because the result needs all rows in sight.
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

/// Returns the sign of a message.
pub fn sign(sign: &Sign) -> Html {
    let own = colour_class(sign.colour);
    match (sign.glyph, &sign.name) {
        (Glyph::Command, Some(name)) => {
            html! { <span class={classes!("carried", own)}><span>{ name.to_string() }</span></span> }
        }
        (Glyph::Command, None) => html! { <span class="carried begins"></span> },
        (Glyph::Commit, _) => {
            html! { <span class={classes!("commit", sign.colour.map_or("sample".to_owned(), |_| own))}></span> }
        }
        (Glyph::Ask, _) => mark(Mark::Ask),
        (Glyph::Yes, _) => mark(Mark::Yes),
        (Glyph::No, _) => mark(Mark::No),
        (Glyph::Stored, _) => mark(Mark::Stored),
        _ => mark(Mark::Plain),
    }
}

/// Converts an area of the board to the coordinates of the row that begins at the height `top`.
fn within(area: Rect, top: f64) -> Rect {
    Rect::new(area.x, area.y - top, area.width, area.height)
}

/// Returns the name of a message's button, and what it does: it delivers the message where the visitor may do that, and opens
/// its details elsewhere.
fn message_button(actions: &Actions, message: &Waiting, by_hand: bool) -> (String, Callback<MouseEvent>) {
    let (actions, id) = (actions.clone(), message.id);
    let delivers = by_hand && actions.playback.query(|player| player.allows(&Action::DeliverMessage { id }));
    let click = Callback::from(move |_: MouseEvent| {
        if delivers {
            actions.intervene(Action::DeliverMessage { id });
        } else {
            actions.playback.pause();
            actions.details(Some(Details::Message(id)));
        }
    });
    (words::card(message, delivers), click)
}

#[derive(Clone, PartialEq, Properties)]
pub struct InboxProps {
    pub inbox: layout::Inbox,
    /// At least one.
    pub messages: Vec<Waiting>,
    /// Whether the visitor delivers the messages.
    pub by_hand: bool,
    /// The height at which the row begins.
    pub top: f64,
    /// Whether the list is open.
    pub open: bool,
    pub on_open: UseStateSetter<Option<NodeId>>,
}

/// The cards, and the arrow from them to their node. If the visitor delivers the messages, the arrow opens the list.
#[component]
pub fn Inbox(InboxProps { inbox, messages, by_hand, top, open, on_open }: &InboxProps) -> Html {
    let (actions, node) = (use_actions(), messages[0].to);
    let arrow = use_place(within(inbox.arrow.unwrap_or_default(), *top));
    let toggle = {
        let (playback, on_open, open, by_hand) = (actions.playback.clone(), on_open.clone(), *open, *by_hand);
        Callback::from(move |_: MouseEvent| {
            if !open && !by_hand {
                playback.pause();
            }
            on_open.set((!open).then_some(node));
        })
    };
    let card = |card: &layout::Card| {
        let single = messages.iter().find(|message| card.face.sign.is_some() && card.messages == [message.id]);
        let (key, (name, onclick)) = match single {
            Some(message) => (message.id.to_string(), message_button(&actions, message, *by_hand)),
            None => ("count".to_owned(), (words::open_inbox(node), toggle.clone())),
        };
        html! { <Card {key} card={card.clone()} top={*top} {name} {onclick} expanded={single.is_none().then_some(*open)} /> }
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
    top: f64,
    name: String,
    onclick: Callback<MouseEvent>,
    /// For a card with a count: whether the list is open.
    expanded: Option<bool>,
}

#[component]
fn Card(CardProps { card, top, name, onclick, expanded }: &CardProps) -> Html {
    let (place, face) = (use_place(within(card.area, *top)), &card.face);
    let class = classes!(
        if expanded.is_some() { "letters" } else { "letter" },
        card.late.then_some("overdue"),
        card.idle.then_some("idle"),
        card.two_lines.then_some("two-lines")
    );
    let label = if expanded.is_some() { format!("{} {}: {name}", face.title, face.sender) } else { name.clone() };
    html! {
        <li class="placed" ref={place}>
            <button type="button" {class} title={name.clone()} aria-expanded={expanded.map(|expanded| expanded.to_string())} {onclick}>
                <span class="hidden">{ label }</span>
                <span class="what" aria-hidden="true">
                    { face.sign.as_ref().map(sign) }
                    if !face.title.is_empty() {
                        <span>{ &face.title }</span>
                    }
                </span>
                if !face.kinds.is_empty() {
                    <span aria-hidden="true">{ &face.kinds }</span>
                }
                if !face.sender.is_empty() {
                    <span class="sender" aria-hidden="true">{ &face.sender }</span>
                }
            </button>
        </li>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct TrayProps {
    pub area: Rect,
    /// At least one.
    pub messages: Vec<Waiting>,
    pub by_hand: bool,
    pub top: f64,
    pub on_open: UseStateSetter<Option<NodeId>>,
}

/// All messages that wait for a node, each with what it says and what can be done to it.
#[component]
pub fn Tray(TrayProps { area, messages, by_hand, top, on_open }: &TrayProps) -> Html {
    let (actions, place) = (use_actions(), use_place(within(*area, *top)));
    use_first_focus(&place);
    let ids: Vec<u32> = messages.iter().map(|message| message.id).collect();
    let lines = actions.playback.read(|session, shown| Messages::among(session.world(), shown, &ids));
    let line = |line: &MessageLine| {
        let message = messages.iter().find(|message| message.id == line.id)?;
        let (name, onclick) = message_button(&actions, message, *by_hand);
        let (opener, id) = (actions.clone(), line.id);
        Some(html! {
            <li key={line.id}>
                <button type="button" class="letter" title={name.clone()} {onclick}>
                    <span class="hidden">{ name }{ ": " }</span>
                    <span aria-hidden="true">{ sign(&message.sign) }</span><span>{ &line.sentence }</span>
                </button>
                <p class="action-list">
                    { other_actions(&actions, line, *by_hand) }
                    if *by_hand {
                        <button type="button" onclick={move |_| opener.details(Some(Details::Message(id)))}>{ details::words::LABEL }</button>
                    }
                </p>
            </li>
        })
    };
    let (on_open, node) = (on_open.clone(), messages[0].to);
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            focus_node(node);
            on_open.set(None);
        }
    };
    html! {
        <ul class="placed tray" aria-label={words::inbox(node)} ref={place} {onkeydown}>{ for lines.iter().filter_map(line) }</ul>
    }
}
