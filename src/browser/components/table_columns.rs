//! The columns of a class's table that are taken for the ID, the name and the answer, and the choice of others.

use crate::dom;
use consensus_engine::learning::class::{Role, Table};
use consensus_presentation::english::upper;
use consensus_presentation::marks::words;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct TableColumnsProps {
    pub table: Rc<Table>,
    /// The table before any choice. Where it takes several columns for a role, they stay on offer together.
    pub guessed: Rc<Table>,
    pub choose: Callback<(Role, Vec<usize>)>,
}

/// A list of the columns for each role, folded away unless a column is in doubt. A table with one column has none.
#[component]
pub fn TableColumns(TableColumnsProps { table, guessed, choose }: &TableColumnsProps) -> Html {
    let list = |role: Role| {
        let in_doubt = !table.doubt(role).is_empty();
        let taken = if in_doubt { &[] } else { table.taken(role) };
        let mut offers: Vec<Vec<usize>> = [taken, guessed.taken(role)].map(Vec::from).into();
        offers.retain(|columns| columns.len() > 1);
        offers.dedup();
        offers.extend((0..table.width()).map(|column| vec![column]));
        let option = |columns: &Vec<usize>| {
            let value = columns.iter().map(usize::to_string).collect::<Vec<_>>().join(" ");
            let text = words::column_choice(table, columns);
            html! { <option key={value.clone()} value={value.clone()} selected={columns == taken}>{ text }</option> }
        };
        let onchange = choose.reform(move |event| (role, dom::value(&event).split(' ').flat_map(str::parse).collect()));
        let id = format!("{}-column", role.word().to_lowercase());
        html! {
            <p class="marking" key={id.clone()}>
                <label for={id.clone()}>{ upper(role.word()) }</label>
                <select id={id.clone()} {onchange} aria-invalid={in_doubt.then_some("true")}
                    aria-describedby={in_doubt.then_some("marks-question")}>
                    <option value="" selected={taken.is_empty()} disabled=true>{ words::NO_COLUMN }</option>
                    { for offers.iter().map(option) }
                </select>
            </p>
        }
    };
    html! {
        if table.width() > 1 {
            <details id="columns" open={Role::ALL.iter().any(|role| !guessed.doubt(*role).is_empty())}>
                <summary class="soft">{ table.roles_notice().map_or(words::ROLES.to_owned(), upper) }</summary>
                <div class="columns-taken">{ for Role::ALL.iter().copied().map(list) }</div>
            </details>
        }
    }
}
