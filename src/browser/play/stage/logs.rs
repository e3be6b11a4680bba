//! Renders a node's log as a row of cells, one per entry. All nodes share the same columns, which may skip a range of
//! log indices. An *epoch* is the protocol-neutral name for a term, view or ballot.
//!
//! An entry's [`EntryStyle`] is its commit status. A `Waiting` entry is stored but not yet chosen by a quorum. An
//! `Unheard` entry is chosen, but this node does not know that. A `Confirmed` entry is known to be committed. A cell's
//! `position` is its log index.

use crate::browser::platform::context::use_app_context;
use crate::browser::play::run::RunHandlers;
use crate::browser::widgets::symbols::colour_class;
use consensus_engine::protocol::NodeId;
use consensus_presentation::internal::EntryKey;
use consensus_presentation::stage::log_labels::{LogLabels, TagForm};
use consensus_presentation::stage::logs::{Cell as CellModel, EntryStyle, Holders, List as Model};
use consensus_presentation::stage::words;
use std::rc::Rc;
use yew::prelude::*;

/// A command with more characters than this gets the CSS class `longer`.
const MAX_SHORT_COMMAND_CHARS: usize = 4;
/// The maximum number of old columns that stay in view before a gap.
const MAX_PINNED_COLUMNS: usize = 2;

/// How the entries show their epochs.
#[derive(Clone, PartialEq)]
pub struct Terms {
    pub labels: Rc<LogLabels>,
    pub form: TagForm,
}

impl Terms {
    /// Returns the tag of a cell, or `None` if its epoch is unknown.
    fn tag(&self, cell: &CellModel) -> Option<Tag> {
        (cell.epoch > 0)
            .then(|| Tag { text: self.labels.tag(cell, self.form), description: self.labels.describe(cell) })
    }
}

/// The epoch on an entry, and the entry's identity for screen readers.
#[derive(Clone, PartialEq)]
struct Tag {
    text: String,
    description: String,
}

#[derive(Clone, PartialEq, Properties)]
pub struct ListProps {
    pub list: Rc<Model>,
    /// The log index of each column.
    pub columns: Rc<[u64]>,
    /// The last index of the whole log, if it is known.
    #[prop_or_default]
    pub end: Option<u64>,
    /// `None` hides the entries' epochs.
    pub terms: Option<Terms>,
    /// The legend, which explains each style of cell.
    pub entry_key: EntryKey,
    /// The number of columns before the commit line.
    pub committed_columns: usize,
    /// For a leader: how many nodes store its first uncommitted entry, and how many must.
    pub holders: Option<Holders>,
    /// Whether new entries are animated.
    pub animates: bool,
    /// Whether the learner answers a question by a click on a command.
    #[prop_or_default]
    pub asked: bool,
    /// Whether this is the log of a Byzantine node's second twin.
    #[prop_or_default]
    pub is_second_twin: bool,
}

/// Renders the visible part of one node's log.
#[component]
pub fn List(properties: &ListProps) -> Html {
    let ListProps { list, columns, end, terms, entry_key, committed_columns, holders, animates, asked, is_second_twin } =
        properties;
    let label = if *is_second_twin { words::second_list(list.node) } else { words::list(list.node) };
    // Animate only new entries.
    let last_rendered_index = use_mut_ref(|| None::<u64>);
    let last_index = list.cells.iter().flatten().map(|cell| cell.position).max().unwrap_or(0);
    let previous_last = last_rendered_index.replace(Some(last_index));

    let ended_class = |column: usize| {
        let has_ended = column > 0 && end.is_some_and(|end| end <= columns[column - 1]);
        has_ended.then_some("ended")
    };
    let cell = |(column, cell): (usize, &Option<CellModel>)| match cell {
        Some(cell) => {
            let is_new = *animates && previous_last.is_some_and(|previous_last| cell.position > previous_last);
            let is_chosen = matches!(cell.look, EntryStyle::Unheard | EntryStyle::Confirmed);
            let tag = terms.as_ref().and_then(|terms| terms.tag(cell));
            let holders = holders.filter(|holders| holders.position == cell.position);
            html! {
                <Cell key={key(cell)} cell={cell.clone()} {is_new} {holders} asked={asked.then_some(list.node)}
                    {tag}
                    follows_gap={follows_gap(columns, column)} meaning={entry_key.meaning(cell.look)}
                    is_committed={column < *committed_columns && is_chosen} />
            }
        }
        None => {
            html! {
                <li class={classes!("none", follows_gap(columns, column).then_some("skips"), ended_class(column))}
                    key={format!("none-{column}")} aria-hidden="true">
                </li>
            }
        }
    };
    let visible_columns = visible_column_count(list, columns);
    let continues = end.zip(columns.last()).is_some_and(|(end, last_column)| end > *last_column);
    html! {
        <ol class={classes!("list", list.earlier.then_some("more"), continues.then_some("continues"))}
            aria-label={label}>
            <>{ for list.cells[..visible_columns].iter().enumerate().map(cell) }</>
            // `before` is set only for a lagging log.
            if let Some(count) = list.before {
                <li class={classes!("behind", follows_gap(columns, visible_columns).then_some("after-gap"),
                    ended_class(visible_columns))}>
                    <span>{ words::behind(count) }</span>
                </li>
            }
        </ol>
    }
}

