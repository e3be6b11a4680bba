// The example book, built with mdBook: lazy frames, its themes, printing, and exercises.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { assertQuiet, eventually, open, says } from "./lib.mjs";
import { call, elements, frameOf, overflow, print, scheme, setUpExample } from "./notes.mjs";

const TITLES = [
  "The first leader crashes",
  "Two leaders",
  "The commit rule: Raft’s Figure 8",
  "Tea or coffee",
  "A no-op fills a gap in the log",
  "View change: the next primary",
  "An old leader truncates its log",
  "FloodSet: f + 1 rounds for f crashes",
  "Randomised consensus: Ben-Or",
  "Causal order: the reply waits",
];

let stage;
before(async () => {
  stage = await setUpExample("mdbook", "src/playground", (folder) => {
    execFileSync("mdbook", ["build", folder], { stdio: "pipe" });
    return join(folder, "book");
  });
});
after(() => stage?.tearDown());

test("a chapter starts only the runs near the window, prints all ten, and follows the reader's theme", async () => {
  const page = await open(stage, { url: `${stage.host.url}runs.html`, colorScheme: "light" });
  const frame = await frameOf(elements(page).first());
  await eventually(async () => assert.equal(await elements(page).locator("img[src]").count(), 10));
  assert((await elements(page).locator("iframe").count()) <= 3, "the others wait");

  const paper = await print(page, "chapter.pdf");
  assert.deepEqual(paper.match(new RegExp(TITLES.join("|").replaceAll("+", "\\+"), "g")), TITLES);
  assert.match(paper, /Tea or coffee”\) Paxos, three nodes.*decides coffee/, "the figure shows the run of its element");
  assert.doesNotMatch(paper, /Loading|Five nodes/);

  assert.equal(await scheme(frame), "light");
  await page.getByRole("button", { name: "Change theme" }).click();
  await page.getByRole("menuitem", { name: "Coal" }).click();
  await eventually(async () => assert.equal(await scheme(frame), "dark"));
  await elements(page).last().scrollIntoViewIfNeeded();
  assert.equal(await scheme(await frameOf(elements(page).last())), "dark");
  assert.equal(await page.evaluate(() => localStorage.getItem("theme")), null, "the whole page keeps its own colours");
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
