// Verdicts and marks as text. Names and sentences can hold a student's words, which must stay text.

/**
 * Replaces the characters that would control a terminal.
 * @param {string} text
 */
export const printable = (text) => text.replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, " ");

/** A run with at most this many steps is printed in full. Of a longer one, about this many lines are printed. */
const LINES = 100;

/**
 * Returns the numbered steps, with a mark before the wrong one. A long run is folded: it loses the steps that repeat an earlier
 * one word for word, as heartbeats do, and then its middle.
 * @param {string[]} steps
 * @param {number} [wrongStep]
 */
export function stepLines(steps, wrongStep) {
  const seen = new Set();
  let numbers = steps.map((_, i) => i + 1);
  if (steps.length > LINES) {
    const isNew = (/** @type {number} */ number) => seen.size < seen.add(steps[number - 1]).size;
    numbers = numbers.filter((number) => isNew(number) || number === wrongStep || number === steps.length);
    numbers = numbers.filter((number, i, all) => i < 0.7 * LINES || i >= all.length - 0.3 * LINES || number === wrongStep);
  }
  const lines = numbers.map((number) => `${number === wrongStep ? "✕" : " "}${String(number).padStart(4)}. ${steps[number - 1]}`);
  if (numbers.length < steps.length) lines.push(`${steps.length - numbers.length} steps are left out, repeated ones first; --json lists all.`);
  if (wrongStep) lines.push(`Things go wrong in step ${wrongStep} (✕).`);
  return lines;
}

/**
 * Prints a verdict, and returns the exit code.
 * @param {import("./workbench.js").Verdict} verdict
 * @param {boolean} [json]
 */
export function printVerdict(verdict, json) {
  const { passed, incomplete, checked, steps = [], wrongStep, link } = verdict;
  const lines = passed
    ? ["Passed.", ...(incomplete ? ["Not every test ran to its end."] : []), ...checked.map((sentence) => `  ${sentence}`)]
    : [`Failed. ${verdict.sentence}`, ...stepLines(steps, wrongStep)];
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
