//! The top of the page: its name, and the ways to everything else.

use crate::actions::Actions;
use crate::address;
use crate::state::{Overlay, Screen};
use consensus_presentation::learning::course::Course;
use consensus_presentation::site;
use consensus_presentation::site::top as words;
use yew::prelude::*;

/// Returns the top of the page.
pub fn top(actions: &Actions, screen: Screen, course: Option<&Course>) -> Html {
    let button = |id: &'static str, name: &'static str, own: Screen| {
        let (actions, open) = (actions.clone(), screen == own);
        let next = if open { Screen::Stage } else { own };
        html! {
            <button type="button" {id} aria-pressed={open.to_string()} onclick={move |_| actions.show(next)}>{ name }</button>
        }
    };
    let share = {
        let actions = actions.clone();
        let solved = course.and_then(Course::solved).map(str::to_owned);
        move |_| {
            let playing = actions.playback.playing();
            actions.playback.pause();
            let link = match &solved {
                // The address of the page names the question.
                _ if matches!(screen, Screen::Practice(..)) => Ok(String::new()),
                _ if screen == Screen::Homework => Ok(crate::dom::hash()),
                Some(link) => Ok(link.clone()),
                None => address::link_with_layout(&actions.playback),
            };
            actions.open(Overlay::Share(link, playing));
        }
    };
    html! {
        <header class="top">
            <a class="name" href="?">{ site::NAME }</a>
            <nav aria-label={words::LABEL}>
                { button("lessons", words::LESSONS, Screen::Lessons) }
                { button("scenarios", words::SCENARIOS, Screen::Scenarios) }
                <button type="button" id="share" onclick={share}>{ words::SHARE }</button>
            </nav>
        </header>
    }
}
