//! The stage: a row for each node, with its inbox on the left and its list on the right. The canvas below the rows shows what
//! moves. All positions come from [`consensus_presentation::stage::layout`].

mod commands;
mod evidence;
mod inbox;
mod legend;
mod notes;
mod painter;
mod place;
mod pointer;
mod row;
mod rows;
mod waves;
mod work;

pub use evidence::evidence;

use super::columns::use_name_width;
use super::picture::{self, beside, headings};
use crate::actions::use_actions;
use crate::canvas::{Report, Shared};
use crate::dom;
use crate::state::Tool;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_presentation::details::Details;
use consensus_presentation::internal::command::CommandView;
use consensus_presentation::protocols::faces::Faces;
use consensus_presentation::protocols::picture::Picture;
use consensus_presentation::protocols::work::OpenWork;
use consensus_presentation::stage::cluster::Cluster;
use consensus_presentation::stage::evidence::Evidence;
use consensus_presentation::stage::inboxes::Inboxes;
use consensus_presentation::stage::layout::{Board, Content, Room, Sizes};
use consensus_presentation::stage::logs::Logs;
use consensus_presentation::stage::violation::BrokenGuarantee;
use consensus_presentation::stage::words;
use pointer::Pointer;
use rows::{Marked, Rows};
use std::rc::Rc;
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
    /// The facts about the nodes. The rows beside the space–time diagram have none.
    #[prop_or_default]
    pub evidence: Option<Rc<Evidence>>,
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

impl StageProps {
    /// Returns what the layout has to place. `opened` is the node whose inbox is open.
    fn content<'a>(&'a self, inboxes: &'a Inboxes, opened: Option<NodeId>) -> Content<'a> {
        let mut content = Content::new(&self.cluster, &self.logs, &self.picture, self.problem, inboxes);
        (content.broken, content.opened, content.bets) = (self.broken.as_deref(), opened, &self.bets);
        (content.work, content.faces) = (self.work.as_ref(), self.faces.as_ref());
        content.numbered = matches!(self.details, Some(Details::Algorithm(_) | Details::Node(_)));
        content.unrolled = self.past.is_some();
        (content.commands, content.evidence) = (Some(&*self.commands), self.evidence.as_deref());
        content
    }

    fn shows_lists(&self) -> bool {
        *self.picture == Picture::Lists
    }

    fn marked(&self) -> Marked {
        let broken = self.broken.as_ref().filter(|_| self.shows_lists());
        let sides = broken.and_then(|broken| broken.disagreement.as_ref()).into_iter().flat_map(|found| &found.sides);
        Marked {
            inspected: if let Some(Details::Node(node)) = self.details { Some(node) } else { None },
            bets: self.bets.clone(),
            right: self.right.clone(),
            disagreeing: sides.map(|(node, _)| *node).collect(),
        }
    }

    /// Returns the classes by which the style sheet tells the variants of the stage apart.
    fn classes(&self, sizes: &Sizes, report: &Report, marked: &Marked) -> Classes {
        classes!(
            "stage",
            if sizes.many { "many" } else { "few" },
            sizes.compact.then_some("compact"),
            (sizes.head > 0.0).then_some("headed"),
            sizes.term_beside.then_some("term-beside"),
            report.inboxes.by_hand.then_some("by-hand"),
            report.is_fast.then_some("fast"),
            (sizes.below > 0.0).then_some("work-below"),
            self.tool.is_some().then_some("choosing"),
            (!marked.disagreeing.is_empty()).then_some("disagreement"),
            self.past.is_some().then_some("unrolled"),
        )
    }
}

