//! Pseudocode for Multi-Paxos. A node becomes leader by running phase 1 of Paxos once for all log slots, and then runs
//! phase 2 for each command.
//!
//! `b` and `bal` are ballots, `s` is a slot, `c` a command and `E` a set of entries. `chosen` is the sender's last
//! executed slot. The "window" limits how many slots are in progress. "Ours" marks a departure from the cited source.
//! `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Lamport, Paxos Made Simple, 2001; van Renesse and Altinbuken, Paxos Made Moderately Complex (PMMC), 2015",
    uses: [crate::protocol::growing_timeouts::rule::PSEUDOCODE];

    [Assumption] {
        "Nodes":
            "There are n, numbered from 0, and each is proposer, acceptor and replica. They may crash and restart. A \
             majority is more than n/2.";
        "Links": "may lose, duplicate, delay and reorder messages. The receiver knows the sender.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write.";
        "Ballots": "Node i owns the numbers n + i, 2n + i, 3n + i, and so on. “none” is lower than every ballot.";
        "Slots": "are numbered from 1. An entry is a slot with a ballot and a command.";
        "A single node":
            "is its own majority. It tests each count as soon as it has counted itself.";
        "Bookkeeping":
            "Besides the state below, a node keeps in memory how often it has given up a ballot since it last led or \
             heard a leader. A leader keeps \
             the commands that wait for a slot, and the nodes that have answered since its last timeout. All are \
             0 or empty at first.";
    }
    [Durable] {
        "maxBal = none": "the highest ballot that I have promised, for all slots";
        "accepted = []": "for each slot, the ballot and the command that I accepted last; a slot can be empty";
        "snapshot" [With("snapshot_every")]: "replaces the first slots";
        "disk": "“lost” if this disk replaces a lost one";
    }
    [Volatile] {
        "role = replica": "replica, proposer (in phase 1) or leader; learner after the loss of the disk";
        "slot_out = 1":
            "the next slot to execute; all earlier ones are chosen. Every write to the disk takes a copy of it \
             along.";
        "leader = none": "the leader that I heard last";
        "seen = none": "the highest ballot that I have seen";
        "ballot": "proposer and leader: my own ballot";
        "promises": "proposer: the nodes that have promised it";
        "reports": "proposer: for each slot, the reported entry with the highest ballot";
        "slot_in": "leader: the next free slot";
        "acceptors": "leader: for each open slot, the nodes that have accepted it in my ballot";
    }
    [Message] {
        "Prepare(bal, first)": "asks for a promise, and for the entries from slot first on";
        "Promise(bal, chosen, accepted, snapshot)":
            "promises bal, with those entries. In every message, chosen is the sender's slot_out − 1. A snapshot is \
             included only if it replaces slots that the receiver needs.";
        "Accept(bal, slot, val, chosen)": "proposes the command val for a slot";
        "Accepted(bal, slot)": "the sender has accepted that proposal";
        "Nack(bal, maxBal)": "refuses bal, and names the sender's promise";
        "Heartbeat(bal, chosen)": "the leader of bal is alive";
        "Alive(bal, chosen, lacks)":
            "answers a Heartbeat; lacks says that the sender has executed less than the leader";
        "Decision(bal, chosen, decided, snapshot)": "decided holds the entries of chosen slots that the receiver lacks";
    }

    Core, "Phase 1a, once for all slots: on election timeout", "§3" {
        "b ← a ballot of mine above seen and maxBal"
        "maxBal ← b; write it to disk"
        "role ← proposer; leader ← none"
        "ballot, seen ← b; promises ← {me}; reports ← []"
            NEW_BALLOT: "I choose ballot {0}; the highest that I had seen was {1}";
            NO_BALLOT_LEFT: "there is no higher ballot";
        "send Prepare(b, slot_out) to all others"
        "on further timeouts: repeat only that"
            PREPARE: "I ask for promises for ballot {0}, for all slots from {1} on";
            REPEAT_PREPARE: "only {0} promised ballot {1} so far: I ask the others again";
    }
    Core, "Acceptor, phase 1b: on Prepare(b, first)", "§2.2, §2.5, §3" {
        "if b < maxBal: answer Nack(b, maxBal); stop"
            REFUSE_PREPARE: "refused: ballot {0} is lower than my promise, {1}";
        "if b > maxBal:"
        "  give up my ballot; leader ← none"
        "  maxBal ← b // one promise for all slots"
            PROMISE: "promised: ballot {0} is not lower than my previous promise, {1}";
        "write maxBal to disk"
            WRITE_PROMISE: "promise {0} goes to the disk first";
            VOLATILE_PROMISE in "volatile-promise": "skipped: a crash will erase promise {0}";
        "E ← my chosen entries from slot first on"
            REPORT_CHOSEN: "I report slots {0} to {1} as chosen";
            OMIT_CHOSEN in "promise-omits-chosen": "skipped: I say nothing about the chosen slots {0} to {1}";
        "add my other entries from slot first on to E"
        "answer Promise(b, slot_out − 1, E)"
            REPORT_ACCEPTED: "the report begins at slot {0}; my log ends at slot {1}";
    }
    Core, "On Promise(b, chosen, E)", "§3" {
        "if role ≠ proposer or b ≠ ballot: stop"
            STALE_PROMISE: "not counted: I am no longer collecting promises for ballot {0}";
        "while slot_out ≤ chosen and E has that slot: // ours"
        "  if my command there differs:"
        "    accepted[slot_out] ← E[slot_out]"
        "  execute(slot_out)"
            LEARN_FROM_PROMISE: "{0} knows the slots up to {1} to be chosen";
        "add the sender to promises"
        "for each slot s ≥ slot_out in E:"
        "  if E[s] has a higher ballot: reports[s] ← E[s]"
            COUNT_PROMISE: "{0} promised ballot {1}; a majority is {2}";
        "if promises is no majority: stop"
        "merge accepted into reports in the same way"
        "role ← leader; leader ← me; send Heartbeat"
        "slot_in ← slot_out; acceptors ← []"
        "for each slot s from slot_out to the last report:"
            LEAD: "I lead ballot {0}";
        "  if reports has s: propose(its command)"
            PROPOSE_AGAIN: "slot {0} must get {1}, which was accepted in ballot {2}";
        "  else: propose(no-op)"
            FILL_GAP: "no promise reports a command for slot {0}: it gets a no-op";
            LEAVE_GAP in "gap-not-filled": "skipped: slot {0} stays empty";
    }
    Core, "Phase 2a: propose(c), also on a client's command c", "§3" {
        "if role ≠ leader: redirect the client; stop"
            REDIRECT: "I do not lead; as far as I know, the leader is {0}";
        "if c is a client's: wait for room in the window"
        "s ← slot_in; slot_in ← s + 1"
        "accepted[s] ← (ballot, c); write it to disk"
        "acceptors[s] ← {me}"
        "send Accept(ballot, s, c, slot_out − 1) to the others"
            PROPOSE: "I propose {0} for slot {1} in ballot {2}";
            WINDOW_FULL: "{0} cannot have a slot yet: {1} slots are open";
    }
    Core, "Acceptor, phase 2b: on Accept(b, s, c, chosen) or Heartbeat(b, chosen)", "§2.2, §2.5" {
        "if b < maxBal: answer Nack(b, maxBal); stop"
            REFUSE_LEADER: "refused: ballot {0} is lower than my promise, {1}";
        "role ← replica; leader ← the sender"
        "restart the election timer // random timeout"
            FOLLOW: "{0} is my leader";
        "if it is an Accept:"
        "  maxBal ← b; accepted[s] ← (b, c)"
            ACCEPT: "accepted {0} for slot {1}: ballot {2} is not lower than my promise, {3}";
        "  write both to disk; answer Accepted(b, s)"
            WRITE_ACCEPTED: "the answer waits until slot {0} is on the disk";
            ANSWER_EARLY in "accept-without-persist": "skipped: I answer before slot {0} is on the disk";
        "while slot_out ≤ chosen"
        "    and accepted[slot_out] has ballot b:"
        "  execute(slot_out)"
            LEARN: "the leader knows slots up to {0} to be chosen, and I have them from ballot {1} up to slot {2}";
    }
    Core, "On Accepted(b, s)", "§2.3" {
        "if role ≠ leader or b ≠ ballot: stop"
            STALE_ANSWER: "ignored: I do not lead ballot {0}";
        "if s < slot_out: stop"
        "add the sender to acceptors[s]"
        "if acceptors[s] is a majority: execute(s)"
            COUNT_ACCEPTOR: "{0} accepted slot {1}; a majority is {2}";
            ALREADY_CHOSEN: "nothing new: slot {0} is already chosen";
    }
    Core, "Replica: execute(s), for a chosen slot s", "§3; PMMC §2" {
        "wait until slot_out = s"
            WAIT_FOR_GAP: "slot {0} is chosen, but it must wait for slot {1}";
            SKIP_GAP in "gap-skipped": "skipped: I execute slot {0} without waiting for slot {1}";
        "if an earlier slot had its command:"
        "  treat it as a no-op"
            PASS_OVER_REPEAT: "slot {0} repeats {1} of slot {2}: it has no effect";
            EXECUTE_AGAIN in "executes-twice": "skipped: slot {0} repeats {1} of slot {2}, and I execute it again";
        "apply the command of accepted[s]"
        "slot_out ← s + 1"
            EXECUTE: "I had executed up to slot {0}, and now execute up to slot {1}";
    }
    Core, "On Nack(b, b′), and to give up my ballot", "§2.2, §2.4" {
        "if it is a Nack, and b ≠ ballot or b′ ≤ b: stop"
            STALE_NACK: "ignored: ballot {0} is no longer my ballot";
        "role ← replica; leader ← none"
        "lengthen my election timeout"
            GIVE_UP: "I give up ballot {0}, because I have seen ballot {1}";
    }

    Extension("snapshot_every"), "Snapshots", "" {
        "after enough executed slots:"
        "  snapshot ← my state"
        "  delete its slots from accepted"
            COMPACT: "a snapshot replaces my log up to slot {0}";
        "on a snapshot that includes slot_out:"
        "  snapshot ← it; load it"
        "  delete its slots from accepted"
        "  slot_out ← the slot after them"
            INSTALL_SNAPSHOT: "the snapshot reaches slot {0}, and I had executed up to slot {1}";
    }

    Detail, "On start", "§2.2, §2.5" {
        "read the disk; seen ← maxBal; role ← replica"
        "slot_out ← its copy on disk"
        "apply all earlier slots again"
        "start the election timer"
            START: "maxBal is {0}, and my log ends at slot {1}";
        "if the disk was lost: // ours"
        "  never promise, accept or lead again"
            DISK_LOST: "no vote: I have lost my disk, and with it my promises";
            VOTE_WITHOUT_DISK in "wiped-votes": "skipped: I vote, although I have lost my promises";
    }
    Detail, "On every message, first", "" {
        "seen ← max(seen, the ballots in the message)"
            SEE_BALLOT: "the highest ballot that I have seen is now {0}";
    }
    Detail, "Heartbeats", "" {
        "leader, on its timer:"
        "  send Heartbeat(ballot, slot_out − 1) to the others"
        "  repeat each Accept that lacks an answer"
            HEARTBEAT: "I still lead ballot {0}, and know the slots up to {1} to be chosen";
            NOT_THE_LEADER: "ignored: I no longer lead";
        "after Heartbeat(b, chosen):"
        "  answer Alive(b, slot_out − 1, slot_out ≤ chosen)"
            ANSWER_HEARTBEAT: "I have executed up to slot {0}";
        "leader, on Alive(ballot, chosen, lacks):"
        "  E ← my executed entries after chosen"
        "  if lacks: answer Decision(ballot, slot_out − 1, E)"
            FOLLOWER_ALIVE: "{0} follows me";
            SEND_DECISION: "{0} has executed only up to slot {1}, and I up to slot {2}";
        "leader, if no majority answers within a timeout:"
        "  role ← replica; leader ← none"
            QUORUM_ANSWERS: "I go on leading: besides myself I have heard from {0}; a majority is {1}";
            QUORUM_SILENT: "I step down: besides myself I have heard from {0}; a majority is {1}";
    }
    Detail, "On Decision(b, chosen, E)", "" {
        "if b < maxBal and I lead: stop"
        "if b ≥ maxBal: follow the sender; maxBal ← b"
        "while slot_out ≤ chosen and E has that slot:"
        "  if my command there differs:"
        "    accepted[slot_out] ← E[slot_out]"
        "  execute(slot_out)"
            TAKE_DECISION: "{0} knows the slots up to {1} to be chosen";
            STALE_DECISION: "ignored: ballot {0} is older than the one that I lead";
    }
}
