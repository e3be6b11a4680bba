// A lecturer makes homework from a run, students solve it, and Moodle's worksheet gets its points: all from a disk, offline.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { fastForward } from "./clock.mjs";
import { chooseForm, courseIn, download, handOut, navigate, openFile, upload } from "./homework.mjs";
import * as lib from "./lib.mjs";
import { DIST } from "./server.mjs";

const { actOn, anchor, assertAccessible, assertQuiet, button, choose, eventually, runCli, headline, refused, says, speed } = lib;
const folder = mkdtempSync(join(tmpdir(), "making-"));

let stage;
before(async () => (stage = await lib.setUp()));
after(async () => {
  await stage?.tearDown();
  rmSync(folder, { recursive: true });
});

const MATERIAL = `${pathToFileURL(join(DIST, "consensus-playground.html"))}?page=course`;

async function fromDisk(t, url = MATERIAL, options = {}) {
  const page = await lib.open(stage, { url, offline: true, reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  await page.locator("[data-event]").waitFor();
  return page;
}

/** Clicks a button, and returns the path of the file that it saves. */
async function saved(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  const path = join(folder, file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

/** Divides five nodes into groups of two, two and one. */
async function partition(page) {
  const tool = page.locator("#partition-tool");
  await ((await tool.isVisible()) ? tool.click() : choose(page, "Partition the network"));
  for (const [number, group] of [0, 0, 1, 1, 2].entries()) await page.locator(`input[name=group-${number}]`).nth(group).check();
  await page.locator("dialog .foot .button").click();
}

async function noLeader(page) {
  await page.locator("#make").click();
  await page.locator("#make-challenge").waitFor();
  await partition(page);
  await page.locator("#make-challenge").click();
  await page.locator("#quorum-check").click();
  await headline(page, /^No leader for at least 5 s$/);
}

async function setNumber(page, number) {
  await page.locator("#goal-number").fill(number);
  await page.keyboard.press("Enter");
}

/** Solves the homework as a student, after `beats` presses of *Next*, and returns the link to hand in. */
async function solve(t, path, id, beats) {
  const page = await fromDisk(t, pathToFileURL(path).href);
  await page.getByLabel("Your student number").fill(id);
  await button(page, "Begin").click();
  await says(page.locator(".goal-meter"), /without a leader: 0\.0 of 5/);
  await lib.press(page, "ArrowRight", beats);
  await partition(page);
  await speed(page, "Real time");
  await button(page, /^Play/).first().click();
  await fastForward(page, headline(page, /^Solved/));
  await page.locator("#hand-in").click();
  return page.locator(".copy input").first().inputValue();
}

test("homework goes from the stage to a worksheet with points", async (t) => {
  const page = await fromDisk(t);
  await noLeader(page);
  await page.locator("#personal").check();
  await page.getByLabel(/^Ask students for this ID/).fill("student number");
  await page.getByLabel("Hint 1").fill("<b>Three</b> votes");
  await says(page.locator(".outcome"), /Your solution meets the goal.*Random moves met it in \d+ of 100/s);
  await assertAccessible(page);
  const own = await saved(page, "Save your copy");
  assert.match(runCli("lesson", own), /without mistakes/);
  await handOut(page);
  const path = await saved(page, "Save for your students");
  await says(page.locator("#saved"), /no-leader-for-at-least-5-s\.html/);
  const [given] = courseIn(readFileSync(path)).challenges[0].challenges;
  assert.deepEqual([given.solution, given.hints], [undefined, ["<b>Three</b> votes"]]);

  // Students have the earlier version, and so has the marking.
  await anchor(page, "Back to the editor").click();
  await setNumber(page, "15");
  await says(page.locator(".outcome"), /changed the challenge since you handed it out/);
  await page.reload();
  for (const step of ["undo", "undo", "redo", "redo"]) await page.locator(`#${step}-draft`).click();
  await says(page.locator(".outcome"), /changed the challenge since you handed it out/);

  // The hint was written for the earlier goal.
  await button(page, "Hand out").click();
  await refused(page, /have changed since you wrote “Hint”/);
  await button(page, "The texts still fit").click();
  await says(page.locator(".outcome"), /Your solution meets the goal/);
  await navigate(page, "?page=teach");
  await openFile(page, readFileSync(path));
  await headline(page, /at least 15 s$/);

  const early = runCli("grade", own, "--solution", "--student", "1001").trim();
  const late = await solve(t, path, "1002", 12);
  const table = (...points) =>
    `ID number,Grade,Maximum Grade,Online text\r\n${[early, late, early].map((link, row) => `${1001 + row},${points[row] ?? ""},10.00,${link}\r\n`).join("")}`;
  await navigate(page, "?page=marking");
  await upload(page, table());
  assert.equal((await download(page, "Save with points")).toString(), table("10.00", "10.00", "0.00"));
  assertQuiet(page);
});

test("an unfair goal is refused, and undo survives a reload", async (t) => {
  const page = await fromDisk(t, MATERIAL, { viewport: { width: 390, height: 800 } });
  await button(page, "Edit a copy").waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await page.locator("#make").click();
  await page.locator("#make-challenge").click();
  await refused(page, /no move for students to find/);
  await choose(page, "Your material");
  await noLeader(page);
  await setNumber(page, "500");
  await says(page.locator(".outcome"), /Your own solution would fail/);
  assert(await page.locator("#try-draft").isDisabled());
  await page.reload();
  await page.locator("#undo-draft").click();
  await headline(page, /at least 5 s$/);
  await page.getByLabel(/^A node reaches term/).check();
  await setNumber(page, "1");
  await says(page.locator(".outcome"), /Doing nothing meets this goal/);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);

  await page.locator("#remove-draft").click();
  await button(page, "Bring it back").click();
  await anchor(page, /^A node reaches term 1/).click();
  await page.locator("#undo-draft").click();
  await page.locator("#try-draft").click();
  await says(page.locator(".lesson"), /Drive a node to term/);
  await anchor(page, "Back to the editor").click();
  await page.locator("#goal-number").waitFor();
  assertQuiet(page);
});

test("a copy of a shipped challenge gets another solution on the stage, and keeps its texts", async (t) => {
  const page = await fromDisk(t);
  await page.getByLabel("Or start from a copy").selectOption("challenges/unseat-a-leader.json");
  await button(page, "Edit a copy").click();
  await page.getByLabel("Title").fill("<i>Mine</i>");
  await button(page, "Change it on the stage").click();
  await actOn(page, 1, "Crash it");
  await page.locator("#replace-run").click();
  await headline(page, /^<i>Mine<\/i>$/);
  await eventually(async () => assert.match((await page.locator(".solution-steps li").allInnerTexts()).join("|"), /^[^|]*Crash n1$/));
  await button(page, "The texts still fit").click();
  const file = JSON.parse(await download(page, "Save your copy"));
  assert.deepEqual([file.id.startsWith("unseat-a-leader-"), file.allow], [true, ["crash"]]);
  await handOut(page);
  await chooseForm(page, "Embedded");
  assert.doesNotMatch(await page.locator("#handout input").inputValue(), /solution/);
  assertQuiet(page);
});
