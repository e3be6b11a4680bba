// Lets the tests of a suite share one loaded page. Starting the program costs more than most tests do.
import assert from "node:assert/strict";
import { after, describe, test } from "node:test";
import { clock } from "./choosers.mjs";
import { skip } from "./clock.mjs";
import { assertQuiet, drawn, eventually, open, press, shareMoment } from "./lib.mjs";

/**
 * Stands for the link to the opening run, to which panels can be added: `${OPENING}#details=events`. The bare address would
 * lead back to the run that was left, and `?protocol=raft` begins before the first election.
 */
export const OPENING = "?opening";

/** The link and the speed of the opening run, as the first page has shown them. */
let opening;

/** Chooses a speed by its label. A script operates the menu, which is faster than Playwright. */
const setSpeed = (page, label) =>
  page.locator("#speed").evaluate((menu, label) => {
    menu.value = [...menu.options].find((option) => option.label === label).value;
    menu.dispatchEvent(new Event("change", { bubbles: true }));
  }, label);

async function readOpening(page) {
  await shareMoment(page);
  const { hash } = new URL(await page.getByLabel("Link").first().inputValue());
  await press(page, "Escape");
  return { link: hash, speed: await page.locator("#speed").evaluate((menu) => menu.selectedOptions[0].label) };
}

/** Goes to an address without loading the page again, as the browser's buttons do, and waits until its screen is shown. */
export async function go(page, address) {
  const isOpening = address.startsWith(OPENING);
  const target = isOpening ? opening.link + address.slice(OPENING.length).replace("#", "&") : address;
  // A dialog that both addresses name would stay open, and keep what was typed into it.
  if ((await page.locator("dialog[open]").count()) > 0) await press(page, "Escape");
  await page.evaluate(async (address) => {
    document.activeElement.blur();
    scrollTo(0, 0);
    history.pushState(null, "", `./${address}`);
    dispatchEvent(new PopStateEvent("popstate"));
    await window.catchUp();
  }, target);
  await drawn(page, 1);
  await page.waitForFunction(() => !/^(One moment|Loading).* …$/.test(document.querySelector("h1")?.textContent));
  // The speed outlasts a run.
  if (isOpening && (await page.locator("#speed").count()) > 0) await setSpeed(page, opening.speed);
  await drawn(page, 2);
}

/**
 * Defines a suite whose tests share a page, which `open` opens with the `options`, by default with reduced motion.
 *
 * `define` gets the function `visit(name, start, body)`, which defines a test. `start` is an address, or `{ address, viewport }`.
 * `body` gets the page at that address, and the test's context. Afterwards, the browser must have reported no error.
 *
 * Each test can run alone, and the test after a failed one gets a new page. A test that changes what outlasts a screen, such
 * as the stored data or the page's own functions, comes last in its suite or opens its own page.
 */
export function describeVisits(name, stage, options, define) {
  describe(name, () => {
    const settings = { reducedMotion: "reduce", viewport: { width: 1440, height: 900 }, ...options };
    let page;
    after(() => page?.context().close());

    define((name, start, body) =>
      test(name, async (t) => {
        const { address, viewport = settings.viewport } = typeof start === "string" ? { address: start } : start;
        try {
          if (!page) {
            page = await open(stage, settings);
            opening ??= await readOpening(page);
          }
          await page.setViewportSize(viewport);
          await go(page, address);
          await body(page, t);
          assertQuiet(page);
        } catch (error) {
          await page?.context().close();
          page = undefined;
          throw error;
        }
      }));
  });
}

/** Skips the visitor's time in steps of `stepMs` until `check` does not throw, and returns its result. */
export const skipUntil = (page, check, stepMs = 300) => eventually(() => skip(page, stepMs).then(check));

/** Skips the visitor's time until the text of an element matches `pattern`. */
export const skipUntilSays = (page, locator, pattern, stepMs) =>
  skipUntil(page, async () => assert.match((await locator.allInnerTexts()).join("\n"), pattern), stepMs);

/** Plays at this speed until `check` does not throw, and pauses. */
export async function playUntilPasses(page, check, speed = "Real time") {
  await setSpeed(page, speed);
  await page.locator("#play[aria-label^=Play]").dispatchEvent("click");
  await skipUntil(page, check);
  await page.evaluate(() => document.querySelector("#play[aria-label=Pause]")?.click());
  await drawn(page, 1);
}

/** Plays until `holds` for the page's clock, pauses, and returns the clock. */
export async function playUntilClock(page, holds, speed) {
  await playUntilPasses(page, async () => assert(holds(await clock(page)), `never ${holds}`), speed);
  return clock(page);
}

/** Plays until the text of an element matches `pattern`, and pauses. */
export const playUntilSays = (page, locator, pattern, speed) =>
  playUntilPasses(page, async () => assert.match((await locator.allInnerTexts()).join("\n"), pattern), speed);
