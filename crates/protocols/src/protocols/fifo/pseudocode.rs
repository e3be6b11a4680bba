//! Pseudocode for FIFO broadcast. A node delivers each sender's messages in the order of sending, and holds back those
//! that arrive early.
//!
//! `origin` is the node that broadcast the payload `m`, and `number` is the origin's sequence number for it. `link` is
//! a separate sequence number, which the link layer uses for acknowledgements. `delivered` counts deliveries. `stop`
//! ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011",
    uses: [crate::protocols::dissemination::pseudocode::relay::PSEUDOCODE];

    [Durable] {
        "next = [1, …]": "for each origin, the number of its next message to deliver";
        "pending = {}": "the messages that have arrived early";
    }
    [Message] {
        "Data(origin, number, m, link)": "m is message number of origin; link is its number on the sender's links";
        "Relay(origin, number, m, link)": "a Data that another node passes on";
    }

    Core, "On every new message m of origin s, my own included", "Algorithm 3.12" {
        "if number ≠ next[s]:"
        "  add m to pending; stop"
            HOLD_BACK: "{0} must wait: it is message {1} of {2}, and the next one to deliver is {3}";
            NO_GAP_CHECK in "no-gap-check": "skipped: I deliver {0}, message {1} of {2}, without checking its number";
        "deliver m; next[s] ← next[s] + 1"
        "delivered ← delivered + 1"
            DELIVER: "delivered: {0} is the next message of {2}, number {1}";
        "while pending has number next[s] of s:"
        "  remove it from pending; deliver it as above"
            DELIVER_PENDING: "{0}, message {1} of {2}, was waiting and is delivered now";
    }
}
