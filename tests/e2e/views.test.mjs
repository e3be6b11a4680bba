// Each view of the page at four sizes, in light and dark: accessible, nothing cut off, no small text.
import assert from "node:assert/strict";
import { test } from "node:test";
import { IS_QUICK } from "./effort.mjs";
import { assertAccessible, assertQuiet, button, choose, counts, details, drawn, inspect, openFile, openScenario, press, until } from "./lib.mjs";
import { setUpPages } from "./shared-page.mjs";

const { visit, openPage } = setUpPages();

const WIDE = { width: 1440, height: 900 };
const SIZES = [WIDE, { width: 1280, height: 720 }, { width: 800, height: 580 }, { width: 390, height: 844 }];
const closeDetails = (page) => button(details(page), "Close").click();
const dialog = (name) => [name, (page) => choose(page, name), (page) => press(page, "Escape")];

/** Name, how the view opens, and how it closes. */
const VIEWS = [
  ["opening screen"],
  ["protocols", (page) => button(page, "Raft").click(), (page) => press(page, "Escape")],
  ["node", (page) => inspect(page, 1), closeDetails],
  ["messages", (page) => choose(page, "Messages in flight"), closeDetails],
  ["guarantees", (page) => choose(page, "Guarantees"), closeDetails],
  ["events", (page) => choose(page, "Events"), closeDetails],
  ["algorithm", (page) => choose(page, "Algorithm"), closeDetails],
  dialog("More"),
  dialog("Check"),
  dialog("All settings"),
  dialog("Partition the network"),
  dialog("Share"),
  dialog("Keys"),
  ["history", (page) => choose(page, "Diagram"), (page) => choose(page, "Diagram")],
  ["clients", (page) => choose(page, "Clients"), (page) => button(page, "Show the nodes").click()],
  ["lanes", async (page) => {
    await choose(page, "Compare with other protocols");
    await page.locator("#lane-3-node-0").waitFor();
  }, (page) => page.goBack().then(() => page.locator("#node-0").waitFor())],
  ["scenarios", (page) => choose(page, "Scenarios"), (page) => choose(page, "Playground")],
  ["a cut network", async (page) => {
    await choose(page, "Partition the network");
    await button(page, "Partition it").click();
    await page.getByText("no message passes").first().waitFor();
  }],
  ["a violation", async (page) => {
    await openScenario(page, "raft-commit-older-term");
    await press(page, "l");
    await until(page, () => document.querySelector("#play").ariaLabel !== "Pause");
  }],
];

/** The rules of axe-core whose result depends on the size: a narrow window hides labels, and makes boxes scroll. */
const SIZE_RULES = ["target-size", "scrollable-region-focusable", "button-name", "link-name", "select-name"];

/** Checks the view that is open at each size and in both themes. At the sizes `thorough`, axe-core applies all its rules. */
async function examine(page, name, thorough) {
  const problems = [];
  const note = async (where, check) => {
    try {
      await check();
    } catch (error) {
      problems.push(`${name}, ${where}: ${error.message}`);
    }
  };
  for (const size of SIZES) {
    await page.setViewportSize(size);
    await drawn(page);
    // These rows are higher than a small window. Only at the end of the page does the bar with the clock cover none of them.
    if (name === "a violation") await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
    await note(`${size.width} px`, () => assertAccessible(page, thorough.includes(size) ? {} : { runOnly: SIZE_RULES }));
    await note(`${size.width} px`, async () => {
      const { smallest, smallestText } = await counts(page);
      assert(smallest >= 13.5, `${smallest} px: ${smallestText}`);
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
      assert(wide <= 0, `${wide} px are cut off on the right`);
      const small = await page.evaluate(() =>
        [...document.querySelectorAll("button, select")].filter((it) => it.checkVisibility({ visibilityProperty: true }))
          .map((it) => [it.getBoundingClientRect().height, it.textContent]).filter(([height]) => height > 1 && height < 24));
      // A node among 25 is smaller: its row is its target.
      assert.deepEqual(small, [], "targets are at least 24 px high");
      if (name === VIEWS[0][0]) {
        assert(await page.getByText("leader", { exact: true }).first().isVisible(), "the leader is named");
        assert(await page.locator(".rows .name:visible").first().isVisible(), "the commands have names");
      }
    });
  }
  // Only colours differ in the other theme.
  await page.emulateMedia({ colorScheme: "dark" });
  await note("dark", () => assertAccessible(page, { runOnly: { type: "rule", values: ["color-contrast"] } }));
  await page.emulateMedia({ colorScheme: "light" });
  await page.setViewportSize(WIDE);
  await drawn(page);
  return problems;
}

