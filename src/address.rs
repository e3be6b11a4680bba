//! The run in the address bar: a reload keeps it, and the browser's back button returns to the run before.

use crate::actions::names_practice;
use crate::dom;
use crate::playback::Playback;
use crate::state::{Bench, Screen, State};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Recording, link};
use consensus_presentation::compare::Kind;
use consensus_presentation::details::Details;
use consensus_presentation::player::Player;
use std::cell::Cell;

/// What an address opens. Behind the run stands what only the page needs, as in `#v2.…&as=n0&screen=history&details=n2`.
pub struct Opened {
    pub recording: Recording,
    /// The node whose knowledge is shown.
    pub perspective: Option<NodeId>,
    pub layout: Layout,
    pub notice: Option<link::Notice>,
}

/// What the page shows of a run.
#[derive(Clone, Copy, PartialEq)]
pub struct Layout {
    pub screen: Screen,
    /// The event that the history explains.
    pub explained: Option<u32>,
    pub details: Option<Details>,
}

const STAGE: Layout = Layout { screen: Screen::Stage, explained: None, details: None };

thread_local! {
    /// The layout in which the run was last shown. The actions that write the address cannot read the root's state.
    static SHOWN: Cell<Layout> = const { Cell::new(STAGE) };
    /// Whether the workbench has no run yet. The address then keeps the link of a program that waits for consent.
    static WAITS: Cell<bool> = const { Cell::new(false) };
}

/// Notes the layout of the page for later links. Returns it, unless it is the bare stage.
pub fn follow(state: &State) -> Option<Layout> {
    WAITS.set(state.bench == Bench::Waiting);
    if state.course.is_some() || state.opened.is_some() {
        SHOWN.set(STAGE);
    } else if state.screen.name_in_history().is_empty() {
        SHOWN.set(Layout { screen: state.screen, explained: state.explained, details: state.details });
    }
    Some(SHOWN.get()).filter(|layout| *layout != STAGE)
}

/// Returns the link to the run at the present moment, with the perspective of the visitor.
pub fn link(playback: &Playback) -> Result<String, String> {
    let link = playback.query(Player::link)?;
    Ok(match playback.query(Player::perspective) {
        Some(node) => format!("{link}&as={node}"),
        None => link,
    })
}

/// Returns the [`link`], with the screen and the details that are open.
pub fn link_with_layout(playback: &Playback) -> Result<String, String> {
    let Layout { screen, explained, details } = SHOWN.get();
    let parts = [
        screen_part(screen),
        explained.map(|event| format!("explain={event}")),
        details.map(|details| format!("details={}", details_name(details))),
    ];
    Ok(parts.into_iter().flatten().fold(link(playback)?, |link, part| format!("{link}&{part}")))
}

fn screen_part(screen: Screen) -> Option<String> {
    match screen {
        Screen::History => Some("screen=history".to_owned()),
        Screen::Clients => Some("screen=clients".to_owned()),
        Screen::Compare(kind) => Some(format!("compare={}", kind.id())),
        _ => None,
    }
}

fn details_name(details: Details) -> String {
    match details {
        Details::Node(node) => node.to_string(),
        Details::Message(id) => format!("m{id}"),
        Details::Messages => "messages".to_owned(),
        Details::Properties => "guarantees".to_owned(),
        Details::Events => "events".to_owned(),
        Details::Algorithm(None) => "algorithm".to_owned(),
        Details::Algorithm(Some(node)) => format!("algorithm-{node}"),
    }
}

/// Reads an address that [`link_with_layout`] has made. What it says about the layout is left out where it does not fit the
/// run. An error is one sentence.
pub fn read(address: &str) -> Result<Opened, String> {
    let (recording, notice) = link::decode(address)?;
    let parameters = link::best(address).map(|found| found.parameters).unwrap_or_default();
    let parts = || parameters.split('&').skip(1);
    let value = |name| parts().find_map(|part| part.strip_prefix(name));
    let number = |name| value(name).and_then(|number| number.parse::<u32>().ok());
    let nodes = || NodeId::all(recording.scenario.nodes.into());
    let perspective = nodes().find(|node| value("as=") == Some(&node.to_string()));
    let comparisons = Kind::of(&recording.scenario).into_iter().map(Screen::Compare);
    let screen = comparisons
        .chain([Screen::History, Screen::Clients])
        .find(|screen| parts().any(|part| screen_part(*screen).as_deref() == Some(part)))
        .unwrap_or(Screen::Stage);
    let details = [Details::Messages, Details::Properties, Details::Events, Details::Algorithm(None)]
        .into_iter()
        .chain(nodes().map(Details::Node))
        .chain(nodes().map(|node| Details::Algorithm(Some(node))))
        .chain(number("details=m").map(Details::Message))
        .find(|details| value("details=") == Some(&details_name(*details)))
        .filter(|details| !(matches!(details, Details::Algorithm(_)) && recording.scenario.protocol.source().is_some()))
        .filter(|_| matches!(screen, Screen::Stage | Screen::History));
    let explained = number("explain=").filter(|_| screen == Screen::History);
    Ok(Opened { recording, perspective, layout: Layout { screen, explained, details }, notice })
}

/// Restores an address that a mail program or a learning platform has escaped: `%23` for its `#`, or `&amp;` for `&`.
pub fn unescape() {
    let (search, hash) = (dom::search(), dom::hash());
    let address = format!("{search}{hash}");
    let (query, fragment) = match link::best(&address) {
        Some(found) if hash.is_empty() => {
            (format!("{}{}", &search[..found.span.start], found.address), found.fragment())
        }
        _ => (search, hash),
    };
    let plain = query.replace("&amp;", "&") + &fragment;
    if plain != address {
        dom::replace_address(&plain);
    }
}

/// Puts the link of a `hashchange` event back into the address. The browser reports a new link a moment after it has got it,
/// and the page may have written its present run over it in between.
pub fn restore(change: &web_sys::Event) {
    let address = js_sys::Reflect::get(change, &"newURL".into()).ok().and_then(|address| address.as_string());
    let link = address.as_deref().and_then(|address| Some(&address[address.find('#')?..]));
    if let Some(link) = link.filter(|link| link.len() > 1 && *link != dom::hash()) {
        dom::replace_address(link);
    }
}

/// Puts the run into the present entry of the browser's history.
pub fn remember(playback: &Playback) {
    if let (false, Ok(link)) = (WAITS.get(), link_with_layout(playback)) {
        replace(&link);
    }
}

/// Puts a link into the present entry of the browser's history.
pub fn replace(link: &str) {
    if !dom::embedded() && !names_practice() {
        dom::replace_address(link);
    }
}

/// Adds an entry with the run to the browser's history.
pub fn push(playback: &Playback) {
    if let (false, Ok(link)) = (dom::embedded(), link(playback)) {
        dom::push_address(&link);
    }
}
