// A lecturer with a clicker: through a run, and through the runs of a deck.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import * as lib from "./lib.mjs";
import { go, setUpPages } from "./shared-page.mjs";
import { recordCanvasTexts, textFaults } from "./text-faults.mjs";

const { assertAccessible, assertQuiet, button, runCli, headline, press, refused, says, scenarioFile } = lib;
// Without motion, a key arrives at its beat at once.
const PROJECTOR = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };
const TITLE = "Week 5: <b>Raft</b> & friends";
const deck = (scenarios, more) => JSON.stringify({ version: 1, title: TITLE, scenarios, ...more });

const link = runCli("link", fileURLToPath(new URL("../../www/scenarios/floodset-rounds.json", import.meta.url))).trim();
const pages = {
  "/some/sub-path/week 5/deck.json": deck(["raft-no-quorum", "my runs/#2.json", `https://example.org/${link}`]),
  "/some/sub-path/week 5/my runs/#2.json": scenarioFile("paxos-one-value"),
  "/some/sub-path/wrong.json": deck(["raft-no-quorum", "raft-figure-9"]),
  "/some/sub-path/lessons/both.json": deck(["paxos-duel"], { groups: [{ title: "One value", lessons: ["paxos"] }] }),
};
const { visit, openPage } = setUpPages({ pages, first: recordCanvasTexts });

const line = (page) => page.getByRole("navigation", { name: "Slides" });

/** Returns the slide, if there is one, the headline and the moment. */
const place = (page) =>
  page.evaluate(() => {
    const { event, hash } = document.querySelector("[data-event]").dataset;
    const slide = Number(document.querySelector(".deck")?.innerText.match(/(\d+) of \d+/)[1]);
    return { slide, title: document.querySelector("h1").innerText, event: Number(event), hash };
  });

/** Presses a key until a sentence appears, and returns the places on the way. */
async function clickUntil(page, key, sentence, where = place) {
  const places = [];
  await lib.drawn(page);
  while (!(await page.locator(".notice", { hasText: sentence }).count())) {
    assert(places.length < 40, `no end after ${JSON.stringify(places)}`);
    places.push(await where(page));
    await press(page, key);
  }
  return places;
}

test("a clicker goes through a deck and back, and a reload keeps the place", async (t) => {
  const page = await visit(t, { ...PROJECTOR, address: "?deck=week%205/deck.json" });
  await says(line(page), /^Week 5: <b>Raft<\/b> & friends\s.*1 of 3/s);
  await lib.until(page, (title) => document.title === title, TITLE);
  await assertAccessible(page);
  const legiblePlace = async () => {
    assert.deepEqual(await page.evaluate(textFaults, { smallest: 20, fixed: true }), []);
    return place(page);
  };
  const forward = await clickUntil(page, "PageDown", "This was the last slide.", legiblePlace);
  for (const slide of [1, 2, 3]) assert(forward.filter((it) => it.slide === slide).length > 2, `slide ${slide} has stops`);

  await press(page, "PageUp");
  await lib.eventually(async () => {
    const link = await page.evaluate(() => location.hash);
    const event = await page.evaluate(async (link) => (await import("./playground.js")).Run.open(link).event, link);
    assert.equal(event, forward.at(-2).event);
  });
  await page.reload();
  await says(line(page), /3 of 3/);
  const back = await clickUntil(page, "PageUp", "This is the first slide.");
  assert.deepEqual(back.reverse(), forward.slice(0, -1));

  await button(page, "Next slide").click();
  await headline(page, /three proposers/);
  await button(page, "Leave the slides").click();
  await lib.anchor(page, "Explore").waitFor();
  assert.doesNotMatch(page.url() + (await page.title()), /deck|Week/);
  await page.goBack();
  await says(line(page), /2 of 3/);
  assertQuiet(page);
});

test("a deck from the disk survives a reload", async (t) => {
  const page = await visit(t, { ...PROJECTOR, address: "?page=lessons" });
  await page.locator("#go-on").waitFor();
  const buffer = Buffer.from(`\ufeff${deck(["paxos-duel", JSON.parse(scenarioFile("raft-figure-8"))])}\r\n`, "utf16le");
  await page.locator("input[type=file]").setInputFiles({ name: "deck.json", mimeType: "application/json", buffer });
  await button(page, "Next slide").click();
  await headline(page, /The commit rule/);
  await page.reload();
  await says(line(page), /2 of 2/);
  await headline(page, /The commit rule/);
  await page.goBack();
  await page.locator("#go-on").waitFor();
  assert.equal(await line(page).count(), 0);
  assertQuiet(page);
});

test("a collection offers its deck beside its lessons, even in a frame that refuses to change its address", async (t) => {
  const refuse = () => {
    History.prototype.pushState = History.prototype.replaceState = () => {
      throw new DOMException("refused", "SecurityError");
    };
  };
  const page = await openPage(t, { ...PROJECTOR, address: "?lessons=lessons/both.json", first: refuse });
  await button(page, `Show the slides: ${TITLE}`).click();
  await headline(page, /duelling proposers/);
  await clickUntil(page, "PageDown", "This was the last slide.");
  assert.doesNotMatch(page.url(), /deck=/);
  assertQuiet(page);
});

test("a mistake in a deck is named, and a slide after the end opens the last one", async (t) => {
  const page = await visit(t, { address: "?deck=wrong.json" });
  await refused(page, /^wrong.json: scenarios\[1\]: expected the name of a scenario/);
  await go(page, "?deck=decks/consensus.json&slide=99");
  await says(line(page), /9 of 9/);
  assertQuiet(page);
});

test("without a deck, a run ends with a sentence that says what to do", async (t) => {
  const page = await openPage(t, { ...PROJECTOR, address: "?view=lecture" });
  await lib.openScenario(page, "raft-split-brain");
  const stops = await clickUntil(page, "ArrowRight", "Nothing new happens soon. Press Space");
  assert(stops.length > 5 && stops.length < 40, `${stops.length} stops`);
  await press(page, "Home");
  await press(page, "ArrowLeft");
  await says(page.locator(".notice"), /^This is the beginning/);
  assertQuiet(page);
});
