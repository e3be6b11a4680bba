// What the page remembers of a learner: the place in a lesson, the results of practice, and a test.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { CHALLENGE, download, SET, solve, upload } from "./homework.mjs";
import { anchor, assertAccessible, assertQuiet, button, choose, headline, node, openTab, says } from "./lib.mjs";
import { go, setUpPages } from "./shared-page.mjs";
import { editor } from "./workbench.mjs";

const { stage, visit, openPage } = setUpPages();

const lesson = (id) => JSON.parse(readFileSync(new URL(`../../www/lessons/${id}.json`, import.meta.url), "utf8"));

/** Gives the first answer to a practice question, and returns whether it was right. */
async function answerFirst(page) {
  await page.locator(".answers button:enabled").first().click();
  if (await page.locator(".several").count()) await button(page, "Check").click();
  return /^Right/.test(await says(page.locator(".outcome h2"), /./));
}

test("a lesson goes on at the step where it stopped, also in another browser, with the results of practice", async (t) => {
  const page = await visit(t, { address: "?practice=raft-vote&seed=0" });
  assert.equal(await answerFirst(page), false);
  await page.reload();
  await says(page.locator(".outcome h2"), /^Not quite/);
  await go(page, "?page=practice");
  await go(page, "?practice=raft-vote&seed=0");
  await answerFirst(page);
  await page.getByText("does not count again").waitFor();
  await choose(page, "Lessons");
  await page.getByText("Going deeper").click();
  await page.locator("[data-lesson=zab]").click();
  await says(page.locator(".where"), /1 of/);
  const [behind, list] = [await openTab(page), await openTab(page, `${stage.host.url}?page=lessons`)];
  await button(list, /^Continue: .*step 1 of/).waitFor();
  await page.locator("#next-step").click();
  await button(list, /^Continue: .*step 2 of/).click();
  await says(list.locator(".where"), /2 of/);
  // Neither a tab that is behind nor a link moves the saved step.
  await behind.reload();
  await says(behind.locator(".where"), /1 of/);
  await go(behind, "?lesson=paxos&part=3");
  await says(behind.locator(".where"), /3 of/);
  await Promise.all([behind.close(), list.close()]);
  await choose(page, "Lessons");
  const file = await download(page, "Save your progress as a file");

  const assertRemembered = async () => {
    await choose(page, "Practice");
    await says(page.locator("[data-topic=elections] .score"), /0 of 1 right/);
    await choose(page, "Lessons");
    await button(page, /^Continue: .*step 2 of/).click();
    await says(page.locator(".where"), /Zab.*\s+2 of/);
    assertQuiet(page);
  };
  await assertRemembered();
  // With empty storage, the page is like another browser.
  await visit(t, { address: "?page=lessons" });
  await button(page, /^Start: /).waitFor();
  await upload(page, file);
  await assertRemembered();
});

test("a test survives a reload and a second tab, names each missed topic with a lesson, and brings a mistake back", async (t) => {
  const page = await visit(t, { address: "?page=test" });
  // The seed of a test is random. This one makes it the same each time.
  await page.evaluate(() => (crypto.getRandomValues = (bytes) => bytes.fill(7)));
  const other = await openTab(page);
  await button(other, "Start the test").waitFor();
  await button(page, "Start the test").click();
  const missed = new Set();
  for (let number = 1; number <= 10; number += 1) {
    const where = new RegExp(`^Question ${number} of 10$`);
    for (const tab of [page, other]) await says(tab.locator(".where b"), where);
    const tab = number === 8 ? other : page;
    const topic = await tab.locator(".where span").first().innerText();
    if (!(await answerFirst(tab))) missed.add(topic);
    if (number === 4) {
      const verdict = await tab.locator(".outcome").innerText();
      await tab.reload();
      await says(tab.locator(".where b"), where);
      assert.equal(await tab.locator(".outcome").innerText(), verdict);
    }
    // The second click of a double click must not answer the next question.
    await button(tab, number < 10 ? "Next question" : "See the result").dblclick({ delay: 30 });
  }
  await headline(page, new RegExp(`^You answered ${10 - missed.size} of 10`));
  assert(missed.size > 0);
  const ranks = (await page.locator(".takeaways dt").allInnerTexts()).map((text) => text.split(". "));
  assert.deepEqual(ranks.map(([rank]) => Number(rank)), [...missed].map((_, place) => place + 1));
  assert.deepEqual(new Set(ranks.map(([, topic]) => topic)), missed);
  await anchor(page, /^Lesson: /).nth(missed.size - 1).waitFor();
  await assertAccessible(page);
  await button(page, "Start another test").click();
  await says(page.locator(".where"), /wrong earlier/);
  assertQuiet(page);
});

