//! Keeps the WebAssembly program within its [limit on memory](bounds::MEMORY_MB), whichever part of a run grows.
//!
//! WebAssembly's memory never shrinks, and grows only when the allocator has no free space left. If it grows during an
//! event, its size is therefore about the size of everything that the program holds.

use crate::scenario::bounds;

/// A shorter run is never ended, because something else must have filled the memory.
const MIN_EVENTS: u32 = 20_000;

/// The percentage of the limit from which few checkpoints are kept.
const SCARCE_PERCENT: usize = 75;

/// What a run has to do after the memory has grown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Saving {
    /// Keep at most this many checkpoints. Seeking takes longer.
    Checkpoints(usize),
    /// End the run.
    End,
}

impl Saving {
    /// Returns the saving for a run of `events` events, if a memory of `megabytes` calls for one.
    pub(super) fn at(megabytes: usize, events: u32) -> Option<Saving> {
        // The last tenth is left for drawing the run.
        match 100 * megabytes / bounds::MEMORY_MB {
            _ if events < MIN_EVENTS => None,
            ..60 => None,
            60..SCARCE_PERCENT => Some(Saving::Checkpoints(24)),
            SCARCE_PERCENT..90 => Some(Saving::Checkpoints(8)),
            90.. => Some(Saving::End),
        }
    }
}

/// Does `work` on a run of `events` events. Returns `None` if that has made the memory grow so far that the work must end.
pub fn within_memory_limit<T>(events: u32, work: impl FnOnce() -> T) -> Option<T> {
    let before = megabytes();
    let result = work();
    let is_exhausted = megabytes() > before && Saving::at(megabytes(), events) == Some(Saving::End);
    (!is_exhausted).then_some(result)
}

pub(super) fn is_scarce() -> bool {
    100 * megabytes() / bounds::MEMORY_MB >= SCARCE_PERCENT
}

/// Returns the size of the program's memory, in MB, or 0 outside WebAssembly.
#[inline]
pub(super) fn megabytes() -> usize {
    cfg_select! {
        target_arch = "wasm32" => { core::arch::wasm32::memory_size::<0>() / 16 }
        _ => { 0 }
    }
}
