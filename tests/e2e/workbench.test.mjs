// The workbench: from an edit to a counterexample, drafts, consent, and code that misbehaves.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { verdictOf } from "../workbench/engine.mjs";
import { solution } from "../workbench/mistakes.mjs";
import {
  anchor, assertAccessible, assertQuiet, button, choose, drawn, eventually, headline, moment, open, openFile, openTab, says, setUp,
} from "./lib.mjs";
import { skipUntil } from "./playing.mjs";
import { describeVisits, go, withDriver } from "./shared-page.mjs";
import { code, editor, openWorkbench, program, shared, write } from "./workbench.mjs";

const exercises = new URL("../../www/exercises/", import.meta.url);
const text = (name) => readFileSync(new URL(name, exercises), "utf8");
const catalogue = JSON.parse(text("index.json"));

const pages = {};
const stage = await setUp({ pages });
after(() => stage.tearDown());

const steps = (page) => page.getByRole("list", { name: "The steps of the run" });
const lit = (page) => editor(page).locator(".lit").first();

test("only a visitor who opens the workbench downloads the editor and the interpreter", async () => {
  const page = await open(stage, { reducedMotion: "reduce", serviceWorkers: "allow" });
  const fetched = () => stage.host.requests.filter((path) => /editor|interpreter|exercises/.test(path));
  await choose(page, "Exercises");
  await anchor(page, /^1\./).waitFor();
  await choose(page, "Playground");
  await button(page, "Raft").click();
  // The service worker fetches ahead, too.
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  assert.deepEqual(fetched(), []);
  await page.getByText("Other protocols").click();
  await button(page, /^Write a protocol/).click();
  await editor(page).waitFor();
  assert(["editor.js", "interpreter.wasm"].every((name) => fetched().some((path) => path.endsWith(name))));
  await page.goBack();
  await headline(page, /Five nodes, one log/);
  assertQuiet(page);
  await page.context().close();
});

