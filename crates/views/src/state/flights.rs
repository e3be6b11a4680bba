//! Classifies the in-flight messages by whether they carry new information. Playback uses this to fast-forward through
//! heartbeats and retransmissions, and to step to the next interesting message.
//!
//! A message is compared with what its receiver has, and with the older messages on its link. If n0 sends entry 5 to n1
//! twice, only the first copy is new, although the second may still bring a higher commit index.

use crate::state::run;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Command, Contents, NodeId, NodeRole, Problem, Purpose};
use consensus_simulation::simulation::{InFlight, World};

/// The maximum simulated time for which [`next`] searches for an interesting message, in µs.
const MAX_LOOKAHEAD_US: u64 = 1_000_000;
/// The maximum size of a [`sample`] of the messages in flight.
const MAX_SAMPLED: usize = 2000;

/// An in-flight message with its contents and its classification.
pub struct Flight<'a> {
    pub flight: &'a InFlight,
    pub contents: Contents,
    pub news: News,
}

/// Whether a message carries information that is new to its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum News {
    /// A new command, request or reply.
    Yes,
    /// Only a new commit index.
    Confirms,
    /// A heartbeat or a retransmission.
    No,
}

/// The highest log indexes in the older in-flight messages on one link.
#[derive(Clone, Default)]
struct LinkProgress {
    last_sent: u64,
    commit_index: u64,
}

/// Returns the in-flight messages, oldest first, except for loopback messages and those on a cut link. If an adversary
/// has piled up thousands of retransmissions, returns only a sample.
pub fn flights<'a>(world: &'a World) -> impl Iterator<Item = Flight<'a>> {
    one_in(world, if world.adversary_periods().is_empty() { 1 } else { sampling_stride(world) })
}

/// Works like [`flights`], but returns only a sample whenever there are thousands. Use it for work that is repeated in
/// each frame.
pub fn sample(world: &World) -> impl Iterator<Item = Flight<'_>> {
    one_in(world, sampling_stride(world))
}

fn sampling_stride(world: &World) -> u32 {
    // A power of two keeps the same messages in the sample while their number changes.
    world.in_flight().count().div_ceil(MAX_SAMPLED).next_power_of_two() as u32
}

/// Classifies the held messages, and one in `stride` of the others.
fn one_in<'a>(world: &'a World, stride: u32) -> impl Iterator<Item = Flight<'a>> {
    let travels = move |flight: &InFlight| {
        (flight.held || is_sampled(flight, stride))
            && flight.from != flight.to
            && !world.network().blocked(flight.from, flight.to)
    };
    let node_count = usize::from(world.scenario().nodes);
    let mut links = vec![LinkProgress::default(); node_count * node_count];
    // No commit index is new to a node that is down.
    let commit_index = |node| world.cluster().summary(node).map_or(u64::MAX, |summary| summary.committed);
    let commit_indexes: Vec<u64> = run::nodes(world).map(commit_index).collect();
    let classify = move |(slot, flight): (u32, &'a InFlight)| {
        let contents = world.message_contents(slot);
        let last_index = contents.commands.iter().map(|(index, _)| *index).max().unwrap_or(0);
        let link = &mut links[flight.from.index() * node_count + flight.to.index()];
        // Commands are sent again until they are acknowledged.
        let is_repeat = last_index > 0 && (last_index <= link.last_sent || receiver_has(world, flight, last_index));
        let advances_commit = contents.confirmed > commit_indexes[flight.to.index()].max(link.commit_index);
        // `Alive` is a heartbeat, `Store` carries entries, and `Confirm` only announces a commit.
        let news = match contents.purpose {
            Purpose::Alive if !advances_commit => News::No,
            Purpose::Store if is_repeat && !advances_commit => News::No,
            Purpose::Alive | Purpose::Confirm => News::Confirms,
            Purpose::Store if is_repeat => News::Confirms,
            _ => News::Yes,
        };
        link.last_sent = link.last_sent.max(last_index);
        link.commit_index = link.commit_index.max(contents.confirmed);
        Flight { flight, contents, news }
    };
    world.oldest_first(travels).map(classify)
}

/// Returns whether a message belongs to a sample of one in `stride`, a power of two.
pub fn is_sampled(flight: &InFlight, stride: u32) -> bool {
    // Consecutive messages belong to one broadcast, so a sample by ID alone could miss a receiver.
    (flight.sent + u32::from(flight.to.0)) & (stride - 1) == 0
}

/// Returns whether the receiver of `flight` already has the sender's command at `index`.
fn receiver_has(world: &World, flight: &InFlight, index: u64) -> bool {
    let stored = command_shown_to(world, flight.to, flight.from, index);
    stored.is_some() && stored == command_shown_to(world, flight.from, flight.to, index)
}

/// Returns the command at `position` in the log that `node` presents to `peer`. A Byzantine node runs as two twins with
/// separate logs, and each peer hears only one of them.
pub fn command_shown_to(world: &World, node: NodeId, peer: NodeId, position: u64) -> Option<Command> {
    let hears_second_twin =
        world.byzantine_nodes().contains(node) && world.byzantine_config().audiences[1].contains(peer);
    let nodes = world.cluster();
    let entry =
        if hears_second_twin { nodes.second_log_entry(node, position) } else { nodes.log_entry(node, position) };
    entry.map(|entry| entry.command)
}

