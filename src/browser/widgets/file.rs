//! Buttons that open the browser's file picker and read the selected files, as text or as bytes, up to a size limit.

use crate::browser::navigation::actions::show_error;
use crate::browser::platform::context::use_app_context;
use consensus_simulation::input::{self, FileError};
use consensus_views::labels;
use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, HtmlElement, HtmlInputElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OpenFileProps {
    pub label: &'static str,
    /// The file types that the picker offers, as in the HTML `accept` attribute.
    pub accept: &'static str,
    /// The maximum size in bytes. A larger file is rejected without being read.
    pub max_bytes: usize,
    /// Receives the text of the file, whatever its encoding was.
    pub open: Callback<String>,
}

/// Renders a button that reads one file as text. Errors appear in the page's notice.
#[component]
pub(crate) fn OpenFile(OpenFileProps { label, accept, max_bytes, open }: &OpenFileProps) -> Html {
    let cx = use_app_context();
    let open = open.clone();
    let open = Callback::from(move |bytes: Vec<u8>| match input::text(&bytes) {
        Ok(text) => open.emit(text.into_owned()),
        Err(error) => show_error(&cx, error),
    });
    html! { <OpenBytes label={*label} accept={*accept} max_bytes={*max_bytes} {open} /> }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OpenBytesProps {
    pub label: &'static str,
    /// The file types that the picker offers, as in the HTML `accept` attribute.
    pub accept: &'static str,
    /// The maximum size in bytes. A larger file is rejected without being read.
    pub max_bytes: usize,
    /// Receives the bytes of the file.
    pub open: Callback<Vec<u8>>,
    /// The button's CSS class.
    #[prop_or("link")]
    pub class: &'static str,
}

/// Renders a button that reads one file as bytes. Errors appear in the page's notice.
#[component]
pub(crate) fn OpenBytes(OpenBytesProps { label, accept, max_bytes, open, class }: &OpenBytesProps) -> Html {
    let cx = use_app_context();
    let open = open.clone();
    let open = Callback::from(move |files: Files| match files {
        Ok(files) => files.into_iter().for_each(|(_, bytes)| open.emit(bytes)),
        Err(error) => show_error(&cx, error),
    });
    html! { <OpenFiles label={*label} accept={*accept} max_bytes={*max_bytes} class={*class} multiple=false {open} /> }
}

/// The reason why the selected files could not be read.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ReadError {
    /// The browser failed to read a file.
    #[error("{}", labels::NOT_READ)]
    Unreadable,
    #[error(transparent)]
    File(#[from] FileError),
}

/// The name and contents of each selected file, or the reason why they could not be read.
pub(crate) type Files = Result<Vec<(String, Vec<u8>)>, ReadError>;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OpenFilesProps {
    pub label: &'static str,
    pub accept: &'static str,
    /// The maximum total size of the files, in bytes.
    pub max_bytes: usize,
    pub class: &'static str,
    /// Whether more than one file can be chosen.
    pub multiple: bool,
    pub open: Callback<Files>,
}

/// Renders a button that reads one or more files, and leaves error handling to the `open` callback.
#[component]
pub(crate) fn OpenFiles(OpenFilesProps { label, accept, max_bytes, class, multiple, open }: &OpenFilesProps) -> Html {
    let input = use_node_ref();
    let open_picker = use_app_context().on_with(input.clone(), |_, input| {
        if let Some(input) = input.cast::<HtmlElement>() {
            input.click();
        }
    });
    let open = open.clone();
    let size_limit = *max_bytes;
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let Some(list) = input.files().filter(|list| list.length() > 0) else { return };
        let files: Vec<File> = (0..list.length()).filter_map(|index| list.get(index)).collect();
        let open = open.clone();
        yew::platform::spawn_local(async move {
            open.emit(read(&files, size_limit).await);
            // Reset the input, so that selecting the same file again fires another change event.
            input.set_value("");
        });
    };
    html! {
        <>
            <button type="button" class={*class} onclick={open_picker}>{ *label }</button>
            <input type="file" class="nowhere" accept={*accept} multiple={*multiple} tabindex="-1" aria-hidden="true"
                aria-label={*label} ref={input} {onchange} />
        </>
    }
}

async fn read(files: &[File], size_limit: usize) -> Files {
    input::check_size(files.iter().map(|file| file.size() as u64).sum(), size_limit)?;
    let mut contents = Vec::new();
    for file in files {
        let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| ReadError::Unreadable)?;
        contents.push((file.name(), Uint8Array::new(&buffer).to_vec()));
    }
    Ok(contents)
}
