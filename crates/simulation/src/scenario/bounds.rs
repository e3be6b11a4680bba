//! Upper limits on input: scenario files, recordings (a scenario plus the user's interventions) and shareable links.

/// The maximum size of a scenario file.
pub const FILE_BYTES: usize = 1 << 20;
/// The maximum length of a link that is made for sharing, counted from its `#`.
pub const LINK_BYTES: usize = 64 << 10;
/// The maximum length of a link that is read. One that is too long to share stays in the page's address, or in a file.
pub const LONG_LINK_BYTES: usize = 4 * FILE_BYTES;
/// The maximum size of a link's decompressed JSON: enough for a scenario file and [`STEPS`] interventions.
pub const RECORDING_BYTES: usize = 8 * FILE_BYTES;
/// The maximum number of steps in a script, and of interventions in a recording.
pub const STEPS: usize = 100_000;
/// The maximum number of events in a run.
pub const EVENTS: u64 = 2_000_000;
/// The maximum number of messages that are in flight at once.
pub const MESSAGES_IN_FLIGHT: usize = 100_000;
/// The maximum memory of the WebAssembly program for which a run is continued, in MB.
pub const MEMORY_MB: usize = 500;
/// The latest time in a scenario: one day.
pub const AT_MS: u64 = 86_400_000;
/// The maximum size of a proposed value.
pub const VALUE_BYTES: usize = 256;
/// The maximum length of a scenario's title.
pub const TITLE_CHARS: usize = 200;
/// The maximum number of parts in a condition, counted over all levels of nesting.
pub(crate) const CONDITIONS: usize = 100;
/// The maximum length of a scenario's `watch` text, which says what to look out for: about three sentences.
pub const WATCH_CHARS: usize = 600;
/// The upper limit for the delay bound Δ, the minimum message delay and any added delay: ten minutes.
pub const DELAY_MS: u64 = 600_000;
/// The maximum clock drift: 10 % faster or slower.
pub const DRIFT_PPM: u32 = 100_000;
/// The probability 1 in parts per million.
pub const MILLION: u32 = 1_000_000;
/// The maximum duration of a disk write: one second.
pub const DISK_US: u64 = 1_000_000;
/// The maximum number of clients in a workload.
pub const CLIENTS: u16 = 100;
/// The maximum number of operations per client.
pub const OPERATIONS: u32 = 1_000_000;
/// The maximum think time and timeout of a client: one hour.
pub const CLIENT_MS: u64 = 3_600_000;
/// The maximum number of messages that one script step selects or skips.
pub const COUNT: u32 = 1_000_000;
/// The maximum length of a list-valued setting.
pub(crate) const LIST_ITEMS: usize = 100;
