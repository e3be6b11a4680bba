//! Pseudocode for Lamport's total order broadcast. Messages are delivered in the order of their logical timestamps,
//! once every other node has been heard from with a timestamp at least as high.
//!
//! `number` is a per-sender sequence number, and to "take" a message is to process it in that order. `of` is the
//! acknowledged sequence number. `asks` requests a status message in reply. "Ours" marks a departure from the cited
//! source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978";

    [Assumption] {
        "Nodes": "all stay up, or restart with their disks. While one is down, nothing beyond its last timestamp is delivered.";
        "Network": "may lose, duplicate, delay and reorder messages. Numbers and Status make the links reliable and FIFO.";
        "Disk": "survives a crash. All that follows a write in a step waits for that write.";
    }
    [Durable] {
        "sent = 0": "the number of my last Data or Ack. The disk holds all of them.";
    }
    [Volatile] {
        "clock = 0": "my logical clock";
        "queue = []": "the messages that wait for delivery, each with its timestamp and its sender";
        "heard[] = [0, …]": "for each node, the highest timestamp that I have taken from it";
        "delivered = 0": "how many messages I have delivered";
        "taken[] = [0, …]": "for each node, the number up to which I have taken its messages";
        "early = {}": "the messages that have overtaken an earlier one of their sender";
        "has[] = [0, …]": "for each node, the number up to which it has my messages";
    }
    [Message] {
        "Data(number, t, m)": "the broadcast message m, with the timestamp t";
        "Ack(number, t, origin, of)": "at time t, the sender has taken the Data with the number “of” from origin";
        "Status(taken, asks)": "the sender has the receiver's messages up to the number “taken”";
    }

    Core, "On a request to broadcast m", "Ordering the Events Totally" {
        "if the client repeats itself: stop"
        "clock ← clock + 1; add (clock, me, m) to queue"
        "sent ← sent + 1"
        "write Data(sent, clock, m) to disk // ours"
        "send it to all others"
            BROADCAST: "{0} gets the timestamp {1}";
            REPEATED_REQUEST: "ignored: I have already taken {0}";
    }
    Core, "On taking Data or Ack from p, with timestamp t", "Ordering the Events Totally" {
        "clock ← max(clock, t) + 1; heard[p] ← t"
            ADVANCE_CLOCK: "{0} is at time {1}, and my clock goes to {2}";
        "if it is Data(number, t, m):"
        "  add (t, p, m) to queue, sorted by t"
            ENQUEUE: "{0} waits with the timestamp {1} from {2}";
        "  break a tie by the lower sender"
            TIE: "{0} and {1} both have the timestamp {2}; that of {3} comes first";
            TIE_BY_ARRIVAL in "no-tie-break": "skipped: {0} and {1} both have the timestamp {2}, and stay as they came";
        "  unless my disk has its Ack: // ours"
        "    sent ← sent + 1; write the Ack"
        "    send Ack(sent, clock, p, number)"
        "      to all others"
            ACKNOWLEDGE: "I acknowledge {0} at time {1}";
            ACKNOWLEDGED_BEFORE: "my Ack of {0} is already on my disk";
            STAY_SILENT in "no-acknowledgements": "skipped: I tell no node that I have {0}";
    }
    Core, "After every step, while queue begins with (t, p, m)", "Ordering the Events Totally" {
        "if heard[q] < t for some other node q: stop"
            WAIT: "{0} has the timestamp {1}, and I have not heard {2} that far";
        "remove (t, p, m) from queue; deliver m"
        "delivered ← delivered + 1"
            DELIVER: "{0} is delivered: nothing can still come before its timestamp {1}";
    }
    Core, "FIFO links: on Data or Ack from p, with a number", "our addition: the paper assumes them" {
        "if number ≤ taken[p], or early has it: stop"
            DUPLICATE: "ignored: I already have message {0} of {1}";
        "if number > taken[p] + 1:"
        "  add it to early; stop"
            HOLD_BACK: "message {0} of {1} must wait for message {2}";
            OVERTAKE in "no-fifo": "skipped: I take message {0} of {1} before message {2}";
        "for it, and each next one of p in early:"
        "  taken[p] ← its number; remove it from early"
        "  take it"
            IN_TURN: "it is the turn of message {0} of {1}";
    }

    Detail, "Lost messages and restarts", "" {
        "on taking Ack(number, t, me, of) from p:"
        "  has[p] ← max(has[p], of)"
            ACKNOWLEDGED: "{0} has my messages up to number {1}";
        "on the timer, for each p that holds queue back,"
        "    may lack my last Data, or owes me one:"
        "  send Status(taken[p], true) to p"
            ASK: "I exchange my status with {0}";
        "on Status(k, asks) from p:"
        "  has[p] ← max(has[p], k)"
        "  repeat up to 64 of my messages after k"
        "  if asks: answer Status(taken[p], false)"
            REPEAT: "{0} has my messages up to number {1} of {2}";
        "on start:"
        "  clock ← my last timestamp on disk, or 0"
        "  add each Data of mine to queue"
            START: "my clock starts at {0}";
    }
}
