//! The stage: a row for each node, with its inbox on the left and its list on the right. The canvas below the rows shows what
//! moves. All places come from [`consensus_presentation::stage::layout`].

mod commands;
mod inbox;
mod legend;
mod notes;
mod place;
mod row;
mod work;

use super::columns::use_name_width;
use super::logs::List;
use super::picture::{self, beside, headings};
use crate::actions::use_actions;
use crate::canvas::{Flights, Shared, Surface};
use crate::dom;
use crate::state::Tool;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_presentation::details::Details;
use consensus_presentation::geometry::Point;
use consensus_presentation::internal::command::CommandView;
use consensus_presentation::protocols::faces::Faces;
use consensus_presentation::protocols::picture::Picture;
use consensus_presentation::protocols::work::OpenWork;
use consensus_presentation::stage::cluster::{Cluster, Status};
use consensus_presentation::stage::inboxes::Inboxes;
use consensus_presentation::stage::layout::{self, Board, Content, Room};
use consensus_presentation::stage::logs::Logs;
use consensus_presentation::stage::violation::BrokenGuarantee;
use consensus_presentation::stage::words;
use inbox::{Inbox, Tray};
use row::{Row, SecondFace};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlCanvasElement};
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
    /// The broken guarantee that is shown with the lists.
    pub broken: Option<Rc<BrokenGuarantee>>,
    /// What the nodes have not delivered yet, if the protocol shows that.
    #[prop_or_default]
    pub work: Option<OpenWork>,
    #[prop_or_default]
    pub faces: Option<Faces>,
    /// The nodes' states, and the client that is drawn.
    #[prop_or_default]
    pub commands: Rc<CommandView>,
    /// The nodes that the learner bets on, in this order.
    #[prop_or_default]
    pub bets: Vec<NodeId>,
    /// The nodes that are the right answer to a question.
    #[prop_or_default]
    pub right: Vec<NodeId>,
    /// Whether the learner answers a question by a click on a command.
    #[prop_or_default]
    pub asks_for_command: bool,
    /// Whether the run has solved a challenge.
    #[prop_or_default]
    pub solved: bool,
    /// What is to the left of the nodes instead of the messages on their way.
    #[prop_or_default]
    pub past: Option<Html>,
}

