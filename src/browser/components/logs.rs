//! The list of a node: a cell for each command.

use super::symbols::colour_class;
use crate::actions::use_actions;
use consensus_engine::protocol::NodeId;
use consensus_presentation::internal::EntryKey;
use consensus_presentation::stage::logs::{Cell as CellModel, Holders, List as Model, Look};
use consensus_presentation::stage::words;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ListProps {
    pub list: Rc<Model>,
    /// The position of each column.
    pub columns: Rc<[u64]>,
    /// The paper's word for "epoch", if each entry shows its epoch.
    pub terms: Option<&'static str>,
    pub entry_key: EntryKey,
    /// The number of columns before the commit line.
    pub committed_columns: usize,
    /// For a leader: how many nodes have its first command that is not confirmed.
    pub holders: Option<Holders>,
    /// Whether new entries are animated.
    pub animates: bool,
    /// Whether the learner answers a question by a click on a command.
    #[prop_or_default]
    pub asked: bool,
    /// Whether it is the log of a liar's second face.
    #[prop_or_default]
    pub second_face: bool,
}

/// The list.
#[component]
pub fn List(properties: &ListProps) -> Html {
    let ListProps { list, columns, terms, entry_key, committed_columns, holders, animates, asked, second_face } =
        properties;
    let label = if *second_face { words::second_list(list.node) } else { words::list(list.node) };
    // Animate only new entries.
    let known = use_mut_ref(|| None::<u64>);
    let last = list.cells.iter().flatten().map(|cell| cell.position).max().unwrap_or(0);
    let before = known.replace(Some(last));
    let skips =
        |column: usize| column > 0 && columns.get(column).is_some_and(|position| *position > columns[column - 1] + 1);
    let cell = |(column, cell): (usize, &Option<CellModel>)| match cell {
        Some(cell) => {
            let is_new = *animates && before.is_some_and(|before| cell.position > before);
            let holders = holders.filter(|holders| holders.position == cell.position);
            html! {
                <Cell key={key(cell)} cell={cell.clone()} {is_new} {holders} asked={asked.then_some(list.node)} term={*terms}
                    skips={skips(column)} meaning={entry_key.meaning(cell.look)}
                    is_committed={column < *committed_columns && cell.look >= Look::Unheard} />
            }
        }
        None => {
            html! { <li class={classes!("none", skips(column).then_some("skips"))} key={format!("none-{column}")} aria-hidden="true"></li> }
        }
    };
    // The words of a log that is behind take the place of the recent columns.
    let filled = list.cells.iter().rposition(Option::is_some).map_or(0, |column| column + 1);
    let pinned = (0..list.cells.len()).rfind(|column| skips(*column)).unwrap_or(0);
    let shown = if list.before.is_some() { filled.max(pinned) } else { list.cells.len() };
    html! {
        <ol class={classes!("list", list.earlier.then_some("more"))} aria-label={label}>
            <>{ for list.cells[..shown].iter().enumerate().map(cell) }</>
            if let Some(count) = list.before {
                <li class={classes!("behind", skips(shown).then_some("after-gap"))}><span>{ words::behind(count) }</span></li>
            }
        </ol>
    }
}

/// A command that is replaced by another one is another cell.
fn key(cell: &CellModel) -> String {
    format!("{}-{}-{}", cell.position, cell.epoch, cell.text)
}

#[derive(Clone, PartialEq, Properties)]
struct CellProps {
    cell: CellModel,
    /// Whether it has just arrived, and is to be animated.
    is_new: bool,
    holders: Option<Holders>,
    /// The node of the list, if the command can be the answer to a question.
    asked: Option<NodeId>,
    /// The paper's word for "epoch", if it shows its epoch.
    term: Option<&'static str>,
    /// Whether positions are skipped before it.
    skips: bool,
    /// What its style means.
    meaning: &'static str,
    /// Whether a click can explain how it was committed.
    is_committed: bool,
}

/// Returns the classes for the look of a command.
pub fn look(cell: &CellModel) -> &'static str {
    match cell.look {
        Look::Confirmed => "confirmed",
        Look::Unheard => "unheard",
        Look::Waiting => "waiting",
        Look::Replaced => "waiting replaced",
    }
}

/// A command.
#[component]
fn Cell(CellProps { cell, is_new, holders, asked, term, skips, meaning, is_committed }: &CellProps) -> Html {
    let actions = use_actions();
    // The class must outlast the next view, or the animation would be cut short.
    let arrives = *use_memo((), |()| is_new.then_some("arrives"));
    let position = cell.position;
    let look = look(cell);
    let own = colour_class(cell.colour);
    let term = term.filter(|_| cell.epoch > 0);
    let longer = (cell.text.chars().count() > 4).then_some("longer");
    html! {
        <li class={classes!("cell", look, own, longer, arrives, cell.differs.then_some("differs"),
            cell.again.then_some("again"), skips.then_some("skips"))}
            data-index={cell.position.to_string()}
            data-position={is_committed.then(|| cell.position.to_string())} title={*meaning}>
            if term.is_some() {
                <small class="epoch" aria-hidden="true">{ cell.epoch }</small>
            }
            if let Some(node) = *asked {
                <button type="button" class="name" onclick={move |event: MouseEvent| {
                    event.stop_propagation();
                    actions.point_at_command(node, position);
                }}>{ cell.text.to_string() }</button>
            } else if cell.text.is_empty() {
                <i class="no-op"></i><span class="hidden">{ words::NO_COMMAND }</span>
            } else {
                <span class="name">{ cell.text.to_string() }</span>
            }
            if let Some(word) = term {
                <span class="hidden">{ ", " }{ words::entry_place(position, word, cell.epoch) }</span>
            }
            if cell.again {
                <span class="hidden">{ ", " }{ words::AGAIN }</span>
            }
            if look != "confirmed" {
                <span class="hidden">{ ", " }{ *meaning }</span>
            }
            if let Some(Holders { have, need, .. }) = *holders {
                <span class="pips" aria-hidden="true">
                    { for (0..need).map(|i| html! { <i class={classes!((i < have).then_some("has"))}></i> }) }
                </span>
            }
        </li>
    }
}
