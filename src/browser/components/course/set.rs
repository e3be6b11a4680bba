//! The fields of a practice set in a course: its title, its questions, and the ID that students are asked for.

use super::Edited;
use crate::dom;
use consensus_engine::learning::practice::MOST_QUESTIONS;
use consensus_presentation::authoring::internal::{Fields, SetFile};
use consensus_presentation::homework::words::internal::ID_FIELD;
use consensus_presentation::outline::{At, count_questions, set_count, words};
use consensus_presentation::practice::{KINDS, Kind};
use serde_json::Value;
use yew::prelude::*;

/// Writes the value that was chosen in a menu.
type Choose = Box<dyn Fn(&mut Value, &str)>;

pub(super) fn fields(edited: &Edited, at: At, set: &Value) -> Html {
    let counts = count_questions(set);
    let all: u64 = counts.iter().map(|(_, count)| count).sum();
    let space = (MOST_QUESTIONS as u64).saturating_sub(all);
    let change = {
        let edited = edited.clone();
        move |typed_in: Option<&str>, change: &dyn Fn(&mut Value)| {
            edited.change(typed_in, |outline| {
                outline.entry_mut(at).into_iter().for_each(|entry| change(&mut entry.item))
            });
        }
    };
    // Returns a menu of options, each with its value and its text.
    let menu = |options: Vec<(String, String)>, chosen: String, choose: Choose| {
        let change = change.clone();
        let onchange = move |event: Event| {
            let value = dom::value(&event);
            change(None, &|set| choose(set, &value));
        };
        let option = |(value, text): (String, String)| {
            let selected = value == chosen;
            html! { <option {selected} {value}>{ text }</option> }
        };
        html! { <select ~value={chosen.clone()} {onchange}>{ for options.into_iter().map(option) }</select> }
    };
    let numbers = |from: u64, to: u64| (from..=to).map(|number| (number.to_string(), number.to_string()));
    let row = |kind: &'static Kind| {
        let count = counts.iter().find(|(id, _)| id == kind.id).map_or(0, |(_, count)| *count);
        let choose = |set: &mut Value, count: &str| set_count(set, kind.id, count.parse().unwrap_or(0));
        html! {
            <label class="course-line">
                <span>{ kind.title }{ " " }<span class="soft">{ kind.topic }</span></span>
                { menu(numbers(0, count + space).collect(), count.to_string(), Box::new(choose)) }
            </label>
        }
    };
    let passes = [(String::new(), words::ALL_RIGHT.to_owned())].into_iter().chain(numbers(1, all)).collect();
    let choose_pass = |set: &mut Value, pass: &str| SetFile::edit(set, |set| set.pass = pass.parse().ok());
    let text = |label: &'static str, value: String, write: fn(&mut SetFile, String)| {
        let change = change.clone();
        let oninput = move |event: InputEvent| {
            let typed = dom::value(&event);
            change(Some(&format!("{label} {at:?}")), &|set| SetFile::edit(set, |set| write(set, typed.clone())));
        };
        html! { <label class="course-line"><span>{ label }</span><input type="text" maxlength="60" {value} {oninput} /></label> }
    };
    let ask_for = |set: &mut SetFile, id: String| set.student_id = Some(id).filter(|id| !id.is_empty());
    let SetFile { title, pass, student_id, .. } = SetFile::read(set);
    html! {
        <div class="course-set">
            { text(words::SET_TITLE, title, |set, title| set.title = title) }
            <details open=true>
                <summary>{ words::kinds(all) }</summary>
                <div class="course-offers">{ for KINDS.iter().map(row) }</div>
            </details>
            if all > 0 {
                <label class="course-line">
                    <span>{ words::PASS }</span>
                    { menu(passes, pass.map(|pass| pass.to_string()).unwrap_or_default(), Box::new(choose_pass)) }
                </label>
            }
            { text(ID_FIELD, student_id.unwrap_or_default(), ask_for) }
        </div>
    }
}
