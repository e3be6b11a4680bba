// The mutants that pass their exercise, each with the reason why it is a correct solution too.
import { readFileSync } from "node:fs";

/** @type {Record<string, {reason: string, mutants: string[]}[]>} */
const LISTED = JSON.parse(readFileSync(new URL("harmless.json", import.meta.url), "utf8"));

/**
 * Returns the names of the harmless mutants of an exercise's reference solution.
 * @param {string} id
 */
export const harmless = (id) => (LISTED[id] ?? []).flatMap(({ mutants }) => mutants);
