// Lets tests share one loaded page. Loading the program costs about twenty times as much as opening an address in it.
/* global driver */
import { after, before, describe, test } from "node:test";
import { assertQuiet, drawn, open, press, setUp } from "./lib.mjs";
import { setSpeed } from "./playing.mjs";
import { installDriver } from "./profile/driver.mjs";

const WIDE = { width: 1440, height: 900 };

/**
 * Stands for the link to the opening run, to which panels can be added: `${OPENING}#details=events`. The bare address would
 * lead back to the run that was left, and `?protocol=raft` begins before the first election.
 */
export const OPENING = "?opening";

/** The link and the speed of the opening run, as the first page has shown them. */
let opening;

/** Runs in the page. Returns its speed, and the link to its run, which it writes into the address when it is left. */
function readOpening() {
  const { href } = location;
  dispatchEvent(new Event("pagehide"));
  const link = location.hash;
  history.replaceState(null, "", href);
  return { link, speed: document.querySelector("#speed").selectedOptions[0].label };
}

/** Opens an address without loading the program again, as the browser's buttons do, and waits until it is rendered. */
export async function go(page, address) {
  const isOpening = address.startsWith(OPENING);
  const target = isOpening ? opening.link + address.slice(OPENING.length).replace("#", "&") : address;
  // A dialog that both addresses name would stay open, and keep what was typed into it.
  if ((await page.locator("dialog[open]").count()) > 0) await press(page, "Escape");
  await page.evaluate(async (address) => {
    document.activeElement.blur();
    scrollTo(0, 0);
    history.pushState(null, "", location.href);
    await driver.go(address.startsWith("?") ? address : location.pathname + address);
    await window.catchUp();
  }, target);
  // The speed outlasts a run.
  if (isOpening && (await page.locator("#speed").count()) > 0) await setSpeed(page, opening.speed);
  await drawn(page, 2);
}

/** Runs in the page. Undoes what outlasts a new address: the run of *Play*, the Details switch and the storage. */
async function reset(link) {
  await driver.go(location.pathname + link);
  // From another screen, the first call may only have resumed the run of *Play*, with its branches.
  await driver.go(location.pathname + link);
  await driver.click("#show-details[aria-pressed=true]");
  localStorage.clear();
  sessionStorage.clear();
  dispatchEvent(new StorageEvent("storage"));
}

/** Returns the options of `open` for a page that `go` can steer. Motion is reduced unless the `options` ask for it. */
export function withDriver({ first, ...options }) {
  const scripts = [installDriver, first].filter(Boolean).map((script) => `(${script})();`);
  return { viewport: WIDE, reducedMotion: "reduce", ...options, first: scripts.join("") };
}

/**
 * Returns `visit(t, { address, viewport, reducedMotion })`, which gives a test the shared page at that address, or on the
 * opening run, with empty storage. After a test that has failed or has left the program, it loads a new page.
 */
function sharePage(stage, options) {
  const settings = withDriver(options);
  let shared;
  after(() => shared?.context().close());

  return async (t, { address = "", viewport = settings.viewport, reducedMotion = settings.reducedMotion } = {}) => {
    if (shared) {
      shared.complaints.length = 0;
      await shared.mouse.move(0, 0);
      await shared.setViewportSize(viewport);
      await shared.evaluate(reset, opening.link);
    } else {
      shared = await open(stage, { ...settings, viewport });
      opening ??= await shared.evaluate(readOpening);
    }
    const page = shared;
    t.after(async () => {
      const hasLeftProgram = () => page.evaluate(() => !document.querySelector("[data-event]"));
      if (!t.passed || page.isClosed() || (await hasLeftProgram())) {
        shared = undefined;
        return page.context().close();
      }
      const tabs = page.context().pages().filter((tab) => tab !== page);
      await Promise.all(tabs.map((tab) => tab.close()));
      await page.evaluate(() => driver.click("#play[aria-label=Pause]"));
    });
    await page.emulateMedia({ reducedMotion, media: null });
    await go(page, address || OPENING);
    // Unlike the bare address, a link opens paused.
    if (!address && reducedMotion !== "reduce") await page.evaluate(() => driver.click("#play"));
    return page;
  };
}

/**
 * Serves the page and opens a browser for the tests of one file. `first` runs in each page before its scripts, and the other
 * options are those of `setUp`.
 *
 * - `visit(t, start)` returns the shared page: see `sharePage`.
 * - `openPage(t, options)` opens a page for this test alone. That is needed for a second visitor, for touch, for frames, and
 *   for the parameters that the page reads only once: `view`, `lessons` and `student`.
 */
export function setUpPages({ first, ...options } = {}) {
  const stage = {};
  before(async () => Object.assign(stage, await setUp(options)));
  const visit = sharePage(stage, { first });
  after(() => stage.tearDown?.());

  async function openPage(t, options) {
    const page = await open(stage, withDriver({ first, ...options }));
    t.after(() => page.context().close());
    return page;
  }

  return { stage, visit, openPage };
}

/**
 * Defines a suite with a shared page of its own, which `open` opens with the `options`.
 *
 * `define` gets the function `visit(name, start, body)`, which defines a test. `start` is an address, or `{ address, viewport }`.
 * `body` gets the page at that address, and the test's context. Afterwards, the browser must have reported no error.
 */
export function describeVisits(name, stage, options, define) {
  describe(name, () => {
    const visit = sharePage(stage, options);
    define((name, start, body) =>
      test(name, async (t) => {
        const page = await visit(t, typeof start === "string" ? { address: start } : start);
        await body(page, t);
        assertQuiet(page);
      }));
  });
}
