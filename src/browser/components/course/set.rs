//! The course editor's form for a set of practice questions: its title, the number of questions of each kind, the
//! pass mark, and which ID students must enter.

use super::EditContext;
use crate::dom;
use consensus_engine::learning::practice::MOST_QUESTIONS;
use consensus_presentation::authoring::internal::{Fields, SetFile};
use consensus_presentation::homework::words::internal::ID_FIELD;
use consensus_presentation::outline::{At, count_questions, set_count, words};
use consensus_presentation::practice::{KINDS, Kind};
use serde_json::Value;
use yew::prelude::*;

/// Stores the selected value of a menu in the set's JSON.
type ApplySelection = Box<dyn Fn(&mut Value, &str)>;

/// Renders the form for `set`, the JSON of the course entry at `location`.
pub(super) fn fields(context: &EditContext, location: At, set: &Value) -> Html {
    let counts = count_questions(set);
    let total: u64 = counts.iter().map(|(_, count)| count).sum();
    let remaining = (MOST_QUESTIONS as u64).saturating_sub(total);
    let edit_set = {
        let context = context.clone();
        move |field_id: Option<&str>, edit: &dyn Fn(&mut Value)| {
            context.change(field_id, |outline| {
                if let Some(entry) = outline.entry_mut(location) {
                    edit(&mut entry.item);
                }
            });
        }
    };
    // Returns a menu of options, each with its value and its text.
    let menu = |options: Vec<(String, String)>, selected_value: String, apply: ApplySelection| {
        let edit_set = edit_set.clone();
        let onchange = move |event: Event| {
            let value = dom::value(&event);
            edit_set(None, &|set| apply(set, &value));
        };
        let option = |(value, text): (String, String)| {
            let selected = value == selected_value;
            html! { <option {selected} {value}>{ text }</option> }
        };
        html! { <select ~value={selected_value.clone()} {onchange}>{ for options.into_iter().map(option) }</select> }
    };
    let number_options = |from: u64, to: u64| (from..=to).map(|number| (number.to_string(), number.to_string()));
    let row = |kind: &'static Kind| {
        let count = counts.iter().find(|(id, _)| id == kind.id).map_or(0, |(_, count)| *count);
        let apply = |set: &mut Value, count: &str| set_count(set, kind.id, count.parse().unwrap_or(0));
        html! {
            <label class="course-line">
                <span>{ kind.title }{ " " }<span class="soft">{ kind.topic }</span></span>
                { menu(number_options(0, count + remaining).collect(), count.to_string(), Box::new(apply)) }
            </label>
        }
    };
    let pass_mark_options =
        [(String::new(), words::ALL_RIGHT.to_owned())].into_iter().chain(number_options(1, total)).collect();
    let set_pass_mark = |set: &mut Value, pass: &str| SetFile::edit(set, |set| set.pass = pass.parse().ok());
    let text_input = |label: &'static str, value: String, write: fn(&mut SetFile, String)| {
        let edit_set = edit_set.clone();
        let oninput = move |event: InputEvent| {
            let text = dom::value(&event);
            let field_id = format!("{label} {location:?}");
            edit_set(Some(&field_id), &|json| SetFile::edit(json, |set| write(set, text.clone())));
        };
        html! {
            <label class="course-line">
                <span>{ label }</span><input type="text" maxlength="60" {value} {oninput} />
            </label>
        }
    };
    let set_id_prompt = |set: &mut SetFile, id: String| set.student_id = Some(id).filter(|id| !id.is_empty());
    let SetFile { title, pass, student_id, .. } = SetFile::read(set);
    let pass_mark = pass.map(|pass| pass.to_string()).unwrap_or_default();
    html! {
        <div class="course-set">
            { text_input(words::SET_TITLE, title, |set, title| set.title = title) }
            <details open=true>
                <summary>{ words::kinds(total) }</summary>
                <div class="course-offers">{ for KINDS.iter().map(row) }</div>
            </details>
            if total > 0 {
                <label class="course-line">
                    <span>{ words::PASS }</span>
                    { menu(pass_mark_options, pass_mark, Box::new(set_pass_mark)) }
                </label>
            }
            { text_input(ID_FIELD, student_id.unwrap_or_default(), set_id_prompt) }
        </div>
    }
}
