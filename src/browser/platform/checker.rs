//! Runs the model checker in a web worker, or in short time slices on the main thread if no worker can start.
//!
//! The page sends its compiled WebAssembly module to the worker, so that the browser does not compile it twice. The two
//! then exchange `Command` and `Reply` messages as bytes. A protocol written in JavaScript is always checked on the
//! main thread, which has the interpreter, the user's consent to run the code, and the cached results of earlier calls.

pub mod position;
mod search;
mod slices;

pub use SearchProgress as Progress;

use super::{files, parts};
use consensus_engine::learning::claim::{Claim, ClaimVerdict};
use consensus_position::{Answer, Effort, Position, answer};
use consensus_presentation::clients::history_file::JudgedHistory;
use consensus_simulation::properties::linearizable;
use consensus_simulation::scenario::program;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use js_sys::Uint8Array;
use serde::{Deserialize, Serialize};
use slices::Slices;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker};
use yew::Callback;

/// A question for the checker, with its input.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Job {
    /// A scenario file, a link to a run, or a client history. A link is examined at the event that it points to.
    pub source: String,
    /// What to find out about `source`.
    pub question: Question,
}

impl Job {
    /// Returns whether the source contains a protocol written in JavaScript.
    fn has_program(&self) -> bool {
        self.question != Question::History && program::peek(&self.source).is_some()
    }
}

/// The kinds of questions. A `request` is the JSON text of a [`consensus_checker::checker::request::CheckRequest`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Question {
    /// Which property can be violated? A request with the field `walks` asks for random walks.
    Check { request: String },
    /// Which values can still be decided?
    Valence { request: String },
    /// In how many rounds does Ben-Or's protocol decide with each of `seeds` seeds?
    Rounds { seeds: u32 },
    /// Does a run refute the claim that a challenge is impossible?
    Claim(Claim),
    /// Is the history in `source` linearizable?
    History,
}

/// What a search has found.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Finding {
    /// The progress of the search for a violation.
    Progress(SearchProgress),
    /// The answer to [`Question::Check`]: the JSON text that `consensus check --json` prints.
    Check(String),
    /// The answer to [`Question::Valence`].
    Valence(Valence),
    /// The answer to [`Question::Rounds`], possibly still incomplete.
    Rounds(Rounds),
    /// The answer to [`Question::Claim`].
    Claim(ClaimVerdict),
    /// The progress of the search for a linearization, and whether it is already known that none exists.
    Linearizing { progress: linearizable::Progress, refuted: bool },
    /// The answer to [`Question::History`].
    History(JudgedHistory),
}

/// The progress of a search for a violation. For random walks, `generated` counts steps and `waiting` counts the
/// remaining walks; it is 0 only while a failing walk is being shrunk.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SearchProgress {
    /// Number of generated states.
    pub generated: u64,
    /// Number of distinct states.
    pub distinct: u64,
    /// Number of steps from the start to the deepest state.
    pub depth: u32,
    /// Number of states whose successors are not generated yet.
    pub waiting: u64,
    /// Memory in use.
    pub bytes: u64,
    /// Generated states per second.
    pub rate: u64,
    /// Time spent, ms.
    pub ms: u64,
    /// Number of distinct states at each depth that is complete.
    pub levels: Vec<u64>,
}

/// The decisions that can still be reached.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Valence {
    /// "bivalent", "univalent", "undecided" or "not settled".
    pub verdict: String,
    /// The values that can still be decided.
    pub reached: Vec<String>,
}

/// A histogram of the number of rounds that runs needed to decide.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rounds {
    /// Number of seeds so far.
    pub seeds: u32,
    /// Number of undecided runs: scheduled at random, and by an adversary.
    pub undecided: [u32; 2],
    /// By round, the number of runs that decided in it: scheduled at random, and by an adversary.
    pub decided: Vec<[u32; 2]>,
}

/// An intermediate or final result of a search.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Update {
    /// What the search has found so far, or an error message.
    pub finding: Result<Finding, String>,
    /// Whether this is the last update.
    pub complete: bool,
}

/// A message from the page to the worker.
#[derive(Serialize, Deserialize)]
enum Command {
    /// Replaces the current search with a new one, whose updates carry this id.
    Start(u32, Job),
    Pause,
    Resume,
    /// Runs the full search for a position (a cluster state typed by the user). Blocks the worker until it is done.
    Answer(Position),
}

