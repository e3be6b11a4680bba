// Visits each screen, dialog and lesson step on two laptops and a phone, and checks that nothing is covered: see
// `sweep/obstructions.mjs`. By default it visits a sample: see `effort.mjs`.
//
// ONLY=paxos chooses visits by a pattern for their address, and SHOTS=folder keeps a screenshot of each state with a fault.
/* global driver */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { IS_QUICK, sample } from "./effort.mjs";
import { shipped, upload } from "./homework.mjs";
import { assertQuiet, button, drawn, node, runCli } from "./lib.mjs";
import { go, setUpPages } from "./shared-page.mjs";
import { findObstructions } from "./sweep/obstructions.mjs";
import { AUTHORING, CHALLENGES, SCREENS } from "./sweep/screens.mjs";

const { ONLY, SHOTS } = process.env;
const SIZES = [{ width: 1280, height: 720 }, { width: 1366, height: 680 }, { width: 390, height: 700 }];
/** The number of moments at which a run that plays is checked. */
const MOMENTS = 2;
/** What a lesson or a challenge asks and replies. A summary has no picture, and may scroll. So may the quiz after a solved challenge. */
const TEXTS =
  ".task-text:has(~ :is(.stage, .lanes)) :is(h1, .lead, #foreign-run, .lesson:not(:has(> .right)) :is(.say, .choices .card))";
/** The nodes, and the headings of their columns. */
const NODES = ".stage .node, .stage .heads :is(b, .value)";

const pages = setUpPages();

/** One loaded page, which goes from state to state and collects the faults of each. */
class Sweep {
  faults = [];
  #sizes = [...SIZES];

  constructor(page) {
    this.page = page;
  }

  /** Clicks by script, because the present size may hide the control. `check` finds out whether a pointer reaches it. */
  async click(control) {
    await control.first().dispatchEvent("click");
    await this.page.evaluate(() => driver.settle());
  }

  /** Checks the present state at each size, beginning with the present one. */
  async check(state, essentials = `${NODES}, ${TEXTS}`) {
    for (const size of this.#sizes) {
      await this.page.setViewportSize(size);
      await drawn(this.page, 2);
      const where = `${state} at ${size.width} × ${size.height}`;
      const found = await this.page.evaluate(findObstructions, essentials);
      this.faults.push(...found.map((fault) => `${where}: ${fault}`));
      if (SHOTS && found.length > 0) await this.page.screenshot({ path: join(SHOTS, `${where.replaceAll(/\W+/g, "-")}.png`) });
    }
    this.#sizes.reverse();
  }

  /** @param {import("./sweep/screens.mjs").Visit} visit */
  async visit({ address, file, clicks = [], playsMs, scrolls }) {
    const essentials = scrolls ? TEXTS : undefined;
    let state = address;
    await go(this.page, address);
    if (file) {
      await upload(this.page, JSON.stringify(file));
      await node(this.page, 0).waitFor();
      state += ", a file";
    }
    await this.check(state, essentials);
    for (const selector of clicks) {
      await this.click(this.page.locator(selector));
      state += `, ${selector}`;
      await this.check(state, essentials);
    }
    for (let moment = 1; playsMs && moment <= MOMENTS; moment++) {
      await this.page.evaluate((ms) => driver.play(ms).then(() => driver.click("#play[aria-label=Pause]")), playsMs / MOMENTS);
      await this.check(`${state}, moment ${moment}`, essentials);
    }
  }
}

/** Defines a test that calls `visit` with a sweep and each of the `cases`, and then reports all faults. */
function sweepTest(name, cases, visit) {
  const chosen = cases.filter(({ address }) => new RegExp(ONLY ?? "").test(address));
  test(name, { skip: chosen.length === 0 }, async (t) => {
    const page = await pages.visit(t, { viewport: SIZES[0] });
    const sweep = new Sweep(page);
    for (const each of chosen) await visit(sweep, each);
    assert(sweep.faults.length === 0, `${sweep.faults.length} faults:\n${sweep.faults.join("\n")}`);
    assertQuiet(page);
  });
}

/** Returns the sample of `cases`, and those that are marked. The `cases` that are `alike` get a sample of that sample. */
function sampleOf(cases, { alike = false } = {}) {
  if (ONLY) return cases;
  const sampled = alike ? sample(sample(cases)) : sample(cases);
  return cases.filter((each) => each.isInEverySample || sampled.includes(each));
}

sweepTest("nothing is covered on a screen or in a dialog", sampleOf(SCREENS), (sweep, visit) => sweep.visit(visit));

sweepTest("nothing is covered in a challenge", sampleOf(CHALLENGES, { alike: true }), (sweep, visit) => sweep.visit(visit));

const SOLVED = ["two-leaders-at-once", "unseat-a-leader", "paxos-second-value"].map((id) => ({ id, address: `?challenge=${id}` }));

sweepTest("nothing is covered in a challenge that someone else has solved", sampleOf(SOLVED), async (sweep, { id, address }) => {
  const link = runCli("grade", `www/challenges/${id}.json`, "--solution").trim();
  await go(sweep.page, address + link);
  await sweep.page.locator("#foreign-run").waitFor();
  await sweep.check(`${address}, solved`);
});

const STEPS = shipped("lessons/collection.json").groups.flatMap((group) => group.lessons).flatMap((id) => {
  const { steps } = shipped(`lessons/${id}.json`);
  // After a question or a task, the summary has a page of its own.
  const pages = steps.at(-1).ask || steps.at(-1).tasks ? [...steps, {}] : steps;
  return pages.map((step, index) => ({
    step,
    address: `?lesson=${id}&part=${index + 1}`,
    // Lanes need the most height.
    isInEverySample: id === "three-networks" || Boolean(step.lanes),
  }));
});

/** Returns the possible answers to the question of a step, each as the controls to click. */
function answersTo(page, { answer }) {
  const each = (selector, count) => Array.from({ length: count }, (_, index) => [page.locator(selector).nth(index)]);
  if (Array.isArray(answer)) return each(".choices button", answer.length);
  if (answer === "moment") return each("#moment", 1);
  // Only one answer is right, so two are enough.
  if (answer === "command") return each("button.name", 2);
  if (answer === "node") return each("button.node", 2);
  return [[node(page, 4), node(page, 1)]];
}

sweepTest("nothing is covered in a lesson, before or after a wrong answer", sampleOf(STEPS, { alike: true }), async (sweep, { step, address }) => {
  const { page } = sweep;
  await go(page, address);
  await page.locator(".lesson .where").waitFor();
  await sweep.check(address);
  if (!step.ask) return;
  let wrongAnswers = 0;
  // Each choice has its own explanation. The sample stops at the first wrong one.
  for (const [index, controls] of answersTo(page, step).entries()) {
    if (IS_QUICK && wrongAnswers > 0) break;
    if (index > 0) await sweep.click(button(page, "Back to the question"));
    for (const control of controls) await sweep.click(control);
    const verdict = await page.locator(".lesson > h1:is(.right, .wrong)").getAttribute("class");
    if (verdict === "wrong") wrongAnswers += 1;
    await sweep.check(`${address}, answer ${index + 1}`);
  }
  assert(wrongAnswers > 0, `${address}: no answer was wrong`);
});

// This test comes last, because the bar for making homework stays above all later runs.
sweepTest("nothing is covered while a lecturer makes homework", AUTHORING, (sweep, visit) => sweep.visit(visit));
