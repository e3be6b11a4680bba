//! The dialog that exports the run as a figure, with options, a preview and a download button for each file format.

use super::dialog::Dialog;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::download;
use crate::files::JavaScriptError;
use crate::state::Overlay;
use consensus_engine::protocol::{MessageKind, NodeId};
use consensus_engine::scenario::bounds;
use consensus_engine::session::Session;
use consensus_presentation::english::upper;
use consensus_presentation::figure::internal::has_storyboard;
use consensus_presentation::figure::{Figure, FigureError, Kind, Moment, Options, Request, Slides, WIDTH_MM, words};
use consensus_presentation::internal::{advice_beside_menu, axis, episodes};
use consensus_presentation::player::Player;
use yew::prelude::*;

// Indices into the axis menu, `axis::OF_FIGURES`.
const AXIS_AUTOMATIC: usize = 0;
const AXIS_TIME: usize = 1;
const AXIS_STEPS: usize = 2;
const AXIS_ROUNDS: usize = 3;

/// Renders a button that opens the dialog with the type of figure that best suits the run.
pub fn opener() -> Html {
    html! { <p><Opener request={Callback::from(|()| Request::default())} /></p> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct OpenerProps {
    /// Returns the figure with which the dialog opens.
    pub request: Callback<(), Request>,
}

/// Renders a button that opens the dialog with the requested figure.
#[component]
pub fn Opener(OpenerProps { request }: &OpenerProps) -> Html {
    let actions = use_actions();
    let request = request.clone();
    let onclick = move |_| actions.open(Overlay::Figure(request.emit(())));
    html! { <button type="button" class="link" {onclick}>{ words::OPEN }</button> }
}

/// Encodes an SVG document as a `data:` URL.
pub fn svg_data_url(svg: &str) -> String {
    format!("data:image/svg+xml;charset=utf-8,{}", String::from(js_sys::encode_uri_component(svg)))
}

/// The types of figure that the dialog can export.
#[derive(Clone, Copy, PartialEq)]
enum FigureType {
    /// The state at one moment, with a row for each node.
    Rows,
    /// A space–time diagram of the messages.
    Spacetime,
    /// One picture with a panel for each of several beats (narrated steps of the run).
    Storyboard,
    /// A separate slide for each beat.
    EachBeat,
}

impl FigureType {
    /// The types in menu order, with their labels.
    const MENU: [(FigureType, &str); 4] = [
        (FigureType::Rows, words::KINDS[0]),
        (FigureType::Spacetime, words::KINDS[1]),
        (FigureType::Storyboard, words::STORYBOARD),
        (FigureType::EachBeat, words::EACH_BEAT),
    ];

    /// Returns the name of this type for use in file names.
    fn name(self) -> &'static str {
        match self {
            FigureType::Rows => "rows",
            FigureType::Spacetime => "diagram",
            FigureType::Storyboard => "storyboard",
            FigureType::EachBeat => "slides",
        }
    }

    /// Returns the type selected when the dialog opens: the one that `request` names, or else the most suitable.
    fn initial(request: &Request, player: &Player) -> FigureType {
        match request.kind() {
            Kind::Spacetime => FigureType::Spacetime,
            // Only the rows can show what one node knows.
            Kind::Rows if request.kind.is_some() || player.perspective().is_some() => FigureType::Rows,
            Kind::Rows if has_storyboard(player.session()) => FigureType::Storyboard,
            Kind::Rows => FigureType::Spacetime,
        }
    }

    fn has_range(self) -> bool {
        self != FigureType::Rows
    }

    fn has_width(self) -> bool {
        matches!(self, FigureType::Spacetime | FigureType::Storyboard)
    }

    fn formats(self) -> &'static [Format] {
        match self {
            FigureType::Rows | FigureType::Storyboard => &[Format::Svg, Format::Png],
            FigureType::Spacetime => &[Format::Svg, Format::Png, Format::Mermaid],
            FigureType::EachBeat => &[Format::Zip],
        }
    }
}

