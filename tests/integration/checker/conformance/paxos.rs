//! Maps a run of Paxos to the actions of the unmodified `Paxos.tla`.
//!
//! `Prepare`, `Promise`, `Accept` and `Accepted` are 1a, 1b, 2a and 2b. `Nack` and `Decided` map to no action, but
//! their fields must agree with the specification's state.

use crate::conformance::paxos_widened::{Instance, Step};
use crate::conformance::trace::{Checked, Handler, Mapping, Sent, Values, items, number, require, require_equal};
use consensus_protocols::protocols::ballot::Ballot;
use consensus_protocols::protocols::paxos::owners::Owners as BallotOwners;
use consensus_simulation::scenario::Scenario;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use test_support::paxos_tla::{Action, Message, Variables, Vote};

/// The promises that proposers have received: by node and ballot, a bit for each acceptor.
#[derive(Default)]
pub(super) struct Promises(BTreeMap<(u8, u16), u8>);

impl Promises {
    /// Notes the message of `handler` if it is a promise.
    pub(super) fn note(&mut self, handler: &Handler<'_>) -> Checked {
        if let Some(promise) = handler.received.filter(|message| message.kind == "Promise") {
            *self.0.entry((promise.to, promise.number("bal")?)).or_default() |= 1 << promise.from;
        }
        Ok(())
    }

    /// Returns the acceptors whose promise of `ballot` has reached `node`.
    pub(super) fn of(&self, node: u8, ballot: u16) -> u8 {
        self.0.get(&(node, ballot)).copied().unwrap_or(0)
    }
}

/// Reads the fields `bal` and `val`.
pub(super) fn read_vote(fields: &Json, values: &Values) -> Checked<Vote> {
    Ok(Vote { ballot: number(&fields["bal"])?, value: values.number(&fields["val"])? })
}

/// Checks that `nack` rejects a request below `promised`.
pub(super) fn check_nack(nack: &Sent<'_>, request: Sent<'_>, promised: u16) -> Checked {
    let ballot = request.number("bal")?;
    require(ballot < promised, || format!("ballot {ballot} is rejected without a higher promise"))?;
    nack.has(json!({"bal": ballot, "maxBal": promised}))
}

/// The state of the specification during a run.
pub(super) struct PaxosMapping {
    instance: Instance,
    owners: BallotOwners,
    promises: Promises,
    /// A bit for each node that has decided.
    decided: u8,
}

impl PaxosMapping {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let owners = BallotOwners::read(&scenario.setup()).expect("the settings of a run");
        PaxosMapping { instance: Instance::new(scenario.nodes), owners, promises: Promises::default(), decided: 0 }
    }

    /// Takes `action`, unless its `message` is a retransmission.
    fn take_once(&mut self, action: Action, message: Message) -> Checked {
        if self.instance.has(message) { Ok(()) } else { self.instance.take(Step::Specified(action)) }
    }

    fn require_chosen(&self, vote: Vote) -> Checked {
        require(self.instance.is_chosen(vote), || format!("no quorum has sent a 2b in ballot {}", vote.ballot))
    }

    fn send(&mut self, handler: &Handler<'_>, message: &Sent<'_>, values: &Values) -> Checked {
        let (acceptor, ballot) = (handler.node, message.number("bal")?);
        let fields_of = |vote: Vote| json!({"bal": vote.ballot, "val": values.command(vote.value)});
        match message.kind {
            "Prepare" => {
                let owner = self.owners.owner(Ballot(ballot.into())).0;
                require(owner == handler.node, || format!("ballot {ballot} belongs to n{owner}"))?;
                self.instance.take(Step::Specified(Action::Phase1a { ballot }))?;
                message.has(json!({"bal": ballot}))
            }
            "Promise" => {
                let ballot = handler.request(message, &["Prepare"])?.number("bal")?;
                let vote = self.instance.vote(acceptor);
                self.take_once(Action::Phase1b { acceptor, ballot }, Message::OneB { acceptor, ballot, vote })?;
                message.has(match vote.ballot {
                    0 => json!({"bal": ballot, "maxVBal": null}),
                    _ => json!({"bal": ballot, "maxVBal": vote.ballot, "maxVal": values.command(vote.value)}),
                })
            }
            "Accept" => {
                let (vote, quorum) = (read_vote(message.fields, values)?, self.promises.of(handler.node, ballot));
                self.take_once(Action::Phase2a { vote, quorum }, Message::TwoA { vote })?;
                message.has(fields_of(vote))
            }
            "Accepted" => {
                let request = handler.received.filter(|request| request.kind == "Accept");
                let vote = read_vote(request.ok_or("Accepted answers no request")?.fields, values)?;
                self.instance.take(Step::Specified(Action::Phase2b { acceptor, vote }))?;
                message.has(fields_of(vote))
            }
            "Nack" => {
                check_nack(message, handler.request(message, &["Prepare", "Accept"])?, self.instance.promised(acceptor))
            }
            "Decided" => {
                let vote = read_vote(message.fields, values)?;
                self.require_chosen(vote)?;
                let has_decided = |node: &&Json| node.as_u64().is_some_and(|node| self.decided >> node & 1 == 1);
                let known: Vec<&Json> = items(&message.fields["known"]).iter().filter(has_decided).collect();
                message.has(json!({"bal": ballot, "val": values.command(vote.value), "known": known}))
            }
            other => Err(format!("{other} is outside the specification")),
        }
    }
}

impl Mapping for PaxosMapping {
    fn handle(&mut self, handler: &Handler<'_>, values: &Values) -> Checked {
        let state = &handler.event["state"];
        self.promises.note(handler)?;
        for fact in handler.facts("learns") {
            self.require_chosen(Vote { ballot: number(&fact["ballot"])?, value: values.number(&fact["command"])? })?;
        }
        self.decided |= u8::from(state["committed"] == 1) << handler.node;
        for message in &handler.sent {
            self.send(handler, message, values)?;
        }
        require_equal("maxBal", &state["epoch"], json!(self.instance.promised(handler.node)))
    }

    fn deliver(&mut self, _node: u8, position: u16, value: u16) -> Checked {
        require(position == 1 && self.instance.has_chosen(value), || "the decided value is not chosen".into())
    }

    fn widenings(&self) -> BTreeMap<&'static str, u64> {
        BTreeMap::new()
    }
}
