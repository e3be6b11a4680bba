// Helpers for the tests of the built page: host, browser, errors and accessibility.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { installClock } from "./clock.mjs";
import { installCatchUp, paceActions } from "./pace.mjs";
import { serve } from "./server.mjs";

export { serve };

const require = createRequire(import.meta.url);
// With `import`, Node would first scan megabytes of Playwright's code for exports, once for each test file.
const { chromium } = require("playwright-core");

export const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-dev-shm-usage",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--no-first-run",
];

/**
 * A test's page is closed before optimising its code pays off, so V8 optimises only what runs for long. Chromium would
 * also ignore an address that changes too often. Benchmarks do not run under `node --test`, and keep the browser's defaults.
 */
const TEST_FLAGS = process.env.NODE_TEST_CONTEXT ? ["--js-flags=--wasm-tiering-budget=500000000", "--disable-ipc-flooding-protection"] : [];

const AXE = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
/** The longest time that a test waits, ms. It is long enough for slow machines; only a failing test waits so long. */
const PATIENCE = Number(process.env.PATIENCE_MS ?? 60_000);
const AXE_TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/** Returns `$PLAYGROUND_BROWSER`, or the first Chromium on the search path. */
export function browserPath() {
  if (process.env.PLAYGROUND_BROWSER) return process.env.PLAYGROUND_BROWSER;
  // Ubuntu's Chromium is a snap, which cannot read the temporary folder.
  const names = ["google-chrome", "chromium", "chromium-browser"];
  const folders = process.env.PATH.split(delimiter);
  const candidates = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  const found = candidates.find((file) => existsSync(file));
  assert(found, "no Chromium on the search path: apt-get install chromium, or set PLAYGROUND_BROWSER");
  return found;
}

/** Starts a browser with a fresh profile, which is deleted at the end. */
export function launch({ flags = [] } = {}) {
  return chromium.launch({
    executablePath: browserPath(),
    headless: true,
    timeout: PATIENCE,
    args: [...FLAGS, ...TEST_FLAGS, ...flags],
  });
}

/**
 * Serves the page and opens a browser for the tests of one file:
 * `before(async () => { stage = await setUp() })`, `after(() => stage.tearDown())`.
 */
export async function setUp(options = {}) {
  const host = await serve(options);
  const browser = await launch(options);
  const tearDown = async () => {
    await browser.close();
    await host.close();
  };
  return { host, browser, tearDown };
}

/**
 * Opens the page in its own browser context and waits until it is rendered. `address` is the end of its address
 * (`?view=embed`, `#…`), `first` a function that runs in the page before its scripts, and the other options are those of
 * Playwright (viewport, colorScheme, reducedMotion, …). `page.complaints` collects errors and warnings of the console,
 * uncaught exceptions, failed requests and violations of the content-security policy.
 */
export async function open({ host, browser }, { address = "", url, first, ...options } = {}) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ...options });
  context.setDefaultTimeout(PATIENCE);
  // A service worker would fetch the whole site for each test. Playwright's own way to block it prints a warning.
  if (options.serviceWorkers !== "allow") await context.addInitScript(() => delete Navigator.prototype.serviceWorker);
  await context.addInitScript(`(${installClock})(); (${installCatchUp})();`);
  if (first) await context.addInitScript(first);
  const page = await context.newPage();
  paceActions(page);
  page.complaints = listen(page);
  await page.goto(url ?? host.url + address);
  // The text that stands in for the program has a heading, too.
  if (!url) await page.locator("[data-event], [role=alert], body:not(:has([data-playground])) h1").first().waitFor({ state: "attached" });
  await drawn(page);
  return page;
}

/** Opens another tab in the browser of `page`, which shares its storage. */
export async function openTab(page, url = page.url()) {
  const tab = await page.context().newPage();
  paceActions(tab);
  tab.complaints = listen(tab);
  await tab.goto(url);
  await tab.locator("[data-event]").waitFor({ state: "attached" });
  await drawn(tab);
  return tab;
}

/** Closes all pages of a browser. A page that stays open and plays slows down the later tests. */
export const closePages = (browser) => Promise.all(browser.contexts().map((context) => context.close()));

