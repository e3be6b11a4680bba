// Verdicts and marks as text. Names and sentences can hold a student's words, which must stay text.

/**
 * Replaces the characters that would control a terminal.
 * @param {string} text
 */
export const printable = (text) => text.replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, " ");

/**
 * Prints a verdict, and returns the exit code.
 * @param {import("./workbench.js").Verdict} verdict
 * @param {boolean} [json]
 */
export function printVerdict(verdict, json) {
  const { passed, checked, steps = [], link } = verdict;
  const lines = passed
    ? ["Passed.", ...checked.map((sentence) => `  ${sentence}`)]
    : [`Failed. ${verdict.sentence}`, ...steps.map((step, i) => `${String(i + 1).padStart(4)}. ${step}`)];
  if (link) lines.push("To see this run, append this link to the address of the playground:", link);
  console.log(json ? JSON.stringify(verdict, null, 2) : lines.map(printable).join("\n"));
  return passed ? 0 : 3;
}

/**
 * Returns the marks as CSV that Excel reads as UTF-8.
 * @param {import("./class.js").Mark[]} marks
 */
export function csv(marks) {
  const rows = marks.map(({ name, status, reason, notes, verdict }) => [name, status, reason, notes.join("; "), verdict?.link ?? ""]);
  const lines = [["Name", "Solved", "Verdict", "Notes", "Failing run"], ...rows].map((row) => `${row.map(cell).join(",")}\r\n`);
  return `\ufeff${lines.join("")}`;
}

/**
 * Quotes a cell, with an apostrophe before one that a spreadsheet would run as a formula.
 * @param {string} text
 */
function cell(text) {
  return `"${/^\s*[=+\-@＝＋－＠]/.test(text) ? "'" : ""}${text.replaceAll('"', '""')}"`;
}
