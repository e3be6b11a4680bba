//! Shows the current beat (one narrated step of a run) in the headline, the text above the picture of the cluster.

use super::{Beat, BeatClaim};
use crate::headline::Headline;
use consensus_protocols::protocol::Problem;
use consensus_simulation::scenario::Scenario;

/// Replaces the headline's title and lead paragraph with the beat's text. The suggested action is kept.
pub fn show_beat(headline: &mut Headline, beat: &Beat, scenario: &Scenario) {
    // A lecturer's custom text always takes precedence.
    if beat.own_words {
        headline.title = beat.title();
        headline.lead = (String::new(), beat.details().to_owned());
        headline.announcement.clone_from(&beat.sentence);
        return;
    }
    // At a violation and at the end of the run, the existing headline is more informative than the beat.
    let shows_violation = matches!(beat.claim, BeatClaim::Violated { .. }) && headline.broken.is_some();
    if shows_violation || beat.claim == BeatClaim::Ended {
        return;
    }

    let old_title = std::mem::replace(&mut headline.title, beat.title());
    let details = beat.details();
    let is_log = scenario.protocol.problem == Problem::Replication;
    let keeps_old_text = match &beat.claim {
        // A summary of repetitions says little, so keep the explanation of why the run makes no progress.
        BeatClaim::Folded(fold) if is_log && fold.committed == 0 && headline.stalled.is_some() => true,
        _ => details.is_empty() && beat.messages.is_empty(),
    };
    if !keeps_old_text {
        headline.lead = (String::new(), details.to_owned());
    } else if old_title != scenario.title {
        // The old title describes the cluster's state, so it becomes the emphasised start of the lead paragraph.
        let (emphasis, body) = std::mem::take(&mut headline.lead);
        headline.lead = (old_title, format!("{emphasis} {body}"));
    }
    headline.announcement = format!("{} {details}", headline.title);
}
