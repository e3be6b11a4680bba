// Lessons and challenges, as a learner plays them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fastForward } from "./clock.mjs";
import { IS_QUICK } from "./effort.mjs";
import {
  actOn, addressed, anchor, assertAccessible, assertQuiet, button, choose, drawn, eventually, runCli, headline, inspect, node, nodes,
  openFile, reaches, refused, says, speed,
} from "./lib.mjs";
import { skipUntil } from "./playing.mjs";
import { go, setUpPages } from "./shared-page.mjs";

const set = { version: 1, id: "week", title: "Week", questions: [{ kind: "fifo-deliver", count: 3 }] };
const { visit, openPage } = setUpPages({ pages: { "/some/sub-path/week.json": JSON.stringify(set) } });

const file = (name) => JSON.parse(readFileSync(new URL(`../../www/${name}.json`, import.meta.url), "utf8"));
const solution = (id) => runCli("grade", `www/challenges/${id}.json`, "--solution").trim();
const solvedChallenges = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("progress"))?.challenges ?? []);
const next = (page) => page.locator("#next-step");

/** Points at a moment that is too early, and then at the right one. */
async function point(page) {
  const moment = page.locator("#moment");
  const event = async () => Number(await page.locator(".page").getAttribute("data-event"));
  await moment.click();
  await headline(page, /^Not this time\.$/);
  await says(page.locator(".lead"), /\w+ \w+/);
  // The page goes to the right moment in the next frame.
  await drawn(page);
  const right = await event();
  await button(page, "Back to the question").click();
  await moment.waitFor();
  // It goes back in the next frame, too.
  await drawn(page);
  assert(await event() < right);
  while (await event() < right) {
    await page.keyboard.press(".");
    await drawn(page);
  }
  await moment.click();
  await headline(page, /^Right\.$/);
  return 1;
}

/** Clicks nodes in the opposite order, and then in the right one, which the page has told. */
async function clickInOrder(page) {
  const click = async (nodes) => {
    for (const id of nodes) await node(page, id).click();
    return headline(page, /^(Right|Not this time)\.$/);
  };
  const back = () => button(page, "Back to the question").click();
  assert.equal(await click([4, 1]), "Not this time.");
  const told = await says(page.locator(".lead"), /^It is n\d, and then n\d\./);
  const right = [...told.matchAll(/n(\d)/g)].slice(0, 2).map(([, id]) => Number(id));
  await back();
  assert.equal(await click([...right].reverse()), "Not this time.");
  await back();
  assert.equal(await click(right), "Right.");
  return 2;
}

/** Answers a question with the possible answers in turn, until one is right. Returns how many were wrong. */
async function answer(page, step) {
  if (step.answer === "moment") return point(page);
  if (step.answer.nodes) return clickInOrder(page);
  const answers = page.locator({ node: "[id^=node-]", command: "button.name" }[step.answer] ?? ".choices button");
  await answers.first().waitFor();
  const count = await answers.count();
  for (let wrong = 0; wrong < count; wrong += 1) {
    await answers.nth(wrong).click();
    const verdict = await headline(page, /^(Right|Not this time)\.$/);
    await says(page.locator(".lead"), /\w+ \w+/);
    if (verdict === "Right.") return wrong;
    await button(page, "Back to the question").click();
    await headline(page, new RegExp(`^${step.ask.replace(/[.?*+()]/g, "\\$&")}$`));
  }
  return assert.fail(`no answer to “${step.ask}” is right`);
}

const LESSONS = file("lessons/collection").groups.flatMap((group) => group.lessons);
const hasTasks = (id) => file(`lessons/${id}`).steps.some((step) => step.tasks);

