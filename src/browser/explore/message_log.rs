//! The screen that audits a message log written by the user's own Raft implementation. It shows the verdict, filters,
//! and a space–time diagram with one row per event.

mod diagram;
mod events;

use crate::browser::platform::dom;
use crate::browser::widgets::file::{Files, OpenFiles, ReadError};
use crate::browser::widgets::link::{self, Link};
use crate::browser::widgets::paste_box::PasteBox;
use crate::route::Destination;
use consensus_audit::message_log::{self, Naming, OpenError, Opened, Opening, words};
use consensus_presentation::check::words::CANCEL;
use consensus_simulation::english::thousands;
use events::{Events, SharedLog};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

const SLICE_MS: f64 = 30.0;

thread_local! {
    /// The log that the user opened. It is kept here so that it survives navigating to another screen.
    static CACHED_LOG: RefCell<Option<Rc<Opened>>> = const { RefCell::new(None) };
}

/// The reason why a log could not be shown.
#[derive(Debug, thiserror::Error)]
enum LogError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Open(#[from] OpenError),
}

/// What the screen shows.
enum Shown {
    Log(Rc<Opened>),
    Reading,
    /// The text box has changed since the last check, or the user has cancelled it.
    Edited,
    Error(LogError),
}

impl Shown {
    /// Shows the user's log, and keeps it in the cache.
    fn cached(result: Result<Opened, LogError>) -> Shown {
        let result = result.map(Rc::new);
        CACHED_LOG.set(result.as_ref().ok().cloned());
        result.map_or_else(Shown::Error, Shown::Log)
    }
}

/// Renders the audit of the user's log, or of an example until the user opens one.
#[component]
pub(crate) fn MessageLog() -> Html {
    let shown = use_state(|| match CACHED_LOG.with_borrow(Clone::clone) {
        Some(log) => Shown::Log(log),
        None => Opened::example().map_or_else(|error| Shown::Error(error.into()), |log| Shown::Log(Rc::new(log))),
    });
    let job = use_state(|| None::<Job>);
    let begin = {
        let (shown, job) = (shown.setter(), job.setter());
        Callback::from(move |opening: Result<Opening, LogError>| match opening {
            Ok(opening) => job.set(Some(Job(Rc::new(RefCell::new(opening))))),
            Err(error) => {
                job.set(None);
                shown.set(Shown::cached(Err(error)));
            }
        })
    };
    let read = begin.reform({
        let shown = shown.setter();
        move |files: Files| {
            CACHED_LOG.take();
            shown.set(Shown::Reading);
            Ok(Opening::new(files?))
        }
    });
    let done = {
        let (shown, job) = (shown.setter(), job.setter());
        Callback::from(move |result: Shown| {
            job.set(None);
            shown.set(result);
        })
    };
    let pasted = use_state(String::new);
    let open = read.reform({
        let pasted = pasted.setter();
        move |files: Files| {
            pasted.set(String::new());
            files
        }
    });
    let check = read.reform(|text: String| Ok(vec![(words::PASTED.to_owned(), text.into_bytes())]));
    let edit = done.reform(|()| Shown::Edited);

    let log = if let Shown::Log(log) = &*shown { Some(log.clone()) } else { None };
    // Unlike `read`, this skips the loading state, so that the form stays mounted and keeps the focus.
    let rename = {
        let log = log.clone();
        Callback::from(move |names: Vec<Naming>| {
            if let Some(log) = &log {
                begin.emit(Opening::renamed(log, names).map_err(LogError::Open));
            }
        })
    };

    let names = log.as_ref().map(|log| log.names.clone()).filter(|names| !names.is_empty());
    let is_example = CACHED_LOG.with_borrow(Option::is_none);
    let origin = log.as_ref().map(|log| words::origin(log, is_example)).unwrap_or_default();
    let (title, lead) = match &*shown {
        Shown::Log(log) => words::verdict(&log.report),
        Shown::Reading => (words::READING.to_owned(), String::new()),
        Shown::Edited => (words::NOT_CHECKED.to_owned(), String::new()),
        Shown::Error(error) => (words::NOT_OPENED.to_owned(), error.to_string()),
    };
    // The proven violation of a Raft rule, or else the first suspected one.
    let finding = log.as_ref().and_then(|log| log.focus());
    let notes = log.as_deref().map(words::notes).unwrap_or_default();
    let notices = log.as_ref().map(|opened| opened.log.notices()).unwrap_or_default();
    let list_item = |text: &String| html! { <li>{ text }</li> };
    // The key resets the filters when the log changes.
    let events =
        log.clone().map(|log| html! { <Events key={Rc::as_ptr(&log) as usize} opened={SharedLog(log.clone())} /> });
    html! {
        <section class="message-log">
            <p class="run">{ origin }</p>
            <div role="status">
                <h1>{ title }</h1>
                <p class="lead">{ lead }</p>
                <ul class="log-notes">{ for notes.iter().map(list_item) }</ul>
            </div>
            <div>
                if let Some(job) = (*job).clone() {
                    <Progress key={Rc::as_ptr(&job.0).addr()} job={job.clone()} {done} />
                }
            </div>
            <p class="aids">
                <OpenFiles label={words::OPEN} accept=""
                    max_bytes={message_log::MAX_BYTES} class="button" multiple=true {open} />
                if let Some(finding) = finding {
                    <Link class="link" to={Destination::Scenario(finding.scenario.to_owned())}>{ words::WHY }</Link>
                }
                { link::manual("logging.html", "logging your Raft", "link", words::HOW.into()) }
                <span class="soft">{ words::PRIVATE }</span>
            </p>
            <PasteBox label={words::PASTE} text={pasted} {edit} {check} />
            if let Some(names) = names {
                <NamesForm {names} {rename} />
            }
            <div>{ for events }</div>
            <ul class="soft log-notes">{ for notices.iter().map(list_item) }</ul>
        </section>
    }
}

