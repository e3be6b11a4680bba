//! A slide keeps its title. What the page says about a moment of its run stands below the title.

use crate::beats::BeatClaim;
use crate::headline::Headline;
use crate::player::Player;

/// Returns whether the text that the page shows consists of the words of the slide's author.
pub fn shows_own_words(player: &Player) -> bool {
    player.shows_caption() || player.told().last().is_some_and(|beat| beat.own_words)
}

/// Returns the headline under the title of a slide. Its own title begins the text, unless the author has words for this
/// moment. A violated guarantee is always named.
pub fn under_title(title: &str, headline: &Headline, player: &Player) -> Headline {
    let names_violation = player.told().last().is_some_and(|beat| matches!(beat.claim, BeatClaim::Violated { .. }));
    let mut titled = Headline { title: title.to_owned(), ..headline.clone() };
    if headline.title != title && (names_violation || !shows_own_words(player)) {
        let (stress, body) = &headline.lead;
        titled.lead = (headline.title.clone(), format!("{stress} {body}").trim().to_owned());
    }
    titled
}

/// Returns the headline as a slide shows it. The author's words come before the name of a violation, because they may answer a
/// question of the stop before.
pub fn on_slide(title: &str, headline: &Headline, player: &Player) -> Headline {
    let mut titled = under_title(title, headline, player);
    if shows_own_words(player) && titled.lead.0 == headline.title {
        titled.lead = (String::new(), format!("{} {}", titled.lead.1, headline.title));
    }
    titled
}
