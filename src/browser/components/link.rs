//! Links to the screens of the page. They are real links: each can be copied, or opened in another tab.

use crate::actions::use_actions;
use crate::address;
use crate::route::{Destination, Page, Route};
use yew::html::IntoPropValue;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LinkProps {
    pub to: Route,
    #[prop_or_default]
    pub class: Option<&'static str>,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or_default]
    pub title: Option<&'static str>,
    /// Whether it leads to where the visitor is.
    #[prop_or_default]
    pub current: bool,
    pub children: Html,
}

impl IntoPropValue<Route> for Page {
    fn into_prop_value(self) -> Route {
        self.into()
    }
}

impl IntoPropValue<Route> for Destination {
    fn into_prop_value(self) -> Route {
        self.into()
    }
}

#[component]
pub fn Link(LinkProps { to, class, id, title, current, children }: &LinkProps) -> Html {
    let (actions, route) = (use_actions(), to.clone());
    let leaves_frame = actions.holds_item();
    let href = if leaves_frame { address::public(to) } else { address::href(to) };
    let onclick = move |event: MouseEvent| {
        if !(leaves_frame || event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            actions.go(route.clone());
        }
    };
    html! {
        <a {href} target={leaves_frame.then_some("_blank")} class={*class} id={id.clone()} title={*title}
            aria-current={current.then_some("page")} {onclick}>
            { children.clone() }
        </a>
    }
}

/// Returns a link with a title and a sentence, as an item of a list.
pub fn card(to: Route, title: &str, about: &str) -> Html {
    html! { <li><Link class="card" {to}><b>{ title }</b><span>{ about }</span></Link></li> }
}

/// Returns a link to a page of the manual. The single file has only the manual's text, which its search shows.
pub fn manual(page: &str, query: &str, class: &'static str, label: Html) -> Html {
    match address::manual(page) {
        Some(href) => html! { <a {class} {href} target={address::embedded().then_some("_blank")}>{ label }</a> },
        None => html! { <Link {class} to={Page::Search(query.to_owned())}>{ label }</Link> },
    }
}
