// The start of a hosted page: the picture in the HTML, then the first part of the program, then the later parts.
//
// These tests pass with any profile, however stale. A test that needs to know what a part contains replaces the parts in a copy of
// the site. `profile/fresh.test.mjs` checks what the built parts contain.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BINDINGS, FILE_LIST, PART_FILES } from "../../www/scripts/loader/names.mjs";
import { fastForward } from "./clock.mjs";
import { anchor, assertQuiet, button, details, eventually, goesOn, headline, lists, nodes, refused, says, serve, setUp, speed, until } from "./lib.mjs";
import { call, elements, frameOf } from "./notes.mjs";
import { EMBEDDING_PAGES, event, isStopped, partsAfter, replaceParts, without } from "./parts.mjs";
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

/** Makes the program call into its last part. */
const callLastPart = (page) =>
  page.evaluate(async (path) => void setTimeout((await import(new URL(path, location.href))).requireRest), `${BINDINGS}?build=${build}`);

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
  assert.equal(await anchor(page, "Learn").count(), 0, "a test's click on a place waits for the program");
  page.release();
  await nodes(page, new RegExp(`^${leader}, leader`)).waitFor();
  await anchor(page, "Learn").waitFor();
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
  await fastForward(page, goesOn(page, (await event(page)) + 20));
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

test("a command, a speed and a click wait for their code, and then all take effect", async (t) => {
  const page = await without(t, built, partsAfter("first"));
  await page.locator("#node-0").press("Shift+Tab");
  assert.deepEqual([await isStopped(page), await page.locator("#node-0:focus").count()], [false, 0], "Tab needs no code");
  await page.locator("form.command input").fill("x=7");
  await page.keyboard.press("Enter");
  await page.locator("#speed").evaluate((menu) => menu.addEventListener("change", () => (window.hasSpeedArrived = true)));
  await speed(page, "Real time");
  await page.evaluate(() => document.body.appendChild(document.createElement("select")).dispatchEvent(new Event("change")));
  await page.getByText("Still loading").waitFor();
  await button(page, "Crash the leader").click();
  assert.equal(await page.locator(".stage .name").getByText(/7/).count(), 0);
  page.release();
  await page.locator(".stage .name").getByText(/7/).first().waitFor();
  await nodes(page, /crashed/).waitFor();
  await says(page.locator("#speed option:checked"), /Real time/);
  assert.equal(await page.evaluate(() => window.hasSpeedArrived), true, "a choice in another control does not replace it");
  assertQuiet(page);
});

test("a new address waits for the rest", async (t) => {
  const page = await without(t, whole, "rest.wasm");
  await event(page);
  await page.evaluate(() => (location.hash = "#screen=clients"));
  await page.getByText("Still loading").waitFor();
  page.release();
  await says(page.locator("main"), /Show the nodes/);
  assert.equal(await isStopped(page), false);
  assertQuiet(page);
});

test("a call into a missing part waits visibly, offers a retry, and then goes on with the visitor's run", async (t) => {
  const page = await without(t, whole, "rest.wasm", "", { reducedMotion: "reduce" });
  await button(page, "Crash the leader").click();
  await until(page, () => location.hash.startsWith("#v2."));
  const hash = () => page.locator("[data-event]").getAttribute("data-hash");
  const before = await hash();
  await callLastPart(page);
  await page.getByText("Still loading").waitFor();
  page.answer = { status: 503 };
  page.release();
  await refused(page, /rest\.wasm with status 503/);
  assert.equal(await page.locator(".crash").count(), 0);
  page.answer = undefined;
  await Promise.all([page.waitForEvent("load"), button(page, "Try again").click()]);
  await nodes(page, /crashed/).waitFor();
  assert.equal(await hash(), before);
});

test("an embed that calls into a missing part starts again at its place, and offers a retry", async (t) => {
  for (const name of ["run.html", "sandboxed.html"]) {
    const page = await without(t, whole, "rest.wasm", name);
    const element = elements(page);
    const { hash } = await call(element, "seek", 50);
    await callLastPart(await frameOf(element));
    page.isOffline = true;
    page.release();
    await says(element.getByRole("alert"), /rest\.wasm could not be loaded/);
    page.isOffline = false;
    await button(element, "Try again").click();
    assert.equal((await call(element, "pause")).hash, hash);
  }
});

test("a truncated part is named in plain words, above an open dialog", async (t) => {
  const page = await without(t, whole, "rest.wasm");
  await page.locator("#add-fault").click();
  page.answer = { contentType: "application/wasm", body: readFileSync(join(DIST, "rest.wasm")).subarray(0, 6) };
  page.release();
  await refused(page.getByRole("dialog"), /rest\.wasm has arrived incomplete or damaged\. Try again$/);
  page.answer = undefined;
  await button(page, "Try again").click();
  await page.locator(".not-loaded").waitFor({ state: "detached" });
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
  await event(page);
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
  assert.equal(await page.locator(".not-loaded").count(), 0);
});

test("the library waits for the page's missing parts, and the built parts give the right result", async (t) => {
  const page = await without(t, built, partsAfter("runs"), "", { reducedMotion: "reduce" });
  await event(page);
  const answer = page.evaluate(isPositionPossible);
  page.release();
  assert.equal(await answer, true);
  assertQuiet(page);
});

/** Returns the number of functions in a WebAssembly module whose whole body is `unreachable`. Binaryen takes seconds to tell. */
function countEmptied(bytes) {
  const [HEADER_BYTES, CODE_SECTION, UNREACHABLE, END] = [8, 10, 0x00, 0x0b];
  let offset = HEADER_BYTES;
  function readNumber() {
    let number = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = bytes[offset++];
      number += (byte & 127) * factor;
      if (!(byte & 128)) return number;
    }
  }

  while (offset < bytes.length && bytes[offset++] !== CODE_SECTION) {
    const size = readNumber();
    offset += size;
  }
  if (offset >= bytes.length) return 0;
  readNumber();
  let emptied = 0;
  for (let functions = readNumber(); functions > 0; functions -= 1) {
    const size = readNumber();
    const end = offset + size;
    // Each group of locals has a count and a type.
    for (let numbers = 2 * readNumber(); numbers > 0; numbers -= 1) readNumber();
    assert.equal(bytes[end - 1], END);
    if (bytes.subarray(offset, end - 1).every((byte) => byte === UNREACHABLE) && offset < end - 1) emptied += 1;
    offset = end;
  }
  return emptied;
}

test("no function is emptied by the split", () => {
  // A module with two functions: `unreachable` with a local, and `nop`.
  assert.equal(countEmptied(Buffer.from("0061736d01000000 010401600000 0303020000 0a0b02 0501017f000b 0300010b".replaceAll(" ", ""), "hex")), 1);
  const emptied = (name) => countEmptied(readFileSync(join(DIST, name)));
  assert(PART_FILES.map(emptied).reduce((sum, count) => sum + count) <= emptied("consensus-playground_bg.wasm"));
});
