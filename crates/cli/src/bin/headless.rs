//! An alias of the `consensus` program, for scripts that use its earlier name, `headless`.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

fn main() -> std::process::ExitCode {
    consensus_cli::run("headless")
}
