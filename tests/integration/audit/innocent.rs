//! Guards against false positives in the audit. Each test builds a message log that a correct Raft can print, but that
//! looks like a violation. Log entries are written as `(term, index)`.

use super::*;

fn with_field(mut message: Message, field: &str, value: Value) -> Message {
    message.1[field] = value;
    message
}

#[test]
fn a_thread_logs_a_request_after_its_node_has_moved_on() {
    Script::with_leader(3).elect(1, 2, (0, 0), &[0]).pass(0, 2, append(1, (0, 0), &[], 0)).assert_no_finding();
    Script::with_leader(3).elect(1, 3, (0, 0), &[2]).pass(2, 0, request_vote(2, (0, 0))).assert_no_finding();
    Script::with_leader(3).elect(1, 3, (0, 0), &[2]).pass(1, 0, request_vote(2, (0, 0))).assert_no_finding();
}

#[test]
fn handlers_reply_in_another_order() {
    let both = Script::with_leader(3).pass(0, 1, append(1, (1, 1), &[1], 0)).pass(0, 1, append(1, (0, 0), &[1], 0));
    let answered = both.pass(1, 0, append_reply(1, true)).pass(1, 0, append_reply(1, false));
    answered
        .call(0, 2, append(1, (0, 0), &[1], 0), append_reply(1, true))
        .elect(2, 2, (1, 1), &[1])
        .assert_no_finding();
    let old = Script::with_leader(3).pass(0, 1, append(1, (0, 0), &[], 0));
    old.elect(2, 2, (0, 0), &[1]).pass(1, 0, append_reply(1, true)).assert_no_finding();
}

#[test]
fn a_reply_has_the_term_from_before_its_request_or_none() {
    for stale in [0, 2] {
        let again = Script::with_leader(3).elect(2, 2, (0, 0), &[1]).send(2, 0, request_vote(3, (0, 0)));
        let elected = again.call(2, 1, request_vote(3, (0, 0)), vote_reply(stale, true));
        elected.call(2, 0, append(3, (0, 0), &[3], 0), append_reply(stale / 2, true)).commit(2, 1).assert_no_finding();
    }
}

#[test]
fn a_pre_vote_does_not_count_as_a_vote() {
    let named = |(_, fields): Message, name| (name, fields);
    let (request, reply) = (named(request_vote(2, (0, 0)), "PreVote"), named(vote_reply(2, true), "PreVoteReply"));
    let marks = [("IsPreVote", json!(true)), ("pre_election", json!(true)), ("phase", json!("PRE_VOTE"))];
    let flagged = marks.map(|(name, value)| (with_field(request_vote(2, (0, 0)), name, value), vote_reply(2, true)));
    for (request, reply) in flagged.into_iter().chain([(request, reply)]) {
        let polled = Script::with_leader(3).call(1, 2, request, reply).call(
            0,
            2,
            append(1, (0, 0), &[], 0),
            append_reply(1, true),
        );
        assert_eq!(violated_rule(&[&polled.elect(0, 2, (0, 0), &[1, 2]).text()]), None);
    }
}

#[test]
fn a_later_leader_makes_a_log_less_up_to_date() {
    let first = Script::with_leader(5).send(0, 1, append(1, (0, 0), &[1], 0)).elect(4, 2, (0, 0), &[2, 3]);
    let second = first.call(4, 1, append(2, (0, 0), &[2], 0), append_reply(2, true)).elect(0, 3, (1, 1), &[2, 3]);
    let replaced = second.clone().call(0, 1, append(3, (0, 0), &[1], 0), append_reply(3, true));
    replaced.elect(0, 4, (1, 1), &[1]).assert_no_finding();
    // This follower removes the conflicting entry when it rejects the request.
    second.call(0, 1, append(3, (1, 1), &[], 0), append_reply(3, false)).elect(2, 4, (0, 0), &[1]).assert_no_finding();
}

