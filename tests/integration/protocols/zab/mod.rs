//! The steps of the Zab paper (DSN 2011, §IV) one by one, what the paper leaves open, and what the channels do. Each
//! test's comment paraphrases a rule and cites its step or section.

mod broadcast;
mod channels;
mod cuts;
mod discovery;
mod election;
mod rig;
mod synchronization;
mod timeouts;
