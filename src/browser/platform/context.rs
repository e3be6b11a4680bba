//! [`AppContext`], the handle to the stores of one `App`.
//!
//! Each part of the site keeps its state in a yewdux store. A component subscribes to the stores that it renders. An
//! *action* is a function that takes this handle, and changes stores.

use std::rc::Rc;
use yew::prelude::*;
use yewdux::Store;

/// A cheaply cloned handle to the stores. Reading through it does not subscribe a component to changes.
#[derive(Clone, Default)]
pub(crate) struct AppContext(Rc<yewdux::Context>);

impl PartialEq for AppContext {
    fn eq(&self, other: &AppContext) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[hook]
pub fn use_app_context() -> AppContext {
    use_context().expect("the root provides the context")
}

impl AppContext {
    pub(crate) fn stores(&self) -> &yewdux::Context {
        &self.0
    }

    /// Returns the current state of a store, without subscribing to it.
    pub(crate) fn get<S: Store>(&self) -> Rc<S> {
        self.0.get()
    }

    /// Changes a store, and re-renders its subscribers.
    pub(crate) fn update<S: Store + Clone>(&self, change: impl FnOnce(&mut S)) {
        self.0.reduce_mut(change);
    }

    /// Creates a click callback that calls `action`.
    pub(crate) fn on(&self, action: fn(&AppContext)) -> Callback<MouseEvent> {
        self.on_with(action, |cx, action| action(cx))
    }

    /// Creates a callback that passes its event or value to `action`.
    pub(crate) fn handler<E: 'static>(&self, action: fn(&AppContext, E)) -> Callback<E> {
        let cx = self.clone();
        Callback::from(move |event| action(&cx, event))
    }

    /// Creates a callback that ignores its event and passes a clone of `value` to `action`.
    pub(crate) fn on_with<T: Clone + 'static, E>(&self, value: T, action: fn(&AppContext, T)) -> Callback<E> {
        let cx = self.clone();
        Callback::from(move |_| action(&cx, value.clone()))
    }
}

/// Implements [`Store`] for a type without `PartialEq`, so that every update notifies the subscribers. Without an
/// initial value, the shell must initialise the store.
macro_rules! store {
    ($name:ty) => {
        store!($name, unreachable!("the shell initialises this store"));
    };
    ($name:ty, $initial:expr) => {
        impl yewdux::Store for $name {
            fn new(_: &yewdux::Context) -> Self {
                $initial
            }

            fn should_notify(&self, _: &Self) -> bool {
                true
            }
        }
    };
}

pub(crate) use store;
