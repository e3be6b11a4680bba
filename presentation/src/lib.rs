//! What the playground shows and says about a run, as plain data. It knows no browser, so all of it is tested natively.
//!
//! [`player`] plays a run, and [`view`] gathers all that is shown at one moment. Each other module is one feature, under the
//! name that its components have in the page. A feature's sentences are in its `words`. `tests/layering.rs` says which
//! module may use which.

#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod algorithm;
mod assignment;
pub mod beats;
mod blame;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod check;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod claims;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod clients;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod colour;
mod command;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod compare;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod details;
mod drawing;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod english;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod events;
pub mod figure;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod geometry;
pub mod glossary;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod headline;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod interventions;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod labels;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod map;
mod message_log;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod network;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod perspective;
pub mod player;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod protocols;
mod released;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod scenarios;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod search;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod setup;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod spacetime;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod stage;
mod state;
mod teaching;
mod text;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod timeline;
pub mod view;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod workbench;

#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub use teaching::{authoring, collection, homework, learning, marks, outline, practice, record, topics};

#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub use {labels as site, released::deck};

/// Items for the playground's own crates and tests. They are not offered to programs.
#[doc(hidden)]
pub mod internal {
    pub use crate::blame::Culprit;
    pub use crate::claims::{decision::DuelClaim, statement::Statement};
    pub use crate::clients::incidents::Incident;
    pub use crate::headline::summary::Summary;
    pub use crate::network::subjects::{is_about_clocks, is_about_delays};

    pub mod axis {
        pub use crate::spacetime::axis::*;
    }

    pub mod drawing {
        pub use crate::drawing::*;
    }

    pub mod message_log {
        pub use crate::message_log::*;
    }

    pub mod command {
        pub use crate::command::{CommandView, chart, client, cost, input, progress, states, words};
    }
}
