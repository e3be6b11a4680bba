// Teach has one way to open a file and one to hand it out, and students get their course without the lecturer's menus.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { scormPackage } from "../../www/scripts/scorm/package.js";
import { CHALLENGE, EMPTY_PAGE, SET, download, handOut, navigate, openFile, saveAs, shipped, solve } from "./homework.mjs";
import * as lib from "./lib.mjs";
import { editor } from "./workbench.mjs";

const { anchor, assertAccessible, assertQuiet, button, eventually, runCli, headline, refused, says } = lib;
const TASK = { ...CHALLENGE, personal: false };
const LESSON = { ...shipped("lessons/rounds.json"), id: "runden", title: "Runden" };
const DECK = { version: 1, title: "Tuesday", scenarios: ["raft-no-quorum", "paxos-duel"] };
const COURSE = {
  version: 1,
  title: "Week 5",
  groups: [{ title: "Time", lessons: [LESSON] }],
  challenges: [{ title: "Homework", challenges: [TASK] }],
};
const folder = mkdtempSync(join(tmpdir(), "teach-"));

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("node:test").TestContext} TestContext */

/** @type {Awaited<ReturnType<typeof lib.setUp>>} */
let stage;
before(async () => {
  stage = await lib.setUp({ pages: { "/empty.html": EMPTY_PAGE } });
});
after(async () => {
  await stage?.tearDown();
  rmSync(folder, { recursive: true });
});

/**
 * Opens the page for the length of a test.
 * @param {TestContext} t
 * @param {object} options
 */
