//! Pairs the send and the receipt of a reply even if the two nodes log different fields for it.
//!
//! That happens when an RPC's caller fills in a part of the reply before the call.

use super::{Kind, Line, Log};
use std::collections::BTreeMap;

/// Exact matching is abandoned if more than one in this many received replies has no identical send.
const RECEIPTS_PER_MISMATCH: usize = 4;

/// If many received replies have no identical send, treats all replies that mean the same in Raft as copies of one
/// message. Replies with an ID are left alone.
pub(super) fn match_replies_by_meaning(log: &mut Log) {
    let Log { lines, messages, .. } = log;
    let reply = |line: &Line| {
        let message = messages.get(line.message as usize)?;
        let is_reply = message.class.is_raft() && !message.class.is_request();
        (is_reply && !line.has_id).then_some(message)
    };
    let replies = |kind| lines.iter().filter(move |line| line.kind == kind && reply(line).is_some());
    let mut is_sent = vec![false; messages.len()];
    for line in replies(Kind::Send) {
        is_sent[line.message as usize] = true;
    }
    let unsent = replies(Kind::Receive).filter(|line| !is_sent[line.message as usize]).count();
    if unsent * RECEIPTS_PER_MISMATCH <= replies(Kind::Receive).count() {
        return;
    }
    let mut copies = BTreeMap::new();
    for line in lines {
        if let Some(message) = reply(line) {
            let meaning = (message.from, message.to, message.class, message.term, message.success, message.index);
            line.copy_group = *copies.entry(meaning).or_insert(line.copy_group);
        }
    }
}
