// Goes through a deck or a lesson, and notes at which moment of the run each text of its author is shown.
import { headline, moment, node, press, says } from "./lib.mjs";
import { call, frameOf } from "./notes.mjs";

/** @typedef {import("playwright-core").Page} Page */

/**
 * Returns the moment of the run, with the texts of `file` that the page shows at it. The page's own sentences may change.
 * @param {Page} page
 * @param {string} file
 */
async function shown(page, file) {
  const at = await moment(page);
  const texts = (await page.locator("h1, .slide-caption, .lead").allInnerTexts()).flatMap((text) => text.split("\n"));
  return { ...at, texts: texts.filter((text) => text && file.includes(JSON.stringify(text))) };
}

/**
 * Returns all stops from the present slide to the end of the deck. `file` is the text of the deck.
 * @param {Page} page
 * @param {string} file
 */
export async function stopsOfDeck(page, file) {
  const stops = [];
  while ((await page.getByText("This was the last slide.").count()) === 0) {
    const slide = parseInt(await page.locator(".deck [aria-live]").innerText());
    stops.push({ slide, ...(await shown(page, file)) });
    await press(page, "PageDown");
  }
  return stops;
}

/**
 * Returns each step of a lesson of questions as it opens, and after its first answer. `file` is the text of the lesson.
 * @param {Page} page
 * @param {string} file
 */
export async function stepsOfLesson(page, file) {
  const steps = [];
  for (const [place, { answer }] of JSON.parse(file).steps.entries()) {
    if (place > 0) await page.locator("#next-step").click();
    await says(page.locator(".where"), new RegExp(`\\b${place + 1} of`));
    const opening = await shown(page, file);
    await (answer === "node" ? node(page, 0) : page.locator(".choices button").first()).click();
    const right = (await headline(page, /^(Right|Not this time)\.$/)) === "Right.";
    steps.push({ opening, right, answered: await moment(page) });
  }
  return steps;
}

/**
 * Returns the moment of each caption of an element, from the first to the last.
 * @param {import("playwright-core").Locator} element
 */
export async function captionsOfElement(element) {
  const frame = await frameOf(element);
  const captions = [];
  do {
    const { event, hash } = await moment(frame);
    captions.push({ event, hash, text: await frame.locator(".lead").first().innerText() });
  } while (await call(element, "next"));
  return captions;
}
