//! What a screen reader hears: each beat and each verdict, once.
//!
//! | the run | what is announced |
//! |---|---|
//! | moves by beats | each beat, with its explanation |
//! | has no headline, or a person delivers its messages | the names of the beats that have passed, and a chosen value: when it rests or waits for a person, when a task is done, and after a fault, an election or a violation |
//! | plays under a headline | the headline, when it changes |
//!
//! Verdicts, hints and notices follow. The page lists those that it shows, and the new ones are announced.

use super::Player;
use crate::beats::{self, Beat, BeatClaim};
use crate::headline::Headline;
use crate::protocols::paxos;
use crate::protocols::picture::Picture;
use crate::state::run;
use crate::view::View;
use consensus_engine::simulation::{Event, EventKind, MilestoneKind, World};

/// The most events whose beats are announced at once.
const MOST_EVENTS: u32 = 4000;
/// The most beats that are announced at once. A verdict waits behind them.
const MOST_BEATS: usize = 20;
/// The number of events that are read again, because a beat that has begun in them may end later.
const OPEN_EVENTS: u32 = 64;
/// The longest time between two events that are announced as the effects of one move, such as a disk write, µs.
const MAX_EFFECT_DELAY_US: u64 = 100_000;

/// A text for a screen reader.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Announcement {
    pub text: String,
    /// Whether it comes from a lesson, a challenge or a slide, which can be in another language.
    pub by_author: bool,
}

impl Announcement {
    /// Returns a text of the playground.
    pub fn new(text: impl Into<String>) -> Announcement {
        Announcement { text: text.into(), by_author: false }
    }

    /// Returns a text of a lesson, a challenge or a slide.
    pub fn authored(text: impl Into<String>) -> Announcement {
        Announcement { text: text.into(), by_author: true }
    }
}

/// Remembers what has been announced on one screen.
#[derive(Default)]
pub struct Announcer {
    /// Whether the screen shows the headline of its run. A lesson and a challenge have their own.
    has_headline: bool,
    /// `None` until it has seen the run.
    run: Option<Heard>,
    verdicts: Vec<Announcement>,
}

/// What has been announced of a run.
#[derive(Default)]
struct Heard {
    headline: String,
    /// The beat on the stage: its number in the story, and the event with which it ends.
    beat: Option<(usize, u32)>,
    /// The number of events that have been examined, and the first one that can belong to a further beat.
    examined: u32,
    open: u32,
    held: Vec<bool>,
    /// The election that has been announced before its beat has ended.
    election: Option<String>,
    /// Whether a value was chosen after the examined events.
    has_chosen: bool,
}

impl Announcer {
    /// Prepares for a screen that has just opened.
    pub fn new(has_headline: bool) -> Announcer {
        Announcer { has_headline, ..Announcer::default() }
    }

    /// Returns what is new since the last call, in the order in which it is to be read. `run` is the player with its present
    /// view, if the screen has a run. `verdicts` are all that the screen shows now.
    pub fn news(&mut self, run: Option<(&Player, &View)>, verdicts: Vec<Announcement>) -> Vec<Announcement> {
        let mut news = run.map(|(player, view)| self.follow(player, view)).unwrap_or_default();
        news.extend(verdicts.iter().filter(|verdict| !self.verdicts.contains(verdict)).cloned());
        news.retain(|announcement| !announcement.text.trim().is_empty());
        self.verdicts = verdicts;
        news
    }

