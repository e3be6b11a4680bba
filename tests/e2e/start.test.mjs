// The start of a hosted page: the picture in the HTML, then the first part of the program, then the rest.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import binaryen from "binaryen";
import { anchor, assertQuiet, button, goesOn, headline, lists, nodes, open, refused, says, setUp, until } from "./lib.mjs";
import { DIST } from "./server.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

/** Opens the page while a file is held back. `page.release()` lets it arrive, and `page.blocked` counts blocking requests. */
async function without(t, name, address = "", options = {}) {
  const page = await open(stage, { url: "about:blank", ...options });
  t.after(() => page.context().close());
  const released = new Promise((release) => Object.assign(page, { release, blocked: 0 }));
  await page.route(`**/${name}*`, async (route) => {
    if (route.request().resourceType() === "xhr") page.blocked += 1;
    else if ((await released) === "fail") return route.abort();
    await route.continue();
  });
  await page.goto(stage.host.url + address, { waitUntil: "commit" });
  return page;
}

const event = async (page) => Number(await page.locator("[data-event]").getAttribute("data-event"));

test("the picture before the program is that of the opening run, and no other address shows it", async (t) => {
  const page = await without(t, "first.wasm", "", { reducedMotion: "reduce" });
  await page.locator(".first-picture").waitFor();
  const texts = () => Promise.all([".top nav", ".run", "h1", ".lead"].map((it) => page.locator(it).first().textContent()));
  const before = (await texts()).map((text) => text.trim());
  const rows = await page.locator(".first-picture p").evaluateAll((all) => all.map((row) => [...row.children].map((it) => it.textContent)));
  const leader = await page.locator(".first-picture .first b").innerText();
  page.release();
  await nodes(page, new RegExp(`^${leader}, leader`)).waitFor();
  assert.deepEqual([await texts(), await lists(page)], [before, rows]);

  const lesson = await without(t, "first.wasm", "?lesson=paxos");
  await lesson.getByText("Starting the playground").waitFor();
  assert.equal(await lesson.locator(".first-picture").isVisible(), false);
});

test("the first part plays the opening run and its election, and a click waits for the rest", async (t) => {
  for (const viewport of [{ width: 1440, height: 900 }, { width: 390, height: 740 }]) {
    const page = await without(t, "rest.wasm", "", { viewport });
    await goesOn(page, (await event(page)) + 20);
    await button(page, "Crash the leader").click();
    await headline(page, /asks for votes/);
    assert.equal(page.blocked, 0);
    await anchor(page, "Teach").click();
    await page.getByText("Still loading").waitFor();
    assert.doesNotMatch(page.url(), /teach/);
    page.release();
    await headline(page, /^Teach with/);
    assertQuiet(page);
  }
});

test("a link to a run of the opening protocol plays with the first part, and any other address waits for the rest", async (t) => {
  const linkTo = async (address) => {
    const source = await open(stage, { address, reducedMotion: "reduce" });
    await until(source, () => location.hash.startsWith("#v2."));
    const { hash } = new URL(source.url());
    await source.context().close();
    return hash;
  };
  const [hash, variant] = [await linkTo("?scenario=raft-split-brain"), await linkTo("?scenario=raft-no-pre-vote")];
  for (const address of [hash, variant, `?view=embed${hash}`, "?scenario=raft-split-brain", "?protocol=raft"]) {
    const page = await without(t, "rest.wasm", address);
    const first = await event(page);
    if (address.includes("#")) await button(page, "Play").click();
    await goesOn(page, first + 20);
    assert.equal(page.blocked, 0, address);
    await page.context().close();
  }
  for (const [address, title] of [["?scenario=paxos-duel", /./], ["?page=teach", /^Teach with/]]) {
    const page = await without(t, "rest.wasm", address);
    await page.waitForRequest(/rest\.wasm/);
    assert.equal(await page.locator("[data-event]").count(), 0, address);
    page.release();
    await event(page);
    await headline(page, title);
    assert.equal(page.blocked, 0, address);
  }
});

test("a call that needs the rest before it has arrived gets it at once", async (t) => {
  const page = await without(t, "rest.wasm");
  await event(page);
  await page.evaluate(() => (location.hash = "#screen=clients"));
  await says(page.locator("main"), /Show the nodes/);
  assert.equal(page.blocked, 1);
  page.release();
  await until(page, () => !("loading" in document.documentElement.dataset));
  await button(page, "Show the nodes").click();
  await nodes(page, /, leader/).waitFor();
  assertQuiet(page);
});

test("the page says so if the rest does not arrive", async (t) => {
  const page = await without(t, "rest.wasm");
  await event(page);
  page.release("fail");
  await refused(page, /could not start/);
});

test("no function is emptied by the split", () => {
  const emptied = (name) => {
    const program = binaryen.readBinary(readFileSync(join(DIST, name)));
    const all = Array.from({ length: program.getNumFunctions() }, (_, index) => binaryen.getFunctionInfo(program.getFunctionByIndex(index)));
    return all.filter(({ module, body }) => !module && binaryen.getExpressionId(body) === binaryen.UnreachableId).length;
  };
  assert(emptied("first.wasm") + emptied("rest.wasm") <= emptied("consensus-playground_bg.wasm"));
});

test("a test's click on a place waits for the program, instead of leaving the picture before it", async (t) => {
  const page = await without(t, "first.wasm", "", { reducedMotion: "reduce" });
  await page.locator(".first-picture").waitFor();
  assert.equal(await anchor(page, "Learn").count(), 0);
  page.release();
  await anchor(page, "Learn").waitFor();
});
