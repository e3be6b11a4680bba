// The commands of the npm package for homework give what `consensus` gives.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { unzipSync } from "fflate";
import { CHALLENGE } from "./homework.mjs";
import { runCli } from "./lib.mjs";
import { install } from "./npm.mjs";

test("a lecturer without Rust makes a handout and a package, and marks a class", (context) => {
  const own = install();
  context.after(own.remove);
  const [file, table] = ["unseat.json", "class.csv"].map((name) => join(own.folder, name));
  own.write("unseat.json", `\uFEFF${JSON.stringify(CHALLENGE)}`);
  assert.equal(own.command("handout", file).stdout, runCli("handout", file));

  const link = runCli("grade", file, "--solution", "--student", "Strauß").trim();
  own.write("class.csv", Buffer.from(`Name;Link\r\nSTRAUSS;${link}\r\nJosé;${link}\r\n`, "latin1"));
  const { stdout, stderr } = own.command("grade", file, "--submissions", table);
  assert.equal(stdout, runCli("grade", file, "--submissions", table, "--csv"));
  assert.match(stdout, /"STRAUSS";"yes".*\r\n"José";"no"/);
  assert.match(stderr, /Windows-1252/);

  own.write("class.csv", `Name,ID A,ID B,Link\nAda,strauss,jose,${link}\nBob,jose,strauss,${link}\n`);
  assert.match(own.command("grade", file, "--submissions", table).stderr, /“ID A” or “ID B”; choose with --id-column/);
  const chosen = [file, "--submissions", table, "--id-column", "ID B", "--name-column", "1", "--answer-column", "Link"];
  assert.equal(own.command("grade", ...chosen).stdout, runCli("grade", ...chosen, "--csv"));

  const lists = { groups: [{ title: "Time", lessons: ["slow-or-dead"] }], exercises: ["election"], decks: ["consensus"] };
  const challenges = [{ title: "Homework", challenges: ["unseat", "one-slow-node"] }];
  own.write("week5.json", JSON.stringify({ version: 1, title: "Week 5", challenges, ...lists }));
  const set = fileURLToPath(new URL("../released/84d26dc/practice.json", import.meta.url));
  const [list, worksheet] = ["list.csv", "worksheet.csv"].map((name) => join(own.folder, name));
  own.write("list.csv", `Name,Login\n${[..."abcdefgh"].map((letter) => `X,${letter}1\n`).join("")}`);
  own.write("worksheet.csv", `\uFEFFID number,Grade,Maximum Grade,Online text\r\nStrauß,,10.00,${link}\r\n`);
  const timed = join(own.folder, "timed.csv");
  const row = (status, grade, day) => `Strauß,${status},${grade},10.00,2027-03-0${day} 10:00,${link}\n`;
  own.write("timed.csv", `ID number,Status,Grade,Maximum Grade,Submitted,Online text\n${row("Draft", "", 1)}${row("Done", "2", 1)}${row("Done", "", 5)}`);
  for (const words of [
    ["grade", file, "--submissions", timed, "--worksheet", "--deadline", "2027-03-02", "--accept", "draft", "--regrade"],
    ["grade", file, "--submissions", timed, "--json", "--deadline", "2027-03-02"],
    ["handout", file, "--class", list, "--id-column", "Login"],
    ["grade", file, "--submissions", worksheet, "--worksheet", "--points", "2.5"],
    ["grade", ...chosen, "--json"],
    ["grade", file, "--solution", "--student", "Strauß"],
    ["grade", file, link, "--student", "Strauß"],
    ["handout", join(own.folder, "week5.json")],
    ["handout", set, "--link"],
  ]) {
    const { status, stdout } = own.command(...words);
    assert.deepEqual([status, stdout], [0, runCli(...words)], words.join(" "));
  }
  assert.equal(own.command("grade", ...chosen, "--table").stdout, runCli("grade", ...chosen));
  assert.equal(own.command("grade", file, link, "--student", "José").status, 3);
  assert.equal(own.command("grade", file, "impossible").status, 3);

  assert.equal(own.command("scorm", file, "unseat.zip").status, 0);
  assert("imsmanifest.xml" in unzipSync(readFileSync(join(own.folder, "unseat.zip"))));
  own.write("wrong.json", JSON.stringify({ ...CHALLENGE, personal: 1 }));
  const refused = own.command("scorm", "wrong.json", "wrong.zip");
  assert.deepEqual([refused.status, refused.stderr.split(":", 2)], [2, ["wrong.json", " personal"]]);
});
