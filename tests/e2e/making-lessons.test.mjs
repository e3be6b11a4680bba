// A lecturer makes a lesson and slides from runs, in the single file, without a network.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { navigate } from "./homework.mjs";
import * as lib from "./lib.mjs";
import { DIST } from "./server.mjs";

const { anchor, assertAccessible, assertQuiet, button, eventually, runCli, headline, moment, press, says } = lib;
const MARKUP = "<img src=x onerror=alert(1)> & <b>more</b>";
const [PHONE, LAPTOP] = [390, 1440];
const folder = mkdtempSync(join(tmpdir(), "making-lessons-"));

/** @typedef {import("playwright-core").Page} Page */

/** @type {Awaited<ReturnType<typeof lib.setUp>>} */
let stage;
before(async () => {
  stage = await lib.setUp();
});
after(async () => {
  await stage?.tearDown();
  rmSync(folder, { recursive: true });
});

/**
 * Opens *Your material* in the single file.
 * @param {import("node:test").TestContext} t
 * @param {number} width
 */
async function teach(t, width) {
  const url = `${pathToFileURL(join(DIST, "consensus-playground.html"))}?page=course`;
  const page = await lib.open(stage, { url, offline: true, reducedMotion: "reduce", viewport: { width, height: 900 } });
  t.after(() => page.context().close());
  await page.locator("#make").waitFor();
  return page;
}

/**
 * Presses a button with the keyboard.
 * @param {Page} page
 * @param {string | RegExp} name
 */
async function enter(page, name) {
  await button(page, name).first().focus();
  await press(page, "Enter");
}

/**
 * Saves the open draft, has the command line check it, and returns its content.
 * @param {Page} page
 */
async function save(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#save-draft").click()]);
  const path = join(folder, download.suggestedFilename());
  await download.saveAs(path);
  assert.match(runCli("lesson", path), /without mistakes/);
  return JSON.parse(readFileSync(path, "utf8"));
}

/** @param {Page} page */
const titles = (page) => page.locator(".step-list h3").evaluateAll((all) => all.map((it) => it.lastChild?.textContent));

/**
 * @param {Page} page
 * @param {number} width
 */
async function resize(page, width) {
  await page.setViewportSize({ width, height: 900 });
  await lib.drawn(page);
}

/**
 * Asserts that the screen fits on a laptop and on a phone, and runs `check` at both widths. Leaves the page at the phone's.
 * @param {Page} page
 * @param {(page: Page) => Promise<unknown>} [check]
 */
async function assertFits(page, check) {
  for (const width of [LAPTOP, PHONE]) {
    await resize(page, width);
    const tooWide = await page.locator("html, dialog").evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.tagName));
    assert.deepEqual(tooWide, [], `at ${width} px`);
    await check?.(page);
  }
}

test("on a laptop", async (t) => {
  const page = await teach(t, LAPTOP);

  await t.test("a lecturer adds a slide without a run, and gives it a definition and a table", async () => {
    const dialog = page.getByRole("dialog");
    await page.locator("#make").click();
    await enter(page, "Add a slide");
    await enter(page, "Open the slides");
    await enter(page, "Add a slide without a run");
    await dialog.getByRole("combobox", { name: "Definitions" }).selectOption("1");
    await says(dialog, /Slide 2: “Term 1” is empty\./);
    await dialog.getByLabel("Term 1").fill("Quorum");
    await dialog.getByLabel("Meaning 1").fill("A majority.");
    await dialog.getByLabel("Rows of the table").selectOption("2");
    await dialog.getByLabel("Row 2, column 2").fill(MARKUP);
    await assertAccessible(page);
    await press(page, "Escape");
    const definitions = [{ term: "Quorum", text: "A majority." }];
    assert.deepEqual((await save(page)).scenarios[1], { caption: "Definitions", definitions, table: [["", ""], ["", MARKUP]] });
    await enter(page, "Show: Slide 2");
    await page.getByRole("cell", { name: MARKUP }).waitFor();
    assertQuiet(page);
  });

  await t.test("a copy of a shipped lesson keeps its tasks, and names the step with a mistake", async () => {
    await navigate(page, "?page=course");
    await page.getByLabel("Or start from a copy").selectOption({ label: "Leader election" });
    await enter(page, "Edit a copy");
    await enter(page, "Edit: Step 3");
    await page.getByLabel("Hint 1").fill("");
    await enter(page, "Try it as a student");
    await says(page.locator(".step-status"), /^Step 3: “Hint 1” is empty\.$/);
    await page.getByLabel("Hint 1").fill("My hint.");
    await enter(page, "Up: Step 3");
    assert.equal(await page.getByLabel("Hint 1").inputValue(), "My hint.");
    await assertAccessible(page);

    const original = JSON.parse(readFileSync(join(DIST, "lessons/electing-a-leader.json"), "utf8"));
    const file = await save(page);
    original.steps[2].hints[0] = "My hint.";
    assert.deepEqual(file, { ...original, id: file.id, steps: [0, 2, 1, 3].map((place) => original.steps[place]) });
    assert.notEqual(file.id, original.id);
    await enter(page, "Show: Step 2");
    await says(page.locator(".tasks"), /until n2 leads/);
    assertQuiet(page);
  });
});

