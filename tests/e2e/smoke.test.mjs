// The page on a static host: under a sub-path, with its content-security policy.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertQuiet, eventually, open, says, serve, setUp } from "./lib.mjs";

let stage;
before(async () => (stage = await setUp()));
after(() => stage?.tearDown());

test("the page opens under a sub-path without errors, and its policy refuses inline scripts and other hosts", async (t) => {
  const page = await open(stage);
  assert.equal(await page.title(), "consensus playground");
  await page.getByRole("link", { name: "Consensus playground" }).waitFor();
  assertQuiet(page);
  const base = new URL(stage.host.url).pathname;
  assert.deepEqual(stage.host.requests.filter((path) => !path.startsWith(base)), [], "all requests go to the folder of the page");

  const ran = await page.evaluate(() => {
    const script = document.createElement("script");
    script.textContent = "window.inlineScriptRan = true";
    document.head.append(script);
    return window.inlineScriptRan === true;
  });
  assert.equal(ran, false);
  const other = await serve();
  t.after(other.close);
  const reached = await page.evaluate((url) => fetch(url).then(() => true, (error) => error.message), other.url);
  assert.deepEqual([reached, other.requests], ["Failed to fetch", []]);
  const refused = (rule) =>
    eventually(() => assert(page.complaints.some((text) => text.includes(rule)), `refused by ${rule}`));
  await refused("script-src");
  await refused("connect-src");
  await page.context().close();
});

test("the page says so if its program cannot be loaded", async () => {
  const context = await stage.browser.newContext();
  const page = await context.newPage();
  await page.route("**/*.wasm*", (route) => route.abort());
  await page.goto(stage.host.url);
  await says(page.getByRole("alert"), /could not start/);
  await context.close();
});
