// A course from its editor to the marks: on a host, from a disk, offline, and opened again.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { unzipSync, zipSync } from "fflate";
import { CHALLENGE, SET, courseIn, download, handOut, navigate, openFile, saveAs, shipped, solve } from "./homework.mjs";
import * as lib from "./lib.mjs";
import { DIST } from "./server.mjs";
import { editor } from "./workbench.mjs";

const { anchor, assertAccessible, assertQuiet, button, choose, eventually, runCli, headline, refused, says, until } = lib;
const TITLE = `Week 5 </title></script><b>"&amp;$&/..`;
const LESSON = { ...shipped("lessons/rounds.json"), id: "my-quorum", title: "My quorum" };
const EXERCISE = { ...shipped("exercises/broadcast.json"), id: "lab", title: "My lab" };
const DECK = { version: 1, title: "Tuesday", scenarios: ["raft-no-quorum", "paxos-duel"] };
const SCENARIO = { ...shipped("scenarios/paxos-one-value.json"), title: "My own run" };
const temporary = mkdtempSync(join(tmpdir(), "course "));

let stage;
before(async () => (stage = await lib.setUp()));
after(async () => {
  await stage?.tearDown();
  rmSync(temporary, { recursive: true });
});

function write(name, content) {
  const path = join(temporary, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content instanceof Uint8Array || typeof content === "string" ? content : JSON.stringify(content));
  return path;
}

