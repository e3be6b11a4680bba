//! Maps a run of Raft to the actions of `raft.tla` and to the *widenings*, the actions that `raft_tla` adds to it.
//!
//! A candidate's own vote is a message to itself, and an `AppendEntries` with several entries is several messages. A
//! pre-vote maps to no action, but its messages must agree with the specification's state.

use crate::conformance::raft_tla::{Action, Body, Message, Role, Server, State};
use crate::conformance::trace::{Checked, Handler, Mapping, Sent, Values, items, number, require, require_equal};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// The rule of the pseudocode by which a leader resets a `matchIndex`. Nothing else in the trace shows that.
const RESET_RULE: &str = "FOLLOWER_LOST_LOG";

/// The state of the specification during a run.
pub(super) struct RaftMapping {
    state: State,
    /// By the id of each message of the run: the specification's messages that it stands for.
    parts: BTreeMap<u64, Vec<Message>>,
    widenings: BTreeMap<&'static str, u64>,
}

/// Returns the fields of a request for a vote in `term`.
fn vote_request(node: u8, term: u16, server: &Server) -> Json {
    let (last_term, last_index) = server.log_end();
    json!({"term": term, "candidateId": node, "lastLogIndex": last_index, "lastLogTerm": last_term})
}

/// Returns the fields with which `server` rejects the AppendEntries `request`. The specification has no hint.
fn rejection(server: &Server, request: &Sent<'_>) -> Checked<Json> {
    let prev_index = request.number("prevLogIndex")?;
    let (term, index) = match server.entry(prev_index) {
        _ if request.number("term")? < server.term => (None, None),
        None => (None, Some(server.last_index() + 1)),
        Some(stored) => (Some(stored.term), (1..=prev_index).find(|index| server.term_at(*index) == stored.term)),
    };
    Ok(json!({
        "term": server.term, "success": false, "prevLogIndex": prev_index, "conflictTerm": term, "conflictIndex": index,
    }))
}

impl RaftMapping {
    pub(super) fn new(nodes: u8) -> Self {
        RaftMapping { state: State::new(nodes), parts: BTreeMap::new(), widenings: BTreeMap::new() }
    }

    fn take(&mut self, action: Action) -> Checked<Option<Message>> {
        require(self.state.allows(action), || format!("{action:?} is not enabled"))?;
        if let Some(name) = action.widening() {
            *self.widenings.entry(name).or_default() += 1;
        }
        Ok(self.state.apply(action))
    }

    /// Receives a copy of `message`, in as many steps as that takes, and returns the response. The original stays in
    /// the bag, because the run may deliver it again.
    fn receive(&mut self, message: Message) -> Checked<Option<Message>> {
        self.take(Action::DuplicateMessage(message))?;
        let size = self.state.messages.len();
        loop {
            let server = self.state.server(message.to);
            let lowers_commit = matches!(message.body, Body::AppendRequest { commit, .. } if commit < server.commit);
            let response =
                self.take(if lowers_commit { Action::KeepCommitIndex(message) } else { Action::Receive(message) })?;
            if response.is_some() || self.state.messages.len() < size {
                return Ok(response);
            }
        }
    }

    /// Takes the steps for the received message. Returns the specification's response.
    fn handle_received(&mut self, handler: &Handler<'_>, received: Sent<'_>) -> Checked<Option<Message>> {
        let (node, term) = (handler.node, received.number("term")?);
        if term > self.state.server(node).term {
            if received.kind == "PreVoteResponse" && received.fields["voteGranted"] == false {
                return self.take(Action::LearnTerm(node, term));
            }
            // A node with a live leader ignores a candidate of a later term. The specification sees a lost request.
            if received.kind == "RequestVote" && number(&handler.event["state"]["epoch"])? < term {
                return Ok(None);
            }
        }
        if items(&handler.event["rules"]).iter().any(|rule| rule["name"] == RESET_RULE) {
            self.take(Action::ResetMatchIndex(node, received.from))?;
        }
        let mut response = None;
        for message in self.parts[&received.id].clone() {
            // A leader ignores an acknowledgement that a later one has overtaken.
            let server = self.state.server(node);
            let known = server.match_index[usize::from(message.from)];
            let is_old =
                matches!(message.body, Body::AppendResponse { success: true, match_index } if match_index < known);
            if is_old && message.term == server.term {
                break;
            }
            response = self.receive(message)?;
            if response.is_some_and(|response| matches!(response.body, Body::AppendResponse { success: false, .. })) {
                break;
            }
        }
        Ok(response)
    }

    /// Takes the steps that a node begins by itself, as its facts show them.
    fn take_local_steps(&mut self, handler: &Handler<'_>, values: &Values) -> Checked {
        let node = handler.node;
        if handler.facts("votes").any(|vote| vote["candidate"] == node) {
            self.take(Action::Timeout(node))?;
            let request = self.take(Action::RequestVote(node, node))?.expect("a request");
            let response = self.receive(request)?.expect("a response");
            self.receive(response)?;
        }
        if handler.facts("leads").next().is_some() {
            self.take(Action::BecomeLeader(node))?;
        }
        if handler.event["kind"] == "timer" && handler.facts("steps-down").next().is_some() {
            self.take(Action::StepDown(node))?;
        }
        // A leader's entry is the last write of its handler.
        if self.state.server(node).role == Role::Leader && handler.lost_writes == 0 {
            for fact in handler.facts("appends") {
                self.take(Action::ClientRequest(node, values.number(&fact["command"])?))?;
            }
            if handler.facts("commits").next().is_some() {
                self.take(Action::AdvanceCommitIndex(node))?;
            }
        }
        Ok(())
    }