/** Waits until `predicate`, a function that runs in the page, holds for `arg`. */
export const until = (page, predicate, arg) => page.waitForFunction(predicate, arg);

/**
 * Waits until the page, or a frame in it, has rendered all changes: the first animation frame shows them, the next ones have
 * the right sizes. A larger number of `frames` is a waiting time that does not depend on the speed of the machine.
 * Frames in which the page still has work to do are not counted, up to 50 of them: a long search never runs out of work.
 */
export const drawn = (page, frames = 3) =>
  page.evaluate(
    (frames) =>
      new Promise((done) => {
        let uncounted = 50;
        const isLoading = () => document.querySelector("[data-loading] [data-event]");
        const isBusy = () => isLoading() || (window.clock?.dueTimers.size > 0 && uncounted-- > 0);
        const next = () => (isBusy() || frames-- > 0 ? requestAnimationFrame(next) : done());
        next();
      }),
    frames,
  );

/** Waits until no text stands in for something that is still being loaded or computed, and fails if one stays. */
export const loaded = (page) =>
  eventually(async () => {
    assert.deepEqual(await page.getByText(/^(One moment|(Still l|L)oading|Starting).* …$/).filter({ visible: true }).allInnerTexts(), []);
    assert.equal(await page.locator("[aria-busy=true]").count(), 0);
  });

/** Presses a key `times` times and waits until the page has rendered the result. */
export async function press(page, key, times = 1) {
  for (let i = 0; i < times; i += 1) await page.keyboard.press(key);
  await drawn(page);
}

/** Repeats `check` until it does not throw, and returns its result. After the longest time it throws the last error. */
export async function eventually(check) {
  const end = Date.now() + PATIENCE;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
    await new Promise((done) => setTimeout(done, 20));
  }
}

/** Waits until the text of an element matches `pattern`, and returns the text. */
export const says = (locator, pattern) =>
  eventually(async () => {
    const text = await locator.innerText();
    assert.match(text, pattern);
    return text;
  });

/** Waits until the headline matches `pattern`, and returns it. */
export const headline = (page, pattern) => says(page.locator("h1").first(), pattern);

/** Waits until the page refuses something with one visible sentence that matches `pattern`. */
export const refused = (page, pattern) => page.getByRole("alert").filter({ hasText: pattern }).first().waitFor();

/** Returns the number of events up to the cursor, and the hash of their trace. */
export async function moment(page) {
  await drawn(page);
  return page.locator("[data-event]").evaluate(({ dataset }) => ({ event: Number(dataset.event), hash: dataset.hash }));
}

/** Waits until the page shows the moment after `event` events. */
export const reaches = (page, event) =>
  until(page, (event) => Number(document.querySelector("[data-event]")?.dataset.event) === event, event);

/** Waits until the run has gone on from `event`. */
export const goesOn = (page, event) =>
  until(page, (event) => Number(document.querySelector("[data-event]")?.dataset.event) > event, event);

/** Opens *Share*, and has its link and its code open the present moment of the run. */
export async function shareMoment(page) {
  await button(page, "Share").click();
  await page.getByLabel("Open at this moment").check();
  await page.locator("#embed-controls").waitFor();
}

/** Pauses the present run after `event` events. Unlike a click on *Pause*, that is the same moment on every machine. */
export async function goTo(page, event) {
  await shareMoment(page);
  const link = new URL(await page.getByLabel("Link").first().inputValue()).hash;
  await press(page, "Escape");
  await page.evaluate(async ([link, event]) => {
    const run = (await import(new URL("playground.js", document.baseURI).href)).Run.open(link);
    run.seek(event);
    location.hash = run.link();
    run.free();
  }, [link, event]);
  await reaches(page, event);
  await drawn(page);
}

/** Waits until the address names the moment that the page shows. The page writes it shortly after the run has come to rest. */
export const addressed = (page) =>
  eventually(async () => {
    const { hash } = await moment(page);
    const named = await page.evaluate(async () => {
      const run = (await import(new URL("playground.js", document.baseURI).href)).Run.open(location.hash);
      const { hash } = run;
      run.free();
      return hash;
    });
    assert.equal(named, hash);
  });

