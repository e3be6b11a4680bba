//! Combines a slide's title with the *headline*, the generated description of the current state of its run.

use consensus_narration::beats::BeatClaim;
use consensus_narration::headline::Headline;
use consensus_presentation::player::Player;

/// Returns whether the current text was written by the slide's author, rather than generated.
pub fn shows_own_words(player: &Player) -> bool {
    player.shows_caption() || player.narrated_beats().last().is_some_and(|beat| beat.own_words)
}

/// Returns `headline` under the slide's `title`. An author's text takes the place of the generated title, except that
/// a violation is still named after it, because the text may be the answer to the preceding question.
pub fn under_title(title: &str, headline: &Headline, player: &Player) -> Headline {
    let names_violation =
        player.narrated_beats().last().is_some_and(|beat| matches!(beat.claim, BeatClaim::Violated { .. }));
    let mut slide = headline.clone();
    slide.set_heading(title);
    if shows_own_words(player) {
        let generated = std::mem::take(&mut slide.title);
        if names_violation {
            slide.detail = format!("{} {generated}", slide.detail);
        }
    }
    slide
}
