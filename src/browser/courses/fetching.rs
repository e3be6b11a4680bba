//! Loads the site's files as texts, and the files that a collection names.

use crate::files;
use consensus_engine::input;
use consensus_engine::scenario::bounds;
use consensus_presentation::collection::{self, Files, Find, Name, Place, Shipped};
use consensus_presentation::homework::words::not_on_the_site;
use js_sys::{Promise, Uint8Array};
use serde_json::Value;
use std::borrow::Cow;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

/// The folder in which the names of a collection are looked for.
#[derive(Clone, Copy)]
pub enum Folder<'a> {
    /// That of a lecturer's collection on the host, with its last `/`.
    Own(&'a str),
    /// That of the shipped lessons. It also serves a collection that has no folder of its own.
    Shipped,
    /// That of the shipped lessons, read from the build's [copies](files::copy).
    Copies,
}

/// The answers to the requests for the files that a collection names.
pub struct Fetched {
    files: Files,
    /// The paths that were out of reach, each with the sentence that says why.
    failures: Vec<(String, String)>,
}

impl Fetched {
    /// Looks for all names at the same time, place after place. An error is one sentence.
    pub async fn for_names(collection: &Value, folder: Folder<'_>) -> Result<Fetched, String> {
        let request = if matches!(folder, Folder::Copies) { files::copy } else { files::file };
        let (folder, shipped_first) = if let Folder::Own(own) = folder { (own, false) } else { ("lessons/", true) };
        let address = |place: &Place| format!("{}{}", if place.shipped { "" } else { folder }, escape(&place.path));
        let mut fetched = Fetched { files: Files::new(shipped_first), failures: Vec::new() };
        while let wanted = fetched.files.wanted(collection)
            && !wanted.is_empty()
        {
            let requests: Vec<_> = wanted.iter().map(|place| JsFuture::from(request(&address(place)))).collect();
            for (place, request) in wanted.into_iter().zip(requests) {
                let text = match request.await.map(Response::unchecked_from_js) {
                    Ok(response) if (400..500).contains(&response.status()) => {
                        // The file may lie beside a collection on the visitor's disk.
                        fetched
                            .failures
                            .extend(shipped_first.then(|| (place.path.clone(), not_on_the_site(&place.path))));
                        None
                    }
                    Ok(response) => Some(body(&address(&place), response).await?),
                    // Offline, a file that the host never had cannot be told from one that is out of reach.
                    Err(error) => {
                        fetched.failures.push((place.path.clone(), files::sentence(error)));
                        None
                    }
                };
                fetched.files.insert(place, text);
            }
        }
        Ok(fetched)
    }

    /// Lets `reader` look for these files. If it fails for lack of one that was out of reach, the error says why it was.
    pub fn read<T>(&self, reader: impl FnOnce(Find<'_>) -> Result<T, String>) -> Result<T, String> {
        // The first place without a file since the last one with a file.
        let missed = RefCell::new(None);
        let find = |place: &Place| {
            let text = self.files.get(place);
            missed.replace_with(|first| first.take().or(Some(place.path.clone())).filter(|_| text.is_none()));
            Ok(text)
        };
        reader(&find).map_err(|sentence| {
            let failure = self.failures.iter().find(|(path, _)| missed.borrow().as_ref() == Some(path));
            failure.map_or(sentence, |(_, cause)| cause.clone())
        })
    }
}

/// Replaces the names in a collection by the contents of their files, and returns the names of the shipped files. An error is
/// one sentence.
pub async fn gather(file: &mut Value, folder: Folder<'_>, shipped: Shipped) -> Result<Vec<String>, String> {
    let (fetched, names) = (Fetched::for_names(file, folder).await?, collection::names(file));
    fetched.read(|find| collection::gather(file, shipped, find))?;
    let is_shipped =
        |name: &Name| name.places().iter().any(|place| place.shipped && fetched.files.get(place).is_some());
    Ok(names.into_iter().filter(is_shipped).map(|name| name.name).collect())
}

/// Returns a path as an address spells it.
pub fn escape(path: &str) -> String {
    String::from(js_sys::encode_uri_component(path)).replace("%2F", "/")
}

/// Loads the text of a file. An error is one sentence.
pub async fn fetch(address: &str) -> Result<String, String> {
    text(address, files::file(address)).await
}

/// Waits for the answer to a request.
pub async fn text(address: &str, request: Promise) -> Result<String, String> {
    body(address, JsFuture::from(request).await.map_err(files::sentence)?.unchecked_into()).await
}

async fn body(address: &str, response: Response) -> Result<String, String> {
    let failed = || format!("{address} could not be loaded.");
    if !response.ok() {
        return Err(failed());
    }
    let buffer = JsFuture::from(response.array_buffer().map_err(|_| failed())?).await.map_err(|_| failed())?;
    let bytes = Uint8Array::new(&buffer);
    let text = input::check_size(bytes.length().into(), bounds::FILE_BYTES)
        .and_then(|()| input::text(&bytes.to_vec()).map(Cow::into_owned));
    text.map_err(|sentence| format!("{address}: {sentence}"))
}

/// Loads a file only to have the browser store it for offline use.
pub async fn store(address: &str) {
    if let Ok(response) = JsFuture::from(files::file(address)).await
        && let Ok(content) = response.unchecked_into::<Response>().array_buffer()
    {
        let _ = JsFuture::from(content).await;
    }
}
