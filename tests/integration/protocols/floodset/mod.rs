//! Tests FloodSet against each rule in Lynch's *Distributed Algorithms*, §6.2.1, and in random synchronous runs.

mod random;
mod sentences;
