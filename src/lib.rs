//! The page of the consensus playground. What it shows and says is computed by `consensus_presentation`.
//!
//! In a browser, `start` renders the page into the element with the id `app`, and `App` is the same page as a Yew component:
//!
//! ```ignore
//! html! { <consensus_playground::App embed=true /> }
//! ```
//!
//! The module `js` offers the engine to JavaScript. `browser/mod.rs` is the map of the code.

// `wasm-pack test` also builds the unit tests. These are native ones, so it gets an empty program.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[cfg(target_arch = "wasm32")]
mod browser;
mod released;
/// The address of each screen. It needs no browser, so it is tested natively.
#[cfg(any(test, target_arch = "wasm32"))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod route;

#[cfg(target_arch = "wasm32")]
pub use browser::*;
pub use released::*;
