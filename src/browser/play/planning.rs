//! Does a long simulation between frames, and shows the progress with a button that cancels the work.

use super::playback::Playback;
use crate::browser::platform::context::{AppContext, use_app_context};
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
const CONTINUE: &str = "Continue simulating the run";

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

/// Plans `operation`, which can reuse the events of the page's run, and stores the result of each attempt in `result`.
fn plan_into<T: 'static>(
    cx: &AppContext,
    result: Rc<RefCell<Option<T>>>,
    operation: impl Fn() -> T + 'static,
) -> Option<Planning> {
    let lent_run = Playback::of(cx).read(|session, _| session.lend());
    Planning::start(dom::now, move || {
        let _lent_run = &lent_run;
        result.replace(Some(operation()));
    })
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
    let cx = use_app_context();
    let result = use_mut_ref(|| None);
    match use_planning(dependencies, |_| plan_into(&cx, result.clone(), move || Rc::new(operation())), on_cancel) {
        Some(progress) => Err(progress),
        None => Ok(result.borrow().clone().expect("planning ends with a complete dry run")),
    }
}

/// Works like [`use_planned`] for a part of a form. After Cancel, a button continues the work.
#[hook]
pub fn use_planned_part<D, T>(dependencies: D, operation: impl Fn() -> T + 'static) -> Result<Rc<T>, Html>
where
    D: PartialEq + 'static,
    T: 'static,
{
    let is_cancelled = use_state(|| false);
    let toggle = Callback::from({
        let is_cancelled = is_cancelled.clone();
        move |_| is_cancelled.set(!*is_cancelled)
    });
    match use_planned(dependencies, operation, toggle.clone()) {
        Err(_) if *is_cancelled => {
            Err(html! { <p><button type="button" class="link" onclick={toggle}>{ CONTINUE }</button></p> })
        }
        planned => planned,
    }
}

/// An operation that [`use_planner`] may call several times.
pub(crate) type Operation<T> = Box<dyn Fn() -> T>;

/// Returns a callback that plans an operation and passes its result to `on_done`, and the progress to show meanwhile.
#[hook]
pub fn use_planner<T>(on_done: Callback<T>) -> (Callback<Operation<T>>, Html)
where
    T: 'static,
{
    let cx = use_app_context();
    let shown = use_state(Html::default);
    let show = shown.setter();
    let plan = move |operation: Operation<T>| {
        let result = Rc::new(RefCell::new(None));
        let planning = plan_into(&cx, result.clone(), operation);
        let hide = Callback::from({
            let show = show.clone();
            move |()| show.set(Html::default())
        });
        let finish = Callback::from({
            let (hide, on_done) = (hide.clone(), on_done.clone());
            move |()| {
                hide.emit(());
                result.take().into_iter().for_each(|result| on_done.emit(result));
            }
        });
        match planning {
            Some(planning) => show.set(progress(&planning.into(), finish, hide.reform(drop))),
            None => finish.emit(()),
        }
    };
    (plan.into(), (*shown).clone())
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
    let planning = job.0.borrow();
    progress_bar(planning.events(), planning.total_events(), on_cancel.clone())
}

/// Renders how many events have been simulated, of a `total` that may be unknown.
pub(crate) fn progress_bar(events: u32, total: Option<u32>, on_cancel: Callback<MouseEvent>) -> Html {
    html! {
        <p class="planning">
            <progress aria-label={LABEL} max={total.map(|total| total.to_string())}
                value={total.map(|_| events.to_string())} />
            <span><span role="status">{ LABEL }</span>{ format!(": event {}", thousands(events as usize)) }</span>
            <button type="button" class="link" onclick={on_cancel}>{ words::CANCEL }</button>
        </p>
    }
}
