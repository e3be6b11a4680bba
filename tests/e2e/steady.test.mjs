// In a low window, all five nodes stay in view, and neither they nor the buttons move when the text changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sample } from "./effort.mjs";
import { actOn, addFault, anchor, assertAccessible, assertQuiet, button, drawn, goTo, inspect, moment, press, says, until } from "./lib.mjs";
import { go, setUpPages } from "./shared-page.mjs";

const WINDOWS = { laptop: { width: 1366, height: 680 }, phone: { width: 390, height: 700 } };

const { visit } = setUpPages();

/** Asserts that all nodes are above the player, and returns their boxes and that of a button. */
async function positions(page) {
  await drawn(page);
  const boxes = await page.locator(".rows .node, #add-fault").evaluateAll((all) => all.map((element) => element.getBoundingClientRect().toJSON()));
  const player = await page.locator(".clock").boundingBox();
  assert.deepEqual(boxes.map(({ top, bottom }) => top >= 0 && bottom <= player.y), Array(6).fill(true));
  return boxes.map(({ x, y, width, height }) => [x, y, width, height].map(Math.round));
}

for (const [turn, [name, viewport]] of Object.entries(WINDOWS).entries()) {
  for (const protocol of sample(["raft", "zab", "pbft", "ben-or-log"], 2 * turn)) {
    test(`on a ${name}, the nodes of ${protocol} stay in place in a beat and in a stall`, async (t) => {
      const page = await visit(t, { viewport, address: `?protocol=${protocol}` });
      const first = await positions(page);
      await press(page, "ArrowRight");
      assert.deepEqual(await positions(page), first);
      await addFault(page, "Make the network unstable");
      await goTo(page, (await moment(page)).event + 600);
      await page.locator(".outage-label").first().waitFor();
      assert.deepEqual(await positions(page), first);
      await addFault(page, /^Partition/);
      await page.locator(".wall").waitFor();
      await positions(page);
      assertQuiet(page);
    });
  }

  test(`on a ${name}, a command goes to either side of a partition, and the outage keeps its duration`, async (t) => {
    const page = await visit(t, { viewport });
    await addFault(page, "Partition n2 and n3 from the others");
    await goTo(page, (await moment(page)).event + 500);
    assert.match(await page.locator(".outage-label").first().textContent(), /^(no commit for|last( outage)?:) \d|s outage$/);
    for (const [text, side] of [["red", 1], ["blue", 0]]) {
      await page.locator(".command input").pressSequentially(text);
      const send = button(page, /^Send to/).nth(side);
      const [target] = /n\d/.exec(await send.innerText());
      await send.click();
      await says(page.locator("h1"), new RegExp(`^You have sent .* to ${target}`));
    }
    await button(page, "Add a fault").click();
    await assertAccessible(page);
    assertQuiet(page);
  });
}

test("a tile, a stripe, a client and an outage describe themselves on the stage, and a link keeps the Details switch", async (t) => {
  const page = await visit(t, { viewport: WINDOWS.laptop });
  await button(page, "Crash the leader").click();
  await goTo(page, (await moment(page)).event + 600);
  const description = page.locator("#description");
  const parts = [
    [".list .cell.confirmed:has(.name)", /^The command [A-C]\d+, from client [A-C], is at index \d+ of n0’s log/],
    [".stripes", /^A no-op is at index 1 /],
    [".stage [data-description]", /^Client A/],
    [".story .outage-label", /^An outage: nothing was committed for \d+ ms/],
  ];
  for (const [selector, sentence] of parts) {
    await page.locator(selector).first().click({ position: { x: 1, y: 12 } });
    await says(description, sentence);
    await press(page, "Escape");
    await says(description, /^$/);
  }
  await page.locator("#node-0").press("e");
  await button(description, "See how it was committed").click();
  await page.getByRole("button", { name: "Back to now" }).click();

  const term = page.locator(".cell .epoch").getByText(/^t(erm )?\d/).first();
  assert.equal(await term.count(), 0);
  const before = await positions(page);
  await page.locator("#show-details").click();
  await until(page, () => location.hash.includes("&show=details"));
  const link = new URL(page.url()).hash;
  await page.locator("#show-details").click();
  await term.waitFor({ state: "detached" });
  await go(page, link);
  await term.waitFor();
  assert.deepEqual(await positions(page), before);
  await inspect(page, 2);
  await page.locator(".details").waitFor();
  assert.deepEqual((await positions(page)).slice(1), before.slice(1));
  assertQuiet(page);
});

test("Enter on a section's link moves the focus to its heading", async (t) => {
  const page = await visit(t);
  await anchor(page, "Learn").press("Enter");
  await until(page, () => document.activeElement.matches("main h1"));
});

test("a spare node is marked, its menu adds it, and a beat narrates the change", async (t) => {
  const page = await visit(t);
  await page.locator("#nodes").click();
  await page.locator(".numbers .card", { hasText: /^7/ }).click();
  await page.locator("#nodes").click();
  await page.locator("#settings").click();
  const members = page.getByLabel("Initial members");
  assert.equal(await members.inputValue(), "7");
  await members.fill("5");
  await members.press("Enter");
  await until(page, () => document.querySelectorAll(".rows .spare").length === 2);
  await goTo(page, 400);
  await actOn(page, 5, "More actions", "Add it to the cluster");
  const leads = [];
  for (let beat = 0; beat < 8; beat++) {
    await page.locator("#next-beat").click();
    await drawn(page);
    leads.push(await page.locator(".lead").textContent());
  }
  assert.match(leads.join("\n"), /n5 is now a member/);
  assert.equal(await page.locator(".rows .spare").count(), 1);
});

test("a node with the keyboard's focus says that the arrow keys reach the others", async (t) => {
  const page = await visit(t, { address: "?lesson=two-leaders" });
  assert.equal(await page.locator("#arrow-keys").isVisible(), false);
  await page.locator("#node-0").press("ArrowDown");
  await page.locator("#arrow-keys").waitFor();
});