/// A log that is being opened. Clones refer to the same work.
#[derive(Clone)]
struct Job(Rc<RefCell<Opening>>);

impl PartialEq for Job {
    fn eq(&self, other: &Job) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
struct ProgressProps {
    job: Job,
    /// Receives what to show once the log is open, or the user has cancelled.
    done: Callback<Shown>,
}

/// Opens a log between frames, and renders the progress with a Cancel button.
#[component]
fn Progress(ProgressProps { job, done }: &ProgressProps) -> Html {
    let advance = {
        let (job, done) = (job.clone(), done.clone());
        move || {
            let Some(result) = job.0.borrow_mut().advance().transpose() else { return true };
            done.emit(Shown::cached(result.map_err(LogError::Open)));
            false
        }
    };
    dom::use_slices(SLICE_MS, advance, || {});
    html! {
        <p class="planning">
            <progress aria-label={words::READING} />
            <span>{ format!("{} events", thousands(job.0.borrow().events())) }</span>
            <button type="button" class="link" onclick={done.reform(|_| Shown::Edited)}>{ CANCEL }</button>
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct NamesFormProps {
    names: Vec<Naming>,
    rename: Callback<Vec<Naming>>,
}

/// Renders a form that maps each unrecognised name in the log to one that the audit knows.
#[component]
fn NamesForm(NamesFormProps { names, rename }: &NamesFormProps) -> Html {
    // The selections that have not been submitted yet, keyed by index into `names`.
    let changes = use_mut_ref(BTreeMap::<usize, Option<&'static str>>::new);
    let onsubmit = {
        let (names, changes, rename) = (names.clone(), changes.clone(), rename.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let mut names = names.clone();
            for (index, meaning) in changes.take() {
                let (_, stored_meaning) = &mut names[index];
                *stored_meaning = meaning;
            }
            rename.emit(names);
        }
    };
    let menu = |(index, (unknown, chosen)): (usize, &Naming)| {
        let changes = changes.clone();
        let meanings = unknown.meanings();
        let onchange = move |event: Event| {
            // The first option leaves the name unmapped.
            let meaning = dom::selected_index(&event).checked_sub(1).map(|option| meanings[option]);
            changes.borrow_mut().insert(index, meaning);
        };
        html! {
            <label>
                <span>
                    <code translate="no">{ &unknown.name }</code>{ " " }<small>{ words::kind_of_name(unknown) }</small>
                </span>
                <select {onchange}>
                    <option selected={chosen.is_none()}>{ words::NO_MEANING }</option>
                    for meaning in meanings {
                        <option translate="no" selected={*chosen == Some(*meaning)}>{ *meaning }</option>
                    }
                </select>
            </label>
        }
    };
    html! {
        <form class="log-names" {onsubmit}>
            <fieldset>
                <legend>{ words::UNKNOWN_NAMES }</legend>
                { for names.iter().enumerate().map(menu) }
            </fieldset>
            <button class="button">{ words::CHECK_AGAIN }</button>
        </form>
    }
}
