//! Viewstamped Replication: the paper's protocol sections sentence by sentence, what our deviations from it do, and
//! long random runs. Each test's comment paraphrases a rule and cites its section.

mod deviations;
mod normal;
mod random;
mod recovery;
mod rig;
mod transfer;
mod view_change;