/**
 * Notes what the page shows from now on, so that a test cannot miss what passes by itself. Returns a function that waits for
 * the first `{ title, notice, event, frame }` for which `matches` holds, and returns it. `frame` counts animation frames.
 */
export async function record(page) {
  const shown = await page.evaluateHandle(() => {
    const shown = [];
    let frame = 0;
    const count = () => ((frame += 1), requestAnimationFrame(count));
    const text = (selector) => document.querySelector(selector)?.textContent ?? "";
    const note = () =>
      shown.push({ title: text("h1"), notice: text(".notice"), event: Number(document.querySelector("[data-event]")?.dataset.event), frame });
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true, attributeFilter: ["data-event"] });
    count();
    return shown;
  });
  return (matches) =>
    eventually(async () => {
      const all = await shown.jsonValue();
      return all.find(matches) ?? assert.fail(`never ${matches}; last: ${JSON.stringify(all.at(-1))}`);
    });
}

/**
 * Clicks *Cancel* as soon as a progress bar has moved, before the next part of the work, however fast the machine is. Call it
 * before the work begins. Returns a function that waits for the click, and returns the text beside the bar at that moment.
 */
export async function cancelAtProgress(page) {
  const clicked = await page.evaluateHandle(() => ({
    text: new Promise((done) => {
      const observer = new MutationObserver(() => {
        const bar = [...document.querySelectorAll("progress")].find(({ value }) => value > 0);
        if (!bar) return;
        observer.disconnect();
        done(bar.parentElement.textContent);
        [...bar.parentElement.querySelectorAll("button")].find(({ textContent }) => textContent === "Cancel").click();
      });
      observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["value"] });
    }),
  }));
  return () => clicked.evaluate(({ text }) => text);
}

/** Returns the button, or the buttons, with a name: the whole name, or a pattern. */
export const button = (page, name) => page.getByRole("button", { name, exact: true });

/**
 * Returns the link, or the links, with a name: the whole name, or a pattern. Those of the picture before the program do not
 * count: a click on one would load the page again, and so cancel the program's download.
 */
export const anchor = (page, name) =>
  page.getByRole("link", { name, exact: true }).locator("xpath=self::*[not(ancestor::*[contains(@class, 'early-page')])]");

/** The links in the header that lead to each place and tab. */
const WAYS = {
  Playground: ["Play"], Lessons: ["Learn"], Scenarios: ["Explore"], Exercises: ["Build"], Teach: ["Teach"],
  ...Object.fromEntries(["Practice", "Test me", "Challenges", "Glossary"].map((tab) => [tab, ["Learn", tab]])),
  Map: ["Explore", "Map"], "Your material": ["Teach", "Your material"], Marking: ["Teach", "Marking"],
};

/** Clicks what a visitor can look at or do: a place or one of its tabs, a button on the page, or one in a menu. */
export async function choose(page, name) {
  if (name === "Partition the network") return addFault(page, /^Choose a partition/);
  if (name === "All settings") return page.locator("#nodes").click().then(() => button(page, name).click());
  if (Object.hasOwn(WAYS, name)) {
    // A phone folds the places into a menu.
    const menu = page.locator("#site-menu");
    await page.locator("[data-event] header").waitFor();
    if (await menu.isVisible()) await menu.click();
    for (const step of WAYS[name]) await anchor(page.getByRole("banner"), step).click();
    return;
  }
  const [direct, more] = [button(page, name).first(), button(page, "More").first()];
  // After a reload, neither is there at once.
  await direct.or(more).first().waitFor();
  if (!(await direct.isVisible())) await more.click();
  await direct.click();
}

/** Clicks a button of *Add a fault*. */
export async function addFault(page, name) {
  await button(page, "Add a fault").click();
  await button(page.getByRole("dialog"), name).click();
}

/** Returns the pop-up with the actions on a node, a link or a message. */
export const actions = (page) => page.locator("#actions");

/** Clicks a node, and then these buttons of its menu. */
export async function actOn(page, number, ...names) {
  await node(page, number).click();
  for (const name of names) await button(actions(page), name).click();
}

/** Opens the panel with the state of a node. */
export const inspect = (page, number) => actOn(page, number, "Look inside");

