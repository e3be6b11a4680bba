// The example slides, in reveal.js: a clicker steps through each run, and then turns the slide.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { assertQuiet, button, eventually, open } from "./lib.mjs";
import { call, elements, frameOf, scheme, setUpExample } from "./notes.mjs";

let stage, page, raft, paxos;
before(async () => {
  stage = await setUpExample("reveal", "playground", (folder) => {
    const reveal = "node_modules/reveal.js/dist";
    cpSync(fileURLToPath(new URL(reveal, import.meta.url)), join(folder, reveal), { recursive: true });
    return folder;
  });
  page = await open(stage, { url: `${stage.host.url}#/1`, viewport: { width: 1280, height: 720 } });
  await page.evaluate(() => window.Reveal.configure({ transition: "none", backgroundTransition: "none" }));
  [raft, paxos] = await elements(page).all();
  await Promise.all([raft, paxos].map(frameOf));
});
after(() => stage?.tearDown());

/** Returns the slide, the number of its visible fragments, and the moments of both runs. */
const place = () =>
  page.evaluate(() => {
    const [raft, paxos] = [...document.querySelectorAll("consensus-playground")].map(({ status }) => status);
    const fragments = document.querySelectorAll("section.present .fragment.visible").length;
    return { slide: window.Reveal.getIndices().h, fragments, raft: raft.event, beat: raft.beat, playing: raft.playing, paxos: paxos.ms };
  });

/** Presses a key, and returns the place at which the run comes to rest. */
async function click(key) {
  const before = await place();
  await page.keyboard.press(key);
  return eventually(async () => {
    // A hidden frame draws nothing, so this does not wait for an animation frame, as `skip` would.
    const loaded = page.mainFrame().childFrames().filter((frame) => frame.url() !== "");
    await Promise.all(loaded.map((frame) => frame.evaluate(() => window.clock.skip(2000))));
    const now = await place();
    assert.notDeepEqual(now, before);
    assert(!now.playing);
    return now;
  });
}

test("a clicker goes through the run to its end, turns the slide, and comes back the same way", async () => {
  const way = [await place()];
  while (way.at(-1).slide === 1) way.push(await click("PageDown"));
  assert(way.length >= 5 && way.length <= 20, `${way.length} clicks`);
  assert.equal((await call(raft, "load")).ended, true);
  for (const earlier of way.slice(0, -1).reverse()) assert.deepEqual(await click("PageUp"), earlier);
  assert.equal((await click("PageUp")).slide, 0);
});

test("fragments and the author's stops come in their order on the slide", async () => {
  await page.evaluate(() => window.Reveal.slide(2, 0, -1));
  const walk = async (key, count) => {
    const way = [];
    for (let i = 0; i < count; i += 1) way.push(await click(key));
    return way.map(({ slide, fragments, paxos }) => [slide, fragments, paxos]);
  };
  assert.deepEqual(await walk("ArrowRight", 5), [[2, 1, 90], [2, 1, 130], [2, 1, 200], [2, 2, 200], [3, 0, 200]]);
  assert.deepEqual(await walk("ArrowLeft", 5), [[2, 2, 200], [2, 1, 200], [2, 1, 130], [2, 1, 90], [2, 0, 90]]);
  assert.deepEqual([await scheme(await frameOf(raft)), await scheme(await frameOf(paxos))], ["dark", "light"]);
});

test("the clicker works after a click into the run, and a slide that is left pauses and keeps its place", async () => {
  await page.evaluate(() => window.Reveal.slide(1));
  const frame = await frameOf(raft);
  await button(frame, "Play").click();
  await button(frame, "Pause").waitFor();
  await page.evaluate(() => window.Reveal.slide(3));
  await eventually(async () => assert.equal((await call(raft, "load")).playing, false));
  const left = await call(raft, "load");
  await page.evaluate(() => window.Reveal.slide(1));
  assert.deepEqual(await call(raft, "load"), left);

  await frame.locator("#play").focus();
  while ((await click("PageDown")).slide === 1);
  assert.equal((await place()).slide, 2);
  assertQuiet(page);
});
