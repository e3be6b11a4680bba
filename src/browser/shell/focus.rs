//! Moves the keyboard focus to the control that the user needs next, and recovers it if the focused element is removed.
//!
//! | what happens | where the focus goes |
//! |---|---|
//! | a lesson step or a challenge opens, or has a result | to its [next action](next_action) |
//! | a tool such as *Crash* is selected | to the stage (the picture of the nodes), to pick a node |
//! | a key opens a section of the site | to its heading |
//! | the panel opens | into the panel |
//! | the focused element disappears | to its [successor](Tracker::successor) |
//!
//! If a second press of Enter would answer a question or change a node, the buttons' container is focused instead.

use crate::browser::learn::help::Notes;
use crate::browser::navigation::state::{Activity, LessonProgress, ScreenState};
use crate::browser::platform::dom::{self, has_no_focus};
use crate::browser::play::run::Run;
use crate::browser::widgets::glossary;
use consensus_engine::learning::lesson::{Answers, Exercise};
use consensus_teaching::learning::course::Why;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, document_element};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use web_sys::{
    Element, FocusOptions, HtmlElement, MutationObserver, MutationObserverInit, ScrollIntoViewOptions,
    ScrollLogicalPosition,
};
use yew::prelude::*;

const STAGE: &str = "main .stage";
const HEADING: &str = "main h1";
const SECTION_LINK: &str = ".top nav :focus-visible";
const CHOICES: &str = ".lesson .choices";
const REASON_FORM: &str = ".lesson form";
const SKIP_TO_RESULT: &str = "#result";
const MAIN_BUTTON: &str = ".lesson .try .button:not(.second)";
const MENU: &str = "#actions";
const PANEL: &str = ".details";
const PANEL_BODY: &str = "#details-body";
/// A waiting message that the visitor can deliver, and that can have an effect.
const MESSAGE: &str = ".by-hand .inbox button:not(.idle)";
/// The controls that keep the focus when a lesson or challenge advances, because the user may still be using them.
const IN_USE: &str = "dialog, .clock, input, select, textarea";

/// The last focused element. Its containers are recorded too, because they cannot be found once it is removed.
struct Focused {
    element: Element,
    /// Its list of messages, and its index among the buttons of that list.
    list: Option<(Element, usize)>,
    /// The row of a node on the stage.
    row: Option<Element>,
    panel: Option<Element>,
    /// Whether it is in the menu of a node, a link or a message.
    is_in_menu: bool,
    /// For a term of the glossary: the text that contains it.
    text: Option<Element>,
}

impl Focused {
    fn new(element: Element) -> Focused {
        // Only in message lists is the button at the same index an equivalent replacement.
        let list = closest(&element, "ul.messages, ul.tray").and_then(|list| {
            let index = query_all(&list, "button").iter().position(|button| **button == element)?;
            Some((list, index))
        });
        let text = closest(&element, ".explained").filter(|text| *text != element);
        let is_in_menu = closest(&element, MENU).is_some();
        Focused { list, row: closest(&element, ".lane"), panel: closest(&element, PANEL), is_in_menu, text, element }
    }

    /// Returns the button that has taken this one's index in its list of messages, or else the list's last button.
    fn neighbour(&self) -> Option<HtmlElement> {
        let (list, index) = self.list.as_ref().filter(|(list, _)| list.is_connected())?;
        query_all(list, "button:enabled").into_iter().take(index + 1).next_back()
    }
}

/// Where the focus goes after its element has disappeared.
enum Successor {
    /// This element keeps the focus until the user moves it.
    Final(HtmlElement),
    /// This element keeps the focus until a message can be delivered.
    UntilMessage(HtmlElement),
}

/// The focus history from which a [`Successor`] is chosen.
#[derive(Default)]
struct Tracker {
    /// `None` until the visitor has focused something. The page does not take the focus before that.
    last: Option<Focused>,
    /// The last focused element outside the panel, the menu and the dialogs.
    panel_opener: Option<Element>,
    /// Whether the focus should move to the next deliverable message as soon as one appears.
    awaits_message: bool,
    /// The selectors of the [next action](next_action).
    next_action: &'static [&'static str],
}

impl Tracker {
    fn record_focus(&mut self, element: Element) {
        if closest(&element, &format!("{PANEL}, {MENU}, dialog")).is_none() {
            self.panel_opener = Some(element.clone());
        }
        self.last = Some(Focused::new(element));
        self.awaits_message = false;
    }

