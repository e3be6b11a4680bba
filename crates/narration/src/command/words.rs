//! Labels and messages about a command that the user sends: the input field, the command's progress and cost, and the
//! chart that compares this cost across protocols.

use super::CommandView;
use super::client::Client;
use super::cost::Cost;
use super::progress::CommandProgress;
use super::reads::Reading;
use super::states::NodeState;
use consensus_protocols::protocol::{ClientId, NodeId, NodeSet};
use consensus_simulation::properties::Name;
use consensus_simulation::simulation::{World, letters};
use consensus_views::english::{count, have, nodes, number, short_seconds, thousands};
use consensus_views::state::run;

pub const FIELD: &str = "Your command";
pub const HINT: &str = "Write with x = 5 or x + 1. Read with get x.";
pub const WITH_SPARE_NODE: &str = "Start a run that has it as a spare node";
pub const SEND: &str = "Send";
pub const CLIENTS: &str = "clients";
pub const STATE: &str = "state";
pub const EMPTY: &str = "empty";
pub const COST: &str = "The cost of your command";
pub const FATES: &str = "What you have sent";
/// The label of the tab that opens the cost chart.
pub const CHART: &str = "cost of a command";
pub const COMPARE: &str = "Compare the cost";
pub(super) const REPLAY_WITH_CRASH: &str = "Replay with a crash";

/// The chart's column headings.
pub const COLUMNS: [&str; 4] = ["protocol", "message delays until the reply", "messages between nodes", "disk writes"];
pub const CHART_NOTE: &str = "Measured without faults and with equal delays. The command goes straight to the leader or sequencer, \
    if there is one. Unlike some textbook versions, these protocols acknowledge messages and write to disk, to survive losses \
    and restarts. Delays count from the request’s arrival to the reply. \
    The client’s messages, heartbeats and the wait for a round’s timer are not counted. With 0 delays, the node replies before any other node has the command. Commands that are sent together can share messages.";

pub fn chart_title(nodes: u8) -> String {
    format!("What one command costs on {} nodes", number(nodes.into()))
}

/// Returns the label of the send button in a node's panel.
pub fn send_to(node: NodeId) -> String {
    format!("Send to {node}")
}

/// Returns the label of the button that sends to one side of a partition.
pub fn to_side(node: NodeId) -> String {
    format!("to {node}")
}

pub(super) fn race([one, other]: [&str; 2]) -> String {
    format!("Race {one} and {other}")
}

/// Returns the name under which a client is drawn.
pub fn client(client: &Client) -> &'static str {
    if client.is_visitor { "you" } else { "client" }
}

/// Returns the letter with which the commands of a workload's client begin.
pub fn workload_client(id: ClientId) -> String {
    letters(id.0).to_uppercase()
}

/// Returns a client's command, and a tick for its reply or the length of a long wait.
pub fn brief_exchange(client: &Client, is_narrow: bool) -> [String; 2] {
    let tenths = client.elapsed / 100_000;
    let time = if tenths < 100 { format!("{}.{} s", tenths / 10, tenths % 10) } else { format!("{} s", tenths / 10) };
    let state = match client.reply {
        Some(_) => client.reading.as_ref().map_or_else(|| "✓".to_owned(), brief_answer),
        None if !client.is_held_up() => String::new(),
        None if is_narrow => time,
        None => format!("waits {time}"),
    };
    [client.name.clone(), state]
}

fn brief_answer(Reading { value, missed, .. }: &Reading) -> String {
    if missed.is_some() { format!("stale: {value}") } else { format!("→ {value}") }
}

/// Returns the title and the explanation for the answer to a read.
fn answer(Reading { node, variable, value, missed }: &Reading, progress: &CommandProgress) -> (String, String) {
    if let Some(write) = missed {
        let explanation = format!("“{write}” was acknowledged before you asked, but {node} had not applied it.");
        return (format!("A stale read: {node} says that {variable} is {value}."), explanation);
    }
    let explanation = if progress.is_committed {
        format!("Your read was ordered like a write, and {node} answered when it applied it.")
    } else {
        format!("{node} answered from its own state, without a log entry.")
    };
    (format!("{variable} is {value}."), explanation)
}

/// Works like [`brief_exchange`], but keeps only one of its two parts. A wait appears only if `shows_wait` is set.
pub fn status_word(client: &Client, shows_wait: bool) -> [String; 2] {
    let is_narrow = true;
    let [command, state] = brief_exchange(client, is_narrow);
    let shows_state = client.reply.is_some() || (shows_wait && !state.is_empty());
    if shows_state { [String::new(), state] } else { [command, String::new()] }
}