test("a lesson can be played from its start to its end, with wrong and with right answers", async (t) => {
  const page = await visit(t, { address: "?page=lessons" });
  assert(LESSONS.length >= 19);
  // heard.test.mjs finishes the core path, and native tests check the answers of all lessons.
  const lessons = IS_QUICK ? [LESSONS.find(hasTasks), LESSONS.find((id) => !hasTasks(id))] : LESSONS;
  let [wrong, done] = [0, 0];
  for (const id of lessons) {
    await page.locator("#go-on").waitFor();
    if (await page.locator(`[data-lesson="${id}"]`).isHidden()) await page.getByText("Going deeper").click();
    await page.locator(`[data-lesson="${id}"]`).click();
    const { title, steps } = file(`lessons/${id}`);
    // The summary has a page of its own after a question or a task.
    if (steps.at(-1).ask || steps.at(-1).tasks) steps.push({});
    for (const [place, step] of steps.entries()) {
      await says(page.locator(".where"), new RegExp(`${place + 1} of ${steps.length}`));
      if (step.ask) wrong += await answer(page, step);
      else if (step.challenges) await page.locator(".choices button").nth(step.challenges.length - 1).waitFor();
      await next(page).click();
    }
    // Its tasks were skipped.
    if (steps.some((step) => step.tasks)) await says(page.locator(`[data-lesson="${id}"]`), /Not done yet/);
    else done += await page.locator(`[data-lesson="${id}"] .done`).waitFor().then(() => 1);
    assert((await page.locator(`[data-lesson="${id}"]`).innerText()).includes(title));
  }
  assert(wrong > (IS_QUICK ? 0 : lessons.length), `${wrong} wrong answers`);
  // The browser keeps the progress.
  await page.reload();
  await choose(page, "Lessons");
  await page.locator(".stop.done").first().waitFor();
  assert.equal(await page.locator(".stop.done").count(), done);
  await assertAccessible(page);
  assertQuiet(page);
});

test("a question is answered with a node, a moment, a command or several nodes in order", async (t) => {
  const page = await visit(t);
  const steps = LESSONS.flatMap((id) => file(`lessons/${id}`).steps.map((step, index) => ({ step, address: `?lesson=${id}&part=${index + 1}` })));
  for (const kind of ["node", "moment", "command", "nodes"]) {
    const { step, address } = steps.find(({ step }) => step.answer === kind || step.answer?.[kind]);
    await go(page, address);
    await answer(page, step);
  }
  assertQuiet(page);
});

test("Learn opens on the core path with one button, and folds the other lessons", async (t) => {
  const page = await visit(t, { address: "?page=lessons" });
  const [core, ...deeper] = file("lessons/collection").groups.map((group) => group.lessons);
  const shown = () => page.locator("[data-lesson]:visible").evaluateAll((all) => all.map((lesson) => lesson.dataset.lesson));
  await headline(page, /^The core path$/);
  assert.deepEqual(await shown(), core);
  assert.deepEqual(await page.locator("main .button").allInnerTexts(), [`Start: ${file(`lessons/${core[0]}`).title}`]);
  await page.getByText("Going deeper").click();
  assert.deepEqual(await shown(), [core, ...deeper].flat());
  assertQuiet(page);
});

test("a skipped task and a watched solution come back, a wrong answer does not, and the lesson reports its end each time", async (t) => {
  const run = { scenario: "raft-first-run", opens_at_ms: 2000 };
  const choice = (text, right) => ({ text, right, reveal: "A leader is there." });
  const question = {
    ...run, text: "Five nodes.", ask: "How many lead?", until: { leader: "any" },
    answer: [choice("One", { leader: "any" }), choice("None", { not: { leader: "any" } })],
  };
  const task = { ...run, text: "Crash one.", tasks: [{ text: "Crash a node", done: { crashes: 1 } }], solution: [{ do: "crash", node: "leader" }] };
  const lesson = { version: 1, id: "own", title: "Own", summary: "Who leads?", minutes: 2, steps: [question, question, task, { text: "The end." }] };
  const course = JSON.stringify({ version: 1, title: "Week 1", groups: [{ title: "Lessons", lessons: [lesson] }] });
  const page = await openPage(t, { address: "?page=lessons", viewport: { width: 390, height: 844 } });
  await page.locator("#go-on").waitFor();
  await page.locator("input[type=file]").setInputFiles({ name: "course.json", mimeType: "application/json", buffer: Buffer.from(course) });
  await page.evaluate(() => {
    window.results = [];
    addEventListener("playground-result", ({ detail }) => window.results.push(detail));
  });
  const reply = async (text, verdict) => {
    await button(page, text).click();
    await headline(page, verdict);
    await next(page).click();
  };
  await page.locator("[data-lesson=own]").click();
  await reply("None", /^Not this time/);
  await reply("One", /^Right/);
  await button(page, "Skip this step").click();
  await page.getByText("Not done yet: try step 3 again.").waitFor();
  await button(page, "Finish the lesson").click();
  await says(page.locator("[data-lesson=own]"), /Not done yet: try step 3 again/);

  await button(page, "Try again: Own").click();
  await says(page.locator(".where"), /3 of 4/);
  await button(page, "Show me the solution").click();
  await button(page, "Play").click();
  await skipUntil(page, async () => assert(await page.locator(".tasks .done").isVisible()));
  await next(page).click();
  await button(page, "Try step 3 again").click();
  await button(page, "Crash").click();
  await node(page, 0).click();
  await headline(page, /^Done/);
  await next(page).click();
  await button(page, "Finish the lesson").click();
  await page.locator("[data-lesson=own] .done").waitFor();
  assert.deepEqual(await page.evaluate(() => window.results), [false, true].map((done) => ({ kind: "lesson", id: "own", done })));
  assertQuiet(page);
});

