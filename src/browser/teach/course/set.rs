//! The course editor's form for a set of practice questions: its title, the number of questions of each kind, the
//! pass mark, and which ID students must enter.

use super::{EditContext, MAX_LABEL_CHARS};
use crate::browser::platform::dom;
use crate::browser::widgets::field::TextField;
use consensus_engine::learning::practice::MAX_QUESTIONS;
use consensus_teaching::authoring::{Fields, SetFile};
use consensus_teaching::homework::words::ID_FIELD;
use consensus_teaching::outline::{At, count_questions, set_count, words};
use consensus_teaching::practice::{KINDS, Kind};
use serde_json::Value;
use yew::prelude::*;

/// Renders the form for `set`, the JSON of the course entry at `location`.
pub(super) fn fields(context: &EditContext, location: At, set: &Value) -> Html {
    let counts = count_questions(set);
    let total: u64 = counts.iter().map(|(_, count)| count).sum();
    let remaining = (MAX_QUESTIONS as u64).saturating_sub(total);
    let editor = SetEditor { context: context.clone(), location };

    let row = |kind: &'static Kind| {
        let count = counts.iter().find(|(id, _)| id == kind.id).map_or(0, |(_, count)| *count);
        let apply = move |set: &mut Value, count: &str| set_count(set, kind.id, count.parse().unwrap_or(0));
        html! {
            <label class="course-line">
                <span>{ kind.title }{ " " }<span class="soft">{ kind.topic }</span></span>
                { editor.menu(number_options(0, count + remaining), count.to_string(), apply) }
            </label>
        }
    };

    let mut pass_mark_options = vec![MenuOption { value: String::new(), label: words::ALL_RIGHT.to_owned() }];
    pass_mark_options.extend(number_options(1, total));
    let set_pass_mark = |set: &mut Value, pass: &str| SetFile::edit(set, |set| set.pass = pass.parse().ok());
    let set_id_prompt = |set: &mut SetFile, id: String| set.student_id = Some(id).filter(|id| !id.is_empty());
    let SetFile { title, pass, student_id, .. } = SetFile::read(set);
    let pass_mark = pass.map(|pass| pass.to_string()).unwrap_or_default();
    html! {
        <div class="course-set">
            { editor.text_input(words::SET_TITLE, title, |set, title| set.title = title) }
            <details open=true>
                <summary>{ words::kinds(total) }</summary>
                <div class="course-offers">{ for KINDS.iter().map(row) }</div>
            </details>
            if total > 0 {
                <label class="course-line">
                    <span>{ words::PASS }</span>
                    { editor.menu(pass_mark_options, pass_mark, set_pass_mark) }
                </label>
            }
            { editor.text_input(ID_FIELD, student_id.unwrap_or_default(), set_id_prompt) }
        </div>
    }
}

struct MenuOption {
    value: String,
    label: String,
}

fn number_options(min: u64, max: u64) -> Vec<MenuOption> {
    (min..=max).map(|number| MenuOption { value: number.to_string(), label: number.to_string() }).collect()
}

/// Builds form controls that edit the practice set at `location` in the course.
#[derive(Clone)]
struct SetEditor {
    context: EditContext,
    location: At,
}

impl SetEditor {
    /// Applies `change` to the set's JSON. Consecutive changes with the same `field_id` form one undo step.
    fn edit(&self, field_id: Option<&str>, change: impl FnOnce(&mut Value)) {
        self.context.change(field_id, |outline| {
            if let Some(entry) = outline.entry_mut(self.location) {
                change(&mut entry.item);
            }
        });
    }

    /// Renders a drop-down menu. `write` stores a newly selected value in the set's JSON.
    fn menu(
        &self,
        options: Vec<MenuOption>,
        selected_value: String,
        write: impl Fn(&mut Value, &str) + 'static,
    ) -> Html {
        let editor = self.clone();
        let onchange = move |event: Event| {
            let value = dom::value(&event);
            editor.edit(None, |set| write(set, &value));
        };
        let option = |MenuOption { value, label }: MenuOption| {
            let selected = value == selected_value;
            html! { <option {selected} {value}>{ label }</option> }
        };
        html! { <select ~value={selected_value.clone()} {onchange}>{ for options.into_iter().map(option) }</select> }
    }

    /// Renders a text input. `write` stores the entered text in the set.
    fn text_input(&self, label: &'static str, value: String, write: fn(&mut SetFile, String)) -> Html {
        let editor = self.clone();
        let on_change = move |text: String| {
            let field_id = format!("{label} {:?}", editor.location);
            editor.edit(Some(&field_id), |json| SetFile::edit(json, |set| write(set, text)));
        };
        html! {
            <div class="course-line">
                <TextField class="inline" {label} {value} max_chars={MAX_LABEL_CHARS} {on_change} />
            </div>
        }
    }
}
