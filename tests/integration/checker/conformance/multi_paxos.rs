//! Maps a run of Multi-Paxos to one instance of `Paxos.tla` for each slot.
//!
//! A node has one promise for all slots, so raising it is `Phase1b` in every instance. The leader's own promise and
//! votes are messages to itself. `Nack`, `Heartbeat`, `Alive` and `Decision` map to no action, but their fields must
//! agree with the instances. A *widening* is an action that `paxos_widened` adds to the specification.

use crate::conformance::paxos::{Promises, check_nack, read_vote};
use crate::conformance::paxos_widened::{Instance, Step};
use crate::conformance::trace::{Checked, Handler, Mapping, Sent, Values, items, number, require, require_equal};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use test_support::paxos_tla::{Action, Message, Variables, Vote};

/// The state of the instances during a run.
pub(super) struct MultiPaxosMapping {
    /// The instances from slot 1 on. The last one has no proposal, and stands for all later slots as well.
    slots: Vec<Instance>,
    promises: Promises,
    /// By node: the slot up to which it knows the chosen values.
    chosen: Vec<u16>,
    /// A bit for each node that has lost its disk.
    wiped: u8,
    widenings: BTreeMap<&'static str, u64>,
}

impl MultiPaxosMapping {
    pub(super) fn new(nodes: u8) -> Self {
        let (promises, widenings) = Default::default();
        let chosen = vec![0; nodes.into()];
        MultiPaxosMapping { slots: vec![Instance::new(nodes)], promises, chosen, wiped: 0, widenings }
    }

    fn slot(&mut self, slot: u16) -> Checked<&mut Instance> {
        let index = usize::from(slot).checked_sub(1).ok_or("slots begin at 1")?;
        while self.slots.len() <= index + 1 {
            self.slots.push(self.slots[self.slots.len() - 1].clone());
        }
        Ok(&mut self.slots[index])
    }

    fn take(&mut self, slot: u16, step: Step) -> Checked {
        self.slot(slot)?.take(step).map_err(|why| format!("{why} in slot {slot}"))
    }

    fn take_in_all(&mut self, action: Action) -> Checked {
        self.slots.iter_mut().try_for_each(|instance| instance.take(Step::Specified(action)))
    }

    fn promised(&self, node: u8) -> u16 {
        self.slots[self.slots.len() - 1].promised(node)
    }

    /// Returns the acceptors whose promise `node` has for its present ballot.
    fn quorum(&self, node: u8) -> u8 {
        self.promises.of(node, self.promised(node)) | 1 << node
    }

    /// Returns the votes of `node` by slot.
    fn votes(&self, node: u8) -> impl Iterator<Item = (u16, Vote)> {
        (1..)
            .zip(&self.slots)
            .map(move |(slot, instance)| (slot, instance.vote(node)))
            .filter(|(_, vote)| vote.ballot > 0)
    }

    /// Returns the votes of `node` in the slots `first..=last`, as messages list them.
    fn listed(&self, node: u8, first: u16, last: u16, values: &Values) -> Json {
        let votes = self.votes(node).filter(|(slot, _)| (first..=last).contains(slot));
        votes.map(|(slot, vote)| json!({"val": values.command(vote.value), "slot": slot, "bal": vote.ballot})).collect()
    }

    /// Takes `Phase1b` in all slots if the handler has raised the promise: to the ballot of its message, or to a new one.
    fn raise_promise(&mut self, handler: &Handler<'_>) -> Checked {
        let (acceptor, ballot) = (handler.node, number(&handler.event["state"]["epoch"])?);
        if ballot <= self.promised(acceptor) {
            return Ok(());
        }
        match handler.received {
            Some(message) => require_equal("the promised ballot", &json!(ballot), message.fields["bal"].clone())?,
            None => {
                self.require_owner(acceptor, ballot)?;
                self.take_in_all(Action::Phase1a { ballot })?;
            }
        }
        self.take_in_all(Action::Phase1b { acceptor, ballot })
    }

