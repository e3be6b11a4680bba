// Files and addresses as people really save and send them, and the marks of a class.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { navigate } from "./homework.mjs";
import { assertAccessible, assertQuiet, button, cancelAtProgress, choose, headline, open, record, refused, says, setUp } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

const sample = (name) => readFileSync(new URL(`../../tests/support/testdata/files/${name}`, import.meta.url));
const run = sample("bom.csv").toString().match(/#v2\.[\w-]+/)[0];
const upload = (page, content) =>
  page.locator("input[type=file]").setInputFiles({ name: "file", mimeType: "text/plain", buffer: Buffer.from(content) });
const stored = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("progress")));

test("files that are opened on the list of lessons", async (t) => {
  // The locale decides how a table in a legacy encoding is read.
  const page = await open(stage, { address: "?page=lessons", reducedMotion: "reduce", locale: "pl" });
  t.after(() => page.context().close());
  const atLessons = (name, check) =>
    t.test(name, async () => {
      await navigate(page, "?page=lessons");
      await page.locator("[data-lesson]").first().waitFor();
      await check();
      assertQuiet(page);
    });

  await atLessons("an unrelated file leaves the progress alone, and saved progress is merged into it", async () => {
    const own = { lessons: ["paxos"], challenges: ["nobody-leads"] };
    await page.evaluate((own) => localStorage.setItem("progress", JSON.stringify(own)), own);
    await upload(page, sample("page-unrelated.json"));
    await refused(page, /not a lesson, a challenge, a collection or saved progress/);
    assert.deepEqual(await stored(page), own);
    const shown = await record(page);
    await upload(page, JSON.stringify({ lessons: ["zab", "paxos"], challenges: [] }));
    await shown(({ notice }) => notice.startsWith("Added 1 lesson and 0 challenges to your progress"));
    assert.deepEqual(await stored(page), { lessons: ["paxos", "zab"], challenges: ["nobody-leads"] });
    assert.equal(await page.locator(".stop.done").count(), 2);
  });

  await atLessons("a file that cannot be opened is refused with its cause", async () => {
    await upload(page, sample("page-trailing-comma.json"));
    await refused(page, /trailing comma before the bracket at line 3/);
    await upload(page, sample("class.xlsx"));
    await refused(page, /save it as CSV/);
    await upload(page, sample("empty.csv"));
    await refused(page, /^the file is empty/i);
    await upload(page, "Buy milk\nCall Ada\n");
    await refused(page, /^The file is not a lesson, a challenge, a collection, saved progress or a table/);
  });

  await atLessons("a long marking shows its progress and can be cancelled", async () => {
    const cancelled = await cancelAtProgress(page);
    await upload(page, sample("page-slow-row.csv").toString().repeat(2000));
    assert.match(await cancelled(), /\d of 2,?000/);
    await headline(page, /^Mark a class$/);
    assert.equal(await page.getByRole("progressbar").count(), 0);
  });

  await atLessons("a class is marked against the challenge that its links name, or the one that the lecturer chooses", async () => {
    await upload(page, sample("page-one-stray-link.csv"));
    await says(page.locator(".lead"), /^2 of 3 have solved it/);
    await headline(page, /^Unseat a leader/);
    await upload(page, sample("page-shared-scenario.csv"));
    await says(page.locator(".lead"), /^1 of 1 have solved it/);
    await page.getByLabel("Challenge", { exact: true }).selectOption({ label: "Unseat a leader" });
    await says(page.locator(".lead"), /^0 of 1 have solved it/);
    await says(page.locator("#marks-doubt"), /^More of the links point to/);
    await upload(page, "Ada,impossible\n");
    await says(page.locator("#marks-doubt"), /^The links do not show which challenge this is/);
    await page.getByLabel("Challenge", { exact: true }).selectOption({ label: "Unseat a leader" });
    await says(page.locator(".marks"), /Ada\s+no\s+(The challenge is possible|It can be done)/);
  });

  await atLessons("names keep their letters, unreadable rows stand apart, and the saved marks are text", async () => {
    const link = `https://example.org/?challenge=unseat-a-leader${run}`;
    await upload(page, Buffer.from(`Homework 5\nName,ID,Link\n\xa3ucja,1,${link}\n=1+1,2,${link.slice(0, -9)}\n`, "latin1"));
    await says(page.locator(".lead"), /^1 of 2 have solved it\. Read the remarks on 1 answer/);
    await says(page.locator(".marks"), /Łucja, 1\s+yes\s+=1\+1, 2\s+unreadable\s+the link is damaged/);
    await says(page.locator(".notices"), /Line 1 is left out: “Homework 5”/);
    await assertAccessible(page);
    const saved = page.waitForEvent("download");
    await button(page, "Save as a table (CSV)").click();
    const csv = readFileSync(await (await saved).path(), "utf8");
    assert.match(csv, /^\uFEFF"Name","ID","Solved","Why not","Notes"\r\n"Łucja","1","yes","",""\r\n"'=1\+1","2","unreadable"/);
  });

  await atLessons("marking says so if the links answer several tasks", async () => {
    const link = (id) => `https://example.org/?challenge=${id}${run}`;
    await upload(page, `Ada,${link("unseat-a-leader")}\nBo,${link("unseat-a-leader")}\nCy,${link("winner-of-term-4")}\n`);
    await says(page.locator("#several-tasks"), /^The links answer several tasks, but the marks and points are for this one alone/);
    await upload(page, `Ada,${link("unseat-a-leader")}\nBo,${run}\n`);
    await says(page.locator(".lead"), /^2 of 2 have solved it/);
    assert.equal(await page.locator("#several-tasks").count(), 0);
  });

  await atLessons("a scenario in UTF-16 opens from a file and through the JavaScript interface", async () => {
    const bytes = [...sample("scenario-utf-16.json")];
    const report = await page.evaluate(async (bytes) => {
      const { Run } = await import(new URL("playground.js", location.href));
      return new Run(new Uint8Array(bytes)).report();
    }, bytes);
    assert.match(JSON.stringify(report), /"raft"/);
    await choose(page, "Scenarios");
    await page.locator(".scenarios").waitFor();
    await upload(page, sample("scenario-utf-16.json"));
    await page.locator("#node-4").waitFor();
  });
});

test("the address bar takes a link and a collection as mail and learning platforms leave them", async (t) => {
  const address = `?lessons=lessons%2Fcollection.json&amp;challenge=unseat-a-leader${run.replace("#", "%23")}`;
  const page = await open(stage, { address, reducedMotion: "reduce" });
  t.after(() => page.context().close());
  await headline(page, /^Solved\.$/);
  const requested = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert(requested.some((name) => new URL(name).pathname.endsWith("/lessons/collection.json")), requested.join("\n"));

  for (const ending of [".", " thanks"]) {
    await navigate(page, "?lessons=lessons%2Fcollection.json&page=glossary");
    await headline(page, /^(?!Solved)/);
    await navigate(page, `?lessons=lessons%2Fcollection.json&challenge=unseat-a-leader${run}${ending}`);
    await headline(page, /^Solved\.$/);
  }
  assertQuiet(page);
});
