//! Pseudocode for a leaderless replicated log. In each epoch, nodes exchange batches of commands, and run Ben-Or's
//! randomised consensus on whether to append each batch.
//!
//! `in` and `out` are votes to include and exclude a batch. Up to `f` of the `n` nodes may be down. `after` is a log
//! index, and "less" is set difference. `asks` requests a status message in reply. "Ours" marks a departure from the
//! cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Ben-Or, Another Advantage of Free Choice, 1983; Attiya and Welch, Distributed Computing, 2004";

    [Assumption] {
        "Nodes": "may crash and restart with their disks. Progress needs n − f of them, and f < n / 2.";
        "Network": "may lose, duplicate, delay and reorder messages. It cannot foresee a coin.";
        "Disk": "survives a crash. All that follows a write in a step waits for that write.";
    }
    [Durable] {
        "epoch = 1": "the first epoch that I do not know to be decided";
        "log = []": "the commands that I have delivered";
        "step = 0": "the number of my last step in this epoch. The disk holds the messages of these steps.";
        "batches = {}": "the nodes whose batches of this epoch I know, each with its commands";
    }
    [Volatile] {
        "pending = {}": "the commands that wait for my next batch";
        "decided = {}": "the nodes on whose batches I have reached a decision in this epoch";
    }
    [Message] {
        "Batch(epoch, batches, commands)": "step 1: the sender's own batch";
        "Echo(epoch, batches, commands)": "step 2: the batches that the sender knows";
        "Union(epoch, batches, commands)": "step 3: the same again, with what the Echos have added";
        "Votes(epoch, batches, round, in, out)": "steps 4, 6, …: the sender's vote on each node's batch";
        "Proposals(epoch, batches, round, in, out)": "steps 5, 7, …: the votes for which the sender has seen a majority";
        "Decided(epoch, after, commands)": "at the end of epoch, these commands follow the position “after”";
        "Status(epoch, step, length, asks)": "where the sender stands, and the length of its log";
    }

    Core, "When step = 0, and I have a command or another node has begun the epoch", "Attiya and Welch §14.3" {
        "batches ← {me: pending}; pending ← {}"
        "next(Batch)"
            BEGIN: "I begin epoch {0}; commands in my batch: {1}";
    }
    Core, "next(message)", "Attiya and Welch §14.3" {
        "step ← step + 1"
        "write the message, with batches, to disk"
        "send it to all, me included"
            SEND: "I take step {0} of epoch {1}";
    }
    Core, "On a message of my step, or of a later one", "Attiya and Welch §14.3" {
        "keep it"
            RECEIVE: "I have step {0} of epoch {1} from {2}";
        "if fewer than n − f sent my step: stop"
            WAIT: "step {0} has come from {1} of the {2} nodes that I need";
            WAIT_FOR_ALL in "wait-for-all": "skipped: {0} batches would do, but I wait for all {1}";
        "add the batches of their messages to batches"
            MERGE: "step {0} has come from {1} nodes; I know the batches of {2}";
        "after Batch: next(Echo)"
        "after Echo: next(Union)"
            PASS_ON: "I pass on the batches of {0}";
        "after Union, for each node i:"
        "  vote[i] ← in if batches has i, else out"
        "  then next(Votes)"
            VOTE: "I vote in: {0}; out: {1}";
            SKIP_VOTE in "no-vote": "skipped: I take the batches of {0} without a vote";
    }
    Core, "Then a round of Ben-Or, on the batch of each node i", "Ben-Or §3" {
        "after Votes:"
        "  if more than n/2 voted v on i: propose v"
        "  else: propose nothing"
        "  then next(Proposals)"
            PROPOSE: "I propose in: {0}; out: {1}";
        "after Proposals:"
        "  if f + 1 proposed v on i:"
        "    add i to decided; vote[i] ← v"
            END_ROUND: "decided so far, in: {0}; out: {1}";
        "  else if any proposed v: vote[i] ← v"
            ADOPT: "on the batch of {0} I adopt {1}, where 1 is “in”";
        "  else: vote[i] ← a coin // ours: out at odds 1/n"
            TOSS: "on the batch of {0} my coin shows {1}, where 1 is “in”";
        "  if decided lacks a node: next(Votes); stop"
        "  end(epoch, the “in” batches by node)"
            DELIVER: "epoch {0} has the batches of {1}";
            DELIVER_AS_ARRIVED in "order-of-arrival": "skipped: epoch {0} has the batches of {1}, as they arrived";
    }
    Core, "end(e, commands)", "our addition" {
        "pending ← pending and batches, less commands"
        "append the new commands to log"
        "epoch ← e + 1; step ← 0"
        "batches ← {}; decided ← {}"
        "deliver the new commands"
        "send them to all others as Decided"
            NEXT_EPOCH: "I move on to epoch {0}";
    }
    Core, "On Decided(e, after, commands)", "our addition" {
        "if e < epoch, or after > length of log: stop"
        "end(e, the commands that log lacks)"
            LEARN: "{1} tells me how epoch {0} has ended";
            NO_NEWS: "ignored: what {1} says of epoch {0} is old, or does not continue my log";
    }
    Core, "On a client's command c", "our addition" {
        "if log has c: answer the client again; stop"
            ANSWER_AGAIN: "{0} is already delivered";
        "add c to pending"
            KEEP: "{0} waits for my next batch";
    }

    Detail, "Late and lost messages, and restarts", "" {
        "on a message of an earlier step or epoch:"
        "  add its unknown commands to pending"
            OLD_EPOCH: "epoch {0} is over, and {1} is still in it";
            OLD_STEP: "step {0} of {1} comes after I have moved on";
        "on the timer, for each node that I wait for"
        "    or that may be in another epoch:"
        "  send Status(epoch, step, length of log, true)"
            ASK: "I exchange my status with {0}";
        "on Status(e, s, length, asks):"
        "  if e < epoch:"
        "    answer Decided(epoch − 1, length, the rest)"
        "  if e = epoch: repeat up to 5 steps from s on"
        "  if asks: answer Status"
            REPEAT: "{0} is at step {1} of epoch {2}";
        "on start:"
        "  deliver log again; go on after my last step"
            START: "I am in epoch {0}, after step {1}";
    }
}
