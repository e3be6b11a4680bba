// One loaded page for the tests of a file. Loading the program costs about twenty times as much as opening an address in it.
/* global driver */
import { after, before } from "node:test";
import { skip } from "./clock.mjs";
import { drawn, eventually, open, setUp } from "./lib.mjs";
import { installDriver } from "./profile/driver.mjs";

const WIDE = { width: 1440, height: 900 };

/** Opens an address without loading the program again, as the back button does, and waits until it is rendered. */
export async function go(page, address) {
  await page.evaluate(async (address) => {
    scrollTo(0, 0);
    await driver.go(address.startsWith("?") ? address : location.pathname + address);
    await window.catchUp();
  }, address);
  await drawn(page, 1);
}

/** Skips time, half a second at a time, until `check` does not throw. Unlike `fastForward`, it stops within that half second. */
export const skipUntil = (page, check) => eventually(() => skip(page, 500).then(check));

/** Runs in the page. Returns the link to its run, which the page writes into the address when it is left. */
function linkToRun() {
  const { href } = location;
  dispatchEvent(new Event("pagehide"));
  const link = location.pathname + location.hash;
  history.replaceState(null, "", href);
  return link;
}

/** Runs in the page. Undoes what outlasts a new address: the run of *Play*, the Details switch, the storage and the focus. */
async function reset(opening) {
  await driver.go(opening);
  // From another screen, the first call may only have resumed the run of *Play*, with its branches.
  await driver.go(opening);
  await driver.click("#show-details[aria-pressed=true]");
  localStorage.clear();
  sessionStorage.clear();
  dispatchEvent(new StorageEvent("storage"));
  document.activeElement?.blur();
}

/**
 * Serves the page and opens a browser for the tests of one file. `first` runs in each page before its scripts, and the other
 * options are those of `setUp`. Motion is reduced unless a test asks for it.
 *
 * - `visit(t, { address, viewport, reducedMotion })` returns the shared page at that address, or on the opening run, with
 *   empty storage. After a test that has failed or has left the program, it loads a new one.
 * - `openPage(t, options)` opens a page for this test alone. That is needed for a second visitor, for touch, for frames, and
 *   for the parameters that the page reads only once: `view`, `lessons` and `student`.
 */
export function setUpPages({ first, ...options } = {}) {
  const stage = {};
  const scripts = [installDriver, first].filter(Boolean).map((script) => `(${script})();`).join("");
  let shared;
  /** The link to the opening run. The bare address would return to the run that the last test has left. */
  let opening;
  // Chromium otherwise ignores an address that changes too often.
  before(async () => Object.assign(stage, await setUp({ flags: ["--disable-ipc-flooding-protection"], ...options })));
  after(() => stage.tearDown?.());

  async function openPage(t, options) {
    const page = await open(stage, { reducedMotion: "reduce", first: scripts, ...options });
    t.after(() => page.context().close());
    return page;
  }

  async function visit(t, { address = "", viewport = WIDE, reducedMotion = "reduce" } = {}) {
    if (shared) {
      shared.complaints.length = 0;
      await shared.mouse.move(0, 0);
      await shared.setViewportSize(viewport);
      await shared.evaluate(reset, opening);
    } else {
      shared = await open(stage, { viewport, reducedMotion: "reduce", first: scripts });
      opening = await shared.evaluate(linkToRun);
    }
    await shared.emulateMedia({ reducedMotion, media: null });
    await (address ? go(shared, address) : drawn(shared));
    // Unlike the bare address, a link opens paused.
    if (!address && reducedMotion !== "reduce") await shared.evaluate(() => driver.click("#play"));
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
    return page;
  }

  return { stage, visit, openPage };
}
