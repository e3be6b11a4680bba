//! Pseudocode for the point-to-point links below the broadcast protocols. With the setting `retransmit`, a message is
//! resent until it is acknowledged.
//!
//! `link` is the sequence number that the sender gave the message `m`, and `p` is the peer. `–` means empty.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011";

    [Assumption] {
        "Network" [With("retransmit")]:
            "may lose, duplicate, delay and reorder messages. The links repeat a message until it is acknowledged.";
        "Network" [Without("retransmit")]: "may duplicate, delay and reorder messages. A lost message stays lost.";
        "Disk": "survives a crash. All that follows a write in a step waits for that write.";
    }
    [Volatile] {
        "unacked = –" [With("retransmit")]: "for each node, my messages that it has not acknowledged";
    }
    [Message] {
        "Ack(link)" [With("retransmit")]: "the sender has the message with this number on its disk";
    }

    Extension("retransmit"), "Reliable links over a lossy network", "Cachin et al., §2.4" {
        "on the timer:"
        "  repeat the overdue messages in unacked"
            REPEAT: "I send again to {0}";
            NOT_DUE: "no message has waited long enough";
        "on Ack(link) from p:"
        "  remove p's message link from unacked"
            ACKNOWLEDGED: "{0} has my message {1}";
            ACKNOWLEDGED_BEFORE: "nothing new: I was no longer repeating message {1} to {0}";
    }

    Detail, "Sending and receiving over the links", "Cachin et al., §2.4" {
        "to send m to p:"
        "  give m my next number, from 1"
        "  add (p, m) to unacked" [With("retransmit")]
            AWAIT_ACK: "my message {0} needs an Ack from {1}";
        "on every message, even a copy:"
        "  wait until it is on disk; answer Ack(its number)" [With("retransmit")]
            SEND_ACK: "I acknowledge message {1} of {0}";
    }
}
