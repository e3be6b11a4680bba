//! Opens the visitor's files.

use crate::actions::{Actions, use_actions};
use crate::places;
use consensus_engine::input;
use consensus_engine::learning::class;
use consensus_presentation::labels;
use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// Returns the lecturer's button, which takes every kind of file.
pub fn open_button(actions: &Actions, class: &'static str) -> Html {
    let open = actions.handler(|actions, bytes: Vec<u8>| actions.spawn(async move |own| own.open_file(&bytes).await));
    html! { <OpenBytes label={places::words::OPEN} {class} accept=".json,.html,.zip,.csv,.tsv,.txt" most={class::bounds::BYTES} {open} /> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct OpenFileProps {
    pub label: &'static str,
    /// The kinds of files that the browser offers.
    pub accept: &'static str,
    /// A file of more bytes is refused before it is read.
    pub most: usize,
    /// Receives the text of the file, whatever its encoding was.
    pub open: Callback<String>,
}

/// The button for a text file.
#[component]
pub fn OpenFile(OpenFileProps { label, accept, most, open }: &OpenFileProps) -> Html {
    let (actions, open) = (use_actions(), open.clone());
    let open = Callback::from(move |bytes: Vec<u8>| match input::text(&bytes) {
        Ok(text) => open.emit(text.into_owned()),
        Err(sentence) => actions.refuse(sentence),
    });
    html! { <OpenBytes label={*label} accept={*accept} most={*most} {open} /> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct OpenBytesProps {
    pub label: &'static str,
    /// The kinds of files that the browser offers.
    pub accept: &'static str,
    /// A file of more bytes is refused before it is read.
    pub most: usize,
    /// Receives the bytes of the file.
    pub open: Callback<Vec<u8>>,
    /// The look of the button.
    #[prop_or("link")]
    pub class: &'static str,
}

/// The button for a reader that decodes the file itself.
#[component]
pub fn OpenBytes(OpenBytesProps { label, accept, most, open, class }: &OpenBytesProps) -> Html {
    let (actions, open) = (use_actions(), open.clone());
    let open = Callback::from(move |files: Files| match files {
        Ok(files) => files.into_iter().for_each(|(_, bytes)| open.emit(bytes)),
        Err(sentence) => actions.refuse(sentence),
    });
    html! { <OpenFiles label={*label} accept={*accept} most={*most} class={*class} several=false {open} /> }
}

/// The names and the bytes of some files, or the sentence that says why they were not read.
type Files = Result<Vec<(String, Vec<u8>)>, String>;

#[derive(Clone, PartialEq, Properties)]
pub struct OpenFilesProps {
    pub label: &'static str,
    pub accept: &'static str,
    /// The most bytes of all files together.
    pub most: usize,
    pub class: &'static str,
    /// Whether more than one file can be chosen.
    pub several: bool,
    pub open: Callback<Files>,
}

/// The button for a reader that also tells why files are refused.
#[component]
pub fn OpenFiles(OpenFilesProps { label, accept, most, class, several, open }: &OpenFilesProps) -> Html {
    let input = use_node_ref();
    let choose = use_actions().on_with(input.clone(), |_, input| input.cast().iter().for_each(HtmlElement::click));
    let (open, most) = (open.clone(), *most);
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let Some(list) = input.files().filter(|list| list.length() > 0) else { return };
        let (files, open) = (Vec::from_iter((0..list.length()).filter_map(|place| list.get(place))), open.clone());
        yew::platform::spawn_local(async move {
            open.emit(read(&files, most).await);
            // The same file can be chosen again.
            input.set_value("");
        });
    };
    html! {
        <>
            <button type="button" class={*class} onclick={choose}>{ *label }</button>
            <input type="file" class="nowhere" accept={*accept} multiple={*several} tabindex="-1" aria-hidden="true"
                aria-label={*label} ref={input} {onchange} />
        </>
    }
}

async fn read(files: &[File], most: usize) -> Files {
    input::check_size(files.iter().map(|file| file.size() as u64).sum(), most)?;
    let mut all = Vec::new();
    for file in files {
        let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| labels::NOT_READ)?;
        all.push((file.name(), Uint8Array::new(&buffer).to_vec()));
    }
    Ok(all)
}