    fn follow(&mut self, player: &Player, view: &View) -> Vec<Announcement> {
        let (world, headline, has_headline) = (player.session.world(), &*view.headline, self.has_headline);
        let has_jumped = self.run.as_ref().is_none_or(|heard| world.events() < heard.examined);
        let heard = self.run.get_or_insert_default();
        let (old_headline, old_beat) =
            (std::mem::replace(&mut heard.headline, headline.announcement.clone()), heard.beat);
        let has_progressed = std::mem::replace(&mut heard.held, view.held.clone()) != view.held;
        heard.beat = player.told().last().map(|beat| (player.told().len(), beat.events.end));
        let names_beats = player.telling.is_none() && names_beats(player, has_headline);
        if has_jumped || !names_beats {
            (heard.examined, heard.open, heard.election) = (world.events(), world.events(), None);
            heard.has_chosen = chosen_value(view).is_some();
        }
        if let Some(beat) = player.told().last() {
            return if heard.beat == old_beat { Vec::new() } else { tell(beat, has_headline.then_some(headline)) };
        }
        let is_due = world.events() > heard.examined
            && (!player.playing || has_progressed || has_turned(world, heard.examined) || waits_for_person(world));
        let mut news = if is_due { heard.passed_beats(player, view, has_headline) } else { Vec::new() };
        let adds_to_beats = !names_beats || has_jumped || headline.broken.is_some();
        if has_headline && adds_to_beats && heard.headline != old_headline {
            news.push(Announcement { text: heard.headline.clone(), by_author: player.shows_caption() });
        }
        news
    }
}

impl Heard {
    /// Returns the names of the beats that have passed since the last call.
    fn passed_beats(&mut self, player: &Player, view: &View, has_headline: bool) -> Vec<Announcement> {
        let (world, cursor) = (player.session.world(), player.session.world().events());
        let first = std::mem::replace(&mut self.examined, cursor);
        self.open = self.open.max(cursor.saturating_sub(MOST_EVENTS));
        let mut beats = beats::between(&player.session, self.open..cursor);
        // A run by hand ends after each move.
        beats.retain(|beat| beat.claim != BeatClaim::Ended);
        self.open = beats.last().map_or(self.open, |last| last.events.end).max(cursor.saturating_sub(OPEN_EVENTS));
        let election = untold_election(world, first, &beats);
        let chosen = if self.has_chosen { None } else { chosen_value(view) };
        self.has_chosen |= chosen.is_some();
        if beats.is_empty() && election.is_none() && world.network().manual() {
            return arrivals(world, first).into_iter().chain(chosen).map(Announcement::new).collect();
        }
        // The headline announces a violation.
        beats.retain(|beat| !(has_headline && matches!(beat.claim, BeatClaim::Violated { .. })));
        let mut names: Vec<String> = beats.iter().map(name).collect();
        if let Some(chosen) = chosen {
            let first_decision = beats.iter().position(|beat| matches!(beat.claim, BeatClaim::Delivered { .. }));
            names.insert(first_decision.unwrap_or(names.len()), chosen);
        }
        names.retain(|name| self.election.take_if(|early| early == name).is_none());
        names.extend(election.clone());
        names.dedup();
        self.election = election.or(self.election.take());
        if names.len() > MOST_BEATS {
            let middle = MOST_BEATS / 2..names.len() + 1 - MOST_BEATS / 2;
            names.splice(middle.clone(), [format!("{} beats are left out here.", middle.len())]);
        }
        names.into_iter().map(Announcement::new).collect()
    }
}

/// Returns the name of a beat, with its explanation if the name leaves open what has happened.
fn name(beat: &Beat) -> String {
    let is_vague = match &beat.claim {
        BeatClaim::Answered { answers, .. } => answers.iter().any(|answer| answer.yes != answers[0].yes),
        BeatClaim::Faults(faults) => faults.iter().any(|fault| fault.event.kind != faults[0].event.kind),
        _ => false,
    };
    if is_vague { in_full(beat) } else { beat.title() }
}

fn in_full(beat: &Beat) -> String {
    format!("{} {}", beat.title(), beat.details()).trim_end().to_owned()
}