describeVisits("the workbench", stage, {}, (visit) => {
  visit("Check shows the shortest failing run with its handlers lit, and an edit meets that run first", "?workbench", async (page) => {
    await write(page, program({ extra: 'ctx.log("heard from", from);' }));
    await button(page, "Check").click();
    await headline(page, /^Your protocol breaks after 2 steps\.$/);
    await says(page.locator(".checked"), /no failing run with fewer steps/);
    assert.deepEqual((await steps(page).locator(".number").allTextContents()).filter(Boolean), ["1", "2"]);
    await says(steps(page), /heard from \d[^]*done: true/);
    await says(lit(page), /onMessage/);
    await steps(page).getByRole("button").first().click();
    await says(lit(page), /onRequest/);
    assert.match(await lit(page).getAttribute("data-label"), /^step 1, n\d$/);
    await assertAccessible(page);
    await button(page, "Play these 2 steps").click();
    await skipUntil(page, async () => assert.equal(await steps(page).locator(".fails [aria-current]").count(), 1));

    await write(page, program({ extra: "// c z p ?" }));
    await headline(page, /^An earlier version breaks after 2 steps\.$/);
    await page.keyboard.press("ControlOrMeta+Enter");
    await says(page.locator(".checked"), /failed before your edit was tried first/);
    await write(page, program({ leader: true }));
    await button(page, "Run").click();
    await headline(page, /has not come back/);
    await button(page, "Check").click();
    await headline(page, /found no failing run/);
    await says(page.locator(".checked"), /\d states/);
    assert.equal(await button(page, "Algorithm").count(), 0);
    await write(page, program({ leader: true, extra: "state.done = true;" }));
    await button(page, "Check").click();
    await headline(page, /^Inconclusive: nothing is decided within the bounds\.$/);

    // Keys in the editor are text, and the keyboard can leave it.
    await editor(page).click();
    await page.keyboard.type("?");
    assert.equal(await page.getByRole("dialog").count(), 0);
    const focused = () => page.evaluate(() => document.activeElement.className);
    await page.keyboard.press("Tab");
    assert.equal(await focused(), "editor");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Tab");
    assert.notEqual(await focused(), "editor");
  });

  visit("bad code ends with a sentence and its line, and page and draft are intact", "?workbench", async (page, t) => {
    // `tests/workbench/interpreter.test.mjs` has all kinds of bad code. These reach the page in different ways, or aim at it.
    const cases = [
      ["a syntax error", "state.done = = 1;", /./, 9],
      ["an exception", "state.votes.push(from);", /votes|push|undefined/, 9],
      ["an endless loop", "while (true) {}", /onMessage, line \d+.*loop/],
      ["exhausted memory", 'const all = []; for (;;) all.push("x".repeat(100000) + all.length);', /memory|loop/],
      ["an invalid effect", 'ctx.send(7, { type: "Decide" });', /7/, 9],
      ["the page's storage", "localStorage.clear();", /localStorage/, 9],
    ];
    for (const [name, extra, sentence, line] of cases) {
      await t.test(name, async () => {
        const bad = program({ extra });
        await write(page, bad);
        await button(page, "Check").click();
        await headline(page, /fails after 1 step|error in line 9/);
        await says(page.locator(".bench .lead"), sentence);
        if (line) {
          await button(page, `Go to line ${line}`).waitFor();
          assert.equal((await editor(page).locator(".failed").textContent()).trim(), extra);
        }
        assert.equal(await code(page), bad);
        assert.equal(await page.evaluate(() => JSON.parse(localStorage.getItem("workbench:")).code), bad);
        await write(page, program({ leader: true }));
        await button(page, "Run").click();
        await headline(page, /has not come back|One run of many/);
      });
    }
  });

  visit("a link that opens closes the templates, and the draft stays", "?workbench", async (page) => {
    await write(page, program({ extra: "// theirs" }));
    await button(page, "Check").click();
    await headline(page, /breaks after/);
    const { hash } = await shared(page);
    const mine = program({ extra: "// mine" });
    await write(page, mine);
    await button(page, "Run").click();
    await says(page.locator(".checked"), /was tried first/);
    await button(page, "Templates").click();
    // As the browser's back button does.
    await page.evaluate((hash) => (location.hash = hash), hash);
    await says(page.locator(".bench-code h2"), /shared program/);
    assert.equal(await page.getByRole("dialog").count(), 0);
    await anchor(page, "Open my draft").click();
    await eventually(async () => assert.equal(await code(page), mine));
  });

  visit("a link opens with the contract that it carries, and its handlers are lit whatever its line breaks", "?workbench", async (page) => {
    const theirs = program({ extra: "state.votes.push(from);" }).replace('problem: "consensus", ', "").replaceAll("\n", "\r\n");
    const { link } = verdictOf(theirs, { exercise: text("paxos.json") });
    await go(page, link);
    await button(page, "Run this program").click();
    await headline(page, /^This protocol fails after/);
    await says(editor(page).locator(".failed"), /state\.votes/);
  });

  visit("an exercise has its own draft, a check can be stopped, and a pass is kept with its bounds", "?page=exercises", async (page) => {
    const [first] = catalogue.exercises;
    await anchor(page, new RegExp(`^1\\. ${first.title}`)).click();
    await headline(page, new RegExp(first.title));
    await button(page, "Check").click();
    await headline(page, /^Your protocol (breaks|fails)/);
    await write(page, solution(first.id));
    // A fast machine would be done before a second click by the test.
    await button(page, "Check").evaluate((check) => {
      const stop = new MutationObserver(() => (stop.disconnect(), document.querySelector(".offers button").click()));
      stop.observe(check.closest(".buttons"), { subtree: true, childList: true });
      check.click();
    });
    await headline(page, /stopped/);
    await button(page, "Check").click();
    await headline(page, /exercise is passed/);
    await says(page.locator(".checked"), /Random runs/);
    await page.reload();
    await page.getByText("You have passed this exercise").click();
    await says(page.locator(".checked"), /You have passed this exercise[^]*Random runs/);

    // A lecturer's exercise, as a file and by its address.
    const lab = JSON.stringify({ ...JSON.parse(text(first.file)), title: "Lab <b>1</b>", starter: "// begin here" });
    await anchor(page, "Exercises").click();
    await anchor(page, /✓ passed/).waitFor();
    await page.locator("input[type=file]").setInputFiles({ name: "lab.json", mimeType: "application/json", buffer: Buffer.from(lab) });
    await headline(page, /^Lab <b>1<\/b>$/);
    await page.reload();
    await headline(page, /^Lab <b>1<\/b>$/);
    pages["/some/sub-path/labs/one.json"] = lab;
    await go(page, "?workbench=labs/one.json");
    await headline(page, /^Lab <b>1<\/b>$/);
    assert.equal(await code(page), "// begin here");
    await page.setViewportSize({ width: 390, height: 800 });
    await drawn(page);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  });
});

