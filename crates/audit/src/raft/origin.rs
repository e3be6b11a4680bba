//! Decides for each line whether the node's present life has printed it, or perhaps a stopped node of the same name.

use super::Reading;
use super::delivery::{self, Proof};
use super::stretch::{self, Past, Stretch};
use super::survey::Survey;
use crate::class::Class;
use crate::{Detail, Kind, Line, NONE};
use std::collections::{BTreeMap, BTreeSet};

/// Which node has printed a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Origin {
    /// A stopped node. The line says nothing about its successor.
    Foreign,
    /// Either of them. The line gives permissions, but no obligations.
    Open,
    /// The line is a reply, and has the origin of its request.
    OfRequest,
    /// The present life.
    Own,
}

#[derive(Clone, Copy)]
pub(super) struct Mark {
    pub origin: Origin,
    /// Whether the line certainly precedes the node's next crash, so that its obligations bind the next life.
    pub is_durable: bool,
    /// A number that changes where the node may have restarted.
    pub life: u32,
}

/// The marks of all events of a stretch.
pub(super) struct Marks {
    first: usize,
    all: Vec<Mark>,
}

impl Marks {
    pub fn new(stretch: &Stretch<'_>, past: &Past, survey: &Survey, reading: Reading) -> Marks {
        let all = if stretch.has_lives() { by_life(stretch) } else { by_inference(stretch, past, survey, reading) };
        Marks { first: stretch.events.start, all }
    }

    pub fn of(&self, event: usize) -> Mark {
        self.all[event - self.first]
    }
}

/// Marks lines that name their lives.
fn by_life(stretch: &Stretch<'_>) -> Vec<Mark> {
    let (mut started, mut alive_until) = (BTreeSet::new(), BTreeMap::new());
    for (event, line) in stretch.lines() {
        if line.kind == Kind::Restart {
            started.insert(line.life);
        } else if line.kind == Kind::Send && stretch.is_paired(line) && line.has_id {
            alive_until.insert(line.life, event);
        }
    }
    // The present life of each node, and the lives that have crashed or have a successor.
    let mut present = vec![NONE; stretch.log.nodes.len()];
    let (mut crashed, mut replaced) = (BTreeSet::new(), BTreeSet::new());
    let mark = |(event, line): (usize, &Line)| {
        let present = &mut present[usize::from(line.node)];
        // A life that has begun before the log shows itself by a message that arrives.
        let is_real =
            started.contains(&line.life) || alive_until.contains_key(&line.life) && !started.contains(present);
        if line.life != *present && line.life != NONE && is_real && !replaced.contains(&line.life) {
            replaced.insert(std::mem::replace(present, line.life));
        }
        let origin = match line.life {
            NONE => Origin::Open,
            life if replaced.contains(&life) => Origin::Foreign,
            life if life == *present && !crashed.contains(&life) => Origin::Own,
            _ => Origin::Open,
        };
        crashed.extend((line.kind == Kind::Crash).then_some(line.life));
        Mark { origin, is_durable: alive_until.get(&line.life) >= Some(&event), life: *present }
    };
    stretch.lines().map(mark).collect()
}

/// Marks lines that do not name their lives.
fn by_inference(stretch: &Stretch<'_>, past: &Past, survey: &Survey, reading: Reading) -> Vec<Mark> {
    let (log, is_strict) = (stretch.log, reading == Reading::Strict);
    let lives = lives(stretch, is_strict);
    let deliveries = delivery::count(stretch, past, survey, &lives);
    let mut alive_until = deliveries.alive_until;
    if !is_strict {
        let arrived =
            stretch.lines().zip(&lives).filter(|((_, line), _)| line.kind == Kind::Send && stretch.is_paired(line));
        alive_until.extend(arrived.map(|((event, line), life)| ((line.node, *life), event)));
    }
    // The output of tests may be cut out of a longer one, and killed nodes send long after the next test has begun.
    let is_alone = survey.is_first_run && (!is_strict || survey.has_starts && survey.is_fresh && !log.has_tests);
    let seems_alone = !is_strict && survey.has_starts && !survey.has_signs.contains(&true);
    let has_own_commits = survey.is_first_run && survey.shows_lives && (survey.is_fresh || !log.has_tests);
    let likely_commits = if is_strict { BTreeSet::new() } else { likely_commits(stretch, &lives) };
    let mut handlers = Handlers::new(stretch, past, survey);
    let (mut is_down, mut elections) = (vec![false; log.nodes.len()], BTreeSet::new());
    let knows_elections =
        survey.is_fresh && stretch.is_chronological && survey.first_gaps.is_empty() && survey.sends(Class::Vote);

    let mut marks = Vec::with_capacity(lives.len());
    for (((event, line), life), proof) in stretch.lines().zip(lives).zip(deliveries.proofs) {
        let is_down = &mut is_down[usize::from(line.node)];
        *is_down = line.kind == Kind::Crash || *is_down && line.kind != Kind::Restart;
        let has_arrived = proof == Proof::Living || !is_strict && stretch.is_paired(line);
        let is_only_life = (is_alone || seems_alone) && life == 0 && !*is_down;
        let own_if = |is_own: bool| if is_own { Origin::Own } else { Origin::Open };
        let origin = match (line.kind, log.message(event).filter(|message| message.class.is_raft())) {
            (Kind::Commit, _) => {
                let is_new = past.highest_index.is_some_and(|index| line.index > index + 1) && survey.has_starts;
                own_if(has_own_commits || is_new || likely_commits.contains(&event))
            }
            (_, None) => Origin::Own,
            (Kind::Receive, Some(message)) => {
                handlers.receive(message.class.is_request(), (message.to, message.from));
                let is_logged = survey.is_logged[usize::from(message.from)];
                let lacks_election = message.class.is_binding() && is_logged && !elections.contains(&message.term);
                let is_left_over = proof == Proof::LeftOver || lacks_election && !stretch.is_paired(line);
                match is_only_life || has_arrived || !is_strict && !is_logged {
                    false if knows_elections && is_left_over => Origin::Foreign,
                    is_own => own_if(is_own && !*is_down),
                }
            }
            (_, Some(request)) if request.class.is_request() => {
                elections.extend((request.class == Class::Vote).then_some(request.term));
                let is_stray = survey.is_mixed && !elections.contains(&request.term);
                own_if((has_arrived || is_only_life) && !is_stray)
            }
            (_, Some(reply)) => match handlers.may_be_earlier((reply.from, reply.to)) && is_strict && !line.has_id {
                false if proof == Proof::Living => Origin::Own,
                false if (survey.shows_lives || is_alone || has_arrived) && !*is_down => Origin::OfRequest,
                _ => Origin::Open,
            },
        };
        let origin = if is_strict && survey.is_mixed { origin.min(Origin::Open) } else { origin };
        let is_durable = line.kind == Kind::Send && has_arrived || alive_until.get(&(line.node, life)) >= Some(&event);
        marks.push(Mark { origin, is_durable, life });
    }
    marks
}

