//! FloodSet: its section of the book sentence by sentence, and random runs in lock step and in the simulated world.

mod random;
mod sentences;
