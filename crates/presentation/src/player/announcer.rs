//! Decides what a screen reader announces, so that it reads each beat (a narrated step of the run) and each verdict of
//! a lesson exactly once.
//!
//! - While the run moves beat by beat, each beat is announced with its explanation.
//! - If the screen has no headline, the titles of the elapsed beats and any
//!   chosen value are announced in batches. A batch is due when playback pauses or waits for the visitor, when a task
//!   is done, and after a fault, an election or a violation.
//! - Otherwise the headline is announced whenever it changes.
//!
//! Verdicts, hints and notices come last. The page passes in all that it shows, and only the new ones are announced.

use super::Player;
use crate::view::View;
use consensus_narration::beats::{self, Beat, BeatClaim};
use consensus_narration::headline::Headline;
use consensus_simulation::simulation::World;
use consensus_views::protocols::paxos;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::run;

/// The maximum number of events that one batch covers.
const MAX_EVENTS: u32 = 4000;
/// The maximum number of beats in one batch, since a verdict is read only after them.
const MAX_BEATS: usize = 20;
/// The number of events that are read again, because a beat that has begun in them may end later.
const OVERLAP_EVENTS: u32 = 64;
/// The longest time between two events that are announced as the effects of one move, such as a disk write, µs.
const MAX_EFFECT_DELAY_US: u64 = 100_000;

/// A text for a screen reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Announcement {
    pub text: String,
    /// Whether it comes from a lesson, a challenge or a slide, which can be in another language.
    pub by_author: bool,
}

impl Announcement {
    /// Creates an announcement of the playground's own text.
    pub fn new(text: impl Into<String>) -> Announcement {
        Announcement { text: text.into(), by_author: false }
    }

    /// Creates an announcement of text from a lesson, a challenge or a slide.
    pub fn authored(text: impl Into<String>) -> Announcement {
        Announcement { text: text.into(), by_author: true }
    }
}

/// Remembers what has been announced on one screen.
#[derive(Default)]
pub struct Announcer {
    /// Whether the screen shows the headline of its run. A lesson and a challenge have their own.
    has_headline: bool,
    /// `None` until the first call that passes a run.
    run: Option<Announced>,
    verdicts: Vec<Announcement>,
}

/// What has been announced of a run.
#[derive(Default)]
struct Announced {
    headline: String,
    /// The displayed beat: its number in the narration, and the event at which it ends.
    beat: Option<(usize, u32)>,
    /// The number of events that have been examined.
    examined: u32,
    /// The first event that can belong to a beat that has not been announced yet.
    pending_from: u32,
    /// For each condition of the lesson or challenge, whether it has been met.
    conditions_met: Vec<bool>,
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

    /// Returns what is new since the last call, in the order in which it is to be read. `run` is the player with its
    /// present view, if the screen has a run. `verdicts` are all that the screen shows now.
    pub fn news(&mut self, run: Option<(&Player, &View)>, verdicts: Vec<Announcement>) -> Vec<Announcement> {
        let mut news = run.map(|(player, view)| self.run_announcements(player, view)).unwrap_or_default();
        news.extend(verdicts.iter().filter(|verdict| !self.verdicts.contains(verdict)).cloned());
        news.retain(|announcement| !announcement.text.trim().is_empty());
        self.verdicts = verdicts;
        news
    }

    /// Returns the announcements about the run itself, and records them as made.
    fn run_announcements(&mut self, player: &Player, view: &View) -> Vec<Announcement> {
        let world = player.session.world();
        let headline = &*view.headline;
        let has_headline = self.has_headline;
        let has_jumped = self.run.as_ref().is_none_or(|announced| world.events() < announced.examined);
        let announced = self.run.get_or_insert_default();
        let old_headline = std::mem::replace(&mut announced.headline, headline.announcement());
        let old_beat = announced.beat;
        let task_changed = announced.conditions_met != view.held;
        announced.conditions_met.clone_from(&view.held);
        announced.beat = player.narrated_beats().last().map(|beat| (player.narrated_beats().len(), beat.events.end));

        let announces_batches = player.narrator.is_none() && !has_headline && announces_batches(player);
        if has_jumped || !announces_batches {
            announced.skip_to_present(world, view);
        }

        if let Some(beat) = player.narrated_beats().last() {
            return if announced.beat == old_beat {
                Vec::new()
            } else {
                announce_beat(beat, has_headline.then_some(headline))
            };
        }

        if has_headline && announced.headline != old_headline {
            return vec![Announcement { text: announced.headline.clone(), by_author: player.shows_caption() }];
        }
        if announced.is_batch_due(player, task_changed) { announced.take_batch(player, view) } else { Vec::new() }
    }
}

impl Announced {
    /// Marks all events so far as announced.
    fn skip_to_present(&mut self, world: &World, view: &View) {
        self.examined = world.events();
        self.pending_from = world.events();
        self.election = None;
        self.has_chosen = chosen_value(view).is_some();
    }

    /// Returns whether there are new events, and now is a good time to announce them.
    fn is_batch_due(&self, player: &Player, task_changed: bool) -> bool {
        let world = player.session.world();
        if world.events() <= self.examined {
            return false;
        }
        !player.playing || task_changed || has_notable_event(world, self.examined) || waits_for_visitor(world)
    }

