// Records the moving picture at the top of the README: `cargo xtask pictures`.
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { loaded, open, setUp } from "./lib.mjs";

const FILE = fileURLToPath(new URL("../../docs/playground.gif", import.meta.url));
const SIZE = { width: 1366, height: 740 };
const FRAME_MS = 125;
/** The film shows Raft against an adversary in the three networks. */
const SECONDS = 22;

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
const page = await open(stage, { address: "?lanes=networks", viewport: SIZE, colorScheme: "light", reducedMotion: "reduce" });
await page.emulateMedia({ reducedMotion: "no-preference" });
await loaded(page);
await page.clock.install();
await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000));
await page.locator("#play").evaluate((button) => button.click());
const frames = [];
await record(page, SECONDS, frames);
await stage.tearDown();
const bytes = encode(frames);
writeFileSync(FILE, bytes);
console.log(`${FILE}: ${frames.length} frames, ${(bytes.length / 1e6).toFixed(2)} MB`);
