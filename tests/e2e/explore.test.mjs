// Ways to look closer at a run: a node, a message, the history, the guarantees, the events, the branches.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import {
  actions, actOn, addressed, assertAccessible, assertQuiet, button, choose, clickInPicture, details, drawn, eventually, fingers, goTo,
  runCli, headline, inspect, leaders, lists, moment, node, nodes, open, openScenario, playUntil, press, reaches, record, says, setUp, speed,
  until,
} from "./lib.mjs";
import { skipUntil, skipUntilSays } from "./playing.mjs";
import { describeVisits, go, OPENING } from "./shared-page.mjs";

const stage = await setUp();
after(() => stage.tearDown());

describeVisits("a closer look at a run", stage, {}, (visit) => {
  visit("a node shows its disk and its memory, and its menu acts on it and on its links", OPENING, async (page) => {
    const act = (...names) => actOn(page, 1, ...names);
    await inspect(page, 1);
    for (const name of [/^Last event/, /^On its disk/, /^In its memory/]) await details(page).getByRole("heading", { name }).waitFor();
    await act("Crash it");
    await nodes(page, /^n1, crashed/).waitFor();
    await details(page).getByText("It has crashed, and its memory is lost.").waitFor();
    await act("Restart it");
    await act("Its links", "Slow it down");
    await nodes(page, /^n1, .*\+200 ms/).waitFor();
    await act("Its links", "Link to n3", "Cut n3 → n1");
    await act("Its links", "Link to n3");
    assert.deepEqual(await button(actions(page), /^Cut/).allInnerTexts(), ["Cut n1 → n3"]);
    await assertAccessible(page);
    await button(actions(page), "Mend it").click();

    // A drag from the top of the ring to its bottom partitions it.
    const boxes = await Promise.all([0, 1, 2, 3, 4].map((id) => node(page, id).boundingBox()));
    const x = Math.min(...boxes.map((box) => box.x + box.width)) + 6;
    await page.mouse.move(x, boxes[0].y - 4);
    await page.mouse.down();
    await page.mouse.move(x, boxes[4].y + boxes[4].height, { steps: 4 });
    await page.mouse.up();
    await page.getByText("no message passes").first().waitFor();
  });

  visit("from the perspective of one node, a crashed node looks like a slow one", OPENING, async (page) => {
    await inspect(page, 1);
    await button(details(page), "See only what it knows").click();
    await headline(page, /^This is all that n1 can know/);
    const others = () => nodes(page, /^n[034],/).evaluateAll((all) => all.map((it) => it.ariaLabel));
    const before = await others();
    for (const label of before) assert.match(label, /ago/);
    await actOn(page, 3, "Crash it");
    await drawn(page);
    assert.deepEqual(await others(), before, "a crash is not visible");
    // A shared link keeps the perspective.
    await button(page, "Share").click();
    const address = new URL(await page.getByLabel("Link").inputValue()).hash;
    await press(page, "Escape");
    await go(page, OPENING);
    await go(page, address);
    await headline(page, /^This is all that n1 can know/);
    await button(page, "See everything again").click();
    await nodes(page, /^n3, crashed/).waitFor();
  });

  visit("a click on a link or a message opens its actions", OPENING, async (page) => {
    assert(await clickInPicture(page, /^Link between/));
    await button(actions(page), "Slow it down").click();
    await says(page.locator(".lead"), /The link n\d ↔ n\d is slow/);
    // A search of the picture is slow, so it begins only when the run has sent messages.
    await go(page, `${OPENING}#details=messages`);
    const drops = details(page).getByRole("button", { name: /^Drop it/ });
    while ((await drops.count()) < 3) await press(page, ".");
    await button(details(page), "Close").click();
    const message = /n\d → n\d$/;
    for (let i = 0; i < 20 && !(await clickInPicture(page, message)); i += 1) await press(page, ".");
    await button(actions(page), "Drop it").click();
    await headline(page, /is dropped/);
    // The same for all messages, by keyboard. The focus stays in the list.
    await openScenario(page, "raft-first-run");
    await choose(page, "Messages in flight");
    while ((await drops.count()) < 3) await press(page, ".");
    await drops.first().focus();
    for (let left = (await drops.count()) - 1; left >= 0; left -= 1) {
      await page.keyboard.press("Enter");
      await eventually(async () => assert.equal(await drops.count(), left));
      if (left > 0) await until(page, () => document.activeElement.closest("aside ul"));
    }
  });

  visit("the guarantees of a broken variant name the one that is violated, and the headline shows it", "?scenario=raft-commit-older-term", async (page) => {
    await page.getByText(/The correct rule is: .*§5\.4\.2/s).waitFor();
    await playUntil(page, "a guarantee is broken");
    await page.getByText(/^Broken: /).first().waitFor();
    await choose(page, "Guarantees");
    await says(details(page), /Leader Completeness\s+violated/);
    await details(page).getByRole("button", { name: /^Leader Completeness: go to event/ }).click();
    await drawn(page);
    await button(page, "Play the same steps with the rule restored").click();
    await headline(page, /^The same steps with the rule/);
    await until(page, () => !document.querySelector(".broken-guarantee"));
  });

  visit("the events are found by a word or by a command, and have the same numbers everywhere", OPENING, async (page) => {
    await press(page, "c");
    const event = 4000;
    await goTo(page, event);
    await choose(page, "Events");
    const list = details(page).getByRole("listitem").getByRole("button");
    const present = details(page).locator("[aria-current]");
    await says(present, new RegExp(`^${event - 1}\\b`));
    assert((await list.count()) < 100, "only the visible lines are rendered");
    const results = /\w+ is (committed|elected): | (yes|no):| for \w+$/g;
    const words = (await present.innerText()).split("\n").at(-1).replace(results, "").trim();
    await addressed(page);
    const [link] = new URL(page.url()).hash.split("&");
    const explained = runCli("explain", link, "--event", String(event - 1)).trim().split("\n").at(-1);
    // The list shows a message as "n1 → n3 Vote".
    for (const word of words.split(/[ →]+/)) assert(explained.includes(word), `${explained} is ${words}`);
    const search = details(page).getByRole("searchbox");
    await search.fill("crashes");
    await eventually(async () => assert.equal(await list.count(), 1));
    // A command has the same name in the lists and in the events.
    const command = (await lists(page))[0][0];
    await search.fill(command);
    await says(list.first(), new RegExp(`\\b${command}\\b`));
    await list.first().click();
    assert((await moment(page)).event < event);
  });

  visit("the events can be read while the run plays, and Escape closes them", `${OPENING}#details=events`, async (page) => {
    const body = details(page).getByRole("region");
    const top = () => body.evaluate((body) => body.scrollTop);
    await speed(page, "Real time");
    const playPast = (event) => skipUntil(page, async () => assert((await moment(page)).event > event), 100);
    const { event } = await moment(page);
    // The list follows the run, until the visitor scrolls back.
    const followed = await top();
    await button(page, "Play").click();
    await playPast(event + 60);
    // Yew scrolls in an effect, which it postpones after a slow render.
    await eventually(async () => assert((await top()) > followed));
    await body.evaluate((body) => body.scrollTo(0, 240));
    await drawn(page);
    await playPast((await moment(page)).event + 60);
    assert.equal(await top(), 240);
    await button(page, "Pause").click();
    await press(page, "Escape");
    assert.equal(await details(page).count(), 0);
  });

  visit("the scrubber goes back in time, and a change there begins a branch", OPENING, async (page) => {
    const first = await moment(page);
    const scrubber = page.getByRole("slider");
    const box = await scrubber.boundingBox();
    await page.mouse.click(box.x + box.width * 0.3, box.y + box.height / 2);
    await until(page, (event) => Number(document.querySelector("[data-event]").dataset.event) < event, first.event);
    await page.evaluate(() => document.activeElement.blur());
    await press(page, "c");
    await nodes(page, /crashed/).waitFor();
    await choose(page, "Branches");
    const dialog = page.getByRole("dialog", { name: "Branches" });
    await dialog.getByRole("button", { name: /^branch 1.*Crash n/ }).waitFor();
    await dialog.getByRole("button", { name: /^original run/ }).click();
    await press(page, "End");
    await leaders(page);
    assert.equal(await nodes(page, /crashed/).count(), 0);
  });

  visit("the history says how a command was committed, names the rule in the paper, and can be zoomed", OPENING, async (page) => {
    await playUntil(page, "one more command is committed");
    const there = await moment(page);
    await choose(page, "Diagram");
    assert.equal(await button(page, "Rounds").getAttribute("aria-pressed"), "true");
    await button(page, "Show earlier rounds").waitFor();
    await button(page, "Time").click();
    await button(page, "What led here?").click();
    await headline(page, /^How \w+ was committed: after \d+ ms, n\d knew that (three|four|five) of five had stored it/);
    await page.getByText(/^committed up to index \d+, an entry of term \d+$/).waitFor();
    await press(page, ",", 3);
    await page.getByRole("button", { name: /^Go there/ }).click();
    await reaches(page, there.event);
    // The wheel and two fingers zoom the diagram, not the page.
    const diagram = page.getByRole("img", { name: /What each node has sent and received/ });
    await diagram.hover();
    await eventually(async () => {
      await page.mouse.wheel(0, 400);
      assert(await button(page, "Zoom in").isVisible());
    });
    const touch = await fingers(page);
    const box = await diagram.boundingBox();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    for (let i = 0; i < 9 && !(await button(page, "Zoom out").isVisible()); i += 1) {
      await touch("touchStart", [x - 10, y], [x + 10, y]);
      for (const far of [20, 50, 90]) await touch("touchMove", [x - far, y], [x + far, y]);
      await touch("touchEnd");
      await drawn(page);
    }
    await button(page, "Zoom out").waitFor();
    assert.equal(await page.evaluate(() => visualViewport.scale), 1);
    await diagram.focus();
    await page.keyboard.press("PageUp");
    await button(page, "Follow the run").click();
    await button(page, "Back to now").click();
    await diagram.waitFor({ state: "detached" });
  });

  visit("the history gives the logical clocks of an event that is chosen by keyboard", "?scenario=causal-reply#screen=history&explain=1", async (page) => {
    await page.getByLabel("Clocks", { exact: true }).selectOption("Vector");
    await headline(page, /^Vector clocks \[n0, n1, n2\]$/);
    const reading = page.locator(".clock-reading").getByRole("status");
    await says(reading, /^Event 1: .* Lamport clock 1, vector clock \[n0:\s0, n1:\s0, n2:\s0\]\. Its causal past is empty\.$/);
    await button(page, "Next event").focus();
    await press(page, "Enter");
    await says(reading, /^Event 2: /);
    // Only a broadcast counts.
    await press(page, "Enter");
    await says(reading, /^Event 3: .* vector clock \[n0:\s1, n1:\s0, n2:\s0\]/);
    await assertAccessible(page);
    await page.getByLabel("Clocks", { exact: true }).selectOption("none");
    await headline(page, /^Who told whom/);
  });

  visit("the clients see their own operations only, and a history of another system is judged in the same way", OPENING, async (page) => {
    const { event } = await moment(page);
    await choose(page, "Clients");
    await headline(page, /^To the clients, it looks like one copy/);
    const operations = page.getByRole("list", { name: /^The operations/ }).getByRole("listitem");
    // The page first has to measure for how many operations there is room.
    await eventually(async () => assert.match(await operations.first().textContent(), /^Client B: B1 at position 2$/));
    assert.equal(await node(page, 0).count(), 0);
    await assertAccessible(page);
    const openHistory = (text) => {
      const file = { name: "own.jsonl", mimeType: "text/plain", buffer: Buffer.from(text) };
      return page.locator("input[type=file]").setInputFiles(file);
    };
    await openHistory(runCli("history", "www/scenarios/bugs/raft-lease-ignores-drift.json"));
    await headline(page, /^Process 65537 read nothing after process 65536 had written new/);
    await button(page, "Back to the run").click();
    await button(page, "Show the nodes").click();
    await node(page, 0).waitFor();
    assert.equal((await moment(page)).event, event);
  });

  visit("the network is divided into groups, and rows of one group stand together", `${OPENING}#dialog=partition`, async (page) => {
    const dialog = page.getByRole("dialog", { name: "Partition the network" });
    for (const [id, group] of ["A", "B", "A", "B", "A"].entries()) {
      await dialog.getByRole("group", { name: `Group of n${id}` }).getByText(group, { exact: true }).click();
    }
    await button(dialog, "Partition it").click();
    const wall = page.locator(".wall");
    await wall.first().waitFor();
    assert.equal(await wall.count(), 1);
    const { y } = await wall.boundingBox();
    const above = [];
    for (const id of [0, 1, 2, 3, 4]) if ((await node(page, id).boundingBox()).y < y) above.push(id);
    assert([[0, 2, 4], [1, 3]].some((group) => group.join() === above.join()), `above: ${above}`);
  });

  visit("a run that has ended can be played again", "?scenario=raft-no-quorum", async (page) => {
    await speed(page, "10 times faster");
    await button(page, "Play").click();
    const again = button(page, "Play again from the start");
    const playToEnd = () => skipUntil(page, async () => assert.equal(await again.count(), 1), 1000);
    await playToEnd();
    const { event } = await moment(page);
    const shown = await record(page);
    await again.click();
    await shown((it) => it.event < event);
    await playToEnd();
  });

  // `tests/integration/presentation/stories.rs` tells it to both of its endings.
  visit("the beginning of Figure 8 of the Raft paper is told by hand in the picture", OPENING, async (page) => {
    const click = (name) => button(page, name).click();
    const timeOut = (id) => actOn(page, id, "Time out now");
    const send = async (id, command) => {
      await node(page, id).click();
      await actions(page).getByRole("textbox").fill(command);
      await click(`Send to n${id}`);
    };
    const shows = (logs) => eventually(async () => assert.deepEqual((await lists(page)).map((log) => log.join()), logs));

    await page.getByRole("switch", { name: "Take over" }).click();
    await click("Start from empty logs");
    await timeOut(0);
    await click("Let all arrive");
    await send(0, "a");
    await actOn(page, 1, "Deliver all to it");
    await actOn(page, 0, "Crash it");
    await click("Drop all");
    await timeOut(4);
    await click("Let all arrive");
    await send(4, "b");
    await actOn(page, 4, "Crash it");
    await click("Drop all");
    await shows(["a", "a", "", "", "b"]);
    await assertAccessible(page);
    assert.equal(await page.locator(".list .cell.confirmed").count(), 0);
  });

  visit("three crashes stop five nodes: the page says why, and offers the smallest change", OPENING, async (page) => {
    const [leader] = await leaders(page);
    const others = [0, 1, 2, 3, 4].filter((id) => id !== leader).slice(0, 3);
    for (const id of others) await actOn(page, id, "Crash it");
    await says(page.locator("#status"), /A quorum is three, but at most two nodes can vote together/);
    await goTo(page, (await moment(page)).event + 150);
    await page.locator("#show-details").click();
    await page.getByText(/commands? waits?(, with a copy for each retry)?$/).first().waitFor();
    await page.getByRole("button", { name: /^Restart n\d$/ }).click();
    await says(page.locator("#status"), /^(?!.*A quorum is three, but)/);
    // With all nodes down, no term 0 is named.
    const running = await nodes(page, /^n\d, (?!crashed)/).evaluateAll((all) => all.map(({ id }) => id.slice(5)));
    for (const id of running) await actOn(page, id, "Crash it");
    await eventually(async () => assert.equal(await nodes(page, /^n\d, crashed/).count(), 5));
    assert.doesNotMatch(await page.locator("main").innerText(), /term 0/);
  });

  visit("a message that the script delivers arrives when its way ends", "?page=scenarios", async (page) => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await button(page, /by protocol$/).click();
    const shown = await record(page);
    await button(page, "A node votes twice in one term").click();
    const opened = await shown(({ title }) => title.startsWith("A node votes twice"));
    await skipUntilSays(page, page.locator("h1"), /^A guarantee is broken/);
    const broken = await shown(({ title }) => title.startsWith("A guarantee is broken"));
    // The next message breaks a guarantee. A frame passes a tenth of a second at most, and the message needs more than two.
    assert(broken.frame - opened.frame > 10, `${broken.frame - opened.frame} frames`);
  });
});

test("on a phone, a swipe that begins on the curve scrolls, and an action shows its result", async () => {
  const page = await open(stage, { reducedMotion: "reduce", viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true });
  const there = await moment(page);
  const touch = await fingers(page);
  const box = await page.getByRole("slider").boundingBox();
  const [x, y] = [box.x + box.width * 0.2, box.y + box.height / 2];
  const swipe = async (points) => {
    await touch("touchStart", [x, y]);
    for (const [dx, dy] of points) await touch("touchMove", [x + dx, y + dy]);
    await touch("touchEnd");
    await drawn(page);
  };
  await swipe([[0, -30], [0, -90], [0, -160]]);
  assert.deepEqual(await moment(page), there);
  await swipe([[20, 0], [50, 0]]);
  assert((await moment(page)).event < there.event);
  await node(page, 1).tap();
  await button(page, "Crash it").tap();
  await nodes(page, /^n1, crashed/).waitFor();
  assert.equal(await details(page).count(), 0);
  assertQuiet(page);
  await page.context().close();
});
