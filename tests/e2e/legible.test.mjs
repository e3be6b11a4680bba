// The scenarios, the runs that are told by hand and the slides of the playground are legible on a projector, in a frame and on a phone. The native test of the layout checks
// the boxes of thousands of moments; this one checks that the browser keeps its texts within them, so the views share the
// scenarios among them.
//
// ALL=1 shows every scenario in every view, VIEWS="projector,wide projector" chooses other views, MOMENTS=6 adds moments between
// the opening and the end, ONLY=paxos chooses scenarios by a pattern and shows them in every view, and SHOTS=folder keeps a
// screenshot of each moment (DARK=1: in the dark theme).
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { IS_QUICK, sample } from "./effort.mjs";
import { actions, assertQuiet, button, loaded } from "./lib.mjs";
import { setUpPages } from "./shared-page.mjs";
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
  return scenarios.flatMap(({ stem, text }) => {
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
      return { name: `${stem}@${event}`, link: run.link(), hash: run.hash };
    });
    run.free();
    return moments;
  });
}

/** Runs in the page. Opens a link, if there is one, and waits until the columns and the canvas have followed the rows. */
async function show({ link, hash } = {}) {
  const frame = () => new Promise(requestAnimationFrame);
  const page = document.querySelector(".page");
  if (link) location.hash = link;
  while (link && page.dataset.hash !== hash) await frame();
  for (let before, calm = 0; calm < 2; before = page.innerHTML) {
    await frame();
    // The rows are measured again in a timer, which a busy browser runs only after several frames.
    calm = page.innerHTML === before && window.clock.dueTimers.size === 0 ? calm + 1 : 0;
  }
  document.getAnimations().forEach((animation) => animation.finish());
}

const { visit, openPage } = setUpPages({ first: recordCanvasTexts });

describe("no text of a scenario is cut off or overprinted", () => {
  const views = chosen.split(",");
  for (const [place, view] of views.entries()) {
    test(view, async (t) => {
      const { address, width, height, ...rules } = VIEWS[view];
      const options = { address, viewport: { width, height }, reducedMotion: "no-preference" };
      const page = await (address ? openPage : visit)(t, options);
      if (DARK) await page.emulateMedia({ colorScheme: "dark" });
      assert(ONLY || scenarios.length > 100);
      const shown = ALL || ONLY ? scenarios : scenarios.filter((_, index) => index % views.length === place);
      const faults = [];
      for (const moment of await page.evaluate(findMoments, { scenarios: shown, between: Number(MOMENTS) })) {
        await page.evaluate(show, moment);
        faults.push(...(await page.evaluate(textFaults, rules)).map((fault) => `${view}: ${moment.name}: ${fault}`));
        if (SHOTS) await page.screenshot({ path: join(SHOTS, view, `${moment.name}.png`), fullPage: true });
      }
      assert(faults.length === 0, `${faults.length} faults:\n${faults.join("\n")}`);
      assertQuiet(page);
    });
  }
});

