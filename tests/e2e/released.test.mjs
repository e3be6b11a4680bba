// What a release has left in browsers and on other pages keeps working. See tests/released/README.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { download, navigate, openFile, upload } from "./homework.mjs";
import { anchor, assertQuiet, button, choose, eventually, headline, moment, open, says, setUp } from "./lib.mjs";
import { captionsOfElement, stepsOfLesson, stopsOfDeck } from "./released.mjs";
import { editor } from "./workbench.mjs";

const stored = (path) => readFileSync(new URL(`../released/${path}`, import.meta.url), "utf8");
const pages = { "/course.html": `<!doctype html><html lang="en"><title>a course</title><link rel="icon" href="data:,">` };

let stage;
before(async () => (stage = await setUp({ pages })));
after(() => stage?.tearDown());

test("a JavaScript program of 94759b9 gets the results that it got then", async () => {
  const page = await open(stage, { url: `${stage.host.origin}/course.html` });
  const files = ["program.mjs", "raft.json", "broken-paxos.json", "stale-read.jsonl"].map((name) => stored(`94759b9/${name}`));
  const result = await page.evaluate(
    async ([address, program, ...inputs]) => {
      const { main } = await import(URL.createObjectURL(new Blob([program], { type: "text/javascript" })));
      return main(address, ...inputs);
    },
    [`${stage.host.url}playground.js`, ...files],
  );
  assert.deepEqual(result, JSON.parse(stored("94759b9/program-result.json")));
  assertQuiet(page);
  await page.context().close();
});

/** Opens an address in a browser whose storage has the keys and values of `storage`. */
async function visit(t, address, storage = "{}") {
  const page = await open(stage, { url: `${stage.host.origin}/course.html`, reducedMotion: "reduce" });
  t.after(() => page.context().close());
  await page.evaluate((storage) => Object.assign(localStorage, JSON.parse(storage)), storage);
  await page.goto(stage.host.url + address);
  return page;
}

async function assertShowsProgress(page, text) {
  const progress = JSON.parse(text);
  for (const id of progress.lessons) await page.locator(`[data-lesson="${id}"] .done`).waitFor();
  await page.getByText(new RegExp(`\\b${progress.challenges.length} of \\d+ challenges`)).waitFor({ state: "attached" });
}

test("the progress that 94759b9 stored in the browser is shown", async (t) => {
  const progress = stored("94759b9/progress.json");
  const page = await visit(t, "?page=lessons", JSON.stringify({ progress }));
  await assertShowsProgress(page, progress);
  assertQuiet(page);
});

test("the progress and the draft that 84d26dc stored in the browser are shown", async (t) => {
  const progress = stored("84d26dc/progress.json");
  const page = await visit(t, "?page=lessons", JSON.stringify({ progress, "workbench:broadcast": stored("84d26dc/draft.json") }));
  await assertShowsProgress(page, progress);
  await navigate(page, "?workbench=broadcast");
  await says(editor(page), /my draft/);
  assertQuiet(page);
});

test("a link opens the same run on the page", async (t) => {
  const page = await open(stage, { url: "about:blank", reducedMotion: "reduce" });
  t.after(() => page.context().close());
  for (const commit of ["4c40431", "d673a65", "94759b9", "9c5e5465", "cbdc340a", "84872921"]) {
    await t.test(commit, async () => {
      const { link, events, hash } = JSON.parse(stored(`${commit}/links.jsonl`).split("\n")[0]);
      // Only the first link loads the program: the others differ from it in the fragment alone.
      await page.goto(`${stage.host.url}?view=embed${link}`);
      await eventually(async () => assert.deepEqual(await moment(page), { event: events, hash }));
    });
  }
});

const sample = (name) => stored(`9c5e5465/${name}.json`);
const MOMENTS = JSON.parse(sample("moments"));

/** Saves the draft with this title, and returns the text of its file. */
async function saveDraft(page, title) {
  await navigate(page, "?page=course");
  await anchor(page, new RegExp(`^${title}`)).click();
  return (await download(page, "Save your copy")).toString();
}

test("the deck that 9c5e5465 kept has each caption at the same moment, and its drafts give the same files and keep their undo", async (t) => {
  const page = await visit(t, "?deck=&slide=1", sample("lecturer"));
  assert.deepEqual(await stopsOfDeck(page, sample("deck")), MOMENTS.deck);

  await navigate(page, "?page=course");
  await button(page, "Bring it back").click();
  await anchor(page, /^Slow or dead/).waitFor();
  assert.equal(await saveDraft(page, "Week 5"), sample("course"));
  await button(page, "Edit: Tuesday").waitFor();
  assert.equal(await saveDraft(page, "After a crash"), sample("lesson"));
  assert.equal(await saveDraft(page, "Tuesday"), sample("deck"));
  assert.equal(await saveDraft(page, "No leader"), sample("challenge"));
  await button(page, "Undo").click();
  await headline(page, /^No leader for at least 5 s$/);
  await says(page.locator(".outcome"), /changed the challenge since you handed it out/);
  assertQuiet(page);
});

