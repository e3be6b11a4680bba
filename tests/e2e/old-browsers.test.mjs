// The fallbacks for the oldest supported browsers. The stage `other-browsers` can run a real Firefox 115.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { promptCollector } from "../../www/scripts/frame/collector.js";
import { assertQuiet, button, drawn, loaded, says } from "./lib.mjs";
import { DIST } from "./server.mjs";
import { setUpPages } from "./shared-page.mjs";

const { visit, openPage } = setUpPages({ first: denyHasSelector });

function denyHasSelector() {
  const supports = CSS.supports;
  CSS.supports = (...query) => !query[0].includes(":has(") && supports(...query);
}

/** Returns the box and the colours of every element, first with the emulated `:has()` and then with the browser's own. */
function bothLayouts() {
  const layout = () =>
    [...document.querySelectorAll("#app *")].map((element) => {
      const { display, backgroundColor, outlineStyle } = getComputedStyle(element);
      return [element.getAttribute("class"), element.offsetLeft, element.offsetTop, element.offsetWidth, element.offsetHeight, display, backgroundColor, outlineStyle].join();
    });
  const emulated = layout();
  const original = document.styleSheets[0];
  const wasEmulated = original.disabled;
  original.disabled = false;
  document.adoptedStyleSheets[0].disabled = true;
  const native = layout();
  original.disabled = wasEmulated;
  document.adoptedStyleSheets[0].disabled = false;
  return { wasEmulated, emulated, native };
}

const SCREENS = [
  ["", ["Crash the leader", "Algorithm"]],
  ["?protocol=zab", [/unstable$/]],
  ["?scenario=raft-figure-8", []],
  ["?lesson=why-consensus&step=3", []],
  ["?page=position", []],
];

for (const width of [1440, 390]) {
  test(`the emulation of :has() gives the same layout as the selector at ${width} px`, async (t) => {
    for (const [address, clicks] of SCREENS) {
      const page = await visit(t, { address, viewport: { width, height: 844 } });
      await loaded(page);
      for (const name of clicks) await button(page, name).click();
      await drawn(page);
      const { wasEmulated, emulated, native } = await page.evaluate(bothLayouts);
      assert(wasEmulated);
      assert.deepEqual(emulated, native, address);
      assertQuiet(page);
    }
  });
}

test("the site avoids common features that the oldest browsers lack", () => {
  for (const name of ["style.css", "boot.js", "embed.js", "editor.js", "frame.js"]) {
    const found = readFileSync(join(DIST, name), "utf8").match(/light-dark\(|URL\.canParse|\.aria[A-Z]\w+/);
    assert.equal(found?.[0], undefined, name);
  }
});

test("generated content with alternative text follows a plain fallback", () => {
  const rules = readFileSync(join(DIST, "style.css"), "utf8").split("}");
  const withAlternative = rules.filter((rule) => /content:[^;]*\/ ?"/.test(rule));
  assert(withAlternative.length > 0);
  assert.deepEqual(withAlternative.filter((rule) => !/[{;]content:[^;/]*;content:/.test(rule)), []);
});

test("only Chromium gets the large buffer that prompts a collection, because old WebKit would fill it", async (t) => {
  const engine = "AppleWebKit/605.1.15 (KHTML, like Gecko)";
  for (const [userAgent, getsBuffer] of [
    [undefined, true],
    [`Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) ${engine} Version/16.4 Safari/605.1.15`, false],
    [`Mozilla/5.0 (iPhone; CPU iPhone OS 16_4 like Mac OS X) ${engine} CriOS/120.0 Mobile/15E148 Safari/604.1`, false],
  ]) {
    const page = await openPage(t, { url: "about:blank", userAgent });
    assert.equal(await page.evaluate(`(${promptCollector})() instanceof ArrayBuffer`), getsBuffer, userAgent);
  }
});

test("an old iPhone is told to update iOS, because another browser would not help", async (t) => {
  const userAgent = "Mozilla/5.0 (iPhone; CPU iPhone OS 16_3 like Mac OS X) AppleWebKit/605.1.15 CriOS/120.0 Mobile/15E148 Safari/604.1";
  const page = await openPage(t, { userAgent, first: () => (WebAssembly.validate = () => false) });
  assert.doesNotMatch(await says(page.getByRole("alert"), /Update iOS or iPadOS to 16\.4/), /Firefox/);
});
