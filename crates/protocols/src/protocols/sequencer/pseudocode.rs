//! Pseudocode for total order broadcast with a fixed sequencer: one node numbers all messages, and every node delivers
//! them in that order.
//!
//! "UB" is the survey's unicast-broadcast variant: a sender unicasts to the sequencer, which broadcasts. `origin` is
//! the node that broadcast the payload `m`, and `number` is the origin's sequence number for it. `lsn` is the local
//! sequence number, and `seqnum` the global one. "The links repeat" means that the link layer retransmits the messages
//! in its set `unacked`. "Ours" marks a departure from the cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Défago, Schiper and Urbán, Total Order Broadcast and Multicast Algorithms: Taxonomy and Survey, 2004",
    uses: [crate::protocols::links::pseudocode::PSEUDOCODE];

    [Assumption] {
        "Sequencer": "is one fixed node. No other node replaces it while it is down.";
        "Messages":
            "The disk holds my own requests and every numbered message that I know. The state on the disk follows \
             from them.";
    }
    [Durable] {
        "seqnum = 1": "sequencer: the next number to give";
        "lsn = 0": "the number of my last own message";
        "unnumbered = {}": "my own messages whose Order has not come";
        "delivered = 0": "the last seqnum that I have delivered";
        "pending = {}": "the Orders that have arrived early";
    }
    [Message] {
        "Request(origin, number, m)": "m is message number of origin; number is also its number on the link";
        "Order(seqnum, origin, number, m)": "that message has place seqnum, which is also its number on the link";
    }

    Core, "Sender: on a request to broadcast m", "fixed sequencer, UB" {
        "if the client repeats itself: stop"
        "lsn ← lsn + 1"
            TAKE_REQUEST: "{0} is my message {1}";
            REPEATED_REQUEST: "ignored: I have already taken {0}";
        "if I am not the sequencer:"
        "  add lsn to unnumbered; write m to disk // ours"
        "  send Request(me, lsn, m) to the sequencer"
            REQUEST: "I ask {0} to number {1}";
    }
    Core, "Sequencer: on Request(origin, number, m), or on a message of my own", "fixed sequencer, UB" {
        "if (origin, number) has a seqnum: stop"
            NUMBERED_BEFORE: "{0} from {1} has its number";
            NUMBER_AGAIN in "sequenced-twice": "skipped: {0} from {1} gets a second number";
        "s ← seqnum; seqnum ← seqnum + 1"
            NUMBER: "{0} gets seqnum {1}";
        "write s and m to disk // ours"
            WRITE_NUMBER: "seqnum {0} goes to the disk first";
            VOLATILE_NUMBER in "restart-numbers": "skipped: after a crash I will not remember seqnum {0}";
        "send Order(s, origin, number, m) to all others"
        "deliver m; delivered ← s"
            SEND_ORDER: "I announce and deliver {0} as number {1}";
    }
    Core, "Every other node: on Order(s, origin, number, m)", "fixed sequencer, UB" {
        "if s ≤ delivered, or pending has s: stop"
            DUPLICATE: "ignored: I already have number {0}";
        "write it to disk // ours"
        "if origin = me: // it is my Request's Ack, too"
        "  remove number from unnumbered"
            STORE_ORDER: "number {0} is new to me";
        "if s > delivered + 1: add it to pending; stop"
            HOLD_BACK: "{0} must wait: it has number {1}, and the next one to deliver is {2}";
        "deliver m; delivered ← s"
            DELIVER: "delivered: {0} has the next number, {1}";
        "while pending has delivered + 1:"
        "  remove it from pending; deliver it"
        "  delivered ← delivered + 1"
            DELIVER_PENDING: "{0}, number {1}, was waiting and is delivered now";
    }

    Detail, "On start", "" {
        "deliver the numbered messages on disk again"
        "if the links repeat:"
        "  add what may not have arrived to unacked"
            START: "my disk has the sequence up to number {0}";
    }
}
