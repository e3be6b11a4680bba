//! The head of a challenge: the mission, what is allowed, and the verdict.

use super::claim::Examination;
use super::glossary::Explained;
use super::headline::{deliveries, tools};
use super::link::Link;
use super::{help, homework};
use crate::actions::{Actions, use_actions};
use crate::route::{Destination, Filter, Page};
use crate::state::{Activity, Overlay, Tool};
use crate::{address, courses, dom, learner};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::class::claims;
use consensus_engine::learning::grade::Reason;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::{Action as Intervention, Verb};
use consensus_presentation::homework::words as homework_words;
use consensus_presentation::interventions;
use consensus_presentation::learning::course::{Attempt, Why};
use consensus_presentation::learning::meter::{Meter, meters, play_hint, time};
use consensus_presentation::learning::words;
use consensus_presentation::record::internal::next_challenge;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ChallengeProps {
    pub attempt: Attempt,
    pub tool: Option<Tool>,
    /// The last event: the counters may have changed.
    pub event: u32,
    /// Whether the run plays: the hint to play it depends on that.
    pub playing: bool,
    /// Whether a person delivers the messages, and there are some.
    pub by_hand: bool,
    pub notes: help::Notes,
}

/// The head of a challenge.
#[component]
pub fn Challenge(ChallengeProps { attempt, tool, by_hand, notes, .. }: &ChallengeProps) -> Html {
    let actions = use_actions();
    let Attempt { challenge, grade, claimed, .. } = attempt;
    let lang = || actions.language(&challenge.id);
    use_effect_with((), {
        let (actions, attempt) = (actions.clone(), attempt.clone());
        move |()| {
            // The link of somebody who has made the claim.
            if !attempt.challenge.handout && attempt.grade.is_none() && attempt.solved.as_deref().is_some_and(claims) {
                examine(&actions, &attempt);
            }
        }
    });
    let (met, activity) = (attempt.met(), Activity::Challenge(attempt.clone()));
    // Only a claim with its reason is examined. That a possible challenge can be done needs no search.
    let give_reason = {
        let (actions, attempt) = (actions.clone(), attempt.clone());
        Callback::from(move |why: Why| match attempt.challenge.solution {
            _ if attempt.challenge.handout => actions.claim_unjudged(&attempt),
            Solution::Steps(_) => examine(&actions, &attempt),
            Solution::Impossible { .. } if why.suffices() => examine(&actions, &Attempt { why, ..attempt.clone() }),
            Solution::Impossible { .. } => actions.attempt(Attempt { why, ..attempt.clone() }),
        })
    };
    let unjudged = attempt.is_unjudged();
    let claim_note = if challenge.handout { homework_words::CLAIM_NOTE } else { words::CLAIM_NOTE };
    let claim = give_reason.reform(|_: MouseEvent| Why::Owed);
    let (written, dead_end) = (use_node_ref(), &notes.dead_end);
    let solved_before = use_memo((challenge.clone(), attempt.solved.is_some()), |(challenge, is_solved)| {
        if *is_solved { None } else { learner::solved_link(challenge) }
    });
    if attempt.helped.watching {
        return solution(&actions, attempt);
    }
    if attempt.why != Why::NoClaim && !attempt.why.suffices() {
        return ask_why(&actions, attempt, &give_reason, &written);
    }
    let counters = actions.playback.read(|session, _| challenge.counters(session.world().interventions()));
    let open_solved = |link: String| {
        let onclick =
            actions.on_with((challenge.clone(), link), |actions, (own, link)| actions.open_solved(own, &link));
        html! { <button type="button" class="link" id="open-solved" {onclick}>{ words::OPEN_SOLVED }</button> }
    };
    let hand_in = actions.on(|actions| actions.open(Overlay::HandIn));
    let next = if met { next(&actions, attempt) } else { None };
    // Homework must be handed in before the student goes on.
    let is_second = next.is_some() && !challenge.handout;
    let repair = |(label, verb): (String, Verb)| {
        html! { <button type="button" class="link" onclick={actions.on_with(verb, Actions::perform)}>{ label }</button> }
    };
    let touched = actions.playback.read(|session, _| !session.interventions().is_empty());
    let rescue = actions.on_with(attempt.clone(), |actions, attempt| actions.back_to_last_chance(&attempt));
    html! {
        <section class="headline lesson" aria-label={words::CHALLENGE}>
            <p class="where">
                <b>{ words::CHALLENGE }</b>
                <span>{ challenge.scenario.protocol.title }</span>
                if met {
                    { task(&actions, attempt) }
                }
                { homework::owner(&actions, challenge) }
                { all_challenges(&actions) }
            </p>
            if met {
                <h1 class="right">{ words::SOLVED }</h1>
                if attempt.reveals() {
                    <p class="lead" lang={lang()}><Explained text={challenge.after.clone()} /></p>
                }
                if let (Why::Chosen(_), Some(reason)) = (&attempt.why, challenge.why.first()) {
                    <p class="soft" lang={lang()}>{ &reason.reveal }</p>
                }
                if let Why::Written(reason) = &attempt.why {
                    <p class="soft">{ words::your_reason(reason) }</p>
                }
                { missing_rule(&actions, attempt) }
            } else {
                <h1 lang={lang()}>{ &challenge.title }</h1>
                <p class="lead" lang={lang()}><Explained text={challenge.mission.clone()} /></p>
                <div>
                    if unjudged {
                        <p><b>{ homework_words::CLAIMED }</b>{ " " }{ homework_words::CLAIM_UNJUDGED }</p>
                    } else if let Some(cause) = dead_end {
                        <p class="dead-end"><b>{ words::DEAD_END }</b>{ " " }{ cause }</p>
                    }
                </div>
                if let Some(grade) = grade {
                    <ul class="reasons">{ for grade.reasons.iter().map(|reason| why(&actions, reason)) }</ul>
                }
                <div class="standing">
                    if dead_end.is_none() {
                        { for actions.playback.query(|player| meters(&challenge.goal, player)).iter().map(meter) }
                    }
                    <p class="limits">
                        if !by_hand {
                            <span>{ actions.playback.query(time) }</span>
                        }
                        for counter in counters {
                            <span>{ words::counter(counter.name, counter.used, counter.most) }</span>
                        }
                        if let Some(late) = challenge.limits.late_us {
                            <span>{ words::late(late) }</span>
                        }
                        if let Some(hint) = actions.playback.query(play_hint) && dead_end.is_none() && !unjudged {
                            <b id="play-hint">{ hint }</b>
                        }
                    </p>
                </div>
                { help::refused(notes) }
                { help::hints(&activity, lang()) }
            }
            <Examination attempt={attempt.clone()} />
            <div class="controls">
                <div class="try">
                    if dead_end.is_some() {
                        { help::again(&actions, &activity, true) }
                    } else if !met {
                        { deliveries(&actions, *by_hand) }
                        { tools(&actions, *tool, Some(&challenge.allow)) }
                    }
                    if attempt.solved.is_some() {
                        <button type="button" class={classes!("button", is_second.then_some("second"))} id="hand-in" onclick={hand_in}>
                            { words::HAND_IN }
                        </button>
                    }
                    { next }
                </div>
                <div class="aids">
                    { for (*solved_before).clone().map(open_solved) }
                    if dead_end.is_none() {
                        if !met {
                            { for repairs(&actions).into_iter().map(repair) }
                        }
                        { help::again(&actions, &activity, false) }
                    }
                    if !met {
                        if touched && attempt.open() && !challenge.handout {
                            <button type="button" class="link" onclick={rescue}>
                                { if dead_end.is_some() { words::GO_BACK } else { words::RESCUE } }
                            </button>
                        }
                        { help::offer(&actions, &activity) }
                        <button type="button" class="link" id="claim" disabled={*claimed} title={claim_note} onclick={claim}>
                            { if *claimed { words::EXAMINING } else { words::CLAIM } }
                        </button>
                    }
                </div>
            </div>
        </section>
    }
}

