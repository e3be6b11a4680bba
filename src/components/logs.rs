//! The list of a node: a cell for each command, and its part of the line behind the last confirmed one.

use crate::actions::use_actions;
use crate::dom;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_presentation::stage::logs::{Cell as CellModel, Holders, Line, List as Model, Look};
use consensus_presentation::stage::words;
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ListProps {
    pub list: Rc<Model>,
    /// The line of the node's side; `None` if there is none.
    pub line: Option<Line>,
    /// For a leader: how many nodes have its first command that is not confirmed.
    pub holders: Option<Holders>,
    /// Whether the line has its label here.
    pub labelled: bool,
    /// Whether the run is playing: then new commands slide from the node to their places.
    pub moving: bool,
    pub problem: Problem,
    /// Whether the learner answers a question by a click on a command.
    #[prop_or_default]
    pub asked: bool,
    /// Whether the logs begin with a column for the last committed entry, because some log has none in sight.
    #[prop_or_default]
    pub pins: bool,
}

/// The list.
#[component]
pub fn List(properties: &ListProps) -> Html {
    let ListProps { list, line, holders, labelled, moving, problem, asked, pins } = properties;
    // What was there before does not arrive now.
    let known = use_mut_ref(|| None::<u64>);
    let last = list.cells.iter().flatten().map(|cell| cell.position).max().unwrap_or(0);
    let before = known.replace(Some(last));
    let has_line = *problem == Problem::Replication;
    let label = line.as_ref().filter(|_| *labelled && has_line).map(|line| {
        let holders = holders.filter(|_| !line.stands_still);
        line_label(line, holders, list.earlier)
    });
    let edge = |column: usize| has_line && line.as_ref().is_some_and(|line| line.after == column + 1);
    let cell = |(column, cell): (usize, &Option<CellModel>)| {
        let line = edge(column).then(|| html! { <>{ line_part(line) }{ label.clone() }</> });
        match cell {
            Some(cell) => {
                let arrives = *moving && before.is_some_and(|before| cell.position > before);
                let holders = holders.filter(|holders| holders.position == cell.position);
                html! { <Cell key={key(cell)} cell={cell.clone()} {arrives} {holders} asked={asked.then_some(list.node)}>{ line }</Cell> }
            }
            None => html! { <li class="none" key={format!("none-{column}")} aria-hidden="true">{ line }</li> },
        }
    };
    let start = has_line && line.as_ref().is_some_and(|line| line.after == 0);
    html! {
        <ol class={classes!("list", list.earlier.then_some("more"), pins.then_some("pins"))} aria-label={words::list(list.node)}>
            if let Some(cell) = &list.last_committed {
                <Cell cell={cell.clone()} arrives=false holders={None} asked={None}>{ html! {} }</Cell>
            } else if *pins {
                <li class="none" aria-hidden="true"></li>
            }
            if start {
                <li class="start" aria-hidden="true" key="start">{ line_part(line) }{ label.clone() }</li>
            }
            { for list.cells.iter().enumerate().map(cell) }
            if let Some(count) = list.before {
                <li class="behind">{ words::behind(count) }</li>
            }
        </ol>
    }
}

/// A command that is replaced by another one is another cell.
fn key(cell: &CellModel) -> String {
    format!("{}-{}-{}", cell.position, cell.epoch, cell.text)
}

fn line_part(line: &Option<Line>) -> Html {
    let still = line.as_ref().is_some_and(|line| line.stands_still);
    html! { <span class={classes!("line", still.then_some("still"))} aria-hidden="true"></span> }
}