/// Returns whether any in-flight message carries new information. If none does, playback may fast-forward.
pub fn busy(world: &World) -> bool {
    sample(world).any(|flight| flight.news != News::No)
}

/// Returns whether a message answers another one.
pub fn is_answer(purpose: Purpose) -> bool {
    matches!(purpose, Purpose::Stored | Purpose::Support | Purpose::Refuse)
}

/// Returns whether a message can have a visible effect. It cannot if its receiver is down or in a later epoch.
pub fn matters(world: &World, Flight { flight, contents, .. }: &Flight<'_>) -> bool {
    let Some(receiver) = world.cluster().summary(flight.to) else { return false };
    let is_log_rejection = contents.purpose == Purpose::Refuse && run::is_log(world);
    if is_log_rejection && !world.cluster().role(flight.to).is_some_and(NodeRole::in_election) {
        // Outside an election, a rejection only makes the leader retransmit.
        return false;
    }
    let has_no_epoch = contents.epoch == 0;
    has_no_epoch || contents.epoch >= receiver.epoch
}

/// Returns whether a message of a broadcast is a copy of one that its receiver has delivered.
pub fn is_delivered(world: &World, Flight { flight, contents, .. }: &Flight<'_>) -> bool {
    let delivered = || world.application(flight.to).delivered.iter().map(|delivery| delivery.command);
    run::problem(world) == Problem::Broadcast
        && matches!(contents.commands[..], [(_, command)] if delivered().any(|earlier| earlier == command))
}

fn is_interesting(world: &World, message: &Flight<'_>) -> bool {
    message.news == News::Yes && matters(world, message)
}

/// Returns the receiver and the purpose of a reply, which group it with its siblings. Returns `None` for other
/// messages.
fn reply_key(message: &Flight<'_>) -> Option<(NodeId, Purpose)> {
    let purpose = message.contents.purpose;
    is_answer(purpose).then_some((message.flight.to, purpose))
}

/// Advances the session until interesting requests or replies are sent, for at most one simulated second.
///
/// Returns the time to display, in µs: when the first of them has travelled three quarters of its way. If there are
/// none, the session has still advanced, and its current time is returned.
pub fn next(session: &mut Session) -> u64 {
    let world = session.world();
    // This many replies form a quorum together with the requester. Further ones are not worth stopping for.
    let replies_needed = (world.quorum() - 1).max(1);
    let shown_messages = flights(world).filter(|message| is_interesting(world, message));
    let shown_replies: Vec<_> = shown_messages.filter_map(|message| reply_key(&message)).collect();
    let needs_more_replies =
        |key: (NodeId, Purpose)| shown_replies.iter().filter(|shown| **shown == key).count() < replies_needed;
    let deadline = world.now() + MAX_LOOKAHEAD_US;
    while session.next_at().is_some_and(|at| at <= deadline) && session.step() {
        let world = session.world();
        let is_worth_stopping = |message: &Flight<'_>| {
            let was_just_sent = world.trace().messages[message.flight.id as usize].sent + 1 == world.events();
            was_just_sent && is_interesting(world, message) && reply_key(message).is_none_or(needs_more_replies)
        };
        let first_arrival = flights(world).filter(is_worth_stopping).map(|message| message.flight.arrives_at).min();
        if let Some(arrives_at) = first_arrival {
            let at = world.now() + (arrives_at - world.now()) * 3 / 4;
            session.advance(at);
            return at;
        }
    }
    session.world().now()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_simulation::scenario::library;

    #[test]
    fn a_run_without_faults_has_quiet_intervals() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let mut busy_for = 0;
        let mut quiet_for = 0;
        let mut max_messages = 0;
        while session.world().now() < setup::OPENING_US + 1_000_000 {
            let before = session.world().now();
            let flights = flights(session.world());
            max_messages = max_messages.max(flights.filter(|flight| flight.news == News::Yes).count());
            let busy = busy(session.world());
            assert!(session.step());
            *(if busy { &mut busy_for } else { &mut quiet_for }) += session.world().now() - before;
        }
        assert!(busy_for > 0 && quiet_for > 150_000, "{busy_for} µs busy, {quiet_for} µs quiet");
        assert!(max_messages <= 4, "{max_messages} messages to follow at once");
    }

    #[test]
    fn a_command_is_seen_first_and_then_its_answers() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        next(&mut session);
        for _ in 0..5 {
            let before = session.world().max_delivered_index();
            for seen in [true, false] {
                let at = next(&mut session);
                assert!(at >= session.world().now());
                let answers =
                    flights(session.world()).filter(|sent| sent.news == News::Yes && is_answer(sent.contents.purpose));
                assert_eq!(answers.count() > 0, seen);
            }
            assert_eq!(session.world().max_delivered_index(), before + 1);
        }
    }

    #[test]
    fn the_votes_of_a_majority_are_seen_even_if_one_was_seen_before() {
        let mut session =
            Session::try_new(library::find("raft-commit-older-term").unwrap().try_scenario().unwrap()).unwrap();
        session.advance(session.scenario().opens_at_us.unwrap());
        let votes = |session: &Session| {
            flights(session.world()).filter(|sent| sent.contents.purpose == Purpose::Support).count()
        };
        assert_eq!(votes(&session), 1);
        next(&mut session);
        assert!(votes(&session) >= 2);
    }
}
