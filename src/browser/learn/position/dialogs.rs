//! The dialogs that export a *position* (a cluster state that the user typed) as a figure or as a question for
//! students.

use crate::browser::navigation::state::Overlay;
use crate::browser::platform::{dom, download, png};
use crate::browser::play::figure::svg_data_url;
use crate::browser::widgets::copy_field::link_field;
use crate::browser::widgets::dialog::Dialog;
use crate::browser::widgets::link::Link;
use crate::route::{Page, Route};
use consensus_figures::figure::words as figure_words;
use consensus_position::figure::{Shows, sheet};
use consensus_position::{Answer, Position, words};
use consensus_views::english::upper;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the dialog that `overlay` names, or nothing if it is not a position dialog.
pub(super) fn dialog(overlay: &Overlay, position: &Position, answer: Answer, text: &str) -> Html {
    let position = position.clone();
    let answer = Rc::new(answer);
    match overlay {
        Overlay::PositionFigure => html! { <FigureDialog {position} {answer} /> },
        Overlay::PositionQuestion => {
            let route = Route::from(Page::Position { text: Some(text.to_owned()), asks: true });
            html! { <QuestionDialog {position} {answer} {route} /> }
        }
        _ => html! {},
    }
}

#[derive(PartialEq, Properties)]
struct FigureDialogProps {
    position: Position,
    answer: Rc<Answer>,
}

/// Lets the user choose, preview and save a figure.
#[component]
fn FigureDialog(FigureDialogProps { position, answer }: &FigureDialogProps) -> Html {
    let chosen = use_state(|| 0);
    let as_slide = use_state(|| false);
    let figure_kinds = [(Shows::Answer, words::FIGURE_OF_ANSWER), (Shows::Storyboard, figure_words::STORYBOARD)];
    let offered = Vec::from_iter(figure_kinds.into_iter().filter(|(shows, _)| shows.is_offered(answer)));
    let (chosen_kind, _) = offered[*chosen];
    html! {
        <Dialog title={figure_words::TITLE}>
            <div class="figure-choices">
                <label>
                    <span class="soft">{ figure_words::KIND }</span>
                    <select onchange={dom::bind(&chosen, dom::selected_index)}>
                        for (index, (_, label)) in offered.iter().enumerate() {
                            <option selected={index == *chosen}>{ *label }</option>
                        }
                    </select>
                </label>
                { checkbox(figure_words::AS_SLIDE, &as_slide) }
            </div>
            <Preview position={position.clone()} answer={answer.clone()} shows={chosen_kind}
                as_slide={*as_slide} />
        </Dialog>
    }
}

#[derive(PartialEq, Properties)]
struct QuestionDialogProps {
    position: Position,
    answer: Rc<Answer>,
    /// The route that opens the position with its answer hidden.
    route: Route,
}

/// Offers the question as a link, a slide and a printout. While the dialog is open, the browser prints the question's
/// sheets instead of the screen.
#[component]
fn QuestionDialog(QuestionDialogProps { position, answer, route }: &QuestionDialogProps) -> Html {
    let as_slide = use_state(|| true);
    let prints_answer = use_state(|| false);
    let page =
        |shows| html! { <div>{ Html::from_html_unchecked(sheet(position, answer, shows, false).svg().into()) }</div> };
    let is_printed = |shows: &Shows| *shows == Shows::Question || (*prints_answer && shows.is_offered(answer));
    let printed = [Shows::Question, Shows::Answer, Shows::Storyboard].into_iter().filter(is_printed);
    html! {
        <>
            <Dialog title={words::ASK}>
                { link_field(words::ASK_LINK, route) }
                <div class="figure-choices">
                    <Link class="link" to={route.clone()}>{ words::ASK_HERE }</Link>
                    { checkbox(figure_words::AS_SLIDE, &as_slide) }
                </div>
                <Preview position={position.clone()} answer={answer.clone()} shows={Shows::Question}
                    as_slide={*as_slide}>
                    <button type="button" class="button second" onclick={|_| _ = gloo::utils::window().print()}>
                        { words::PRINT }
                    </button>
                    { checkbox(words::PRINT_ANSWER, &prints_answer) }
                </Preview>
            </Dialog>
            <div class="position-paper">{ for printed.map(page) }</div>
        </>
    }
}

fn checkbox(label: &'static str, state: &UseStateHandle<bool>) -> Html {
    html! {
        <label class="check">
            <input type="checkbox" checked={**state} onchange={dom::bind(state, dom::checked)} />{ label }
        </label>
    }
}

#[derive(PartialEq, Properties)]
struct PreviewProps {
    position: Position,
    answer: Rc<Answer>,
    shows: Shows,
    as_slide: bool,
    /// Additional controls, shown after the save buttons.
    #[prop_or_default]
    children: Html,
}

/// Renders a figure with buttons that save it as SVG or PNG.
#[component]
fn Preview(PreviewProps { position, answer, shows, as_slide, children }: &PreviewProps) -> Html {
    let preview = use_node_ref();
    let png_failed = use_state(|| false);
    let sheet = sheet(position, answer, *shows, *as_slide);
    let svg = sheet.svg();
    let name = format!("{:?}-{shows:?}", position.kind()).to_lowercase();

    let [svg_label, png_label, ..] = figure_words::SAVE;
    let save_svg = {
        let name = format!("{name}.svg");
        let svg = svg.clone();
        move |_| download::save(&name, &svg)
    };
    let save_png = {
        let (preview, png_failed) = (preview.clone(), png_failed.setter());
        move |_| {
            let file_name = format!("{name}.png");
            let (png_failed, preview) = (png_failed.clone(), preview.clone());
            yew::platform::spawn_local(async move { png_failed.set(png::save(&file_name, &preview).await.is_none()) });
        }
    };
    html! {
        <>
            <div class={classes!("figure-preview", (!as_slide).then_some("long"))} role="group"
                aria-label={figure_words::PREVIEW} tabindex="0">
                <img ref={preview} alt={sheet.alt().to_owned()} src={svg_data_url(&svg)} />
            </div>
            <p class="soft figure-advice" role="status">{ sheet.advice().join(" ") }</p>
            if *png_failed {
                <p class="refused" role="alert">{ upper(figure_words::NO_PNG) }{ "." }</p>
            }
            <div class="foot">
                <button type="button" class="button second" onclick={save_svg}>{ svg_label }</button>
                <button type="button" class="button second" onclick={save_png}>{ png_label }</button>
                { children.clone() }
            </div>
        </>
    }
}