const BY_HAND = [
  { name: "1280 × 720", viewport: { width: 1280, height: 720 } },
  { name: "1366 × 680", viewport: { width: 1366, height: 680 } },
  { name: "390 × 700", viewport: { width: 390, height: 700 } },
];
const linkIn = (path) => readFileSync(new URL(`../integration/${path}.link`, import.meta.url), "utf8").trim().replace(/^[^#]*/, "");
/** The runs from which the random actions start. */
const STARTS = [
  linkIn("narration/testdata/account/paxos-third"),
  linkIn("stage/testdata/raft-same-colours"),
  linkIn("narration/testdata/account/zab-mine"),
  linkIn("stage/testdata/fig7-position"),
  linkIn("narration/testdata/account/vr-card"),
  "?protocol=multi-paxos",
];
const PANELS = ["Algorithm", "Guarantees", "Events", "Messages in flight"];

/** Opens a side panel by script, from the page or from the menu *More*. */
async function openPanel(page, name) {
  const control = button(page, name).first();
  if (!(await control.isVisible())) await page.locator("#more").dispatchEvent("click");
  await control.dispatchEvent("click");
  await page.locator("#close-details").waitFor({ state: "attached" });
}

/** Clicks a card, a button for all messages, or an action on a node. `pick` chooses a number below its argument. */
async function actAtRandom(page, pick) {
  const any = async (locator) => locator.nth(pick(await locator.count())).dispatchEvent("click");
  const messages = page.locator(".inbox .letter, :is(#settle, #deliver-round, #drop-all, #next-timer):visible");
  if (pick(3) > 0 && (await messages.count()) > 0) return any(messages);
  await any(page.locator("button.node"));
  await any(actions(page).getByRole("button", { name: /^(Crash it|Restart it|Time out now|Cut it off|Send to n\d)$/ }));
}

describe("no text of a run that is told by hand is cut off or overprinted", () => {
  for (const [place, { name, viewport }] of BY_HAND.entries()) {
    test(name, async (t) => {
      const faults = [];
      for (const [number, address] of sample([...STARTS.entries()], place)) {
        const page = await visit(t, { address, viewport });
        let state = number + 1;
        const pick = (count) => (state = (state * 48271) % 0x7fffffff) % count;
        const check = async (step, fixed) => {
          await page.evaluate(show);
          const found = await page.evaluate(textFaults, { smallest: 11, fixed });
          faults.push(...found.map((fault) => `run ${number}, ${step}: ${fault}`));
          if (SHOTS && found.length > 0) await page.screenshot({ path: join(SHOTS, name, `${number}-${step}.png`) });
        };
        const toggle = page.getByRole("switch", { name: "Take over" }).locator("visible=true");
        if (!(await toggle.isChecked())) await toggle.click();
        const isLaptop = viewport.width > 1000;
        for (let step = 0; step < (IS_QUICK ? 8 : 20); step++) {
          await check(`step ${step}`, isLaptop);
          await actAtRandom(page, pick);
        }
        await page.locator("#show-details").dispatchEvent("click");
        // The cost of a command is added below the rows, which hold still, so the page may scroll.
        await check("Details", isLaptop && (await page.locator(".command-cost").count()) === 0);
        await page.locator("#show-details").dispatchEvent("click");
        for (const panel of PANELS) {
          await openPanel(page, panel);
          await check(panel, isLaptop);
          await page.locator("#close-details").dispatchEvent("click");
        }
        assertQuiet(page);
      }
      assert(faults.length === 0, `${faults.length} faults:\n${faults.join("\n")}`);
    });
  }
});

/** Runs in the page. Returns the number of the slide, whether it waits for a search, and whether the deck has ended. */
const readSlide = () => ({
  slide: document.querySelector(".deck").innerText.match(/\d+ of \d+/)[0],
  isSearching: document.querySelector(".flp-progress") !== null,
  hasEnded: /This was the last slide/.test(document.querySelector(".notice")?.textContent),
});

describe("no text of a lecture plan's slide is cut off or overprinted", () => {
  for (const plan of ["lab", "models-and-faults", "paxos-and-raft", "total-order"]) {
    test(plan, async (t) => {
      const { width, height, fixed } = VIEWS.projector;
      // The tiles beside a diagram have a smaller font than the stage.
      const smallest = 16;
      const page = await visit(t, { address: `?deck=courses/${plan}.json`, viewport: { width, height } });
      const faults = [];
      for (let stop = 0; ; stop++) {
        await page.evaluate(show);
        const { slide, isSearching, hasEnded } = await page.evaluate(readSlide);
        if (hasEnded) break;
        if (isSearching) await loaded(page);
        const found = await page.evaluate(textFaults, { smallest, fixed });
        faults.push(...found.map((fault) => `slide ${slide}, stop ${stop}: ${fault}`));
        if (SHOTS && found.length > 0) await page.screenshot({ path: join(SHOTS, plan, `${stop}.png`) });
        assert(stop < 1000, "the deck has no end");
        await page.keyboard.press("PageDown");
      }
      assert(faults.length === 0, `${faults.length} faults:\n${faults.join("\n")}`);
      assertQuiet(page);
    });
  }
});
