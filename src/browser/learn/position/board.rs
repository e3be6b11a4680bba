//! Renders a *position* (a cluster state that the user enters) as a grid, the *board*. Each node has a row with its
//! Raft log, or with its Paxos promise and proposal. The board is either editable or read-only.
//!
//! A [`Cell`] is a row and column of the grid, and a [`Square`] is the content drawn there. A [`Spot`] is anything that
//! the user can select: a cell, a node's name, or the button that appends an entry.

use super::editing::{self, Editing, Focus};
use consensus_position::board::{self, Row, Square};
use consensus_position::choices::{Choice, Group, choices};
use consensus_position::edit::{Edit, Spot};
use consensus_position::{Cell, MAX_NODES, Position, figure, words};
use yew::prelude::*;

/// Boards with more columns than these limits get successively more compact styles.
const MAX_NORMAL_COLUMNS: usize = 6;
const MAX_LONG_COLUMNS: usize = 11;

/// The results of analysing the position that are shown on the board.
#[derive(Default)]
pub(super) struct Annotations<'a> {
    /// The cells that make the position impossible.
    pub at_fault: &'a [Cell],
    /// The log entries that can still be lost.
    pub at_risk: &'a [Cell],
    /// The cells of the finding that the user hovers over.
    pub highlighted: &'a [Cell],
    /// The remark beside each row, as plain text and as HTML.
    pub remarks: Vec<(&'a str, Html)>,
    /// The row of the leader or proposer, if the board is a snapshot of a run.
    pub leader: Option<usize>,
}

impl Annotations<'_> {
    /// Returns the CSS class and the meaning of each mark on a cell.
    fn marks_on(&self, cell: Cell) -> impl Iterator<Item = (&'static str, &'static str)> {
        let marks = [(self.at_fault, "at-fault", words::AT_FAULT), (self.at_risk, "at-risk", words::AT_RISK)];
        marks.into_iter().filter(move |(cells, ..)| cells.contains(&cell)).map(|(_, class, meaning)| (class, meaning))
    }

    /// Renders the legend, if any cell is marked. Screen readers skip it, because each cell's label has the meaning.
    fn legend(&self) -> Option<Html> {
        let marks = [
            (self.at_fault, words::LOOK_AT_FAULT, words::AT_FAULT),
            (self.at_risk, words::LOOK_AT_RISK, words::AT_RISK),
        ];
        let (_, style, meaning) = marks.into_iter().find(|(cells, ..)| !cells.is_empty())?;
        Some(html! { <span class="soft" aria-hidden="true">{ style }{ ": " }{ meaning }</span> })
    }

    fn label(&self, cell: Cell, square: &Square) -> String {
        self.marks_on(cell).fold(square.label.clone(), |label, (_, meaning)| format!("{label}, {meaning}"))
    }

    fn classes(&self, cell: Cell, square: &Square) -> Classes {
        let mark_classes = Classes::from_iter(self.marks_on(cell).map(|(class, _)| class));
        classes!(
            "square",
            square.colour.map(|colour| format!("own-{colour}")),
            mark_classes,
            self.highlighted.contains(&cell).then_some("lit")
        )
    }
}

