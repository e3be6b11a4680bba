//! The dialog that makes a figure of the run: its choices, a preview, and the files.

use super::dialog::Dialog;
use super::file;
use crate::actions::{Actions, use_actions};
use crate::state::Overlay;
use consensus_engine::scenario::bounds;
use consensus_presentation::english::upper;
use consensus_presentation::figure::{Figure, Kind, Moment, Request, words};
use consensus_presentation::spacetime;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Returns the button that opens the dialog on the rows.
pub fn opener() -> Html {
    html! { <p><Opener request={Callback::from(|()| Request::default())} /></p> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct OpenerProps {
    /// Returns the figure with which the dialog opens.
    pub request: Callback<(), Request>,
}

/// The button that opens the dialog.
#[component]
pub fn Opener(OpenerProps { request }: &OpenerProps) -> Html {
    let (actions, request) = (use_actions(), request.clone());
    let onclick = move |_| actions.open(Overlay::Figure(request.emit(())));
    html! { <button type="button" class="link" {onclick}>{ words::OPEN }</button> }
}

/// What the visitor has chosen.
#[derive(Clone, PartialEq)]
struct Choices {
    kind: Kind,
    /// The two ends as they are typed, and whether they count events.
    ends: [String; 2],
    events: bool,
    steps: Option<bool>,
}

impl Choices {
    fn of(request: &Request) -> Choices {
        let text = |moment| match moment {
            Some(Moment::Time(us)) => (us / 1000).to_string(),
            Some(Moment::Event(event)) => event.to_string(),
            None => String::new(),
        };
        let events = matches!(request.from, Some(Moment::Event(_)));
        Choices { kind: request.kind(), ends: [request.from, request.to].map(text), events, steps: request.steps }
    }

    /// Makes the figure, and returns what `write` makes of it. An error is one sentence.
    fn make(&self, actions: &Actions, write: fn(&Figure<'_>) -> Result<String, String>) -> Result<String, String> {
        let moment = |text: &str| match text.trim().parse::<u32>() {
            _ if text.trim().is_empty() => Ok(None),
            Ok(event) if self.events => Ok(Some(Moment::Event(event))),
            Ok(ms) => Ok(Some(Moment::Time(u64::from(ms).min(bounds::AT_MS) * 1000))),
            Err(_) => Err(words::NOT_A_MOMENT),
        };
        let from = if self.kind == Kind::Rows { None } else { moment(&self.ends[0])? };
        let (kind, to, steps) = (Some(self.kind), moment(&self.ends[1])?, self.steps);
        actions.playback.query(|player| {
            let request = Request { kind, from, to, steps, perspective: player.perspective(), ..Request::default() };
            write(&Figure::of(player.session(), player.shown(), &request)?)
        })
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct FigureDialogProps {
    pub request: Request,
}

/// The dialog. It pauses the run, so that the files show what the preview does.
#[component]
pub fn FigureDialog(FigureDialogProps { request }: &FigureDialogProps) -> Html {
    let actions = use_actions();
    let choices = use_state(|| Choices::of(request));
    let refusal = use_state(|| None::<String>);
    let preview = use_node_ref();
    use_effect_with((), {
        let playback = actions.playback.clone();
        move |()| playback.pause()
    });
    let figure = use_memo((*choices).clone(), |choices| choices.make(&actions, |figure| Ok(figure.svg())));
    let change = |change: fn(&mut Choices, &Event)| {
        let (choices, refusal) = (choices.clone(), refusal.setter());
        Callback::from(move |event: Event| {
            let mut next = (*choices).clone();
            change(&mut next, &event);
            choices.set(next);
            refusal.set(None);
        })
    };
    let save = |format: usize| {
        let (actions, choices, refusal) = (actions.clone(), (*choices).clone(), refusal.setter());
        let (svg, preview) = ((*figure).clone(), preview.clone());
        let disabled = svg.is_err();
        let onclick = move |_| {
            let name = actions.playback.read(|session, _| session.scenario().protocol.id);
            let saved = match format {
                0 => svg.as_ref().map(|svg| file::save(&format!("{name}.svg"), svg)).map_err(String::clone),
                1 => super::png::save(&format!("{name}.png"), &preview).ok_or_else(|| words::NO_PNG.to_owned()),
                _ => choices.make(&actions, |it| it.mermaid()).map(|text| file::save(&format!("{name}.mmd"), &text)),
            };
            refusal.set(saved.err());
        };
        html! { <button type="button" class="button second" {disabled} {onclick}>{ words::SAVE[format] }</button> }
    };
    let select = |label: &'static str, names: [&'static str; 2], second: bool, onchange: Callback<Event>| {
        html! {
            <label>
                <span class="soft">{ label }</span>
                <select {onchange}>
                    <option value="" selected={!second}>{ names[0] }</option>
                    <option value="second" selected={second}>{ names[1] }</option>
                </select>
            </label>
        }
    };
    let field = |label: &'static str, placeholder: &'static str, value: &String, onchange: Callback<Event>| {
        html! {
            <label>
                <span class="soft">{ label }</span>
                <input class="short" inputmode="numeric" {placeholder} value={value.clone()} {onchange} />
            </label>
        }
    };
    let stretch = choices.kind == Kind::Spacetime;
    let steps = choices.steps.unwrap_or_else(|| actions.playback.read(|session, _| Request::steps_by_default(session)));
    let on_kind = change(|it, event| it.kind = if is_second(event) { Kind::Spacetime } else { Kind::Rows });
    let on_unit = change(|it, event| (it.events, it.ends) = (is_second(event), Default::default()));
    let on_axis = change(|it, event| it.steps = Some(is_second(event)));
    let [on_from, on_to] =
        [change(|it, event| it.ends[0] = typed(event)), change(|it, event| it.ends[1] = typed(event))];
    let sentence = figure.as_ref().as_ref().err().or(refusal.as_ref());
    html! {
        <Dialog title={words::TITLE}>
            <div class="figure-choices">
                { select(words::KIND, words::KINDS, stretch, on_kind) }
                if stretch {
                    { field(words::FROM, words::AUTOMATIC, &choices.ends[0], on_from) }
                }
                { field(if stretch { words::TO } else { words::AT }, words::NOW, &choices.ends[1], on_to) }
                { select(words::UNIT, words::UNITS, choices.events, on_unit) }
                if stretch {
                    { select(words::AXIS, [words::TIME_AXIS, spacetime::words::STEPS], steps, on_axis) }
                }
            </div>
            <div class="figure-preview">
                if let Ok(svg) = &*figure {
                    <img ref={preview.clone()} alt={words::PREVIEW}
                        src={format!("data:image/svg+xml;charset=utf-8,{}", String::from(js_sys::encode_uri_component(svg)))} />
                }
            </div>
            if let Some(sentence) = sentence {
                <p class="refused" role="alert">{ upper(sentence) }{ "." }</p>
            }
            <div class="foot">{ for (0..if stretch { 3 } else { 2 }).map(save) }</div>
        </Dialog>
    }
}

fn is_second(event: &Event) -> bool {
    !event.target_unchecked_into::<HtmlSelectElement>().value().is_empty()
}

fn typed(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}