test("a solved challenge leads to the next one, except in a frame", async (t) => {
  const ids = file("lessons/collection").challenges.flatMap((group) => group.challenges);
  const following = ids[ids.indexOf("unseat-a-leader") + 1];
  const address = `challenge=unseat-a-leader${solution("unseat-a-leader")}`;
  const [page, frame] = [await visit(t, { address: `?${address}` }), await openPage(t, { address: `?view=embed&${address}` })];
  await button(page, `Next challenge: ${file(`challenges/${following}`).title}`).click();
  await page.waitForURL(new RegExp(`challenge=${following}`));
  await headline(frame, /^Solved/);
  assert.equal(await frame.locator("#next-challenge").count(), 0);
  assertQuiet(page);
});

test("the summary of the core path prints on one A4 page, and the long form is one click away", async (t) => {
  const page = await visit(t, { address: "?page=remember" });
  const groups = file("lessons/collection").groups.map((group) => group.lessons.flatMap((id) => file(`lessons/${id}`).remember));
  const statements = () => page.locator(".sheet dt + dd:visible").allInnerTexts();
  const sheets = async () => (await page.pdf({ format: "A4", margin: { top: "15mm", right: "15mm", bottom: "15mm", left: "15mm" } }))
    .toString("latin1").match(/\/Type \/Page\b/g).length;
  await page.locator(".one-page").waitFor();
  assert.deepEqual(await statements(), groups[0].map(({ statement }) => statement));
  assert.equal(await sheets(), 1);
  await page.getByText("All lessons, with sources").click();
  assert.deepEqual(await statements(), groups.flat().map(({ statement }) => statement));
  assert((await sheets()) > 1);
  assertQuiet(page);
});

test("the back button leads from another view to the run, and keeps the answer of a lesson", async (t) => {
  const page = await visit(t);
  const shown = () => drawn(page).then(() => page.locator(".page").getAttribute("data-hash"));
  await choose(page, "Lessons");
  await choose(page, "Playground");
  await page.keyboard.press("c");
  await page.keyboard.press(".");
  await nodes(page, /crashed/).waitFor();
  const left = await shown();
  for (const view of ["#compare", "#clients"]) {
    await button(page, "More").click();
    await page.locator(view).click();
    await page.locator(".lanes").or(button(page, "Show the nodes")).waitFor();
    await page.goBack();
    await nodes(page, /crashed/).waitFor();
    assert.equal(await shown(), left);
  }
  await go(page, "?lesson=electing-a-leader");
  await node(page, 1).click();
  await headline(page, /^(Right|Not this time)\.$/);
  await button(page, /^(Diagram|History)$/).click();
  await page.waitForURL(/screen=history/);
  await page.goBack();
  await headline(page, /^(Right|Not this time)\.$/);
  assertQuiet(page);
});