/// Describes each client that the view knows, as in "Client A: A4 was answered."
pub fn describe_clients(view: &CommandView) -> Vec<(ClientId, String)> {
    let describe = |name: &str, client: Option<&Client>| {
        let Some(client) = client else { return format!("{name} has sent nothing yet.") };
        let (command, node) = (&client.name, client.node);
        match &client.reply {
            Some(reply) if let Some(Reading { missed: Some(write), .. }) = &client.reading => {
                format!("{name}: {command} was answered with “{reply}”, which is stale: it misses “{write}”.")
            }
            Some(reply) if reply == "OK" => format!("{name}: {command} was answered."),
            Some(reply) => format!("{name}: {command} was answered with “{reply}”."),
            None if client.is_held_up() => {
                let [_, wait] = status_word(client, true);
                format!("{name}: {command} has had no answer for {wait}, and was last sent to {node}.")
            }
            None => format!("{name}: {command} was sent to {node}, and has no answer yet."),
        }
    };
    let workload = (0..).map(ClientId).zip(&view.workload);
    let regular =
        workload.map(|(id, client)| (id, describe(&format!("Client {}", workload_client(id)), client.as_ref())));
    let followed = view.client.iter().map(|client| {
        (client.command.client, describe(if client.is_visitor { "You" } else { "The client" }, Some(client)))
    });
    regular.chain(followed).collect()
}

/// Returns the labels of the client that the visitor follows: the request and the reply.
pub fn exchange(client: &Client) -> [String; 2] {
    if let Some(reading) = &client.reading {
        return [client.name.clone(), brief_answer(reading)];
    }
    let time = short_seconds(client.elapsed);
    let request = if client.timeouts > 0 { format!("retry: {}", client.name) } else { client.name.clone() };
    [
        request,
        client.reply.as_ref().map_or_else(|| format!("no reply: {time}"), |reply| format!("{reply} after {time}")),
    ]
}

/// Describes a node's whole state in a sentence.
pub fn state(node: NodeId, state: &NodeState) -> String {
    let entries = if state.entries.is_empty() { EMPTY.to_owned() } else { state.entries.join(", ") };
    let differs = state.differs_from.map(|other| format!(". It differs from that of {other}, after the same commands"));
    format!("State of {node}: {entries}{}.", differs.unwrap_or_default())
}

/// Returns the heading of the cost line, and three pairs of a number and its unit. After a retry, the number of
/// timeouts replaces the message delays, because a timeout takes far longer.
pub fn cost(client: &Client, cost: Cost) -> (String, [(String, String); 3]) {
    let quantity = |count: usize, unit: &str, suffix: &str| {
        (thousands(count), format!("{unit}{}{suffix}", if count == 1 { "" } else { "s" }))
    };
    let until = if client.reply.is_some() { " until the reply" } else { "" };
    let latency = match client.timeouts {
        0 => quantity(cost.delays as usize, "message delay", until),
        timeouts => quantity(timeouts, "timeout", until),
    };
    let so_far = if client.reply.is_some() { "" } else { " so far" };
    let (messages, writes) = (cost.messages as usize, cost.writes as usize);
    (
        format!("Cost of “{}”{so_far}:", client.name),
        [latency, quantity(messages, "message", " between nodes"), quantity(writes, "disk write", "")],
    )
}

/// Returns a note that explains a surprisingly low cost, if one is needed.
pub fn cost_note(client: &Client, cost: Cost) -> Option<String> {
    if cost.has_election {
        return Some("The messages and writes for choosing a new leader are not counted.".to_owned());
    }
    let is_early = client.reply.is_some() && client.timeouts == 0 && cost.delays == 0 && cost.messages > 0;
    is_early.then(|| format!("{} replied without waiting for the other nodes.", client.node))
}

/// Returns the start of a sentence, such as "n0 has", "n0 and n1 have" or "7 nodes have".
fn nodes_have(set: NodeSet) -> String {
    const MAX_NAMED_NODES: usize = 5;
    let subject = if set.len() > MAX_NAMED_NODES { format!("{} nodes", set.len()) } else { nodes(set) };
    format!("{subject} {}", have(set))
}

fn times(count: usize) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{} times", number(count)),
    }
}

/// Names each of the visitor's overlapping commands with its fate, as in ("x = 1", "sent again").
pub fn fates(view: &CommandView, world: &World) -> Vec<(String, String)> {
    let fate = |client: &Client, progress: &CommandProgress| {
        if let Some(later) = &progress.overtaken_by {
            return format!("sent again, committed after {later}");
        }
        let word = match progress {
            CommandProgress { is_committed: true, .. } if run::is_log(world) => "committed",
            CommandProgress { is_committed: true, .. } => "delivered",
            CommandProgress { is_answered: true, .. } => "answered",
            _ if client.timeouts > 0 => "sent again",
            CommandProgress { is_removed: true, .. } => "removed",
            _ => "waiting",
        };
        word.to_owned()
    };
    view.overlapping.iter().map(|(client, progress)| (client.name.clone(), fate(client, progress))).collect()
}

