//! The stage: a row for each node, with its messages on the left and its list on the right. The canvas below the rows shows
//! what is on its way.

use super::columns::use_columns;
use super::logs::List;
use super::picture::{Mark, beside, headings, mark, notes};
use crate::actions::use_actions;
use crate::canvas;
use crate::canvas::{Flights, Surface};
use crate::dom;
use crate::state::Tool;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_presentation::details::Details;
use consensus_presentation::geometry::Point;
use consensus_presentation::protocols::picture::Picture;
use consensus_presentation::stage::cluster::{Cluster, Node, Side, Status};
use consensus_presentation::stage::logs;
use consensus_presentation::stage::logs::{Logs, Look};
use consensus_presentation::stage::sides::SideNote;
use consensus_presentation::stage::violation::BrokenGuarantee;
use consensus_presentation::stage::words;
use consensus_presentation::{learning, stage};
use gloo::events::EventListener;
use gloo::utils::{document, window};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    pub picture: Rc<Picture>,
    pub problem: Problem,
    pub tool: Option<Tool>,
    /// What is open beside the stage.
    pub details: Option<Details>,
    /// The broken guarantee that is shown beside the lists.
    pub broken: Option<Rc<BrokenGuarantee>>,
    /// The nodes that the learner bets on, in this order.
    #[prop_or_default]
    pub bets: Vec<NodeId>,
    /// Whether the learner answers a question by a click on a command.
    #[prop_or_default]
    pub asks_for_command: bool,
    /// What is to the left of the nodes instead of the messages on their way.
    #[prop_or_default]
    pub past: Option<Html>,
}

/// The most nodes for which rows are high enough for words.
const NAMED: usize = 9;

