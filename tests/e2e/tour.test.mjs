// A short tour of the site and its links. It also runs on the quick build, which is not split.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { attribute, elements as tags } from "../../tools/bundler/dom.mjs";
import { clock, pick, playUntil } from "./choosers.mjs";
import { anchor, assertQuiet, button, choose, eventually, goesOn, headline, leaders, loaded, moment, open, openScenario, setUp, speed } from "./lib.mjs";
import { DOCUMENTS, leadsSomewhere, SECTIONS } from "./links.mjs";
import { call, elements, frameOf } from "./notes.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const LOGS = ["raft", "multi-paxos", "zab", "vr", "floodset-log", "ben-or-log", "pbft"];

/** Opens the page for one test, after which the browser must have reported no error. */
async function visit(t, options = { reducedMotion: "reduce" }) {
  const page = await open(stage, options);
  t.after(() => page.context().close());
  t.after(() => assertQuiet(page));
  return page;
}

test("the opening run plays, and another node leads after a crash", async (t) => {
  const page = await visit(t, {});
  await goesOn(page, (await moment(page)).event);
  const [first] = await leaders(page);
  await button(page, "Crash the leader").click();
  await speed(page, "Real time");
  await page.locator(`[id^=node-]:not(#node-${first})`).and(page.getByRole("button", { name: /^n\d+, leader/ })).waitFor();
});

for (const protocol of LOGS) {
  test(`${protocol} runs in each network`, async (t) => {
    const page = await visit(t);
    await pick(page, "protocol", protocol);
    for (const network of [0, 1, 2]) {
      await pick(page, "network", network);
      await speed(page, "Real time");
      const before = await clock(page);
      // FloodSet needs synchrony. In the other networks, its run shows what goes wrong, and may stop there.
      if (protocol === "floodset-log" && network > 0) {
        await button(page, "Play").click();
        await eventually(async () => assert((await clock(page)).ms > before.ms));
      } else {
        await playUntil(page, ({ committed }) => committed > before.committed);
      }
    }
  });
}

test("a lesson opens from its list", async (t) => {
  const page = await visit(t);
  await choose(page, "Lessons");
  await page.locator("[data-lesson]").first().click();
  await page.locator("#next-step").waitFor();
});

test("each link in the header opens a screen, and the links on those screens lead somewhere in the site", async (t) => {
  const page = await visit(t);
  const addresses = new Set();
  for (const section of ["Play", "Search", "Learn", "Explore", "Build", "Teach"]) {
    const link = anchor(page.getByRole("banner"), section);
    await link.click();
    await link.and(page.locator("[aria-current]")).waitFor();
    await loaded(page);
    assert.equal(await page.getByRole("alert").count(), 0, section);
    const onScreen = await page.locator("a[href]").evaluateAll((links) => links.map((link) => link.getAttribute("href")));
    for (const address of onScreen) addresses.add(address);
  }
  await headline(page, /^Teach with/);
  assert.deepEqual([...addresses].filter((address) => !address.startsWith("https://") && !leadsSomewhere(address, "index.html")), []);
  for (const address of ["notes/", "manual/plans.html"]) assert(addresses.has(address), address);
});

test("a link leads from the lessons to the chapter, whose first figure runs", async (t) => {
  const page = await open(stage, { reducedMotion: "reduce" });
  t.after(() => page.context().close());
  await choose(page, "Lessons");
  await anchor(page, "Or read it as one chapter").click();
  await headline(page, /^Consensus and total order broadcast$/);
  const figure = elements(page).first();
  await headline(await frameOf(figure), /^One seat, sold twice$/);
  const { event } = await call(figure, "load");
  assert.equal((await call(figure, "step")).event, event + 1);
  // Closing the page cancels the download of any frame that is starting, which would count as an error.
  assertQuiet(page);
});

test("a link in the header leads to the manual", async (t) => {
  const page = await visit(t);
  await choose(page, "Teach");
  await anchor(page.getByRole("banner"), "Manual").click();
  await headline(page, /^Lecture plans$/);
  await anchor(page.getByRole("navigation", { name: "Contents" }), "Glossary").click();
  await headline(page, /^Glossary$/);
});

test("every link and anchor of the manual and the chapter leads somewhere in the site, and only links name other hosts", () => {
  const dead = [];
  let checked = 0;
  for (const [path, page] of DOCUMENTS) {
    for (const element of tags(page)) {
      const address = attribute(element, "href") ?? attribute(element, "src") ?? attribute(element, "action");
      if (address === undefined || address.startsWith(element.tagName === "a" ? "https://" : "data:")) continue;
      checked += 1;
      if (!leadsSomewhere(address, path)) dead.push(`${path}: ${address}`);
    }
  }
  for (const { address } of SECTIONS) if (!leadsSomewhere(address, "index.html")) dead.push(`sections.json: ${address}`);
  assert.deepEqual(dead, []);
  assert(checked > 700, `${checked} addresses`);
});

test("a search in the worker finds the counterexample of a broken Paxos", async (t) => {
  const page = await visit(t);
  await openScenario(page, "paxos-own-value");
  await choose(page, "Check");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(/^Timeouts/).fill("1");
  await Promise.all([page.waitForEvent("worker"), button(dialog, "Check").click()]);
  await button(dialog, "Show the counterexample").waitFor();
});
