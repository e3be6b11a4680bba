//! The form fields of the page: text, a number and a range of numbers.
//!
//! Yew rewrites an input from its `value` attribute on every render, which would change a text while it is typed. These
//! fields leave the text to the browser, and replace it only when their value changes to something that it does not
//! mean, as after an undo. An invalid text stays, blocks its form, and gets an error when it is left or submitted.

use crate::browser::platform::dom;
use consensus_presentation::forms::number::{NumberError, NumberFormat};
use consensus_teaching::authoring::words;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use wasm_bindgen::prelude::*;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The character count appears once a text exceeds this share of its limit.
const SHOW_COUNT_PERCENT: usize = 80;

const CLICK_POLL_INTERVAL: Duration = Duration::from_millis(30);

static NEXT_ID: AtomicU32 = AtomicU32::new(0);

#[wasm_bindgen]
extern "C" {
    /// The methods that `<input>` and `<textarea>` have in common.
    #[wasm_bindgen(extends = HtmlElement, extends = web_sys::Node)]
    type Control;
    #[wasm_bindgen(method, getter)]
    fn value(this: &Control) -> String;
    #[wasm_bindgen(method, setter)]
    fn set_value(this: &Control, text: &str);
    #[wasm_bindgen(method, js_name = setCustomValidity)]
    fn set_custom_validity(this: &Control, message: &str);
    #[wasm_bindgen(method, getter, js_name = selectionEnd)]
    fn selection_end(this: &Control) -> u32;
    #[wasm_bindgen(method, js_name = setSelectionRange)]
    fn set_selection_range(this: &Control, start: u32, end: u32);
}

/// What a field holds, which selects its element and the keyboard of a phone.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Content {
    #[default]
    Line,
    /// Prose without line breaks, in a text area with this many rows.
    Paragraph(usize),
    /// A text that must not be corrected or translated, such as a command or an ID.
    Code,
    Integer,
    Decimal,
}

/// When a field reports a valid text.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Report {
    #[default]
    WhileTyping,
    /// When the field is left or Enter is pressed, for a value that takes effect at once.
    WhenDone,
}

/// Returns the standard form of a text, or the message that says what is allowed.
pub(crate) type Validator = Callback<String, Result<String, AttrValue>>;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TextFieldProps {
    pub label: AttrValue,
    pub value: AttrValue,
    /// Receives valid texts, in their standard form.
    pub on_change: Callback<String>,
    #[prop_or_else(|| Callback::from(Ok))]
    pub validate: Validator,
    #[prop_or_default]
    pub content: Content,
    #[prop_or_default]
    pub report: Report,
    /// A longer text is flagged, but neither cut off nor rejected.
    #[prop_or_default]
    pub max_chars: Option<usize>,
    /// An error that the form has found, such as a conflict with another field.
    #[prop_or_default]
    pub error: Option<AttrValue>,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// The name by which the search finds the field of a setting.
    #[prop_or_default]
    pub setting: Option<AttrValue>,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub placeholder: Option<AttrValue>,
    #[prop_or_default]
    pub disabled: bool,
    /// Notes to show after the error.
    #[prop_or_default]
    pub children: Html,
}