/// A message from the worker to the page.
#[derive(Serialize, Deserialize)]
enum Reply {
    /// The worker is listening. The browser may drop commands sent before this.
    Ready,
    Update(u32, Update),
    Answer(Box<Answer>),
}

/// How long to wait for the worker to start before falling back to the main thread.
const WORKER_START_TIMEOUT_MS: u32 = 15_000;
/// The length of a time slice on the main thread, short enough to keep rendering frames.
const PAGE_SLICE_MS: f64 = 10.0;
/// The length of a time slice in the worker, which handles commands between slices.
const WORKER_SLICE_MS: f64 = 100.0;

/// Runs one search at a time. Dropping it ends the search.
pub struct Checker(Rc<RefCell<Inner>>);

struct Inner {
    on_update: Callback<Update>,
    backend: Backend,
    /// The current search.
    job: Option<Job>,
    /// The current search, if it runs on the page.
    slices: Option<Slices>,
    /// The id of the latest search. Updates from earlier ones are ignored.
    search_id: u32,
    paused: bool,
}

enum Backend {
    /// The worker has not answered yet; after the timeout the page takes over.
    Starting(WorkerHandle, #[allow(dead_code, reason = "runs until it is dropped")] Timeout),
    Worker(WorkerHandle),
    Page,
}

impl Checker {
    /// Starts a worker, if the browser allows it.
    pub fn new(on_update: Callback<Update>) -> Checker {
        let inner = Inner { on_update, backend: Backend::Page, job: None, slices: None, search_id: 0, paused: false };
        let checker = Checker(Rc::new(RefCell::new(inner)));
        let reply_target = Rc::downgrade(&checker.0);
        let on_reply = move |_: &Worker, reply| {
            if let Some(inner) = reply_target.upgrade() {
                handle_reply(&inner, reply);
            }
        };
        let error_target = Rc::downgrade(&checker.0);
        let on_error = move || {
            if let Some(inner) = error_target.upgrade() {
                handle_worker_error(&inner);
            }
        };
        if let Some(worker) = WorkerHandle::start(on_reply, on_error) {
            let inner = checker.0.clone();
            let timeout = Timeout::new(WORKER_START_TIMEOUT_MS, move || fall_back_to_page(&inner));
            checker.0.borrow_mut().backend = Backend::Starting(worker, timeout);
        }
        checker
    }

    /// Ends the current search and starts another one.
    pub fn start(&self, job: Job) {
        let mut inner = self.0.borrow_mut();
        inner.job = Some(job);
        inner.slices = None;
        inner.paused = false;
        inner.search_id += 1;
        inner.run_job();
    }

    /// Ends the current search.
    pub fn stop(&self) {
        self.set_paused(true);
        self.0.borrow_mut().job = None;
    }

    /// Pauses or resumes the search.
    pub fn set_paused(&self, paused: bool) {
        let mut inner = self.0.borrow_mut();
        inner.paused = paused;
        match (&inner.slices, &inner.backend) {
            (Some(slices), _) => slices.set_paused(paused),
            (None, Backend::Worker(worker)) => worker.send(&if paused { Command::Pause } else { Command::Resume }),
            (None, _) => {}
        }
    }
}

impl Drop for Checker {
    fn drop(&mut self) {
        // Timers and listeners hold references to `Inner`, so drop them explicitly to break the cycle.
        let backend = std::mem::replace(&mut self.0.borrow_mut().backend, Backend::Page);
        let slices = self.0.borrow_mut().slices.take();
        drop((backend, slices));
    }
}

impl Inner {
    /// Runs the current job in the worker or on the main thread. A worker that is still starting gets it once ready.
    fn run_job(&mut self) {
        if self.slices.is_some() {
            return;
        }
        let Some(job) = self.job.clone() else { return };
        if job.has_program() {
            return self.run_on_page(job);
        }
        match &self.backend {
            Backend::Starting(..) => {}
            Backend::Worker(worker) => {
                worker.send(&Command::Start(self.search_id, job));
                if self.paused {
                    worker.send(&Command::Pause);
                }
            }
            Backend::Page => self.run_on_page(job),
        }
    }

