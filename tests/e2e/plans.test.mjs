// A lecturer takes a ready plan: its slides, its handout and its homework.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { fastForward } from "./clock.mjs";
import * as lib from "./lib.mjs";
import { setUpPages } from "./shared-page.mjs";

const { anchor, assertAccessible, assertQuiet, button, headline, press, says } = lib;
const PROJECTOR = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };
const SINGLE_FILE = new URL("../../dist/consensus-playground.html", import.meta.url);
const folder = mkdtempSync(join(tmpdir(), "plans-"));

/** @param {string} path The path of a JSON file in `www/`, without its ending. */
const read = (path) => JSON.parse(readFileSync(new URL(`../../www/${path}.json`, import.meta.url), "utf8"));
const plan = read("courses/total-order");
const slides = plan.decks.flatMap((deck) => deck.scenarios);

const RELIABLE_WITHOUT_RELAYS = "#v2.RZDBTsQwDET_xeciLay49MxfIIRCYmi0qV0cp2hV9d-ZVKvdY8YzzxNvxPKThWl8HqhGlmBZadxoZatZ5dA9e4GDaKDF1DVqwcu45PCFwUArUkEcougT9HCFKJq40ngGlzkdIGH_U7t0_oxpp4R6lTiZiraK0Jzlc0bqtbeZOLXCBtccpIVCe1ctL9j0vlFC0V5o0cq3fTSeepvS-CiYkLj5EnydHzxOff-36Xy4HdOXgS5Z0JHeggfa76looU4P9l2v7P0k-wcKOcAA8srivfnpBOpvy9zPiaZujUGk2KwqPnPe_wHRNIlB";

const paxosSlides = read("courses/paxos-and-raft").decks.flatMap((deck) => deck.scenarios);
const majority = paxosSlides.find(({ caption }) => caption === "Why a majority");
const bestEffort = { ...slides.find(({ caption }) => caption === "Best-effort broadcast"), link: RELIABLE_WITHOUT_RELAYS };
const deckOf = (slide) => JSON.stringify({ version: 1, title: "Own", scenarios: [slide] });
const pages = {
  "/some/sub-path/no-stops.json": deckOf({ link: majority.link, caption: majority.caption, stops: [] }),
  "/some/sub-path/no-violation.json": deckOf(bestEffort),
};

const { visit, openPage } = setUpPages({ pages });
after(() => rmSync(folder, { recursive: true }));

/** Opens a file without a network, in a browser that has stored nothing. */
const fromDisk = (t, file) => openPage(t, { ...PROJECTOR, url: file.href, offline: true });

test("in the single file, a lecturer gets from the opening screen to the slides, the handout and the homework", async (t) => {
  const page = await fromDisk(t, SINGLE_FILE);
  await lib.choose(page, "Teach");
  await page.getByRole("link", { name: /^Total order broadcast/ }).click();
  for (const deck of plan.decks) await anchor(page, deck.title).waitFor();
  await assertAccessible(page);

  // The clicker leads through the first part, and on into the second.
  await anchor(page, "Present the slides").click();
  for (const slide of plan.decks[0].scenarios) {
    for (const { text } of [slide, ...slide.stops]) {
      await page.locator(".lead", { hasText: text }).waitFor();
      await press(page, "PageDown");
    }
  }
  await headline(page, new RegExp(`^${plan.decks[1].scenarios[0].caption}$`));
  await page.goBack();

  await anchor(page, "Print the handout").click();
  await page.locator(".paper").waitFor();
  assert.deepEqual(await page.locator(".slide:has(svg) h3").allInnerTexts(), slides.filter((slide) => slide.link).map((slide) => slide.caption));
  const [question, answer] = slides[0].stops.map(({ text }) => page.locator(".paper p", { hasText: text }));
  const printed = async () => {
    await page.emulateMedia({ media: "print" });
    const visible = { question: await question.isVisible(), answer: await answer.isVisible() };
    await page.emulateMedia({ media: "screen" });
    return visible;
  };
  assert.deepEqual(await printed(), { question: true, answer: false });
  await page.getByText("Add a page with the answers").click();
  assert.deepEqual(await printed(), { question: true, answer: true });
  await page.goBack();

  await button(page, "Hand out the homework").click();
  const [saved] = await Promise.all([page.waitForEvent("download"), button(page, "Save for your students").click()]);
  const homework = join(folder, "homework.html");
  await saved.saveAs(homework);
  assertQuiet(page);

  // It is one task, so that each student hands in one link.
  const student = await fromDisk(t, pathToFileURL(homework));
  await student.getByLabel("Your e-mail address").fill("ada@example.org");
  assert.equal(await anchor(student, "Teach").or(student.getByText(plan.decks[0].title)).count(), 0);
  await button(student, "Begin").click();
  await student.getByText("Question 1 of 8").waitFor();
  assertQuiet(student);
});

