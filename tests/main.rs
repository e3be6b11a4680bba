//! The tests of the page's crate, as one program. `released/README.md` describes the other tests of compatibility.

/// Programs that were written against this crate in a release still compile.
mod released {
    #[cfg(not(target_arch = "wasm32"))]
    #[rustfmt::skip]
    mod api;
    #[cfg(target_arch = "wasm32")]
    mod browser_api;
}

#[cfg(target_arch = "wasm32")]
mod web;
