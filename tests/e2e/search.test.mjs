// The search on the page: the order of its hits, and its keys and its focus on a slow machine.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";
import { contributorPages } from "../../tools/bundler/manual/sections.mjs";
import { drawn, setUp, until } from "./lib.mjs";
import { assertBackKeepsScroll } from "./scroll.mjs";
import { DIST } from "./server.mjs";
import { describeVisits } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const hit = (page, kind) => page.locator(".hit").filter({ has: page.locator("small", { hasText: kind }) }).first();

describeVisits("the search", stage, {}, (visit) => {
  visit("a letter goes into the field although that lacks the focus, as it does just after /", "?page=search", async (page) => {
    await page.getByRole("searchbox").blur();
    await page.keyboard.type("split brain");
    assert.equal(await page.getByRole("searchbox").inputValue(), "split brain");
  });

  visit("a hit gives the focus to its setting although rendering takes many frames, and Back has the same hits at once", "?page=search&q=prevote", async (page) => {
    await Promise.all(["Manual", "Lesson"].map((kind) => hit(page, kind).waitFor()));
    const hits = await page.locator(".hit").allInnerTexts();
    const loaded = stage.host.requests.filter((path) => path.endsWith("sections.json")).length;
    // Yew goes on in a timer when it has worked for 16 ms. Here its clock races, and timers are late, as on a busy machine.
    await page.evaluate(() => {
      const [{ now }, { setTimeout }] = [Date, window];
      let ahead = 0;
      Date.now = () => now() + (ahead += 20);
      window.setTimeout = (act, delay) => setTimeout(act, delay || 60);
      window.recover = () => ([Date.now, window.setTimeout] = [now, setTimeout]);
    });
    await hit(page, "Setting").click();
    await until(page, () => /pre.vote/i.test(document.activeElement.dataset.setting));
    await page.evaluate(() => window.recover());
    await page.goBack();
    await hit(page, "Manual").waitFor();
    await drawn(page);
    assert.deepEqual(await page.locator(".hit").allInnerTexts(), hits);
    assert.equal(stage.host.requests.filter((path) => path.endsWith("sections.json")).length, loaded);
  });

  visit("the pages for contributors are those under Extend and Contributing, and they rank last, where Back returns to them", "?page=search&q=protocol", async (page) => {
    const summary = "[Manual](README.md)\n\n# Extend\n\n- [A (new)](a.md)\n  - [B](b.md)\n\n# More\n\n- [C](c.md)\n- [D](contributing.md)\n";
    assert.deepEqual(contributorPages(summary), ["a.html", "b.html", "contributing.html"]);

    const sections = JSON.parse(readFileSync(join(DIST, "manual/sections.json"), "utf8"));
    const last = new Set(sections.filter(({ contributors }) => contributors).map(({ address }) => address));
    await Promise.all(["Manual", "Lesson"].map((kind) => hit(page, kind).waitFor()));
    const addresses = await page.locator(".hit").evaluateAll((hits) => hits.map((hit) => hit.getAttribute("href")));
    assert.match(addresses.map((address) => Number(last.has(address))).join(""), /^0+1+$/);
    await assertBackKeepsScroll(page, page.locator(".hit[href^=manual]").last());
  });
});
