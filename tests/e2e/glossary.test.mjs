// The glossary: marked terms, the entry that they open, and the dialog with all entries.
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, assertQuiet, choose, headline, press, says } from "./lib.mjs";
import { assertBackKeepsScroll } from "./scroll.mjs";
import { setUpPages } from "./shared-page.mjs";

const pages = {
  "/course.html": `<!doctype html><html lang="en"><title>a course</title><link rel="icon" href="data:,">
<iframe title="playground" sandbox="allow-scripts" width="360" height="400" src="/some/sub-path/?view=embed"></iframe></html>`,
};
const { stage, visit, openPage } = setUpPages({ pages });

const entry = (page) => page.locator("#open-entry p");
const terms = (page) => page.locator(".headline .term");

async function assertInWindow(locator) {
  const inside = await locator.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
  });
  assert(inside);
}

test("on a phone, a tap opens the entry of each term and a second tap closes it", async (t) => {
  const page = await openPage(t, { viewport: { width: 390, height: 740 }, hasTouch: true });
  const ids = await terms(page).evaluateAll((all) => all.map(({ dataset }) => dataset.term));
  assert(ids.includes("quorum"), ids.join());
  assert.equal(new Set(ids).size, ids.length, "a term is marked once");
  for (const term of await terms(page).all()) {
    await term.tap();
    await assertInWindow(entry(page));
    assert.equal(await term.getAttribute("aria-expanded"), "true");
    await term.tap();
    await entry(page).waitFor({ state: "detached" });
  }
  await page.locator("[data-term=quorum]").tap();
  await says(entry(page), /^Quorum\s+A set of nodes whose answers are enough/);
  await assertAccessible(page);
  await page.touchscreen.tap(385, 80);
  await entry(page).waitFor({ state: "detached" });
  assertQuiet(page);
});

test("the focus opens an entry, and stays in its text while the run changes that text", async (t) => {
  const page = await visit(t);
  await page.locator(".lead [data-term]").last().focus();
  await entry(page).waitFor();
  // The key crashes the leader.
  const before = await page.locator("h1").innerText();
  await press(page, "c");
  await headline(page, new RegExp(`^(?!${before.slice(0, 12)})`));
  assert(await page.evaluate(() => document.activeElement.closest(".lead .explained") !== null));
  await press(page, "Escape");
  await entry(page).waitFor({ state: "detached" });
  assertQuiet(page);
});

test("the terms of a chooser open without choosing, and Escape closes the entry before the chooser", async (t) => {
  const page = await visit(t);
  await page.locator("#network").click();
  await page.locator(".panel [data-term=asynchronous]").focus();
  await says(entry(page), /cannot tell a slow node from a crashed one/);
  await assertAccessible(page);
  await press(page, "Escape");
  assert.deepEqual([await entry(page).count(), await page.locator(".panel").count()], [0, 1]);
  await press(page, "Enter");
  await entry(page).waitFor();
  await says(page.locator("#network"), /partially synchronous/);
  assertQuiet(page);
});

test("in a small sandboxed frame, the entry stays inside the frame", async (t) => {
  const page = await openPage(t, { url: `${stage.host.origin}/course.html` });
  const inside = page.frameLocator("iframe");
  await terms(inside).last().click();
  await assertInWindow(entry(inside));
});

test("Learn has the whole glossary, and finds a term by any of its forms", async (t) => {
  const page = await visit(t);
  await choose(page, "Glossary");
  const names = page.locator(".glossary dt");
  await names.first().waitFor();
  assert((await names.count()) > 70);
  await page.getByLabel("Find a term").fill("e");
  await assertBackKeepsScroll(page, page.getByRole("link", { name: /^Lesson: / }).nth(20));
  assert.equal(await page.getByLabel("Find a term").inputValue(), "e");
  await page.getByLabel("Find a term").fill("Bivalent");
  await says(page.locator(".glossary dl"), /^Valence/);
  await page.getByLabel("Find a term").fill("zzz");
  await says(page.locator(".glossary [role=status]"), /no such term/);
  assertQuiet(page);
});

// This test comes last, because it leaves an element in the page that the program does not know.
test("a term that a translator has replaced by a copy still opens its entry", async (t) => {
  const page = await visit(t);
  await page.locator("[data-term=quorum]").evaluate((term) => {
    const copy = term.cloneNode();
    copy.append(Object.assign(document.createElement("font"), { textContent: "Beschlussfähigkeit" }));
    term.replaceWith(copy);
  });
  await page.getByText("Beschlussfähigkeit").click();
  await says(entry(page), /^Quorum/);
  await page.locator("#suggestion").click();
  await headline(page, /crashed/);
  assertQuiet(page);
});
