//! Violates each Raft rule in a short message log, and checks the audit's report. Log entries are written as `(term,
//! index)`.

use super::*;

/// Returns a log in which n0 leads term 1 and has replicated one entry to n1.
fn replicated() -> Script {
    Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true))
}

#[test]
fn two_votes_in_one_term() {
    let asked = Script::with_leader(3).elect(0, 2, (0, 0), &[1]).pass(2, 1, request_vote(2, (0, 0)));
    let sentence = "Node 1 votes for node 2 in term 2, although it has already voted for node 0 in that term.";
    asked.send(1, 2, vote_reply(2, true)).assert_violates("One vote per term", sentence);
    let candidate = Script::with_leader(3).elect(1, 2, (0, 0), &[]).pass(2, 1, request_vote(2, (0, 0)));
    let sentence = "Node 1 votes for node 2 in term 2, although it has already voted for itself in that term.";
    candidate.send(1, 2, vote_reply(2, true)).assert_violates("One vote per term", sentence);
}

#[test]
fn a_term_that_goes_back() {
    let moved_on = || Script::with_leader(3).elect(2, 3, (0, 0), &[1]);
    let sentence = "Node 1 accepts a message of term 1, although it has already been in term 3.";
    let obeys = moved_on().pass(0, 1, append(1, (0, 0), &[], 0)).send(1, 0, append_reply(3, true));
    obeys.assert_violates("Terms never go back", sentence);
    let sentence = "Node 1 sends a message of term 2, although it has already been in term 3.";
    let mut forgets = moved_on().local("restart", 1).pass(1, 0, request_vote(2, (0, 0)));
    assert_eq!(read(&[&forgets.text()]).unwrap().audit().finding.unwrap().sentence, sentence);
    forgets = moved_on().pass(0, 1, append(1, (0, 0), &[], 0)).send(1, 0, append_reply(2, false));
    forgets.assert_violates("Terms never go back", sentence);
}

#[test]
fn a_leader_without_a_majority() {
    let sentence =
        "Node 1 acts as the leader of term 2 among 4 nodes, but has received a vote in that term from only node 2.";
    let leads = |script: Script, term| script.send(1, 0, append(term, (0, 0), &[], 0));
    leads(Script::with_leader(4).elect(1, 2, (0, 0), &[2]), 2).assert_violates("Leaders have a majority", sentence);

    let delayed = Script::with_leader(3).elect(1, 2, (0, 0), &[]).receive(1, 2, request_vote(2, (0, 0))).send(
        2,
        1,
        vote_reply(2, true),
    );
    let counted = delayed.elect(1, 3, (0, 0), &[]).receive(2, 1, vote_reply(2, true));
    let sentence = "Node 1 acts as the leader of term 3, but has received no vote in that term.";
    leads(counted, 3).assert_violates("Leaders have a majority", sentence);
}

#[test]
fn two_leaders_in_a_log_without_elections() {
    let first = Script { nodes: 3, lines: Vec::new() }.pass(0, 1, append(4, (0, 0), &[], 0));
    let sentence = "Node 1 acts as the leader of term 4, in which node 0 has already acted as the leader.";
    // Until it arrives, the second message may be that of a node from an earlier test.
    assert_eq!(violated_rule(&[&first.clone().send(1, 2, append(4, (0, 0), &[], 0)).text()]), None);
    let finding = read(&[&first.pass(1, 2, append(4, (0, 0), &[], 0)).text()]).unwrap().audit().finding.unwrap();
    assert_eq!((finding.rule, &*finding.sentence), ("One leader per term", sentence));
}

#[test]
fn a_vote_for_an_outdated_log() {
    let sentence =
        "Node 1 votes for node 2, whose log ends at index 0 of term 0, although it has stored index 1 of term 1.";
    replicated()
        .pass(2, 1, request_vote(2, (0, 0)))
        .send(1, 2, vote_reply(2, true))
        .assert_violates("Votes go to up-to-date logs", sentence);
}