/// Renders the board, which is read-only if `editing` is `None`.
pub(super) fn board(position: &Position, annotations: &Annotations<'_>, editing: Option<&Editing>) -> Html {
    let headings = board::headings(position);
    let class = classes!(
        "position-board",
        matches!(position, Position::Paxos(_)).then_some("acceptors"),
        (headings.len() > MAX_NORMAL_COLUMNS).then_some("long"),
        (headings.len() > MAX_LONG_COLUMNS).then_some("longest"),
    );
    let row = |(row_index, row): (usize, &Row)| {
        let class = classes!(
            (row.leads || annotations.leader == Some(row_index)).then_some("leads"),
            row.down.then_some("crashed")
        );
        let cells = match editing {
            Some(editing) => editable_row(row_index, row, annotations, editing),
            None => read_only_row(row_index, row, annotations),
        };
        // Omit a remark that only repeats the row's note.
        let remark = annotations.remarks.get(row_index).filter(|(text, _)| !row.note.ends_with(text));
        html! {
            <li {class}>
                { cells }
                <p class="row-remark">
                    if !row.note.is_empty() {
                        <b>{ &row.note }</b>{ " " }
                    }
                    { remark.map(|(_, rendered)| rendered.clone()) }
                </p>
            </li>
        }
    };
    let has_invalid_text = editing.is_some_and(|editing| editing.snapshot.current().is_none());
    html! {
        <>
            <ol {class} aria-label={editing.map(|_| words::BOARD)} inert={has_invalid_text}>
                <li class="headings" aria-hidden="true">
                    <span class="squares">
                        for heading in &headings {
                            <span>{ heading }</span>
                        }
                    </span>
                </li>
                { for board::rows(position).iter().enumerate().map(row) }
            </ol>
            if let Some(sentence) = figure::words::latest_term(position) {
                <p class="soft">{ sentence }</p>
            }
            if let Some(editing) = editing {
                { toolbar(editing, annotations.legend()) }
            } else if let Some(legend) = annotations.legend() {
                <p>{ legend }</p>
            }
        </>
    }
}

fn content(square: &Square) -> Html {
    html! { <>{ &square.text }if let Some(command) = &square.command { <small>{ command }</small> }</> }
}

fn read_only_row(row_index: usize, row: &Row, annotations: &Annotations<'_>) -> Html {
    let squares = || row.squares.iter().enumerate().map(|(column, square)| (Cell { row: row_index, column }, square));
    let label = Vec::from_iter(squares().map(|(cell, square)| annotations.label(cell, square))).join("; ");
    html! {
        <>
            <span class="holder" translate="no">{ &row.name }</span>
            <span class="squares" role="img"
                aria-label={if label.is_empty() { words::EMPTY.to_owned() } else { label }}>
                for (cell, square) in squares() {
                    <span class={annotations.classes(cell, square)}>{ content(square) }</span>
                }
            </span>
        </>
    }
}

/// Renders a row of buttons. Tab stops at the node's name, and the arrow keys move from there to its cells.
fn editable_row(row_index: usize, row: &Row, annotations: &Annotations<'_>, editing: &Editing) -> Html {
    let onkeydown = on_row_key(editing);
    // `column` is `None` for the button with the node's name.
    let button = |column: Option<usize>, class: Classes, label: String, content: Html| {
        let spot = Spot { row: row_index, column };
        let is_append_button = column == Some(row.squares.len());
        let is_selected = editing.snapshot.spot() == Some(spot);
        let onfocus = editing.on(move |editor, _: FocusEvent| {
            if editor.spot() != Some(spot) {
                editor.select(Some(spot));
            }
        });
        let onclick = on_spot_click(editing, spot, is_append_button);
        html! {
            <button type="button" id={editing::button_id(spot)} {class} aria-label={label}
                aria-current={is_selected.then_some("true")}
                aria-describedby={column.is_none().then_some("position-hint")} translate="no"
                tabindex={(column.is_some() && !is_selected).then_some("-1")} {onfocus} {onclick}
                onkeydown={onkeydown.clone()}>
                { content }
            </button>
        }
    };
    let square = |(column, square): (usize, &Square)| {
        let cell = Cell { row: row_index, column };
        let label = format!("{}, {}", row.name, annotations.label(cell, square));
        button(Some(column), annotations.classes(cell, square), label, content(square))
    };
    let append_button =
        || button(Some(row.squares.len()), classes!("square", "adds"), words::add_entry(&row.name), "+".into());
    html! {
        <>
            { button(None, classes!("holder"), row.name.clone(), html! { &row.name }) }
            <span class="squares">
                { for row.squares.iter().enumerate().map(square).chain(row.has_room.then(append_button)) }
            </span>
        </>
    }
}