    /// Sends one request for each entry of an AppendEntries, or one without an entry.
    fn append(&mut self, message: &Sent<'_>, values: &Values) -> Checked<Vec<Message>> {
        let (from, to, first) = (message.from, message.to, message.number("prevLogIndex")?);
        let count = items(&message.fields["entries"]).len() as u16;
        let (mut parts, has_entry) = (Vec::new(), count > 0);
        for prev_index in first..first + count.max(1) {
            let leader = self.state.server(from);
            let is_next = prev_index == leader.prev_index[usize::from(to)];
            let action = if is_next && has_entry == (prev_index < leader.last_index()) {
                Action::AppendEntries(from, to)
            } else {
                Action::AppendFrom { from, to, prev_index, has_entry }
            };
            parts.extend(self.take(action)?);
        }
        let leader = self.state.server(from);
        let entries = (first + 1..=first + count).filter_map(|index| leader.entry(index));
        let entries = entries.map(|entry| json!({"command": values.command(entry.value), "term": entry.term}));
        message.has(json!({
            "term": leader.term, "leaderId": from, "prevLogIndex": first, "prevLogTerm": leader.term_at(first),
            "entries": Json::from_iter(entries), "leaderCommit": leader.commit,
        }))?;
        Ok(parts)
    }

    /// Checks `message`, and returns the specification's messages that it stands for.
    fn send(
        &mut self,
        handler: &Handler<'_>,
        message: &Sent<'_>,
        response: Option<Message>,
        values: &Values,
    ) -> Checked<Vec<Message>> {
        let (node, server) = (handler.node, self.state.server(handler.node));
        let body = response.map(|response| response.body);
        match message.kind {
            "AppendEntries" => self.append(message, values),
            "RequestVote" => {
                message.has(vote_request(node, server.term, server))?;
                Ok(Vec::from_iter(self.take(Action::RequestVote(node, message.to))?))
            }
            "RequestVoteResponse" => {
                handler.request(message, &["RequestVote"])?;
                let granted = body == Some(Body::VoteResponse { granted: true });
                message.has(json!({"term": server.term, "voteGranted": granted}))?;
                Ok(Vec::from_iter(response))
            }
            "AppendEntriesResponse" => {
                let request = handler.request(message, &["AppendEntries"])?;
                message.has(match body {
                    Some(Body::AppendResponse { success: true, match_index }) => json!({
                        "term": server.term, "success": true, "matchIndex": match_index,
                        "prevLogIndex": request.fields["prevLogIndex"],
                    }),
                    _ => rejection(server, &request)?,
                })?;
                Ok(Vec::from_iter(response))
            }
            "PreVote" => message.has(vote_request(node, server.term + 1, server)).map(|()| Vec::new()),
            "PreVoteResponse" => {
                let request = handler.request(message, &["PreVote"])?;
                let (term, end) =
                    (request.number("term")?, (request.number("lastLogTerm")?, request.number("lastLogIndex")?));
                let granted = message.fields["voteGranted"] == true && term >= server.term && end >= server.log_end();
                message.has(json!({"term": if granted { term } else { server.term }, "voteGranted": granted}))?;
                Ok(Vec::new())
            }
            other => Err(format!("{other} is outside the specification")),
        }
    }

    /// Compares the node's state, and each entry that it reports, with the specification's variables.
    fn compare(&self, handler: &Handler<'_>, values: &Values) -> Checked {
        let (server, state) = (self.state.server(handler.node), &handler.event["state"]);
        let role = match server.role {
            Role::Leader => "leader",
            _ if state["role"] == "pre-candidate" => "pre-candidate",
            Role::Candidate => "candidate",
            Role::Follower => "follower",
        };
        require_equal("currentTerm", &state["epoch"], json!(server.term))?;
        require_equal("the role", &state["role"], json!(role))?;
        require_equal("the length of the log", &state["last"], json!(server.last_index()))?;
        require_equal("commitIndex", &state["committed"], json!(server.commit))?;
        for fact in handler.facts("appends") {
            let entry = server.entry(number(&fact["position"])?);
            let expected = entry.map(|entry| json!([entry.term, values.command(entry.value)]));
            require_equal("the entry", &json!([fact["epoch"], fact["command"]]), json!(expected))?;
        }
        Ok(())
    }
}

impl Mapping for RaftMapping {
    fn handle(&mut self, handler: &Handler<'_>, values: &Values) -> Checked {
        if handler.event["kind"] == "restart" {
            self.take(Action::Restart(handler.node))?;
        }
        let response = handler.received.map_or(Ok(None), |received| self.handle_received(handler, received))?;
        self.take_local_steps(handler, values)?;
        // If a write was lost, the state is compared at the restart instead.
        if handler.lost_writes == 0 {
            self.compare(handler, values)?;
        }
        for message in &handler.sent {
            let parts = self.send(handler, message, response, values)?;
            self.parts.insert(message.id, parts);
        }
        Ok(())
    }

    fn deliver(&mut self, node: u8, position: u16, value: u16) -> Checked {
        let server = self.state.server(node);
        let is_committed =
            position <= server.commit && server.entry(position).is_some_and(|stored| stored.value == value);
        require(is_committed, || format!("the command at index {position} is not committed"))
    }

    fn widenings(&self) -> BTreeMap<&'static str, u64> {
        self.widenings.clone()
    }
}