#[test]
fn an_append_against_a_mismatch() {
    let rejected = Script::with_leader(3).call(0, 2, append(1, (1, 1), &[1], 0), append_reply(1, false));
    let sentence = "Node 2 accepts a message whose previous entry is index 2 of term 1, although it has accepted no message or \
                    snapshot with that entry.";
    rejected
        .pass(0, 2, append(1, (1, 2), &[], 0))
        .send(2, 0, append_reply(1, true))
        .assert_violates("Appends match the log", sentence);

    let with_gap = Script::with_leader(3).pass(0, 2, append(1, (1, 2), &[1], 0)).send(2, 0, append_reply(1, true));
    with_gap.assert_violates("Appends match the log", sentence);

    let replaced = replicated().elect(2, 2, (0, 0), &[]).call(2, 0, request_vote(3, (2, 1)), vote_reply(3, true));
    let sentence = "Node 1 accepts a message whose previous entry is index 1 of term 2, although its own entry at that index is \
                    of term 1.";
    replaced
        .pass(2, 1, append(3, (2, 1), &[], 0))
        .send(1, 2, append_reply(3, true))
        .assert_violates("Appends match the log", sentence);
}

#[test]
fn an_acknowledged_entry_that_is_lost() {
    let sentence = "Node 1 has a log that ends at index 0 of term 0, although it has stored index 1 of term 1 and no leader has \
                    replaced it.";
    replicated().send(1, 2, request_vote(2, (0, 0))).assert_violates("Acknowledged entries stay", sentence);
}

#[test]
fn a_commit_without_a_majority() {
    let sentence = "Node 0 commits index 2 as the leader of term 1 among 3 nodes, but no other node had stored and acknowledged it in that term.";
    replicated().send(0, 1, append(1, (1, 1), &[1], 2)).assert_violates("Commits have a majority", sentence);
    replicated().commit(0, 1).commit(0, 2).assert_violates("Commits have a majority", sentence);
    let half = Script::with_leader(4).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true)).commit(0, 1);
    assert_eq!(violated_rule(&[&half.text()]), Some("Commits have a majority"));
}

#[test]
fn a_commit_of_an_older_term() {
    let elected = Script::with_leader(3).send(0, 1, append(1, (0, 0), &[1], 0)).elect(0, 2, (1, 1), &[1]);
    let stored = elected.call(0, 1, append(2, (0, 0), &[1], 0), append_reply(2, true));
    let sentence = "Node 0 commits index 1, an entry of an older term, before a majority has acknowledged an entry of its own term 2.";
    stored.clone().send(0, 1, append(2, (1, 1), &[], 1)).assert_violates("Commits are of the leader's term", sentence);
    stored.call(0, 1, append(2, (1, 1), &[2], 0), append_reply(2, true)).commit(0, 1).commit(0, 2).assert_no_finding();
}

#[test]
fn a_commit_beyond_the_leaders_message() {
    let sentence = "Node 1 commits index 1, but the messages of leaders allow it to commit only up to index 0.";
    replicated().commit(1, 1).assert_violates("Commits are confirmed", sentence);
    let other = Script::with_leader(5).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true)).elect(
        2,
        2,
        (0, 0),
        &[3, 4],
    );
    let entry = || append(2, (0, 0), &[2], 0);
    let committed = other.call(2, 3, entry(), append_reply(2, true)).call(2, 4, entry(), append_reply(2, true));
    committed.pass(2, 1, append(2, (0, 0), &[], 1)).commit(1, 1).assert_violates("Commits are confirmed", sentence);
}

#[test]
fn the_report_names_what_would_allow_the_other_rules() {
    let whole = replicated().commit(0, 1).text();
    let audit = |text: &str| read(&[text]).unwrap().audit();
    assert_eq!((audit(&whole).checked.len(), audit(&whole).unchecked), (11, Vec::new()));
    for (field, rule, needed) in [
        ("LastLogTerm", "Votes go to up-to-date logs", "lastLogTerm"),
        ("PrevLogTerm", "Appends match the log", "prevLogTerm"),
        ("Entries\"", "Commits have a majority", "entries"),
        ("VoteGranted", "Leaders have a majority", "voteGranted"),
        ("commit", "Commits are confirmed", "kind commit"),
    ] {
        let audit = audit(&whole.replace(field, &format!("Other{field}")));
        assert!(audit.finding.is_none() && !audit.checked.contains(&rule), "{field}: {audit:?}");
        assert!(audit.unchecked.iter().any(|why| why.contains(rule) && why.contains(needed)), "{field}: {audit:?}");
    }
}

