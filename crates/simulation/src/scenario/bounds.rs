//! The bounds of scenarios, recordings and links.

/// Bytes of a scenario file.
pub const FILE_BYTES: usize = 1 << 20;
/// Characters of a link, from its `#`.
pub const LINK_BYTES: usize = 64 << 10;
/// Characters of a recording that the page and its worker exchange.
pub const CARRIED_BYTES: usize = 4 * FILE_BYTES;
/// Bytes of the JSON in a link: a file and [`STEPS`] interventions.
pub const RECORDING_BYTES: usize = 8 * FILE_BYTES;
/// Steps of a script; also interventions of a recording.
pub const STEPS: usize = 100_000;
/// Events of a run.
pub const EVENTS: u64 = 2_000_000;
/// The latest time in a scenario: one day.
pub const AT_MS: u64 = 86_400_000;
/// Bytes of a proposed value.
pub const VALUE_BYTES: usize = 256;
/// Characters of a title.
pub const TITLE_CHARS: usize = 200;
/// Conditions in one condition, at all levels of nesting.
pub const CONDITIONS: usize = 100;
/// Characters of the text that says what to watch: three sentences.
pub const WATCH_CHARS: usize = 600;
/// Δ, the least delay and a slowdown: ten minutes.
pub const DELAY_MS: u64 = 600_000;
/// The drift of a clock: one tenth faster or slower.
pub const DRIFT_PPM: u32 = 100_000;
/// The probability 1 in parts per million.
pub const MILLION: u32 = 1_000_000;
/// The duration of a disk write: one second.
pub const DISK_US: u64 = 1_000_000;
/// Clients of the workload.
pub const CLIENTS: u16 = 100;
/// Operations of one client.
pub const OPERATIONS: u32 = 1_000_000;
/// The think time and timeout of a client: one hour.
pub const CLIENT_MS: u64 = 3_600_000;
/// The number of messages of a step.
pub const COUNT: u32 = 1_000_000;
/// The items of a setting that is a list.
pub(crate) const LIST_ITEMS: usize = 100;