/// The stage.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let StageProps { cluster, logs, picture, tool, broken, faces, commands, past, .. } = props;
    let actions = use_actions();
    let (stage, rows, canvas) = (use_node_ref(), use_node_ref(), use_node_ref());
    // The node whose inbox is open.
    let opened = use_state_eq(|| None::<NodeId>);
    let shared = use_memo((), |()| Shared::default());
    let report = painter::use_painter(&canvas, &shared);
    let (inboxes, playing) = (&report.inboxes, report.is_playing);
    let measured = place::use_space(&rows);
    let content = props.content(inboxes, *opened);
    let (terms, open_work) = (content.shows_terms(), content.open_work());
    let board = use_board(content, measured.unwrap_or(Room::new(1000.0, 400.0, 13.5)), playing);
    place::use_sizes(&stage, &board);
    // This must follow the sizes: only they make the page long enough to show all of an open inbox.
    use_effect_with(board.tray.map(|(node, _)| node), |tray| {
        if tray.is_some() {
            dom::reveal(".tray".to_owned(), false);
        }
    });
    painter::use_gutter(&shared, &board, measured.is_some());
    inbox::use_auto_close(&opened, board.tray.is_some(), props.solved);
    // On a phone, the words of a result push the last rows behind the player.
    use_effect_with(board.sizes.compact && (props.solved || !props.right.is_empty()), |has_result| {
        // A frame must not scroll its host.
        if *has_result && dom::may_take_focus() {
            dom::reveal(".board".to_owned(), false);
            // If both do not fit, the verdict stays in sight.
            dom::reveal("h1".to_owned(), false);
        }
    });

    let pictures = (!props.shows_lists())
        .then(|| NodeId::all(cluster.nodes.len()).map(|node| beside(picture, node, &actions)).collect::<Vec<_>>());
    let pointer = Pointer { actions, shared, rows: rows.clone() };
    let marked = props.marked();
    let class = props.classes(&board.sizes, &report, &marked);
    let guarantee = broken.as_ref().map(|broken| notes::broken_guarantee(broken, faces.as_ref()));
    html! {
        <section {class} aria-label={words::LABEL} ref={stage} onclick={pointer.on_click(tool.is_some())}
            onpointermove={pointer.on_move()} onpointerleave={pointer.on_leave()}>
            { past.clone() }
            if past.is_none() {
                <waves::Waves labels={report.waves.clone()} />
            }
            { headings(picture) }
            <div class="board" ref={rows}>
                if past.is_none() {
                    <canvas ref={canvas} aria-hidden="true"></canvas>
                }
                <Rows board={board.clone()} cluster={cluster.clone()} logs={logs.clone()} faces={faces.clone()}
                    evidence={props.evidence.clone()} inboxes={inboxes.clone()} {pictures} {marked} tool={*tool} {terms} {playing}
                    animates={playing && !report.is_fast}
                    asks_for_command={props.asks_for_command} on_open={opened.setter()} />
                { notes::all(&board) }
                { commands::all(&board, commands) }
                // An `if` block always counts as one child. With another number of children, Yew would replace the canvas.
                if let Some(open) = open_work {
                    { work::all(&board, open) }
                }
                if let Some(area) = board.aside {
                    <place::Placed class="aside" {area}>{ guarantee.clone() }</place::Placed>
                }
            </div>
            // The name of each node tells a screen reader the same.
            <p class="footnotes" aria-hidden="true">{ board.footnotes.join(" ") }</p>
            { picture::notes(picture) }
            if let Some(open) = open_work && !board.work.is_empty() {
                <p class="work-key">{ open.stage_key }{ " " }{ words::ONE_RECEIVER }</p>
            }
            if board.aside.is_none() {
                { guarantee }
            }
            if past.is_none() {
                <legend::Key legend={board.legend.clone()} />
            }
        </section>
    }
}

/// Lays out the stage. It remembers the widest name and the recent entries of the legend, so that neither flickers.
#[hook]
fn use_board(content: Content<'_>, room: Room, playing: bool) -> Rc<Board> {
    let earlier_name = use_name_width(&content, room.width);
    let earlier = use_mut_ref(legend::Earlier::default);
    let earlier_entries = earlier.borrow_mut().entries(playing);
    // The new binding has a lifetime that is short enough to borrow these entries.
    let mut content = content;
    (content.earlier_name, content.earlier_entries) = (earlier_name, &earlier_entries);
    let board = Board::of(&content, room);
    if playing {
        earlier.borrow_mut().note(&board.legend);
    }
    Rc::new(board)
}
