//! Tests in a real browser: `wasm-pack test --headless --chrome`. The engine has the same traces and the search the same
//! counts as natively, and the components of the page react to a person.
#![cfg(target_arch = "wasm32")]

use consensus_checker::checker::two_phase::TwoPhase;
use consensus_checker::checker::{Bounds, Order, Progress, Search, StopReason};
use consensus_playground::{App, AppProps, js};
use test_support::paxos_tla::{Paxos, Rule};
use test_support::{golden, known_searches};
use wasm_bindgen::{JsCast, JsError, JsValue};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{Document, Element, HtmlElement, HtmlInputElement};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn golden_recordings_have_their_traces() {
    let mut seen = 0;
    for (name, line) in golden::lines() {
        assert_eq!(golden::replay(name), line);
        seen += 1;
    }
    assert!(seen > 40, "only {seen} golden recordings");
}

#[wasm_bindgen_test]
fn a_search_has_the_same_counts_as_natively() {
    let counts = |progress: Progress| (progress.generated, progress.unique, progress.depth, progress.ended);
    let all = Some(StopReason::Exhausted);
    let mut search = Search::new(TwoPhase::new(5), Order::Breadth, Bounds::NONE);
    assert_eq!(counts(search.run(u64::MAX)), (58_146, 8_832, 17, all));
    let mut search = Search::new(TwoPhase::new(5), Order::Depth, Bounds::NONE);
    assert_eq!(counts(search.run(u64::MAX)), (58_146, 8_832, 17, all));
    // A search that finds a violation ends at the same step, with the same path.
    let mut search = Search::new(Paxos::new(3, Rule::AnyReported), Order::Breadth, Bounds::NONE);
    assert_eq!(counts(search.run(u64::MAX)), (811_909, 130_067, 18, Some(StopReason::Found)));
    assert_eq!(search.path(0).map(|path| path.depth()), Some(18));
    assert_eq!(search.trail(0), Some(&[0, 0, 1, 2, 3, 3, 4, 1, 4, 3, 4, 3, 4, 8, 6, 3, 3, 6][..]));
}

#[wasm_bindgen_test]
fn the_checker_has_the_same_counts_as_natively() {
    known_searches::KNOWN.iter().for_each(|known| known_searches::exhausts(known, 1));
}

fn done<T>(result: Result<T, JsError>) -> T {
    result.unwrap_or_else(|error| panic!("{:?}", JsValue::from(error)))
}

#[wasm_bindgen_test]
fn the_interface_moves_in_a_run_and_returns_its_link() {
    let file = include_str!("../www/scenarios/raft-split-brain.json");
    let mut run = done(js::Run::new(&file.into(), None));
    assert_eq!((done(run.step(Some(300.0))), run.event()), (300, 300));
    let (hash, link) = (run.hash(), done(run.link()));
    run.run_to_end();
    assert!(run.events() > 1000 && run.hash() != hash);
    let opened = done(js::Run::open(&link.as_str().into()));
    assert_eq!((opened.event(), opened.hash()), (300, hash.clone()));
    done(run.seek(300.0));
    assert_eq!(run.hash(), hash);
    let report = done(run.report());
    let reported = js_sys::Reflect::get(&report, &"trace_hash".into()).unwrap();
    assert_eq!(reported.as_string(), Some(hash));
    assert!(run.seek(-1.0).is_err());
    let object = js_sys::JSON::parse(file).unwrap();
    let mut run = done(js::Run::new(&object, Some(true)));
    assert_eq!(done(run.step(None)), 1);
}