    fn require_owner(&self, node: u8, ballot: u16) -> Checked {
        let owner = usize::from(ballot) % self.chosen.len();
        require(owner == usize::from(node), || format!("ballot {ballot} belongs to n{owner}"))
    }

    /// Returns the ballot of `node`, which must be its own and have the promises of a quorum.
    fn led_ballot(&self, node: u8) -> Checked<u16> {
        self.require_owner(node, self.promised(node))?;
        let has_quorum = self.slots[0].is_majority(self.quorum(node).count_ones() as usize);
        require(has_quorum, || "the node leads without the promises of a quorum".into())?;
        Ok(self.promised(node))
    }

    /// Stores the values of the received message in the slots that the handler newly regards as chosen.
    fn learn(&mut self, handler: &Handler<'_>, values: &Values) -> Checked {
        let Some(message) = handler.received else { return Ok(()) };
        let acceptor = handler.node;
        let new = self.chosen[usize::from(acceptor)] + 1..=number(&handler.event["state"]["committed"])?;
        for entry in items(&message.fields["accepted"]).iter().chain(items(&message.fields["decided"])) {
            let (slot, vote) = (number(&entry["slot"])?, read_vote(entry, values)?);
            if new.contains(&slot) && !self.slot(slot)?.holds(acceptor, vote.value) {
                self.take(slot, Step::Learn { acceptor, vote })?;
                *self.widenings.entry("Learn").or_default() += 1;
            }
        }
        Ok(())
    }

    /// Checks that `node` holds the chosen value of each slot up to `chosen`.
    fn advance(&mut self, node: u8, chosen: u16) -> Checked {
        for slot in self.chosen[usize::from(node)] + 1..=chosen {
            let instance = self.slot(slot)?;
            let vote = instance.vote(node);
            let is_chosen = vote.ballot > 0 && instance.has_chosen(vote.value);
            require(is_chosen, || format!("the node regards slot {slot} as chosen, but no quorum has its value"))?;
        }
        self.chosen[usize::from(node)] = chosen;
        Ok(())
    }

    /// Makes sure that each slot from `first` on has a 1b message with the present vote of `acceptor`.
    fn report(&mut self, acceptor: u8, ballot: u16, first: u16) -> Checked {
        self.slot(first)?;
        for instance in &mut self.slots[usize::from(first) - 1..] {
            if !instance.has(Message::OneB { acceptor, ballot, vote: instance.vote(acceptor) }) {
                instance.take(Step::PromiseAgain { acceptor, ballot })?;
                *self.widenings.entry("PromiseAgain").or_default() += 1;
            }
        }
        Ok(())
    }

    fn send(&mut self, handler: &Handler<'_>, message: &Sent<'_>, values: &Values) -> Checked {
        let node = handler.node;
        let (promised, chosen) = (self.promised(node), self.chosen[usize::from(node)]);
        match message.kind {
            "Prepare" => {
                self.require_owner(node, promised)?;
                message.has(json!({"bal": promised, "first": chosen + 1}))
            }
            "Promise" => {
                let request = handler.request(message, &["Prepare"])?;
                let (ballot, first) = (request.number("bal")?, request.number("first")?);
                self.report(node, ballot, first)?;
                let accepted = self.listed(node, first, u16::MAX, values);
                message.has(json!({"bal": ballot, "chosen": chosen, "accepted": accepted}))
            }
            "Accept" => {
                let (ballot, slot) = (self.led_ballot(node)?, message.number("slot")?);
                let vote = read_vote(message.fields, values)?;
                require(self.slot(slot)?.has(Message::TwoA { vote }), || format!("slot {slot} has no such 2a"))?;
                message.has(json!({"bal": ballot, "slot": slot, "val": values.command(vote.value), "chosen": chosen}))
            }
            "Accepted" => {
                let request = handler.request(message, &["Accept"])?;
                message.has(json!({"bal": request.fields["bal"], "slot": request.fields["slot"]}))
            }
            "Nack" => check_nack(message, handler.request(message, &["Prepare", "Accept", "Heartbeat"])?, promised),
            "Heartbeat" => message.has(json!({"bal": self.led_ballot(node)?, "chosen": chosen})),
            "Alive" => {
                let request = handler.request(message, &["Heartbeat"])?;
                let lacks = chosen < request.number("chosen")?;
                message.has(json!({"bal": request.fields["bal"], "chosen": chosen, "lacks": lacks}))
            }
            "Decision" => {
                let peer_chosen = handler.request(message, &["Alive"])?.number("chosen")?;
                let last = chosen.min(peer_chosen + items(&message.fields["decided"]).len() as u16);
                let decided = self.listed(node, peer_chosen + 1, last, values);
                message.has(json!({"bal": self.led_ballot(node)?, "chosen": chosen, "decided": decided}))
            }
            other => Err(format!("{other} is outside the specification")),
        }
    }

