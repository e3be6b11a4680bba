// What the page says when a part that it loads on demand does not arrive.
import assert from "node:assert/strict";
import { test } from "node:test";
import { choose, headline, launch, open, says, serve, until } from "./lib.mjs";

test("Build says that the site is unreachable, also in a network, and blames no network for a missing file", async (t) => {
  const [host, browser] = await Promise.all([serve(), launch()]);
  t.after(() => Promise.all([host.close(), browser.close()]));
  async function reason(page) {
    await choose(page, "Exercises");
    await page.locator(".ways a").first().click();
    const sentence = await says(page.getByRole("alert"), /^The workbench cannot start\./);
    await headline(page, /cannot be opened/);
    return sentence;
  }

  const online = await open({ host, browser }, { reducedMotion: "reduce" });
  await online.route(/editor\.js/, (route) => route.fulfill({ status: 404 }));
  assert.doesNotMatch(await reason(online), /offline/);

  const page = await open({ host, browser }, { serviceWorkers: "allow", reducedMotion: "reduce" });
  await until(page, () => navigator.serviceWorker.controller);
  await host.close();
  assert.match(await reason(page), /You are offline or the site is down/);
  assert.match(page.url(), /\?workbench=/, "a reload tries the same exercise");
});
