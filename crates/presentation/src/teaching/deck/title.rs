//! A slide keeps its title. What the page says about a moment of its run stands below the title.

use consensus_stage::beats::BeatClaim;
use consensus_stage::headline::Headline;
use consensus_stage::player::Player;

/// Returns whether the text that the page shows consists of the words of the slide's author.
pub fn shows_own_words(player: &Player) -> bool {
    player.shows_caption() || player.told().last().is_some_and(|beat| beat.own_words)
}

/// Returns the headline under the title of a slide. Its own title begins the text, unless the author has words for this
/// moment. A violated guarantee is always named, but after those words, which may answer a question of the stop before.
pub fn under_title(title: &str, headline: &Headline, player: &Player) -> Headline {
    let names_violation = player.told().last().is_some_and(|beat| matches!(beat.claim, BeatClaim::Violated { .. }));
    let text = format!("{} {}", headline.lead.0, headline.lead.1).trim().to_owned();
    let lead = match (shows_own_words(player), names_violation) {
        _ if headline.title == title => headline.lead.clone(),
        (false, _) => (headline.title.clone(), text),
        (true, true) => (String::new(), format!("{text} {}", headline.title)),
        (true, false) => headline.lead.clone(),
    };
    Headline { title: title.to_owned(), lead, ..headline.clone() }
}
