//! The notice about the last action.

use crate::browser::navigation::actions::set_notice;
use crate::browser::navigation::state::Notice;
use crate::browser::platform::context::AppContext;
use consensus_views::labels::dialog;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long a success notice is shown. An error stays until the user closes it.
const NOTICE_MS: u32 = 4000;

/// Dismisses a success notice after a timeout.
#[hook]
pub fn use_notice(cx: &AppContext, notice: &Option<Notice>) {
    let cx = cx.clone();
    use_effect_with(notice.clone(), move |notice| {
        let done = matches!(notice, Some(Notice::Done(_)));
        let timer = done.then(|| Timeout::new(NOTICE_MS, move || set_notice(&cx, None)));
        move || drop(timer)
    });
}

/// Renders the result of the user's last action. Errors and warnings are alerts with a close button.
pub(crate) fn notice_line(cx: &AppContext, notice: &Notice) -> Html {
    let (class, role, message) = match notice {
        Notice::Done(message) => ("notice", None, message),
        Notice::Error(message) | Notice::Warning(message) => ("notice refused", Some("alert"), message),
    };
    html! {
        <p {class} {role}>
            { message }
            if role.is_some() {
                <button type="button" class="icon" aria-label={dialog::CLOSE}
                    onclick={cx.on(|cx| set_notice(cx, None))}>{ "×" }</button>
            }
        </p>
    }
}
