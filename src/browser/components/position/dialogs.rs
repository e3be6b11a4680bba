//! The dialogs that make a figure of a position, and a question for students.

use crate::components::dialog::Dialog;
use crate::components::link::Link;
use crate::components::{figure::image, png, share};
use crate::route::{Page, Route};
use crate::state::Overlay;
use crate::{dom, download};
use consensus_position::internal::{Answer, Position};
use consensus_presentation::english::upper;
use consensus_presentation::figure::words as figure_words;
use consensus_presentation::internal::position::figure::{Shows, sheet};
use consensus_presentation::internal::position::words;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the dialog of this screen that is open, if any.
pub fn dialog(overlay: &Overlay, position: &Position, answer: Answer, text: &str) -> Html {
    let (position, answer) = (position.clone(), Rc::new(answer));
    match overlay {
        Overlay::PositionFigure => html! { <Figure {position} {answer} /> },
        Overlay::PositionQuestion => {
            let route = Route::from(Page::Position { text: Some(text.to_owned()), asks: true });
            html! { <Question {position} {answer} {route} /> }
        }
        _ => html! {},
    }
}

#[derive(PartialEq, Properties)]
struct FigureProps {
    position: Position,
    answer: Rc<Answer>,
}

#[component]
fn Figure(FigureProps { position, answer }: &FigureProps) -> Html {
    let (chosen, slide) = (use_state(|| 0), use_state(|| false));
    let all = [(Shows::Answer, words::FIGURE_OF_ANSWER), (Shows::Storyboard, figure_words::STORYBOARD)];
    let offered = Vec::from_iter(all.into_iter().filter(|(shows, _)| shows.is_offered(answer)));
    html! {
        <Dialog title={figure_words::TITLE}>
            <div class="figure-choices">
                <label>
                    <span class="soft">{ figure_words::KIND }</span>
                    <select onchange={dom::bind(&chosen, dom::chosen)}>
                        for (place, (_, label)) in offered.iter().enumerate() {
                            <option selected={place == *chosen}>{ *label }</option>
                        }
                    </select>
                </label>
                { check(figure_words::AS_SLIDE, &slide) }
            </div>
            <Preview position={position.clone()} answer={answer.clone()} shows={offered[*chosen].0} slide={*slide} />
        </Dialog>
    }
}

#[derive(PartialEq, Properties)]
struct QuestionProps {
    position: Position,
    answer: Rc<Answer>,
    /// The address that asks the question.
    route: Route,
}

/// The question as a link, as a slide and on paper. While it is open, the browser prints its sheets in place of the screen.
#[component]
fn Question(QuestionProps { position, answer, route }: &QuestionProps) -> Html {
    let (slide, prints_answer) = (use_state(|| true), use_state(|| false));
    let page =
        |shows| html! { <div>{ Html::from_html_unchecked(sheet(position, answer, shows, false).svg().into()) }</div> };
    let printed = [Shows::Question, Shows::Answer, Shows::Storyboard];
    let printed =
        printed.into_iter().filter(|shows| *shows == Shows::Question || *prints_answer && shows.is_offered(answer));
    html! {
        <>
            <Dialog title={words::ASK}>
                { share::link_field(words::ASK_LINK, route) }
                <div class="figure-choices">
                    <Link class="link" to={route.clone()}>{ words::ASK_HERE }</Link>
                    { check(figure_words::AS_SLIDE, &slide) }
                </div>
                <Preview position={position.clone()} answer={answer.clone()} shows={Shows::Question} slide={*slide}>
                    <button type="button" class="button second" onclick={|_| _ = gloo::utils::window().print()}>{ words::PRINT }</button>
                    { check(words::PRINT_ANSWER, &prints_answer) }
                </Preview>
            </Dialog>
            <div class="position-paper">{ for printed.map(page) }</div>
        </>
    }
}

fn check(label: &'static str, state: &UseStateHandle<bool>) -> Html {
    html! { <label class="check"><input type="checkbox" checked={**state} onchange={dom::bind(state, dom::checked)} />{ label }</label> }
}

#[derive(PartialEq, Properties)]
struct PreviewProps {
    position: Position,
    answer: Rc<Answer>,
    shows: Shows,
    slide: bool,
    /// Further controls, behind the buttons that save.
    #[prop_or_default]
    children: Html,
}

/// A figure, and the buttons that save it.
#[component]
fn Preview(PreviewProps { position, answer, shows, slide, children }: &PreviewProps) -> Html {
    let (preview, is_refused) = (use_node_ref(), use_state(|| false));
    let sheet = sheet(position, answer, *shows, *slide);
    let (svg, name) = (sheet.svg(), format!("{:?}-{shows:?}", position.kind()).to_lowercase());
    let save_svg = {
        let (name, svg) = (format!("{name}.svg"), svg.clone());
        move |_| download::save(&name, &svg)
    };
    let save_png = {
        let (preview, is_refused) = (preview.clone(), is_refused.setter());
        move |_| is_refused.set(png::save(&format!("{name}.png"), &preview).is_none())
    };
    html! {
        <>
            <div class={classes!("figure-preview", (!slide).then_some("long"))} role="group" aria-label={figure_words::PREVIEW} tabindex="0">
                <img ref={preview} alt={sheet.alt().to_owned()} src={image(&svg)} />
            </div>
            <p class="soft figure-advice" role="status">{ sheet.advice().join(" ") }</p>
            if *is_refused {
                <p class="refused" role="alert">{ upper(figure_words::NO_PNG) }{ "." }</p>
            }
            <div class="foot">
                <button type="button" class="button second" onclick={save_svg}>{ figure_words::SAVE[0] }</button>
                <button type="button" class="button second" onclick={save_png}>{ figure_words::SAVE[1] }</button>
                { children.clone() }
            </div>
        </>
    }
}