/// Returns the button to the next unsolved challenge of the course. A frame and a single handout keep to their own task.
fn next(actions: &Actions, Attempt { challenge, .. }: &Attempt) -> Option<Html> {
    if address::embedded() || challenge.handout && !courses::is_own() {
        return None;
    }
    let course = actions.state().course.clone()?.ok()?;
    let next = next_challenge(&learner::record(), &course.listed_challenges().collect::<Vec<_>>(), &challenge.id)?;
    let onclick = actions.on_with(Destination::Challenge(next.id.clone()), Actions::go);
    let class = if challenge.handout { "button second" } else { "button" };
    Some(
        html! { <button type="button" {class} id="next-challenge" {onclick}>{ words::internal::next_challenge(&next.title) }</button> },
    )
}

/// How far a part of the goal has come. The text says all that the bar shows.
fn meter(Meter { text, progress, .. }: &Meter) -> Html {
    html! {
        <p class="goal-meter">
            if let Some((done, all)) = progress {
                <progress aria-hidden="true" value={done.to_string()} max={all.to_string()} />
            }
            <span>{ text }</span>
        </p>
    }
}

/// Returns the title and the mission in one line.
fn task(actions: &Actions, Attempt { challenge, .. }: &Attempt) -> Html {
    html! { <span lang={actions.language(&challenge.id)}>{ &challenge.title }{ ": " }{ &challenge.mission }</span> }
}

fn all_challenges(actions: &Actions) -> Html {
    html! {
        if actions.state().only_task().is_none() {
            <Link class="link" to={Page::Challenges(Filter::default())}>{ crate::places::words::ALL_CHALLENGES }</Link>
        }
    }
}

