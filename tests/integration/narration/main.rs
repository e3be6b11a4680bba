//! Checks what the page says against the engine, on shipped and on random runs.
#![cfg(not(target_arch = "wasm32"))]

mod account;
mod algorithm;
mod beats;
mod claims;
mod command;
mod moment;
mod panels;
mod reasons;

/// Returns whether a protocol has a view of its own, and is therefore not narrated in generic terms.
fn has_view(protocol: &consensus_protocols::protocol::ProtocolInfo) -> bool {
    consensus_views::protocols::view(protocol).id == protocol.id
}
