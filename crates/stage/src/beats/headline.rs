//! The headline while a beat is told.

use super::{Beat, BeatClaim};
use crate::headline::Headline;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::Scenario;

/// Replaces the title and the lead of the headline with the beat. The suggestion stays.
pub fn tell(headline: &mut Headline, beat: &Beat, scenario: &Scenario) {
    if beat.own_words {
        (headline.title, headline.lead) = (beat.title(), (String::new(), beat.details().to_owned()));
        return headline.announcement.clone_from(&beat.sentence);
    }
    // At a violation and at the end, the headline says more than the beat.
    if matches!(beat.claim, BeatClaim::Violated { .. }) && headline.broken.is_some() || beat.claim == BeatClaim::Ended {
        return;
    }
    let title = std::mem::replace(&mut headline.title, beat.title());
    let (stress, body) = std::mem::take(&mut headline.lead);
    // A fold says little, so the headline keeps its explanation of why the run makes no progress.
    let state = if title == scenario.title { (stress, body) } else { (title, format!("{stress} {body}")) };
    let (more, is_log) = (beat.details(), scenario.protocol.problem == Problem::Replication);
    headline.lead = match &beat.claim {
        BeatClaim::Folded(fold) if is_log && fold.committed == 0 && headline.stalled.is_some() => state,
        _ if more.is_empty() && beat.messages.is_empty() => state,
        _ => (String::new(), more.to_owned()),
    };
    headline.announcement = format!("{} {more}", headline.title);
}
