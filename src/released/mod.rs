//! Keeps the public paths of earlier releases working. New code should use `consensus_presentation` instead.

/// Declares, for each `name => path`, a module `name` that re-exports everything in `path`. A plain `pub use` is not
/// enough, because `cargo-semver-checks` does not see a module re-exported from another crate.
macro_rules! moved_modules {
    ($($name:ident => $($path:ident)::+,)*) => {
        $(pub mod $name {
            pub use $($path)::+::*;
        })*
    };
}

mod message_words;
mod picture_words;
mod rules;
pub mod text;
mod variable_words;
pub mod views;

pub use consensus_player::player::{ahead, goal, pace};
pub use consensus_views::{geometry, setup};
