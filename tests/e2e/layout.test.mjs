// What is on the screen: a link keeps it, and a small phone has room for it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertQuiet, button, choose, details, drawn, goTo, inspect, leaders, moment, node, playUntil, until } from "./lib.mjs";
import { go, setUpPages } from "./shared-page.mjs";

const { visit, openPage } = setUpPages();

async function assertHistoryWithNode(page) {
  await page.locator(".stage.unrolled").waitFor();
  await details(page).getByRole("heading", { name: /^n2/ }).waitFor();
}

test("Share and a reload keep the open node and the history", async (t) => {
  const page = await visit(t, { reducedMotion: "no-preference" });
  await inspect(page, 2);
  await choose(page, "Diagram");
  // The run is still playing.
  await until(page, () => location.hash.endsWith("&screen=history&details=n2"));
  await page.reload();
  await assertHistoryWithNode(page);
  await button(page, "Share").click();
  const { hash } = new URL(await page.getByLabel("Link").inputValue());
  const shown = await moment(page);
  await go(page, "?protocol=zab");
  await go(page, hash);
  await assertHistoryWithNode(page);
  assert.deepEqual(await moment(page), shown);
  await button(details(page), "Close").click();
  await until(page, () => location.hash.endsWith("&screen=history"));
  assertQuiet(page);
});

test("a link opens its run although the view that it names does not exist", async (t) => {
  const page = await visit(t);
  await button(page, "Share").click();
  const [url, shown] = [await page.getByLabel("Link").inputValue(), await moment(page)];
  for (const view of ["&screen=nothing&details=n9", "&screen=history&explain=99999&details=m99999"]) {
    await go(page, "?protocol=zab");
    await go(page, new URL(url).hash + view);
    await node(page, 0).waitFor();
    assert.deepEqual([await moment(page), await details(page).count()], [shown, 0]);
  }
  assertQuiet(page);
});

test("at 390 by 740, all rows show a committed entry after a crash of the leader and a partition", async (t) => {
  const page = await openPage(t, { viewport: { width: 390, height: 740 }, hasTouch: true });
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
});

// This test comes last, because it fixes the height of the board.
test("the rows fit their room after a size that came and went between two frames", async (t) => {
  const page = await visit(t);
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
});