    /// Returns where the focus goes after a change of the page, or `None` if it stays. The rule is to stay as close as
    /// possible to the removed element: in its text, its list of messages, its node's row or its panel. If the panel
    /// has closed, the focus returns to the control that opened it. The last resort is the screen's main action.
    fn successor(&self) -> Option<Successor> {
        let last = self.last.as_ref()?;
        if !has_no_focus() {
            return if self.awaits_message { dom::find(MESSAGE).map(Successor::Final) } else { None };
        }
        if let Some(text) = connected(&last.text) {
            return glossary::successor(&last.element, text).dyn_into().ok().map(Successor::Final);
        }
        if last.element.is_connected() {
            return None;
        }
        if let Some(button) = last.neighbour() {
            return Some(Successor::Final(button));
        }
        if let Some(row) = connected(&last.row) {
            return message_or(row, ".node");
        }
        if last.is_in_menu
            && let Some(row) = connected(&self.panel_opener).and_then(|opener| closest(opener, ".lane"))
        {
            // The node may just have crashed, and the stage marks its messages as idle only in the next frame.
            let mut messages = query_all(&document_element(), MESSAGE).into_iter();
            let for_other_node = messages.find(|message| !row.contains(Some(message)));
            return for_other_node.map(Successor::Final).or_else(|| message_or(&row, ".node"));
        }
        if let Some(panel) = connected(&last.panel) {
            return message_or(panel, PANEL_BODY);
        }
        if let Some(opener) = connected(&self.panel_opener)
            && last.panel.is_some()
        {
            return opener.clone().dyn_into().ok().map(Successor::Final);
        }
        first_of(self.next_action).or_else(|| first_of(&["#run-code", "#play", HEADING])).map(Successor::Final)
    }
}

/// Returns the next message to deliver, preferably within `container`, or else the `fallback` element within it.
fn message_or(container: &Element, fallback: &str) -> Option<Successor> {
    let first = |parent: &Element, selector| query_all(parent, selector).into_iter().next();
    match first(container, MESSAGE).or_else(|| first(&document_element(), MESSAGE)) {
        Some(message) => Some(Successor::Final(message)),
        None => first(container, fallback).map(Successor::UntilMessage),
    }
}

/// Returns the selectors of what the learner uses next, the preferred one first.
fn next_action(activity: &Activity, tasks_done: &[bool], notes: &Notes) -> &'static [&'static str] {
    // While the solution plays, or once the goal is unreachable, the main button starts a new attempt.
    if activity.helped().watching || notes.dead_end.is_some() {
        return &[MAIN_BUTTON];
    }
    match activity {
        Activity::Lesson(progress) => next_in_lesson(progress, tasks_done),
        // The challenge is solved, and may ask a follow-up question.
        Activity::Challenge(attempt) if attempt.met() => &[CHOICES, MAIN_BUTTON, HEADING],
        // The learner claims that the goal is impossible, and has yet to give an acceptable reason.
        Activity::Challenge(attempt) if attempt.why != Why::NoClaim && !attempt.why.suffices() => {
            &[CHOICES, REASON_FORM]
        }
        Activity::Challenge(_) => &[STAGE],
    }
}

fn next_in_lesson(progress: &LessonProgress, tasks_done: &[bool]) -> &'static [&'static str] {
    match progress.exercise() {
        // The lesson's closing summary.
        _ if progress.shows_summary() => &[HEADING],
        Exercise::Challenges(_) => &[CHOICES],
        _ if progress.finished(tasks_done) => &[MAIN_BUTTON],
        Exercise::Question(_) if progress.answered() => &[SKIP_TO_RESULT],
        Exercise::Question(question) => match question.answers {
            Answers::Choices(_) => &[CHOICES],
            Answers::Moment { .. } => &[MAIN_BUTTON],
            Answers::Node { .. } | Answers::Order { .. } | Answers::Command { .. } => &[STAGE],
        },
        Exercise::Tasks { .. } | Exercise::Read => &[STAGE],
    }
}