async function open(t, options) {
  const page = await lib.open(stage, { reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  await page.locator("[data-event]").waitFor();
  return page;
}

const fromDisk = (t, path, options) => open(t, { url: pathToFileURL(path).href, offline: true, ...options });
const atFrontPage = (page, title) => eventually(async () => assert.equal(await page.locator("h1").innerText(), title));
const tick = (page, name) => page.getByRole("checkbox", { name }).check();
const entries = (page) => page.locator(".course-entry b").allInnerTexts();

/** Opens *Your material* by its address: the page of a course has no link to it. */
async function material(page) {
  const lessons = page.url().match(/lessons=[^&#]+/) ?? [];
  await navigate(page, `?${[...lessons, "page=course"].join("&")}`);
}

async function reopen(page, content) {
  await material(page);
  await openFile(page, content);
}

async function editCopy(page, label) {
  await material(page);
  await page.getByLabel("Or start from a copy").selectOption({ label });
  await button(page, "Edit a copy").click();
}

/** Makes a course with an item of each kind. Its challenge is a draft. */
async function makeCourse(page) {
  await choose(page, "Teach");
  await openFile(page, CHALLENGE);
  await headline(page, /^Unseat/);
  await choose(page, "Your material");
  await button(page, "Start a new course").click();
  await page.getByLabel("Title", { exact: true }).fill(TITLE);
  await tick(page, /^Unseat/);
  for (const [filter, name] of [["slow crashed", /^Failure detection/], ["paxos-duel-resolved", /Paxos/], ["exercise one leader", /^One leader/]]) {
    await page.getByRole("searchbox").fill(filter);
    await tick(page.locator("details"), name);
  }
  for (const file of [LESSON, EXERCISE, DECK]) {
    await openFile(page, file, "Add a file of your own");
    await button(page, `Remove: ${file.title}`).waitFor();
  }
  await button(page, "Add a practice set").click();
  await page.locator(".course-set").getByRole("combobox").first().selectOption("2");
  await page.getByText("(2 in all)").waitFor();
}

async function begin(page, id) {
  await page.locator("#student-id").fill(id);
  await button(page, "Begin").click();
}

/** Opens each item of a front page, and checks that the back button leads home. With `reloads`, a reload must keep the item. */
async function visitItems(page, title, items, { reloads = true } = {}) {
  for (const [name, shown] of items) {
    await button(page.getByRole("main"), name).first().click();
    await shown(page).first().waitFor();
    if (reloads) {
      await page.reload();
      await shown(page).first().waitFor();
    }
    await page.goBack();
    await atFrontPage(page, title);
  }
}

const text = (pattern) => (page) => page.getByRole("main").getByText(pattern);
const OWN_ITEMS = [
  [/^My quorum/, (page) => page.locator("#next-step")],
  [/^Unseat/, text(/homework is personal/)],
  [/^My lab/, editor],
  [/^Tuesday/, (page) => page.getByRole("navigation", { name: "Slides" }).getByText("Tuesday")],
];

test("a lecturer makes a course in the single file, a student hands in from it, and the lecturer marks that", async (t) => {
  const lecturer = await fromDisk(t, join(DIST, "consensus-playground.html"), { viewport: { width: 390, height: 740 } });
  await makeCourse(lecturer);
  assert.equal(await lecturer.evaluate(() => document.documentElement.scrollWidth), 390);
  await lecturer.setViewportSize({ width: 1440, height: 900 });
  await button(lecturer, "Move up: My quorum").focus();
  await lib.press(lecturer, "Enter");
  await until(lecturer, () => document.activeElement.matches("#entry-0-0 .earlier"));
  await button(lecturer, "Remove: Tuesday").click();
  await button(lecturer, "Undo").click();
  await button(lecturer, "Remove: Tuesday").waitFor();
  assert.equal((await entries(lecturer))[0], "My quorum");
  await assertAccessible(lecturer);

  await button(lecturer, /^Edit: Unseat/).click();
  await lecturer.getByLabel("Title", { exact: true }).fill("Unseat the leader, edited");
  await lecturer.goBack();
  await button(lecturer, "Try it as a student").click();
  await atFrontPage(lecturer, TITLE);
  await visitItems(lecturer, TITLE, [[/^Unseat the leader, edited/, text(/homework is personal/)]]);
  await anchor(lecturer, "Back to the editor").click();

  const own = write("own.json", await handOut(lecturer));
  const [saved] = await Promise.all([lecturer.waitForEvent("download"), button(lecturer, "Save for your students").click()]);
  assert.equal(saved.suggestedFilename(), "week-5-title-script-b-amp.html");
  const html = readFileSync(await saved.path());
  const [handout] = courseIn(html).challenges[0].challenges;
  assert.deepEqual([handout.handout, handout.seeds.length, handout.solution, handout.hints], [true, 6, undefined, undefined]);
  assert.match(runCli("lesson", own), /a collection without mistakes/);

  const student = await fromDisk(t, write("week5.html", html));
  await atFrontPage(student, TITLE);
  assert.equal(await student.title(), TITLE);
  await assertAccessible(student);
  await visitItems(student, TITLE, OWN_ITEMS);
  await button(student, /^Practice questions/).click();
  await begin(student, "ada");
  await student.locator(".answers button").first().click();
  await anchor(student, TITLE).click();
  await button(student, /1 of 2 questions answered/).waitFor();
  await button(student, /^Unseat/).click();
  await begin(student, "ada");
  await solve(student);
  await student.locator("#hand-in").click();
  const table = `ID,Link\nada,${await student.locator(".copy input").first().inputValue()}\n`;
  await student.keyboard.press("Escape");
  await choose(student, "Lessons");
  await student.getByText("0 of 2 lessons done, 1 of 1 challenge solved, 0 of 2 exercises passed").waitFor();

  assert.equal(JSON.parse(runCli("grade", own, "--submissions", write("class.csv", table), "--json"))[0].status, "met");
  await choose(lecturer, "Marking");
  await openFile(lecturer, table);
  await says(lecturer.locator("tbody .solved").first(), /^yes/);

  await reopen(lecturer, html);
  await button(lecturer, "Edit: Unseat the leader, edited").waitFor();
  assert.deepEqual(await download(lecturer, "Save your copy"), readFileSync(own));
  [lecturer, student].forEach(assertQuiet);
});

test("on a phone, a host saves a folder that works under a strict policy, offline and from a disk, and whose page makes a course without leftovers", async (t) => {
  const lecturer = await open(t, { address: "?page=course", viewport: { width: 390, height: 740 } });
  const groups = [{ title: "Quorums", lessons: [LESSON, "slow-or-dead"] }];
  await openFile(lecturer, { version: 1, title: TITLE, groups, challenges: [{ title: "Homework", challenges: [CHALLENGE] }], decks: [DECK] });
  await button(lecturer, "Remove: Tuesday").waitFor();
  const made = await entries(lecturer);
  const own = await handOut(lecturer);
  const zip = await saveAs(lecturer, "Folder");
  for (const [name, bytes] of Object.entries(unzipSync(zip))) write(`host/${name}`, bytes);
  const headers = () => ({ "Content-Security-Policy": "default-src 'self' data: 'wasm-unsafe-eval'" });
  const host = await lib.serve({ folder: join(temporary, "host"), headers });
  t.after(host.close);

  const page = await open(t, { url: `${host.url}week-5-title-script-b-amp/`, serviceWorkers: "allow" });
  await atFrontPage(page, TITLE);
  await until(page, () => navigator.serviceWorker.controller);
  await navigate(page, "?scenario=paxos-one-value#dialog=check");
  await button(page.getByRole("dialog"), "Check").click();
  await eventually(() => assert.equal(page.workers().length, 1));
  assertQuiet(page);
  await host.close();
  await page.goto(`${host.url}week-5-title-script-b-amp/?lesson=${LESSON.id}`);
  await page.locator("#next-step").waitFor();
  await atFrontPage(await fromDisk(t, join(temporary, "host/week-5-title-script-b-amp/index.html")), TITLE);

  await reopen(page, zipSync({ "notes.txt": new Uint8Array(1) }));
  await refused(page, /ZIP archive/);
  await reopen(page, zip);
  await page.getByText(/students’ copy: one challenge has no solution/).first().waitFor();
  await reopen(page, own);
  await button(page, /^Edit: Unseat/).waitFor();
  assert.deepEqual(await entries(page), made);

  await editCopy(page, "The shipped course");
  await handOut(page);
  const html = (await saveAs(page, "One HTML file")).toString();
  const { id, formerly, ...copied } = courseIn(html);
  assert.match(id, /^course-/);
  assert.deepEqual([copied, formerly], [shipped("lessons/collection.json"), [copied.title]]);
  assert.doesNotMatch(html.split("</head>")[0], /Week 5|playground-(offline|worker)|data-course="" (src|rel)|x-inert|<template|script-src 'self'/);
  await atFrontPage(await fromDisk(t, write("second.html", html)), "A first course on consensus");
});

test("a course in a folder of a hosted site opens on its front page, also offline after one visit", async (t) => {
  const course = {
    version: 1,
    title: "DS week 5",
    groups: [{ title: "Quorums", lessons: ["my-quorum", "slow-or-dead"] }],
    challenges: [{ title: "Homework", challenges: ["unseat", "one-slow-node"] }],
    scenarios: ["own.json", "raft-split-brain", "outages/cloudflare-2020"],
    practice: ["week"],
    exercises: ["lab", "election"],
    decks: ["tuesday", "consensus"],
  };
  cpSync(DIST, join(temporary, "site"), { recursive: true });
  const files = { week5: course, "my-quorum": LESSON, unseat: CHALLENGE, own: SCENARIO, week: SET, lab: EXERCISE, tuesday: DECK };
  for (const [name, content] of Object.entries(files)) write(`site/ds/week 5/${name}.json`, content);
  const host = await lib.serve({ folder: join(temporary, "site") });
  t.after(host.close);
  const url = `${host.url}?lessons=ds/week%205/week5.json`;
  const page = await open(t, { url, serviceWorkers: "allow" });
  await atFrontPage(page, "DS week 5");
  assert.deepEqual([await page.title(), page.url()], ["DS week 5", url]);
  for (const name of ["ds/week 5/own.json", "ds/week 5/lab.json", "exercises/election.json", "interpreter.wasm"]) {
    await eventually(async () => assert(await page.evaluate((name) => caches.match(name, { ignoreSearch: true }).then(Boolean), name), name));
  }

  await host.close();
  await page.reload();
  await atFrontPage(page, "DS week 5");
  // The first test reloads a lesson, a challenge, an exercise and a deck.
  await visitItems(page, "DS week 5", [...OWN_ITEMS, [/^One leader/, editor]], { reloads: false });
  await visitItems(page, "DS week 5", [[/^My own run/, text("My own run")], [/^Week 5/, text(/homework is personal/)]]);
  await choose(page, "Playground");
  await page.reload();
  await headline(page, /^Five nodes/);
  await anchor(page, "DS week 5").click();
  await atFrontPage(page, "DS week 5");
  await navigate(page, `${url}&lesson=zab`);
  await page.locator("#next-step").waitFor();

  await editCopy(page, "This course");
  await button(page, "Remove: My own run").waitFor();
  assert.equal(await page.locator(".dead-end").count(), 0);
});

test("a course from a file stays until it is closed, and a file that its address lacks is named", async (t) => {
  const page = await open(t, { address: "?page=lessons" });
  const course = { version: 1, title: "From a file", groups: [{ title: "Time", lessons: ["slow-or-dead"] }], decks: [DECK] };
  await page.locator("#go-on").waitFor();
  await openFile(page, course);
  await atFrontPage(page, "From a file");
  await visitItems(page, "From a file", OWN_ITEMS.slice(-1));
  await button(page, "Close this course").click();
  await headline(page, /^The core path$/);
  assertQuiet(page);

  await page.route("**/week.json*", (route) => route.fulfill({ json: { ...course, practice: ["quiz"] } }));
  await page.goto(`${stage.host.url}?lessons=week.json`);
  await refused(page, /^week.json: quiz.json is not in the folder of the collection/);
});
