// Plays a run on the page's fast clock until something holds.
import assert from "node:assert/strict";
import { clock } from "./choosers.mjs";
import { skip } from "./clock.mjs";
import { drawn, eventually } from "./lib.mjs";

/** Chooses a speed by its label. A script operates the menu, which is faster than Playwright. */
export const setSpeed = (page, label) =>
  page.locator("#speed").evaluate((menu, label) => {
    menu.value = [...menu.options].find((option) => option.label === label).value;
    menu.dispatchEvent(new Event("change", { bubbles: true }));
  }, label);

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
