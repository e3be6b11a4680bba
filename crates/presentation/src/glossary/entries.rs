//! The entries of the glossary. `docs/glossary.md` is generated from them.
//!
//! `Entry::new` takes a section, an id, the term and its definition. `forms` lists the spellings that are linked to the
//! entry in the page's text. `only_near` restricts those links to texts that contain one of the given words. `page`
//! refers to the manual, and `not_simulated` cites the paper on a technique that the playground lacks.

use super::Entry;
use super::Section::{Broadcast, Logs, Networks, OneValue, Properties, Protocols, Runs, Testing};

/// Words that indicate that a text is about Paxos.
const PAXOS_CONTEXT: &[&str] = &["paxos", "ballot", "proposer", "acceptor", "accepted"];

/// The part of the manual that maps "chosen" and "committed" to the terms of each paper.
const STATUS_TABLE: &str = "glossary.md#stored-chosen-committed";

/// All entries, section by section, and then the techniques that are not simulated.
pub const ENTRIES: &[Entry] = &[
    Entry::new(
        Runs,
        "run",
        "Run",
        "Everything that happens in a cluster from its start to its end. It happens in virtual time, which does not \
         depend on the speed of your computer.",
    ),
    Entry::new(
        Runs,
        "event",
        "Event",
        "One step of a run, such as the arrival of a message, a timeout, a client request or a crash. Events are \
         numbered from 0.",
    ),
    Entry::new(
        Runs,
        "stage",
        "Stage",
        "The moving picture of a run on the page. The nodes form a ring with their links, and each has a row with its log.",
    )
    .forms(&["stage"]),
    Entry::new(
        Runs,
        "scenario",
        "Scenario",
        "A JSON file that describes a run: the protocol, the number of nodes, the network, the clients and the \
         faults.",
    )
    .page("File formats", "file-formats.md#scenario"),
    Entry::new(Runs, "script", "Script", "The part of a scenario that lists faults and client requests in order."),
    Entry::new(
        Runs,
        "seed",
        "Seed",
        "The number from which all random choices of a run are computed. The same scenario with the same seed \
         always gives the same run.",
    )
    .forms(&["seed", "seeds"]),
    Entry::new(Runs, "trace", "Trace", "The sequence of all events of a run."),
    Entry::new(
        Runs,
        "recording",
        "Recording",
        "A scenario, all changes that a user made while it ran, and the event at which the user stopped. Opening a \
         recording repeats the run.",
    ),
    Entry::new(
        Runs,
        "link",
        "Link",
        "A web address that contains a recording. In the description of a network, a link is the connection from \
         one node to another.",
    ),
    Entry::new(Networks, "node", "Node", "One computer of the cluster. Nodes are called n0, n1, n2 and so on."),
    Entry::new(
        Networks,
        "correct",
        "Correct node",
        "A node that never crashes. Where nodes can restart, it is a node that eventually stays up.",
    )
    .forms(&["correct node", "correct nodes", "correct majority"]),
    Entry::new(
        Networks,
        "delta",
        "Δ (delta)",
        "The bound on delays: the longest time that a message may take. It always holds in a synchronous network, \
         and from GST on in a partially synchronous one.",
    )
    .forms(&["Δ"]),
    Entry::new(
        Networks,
        "gst",
        "GST (global stabilisation time)",
        "The moment from which every message between correct nodes arrives within Δ. No node can tell whether GST \
         has come: if a link is cut or a message is late afterwards, that moment was not GST.",
    )
    .forms(&["GST", "global stabilisation time"]),
    Entry::new(
        Networks,
        "synchronous",
        "Synchronous network",
        "Every message arrives within Δ, and the nodes know Δ. Steps take bounded time and clock drift is bounded, \
         so a message that fails to arrive in time proves a crash.",
    )
    .forms(&["synchronous", "synchrony"]),
    Entry::new(
        Networks,
        "partially-synchronous",
        "Partially synchronous network",
        "Before GST, messages may be lost and delays have no bound. After GST, every message arrives within Δ. The \
         nodes do not know when GST comes, so a timeout never proves a crash. In a second form of this model, Δ always \
         holds, but the nodes do not know it.",
    )
    .forms(&["partially synchronous", "partial synchrony"]),
    Entry::new(
        Networks,
        "asynchronous",
        "Asynchronous network",
        "Every message between correct nodes arrives eventually, but delays and the speeds of nodes have no bound. \
         A node cannot tell a slow node from a crashed one, however long it waits.",
    )
    .forms(&["asynchronous", "asynchrony"]),
    Entry::new(
        Networks,
        "clock-drift",
        "Clock drift",
        "The difference between the rate of a node's clock and real time. Where drift is bounded, a node can \
         measure a duration up to a known error.",
    )
    .forms(&["clock drift", "drift", "drifts"]),
    Entry::new(
        Networks,
        "timeout",
        "Timeout",
        "The time for which a node waits for a message before it acts without it. Unless the network is \
         synchronous, the sender may merely be slow.",
    )
    .forms(&["timeout", "timeouts"]),
    Entry::new(
        Networks,
        "scheduler",
        "Scheduler",
        "The part of the simulator that chooses which message arrives next. The choice is random, made by the user, \
         or made by an adversary.",
    )
    .forms(&["scheduler"]),
    Entry::new(
        Networks,
        "adversary",
        "Adversary",
        "A scheduler that loses no message, but chooses delays and the order of arrival to prevent progress.",
    )
    .forms(&["adversary"]),
    Entry::new(
        Networks,
        "crash",
        "Crash",
        "The node stops and loses its memory. After a restart it continues with what is on its disk.",
    ),
    Entry::new(
        Networks,
        "crash-stop",
        "Crash-stop",
        "The fault model in which a crashed node never takes another step.",
    )
    .forms(&["crash-stop"]),
    Entry::new(
        Networks,
        "crash-recovery",
        "Crash-recovery",
        "The fault model in which a crashed node may restart. It has lost its memory and keeps only what it had \
         written to its disk.",
    )
    .forms(&["crash-recovery"]),
    Entry::new(
        Networks,
        "byzantine",
        "Byzantine fault",
        "A fault in which a node may do anything: stay silent, send false messages, or tell different nodes \
         different things. A node that follows the protocol is called honest.",
    )
    .forms(&["Byzantine"]),
    Entry::new(
        Networks,
        "two-faced",
        "Equivocation",
        "A Byzantine node equivocates when it tells different nodes different things. Here it runs two copies of \
         the protocol under one name, and each honest node hears only one copy. It can vote twice but forges no message, so it shows only some Byzantine faults.",
    )
    .forms(&["equivocation", "equivocate", "equivocates", "equivocating", "two-faced", "liar", "liars"]),
    Entry::new(
        Networks,
        "fsync",
        "Fsync (stable storage)",
        "The call that waits until a write has reached the disk, so that it survives a crash. A node must wait for \
         it before it sends a vote, a promise or an acknowledgement that relies on the write.",
    )
    .forms(&["fsync", "stable storage"]),
    Entry::new(Networks, "pause", "Pause", "The node stops for a while and loses nothing."),
    Entry::new(
        Networks,
        "partition",
        "Partition",
        "The network is divided into groups of nodes, and no message passes between the groups. Such a message is \
         lost, or waits until the partition heals.",
    )
    .forms(&["partition", "partitions", "partitioned"]),
    Entry::new(
        Protocols,
        "variant",
        "Variant",
        "A version of a protocol. The correct variant follows all rules. Each broken variant leaves out one rule, \
         to show what the rule is for.",
    )
    .forms(&["variant", "variants"])
    .page("Broken variants", "broken-variants.md"),
    Entry::new(
        Protocols,
        "majority",
        "Majority",
        "More than half of all nodes of the cluster, crashed ones included: two of three, three of four, three of \
         five. Any two majorities have a node in common. Clusters have an odd size because a fourth or sixth node \
         makes the majority larger, and so tolerates no further crash.",
    )
    .forms(&["majority", "majorities"]),
    Entry::new(
        Protocols,
        "quorum",
        "Quorum",
        "A set of nodes whose answers are enough to elect a leader or to commit. Any two such quorums share a node, \
         so the later quorum can learn what the earlier one did. By default, every majority is a quorum. In \
         PBFT, any two quorums must share an honest node.",
    )
    .forms(&["quorum", "quorums"]),
    Entry::new(
        Protocols,
        "leader",
        "Leader",
        "The node that puts commands in order during an epoch. A node may still act as the leader of an old epoch \
         after a later epoch has a leader.",
    )
    .forms(&["leader", "leaders"]),
    Entry::new(
        Protocols,
        "follower",
        "Follower",
        "A node that copies the log of the leader. It starts or joins an election if it stops hearing from the \
         leader.",
    )
    .forms(&["follower", "followers"]),
    Entry::new(
        Protocols,
        "candidate",
        "Candidate",
        "A node that requests votes to become the leader of a new epoch. It needs the votes of a quorum, its own \
         included.",
    )
    .forms(&["candidate", "candidates"]),
    Entry::new(
        Protocols,
        "election",
        "Election",
        "The choice of a leader for a new epoch. In Raft, a candidate wins with the votes of a majority. If the \
         votes are split so that no candidate wins, a timeout starts another election.",
    ),
    Entry::new(
        Protocols,
        "pre-vote",
        "Pre-vote",
        "An extension of Raft: before a node raises its term, it asks whether a majority would vote for it. Nodes \
         that still hear from a leader refuse. A node that was cut off therefore does not disrupt a working leader.",
    )
    .forms(&["pre-vote", "pre-votes"]),
    Entry::new(
        Protocols,
        "check-quorum",
        "Check quorum",
        "An extension of Raft: a leader steps down if it has not heard from a majority for an election timeout. \
         Otherwise the nodes that still get its heartbeats might never elect a leader that can commit.",
    )
    .forms(&["check quorum", "CheckQuorum"]),
    Entry::new(
        Protocols,
        "heartbeat",
        "Heartbeat",
        "A message that a leader sends at regular intervals to show that it is up, so that the other nodes start no \
         election.",
    )
    .forms(&["heartbeat", "heartbeats"]),
    Entry::new(
        Protocols,
        "epoch",
        "Epoch",
        "A numbered period with at most one leader. Zab calls it an epoch, Raft a term, Paxos a ballot and \
         Viewstamped Replication a view. In FloodSet and Ben-Or, it is a round. In a log without a leader, it is \
         one instance of consensus on the next commands.",
    )
    .forms(&["epoch", "epochs"]),
    Entry::new(
        Protocols,
        "term",
        "Term",
        "Raft's word for an epoch. A term begins with an election and has at most one leader, because a node votes \
         at most once in it. Each entry carries the term in which it was created.",
    )
    .forms(&["term", "terms"])
    .only_near(&[
        "raft",
        "leader",
        "leads",
        "vote",
        "candidate",
        "elect",
        "entry",
        "entries",
        "log",
        "term 1",
        "term 2",
        "term 3",
        "term 4",
    ]),
    Entry::new(
        Protocols,
        "view",
        "View",
        "The word for an epoch in Viewstamped Replication and PBFT. The primary of view v is node v mod n. A view \
         change replaces the primary and carries every chosen entry into the new view.",
    )
    .forms(&["view", "views"])
    .only_near(&["viewstamped", "primary", "replica", "backup", "view change", "view number"]),
    Entry::new(
        Protocols,
        "primary",
        "Primary and backup",
        "The words for leader and follower in Viewstamped Replication and PBFT. Zab also calls its established \
         leader the primary.",
    )
    .forms(&["primary", "backup", "backups"]),
    Entry::new(
        Protocols,
        "split-brain",
        "Split brain",
        "Two nodes act as leader at the same time, typically on two sides of a partition. With quorums, the old \
         leader cannot commit new entries once a quorum has moved to a later epoch.",
    )
    .forms(&["split brain", "split-brain"]),
    Entry::new(
        Protocols,
        "lease",
        "Lease",
        "A period in which a quorum has promised to elect no other leader, so that the leader may answer reads \
         alone. A lease is safe only while clock drift stays within its assumed bound.",
    )
    .forms(&["lease", "leases"]),
    Entry::new(
        Logs,
        "log",
        "Log",
        "The sequence of entries that a node keeps. The logs of two nodes may differ at their ends, but they agree \
         on every committed entry that both hold.",
    )
    .forms(&["log", "logs"]),
    Entry::new(
        Logs,
        "entry",
        "Entry",
        "One element of a log: a command, together with the epoch in which it was written. It is first stored, then \
         chosen, then committed. Different entries can hold the same command, because clients retry.",
    )
    .forms(&["entry", "entries"])
    .only_near(&["log", "commit", "leader", "follower", "term", "primary", "index"]),
    Entry::new(
        Logs,
        "position",
        "Position",
        "The number of an entry in a log, counted from 1. Raft calls it the index, Multi-Paxos the slot and \
         Viewstamped Replication the op-number. A no-op has a position too, so a position can exceed the number of clients’ commands.",
    )
    .forms(&["index", "slot", "slots", "op-number"]),
    Entry::new(
        Logs,
        "stored",
        "Stored",
        "An entry is merely stored while it is in some logs but not chosen. In general, a later leader can still \
         replace it. In Raft, that can happen even if a majority has it.",
    ),
    Entry::new(
        Logs,
        "chosen",
        "Chosen",
        "An entry or a value is chosen once it meets its protocol's quorum condition. It can then no longer be lost, \
         even if no node knows this yet. In Paxos, a quorum must accept it in the same ballot. In Raft, a majority \
         must store it, or a later entry, in that entry's own term.",
    )
    .forms(&["chosen"])
    .only_near(&[
        "paxos", "ballot", "proposer", "acceptor", "accepted", "commit", "entry", "entries", "slot", "majority",
    ])
    .page("Each paper's condition and terms", STATUS_TABLE),
    Entry::new(
        Logs,
        "committed",
        "Committed",
        "An entry is committed once some node knows that it is chosen: that node's commit index covers it. The other \
         nodes learn this later, and each may execute the entry only when it knows. Some papers use this word for \
         what is called chosen here.",
    )
    .forms(&["committed", "commit", "commits", "uncommitted"])
    .page("Each paper's condition and terms", STATUS_TABLE),
    Entry::new(
        Logs,
        "no-op",
        "No-op",
        "A command without effect. A new leader uses it to fill a gap in the log, or to commit a first entry of its \
         own epoch.",
    )
    .forms(&["no-op", "no-ops"]),
    Entry::new(
        Logs,
        "zxid",
        "Zxid",
        "The number of a transaction in Zab: the epoch of the leader that proposed it, and a counter that restarts \
         in every epoch. Zab calls a log a history, and an entry a transaction.",
    )
    .forms(&["zxid", "zxids"]),
    Entry::new(
        Logs,
        "pbft",
        "PBFT (Practical Byzantine Fault Tolerance)",
        "A replicated log for n replicas of which f = ⌊(n − 1) / 3⌋ may be Byzantine. The primary numbers each command, and \
         the replicas vote on it in two rounds. A quorum has ⌊(n + f) / 2⌋ + 1 replicas: three of four, or four of five.",
    )
    .forms(&["PBFT"]),
    Entry::new(
        Logs,
        "prepared",
        "Prepared",
        "In PBFT, a replica is prepared when it has accepted a command for a sequence number, and knows that a quorum \
         has done so in the same view. While at most f replicas are Byzantine, no honest replica can be prepared for another \
         command at that number in that view.",
    )
    .forms(&["prepared"])
    .only_near(&["pbft", "replica"]),
    Entry::new(
        Logs,
        "state-machine-replication",
        "State machine replication",
        "All nodes start in the same state and execute the same deterministic commands in the same order. They \
         therefore pass through the same states and compute the same results.",
    )
    .forms(&["state machine replication", "state machine", "state machines"]),
    Entry::new(
        Logs,
        "exactly-once",
        "Exactly-once execution",
        "A client that gets no answer sends its command again, so the command may enter the log twice. The nodes \
         recognise it by its client and its serial number, execute it once, and repeat the answer.",
    ),
    Entry::new(
        OneValue,
        "consensus",
        "Consensus",
        "Nodes propose values and have to decide one of them. A solution guarantees agreement, validity and \
         termination, and no node decides twice.",
    )
    .forms(&["consensus"]),
    Entry::new(
        OneValue,
        "decided",
        "Decided",
        "A node decides a value when it outputs that value as the result of consensus. A decision is final. In \
         Paxos, a node decides when it learns that a value is chosen.",
    )
    .forms(&["decided", "decide", "decides", "undecided"])
    .only_near(&[
        "decided",
        "value",
        "consensus",
        "protocol",
        "paxos",
        "floodset",
        "ben-or",
        "round",
        "coin",
        "node decides",
    ]),
    Entry::new(
        OneValue,
        "round",
        "Round",
        "One exchange of messages among all nodes. In FloodSet a round lasts a fixed time. In Ben-Or it has two \
         phases, and each phase ends when messages from n − f nodes have arrived.",
    )
    .forms(&["round", "rounds"])
    .only_near(&["floodset", "ben-or", "coin", "crash", "value", "decide"]),
    Entry::new(
        OneValue,
        "ballot",
        "Ballot",
        "One numbered attempt of a Paxos proposer to get a value chosen. Each ballot belongs to one proposer and \
         carries at most one value for each position.",
    )
    .forms(&["ballot", "ballots"]),
    Entry::new(
        OneValue,
        "proposer",
        "Proposer",
        "The role in Paxos that starts ballots. With promises from a quorum, it proposes the value of the highest \
         ballot that they report, or its own value if they report none.",
    )
    .forms(&["proposer", "proposers"]),
    Entry::new(
        OneValue,
        "acceptor",
        "Acceptor",
        "The role in Paxos that promises ballots and accepts values. It writes both to its disk before it answers. \
         Here, every node is an acceptor.",
    )
    .forms(&["acceptor", "acceptors"]),
    Entry::new(
        OneValue,
        "promise",
        "Promise",
        "In Paxos, an acceptor's answer to a ballot: it will accept nothing in any lower ballot. The answer reports \
         the value that the acceptor accepted in its highest ballot so far, if there is one.",
    )
    .forms(&["promise", "promises", "promised"])
    .only_near(PAXOS_CONTEXT),
    Entry::new(
        OneValue,
        "accepted",
        "Accepted",
        "In Paxos, an acceptor accepts the value of a ballot unless it has promised a higher ballot. An accepted \
         value need not be chosen, and a later ballot may replace it.",
    )
    .forms(&["accepted", "acceptance", "acceptances"])
    .only_near(&["paxos", "ballot", "proposer", "acceptor", "chosen", "promise"]),
    Entry::new(
        OneValue,
        "livelock",
        "Livelock",
        "The nodes keep taking steps but make no progress. In Paxos, two proposers can interrupt each other with \
         ever higher ballots. Random pauses make a long livelock unlikely.",
    )
    .forms(&["livelock"]),
    Entry::new(
        OneValue,
        "flp",
        "FLP",
        "The result of Fischer, Lynch and Paterson (1985): in an asynchronous network where even one node may \
         crash, every deterministic protocol that keeps agreement and validity has a run that never decides. Other \
         runs may still decide.",
    )
    .forms(&["FLP"]),
    Entry::new(
        OneValue,
        "coin",
        "Coin",
        "A random choice of a node. In Ben-Or, a node that sees no proposed value tosses a coin for its next \
         estimate. FLP covers only deterministic protocols: with coins, nodes can decide with probability 1.",
    ),
    Entry::new(
        Broadcast,
        "broadcast",
        "Broadcast",
        "Sending one message to all nodes, the sender included. Broadcast protocols differ in which nodes must \
         deliver the message, and in which order.",
    )
    .forms(&["broadcast", "broadcasts"]),
    Entry::new(
        Broadcast,
        "delivered",
        "Delivered",
        "A node delivers a message or a command when it hands it to its application. It may hold a received message \
         back until then. When a scheduler delivers a message in flight, the message merely arrives.",
    )
    .forms(&["delivered", "deliver", "delivers", "delivery"]),
    Entry::new(
        Broadcast,
        "best-effort",
        "Best-effort broadcast",
        "Every correct node delivers the messages of a correct sender. If the sender crashes, some nodes may \
         deliver its message and others not.",
    )
    .forms(&["best-effort broadcast", "best-effort", "best effort"]),
    Entry::new(
        Broadcast,
        "reliable",
        "Reliable broadcast",
        "Best-effort broadcast with agreement: if one correct node delivers a message, every correct node does, \
         even if the sender crashes.",
    )
    .forms(&["reliable broadcast"]),
    Entry::new(
        Broadcast,
        "fifo",
        "FIFO order",
        "First in, first out: a node delivers a message only after all earlier messages of the same sender. \
         Messages of different senders may be delivered in any order.",
    )
    .forms(&["FIFO order", "FIFO broadcast", "FIFO"]),
    Entry::new(
        Broadcast,
        "causal",
        "Causal order",
        "A node delivers a message only after its causal past: all that the sender had broadcast or delivered \
         before, and the causal past of those messages. Causal order implies FIFO order.",
    )
    .forms(&["causal order", "causal broadcast", "causal past", "causal"]),
    Entry::new(
        Broadcast,
        "lamport-clock",
        "Lamport clock",
        "A counter that a node increases at each event and sends with each message. When a message arrives, the node \
         first takes the maximum of its own counter and the message's. If one event happened before another, its clock is smaller. A smaller \
         clock does not prove that: the events may be concurrent.",
    )
    .forms(&["Lamport clock", "Lamport clocks"])
    .page("Logical clocks", "tour.md#logical-clocks"),
    Entry::new(
        Broadcast,
        "vector-clock",
        "Vector clock",
        "One counter for each node. On a message of causal broadcast, it says how many messages of each node the \
         sender had delivered or sent, and so describes the causal past. In the Diagram view, it counts events: one event \
         happened before another exactly if their vectors differ and none of its entries is larger.",
    )
    .forms(&["vector clock", "vector clocks"])
    .page("Logical clocks", "tour.md#logical-clocks"),
    Entry::new(
        Broadcast,
        "total-order",
        "Total order",
        "Any two nodes that both deliver two messages deliver them in the same order. Total order alone implies \
         neither FIFO order nor causal order.",
    )
    .forms(&["total order", "totally ordered"]),
    Entry::new(
        Broadcast,
        "total-order-broadcast",
        "Total order broadcast",
        "Reliable broadcast with total order, also called atomic broadcast. It is equivalent to consensus: a \
         solution to either problem yields a solution to the other.",
    )
    .forms(&["total order broadcast", "atomic broadcast"]),
    Entry::new(
        Broadcast,
        "sequencer",
        "Sequencer",
        "A fixed node that gives every message a number. All nodes deliver in the order of these numbers. While the \
         sequencer is down, new messages get no number.",
    )
    .forms(&["sequencer"]),
    Entry::new(
        Properties,
        "property",
        "Property",
        "A statement that a run satisfies or violates, such as “no two nodes decide different values”.",
    ),
    Entry::new(
        Properties,
        "safety",
        "Safety property",
        "It states that something bad never happens. A violation happens at one event, and nothing later can repair \
         it.",
    )
    .forms(&["safety property", "safety"]),
    Entry::new(
        Properties,
        "liveness",
        "Liveness property",
        "It states that something good happens eventually, such as a decision. Until then, the playground calls the \
         property pending, or stalled if it cannot happen without help.",
    )
    .forms(&["liveness property", "liveness"]),
    Entry::new(
        Properties,
        "agreement",
        "Agreement",
        "In consensus: no two nodes decide different values, which is a safety property. In broadcasts and logs: \
         every correct node eventually delivers what one correct node delivers, which is a liveness property.",
    )
    .forms(&["agreement"]),
    Entry::new(
        Properties,
        "validity",
        "Validity",
        "In consensus: a decided value was proposed by some node. In broadcasts: every correct node eventually \
         delivers what a correct node broadcasts. In logs: a request that its client keeps retrying is eventually \
         delivered.",
    )
    .forms(&["validity"]),
    Entry::new(
        Properties,
        "termination",
        "Termination",
        "Every correct node eventually decides. A randomised protocol such as Ben-Or guarantees this with \
         probability 1.",
    )
    .forms(&["termination"]),
    Entry::new(
        Properties,
        "guarantee",
        "Guarantee",
        "A property that a protocol claims to satisfy. Other properties are monitored too, but violating them \
         is not an error.",
    ),
    Entry::new(
        Properties,
        "assumption",
        "Assumption",
        "A condition under which a protocol keeps its guarantees, such as “at most two nodes crash”. The page shows \
         the assumptions that a run has broken.",
    )
    .forms(&["assumption", "assumptions"]),
    Entry::new(
        Properties,
        "diagnosis",
        "Diagnosis",
        "The reason why a run makes no progress, and the smallest change that would help.",
    ),
    Entry::new(
        Properties,
        "linearizability",
        "Linearizability",
        "The results that the clients see are the same as if every operation had happened on a single copy, at one \
         instant between its request and its response. An operation without a response may take effect at any later \
         time, or never.",
    )
    .forms(&["linearizability", "linearizable"]),
    Entry::new(
        Properties,
        "stale-read",
        "Stale read",
        "A read that returns an old value although a newer write had completed before the read began. It violates \
         linearizability. A replaced leader that answers from its own copy can cause one.",
    )
    .forms(&["stale read", "stale reads"]),
    Entry::new(
        Properties,
        "cap",
        "CAP theorem",
        "If the network may partition, no system can both be linearizable and answer every request that reaches a \
         node that is up (Gilbert and Lynch, 2002).",
    )
    .forms(&["CAP theorem", "CAP"]),
    Entry::new(
        Testing,
        "swarm",
        "Swarm testing",
        "Running many random scenarios with random faults, to find violated properties.",
    ),
    Entry::new(
        Testing,
        "storm",
        "Comparison",
        "The same faults, run on several protocols or networks side by side.",
    ),
    Entry::new(
        Testing,
        "model-checking",
        "Model checking",
        "A search through all possible runs of a small cluster, within stated bounds.",
    )
    .forms(&["model checking", "model checker"])
    .page("Model checking", "model-checking.md"),
    Entry::new(
        Testing,
        "state",
        "State",
        "The memory and disks of all nodes, and the messages in flight, at one moment.",
    ),
    Entry::new(Testing, "bound", "Bound", "A limit on the search, such as the number of crashes."),
    Entry::new(
        Testing,
        "reduction",
        "Reduction",
        "A method that skips states to shorten a search. Most reductions do not change the result. Two are \
         heuristics that can miss a violation, and a result says so if one of them had an effect.",
    )
    .page("Model checking", "model-checking.md"),
    Entry::new(Testing, "counterexample", "Counterexample", "A run that violates a property.")
        .forms(&["counterexample", "counterexamples"]),
    Entry::new(
        Testing,
        "valence",
        "Valence",
        "The set of decisions that are still possible. A state is bivalent if at least two decisions are possible, \
         and univalent if only one is.",
    )
    .forms(&["valence", "bivalent", "univalent"]),
    Entry::new(
        Protocols,
        "two-phase-commit",
        "Two-phase commit (2PC)",
        "A coordinator commits a transaction only if every participant votes yes. Consensus needs only a majority \
         and survives the crash of its leader, but two-phase commit can block until a crashed coordinator returns. \
         Replicating the coordinator by consensus removes that weakness.",
    )
    .not_simulated(
        "Gray and Lamport, “Consensus on Transaction Commit”, 2006",
    ),
    Entry::new(
        Protocols,
        "quorum-reads",
        "Quorum reads and writes",
        "A write waits for W of N replicas and a read for R, as in Dynamo. If R + W > N, every read meets a replica \
         of each completed write. This needs no leader and no consensus, but the overlap alone does not make reads \
         linearizable, and it cannot give compare-and-set.",
    )
    .not_simulated(
        "DeCandia and others, “Dynamo: Amazon’s Highly Available Key-value Store”, 2007",
    ),
    Entry::new(
        Protocols,
        "chain-replication",
        "Chain replication",
        "Writes pass along a chain of replicas from its head to its tail, and the tail answers reads. A chain of f \
         + 1 replicas survives f crashes, but only because a separate service decides which replicas form the \
         chain. That service runs consensus.",
    )
    .not_simulated(
        "van Renesse and Schneider, “Chain Replication for Supporting High Throughput and Availability”, 2004",
    ),
    Entry::new(
        Protocols,
        "epaxos",
        "EPaxos (Egalitarian Paxos)",
        "A variant of Paxos without a fixed leader. Any replica can commit a command, and the replicas agree on an \
         order only for commands that conflict. A command takes one round trip unless a concurrent one conflicts \
         with it.",
    )
    .not_simulated(
        "Moraru, Andersen and Kaminsky, “There Is More Consensus in Egalitarian Parliaments”, 2013",
    ),
    Entry::new(
        Protocols,
        "blockchain",
        "Blockchain",
        "A replicated log of blocks, each with the hash of the previous one, among nodes that may be Byzantine. \
         Some blockchains order their blocks by consensus, with descendants of PBFT. Bitcoin lets any node join and \
         follows the chain with the most proof of work, so a block is final only with high probability.",
    )
    .not_simulated(
        "Nakamoto, “Bitcoin: A Peer-to-Peer Electronic Cash System”, 2008",
    ),
    Entry::new(
        Protocols,
        "crdt",
        "CRDT (conflict-free replicated data type)",
        "A data type whose concurrent updates commute, so that replicas converge without a total order. It needs no \
         consensus, and every replica accepts updates during a partition. In return, reads can be stale, and a \
         limit such as “the balance never falls below 0” needs further coordination.",
    )
    .not_simulated(
        "Shapiro, Preguiça, Baquero and Zawirski, “Conflict-free Replicated Data Types”, 2011",
    ),
];
