// Finding one's way: the five places, the address of each screen, and the search.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { sample } from "./effort.mjs";
import * as lib from "./lib.mjs";
import { editor, write } from "./workbench.mjs";

const { anchor, assertAccessible, assertQuiet, button, choose, details, headline, moment, open, press, refused, says, setUp } = lib;
const PHONE = { viewport: { width: 390, height: 740 }, hasTouch: true };

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

async function openPage(t, options) {
  const page = await open(stage, { reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  return page;
}

async function shared(page) {
  await button(page, "Share").click();
  const address = await page.getByRole("dialog").getByRole("textbox").first().inputValue();
  await press(page, "Escape");
  return address;
}

const PAGES = [
  ["Learn", "Lessons", /^The core path$/],
  ["Learn", "Practice", /^Practice/],
  ["Learn", "Test me", /^Test me$/],
  ["Learn", "Challenges", /^Challenges$/],
  ["Learn", "Glossary", /^Glossary$/],
  ["Learn", "Summary", /^What to remember$/],
  ["Explore", "Scenarios", /^Scenarios$/],
  ["Explore", "Positions", /can occur/],
  ["Explore", "Histories", /^Process 2 read 1/],
  ["Explore", "Logs", /^Broken rule/],
  ["Explore", "Map", /total order/i],
  ["Build", undefined, /^Write a protocol$/],
  ["Teach", "Plans", /^Teach with/],
  ["Teach", "Your material", /^Your material$/],
  ["Teach", "Marking", /^Mark a class$/],
];

test("each page is in the menu of a phone, fits it, and is kept by a reload, by Share and by the back button", async (t) => {
  const page = await openPage(t, PHONE);
  const header = page.getByRole("banner");
  for (const [place, tab, title] of sample(PAGES)) {
    await button(header, "Menu").tap();
    await anchor(header, place).tap();
    if (tab) await anchor(header, tab).tap();
    await headline(page, title);
    assert.deepEqual(await header.locator("[aria-current]").allTextContents(), tab ? [place, tab] : [place]);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, title);
    await assertAccessible(page);
    assert.equal(await shared(page), page.url());
    await page.reload();
    await headline(page, title);
    await choose(page, "Playground");
    await headline(page, /^Five nodes/);
    await page.goBack();
    await headline(page, title);
  }
  assertQuiet(page);
});

test("Play leads back to the run as it was left, also from a lesson and from the workbench", async (t) => {
  const page = await openPage(t);
  await press(page, "c");
  await press(page, ".", 3);
  const left = await moment(page);
  for (const [place, item] of [["Lessons", "[data-lesson=why-consensus]"], ["Exercises", ".ways a"]]) {
    await choose(page, place);
    await page.locator(item).first().click();
    await lib.eventually(async () => assert.notEqual((await moment(page)).hash, left.hash));
    await choose(page, "Playground");
    assert.deepEqual(await moment(page), left);
    assert.doesNotMatch(page.url(), /\?/);
  }
  await choose(page, "Scenarios");
  await anchor(page, "Check").click();
  await page.locator("#check-start").waitFor();
  assert.deepEqual(await moment(page), left);
  assertQuiet(page);
});

test("inside a lesson, a reload and Share keep the step and what is open beside it", async (t) => {
  const page = await openPage(t, { address: "?lesson=electing-a-leader&step=1" });
  await lib.node(page, 1).click();
  await button(page, "Algorithm").click();
  await page.waitForURL(/\?lesson=electing-a-leader&step=1#details=algorithm$/);
  assert.equal(await shared(page), page.url());
  await page.reload();
  await says(page.locator(".where"), /Leader election\s+1 of/);
  await details(page).waitFor();
  assertQuiet(page);
});

test("scenarios and challenges are filtered by protocol and topic, and the address keeps the filter", async (t) => {
  const page = await openPage(t);
  for (const [place, items, kept] of [["Scenarios", "[data-scenario]", "paxos-duel"], ["Challenges", "[data-challenge]", "two-decisions-in-paxos"]]) {
    await choose(page, place);
    await page.getByLabel("Protocol", { exact: true }).selectOption("paxos");
    await page.reload();
    await page.locator(`${items.slice(0, -1)}=${kept}]`).waitFor();
    const shown = await page.locator(items).count();
    await says(page.locator("main [role=status]"), new RegExp(`^${shown} of \\d+ shown`));
    await page.getByLabel("Topic", { exact: true }).selectOption("elections");
    await page.getByText(/has this protocol and this topic/).waitFor();
    await anchor(page, place).click();
    await lib.eventually(async () => assert((await page.locator(items).count()) > shown));
    assert.equal(await page.getByLabel("Protocol", { exact: true }).inputValue(), "");
  }
  assertQuiet(page);
});

test("the search opens with /, forgives “prevote”, and leads to a run, a setting, a line and the manual", async (t) => {
  const page = await openPage(t);
  await press(page, "/");
  await page.keyboard.type("prevote");
  const hit = (kind) => page.locator(".hit").filter({ has: page.locator("small", { hasText: kind }) }).first();
  await hit("Manual").waitFor();
  await assertAccessible(page);
  await press(page, "Enter");
  await anchor(page.locator(".named"), "See it in a run").click();
  await headline(page, /^Pre-vote, in a run/);
  await page.goBack();
  await page.goBack();
  assert.equal(await page.getByRole("searchbox", { name: "Search" }).inputValue(), "prevote");

  await hit("Setting").click();
  await lib.until(page, () => /pre.vote/i.test(document.activeElement.dataset.setting));
  await page.goBack();
  await hit("Algorithm").click();
  await lib.until(page, () => document.activeElement.matches(".statement") && /could not vote for it/.test(document.activeElement.textContent));
  await page.goBack();
  await hit("Manual").click();
  await page.waitForURL(/\/manual\/.*\.html/);
  assertQuiet(page);
});

test("what is typed into the search stays text", async (t) => {
  const page = await openPage(t, { address: "?page=search&q=%3Cqqqq%3Ezzzz+jjjj" });
  await says(page.locator("main [role=status]"), /<qqqq>zzzz jjjj/);
  assert.equal(await page.locator("main qqqq").count(), 0);
  assertQuiet(page);
});

test("an address that names nothing says so", async (t) => {
  for (const [address, sentence] of [["?lesson=none", /not in the collection/], ["?scenario=none", /No scenario called “none”/]]) {
    await refused(await openPage(t, { address }), sentence);
  }
});

test("the link of a challenge that this page lacks still shows its run", async (t) => {
  const link = lib.runCli("grade", "www/challenges/unseat-a-leader.json", "--solution").trim();
  const page = await openPage(t, { address: `?challenge=week-3${link}` });
  await refused(page, /not in the collection/);
  assert.equal((await moment(page)).hash, JSON.parse(lib.runCli("run", link)).trace_hash);
});

test("a look at the search keeps the branches of a run, the hints of a challenge, and the editor's undo", async (t) => {
  const away = async (page) => {
    await anchor(page, "Search").click();
    await headline(page, /^Search$/);
    await page.goBack();
  };
  const run = await openPage(t, { reducedMotion: "no-preference" });
  for (const key of ["c", "z", "c", "ArrowRight"]) await press(run, key);
  await away(run);
  await choose(run, "Branches");

  const challenge = await openPage(t, { address: "?challenge=unseat-a-leader" });
  await button(challenge, "Give me a hint").click();
  await away(challenge);
  await challenge.locator(".hints li").waitFor();

  const bench = await openPage(t, { address: "?workbench" });
  await write(bench, "// mine");
  await away(bench);
  await editor(bench).press("ControlOrMeta+z");
  await says(editor(bench), /protocol\(/);
});