/** Returns what is open beside the stage: a node, a message, the guarantees, the events. */
export const details = (page) => page.getByRole("complementary").filter({ has: button(page, "Close") });

/** Returns the node with this number. */
export const node = (page, number) => page.locator(`#node-${number}`);

/** Returns the nodes whose description matches, as in "n2, leader, term 3". */
export const nodes = (page, pattern) => page.getByRole("list").getByRole("button", { name: pattern });

/** Waits until `count` nodes lead, and returns the numbers of these nodes. */
export const leaders = (page, count = 1) =>
  eventually(async () => {
    const found = await nodes(page, /^n\d+, (leader|primary)/).evaluateAll((all) => all.map(({ id }) => Number(id.slice(5))));
    assert.equal(found.length, count, `${found.length} nodes lead`);
    return found;
  });

/** Returns the names of the commands in the list of each node. */
export const lists = (page) =>
  page.getByRole("list", { name: /^The log of n\d+$/ }).evaluateAll((all) =>
    all.map((list) => [...list.querySelectorAll(".name")].map((name) => name.textContent)));

/** Lets time pass at this speed: "Real time", "10 times faster". */
export const speed = (page, label) => page.getByLabel("Speed", { exact: true }).selectOption({ label });

/** Plays the run until something happens, as in "a node is elected". */
export async function playUntil(page, what) {
  await button(page, "More").click();
  await page.getByRole("combobox", { name: "Play until" }).selectOption(what);
  await button(page, "Play until").click();
  await button(page, /^Play/).first().waitFor();
}

/** Plays the first election of a log, which opens without a leader, and pauses once commands are committed. */
export const skipElection = (page) => playUntil(page, "10 more commands are committed");

/** Opens the run of a scenario file by its link. The file may be in the folder of broken variants. */
export async function openScenario(page, stem) {
  const file = scenarioFile(stem);
  await page.evaluate(async (text) => {
    const { Run } = await import(new URL("playground.js", document.baseURI).href);
    const run = new Run(text, false);
    const opened = new Promise((done) => addEventListener("hashchange", done, { once: true }));
    location.hash = run.link();
    run.free();
    await opened;
  }, file);
  await drawn(page);
}

/** Opens a scenario file, as a visitor does who has one. */
export async function openFile(page, text) {
  await choose(page, "Scenarios");
  const file = { name: "own.json", mimeType: "application/json", buffer: Buffer.from(text) };
  await page.locator("input[type=file]").setInputFiles(file);
}

/** Returns the text of a scenario file. */
export function scenarioFile(stem) {
  const folder = new URL("../../www/scenarios/", import.meta.url);
  const names = [`${stem}.json`, `bugs/${stem}.json`].map((name) => new URL(name, folder));
  return readFileSync(names.find((file) => existsSync(file)), "utf8");
}

/** Clicks the first message or link in the picture whose menu's title matches. Returns whether there is one. */
export async function clickInPicture(page, title) {
  // Clicks by script find it quickly; then a real click goes to the same place.
  const at = await page.evaluate(async (pattern) => {
    const stage = document.querySelector("#node-0").closest("section");
    const { left, top, height } = stage.getBoundingClientRect();
    const right = Math.max(...[...stage.querySelectorAll(".node")].map((node) => node.getBoundingClientRect().right));
    const rendered = () => new Promise((done) => setTimeout(done));
    for (let clientY = top + 8; clientY < top + height; clientY += 10) {
      for (let clientX = left + 8; clientX < right; clientX += 10) {
        const target = document.elementFromPoint(clientX, clientY);
        if (!stage.contains(target) || target.closest("button, [data-description]")) continue;
        for (const type of ["pointerdown", "click"]) target.dispatchEvent(new PointerEvent(type, { clientX, clientY, bubbles: true }));
        await rendered();
        const found = document.querySelector("#actions-title")?.textContent;
        if (!found) continue;
        document.querySelector("#actions").dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
        await rendered();
        if (pattern.test(found)) return [clientX, clientY];
      }
    }
    return null;
  }, title);
  if (!at) return false;
  await page.mouse.click(...at);
  await actions(page).getByRole("heading", { name: title }).waitFor();
  return true;
}

/**
 * Counts what makes a screen crowded: the controls besides the nodes, the words besides the names in the
 * picture, and the size of the smallest text, px.
 */