/// The head while the page shows the author's solution.
fn solution(actions: &Actions, attempt: &Attempt) -> Html {
    let challenge = &attempt.challenge;
    let possible = matches!(challenge.solution, Solution::Steps(_));
    html! {
        <section class="headline lesson" aria-label={words::CHALLENGE}>
            <p class="where">
                <b>{ words::CHALLENGE }</b>
                { task(actions, attempt) }
                { all_challenges(actions) }
            </p>
            <h1>{ words::SOLUTION }</h1>
            if possible {
                <p class="lead">{ words::SOLUTION_NOTE }{ " " }{ words::NOT_SOLVED_BY_WATCHING }</p>
                { help::solution(actions) }
            } else {
                <p class="lead"><b>{ words::IMPOSSIBLE }</b>{ " " }{ &challenge.after }</p>
            }
            <div class="controls">
                <div class="try">{ help::again(actions, &Activity::Challenge(attempt.clone()), true) }</div>
                if possible {
                    <div class="aids">{ help::skip(actions) }</div>
                }
            </div>
        </section>
    }
}

/// The head while the learner owes the reason for a claim. `written`: the field for a reason in the learner's own words.
fn ask_why(actions: &Actions, attempt: &Attempt, give: &Callback<Why>, written: &NodeRef) -> Html {
    let reasons = &attempt.challenge.why;
    let reason = |number: usize| {
        let chosen = attempt.why == Why::Chosen(number);
        html! {
            <li key={number}>
                <button type="button" class="card" aria-pressed={chosen.to_string()} onclick={give.reform(move |_| Why::Chosen(number))}>
                    { &reasons[number].text }
                </button>
            </li>
        }
    };
    let onsubmit = {
        let written = written.clone();
        give.reform(move |event: SubmitEvent| {
            event.prevent_default();
            Why::Written(written.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default())
        })
    };
    let reply = match attempt.why {
        Why::Chosen(number) => reasons.get(number).map_or("", |reason| &reason.reveal),
        Why::Written(_) => words::WHY_TOO_SHORT,
        Why::NoClaim | Why::Owed => "",
    };
    html! {
        <section class="headline lesson" aria-label={words::CHALLENGE}>
            <p class="where">
                <b>{ words::CHALLENGE }</b>
                { task(actions, attempt) }
            </p>
            <h1>{ words::WHY }</h1>
            <p class="lead">{ reply }</p>
            if reasons.is_empty() {
                <form class="reason" {onsubmit}>
                    <label>{ words::WHY_NOTE }<input type="text" ref={written} required=true /></label>
                    <button type="submit" class="button">{ words::SUBMIT }</button>
                </form>
            } else {
                <ul class="choices" lang={actions.language(&attempt.challenge.id)}>{ for attempt.shuffled(reasons.len()).map(reason) }</ul>
            }
            <div class="try">
                <button type="button" class="link" onclick={give.reform(|_| Why::NoClaim)}>{ words::WITHDRAW }</button>
            </div>
        </section>
    }
}

/// What can be repaired, as far as the challenge allows that.
fn repairs(actions: &Actions) -> Vec<(String, Verb)> {
    let mut repairs = actions.playback.read(|session, _| {
        let world = session.world();
        let crashed = NodeId::all(world.scenario().nodes.into()).filter(|node| !world.up().contains(*node));
        let restart = |node| (interventions::restart(NodeSet::of(node)), Verb::Restart { node, disk_lost: false });
        let heal = (!world.network().whole()).then(|| (interventions::HEAL.to_owned(), Verb::Heal));
        crashed.map(restart).chain(heal).collect::<Vec<_>>()
    });
    repairs.retain(|(_, verb)| actions.playback.query(|player| player.allows(&Intervention::Step(verb.clone()))));
    repairs
}

/// Why a challenge is not met, with the moment that shows it.
fn why(actions: &Actions, reason: &Reason) -> Html {
    let see = reason.event.map(|event| {
        let playback = actions.playback.clone();
        html! { <button type="button" class="link" onclick={move |_| playback.seek(event + 1)}>{ words::SEE }</button> }
    });
    html! { <li>{ &reason.sentence }{ " " }{ for see }</li> }
}

/// After a protocol without one rule has been broken: which rule was it?
fn missing_rule(actions: &Actions, attempt: &Attempt) -> Html {
    let rules = &attempt.challenge.rules;
    if rules.is_empty() {
        return html! {};
    }
    let rule = |place: usize| {
        let onclick = actions.on_with(Attempt { rule: Some(place), ..attempt.clone() }, |actions, attempt| {
            actions.attempt(attempt);
            // The reply stands above the choices.
            dom::scroll_to_top();
        });
        let chosen = attempt.rule == Some(place);
        html! {
            <li key={place}>
                <button type="button" class="card" aria-pressed={chosen.to_string()} {onclick}>{ &rules[place] }</button>
            </li>
        }
    };
    let restore = actions.on(Actions::restore_rule);
    html! {
        <>
            <p class="say">
                <b>{ attempt.rule_reply() }</b>
                if attempt.rule == Some(0) {
                    <button type="button" class="link" onclick={restore}>{ words::RESTORE }</button>
                }
            </p>
            <ul class="choices" lang={actions.language(&attempt.challenge.id)}>
                { for attempt.shuffled(rules.len()).map(rule) }
            </ul>
        </>
    }
}

/// Makes the claim that nobody can meet the challenge. [`Examination`] then judges it.
fn examine(actions: &Actions, attempt: &Attempt) {
    actions.attempt(Attempt { claimed: true, ..attempt.clone() });
}