/// Returns the name of the beat of a node that has been elected from the event `first` on, if `beats` lack it. That beat ends
/// only when the leader has written to its disk, but a lesson stops at the election.
fn untold_election(world: &World, first: u32, beats: &[Beat]) -> Option<String> {
    let mut recent = world.trace().milestones.iter().rev().take_while(|mark| mark.event >= first);
    let elected = recent.find(|mark| matches!(mark.kind, MilestoneKind::Elected { .. }))?;
    let tells = |beat: &Beat| {
        beat.events.end > elected.event && matches!(beat.claim, BeatClaim::Leads { .. } | BeatClaim::Folded(_))
    };
    let leads = run::is_log(world) && world.leadership(elected.node).is_some();
    (leads && !beats.iter().any(tells)).then(|| format!("{} leads.", elected.node))
}

/// Returns whether beats are announced that the stage does not stop at. They would tell what a node cannot know, and the events
/// of a program are too slow to compute again.
fn names_beats(player: &Player, has_headline: bool) -> bool {
    let network = player.session.world().network();
    player.perspective().is_none()
        && player.session.scenario().protocol.source().is_none()
        && (!has_headline || network.manual() && !network.adversarial())
}

/// Returns whether there has been a fault, an election or a violation from the event `first` on. Under an adversary, elections
/// are the routine.
fn has_turned(world: &World, first: u32) -> bool {
    let mut recent = world.trace().milestones.iter().rev().take_while(|mark| mark.event >= first);
    !world.network().adversarial() && recent.any(|mark| !matches!(mark.kind, MilestoneKind::Delivered { .. }))
}

/// Returns whether a person's move has had all its effects. The run may still be playing: messages travel to their inboxes, and
/// a client's timeout may be pending.
fn waits_for_person(world: &World) -> bool {
    if !world.network().manual() || world.network().adversarial() {
        return false;
    }
    let mut next = world.clone();
    !next.step() || next.now() > world.now() + MAX_EFFECT_DELAY_US
}

/// Returns the sentence with which the stage says that a value is chosen. No beat says so, because no node knows it yet.
fn chosen_value(view: &View) -> Option<String> {
    let Picture::Attempts(attempts) = &*view.picture else { return None };
    Some(paxos::words::outcome(attempts.chosen()?, attempts).0)
}

/// Returns the beat on the stage. At a violation, in a stall and at the end, the headline says more than the beat.
fn tell(beat: &Beat, headline: Option<&Headline>) -> Vec<Announcement> {
    let concludes = matches!(beat.claim, BeatClaim::Violated { .. } | BeatClaim::Ended);
    match headline {
        _ if beat.own_words => vec![Announcement::new(beat.title()), Announcement::authored(beat.details())],
        Some(Headline { title, lead, stalled, .. }) if concludes || beat.folded && stalled.is_some() => {
            vec![Announcement::new(format!("{title} {}", format!("{} {}", lead.0, lead.1).trim()))]
        }
        _ => vec![Announcement::new(in_full(beat))],
    }
}

/// Confirms the messages that have arrived, or have been lost, from the event `first` on. A person who delivers one needs a reply.
fn arrivals(world: &World, first: u32) -> Option<String> {
    let of_kind = |kind: EventKind| -> Vec<&Event> {
        let events = (first..world.events()).filter_map(|event| world.trace().events.get(event as usize));
        events.filter(|event| event.kind == kind && event.node != event.peer).collect()
    };
    let name = |event: &Event| Some(world.scenario().protocol.message_kinds().get(usize::from(event.aux))?.name);
    Some(match (&of_kind(EventKind::Arrive)[..], &of_kind(EventKind::Lose)[..]) {
        ([], []) => return None,
        ([], [lost]) => format!("{} from {} does not reach {}.", name(lost)?, lost.peer, lost.node),
        ([], lost) => format!("{} messages are lost.", lost.len()),
        ([one], _) => format!("{} receives {} from {}.", one.node, name(one)?, one.peer),
        (arrived, _) => format!("{} messages arrive.", arrived.len()),
    })
}
