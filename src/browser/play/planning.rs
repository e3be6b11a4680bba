//! Computes the FLP scheduler's plans between frames, and shows the progress with a button that cancels the work.

use crate::browser::platform::dom;
use consensus_presentation::check::words;
use consensus_presentation::player::Planning;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

const SLICE_MS: f64 = 30.0;
const LABEL: &str = "The adversary plans its moves";

/// A [`Planning`] that is under way. Clones refer to the same work.
#[derive(Clone)]
pub(crate) struct PlanningJob(Rc<RefCell<Planning>>);

impl From<Planning> for PlanningJob {
    fn from(planning: Planning) -> PlanningJob {
        PlanningJob(Rc::new(RefCell::new(planning)))
    }
}

impl PlanningJob {
    pub(crate) fn is_done(&self) -> bool {
        self.0.borrow().is_done()
    }
}

impl PartialEq for PlanningJob {
    fn eq(&self, other: &PlanningJob) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Renders the progress of `job`, which advances while it is rendered.
pub(crate) fn progress(job: &PlanningJob, on_done: Callback<()>, on_cancel: Callback<MouseEvent>) -> Html {
    html! { <Progress key={Rc::as_ptr(&job.0).addr()} job={job.clone()} {on_done} {on_cancel} /> }
}

/// Calls `start` whenever `dependencies` change. Returns the progress to show instead of the content that needs the
/// plans, or `None` once they are known.
#[hook]
pub fn use_planning<D>(
    dependencies: D,
    start: impl FnOnce(&D) -> Option<Planning>,
    on_cancel: Callback<MouseEvent>,
) -> Option<Html>
where
    D: PartialEq + 'static,
{
    let job = use_memo(dependencies, |dependencies| start(dependencies).map(PlanningJob::from));
    let finished = use_state(|| None::<PlanningJob>);
    let job = (*job).clone().filter(|job| finished.as_ref() != Some(job))?;
    Some(progress(&job.clone(), Callback::from(move |()| finished.set(Some(job.clone()))), on_cancel))
}

#[derive(PartialEq, Properties)]
struct ProgressProps {
    job: PlanningJob,
    on_done: Callback<()>,
    on_cancel: Callback<MouseEvent>,
}

#[component]
fn Progress(ProgressProps { job, on_done, on_cancel }: &ProgressProps) -> Html {
    let finish = use_mut_ref(|| None);
    let advance = {
        let job = job.clone();
        let on_done = on_done.clone();
        move || {
            let has_more = job.0.borrow_mut().advance();
            if !has_more {
                // Give the operation that has waited a task of its own.
                let on_done = on_done.clone();
                finish.replace(Some(Timeout::new(0, move || on_done.emit(()))));
            }
            has_more
        }
    };
    dom::use_slices(SLICE_MS, advance, || {});
    html! {
        <p class="planning">
            <progress aria-label={LABEL} />
            <span><span role="status">{ LABEL }</span>{ format!(": event {}", job.0.borrow().events()) }</span>
            <button type="button" class="link" onclick={on_cancel}>{ words::CANCEL }</button>
        </p>
    }
}