/// Moves the focus within `page` according to the table in the module documentation.
#[hook]
pub fn use_focus(run: &Run, page: &NodeRef, state: &ScreenState, notes: &Notes) {
    let tracker = use_mut_ref(Tracker::default);
    use_focus_recovery(page, &tracker);
    let next = state.activity().map(|activity| next_action(activity, &run.view.held, notes)).unwrap_or_default();
    // This render can remove the focused element, and its successor may be chosen before the effects run.
    tracker.borrow_mut().next_action = next;
    use_effect_with((state.visit, next), {
        let tracker = tracker.clone();
        move |&(_, next)| {
            if !is_focus_in(IN_USE) {
                focus_first_of(&tracker, next);
            }
        }
    });
    use_effect_with(state.visit, {
        let tracker = tracker.clone();
        move |_| {
            if is_focus_in(SECTION_LINK) {
                focus_first_of(&tracker, &[HEADING]);
            }
        }
    });
    use_effect_with(state.tool, {
        let tracker = tracker.clone();
        move |tool| {
            if tool.is_some() {
                focus_first_of(&tracker, &[STAGE]);
            }
        }
    });
    use_effect_with((state.layout.details, state.layout.network), move |&(details, network)| {
        if (details.is_some() || network) && !is_focus_in(PANEL) {
            focus_first_of(&tracker, &[PANEL_BODY]);
        }
    });
}

/// Focuses the first of `targets` that exists, unless the focus is within it already.
fn focus_first_of(tracker: &RefCell<Tracker>, targets: &[&str]) {
    let Some(target) = first_of(targets) else { return };
    if tracker.borrow().last.is_some() && !target.contains(document().active_element().as_deref()) {
        move_focus(&target);
    }
}

/// Returns whether the focus is within an element that matches a selector.
fn is_focus_in(selector: &str) -> bool {
    document().active_element().is_some_and(|active| closest(&active, selector).is_some())
}

/// Tracks the focused element, and focuses its successor when it is removed from the DOM.
#[hook]
fn use_focus_recovery(page: &NodeRef, tracker: &Rc<RefCell<Tracker>>) {
    let (page, tracker) = (page.clone(), tracker.clone());
    use_effect_with((), move |()| {
        let focus_listener = EventListener::new(&document(), "focusin", {
            let tracker = tracker.clone();
            move |event| {
                if let Some(element) = event.target().and_then(|target| target.dyn_into().ok()) {
                    tracker.borrow_mut().record_focus(element);
                }
            }
        });
        // Clicking a non-focusable element clears the focus on purpose, so do not recover it.
        let pointer_listener = EventListener::new(&document(), "pointerdown", {
            let tracker = tracker.clone();
            move |_| {
                let tracker = tracker.clone();
                let check = move || {
                    if has_no_focus() {
                        tracker.borrow_mut().last = None;
                    }
                };
                Timeout::new(0, check).forget();
            }
        });
        let recover = Closure::<dyn FnMut()>::new(move || {
            // The borrow must end here: moving the focus calls the listener above.
            let successor = tracker.borrow().successor();
            match successor {
                Some(Successor::Final(element)) => move_focus(&element),
                Some(Successor::UntilMessage(element)) => {
                    move_focus(&element);
                    tracker.borrow_mut().awaits_message = true;
                }
                None => {}
            }
        });
        let observer = MutationObserver::new(recover.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(page)) = (&observer, page.get()) {
            let options = MutationObserverInit::new();
            options.set_child_list(true);
            options.set_subtree(true);
            let _ = observer.observe_with_options(&page, &options);
        }
        move || {
            observer.iter().for_each(MutationObserver::disconnect);
            drop((focus_listener, pointer_listener, recover));
        }
    });
}

/// Focuses an element, making it focusable if necessary. Scrolls only to buttons, and only for keyboard users.
fn move_focus(element: &HtmlElement) {
    if !dom::may_take_focus() {
        return;
    }
    if element.tab_index() < 0 {
        element.set_tab_index(-1);
    }
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.focus_with_options(&options);
    if element.matches("button:focus-visible").unwrap_or(false) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

fn first_of(selectors: &[&str]) -> Option<HtmlElement> {
    selectors.iter().find_map(|selector| dom::find(selector))
}

fn closest(element: &Element, selector: &str) -> Option<Element> {
    element.closest(selector).ok().flatten()
}

fn connected(element: &Option<Element>) -> Option<&Element> {
    element.as_ref().filter(|element| element.is_connected())
}

/// Returns the descendants of `list` that match `selector`.
pub(super) fn query_all(list: &Element, selector: &str) -> Vec<HtmlElement> {
    let Ok(elements) = list.query_selector_all(selector) else { return Vec::new() };
    (0..elements.length()).filter_map(|index| elements.item(index)?.dyn_into().ok()).collect()
}
