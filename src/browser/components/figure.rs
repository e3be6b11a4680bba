//! The dialog that makes a figure of the run: its choices, a preview, and the files.

use super::dialog::Dialog;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::download;
use crate::state::Overlay;
use consensus_engine::protocol::MessageKind;
use consensus_engine::scenario::bounds;
use consensus_presentation::english::upper;
use consensus_presentation::figure::{Figure, Kind, Moment, Options, Request, WIDTH_MM, words};
use consensus_presentation::internal::axis;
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
    /// The place of the axis in [`axis::OF_FIGURES`].
    axis: usize,
    /// The width as it is typed.
    width: String,
    /// The names of the kinds of message that are not drawn.
    omitted: Vec<String>,
    heartbeats: bool,
    bare: bool,
}

impl Choices {
    fn of(request: &Request) -> Choices {
        let text = |moment| match moment {
            Some(Moment::Time(us)) => (us / 1000).to_string(),
            Some(Moment::Event(event)) => event.to_string(),
            None => String::new(),
        };
        let events = matches!(request.from.or(request.to), Some(Moment::Event(_)));
        Choices {
            kind: request.kind(),
            ends: [request.from, request.to].map(text),
            events,
            axis: request.steps.map_or(0, |steps| 1 + usize::from(steps)),
            width: String::new(),
            omitted: Vec::new(),
            heartbeats: false,
            bare: false,
        }
    }

    /// Returns the choices that only a space–time diagram has. An error is one sentence.
    fn options(&self, kinds: &[MessageKind]) -> Result<Options, String> {
        let mut options = Options::default();
        if self.kind == Kind::Spacetime {
            let width = Some(self.width.trim()).filter(|width| !width.is_empty());
            options.width_mm = width.map(str::parse).transpose().map_err(|_| words::NOT_A_MOMENT)?;
            let drawn = kinds.iter().map(|kind| kind.name.to_owned()).filter(|name| !self.omitted.contains(name));
            options.messages = (!self.omitted.is_empty()).then(|| drawn.collect());
            (options.heartbeats, options.bare, options.whole_point) = (Some(self.heartbeats), self.bare, true);
            options.rounds = self.axis == 3;
        }
        Ok(options)
    }

    /// Returns the name of the figure's files, without an ending: the run, the kind of figure and its moments.
    fn file_name(&self, actions: &Actions) -> String {
        let name = actions.playback.query(|player| {
            let (scenario, [from, to]) = (player.session().scenario(), &self.ends);
            let (kind, from) = if self.kind == Kind::Rows { ("rows", "") } else { ("diagram", from.trim()) };
            let unit = if self.events { "events" } else { "ms" };
            let moments = if from.is_empty() && to.trim().is_empty() {
                format!("{} ms", player.shown() / 1000)
            } else {
                format!("{from} {to} {unit}")
            };
            format!("{} {} {kind} {moments}", scenario.protocol.id, scenario.title).to_lowercase()
        });
        let mut words: Vec<&str> =
            name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        // Many titles begin with the name of their protocol.
        words.dedup();
        words.join("-")
    }

