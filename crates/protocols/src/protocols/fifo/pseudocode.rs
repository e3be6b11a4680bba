//! FIFO broadcast as pseudocode, with the rules that the handlers report.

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
