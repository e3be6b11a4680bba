// What a screen reader hears, and that a learner can finish a lesson with that alone.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { assertQuiet, button, drawn, eventually, nodes, says } from "./lib.mjs";
import { skipUntil } from "./playing.mjs";
import { go, setUpPages } from "./shared-page.mjs";

/** @import { Page } from "playwright-core" */

const frame = (/** @type {string} */ query) => `<iframe title="playground" width="800" height="700" src="/some/sub-path/?view=embed&${query}"></iframe>`;
const notes = (...queries) => `<!doctype html><html lang="en"><title>notes</title><link rel="icon" href="data:,">${queries.map(frame).join("")}</html>`;
const pages = { "/whole.html": notes("lesson=zab"), "/both.html": notes("lesson=zab", "lesson=zab&step=3") };
const { stage, openPage, ...shared } = setUpPages({ pages, first: listen });

/** Runs in the page, and keeps each text that is added to any live region in `window.heard`. */
function listen() {
  const heard = Object.assign(window, { heard: /** @type {string[]} */ ([]) }).heard;
  const LIVE = "[aria-live=polite], [role=status], [role=log], [role=alert]";
  new MutationObserver((changes) => {
    const added = [...new Set(changes.flatMap(({ type, target, addedNodes }) => (type === "characterData" ? [target] : [...addedNodes])))];
    const live = added.filter((node) => (node instanceof Element ? node : node.parentElement)?.closest(LIVE));
    for (const node of live.filter((node) => !live.some((other) => other !== node && other.contains(node)))) {
      const parts = node.hasChildNodes() ? [...node.childNodes] : [node];
      heard.push(...parts.flatMap(({ textContent }) => textContent?.trim() || []));
    }
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

/** Returns the shared page at an address, on which nothing has been heard yet. */
async function visit(t, { address, viewport }) {
  const page = await shared.visit(t, { address: "?page=lessons", viewport });
  await page.evaluate("heard.length = 0");
  await go(page, address);
  return page;
}

/**
 * Waits until a text matches `pattern`. Returns all that was heard since the last call.
 * @param {Page} page
 * @param {RegExp} pattern
 * @returns {Promise<string[]>}
 */
async function hears(page, pattern) {
  await eventually(async () => assert.match(await page.evaluate("heard.join('\\n')"), new RegExp(pattern, "m")));
  await drawn(page);
  return page.evaluate("heard.splice(0)");
}

/**
 * Opens a node, and chooses one of its actions.
 * @param {Page} page
 * @param {RegExp} name
 * @param {string} action
 */
async function choose(page, name, action) {
  await nodes(page, name).first().click();
  await button(page.getByRole("dialog"), action).click();
  await drawn(page);
}

/**
 * Delivers the message on a link. A narrow row shows only the number of its messages, and opens their list.
 * @param {Page} page
 * @param {number} from
 * @param {number} to
 */
async function deliver(page, from, to) {
  const message = button(page, new RegExp(`^Deliver .* from n${from} to n${to}`)).first();
  const list = button(page, new RegExp(`Show all messages that wait for n${to}`));
  await message.or(list).first().waitFor();
  if (!(await message.count())) await list.first().click();
  await message.click();
}

const settle = (/** @type {Page} */ page) => button(page, "Let all arrive").click();

/**
 * Lets time run until a task is done.
 * @param {Page} page
 * @param {number} task
 */
async function playUntilDone(page, task) {
  await button(page, "Play").click();
  await skipUntil(page, async () => assert.ok(await page.evaluate(`heard.includes("Task ${task} done.")`)));
}

/** @type {Record<string, (page: Page) => Promise<unknown>>} The tasks of the core path. */
const TASKS = {
  async "why-consensus"(page) {
    await choose(page, /^n1\b/, "Crash it");
    await settle(page);
  },
  async "electing-a-leader"(page) {
    await choose(page, /^n2\b/, "Let its Election timer fire");
    await hears(page, /^n2 asks for votes/);
    await deliver(page, 2, 1);
    assert.deepEqual(await hears(page, /votes for/), ["n1 votes for n2."]);
    await deliver(page, 1, 2);
  },
  async "two-leaders"(page) {
    await choose(page, /^n\d, leader/, "Cut it off");
    await playUntilDone(page, 1);
    await button(page, "Pause").click();
    await choose(page, /^n\d, leader/, "Heal the network");
    await playUntilDone(page, 2);
  },
  async "how-many-may-crash"(page) {
    await choose(page, /^n3\b/, "Crash it");
    await settle(page);
  },
  async "the-answer-came-first"(page) {
    for (const from of [2, 1, 0]) await deliver(page, from, 3);
  },
  async "two-orders-one-order"(page) {
    await deliver(page, 2, 0);
    await settle(page);
  },
  async "same-order-same-state"(page) {
    for (const from of [2, 1, 0]) await deliver(page, from, 3);
  },
  async paxos(page) {
    await deliver(page, 2, 1);
    await deliver(page, 1, 2);
    await settle(page);
  },
  async "same-crash-four-protocols"(page) {
    for (const name of [/^n1\b/, /^n0\b/]) await choose(page, name, "Crash it");
    await playUntilDone(page, 1);
  },
  async "three-networks"(page) {
    await playUntilDone(page, 1);
    await button(page, "Pause").click();
    await button(page, "Let the network stabilise").click();
    await playUntilDone(page, 2);
  },
};

/**
 * Gives the first answer, and after a wrong one the answer that is announced as right.
 * @param {Page} page
 */
async function answer(page) {
  const choices = page.getByRole("region", { name: "Lesson" }).getByRole("listitem").getByRole("button");
  await ((await choices.count()) ? choices : nodes(page, /^n\d/)).first().click();
  let heard = await hears(page, /^(Right|Not this time)\.$/);
  if (!heard.includes("Right.")) {
    const [, right] = heard.join("\n").match(/^The right answer is: (.*)\.$/m) ?? assert.fail(heard.join());
    await button(page, "Back to the question").click();
    await button(page, right).or(nodes(page, new RegExp(`^${right},`))).first().click();
    heard = await hears(page, /^Right\.$/);
  }
  assert.equal(heard.filter((text) => text === heard.at(-1) || text === "Right.").length, 2, heard.join());
}

/**
 * Steps through the run until a second node accepts the value, and gives that moment as the answer.
 * @param {Page} page
 */
async function answerWithMoment(page) {
  do await button(page, "Next beat").click();
  while (!(await hears(page, /./)).some((text) => /^n1 accepts/.test(text)));
  await button(page, /moment/).click();
  await hears(page, /^Right\.$/);
}

const file = (/** @type {string} */ name) => JSON.parse(readFileSync(new URL(`../../www/lessons/${name}.json`, import.meta.url), "utf8"));

test("the core path is finished on a phone, by roles and names alone", async (t) => {
  const page = await visit(t, { address: "?page=lessons", viewport: { width: 390, height: 844 } });
  const lessons = file("collection").groups[0].lessons;
  for (const id of lessons) {
    const { title, steps } = file(id);
    await button(page, new RegExp(`^(Start|Next): ${title.replace("?", "\\?")}`)).click();
    for (const [place, step] of steps.entries()) {
      await hears(page, new RegExp(`^Step ${place + 1}\\.$`));
      if (step.ask) await (step.answer === "moment" ? answerWithMoment : answer)(page);
      if (step.tasks) {
        await TASKS[id](page);
        const heard = await hears(page, /^This step is done\.$/);
        assert.equal(heard.filter((text) => text === `Task ${step.tasks.length} done.` || text === step.after).length, 2, heard.join());
      }
      if (step.ask || step.tasks || step.pictures) await button(page, "Next").click();
    }
    await button(page, "Finish the lesson").click();
  }
  await says(page.getByRole("main"), /11 of 11 done/);
  assertQuiet(page);
});

test("the verdict of a practice question and that of a challenge are heard once", async (t) => {
  const page = await visit(t, { address: "?practice=raft-vote&seed=0" });
  await page.getByRole("main").getByRole("listitem").getByRole("button").first().click();
  assert.equal((await hears(page, /^Not quite/)).length, 1);

  await go(page, "?challenge=winner-of-term-4");
  await choose(page, /^n1\b/, "Let its Election timer fire");
  await settle(page);
  const heard = await hears(page, /^Solved/);
  assert.deepEqual(heard.filter((text) => /^(n1 leads|Solved)/.test(text)), ["n1 leads.", "Solved."]);
  assert.equal(new Set(heard).size, heard.length, heard.join());
});

test("after the sequencer has crashed, Next ends with the cause of the stall", async (t) => {
  const page = await visit(t, { address: "?protocol=sequencer" });
  await button(page, "Crash the sequencer").click();
  await hears(page, /^n0 has crashed/);
  let heard;
  do {
    await button(page, "Next beat").click();
    heard = await hears(page, /./);
  } while (!heard.at(-1).startsWith("The run is stalled"));
  assert.match(heard.join(" "), /Only n0 numbers the messages.*The run is stalled until you change it\.$/);
});

test("a right answer counts although the learner leaves before the verdict", async (t) => {
  const page = await openPage(t, { address: "?lesson=order-is-consensus", reducedMotion: "no-preference" });
  // Without frames, the run cannot reach a verdict.
  await button(page, "All decide the same value").waitFor();
  await page.evaluate(() => (window.requestAnimationFrame = () => 0));
  for (const name of ["All decide the same value", "Skip this step", "blue, as the others do", "Skip this step", "Finish the lesson"]) {
    await button(page, name).dispatchEvent("click");
  }
  await page.locator("[data-lesson=order-is-consensus] .done").waitFor();
  assert.ok(!(await page.evaluate("heard.includes('Right.')")));
});

test("a lesson opens again where it was left, unless its address names a step", async (t) => {
  const page = await visit(t, { address: "?lesson=zab" });
  await button(page, "Skip this step").click();
  for (const [address, place] of /** @type {const} */ ([["?lesson=zab", /2 of/], ["?lesson=zab&step=1", /1 of/]])) {
    await go(page, "?page=lessons");
    await go(page, address);
    await says(page.locator(".where"), place);
  }
});

test("a lesson in a frame opens again where it was left, and another frame keeps its own step", async (t) => {
  const page = await openPage(t, { url: `${stage.host.origin}/whole.html` });
  const [whole, part] = [0, 1].map((number) => page.locator("iframe").nth(number).contentFrame());
  await button(whole, "Skip this step").click();
  await says(whole.locator(".where"), /2 of/);
  await page.goto(`${stage.host.origin}/both.html`);
  await says(whole.locator(".where"), /2 of/);
  await says(part.locator(".where"), /3 of/);
});
