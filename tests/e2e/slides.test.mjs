// A lecturer with a clicker: through a run, and through the runs of a deck.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import * as lib from "./lib.mjs";
import { recordCanvasTexts, textFaults } from "./text-faults.mjs";

const { assertAccessible, assertQuiet, button, runCli, headline, moment, open, press, refused, says, scenarioFile, setUp } = lib;
// Without motion, a key arrives at its beat at once.
const PROJECTOR = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };
const TITLE = "Week 5: <b>Raft</b> & friends";
const deck = (scenarios, more) => JSON.stringify({ version: 1, title: TITLE, scenarios, ...more });

let stage;
before(async () => {
  const link = runCli("link", fileURLToPath(new URL("../../www/scenarios/floodset-rounds.json", import.meta.url))).trim();
  const pages = {
    "/some/sub-path/week 5/deck.json": deck(["raft-no-quorum", "my runs/#2.json", `https://example.org/${link}`]),
    "/some/sub-path/week 5/my runs/#2.json": scenarioFile("paxos-one-value"),
    "/some/sub-path/wrong.json": deck(["raft-no-quorum", "raft-figure-9"]),
    "/some/sub-path/lessons/both.json": deck(["paxos-duel"], { groups: [{ title: "One value", lessons: ["paxos"] }] }),
  };
  stage = await setUp({ pages });
});
after(() => stage?.tearDown());

const line = (page) => page.getByRole("navigation", { name: "Slides" });
async function place(page) {
  const at = await moment(page);
  return { slide: Number((await line(page).innerText()).match(/(\d+) of \d+/)[1]), title: await page.locator("h1").innerText(), ...at };
}

/** Presses a key until a sentence appears, and returns the places on the way. */
async function clickUntil(page, key, sentence, where = place) {
  const places = [];
  while (!(await page.locator(".notice", { hasText: sentence }).count())) {
    assert(places.length < 40, `no end after ${JSON.stringify(places)}`);
    places.push(await where(page));
    await press(page, key);
  }
  return places;
}

test("a clicker goes through a deck and back, and a reload keeps the place", async () => {
  const page = await open(stage, { ...PROJECTOR, address: "?deck=week%205/deck.json", first: recordCanvasTexts });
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
  await page.context().close();
});

test("a deck from the disk survives a reload", async () => {
  const page = await open(stage, PROJECTOR);
  await lib.choose(page, "Lessons");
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
  await page.context().close();
});

test("slides open in a frame that refuses to change its address", async () => {
  const refuse = () => {
    History.prototype.pushState = History.prototype.replaceState = () => {
      throw new DOMException("refused", "SecurityError");
    };
  };
  const page = await open(stage, { ...PROJECTOR, address: "?lessons=lessons/both.json", first: refuse });
  await button(page, `Show the slides: ${TITLE}`).click();
  await headline(page, /duelling proposers/);
  await clickUntil(page, "PageDown", "This was the last slide.");
  assert.doesNotMatch(page.url(), /deck=/);
  assertQuiet(page);
  await page.context().close();
});

test("a collection offers its deck beside its lessons, and a mistake in a deck is named", async () => {
  const page = await open(stage, { address: "?lessons=lessons/both.json", reducedMotion: "reduce" });
  await button(page, `Show the slides: ${TITLE}`).click();
  await headline(page, /duelling proposers/);
  await page.goto(`${stage.host.url}?deck=wrong.json`);
  await refused(page, /^wrong.json: scenarios\[1\]: expected the name of a scenario/);
  await page.goto(`${stage.host.url}?deck=decks/consensus.json&slide=99`);
  await says(line(page), /9 of 9/);
  assertQuiet(page);
  await page.context().close();
});

test("without a deck, a run ends with a sentence that says what to do", async () => {
  const page = await open(stage, { ...PROJECTOR, address: "?view=lecture" });
  await lib.openScenario(page, "raft-split-brain");
  const stops = await clickUntil(page, "ArrowRight", "Nothing new happens soon. Press Space", moment);
  assert(stops.length > 5 && stops.length < 40, `${stops.length} stops`);
  await press(page, "Home");
  await press(page, "ArrowLeft");
  await says(page.locator(".notice"), /^This is the beginning/);
  assertQuiet(page);
  await page.context().close();
});
