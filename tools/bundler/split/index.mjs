// Splits the Rust program into the parts in which a hosted page loads it. `www/scripts/loader/parts.js` joins them.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { PART, PART_FILES, PROGRAM } from "../../../www/scripts/loader/names.mjs";
import { PROFILE } from "./profile.mjs";
import { withoutNames } from "./sections.mjs";

/** A split takes seconds. One that takes this long is given up. */
const PATIENCE_MS = 5 * 60_000;
const EMPTY = Buffer.from("\0asm\x01\0\0\0");

/**
 * Returns the program, and parts of which the first has all of it.
 * @param {Buffer} whole
 */
export const unsplit = (whole) => ({ whole, parts: new Map(PART_FILES.map((name, part) => [name, part === PART.first ? whole : EMPTY])) });

/**
 * Returns the program without the names of its functions, and its parts by their paths in the site. A program that cannot be
 * split stays whole, with a warning. Binaryen runs in a process of its own, because it may abort or hang on what it does not know.
 * @param {Buffer} program
 */
export function split(program, { profile = PROFILE, warn = console.warn, timeout = PATIENCE_MS } = {}) {
  const folder = mkdtempSync(join(tmpdir(), "split-"));
  try {
    writeFileSync(join(folder, PROGRAM), program);
    const script = fileURLToPath(new URL("cut.mjs", import.meta.url));
    const options = /** @type {const} */ ({ cwd: folder, encoding: "utf8", timeout, killSignal: "SIGKILL" });
    const { status, error, stderr } = spawnSync(process.execPath, [script, PROGRAM, profile, ...PART_FILES], options);
    if (status === 0) return { whole: withoutNames(program), parts: new Map(PART_FILES.map((name) => [name, readFileSync(join(folder, name))])) };
    const cause = error?.message ?? stderr.trim().split("\n")[0].slice(0, 200);
    warn(`Warning: the program could not be split (${cause}). The page works, but takes more than twice as long to start.`);
    return unsplit(withoutNames(program));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