/// The stage.
#[component]
pub fn Stage(
    StageProps { cluster, logs, picture, problem, tool, details, broken, bets, asks_for_command, past }: &StageProps,
) -> Html {
    let actions = use_actions();
    let (stage, canvas) = (use_node_ref(), use_node_ref());
    // The node at which the tab key stops.
    let focusable = use_state(|| NodeId(0));
    let pointer = use_memo((), |()| Rc::new(Cell::new(None::<Point>)));
    use_painter(&stage, &canvas, &pointer);
    // The rows may have moved.
    use_effect_with((cluster.clone(), *details), {
        let playback = actions.playback.clone();
        move |_| playback.repaint()
    });
    // The drawing must fit the rows, also while the run is paused.
    let size = dom::use_size(&stage);
    let ruler = use_columns(&stage, size, logs, picture);
    use_effect_with(size, {
        let playback = actions.playback.clone();
        move |_| playback.repaint()
    });

    let select_message = {
        // A click beside a node is not meant for a message if a node is to be chosen.
        let (actions, stage, unrolled) = (actions.clone(), stage.clone(), past.is_some() || tool.is_some());
        move |event: MouseEvent| {
            let Some(stage) = stage.cast::<Element>() else { return };
            let inside = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let closest = |selector: &str| inside.as_ref().and_then(|target| target.closest(selector).ok()?);
            if let Some(position) = closest(".cell").and_then(|cell| cell.get_attribute("data-position")?.parse().ok())
            {
                return actions.explain_command(position);
            }
            if closest("button").is_some() || unrolled {
                return;
            }
            let at = position(&stage, &event);
            if let Some(id) = actions.playback.read(|session, shown| canvas::hit(session, shown, &stage, at)) {
                actions.playback.pause();
                actions.details(Some(Details::Message(id)));
            }
        }
    };
    let onpointermove = {
        let (playback, pointer, stage) = (actions.playback.clone(), pointer.clone(), stage.clone());
        move |event: PointerEvent| {
            pointer.set(stage.cast::<Element>().map(|stage| position(&stage, &event)));
            playback.repaint();
        }
    };
    let onpointerleave = {
        let pointer = pointer.clone();
        move |_: PointerEvent| pointer.set(None)
    };
    let lists = **picture == Picture::Lists;
    // The pictures number the epochs themselves.
    let epoch_word = if lists { cluster.epoch_word } else { "" };
    let newest = cluster.leaders().first().map_or(0, |leader| leader.epoch);
    let row = |id: NodeId, first_of: Option<&Side>| {
        let node = &cluster.nodes[id.index()];
        let side = cluster.sides.iter().position(|side| side.nodes.contains(id)).unwrap_or(0);
        // Notes on what single nodes reach take the place of the side's note.
        let noted = first_of.filter(|side| side.nodes.iter().all(|id| cluster.nodes[id.index()].reaches.is_none()));
        html! {
            <Row key={id.0} node={node.clone()} {epoch_word} bet={bets.iter().position(|bet| *bet == id)}
                note={noted.and_then(|side| Some((SideNote::of(cluster, side, *problem)?, side.nodes.len() == 1)))}
                outdated={node.status == Status::Leads && node.epoch < newest}
                shows_epoch={!epoch_word.is_empty() && cluster.shows_epoch(node)} tool={*tool} focusable={*focusable == id} on_focusable={focusable.setter()} nodes={cluster.nodes.len()}
                open={*details == Some(Details::Node(id))} said={broken.as_ref().and_then(|it| words::confirmed(it, id))}>
                if lists {
                    <List list={logs.lists[id.index()].clone()} line={logs.lines.get(side).cloned()}
                        holders={logs.holders.iter().find(|holders| holders.leader == id).copied()}
                        pins={logs.lists.iter().any(|list| list.last_committed.is_some())}
                        labelled={first_of.is_some()} moving={actions.playback.playing()} problem={*problem}
                        asked={*asks_for_command && node.status != Status::Crashed} />
                } else {
                    { beside(picture, id) }
                }
            </Row>
        }
    };
    let mut rows = Vec::new();
    for (number, side) in cluster.sides.iter().enumerate() {
        if number > 0 {
            rows.push(html! {
                <li class="wall" key={format!("wall-{number}")}><span>{ words::NO_MESSAGE_PASSES }</span></li>
            });
        }
        rows.extend(side.nodes.iter().enumerate().map(|(i, id)| row(id, (i == 0).then_some(side))));
    }
    let disagree = broken.as_ref().is_some_and(|broken| broken.disagreement.is_some());
    use_effect_with(disagree, {
        // The rows have moved.
        let playback = actions.playback.clone();
        move |_| playback.repaint()
    });
    let size = if cluster.nodes.len() > NAMED { "many" } else { "few" };
    let shown = |is: fn(&logs::Cell) -> bool| logs.lists.iter().flat_map(|list| list.cells.iter().flatten()).any(is);
    let (begins, again) = (shown(|cell| cell.text.is_empty()), shown(|cell| cell.again));
    let replaced = shown(|cell| cell.look == Look::Replaced);
    let numbered = shown(|cell| cell.numbered);
    let votes = cluster.nodes.iter().any(|node| node.status == Status::Asks);
    let shows_epochs = !epoch_word.is_empty() && cluster.nodes.iter().any(|node| cluster.shows_epoch(node));
    html! {
        <section class={classes!("stage", size, cluster.manual.then_some("by-hand"), tool.map(|_| "choosing"), disagree.then_some("disagreement"), logs.earlier.then_some("earlier"), past.as_ref().map(|_| "unrolled"))} aria-label={words::LABEL} ref={stage}
            onclick={select_message} {onpointermove} {onpointerleave}>
            if let Some(past) = past {
                { past.clone() }
            } else {
                <canvas ref={canvas} aria-hidden="true"></canvas>
            }
            { headings(picture) }
            if cluster.nodes.len() > NAMED && past.is_none() {
                <p class="dots">{ words::DOTS }</p>
            }
            <ol class="rows">{ for rows }</ol>
            { notes(picture) }
            { ruler }
            if disagree {
                <span class="unequal" aria-hidden="true">{ "≠" }</span>
            }
            if let Some(guarantee) = broken {
                { broken_guarantee(guarantee) }
            }
            if !disagree {
                { key(*problem, logs.earlier, shown(|cell| words::is_of_client(&cell.text)), (shows_epochs || numbered).then_some((epoch_word, numbered)), votes, [(begins, "begins", words::NO_COMMAND), (again, "sample again", words::AGAIN), (replaced, "sample waiting replaced", words::REPLACED), (!cluster.cuts.is_empty(), "lost", words::LOST)]) }
            }
        </section>
    }
}