export const counts = (page) =>
  page.evaluate(() => {
    const tiny = (element) => {
      const { width, height } = element.getBoundingClientRect();
      return width <= 1 || height <= 1;
    };
    const visible = (element) => {
      if (!element.checkVisibility({ visibilityProperty: true })) return false;
      for (let at = element; at && at !== document.body; at = at.parentElement) {
        if (tiny(at) && getComputedStyle(at).overflow === "hidden") return false;
      }
      return true;
    };
    const all = [...document.querySelectorAll("button, a[href], input, select, textarea, summary")];
    const controls = all.filter((it) => visible(it) && !it.id.startsWith("node-"));
    const stage = document.querySelector("#node-0")?.closest("section");
    // The number above a column of the logs is its name.
    const namePattern = (element) => (element.closest(".remark.index") ? /^\d+$/ : /^(n\d+|[A-Za-z]+\d+)$/);
    const isName = (word, element) => stage?.contains(element) && namePattern(element).test(word);
    const words = [];
    let smallest = [Infinity, ""];
    const read = (text, element) => {
      const size = parseFloat(getComputedStyle(element).fontSize);
      if (text.trim() && size > 0 && size < smallest[0]) smallest = [size, text.trim()];
      words.push(...text.split(/\s+/).filter((word) => /\w/.test(word) && !isName(word, element)));
    };
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const element = texts.currentNode.parentElement;
      if (!element.closest("option, noscript, script, style") && visible(element)) read(texts.currentNode.data, element);
    }
    for (const select of controls.filter((it) => it.matches("select"))) read(select.selectedOptions[0]?.text ?? "", select);
    const name = (it) => it.ariaLabel || it.textContent.trim() || it.id;
    return { controls: controls.map(name), words, smallest: smallest[0], smallestText: smallest[1] };
  });

/**
 * Runs the command line with these words and returns what it prints. `cargo xtask test` names the built program in
 * `$CONSENSUS`; without it, Cargo builds the program.
 */
export function runCli(...words) {
  const [program, ...first] = process.env.CONSENSUS
    ? [process.env.CONSENSUS]
    : ["cargo", "run", "--quiet", "--package=consensus-cli", "--bin=consensus", "--"];
  const cwd = fileURLToPath(new URL("../../", import.meta.url));
  const { status, stdout, stderr } = spawnSync(program, [...first, ...words], { cwd, encoding: "utf8", maxBuffer: 1 << 26 });
  assert.equal(status, 0, stderr);
  return stdout;
}

function listen(page) {
  const complaints = [];
  page.on("console", (message) => {
    // Violations of the policy arrive here too, as errors.
    if (["error", "warning"].includes(message.type())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(`uncaught: ${error.message}`));
  page.on("requestfailed", (request) => {
    // Leaving a page cancels the download of the program's later parts.
    const isCancelledPart = request.url().includes(".wasm") && request.failure()?.errorText === "net::ERR_ABORTED";
    if (!isCancelledPart) complaints.push(`failed: ${request.url()}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
  });
  return complaints;
}

/**
 * Returns a function that touches the page: `touch("touchStart", [x, y], …)`, `touchMove`, and `touchEnd` with the fingers
 * that stay. Playwright itself can only tap.
 */
export async function fingers(page) {
  const devtools = await page.context().newCDPSession(page);
  return (type, ...points) =>
    devtools.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y], id) => ({ x, y, id })) });
}

/** Asserts that the browser has reported no errors. */
export function assertQuiet(page) {
  assert.deepEqual(page.complaints, []);
}

/** Asserts that axe-core finds no accessibility problem. */
export async function assertAccessible(page, options = {}) {
  await drawn(page);
  // The page's policy refuses a script element, but not the debugger.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(AXE);
  const { violations } = await page.evaluate(
    (settings) => window.axe.run(document, settings),
    { runOnly: AXE_TAGS, resultTypes: ["violations"], ...options },
  );
  const findings = violations.flatMap(({ id, help, nodes }) =>
    nodes.map((node) => `${id}: ${help}: ${node.target.join(" ")}: ${node.failureSummary}`),
  );
  assert.deepEqual(findings, []);
}