    /// Returns the titles of the beats since the last batch, and marks them as announced. If a manual delivery
    /// completed no beat, the arrival itself is announced, so that the visitor still gets feedback.
    fn take_batch(&mut self, player: &Player, view: &View) -> Vec<Announcement> {
        let world = player.session.world();
        let first_event = self.examined;
        let beats = self.take_pending_beats(player);
        let election = unannounced_election(world, first_event, &beats);
        let chosen = if self.has_chosen { None } else { chosen_value(view) };
        self.has_chosen |= chosen.is_some();
        if beats.is_empty() && election.is_none() && world.network().manual() {
            return beats::words::actions::arrivals(world, first_event)
                .into_iter()
                .chain(chosen)
                .map(Announcement::new)
                .collect();
        }

        let mut titles: Vec<String> = beats.iter().map(short_text).collect();
        if let Some(chosen) = chosen {
            let first_decision = beats.iter().position(|beat| matches!(beat.claim, BeatClaim::Delivered { .. }));
            titles.insert(first_decision.unwrap_or(titles.len()), chosen);
        }
        self.append_election(&mut titles, election);
        elide_middle(&mut titles);
        titles.into_iter().map(Announcement::new).collect()
    }

    /// Returns the beats that have ended since the last batch, and marks their events as examined.
    fn take_pending_beats(&mut self, player: &Player) -> Vec<Beat> {
        let cursor = player.session.world().events();
        self.examined = cursor;
        self.pending_from = self.pending_from.max(cursor.saturating_sub(MAX_EVENTS));
        let mut beats = beats::between(&player.session, self.pending_from..cursor);
        // Under manual delivery, the run appears to end after each of the visitor's actions.
        beats.retain(|beat| beat.claim != BeatClaim::Ended);

        if let Some(last) = beats.last() {
            self.pending_from = last.events.end;
        }
        self.pending_from = self.pending_from.max(cursor.saturating_sub(OVERLAP_EVENTS));
        beats
    }

    /// Appends the title of an election whose beat has not ended yet, and removes repeated titles.
    fn append_election(&mut self, titles: &mut Vec<String>, election: Option<String>) {
        // Do not repeat an election that was announced before its beat ended.
        if let Some(index) = titles.iter().position(|title| self.election.as_ref() == Some(title)) {
            titles.remove(index);
            self.election = None;
        }
        titles.extend(election.clone());
        titles.dedup();
        if election.is_some() {
            self.election = election;
        }
    }
}

/// Shortens a batch to [`MAX_BEATS`] titles, by replacing its middle with a count.
fn elide_middle(titles: &mut Vec<String>) {
    if titles.len() > MAX_BEATS {
        let middle = MAX_BEATS / 2..titles.len() + 1 - MAX_BEATS / 2;
        titles.splice(middle.clone(), [format!("{} beats are left out here.", middle.len())]);
    }
}

/// Returns the title of a beat, with its explanation if the title alone is ambiguous.
fn short_text(beat: &Beat) -> String {
    let is_vague = match &beat.claim {
        BeatClaim::Answered { answers, .. } => answers.iter().any(|answer| answer.yes != answers[0].yes),
        BeatClaim::Faults(faults) => faults.iter().any(|fault| fault.event.kind != faults[0].event.kind),
        _ => false,
    };
    if is_vague { full_text(beat) } else { beat.title() }
}

fn full_text(beat: &Beat) -> String {
    format!("{} {}", beat.title(), beat.details()).trim_end().to_owned()
}

/// Returns the title for an election at or after `first_event` that `beats` do not include. An election's beat ends
/// only when the leader has written to its disk, but a lesson stops at the election itself.
fn unannounced_election(world: &World, first_event: u32, beats: &[Beat]) -> Option<String> {
    let elected = world.account().victories().last().filter(|victory| victory.event >= first_event)?;
    let covers_election = |beat: &Beat| {
        beat.events.end > elected.event && matches!(beat.claim, BeatClaim::Leads { .. } | BeatClaim::Folded(_))
    };
    let leads = run::is_log(world) && world.leadership(elected.node).is_some();
    (leads && !beats.iter().any(covers_election)).then(|| format!("{} leads.", elected.node))
}

/// Returns whether elapsed beats are announced in batches. They never are from one node's perspective, where they would
/// reveal what it cannot know, or for a user-written protocol, whose events are too slow to replay.
fn announces_batches(player: &Player) -> bool {
    player.perspective().is_none() && player.session.scenario().protocol.source().is_none()
}

/// Returns whether there has been a turning point, such as a fault or an election, at or after `first_event`. Always returns false
/// under an adversary, where elections are routine.
fn has_notable_event(world: &World, first_event: u32) -> bool {
    !world.network().adversarial() && world.account().last_turning_point() >= Some(first_event)
}

/// Returns whether the visitor's last manual action has had all its effects. The run may still be playing: messages
/// travel to their inboxes, and a client's timeout may be pending.
fn waits_for_visitor(world: &World) -> bool {
    if !world.network().manual() || world.network().adversarial() {
        return false;
    }
    let mut next = world.clone();
    !next.step() || next.now() > world.now() + MAX_EFFECT_DELAY_US
}

/// Returns the displayed sentence that says that a Paxos value is chosen. No beat says so, since no node knows it yet.
fn chosen_value(view: &View) -> Option<String> {
    let Picture::Attempts(attempts) = &*view.picture else { return None };
    Some(paxos::words::outcome(attempts.chosen()?, attempts).0)
}

/// Announces the displayed beat. At a violation, in a stall and at the end, the more informative headline replaces it.
fn announce_beat(beat: &Beat, headline: Option<&Headline>) -> Vec<Announcement> {
    let concludes = matches!(beat.claim, BeatClaim::Violated { .. } | BeatClaim::Ended);
    match headline {
        _ if beat.own_words => vec![Announcement::new(beat.title()), Announcement::authored(beat.details())],
        Some(headline) if concludes || (beat.folded && headline.stall.is_some()) => {
            vec![Announcement::new(headline.text())]
        }
        _ => vec![Announcement::new(full_text(beat))],
    }
}