/// Returns the position of the pointer on the stage.
fn position(stage: &Element, event: &MouseEvent) -> Point {
    let edge = stage.get_bounding_client_rect();
    Point { x: f64::from(event.client_x()) - edge.x(), y: f64::from(event.client_y()) - edge.y() }
}

/// Paints what is on its way for as long as the stage is there.
#[hook]
fn use_painter(stage: &NodeRef, canvas: &NodeRef, pointer: &Rc<Cell<Option<Point>>>) {
    let playback = use_actions().playback;
    use_effect_with((), {
        let (stage, canvas, pointer) = (stage.clone(), canvas.clone(), pointer.clone());
        move |()| {
            let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
            let stage = stage.cast::<Element>();
            let painter = surface.zip(stage).map(|(surface, stage)| Flights::new(surface, stage, pointer));
            let id = painter.map(|painter| playback.attach(Box::new(painter)));
            let repaint = playback.clone();
            let resize = EventListener::new(&window(), "resize", move |_| repaint.repaint());
            move || {
                drop(resize);
                if let Some(id) = id {
                    playback.detach(id);
                }
            }
        }
    });
}

#[derive(Clone, PartialEq, Properties)]
struct RowProps {
    node: Node,
    /// The paper's word for "epoch".
    epoch_word: &'static str,
    /// In the first row of each side: its note, and whether it has no other row.
    note: Option<(SideNote, bool)>,
    shows_epoch: bool,
    /// Whether another node leads by now, and this one does not know.
    outdated: bool,
    tool: Option<Tool>,
    focusable: bool,
    on_focusable: UseStateSetter<NodeId>,
    nodes: usize,
    /// Whether the state of the node is open beside the stage.
    open: bool,
    /// The place of this node among those that the learner bets on.
    bet: Option<usize>,
    /// After a violation: what the node has confirmed, if it disagrees with another one.
    said: Option<(String, String)>,
    children: Html,
}

/// The row of a node.
#[component]
fn Row(properties: &RowProps) -> Html {
    let actions = use_actions();
    let RowProps { node, epoch_word, note, tool, nodes, .. } = properties;
    let (id, tool, nodes) = (node.id, *tool, *nodes);
    let onclick = {
        let (on_focusable, open) = (properties.on_focusable.clone(), properties.open);
        move |_: MouseEvent| {
            on_focusable.set(id);
            match tool {
                Some(tool) => actions.use_tool(tool, id),
                None => actions.details((!open).then_some(Details::Node(id))),
            }
        }
    };
    let onkeydown = {
        let on_focusable = properties.on_focusable.clone();
        move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowDown" => (id.index() + 1) % nodes,
                "ArrowUp" => (id.index() + nodes - 1) % nodes,
                _ => return,
            };
            event.prevent_default();
            on_focusable.set(NodeId(next as u8));
            let button = document().get_element_by_id(&format!("node-{next}"));
            if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
                let _ = button.focus();
            }
        }
    };
    let status = match node.status {
        Status::Leads => "leads",
        Status::Asks => "asks",
        Status::Crashed => "down",
        Status::NotStarted => "early",
        Status::Paused => "paused",
        Status::Recovers => "asks",
        Status::Follows => "follows",
    };
    let word = if properties.outdated { words::OLD_LEADER.to_owned() } else { stage::words::status(node) };
    html! {
        <li class={classes!("lane", status, properties.bet.map(|_| "bet"), properties.said.as_ref().map(|_| "disagrees"))}>
            if let Some((what, more)) = &properties.said {
                <div class="said"><b>{ what }</b><span>{ more }</span></div>
            }
            if let Some((note, single)) = note {
                { side_note(*note, *single) }
            }
            if let Some(reached) = node.reaches {
                <div class="side"><span>{ words::reaches(reached) }</span></div>
            }
            <button type="button" class="node" id={format!("node-{}", id.0)} aria-label={stage::words::node(node, epoch_word)}
                tabindex={if properties.focusable { "0" } else { "-1" }} aria-expanded={properties.open.to_string()}
                {onclick} {onkeydown}>{ id.to_string() }</button>
            <span class="role" aria-hidden="true">
                if nodes > NAMED {
                    <span>{ id.to_string() }</span>
                }
                <b class={properties.outdated.then_some("outdated")}>{ word }</b>
                if properties.shows_epoch {
                    <small>{ words::epoch(epoch_word, node.epoch) }</small>
                }
                if let Some(place) = properties.bet {
                    <small class="own-bet">{ learning::words::your_bet(place) }</small>
                }
                if node.slow_ms > 0 {
                    <small>{ words::slow(node.slow_ms) }</small>
                }
            </span>
            { properties.children.clone() }
        </li>
    }
}

