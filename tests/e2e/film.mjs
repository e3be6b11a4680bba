// Records the moving picture at the top of the README: `cargo xtask pictures`.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { open, setUp } from "./lib.mjs";

const FILE = fileURLToPath(new URL("../../docs/playground.gif", import.meta.url));
const SIZE = { width: 1366, height: 740 };
const FRAME_MS = 125;
/** The film shows the log growing, stalling as the network slows, and resuming. */
const SECONDS = { calm: 5, perDelay: 1, longestWait: 40, stalled: 4, resumed: 6 };
/** The positions of the Delay slider, as fractions of its length. */
const DELAYS = [0.45, 0.6, 0.7, 0.85];

/** Takes pictures at equal distances for `seconds` of the page's clock, so that a slow machine records the same film. */
async function record(page, seconds, frames) {
  for (let i = 0; i < (seconds * 1000) / FRAME_MS; i += 1) {
    await page.clock.runFor(FRAME_MS);
    frames.push(PNG.sync.read(await page.screenshot()).data);
  }
}

/** Writes the frames as a GIF with one palette. What has not changed since the frame before is transparent. */
function encode(frames) {
  const { GIFEncoder, quantize, applyPalette } = gifenc;
  const sample = Buffer.concat(frames.filter((_, i) => i % 24 === 0));
  const palette = quantize(sample, 127);
  const transparentIndex = palette.length;
  const gif = GIFEncoder();
  let before = null;
  for (const frame of frames) {
    const colours = applyPalette(frame, palette);
    const changed = before ? colours.map((colour, i) => (colour === before[i] ? transparentIndex : colour)) : colours;
    const first = before ? {} : { palette: [...palette, [0, 0, 0]] };
    const { width, height } = SIZE;
    gif.writeFrame(changed, width, height, { ...first, delay: FRAME_MS, transparent: Boolean(before), transparentIndex, dispose: 1 });
    before = colours;
  }
  gif.finish();
  return gif.bytes();
}

const stage = await setUp();
const page = await open(stage, { viewport: SIZE, colorScheme: "light" });
await page.clock.install();
await page.reload();
await page.locator("[data-event]").waitFor();
await page.locator("#dials").click();
const delay = page.getByRole("slider", { name: "Delay" });
const [calm, max] = [await delay.inputValue(), await delay.getAttribute("max")];
await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000));
const frames = [];
async function recordUntil(holds) {
  for (let seconds = 0; !(await holds()); seconds += 1) {
    assert(seconds < SECONDS.longestWait, `never ${holds}`);
    await record(page, 1, frames);
  }
}
await record(page, SECONDS.calm, frames);
await page.locator("#speed").selectOption({ label: "Real time" });
for (const fraction of DELAYS) {
  await delay.fill(String(Math.round(fraction * max)));
  await record(page, SECONDS.perDelay, frames);
}
await recordUntil(async () => /In a copy/.test(await page.locator("#status").innerText()));
await record(page, SECONDS.stalled, frames);
await delay.fill(calm);
await record(page, SECONDS.resumed, frames);
await stage.tearDown();
const bytes = encode(frames);
writeFileSync(FILE, bytes);
console.log(`${FILE}: ${frames.length} frames, ${(bytes.length / 1e6).toFixed(2)} MB`);