/// Returns the life of each event's node. It is 0 at first, and grows where the node may have restarted.
fn lives(stretch: &Stretch<'_>, is_strict: bool) -> Vec<u32> {
    let (mut restarts, mut gap) = (vec![0; stretch.log.nodes.len()], 0);
    let life = |(event, line): (usize, &Line)| {
        let restart = &mut restarts[usize::from(line.node)];
        if line.kind == Kind::Restart && line.detail != Detail::FirstStart {
            *restart = event as u32 + 1;
        }
        if line.may_follow_restart && is_strict {
            gap = event as u32 + 1;
        }
        gap.max(*restart)
    };
    stretch.lines().map(life).collect()
}

/// Returns the commits of an index that the run has reached, after which the node commits no lower one.
fn likely_commits(stretch: &Stretch<'_>, lives: &[u32]) -> BTreeSet<usize> {
    let (mut highest, mut commits) = (None, BTreeMap::<(u16, u32), Vec<usize>>::new());
    for ((event, line), life) in stretch.lines().zip(lives) {
        let append = stretch.log.message(event).filter(|own| own.class == Class::Append && stretch.is_paired(line));
        highest = highest.max(append.map(|append| append.end() + stretch.log.conventions.commit_line_offset));
        if line.kind == Kind::Commit && Some(line.index) <= highest {
            let own = commits.entry((line.node, *life)).or_default();
            while own.pop_if(|earlier| stretch.log.lines[*earlier].index > line.index).is_some() {}
            own.push(event);
        }
    }
    commits.into_values().flatten().collect()
}

/// The numbers of requests without a reply, for each receiver and sender.
struct Handlers {
    /// Those of earlier runs, whose handlers may still print a reply.
    earlier: BTreeMap<(u16, u16), u32>,
    own: BTreeMap<(u16, u16), u32>,
}

impl Handlers {
    fn new(stretch: &Stretch<'_>, past: &Past, survey: &Survey) -> Handlers {
        // If the log lacks the earlier run, its handlers show as replies that outnumber the requests.
        let (mut earlier, mut open, mut surplus) = (past.unanswered.clone(), BTreeMap::new(), BTreeMap::new());
        let is_whole = |line: &Line| survey.first_gaps.get(&line.file).is_none_or(|gap| line.number < *gap);
        let may_follow_run = survey.is_fresh && (!survey.is_first_run || stretch.log.has_tests);
        for (_, line, message) in stretch.messages().take_while(|(_, line, _)| may_follow_run && is_whole(line)) {
            let link = (message.from, message.to);
            match (line.kind, message.class.is_request()) {
                (Kind::Receive, true) => stretch::count(&mut open, (message.to, message.from), true),
                (Kind::Send, false) if open.contains_key(&link) => stretch::count(&mut open, link, false),
                (Kind::Send, false) => stretch::count(&mut surplus, link, true),
                _ => {}
            }
        }
        for (link, replies) in surplus {
            earlier.entry(link).and_modify(|known| *known = replies.max(*known)).or_insert(replies);
        }
        Handlers { earlier, own: BTreeMap::new() }
    }

    fn receive(&mut self, is_request: bool, link: (u16, u16)) {
        if is_request && self.earlier.contains_key(&link) {
            stretch::count(&mut self.own, link, true);
        }
    }

    /// Counts a reply, and returns whether a handler of an earlier run may have printed it.
    fn may_be_earlier(&mut self, link: (u16, u16)) -> bool {
        let may_be_earlier = self.earlier.contains_key(&link);
        stretch::count(if self.own.contains_key(&link) { &mut self.own } else { &mut self.earlier }, link, false);
        may_be_earlier
    }
}