/// Returns the note of a side. `single`: the side has one row.
fn side_note(note: SideNote, single: bool) -> Html {
    let (title, text) = note.words();
    html! {
        <div class={classes!("side", single.then_some("single"))}>
            if let Some(need) = note.need.filter(|need| note.have < *need) {
                { count_of(note.have, need) }
            }
            <b>{ title }</b><span>{ text }</span>
        </div>
    }
}

/// Returns how many there are of those that are needed: filled dots and empty places.
pub fn count_of(have: usize, need: usize) -> Html {
    let dot = |i: usize| html! { <i class={classes!((i >= have).then_some("lacks"))}></i> };
    html! {
        <span class="count-of" aria-hidden="true">{ for (0..need).map(dot) }</span>
    }
}

/// Returns the broken guarantee: its name, what it says, and where that is written.
fn broken_guarantee(guarantee: &BrokenGuarantee) -> Html {
    html! {
        <aside class="broken-guarantee" aria-label={words::BROKEN}>
            <h2>{ words::BROKEN }{ ": " }{ guarantee.name }</h2>
            <p>{ if guarantee.outside.is_some() { words::HOLDS_IN_MODEL } else { words::SHOULD_HOLD } }{ guarantee.says }{ "." }</p>
            <p class="soft">{ guarantee.source }{ "." }{ words::more_broken(guarantee.more) }</p>
        </aside>
    }
}

/// Returns what the looks of a command mean, and the name of what the picture shows. `earlier`: the lists have earlier
/// commands than those that are shown. `clients`: some commands are named after their clients. `epoch_word`: the paper's
/// word for the numbers beside some nodes, and whether commands have them, too. `votes`: a node asks for votes. `more`: looks that are rare, with whether they
/// are shown, their classes and meanings.
fn key(
    problem: Problem,
    earlier: bool,
    clients: bool,
    epoch_word: Option<(&str, bool)>,
    votes: bool,
    more: [(bool, &'static str, &'static str); 4],
) -> Html {
    match problem {
        Problem::Replication => {}
        Problem::Consensus => return html! { <footer class="key"><p><b>{ words::CONSENSUS }</b></p></footer> },
        Problem::Broadcast => return html! {},
    }
    let look = |(class, text, in_papers): (&'static str, &'static str, &'static str)| {
        html! { <li title={in_papers}><span class={classes!("cell", "sample", class)}></span>{ text }</li> }
    };
    let rare = |(_, class, text): &(bool, &'static str, &'static str)| {
        html! { <li><span class={classes!("cell", *class)}></span>{ *text }</li> }
    };
    html! {
        <footer class="key">
            <p>
                <b title={words::TOTAL_ORDER}>{ words::CAPTION }</b>
                if earlier {
                    <span>{ words::EARLIER }</span>
                }
            </p>
            <ul>
                { for words::KEY.map(look) }
                { for more.iter().filter(|(shown, ..)| *shown).map(rare) }
                if clients {
                    <li>{ words::OF_CLIENT }</li>
                }
                if votes {
                    <li>{ mark(Mark::Yes) }{ words::VOTES[0] }</li>
                    <li>{ mark(Mark::No) }{ words::VOTES[1] }</li>
                }
                if let Some((word, numbered)) = epoch_word {
                    <li>{ words::epochs(word, numbered) }</li>
                }
            </ul>
        </footer>
    }
}
