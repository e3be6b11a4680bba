// The built page in Firefox and WebKit: `cargo xtask test other-browsers`.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { eventually, serve } from "../lib.mjs";
import { DIST } from "../server.mjs";
import { countWorkerMessages } from "../workers.mjs";
import { BROWSERS, drive } from "./drivers.mjs";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const scenario = (stem) =>
  readFileSync(["", "bugs"].map((folder) => join(ROOT, "www/scenarios", folder, `${stem}.json`)).find(existsSync), "utf8");

/** The golden recordings that a page can open: scenarios and links. Only Rust generates those of the swarm. */
const GOLDEN = [...readFileSync(join(ROOT, "tests/support/testdata/golden.txt"), "utf8").matchAll(/^(library|link) (\S+) = (.+)$/gm)];

const pages = {
  "/empty.html": "<!doctype html><title>empty</title>",
  "/course.html": `<!doctype html><iframe sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox" width="390" height="640"
    src="/some/sub-path/?view=embed"></iframe>`,
};

for (const [name, settings] of Object.entries(BROWSERS)) {
  describe(name, () => {
    let host, browser;
    before(async () => {
      host = await serve({ pages });
      browser = await drive(settings);
    });
    after(() => Promise.all([browser?.close(), host.close()]));

    const says = (selector, pattern) =>
      eventually(async () => assert.match(await browser.evaluate((it) => document.querySelector(it).textContent, selector), pattern));

    async function crashTheLeader() {
      await browser.waitFor("[data-event]");
      await browser.click("Crash the leader");
      await says("#app", /has crashed/);
    }

    async function openLesson() {
      await browser.waitFor("[data-event]");
      // Without a graphics card, a run that plays leaves little time for loading.
      await browser.evaluate(() => document.querySelector("button[aria-label^=Pause]")?.click());
      await browser.click("Learn");
      await browser.waitFor("[data-lesson]");
      await browser.evaluate(() => document.querySelector("[data-lesson]").click());
      await browser.waitFor("#next-step");
    }

    async function checkInWorker(page) {
      await browser.go(`${host.origin}/empty.html`);
      const link = async (url, text) => new (await import(url)).Run(text).link();
      await browser.go(page + (await browser.evaluate(link, `${host.url}playground.js`, scenario("paxos-own-value"))));
      await browser.waitFor("[data-event]");
      await browser.evaluate(countWorkerMessages);
      await browser.click("More");
      await browser.click("Check");
      await browser.waitFor("dialog input");
      await browser.click("Check");
      await says("#check-verdict", /is violated/);
      assert(await browser.evaluate(() => window.workerMessages > 2), "the worker has answered");
    }

    test("the page starts, and its links are underlined", async (t) => {
      t.diagnostic(`${name} ${browser.version}`);
      await browser.go(host.url);
      await crashTheLeader();
      const decoration = await browser.evaluate(() => {
        const link = document.querySelector("main").appendChild(Object.assign(document.createElement("button"), { className: "link" }));
        return getComputedStyle(link).textDecorationLine;
      });
      assert.equal(decoration, "underline");
    });

    test("the golden recordings give their hashes", async () => {
      assert(GOLDEN.length > 60);
      await browser.go(`${host.origin}/empty.html`);
      // One script replays all of them. With one script each, Firefox 115 runs out of memory.
      async function replay(url, recordings) {
        const { Run } = await import(url);
        return recordings.map(([kind, source]) => {
          const run = kind === "link" ? Run.open(source) : new Run(source);
          if (kind !== "link") run.runToEnd();
          const result = `${run.event} ${run.hash}`;
          run.free();
          return result;
        });
      }
      const recordings = GOLDEN.map(([, kind, name]) => [kind, kind === "link" ? name : scenario(name)]);
      const results = await browser.evaluate(replay, `${host.url}playground.js`, recordings);
      GOLDEN.forEach(([, , name, expected], index) => assert.equal(results[index], expected, name));
    });

    test("a sandboxed frame starts, shows whole names, and its policy still refuses another host", async () => {
      const other = await serve();
      try {
        await browser.go(`${host.origin}/course.html`);
        await browser.enterFrame();
        await crashTheLeader();
        const cut = () => [...document.querySelectorAll(".cell .name")].map((it) => it.scrollWidth > it.clientWidth && it.textContent);
        assert.deepEqual([...new Set(await browser.evaluate(cut))], [false]);
        async function attempts(url) {
          document.head.append(Object.assign(document.createElement("script"), { textContent: "document.title = 'ran'" }));
          await Promise.allSettled([fetch(`${url}files.json`), import(`${url}playground.js`)]);
          return [self.origin, document.title];
        }
        assert.deepEqual(await browser.evaluate(attempts, other.url), ["null", "consensus playground"]);
        assert.deepEqual(other.requests, []);
      } finally {
        await other.close();
      }
    });

    test("Check runs in a worker", () => checkInWorker(host.url));

    test("the single file opens a lesson from a disk, and runs Check in a worker", async () => {
      const file = pathToFileURL(join(DIST, "consensus-playground.html")).href;
      await browser.go(file);
      await openLesson();
      await checkInWorker(file);
    });

    test("after one visit, a lesson opens without the host", async () => {
      const once = await serve();
      try {
        await browser.go(once.url);
        await eventually(async () => assert(await browser.evaluate(() => Boolean(navigator.serviceWorker.controller))));
      } finally {
        await once.close();
      }
      await browser.go(once.url);
      await openLesson();
    });
  });
}
