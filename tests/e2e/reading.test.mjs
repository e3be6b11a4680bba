// A reader goes through notes with several elements: scrolls, acts, leaves, comes back and prints.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { fastForward } from "./clock.mjs";
import { anchor, assertQuiet, button, drawn, eventually, goesOn, moment, node, nodes, open, says, setUp } from "./lib.mjs";
import { call, elements, frameOf, layoutShift, noteLayoutShifts, print, printSheets, visit } from "./notes.mjs";
import { recordCanvasTexts } from "./text-faults.mjs";

const pages = {};
let stage;
before(async () => (stage = await setUp({ pages })));
after(() => stage?.tearDown());

const element = (attributes) => `<consensus-playground ${attributes}></consensus-playground>`;
const gap = (height) => `<p style="height: ${height}px">Some text.</p>`;

/** Opens notes with this body, in a column. */
async function show(t, body, options) {
  pages["/notes.html"] = `<!doctype html><html lang="en"><title>notes</title><link rel="icon" href="data:,">
    <script src="${stage.host.url}embed.js"></script><style>consensus-playground { border: 1px solid }</style>
    <body style="max-width: 688px; margin: auto">${body}`;
  const page = await open(stage, { url: `${stage.host.origin}/notes.html`, ...options });
  t.after(() => page.context().close());
  return page;
}

/** Scrolls to the end of the notes, and waits until no frame is left. */
async function leave(page) {
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await eventually(async () => assert.equal(await page.locator("iframe").count(), 0));
}

test("a run rests outside the window, gives up its frame, comes back as it was, and has a way back to the original", async (t) => {
  const page = await show(t, element('scenario="raft-first-run" at="1500"') + gap(4000), { first: noteLayoutShifts });
  const run = elements(page);
  let frame = await frameOf(run);
  const opening = await call(run, "load");
  assert.equal(await layoutShift(page), 0);
  await button(frame, "Play").click();
  await goesOn(frame, opening.event);
  await run.evaluate((it) => scrollBy(0, it.getBoundingClientRect().bottom + 50));
  await page.waitForFunction(() => !document.querySelector("consensus-playground").status.playing);
  await visit(run);
  await button(frame, "Pause").waitFor();

  assert.equal(await button(frame, "Back to the original").count(), 0);
  await node(frame, 1).click();
  await button(frame, "Crash it").click();
  await call(run, "pause");
  assert(await call(run, "next"));
  const [left, { height }] = [await call(run, "load"), await run.boundingBox()];
  await leave(page);
  assert.equal((await run.boundingBox()).height, height);
  await visit(run);
  assert.deepEqual(await call(run, "load"), left);

  await page.reload();
  frame = await visit(run);
  assert.deepEqual(await call(run, "load"), left);
  await nodes(frame, /^n1, crashed/).waitFor();
  await button(frame, "Back to the original").click();
  await eventually(async () => assert.deepEqual(await call(run, "load"), opening));

  await call(run, "step", 20);
  await run.evaluate((it) => it.setAttribute("at", "1000"));
  assert.equal((await call(run, "load")).ms, 1000, "other content begins again");
  assertQuiet(page);
});

test("a lesson keeps its step, its verdict and its tasks, and stays in its frame", async (t) => {
  const page = await show(t, element('lesson="electing-a-leader"') + gap(4000), { reducedMotion: "reduce" });
  const lesson = elements(page);
  let frame = await frameOf(lesson);
  const comeBack = async () => {
    const shown = async () => [await moment(frame), await frame.locator(".headline").innerText()];
    const left = await shown();
    await leave(page);
    frame = await visit(lesson);
    await eventually(async () => assert.deepEqual(await shown(), left));
  };
  await node(frame, 0).click();
  await fastForward(frame, frame.locator(".corrected").waitFor());
  await comeBack();

  await lesson.evaluate((it) => {
    it.setAttribute("lesson", "slow-or-dead");
    it.step = "4";
  });
  assert.equal((await call(lesson, "load")).step, 4, "Vue assigns the step to the property");
  frame = await frameOf(lesson);
  await button(frame, "Slow down").click();
  await node(frame, 4).click();
  await frame.locator(".tasks .done").first().waitFor();
  await call(lesson, "pause");
  await comeBack();
  await frame.locator("#next-step").click();
  await frame.getByText(/^5 of/).waitFor();
  await leave(page);
  frame = await visit(lesson);
  await frame.getByText(/^5 of/).waitFor();

  const [tab] = await Promise.all([page.context().waitForEvent("page"), anchor(frame, "All lessons").click()]);
  await tab.waitForURL(`${stage.host.url}?page=lessons`, { waitUntil: "commit" });
  await tab.close();
  await button(frame, "Finish the lesson").click();
  await says(frame.locator(".notice"), /end of the lesson/);
  assert.equal((await call(lesson, "load")).kind, "lesson");
});

test("a challenge and a random practice question come back as they were", async (t) => {
  const page = await show(t, element('challenge="unseat-a-leader"') + element('practice="raft-vote"') + gap(4000), { reducedMotion: "reduce" });
  const [challenge, practice] = await elements(page).all();
  const exercise = await visit(practice);
  await exercise.locator(".answers button").first().click();
  await exercise.locator(".outcome").waitFor();
  await drawn(exercise);
  const question = await exercise.locator(".practice").innerText();
  const frame = await visit(challenge);
  await frame.locator(".tools button").first().click();
  await node(frame, 1).click();
  await drawn(frame);
  const left = await call(challenge, "pause");
  const limits = await frame.locator(".limits").innerText();
  await leave(page);
  assert.equal(await (await visit(challenge)).locator(".limits").innerText(), limits);
  assert.deepEqual(await call(challenge, "load"), left);
  assert.equal(await (await visit(practice)).locator(".practice").innerText(), question);
});

