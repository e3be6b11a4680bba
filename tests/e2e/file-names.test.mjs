// The names of what the page saves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { zipFolder } from "../../www/scripts/download/folder.js";
import { button, runCli, open, press, setUp } from "./lib.mjs";

test("a figure is named after its run, its kind and its moments", async (t) => {
  const stage = await setUp();
  t.after(stage.tearDown);
  const page = await open(stage, { address: runCli("link", "raft-split-brain", "--at-ms", "4500").trim() });
  const saved = async (label) => (await Promise.all([page.waitForEvent("download"), button(page, label).click()]))[0].suggestedFilename();
  await button(page, "Share").click();
  await button(page, "Make a figure").click();
  const name = await saved("Save SVG");
  assert.match(name, /^raft-[a-z-]+-storyboard-4500-ms\.svg$/);
  assert.equal(await saved("Save PNG"), name.replace(".svg", ".png"));
  await page.getByLabel("Show").selectOption({ index: 1 });
  for (const [label, ms] of Object.entries({ From: "3200", To: "3360" })) {
    await page.getByLabel(label, { exact: true }).fill(ms);
    await press(page, "Tab");
  }
  assert.equal(await saved("Save Mermaid"), name.replace("storyboard-4500-ms.svg", "diagram-3200-3360-ms.mmd"));
});

test("a zip file marks its names as UTF-8 from Unix, which Info-ZIP's unzip needs for an umlaut", () => {
  const zip = Buffer.from(zipFolder("übung", "<!doctype html>"));
  const entry = zip.subarray(zip.indexOf("PK\x01\x02"));
  const [system, flags, mode] = [entry[5], entry.readUInt16LE(8), entry.readUInt16LE(40)];
  assert.deepEqual([system, Boolean(flags & 0x800), mode.toString(8)], [3, true, "100644"]);
  assert.equal(entry.toString("utf8", 46, 46 + entry.readUInt16LE(28)), "übung/index.html");
});
