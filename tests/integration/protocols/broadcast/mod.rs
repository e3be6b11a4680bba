//! Tests best-effort, reliable, FIFO and causal broadcast, and the fixed sequencer. Each rule has a test, and each
//! broken variant fails on a schedule that the correct algorithm survives. Random walks add loss, duplication,
//! reordering, slow disks and crashes.

mod best_effort;
mod causal;
mod fifo;
mod links;
mod random;
mod referee;
mod reliable;
mod restart;
mod sequencer;