#[test]
fn a_snapshot_replaces_entries() {
    let committed = Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1, 1], 0), append_reply(1, true));
    let names = ["last_included_index", "lastIndex", "upTo"];
    for (name, index) in names.map(|index| ("InstallSnapshot", index)).into_iter().chain([("CatchUp", names[0])]) {
        let snapshot = (name, json!({"term": 1, index: 2, "last_included_term": 1}));
        let installed = committed.clone().call(0, 2, snapshot, (name, json!({"term": 1}))).commit(2, 2);
        installed.call(0, 2, append(1, (1, 2), &[1], 2), append_reply(1, true)).commit(0, 3).assert_no_finding();
    }
}

#[test]
fn a_new_leader_knows_a_commit_of_an_older_term() {
    let committed = Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true));
    committed.clone().elect(0, 2, (1, 1), &[2]).send(0, 2, append(2, (1, 1), &[], 1)).assert_no_finding();
    let notified = committed.call(0, 1, append(1, (1, 1), &[], 1), append_reply(1, true));
    notified.elect(1, 2, (1, 1), &[2]).send(1, 2, append(2, (1, 1), &[], 1)).commit(1, 1).assert_no_finding();
}

#[test]
fn a_stopped_process_still_prints() {
    let asked = Script::with_leader(3).elect(0, 2, (0, 0), &[]).receive(0, 1, request_vote(2, (0, 0)));
    asked.clone().send(1, 0, vote_reply(2, true)).local("restart", 1).elect(2, 2, (0, 0), &[1]).assert_no_finding();
    let unlogged = asked.clone().send(1, 0, vote_reply(2, true)).elect(2, 2, (0, 0), &[1]).text();
    assert_eq!(violated_rule(&[&unlogged.replace("start", "other")]), None);
    let late = asked.local("restart", 1).send(1, 0, vote_reply(2, true)).send(1, 0, request_vote(3, (0, 0)));
    assert_eq!(violated_rule(&[&late.elect(2, 2, (0, 0), &[1]).text()]), None);
}

#[test]
fn a_leader_loses_entries_that_it_has_sent_but_not_written() {
    let sent = Script::with_leader(3).pass(0, 1, append(1, (0, 0), &[1], 0));
    sent.local("restart", 0).elect(0, 2, (0, 0), &[2]).assert_no_finding();
}

#[test]
fn learners_and_removed_members_do_not_count() {
    let learners = [3, 4]
        .into_iter()
        .fold(Script::with_leader(3), |script, node| script.send(0, node, append(1, (0, 0), &[1], 0)));
    learners.call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true)).commit(0, 1).assert_no_finding();

    let entry = with_field(append(1, (0, 0), &[], 0), "Entries", json!([{"Term": 1, "Type": "EntryConfChange"}]));
    let early = Script::with_leader(4).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true)).commit(0, 1);
    assert_eq!(violated_rule(&[&early.send(0, 1, entry.clone()).text()]), None);
    let smaller = Script::with_leader(5).call(0, 1, entry, append_reply(1, true)).commit(0, 1);
    smaller.assert_no_finding();
    assert!(read(&[&smaller.text()]).unwrap().audit().unchecked[0].contains("members"));
}

#[test]
fn a_damaged_line_may_be_the_missing_reply() {
    let whole = Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true)).commit(0, 1);
    let more = whole.call(0, 1, append(1, (1, 1), &[1], 1), append_reply(1, true)).commit(0, 2);
    for damaged in 0..more.lines.len() {
        let mut script = more.clone();
        let mut without_kind = more.clone();
        without_kind.lines[damaged].1 = more.lines[damaged].1.replace(r#""kind":"receive","#, "");
        assert_eq!(violated_rule(&[&without_kind.text()]), None, "line {damaged}");
        let line = &mut script.lines[damaged].1;
        line.truncate(line.len() - 2);
        assert_eq!(violated_rule(&[&script.text()]), None, "line {damaged}");
    }
}