/// Returns the words beside the line: what is confirmed, and what waits. `earlier`: whether there are earlier commands than
/// those that are shown.
fn line_label(line: &Line, holders: Option<Holders>, earlier: bool) -> Html {
    let place = match line {
        Line { after: 0, .. } if earlier => words::FURTHER_LEFT,
        Line { known_elsewhere: true, stands_still: true, .. } => words::BY_OTHERS,
        _ => words::CONFIRMED.1,
    };
    let still = line.stands_still.then_some("still");
    html! {
        <span class={classes!("line-label", still)} aria-hidden="true">
            <span class="confirmed"><b>{ words::CONFIRMED.0 }</b>{ " " }{ place }</span>
            if line.stands_still && line.waiting > 0 {
                <span class="waits alarm">{ words::waiting(line.waiting) }</span>
            } else if line.stands_still && line.confirmed_elsewhere > 0 {
                <span class="waits">{ words::CONFIRMED_ELSEWHERE }</span>
            } else if let Some(Holders { have, need, suffices, .. }) = holders {
                if !suffices {
                    <span class="waits">{ words::NEEDS_NEWER }</span>
                } else if have < need {
                    <span class="waits">{ words::needs(need - have) }</span>
                }
            }
        </span>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CellProps {
    cell: CellModel,
    /// Whether it has just arrived.
    arrives: bool,
    holders: Option<Holders>,
    /// The node of the list, if the command can be the answer to a question.
    asked: Option<NodeId>,
    children: Html,
}

/// A command.
#[component]
fn Cell(CellProps { cell, arrives, holders, asked, children }: &CellProps) -> Html {
    let (actions, node) = (use_actions(), use_node_ref());
    use_arrival(&node, *arrives);
    let position = cell.position;
    let look = match cell.look {
        Look::Confirmed => "confirmed",
        Look::Unheard => "unheard",
        Look::Waiting => "waiting",
        Look::Replaced => "waiting replaced",
    };
    let meaning = words::look(look);
    let own = cell.colour.map_or_else(|| "begins".to_owned(), |colour| format!("own-{colour}"));
    let longer = (cell.text.chars().count() > 4).then_some("longer");
    html! {
        <li class={classes!("cell", look, own, longer, cell.differs.then_some("differs"),
            cell.again.then_some("again"))} ref={node}
            data-epoch={(cell.numbered && cell.epoch > 0).then(|| cell.epoch.to_string())}
            data-index={cell.position.to_string()} data-term={(cell.epoch > 0).then(|| cell.epoch.to_string())}
            data-position={(cell.look >= Look::Unheard).then(|| cell.position.to_string())} title={meaning}>
            if let Some(node) = *asked {
                <button type="button" class="name" onclick={move |event: MouseEvent| {
                    event.stop_propagation();
                    actions.point_at_command(node, position);
                }}>{ cell.text.to_string() }</button>
            } else if cell.text.is_empty() {
                <span class="hidden">{ words::NO_COMMAND }</span>
            } else {
                <span class="name">{ cell.text.to_string() }</span>
            }
            if cell.again {
                <span class="hidden">{ ", " }{ words::AGAIN }</span>
            }
            if look != "confirmed" {
                <span class="hidden">{ ", " }{ meaning }</span>
            }
            if let Some(Holders { have, need, .. }) = *holders {
                <span class="pips" aria-hidden="true">
                    { for (0..need).map(|i| html! { <i class={classes!((i < have).then_some("has"))}></i> }) }
                </span>
            }
            { children.clone() }
        </li>
    }
}

/// Lets a new cell slide from its node to its place.
#[hook]
fn use_arrival(node: &NodeRef, arrives: bool) {
    let node = node.clone();
    use_effect_with((), move |()| {
        let Some(cell) = node.cast::<HtmlElement>().filter(|_| arrives) else { return };
        let from = cell.closest(".lane").ok().flatten().and_then(|lane| lane.query_selector(".node").ok()?);
        let Some(from) = from else { return };
        let left = |element: &Element| element.get_bounding_client_rect().x();
        dom::set_style(&cell, "--distance", &format!("{:.0}px", left(&from) - left(&cell)));
        let _ = cell.class_list().add_1("arrives");
    });
}
