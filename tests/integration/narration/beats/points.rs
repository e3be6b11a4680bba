//! Checks that each shipped scenario reaches its point, the beat (narrated step) that it exists to show, within a few
//! presses of the Next button.

use crate::beats::{narrate, opened};
use consensus_narration::beats::{self, BeatClaim};
use consensus_simulation::scenario::library;

const MAX_PRESSES: usize = 15;

/// The name of the beat that shows the point, for each scenario that violates nothing.
const POINTS: &[(&str, &str)] = &[
    ("raft-first-run", "n4 commits"),
    ("raft-election", "n1 leads"),
    ("raft-replication", "n1 commits"),
    ("paxos-two-phases", "decides “red”"),
    ("ben-or-log-one-epoch", "commits"),
    ("pbft-normal-case", "commits"),
    ("pbft-view-change", "commits"),
    ("raft-two-leaders", "n3 commits"),
    ("raft-split-brain", "n4 steps down"),
    ("raft-no-quorum", "more attempts to lead fail"),
    ("raft-quorum-back", "leads"),
    ("raft-figure-7", "remove entries"),
    ("raft-figure-8", "n1 and n2 remove entries"),
    ("zab-first-run", "n4 commits"),
    ("zab-epochs", "n4 removes entries"),
    ("vr-first-run", "n0 commits"),
    ("vr-view-change", "n1 leads"),
    ("paxos-one-value", "decides “blue”"),
    ("paxos-duel", "more attempts fail"),
    ("paxos-duel-resolved", "decides “red”"),
    ("paxos-adversary", "n1 and n2 say no to n0"),
    ("multi-paxos-first-run", "n2 commits"),
    ("multi-paxos-gap-filled", "n1 commits “three”"),
    ("storm-raft", "n3 leads"),
    ("storm-multi-paxos", "n3 leads"),
    ("storm-zab", "n3 leads"),
    ("storm-vr", "n1 leads"),
    ("best-effort-crash", "n0 has crashed"),
    ("reliable-relay", "n2 delivers “red”"),
    ("fifo-overtaken", "n2 holds “second” back"),
    ("fifo-two-orders", "deliver “b”"),
    ("sequencer-one-order", "deliver “b”"),
    ("fifo-reply", "n2 delivers “reply”"),
    ("causal-reply", "n2 delivers “reply”"),
    ("sequencer-dies", "the run ends"),
    ("lamport-one-order", "deliver"),
    ("lamport-one-crash", "the run ends"),
    ("floodset-log-last-survivor", "commits"),
    ("ben-or-log-adversary", "commits"),
    ("pbft-first-run", "commits"),
    ("pbft-lying-primary", "n1 leads"),
    ("floodset-rounds", "n3 decides"),
    ("ben-or-coin", "decides 1"),
    ("outages/cloudflare-2020", "n2 steps down"),
    ("outages/github-2018", "n4 leads"),
    ("outages/bonsai-four-nodes", "more attempts to lead fail"),
    ("partial/quorum-loss-raft", "n2 leads"),
    ("partial/quorum-loss-raft-without-pre-vote", "n2 leads"),
    ("partial/quorum-loss-raft-without-check-quorum", "more attempts to lead fail"),
    ("partial/quorum-loss-raft-without-both", "n2 leads"),
    ("partial/quorum-loss-multi-paxos", "n2 leads"),
    ("partial/quorum-loss-zab", "n2 leads"),
    ("partial/quorum-loss-vr", "more view changes fail"),
    ("partial/constrained-election-raft", "no to n2"),
    ("partial/constrained-election-raft-without-pre-vote", "no to n2"),
    ("partial/constrained-election-raft-without-check-quorum", "more attempts to lead fail"),
    ("partial/constrained-election-raft-without-both", "more candidacies fail"),
    ("partial/constrained-election-multi-paxos", "n2 leads"),
    ("partial/constrained-election-zab", "n2 leads"),
    ("partial/constrained-election-vr", "more view changes fail"),
    ("partial/chained-raft", "n2 says no to n0"),
    ("partial/chained-raft-without-pre-vote", "n2 says no to n0"),
    ("partial/chained-raft-without-check-quorum", "n2 says no to n0"),
    ("partial/chained-raft-without-both", "n1 steps down"),
    ("partial/chained-multi-paxos", "n0 leads"),
    ("partial/chained-zab", "n1 votes for itself"),
    ("partial/chained-vr", "n1 leads"),
    // These variants stall.
    ("ben-or-fall-silent", "the run ends"),
    ("ben-or-global-coin", "the shared coin shows"),
    ("ben-or-half-may-fail", "more rounds begin"),
    ("ben-or-log-wait-for-all", "the run ends"),
    ("causal-tick-on-delivery", "hold “answer” back"),
    ("lamport-no-acknowledgements", "the run ends"),
    ("multi-paxos-gap-not-filled", "the run is idle"),
    ("paxos-id-first", "more attempts fail"),
    ("paxos-no-backoff", "more attempts fail"),
    ("raft-no-pre-vote", "more candidacies fail"),
    ("reliable-no-relay", "the run is idle"),
    ("zab-commit-ld-echoes", "the run is idle"),
];

#[test]
fn every_scenario_comes_to_its_point_within_15_presses() {
    let mut late = Vec::new();
    for shipped in library::all().chain(library::BUGS) {
        let beats = narrate(&opened(shipped.stem), 3000);
        let name = POINTS.iter().find(|(stem, _)| *stem == shipped.stem).map_or("is violated", |(_, name)| *name);
        let presses = beats.iter().position(|beat| beat.name.contains(name)).map(|index| index + 1);
        if presses.is_none_or(|presses| presses > MAX_PRESSES) {
            let names: Vec<&str> = beats.iter().take(20).map(|beat| beat.name.as_str()).collect();
            late.push(format!("{}: “{name}” after {presses:?}: {}", shipped.stem, names.join(" | ")));
        }
    }
    assert!(late.is_empty(), "{late:#?}");
}

#[test]
fn the_point_of_a_broken_variant_is_its_violation_wherever_the_cursor_is() {
    let mut session = opened("raft-vote-ignores-log");
    let (point, beats) = (beats::point(&session), narrate(&session, 3000));
    let violation = beats.iter().rfind(|beat| matches!(beat.claim, BeatClaim::Violated { .. })).unwrap();
    assert_eq!(point, session.world().events()..violation.events.end);
    session.run();
    assert_eq!(beats::point(&session), point);
}