test("axe-core finds nothing in any view, at any size, in light and dark", async (t) => {
  const page = await visit(t);
  const problems = [];
  for (const [turn, [name, show, hide]] of VIEWS.entries()) {
    await show?.(page);
    problems.push(...(await examine(page, name, IS_QUICK ? [SIZES[turn % SIZES.length]] : SIZES)));
    await hide?.(page);
  }
  assert.deepEqual(problems, []);
  // On paper, the drawing of the messages would not fit the rows.
  await page.emulateMedia({ media: "print" });
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assert.equal(await page.locator("section:has(#node-0) canvas:visible").count(), 0);
  await page.locator(".printed svg").getByText("n0", { exact: true }).first().waitFor();
  assertQuiet(page);
});

/**
 * Goes on, beat by beat, until something is on the page.
 * @param {import("playwright-core").Page} page
 * @param {import("playwright-core").Locator} wanted
 */
async function beatsUntil(page, wanted) {
  await drawn(page);
  for (let beat = 0; !(await wanted.isVisible()); beat += 1) {
    assert(beat < 40, `no ${wanted} after 40 beats: ${await page.locator("h1").first().innerText()}`);
    await press(page, "ArrowRight");
  }
}

test("on a projector nothing is smaller than 20 px", async (t) => {
  const page = await openPage(t, { viewport: { width: 1280, height: 720 }, address: "?view=lecture" });
  for (const next of ["Crash the leader", "Restart n2", "Create a partition", "Heal the network"]) {
    const { smallest, smallestText } = await counts(page);
    assert(smallest >= 20, `${smallest} px: ${smallestText}`);
    // The last state has the parts of the others, and a partition.
    if (next === "Heal the network") await assertAccessible(page);
    await beatsUntil(page, button(page, next));
    await button(page, next).click();
    await drawn(page);
  }
  assertQuiet(page);
});

/** Returns the names above the first row that are cut off or run into the next one. */
const spoiltNames = (page) =>
  page.evaluate(() => {
    const names = [...document.querySelectorAll(".lane:first-child :is(.name, .value)")];
    const places = names.map((name) => {
      const text = document.createRange();
      text.selectNodeContents(name);
      const { left, right } = text.getBoundingClientRect();
      const clips = getComputedStyle(name).overflowX !== "visible" && name.scrollWidth > name.clientWidth + 1;
      return { name: name.textContent, left, right, clips };
    });
    if (places.length < 4) return ["hardly any names"];
    return places.filter(({ right, clips }, i) => clips || right > (places[i + 1]?.left ?? Infinity)).map(({ name }) => name);
  });

test("among 25 nodes the names of the commands stand whole above the first row", async (t) => {
  const page = await visit(t);
  for (const protocol of ["raft", "reliable"]) {
    const scenario = { version: 1, protocol, nodes: 25, opens_at_ms: 2500, clients: { count: 3, operations: 90, think_ms: 70 } };
    await openFile(page, JSON.stringify({ ...scenario, network: { model: "partially-synchronous" }, stop: { at_ms: 30_000 } }));
    await until(page, () => document.querySelectorAll("[id^=node-]").length === 25);
    // Names of three characters, such as A10.
    await until(page, () => /[A-C]\d\d/.test(document.querySelector(".lane:first-child .list")?.textContent));
    assert.deepEqual(await spoiltNames(page), [], protocol);
  }
});
