//! The code that several test binaries share: harnesses, generators of random cases, and expected results.

// `wasm-pack test` needs only the modules that compare the browser's results with the native ones.
pub mod golden;
pub mod known_searches;
pub mod paxos_tla;

#[cfg(not(target_arch = "wasm32"))]
pub mod cases;
#[cfg(not(target_arch = "wasm32"))]
pub mod damage;
#[cfg(not(target_arch = "wasm32"))]
pub mod effort;
#[cfg(not(target_arch = "wasm32"))]
mod ensure;
#[cfg(not(target_arch = "wasm32"))]
pub mod examples;
#[cfg(not(target_arch = "wasm32"))]
pub mod figures;
#[cfg(not(target_arch = "wasm32"))]
pub mod fuzz;
#[cfg(not(target_arch = "wasm32"))]
pub mod generated;
#[cfg(not(target_arch = "wasm32"))]
pub mod hands;
#[cfg(not(target_arch = "wasm32"))]
pub mod harness;
#[cfg(not(target_arch = "wasm32"))]
pub mod players;
#[cfg(not(target_arch = "wasm32"))]
pub mod random_diagrams;
#[cfg(not(target_arch = "wasm32"))]
pub mod random_histories;
#[cfg(not(target_arch = "wasm32"))]
pub mod random_scenarios;
#[cfg(not(target_arch = "wasm32"))]
pub mod scenario_files;
#[cfg(not(target_arch = "wasm32"))]
pub mod sources;
#[cfg(not(target_arch = "wasm32"))]
pub mod user_files;
#[cfg(not(target_arch = "wasm32"))]
pub mod visitor;
#[cfg(not(target_arch = "wasm32"))]
pub mod witness;

/// The command line's allocator. The tests allocate often, and the system's is slower.
#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
