//! Runs the full search for a *position*: a cluster state that the user types, such as the logs from an exam question.
//! This search cannot be split into time slices, so it runs only in a web worker.

use super::{Command, Reply, WorkerHandle, encode};
use consensus_position::{Answer, Position};
use yew::Callback;

/// A search in a dedicated worker. Dropping it terminates the worker.
pub struct FullSearch {
    _worker: Option<WorkerHandle>,
}

impl FullSearch {
    /// Starts the search. `on_done` receives the answer, or `None` if the worker cannot start or crashes.
    pub fn start(position: Position, on_done: Callback<Option<Answer>>) -> FullSearch {
        let on_answer = on_done.clone();
        let on_failure = on_done.clone();
        let worker = WorkerHandle::start(
            move |worker, reply| match reply {
                Reply::Ready => _ = worker.post_message(&encode(&Command::Answer(position.clone()))),
                Reply::Answer(answer) => on_answer.emit(Some(*answer)),
                Reply::Update(..) => {}
            },
            move || on_failure.emit(None),
        );
        if worker.is_none() {
            on_done.emit(None);
        }
        FullSearch { _worker: worker }
    }
}
