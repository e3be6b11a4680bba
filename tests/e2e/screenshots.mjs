// Pictures of the page's main states, to look at while working on it: `cargo xtask screenshots`. Only some of them:
// `node tests/e2e/screenshots.mjs cut phone`, with parts of their names.
import { mkdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { button, choose, clickMessage, headline, leaders, node, nodes, open, openScenario, playUntil, press, setUp, speed } from "./lib.mjs";

const FOLDER = fileURLToPath(new URL("../../docs/screenshots/", import.meta.url));

const DESKTOP = { width: 1440, height: 900 };
const FRAME = { width: 800, height: 580 };
const PHONE = { width: 390, height: 844 };

/** Plays the run until `happened`, a promise, is settled. */
async function during(page, label, happened) {
  await speed(page, label);
  await button(page, "Play").click();
  await happened();
  // A run towards one decision may be over by then.
  const pause = button(page, "Pause");
  if (await pause.count()) await pause.click();
}

const wait = (page, ms) => () => page.waitForTimeout(ms);

async function crashed(page) {
  await button(page, "Crash the leader").click();
  await headline(page, /has crashed/);
}

async function cut(page) {
  await crashed(page);
  await during(page, "Real time", () => headline(page, /leads now/));
  await button(page, /create a partition$/).click();
  await during(page, "Real time", () => headline(page, /both lead/));
}

async function stalled(page) {
  const [leader] = await leaders(page);
  for (const id of [0, 1, 2, 3, 4].filter((id) => id !== leader).slice(0, 3)) {
    await node(page, id).click();
    await button(page, "Crash it").click();
    await nodes(page, new RegExp(`^n${id}, crashed`)).waitFor();
  }
  await button(page, "Close").click();
  await during(page, "Real time", wait(page, 1500));
}

async function violated(page) {
  await openScenario(page, "raft-commit-older-term");
  await playUntil(page, "a guarantee is broken");
}

async function message(page) {
  for (let i = 0; i < 20 && !(await clickMessage(page)); i += 1) await press(page, "ArrowRight", 3);
}

async function perspective(page) {
  await node(page, 1).click();
  await button(page, "See only what it knows").click();
}

const protocol = (name, ms = 1500) => async (page) => {
  await button(page, "Raft").click();
  await page.getByRole("dialog").getByText(name, { exact: true }).click();
  await during(page, "5 times slower", wait(page, ms));
};

async function many(page) {
  await button(page, "5 nodes").click();
  await button(page, "25").click();
  await during(page, "Real time", wait(page, 4000));
}

/** Opens a scenario and plays it for `ms`. */
const scenario = (stem, ms = 0) => async (page) => {
  await openScenario(page, stem);
  if (ms) await during(page, "5 times slower", wait(page, ms));
};

/** Searches through all runs of three nodes. */
async function searched(page) {
  await button(page, "5 nodes").click();
  await button(page, "3").click();
  await choose(page, "Check");
  const dialog = page.getByRole("dialog");
  await button(dialog, "Check").click();
  await dialog.getByText(/^No violation/).waitFor();
}

async function lesson(page) {
  await choose(page, "Lessons");
  await page.getByRole("main").getByRole("button").nth(1).click();
}

const REST = { reducedMotion: "reduce" };

/** Both themes of a paused run. */
function both(name, viewport, arrange, more = {}) {
  return ["light", "dark"].map((colorScheme) => ({ name: `${name}-${colorScheme}`, viewport, colorScheme, arrange, ...REST, ...more }));
}

const look = (name) => (page) => choose(page, name);
const settle = (page) => page.waitForTimeout(1500);

/** `arrange` brings the page into the state for the picture. */
const SHOTS = [
  { name: "opening-light", viewport: DESKTOP, colorScheme: "light", arrange: settle },
  { name: "opening-dark", viewport: DESKTOP, colorScheme: "dark", arrange: settle },
  ...both("crashed", DESKTOP, crashed),
  ...both("cut", DESKTOP, cut),
  { name: "stalled-light", viewport: DESKTOP, colorScheme: "light", arrange: stalled, ...REST },
  { name: "stalled-dark", viewport: DESKTOP, colorScheme: "dark", arrange: stalled, ...REST },
  { name: "violated-light", viewport: DESKTOP, colorScheme: "light", arrange: violated, ...REST },
  { name: "violated-dark", viewport: DESKTOP, colorScheme: "dark", arrange: violated, ...REST },
  ...both("node", DESKTOP, (page) => node(page, 1).click()),
  ...both("message", DESKTOP, message),
  ...both("scenarios", DESKTOP, look("Scenarios")),
  ...both("history", DESKTOP, look("Diagram")),
  ...["Guarantees", "Events", "Check", "Share"].map((name) => both(name.toLowerCase(), DESKTOP, look(name))[0]),
  both("perspective", DESKTOP, perspective)[0],
  ...["Paxos", "Ben-Or", "FloodSet", "Viewstamped Replication"].map((name) =>
    both(name.toLowerCase().replaceAll(" ", "-"), DESKTOP, protocol(name))[0]),
  both("broadcast", DESKTOP, protocol("FIFO broadcast", 3000))[0],
  both("many", DESKTOP, many)[0],
  both("searched", DESKTOP, searched)[0],
  both("flp", DESKTOP, scenario("paxos-adversary", 6000))[0],
  both("network", DESKTOP, (page) => button(page, "partially synchronous").click())[0],
  both("clients", DESKTOP, look("Clients"))[0],
  both("compare", DESKTOP, look("Compare with other protocols"))[0],
  both("lessons", DESKTOP, look("Lessons"))[0],
  both("lesson", DESKTOP, lesson)[0],
  both("projector", { width: 1280, height: 720 }, settle, { address: "?view=lecture" })[0],
  ...both("frame", FRAME, settle, { address: "?view=embed" }),
  both("small", FRAME, settle)[0],
  ...both("phone", PHONE, settle),
  ...both("phone-stalled", PHONE, (page) => stalledAt(page, PHONE)),
];

/** On a phone there is no choice of speeds. */
async function stalledAt(page, size) {
  await page.setViewportSize(DESKTOP);
  await stalled(page);
  await page.setViewportSize(size);
  await settle(page);
}

const only = process.argv.slice(2);
mkdirSync(FOLDER, { recursive: true });
const stage = await setUp();
try {
  for (const { name, arrange, ...options } of SHOTS) {
    if (only.length && !only.some((part) => name.includes(part))) continue;
    const page = await open(stage, options);
    try {
      await arrange(page);
    } catch (error) {
      console.error(`${name}: ${error.message}`);
      process.exitCode = 1;
    }
    await page.mouse.move(5, 5);
    await page.waitForTimeout(300);
    await page.screenshot({ path: `${FOLDER}${name}.png` });
    console.log(`docs/screenshots/${name}.png`);
    await page.context().close();
  }
} finally {
  await stage.tearDown();
}
