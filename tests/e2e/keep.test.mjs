// What lasts: the run after a reload, the browser's back button, links, files, the theme, and a page without a connection.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import {
  addressed, assertQuiet, button, choose, drawn, runCli, headline, leaders, moment, nodes, open, openFile, openTab, playUntil, press,
  reaches, refused, says, scenarioFile, setUp, until,
} from "./lib.mjs";
import { skipUntil } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const run = (page) => page.getByLabel("The run", { exact: true });

/** Returns the headings and buttons that an element covers. */
const covered = (page, locator) =>
  locator.evaluate((element) => {
    const own = element.getBoundingClientRect();
    const others = [...document.querySelectorAll("h1, h2, button")].filter((other) => !element.contains(other) && other.checkVisibility());
    return others.filter((other) => {
      const box = other.getBoundingClientRect();
      return box.left < own.right && own.left < box.right && box.top < own.bottom && own.top < box.bottom;
    }).map((other) => other.textContent);
  });

describeVisits("what lasts", stage, {}, (visit) => {
  visit("the browser's back button leads back from lists, scenarios and lessons", OPENING, async (page) => {
    const there = await moment(page);
    await choose(page, "Scenarios");
    await page.getByRole("button", { name: /^Split brain: two leaders/ }).first().click();
    await run(page).waitFor();
    assert.notEqual((await moment(page)).hash, there.hash);
    await page.goBack();
    await headline(page, /^Scenarios/);
    await page.goBack();
    await run(page).waitFor();
    await reaches(page, there.event);
    assert.deepEqual(await moment(page), there);
    await button(page, "Play").click();
    await skipUntil(page, async () => assert((await moment(page)).event > there.event + 20), 1000);
    const left = (await moment(page)).event;
    await choose(page, "Lessons");
    await page.getByRole("button", { name: /^Leader election/ }).click();
    const step = page.locator(".where span");
    const first = await step.innerText();
    await page.locator("#next-step").click();
    await until(page, (first) => document.querySelector(".where span").innerText !== first, first);
    await page.goBack();
    await says(step, new RegExp(first));
    await page.goBack();
    await headline(page, /^The core path$/);
    await page.goBack();
    await run(page).waitFor();
    await drawn(page, 20);
    const { event } = await moment(page);
    assert(event >= left, `the run went back from event ${left} to ${event}`);
  });

  visit("a link opens the same moment, on the page and on the command line", OPENING, async (page) => {
    await press(page, "c");
    await playUntil(page, "a node is elected");
    const there = await moment(page);
    await button(page, "Share").click();
    const address = new URL(await page.getByLabel("Link").inputValue()).hash;
    const clock = (page) => page.locator("#scrub").getAttribute("aria-valuetext");
    const time = await clock(page);
    await go(page, "?protocol=paxos");
    await go(page, address);
    await reaches(page, there.event);
    assert.deepEqual(await moment(page), there);
    // A run can be paused between two events. Messages are where they were.
    assert.equal(await clock(page), time);
    await leaders(page);
    const report = await page.evaluate(async (link) => {
      const { Run } = await import(new URL("playground.js", document.baseURI).href);
      return JSON.stringify(Run.open(link).report());
    }, address);
    assert.equal(JSON.parse(report).trace_hash, there.hash);
    assert.deepEqual(JSON.parse(report), JSON.parse(runCli("run", address)));

    // Safari rejects changes of the address that come too quickly.
    await page.evaluate(() => {
      history.replaceState = () => {
        window.rejected = true;
        throw new DOMException("too many calls", "SecurityError");
      };
    });
    await page.getByRole("switch", { name: "Take over" }).click();
    // The timeline is longer than the run, so a click on its end must not leave the slider there.
    const scrub = page.locator("#scrub");
    for (let click = 0; click < 2; click += 1) {
      await scrub.fill(await scrub.getAttribute("max"));
      await drawn(page, 20);
    }
    assert.equal(Number(await scrub.inputValue()), Math.round(parseFloat(await clock(page)) * 1000));
    assert(await page.evaluate(() => window.rejected));
    await page.evaluate(() => delete history.replaceState);
    await addressed(page);
  });

  // This test changes the theme, so it comes last.
  visit("a reload keeps the run and the theme, and the browser's buttons lead from run to run", OPENING, async (page) => {
    await press(page, "c");
    await nodes(page, /crashed/).waitFor();
    await press(page, ".", 4);
    const there = await moment(page);
    const other = await openTab(page);
    await choose(page, "More");
    await page.getByLabel("Colours").selectOption("dark");
    await other.locator("html[data-theme=dark]").waitFor();
    await other.close();
    await press(page, "Escape");
    const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    const dark = await paper();
    await page.reload();
    await reaches(page, there.event);
    assert.deepEqual(await moment(page), there);
    assert.equal(await paper(), dark);
    await nodes(page, /crashed/).waitFor();
    await button(run(page), "Raft").click();
    await page.getByRole("dialog").getByText("Paxos", { exact: true }).click();
    await says(run(page), /^Paxos/);
    await press(page, ".", 7);
    await addressed(page);
    const paxos = await moment(page);
    await page.goBack();
    await says(run(page), /^Raft/);
    await reaches(page, there.event);
    assert.deepEqual(await moment(page), there);
    await page.goForward();
    await says(run(page), /^Paxos/);
    await reaches(page, paxos.event);
  });
});

