// The page while the browser translates it, as Chrome and Edge do. The translator of these tests can only shout.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertQuiet, headline, leaders, nodes, open, record, says, setUp, speed } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

/**
 * Translates all texts of the page, now and whenever they change. `keeps`: the text itself moves into the element that the
 * translator creates for it; otherwise that element replaces it.
 */
function translate(keeps) {
  const seen = new WeakSet();
  const shout = (root) => {
    const texts = [];
    const all = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    do if (all.currentNode instanceof Text) texts.push(all.currentNode);
    while (all.nextNode());
    for (const text of texts) {
      if (!text.parentNode || !text.data.trim() || seen.has(text)) continue;
      const element = document.createElement("font");
      const translated = keeps ? text : new Text();
      seen.add(translated);
      text.replaceWith(element);
      translated.data = text.data.toUpperCase();
      element.append(translated);
    }
  };
  shout(document.body);
  new MutationObserver((records) => {
    for (const { addedNodes } of records) addedNodes.forEach(shout);
  }).observe(document.body, { childList: true, subtree: true });
}

for (const keeps of [false, true]) {
  test(`a page whose texts a translator ${keeps ? "moves" : "replaces"} goes on`, async () => {
    const page = await open(stage);
    const press = (name) => page.getByRole("button", { name }).first().click();
    await page.evaluate(translate, keeps);
    await headline(page, /^FIVE NODES, ONE LOG/);
    const shown = await record(page);
    await press(/^crash the leader$/i);
    // A text that the translator has kept is the page's own again once it changes.
    await shown(({ title }) => (keeps ? /has crashed/i : /HAS CRASHED/).test(title));
    await nodes(page, /crashed/).waitFor();
    await speed(page, "REAL TIME");
    await says(page.locator("#status"), /leads term [2-9]/i);
    await press(/^restart n2$/i);
    await press(/^create a partition$/i);
    await leaders(page, 2);
    await press(/^heal the network$/i);
    await leaders(page);
    await page.getByRole("link", { name: /^explore$/i }).click();
    await page.getByRole("heading", { name: /real outages/i }).waitFor();
    assert.equal(await page.getByText("REAL OUTAGES").count(), 1);
    assertQuiet(page);
    await page.context().close();
  });
}
