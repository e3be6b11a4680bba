// Helpers for the tests of pages that embed the playground.
import { cpSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { extractText } from "unpdf";
import { setUp } from "./lib.mjs";
import { DIST } from "./server.mjs";

/**
 * Copies a folder of `examples/` and the built site, lets `build` complete them, and serves the folder that it returns.
 * `site` is the place of the site in the example.
 */
export async function setUpExample(name, site, build) {
  const folder = mkdtempSync(join(tmpdir(), `${name}-`));
  cpSync(fileURLToPath(new URL(`../../examples/${name}`, import.meta.url)), folder, { recursive: true });
  cpSync(DIST, join(folder, site), { recursive: true });
  const stage = await setUp({ folder: build(folder), base: "/course/" });
  const tearDown = async () => {
    await stage.tearDown();
    rmSync(folder, { recursive: true });
  };
  return { ...stage, tearDown };
}

/** Returns the elements of a page. */
export const elements = (page) => page.locator("consensus-playground");

/** Waits until an element has started by itself, and returns its frame. */
export async function frameOf(element) {
  const frame = await element.locator(".ready iframe").elementHandle();
  return frame.contentFrame();
}

/** Calls a method of an element, and returns its result. */
export const call = (element, method, value) => element.evaluate((it, [method, value]) => it[method](value), [method, value]);

/** Returns the colour scheme of a frame. */
export const scheme = (frame) => frame.evaluate(() => getComputedStyle(document.documentElement).colorScheme);

/** Returns the number of pixels by which the page in a frame is higher than the frame. */
export const overflow = (frame) => frame.evaluate(() => document.documentElement.scrollHeight - innerHeight);

/** Prints a page into `out/`, with a column of 160 mm, and returns the text of each sheet. */
export async function printSheets(page, name) {
  const folder = fileURLToPath(new URL("out/", import.meta.url));
  mkdirSync(folder, { recursive: true });
  const margin = { top: "20mm", right: "25mm", bottom: "20mm", left: "25mm" };
  const pdf = await page.pdf({ format: "A4", margin, path: join(folder, name) });
  const { text } = await extractText(new Uint8Array(pdf));
  return text.map((sheet) => sheet.normalize("NFKC").replace(/\s+/g, " "));
}

/** Does the same as `printSheets`, and returns all text on the paper. */
export const print = async (page, name) => (await printSheets(page, name)).join(" ");

/** Runs in a page before its scripts, and adds up how far its content shifts by itself. */
export function noteLayoutShifts() {
  window.shifted = 0;
  const add = (list) => list.getEntries().forEach((shift) => (window.shifted += shift.hadRecentInput ? 0 : shift.value));
  new PerformanceObserver(add).observe({ type: "layout-shift", buffered: true });
}

/** Returns the sum of the layout shifts in a page that was opened with `noteLayoutShifts`. */
export const layoutShift = (page) => page.evaluate(() => window.shifted);

/** Scrolls to an element, and returns its frame. */
export async function visit(element) {
  await element.evaluate((it) => it.scrollIntoView({ block: "center" }));
  return frameOf(element);
}