async function open(t, options) {
  const page = await lib.open(stage, { reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  return page;
}

/**
 * Returns a page whose host has further files, and a function that visits an address.
 * @param {TestContext} t
 * @param {Record<string, object | string>} files The content of each file by its name. A test may change it.
 */
async function hosted(t, files) {
  const page = await open(t, { url: "about:blank" });
  for (const name of Object.keys(files)) {
    const body = () => (typeof files[name] === "string" ? files[name] : JSON.stringify(files[name]));
    await page.route((url) => url.pathname.endsWith(`/${name}`), (route) => route.fulfill({ body: body() }));
  }
  return { page, visit: (/** @type {string} */ address) => page.goto(stage.host.url + address) };
}

/**
 * Writes a file, and returns its path.
 * @param {string} name
 * @param {string | Uint8Array} content
 */
function write(name, content) {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/**
 * Waits until the menus of the header have exactly these links.
 * @param {Page} page
 * @param {string[]} names
 */
const hasMenus = (page, names) =>
  eventually(async () => assert.deepEqual(await page.locator("header nav a").allInnerTexts(), names));

test("one button opens each kind of file where it belongs", async (t) => {
  const page = await open(t, { address: "?page=teach" });
  const link = runCli("grade", write("task.json", JSON.stringify(TASK)), "--solution").trim();
  const handout = runCli("handout", write("other.json", JSON.stringify({ ...TASK, id: "other", title: "Other" })));
  const inEditor = (/** @type {RegExp} */ title) => () => says(page.locator(".draft h1"), title);
  const ready = (/** @type {RegExp} */ title) => () => says(page.locator(".hand-out:has(#handout) .where"), title);
  /** @type {[object | string, () => Promise<unknown>][]} */
  const kinds = [
    [TASK, inEditor(/^Unseat/)],
    [LESSON, inEditor(/^Runden$/)],
    [DECK, inEditor(/^Tuesday$/)],
    [COURSE, inEditor(/^Week 5$/)],
    [{ ...SET, title: "Quiz" }, ready(/^Quiz$/)],
    [handout, ready(/^Other$/)],
    [scormPackage({ document: JSON.stringify(SET), page: EMPTY_PAGE }), ready(/^Week 5$/)],
    [{ ...shipped("exercises/broadcast.json"), id: "lab" }, () => editor(page).waitFor()],
    [{ ...shipped("scenarios/paxos-one-value.json"), title: "My run" }, () => says(page.getByRole("main"), /My run/)],
    [`Ada,${stage.host.url}?challenge=unseat${link}\n`, () => says(page.locator(".lead"), /^1 of 1 have solved it/)],
    [{ lessons: ["paxos"], challenges: [] }, () => says(page.locator(".notice"), /^Added 1 lesson/)],
  ];
  for (const [file, isShown] of kinds) {
    await headline(page, /^Teach with/);
    assert.equal(await page.locator("input[type=file]").count(), 1);
    await openFile(page, file);
    await isShown();
    await navigate(page, "?page=teach");
  }
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
  await chooser.setFiles(write("notes.html", "<!doctype html><title>Notes</title>"));
  await refused(page, /holds no course/);

  await t.test("the released addresses of Teach lead to the lecturer's material", async () => {
    for (const name of ["homework", "copy-lesson", "course"]) {
      await navigate(page, "?page=teach");
      await headline(page, /^Teach with/);
      await navigate(page, `?page=${name}`);
      await headline(page, /^Your material$/);
    }
    await page.getByRole("option", { name: "Leader election" }).first().waitFor({ state: "attached" });
    await assertAccessible(page);
  });
  assertQuiet(page);
});

test("a course in its editor", async (t) => {
  const course = { ...COURSE, decks: [DECK] };
  const lecturer = await open(t, { address: "?page=teach" });
  await openFile(lecturer, course);

  await t.test("is presented and printed", async () => {
    await button(lecturer, "Present the slides").click();
    await says(lecturer.getByRole("navigation", { name: "Slides" }), /Tuesday/);
    await lecturer.goBack();
    await button(lecturer, "Print the handout").click();
    await says(lecturer.locator(".paper"), /^Week 5.*Tuesday.*Tasks.*Unseat/s);
    await lecturer.reload();
    await eventually(async () => assert.equal(await lecturer.locator(".paper .slide").count(), 2));
    await lecturer.goBack();
    await button(lecturer, "Hand out").waitFor();
    await anchor(lecturer.getByRole("banner"), "Build").waitFor();
    assertQuiet(lecturer);
  });

  await t.test("gives one card in another browser, from all its handouts and its lecturer's copy", async () => {
    const own = await handOut(lecturer);
    const files = [await saveAs(lecturer, "One HTML file"), own, await saveAs(lecturer, "Folder"), await saveAs(lecturer, "SCORM")];
    const page = await open(t, { address: "?page=course" });
    for (const file of files) {
      await openFile(page, file);
      await headline(page, /^Week 5$/);
      await navigate(page, "?page=course");
      await headline(page, /^Your material$/);
      assert.deepEqual(await page.locator(".ways b").allInnerTexts(), ["Week 5"]);
    }
    await anchor(page, /^Week 5/).click();
    assert.deepEqual(JSON.parse(String(await download(page, "Save your copy"))), course);
  });
});

test("a draft follows a second tab and says that the browser may delete it, and handing out saves the lecturer's copy", async (t) => {
  const first = () => {
    navigator.storage.persist = async () => false;
  };
  const page = await open(t, { address: "?page=teach", first });
  await openFile(page, TASK);
  await headline(page, /^Unseat/);
  await says(page.locator(".solution-steps"), /Slow the leader down by/);
  await says(page.locator(".draft-tools"), /This browser may delete the draft/);
  const other = await lib.openTab(page);
  await other.getByLabel("Title", { exact: true }).fill("Renamed");
  await headline(page, /^Renamed$/);
  assert.equal(await page.getByLabel("Title", { exact: true }).inputValue(), "Renamed");
  const [own] = await Promise.all([page.waitForEvent("download"), button(page, "Hand out").click()]);
  assert.deepEqual(JSON.parse(readFileSync(await own.path(), "utf8")).solution, TASK.solution);
  await page.getByText(`Your own copy was saved as ${own.suggestedFilename()}.`).waitFor();
  await assertAccessible(page);
  assert.equal(JSON.parse(String(await saveAs(page, "JSON file"))).solution, undefined);
  assertQuiet(page);
});

test("a course with one task opens on it, without menus", async (t) => {
  const { page, visit } = await hosted(t, { "one.json": { ...COURSE, groups: undefined } });
  await visit("?lessons=one.json");
  await headline(page, /^Unseat/);
  await hasMenus(page, []);
  assert.equal(await anchor(page, "Search").count(), 0);
  await assertAccessible(page);
  assertQuiet(page);
});

test("the HTML file of one practice set opens on it, asks for the ID that its editor names, and marks nothing", async (t) => {
  const lecturer = await open(t, { address: "?page=teach" });
  await openFile(lecturer, { version: 1, title: "Homework 5", practice: [SET] });
  await lecturer.getByLabel(/^Ask students for this ID/).fill("student number");
  await handOut(lecturer);
  await lecturer.getByText(/^A determined student can compute the answers/).waitFor();
  const url = pathToFileURL(write("set.html", await saveAs(lecturer, "One HTML file"))).href;
  const page = await open(t, { url, offline: true });
  await page.getByLabel("Your student number").waitFor();
  await hasMenus(page, []);

  const link = runCli("grade", write("set.json", JSON.stringify(SET)), "--solution", "--student", "ada").trim();
  const noMarking = /A students’ copy does not mark homework/;
  await navigate(page, "?page=marking");
  await says(page.getByRole("alert"), noMarking);
  await navigate(page, "?page=teach");
  await headline(page, /^Teach with/);
  assert.equal(await anchor(page, "Marking").count(), 0);
  await openFile(page, `ada ${link}\n`);
  await refused(page, noMarking);
  const call = async (/** @type {[string, ...unknown[]]} */ [name, ...values]) =>
    (await Reflect.get(globalThis, "playgroundFiles").load("consensus-playground.js"))[name](...values);
  await assert.rejects(page.evaluate(call, ["grade", SET, link]), noMarking);
  await assert.rejects(page.evaluate(call, ["gradeClass", SET, `ada ${link}\n`]), noMarking);
  await assert.rejects(page.evaluate(call, ["solution", SET, { student: "ada" }]), noMarking);
  assertQuiet(page);
});

test("the header shows no place before the course has loaded, and a focused tab stays what it is", async (t) => {
  const page = await open(t, { url: "about:blank" });
  const requested = new Promise((hold) => page.route("**/week.json*", hold));
  await page.goto(`${stage.host.url}?lessons=week.json`);
  const request = await requested;
  await hasMenus(page, ["Course"]);
  await anchor(page, "Course").focus();
  await request.fulfill({ json: COURSE });
  // A course never offers Teach, and offers Practice only if it has a practice set.
  await hasMenus(page, ["Play", "Learn", "Explore", "Course", "Challenges", "Glossary", "Summary"]);
  assert.equal(await page.locator(":focus").innerText(), "Course");
});

test("after a typo in a hosted course, a returning student keeps the stored copy", async (t) => {
  /** @type {Record<string, object | string>} */
  const files = { "week.json": { ...COURSE, practice: ["quiz"] }, "quiz.json": SET };
  const { page, visit } = await hosted(t, files);
  const whole = { ...files };
  await visit("?lessons=week.json");
  await headline(page, /^Week 5$/);
  await lib.until(page, () => Object.values(localStorage).some((text) => text.includes("Runden")));
  for (const name of Object.keys(files)) {
    files[name] = JSON.stringify(files[name]).replace(",", ",,");
    await page.reload();
    await refused(page, new RegExp(`as it was at your last visit.*${name}`));
    await button(page, /^Week 5/).waitFor();
    await page.locator("[data-lesson=runden]").click();
    await page.locator("#next-step").waitFor();
    await page.goBack();
    Object.assign(files, whole);
  }
  await page.reload();
  await headline(page, /^Week 5$/);
  assert.equal(await page.getByText("at your last visit").count(), 0);
});

test("two courses on one origin have their own records, and both inherit the one that they shared, and an ID keeps one through a move", async (t) => {
  const files = { "a.json": COURSE, "b.json": COURSE, "moved.json": { ...COURSE, id: "ds", title: "Renamed" } };
  const { page, visit } = await hosted(t, files);
  const hasSolved = (/** @type {number} */ count) => page.getByText(`1 of 1 lesson done, ${count} of 1 challenge solved`).waitFor();
  const shows = (/** @type {string} */ name, /** @type {number} */ solved) => visit(`?lessons=${name}`).then(() => hasSolved(solved));
  await page.goto(`${stage.host.origin}/empty.html`);
  await page.evaluate(() => localStorage.setItem("progress", JSON.stringify({ lessons: ["runden"], challenges: [] })));
  await shows("a.json", 0);
  await button(page, /^Unseat/).click();
  await solve(page);
  await navigate(page, "?lessons=a.json");
  await hasSolved(1);
  await shows("b.json", 0);
  files["a.json"] = { ...COURSE, id: "ds" };
  await shows("a.json", 1);
  await shows("moved.json", 1);
  assertQuiet(page);
});

test("a course's own texts have its language, and all others stay English", async (t) => {
  const [slide] = shipped("courses/total-order.json").decks[0].scenarios;
  const groups = [{ title: "Zeit", lessons: [LESSON, "slow-or-dead"] }];
  const course = { ...COURSE, language: "de", groups, practice: [SET], decks: [{ ...DECK, scenarios: [slide, "paxos-duel"] }] };
  const { page, visit } = await hosted(t, { "week.json": course });
  const isIn = (language, ...parts) => Promise.all(parts.map((part) => page.locator(`${part}:lang(${language})`).first().waitFor()));
  const hasTextsIn = (language, ...texts) =>
    Promise.all(texts.map((text) => page.locator(`main :lang(${language})`).and(page.getByText(text)).first().waitFor()));

  await t.test("on slides", async () => {
    await visit("?lessons=week.json&deck=course:1");
    await page.locator("h1:lang(de)", { hasText: slide.caption }).waitFor();
    await lib.press(page, "PageDown");
    await page.locator(".lead :lang(de)", { hasText: slide.stops[0].text }).first().waitFor();
    await page.locator("h1:lang(de)", { hasText: slide.caption }).waitFor();
    await button(page, "Next slide").click();
    await page.locator(".lead:lang(en)").waitFor();
  });

  await t.test("on the front page, whose menus offer Practice, and in a practice set", async () => {
    await navigate(page, "?lessons=week.json");
    await hasMenus(page, ["Play", "Learn", "Explore", "Course", "Practice", "Test me", "Challenges", "Glossary", "Summary"]);
    await isIn("de", "h1", "[data-lesson=runden] b", "[data-challenge] > span");
    await isIn("en", "[data-lesson=slow-or-dead] b", "header nav a");
    await hasTextsIn("de", /^Zeit/, "Tuesday");
    await hasTextsIn("en", "2 slides");
    await page.locator("li b:lang(de)", { hasText: SET.title }).click();
    await page.locator(".homework .where :lang(de)", { hasText: SET.title }).waitFor();
  });

  await t.test("in the printed handout", async () => {
    await navigate(page, "?lessons=week.json&page=print");
    await hasTextsIn("de", "Tuesday", slide.caption, "Runden");
    await hasTextsIn("en", "These are sample questions");
  });

  await t.test("in a shipped lesson and in a challenge", async () => {
    await navigate(page, "?lessons=week.json&lesson=slow-or-dead");
    await isIn("en", ".lesson h1", ".lesson .lead");
    await navigate(page, "?lessons=week.json&challenge=unseat");
    await isIn("de", ".lesson h1", ".lesson .lead");
    await page.locator("#help").click();
    await isIn("de", ".hints li");
    await isIn("en", "#claim", ".limits");
  });

  await t.test("in a lesson of a course from a file", async () => {
    await visit("?page=lessons");
    await openFile(page, course);
    await page.locator("[data-lesson=runden]").click();
    await isIn("de", ".lesson h1", ".lesson .lead");
    await isIn("en", "#next-step");
    await assertAccessible(page);
  });
});