#[test]
fn a_lost_entry_names_the_events_at_which_it_may_have_gone() {
    let finding =
        |script: Script| read(&[&script.pass(1, 2, request_vote(2, (0, 0))).text()]).unwrap().audit().finding.unwrap();
    let late = |script: Script| script.call(0, 1, append(1, (0, 0), &[], 0), append_reply(1, true));
    let truncated = finding(late(replicated().local("restart", 1)));
    assert_eq!(truncated.scenario, "raft-truncate-unconditionally");
    assert!(
        truncated.sentence.contains("at the shorter AppendEntries (0.log, line")
            && truncated.sentence.contains("restart")
    );
    let forgotten = finding(replicated().local("restart", 1));
    assert_eq!(forgotten.scenario, "raft-acknowledge-before-fsync");
    assert!(!forgotten.sentence.contains("shorter") && forgotten.evidence.len() < truncated.evidence.len());
}

#[test]
fn a_partly_checked_rule_is_not_reported_as_checked() {
    let whole = replicated().commit(0, 1);
    let changed = read(&[&whole.clone().local("members", 0).commit(0, 2).text()]).unwrap().audit();
    assert!(!changed.checked.contains(&"Commits have a majority") && changed.checked.contains(&"One vote per term"));
    let alone = read(&[&whole.files()[2]]).unwrap().audit();
    assert!(alone.unchecked.iter().any(|sentence| sentence.contains("node 1, which has no events")), "{alone:?}");
}

#[test]
fn a_reply_that_may_answer_several_requests_leaves_commits_in_doubt() {
    let counted =
        |script: Script| script.call(0, 1, append(1, (1, 1), &[], 0), append_reply(1, true)).commit(0, 2).text();
    let audit = read(&[&counted(replicated().pass(0, 1, append(1, (1, 1), &[1], 0)))]).unwrap().audit();
    assert!(audit.finding.is_none() && audit.unchecked[0].contains("matchIndex"), "{audit:?}");
    // No reply answers a request that has not arrived.
    assert_eq!(
        violated_rule(&[&counted(replicated().send(0, 1, append(1, (1, 1), &[1], 0)))]),
        Some("Commits have a majority")
    );
}

#[test]
fn a_mistake_is_found_in_the_second_of_two_files() {
    let twice = Script::with_leader(3).elect(0, 2, (0, 0), &[1]).pass(2, 1, request_vote(2, (0, 0))).send(
        1,
        2,
        vote_reply(2, true),
    );
    assert_eq!(violated_rule(&[&replicated().text(), &twice.text()]), Some("One vote per term"));
}

#[test]
fn a_commit_in_the_handler_of_a_rejected_request() {
    let committed = replicated().pass(0, 2, append(1, (1, 1), &[], 1)).commit(2, 1);
    let sentence = "Node 2 commits index 1, but the messages of leaders allow it to commit only up to index 0.";
    committed.send(2, 0, append_reply(1, false)).assert_violates("Commits are confirmed", sentence);
    replicated()
        .pass(0, 1, append(1, (1, 1), &[], 1))
        .commit(1, 1)
        .send(1, 0, append_reply(1, true))
        .assert_no_finding();
}

#[test]
fn a_later_leader_that_has_an_entry_does_not_explain_its_loss() {
    let probe = |script: Script| script.pass(0, 1, append(2, (1, 1), &[2], 0)).send(1, 0, append_reply(2, false));
    let rejected = probe(replicated().elect(0, 2, (1, 1), &[2]));
    rejected.assert_no_finding();
    let sentence = "Node 1 has a log that ends at index 0 of term 0, although it has stored index 1 of term 1 and no leader has \
                    replaced it.";
    rejected.clone().send(1, 2, request_vote(3, (0, 0))).assert_violates("Acknowledged entries stay", sentence);
    assert_eq!(violated_rule(&[&probe(rejected).text()]), Some("Acknowledged entries stay"));
}