/// A kind of file that the dialog saves.
#[derive(Clone, Copy)]
enum Format {
    Svg,
    Png,
    Mermaid,
    /// Numbered PNG files.
    Zip,
}

impl Format {
    fn label(self) -> &'static str {
        match self {
            Format::Svg => words::SAVE[0],
            Format::Png => words::SAVE[1],
            Format::Mermaid => words::SAVE[2],
            Format::Zip => words::SAVE_SLIDES,
        }
    }
}

/// A rendered figure: one or more SVG documents, and the advice shown below the preview.
struct Pictures {
    svgs: Vec<String>,
    advice: String,
}

/// The reason why a figure could not be drawn or saved.
#[derive(Debug, thiserror::Error)]
enum ExportError {
    /// A time, an event number or the width is not an integer.
    #[error("{}", words::NOT_A_MOMENT)]
    InvalidNumber,
    /// The browser could not convert the figure to PNG.
    #[error("{}", words::NO_PNG)]
    Png,
    #[error(transparent)]
    Figure(#[from] FigureError),
    #[error(transparent)]
    Zip(#[from] JavaScriptError),
}

/// The state of the dialog's form.
#[derive(Clone, PartialEq)]
struct Choices {
    figure_type: FigureType,
    /// The start of the range, as typed.
    from: String,
    /// The end of the range, as typed.
    to: String,
    /// Whether `from` and `to` are event numbers rather than milliseconds.
    counts_events: bool,
    /// Which episode (a section of the run) the diagram shows; 0 selects the default.
    episode: usize,
    /// An index into [`axis::OF_FIGURES`].
    axis: usize,
    /// The width as it is typed.
    width: String,
    /// The names of the kinds of message that are not drawn.
    omitted: Vec<String>,
    heartbeats: bool,
    bare: bool,
    slide: bool,
}

impl Choices {
    fn of(request: &Request, player: &Player) -> Choices {
        let text = |moment| match moment {
            Some(Moment::Time(us)) => (us / 1000).to_string(),
            Some(Moment::Event(event)) => event.to_string(),
            None => String::new(),
        };
        let counts_events = matches!(request.from.or(request.to), Some(Moment::Event(_)));
        Choices {
            figure_type: FigureType::initial(request, player),
            from: text(request.from),
            to: text(request.to),
            counts_events,
            episode: 0,
            axis: match request.steps {
                None => AXIS_AUTOMATIC,
                Some(false) => AXIS_TIME,
                Some(true) => AXIS_STEPS,
            },
            width: String::new(),
            omitted: Vec::new(),
            heartbeats: false,
            bare: false,
            slide: false,
        }
    }

    /// Returns the rendering options. Fails if the width is not a number.
    fn options(&self, kinds: &[MessageKind]) -> Result<Options, ExportError> {
        let mut options = Options::default();
        options.slide = self.slide;
        if self.figure_type.has_width() {
            let width = self.width.trim();
            let has_custom_width = !width.is_empty() && !self.slide;
            options.width_mm =
                if has_custom_width { Some(width.parse().map_err(|_| ExportError::InvalidNumber)?) } else { None };
            options.storyboard = self.figure_type == FigureType::Storyboard;
            options.whole_point = true;
        }
        if self.figure_type == FigureType::Spacetime {
            let drawn = kinds.iter().map(|kind| kind.name.to_owned()).filter(|name| !self.omitted.contains(name));
            options.messages = (!self.omitted.is_empty()).then(|| drawn.collect());
            options.heartbeats = Some(self.heartbeats);
            options.bare = self.bare;
            options.rounds = self.axis == AXIS_ROUNDS;
            let uses_episode = self.episode > 0 && self.from.trim().is_empty();
            options.episode = uses_episode.then_some(self.episode);
        }
        Ok(options)
    }

    /// Returns a file name without extension, made of the run's name, the type of figure and its range.
    fn file_name(&self, actions: &Actions) -> String {
        let name = actions.playback.query(|player| {
            let scenario = player.session().scenario();
            let kind = self.figure_type.name();
            let from = if self.figure_type.has_range() { self.from.trim() } else { "" };
            let to = &self.to;
            let unit = if self.counts_events { "events" } else { "ms" };
            let moments = if from.is_empty() && to.trim().is_empty() {
                format!("{} ms", player.shown() / 1000)
            } else {
                format!("{from} {to} {unit}")
            };
            format!("{} {} {kind} {moments}", scenario.protocol.id, scenario.title).to_lowercase()
        });
        let mut words: Vec<&str> =
            name.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        // Many titles begin with the name of their protocol.
        words.dedup();
        words.join("-")
    }

    /// Returns what to draw. `viewer` is the node whose perspective the page shows. Fails if the range is not numeric.
    fn request(&self, viewer: Option<NodeId>) -> Result<Request, ExportError> {
        let moment = |text: &str| match text.trim().parse::<u32>() {
            _ if text.trim().is_empty() => Ok(None),
            Ok(event) if self.counts_events => Ok(Some(Moment::Event(event))),
            Ok(ms) => Ok(Some(Moment::Time(u64::from(ms).min(bounds::AT_MS) * 1000))),
            Err(_) => Err(ExportError::InvalidNumber),
        };
        let from = if self.figure_type.has_range() { moment(&self.from)? } else { None };
        let request = Request { from, to: moment(&self.to)?, ..Request::default() };
        let steps = match self.axis {
            AXIS_TIME => Some(false),
            AXIS_STEPS => Some(true),
            _ => None,
        };
        Ok(match self.figure_type {
            FigureType::Rows => Request { kind: Some(Kind::Rows), perspective: viewer, ..request },
            FigureType::Spacetime => Request { kind: Some(Kind::Spacetime), steps, ..request },
            FigureType::Storyboard | FigureType::EachBeat => request,
        })
    }

    /// Validates the form, and calls `build` with the session, the current time, the request and the options.
    fn with_request<T>(
        &self,
        actions: &Actions,
        build: impl FnOnce(&Session, u64, &Request, &Options) -> Result<T, FigureError>,
    ) -> Result<T, ExportError> {
        actions.playback.query(|player| {
            let options = self.options(player.session().scenario().protocol.message_kinds())?;
            Ok(build(player.session(), player.shown(), &self.request(player.perspective())?, &options)?)
        })
    }

    fn pictures(&self, actions: &Actions) -> Result<Pictures, ExportError> {
        self.with_request(actions, |session, shown, request, options| {
            if self.figure_type == FigureType::EachBeat {
                let slides = Slides::try_of(session, shown, request, options)?;
                return Ok(Pictures { svgs: slides.svgs(), advice: slides.advice().join(" ") });
            }
            let figure = Figure::try_with(session, shown, request, options)?;
            let is_diagram = self.figure_type == FigureType::Spacetime;
            let advice = if is_diagram { advice_beside_menu(&figure) } else { figure.advice().join(" ") };
            Ok(Pictures { svgs: vec![figure.svg()], advice })
        })
    }

    /// Downloads the figure in `format`. `preview` is the image element that shows the first of `svgs`.
    async fn save(
        &self,
        actions: &Actions,
        format: Format,
        svgs: &[String],
        preview: &NodeRef,
    ) -> Result<(), ExportError> {
        let name = self.file_name(actions);
        match format {
            Format::Svg => download::save(&format!("{name}.svg"), &svgs[0]),
            Format::Png => super::png::save(&format!("{name}.png"), preview).ok_or(ExportError::Png)?,
            Format::Mermaid => {
                let text = self.with_request(actions, |session, shown, request, options| {
                    Figure::try_with(session, shown, request, options)?.try_mermaid()
                })?;
                download::save(&format!("{name}.mmd"), &text);
            }
            Format::Zip => super::png::save_slides(&name, svgs.to_vec()).await?,
        }
        Ok(())
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct FigureDialogProps {
    pub request: Request,
}

/// Renders the dialog. It pauses the run, so that the saved files match the preview.
#[component]
pub fn FigureDialog(FigureDialogProps { request }: &FigureDialogProps) -> Html {
    let actions = use_actions();
    let choices = use_state(|| actions.playback.query(|player| Choices::of(request, player)));
    let save_error = use_state(|| None::<ExportError>);
    let is_saving = use_state(|| false);
    let page = use_state(|| 0_usize);
    let preview = use_node_ref();
    use_effect_with(actions.playback.clone(), |playback| playback.pause());
    let figure = use_memo((*choices).clone(), |choices| choices.pictures(&actions));
    // Only the end of the figure decides which episodes there are.
    let has_episodes = choices.figure_type == FigureType::Spacetime && choices.from.trim().is_empty();
    let episodes = use_memo((has_episodes, choices.to.clone(), choices.counts_events), |_| {
        if !has_episodes {
            return words::episodes(&[]);
        }
        let with_default_episode = Choices { episode: 0, ..(*choices).clone() };
        let names = with_default_episode.with_request(&actions, |session, shown, request, options| {
            Ok(episodes(&Figure::try_with(session, shown, request, options)?))
        });
        words::episodes(&names.unwrap_or_default())
    });
    let change = |change: fn(&mut Choices, &Event)| {
        let (choices, save_error) = (choices.clone(), save_error.setter());
        Callback::from(move |event: Event| {
            let mut updated = (*choices).clone();
            change(&mut updated, &event);
            choices.set(updated);
            save_error.set(None);
        })
    };
    let save = |&format: &Format| {
        let disabled = figure.is_err() || *is_saving;
        let shared = (actions.clone(), (*choices).clone(), figure.clone(), preview.clone());
        let (is_saving, save_error) = (is_saving.clone(), save_error.setter());
        let onclick = move |_| {
            let (actions, choices, figure, preview) = shared.clone();
            let (is_saving, save_error) = (is_saving.clone(), save_error.clone());
            yew::platform::spawn_local(async move {
                if let Ok(pictures) = &*figure
                    && !*is_saving
                {
                    is_saving.set(matches!(format, Format::Zip));
                    save_error.set(choices.save(&actions, format, &pictures.svgs, &preview).await.err());
                    is_saving.set(false);
                }
            });
        };
        html! { <button type="button" class="button second" {disabled} {onclick}>{ format.label() }</button> }
    };
    let figure_type = choices.figure_type;
    let has_range = figure_type.has_range();
    let is_diagram = figure_type == FigureType::Spacetime;
    let type_index = FigureType::MENU.iter().position(|(listed, _)| *listed == figure_type).unwrap_or(0);
    let (svgs, advice) = match &*figure {
        Ok(pictures) => (pictures.svgs.as_slice(), pictures.advice.as_str()),
        Err(_) => (&[][..], ""),
    };
    let shown = (*page).min(svgs.len().saturating_sub(1));
    let on_page: Callback<InputEvent> =
        dom::bind(&page, |event| dom::value(event).parse::<usize>().map_or(0, |number| number - 1));
    let kinds = actions.playback.read(|session, _| session.scenario().protocol.message_kinds());
    let on_kind = change(|choices, event| choices.figure_type = FigureType::MENU[dom::selected_index(event)].0);
    let on_slide = change(|choices, _| choices.slide = !choices.slide);
    let on_unit = change(|choices, event| {
        choices.counts_events = dom::selected_index(event) == 1;
        choices.from.clear();
        choices.to.clear();
        choices.episode = 0;
    });
    let on_episode = change(|choices, event| choices.episode = dom::selected_index(event));
    let on_axis = change(|choices, event| choices.axis = dom::selected_index(event));
    let on_width = change(|choices, event| choices.width = dom::value(event));
    let on_heartbeats = change(|choices, _| choices.heartbeats = !choices.heartbeats);
    let on_bare = change(|choices, _| choices.bare = !choices.bare);
    let on_message =
        change(|choices, event| match choices.omitted.iter().position(|name| *name == dom::value(event)) {
            Some(index) => _ = choices.omitted.remove(index),
            None => choices.omitted.push(dom::value(event)),
        });
    let message = |kind: &MessageKind| {
        checkbox(kind.name, !choices.omitted.iter().any(|name| name == kind.name), on_message.clone())
    };
    let on_from = change(|choices, event| choices.from = dom::value(event));
    let on_to = change(|choices, event| {
        choices.to = dom::value(event);
        choices.episode = 0;
    });
    let (to_label, to_placeholder) = if has_range { (words::TO, words::AUTOMATIC) } else { (words::AT, words::NOW) };
    let error = figure.as_ref().as_ref().err().or(save_error.as_ref()).map(ExportError::to_string);
    let episode_names = Vec::from_iter(episodes.iter().map(String::as_str));
    html! {
        <Dialog title={words::TITLE}>
            <div class="figure-choices">
                { select(words::KIND, &FigureType::MENU.map(|(_, label)| label), type_index, on_kind) }
                if episodes.len() > 1 {
                    { select(words::EPISODE, &episode_names, choices.episode, on_episode) }
                }
                if has_range {
                    { number_input(words::FROM, words::AUTOMATIC, &choices.from, on_from) }
                }
                { number_input(to_label, to_placeholder, &choices.to, on_to) }
                { select(words::UNIT, &words::UNITS, choices.counts_events.into(), on_unit) }
                if is_diagram {
                    { select(words::AXIS, &axis::OF_FIGURES, choices.axis, on_axis) }
                }
                if figure_type.has_width() && !choices.slide {
                    { number_input(words::WIDTH, &WIDTH_MM.2.to_string(), &choices.width, on_width) }
                }
                if is_diagram {
                    <fieldset>
                        <legend class="soft">{ words::MESSAGES }</legend>
                        { for kinds.iter().map(message) }
                        { checkbox(words::HEARTBEATS, choices.heartbeats, on_heartbeats) }
                    </fieldset>
                    { checkbox(words::BARE, choices.bare, on_bare) }
                }
                if figure_type != FigureType::EachBeat {
                    { checkbox(words::AS_SLIDE, choices.slide, on_slide) }
                } else if !svgs.is_empty() {
                    <label>
                        <span class="soft">{ words::slide_of(shown + 1, svgs.len()) }</span>
                        <input type="range" min="1" max={svgs.len().to_string()} value={(shown + 1).to_string()}
                            oninput={on_page} />
                    </label>
                }
            </div>
            <div class={classes!("figure-preview", (figure_type.has_width() && !choices.slide).then_some("long"))}
                role="group" aria-label={words::TITLE} tabindex="0">
                if let Some(svg) = svgs.get(shown) {
                    <img ref={preview.clone()} alt={words::PREVIEW} src={svg_data_url(svg)} />
                }
            </div>
            <p class="soft figure-advice" role="status">{ if *is_saving { words::SAVING_SLIDES } else { advice } }</p>
            if let Some(error) = error {
                <p class="refused" role="alert">{ upper(error.trim_end_matches('.')) }{ "." }</p>
            }
            <div class="foot">{ for figure_type.formats().iter().map(save) }</div>
        </Dialog>
    }
}

fn select(label: &'static str, names: &[&str], selected: usize, onchange: Callback<Event>) -> Html {
    let option =
        |(index, name): (usize, &&str)| html! { <option selected={index == selected}>{ name.to_string() }</option> };
    html! {
        <label>
            <span class="soft">{ label }</span>
            <select {onchange}>{ for names.iter().enumerate().map(option) }</select>
        </label>
    }
}

fn checkbox(label: &'static str, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="check"><input type="checkbox" value={label} {checked} {onchange} />{ label }</label> }
}

fn number_input(label: &'static str, placeholder: &str, value: &str, onchange: Callback<Event>) -> Html {
    html! {
        <label>
            <span class="soft">{ label }</span>
            <input class="short" inputmode="numeric" placeholder={placeholder.to_owned()} value={value.to_owned()}
                {onchange} />
        </label>
    }
}