test("an embed offers no other run, and what has never started prints, and fits a column", async (t) => {
  const far = ['scenario="floodset-rounds" at="100000"', 'scenario="raft-figure-7"', 'lesson="slow-or-dead"', 'practice="raft-vote" seed="7"'];
  const page = await show(t, element('scenario="paxos-two-phases" at="100000"') + gap(3000) + far.map(element).join(""));
  const frame = await frameOf(elements(page).first());
  await frame.locator(".leaves-run").first().waitFor({ state: "attached" });
  assert.equal(await frame.locator(".leaves-run:visible").count(), 0);

  await elements(page).last().locator("table").waitFor({ state: "attached" });
  await eventually(async () => assert.equal(await page.locator("iframe").count(), 1));
  const figures = elements(page).locator("img[src]");
  assert.equal(await figures.count(), 4);
  await page.setViewportSize({ width: 605, height: 970 });
  await page.emulateMedia({ media: "print" });
  for (const figure of await figures.all()) {
    const [{ x, width }, scale] = [await figure.boundingBox(), await figure.evaluate((it) => it.offsetWidth / it.naturalWidth)];
    assert(x >= 0 && x + width <= 605 && scale >= 0.7, `${await figure.getAttribute("alt")}: from ${x}, ${width} px wide, at a scale of ${scale}`);
  }
  assert.match(decodeURIComponent(await figures.nth(0).getAttribute("src")), /Prepare.*Promise.*Accept/s, "a run without faults is a diagram");
  assert.match(decodeURIComponent(await figures.nth(2).getAttribute("src")), /\(a\).*\(f\)/s, "Figure 7 is a storyboard");
  assert.match(await print(page, "reading.pdf"), /two phases of Paxos.*FloodSet.*Figure 7.*What do the followers do\?.*n4.*Practice.*term/);
});

/** Opens a scenario in notes on a phone, and returns its frame. */
async function onPhone(t, scenario) {
  const options = { viewport: { width: 390, height: 900 }, reducedMotion: "reduce", first: recordCanvasTexts };
  const page = await show(t, `<div style="margin: 16px">${element(`scenario="${scenario}"`)}</div>`, options);
  const frame = await frameOf(elements(page));
  await drawn(frame, 6);
  return frame;
}

/** Asserts that every element that matches `one` is at least `gap` px away from every element that matches `other`. */
async function assertApart(frame, one, other, gap) {
  const boxes = (selector) => frame.locator(selector).evaluateAll((all) => all.map((found) => found.getBoundingClientRect().toJSON()));
  const distance = (a, b) => Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
  const others = await boxes(other);
  const distances = (await boxes(one)).flatMap((a) => others.map((b) => distance(a, b)));
  assert(distances.length > 0 && Math.min(...distances) >= gap, `${one} is ${Math.min(...distances)} px from ${other}`);
}

test("on a phone, an untouched run offers no way back, and its roles are clear of the commit line", async (t) => {
  const frame = await onPhone(t, "raft-election");
  assert.equal(await button(frame, "Back to the original").count(), 0);
  await assertApart(frame, ".rows .role", ".board > .line", 4);
});

test("on a phone, both links are shown with a suggestion, and cover nothing", async (t) => {
  const frame = await onPhone(t, "raft-split-brain");
  assert(await anchor(frame, "Open in full").isVisible());
  await button(frame, "Heal the network").click();
  await button(frame, "Back to the original").waitFor();
  assert(await anchor(frame, "Open in full").isVisible());
  await eventually(() => assertApart(frame, ".try > .link", ".try > .button, .clock, .board", 0));
});

test("on a phone, a moving command shows its name", async (t) => {
  const canvas = (await onPhone(t, "pbft-normal-case")).locator(".board > canvas");
  await eventually(async () => assert.match(await canvas.evaluate(({ texts }) => texts.map(({ text }) => text).join()), /x\s?=\s?5/));
});

test("on a phone, the marks of the timeline are clear of its labels", async (t) => {
  await assertApart(await onPhone(t, "raft-figure-8"), ".story text", ".story :is(.fault, .elected)", 1);
});

test("a heading and its sentence print on the sheet of their figure", async (t) => {
  const run = element('scenario="raft-election"');
  // Each section begins so low on a sheet that only its heading and its sentence would fit.
  const section = (embed) => `<div style="break-before: page; height: 800px">Earlier text.</div><h2>Heading</h2><p>Sentence.</p>${embed}`;
  const page = await show(t, [run, `<p>${run}</p>`, `<div>${run}</div>`].map(section).join(""));
  await eventually(async () => assert.equal(await elements(page).locator("img[src]").count(), 3));
  const sheets = (await printSheets(page, "sections.pdf")).filter((sheet) => sheet.includes("Heading"));
  assert.equal(sheets.length, 3);
  for (const sheet of sheets) assert.match(sheet, /Heading Sentence\..*Leader election/);
});