/// Renders a labelled text field. In a list whose length can change, every field needs a key.
#[component]
pub(crate) fn TextField(props: &TextFieldProps) -> Html {
    let node = use_node_ref();
    let own_error = use_state_eq(|| None::<AttrValue>);
    let notes_id =
        use_memo((), |()| AttrValue::from(format!("field-notes-{}", NEXT_ID.fetch_add(1, Ordering::Relaxed))));
    let editor = Editor { node: node.clone(), props: props.clone(), error: own_error.setter() };
    use_effect_with(props.value.clone(), {
        let editor = editor.clone();
        move |_| editor.show_value()
    });
    let oninput = editor.callback(|editor, _: InputEvent| editor.on_input());
    let onchange = editor.callback(|editor, _: Event| editor.on_done());
    let onblur = editor.callback(|editor, _: FocusEvent| editor.on_done());
    let oninvalid = editor.callback(|editor, event: Event| {
        // Show the error beside the field, instead of in the browser's bubble.
        event.prevent_default();
        editor.error.set(editor.validate().err());
        check_fields();
    });

    let TextFieldProps { label, content, id, class, placeholder, disabled, children, .. } = props.clone();
    let error = own_error.as_ref().or(props.error.as_ref());
    let char_count = props.value.chars().count();
    let is_too_long = props.max_chars.is_some_and(|max_chars| char_count > max_chars);
    let is_invalid = (error.is_some() || is_too_long).then_some("true");
    let inputmode = match content {
        Content::Integer => Some("numeric"),
        Content::Decimal => Some("decimal"),
        Content::Line | Content::Paragraph(_) | Content::Code => None,
    };
    let unless_prose = |setting: &'static str| (content != Content::Line).then_some(setting);
    html! {
        <div class={classes!("form-field", class)}>
            <label>
                <span>{ label }</span>
                if let Content::Paragraph(rows) = content {
                    <textarea ref={node} {id} rows={rows.to_string()} {placeholder} {disabled} aria-invalid={is_invalid}
                        aria-describedby={&*notes_id} {oninput} {onblur} {oninvalid} />
                } else {
                    <input type="text" ref={node} {id} {inputmode} {placeholder} {disabled} autocomplete="off"
                        autocapitalize={unless_prose("none")} autocorrect={unless_prose("off")}
                        spellcheck={unless_prose("false")}
                        translate={unless_prose("no")} aria-invalid={is_invalid} aria-describedby={&*notes_id}
                        data-setting={props.setting.clone()} {oninput} {onchange} {onblur} {oninvalid} />
                }
            </label>
            <div class="field-notes" id={&*notes_id}>
                { error_message(error) }
                if let Some(max_chars) = props.max_chars {
                    <small class={if is_too_long { "alarm" } else { "soft" }} role="status">
                        if char_count * 100 > max_chars * SHOW_COUNT_PERCENT {
                            { words::characters(char_count, max_chars) }
                        }
                    </small>
                }
                { children }
            </div>
        </div>
    }
}

/// Renders the error of a field or a menu, if there is one.
pub(crate) fn error_message(error: Option<&AttrValue>) -> Html {
    html! {
        if let Some(message) = error {
            <p class="field-error" role="alert">{ message }</p>
        }
    }
}

/// Returns whether all fields are valid, and otherwise focuses the first invalid one. A `<form>` does this by itself.
pub(crate) fn check_fields() -> bool {
    let invalid = dom::find::<HtmlElement>(".form-field :invalid");
    let are_valid = invalid.is_none();
    dom::focus(invalid);
    are_valid
}

/// The event handlers of a [`TextField`].
#[derive(Clone)]
struct Editor {
    node: NodeRef,
    props: TextFieldProps,
    error: UseStateSetter<Option<AttrValue>>,
}

impl Editor {
    fn callback<E: 'static>(&self, handle: fn(&Editor, E)) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event| handle(&editor, event))
    }

    /// Validates the text, and tells the browser whether its form may be submitted.
    fn validate(&self) -> Result<String, AttrValue> {
        let Some(control) = self.node.cast::<Control>() else { return Ok(self.props.value.to_string()) };
        let result = self.props.validate.emit(control.value());
        control.set_custom_validity(result.as_ref().err().map_or("", AttrValue::as_str));
        result
    }

    /// Replaces the text, unless it already means the field's value.
    fn show_value(&self) {
        if let Some(control) = self.node.cast::<Control>()
            && !self.validate().is_ok_and(|text| self.props.value == text)
        {
            control.set_value(&self.props.value);
            let _ = self.validate();
            self.error.set(None);
        }
    }

    fn on_input(&self) {
        if let Some(control) = self.node.cast::<Control>()
            && control.value().contains('\n')
        {
            let caret = control.selection_end();
            control.set_value(&control.value().replace('\n', " "));
            control.set_selection_range(caret, caret);
        }
        let Ok(text) = self.validate() else { return };
        self.error.set(None);
        if self.props.report == Report::WhileTyping {
            self.props.on_change.emit(text);
        }
    }

    fn on_done(&self) {
        match self.validate() {
            Ok(text) if self.props.report == Report::WhenDone && self.props.value != text => {
                self.props.on_change.emit(text)
            }
            Ok(_) => {}
            Err(_) => yew::platform::spawn_local(self.clone().show_error_after_click()),
        }
    }

    /// Waits for the end of the click that has left the field, because the error may move the clicked button away.
    async fn show_error_after_click(self) {
        while dom::find::<HtmlElement>(":active").is_some() {
            yew::platform::time::sleep(CLICK_POLL_INTERVAL).await;
        }
        self.error.set(self.validate().err());
    }
}

