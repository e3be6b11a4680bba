//! The editor of a deck.

use super::list::List;
use crate::actions::{Actions, use_actions};
use crate::components::draft_field::{Choice, field, fields};
use crate::drafts::Key;
use consensus_engine::learning::internal::PlainSlide;
use consensus_presentation::authoring::Kind;
use consensus_presentation::authoring::internal::{ADD_PLAIN_SLIDE, Extent, Fields, SlideFile, new_plain_slide};
use consensus_presentation::authoring::steps::slide::{self, Outline, Point};
use consensus_presentation::authoring::steps::{texts, words};
use serde_json::Value;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the editor.
pub fn editor(actions: &Actions, key: Key, file: &Value) -> Html {
    let form = Callback::from(move |(file, place)| html! { <SlideForm draft={key} {file} {place} /> });
    let add_plain = actions.on_with(key, |actions, key| actions.add_part(Kind::Slides, Some(key), new_plain_slide()));
    html! {
        <>
            { fields(actions, key, file, &texts::of_deck()) }
            <div class="step-editor">
                <List {key} draft={key} kind={Kind::Slides} file={file.clone()} {form}>
                    <p class="aids"><button type="button" class="link" onclick={add_plain}>{ ADD_PLAIN_SLIDE }</button></p>
                </List>
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct SlideFormProps {
    pub draft: Key,
    pub file: Value,
    pub place: usize,
}

/// The caption of a slide with its beginning and its stops, or with its definitions and its table.
#[component]
pub fn SlideForm(SlideFormProps { draft, file, place }: &SlideFormProps) -> Html {
    let (actions, key, entry) = (use_actions(), *draft, slide::slides(file).get(*place).unwrap_or(&Value::Null));
    let link = SlideFile::read(entry).link;
    let outline = use_memo(link.clone(), |_| Outline::of(entry).map(Rc::new));
    let refusal = use_state(|| None);
    let replace = Callback::from({
        let (actions, pointer, refusal) = (actions.clone(), format!("/scenarios/{place}"), refusal.clone());
        move |changed: Result<Value, String>| {
            refusal.set(changed.map(|slide| actions.edit_draft(key, None, |draft| draft.set(&pointer, slide))).err());
        }
    });
    if PlainSlide::resembles(entry) {
        return plain_form(&actions, key, file, *place, &replace);
    }
    let content = match &*outline {
        _ if link.is_none() => {
            let entry = entry.clone();
            let onclick = replace.reform(move |_| slide::with_caption(&entry));
            html! { <button type="button" class="tool" {onclick}>{ words::GIVE_CAPTION }</button> }
        }
        Err(sentence) => html! { <p class="alarm">{ sentence }</p> },
        Ok(outline) => html! {
            <>
                { extent(outline, entry, &replace) }
                { stops(outline, entry, &replace) }
                { own_words(&actions, key, file, *place, outline) }
            </>
        },
    };
    html! {
        <div class="step-form">
            { fields(&actions, key, file, &texts::of_slide(file, *place)) }
            { content }
            if let Some(sentence) = &*refusal {
                <p class="alarm" role="alert">{ sentence }</p>
            }
        </div>
    }
}

/// Takes the changed slide, or the reason why it cannot be changed.
type Replace = Callback<Result<Value, String>>;

/// Returns the form of a slide without a run.
fn plain_form(actions: &Actions, key: Key, file: &Value, place: usize, replace: &Replace) -> Html {
    let slide = &slide::slides(file)[place];
    let choice = |extent: Extent| {
        let numbers = extent.choices();
        let options: Vec<String> = numbers.iter().map(usize::to_string).collect();
        let chosen = numbers.partition_point(|number| *number < extent.of(slide));
        let slide = slide.clone();
        let choose = replace.reform(move |place: usize| Ok(extent.resized(&slide, numbers[place])));
        html! { <Choice label={extent.label()} {options} {chosen} {choose} /> }
    };
    let (all, columns) = (texts::of_slide(file, place), Extent::Columns.of(slide));
    let (heading, rest) = all.split_at(2);
    let (definitions, cells) = rest.split_at(2 * Extent::Definitions.of(slide));
    html! {
        <div class="step-form">
            { fields(actions, key, file, heading) }
            { choice(Extent::Definitions) }
            <div class="slide-fields">{ fields(actions, key, file, definitions) }</div>
            { choice(Extent::Rows) }
            if columns > 0 {
                { choice(Extent::Columns) }
                <div class="slide-fields" data-columns={columns.to_string()}>{ fields(actions, key, file, cells) }</div>
            }
        </div>
    }
}

/// Returns the choices of the beginning and of the end.
fn extent(outline: &Rc<Outline>, slide: &Value, replace: &Replace) -> Html {
    let labels = |points: &[Point]| points.iter().map(|point| point.label.clone()).collect::<Vec<_>>();
    let begin = replace.reform({
        let (outline, slide) = (outline.clone(), slide.clone());
        move |place: usize| slide::beginning_at(&slide, outline.beginnings[place].event)
    });
    let end = replace.reform({
        let (outline, slide) = (outline.clone(), slide.clone());
        move |length| Ok(outline.ending_after(&slide, length))
    });
    let beginning = outline.beginnings.partition_point(|point| point.event < outline.beginning);
    let ends = [vec![words::ONE_PICTURE.to_owned()], labels(&outline.beats)].concat();
    html! {
        <>
            <Choice label={words::BEGINS} options={labels(&outline.beginnings)} chosen={beginning} choose={begin} />
            <Choice label={words::ENDS} options={ends} chosen={outline.stops(slide).len()} choose={end} />
        </>
    }
}

/// Returns a box for each beat up to the end. The end is always a stop.
fn stops(outline: &Rc<Outline>, slide: &Value, replace: &Replace) -> Html {
    let stops = outline.stops(slide);
    let beat = |(place, stop): (usize, &Option<usize>)| {
        let (own, slide) = (outline.clone(), slide.clone());
        let onchange = replace.reform(move |_: Event| Ok(own.toggled(&slide, place)));
        html! {
            <label>
                <input type="checkbox" checked={stop.is_some()} disabled={place + 1 == stops.len()} {onchange} />
                { &outline.beats[place].label }
            </label>
        }
    };
    html! {
        if !stops.is_empty() {
            <fieldset class="slide-stops"><legend>{ words::STOPS }</legend>{ for stops.iter().enumerate().map(beat) }</fieldset>
        }
    }
}

/// Returns a field for each stop, under what the page says there by itself.
fn own_words(actions: &Actions, key: Key, file: &Value, place: usize, outline: &Outline) -> Html {
    let stops = outline.stops(&slide::slides(file)[place]);
    let one = |(point, stop): (&Point, &Option<usize>)| {
        let mut words = texts::of_stop(place, (*stop)?);
        words.label = format!("{} ({})", words.label, point.label);
        Some(html! { <>{ field(actions, key, file, &words) }<small class="soft">{ &point.explanation }</small></> })
    };
    html! {
        if !stops.is_empty() {
            <details class="step-details">
                <summary>{ words::OWN_WORDS }</summary>
                <p class="soft">{ words::OWN_WORDS_NOTE }</p>
                { for outline.beats.iter().zip(&stops).filter_map(one) }
            </details>
        }
    }
}
