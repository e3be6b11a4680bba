//! Combines a slide's title with the *headline*, the generated description of the current state of its run.
//!
//! A headline has a title and a two-part `lead` below it. On a slide, the slide's title stays on top, so the headline's
//! title moves into the lead.

use consensus_narration::beats::BeatClaim;
use consensus_narration::headline::Headline;
use consensus_presentation::player::Player;

/// Returns whether the current text was written by the slide's author, rather than generated.
pub fn shows_own_words(player: &Player) -> bool {
    player.shows_caption() || player.narrated_beats().last().is_some_and(|beat| beat.own_words)
}

/// Returns `headline` with the slide's `title` in place of its own.
///
/// The original title starts the lead, unless the author has written the current text. A title that reports a violation
/// is always kept, but follows the author's text, which may be the answer to the preceding question.
pub fn under_title(title: &str, headline: &Headline, player: &Player) -> Headline {
    let names_violation =
        player.narrated_beats().last().is_some_and(|beat| matches!(beat.claim, BeatClaim::Violated { .. }));
    let (lead_start, lead_rest) = &headline.lead;
    let text = format!("{lead_start} {lead_rest}").trim().to_owned();
    let lead = if headline.title == title {
        headline.lead.clone()
    } else if !shows_own_words(player) {
        (headline.title.clone(), text)
    } else if names_violation {
        (String::new(), format!("{text} {}", headline.title))
    } else {
        headline.lead.clone()
    };
    Headline { title: title.to_owned(), lead, ..headline.clone() }
}
