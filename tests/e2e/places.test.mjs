// Finding one's way: the five places, the address of each screen, and the search.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sample } from "./effort.mjs";
import * as lib from "./lib.mjs";
import { go, setUpPages } from "./shared-page.mjs";
import { editor, write } from "./workbench.mjs";

const { anchor, assertAccessible, assertQuiet, button, choose, details, headline, moment, press, refused, says } = lib;
const PHONE = { viewport: { width: 390, height: 740 }, hasTouch: true };

const { visit, openPage } = setUpPages();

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
  const historyIndex = () => page.evaluate(() => navigation.currentEntry.index);
  const visited = [];
  for (const [index, [place, tab, title]] of PAGES.entries()) {
    if (place !== PAGES[index - 1]?.[0]) {
      await button(header, "Menu").tap();
      await anchor(header, place).tap();
    }
    if (tab) await anchor(header, tab).tap();
    await headline(page, title);
    assert.deepEqual(await header.locator("[aria-current]").allTextContents(), tab ? [place, tab] : [place]);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, title);
    await assertAccessible(page);
    assert.equal(await shared(page), page.url());
    visited.push({ index: await historyIndex(), title });
  }
  await choose(page, "Playground");
  await headline(page, /^Five nodes/);
  // A reload reads the same address as the back button, so a few pages stand for all.
  const reloaded = sample(sample(visited, 2));
  for (const entry of visited.toReversed()) {
    while ((await historyIndex()) > entry.index) await page.goBack();
    await headline(page, entry.title);
    if (!reloaded.includes(entry)) continue;
    await page.reload();
    await headline(page, entry.title);
  }
  assertQuiet(page);
});

test("Play leads back to the run as it was left, also from a lesson and from the workbench", async (t) => {
  const page = await visit(t);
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
  const page = await visit(t, { address: "?lesson=electing-a-leader&step=1" });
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
  const page = await visit(t);
  for (const [place, items, kept] of [["Scenarios", "[data-scenario]", "paxos-duel"], ["Challenges", "[data-challenge]", "two-decisions-in-paxos"]]) {
    await choose(page, place);
    await page.getByLabel("Protocol", { exact: true }).selectOption("paxos");
    await page.waitForURL(/protocol=paxos/);
    const { search } = new URL(page.url());
    await go(page, "?page=teach");
    await go(page, search);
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

test("what is typed into the search stays text", async (t) => {
  const page = await visit(t, { address: "?page=search&q=%3Cqqqq%3Ezzzz+jjjj" });
  await says(page.locator("main [role=status]"), /<qqqq>zzzz jjjj/);
  assert.equal(await page.locator("main qqqq").count(), 0);
  assertQuiet(page);
});

test("an address that names nothing says so", async (t) => {
  for (const [address, sentence] of [["?lesson=none", /not in the collection/], ["?scenario=none", /No scenario called “none”/]]) {
    await refused(await visit(t, { address }), sentence);
  }
});

test("the link of a challenge that this page lacks still shows its run", async (t) => {
  const link = lib.runCli("grade", "www/challenges/unseat-a-leader.json", "--solution").trim();
  const page = await visit(t, { address: `?challenge=week-3${link}` });
  await refused(page, /not in the collection/);
  assert.equal((await moment(page)).hash, JSON.parse(lib.runCli("run", link)).trace_hash);
});

test("a look at the search keeps the branches of a run, the hints of a challenge, and the editor's undo", async (t) => {
  const page = await visit(t, { reducedMotion: "no-preference" });
  const away = async () => {
    await anchor(page, "Search").click();
    await headline(page, /^Search$/);
    await page.goBack();
  };
  for (const key of ["c", "z", "c", "ArrowRight"]) await press(page, key);
  await away();
  await choose(page, "Branches");

  await go(page, "?challenge=unseat-a-leader");
  await button(page, "Give me a hint").click();
  await away();
  await page.locator(".hints li").waitFor();

  await go(page, "?workbench");
  await write(page, "// mine");
  await away();
  await editor(page).press("ControlOrMeta+z");
  await says(editor(page), /protocol\(/);
});

// This test comes last, because it leaves the program, which the next test would have to load again.
test("the search opens with /, forgives “prevote”, and leads to a run, a setting, a line and the manual", async (t) => {
  const page = await visit(t);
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
