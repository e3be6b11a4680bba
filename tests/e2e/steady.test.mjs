// In a low window, all five nodes stay in view, and neither they nor the buttons move when the text changes.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { addFault, anchor, assertAccessible, assertQuiet, button, drawn, goTo, moment, open, press, says, setUp, until } from "./lib.mjs";

const WINDOWS = { laptop: { width: 1366, height: 680 }, phone: { width: 390, height: 700 } };

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

async function visit(t, options) {
  const page = await open(stage, { reducedMotion: "reduce", ...options });
  t.after(() => page.context().close());
  return page;
}

/** Asserts that all nodes are above the player, and returns their centres and that of a button. */
async function positions(page) {
  await drawn(page);
  const boxes = await page.locator(".rows .node, #add-fault").evaluateAll((all) => all.map((element) => element.getBoundingClientRect().toJSON()));
  const player = await page.locator(".clock").boundingBox();
  assert.deepEqual(boxes.map(({ top, bottom }) => top >= 0 && bottom <= player.y), Array(6).fill(true));
  return boxes.map(({ x, y, width, height }) => [Math.round(x + width / 2), Math.round(y + height / 2)]);
}

for (const [name, viewport] of Object.entries(WINDOWS)) {
  for (const protocol of ["raft", "zab", "pbft", "ben-or-log"]) {
    test(`on a ${name}, the nodes of ${protocol} stay in place in a beat and in a stall`, async (t) => {
      const page = await visit(t, { viewport, address: `?protocol=${protocol}` });
      const first = await positions(page);
      await press(page, "ArrowRight");
      assert.deepEqual(await positions(page), first);
      await addFault(page, "Make the network unstable");
      await goTo(page, (await moment(page)).event + 600);
      await page.locator(".client-words.held-up").first().waitFor();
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
    assert.match(await page.locator(".outage-label").first().textContent(), /^no commit for \d|s outage$/);
    for (const [text, side] of [["red", 1], ["blue", 0]]) {
      await page.locator(".command input").pressSequentially(text);
      const send = button(page, /^Send to/).nth(side);
      const [target] = /n\d/.exec(await send.innerText());
      await send.click();
      await says(page.locator("h1"), new RegExp(`command to ${target}`));
    }
    await button(page, "Add a fault").click();
    await assertAccessible(page);
    assertQuiet(page);
  });
}

test("Enter on a section's link moves the focus to its heading", async (t) => {
  const page = await visit(t);
  await anchor(page, "Learn").press("Enter");
  await until(page, () => document.activeElement.matches("main h1"));
});

test("a spare node is marked, its panel adds it, and a beat narrates the change", async (t) => {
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
  await page.locator("#node-5").click();
  await button(page, "Add it to the cluster").click();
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
