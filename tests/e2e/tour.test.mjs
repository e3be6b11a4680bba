// A short tour of the site and its links. It also runs on the quick build, which is not split.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { attribute, elements as tags } from "../../tools/bundler/dom.mjs";
import { clock, pick } from "./choosers.mjs";
import { IS_QUICK } from "./effort.mjs";
import { anchor, assertQuiet, button, goesOn, headline, leaders, loaded, moment, open, setUp, speed } from "./lib.mjs";
import { DOCUMENTS, leadsSomewhere, SECTIONS } from "./links.mjs";
import { call, elements, frameOf } from "./notes.mjs";
import { playUntilClock, skipUntil } from "./playing.mjs";
import { describeVisits } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const NETWORKS = ["synchronous", "partially synchronous", "asynchronous"];
/** Each replicated log, and the network in which the tour plays it. At the full count, it plays each in all networks. */
const LOGS = { raft: 0, "multi-paxos": 1, zab: 2, vr: 0, "floodset-log": 0, "ben-or-log": 2, pbft: 1 };

test("the opening run plays, and another node leads after a crash", async (t) => {
  const page = await open(stage);
  t.after(() => page.context().close());
  await goesOn(page, (await moment(page)).event);
  const [first] = await leaders(page);
  await button(page, "Crash the leader").click();
  await speed(page, "Real time");
  await skipUntil(page, async () => assert.equal(await page.locator(`.leads .node:not(#node-${first})`).count(), 1));
  assertQuiet(page);
});

describeVisits("the tour", stage, {}, (visit) => {
  for (const [protocol, usualNetwork] of Object.entries(LOGS)) {
    for (const network of IS_QUICK ? [usualNetwork] : NETWORKS.keys()) {
      visit(`${protocol} runs in the ${NETWORKS[network]} network`, `?protocol=${protocol}`, async (page) => {
        await pick(page, "network", network);
        const before = await clock(page);
        // FloodSet needs synchrony. In the other networks, its run shows what goes wrong, and may stop there.
        const mayStop = protocol === "floodset-log" && network > 0;
        await playUntilClock(page, ({ ms, committed }) => (mayStop ? ms > before.ms : committed > before.committed));
      });
    }
  }

  visit("a lesson opens from its list", "?page=lessons", async (page) => {
    await page.locator("[data-lesson]").first().click();
    await page.locator("#next-step").waitFor();
  });

  visit("a search in the worker finds the counterexample of a broken Paxos", "?scenario=paxos-own-value#dialog=check", async (page) => {
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel(/^Timeouts/).fill("1");
    await Promise.all([page.waitForEvent("worker"), button(dialog, "Check").click()]);
    await button(dialog, "Show the counterexample").waitFor();
  });

  visit("each link in the header opens a screen, and the links on those screens lead somewhere in the site", "", async (page) => {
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

  // This test leaves the playground, so it comes last.
  visit("a link leads from the lessons to the chapter, whose first figure runs", "?page=lessons", async (page) => {
    await anchor(page, "Or read it as one chapter").click();
    await headline(page, /^Consensus and total order broadcast$/);
    const figure = elements(page).first();
    await headline(await frameOf(figure), /^One seat, sold twice$/);
    const { event } = await call(figure, "load");
    assert.equal((await call(figure, "step")).event, event + 1);
  });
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

test("the manual opens, and its contents lead to another page", async (t) => {
  const page = await open(stage, { url: `${stage.host.url}manual/plans.html` });
  t.after(() => page.context().close());
  await headline(page, /^Lecture plans$/);
  await anchor(page.getByRole("navigation", { name: "Contents" }), "Glossary").click();
  await headline(page, /^Glossary$/);
  assertQuiet(page);
});
