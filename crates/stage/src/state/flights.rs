//! The messages on their way, with what they carry.

use crate::state::run;
use consensus_engine::protocol::{Command, Contents, NodeId, NodeRole, Problem, Purpose};
use consensus_engine::session::Session;
use consensus_engine::simulation::{InFlight, World};

/// The longest time until the next messages that a visitor wants to follow, µs. Where there are none, the run has still gone on.
const LONGEST_US: u64 = 1_000_000;

/// A message on its way.
pub struct Flight<'a> {
    pub flight: &'a InFlight,
    pub contents: Contents,
    /// What it is to the visitor.
    pub news: News,
}

/// What a message brings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum News {
    /// Something that its receiver does not have yet: a command, a question or an answer.
    Yes,
    /// The news that a command is confirmed.
    Confirms,
    /// A sign of life, or what an earlier message brings already.
    No,
}

/// Returns the messages between nodes, the oldest first. Those behind a cut are left out: they get nowhere.
pub fn flights<'a>(world: &'a World) -> impl Iterator<Item = Flight<'a>> {
    let travels = |flight: &InFlight| flight.from != flight.to && !world.network().blocked(flight.from, flight.to);
    // The last position that was sent over each link, and the last that was confirmed.
    let nodes = usize::from(world.scenario().nodes);
    let mut links = vec![(0u64, 0u64); nodes * nodes];
    let committed = |node| world.cluster().summary(node).map_or(u64::MAX, |summary| summary.committed);
    let committed: Vec<u64> = run::nodes(world).map(committed).collect();
    let flight = move |(slot, flight): (u32, &'a InFlight)| {
        let contents = world.message_contents(slot);
        let last = contents.commands.iter().map(|(position, _)| *position).max().unwrap_or(0);
        let (sent, confirmed) = &mut links[flight.from.index() * nodes + flight.to.index()];
        let has = |node, peer| command_towards(world, node, peer, last);
        let is_held = || has(flight.to, flight.from).is_some_and(|own| Some(own) == has(flight.from, flight.to));
        // Commands are sent again until they are acknowledged.
        let known = last > 0 && (last <= *sent || is_held());
        let confirms = contents.confirmed > committed[flight.to.index()].max(*confirmed);
        let news = match contents.purpose {
            Purpose::Alive if !confirms => News::No,
            Purpose::Store if known && !confirms => News::No,
            Purpose::Alive | Purpose::Confirm => News::Confirms,
            Purpose::Store if known => News::Confirms,
            _ => News::Yes,
        };
        (*sent, *confirmed) = (last.max(*sent), contents.confirmed.max(*confirmed));
        Flight { flight, contents, news }
    };
    world.oldest_first(travels).map(flight)
}

/// Returns the command at a position of the log that `node` shows to `peer`. A liar shows each audience the log of one face.
pub(crate) fn command_towards(world: &World, node: NodeId, peer: NodeId, position: u64) -> Option<Command> {
    let is_second = world.lying().contains(node) && world.liars().audiences[1].contains(peer);
    let nodes = world.cluster();
    let entry = if is_second { nodes.second_log_entry(node, position) } else { nodes.log_entry(node, position) };
    entry.map(|entry| entry.command)
}

/// Returns whether something is on its way that a visitor wants to follow. Otherwise time may pass quickly.
pub fn busy(world: &World) -> bool {
    flights(world).any(|flight| flight.news != News::No)
}

/// Returns whether a message answers another one.
pub fn is_answer(purpose: Purpose) -> bool {
    matches!(purpose, Purpose::Stored | Purpose::Support | Purpose::Refuse)
}

/// Returns whether something can come of a message. Nothing does of one to a crashed node, or of one whose epoch is over.
pub fn matters(world: &World, Flight { flight, contents, .. }: &Flight<'_>) -> bool {
    let Some(receiver) = world.cluster().summary(flight.to) else { return false };
    let log = run::is_log(world);
    if contents.purpose == Purpose::Refuse && log && !world.cluster().role(flight.to).is_some_and(NodeRole::in_election)
    {
        // A leader only sends again what was refused.
        return false;
    }
    contents.epoch == 0 || contents.epoch >= receiver.epoch
}

