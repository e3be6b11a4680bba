// Verdicts on the histories of other systems.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { gzipSync } from "node:zlib";
import { assertAccessible, button, cancelAtProgress, headline, refused, says, setUp } from "./lib.mjs";
import { describeVisits, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const sample = (name) => read(`tests/integration/simulation/testdata/histories/${name}`);
const chooser = (page) => page.locator(".headline input[type=file]");
const openHistory = (page, name, text = sample(name)) =>
  chooser(page).setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

describeVisits("histories", stage, {}, (visit) => {
  visit("a history of another tool is judged, and its conflict names lines and processes", `${OPENING}#screen=clients`, async (page) => {
    assert.match(await chooser(page).getAttribute("accept"), /\.edn,.*\.log/);
    await openHistory(page, "logger.log");
    await headline(page, /^Process 0 read 10 after process 1 had replaced 10 with 20\./);
    await says(page.locator(".lead"), /Line 8: process 0 read 10, but process 1 replaced 10 with 20 \(line 4\)/);
    await openHistory(page, "lone-conflict.jsonl");
    await says(page.locator(".lead"), /^Line 2: process 5 read 12, which nobody had written; registers are assumed to start empty/);
    await openHistory(page, "keys.edn");
    await says(page.locator(".lead"), /^The history is linearizable/);
    await openHistory(page, "notes.txt", "hello");
    await refused(page, /^This text cannot be read as a history: line 1/);
    await headline(page, /^This history has not been checked/);
    assert.equal(await page.locator(".operations").isVisible(), false);

    // A paste outside the text box is checked at once, and typing withdraws the verdict.
    await button(page, "What a file looks like").click();
    await says(page.locator(".run").first(), /^An example/);
    const named = "0 :invoke :write 1\n0 :ok :write 1\nc1 :invoke :read nil\nc1 :ok :read nil";
    await page.evaluate((text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    }, named);
    await headline(page, /^Process "c1" read nothing after process 0 had written 1\./);
    const box = page.getByLabel("Or paste a history");
    assert.equal(await box.inputValue(), named);
    await box.fill(named.replace(":ok :read nil", ":ok :read 1"));
    await headline(page, /^This history has not been checked/);
    await button(page, "Check this text").click();
    await says(page.locator(".lead"), /^The history is linearizable/);
    await box.fill("hello");
    await button(page, "Check this text").click();
    await refused(page, /^This text cannot be read as a history/);
    await box.fill("");
    await page.getByRole("alert").waitFor({ state: "detached" });
  });

  visit("a long search shows its progress and is cancelled by its button or by an unreadable file", `${OPENING}#screen=clients`, async (page) => {
    // Two swaps of one value cannot both succeed, but only a search through all earlier orders shows that.
    const entry = (process, type, f, value) => JSON.stringify({ process, type, f, value });
    const writes = ["invoke", "ok"].map((type) => entry(900, type, "write", 7));
    const swaps = ["invoke", "ok"].flatMap((type) => [901, 902].map((process) => entry(process, type, "cas", [7, process])));
    const reads = [0, 1, 2, 3, 4].flatMap((value) => ["invoke", "ok"].map((type) => entry(903, type, "read", value)));
    const hard = [...sample("slow.jsonl").split("\n").slice(0, 400), ...writes, ...swaps, ...reads].join("\n");
    const cancelled = await cancelAtProgress(page);
    await openHistory(page, "hard.jsonl", hard);
    assert.match(await cancelled(), /at operation \d+ of 208/);
    await page.locator("#judging").waitFor({ state: "detached" });
    await openHistory(page, "hard.jsonl", hard);
    await page.locator("#judging, .headline:not(.without-verdict)").first().waitFor();
    await openHistory(page, "archive.zip", "PK\u0003\u0004\0\0");
    await refused(page, /./);
    await page.locator("#judging").waitFor({ state: "detached" });
    assert.equal(await page.locator(".headline.without-verdict").count(), 1);
    await openHistory(page, "maps.edn");
    await says(page.locator(".run").first(), /^Your history has four operations/);
  });

  visit("a compressed history is judged again with a first value, on the page and in JavaScript", `${OPENING}#screen=clients`, async (page) => {
    const packed = gzipSync(sample("starts-at-zero.txt"));
    await openHistory(page, "history.txt.gz", packed);
    await says(page.locator(".lead"), /registers are assumed to start empty/);
    await page.getByLabel("First value of each register").fill("0");
    await page.keyboard.press("Enter");
    await says(page.locator(".lead"), /^The history is linearizable.*Every register is assumed to start with 0\.$/);
    await assertAccessible(page);
    await openHistory(page, "by-client.jsonl", sample("by-client.jsonl").replace('null, "time": 20', '0, "time": 20'));
    await says(page.locator(".lead"), /^The history is linearizable.*in the order of their times/);
    await page.getByLabel("Order of the entries").selectOption("as in the file");
    await button(page, "Check again").click();
    await says(page.locator(".lead"), /not linearizable.*in the order of the file/);
    await openHistory(page, "large.gz", gzipSync(Buffer.alloc((32 << 20) + 1, " ")));
    await refused(page, /more than 33554432 bytes once it is unpacked/);

    const verdicts = await page.evaluate(async (bytes) => {
      const { linearize } = await import(new URL("playground.js", document.baseURI).href);
      return [undefined, { initial: 0 }, { initial: "0" }, { inital: 0 }].map((options) => {
        try {
          return linearize(new Uint8Array(bytes), options).linearizable;
        } catch (error) {
          return error.message;
        }
      });
    }, [...packed]);
    assert.deepEqual(verdicts, [false, true, false, 'linearize has no option "inital"; it has initial, order']);
  });
});
