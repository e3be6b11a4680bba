//! Resource limits for untrusted JavaScript programs. The interpreter also limits the time and memory of each call.

/// The maximum size of a program's source text.
pub const CODE_BYTES: usize = 100_000;
/// The maximum total size of the source texts that one thread loads. A loaded program is never freed.
pub const LOADED_BYTES: usize = 64 << 20;
/// The maximum number of message kinds that a program declares.
pub const MESSAGE_KINDS: usize = 32;
/// The maximum number of timers that a program declares.
pub const TIMERS: usize = 8;
/// The maximum length of the name of a message kind, timer, role or variable.
pub const NAME_CHARS: usize = 40;
/// The maximum size of a node's state, and of its disk, as JSON.
pub const STATE_BYTES: usize = 64_000;
/// The maximum size of a message as JSON.
pub const MESSAGE_BYTES: usize = 16_000;
/// The maximum number of messages in flight at once.
pub const IN_FLIGHT: usize = 20_000;
/// The maximum total fuel (the interpreter's unit of execution cost) of one run. It bounds the time that opening a link
/// to a run can take.
pub const RUN_FUEL: u64 = 4_000_000_000;
/// The maximum number of effects of one handler call.
pub const EFFECTS: usize = 10_000;
/// The maximum number of disk writes of one handler call.
pub const WRITES: usize = 32;
/// The maximum number of messages that a node sends to itself as a result of one event.
pub const OWN_MESSAGES: u32 = 256;
/// The maximum number of combinations of random choices that result from one event.
pub const CHOICES: u32 = 256;
/// The longest timeout, in milliseconds.
pub const TIMEOUT_MS: u64 = 600_000;
/// The highest log index that a program may deliver or commit.
pub const POSITION: u64 = 100_000;
/// The highest epoch or ballot.
pub const EPOCH: u64 = 1_000_000_000;
/// The number of logged lines that are kept per handler call.
pub const LOG_LINES: usize = 100;
/// The length to which a logged line or an error message is truncated.
pub const LINE_CHARS: usize = 1_000;
