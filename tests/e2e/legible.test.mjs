// The scenarios of the playground are legible on a projector, in a frame and on a phone. The native test of the layout checks
// the boxes of thousands of moments; this one checks that the browser keeps its texts within them, so the views share the
// scenarios among them.
//
// ALL=1 shows every scenario in every view, VIEWS="projector,wide projector" chooses other views, MOMENTS=6 adds moments between
// the opening and the end, ONLY=paxos chooses scenarios by a pattern and shows them in every view, and SHOTS=folder keeps a
// screenshot of each moment (DARK=1: in the dark theme).
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { after, before, describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { assertQuiet, open, setUp } from "./lib.mjs";
import { recordCanvasTexts, textFaults } from "./text-faults.mjs";

const SCREEN = { address: "?view=lecture", smallest: 20, fixed: true };
const FRAME = { address: "?view=embed", smallest: 11 };
const VIEWS = {
  projector: { ...SCREEN, width: 1280, height: 720 },
  frame: { ...FRAME, width: 750, height: 560 },
  phone: { smallest: 11, width: 375, height: 667 },
  "wide projector": { ...SCREEN, width: 1920, height: 1080 },
  "old projector": { ...SCREEN, smallest: 16, width: 1024, height: 768 },
  "wide frame": { ...FRAME, width: 1000, height: 640 },
  "phone frame": { ...FRAME, width: 358, height: 560 },
  "large phone": { smallest: 11, width: 390, height: 844 },
  laptop: { smallest: 11, width: 1440, height: 900 },
};
const { VIEWS: chosen = "projector,frame,phone", MOMENTS = "0", ONLY = "", ALL, SHOTS, DARK } = process.env;

const FOLDER = fileURLToPath(new URL("../../www/scenarios/", import.meta.url));
const scenarios = readdirSync(FOLDER, { recursive: true })
  .filter((path) => path.endsWith(".json") && !path.startsWith("endings") && new RegExp(ONLY).test(path))
  .map((path) => ({ stem: basename(path, ".json"), text: readFileSync(join(FOLDER, path), "utf8") }));

/** Runs in the page. Returns the links to the opening of each scenario, to `between` later moments, and to its end. */
async function findMoments({ scenarios, between }) {
  const { Run } = await import(new URL("playground.js", document.baseURI).href);
  return scenarios.flatMap(({ stem, text }, scenario) => {
    const [run, { nodes, opens_at_ms }] = [new Run(text, false), JSON.parse(text)];
    run.step(nodes);
    while (run.now_us < opens_at_ms * 1000 && run.step(1) > 0);
    const opening = run.event;
    // Some runs go on for minutes, with nothing new to see.
    run.step(5000);
    const length = run.event - opening;
    // Most happens soon after the opening.
    const events = Array.from({ length: between + 2 }, (_, i) => opening + Math.round(length * (i / (between + 1)) ** 2));
    const moments = [...new Set(events)].map((event) => {
      run.seek(event);
      return { scenario, name: `${stem}@${event}`, link: run.link(), hash: run.hash };
    });
    run.free();
    return moments;
  });
}

/** Runs in the page. Opens a link, and waits until the columns and the canvas have followed the new rows. */
async function show({ link, hash }) {
  const frame = () => new Promise(requestAnimationFrame);
  const page = document.querySelector(".page");
  location.hash = link;
  while (page.dataset.hash !== hash) await frame();
  for (let before, calm = 0; calm < 2; before = page.innerHTML) {
    await frame();
    // The rows are measured again in a timer, which a busy browser runs only after several frames.
    calm = page.innerHTML === before && window.dueTimers.size === 0 ? calm + 1 : 0;
  }
  document.getAnimations().forEach((animation) => animation.finish());
}

/** Runs in the page. Browsers ignore an address that changes too often, and the page would keep each moment in it. */
const keepAddress = () => (history.replaceState = () => {});

let stage;
let moments;
before(async () => (stage = await setUp({ flags: ["--disable-ipc-flooding-protection"] })));
after(() => stage?.tearDown());

describe("no text of a scenario is cut off or overprinted", { concurrency: true }, () => {
  const views = chosen.split(",");
  for (const [place, view] of views.entries()) {
    test(view, async () => {
      const { address, width, height, ...rules } = VIEWS[view];
      const options = { viewport: { width, height }, colorScheme: DARK ? "dark" : "light" };
      const page = await open(stage, { address, first: recordCanvasTexts, ...options });
      await page.evaluate(keepAddress);
      moments ??= page.evaluate(findMoments, { scenarios, between: Number(MOMENTS) });
      assert(ONLY || (await moments).length > 200);
      const faults = [];
      const isShown = ({ scenario }) => ALL || ONLY || scenario % views.length === place;
      for (const moment of (await moments).filter(isShown)) {
        await page.evaluate(show, moment);
        faults.push(...(await page.evaluate(textFaults, rules)).map((fault) => `${view}: ${moment.name}: ${fault}`));
        if (SHOTS) await page.screenshot({ path: join(SHOTS, view, `${moment.name}.png`), fullPage: true });
      }
      assert(faults.length === 0, `${faults.length} faults:\n${faults.join("\n")}`);
      assertQuiet(page);
    });
  }
});