test("a lecturer makes a lesson with two questions and three slides, on a phone and on a laptop", async (t) => {
  const page = await teach(t, PHONE);
  const dialog = page.getByRole("dialog");
  await page.locator("#make").click();
  await enter(page, "Crash the leader");

  await enter(page, "Ask a question here");
  const crash = await moment(page);
  await assertFits(page, assertAccessible);
  const leader = (await button(page, /^Which node is the next/).innerText()).match(/Right answer: n(\d)/)?.[1];
  await enter(page, /^Which node is the next/);
  await says(dialog, /^Step 1 of/);
  await page.keyboard.type("a ".repeat(41));
  await says(dialog, /41 of 40 words.*Step 1: “Text” has 41 words; shorten it to 40\./s);
  await dialog.getByLabel("Text").fill(MARKUP);
  await assertFits(page, assertAccessible);
  await enter(page, "Back to the run");

  await resize(page, LAPTOP);
  await enter(page, "Ask a question here");
  await enter(page, /^How many nodes act/);
  await says(dialog, /^Step 2 of/);
  await dialog.getByLabel("Question").fill("How many lead?");
  await dialog.getByText("Choices and replies").click();
  await dialog.getByLabel(/^Choice \d \(right\)/).fill("Exactly one");
  await dialog.getByLabel(/^Reply to choice \d \(right\)/).fill("One term, one leader.");
  await press(page, "Escape");

  for (const caption of [MARKUP, "Second", "Third"]) {
    await enter(page, "Add a slide");
    await says(dialog, /^Slide \d of/);
    await page.keyboard.insertText(caption);
    if (caption === MARKUP) {
      for (const [beat, box] of (await dialog.getByRole("checkbox").all()).entries()) await box.setChecked([0, 2, 3].includes(beat));
      await dialog.getByLabel("Words for stop 2").fill("Count the votes.");
      await assertFits(page, assertAccessible);
    }
    await enter(page, caption === "Third" ? "Open the slides" : "Back to the run");
    if (caption !== "Third") await enter(page, "Next beat");
  }

  await enter(page, "Down: Slide 1");
  await press(page, "Enter");
  await says(page.locator(".step-status"), /^Slide 2 is now slide 3 of 3\.$/);
  await enter(page, "Remove: Slide 1");
  assert.equal(await page.evaluate(() => document.activeElement?.ariaLabel), "Edit: Slide 1");
  await eventually(async () => assert.deepEqual(await titles(page), ["Third", MARKUP]));
  await enter(page, "Undo");
  assert.deepEqual(await titles(page), ["Second", "Third", MARKUP]);
  await assertFits(page);
  await assertAccessible(page);
  assert.equal((await save(page)).scenarios[2].stops.length, 3);

  await enter(page, "Show: Slide 3");
  await headline(page, /^<img src=x/);
  assert.deepEqual(await moment(page), crash);
  for (const name of [/times out/, /^Count the votes\./]) {
    const address = page.url();
    await press(page, "PageDown");
    await says(page.locator(".lead"), name);
    await headline(page, /^<img src=x/);
    await eventually(async () => assert.notEqual(page.url(), address));
  }
  await page.reload();
  await headline(page, /^<img src=x/);
  await assertFits(page, () => says(page.locator(".lead"), /^Count the votes\./));
  await press(page, "PageDown");
  await says(page.locator(".lead"), /^n\d leads\./);
  await press(page, "PageDown");
  await says(page.locator(".notice"), /This was the last slide\./);
  await anchor(page, "Back to the editor").click();

  await anchor(page, "Your material").click();
  await anchor(page, /what happens next/).click();
  await enter(page, "Up: Step 2");
  const file = await save(page);
  assert.deepEqual([file.steps[0].ask, file.steps[1].text], ["How many lead?", MARKUP]);
  await enter(page, "Try it as a student");
  await enter(page, "Exactly one");
  await assertFits(page, () => says(page.locator(".lesson"), /One term, one leader\./));
  await page.locator("#next-step").click();
  await says(page.locator(".lesson .lead"), /^<img src=x/);
  assert.deepEqual(await moment(page), crash);
  await lib.node(page, leader).click();
  await assertFits(page, () => page.locator("h1.right").waitFor());
  await anchor(page, "Back to the editor").click();
  await headline(page, /what happens next/);
  assertQuiet(page);
});
