// The start of a hosted page: the picture in the HTML, then the first part of the program, then the later parts.
//
// These tests pass with any profile, however stale. A test that needs to know what a part contains replaces the parts in a copy of
// the site. `profile/fresh.test.mjs` checks what the built parts contain.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import binaryen from "binaryen";
import { BINDINGS, FILE_LIST, PART, PART_FILES } from "../../www/scripts/loader/names.mjs";
import { anchor, assertQuiet, button, details, eventually, goesOn, headline, lists, nodes, refused, says, serve, setUp } from "./lib.mjs";
import { call, elements, frameOf } from "./notes.mjs";
import { EMBEDDING_PAGES, event, LAST_PARTS_OF_EMBEDS, lastPartOfEmbed, partsAfter, replaceParts, without } from "./parts.mjs";
import { DIST } from "./server.mjs";

const temporary = mkdtempSync(join(tmpdir(), "start-"));
const { build } = JSON.parse(readFileSync(join(DIST, FILE_LIST), "utf8"));

/** The site as it was built. */
let built;
/** A copy whose first part has the whole program. */
let whole;
before(async () => {
  built = await setUp();
  cpSync(DIST, temporary, { recursive: true });
  replaceParts(temporary);
  whole = { browser: built.browser, host: await serve({ folder: temporary, pages: EMBEDDING_PAGES }) };
});
after(async () => {
  await Promise.all([built?.tearDown(), whole?.host.close()]);
  rmSync(temporary, { recursive: true });
});

/** Returns a handle to the program's function that blocks for the last part, as a call into that part does. */
const blockingLoader = (page) =>
  page.evaluateHandle(async (path) => (await import(new URL(path, location.href))).joinRest, `${BINDINGS}?build=${build}`);

/** Runs in the page, and calls one of the tools. */
const isPositionPossible = async () => (await import("./playground.js")).position("S1: 1 1\nS2: 1\nS3: 1").possible;

test("the picture before the program is that of the opening run, and no other address shows it", async (t) => {
  const page = await without(t, built, "first.wasm", "", { reducedMotion: "reduce" });
  await page.locator(".first-picture").waitFor();
  const text = async (selector) => (await page.locator(selector).first().textContent()).trim();
  const texts = () => Promise.all([".top nav", ".run", "h1", ".lead"].map(text));
  const before = await texts();
  const rows = await page.locator(".first-picture p").evaluateAll((all) => all.map((row) => [...row.children].map((it) => it.textContent)));
  const leader = await page.locator(".first-picture .first b").innerText();
  const boxes = (selector) => page.locator(selector).evaluateAll((all) => all.flatMap((it) => Object.values(it.getBoundingClientRect().toJSON())));
  const early = await boxes(".first-picture b");
  page.release();
  await nodes(page, new RegExp(`^${leader}, leader`)).waitFor();
  await eventually(async () => {
    const shifts = (await boxes(".rows .node")).map((length, index) => Math.abs(length - early[index]));
    assert(Math.max(...shifts) < 5, `the nodes move by ${shifts} px`);
  });
  assert.deepEqual([await texts(), await lists(page)], [before, rows]);

  const lesson = await without(t, built, "first.wasm", "?lesson=paxos");
  await lesson.getByText("Starting the playground").waitFor();
  assert.equal(await lesson.locator(".first-picture").isVisible(), false);
});

test("a click waits for its part while the run plays on, and the notice names the click", async (t) => {
  const page = await without(t, whole, partsAfter("first"));
  await goesOn(page, (await event(page)) + 20);
  await button(page, "Crash the leader").click();
  await headline(page, /asks for votes/);
  await anchor(page, "Teach").click();
  await page.getByText("Still loading “Teach”").waitFor();
  assert.doesNotMatch(page.url(), /teach/);
  page.release();
  await headline(page, /^Teach with/);
  assertQuiet(page);
});

test("an address waits for the part that its screen needs, and for no later one", async (t) => {
  for (const [address, part] of [["?scenario=paxos-duel", "runs"], ["?lesson=two-leaders", "lessons"]]) {
    const page = await without(t, whole, partsAfter(part), address);
    await event(page);
    await page.context().close();
  }
  const page = await without(t, whole, "rest.wasm", "?page=teach");
  await page.waitForRequest(/rest\.wasm/);
  assert.equal(await page.locator("[data-event]").count(), 0);
  page.release();
  await headline(page, /^Teach with/);
});

test("an embed asks for the tools only if its item needs them", async () => {
  for (const [name, part] of Object.entries(LAST_PARTS_OF_EMBEDS)) assert.equal(await lastPartOfEmbed(whole, name), part, name);
});

