//! Links between the app's screens. They are `<a>` elements with URLs, so they can be copied or opened in a new tab.

use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::address;
use crate::browser::platform::context::use_app_context;
use crate::route::{Destination, Page, Route};
use yew::html::IntoPropValue;
use yew::prelude::*;
use yewdux::use_selector;

#[derive(PartialEq, Properties)]
pub(crate) struct LinkProps {
    pub to: Route,
    #[prop_or_default]
    pub class: Option<&'static str>,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or_default]
    pub title: Option<&'static str>,
    /// Whether the link points to the current screen.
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

/// Renders a link that navigates without reloading the page.
#[component]
pub(crate) fn Link(LinkProps { to, class, id, title, current, children }: &LinkProps) -> Html {
    let cx = use_app_context();
    let route = to.clone();
    // An embed keeps the content that its host page set, so its links open in a new tab.
    let opens_new_tab = *use_selector(|state: &ScreenState| state.item.is_some());
    let href = if opens_new_tab { address::shareable_url(to) } else { address::href(to) };
    let onclick = move |event: MouseEvent| {
        let has_modifier = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
        if !opens_new_tab && !has_modifier {
            event.prevent_default();
            navigate(&cx, route.clone());
        }
    };
    html! {
        <a {href} target={opens_new_tab.then_some("_blank")} class={*class} id={id.clone()} title={*title}
            aria-current={current.then_some("page")} {onclick}>
            { children.clone() }
        </a>
    }
}

/// Renders a list item that links to a screen, with a title and a description.
pub(crate) fn card(to: Route, title: &str, description: &str) -> Html {
    html! { <li><Link class="card" {to}><b>{ title }</b><span>{ description }</span></Link></li> }
}

/// Renders a link to a `page` of the manual. The single-file build has no such pages, so there the link searches the
/// manual's text for `query`.
pub(crate) fn manual(page: &str, query: &str, class: &'static str, label: Html) -> Html {
    match address::manual(page) {
        Some(href) => html! { <a {class} {href} target={address::embedded().then_some("_blank")}>{ label }</a> },
        None => html! { <Link {class} to={Page::Search(query.to_owned())}>{ label }</Link> },
    }
}
