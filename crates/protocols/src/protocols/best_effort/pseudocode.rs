//! Pseudocode for best-effort broadcast. The sender sends to every node, and each delivers on receipt. If the sender
//! crashes, some nodes may miss the message.
//!
//! `origin` is the node that broadcast the payload `m`, and `number` is the origin's sequence number for it. `link` is
//! a separate sequence number, which the link layer uses for acknowledgements. `delivered` counts deliveries.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011",
    uses: [crate::protocols::dissemination::pseudocode::PSEUDOCODE];

    [Message] {
        "Data(origin, number, m, link)": "m is message number of origin; link is its number on the sender's links";
    }

    Core, "On every new message m, my own included", "Algorithm 3.1" {
        "deliver m at once; delivered ← delivered + 1"
            DELIVER: "I deliver {0}, whatever else is missing";
    }
}
