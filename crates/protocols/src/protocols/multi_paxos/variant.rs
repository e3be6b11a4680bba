//! Deliberately broken variants of Multi-Paxos. Each omits one rule, and differs from the correct code by one
//! condition.

use crate::protocol::Variant;

/// A broken variant. [`VARIANTS`] describes the rule that each one omits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// M1a. A new leader proposes nothing in the slots for which no promise reported a proposal. For example:
    ///
    /// 1. n0 proposes *red* in slot 1 and *blue* in slot 2. Only *blue* reaches n1.
    /// 2. n0 crashes. n1 becomes leader with a promise from n2, which has nothing in slot 1.
    /// 3. n1 leaves slot 1 empty and continues after slot 2, so no node ever executes *blue*.
    GapNotFilled,
    /// M1b. A leader executes a chosen slot although an earlier slot is not chosen yet. For example:
    ///
    /// 1. n0 proposes *red* in slot 1 and *blue* in slot 2. n1 accepts *blue* first.
    /// 2. n0 executes *blue* and skips slot 1.
    GapSkipped,
    /// M2. A promise silently omits the slots that the acceptor knows to be chosen. For example:
    ///
    /// 1. n0 and n1 accept *red* in slot 1, and n1 learns that it is chosen.
    /// 2. n0 crashes. n2 becomes leader with a promise from n1, which reports nothing.
    /// 3. n2 proposes *blue* in slot 1, and n1 accepts it.
    PromiseOmitsChosen,
    /// M3. A node that lost its disk votes again once it has observed a complete instance. For example, with five
    /// nodes:
    ///
    /// 1. n3 begins ballot 8. n4 promises it, and loses its disk while the promise is in flight.
    /// 2. n0, n1 and n2 choose *red* in slot 1 under ballot 5. n4 observes this instance.
    /// 3. n0, n1 and n4 choose *blue* in slot 2 under ballot 5.
    /// 4. n4's old promise arrives. n3 leads ballot 8 with promises from n2, n3 and n4, none of which reports slot 2.
    WipedVotes,
    ExecutesTwice,
    /// M5. An acceptor does not write its promise to the disk. For example:
    ///
    /// 1. n0 leads ballot 3.
    /// 2. n2 promises ballot 4 to n1, and restarts.
    /// 3. n0 and n2 choose *red* in slot 1 under ballot 3.
    /// 4. The promise, which reports nothing, reaches n1. n1 leads ballot 4, and n1 and n2 choose *blue* in slot 1.
    VolatilePromise,
    /// M6. An acceptor sends Accepted before the proposal is on its disk. For example:
    ///
    /// 1. n1 acknowledges *red* in slot 1 and crashes before the write. The leader n0 executes *red*.
    /// 2. n1 restarts and becomes leader with a promise from n2. Neither of them has *red*.
    /// 3. *blue* is chosen in slot 1.
    AcceptWithoutPersist,
}

/// Every broken variant with its description.
pub const VARIANTS: [Variant<Broken>; 7] = [
    Variant {
        broken: Broken::GapNotFilled,
        id: "gap-not-filled",
        code: "M1a",
        title: "The new leader leaves a gap",
        rule: "A new leader fills empty slots with no-ops. Otherwise no node can execute the commands after them.",
        source: "Paxos Made Simple §3: a new leader closes gaps with commands that change no state",
        breaks: "Validity",
    },
    Variant {
        broken: Broken::GapSkipped,
        id: "gap-skipped",
        code: "M1b",
        title: "A node executes commands after a gap",
        rule: "A node executes a command only after all earlier commands.",
        source: "Paxos Made Simple §3: chosen commands wait until all earlier ones are chosen",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::PromiseOmitsChosen,
        id: "promise-omits-chosen",
        code: "M2",
        title: "A promise leaves out chosen commands",
        rule: "A promise also reports commands that are already chosen, or says up to which slot all commands are \
               chosen. Otherwise the new leader may propose other commands there.",
        source: "Paxos Made Simple §2.2, Phase 1(b): a promise reports the acceptor's highest accepted proposal, for \
                 all instances (§3)",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::WipedVotes,
        id: "wiped-votes",
        code: "M3",
        title: "A node votes again after losing its disk",
        rule: "An acceptor that has lost its disk never votes again. Watching one instance does not tell it what it \
               had promised.",
        source: "Chandra, Griesemer, Redstone, Paxos Made Live, §5.1, Handling disk corruption; Michael, Ports, \
                 Sharma, Szekeres, Recovering Shared Objects Without Stable Storage, DISC 2017, §6",
        breaks: "P2c",
    },
    Variant {
        broken: Broken::ExecutesTwice,
        id: "executes-twice",
        code: "M4",
        title: "A repeated command is executed twice",
        rule: "A node executes a command only once, even if a client's retry put it into two slots.",
        source: "van Renesse, Altinbuken, Paxos Made Moderately Complex, §2, the replica’s perform()",
        breaks: "No duplication",
    },
    Variant {
        broken: Broken::VolatilePromise,
        id: "volatile-promise",
        code: "M5",
        title: "The promise is not on the disk",
        rule: "An acceptor writes a promise to its disk before it answers, so that it keeps the promise after a \
               restart.",
        source: "Paxos Made Simple §2.5: an acceptor stores its answer before it sends it",
        breaks: "Promises never decrease",
    },
    Variant {
        broken: Broken::AcceptWithoutPersist,
        id: "accept-without-persist",
        code: "M6",
        title: "An acceptor acknowledges a command too early",
        rule: "An acceptor writes a command to its disk before it acknowledges the command.",
        source: "Paxos Made Simple §2.5: an acceptor stores its answer before it sends it",
        breaks: "State Machine Safety",
    },
];
