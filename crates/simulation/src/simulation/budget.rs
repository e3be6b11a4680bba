//! Limits the time that an operation spends on simulating, so that a page can do that work in small steps instead.
//!
//! [`with_budget`] interrupts the operation when its time is up, and returns the [`Work`] that it still needs. Once that
//! is done, the operation is repeated, and finds the result.

use std::any::Any;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// A simulation that an interrupted operation needs.
pub trait Work: Any {
    /// Does a small part of the work. Returns false if none is left.
    fn step(&mut self) -> bool;

    /// Returns the number of events that the run has reached.
    fn events(&self) -> u32;

    /// Returns the number of events that the run has to reach, if that is known.
    fn total_events(&self) -> Option<u32> {
        None
    }

    /// Returns whether only a repetition of the operation can show that enough work has been done.
    fn is_open_ended(&self) -> bool {
        false
    }
}

/// Work whose result operations can find for as long as this handle exists.
pub type SharedWork = Rc<RefCell<dyn Work>>;

/// The state of a call to [`with_budget`].
struct Budget {
    has_time: Box<dyn Fn() -> bool>,
    denied: Option<SharedWork>,
}

thread_local! {
    static BUDGET: RefCell<Option<Budget>> = const { RefCell::new(None) };
    static SHARED: RefCell<Vec<Weak<RefCell<dyn Work>>>> = const { RefCell::new(Vec::new()) };
}

/// Calls `operation`, and allows it long simulations only while `has_time` returns true.
///
/// After that, each one ends early, so the results of `operation` must be discarded. Returns the first work that was
/// denied, or `None` if the operation was not interrupted.
pub fn with_budget(has_time: impl Fn() -> bool + 'static, operation: impl FnOnce()) -> Option<SharedWork> {
    let outer = BUDGET.replace(Some(Budget { has_time: Box::new(has_time), denied: None }));
    operation();
    BUDGET.replace(outer)?.denied
}

/// Returns whether there is time to continue. If this is the first denial, `remaining` returns the work that is left.
pub fn allows<W: Work>(remaining: impl FnOnce() -> W) -> bool {
    BUDGET.with_borrow_mut(|budget| {
        let Some(budget) = budget else { return true };
        if budget.denied.is_none() && !(budget.has_time)() {
            budget.denied = Some(share(remaining()));
        }
        budget.denied.is_none()
    })
}

/// Lets operations on this thread find `work`.
pub(crate) fn share(work: impl Work) -> SharedWork {
    let work: SharedWork = Rc::new(RefCell::new(work));
    SHARED.with_borrow_mut(|shared| {
        shared.retain(|work| work.strong_count() > 0);
        shared.push(Rc::downgrade(&work));
    });
    work
}

/// Does all of `work`, or continues shared work that `is_same`. Returns it as an error if it is interrupted.
pub fn finish<W: Work + Clone>(work: W, is_same: impl Fn(&W, &W) -> bool) -> Result<W, Box<W>> {
    let mut work = find(|shared: &W| is_same(shared, &work).then(|| shared.clone())).unwrap_or(work);
    while work.step() {
        if !allows(|| work.clone()) {
            return Err(Box::new(work));
        }
    }
    Ok(work)
}

/// Returns the first result that `result_of` reads from shared work of type `W`.
pub(crate) fn find<W: Work, T>(result_of: impl Fn(&W) -> Option<T>) -> Option<T> {
    SHARED.with_borrow(|shared| {
        shared.iter().filter_map(Weak::upgrade).find_map(|work| {
            // Work that is taking a step cannot be borrowed, and does not need its own result.
            let work = work.try_borrow().ok()?;
            result_of((&*work as &dyn Any).downcast_ref()?)
        })
    })
}