/// Returns whether log indices are omitted between `column` and the column before it.
fn follows_gap(columns: &[u64], column: usize) -> bool {
    column > 0 && columns.get(column).is_some_and(|index| *index > columns[column - 1] + 1)
}

/// Returns how many columns to draw. A lagging log shows a label in place of the empty columns after the pinned ones.
fn visible_column_count(list: &Model, columns: &[u64]) -> usize {
    let is_lagging = list.before.is_some();
    if !is_lagging {
        return list.cells.len();
    }
    let filled_columns = list.cells.iter().rposition(Option::is_some).map_or(0, |column| column + 1);
    let columns_before_gap = (0..=MAX_PINNED_COLUMNS).rfind(|column| follows_gap(columns, *column)).unwrap_or(0);
    filled_columns.max(columns_before_gap)
}

/// Returns a key that changes when an entry is overwritten, so that Yew creates a new cell.
fn key(cell: &CellModel) -> String {
    format!("{}-{}-{}", cell.position, cell.epoch, cell.text)
}

#[derive(Clone, PartialEq, Properties)]
struct CellProps {
    cell: CellModel,
    /// Whether the entry has just been appended and should be animated.
    is_new: bool,
    holders: Option<Holders>,
    /// The log's node, if the learner can click this entry to answer a question.
    asked: Option<NodeId>,
    tag: Option<Tag>,
    /// Whether log indices are omitted just before this cell.
    follows_gap: bool,
    /// The explanation of the cell's style, for its tooltip and for screen readers.
    meaning: &'static str,
    /// Whether a click can explain how it was committed.
    is_committed: bool,
}

/// Returns the CSS classes for an entry's commit status. `unheard` means chosen, but not yet known to this node.
pub fn status_class(cell: &CellModel) -> &'static str {
    match cell.look {
        EntryStyle::Confirmed => "confirmed",
        EntryStyle::Unheard => "unheard",
        EntryStyle::Waiting => "waiting",
        EntryStyle::Replaced => "waiting replaced",
    }
}

/// Renders one log entry.
#[component]
fn Cell(CellProps { cell, is_new, holders, asked, tag, follows_gap, meaning, is_committed }: &CellProps) -> Html {
    let cx = use_app_context();
    // Keep the class from the first render. Removing it in the next one would cut the animation short.
    let animation = *use_memo((), |()| is_new.then_some("arrives"));
    let index = cell.position;
    let status = status_class(cell);
    let colour = colour_class(cell.colour);

    let longer = (cell.text.chars().count() > MAX_SHORT_COMMAND_CHARS).then_some("longer");
    html! {
        <li class={classes!("cell", status, colour, longer, animation, cell.differs.then_some("differs"),
            cell.again.then_some("again"), follows_gap.then_some("skips"))}
            data-index={cell.position.to_string()}
            data-position={is_committed.then(|| cell.position.to_string())} title={*meaning}>
            if let Some(tag) = tag {
                <small class="epoch" aria-hidden="true">{ &tag.text }</small>
            }
            if let Some(node) = *asked {
                <button type="button" class="name" onclick={move |event: MouseEvent| {
                    event.stop_propagation();
                    (cx.get::<RunHandlers>().pick_entry)(&cx, node, index);
                }}>{ cell.text.to_string() }</button>
            } else if cell.text.is_empty() {
                <i class="no-op"></i><span class="hidden">{ words::NO_COMMAND }</span>
            } else {
                <span class="name">{ cell.text.to_string() }</span>
            }
            if let Some(tag) = tag {
                <span class="hidden">{ ", " }{ &tag.description }</span>
            }
            if cell.again {
                <span class="hidden">{ ", " }{ words::AGAIN }</span>
            }
            if status != "confirmed" {
                <span class="hidden">{ ", " }{ *meaning }</span>
            }
            if let Some(Holders { have, need, .. }) = *holders {
                <span class="pips" aria-hidden="true">
                    { for (0..need).map(|copy| html! { <i class={classes!((copy < have).then_some("has"))}></i> }) }
                </span>
            }
        </li>
    }
}
