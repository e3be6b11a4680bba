// The example book, built with mdBook: lazy frames, its themes, printing, and exercises.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fastForward } from "./clock.mjs";
import { assertQuiet, button, eventually, headline, open, says } from "./lib.mjs";
import { call, elements, frameOf, overflow, print, scheme, setUpExample, visit } from "./notes.mjs";

const CHAPTER = readFileSync(new URL("../../examples/mdbook/src/consensus.md", import.meta.url), "utf8");
const HEADINGS = Array.from(CHAPTER.matchAll(/ heading="(.*?)"/g), ([, heading]) => heading);

let stage;
before(async () => {
  stage = await setUpExample("mdbook", "src/playground", (folder) => {
    execFileSync("mdbook", ["build", folder], { stdio: "pipe" });
    return join(folder, "book");
  });
});
after(() => stage?.tearDown());

test("a chapter starts only the runs near the window, prints their outcomes, and follows the reader's theme", async () => {
  const page = await open(stage, { url: `${stage.host.url}consensus.html`, colorScheme: "light" });
  const frame = await frameOf(elements(page).first());
  await eventually(async () => assert.equal(await elements(page).locator(".box img[src]").count(), 14));
  assert((await elements(page).locator("iframe").count()) <= 3, "the others wait");

  const paper = await print(page, "chapter.pdf");
  assert.deepEqual(paper.match(new RegExp(HEADINGS.join("|"), "g")), HEADINGS);
  assert.match(paper, /at 2\.460 s.*leader/, "a figure shows its last caption, which has not been played");
  assert.match(paper, /n1 refuses, because/, "the captions are printed");
  assert.doesNotMatch(paper, /Loading/);
  await headline(frame, /^One seat, sold twice$/);
  await says(frame.locator(".lead"), /^1\/3 Ann books at n0/);
  await button(frame, "Play").click();
  await fastForward(frame, says(frame.locator(".lead"), /^2\/3 Each node sells/).then(() => button(frame, "Play").waitFor()));
  assert.equal(await frame.locator(".waves").isVisible(), false);
  assert.equal(await elements(page).first().locator("> img").isVisible(), false);

  assert.equal(await scheme(frame), "light");
  await page.getByRole("button", { name: "Change theme" }).click();
  await page.getByRole("menuitem", { name: "Coal" }).click();
  await eventually(async () => assert.equal(await scheme(frame), "dark"));
  await page.goto(`${stage.host.url}exercises.html`);
  const map = await visit(page.locator("[map]"));
  await eventually(async () => assert.equal(await scheme(map), "dark"));
  await map.locator("#pair-floodset-log-1").click();
  await map.locator(".trials .link").first().click();
  await button(map, "Back to the map").click();
  await map.locator("#pair-floodset-log-1").waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem("theme")), null, "the whole page keeps its own colours");
  assertQuiet(page);
  await page.context().close();
});

/**
 * Runs in a page before its scripts, and records which elements have nothing to print when the print dialog would open.
 * Each element starts a frame, so only the first run and the four exercises stay. The test above prints the other runs.
 */
function notePrinting() {
  document.addEventListener("readystatechange", () => {
    for (const run of [...document.querySelectorAll("consensus-playground")].slice(1, -4)) run.remove();
  });
  window.print = () => {
    const boxes = Array.from(document.querySelectorAll("consensus-playground"), ({ shadowRoot }) => shadowRoot.querySelector(".box"));
    const isPrintable = (box) => box.matches("[data-figure], [data-words]") && box.querySelector("img").complete;
    window.printed = { all: boxes.length, missing: boxes.flatMap((box, index) => (isPrintable(box) ? [] : [index])) };
  };
}

test("the book's page for printing waits for every figure", async () => {
  const page = await open(stage, { url: `${stage.host.url}print.html`, first: notePrinting });
  await page.waitForFunction(() => window.printed);
  assert.deepEqual(await page.evaluate(() => window.printed), { all: 5, missing: [] });

  const paper = await print(page, "book.pdf");
  assert.match(paper, /One seat, sold twice.*Make the cluster elect.*FloodSet log grows.*diverges/);
  assert.doesNotMatch(paper, /not ready|Loading/);
  assertQuiet(page);
  await page.context().close();
});

test("exercises fit a phone, and leave the focus, the scrolling and the back button to the book", async () => {
  const page = await open(stage, { url: `${stage.host.url}exercises.html`, viewport: { width: 375, height: 667 } });
  const all = await elements(page).all();
  const lesson = await frameOf(all[0]);
  await says(lesson.locator("h1"), /What do the followers do/);
  await eventually(async () => assert.match(await print(page, "exercises.pdf"), /What do the followers do.*Practice.*Make the cluster elect/));
  assert.equal(await all[2].locator("iframe").count(), 0, "the challenge is printed, and has not started");
  assert.deepEqual(await page.evaluate(() => [scrollY, document.activeElement.tagName]), [0, "BODY"]);

  const entries = await page.evaluate(() => history.length);
  assert.equal(await call(elements(page).first(), "next"), true);
  await lesson.getByText("2 of 5").waitFor();
  assert.equal((await call(elements(page).first(), "load")).step, 2);
  assert.equal(await page.evaluate(() => history.length), entries);
  for (const [place, text] of ["2 of 5", "Practice", "Make the cluster elect a leader for term 2"].entries()) {
    await all[place].scrollIntoViewIfNeeded();
    const frame = await frameOf(all[place]);
    await frame.getByText(text).first().waitFor();
    assert.equal(await frame.getByRole("alert").count(), 0, "a challenge from a file need not be in the collection");
    await eventually(async () => assert.equal(await overflow(frame), 0));
  }
  assert.equal(await page.evaluate(() => document.activeElement.tagName), "BODY");
  assertQuiet(page);
  await page.context().close();
});
