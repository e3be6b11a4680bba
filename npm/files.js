// The files that the commands read: the user's, and those of the site in this package.
import { readFileSync } from "node:fs";

/** The folder of the built site. */
export const SITE = new URL("site/", import.meta.url);

/**
 * Starts the engine and returns its functions. They are typed only in a built package.
 * @returns {Promise<any>}
 */
export const engine = () => import(new URL("index.js", import.meta.url).href);

/**
 * Imports a module of the site, such as "scorm.js".
 * @param {string} name
 */
export const load = (name) => import(new URL(name, SITE).href);

/** @type {Record<string, string>} */
const CAUSES = { ENOENT: "there is no such file", EISDIR: "this is a folder", EACCES: "permission denied" };

/**
 * Returns the bytes of a user's file, or throws one sentence that names it.
 * @param {string} path
 */
export function read(path) {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code = "", message } = /** @type {NodeJS.ErrnoException} */ (error);
    throw new Error(`${path}: ${CAUSES[code] ?? message}`, { cause: error });
  }
}
