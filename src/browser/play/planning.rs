//! Does a long simulation between frames, and shows the progress with a button that cancels the work.

use crate::browser::platform::dom;
use consensus_presentation::check::words;
use consensus_presentation::player::Planning;
use consensus_simulation::english::thousands;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

const SLICE_MS: f64 = 30.0;
const LABEL: &str = "Simulating the run";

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

/// Calls `operation` whenever `dependencies` change, and again after each part of its planning. Returns its result, or
/// the progress to show until then.
#[hook]
pub fn use_planned<D, T>(
    dependencies: D,
    operation: impl Fn() -> T + 'static,
    on_cancel: Callback<MouseEvent>,
) -> Result<Rc<T>, Html>
where
    D: PartialEq + 'static,
    T: 'static,
{
    let last_result = use_mut_ref(|| None);
    let dry_run = {
        let last_result = last_result.clone();
        move || drop(last_result.replace(Some(Rc::new(operation()))))
    };
    match use_planning(dependencies, |_| Planning::start(dom::now, dry_run), on_cancel) {
        Some(progress) => Err(progress),
        None => Ok(last_result.borrow().clone().expect("planning ends with a complete dry run")),
    }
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
    let events = job.0.borrow().events();
    let total = job.0.borrow().total_events();
    html! {
        <p class="planning">
            <progress aria-label={LABEL} max={total.map(|total| total.to_string())}
                value={total.map(|_| events.to_string())} />
            <span><span role="status">{ LABEL }</span>{ format!(": event {}", thousands(events as usize)) }</span>
            <button type="button" class="link" onclick={on_cancel}>{ words::CANCEL }</button>
        </p>
    }
}