/// Returns a handler that passes keys without modifiers to the editor.
fn on_row_key(editing: &Editing) -> Callback<KeyboardEvent> {
    editing.on_focusing(|editor, event: KeyboardEvent| {
        let has_modifier = event.ctrl_key() || event.alt_key() || event.meta_key();
        if has_modifier || !editor.press(&event.key()) {
            return None;
        }
        event.prevent_default();
        Some(Focus::Selection)
    })
}

/// Returns the click handler for a `spot`: a node's name, one of its cells, or the button that appends an entry.
fn on_spot_click(editing: &Editing, spot: Spot, is_append_button: bool) -> Callback<MouseEvent> {
    editing.on_focusing(move |editor, event: MouseEvent| {
        // `detail` counts mouse clicks, so it is zero for Enter and Space.
        let by_keyboard = event.detail() == 0;
        editor.select(Some(spot));
        if !is_append_button {
            return Some(if by_keyboard { Focus::Choices } else { Focus::Selection });
        }

        editor.edit(&Edit::Append);
        // Keyboard users stay on the append button, which has moved right. A click selects the new entry.
        let column = if by_keyboard { spot.column.map(|column| column + 1) } else { spot.column };
        editor.select(Some(Spot { column, ..spot }));
        Some(Focus::Selection)
    })
}

/// Renders the buttons below the board: those for the selection, and those for the whole board.
fn toolbar(editing: &Editing, legend: Option<Html>) -> Html {
    let editor = &editing.snapshot;
    let groups =
        editor.current().zip(editor.spot()).map(|(position, spot)| choices(position, spot)).unwrap_or_default();
    let group = |Group { label, choices }: Group| {
        html! {
            <p role="group" aria-label={(!label.is_empty()).then_some(label)}>
                <span class="soft" aria-hidden="true">{ label }</span>
                <>{ for choices.into_iter().map(|choice| choice_button(editing, choice)) }</>
            </p>
        }
    };
    let onkeydown =
        editing.on_focusing(|_, event: KeyboardEvent| (event.key() == "Escape").then_some(Focus::Selection));
    let board_button = |label: &'static str, edit: Edit, disabled: bool| {
        let onclick = editing.on_focusing(move |editor, _: MouseEvent| {
            editor.edit(&edit);
            Some(Focus::Selection)
        });
        html! { <button type="button" class="link" {disabled} {onclick}>{ label }</button> }
    };
    let is_full = editor.current().is_none_or(|position| position.names().len() == MAX_NODES);
    html! {
        <>
            <div class={classes!("position-choices", editor.spot().map(|_| "open"))} role="group"
                aria-label={words::CHOICES} {onkeydown}>
                <p class="soft" id="position-hint" hidden={!groups.is_empty()}>{ words::hint(editor.kind()) }</p>
                { for groups.into_iter().map(group) }
                if let Some(error) = editor.rejection() {
                    <p class="alarm" role="alert">{ error }</p>
                }
            </div>
            <p class="aids position-rows">
                { board_button(words::ADD_NODE, Edit::AddNode, is_full) }
                { board_button(words::CLEAR, Edit::Clear, editor.current().is_none()) }
                if editor.can_undo() {
                    <button type="button" class="link" onclick={editing.on(|editor, _| editor.undo())}>
                        { words::UNDO }
                    </button>
                }
                { legend }
            </p>
        </>
    }
}

/// Renders a button that edits the selection. A toggle (`is_set` is `Some`) keeps the focus; any other button returns
/// the focus to the board.
fn choice_button(editing: &Editing, Choice { label, is_set, edit }: Choice) -> Html {
    let onclick = editing.on_focusing(move |editor, _: MouseEvent| {
        editor.edit(&edit);
        is_set.is_none().then_some(Focus::Selection)
    });
    let pressed = is_set.map(|is_set| is_set.to_string());
    html! { <button type="button" key={&*label} class="tool" aria-pressed={pressed} {onclick}>{ &label }</button> }
}
