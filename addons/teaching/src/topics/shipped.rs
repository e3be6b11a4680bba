//! Assigns topics to the scenarios and challenges that ship with the playground. The tables add to the topics that the
//! parent module infers from a scenario's protocol and settings.

use super::{CLIENTS, COMMITTING, ELECTIONS, FLP, LEADER_CHANGE, NETWORKS, PAXOS, QUORUMS, RECOVERY, Topic};

/// The names of each topic's scenarios, separated by spaces. A trailing `*` matches any suffix.
const SCENARIOS: &[(Topic, &str)] = &[
    (NETWORKS, "floodset-outside paxos-adversary storm-* outages/clock-step raft-lease-ignores-drift"),
    (
        QUORUMS,
        "raft-two-leaders raft-split-brain raft-no-quorum raft-quorum-back outages/github-2018 \
         outages/bonsai-four-nodes partial/quorum-loss-* ben-or-half-may-fail ben-or-majority-of-received \
         paxos-count-* paxos-decide-on-one raft-change-before-commit vr-count-messages \
         raft-lying-leader pbft-too-* pbft-majority-quorum pbft-quorum-of-2f",
    ),
    (
        ELECTIONS,
        "raft-first-run raft-election raft-two-leaders zab-first-run outages/cloudflare-2020 partial/* \
         raft-no-pre-vote raft-volatile-term-and-vote raft-vote-ignores-log zab-promise-twice",
    ),
    (
        RECOVERY,
        "raft-quorum-back vr-published-flaw multi-paxos-accept-without-persist multi-paxos-volatile-promise \
         multi-paxos-wiped-votes paxos-promise-without-persist paxos-volatile-round raft-acknowledge-before-fsync \
         raft-entries-before-term raft-volatile-term-and-vote sequencer-restart-numbers vr-any-nonce vr-as-published \
         vr-one-exchange zab-ack-ld-before-fsync zab-epoch-before-history",
    ),
    (
        PAXOS,
        "multi-paxos-first-run multi-paxos-gap-filled multi-paxos-promise-omits-chosen multi-paxos-volatile-promise",
    ),
    (FLP, "paxos-duel* paxos-no-backoff"),
    (
        COMMITTING,
        "raft-first-run raft-replication raft-figure-* vr-first-run zab-first-run zab-epochs multi-paxos-gap-* \
         raft-acknowledge-before-fsync raft-commit-* raft-count-old-answers raft-truncate-unconditionally \
         vr-count-messages zab-broadcast-unsynced zab-commit-ld-echoes zab-propose-to-synced",
    ),
    (
        LEADER_CHANGE,
        "raft-figure-* zab-epochs vr-view-change vr-published-flaw multi-paxos-first-run multi-paxos-gap-filled \
         storm-* multi-paxos-gap-not-filled multi-paxos-promise-omits-chosen vr-answers-old-primary vr-longest-log \
         vr-one-exchange vr-truncate-on-get-state zab-broadcast-unsynced zab-epoch-before-history zab-history-by-zxid \
         zab-hole-in-diff zab-keep-tail pbft-view-change pbft-lying-primary pbft-no-commit-round \
         pbft-ignore-certificates",
    ),
    (
        CLIENTS,
        "raft-split-brain outages/clock-step outages/github-2018 multi-paxos-executes-twice raft-lease-ignores-drift \
         sequencer-sequenced-twice",
    ),
];

/// The ids of each topic's challenges, separated by spaces. A challenge on a deliberately broken protocol variant also
/// inherits the topics of the scenario that demonstrates the bug.
const CHALLENGES: &[(Topic, &str)] = &[
    (NETWORKS, "unseat-a-leader alive-but-silent one-slow-node after-the-storm nobody-leads"),
    (
        QUORUMS,
        "stopped-without-a-crash two-leaders-at-once two-leaders-in-one-term two-decisions-in-paxos \
         one-crash-too-many left-out-but-not-lost",
    ),
    (
        ELECTIONS,
        "unseat-a-leader nobody-leads elected-with-a-shorter-log winner-of-term-4 two-leaders-at-once \
         two-leaders-in-one-term elected-without-the-write",
    ),
    (RECOVERY, "all-up-and-stuck"),
    (FLP, "twenty-ballots-no-decision both-still-possible two-of-three-after-a-crash"),
    (COMMITTING, "gap-in-the-log majority-has-it-and-loses-it write-that-disappears elected-without-the-write"),
    (LEADER_CHANGE, "gap-in-the-log write-that-disappears first-and-last-back"),
    (CLIENTS, "done-without-an-answer"),
];

/// Returns whether the scenario `name` is listed under `topic`.
pub(crate) fn has_scenario(topic: &Topic, name: &str) -> bool {
    is_listed(SCENARIOS, topic, name)
}

/// Returns whether the challenge `id` is listed under `topic`.
pub(crate) fn has_challenge(topic: &Topic, id: &str) -> bool {
    is_listed(CHALLENGES, topic, id)
}

fn is_listed(table: &[(Topic, &str)], topic: &Topic, name: &str) -> bool {
    let mut patterns = table.iter().filter(|(row_topic, _)| row_topic == topic).flat_map(|(_, names)| names.split(' '));
    patterns.any(|pattern| matches(pattern, name))
}

fn matches(pattern: &str, name: &str) -> bool {
    pattern.strip_suffix('*').map_or(pattern == name, |prefix| name.starts_with(prefix))
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_simulation::scenario::library;

    #[test]
    fn the_tables_name_only_what_is_shipped() {
        for pattern in SCENARIOS.iter().flat_map(|(_, names)| names.split(' ')) {
            assert!(library::all().chain(library::BUGS).any(|shipped| matches(pattern, shipped.stem)), "{pattern}");
        }
        for id in CHALLENGES.iter().flat_map(|(_, ids)| ids.split(' ')) {
            let file = format!("{}/../../www/challenges/{id}.json", env!("CARGO_MANIFEST_DIR"));
            assert!(std::fs::exists(file).unwrap(), "{id}");
        }
    }
}