#[test]
fn another_run_begins_with_term_1_again() {
    let run = Script::with_leader(3).elect(1, 2, (0, 0), &[0, 2]).text();
    let without_starts: String = run.split_inclusive('\n').skip(3).collect();
    let joined = read(&[&without_starts.repeat(2)]).unwrap().report();
    assert!(joined.audit.finding.is_none() && joined.suspicions[0].guess.contains("one cluster"), "{joined:?}");
    assert_eq!(violated_rule(&[&run.repeat(2)]), None);
    assert_eq!(violated_rule(&[&without_starts, &without_starts]), None);
    for heading in ["=== RUN   TestElection", "Test: one client (4A) ...", r#"{"Output":"=== RUN   TestA\n"}"#] {
        assert_eq!(violated_rule(&[&format!("{heading}\n{without_starts}").repeat(2)]), None, "{heading}");
    }
}

#[test]
fn a_leader_writes_an_entry_and_crashes_before_it_sends_it() {
    let again = Script::with_leader(3).local("restart", 0).elect(0, 2, (1, 1), &[1]);
    let replicated = again.call(0, 1, append(2, (0, 0), &[1], 0), append_reply(2, true)).elect(1, 3, (1, 1), &[2]);
    replicated.call(1, 0, append(3, (1, 1), &[3], 0), append_reply(3, true)).assert_no_finding();
}

#[test]
fn a_log_begins_at_index_0_and_has_two_ways_to_be_empty() {
    let led = Script { nodes: 3, ..Script::default() }.local("start", 1).elect(0, 1, (-1, -1), &[1]);
    let counted =
        led.clone().call(0, 1, with_field(append(1, (-1, -1), &[], -1), "Entries", json!(1)), append_reply(1, true));
    counted.call(0, 1, append(1, (1, 0), &[], 0), append_reply(1, true)).assert_no_finding();
    led.call(0, 1, append(1, (0, -1), &[], -1), append_reply(1, true)).elect(1, 2, (-1, -1), &[0]).assert_no_finding();
}

#[test]
fn a_reply_to_a_request_from_before_the_log_comes_late() {
    let handled = Script::with_leader(3).pass(0, 1, append(1, (0, 0), &[], 0)).elect(2, 2, (0, 0), &[1]);
    handled.pass(0, 1, append(1, (0, 0), &[1], 0)).pass(1, 0, append_reply(1, true)).assert_no_finding();
}

#[test]
fn a_receipt_may_be_that_of_an_earlier_equal_reply() {
    let delayed = Script::with_leader(3).pass(0, 1, append(1, (0, 0), &[], 0)).send(1, 0, append_reply(1, true));
    let stopped = delayed.pass(0, 1, append(1, (0, 0), &[1], 0)).send(1, 0, append_reply(1, true)).local("restart", 1);
    stopped.receive(1, 0, append_reply(1, true)).elect(1, 2, (0, 0), &[2]).assert_no_finding();
}

#[test]
fn threads_of_an_earlier_run_still_print() {
    let begun = (0..3).fold(Script::with_leader(5), |script, node| script.local("start", node));
    let leftovers: [fn(Script) -> Script; 3] = [
        |script| script.send(0, 1, append(1, (0, 0), &[], 0)),
        |script| script.send(1, 2, vote_reply(2, true)),
        |script| script.send(1, 3, request_vote(1, (0, 0))).send(1, 4, request_vote(1, (0, 0))),
    ];
    for leftover in leftovers {
        let elected = leftover(Script { nodes: 3, ..begun.clone() }).elect(1, 1, (0, 0), &[0]);
        assert_eq!(violated_rule(&[&elected.pass(1, 0, append(1, (0, 0), &[], 0)).text()]), None);
    }
}

#[test]
fn only_some_nodes_take_part_in_the_first_run() {
    let first = Script::with_leader(3).pass(0, 1, append(1, (0, 0), &[], 0));
    let second = (0..5).fold(Script { nodes: 5, ..first }, |script, node| script.local("start", node));
    let files = second.elect(3, 1, (0, 0), &[0, 4]).pass(3, 4, append(1, (0, 0), &[], 0)).files();
    let audit = read(&Vec::from_iter(files.iter().map(String::as_str))).unwrap().audit();
    assert_eq!(audit.finding, None);
    assert!(audit.unchecked.iter().any(|sentence| sentence.contains("different numbers of runs")));
}

