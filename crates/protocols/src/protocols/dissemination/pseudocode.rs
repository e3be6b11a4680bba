//! Pseudocode for the layer that best-effort, reliable, FIFO and causal broadcast share. It numbers, stores and sends
//! messages, and drops duplicates.
//!
//! `origin` is the node that broadcast the payload `m`, and `number` is the origin's sequence number for it. `lsn` is
//! the local sequence number. "The links repeat" means that the link layer retransmits the messages in its set
//! `unacked`. "Ours" marks a departure from the cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011",
    uses: [crate::protocols::links::pseudocode::PSEUDOCODE];

    [Assumption] {
        "Messages":
            "The disk lists all that I have broadcast or received, in that order. The state on the disk follows from \
             this list.";
    }
    [Durable] {
        "lsn = 0": "the number of my last own message";
        "seen = [0, …]": "for each origin, the numbers of its messages that I have had";
        "delivered = 0": "how many messages I have delivered";
    }

    Core, "On a request to broadcast m", "Algorithm 3.1" {
        "if the client repeats itself: stop"
        "lsn ← lsn + 1; add (me, lsn) to seen"
        "write m to disk // ours"
        "send Data(me, lsn, m) to all others"
            BROADCAST: "{0} is my message {1}";
            REPEATED_REQUEST: "ignored: I have already broadcast {0}";
    }
    Core, "On a message (origin, number, m) from another node", "§2.4, Algorithm 3.3" {
        "if seen has (origin, number): stop"
            DUPLICATE: "ignored: I already have {0}, message {1} of {2}";
        "add (origin, number) to seen"
        "write m to disk // ours"
            RECEIVE: "{0}, message {1} of {2}, is new to me";
    }

    Detail, "On start", "" {
        "handle the messages on disk again, in order"
        "if the links repeat:"
        "  add my sends to unacked, by their old numbers"
            START: "messages on my disk: {0}";
    }
}

/// The pseudocode for relaying, used by reliable broadcast and the broadcasts that build on it.
pub mod relay {
    crate::pseudocode! {
        source: "Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011",
        uses: [super::PSEUDOCODE];

        Core, "On a new message m of another node", "Algorithm 3.3" {
            "send it to all others as Relay"
                RELAY: "I pass {0} on";
                NO_RELAY in "no-relay": "skipped: I do not pass {0} on";
        }
    }
}
