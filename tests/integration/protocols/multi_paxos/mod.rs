//! Multi-Paxos: *Paxos Made Simple* §3 sentence by sentence, practical extensions, snapshots, its broken variants, and
//! long random runs. Ballots of three nodes: n0 has 3, 6, …; n1 has 4, 7, …; n2 has 5, 8, ….

mod acceptor;
mod elections;
mod learning;
mod random;
mod rig;
mod section_3;
mod snapshots;
mod variants;
