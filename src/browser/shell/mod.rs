//! The root component, with the header, routing, search and everything else that combines the sections.

mod announcer;
pub(super) mod app;
mod effects;
mod focus;
mod header;
mod keys;
mod licences;
mod more;
mod pages;
mod router;
mod run_view;
mod search;
mod share;