test("after a wrong answer the question stays, and the right answer is marked", async (t) => {
  const nodes = await visit(t, { address: "?lesson=electing-a-leader" });
  let right;
  for (let id = 0; right === undefined; id += 1) {
    await node(nodes, id).click();
    if ((await headline(nodes, /^(Right|Not this time)\.$/)) === "Right.") await button(nodes, "Back to the question").click();
    else right = await nodes.locator(".right-node .node").first().innerText();
  }
  await says(nodes.locator(".corrected"), new RegExp(`^${lesson("electing-a-leader").steps[0].ask.replace("?", "\\?")}.*${right}`));

  const { steps } = lesson("paxos");
  const place = steps.findIndex(({ answer }) => Array.isArray(answer));
  const choices = await visit(t, { address: `?lesson=paxos&part=${place + 1}` });
  const marked = [];
  let rightChoice;
  for (let number = 0; number < steps[place].answer.length; number += 1) {
    const choice = choices.locator(".choices button").nth(number);
    const text = await choice.innerText();
    await choice.click();
    if ((await headline(choices, /^(Right|Not this time)\.$/)) === "Right.") rightChoice = text;
    else {
      assert((await choices.locator(".corrected li:has(.mistaken)").innerText()).endsWith(text));
      marked.push(await choices.locator(".corrected li:has(.right)").innerText());
      if (marked.length === 1) await assertAccessible(choices);
    }
    await button(choices, "Back to the question").click();
  }
  assert(marked.length > 0 && marked.every((text) => text.endsWith(rightChoice)), marked.join());
});

test("the first lesson shows FIFO broadcast holding a message back, also without motion", async (t) => {
  const page = await visit(t, { address: "?lesson=the-answer-came-first&part=2" });
  await says(page.locator(".held-back"), /^Holds back/);
  assertQuiet(page);
});

test("a lesson from a file survives a reload, and is done however it is left", async (t) => {
  const page = await visit(t, { address: "?page=lessons" });
  const { steps, ...election } = lesson("electing-a-leader");
  const exits = { card: () => page.locator(".offered .card").click(), header: () => choose(page, "Lessons") };
  for (const [id, leave] of Object.entries(exits)) {
    await upload(page, JSON.stringify({ ...election, id, title: "My own", steps: [{ text: "Read this." }, steps[0], steps.at(-1)] }));
    await page.locator("#next-step").click();
    await says(page.locator(".where"), /My own\s+2 of/);
    if (id === "card") {
      await page.reload();
      await says(page.locator(".where"), /My own\s+2 of/);
    }
    await node(page, 1).click();
    await headline(page, /^(Right|Not this time)\.$/);
    if (id === "card") await page.locator("#next-step").click();
    await leave();
    await choose(page, "Lessons");
    assert.equal(JSON.parse(await download(page, "Save your progress as a file")).lessons.at(-1), id);
  }
});

test("a file moves a link to hand in, a practice set and a program, and says if a link is missing", async (t) => {
  const course = { version: 1, title: "Week", challenges: [{ title: "Homework", challenges: [CHALLENGE] }], practice: [SET], exercises: ["election"] };
  const [page, other] = [await openPage(t, { address: "?page=lessons&student=ada" }), await openPage(t, { address: "?page=lessons&student=ada" })];
  for (const each of [page, other]) {
    await upload(each, JSON.stringify(course));
    await headline(each, /^Week$/);
  }
  await page.evaluate(() => localStorage.setItem("workbench:election in Week", JSON.stringify({ code: "// my draft" })));
  await button(page, /^Week 5/).click();
  await page.locator(".answers button").first().click();
  await choose(page, "Lessons");
  await button(page, /^Unseat/).click();
  await solve(page);
  await choose(page, "Lessons");
  const file = await download(page, "Save your progress as a file");

  await upload(other, JSON.stringify({ lessons: [], challenges: [CHALLENGE.id] }));
  await says(other.locator(".notice"), /no link to hand in for one solved challenge/);
  await upload(other, file);
  await says(other.locator(".notice"), /Added 1 link to hand in, 1 practice set and 1 program/);
  await button(other, /1 of 3 questions answered/).waitFor();
  await button(other, /^Unseat/).click();
  await button(other, "Open your solved run to hand it in").click();
  await other.locator("#hand-in").waitFor();
  assert.equal(await other.locator("#foreign-run").count(), 0);
  await choose(other, "Lessons");
  await button(other, /^One leader/).click();
  await says(editor(other), /my draft/);
  assertQuiet(other);
});
