// The example book, built with mdBook: lazy frames, its themes, printing, and exercises.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { extractText } from "unpdf";
import { assertQuiet, eventually, open, says } from "./lib.mjs";
import { call, elements, frameOf, overflow, scheme, setUpExample } from "./notes.mjs";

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

/** Prints a page into `out/`, and returns the text on the paper. */
async function print(page, name) {
  const folder = fileURLToPath(new URL("out/", import.meta.url));
  mkdirSync(folder, { recursive: true });
  const pdf = await page.pdf({ format: "A4", path: join(folder, name) });
  const { text } = await extractText(new Uint8Array(pdf), { mergePages: true });
  return text.normalize("NFKC").replace(/\s+/g, " ");
}

test("a chapter starts only the runs near the window, prints all ten, and follows the reader's theme", async () => {
  const page = await open(stage, { url: `${stage.host.url}runs.html`, colorScheme: "light" });
  const frame = await frameOf(elements(page).first());
  await eventually(async () => assert.equal(await elements(page).locator("img[src]").count(), 10));
  assert((await elements(page).locator("iframe").count()) <= 3, "the others wait");

  const paper = await print(page, "chapter.pdf");
  assert.deepEqual(paper.match(new RegExp(TITLES.join("|").replaceAll("+", "\\+"), "g")), TITLES);
  assert.match(paper, /Tea or coffee Paxos, three nodes.*coffee/, "the figure shows the run of its element");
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
  const frames = await Promise.all((await elements(page).all()).map(frameOf));
  const [lesson, practice, challenge] = frames;
  await says(lesson.locator("h1"), /What do the followers do/);
  await practice.getByRole("region", { name: "Practice" }).waitFor();
  await challenge.getByText("Make the cluster elect a leader for term 2").waitFor();
  assert.deepEqual(await page.evaluate(() => [scrollY, document.activeElement.tagName]), [0, "BODY"]);
  assert.match(await print(page, "exercises.pdf"), /What do the followers do.*Practice.*Make the cluster elect/);

  const entries = await page.evaluate(() => history.length);
  assert.equal(await call(elements(page).first(), "next"), true);
  await lesson.getByText("2 of 5").waitFor();
  assert.equal((await call(elements(page).first(), "load")).step, 2);
  assert.equal(await page.evaluate(() => history.length), entries);
  assert.equal(await challenge.getByRole("alert").count(), 0, "a challenge from a file need not be in the collection");
  for (const frame of frames) await eventually(async () => assert.equal(await overflow(frame), 0));
  // The hidden frame is removed once it knows that the file has no figure, which may cancel its requests.
  assert.deepEqual(page.complaints.filter((it) => !/^failed: .*\/playground\/(lessons|challenges)\//.test(it)), []);
  await page.context().close();
});
