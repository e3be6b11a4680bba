//! Pseudocode for causal broadcast. A node holds a message back until it has delivered all messages that causally
//! precede it.
//!
//! `VT` is the node's vector clock, and `VT(m)` is the vector timestamp of `m`. CBCAST is the cited causal broadcast
//! protocol. `origin` is the node that broadcast the payload `m`, and `number` is the origin's sequence number for it.
//! `link` is a separate sequence number, which the link layer uses for acknowledgements. `delivered` counts deliveries.
//! `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011, with the \
             timestamps of CBCAST (Birman, Schiper and Stephenson, 1991)",
    uses: [crate::protocols::dissemination::pseudocode::relay::PSEUDOCODE];

    [Durable] {
        "VT = [0, …]": "for each origin, how many of its messages I have delivered";
        "pending = {}": "the messages that wait for their causes";
    }
    [Message] {
        "Data(origin, number, m, VT, link)":
            "m is message number of origin; link is its number on the sender's links; VT is its timestamp, VT(m)";
        "Relay(origin, number, m, VT, link)": "a Data that another node passes on";
    }

    Core, "To stamp a message m that I broadcast", "CBCAST, rule 1" {
        "VT(m) ← VT; VT(m)[me] ← VT[me] + 1"
            STAMP: "{0} carries VT = {1}";
    }
    Core, "On every new message m of origin s, my own included", "Algorithm 3.15; CBCAST, rules 2 and 3" {
        "if VT(m)[s] > VT[s] + 1: add m to pending; stop"
            WAIT_FOR_SENDER: "{0} must wait: it has VT = {1} and I have {2}, so an earlier message of {3} comes first";
        "if VT(m)[k] > VT[k] for some k ≠ s:"
        "  add m to pending; stop"
            WAIT_FOR_CAUSE: "{0} must wait: it has VT = {1} and I have {2}, so a message of {3} comes first";
            CAUSE_IGNORED in "sender-entry-only":
                "skipped: {0} has VT = {1} and I have {2}, but I do not wait for the message of {3}";
        "deliver(m)"
            DELIVER: "I deliver {0}: it has VT = {1}, and I had {2}";
        "while a message in pending passes both tests:"
        "  remove it from pending; deliver(it)"
            DELIVER_PENDING: "{0} was waiting and is delivered now: it has VT = {1}, and I had {2}";
    }
    Core, "deliver(m), of origin s", "CBCAST, rule 3" {
        "hand m to the application; delivered ← delivered + 1"
        "VT[s] ← VT[s] + 1 // no other entry"
            COUNT: "my VT is now {0}";
            COUNT_OWN_ENTRY in "tick-on-delivery": "skipped: I raise my own entry too, and my VT is now {0}";
    }
}
