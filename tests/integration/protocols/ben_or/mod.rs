//! Ben-Or: the algorithm line by line, what is added to it, and long random runs.

mod added;
mod lines;
mod random;
mod rig;