test("Check stays under Explore, and examines the run of Play even after a lesson", async (t) => {
  const page = await visit(t, { address: "?scenario=paxos-duel" });
  await choose(page, "Lessons");
  await page.locator("#go-on").click();
  await next(page).waitFor();
  await choose(page, "Scenarios");
  await anchor(page, "Check").click();
  await says(page.locator("#check-subject"), /Paxos/);
  await page.keyboard.press("Escape");
  assert.deepEqual(await page.locator("header [aria-current]").allInnerTexts(), ["Explore", "Scenarios"]);
  await choose(page, "Playground");
  await headline(page, /duel/i);
  assertQuiet(page);
});

test("time stands still until the learner has answered, and each step has an address", async (t) => {
  const page = await visit(t, { address: "?lesson=electing-a-leader" });
  await page.locator(".where").waitFor();
  assert.equal(await button(page, "Play").count(), 0);
  await assertAccessible(page);
  await node(page, 1).click();
  await headline(page, /^(Right|Not this time)\.$/);
  await next(page).click();
  await says(page.locator(".where"), /2 of/);
  const { search } = new URL(page.url());
  await visit(t, { address: search });
  await says(page.locator(".where"), /2 of/);
  assertQuiet(page);
});

test("tasks tick themselves when they are done", async (t) => {
  const page = await visit(t, { address: "?page=lessons" });
  const lesson = {
    version: 1, id: "own", title: "My own lesson", summary: "Who leads after a crash?", minutes: 2,
    steps: [{
      text: "Five nodes follow a leader.", scenario: "raft-first-run", opens_at_ms: 2000,
      tasks: [{ text: "Crash the leader", done: { crashes: 1 } }, { text: "Another node leads", done: { all: [{ crashes: 1 }, { leader: "any" }] } }],
      solution: [{ do: "crash", node: "leader" }],
    }],
  };
  await page.locator("[data-lesson]").first().waitFor();
  const upload = (text) => page.locator("input[type=file]").setInputFiles({ name: "own.json", mimeType: "application/json", buffer: Buffer.from(text) });
  await upload(JSON.stringify({ ...lesson, minutes: "two" }));
  await refused(page, /minutes/);
  await upload(JSON.stringify(lesson));
  await headline(page, /^Your turn\.$/);
  await button(page, "Crash").click();
  await nodes(page, /, leader/).first().click();
  await speed(page, "Real time");
  await button(page, "Play").click();
  await fastForward(page, headline(page, /^Done\./));
  assert.equal(await page.locator(".tasks .done").count(), 2);
  assertQuiet(page);
});

