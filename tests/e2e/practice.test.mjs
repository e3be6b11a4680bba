// Practice questions, as a student meets them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { assertAccessible, assertQuiet, button, choose, details, headline, press, refused, says } from "./lib.mjs";
import { go, setUpPages } from "./shared-page.mjs";

const { stage, visit, openPage } = setUpPages();

/** The questions as native code computes them. */
const pinned = [
  ...readFileSync(new URL("../../tests/integration/teaching/practice.txt", import.meta.url), "utf8").matchAll(/^(\S+) (\d): (.*) (\[.*\])$/gm),
].map(([, kind, seed, ask, answer]) => ({ kind, seed, ask, answer: JSON.parse(answer) }));

const answers = (page) => page.locator(".answers");
const outcome = (page) => page.locator(".outcome");

test("on a phone, the link of each kind opens the question of native code, and all of it fits the width", async (t) => {
  const questions = pinned.filter(({ seed }) => seed === "0");
  assert.equal(questions.length, 25);
  const page = await openPage(t, { address: "?page=practice", viewport: { width: 390, height: 740 }, hasTouch: true });
  for (const [index, { kind, seed, ask, answer }] of questions.entries()) {
    // On a fast machine, taps on two questions would count as a double tap, whose second half the page ignores.
    const select = (control) => (index === 0 ? control.tap() : control.click());
    await go(page, `?practice=${kind}&seed=${seed}`);
    await answers(page).waitFor();
    assert.equal(await page.locator("h1").innerText(), ask);
    for (const choice of answer) await select(button(answers(page), choice));
    if (await page.locator(".several").count()) await select(button(page, "Check"));
    await says(outcome(page), /^Right\./);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, kind);
  }
  assertQuiet(page);
});

test("a wrong answer gets the reason and the rule, and leads on to the run and to the next question", async (t) => {
  const page = await visit(t, { address: "?practice=raft-vote&seed=0" });
  await assertAccessible(page);
  await button(page, "It grants the vote").focus();
  await press(page, "Enter");
  await says(outcome(page), /^Not quite\. The answer is: It refuses\.[^]*the length counts[^]*gives the same answer as you/);
  await says(page.locator(".applied"), /refused: both logs end in term 2/);
  await assertAccessible(page);
  await button(page, "Next question").click();
  await says(page.locator(".where"), /^Practice\s+0 of 1 right/);
  await button(page, "Share").click();
  assert.equal(await page.getByLabel("Link", { exact: false }).last().inputValue(), `${stage.host.url}?practice=raft-vote&seed=1`);
  assert.match(await page.getByLabel("For course notes and slides").inputValue(), / link="\?practice=raft-vote&amp;seed=1">/);
  assert.match(await page.getByLabel("as a plain HTML frame").inputValue(), /\?view=embed&amp;practice=raft-vote&amp;seed=1"/);
  await press(page, "Escape");
  await button(page, "It refuses").click();
  const explanation = await outcome(page).innerText();
  await button(page, "See it in the run").click();
  await says(details(page), /RequestVote/);
  assert.doesNotMatch(page.url(), /practice/);
  await page.goBack();
  await headline(page, /grant its vote/);
  assert.equal(await outcome(page).innerText(), explanation);
  await says(answers(page).locator("[aria-pressed=true]"), /^It refuses/);
  assertQuiet(page);
});

test("where several answers apply, only a selected right answer gets a tick", async (t) => {
  const { kind, seed, answer } = pinned.find((question) => question.answer.length > 1);
  const page = await visit(t, { address: `?practice=${kind}&seed=${seed}` });
  await button(answers(page), answer[0]).click();
  await button(page, "Check").click();
  await says(outcome(page), /^Not quite/);
  const marks = await answers(page).locator("button").evaluateAll((all) =>
    all.map((choice) => ({ text: choice.innerText, ticked: getComputedStyle(choice, "::before").content.includes("✓") })));
  assert.deepEqual(marks.filter(({ ticked }) => ticked).map(({ text }) => text), [answer[0]]);
  assert.equal(marks.filter(({ text }) => text.endsWith("missed")).length, answer.length - 1);
  await assertAccessible(page);
});

test("Learn leads to practice, a reload keeps the question, and the back button leads out", async (t) => {
  const page = await visit(t);
  await choose(page, "Practice");
  await page.locator("[data-practice=paxos-value]").first().click();
  await headline(page, /^Which value does n\d propose now/);
  const shown = await page.locator(".practice").innerText();
  await page.reload();
  await answers(page).waitFor();
  assert.equal(await page.locator(".practice").innerText(), shown);
  await page.goBack();
  await page.locator("#practice").waitFor();
  assert.doesNotMatch(page.url(), /practice=/);
  assertQuiet(page);
});

test("an address with an unknown kind or a bad seed says so, and shows the kinds", async (t) => {
  for (const [address, sentence] of [["?practice=pbft", /no kind of practice question called “pbft”/], ["?practice=vr-log&seed=x", /whole number, not “x”/]]) {
    const page = await visit(t, { address });
    await refused(page, sentence);
    await page.locator("#practice").waitFor();
  }
});
