//! The fields and menus of the settings dialog, each with its error and its warning if it has no effect.

use crate::browser::platform::dom;
use crate::browser::widgets::field::{self, TextField, TextFieldProps};
use consensus_presentation::forms::number::NumberFormat;
use consensus_presentation::forms::settings::{Conflict, NoEffect};
use consensus_simulation::scenario::Scenario;
use std::ops::RangeInclusive;
use yew::prelude::*;

/// A change to the draft of the scenario.
pub(super) type Edit = Box<dyn FnOnce(&mut Scenario)>;

/// Renders fields with the values of `draft`.
pub(super) struct Form<'a> {
    pub draft: &'a Scenario,
    pub conflict: Option<&'a Conflict>,
    pub on_edit: Callback<Edit>,
}

impl Form<'_> {
    fn setter<T: 'static>(&self, set: impl Fn(&mut Scenario, T) + Clone + 'static) -> Callback<T> {
        self.on_edit.reform(move |value| -> Edit {
            let set = set.clone();
            Box::new(move |scenario| set(scenario, value))
        })
    }

    fn error(&self, label: &str) -> Option<AttrValue> {
        let conflict = self.conflict.filter(|conflict| conflict.label.as_deref() == Some(label))?;
        Some(conflict.message.clone().into())
    }

    fn field(&self, props: TextFieldProps) -> Html {
        let label = props.label.clone();
        let warning = NoEffect::of(self.draft, &label).map(|NoEffect { message, offer, remedy }| {
            let onclick = self.on_edit.reform(move |event: MouseEvent| -> Edit {
                focus_own_field(&event);
                Box::new(remedy)
            });
            html! {
                <p class="no-effect">
                    { message }{ " " }<button type="button" class="link" {onclick}>{ offer }</button>
                </p>
            }
        });
        html! {
            <TextField class="in-row" setting={label.clone()} error={self.error(&label)} ..props>
                <div aria-live="polite">{ warning }</div>
            </TextField>
        }
    }

    pub(super) fn number(
        &self,
        label: &str,
        format: NumberFormat,
        value: u64,
        set: impl Fn(&mut Scenario, u64) + Clone + 'static,
    ) -> Html {
        self.field(field::number(label, format, value, self.setter(set)))
    }

    pub(super) fn range(
        &self,
        label: &str,
        format: NumberFormat,
        value: (u64, u64),
        set: impl Fn(&mut Scenario, (u64, u64)) + Clone + 'static,
    ) -> Html {
        self.field(field::range(label, format, value, self.setter(set)))
    }

    /// Renders a field for whole milliseconds. `us` and the argument of `set` are in microseconds.
    pub(super) fn time(
        &self,
        label: &str,
        limits_ms: RangeInclusive<u64>,
        us: u64,
        set: impl Fn(&mut Scenario, u64) + Clone + 'static,
    ) -> Html {
        let format = NumberFormat::whole(*limits_ms.start(), *limits_ms.end()).with_unit("ms");
        self.number(label, format, us / 1000, move |scenario, ms| set(scenario, ms * 1000))
    }

    pub(super) fn percent(&self, label: &str, ppm: u32, set: fn(&mut Scenario, u32)) -> Html {
        self.number(label, NumberFormat::PERCENT, ppm.into(), move |scenario, ppm| set(scenario, ppm as u32))
    }

    /// Renders a drop-down menu. `choose` receives the index of the selected option.
    pub(super) fn select(
        &self,
        label: &str,
        names: &[&str],
        chosen: usize,
        choose: impl Fn(&mut Scenario, usize) + Clone + 'static,
    ) -> Html {
        let onchange = self.setter(choose).reform(|event: Event| dom::selected_index(&event));
        let option = |(index, name): (usize, &&str)| {
            // Browsers ignore the `selected` attribute once the user has picked the option. Including it in the key
            // makes Yew recreate the element.
            let selected = index == chosen;
            html! { <option key={format!("{index}{selected}")} value={index.to_string()} {selected}>{ *name }</option> }
        };
        let error = self.error(label);
        html! {
            <div>
                <label class="row">
                    <span>{ label }</span>
                    <select data-setting={label.to_owned()} aria-invalid={error.is_some().then_some("true")} {onchange}>
                        { for names.iter().enumerate().map(option) }
                    </select>
                </label>
                { field::error_message(error.as_ref()) }
            </div>
        }
    }
}

/// Moves the focus from a button that is about to disappear to the field that it belongs to.
fn focus_own_field(event: &MouseEvent) -> Option<()> {
    let field = event.target_dyn_into::<web_sys::Element>()?.closest(".form-field").ok()??;
    dom::focus(field.query_selector("input").ok()?.map(wasm_bindgen::JsCast::unchecked_into));
    Some(())
}
