//! Multi-Paxos with one rule left out, on purpose: each differs from the correct code by one condition.

use crate::protocol::Variant;

/// The rule that is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// M1a. A new leader proposes nothing in slots of which no promise reported anything.
    ///
    /// 1. n0 proposes *red* in slot 1 and *blue* in slot 2; only *blue* reaches n1. 2. n0 crashes; n1 leads with n2,
    ///    which knows nothing of slot 1. 3. n1 goes on after slot 2, and no node ever executes it.
    GapNotFilled,
    /// M1b. A leader executes what is chosen after a slot that is not.
    ///
    /// 1. n0 proposes *red* in slot 1 and *blue* in slot 2; n1 accepts *blue* first. 2. n0 executes *blue*, slot 1 being
    ///    left out.
    GapSkipped,
    /// M2. A promise leaves out what its acceptor knows to be chosen, and says nothing of it.
    ///
    /// 1. *red* is chosen in slot 1 by n0 and n1, and n1 hears of it. 2. n0 crashes; n2 leads by n1's promise, which
    ///    reports nothing. 3. n2 proposes *blue* in slot 1, and n1 accepts it.
    PromiseOmitsChosen,
    /// M3. A node that lost its disk votes again once it has seen an instance through.
    ///
    /// 1. n3 of five begins ballot 8; n4 promises it, and loses its disk while the promise is under way. 2. *red* is
    ///    chosen in slot 1 under ballot 5 by n0, n1 and n2: n4 has observed an instance. 3. n0 and n1 and n4 choose
    ///    *blue* in slot 2 under ballot 5. 4. n4's old promise reaches n3, which leads ballot 8 by n2, n3 and n4, none
    ///    of which reported slot 2.
    WipedVotes,
    ExecutesTwice,
    /// M5. The promise is not on the disk.
    ///
    /// 1. n0 leads ballot 3. 2. n2 promises ballot 4 to n1, and restarts. 3. n0's *red* is chosen in slot 1 by n0 and n2.
    ///    4. The promise reaches n1, which leads ballot 4, was told of nothing, and has *blue* chosen by n1 and n2.
    VolatilePromise,
    /// M6. An acceptor says that it has accepted before its disk has it.
    ///
    /// 1. n1 accepts *red* in slot 1, says so to n0, which executes it, and crashes before the write. 2. n1 restarts and
    ///    leads by n2's promise, neither knowing of *red*. 3. *blue* is chosen in slot 1.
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