    fn run_on_page(&mut self, job: Job) {
        // The worker may still be running the previous search.
        if let Backend::Worker(worker) = &self.backend {
            worker.send(&Command::Pause);
        }
        let slices = self.slices.insert(Slices::start(job, PAGE_SLICE_MS, self.on_update.clone()));
        slices.set_paused(self.paused);
    }
}

/// Gives up on the worker, and runs searches on the main thread from now on.
fn fall_back_to_page(inner: &Rc<RefCell<Inner>>) {
    let mut inner = inner.borrow_mut();
    inner.backend = Backend::Page;
    inner.run_job();
}

/// A web worker that is terminated on drop.
struct WorkerHandle {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl WorkerHandle {
    /// Starts a worker. Returns `None` if the browser forbids it, as in a sandboxed iframe.
    fn start(on_reply: impl Fn(&Worker, Reply) + 'static, on_error: impl Fn() + 'static) -> Option<WorkerHandle> {
        let worker = files::worker()?;
        let sender = worker.clone();
        let message = EventListener::new(&worker, "message", move |event| {
            let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
            if event.data().is_null() {
                // `worker.js` sends `null` to request the compiled WebAssembly module.
                let sender = sender.clone();
                yew::platform::spawn_local(async move { _ = sender.post_message(&parts::compiled().await) });
            } else if let Some(reply) = decode(&event.data()) {
                on_reply(&sender, reply);
            }
        });
        let error = EventListener::new(&worker, "error", move |event| {
            event.prevent_default();
            on_error();
        });
        Some(WorkerHandle { worker, _listeners: [message, error] })
    }

    fn send(&self, command: &Command) {
        let _ = self.worker.post_message(&encode(command));
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Falls back to the main thread if the worker failed to start, and otherwise reports a crash.
fn handle_worker_error(inner: &Rc<RefCell<Inner>>) {
    if matches!(inner.borrow().backend, Backend::Starting(..)) {
        return fall_back_to_page(inner);
    }
    let on_update = inner.borrow().on_update.clone();
    on_update.emit(Update { finding: Err("The checker has crashed.".to_owned()), complete: true });
}

fn handle_reply(inner: &Rc<RefCell<Inner>>, reply: Reply) {
    let mut borrowed = inner.borrow_mut();
    match reply {
        Reply::Ready => {
            borrowed.backend = match std::mem::replace(&mut borrowed.backend, Backend::Page) {
                Backend::Starting(worker, _) => Backend::Worker(worker),
                other => other,
            };
            borrowed.run_job();
        }
        // An earlier search may have sent updates before it ended.
        Reply::Update(search_id, update) if search_id == borrowed.search_id && borrowed.job.is_some() => {
            let on_update = borrowed.on_update.clone();
            drop(borrowed);
            on_update.emit(update);
        }
        Reply::Update(..) | Reply::Answer(_) => {}
    }
}

/// Handles the page's commands. This is the entry point inside the worker.
pub fn serve(scope: DedicatedWorkerGlobalScope) {
    let mut search = None::<Slices>;
    let page = scope.clone();
    EventListener::new(&scope, "message", move |event| {
        let command = event.dyn_ref::<MessageEvent>().and_then(|event| decode(&event.data()));
        match (command, &search) {
            (Some(Command::Start(search_id, job)), _) => {
                let page = page.clone();
                let on_update = Callback::from(move |update| send_reply(&page, &Reply::Update(search_id, update)));
                search = Some(Slices::start(job, WORKER_SLICE_MS, on_update));
            }
            (Some(Command::Pause), Some(search)) => search.set_paused(true),
            (Some(Command::Resume), Some(search)) => search.set_paused(false),
            (Some(Command::Answer(position)), _) => {
                send_reply(&page, &Reply::Answer(Box::new(answer(&position, Effort::Full))));
            }
            _ => {}
        }
    })
    .forget();
    send_reply(&scope, &Reply::Ready);
}

fn send_reply(scope: &DedicatedWorkerGlobalScope, reply: &Reply) {
    let _ = scope.post_message(&encode(reply));
}

fn encode(message: &impl Serialize) -> JsValue {
    postcard::to_vec(message).map_or(JsValue::UNDEFINED, |bytes| Uint8Array::from(&bytes[..]).into())
}

fn decode<T: for<'a> Deserialize<'a>>(message: &JsValue) -> Option<T> {
    postcard::from_bytes(&message.dyn_ref::<Uint8Array>()?.to_vec()).ok()
}