#[test]
fn a_stopped_process_handles_a_late_request() {
    let asked =
        Script::with_leader(3).elect(0, 2, (0, 0), &[]).local("restart", 1).receive(0, 1, request_vote(2, (0, 0)));
    assert_eq!(violated_rule(&[&asked.send(1, 0, vote_reply(2, true)).elect(2, 2, (0, 0), &[1]).text()]), None);
    let next = (0..3).fold(Script::with_leader(3), |script, node| script.local("start", node));
    let late = next.receive(0, 1, append(1, (1, 4), &[], 4)).pass(1, 0, append_reply(1, true));
    assert_eq!(violated_rule(&[&late.elect(2, 1, (0, 0), &[0, 1]).text()]), None);
}

#[test]
fn a_node_logs_a_start_when_it_restarts() {
    let stored =
        Script::with_leader(3).elect(0, 2, (0, 0), &[1]).call(0, 2, append(2, (0, 0), &[2], 0), append_reply(2, true));
    let late = stored.local("start", 2).pass(1, 2, request_vote(2, (0, 0))).elect(0, 3, (2, 1), &[1]);
    assert_eq!(violated_rule(&[&late.call(0, 2, append(3, (2, 1), &[], 0), append_reply(3, true)).text()]), None);
}

#[test]
fn a_vote_and_a_pre_vote_are_pending_at_once() {
    let both = Script::with_leader(3).elect(0, 2, (0, 0), &[1]).pass(2, 1, request_vote(2, (0, 0)));
    let both = both.pass(2, 1, with_field(request_vote(3, (0, 0)), "PreVote", json!(true)));
    both.pass(1, 2, vote_reply(2, false)).pass(1, 2, vote_reply(2, true)).assert_no_finding();
}

#[test]
fn a_reply_with_a_match_index_has_the_term_from_before_its_request() {
    let reply = with_field(append_reply(1, true), "MatchIndex", json!(1));
    Script::with_leader(3)
        .elect(0, 2, (0, 0), &[1])
        .call(0, 2, append(2, (0, 0), &[2], 0), reply)
        .commit(0, 1)
        .assert_no_finding();
}

#[test]
fn a_rejection_repeats_the_term_of_its_request() {
    let moved_on = Script::with_leader(3).elect(2, 3, (0, 0), &[1]);
    moved_on.call(0, 1, append(1, (0, 0), &[], 0), append_reply(1, false)).assert_no_finding();
}

#[test]
fn an_unknown_field_reports_entries_whose_own_reply_was_lost() {
    let named = |message, name, call: u8| with_field(message, name, json!(call));
    let entries = named(append(1, (0, 0), &[1, 1], 0), "msg_id", 1);
    let lost = Script::with_leader(3).pass(0, 1, entries).send(1, 0, named(append_reply(1, true), "in_reply_to", 1));
    let (heartbeat, reply) =
        (named(append(1, (0, 0), &[], 0), "msg_id", 2), named(append_reply(1, true), "in_reply_to", 2));
    lost.clone()
        .call(0, 1, heartbeat.clone(), with_field(reply.clone(), "NextIndex", json!(3)))
        .commit(0, 2)
        .assert_no_finding();
    assert_eq!(
        violated_rule(&[&lost.call(0, 1, heartbeat, reply).commit(0, 2).text()]),
        Some("Commits have a majority")
    );
}

#[test]
fn the_nodes_start_with_an_entry_from_bootstrapping() {
    for (term, first) in [(1, (0, 1)), (1, (1, 1)), (2, (1, 1)), (2, (1, 3))] {
        let started = (0..3).fold(Script { nodes: 3, ..Script::default() }, |script, node| script.local("start", node));
        let elected = started.commit(0, first.1).elect(0, term, first, &[1, 2]);
        let run =
            elected.call(0, 1, append(term, first, &[term], first.1), append_reply(term, true)).commit(0, first.1 + 1);
        run.assert_no_finding();
        let audit = read(&[&format!("=== RUN   TestA\n{}", run.text()).repeat(2)]).unwrap().audit();
        assert_eq!((audit.finding, audit.unchecked), (None, Vec::new()), "{first:?}");
    }
}
