// What is on the screen: a link keeps it, and a small phone has room for it.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertQuiet, button, choose, details, drawn, goTo, inspect, leaders, moment, node, open, playUntil, setUp, until } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

async function assertHistoryWithNode(page) {
  await page.locator(".stage.unrolled").waitFor();
  await details(page).getByRole("heading", { name: /^n2/ }).waitFor();
}

test("Share and a reload keep the open node and the history", async () => {
  const page = await open(stage);
  await inspect(page, 2);
  await choose(page, "Diagram");
  // The run is still playing.
  await until(page, () => location.hash.endsWith("&screen=history&details=n2"));
  await page.reload();
  await assertHistoryWithNode(page);
  await button(page, "Share").click();
  const url = await page.getByLabel("Link").inputValue();
  const other = await open(stage, { url });
  await assertHistoryWithNode(other);
  assert.deepEqual(await moment(other), await moment(page));
  await button(details(other), "Close").click();
  await until(other, () => location.hash.endsWith("&screen=history"));
  for (const each of [page, other]) {
    assertQuiet(each);
    await each.context().close();
  }
});

test("a link opens its run although the view that it names does not exist", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await button(page, "Share").click();
  const [url, shown] = [await page.getByLabel("Link").inputValue(), await moment(page)];
  for (const view of ["&screen=nothing&details=n9", "&screen=history&explain=99999&details=m99999"]) {
    const other = await open(stage, { url: url + view });
    await node(other, 0).waitFor();
    assert.deepEqual([await moment(other), await details(other).count()], [shown, 0]);
    assertQuiet(other);
    await other.context().close();
  }
  await page.context().close();
});

test("at 390 by 740, all rows show a committed entry after a crash of the leader and a partition", async () => {
  const page = await open(stage, { viewport: { width: 390, height: 740 }, hasTouch: true, reducedMotion: "reduce" });
  await button(page, "Crash the leader").click();
  await playUntil(page, "a node is elected");
  await button(page, "Restart n2").click();
  await button(page, "Create a partition").click();
  await page.locator(".wall").waitFor();
  await playUntil(page, "a node is elected");
  await leaders(page, 2);
  const { event } = await moment(page);
  for (let look = 0; look < 6; look += 1) {
    await goTo(page, event + 120 * look);
    const rows = await page.evaluate(() => {
      const clock = document.querySelector(".clock").getBoundingClientRect().top;
      return [...document.querySelectorAll(".rows > .lane")].map((row) => ({
        inSight: scrollY === 0 && row.getBoundingClientRect().bottom <= clock,
        committed: row.querySelector(".cell.confirmed, .cell.unheard, .stripes .fill") !== null,
      }));
    });
    assert.deepEqual(rows, Array(5).fill({ inSight: true, committed: true }));
  }
  assertQuiet(page);
  await page.context().close();
});

test("the rows fit their room after a size that came and went between two frames", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await page.evaluate(async () => {
    const { style } = document.querySelector(".board");
    const resize = (height) => (style.minHeight = style.maxHeight = `${height}px`);
    await new Promise(requestAnimationFrame);
    resize(300);
    // This timer runs after the observer has reported, and before the page's own.
    setTimeout(resize, 0, 480);
    await new Promise((done) => setTimeout(() => setTimeout(done, 0), 0));
    resize(300);
  });
  await drawn(page);
  const [rows, room] = await Promise.all([".rows > :last-child", ".board"].map((it) => page.locator(it).boundingBox()));
  assert.ok(rows.y + rows.height <= room.y + room.height, `the rows end ${rows.y + rows.height - room.y} px down`);
  await page.context().close();
});