test("a challenge refuses what it does not allow, and says why a run has missed its goal", async (t) => {
  const page = await visit(t, { address: "?challenge=nobody-leads" });
  await headline(page, /^No leader/);
  await page.keyboard.press("c");
  await drawn(page);
  assert.equal(await nodes(page, /crashed/).count(), 0);
  await button(page, "Slow down").click();
  await node(page, 0).click();
  await says(page.locator(".limits"), /interventions: 1 of/);
  await button(page, "Claim that it cannot be done").click();
  await says(page.locator(".reasons"), /It can be done/);
  // A run that ends without the goal gets a verdict, too.
  await speed(page, "10 times faster");
  await button(page, "Play").click();
  await fastForward(page, says(page.locator(".reasons"), /^The goal is not reached/));
  // Whoever opens its link sees why, too.
  await page.waitForURL(/challenge=nobody-leads#v2\./);
  await addressed(page);
  await page.reload();
  await says(page.locator(".reasons"), /^The goal is not reached/);
  assertQuiet(page);
});

test("the link to a challenge opens the run of the one who shares it", async (t) => {
  const page = await visit(t, { address: "?challenge=winner-of-term-4" });
  const moment = () => page.locator(".page").getAttribute("data-event");
  const share = async () => {
    await choose(page, "Share");
    const link = await page.getByLabel("Link").inputValue();
    assert.match(await page.getByLabel("For course notes and slides").inputValue(), / link="\?challenge=winner-of-term-4">/);
    await page.keyboard.press("Escape");
    return link;
  };
  await headline(page, /^Who can win term 4/);
  await node(page, 1).click();
  await button(page, /^Let its Election timer fire/).click();
  // What was done so far survives a reload.
  const begun = await openPage(t, { url: await share() });
  await headline(begun, /^Who can win term 4/);
  const pace = (page) => page.getByLabel("Speed", { exact: true }).inputValue();
  assert.equal(await pace(begun), await pace(page));
  assert.equal(await moment(), await begun.locator(".page").getAttribute("data-event"));
  await button(begun, "Let all arrive").click();
  await headline(begun, /^Solved\.$/);
  assert.deepEqual(await solvedChallenges(begun), [], "someone else has made the first move");

  // The learner's own moves count, also from an address.
  const own = page.url();
  await page.goto("about:blank");
  await page.goto(own);
  await button(page, "Let all arrive").click();
  await headline(page, /^Solved\.$/);
  assert.deepEqual(await solvedChallenges(page), ["winner-of-term-4"]);
  const solved = await share();
  assert.equal(JSON.parse(runCli("grade", "www/challenges/winner-of-term-4.json", solved)).met, true);
  // The solution remains what is shared while its author looks back.
  for (let step = 0; step < 5; step += 1) await page.keyboard.press(",");
  await drawn(page);
  assert.equal(await share(), solved);
  await page.reload();
  await headline(page, /^Solved\.$/);

  const address = solved.slice(solved.indexOf("?"));
  await go(begun, address.split("&task=")[0].slice(0, -30));
  await headline(begun, /^Who can win term 4/);
  await refused(begun, /link/);
  await go(begun, address);
  await headline(begun, /^Solved\.$/);
  for (const each of [page, begun]) assertQuiet(each);
});

test("a move without an effect does not claim that the run has ended", async (t) => {
  const page = await visit(t, { address: "?challenge=confirmed-and-then-removed" });
  await button(page, "Let all arrive").evaluate((own) => [own.click(), own.click()]);
  await refused(page, /^That has no effect/);
  await says(page.locator(".dead-end"), /a majority will keep it/);
});

test("a double click counts once, and a node's panel draws its log as the stage does", async (t) => {
  const page = await visit(t, { address: "?challenge=confirmed-and-then-removed" });
  await button(page, "Let all arrive").dblclick();
  await says(page.locator(".dead-end"), /a majority will keep it/);
  assert.equal(await page.locator(".notice").count(), 0);
  await inspect(page, 1);
  await page.locator(".newest").waitFor();
  assert.deepEqual(await page.locator(".newest .unheard").allTextContents(), ["one", "two"]);
});

test("a double click does not skip a question, a step or a slide", async (t) => {
  const page = await openPage(t, { address: "?set=week.json&student=ada" });
  for (const [address, next, counter] of [
    ["?set=week.json&student=ada", "#next-question", ".where:has(+ h1)"],
    ["?lesson=why-consensus", "#next-step", ".where"],
    ["?deck=decks/consensus.json", ".deck [aria-live] + button", ".deck"],
  ]) {
    await go(page, address);
    await says(page.locator(counter), /\b1 of/);
    await page.locator(next).click();
    await says(page.locator(counter), /\b2 of/);
    // The second click of a double click lands on the button for the following step.
    await page.locator(next).hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await drawn(page);
    assert.match(await page.locator(counter).innerText(), /\b2 of/, address);
  }
});

test("on a phone, an opened inbox, the verdict and the reply are in sight", async (t) => {
  const page = await visit(t, { address: "?challenge=confirmed-and-then-removed", viewport: { width: 390, height: 740 } });
  const inSight = (locator) => eventually(async () => assert(await locator.evaluate((own) => {
    const { x, y, width, height } = own.getBoundingClientRect();
    return own.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  })));
  const list = (to) => page.locator(`.tray[aria-label*=n${to}]`);
  const letter = (to, kind) => list(to).getByRole("button", { name: new RegExp(`^Deliver ${kind}\\b`) }).first();
  const openInbox = async (to) => {
    await button(page, new RegExp(`Show all messages that wait for n${to}`)).first().click();
    await list(to).waitFor();
  };
  const deliver = async (to, ...kinds) => {
    await openInbox(to);
    for (const kind of kinds) await letter(to, kind).click().then(() => drawn(page));
  };
  // The hints make the page scroll.
  for (let hint = 0; hint < 3; hint += 1) await button(page, /hint/).click().then(() => drawn(page));
  await openInbox(1);
  await inSight(letter(1, "AppendEntries “two"));
  await button(list(1), /^Send it twice/).first().click();
  await eventually(async () => assert.equal(await list(1).locator(".letter").count(), 3));
  await list(1).locator(".letter").last().scrollIntoViewIfNeeded();
  await inSight(list(1).locator(".letter").last());
  for (const name of ["one", "two"]) await letter(1, `AppendEntries “${name}`).click().then(() => drawn(page));
  await deliver(0, "AppendEntriesResponse", "AppendEntriesResponse");
  await deliver(1, "AppendEntries “one");
  await node(page, 1).click();
  await button(page, /^Let its Election timer fire/).click();
  await openInbox(2);
  await inSight(letter(2, "RequestVote"));
  await letter(2, "RequestVote").click();
  await page.getByRole("button", { name: /^Deliver RequestVoteResponse/ }).press("Enter");
  await headline(page, /^Solved/);
  await list(2).waitFor({ state: "detached" });
  await drawn(page);
  await inSight(page.locator("h1"));
  await says(page.locator(".key"), /AE: AppendEntries/);
  const rule = button(page, /^A follower removes entries only/);
  await rule.evaluate((own) => own.scrollIntoView());
  await rule.click();
  await inSight(page.locator(".say b", { hasText: /^Yes/ }));
  await page.reload();
  await says(page.locator(".say b"), /^Yes/);
});

test("solving a challenge closes the open inbox", async (t) => {
  const page = await visit(t, { address: "?challenge=two-nodes-decide-alone" });
  const deliver = async (pattern) => {
    await page.getByRole("button", { name: pattern }).last().click();
    await drawn(page);
  };
  for (const step of [/^Deliver Prepare from n0 to n1/, /^Deliver Prepare from n2 to n1/, /^Deliver Promise.* to n0/]) await deliver(step);
  await button(page, /Show all messages that wait for n2/).first().click();
  await page.locator(".tray").waitFor();
  await deliver(/^Deliver Promise.* to n2/);
  await headline(page, /^Solved/);
  await page.locator(".tray").waitFor({ state: "detached" });
});

test("a node that has fallen behind still has the end of its log in its panel", async (t) => {
  const page = await visit(t);
  await actOn(page, 0, "Pause it");
  await inspect(page, 0);
  await speed(page, "Real time");
  await page.locator("#play").click();
  const lag = page.locator(".lane", { has: node(page, 0) }).locator(".role").getByText(/^\d{2,} behind$/);
  await skipUntil(page, async () => assert(await lag.isVisible()));
  assert.equal(await page.locator(".newest .cell").count(), 6);
});

test("a run at its event limit says that it has ended", async (t) => {
  const page = await visit(t);
  await openFile(page, JSON.stringify({ version: 1, protocol: "raft", nodes: 3, network: { model: "synchronous" }, stop: { events: 40 } }));
  await nodes(page, /^n2/).waitFor();
  await speed(page, "Real time");
  await page.locator("#play").click();
  await reaches(page, 40);
  await actOn(page, 0, "Crash it");
  await refused(page, /^The run has ended/);
});

test("after a mistake, a challenge goes back to where it can still be won, and can be solved twice", async (t) => {
  const page = await visit(t, { address: "?challenge=winner-of-term-4" });
  const back = button(page, "Can I still win?");
  await headline(page, /^Who can win term 4/);
  assert.equal(await back.count(), 0);
  await page.keyboard.press("c");
  await refused(page, /does not allow that: crash/);
  // The wrong node begins an election.
  await node(page, 2).click();
  await button(page, /^Let its Election timer fire/).click();
  await button(page, "Let all arrive").click();
  await says(page.locator(".dead-end"), /n1 is already a follower in term 4/);
  await button(page, "Go back to where I can still win").click();
  // Unlike a passing remark, this stays until it is closed.
  await refused(page, /The run went back/);
  await node(page, 1).click();
  await button(page, /^Let its Election timer fire/).click();
  await back.click();
  await says(page.locator(".notice"), /^Yes/);
  await button(page, "Let all arrive").click();
  await headline(page, /^Solved\.$/);
  await button(page, "Start again").click();
  await headline(page, /^Who can win term 4/);
  await node(page, 1).click();
  await button(page, /^Let its Election timer fire/).click();
  await button(page, "Let all arrive").click();
  await headline(page, /^Solved\.$/);
  assertQuiet(page);
});

test("the claim that a challenge is impossible is examined by the checker", async (t) => {
  const impossible = file("lessons/collection").challenges.flatMap((group) => group.challenges).find((id) => file(`challenges/${id}`).impossible);
  const page = await visit(t, { address: `?challenge=${impossible}` });
  await button(page, "Claim that it cannot be done").click();
  await button(page, file(`challenges/${impossible}`).why[0].text).click();
  await headline(page, /^Solved\.$/);
  await button(page, "Get the link to hand it in").click();
  const link = await page.getByRole("dialog").getByRole("textbox").first().inputValue();
  assert.match(link, /&impossible$/);
  await page.keyboard.press("Escape");
  await page.locator("#again").click();
  await page.locator("#open-solved").click();
  await headline(page, /^Solved\.$/);
  assert.deepEqual(await solvedChallenges(page), [impossible]);
  assertQuiet(page);
  // The lecturer marks it, and looks at what was handed in.
  const lecturer = await visit(t, { address: "?page=lessons" });
  const table = { name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(`Ada,${link}\n`) };
  await lecturer.locator("input[type=file]").setInputFiles(table);
  await says(lecturer.locator(".lead"), /^1 of 1 have solved it/);
  const opened = lecturer.waitForEvent("popup");
  await lecturer.getByRole("link", { name: "Ada" }).click();
  await headline(await opened, /^Solved\.$/);
  assert.deepEqual(await solvedChallenges(lecturer), []);
  await says((await opened).locator("#foreign-run"), /not saved as your own/);
  assertQuiet(lecturer);
});

test("a lecturer opens the links of a class, and sees who has solved the challenge", async (t) => {
  const page = await visit(t, { address: "?page=lessons" });
  await page.locator("[data-lesson]").first().waitFor();
  const table = (rows) => ({ name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(`Name;Link\n${rows}`) });
  const upload = (rows) => page.locator("input[type=file]").setInputFiles(table(rows));
  await upload("Ada;#v2.damaged\n");
  await says(page.locator("#marks-doubt"), /^The links do not show which challenge this is/);
  await upload(`Ada;${solution("unseat-a-leader")}\nGrace;\n"Lin";https://example.org/${solution("one-slow-node")}\n`);
  await headline(page, /^Unseat a leader/);
  await says(page.locator(".lead"), /^1 of 3 have solved it/);
  await says(page.locator(".marks"), /Ada\s+yes\s+Grace\s+no\s+there is no link to a run\s+Lin\s+no\s+The run does not belong to the challenge/);
  await assertAccessible(page);
  const saved = page.waitForEvent("download");
  await button(page, "Save as a table (CSV)").click();
  assert.match(readFileSync(await (await saved).path(), "utf8"), /^\uFEFF"Name";"Solved";"Why not";"Notes"\r\n"Ada";"yes";"";""\r\n"Grace";"no";"there is no link/);
  await go(page, await page.getByRole("link", { name: "Ada" }).evaluate(({ search, hash }) => search + hash));
  await headline(page, /^Solved\.$/);
  await choose(page, "Lessons");
  await page.locator("[data-lesson]").first().waitFor();
  // A challenge of the lecturer's own.
  const own = JSON.stringify({ ...file("challenges/unseat-a-leader"), id: "own", title: "My own challenge" });
  await page.locator("input[type=file]").setInputFiles({ name: "own.json", mimeType: "application/json", buffer: Buffer.from(own) });
  await headline(page, /^My own challenge/);
  await choose(page, "Lessons");
  await upload(`Ada;${solution("unseat-a-leader")}\n`);
  await says(page.locator(".lead"), /^1 of 1 have solved it/);
  await headline(page, /^My own challenge/);
  assertQuiet(page);
});