test("a slide that shows the diagram keeps its caption and its stops", async (t) => {
  const place = slides.findIndex((slide) => slide.link?.endsWith("&screen=history"));
  const { caption, text, stops } = slides[place];
  const page = await visit(t, { ...PROJECTOR, address: `?deck=courses/total-order.json&slide=${place + 1}` });
  for (const words of [text, ...stops.map((stop) => stop.text)]) {
    await page.locator("#beat", { hasText: words }).waitFor();
    await page.getByText(caption, { exact: true }).waitFor();
    await page.locator(".history-tools").waitFor();
    await press(page, "PageDown");
  }
  await says(page.getByRole("navigation", { name: "Slides" }), new RegExp(`${place + 2} of ${slides.length}`));
  assertQuiet(page);
});

test("a slide without a run fits the projector, and the clicker and the buttons pass through it", async (t) => {
  const page = await visit(t, { ...PROJECTOR, address: "?deck=courses/paxos-and-raft.json&slide=2" });
  await headline(page, /^Consensus$/);
  assert.deepEqual(await page.getByRole("term").allInnerTexts(), paxosSlides[1].definitions.map(({ term }) => term));
  await button(page, "Next beat").click();
  await page.getByRole("rowheader", { name: "Majority" }).waitFor();
  await assertAccessible(page);
  await page.reload();
  await headline(page, /^Quorums$/);
  await press(page, "PageUp", 2);
  await page.locator(".lead", { hasText: paxosSlides[0].stops.at(-1).text }).waitFor();
  await headline(page, new RegExp(`^${paxosSlides[0].caption}$`));
  // legible.test.mjs goes through all slides of every plan.
  for (const slide of paxosSlides.slice(1, 4)) {
    await button(page, "Next slide").click();
    await page.locator("h1, #beat b").filter({ hasText: slide.caption }).waitFor();
    if (!slide.link) assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), slide.caption);
  }
  assertQuiet(page);
});

test("a scripted slide offers no faults, and no other run", async (t) => {
  const page = await visit(t, { ...PROJECTOR, address: "?deck=courses/total-order.json&slide=2" });
  await page.locator("#node-0").waitFor();
  assert.equal(await button(page, "Crash the sequencer").count(), 0);
  await button(page, "Previous slide").click();
  await press(page, "PageDown");
  await page.locator(".lead", { hasText: slides[0].stops[0].text }).waitFor();
  await press(page, "PageDown");
  await page.locator(".lead", { hasText: /the replicas diverge/ }).waitFor();
  assert.equal(await page.getByRole("button", { name: /^Let one node number/ }).count(), 0);
  await button(page, "Leave the slides").click();
  await page.getByRole("button", { name: /^Let one node number/ }).waitFor();
  assertQuiet(page);
});

test("a slide without stops names the rule that its variant skips once a guarantee is violated", async (t) => {
  const page = await visit(t, { ...PROJECTOR, address: "?deck=no-stops.json" });
  await says(page.locator("#variant"), /^This variant skips a rule\.$/);
  await button(page, "Play").click();
  await fastForward(page, says(page.locator("#variant"), /The correct rule is: .*majority/));
  assertQuiet(page);
});

test("a slide whose variant violates nothing names the rule at its last stop", async (t) => {
  const page = await visit(t, { ...PROJECTOR, address: "?deck=no-violation.json" });
  for (const { text } of bestEffort.stops) {
    await says(page.locator("#variant"), /^This variant skips a rule\.$/);
    await press(page, "PageDown");
    await page.locator(".lead", { hasText: text }).waitFor();
  }
  await says(page.locator("#variant"), /The correct rule is/);
});

test("the smallest text in the figures of a handout prints at 5.5 pt or more on A4", async (t) => {
  const A4_TEXT = { width: 718, height: 1047 };
  const page = await visit(t, { viewport: A4_TEXT, address: "?page=print&plan=models-and-faults" });
  await page.locator(".paper").waitFor();
  await page.emulateMedia({ media: "print" });
  const points = await page.locator(".slide > div > svg").evaluateAll((figures) =>
    figures.flatMap((figure) => {
      const scale = figure.getBoundingClientRect().width / figure.viewBox.baseVal.width;
      return [...figure.querySelectorAll("text")].map((text) => 0.75 * scale * parseFloat(getComputedStyle(text).fontSize));
    }),
  );
  assert.ok(points.length > 0 && Math.min(...points) >= 5.5, `${Math.min(...points)} pt`);
});
