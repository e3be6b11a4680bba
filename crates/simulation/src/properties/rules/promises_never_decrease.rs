//! Promises never decrease: an acceptor never returns to a ballot below one that it has promised (Paxos Made Simple,
//! §2.2, P1a, and §2.5). A restart does not release it from a promise, unless its disk is lost.

/// Returns whether an acceptor that has `promised` a ballot breaks the property when it promises `ballot`.
pub fn is_violated(promised: u64, ballot: u64) -> bool {
    ballot < promised
}
