//! Lets replies match whose callers print other fields than their handlers, as when a caller fills in a reply before the call.

use super::message::Message;
use super::{Kind, Line, Log};
use std::collections::BTreeMap;

/// If many receipts of replies have no equal sending, makes copies of all replies that mean the same.
pub(super) fn match_replies_by_meaning(log: &mut Log) {
    let Log { lines, messages, .. } = log;
    let reply = |line: &Line| {
        let is_reply = |own: &&Message| own.class.is_raft() && !own.class.is_request();
        messages.get(line.message as usize).filter(is_reply).filter(|_| !line.has_id)
    };
    let replies = |kind| lines.iter().filter(move |line| line.kind == kind && reply(line).is_some());
    let mut is_sent = vec![false; messages.len()];
    replies(Kind::Send).for_each(|line| is_sent[line.message as usize] = true);
    let unsent = replies(Kind::Receive).filter(|line| !is_sent[line.message as usize]).count();
    if unsent * 4 <= replies(Kind::Receive).count() {
        return;
    }
    let mut copies = BTreeMap::new();
    for line in lines {
        if let Some(own) = reply(line) {
            let meaning = (own.from, own.to, own.class, own.term, own.agrees, own.index);
            line.copy = *copies.entry(meaning).or_insert(line.copy);
        }
    }
}
