//! Reliable broadcast as pseudocode, with the rules that the handlers report.

crate::pseudocode! {
    source: "Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2011",
    uses: [crate::protocols::dissemination::pseudocode::relay::PSEUDOCODE];

    [Message] {
        "Data(origin, number, m, link)": "m is message number of origin; link is its number on the sender's links";
        "Relay(origin, number, m, link)": "a Data that another node passes on";
    }

    Core, "On every new message m, my own included", "Algorithm 3.3" {
        "deliver m at once; delivered ← delivered + 1"
            DELIVER: "I deliver {0}, whatever else is missing";
    }
}
