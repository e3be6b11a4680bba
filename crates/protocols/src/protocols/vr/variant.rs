//! Deliberately broken variants of VR, each of which omits one rule. One of them is VR as it was published.

use crate::protocol::Variant;

/// A broken variant. [`VARIANTS`] describes the rule that each one omits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    OneExchange,
    /// V2. A replica that requests the state of a later view first enters that view and truncates its log to its
    /// commit-number.
    TruncateOnGetState,
    AsPublished,
    AnyNonce,
    LongestLog,
    AnswersOldPrimary,
    CountMessages,
}

/// Every broken variant with its description.
pub const VARIANTS: [Variant<Broken>; 7] = [
    Variant {
        broken: Broken::OneExchange,
        id: "one-exchange",
        code: "V1",
        title: "A view change with only one exchange of messages",
        rule: "Before a replica sends DOVIEWCHANGE, f others have told it that they left the old view, and its view \
               number is on its disk.",
        source: "Liskov, Cowling 2012, §8.2: without a disk write, a single exchange lets a restarted replica return \
                 to the old view",
        breaks: "Acknowledged write not lost",
    },
    Variant {
        broken: Broken::TruncateOnGetState,
        id: "truncate-on-get-state",
        code: "V2",
        title: "A replica removes its log too early",
        rule: "A replica that hears of a later view keeps its log and its view until it receives the new state.",
        source: "Liskov, Cowling 2012, §5.2, says the opposite; J. Vanlightly, VSR.tla (2022), describes the error",
        breaks: "Acknowledged write not lost",
    },
    Variant {
        broken: Broken::AsPublished,
        id: "as-published",
        code: "V3",
        title: "The protocol as published",
        rule: "A replica writes its view number to the disk before it sends DOVIEWCHANGE, so that it never returns to \
               an earlier view after a restart.",
        source: "Liskov, Cowling 2012, §4.3 and §8.2, lacks this rule; Michael, Ports, Sharma, Szekeres, DISC 2017, \
                 §6, describes the error",
        breaks: "Acknowledged write not lost",
    },
    Variant {
        broken: Broken::AnyNonce,
        id: "any-nonce",
        code: "V4",
        title: "A replica accepts answers to an earlier recovery",
        rule: "A recovering replica accepts only answers with the nonce of this recovery.",
        source: "Liskov, Cowling 2012, §8.2: the nonce keeps the answers to different recoveries apart",
        breaks: "Acknowledged write not lost",
    },
    Variant {
        broken: Broken::LongestLog,
        id: "longest-log",
        code: "V5",
        title: "The longest log starts the new view",
        rule: "The new view starts with the log of the latest normal view. Length decides only among logs of the same \
               view.",
        source: "Liskov, Cowling 2012, §4.2, step 3: logs are compared by their last normal view v′ first",
        breaks: "Acknowledged write not lost",
    },
    Variant {
        broken: Broken::AnswersOldPrimary,
        id: "answers-old-primary",
        code: "V6",
        title: "A replica acknowledges a request of the old view",
        rule: "A replica that has started a view change no longer accepts PREPARE messages of earlier views.",
        source: "Liskov, Cowling 2012, §8.1: otherwise the old primary can commit an operation that the new one never \
                 sees",
        breaks: "Acknowledged write not lost",
    },
    Variant {
        broken: Broken::CountMessages,
        id: "count-messages",
        code: "V7",
        title: "The primary counts messages instead of replicas",
        rule: "The primary waits for PREPAREOK messages from f different backups.",
        source: "Liskov, Cowling 2012, §4.1, step 5: each backup counts once",
        breaks: "Acknowledged write not lost",
    },
];