/// Returns whether a message of a broadcast is a copy of one that its receiver has delivered.
pub(crate) fn is_delivered(world: &World, Flight { flight, contents, .. }: &Flight<'_>) -> bool {
    let delivered = || world.application(flight.to).delivered.iter().map(|delivery| delivery.command);
    run::problem(world) == Problem::Broadcast
        && matches!(contents.commands[..], [(_, command)] if delivered().any(|own| own == command))
}

/// Goes on until questions are on their way that a visitor wants to follow, or the answers to them; for a second at most. Returns
/// the moment at which they are best seen, µs: shortly before the first one arrives.
pub fn next(session: &mut Session) -> u64 {
    let is_seen = |world: &World, sent: &Flight<'_>| sent.news == News::Yes && matters(world, sent);
    let world = session.world();
    // With the node that has asked, these answers are a majority. The others are not news any more.
    let enough = usize::from(world.scenario().nodes) / 2;
    let answer =
        |sent: &Flight<'_>| is_answer(sent.contents.purpose).then_some((sent.flight.to, sent.contents.purpose));
    let seen: Vec<_> = flights(world).filter(|sent| is_seen(world, sent)).filter_map(|sent| answer(&sent)).collect();
    let latest = world.now() + LONGEST_US;
    while session.next_at().is_some_and(|at| at <= latest) && session.step() {
        let world = session.world();
        let is_news = |sent: &Flight<'_>| {
            let is_sent_now = world.trace().messages[sent.flight.id as usize].sent + 1 == world.events();
            is_sent_now
                && is_seen(world, sent)
                && answer(sent).is_none_or(|own| seen.iter().filter(|seen| **seen == own).count() < enough)
        };
        if let Some(arrives_at) = flights(world).filter(is_news).map(|sent| sent.flight.arrives_at).min() {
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
    use crate::moment;
    use crate::setup;
    use consensus_engine::scenario::library;

    #[test]
    fn a_calm_run_has_quiet_stretches() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let (mut busy_for, mut quiet_for, mut most) = (0, 0, 0);
        while session.world().now() < setup::OPENING_US + 1_000_000 {
            let before = session.world().now();
            let flights = flights(session.world());
            most = most.max(flights.filter(|flight| flight.news == News::Yes).count());
            let busy = busy(session.world());
            assert!(session.step());
            *(if busy { &mut busy_for } else { &mut quiet_for }) += session.world().now() - before;
        }
        assert!(busy_for > 0 && quiet_for > 150_000, "{busy_for} µs busy, {quiet_for} µs quiet");
        assert!(most <= 4, "{most} messages to follow at once");
    }

    #[test]
    fn a_command_is_seen_first_and_then_its_answers() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        next(&mut session);
        for _ in 0..5 {
            let before = session.world().frontier();
            for seen in [true, false] {
                let at = next(&mut session);
                assert!(at >= session.world().now());
                let answers =
                    flights(session.world()).filter(|sent| sent.news == News::Yes && is_answer(sent.contents.purpose));
                assert_eq!(answers.count() > 0, seen);
            }
            assert_eq!(session.world().frontier(), before + 1);
        }
    }

    #[test]
    fn the_votes_of_a_majority_are_seen_even_if_one_was_seen_before() {
        let mut session = Session::new(library::find("raft-commit-older-term").unwrap().scenario().unwrap()).unwrap();
        moment::open(&mut session);
        let votes = |session: &Session| {
            flights(session.world()).filter(|sent| sent.contents.purpose == Purpose::Support).count()
        };
        assert_eq!(votes(&session), 1);
        next(&mut session);
        assert!(votes(&session) >= 2);
    }
}