test("a new address waits for the rest without blocking", async (t) => {
  const page = await without(t, whole, "rest.wasm");
  await event(page);
  await page.evaluate(() => (location.hash = "#screen=clients"));
  await page.getByText("Still loading").waitFor();
  page.release();
  await says(page.locator("main"), /Show the nodes/);
  assert.equal(page.blocked, 0);
  assertQuiet(page);
});

test("a call into a missing part blocks until it is there, and offers a retry if that fails", async (t) => {
  const page = await without(t, whole, "rest.wasm");
  await event(page);
  page.isOffline = true;
  page.once("dialog", (dialog) => ((page.isOffline = false), dialog.accept()));
  await (await blockingLoader(page)).evaluate((load) => load());
  assert.deepEqual([await page.evaluate((part) => window.playgroundParts.has(part), PART.rest), page.blocked], [true, 2]);
  await goesOn(page, await event(page));
});

test("if the visitor declines that retry, the page links to the run", async (t) => {
  const page = await without(t, whole, partsAfter("first"));
  await event(page);
  page.isOffline = true;
  await (await blockingLoader(page)).evaluate((load) => void setTimeout(load));
  assert.match(await page.locator(".crash a").first().getAttribute("href"), /^#v2\./);
});

test("a sandboxed frame, which cannot ask for that retry, shows the link to its run", async (t) => {
  const page = await without(t, whole, "rest.wasm", "sandboxed.html");
  const frame = await frameOf(elements(page));
  page.isOffline = true;
  await (await blockingLoader(frame)).evaluate((load) => void setTimeout(load));
  assert.match(await frame.getByLabel("Link to the run").inputValue(), /^http.*#v2\./);
});

test("keys that wait all count, and an embed's command fails instead of waiting for a missing part", async (t) => {
  const page = await without(t, whole, "embeds.wasm", "", { reducedMotion: "reduce" });
  const first = await event(page);
  for (const key of "...") await page.keyboard.press(key);
  page.release();
  await goesOn(page, first + 2);

  const reading = await without(t, whole, "embeds.wasm", "run.html");
  reading.isOffline = true;
  reading.release();
  await frameOf(elements(reading));
  await assert.rejects(call(elements(reading), "next"), /wasm could not be loaded/);
  reading.isOffline = false;
  assert.equal(await call(elements(reading), "next"), true);
});

test("after a failed download the run goes on, and a retry completes the click that waits", async (t) => {
  const page = await without(t, whole, partsAfter("first"));
  await button(page, "Crash the leader").click();
  page.isOffline = true;
  page.release();
  await refused(page, /runs\.wasm could not be loaded/);
  await goesOn(page, await event(page));
  await button(page, "Algorithm").click();
  // The click makes an attempt of its own.
  await page.locator("[data-loading]").waitFor({ state: "detached" });
  page.isOffline = false;
  await button(page, "Try again").click();
  await details(page).waitFor();
  await nodes(page, /crashed/).waitFor();
  assert.equal(await page.locator(".not-loaded").count(), 0);
});

test("the built parts give the right results, whichever of them the page has to block for", async (t) => {
  const page = await without(t, built, partsAfter("first"));
  await button(page, "Crash the leader").click();
  await headline(page, /asks for votes/);
  assert.equal(await page.evaluate(isPositionPossible), true);
  await (await blockingLoader(page)).evaluate((load) => load());
  assert.equal(page.blocked, PART.rest, "each later part is requested once");
  await anchor(page, "Teach").click();
  await headline(page, /^Teach with/);
  assertQuiet(page);
});

test("no function is emptied by the split", () => {
  const emptied = (name) => {
    const program = binaryen.readBinary(readFileSync(join(DIST, name)));
    const all = Array.from({ length: program.getNumFunctions() }, (_, index) => binaryen.getFunctionInfo(program.getFunctionByIndex(index)));
    return all.filter(({ module, body }) => !module && binaryen.getExpressionId(body) === binaryen.UnreachableId).length;
  };
  assert(PART_FILES.map(emptied).reduce((sum, count) => sum + count) <= emptied("consensus-playground_bg.wasm"));
});

test("a test's click on a place waits for the program, instead of leaving the picture before it", async (t) => {
  const page = await without(t, built, "first.wasm", "", { reducedMotion: "reduce" });
  await page.locator(".first-picture").waitFor();
  assert.equal(await anchor(page, "Learn").count(), 0);
  page.release();
  await anchor(page, "Learn").waitFor();
});
