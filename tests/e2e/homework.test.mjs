// Homework from the lecturer's file to the marks: handouts, personal instances and practice sets.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fastForward } from "./clock.mjs";
import { answerSet, CHALLENGE, chooseForm, courseIn, download, navigate, openFile, prepare, saveAs, SET, solve, upload } from "./homework.mjs";
import { assertAccessible, assertQuiet, button, choose, eventually, runCli, headline, node, open, openTab, says, setUp, speed } from "./lib.mjs";

let stage;
const folder = mkdtempSync(join(tmpdir(), "playground-homework-"));
before(async () => (stage = await setUp()));
after(async () => {
  await stage?.tearDown();
  rmSync(folder, { recursive: true });
});

function saved(name, content) {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function begin(page, id, asked = "e-mail address") {
  await page.getByLabel(`Your ${asked}`).fill(id);
  await button(page, "Begin").click();
}

/** Marks a table on the page, on the command line and in JavaScript. Returns the marks, on which all must agree. */
async function markEverywhere(page, file, table) {
  const words = ["grade", saved("file.json", file), "--submissions", saved("class.csv", table)];
  const [marks, csv] = [JSON.parse(runCli(...words, "--json")), runCli(...words, "--csv")];
  await upload(page, table);
  assert.equal((await download(page, "Save as a table (CSV)")).toString(), csv);
  const grade = async ([file, table]) => (await import(new URL("playground.js", document.baseURI).href)).gradeClass(file, table);
  const own = await page.evaluate(grade, [file, table]);
  assert.deepEqual([own.marks, own.csv], [marks, csv]);
  return marks;
}

test("a student solves an instance of the handout, and its link counts for this student only", async () => {
  const file = JSON.stringify(CHALLENGE);
  const lecturer = await prepare(stage, file);
  await says(lecturer.locator(".remark"), /has 6 instances, and your solution meets each of them/);
  await assertAccessible(lecturer);
  const handout = (await saveAs(lecturer, "JSON file")).toString();
  assert.equal(handout, runCli("handout", saved("file.json", file)));
  const html = await saveAs(lecturer, "One HTML file");
  assert.deepEqual(courseIn(html).challenges[0].challenges, [JSON.parse(handout)]);

  const page = await open(stage, { address: "?page=lessons", reducedMotion: "reduce" });
  await upload(page, handout);
  await headline(page, /is personal/);
  await assertAccessible(page);
  // A handout from a file survives a reload, before and after the student has given an ID.
  await page.reload();
  await begin(page, "Zoe\u0308 7");
  await headline(page, /^Unseat/);
  await page.reload();
  await says(page.locator(".lesson").first(), /Zo.+7.*Unseat/is);
  assert.equal(await page.locator("#help").count(), 0);
  await page.locator("#claim").click();
  await page.getByRole("main").getByText("Your teacher judges the claim").waitFor();
  const claim = page.url();
  await page.locator("#again").click();
  await solve(page);
  await page.locator("#hand-in").click();
  await page.getByRole("dialog", { name: "Hand in" }).waitFor();
  assert.equal(await page.locator(".copy").count(), 1);
  const link = await page.locator(".copy input").first().inputValue();

  const marks = await markEverywhere(lecturer, file, `ID,Link\nZOË7,${link}\nbob,${link}\nzoe7,${claim}\n`);
  assert.deepEqual(marks.map(({ status }) => status), ["met", "not-met", "not-met"]);
  assert.match(marks[1].reasons[0].sentence, /belongs to “ZOË7”/);
  assert.equal(marks[2].reasons[0].sentence, "The challenge is possible.");
  const grade = async ([file, link]) =>
    (await import(new URL("playground.js", document.baseURI).href)).grade(file, link, { student: "zoe7" });
  const printed = runCli("grade", join(folder, "file.json"), link, "--student", "zoe7");
  assert.deepEqual(await page.evaluate(grade, [file, link]), JSON.parse(printed));

  // Only a browser without the lecturer's draft takes the HTML file for what it is.
  await navigate(page, "?page=course");
  await openFile(page, html);
  await page.getByText("This is the students’ copy.").waitFor();
  for (const own of [page, lecturer]) {
    assertQuiet(own);
    await own.context().close();
  }
});

test("a practice set keeps its answers over a reload and the back button, and is scored from its link", async () => {
  const file = JSON.stringify(SET);
  const lecturer = await prepare(stage, file);
  await lecturer.getByText("To pass “Week 5”, 2 of 3 answers must be right.").waitFor();
  await chooseForm(lecturer, "Link");
  const page = await open(stage, { url: await lecturer.locator(".copy input").first().inputValue() });
  await begin(page, "s1");
  await page.locator(".answers").waitFor();
  await assertAccessible(page);
  await answerSet(page, runCli("grade", saved("set.json", file), "--solution", "--student", "s1"), { wrong: 1 });
  const link = await page.locator(".copy input").inputValue();
  await page.reload();
  await page.locator("#next-question").click();
  await page.locator(".answers [aria-pressed=true]").first().waitFor();
  assert.equal(page.url(), link);
  for (const away of ["Lessons", "Change the ID"]) {
    await choose(page, away);
    await page.locator("#student").waitFor({ state: "detached" });
    await page.goBack();
    await says(page.locator("#student"), /s1/);
    assert.equal(page.url(), link);
  }

  const marks = await markEverywhere(lecturer, file, `ID,Link\nS1,${link}\ns2,${link}\n`);
  assert.deepEqual(marks.map(({ met, score }) => [met, score]), [[true, { right: 2, of: 3 }], [false, undefined]]);
  await says(lecturer.locator(".solved").first(), /^yes, 2 of 3$/);
  for (const own of [page, lecturer]) {
    assertQuiet(own);
    await own.context().close();
  }
});

test("a practice set keeps each choice, despite quick clicks, a second tab and someone else’s link", async () => {
  const file = saved("set.json", JSON.stringify({ ...SET, questions: ["fifo-deliver"], pass: 1 }));
  const url = stage.host.url + runCli("handout", file, "--link").trim();
  const selected = (tab, count) => eventually(async () => assert.equal(await tab.locator(".answers [aria-pressed=true]").count(), count));
  const page = await open(stage, { url });
  await begin(page, "s1");
  await page.locator(".answers.several").waitFor();
  const other = await openTab(page);
  await page.locator(".answers button").evaluateAll((choices) => choices.slice(0, 2).forEach((choice) => choice.click()));
  for (const tab of [page, other]) await selected(tab, 2);

  // The link has the same ID, so that only its origin tells the answers apart.
  const friend = await open(stage, { url });
  await begin(friend, "s1");
  await friend.locator(".answers button").first().click();
  await selected(friend, 1);
  await other.goto(friend.url());
  await selected(other, 1);
  await other.locator(".answers button").first().click();
  await selected(other, 0);
  await other.goBack();
  await selected(other, 2);
  for (const [id, count] of [["s2", 0], ["s1", 2]]) {
    await button(page, "Change the ID").click();
    await begin(page, id);
    await says(page.locator("#student"), new RegExp(id));
    await selected(page, count);
  }
  for (const own of [page, friend]) await own.context().close();
});

test("a hosted handout asks for the ID at its address, and a reload keeps the instance", async () => {
  const collection = { version: 1, title: "Week", challenges: [{ title: "Homework", challenges: [CHALLENGE] }] };
  const handout = runCli("handout", saved("week.json", JSON.stringify(collection)));
  const page = await open(stage, { url: "about:blank", reducedMotion: "reduce" });
  await page.route("**/week.json*", (route) => route.fulfill({ body: handout }));
  await page.goto(`${stage.host.url}?lessons=week.json&challenge=${CHALLENGE.id}`);
  await headline(page, /is personal/);
  await begin(page, "ada");
  await solve(page);
  await page.reload();
  await headline(page, /^Solved/);
  await says(page.locator("#student"), /ada/);
  const link = page.url();
  await button(page, "Change the ID").click();
  await begin(page, "bob");
  await headline(page, /^Unseat/);
  await says(page.locator("#student"), /bob/);
  assert.equal(await page.locator("#open-solved").count(), 0);
  await page.goto(`${stage.host.url}?lessons=week.json&challenge=${CHALLENGE.id}`);
  await begin(page, "ada");
  await page.locator("#open-solved").click();
  await headline(page, /^Solved/);
  await page.locator("#hand-in").click();
  assert.equal(await page.locator(".copy input").inputValue(), link);
  await page.context().close();
});

test("when the goal of a hosted challenge changes, the student is told, and marking asks for the file of the task", async () => {
  const first = { ...CHALLENGE, personal: false };
  const changed = { ...first, goal: { all: [first.goal, { at_ms: 4900 }] } };
  const course = (challenge) => JSON.stringify({ version: 1, title: "Week", challenges: [{ title: "Homework", challenges: [challenge] }] });
  let body = course(first);
  const page = await open(stage, { url: "about:blank", reducedMotion: "reduce" });
  await page.route("**/week.json*", (route) => route.fulfill({ body }));
  await page.goto(`${stage.host.url}?lessons=week.json&challenge=${CHALLENGE.id}`);
  await solve(page);
  await page.locator("#hand-in").click();
  const link = await page.locator(".copy input").inputValue();
  body = course(changed);
  await page.goto(`${stage.host.url}?lessons=week.json&page=challenges`);
  await button(page, /Changed: solve it again/).click();
  await says(page.locator(".notice"), /This task has changed since you solved it/);
  await page.context().close();

  const lecturer = await open(stage, { address: "?page=marking" });
  await upload(lecturer, `Ada,${link}\n`);
  await says(lecturer.locator("#marks-doubt"), new RegExp(`^The links answer “${CHALLENGE.title}”, which this browser does not have`));
  await openFile(lecturer, course(first));
  await says(lecturer.locator(".lead"), /^1 of 1 have solved it/);
  assertQuiet(lecturer);
  await lecturer.context().close();
  const [mark] = JSON.parse(runCli("grade", saved("file.json", JSON.stringify(changed)), "--submissions", saved("class.csv", `Ada,${link}\n`), "--json"));
  assert.deepEqual([mark.status, mark.flags], ["not-met", ["changed"]]);
});

test("marking one table after another", async (t) => {
  const file = JSON.stringify(CHALLENGE);
  const page = await prepare(stage, file);
  t.after(() => page.context().close());

  await t.test("the lecturer is asked where two columns could hold the ID, and can choose each column", async () => {
    const link = runCli("grade", saved("file.json", file), "--solution", "--student", "4711").trim();
    const table = `Name,Student ID A,Student ID B,Link,Draft\nAda,4711,4712,${link},\nBob,4712,4711,${link},\n`;
    await upload(page, table);
    await says(page.locator("#marks-question"), /^The ID could be in “Student ID A” or “Student ID B”/);
    assert.equal(await page.locator(".marks").count(), 0);
    await assertAccessible(page);
    const list = (name) => page.getByLabel(name, { exact: true });
    assert.deepEqual([await list("ID").inputValue(), await list("Name").inputValue(), await list("Answer").inputValue()], ["", "0", "3"]);
    await list("ID").selectOption("Student ID B");
    await says(page.locator(".marks"), /Ada\s*4712\s+no.*Bob\s*4711\s+yes/s);
    await list("Name").selectOption("Student ID A");
    await says(page.locator(".marks"), /4712\s*4711\s+yes/);
    const flags = ["--id-column", "3", "--name-column", "2", "--csv"];
    const csv = runCli("grade", join(folder, "file.json"), "--submissions", saved("class.csv", table), ...flags);
    assert.equal((await download(page, "Save as a table (CSV)")).toString(), csv);
    await list("Answer").selectOption("Draft");
    await says(page.locator(".marks"), /The link in “Link” is not marked/);

    const call = async ([name, ...values]) => {
      try {
        return (await import(new URL("playground.js", document.baseURI).href))[name](...values);
      } catch (error) {
        return error.message;
      }
    };
    const marked = await page.evaluate(call, ["gradeClass", file, table, { idColumn: "student id b", nameColumn: [2] }]);
    assert.deepEqual([marked.csv, marked.columns], [csv, { id: [3], name: [2], answer: [4] }]);
    for (const [values, sentence] of [
      [["gradeClass", file, table], /; choose with the option idColumn$/],
      [["gradeClass", file, table, { idcolumn: 2 }], /^gradeClass has no option "idcolumn"/],
      [["grade", file, link, { studnet: "4712" }], /^grade has no option "studnet"/],
      [["handout", file, { hint: true }], /^handout has no option "hint"/],
    ]) {
      assert.match(await page.evaluate(call, values), sentence);
    }
  });

  await t.test("each attempt at a quiz shows the points that are saved for it", async () => {
    const link = runCli("grade", saved("file.json", file), "--solution", "--student", "ada@example.org").trim();
    const table = (first, second) =>
      `Name,Email address,Status,Grade/4.00,Response 1\nAda,ada@example.org,Finished,${first},${link}\nAda,ada@example.org,In progress,${second},-\n`;
    await upload(page, table("-", "-"));
    await says(page.locator(".marks"), /ada@example\.org/);
    assert.equal((await download(page, "Save with points")).toString(), table("4.00", "4.00"));
    assert.deepEqual(await page.locator("tbody .points").allTextContents(), ["4.00", "4.00"]);
    const remarks = await page.locator("tbody tr").allTextContents();
    assert.deepEqual(remarks.map((row) => row.includes("Another attempt")), [false, true]);
    await says(page.locator(".lead"), /^1 of 1 have solved it\. A student with several attempts counts once/);
  });

  await t.test("the lecturer gives or denies the points of open rows, in any tab", async () => {
    const link = runCli("grade", saved("file.json", file), "--solution", "--student", "9999").trim();
    const table = (...grades) =>
      `Identifier,Full name,ID number,Grade,Maximum Grade,Online text\n${["Ada", "Bob", "Cat", "Eve"]
        .map((name, row) => `Participant ${70 + row},${name},${1001 + row},${grades[row] ?? ""},10.00,${name === "Eve" ? "" : link}\n`)
        .join("")}`;
    await upload(page, table());
    const decide = (name, choice) => page.getByLabel(`Points for ${name}`).selectOption(choice);
    await decide("Ada, 1001", "Give the points");
    await decide("Bob, 1002", "Give 0 points");
    await decide("Cat, 1003", "Give the points");
    const other = await openTab(page, `${stage.host.url}?page=marking`);
    await upload(other, table());
    assert.equal(await other.getByLabel("Points for Bob, 1002").inputValue(), "Give 0 points");
    await other.getByLabel("Points for Cat, 1003").selectOption("Decide …");
    await eventually(async () => assert.equal(await page.getByLabel("Points for Cat, 1003").inputValue(), "Decide …"));
    await other.close();
    await says(page.locator(".lead"), /^3 of 4 have solved it, but their IDs could not be checked\. Decide on 1 answer/);
    assert.equal((await download(page, "Save with points")).toString(), table("10.00", "0.00", "", "0.00"));
  });

  await t.test("drafts, late answers and existing grades are settled on the page as on the command line", async () => {
    const rows = [["Submitted for grading", ""], ["Draft (not submitted)", ""], ["Submitted for grading - Graded", "3.00"], ["Submitted for grading", ""]];
    const row = ([status, grade], n) => {
      const link = runCli("grade", saved("file.json", file), "--solution", "--student", `s${n}@example.org`).trim();
      return `s${n}@example.org,${status} -  - ,${grade},10.00,"Monday, ${n + 1} March 2027, 1:30 PM",${link}\n`;
    };
    const table = `Email address,Status,Grade,Maximum grade,Last modified (submission),Online text\n${rows.map(row).join("")}`;
    await upload(page, table);
    await says(page.locator(".marks"), /s0@example\.org/);
    await page.getByLabel("Deadline").fill("2027-03-03T18:00");
    await says(page.locator(".lead"), /^4 of 4 have solved it\. Decide on 2 answers/);
    assert.deepEqual(await page.locator("tbody .solved").allTextContents(), ["yes", "yes, draft", "yes", "yes, late"]);
    await page.getByLabel("Count drafts").check();
    await page.getByLabel("Replace existing grades").check();
    await assertAccessible(page);
    const filled = (await download(page, "Save with points")).toString();
    assert.deepEqual(filled.trim().split("\n").slice(1).map((line) => line.split(",")[2]), ["10.00", "10.00", "10.00", ""]);
    const flags = ["--worksheet", "--deadline", "2027-03-03 18:00", "--accept", "draft", "--regrade"];
    assert.equal(filled, runCli("grade", join(folder, "file.json"), "--submissions", saved("class.csv", table), ...flags));
  });

  await t.test("a worksheet is saved with points, as the command line prints it", async () => {
    const link = runCli("grade", saved("file.json", file), "--solution", "--student", "4711").trim();
    const table = (own, copy) => `\uFEFFID number,Grade,Maximum Grade,Online text,Changed\r\n4711,${own},10.00,${link},-\r\n4712,${copy},10.00,${link},-\r\n`;
    await upload(page, table("", ""));
    await says(page.locator(".marks"), /4711.*4712/s);
    assert.equal((await download(page, "Save with points")).toString(), table("10.00", "0.00"));
    await page.getByLabel("Full points").fill("12");
    await page.keyboard.press("Tab");
    await says(page.locator(".field-error"), /more than the maximum grade/);
    await page.locator("#save-worksheet").click();
    await page.locator("#points:focus").waitFor();
    await assertAccessible(page);
    await page.getByLabel("Full points").clear();
    await page.keyboard.type("4,5");
    const printed = runCli("grade", join(folder, "file.json"), "--submissions", saved("class.csv", table("", "")), "--worksheet", "--points", "4.5");
    assert.equal((await download(page, "Save with points")).toString(), printed);
  });
  assertQuiet(page);
});

test("a class list gives the handout of the command line, and its embedding opens it", async () => {
  const file = JSON.stringify({ ...CHALLENGE, mission: `${CHALLENGE.mission} </script>` });
  const list = `Name,ID number,Login\n${[..."abcdefgh"].map((letter, row) => `X,${4710 + row},${letter}1\n`).join("")}`;
  const page = await prepare(stage, file);
  await page.locator("#class-list input").setInputFiles(saved("list.csv", list));
  await page.getByLabel("Column with the IDs").selectOption("Login");
  await says(page.locator("#class-list"), /8 IDs in “Login”, such as “a1”/);
  await page.getByLabel("Keep the hints").check();
  const words = [saved("file.json", file), "--class", join(folder, "list.csv"), "--id-column", "3", "--hints"];
  const handout = (await saveAs(page, "JSON file")).toString();
  assert.equal(handout, runCli("handout", ...words));
  assert.match(handout, /"class_seeds"/);
  await chooseForm(page, "Embedded");
  await assertAccessible(page);

  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">${await page.locator("#handout input").inputValue()}`;
  await page.route("**/notes.html", (route) => route.fulfill({ body, contentType: "text/html" }));
  await page.goto(`${stage.host.url}notes.html`);
  const frame = page.frameLocator("consensus-playground iframe");
  await begin(frame, "a1", "student ID");
  await says(frame.locator(".lead").first(), /<\/script>$/);
  await page.context().close();
});

test("a practice set from a file survives a reload", async () => {
  const page = await open(stage, { address: "?page=lessons", reducedMotion: "reduce" });
  await upload(page, JSON.stringify(SET));
  await page.getByLabel("Your e-mail address").waitFor();
  await page.reload();
  await begin(page, "ada");
  await says(page.locator(".homework").first(), /ada/);
  await page.reload();
  await says(page.locator(".homework").first(), /ada/);
  await page.context().close();
});

test("a challenge from a file survives a reload, and a student sees the longest stretch of its goal, and meets it", async () => {
  const goal = { always: { node: "any", is: "crashed" }, for_ms: 1500 };
  const solution = [{ at_ms: 1000, do: "crash", node: 0 }];
  const page = await open(stage, { address: "?page=lessons", reducedMotion: "reduce" });
  await upload(page, JSON.stringify({ ...CHALLENGE, personal: false, allow: ["crash"], goal, solution }));
  await headline(page, /^Unseat/);
  await page.reload();
  await says(page.locator(".goal-meter"), /^Longest time in which some node is crashed: 0\.0 of 1\.5 s$/);
  await says(page.locator(".limits"), new RegExp(`the run ends at ${CHALLENGE.scenario.stop.at_ms / 1000} s`));
  await assertAccessible(page);
  await speed(page, "Real time");
  await button(page, /^Play/).first().click();
  await fastForward(page, says(page.locator(".dead-end"), /The run has ended/));
  await page.locator("#again").click();
  await button(page, /^Crash/).first().click();
  await node(page, 0).click();
  await says(page.locator(".limits"), /the run ends at 1\d\.\d+ s/);
  await speed(page, "Real time");
  await button(page, /^Play/).first().click();
  await fastForward(page, headline(page, /^Solved/));
  assertQuiet(page);
  await page.context().close();
});