test("a saved file passes through its editor unchanged", async (t) => {
  const page = await visit(t, "?page=teach");
  // The courses come first, so that no draft can stand in for one of their entries.
  for (const name of ["cbdc340a/course", "9c5e5465/course", "9c5e5465/challenge", "9c5e5465/lesson", "9c5e5465/deck"]) {
    await t.test(name, async () => {
      await openFile(page, stored(`${name}.json`));
      assert.equal((await download(page, "Save your copy")).toString(), stored(`${name}.json`));
    });
    await navigate(page, "?page=teach");
  }
  assertQuiet(page);
});

test("in a course of 9c5e5465, each caption and each question stands at the same moment", async (t) => {
  const page = await visit(t, "?page=lessons");
  await upload(page, sample("course-for-students"));
  await headline(page, /^Week 5$/);
  await page.getByText("0 of 2 lessons done, 0 of 1 challenge solved, 0 of 1 exercise passed").waitFor();
  for (const name of [/^PBFT replaces a Byzantine primary/, /^Practice questions/]) await button(page, name).waitFor();
  await page.locator('[data-lesson="raft-135f0"]').click();
  assert.deepEqual(await stepsOfLesson(page, sample("lesson")), MOMENTS.lesson);
  await choose(page, "Lessons");
  await button(page, /^Tuesday/).click();
  assert.deepEqual(await stopsOfDeck(page, sample("deck")), MOMENTS.deck);
  assertQuiet(page);
});

/** Saves the progress, and returns its text without the links to hand in, which the files of these releases lack. */
async function savedRecord(page) {
  const file = JSON.parse(await download(page, "Save your progress as a file"));
  delete file.solutions;
  return JSON.stringify(file);
}

test("the learner's record of 9c5e5465 is whole, in the browser and from its file", async (t) => {
  const [kept, other] = [await visit(t, "?page=lessons", sample("learner")), await visit(t, "?page=lessons")];
  await upload(other, sample("progress"));
  for (const page of [kept, other]) {
    await page.locator('[data-lesson="a-log-with-a-liar"] .done').waitFor();
    await button(page, /^Continue: .*step 2 of/).waitFor();
    assert.equal(await savedRecord(page), sample("progress"));
    await choose(page, "Test me");
    await says(page.locator(".where b"), /^Question 4 of 10$/);
  }
  await navigate(kept, "?challenge=unseat-a-leader");
  await button(kept, "Open your solved run to hand it in").click();
  await headline(kept, /^Solved/);
  [kept, other].forEach(assertQuiet);
});

test("the learner's record of cbdc340a keeps the steps that are done, in the browser and from its file", async (t) => {
  const progress = stored("cbdc340a/progress.json");
  const [kept, other] = [await visit(t, "?page=lessons", stored("cbdc340a/learner.json")), await visit(t, "?page=lessons")];
  await upload(other, progress);
  for (const page of [kept, other]) {
    await button(page, /^Continue: .*step 2 of/).waitFor();
    assert.equal(await savedRecord(page), progress);
    assertQuiet(page);
  }
});

test("a course of cbdc340a keeps its language and the name of its ID for students", async (t) => {
  const student = await visit(t, "?page=lessons");
  await upload(student, stored("cbdc340a/course-for-students.json"));
  await student.locator("main :lang(de)", { hasText: "Übung" }).first().waitFor();
  await student.locator("[data-challenge=unseat]").click();
  await student.getByLabel(/Matrikelnummer/).waitFor();
  assertQuiet(student);
});

test("a deck of bare links with a narration has each caption at the same moment", async (t) => {
  const deck = JSON.parse(sample("deck"));
  const bare = ({ link, ...narration }) => `${link}&narration=${Buffer.from(JSON.stringify(narration)).toString("base64url")}`;
  const page = await open(stage, { url: "about:blank", reducedMotion: "reduce" });
  t.after(() => page.context().close());
  await page.route("**/bare.json*", (route) => route.fulfill({ json: { ...deck, scenarios: deck.scenarios.map(bare) } }));
  await page.goto(`${stage.host.url}?deck=bare.json`);
  assert.deepEqual(await stopsOfDeck(page, sample("deck")), MOMENTS.deck);
});

for (const commit of ["6ca13643", "babd9741"]) {
  test(`the captions of an element of ${commit} appear at the same moments`, async (t) => {
    const page = await open(stage, { url: `${stage.host.origin}/course.html` });
    t.after(() => page.context().close());
    await page.setContent(`<script src="${stage.host.url}embed.js"></script>${stored(`${commit}/captions.html`)}`);
    assert.deepEqual(await captionsOfElement(page.locator("consensus-playground")), JSON.parse(stored(`${commit}/captions.json`)));
  });
}
