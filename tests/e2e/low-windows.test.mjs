// The controls stay in sight where the page around the playground leaves little room.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { unzipSync } from "fflate";
import { scormPackage } from "../../www/scripts/scorm/package.js";
import { shipped } from "./homework.mjs";
import { button, eventually, open, setUp } from "./lib.mjs";
import { elements, frameOf } from "./notes.mjs";
import { DIST } from "./server.mjs";

const HEAD = '<!doctype html><html lang="en"><title>a course</title><link rel="icon" href="data:,">';

/** Moodle's player has a table of contents on its left, and is at least 680 px high. */
const PLAYER = `${HEAD}<body style="margin: 0; padding: 260px 40px 200px 300px">
<iframe src="/package/index.html" style="width: 100%; height: 680px; border: 0"></iframe>`;

const RUNS = ["", "lecture", 'class="r-stretch"', 'class="r-stretch" lecture'];
const slide = (attributes) =>
  `<section><h2>Split brain</h2><consensus-playground scenario="raft-split-brain" ${attributes}></consensus-playground></section>`;
const DECK = `${HEAD}<link rel="stylesheet" href="reveal/reveal.css"><link rel="stylesheet" href="reveal/theme/black.css">
<script src="playground/embed.js"></script><div class="reveal"><div class="slides">${RUNS.map(slide).join("")}</div></div>
<script src="reveal/reveal.js"></script><script>Reveal.initialize({ width: 1280, height: 720, transition: "none" })</script>`;

const folder = mkdtempSync(join(tmpdir(), "low-windows-"));
let stage;
before(async () => {
  cpSync(DIST, join(folder, "playground"), { recursive: true });
  cpSync(new URL("node_modules/reveal.js/dist", import.meta.url), join(folder, "reveal"), { recursive: true });
  const page = readFileSync(join(DIST, "consensus-playground.html"), "utf8");
  const zip = scormPackage({ document: JSON.stringify(shipped("lessons/two-leaders.json")), page });
  mkdirSync(join(folder, "package"));
  for (const [name, bytes] of Object.entries(unzipSync(zip))) writeFileSync(join(folder, "package", name), bytes);
  stage = await setUp({ folder, base: "/", pages: { "/player.html": PLAYER, "/deck.html": DECK } });
});
after(async () => {
  await stage?.tearDown();
  rmSync(folder, { recursive: true });
});

/** Waits until the lower edge of an element is between two heights of the window, px. */
const endsBetween = (element, top, bottom) =>
  eventually(async () => {
    const { y, height } = await element.boundingBox();
    assert(y + height >= top && y + height <= bottom, `it ends at ${y + height} px`);
  });

test("in Moodle's player on a laptop, a package ends with the window, and grows as the page scrolls", async () => {
  const page = await open(stage, { url: `${stage.host.url}player.html`, viewport: { width: 1366, height: 768 } });
  const frame = page.frameLocator("iframe").locator("iframe");
  await frame.contentFrame().locator("[data-event] h1").waitFor();
  await endsBetween(frame, 760, 769);
  await page.evaluate(() => scrollTo(0, 100));
  await endsBetween(frame, 760, 769);
  await page.evaluate(() => scrollTo(0, 260));
  await endsBetween(frame, 679, 681);
  await page.context().close();
});

test("under a heading in reveal.js, the controls are on the slide", async () => {
  const page = await open(stage, { url: `${stage.host.url}deck.html`, viewport: { width: 1280, height: 720 } });
  for (const [number, run] of (await elements(page).all()).entries()) {
    await page.evaluate((number) => window.Reveal.slide(number), number);
    await button(await frameOf(run), "Play").waitFor();
    // A run that needs less than its slide is centred there.
    await endsBetween(run.locator("iframe"), 540, 720);
  }
  await page.context().close();
});
