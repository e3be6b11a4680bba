// Helpers for the tests of the parts in which a hosted page loads its program.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unsplit } from "../../tools/bundler/split/index.mjs";
import { stampProgram, unstampProgram } from "../../tools/bundler/stamps.mjs";
import { FILE_LIST, PART, PART_FILES, PROGRAM } from "../../www/scripts/loader/names.mjs";
import { open } from "./lib.mjs";

/** @import { TestContext } from "node:test" */
/** @import { Browser, Page } from "playwright-core" */
/** @typedef {{host: {url: string, requests: string[]}, browser: Browser}} Stage */

const ELEMENTS = { run: 'scenario="zab-epochs"', controls: 'scenario="zab-epochs" controls', lesson: 'lesson="paxos"' };

/** Pages with one embed each, by their paths on the host. */
export const EMBEDDING_PAGES = Object.fromEntries(
  Object.entries({ ...ELEMENTS, sandboxed: `${ELEMENTS.run} sandbox` }).map(([name, attributes]) => [
    `/some/sub-path/${name}.html`,
    `<!doctype html><link rel="icon" href="data:,"><script src="embed.js"></script><consensus-playground ${attributes}></consensus-playground>`,
  ]),
);

/**
 * Returns the pattern for the files of the parts after this one.
 * @param {keyof typeof PART} name
 */
export const partsAfter = (name) => `{${PART_FILES.slice(PART[name] + 1)}}`;

/**
 * Replaces the parts in a copy of the site, so that they no longer depend on the recorded profile. The first part gets
 * the whole program: the page still waits for the later parts, but never stops for one.
 * @param {string} folder
 */
export function replaceParts(folder) {
  const { build } = JSON.parse(readFileSync(join(folder, FILE_LIST), "utf8"));
  const { parts } = unsplit(unstampProgram(readFileSync(join(folder, PROGRAM)), build));
  for (const [name, bytes] of parts) writeFileSync(join(folder, name), stampProgram(bytes, build));
}

/**
 * Opens the page while a file is held back. `page.release()` lets it arrive, and `isStopped(page)` tells whether the program
 * has needed it.
 * @param {TestContext} t
 * @param {Stage} stage
 * @param {string} name The name of the file, or a pattern.
 */
export async function without(t, stage, name, address = "", options = {}) {
  const page = await open(stage, { url: "about:blank", first: () => (window.isCodeWithheld = true), ...options });
  t.after(() => page.context().close());
  const released = new Promise((release) => Object.assign(page, { release }));
  await page.route(`**/${name}*`, async (route) => {
    await released;
    await (page.answer ? route.fulfill(page.answer) : page.isOffline ? route.abort() : route.continue());
  });
  await page.goto(stage.host.url + address, { waitUntil: "commit" });
  return page;
}

/**
 * Returns the number of events up to the cursor, once the page shows a run.
 * @param {Page} page
 */
export const event = async (page) => Number(await page.locator("[data-event]").getAttribute("data-event"));

/**
 * Returns whether the program has called a function of a missing part.
 * @param {Page | import("playwright-core").Frame} page
 */
export const isStopped = (page) => page.evaluate(() => Reflect.get(window, "playgroundParts").isStopped);
