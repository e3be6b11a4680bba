//! The part of the *Share* dialog in which an author turns the run into a story, with the code for it.

use crate::browser::navigation::actions::close_overlay;
use crate::browser::platform::context::{store, use_app_context};
use crate::browser::play::planning::{use_planned, use_planned_part};
use crate::browser::play::run::use_run;
use crate::browser::teach::steps::stops::{Edit, StopsEditor};
use crate::browser::widgets::copy_field::{embed_snippets, link_field};
use crate::browser::widgets::field::TextField;
use crate::route::{Layout, Route};
use consensus_simulation::scenario::Recording;
use consensus_teaching::authoring::steps::outline::Outline;
use consensus_teaching::authoring::steps::{SlideError, story};
use consensus_teaching::embed_code::Embed;
use consensus_views::labels::dialog as words;
use serde_json::Value;
use std::rc::Rc;
use yew::prelude::*;

/// The story that was edited last, and its run. It outlasts the dialog, which Escape closes.
#[derive(Clone)]
struct LastStory(Option<(Recording, Rc<Value>)>);

store!(LastStory, LastStory(None));

#[derive(Clone, PartialEq, Properties)]
pub(super) struct StoryProps {
    pub layout: Layout,
    pub has_controls: bool,
}

/// Renders the editor once the events that the story covers have been simulated.
#[component]
pub(super) fn Story(props: &StoryProps) -> Html {
    let cx = use_app_context();
    let player = use_run().player;
    let last_story = cx.get::<LastStory>();
    let first_draft = move || match &last_story.0 {
        Some((recording, slide)) if player.has_run_of(recording) => Ok(slide.clone()),
        _ => story::draft(&player.snapshot()).map(Rc::new),
    };
    match use_planned((), first_draft, cx.on(close_overlay)) {
        Ok(first_draft) => html! { <PlannedStory story={props.clone()} first_draft={(*first_draft).clone()} /> },
        Err(progress) => progress,
    }
}

#[derive(PartialEq, Properties)]
struct PlannedStoryProps {
    story: StoryProps,
    first_draft: Result<Rc<Value>, SlideError>,
}

#[component]
fn PlannedStory(PlannedStoryProps { story, first_draft }: &PlannedStoryProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let draft = use_state(|| first_draft.clone());
    let link = draft.as_ref().ok().map(|slide| slide["link"].clone());
    let outline = use_planned_part(link, {
        let slide = (*draft).clone();
        move || Outline::of(&*slide.clone()?).map(Rc::new)
    });
    let edit_error = use_state(|| None);
    let on_edit = Callback::from({
        let (draft, edit_error) = (draft.setter(), edit_error.setter());
        move |Edit { slide, .. }| {
            edit_error.set(slide.as_ref().err().cloned());
            let Ok(slide) = slide.map(Rc::new) else { return };
            cx.update(|last: &mut LastStory| last.0 = Some((run.recording(), slide.clone())));
            draft.set(Ok(slide));
        }
    });
    let outline = match outline {
        Ok(outline) => outline,
        Err(progress) => return progress,
    };
    let (slide, outline) = match (&*draft, &*outline) {
        (Ok(slide), Ok(outline)) => (slide.clone(), outline.clone()),
        (Err(error), _) | (_, Err(error)) => return refusal(error),
    };
    let text_field = |label: &'static str, name: &'static str| {
        let value = slide[name].as_str().unwrap_or_default().to_owned();
        let slide = slide.clone();
        let on_change = on_edit.reform(move |text: String| {
            let mut slide = Value::clone(&slide);
            slide[name] = text.into();
            Ok(slide).into()
        });
        html! { <TextField class="draft-field" {label} {value} {on_change} /> }
    };
    html! {
        <div class="story-form">
            <div class="story-texts">
                { text_field(words::HEADING, "caption") }
                if !outline.beats.is_empty() {
                    { text_field(words::FIRST_CAPTION, "text") }
                }
            </div>
            if !outline.beats.is_empty() {
                <StopsEditor slide={slide.clone()} outline={outline.clone()} on_edit={on_edit.clone()} />
            }
            { for edit_error.iter().map(refusal) }
            <Code story={story.clone()} {slide} {outline} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CodeProps {
    story: StoryProps,
    slide: Rc<Value>,
    outline: Rc<Outline>,
}

/// Renders the code for the story, once its still picture has been drawn.
#[component]
fn Code(props: &CodeProps) -> Html {
    let CodeProps { story: StoryProps { layout, has_controls }, slide, outline } = props.clone();
    let embed = use_planned_part(slide.clone(), move || story::embed(&slide, story::of_slide(&slide, &outline)));
    match embed.as_deref() {
        Ok(Ok(embed)) => code(Embed { has_controls, ..embed.clone() }, layout),
        Ok(Err(error)) => refusal(error),
        Err(progress) => progress.clone(),
    }
}

/// Renders the element, the frame and the link. They keep the author's Details switch and perspective.
fn code(mut embed: Embed, layout: Layout) -> Html {
    let route = |link: &str| Route { layout, ..Route::of_link(link) };
    let shared = route(&embed.link);
    embed.link = shared.fragment();
    if let Some(parts) = &mut embed.story {
        parts.run = route(&parts.run).fragment();
    }
    html! { <>{ embed_snippets(&embed) }{ link_field(words::STORY_NOTE, &shared) }</> }
}

fn refusal(error: &SlideError) -> Html {
    html! { <p class="refused" role="alert">{ error.to_string() }</p> }
}
