// What lecturers and students do with homework, for the tests of the page and of SCORM packages.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { button, drawn, headline, node, open, speed } from "./lib.mjs";

/** Returns the content of a file in `www/`. */
export const shipped = (path) => JSON.parse(readFileSync(new URL(`../../www/${path}`, import.meta.url), "utf8"));

export const CHALLENGE = { ...shipped("challenges/unseat-a-leader.json"), id: "unseat", personal: 6 };

export const SET = {
  version: 1,
  id: "week",
  title: "Week 5",
  questions: ["paxos-accept", { kind: "fifo-deliver", count: 2 }],
  pass: 2,
};

/** Stands in for the single file in a SCORM package whose program a test does not need. */
export const EMPTY_PAGE = `<!doctype html><html><head><link rel="icon" href="data:,"></head><body data-file=""></body></html>`;

/** Goes to an address without loading the program again. The address must keep the page's `lessons` and `view`. */
export async function navigate(page, address) {
  await page.evaluate((address) => {
    history.pushState(null, "", address);
    dispatchEvent(new PopStateEvent("popstate"));
  }, address);
  await drawn(page);
}

/** Returns the collection in the HTML file of a course, which must have exactly one. */
export function courseIn(html) {
  const found = [...html.toString().matchAll(/data-file="lessons\/course\.json">([\w+/=]+)</g)];
  assert.equal(found.length, 1);
  return JSON.parse(Buffer.from(found[0][1], "base64"));
}

export const upload = (page, content) =>
  page.locator("input[type=file]:not(#class-list *)").setInputFiles({ name: "file", mimeType: "text/plain", buffer: Buffer.from(content) });

/** Clicks a button, and returns the bytes of the file that it saves. */
export async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFileSync(await file.path());
}

/** Writes a file that is deleted when the process ends, and returns its path. */
function temporaryFile(bytes) {
  const folder = mkdtempSync(join(tmpdir(), "upload-"));
  process.once("exit", () => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "file"), bytes);
  return join(folder, "file");
}

/** Gives a file to the button *Open a file*. `content` is its bytes, its text or its JSON. */
export function openFile(page, content, label = "Open a file") {
  const buffer = Buffer.from(typeof content === "string" || content instanceof Uint8Array ? content : JSON.stringify(content));
  // Playwright takes seconds to copy a large buffer into the page, whereas the browser reads a path itself.
  const file = buffer.length > 1_000_000 ? temporaryFile(buffer) : { name: "file", mimeType: "text/plain", buffer };
  return page.locator(`input[type=file][aria-label="${label}"]`).setInputFiles(file);
}

/** Goes from an editor to the forms of its handout, and returns the bytes of the lecturer's copy. */
export async function handOut(page) {
  const own = await download(page, "Hand out");
  await headline(page, /^Ready/);
  return own;
}

/** Chooses the form of a handout by the beginning of its name. */
export const chooseForm = (page, form) => page.getByRole("radio", { name: new RegExp(`^${form}`) }).check();

/** Saves a handout in a form, and returns its bytes. */
export async function saveAs(page, form) {
  await chooseForm(page, form);
  return download(page, "Save for your students");
}

/** Opens a lecturer's file under *Teach*, and returns the page when the handout is ready. */
export async function prepare(stage, file, options = {}) {
  const page = await open(stage, { address: "?page=course", reducedMotion: "reduce", ...options });
  await openFile(page, file);
  // A practice set and a handout have no editor.
  await page.locator("#hand-out, #handout").waitFor();
  if (await button(page, "Hand out").isVisible()) await handOut(page);
  return page;
}

/** Solves `CHALLENGE` in a page or a frame: the leader's messages become late. */
export async function solve(page) {
  await headline(page, /^Unseat/);
  for (let times = 0; times < 3; times += 1) {
    await button(page, /^Slow down/).click();
    await node(page, 1).click();
  }
  await speed(page, "Real time");
  await button(page, /^Play/).first().click();
  await headline(page, /^Solved/);
}

/** Gives the answers in the link `solution`, but for the first `wrong` questions, which stay unanswered. */
export async function answerSet(page, solution, { wrong = 0 } = {}) {
  const { answers } = JSON.parse(inflateRawSync(Buffer.from(solution.trim().slice(4), "base64url").subarray(0, -4)));
  for (const [number, bits] of answers.entries()) {
    await page.getByText(`Question ${number + 1} of`).waitFor();
    const choices = await page.locator(".answers button").all();
    const right = bits === 0 ? choices.slice(-1) : choices.filter((_, place) => bits & (1 << place));
    for (const choice of number < wrong ? [] : right) await choice.click();
    await page.locator("#next-question").click();
  }
}