test("a draft survives a reload, a second tab, a template and someone's link, whose code runs only after consent", async () => {
  const first = () => {
    navigator.storage.persist = async () => !(window.requests = (window.requests ?? 0) + 1);
  };
  const author = await openWorkbench(stage, { reducedMotion: "reduce", first });
  const other = await openTab(author, `${stage.host.url}?workbench`);
  const requests = () => author.evaluate(() => window.requests ?? 0);
  await write(other, "// from the other tab");
  await eventually(async () => assert.equal(await code(author), "// from the other tab"));
  await other.close();
  assert.equal(await requests(), 0);
  const theirs = program({ extra: "// theirs" });
  await write(author, theirs);
  await says(author.locator(".bench-code .links"), /Save\s+This browser may delete your draft/);
  assert.equal(await requests(), 1);
  await button(author, "Check").click();
  await headline(author, /breaks after/);
  const [failure, { hash }] = [await moment(author), await shared(author)];
  await author.reload();
  await headline(author, /^Your protocol breaks after/);
  assert.deepEqual(await moment(author), failure, "own code needs no consent");
  await write(author, program({ leader: true }));
  await author.reload();
  await headline(author, /^An earlier version breaks after/);
  await author.context().close();

  // Counts the programs that reach the interpreter.
  const interpreter = `import * as real from "./interpreter.js?real";
    export * from "./interpreter.js?real";
    export async function createInterpreter(wasm) {
      const made = await real.createInterpreter(wasm);
      return { load: (code) => ((globalThis.loaded ??= []).push(code), made.load(code)), call: (it) => made.call(it) };
    }`;
  const page = await open(stage, withDriver({ url: "about:blank" }));
  await page.route(/interpreter\.js\?build/, (route) =>
    route.fulfill({ contentType: "text/javascript", headers: { "Access-Control-Allow-Origin": "*" }, body: interpreter }));
  const hasRun = (frame) => frame.evaluate((code) => (globalThis.loaded ?? []).includes(code), theirs);
  const asks = async (frame = page) => {
    await headline(frame, /Do you want to run it/);
    assert.equal(await code(frame), theirs);
    assert.equal(await hasRun(frame), false);
    assert.equal(await button(frame, "Run").count(), 0);
  };
  await page.goto(`${stage.host.url}?workbench`);
  const mine = program({ extra: "// mine" });
  await write(page, mine);
  await page.reload();
  await eventually(async () => assert.equal(await code(page), mine));
  await button(page, "Templates").click();
  await button(page.getByRole("dialog"), new RegExp(`^${catalogue.templates[0].title}`)).click();
  await button(page, "Restore it").click();
  assert.equal(await code(page), mine);

  await page.evaluate((hash) => (location.hash = hash), hash);
  await asks();
  await editor(page).press("ControlOrMeta+Enter");
  await editor(page).press("x");
  await asks();
  await page.reload();
  await asks();
  await page.goto(stage.host.url + hash);
  await asks();
  await go(page, "?page=scenarios");
  await openFile(page, JSON.stringify({ version: 1, protocol: "javascript", code: theirs, nodes: 3, seed: 1 }));
  await asks();
  await page.goto(`${stage.host.url}?view=lecture${hash}`);
  await asks();
  await button(page, "Run this program").click();
  await headline(page, /^This protocol breaks after/);
  assert.deepEqual([await moment(page), await hasRun(page)], [failure, true]);
  await page.reload();
  await asks();
  await anchor(page, "Open my draft").click();
  await eventually(async () => assert.equal(await code(page), mine));
  await page.goBack();
  await asks();
  await button(page, "Edit a copy").click();
  await page.reload();
  await headline(page, /Write your own protocol/);
  assert.deepEqual([await code(page), await hasRun(page)], [theirs, false], "a copy is no consent");
  await button(page, "Templates").click();
  await button(page, /^Replaced on/).first().click();
  assert.equal(await code(page), mine);

  pages["/course.html"] = `<!doctype html><html lang="en"><title>a course</title><link rel="icon" href="data:,">
    <iframe title="playground" sandbox="allow-scripts" width="800" height="580" src="/some/sub-path/?view=embed${hash}"></iframe>`;
  await page.goto(`${stage.host.origin}/course.html`);
  const frame = page.frames()[1];
  await asks(frame);
  await button(frame, "Run this program").click();
  await headline(frame, /decided/);
  assert.deepEqual(await moment(frame), failure);
  await page.context().close();
});