    /// Makes the figure, and returns what `write` makes of it. An error is one sentence.
    fn make<T>(&self, actions: &Actions, write: fn(&Figure<'_>) -> Result<T, String>) -> Result<T, String> {
        let moment = |text: &str| match text.trim().parse::<u32>() {
            _ if text.trim().is_empty() => Ok(None),
            Ok(event) if self.events => Ok(Some(Moment::Event(event))),
            Ok(ms) => Ok(Some(Moment::Time(u64::from(ms).min(bounds::AT_MS) * 1000))),
            Err(_) => Err(words::NOT_A_MOMENT),
        };
        let from = if self.kind == Kind::Rows { None } else { moment(&self.ends[0])? };
        let (kind, to, steps) =
            (Some(self.kind), moment(&self.ends[1])?, matches!(self.axis, 1 | 2).then_some(self.axis == 2));
        actions.playback.query(|player| {
            let request = Request { kind, from, to, steps, perspective: player.perspective(), ..Request::default() };
            let options = self.options(player.session().scenario().protocol.message_kinds())?;
            write(&Figure::with(player.session(), player.shown(), &request, &options)?)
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
    use_effect_with(actions.playback.clone(), |playback| playback.pause());
    let figure = use_memo((*choices).clone(), |choices| {
        choices.make(&actions, |figure| Ok((figure.svg(), figure.advice().join(" "))))
    });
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
            let name = choices.file_name(&actions);
            let saved = match format {
                0 => svg.as_ref().map(|(svg, _)| download::save(&format!("{name}.svg"), svg)).map_err(String::clone),
                1 => super::png::save(&format!("{name}.png"), &preview).ok_or_else(|| words::NO_PNG.to_owned()),
                _ => choices
                    .make(&actions, |own| own.mermaid())
                    .map(|text| download::save(&format!("{name}.mmd"), &text)),
            };
            refusal.set(saved.err());
        };
        html! { <button type="button" class="button second" {disabled} {onclick}>{ words::SAVE[format] }</button> }
    };
    let select = |label: &'static str, names: &[&'static str], chosen: usize, onchange: Callback<Event>| {
        let option = |(place, name): (usize, &&str)| html! { <option selected={place == chosen}>{ *name }</option> };
        html! {
            <label>
                <span class="soft">{ label }</span>
                <select {onchange}>{ for names.iter().enumerate().map(option) }</select>
            </label>
        }
    };
    let check = |label: &'static str, checked: bool, onchange: Callback<Event>| {
        html! { <label class="check"><input type="checkbox" value={label} {checked} {onchange} />{ label }</label> }
    };
    let field = |label: &'static str, placeholder: &str, value: &String, onchange: Callback<Event>| {
        html! {
            <label>
                <span class="soft">{ label }</span>
                <input class="short" inputmode="numeric" placeholder={placeholder.to_owned()} value={value.clone()} {onchange} />
            </label>
        }
    };
    let has_range = choices.kind == Kind::Spacetime;
    let kinds = actions.playback.read(|session, _| session.scenario().protocol.message_kinds());
    let on_kind = change(|next, event| next.kind = if dom::chosen(event) == 1 { Kind::Spacetime } else { Kind::Rows });
    let on_unit = change(|next, event| (next.events, next.ends) = (dom::chosen(event) == 1, Default::default()));
    let on_axis = change(|next, event| next.axis = dom::chosen(event));
    let on_width = change(|next, event| next.width = dom::value(event));
    let [on_heartbeats, on_bare] = [change(|next, _| next.heartbeats ^= true), change(|next, _| next.bare ^= true)];
    let on_message = change(|next, event| match next.omitted.iter().position(|name| *name == dom::value(event)) {
        Some(place) => _ = next.omitted.remove(place),
        None => next.omitted.push(dom::value(event)),
    });
    let message = |kind: &MessageKind| {
        check(kind.name, !choices.omitted.iter().any(|name| name == kind.name), on_message.clone())
    };
    let on_from = change(|next, event| next.ends[0] = dom::value(event));
    let on_to = change(|next, event| next.ends[1] = dom::value(event));
    let sentence = figure.as_ref().as_ref().err().or(refusal.as_ref());
    html! {
        <Dialog title={words::TITLE}>
            <div class="figure-choices">
                { select(words::KIND, &words::KINDS, has_range.into(), on_kind) }
                if has_range {
                    { field(words::FROM, words::AUTOMATIC, &choices.ends[0], on_from) }
                }
                { field(if has_range { words::TO } else { words::AT }, if has_range { words::AUTOMATIC } else { words::NOW }, &choices.ends[1], on_to) }
                { select(words::UNIT, &words::UNITS, choices.events.into(), on_unit) }
                if has_range {
                    { select(words::AXIS, &axis::OF_FIGURES, choices.axis, on_axis) }
                    { field(words::WIDTH, &WIDTH_MM.2.to_string(), &choices.width, on_width) }
                    <fieldset>
                        <legend class="soft">{ words::MESSAGES }</legend>
                        { for kinds.iter().map(message) }
                        { check(words::HEARTBEATS, choices.heartbeats, on_heartbeats) }
                    </fieldset>
                    { check(words::BARE, choices.bare, on_bare) }
                }
            </div>
            <div class={classes!("figure-preview", has_range.then_some("long"))} role="group" aria-label={words::TITLE} tabindex="0">
                if let Ok((svg, _)) = &*figure {
                    <img ref={preview.clone()} alt={words::PREVIEW}
                        src={format!("data:image/svg+xml;charset=utf-8,{}", String::from(js_sys::encode_uri_component(svg)))} />
                }
            </div>
            <p class="soft figure-advice" role="status">{ figure.as_ref().as_ref().map_or("", |(_, advice)| advice) }</p>
            if let Some(sentence) = sentence {
                <p class="refused" role="alert">{ upper(sentence) }{ "." }</p>
            }
            <div class="foot">{ for (0..if has_range { 3 } else { 2 }).map(save) }</div>
        </Dialog>
    }
}
