//! Lets a lecturer choose which columns of an uploaded table hold each *role*: the student's ID, name and answer.

use crate::browser::platform::dom;
use consensus_teaching::class::{Role, Table};
use consensus_teaching::marks::words;
use consensus_views::english::upper;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct TableColumnsProps {
    pub table: Rc<Table>,
    /// The table with its automatically detected roles. If a role spans several columns, that combination remains an
    /// option.
    pub guessed: Rc<Table>,
    pub choose: Callback<(Role, Vec<usize>)>,
}

/// Renders a menu for each role, collapsed unless a role is ambiguous. Renders nothing for a single-column table.
#[component]
pub(super) fn TableColumns(TableColumnsProps { table, guessed, choose }: &TableColumnsProps) -> Html {
    let role_menu = |role: Role| {
        let is_ambiguous = !table.ambiguous_columns(role).is_empty();
        let selected = if is_ambiguous { &[] } else { table.taken(role) };
        // Offer the multi-column combinations first, and then each single column.
        let mut options: Vec<Vec<usize>> = [selected, guessed.taken(role)].map(Vec::from).into();
        options.retain(|columns| columns.len() > 1);
        options.dedup();
        options.extend((0..table.width()).map(|column| vec![column]));
        let option = |columns: &Vec<usize>| {
            let value = columns.iter().map(usize::to_string).collect::<Vec<_>>().join(" ");
            let text = words::column_choice(table, columns);
            html! { <option key={value.clone()} value={value.clone()} selected={columns == selected}>{ text }</option> }
        };
        let onchange = choose.reform(move |event| (role, dom::value(&event).split(' ').flat_map(str::parse).collect()));
        let id = format!("{}-column", role.word().to_lowercase());
        html! {
            <p class="marking" key={id.clone()}>
                <label for={id.clone()}>{ upper(role.word()) }</label>
                <select id={id.clone()} {onchange} aria-invalid={is_ambiguous.then_some("true")}
                    aria-describedby={is_ambiguous.then_some("marks-question")}>
                    <option value="" selected={selected.is_empty()} disabled=true>{ words::NO_COLUMN }</option>
                    { for options.iter().map(option) }
                </select>
            </p>
        }
    };
    html! {
        if table.width() > 1 {
            <details id="columns" open={Role::ALL.iter().any(|role| !guessed.ambiguous_columns(*role).is_empty())}>
                <summary class="soft">{ table.roles_notice().map_or(words::ROLES.to_owned(), upper) }</summary>
                <div class="columns-taken">{ for Role::ALL.iter().copied().map(role_menu) }</div>
            </details>
        }
    }
}