/// Returns a title and an explanation that report a command's progress.
pub(super) fn progress(progress: &CommandProgress, client: &Client, world: &World) -> (String, String) {
    if let Some(reading) = &client.reading {
        return answer(reading, progress);
    }
    if let Some((one, other)) = progress.apart {
        let explanation = format!("{one} and {other} have applied the same commands in different orders.");
        let promise = if promises_total_order(world) { "" } else { " This protocol does not promise total order." };
        return ("The states have diverged.".to_owned(), format!("{explanation}{promise}"));
    }
    if let Some(later) = &progress.overtaken_by {
        let explanation =
            "You sent it first, got no reply, and sent it again. No reply does not mean that a command has failed.";
        return (
            format!("“{}” took effect after “{later}”.", client.name),
            format!("{explanation} Both are committed."),
        );
    }
    if progress.is_complete() {
        return completion(progress, client, world);
    }
    if progress.is_answered { after_reply(progress, client, world) } else { before_reply(progress, client, world) }
}

/// Returns the title and the explanation once a node has replied, while some nodes have yet to apply the command.
fn after_reply(progress: &CommandProgress, client: &Client, world: &World) -> (String, String) {
    let Client { name, node: replier, .. } = client;
    if progress.applied.is_empty() {
        return (format!("{replier} has replied."), String::new());
    }
    let lacking = nodes_have(progress.lacking);
    if run::is_log(world) {
        let explanation = format!("You have your reply from {replier}. {lacking} not applied it yet.");
        return (format!("“{name}” is committed."), explanation);
    }
    // A best-effort broadcast may never reach the other nodes.
    let explanation = format!("You have your reply from {replier}. {lacking} not delivered it.");
    (format!("{replier} has delivered “{name}”."), explanation)
}

/// Says which nodes have applied the command, or else which have logged it.
fn replication_status(progress: &CommandProgress) -> String {
    if !progress.applied.is_empty() {
        format!("{} applied it.", nodes_have(progress.applied))
    } else if !progress.logged.is_empty() {
        format!("{} it in the log. No node applies it before it is committed.", nodes_have(progress.logged))
    } else if progress.is_removed {
        "Its earlier entry was not committed, and is gone.".to_owned()
    } else {
        "No node has applied it yet.".to_owned()
    }
}

/// Returns the title and the explanation while the client waits for its reply.
fn before_reply(progress: &CommandProgress, client: &Client, world: &World) -> (String, String) {
    let Client { ref name, node, .. } = *client;
    let is_log = run::is_log(world);
    let so_far = replication_status(progress);
    let will_retry = is_log && world.clients().retries(client.command.client);

    if client.timeouts > 0 {
        let title = format!("You have timed out, and sent “{name}” again.");
        (title, format!("Its serial number is unchanged, so the nodes can detect a duplicate. {so_far}"))
    } else if client.is_stranded {
        let retry = if will_retry { ", so you will send it again after a timeout" } else { "" };
        let fault = if world.up().contains(node) { "has restarted" } else { "has crashed" };
        (
            format!("{node} {fault}, and you have no reply."),
            format!("You cannot tell whether “{name}” took effect{retry}. {so_far}"),
        )
    } else if !progress.applied.is_empty() {
        let status = if is_log { "committed" } else { "delivered" };
        (format!("“{name}” is {status}."), format!("{so_far} You are still waiting for a reply."))
    } else if progress.is_removed {
        let retry = if will_retry { " You will send it again." } else { "" };
        let explanation = format!("It was not committed, so it has not taken effect.{retry}");
        (format!("“{name}” is no longer in any log."), explanation)
    } else if client.requests > 1 {
        (format!("You were redirected, and have sent “{name}” to {node}."), so_far)
    } else {
        (format!("You have sent “{name}” to {node}."), so_far)
    }
}

/// Returns the title and the explanation for a completed command.
fn completion(progress: &CommandProgress, client: &Client, world: &World) -> (String, String) {
    let states = match (progress.is_uniform, promises_total_order(world)) {
        (true, true) => "Their states are equal. Total order keeps them equal, whichever clients send commands.",
        (true, false) => "Their states are equal, but this protocol does not promise total order.",
        (false, _) => "",
    };
    let name = &client.name;
    let node_kind = if world.byzantine_nodes().is_empty() { "running node" } else { "honest running node" };
    if client.timeouts == 0 && progress.effects <= 1 {
        return (format!("Every {node_kind} has applied “{name}”."), states.to_owned());
    }
    let duplicate_note = if progress.deliveries > progress.effects {
        format!(" It was committed {}, and its serial number revealed the duplicate.", times(progress.deliveries))
    } else {
        String::new()
    };
    let sent = count(client.requests, "request", "requests");
    let redirected = if client.requests > client.timeouts + 1 { ", because you were also redirected" } else { "" };
    (
        format!("“{name}” took effect {}.", times(progress.effects)),
        format!("You needed {sent} to get a reply{redirected}.{duplicate_note}"),
    )
}

/// Returns whether the protocol promises that all nodes deliver in one order.
fn promises_total_order(world: &World) -> bool {
    run::is_log(world) || world.scenario().protocol.promises.contains(&Name::TotalOrder.text())
}
