import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";

/** The folder of the repository. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/**
 * Returns the files in a folder and below it, sorted by their paths, which have slashes on every system.
 * @param {string} folder
 * @returns {[string, Buffer][]}
 */
export function filesIn(folder) {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => path.replaceAll(sep, "/"));
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return files.sort().map((path) => [path, readFileSync(join(folder, path))]);
}