/// The stage.
#[component]
pub fn Stage(
    StageProps {
        cluster,
        logs,
        picture,
        problem,
        tool,
        details,
        broken,
        work,
        faces,
        commands,
        bets,
        right,
        asks_for_command,
        solved,
        past,
    }: &StageProps,
) -> Html {
    let actions = use_actions();
    let (stage, rows, canvas) = (use_node_ref(), use_node_ref(), use_node_ref());
    // The node at which the tab key stops, and the one whose inbox is open.
    let (focusable, opened) = (use_state_eq(|| NodeId(0)), use_state_eq(|| None::<NodeId>));
    let shared = use_memo((), |()| Shared::default());
    let waiting = use_painter(&canvas, &shared);
    let (inboxes, playing) = (&waiting.0, waiting.1);
    let measured = place::use_space(&rows);
    let space = measured.unwrap_or(Room::new(1000.0, 400.0, 13.5));

    let mut content = Content::new(cluster, logs, picture, *problem, inboxes);
    (content.broken, content.opened, content.bets) = (broken.as_deref(), *opened, bets);
    (content.numbered, content.unrolled) = (matches!(details, Some(Details::Algorithm(_))), past.is_some());
    (content.work, content.faces) = (work.as_ref(), faces.as_ref());
    content.commands = Some(commands);
    content.earlier_name = use_name_width(&content, space.width);
    let earlier = use_mut_ref(legend::Earlier::default);
    let earlier_entries = earlier.borrow_mut().entries(playing);
    content.earlier_entries = &earlier_entries;
    let board = Board::of(&content, space);
    if playing {
        earlier.borrow_mut().note(&board.legend);
    }
    place::use_sizes(&stage, &board);
    // Only with these sizes is the page long enough to show all of an open inbox.
    use_effect_with(board.tray.map(|(node, _)| node), |tray| {
        if tray.is_some() {
            dom::reveal(".tray".to_owned(), false);
        }
    });
    use_effect_with((board.gutter.clone(), measured.map(|_| board.sizes.columns)), {
        let (playback, shared) = (actions.playback.clone(), shared.clone());
        move |(gutter, columns)| {
            shared.gutter.replace(gutter.clone());
            playback.set_options(|options| options.columns = columns.unwrap_or(options.columns));
            playback.repaint();
        }
    });
    use_effect_with((*opened, board.tray.is_some()), {
        let opened = opened.setter();
        // An inbox closes when its last message has left.
        move |(_, shown)| {
            if !shown {
                opened.set(None);
            }
        }
    });

    use_effect_with(*solved, {
        let opened = opened.setter();
        // The result needs all rows in sight.
        move |solved| {
            if *solved {
                opened.set(None);
            }
        }
    });

    let onclick = {
        // A click beside a node is not meant for a message if a node is to be chosen.
        let (actions, rows, shared, chooses) = (actions.clone(), rows.clone(), shared.clone(), tool.is_some());
        move |event: MouseEvent| {
            let inside = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let closest = |selector: &str| inside.as_ref().and_then(|target| target.closest(selector).ok()?);
            if let Some(position) = closest(".cell").and_then(|cell| cell.get_attribute("data-position")?.parse().ok())
            {
                return actions.explain_command(position);
            }
            let hit = position(&rows, &event).and_then(|at| shared.hit(at));
            if let Some(id) = hit
                && !chooses
                && closest("button, .tray").is_none()
            {
                actions.playback.pause();
                actions.details(Some(Details::Message(id)));
            }
        }
    };
    let point = |inside: bool| {
        let (playback, shared, rows) = (actions.playback.clone(), shared.clone(), rows.clone());
        move |event: PointerEvent| {
            shared.pointer.set(if inside { position(&rows, &event) } else { None });
            playback.repaint();
        }
    };
    let (lists, terms) = (**picture == Picture::Lists, content.shows_terms());
    // The pictures number the epochs themselves.
    let epoch_word = if lists { cluster.epoch_word } else { "" };
    let disagreement = if lists { broken.as_ref().and_then(|broken| broken.disagreement.as_ref()) } else { None };
    let columns: Rc<[u64]> = logs.columns.as_slice().into();
    let row = |row: &layout::Row| {
        let (id, node) = (row.node, &cluster.nodes[row.node.index()]);
        let messages = || inboxes.of(id).cloned().collect::<Vec<_>>();
        let tray = board.tray.filter(|(node, _)| *node == id).map(|(_, area)| area);
        let inbox = html! {
            <>
                if !row.inbox.cards.is_empty() {
                    <Inbox inbox={row.inbox.clone()} messages={messages()} by_hand={inboxes.by_hand} top={row.area.y}
                        open={tray.is_some()} on_open={opened.setter()} />
                }
                if let Some(area) = tray {
                    <Tray {area} messages={messages()} by_hand={inboxes.by_hand} top={row.area.y} on_open={opened.setter()} />
                }
            </>
        };
        let own = html! {
            <Row key={id.0} node={node.clone()} area={row.area} role={row.role.clone()} {inbox} {epoch_word} tool={*tool}
                bet={bets.contains(&id)} right={right.contains(&id)} focusable={*focusable == id} on_focusable={focusable.setter()}
                hears={faces.as_ref().map(|faces| words::hears(faces.heard_by(id), false))}
                nodes={cluster.nodes.len()} open={*details == Some(Details::Node(id))}
                disagrees={disagreement.is_some_and(|found| found.sides.iter().any(|(node, _)| *node == id))}>
                if lists {
                    <List list={logs.lists[id.index()].clone()} columns={columns.clone()} {terms} moving={playing}
                        holders={logs.holders.iter().find(|holders| holders.leader == id).copied()}
                        asked={*asks_for_command && node.status != Status::Crashed} />
                } else {
                    { beside(picture, id, &actions) }
                }
            </Row>
        };
        let second_row = board.second_faces.iter().find(|row| row.node == id);
        let second = second_row.zip(faces.as_ref().and_then(|faces| faces.second_of(id)));
        let second = second.map(|(row, face)| html! {
            <SecondFace key={format!("second-{id}")} node={face.node.clone()} area={row.area} role={row.role.clone()}>
                <List list={face.list.clone()} columns={columns.clone()} {terms} moving={playing} holders={None} second_face=true />
            </SecondFace>
        });
        std::iter::once(own).chain(second)
    };
    let sizes = board.sizes;
    let flags = [
        (sizes.compact, "compact"),
        (sizes.head > 0.0, "headed"),
        (sizes.term_beside, "term-beside"),
        (inboxes.by_hand, "by-hand"),
        (sizes.below > 0.0, "work-below"),
        (tool.is_some(), "choosing"),
        (disagreement.is_some(), "disagreement"),
        (past.is_some(), "unrolled"),
    ];
    let flags: Classes = flags.into_iter().filter(|(holds, _)| *holds).map(|(_, class)| class).collect();
    let guarantee = broken.as_ref().map(|broken| notes::broken_guarantee(broken, faces.as_ref()));
    html! {
        <section class={classes!("stage", if sizes.many { "many" } else { "few" }, flags)} aria-label={words::LABEL} ref={stage}
            {onclick} onpointermove={point(true)} onpointerleave={point(false)}>
            { past.clone() }
            { headings(picture) }
            <div class="board" ref={rows}>
                if past.is_none() {
                    <canvas ref={canvas} aria-hidden="true"></canvas>
                }
                <ol class="rows">{ for board.rows.iter().flat_map(row) }</ol>
                { notes::all(&board) }
                { commands::all(&board, commands) }
                // A block keeps the number of children, so that the painter keeps its canvas.
                if let Some(open) = content.open_work() {
                    { work::all(&board, open) }
                }
                if let Some(area) = board.aside {
                    <place::Placed class="aside" {area}>{ guarantee.clone() }</place::Placed>
                }
            </div>
            { picture::notes(picture) }
            if let Some(open) = content.open_work() && !board.work.is_empty() {
                <p class="work-key">{ open.stage_key }{ " " }{ words::ONE_RECEIVER }</p>
            }
            if board.aside.is_none() {
                { guarantee }
            }
            if past.is_none() {
                <legend::Key legend={board.legend} />
            }
        </section>
    }
}

/// Returns the position of the pointer among the rows.
fn position(rows: &NodeRef, event: &MouseEvent) -> Option<Point> {
    let edge = rows.cast::<Element>()?.get_bounding_client_rect();
    Some(Point { x: f64::from(event.client_x()) - edge.x(), y: f64::from(event.client_y()) - edge.y() })
}

/// Paints what moves for as long as the canvas is there. Returns the messages that wait, and whether time passes.
#[hook]
fn use_painter(canvas: &NodeRef, shared: &Rc<Shared>) -> UseStateHandle<(Inboxes, bool)> {
    let (playback, canvas, shared) = (use_actions().playback, canvas.clone(), shared.clone());
    let waiting = use_state_eq(|| (Inboxes::default(), false));
    let setter = waiting.setter();
    use_effect_with((), move |()| {
        let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
        let painter =
            surface.map(|surface| Flights::new(surface, shared, Callback::from(move |inboxes| setter.set(inboxes))));
        let id = painter.map(|painter| playback.attach(Box::new(painter)));
        move || id.into_iter().for_each(|id| playback.detach(id))
    });
    waiting
}