/// Returns the properties of a field for a number, for use as in `<TextField id="count" ..number(…) />`.
pub(crate) fn number(label: &str, format: NumberFormat, value: u64, on_change: Callback<u64>) -> TextFieldProps {
    let field = parsed(label, value, on_change, move |text| format.parse(text), move |value| format.print(value));
    TextFieldProps { content: keyboard_for(format), ..field }
}

/// Returns the properties of a field for a number that can be left empty.
pub(crate) fn optional_number(
    label: &str,
    format: NumberFormat,
    value: Option<u64>,
    on_change: Callback<Option<u64>>,
) -> TextFieldProps {
    let parse = move |text: &str| if text.trim().is_empty() { Ok(None) } else { format.parse(text).map(Some) };
    let print = move |value: Option<u64>| value.map(|value| format.print(value)).unwrap_or_default();
    TextFieldProps { content: keyboard_for(format), ..parsed(label, value, on_change, parse, print) }
}

/// Returns the properties of a field for a range. It gets the full keyboard, because a phone's keypad has no hyphen.
pub(crate) fn range(
    label: &str,
    format: NumberFormat,
    value: (u64, u64),
    on_change: Callback<(u64, u64)>,
) -> TextFieldProps {
    parsed(label, value, on_change, move |text| format.parse_range(text), move |range| format.print_range(range))
}

fn keyboard_for(format: NumberFormat) -> Content {
    if format.is_whole() { Content::Integer } else { Content::Decimal }
}

fn parsed<T: 'static>(
    label: &str,
    value: T,
    on_change: Callback<T>,
    parse: impl Fn(&str) -> Result<T, NumberError> + Copy + 'static,
    print: impl Fn(T) -> String + Copy + 'static,
) -> TextFieldProps {
    let validate =
        Validator::from(move |text: String| parse(&text).map(print).map_err(|error| error.to_string().into()));
    let on_change = Callback::from(move |text: String| {
        if let Ok(value) = parse(&text) {
            on_change.emit(value);
        }
    });
    yew::props!(TextFieldProps {
        label: label.to_owned(),
        value: print(value),
        on_change,
        validate,
        content: Content::Code
    })
}

#[derive(PartialEq, Properties)]
pub(crate) struct PromptProps {
    pub label: AttrValue,
    pub button: &'static str,
    pub on_submit: Callback<String>,
    #[prop_or_else(|| Callback::from(Ok))]
    pub validate: Validator,
    #[prop_or_default]
    pub initial: String,
    #[prop_or_default]
    pub content: Content,
    #[prop_or_default]
    pub id: Option<AttrValue>,
}

/// Renders a form with one text field and a button.
#[component]
pub(crate) fn Prompt(PromptProps { label, button, on_submit, validate, initial, content, id }: &PromptProps) -> Html {
    let text = use_state(|| initial.clone());
    let value = (*text).clone();
    let onsubmit = on_submit.reform({
        let value = value.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            value.clone()
        }
    });
    html! {
        <form class="reason" {onsubmit}>
            <TextField {label} id={id.clone()} content={*content} {value} {validate}
                on_change={move |typed| text.set(typed)} />
            <button type="submit" class="button">{ *button }</button>
        </form>
    }
}
