// The controls of the main screen: Undo, Start again, repairs, the faults after another choice, and their positions.
import assert from "node:assert/strict";
import { test } from "node:test";
import { pick } from "./choosers.mjs";
import { actOn, assertAccessible, assertQuiet, button, drawn, leaders, moment, nodes, playUntil, press, says, skipElection, until } from "./lib.mjs";
import { setUpPages } from "./shared-page.mjs";

const { visit } = setUpPages();

const WINDOWS = { laptop: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };

/** A fixed sequencer with n3 cut off, and then n0 crashed. The headline suggests only the restart. */
const CUT_AND_CRASHED = "#v2.PVDbbsMgDP0XP1Mpabto4leqKELUa1EIZsZ0qqr8-0yajbdjn4sPL8B0CwnB9gaKx-Q4ENgXPJBLoLTNJUhUBoCBzCTkKSoq-F0xeWQdJ7piAXtWD8SrivqTDlF-iOfmtui-abJjCS7G56E8k78zJapF9UtI06IG_dGAMsVt6DQo4vAlU84L2GPXGYghzbqCkA7EVw1fDfgYMElpQZ5qElUaoIzsRCs02257ep04wWlx_r51hkg3TRdF85b40UgSFqQq7xPawJW5THo1WOGKa7Oh3NLcTho2-1U3IQnyQ695B19egA2B_dQq9PcDbau5N6aaG-tyGs2lM705juNq_jXnYRd5duW-fzPYbh21c-VCDHYY1l-2VPZv";

const boxes = (page, selectors) => Promise.all(selectors.map((selector) => page.locator(selector).boundingBox()));

async function assertLegible(control) {
  assert(await control.evaluate((element) => element.scrollWidth <= element.clientWidth), "the label is cut off");
}

for (const [name, viewport] of Object.entries(WINDOWS)) {
  test(`on a ${name}, Undo names the last change, and Start again keeps the three choices`, async (t) => {
    const page = await visit(t, { viewport });
    await pick(page, "nodes", 3);
    await pick(page, "protocol", "vr");
    const sentence = await page.locator(".run").innerText();
    const firstScreen = await moment(page);
    const others = ["#protocol", "#network", ".run-line", "#play", "#more"];
    const positions = await boxes(page, others);
    assert.equal(await button(page, /^(Undo|Start again)/).count(), 0);

    await skipElection(page);
    const [primary] = await leaders(page);
    await button(page, "Crash the primary").click();
    await button(page, `Undo: crash n${primary}`).waitFor();
    assert.deepEqual(await boxes(page, others), positions);
    // views.test.mjs examines a laptop with Undo.
    if (name === "phone") await assertAccessible(page);
    await button(page, /^Undo/).click();
    await leaders(page);

    await button(page, "Make the network unstable").click();
    const undo = button(page, "Undo: unstable network");
    await assertLegible(undo);
    await button(page, "Start again").press("Enter");
    await undo.waitFor({ state: "detached" });
    assert.equal(await page.locator(".run").innerText(), sentence);
    assert.deepEqual(await moment(page), firstScreen);
    await until(page, () => document.activeElement.id === "play");
    assertQuiet(page);
  });

  test(`on a ${name}, the main screen repairs what the headline does not`, async (t) => {
    const page = await visit(t, { viewport, address: CUT_AND_CRASHED });
    await button(page, "Start again").waitFor();
    await button(page, "Restart n0").waitFor();
    await button(page, "Heal the network").click();
    await page.locator(".wall").waitFor({ state: "detached" });
    await button(page, "Restart n0").click();
    await nodes(page, /crashed/).waitFor({ state: "detached" });
    assert.equal(await page.locator("#repair").count(), 0);
    assertQuiet(page);
  });

  test(`on a ${name}, the actions keep their row, and only PBFT starts with a Byzantine fault`, async (t) => {
    const page = await visit(t, { viewport });
    await page.locator("#protocol").click();
    const cards = page.locator(".card[id^=protocol-]:not(#protocol-own)");
    await cards.first().waitFor();
    const protocols = await cards.evaluateAll((all) => all.map(({ id }) => id.replace("protocol-", "")));
    assert(protocols.includes("raft") && protocols.includes("pbft"));
    await press(page, "Escape");
    const rowTop = async () => (await page.locator("#add-fault").boundingBox()).y;
    const openingTop = await rowTop();
    // FloodSet and its log choose the synchronous network, which cannot become unstable, so they come last.
    const needsSynchrony = (protocol) => protocol.startsWith("floodset");
    for (const protocol of protocols.toSorted((a, b) => needsSynchrony(a) - needsSynchrony(b))) {
      await pick(page, "protocol", protocol);
      await drawn(page);
      assert.equal(await button(page, /unstable$/).count(), Number(!needsSynchrony(protocol)), protocol);
      assert.equal(await rowTop(), openingTop, protocol);
      assert.equal(await page.locator("#lie-tool").count(), Number(protocol === "pbft"), protocol);
    }
    assertQuiet(page);
  });
}

test("the button that restarts a node stays under the pointer when the election ends", async (t) => {
  const page = await visit(t, { viewport: WINDOWS.laptop });
  await button(page, "Crash the leader").click();
  await press(page, ".");
  const during = await button(page, "Restart n2").boundingBox();
  await playUntil(page, "a node is elected");
  assert.deepEqual(await button(page, "Restart n2").boundingBox(), during);
});

test("a crash can be repaired during its beats, and a partition after a violation", async (t) => {
  const page = await visit(t);
  await button(page, "Crash the leader").click();
  await page.locator(".trail").waitFor({ state: "attached" });
  await button(page, "Restart n2").click();
  await nodes(page, /crashed/).waitFor({ state: "detached" });

  await pick(page, "protocol", "floodset-log");
  await actOn(page, 4, "Cut it off");
  await playUntil(page, "a guarantee is broken");
  await says(page.locator(".headline"), /A guarantee is broken/);
  await button(page, "Heal the network").click();
  await button(page, "Undo: heal").waitFor();
  assertQuiet(page);
});

test("another protocol starts without the faults, and replays them on request", async (t) => {
  const page = await visit(t, { address: "?protocol=zab" });
  await skipElection(page);
  await button(page, "Crash the leader").click();
  await pick(page, "protocol", "raft");
  const replay = button(page, "Replay the same faults");
  await replay.waitFor();
  await playUntil(page, "10 more commands are committed");
  assert.equal(await nodes(page, /crashed/).count(), 0);
  await replay.click();
  await button(page, "Undo: replay the faults").waitFor();
  const leader = await nodes(page, /^n\d, leader/).getAttribute("id");
  await playUntil(page, "a node is elected");
  assert.equal(await nodes(page, /^n\d, crashed/).getAttribute("id"), leader);
  await button(page, "Undo: replay the faults").click();
  await replay.waitFor();
  assertQuiet(page);
});

test("Add a fault explains the Byzantine fault, and the main screen takes it back", async (t) => {
  const page = await visit(t, { viewport: WINDOWS.phone });
  await button(page, "Add a fault").click();
  await page.getByText("The leader tells different nodes different things. Raft tolerates only crashes").waitFor();
  await button(page, "Make the leader lie (Byzantine fault)").click();
  await page.locator(".second-face").waitFor();
  await button(page, "Make n2 honest").click();
  await page.locator(".second-face").waitFor({ state: "detached" });
  assertQuiet(page);
});
