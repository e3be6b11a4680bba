//! Viewstamped Replication: the paper's protocol sections sentence by sentence, what our deviations from it do, and
//! long random runs. Each test says the rule in our words and ends with its place in the paper.

mod deviations;
mod normal;
mod random;
mod recovery;
mod rig;
mod transfer;
mod view_change;