#[wasm_bindgen_test]
fn the_interface_gives_the_trace_up_to_the_cursor() {
    let mut run = done(js::Run::new(&include_str!("../www/scenarios/raft-split-brain.json").into(), None));
    done(run.seek(300.0));
    let lines_until = |last: u32| {
        let lines = js_sys::Array::new();
        let keep = js_sys::Function::new_with_args("line", &format!("this.push(line); return line.event !== {last}"));
        run.trace(&keep.bind0(&lines)).unwrap();
        lines
    };
    assert_eq!((lines_until(1000).length(), lines_until(9).length()), (301, 11));
    assert!(String::from(js_sys::JSON::stringify(&lines_until(1000)).unwrap()).contains(r#""fields":{"term":1,"#));
}

/// Returns the message of the error that a function throws.
fn thrown<T>(result: Result<T, JsError>) -> String {
    let error = result.err().map(JsValue::from).expect("an error");
    error.dyn_into::<js_sys::Error>().expect("an Error").message().into()
}

#[wasm_bindgen_test]
fn the_interface_throws_an_error_with_a_sentence() {
    assert_eq!(
        thrown(js::Run::new(&"{\"version\": 2}".into(), None)),
        "version: expected 1, the version of the format, found 2"
    );
    let expected = "a run expects the text of a scenario file, or the object in it";
    let cyclic = js_sys::Array::new();
    cyclic.push(&cyclic);
    let symbol = js_sys::Symbol::iterator().into();
    for nonsense in [JsValue::UNDEFINED, JsValue::NULL, 3.5.into(), true.into(), symbol, cyclic.into()] {
        assert_eq!(thrown(js::Run::new(&nonsense, None)), expected);
    }
    assert_eq!(thrown(js::Run::open(&7.into())), "open expects the text of a link");
    assert!(js::Run::open(&"#v1.nonsense".into()).is_err());
    assert_eq!(thrown(js::linearize(&JsValue::NULL)), "linearize expects the text of a history file");
    assert!(thrown(js::linearize(&"{}".into())).starts_with("line 1: "));
}

#[wasm_bindgen_test]
fn the_interface_lists_the_protocols_and_checks_a_history() {
    let written = |value: &JsValue| String::from(js_sys::JSON::stringify(value).unwrap());
    assert!(written(&done(js::list())).contains("\"id\":\"vr\""));
    let history = "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}
        {\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":\"x\"}";
    let verdict = done(js::linearize(&history.into()));
    let expected =
        "{\"linearizable\":false,\"operations\":1,\"witness\":{\"prefix\":2,\"key\":null,\"operations\":[0],\"why\":";
    assert!(written(&verdict).starts_with(expected), "{}", written(&verdict));
}

fn document() -> Document {
    web_sys::window().and_then(|window| window.document()).expect("a document")
}

/// The page in an element of its own. The run is paused.
struct Page {
    root: Element,
    handle: Option<yew::AppHandle<App>>,
}

impl Page {
    async fn open(embed: bool) -> Page {
        // The page before this one is removed only when Yew gets to it. Until then, it can write its run into the address.
        yew::scheduler::flush().await;
        let (history, path) =
            (web_sys::window().unwrap().history().unwrap(), document().location().unwrap().pathname());
        history.replace_state_with_url(&JsValue::NULL, "", Some(&path.unwrap())).unwrap();
        let root = document().create_element("div").unwrap();
        document().body().unwrap().append_child(&root).unwrap();
        let properties = AppProps { embed, autoplay: false };
        let handle = yew::Renderer::<App>::with_root_and_props(root.clone(), properties).render();
        let page = Page { root, handle: Some(handle) };
        page.settle().await;
        page
    }

    /// Waits for three frames, in which views are published and rendered.
    async fn settle(&self) {
        for _ in 0..3 {
            yew::scheduler::flush().await;
            let frame = js_sys::Promise::new(&mut |resolve, _| {
                web_sys::window().unwrap().request_animation_frame(&resolve).unwrap();
            });
            wasm_bindgen_futures::JsFuture::from(frame).await.unwrap();
        }
        yew::scheduler::flush().await;
    }

    fn all(&self, selector: &str) -> Vec<Element> {
        let list = self.root.query_selector_all(selector).unwrap();
        (0..list.length()).filter_map(|i| list.item(i)?.dyn_into().ok()).collect()
    }

    fn one(&self, selector: &str) -> Element {
        self.root.query_selector(selector).unwrap().unwrap_or_else(|| panic!("{selector} is there"))
    }

    fn text(&self, selector: &str) -> String {
        self.one(selector).text_content().unwrap_or_default()
    }

    /// Returns the button with this text or label.
    fn button(&self, label: &str) -> HtmlElement {
        let found = self.all("button").into_iter().find(|button| {
            button.text_content().as_deref() == Some(label)
                || button.get_attribute("aria-label").as_deref() == Some(label)
        });
        found.unwrap_or_else(|| panic!("a button {label}")).dyn_into().unwrap()
    }

    async fn click(&self, label: &str) {
        self.button(label).click();
        self.settle().await;
    }

    async fn click_node(&self, node: usize) {
        self.one(&format!("#node-{node}")).dyn_into::<HtmlElement>().unwrap().click();
        self.settle().await;
    }

    async fn press(&self, key: &str) {
        let body = "document.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))";
        js_sys::Function::new_with_args("key", body).call1(&JsValue::NULL, &key.into()).unwrap();
        self.settle().await;
    }

    /// Returns the nodes whose description contains `words`, as in "n2, leader, term 3".
    fn nodes(&self, words: &str) -> Vec<usize> {
        let labels = self.all("[id^=node-]").into_iter().map(|node| node.get_attribute("aria-label").unwrap());
        labels.enumerate().filter(|(_, label)| label.contains(words)).map(|(node, _)| node).collect()
    }

    fn event(&self) -> u32 {
        self.one("[data-event]").get_attribute("data-event").and_then(|event| event.parse().ok()).expect("an event")
    }

    fn hash(&self) -> String {
        self.one("[data-hash]").get_attribute("data-hash").expect("a hash")
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        if let Some(handle) = self.handle.take() {
            handle.destroy();
        }
        self.root.remove();
    }
}

#[wasm_bindgen_test]
async fn the_page_shows_a_cluster_with_a_leader_and_equal_lists() {
    let page = Page::open(false).await;
    assert_eq!((page.nodes("").len(), page.nodes("leader").len()), (5, 1));
    assert!(page.text("h1").starts_with("Five nodes"), "{}", page.text("h1"));
    let lists = page.all("[aria-label^='The log of n']");
    let start = |list: &Element| list.text_content().unwrap().chars().take(10).collect::<String>();
    assert_eq!(lists.len(), 5);
    // The number of columns depends on the width of the window.
    assert!(start(&lists[0]).len() >= 6, "{lists:?}");
    assert!(lists.iter().all(|list| start(list) == start(&lists[0])));
}

#[wasm_bindgen_test]
async fn the_leader_is_crashed_and_restarted_by_hand() {
    let page = Page::open(false).await;
    let before = page.event();
    page.press("c").await;
    let crashed = page.nodes("crashed");
    assert_eq!((crashed.len(), page.event()), (1, before + 1));
    page.click_node(crashed[0]).await;
    page.click("Restart it").await;
    assert_eq!((page.nodes("crashed").len(), page.event()), (0, before + 2));
}

#[wasm_bindgen_test]
async fn one_event_forward_and_back_leads_to_the_same_moment() {
    let page = Page::open(false).await;
    let (event, hash) = (page.event(), page.hash());
    page.press(".").await;
    assert_eq!(page.event(), event + 1);
    assert_ne!(page.hash(), hash);
    page.press(",").await;
    assert_eq!((page.event(), page.hash()), (event, hash));
}

#[wasm_bindgen_test]
async fn a_node_is_isolated_and_the_network_healed() {
    const CUT: &str = "no message passes";
    let page = Page::open(false).await;
    assert!(!page.text("main").contains(CUT));
    page.click_node(0).await;
    page.click("Cut it off").await;
    assert!(page.text("main").contains(CUT));
    page.click("Heal the network").await;
    assert!(!page.text("main").contains(CUT));
}

#[wasm_bindgen_test]
async fn an_intervention_in_the_past_begins_a_branch() {
    let page = Page::open(false).await;
    page.press("c").await;
    for _ in 0..3 {
        page.press(",").await;
    }
    page.click_node(1).await;
    page.click("Pause it").await;
    assert_eq!(page.nodes("paused"), [1]);
    page.click("More").await;
    page.click("Branches").await;
    assert!(page.text("dialog").contains("original run: Crash n"), "{}", page.text("dialog"));
    page.click("Close").await;
    page.press("z").await;
    assert!(page.nodes("paused").is_empty());
}

#[wasm_bindgen_test]
async fn one_direction_of_a_link_is_cut_in_its_menu() {
    let page = Page::open(false).await;
    for last in ["Cut n0 → n1", "Cut n1 → n0", "Mend it"] {
        page.click_node(0).await;
        for label in ["Its links", "Link to n1", last] {
            page.click(label).await;
        }
    }
    assert!(page.text(".undo").contains("reconnect"), "{}", page.text(".undo"));
}

#[wasm_bindgen_test]
async fn an_embedded_page_has_headline_nodes_and_clock() {
    let page = Page::open(true).await;
    assert_eq!((page.nodes("").len(), page.all("h1").len(), page.all("#protocol").len()), (5, 1, 0));
    // It does not play by itself.
    page.button("Play");
}

/// The server of these tests has no `worker.js`.
#[wasm_bindgen_test]
async fn a_check_runs_on_the_page_if_no_worker_can_start() {
    let page = Page::open(false).await;
    page.click("More").await;
    page.click("Check").await;
    let states = page.one("#check-states").dyn_into::<HtmlInputElement>().unwrap();
    states.set_value("300");
    states.dispatch_event(&web_sys::Event::new("input").unwrap()).unwrap();
    page.settle().await;
    page.one("#check-start").dyn_into::<HtmlElement>().unwrap().click();
    page.settle().await;
    while page.text("#check-verdict").is_empty() {
        page.settle().await;
    }
    assert_eq!(page.text("#check-verdict"), "Inconclusive: the bound on states was reached; no violation so far.");
}

/// A page that has been removed must not leave any callbacks behind.
#[wasm_bindgen_test]
async fn a_page_can_be_removed() {
    let page = Page::open(false).await;
    page.click("Play").await;
    drop(page);
    yew::scheduler::flush().await;
    let wait = js_sys::Promise::new(&mut |resolve, _| {
        web_sys::window().unwrap().set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, 100).unwrap();
    });
    wasm_bindgen_futures::JsFuture::from(wait).await.unwrap();
    assert_eq!(document().query_selector_all("[data-event]").unwrap().length(), 0);
}

/// The page writes its run into the address once that has rested, and Yew removes a page a moment after it was asked to.
#[wasm_bindgen_test]
async fn a_page_does_not_open_on_the_run_of_the_page_before_it() {
    let first = Page::open(false).await;
    first.press("c").await;
    while document().location().unwrap().hash().unwrap().is_empty() {
        first.settle().await;
    }
    drop(first);
    assert_eq!(Page::open(false).await.nodes("crashed"), [0; 0]);
}