    /// Takes `Phase2b` if the handler acknowledges an `Accept`.
    fn accept(&mut self, handler: &Handler<'_>, values: &Values) -> Checked {
        for answer in handler.sent.iter().filter(|message| message.kind == "Accepted") {
            let request = handler.request(answer, &["Accept"])?;
            let action = Action::Phase2b { acceptor: handler.node, vote: read_vote(request.fields, values)? };
            self.take(request.number("slot")?, Step::Specified(action))?;
        }
        Ok(())
    }

    /// Takes `Phase2a` and the leader's own `Phase2b`.
    fn propose(&mut self, node: u8, fact: &Json, values: &Values) -> Checked {
        let vote = Vote { ballot: self.led_ballot(node)?, value: values.number(&fact["command"])? };
        let slot = number(&fact["position"])?;
        self.take(slot, Step::Specified(Action::Phase2a { vote, quorum: self.quorum(node) }))?;
        self.take(slot, Step::Specified(Action::Phase2b { acceptor: node, vote }))
    }
}

impl Mapping for MultiPaxosMapping {
    fn handle(&mut self, handler: &Handler<'_>, values: &Values) -> Checked {
        let (node, state) = (handler.node, &handler.event["state"]);
        if self.wiped >> node & 1 == 1 {
            // The node is a mere learner now. Its acceptor keeps its variables, and any vote must agree with them.
            self.accept(handler, values)?;
            let mut requests = handler.sent.iter().filter(|sent| !matches!(sent.kind, "Alive" | "Nack"));
            return requests.try_for_each(|message| self.send(handler, message, values));
        }
        if handler.event["kind"] == "restart" {
            self.chosen[usize::from(node)] = 0;
        }
        // A leader keeps its first quorum for all slots, and ignores later promises.
        if self.led_ballot(node).is_err() {
            self.promises.note(handler)?;
        }
        self.raise_promise(handler)?;
        require_equal("maxBal", &state["epoch"], json!(self.promised(node)))?;
        self.accept(handler, values)?;
        // A handler writes its promise, then what it has learned, and then each of its proposals.
        let Some(proposals) = handler.facts("proposes").count().checked_sub(handler.lost_writes) else {
            return handler.sent.iter().try_for_each(|message| self.send(handler, message, values));
        };
        self.learn(handler, values)?;
        for fact in handler.facts("proposes").take(proposals) {
            self.propose(node, fact, values)?;
        }
        if handler.lost_writes > 0 && handler.sent.is_empty() {
            return Ok(());
        }
        self.advance(node, number(&state["committed"])?)?;
        for message in &handler.sent {
            self.send(handler, message, values)?;
        }
        if handler.lost_writes > 0 {
            return Ok(());
        }
        require_equal(
            "the last slot with a vote",
            &state["last"],
            json!(self.votes(node).last().map_or(0, |(slot, _)| slot)),
        )
    }

    fn deliver(&mut self, _node: u8, position: u16, value: u16) -> Checked {
        require(self.slot(position)?.has_chosen(value), || format!("the value of slot {position} is not chosen"))
    }

    fn lose_disk(&mut self, node: u8) {
        self.wiped |= 1 << node;
    }

    fn widenings(&self) -> BTreeMap<&'static str, u64> {
        self.widenings.clone()
    }
}