test("scenarios and files open without a connection, and the page goes on", async () => {
  const page = await open(stage, { reducedMotion: "reduce" });
  await page.context().setOffline(true);
  await choose(page, "Scenarios");
  await headline(page, /Scenarios/);
  const split = JSON.parse(scenarioFile("raft-two-leaders"));
  await page.getByRole("button", { name: split.title }).first().click();
  await says(run(page), /^Raft/);
  await choose(page, "Events");
  await page.getByRole("complementary").locator("[aria-current]").waitFor();
  await button(page, "Share").click();
  assert.match(await page.getByLabel("Link").inputValue(), /#v2\./);
  await press(page, "Escape");
  await openFile(page, scenarioFile("vr-first-run"));
  await says(run(page), /^Viewstamped Replication/);
  assertQuiet(page);
  await page.context().close();
});

test("a reload keeps what the visitor has done, even while the run goes on, and if it is too long for a link", async () => {
  const page = await open(stage);
  const noise = (index) => createHash("shake256", { outputLength: 180 }).update(String(index)).digest("base64");
  const script = Array.from({ length: 300 }, (_, index) => ({ at_ms: 900_000, do: "propose", node: 0, value: noise(index) }));
  const scenario = { version: 1, protocol: "raft", nodes: 3, network: { model: "partially-synchronous" }, stop: { at_ms: 1_000_000 } };
  await openFile(page, JSON.stringify({ ...scenario, opens_at_ms: 1000, script }));
  await button(page, "Crash the leader").click();
  await nodes(page, /crashed/).waitFor();
  await page.waitForURL(/#v2\.[\w-]{66000}/);
  await page.reload();
  await nodes(page, /crashed/).waitFor();

  await button(page, "Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save the run as a file").click()]);
  const saved = await moment(page);
  await press(page, "Escape");
  await openFile(page, await readFile(await download.path(), "utf8"));
  await reaches(page, saved.event);
  assert.deepEqual(await moment(page), saved);
  assertQuiet(page);
  await page.context().close();
});

test("damaged links and files are refused with one sentence, and the run on screen is kept", async () => {
  const page = await open(stage, { address: "#v2.AAAAdamaged", reducedMotion: "reduce" });
  await refused(page, /the link is damaged/);
  assert.deepEqual(await covered(page, page.getByRole("alert")), [], "the sentence covers nothing");
  await leaders(page);
  const before = await moment(page);
  await openFile(page, '{"version":1,"protocol":"raft","nodes":5,"x":1}');
  await refused(page, /x: unknown field/);
  await until(page, () => document.querySelectorAll("[role=alert]").length === 1);
  await choose(page, "Playground");
  assert.deepEqual(await moment(page), before);
  assertQuiet(page);
  await page.context().close();
});
