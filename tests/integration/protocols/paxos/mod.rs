//! Single-decree Paxos: its paper sentence by sentence, its broken variants, and long random runs.

mod broken;
mod fair;
mod learning;
mod random;
mod rig;
mod sentences;
