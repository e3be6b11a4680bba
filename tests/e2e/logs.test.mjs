// The message log of the visitor's own program: the verdict, the diagram and its filters.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { anchor, assertAccessible, button, drawn, headline, says, setUp } from "./lib.mjs";
import { describeVisits, go } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

const example = readFileSync(new URL("../../addons/audit/logs/raft-two-votes.log", import.meta.url), "utf8");
const PHONE = { width: 390, height: 740 };

const rows = (page) => page.locator(".log-events li");
const openLogs = (page, files) =>
  page.locator(".message-log input[type=file]").setInputFiles(
    Object.entries(files).map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) })),
  );
const line = (kind, type, number) => `12:00 ${JSON.stringify({ kind, from: "a", to: "b", type, fields: { number } })}\n`;

describeVisits("message logs", stage, {}, (visit) => {
  visit("searching for debug or lab leads to the logs", "?page=search", async (page) => {
    for (const word of ["debug", "lab"]) {
      await go(page, `?page=search&q=${word}`);
      await page.getByRole("main").getByRole("link", { name: /^Page Logs/ }).first().click();
      await headline(page, /^Broken rule/);
    }
  });

  visit("the example opens at its first mistake, with only its causes, and leads to the run that shows the rule", "?page=logs", async (page) => {
    await headline(page, /^Broken rule/);
    await says(rows(page).last(), /breaks the rule/);
    const causes = await rows(page).count();
    await button(page, "All").click();
    await rows(page).nth(causes).waitFor();
    await assertAccessible(page);
    const fits = () => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);
    assert.ok(await fits());
    await page.setViewportSize(PHONE);
    await drawn(page);
    assert.ok(await fits(), "on a phone");
    await anchor(page, "See why this rule matters").click();
    await page.locator("#node-0").waitFor();
  });

  visit("unknown names get a form, which works with the keyboard, and JavaScript maps them too", { address: "?page=logs", viewport: PHONE }, async (page) => {
    await headline(page, /^Broken rule/);
    const form = page.getByRole("group", { name: "Names that the audit does not know" });
    assert.equal(await form.count(), 0);
    const log = example.replaceAll("VoteGranted", "<b>Voted");
    await openLogs(page, { "a.log": log });
    await headline(page, /^Suspicion: One leader per term/);
    const menu = form.getByRole("combobox", { name: /^<b>Voted a field of RequestVoteReply/ });
    await menu.selectOption("voteGranted");
    await assertAccessible(page);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await menu.press("Tab");
    await page.keyboard.press("Enter");
    await headline(page, /^Broken rule: One vote per term/);
    assert.equal(await page.evaluate(() => document.activeElement.textContent), "Check again");
    assert.equal(await menu.inputValue(), "voteGranted");

    const results = await page.evaluate(async (log) => {
      const { audit } = await import(new URL("playground.js", document.baseURI).href);
      return [undefined, { names: { "<b>Voted": "voteGranted" } }, { names: "Voted" }].map((options) => {
        try {
          const { finding, unknown_names } = audit(log, options);
          return unknown_names[0]?.name ?? finding.rule;
        } catch (error) {
          return error.message;
        }
      });
    }, log);
    assert.deepEqual(results, ["<b>Voted", "One vote per term", 'the option names must be an object such as { CandidateTerm: "term" }']);
  });

  visit("one file for each node of any protocol becomes a diagram, and nothing is uploaded", "?page=logs", async (page) => {
    const requests = [];
    page.on("request", (request) => request.method() !== "GET" && requests.push(request.url()));
    const all = (kind) => Array.from({ length: 20 }, (_, number) => line(kind, number % 2 ? "<b>Ping" : "Data", number)).join("");
    await openLogs(page, { "b.log": all("receive"), "a.log": `starting\n${all("send")}` });
    await headline(page, /^Who told whom/);
    await says(page.locator(".message-log"), /1 to 10 of 40/);
    await button(page, "Later").click();
    await says(page.locator(".message-log"), /11 to 20 of 40/);
    await page.getByRole("slider").press("End");
    await says(page.locator(".message-log"), /31 to 40 of 40/);
    await page.getByRole("slider").press("Home");
    await says(page.locator(".message-log"), /1 to 10 of 40/);
    await button(page, "<b>Ping").click();
    await says(page.locator(".message-log"), / of 20/);
    await button(page, "<b>Ping").click();
    await rows(page).filter({ hasText: /a sends Data.*number: 2$/s }).getByRole("button").click();
    await says(page.locator(".message-log"), /1 to 3 of 3/);
    assert.deepEqual(requests, []);

    await openLogs(page, { "notes.txt": "no JSON here" });
    await headline(page, /^The log was not opened/);
    assert.equal(await rows(page).count(), 0);
  });

  visit("a suspicion names its guess, and a log whose commits stop gets the facts", "?page=logs", async (page) => {
    // Without starts, a killed node may have printed the second vote, which reaches no node.
    const untilTheVote = example.split("\n").slice(0, 27).join("\n");
    await page.getByLabel("Or paste a log").fill(untilTheVote.replaceAll('start"', 'other"').replaceAll("crash", "other"));
    await headline(page, /^This log has not been checked/);
    await button(page, "Check this text").click();
    await headline(page, /^Suspicion: One vote per term/);
    await says(page.locator(".message-log .lead"), /^Inconclusive.*This assumes.*To settle it/);
    await says(rows(page).last(), /may break the rule/);

    const ask = (term) => JSON.stringify({ kind: "send", from: 0, to: 1, type: "RequestVote", fields: { term, lastLogIndex: 0, lastLogTerm: 0 } });
    await openLogs(page, { "a.log": ['{"kind":"start","node":0}', ...[1, 2, 3, 4].map(ask)].join("\n") });
    await headline(page, /the commits stop/);
    await says(page.locator(".message-log"), /4 elections in the terms 1 to 4 have no winner/);
    assert.equal(await page.getByLabel("Or paste a log").inputValue(), "");
  });
});
