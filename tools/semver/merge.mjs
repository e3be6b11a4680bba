// Merges rustdoc's JSON for the workspace into that of one crate: `node tools/semver/merge.mjs FOLDER CRATE OUTPUT`.
//
// `cargo-semver-checks` does not follow a re-export into another crate, and would report each such item as removed. In the
// merged file these items are local. The tool still checks only those that can be imported from CRATE.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";

/**
 * @typedef {{ crate_id: number, path: string[], kind: string }} Summary
 * @typedef {object} Crate
 * @property {number} root
 * @property {Record<string, { crate_id: number, inner: { module?: { is_crate: boolean } } }>} index
 * @property {Record<string, Summary>} paths
 * @property {Record<string, { name: string }>} external_crates
 */

/** In all other fields of an item, a number is the id of an item. */
const FIELDS_WITHOUT_IDS = ["crate_id", "span", "attrs"];
const LOCAL = 0;

const [folder, mainName, output] = process.argv.slice(2);
/** @type {Map<string, Crate>} */
const workspace = new Map(
  readdirSync(folder).filter((file) => file.endsWith(".json")).map((file) => [basename(file, ".json"), JSON.parse(readFileSync(join(folder, file), "utf8"))]),
);
const main = workspace.get(mainName);
if (!main) throw new Error(`${folder} has no ${mainName}.json`);

/** @type {Map<string, number>} */
const ids = new Map();

/**
 * Returns a positive number that is unique to `key`.
 * @param {string} key
 */
function intern(key) {
  const id = ids.get(key) ?? ids.size + 1;
  ids.set(key, id);
  return id;
}

/**
 * Returns a copy of a part of an item with new ids.
 * @param {any} value
 * @param {(id: number) => number} newId
 * @returns {any}
 */
function renumber(value, newId) {
  if (typeof value === "number") return newId(value);
  if (Array.isArray(value)) return value.map((element) => renumber(element, newId));
  if (value === null || typeof value !== "object") return value;
  return Object.fromEntries(Object.entries(value).map(([field, part]) => [field, FIELDS_WITHOUT_IDS.includes(field) ? part : renumber(part, newId)]));
}

/** @type {Crate} */
const merged = { ...main, index: {}, paths: {}, external_crates: {} };
for (const [name, crate] of workspace) {
  // Each file has ids of its own, but all agree on the path at which an item is defined.
  const newId = (/** @type {number | string} */ id) => {
    const summary = crate.paths[id];
    return intern(summary ? `${summary.kind} ${summary.path.join("::")}` : `${name} ${id}`);
  };
  const newCrateId = (/** @type {number} */ id) => {
    const external = crate.external_crates[id];
    if (id === LOCAL || workspace.has(external.name)) return LOCAL;
    merged.external_crates[intern(external.name)] = external;
    return intern(external.name);
  };
  for (const [id, summary] of Object.entries(crate.paths)) merged.paths[newId(id)] = { ...summary, crate_id: newCrateId(summary.crate_id) };
  for (const [id, item] of Object.entries(crate.index)) {
    if (item.inner.module && crate !== main) item.inner.module.is_crate = false;
    // The crate that defines an item has its complete description.
    if (item.crate_id === LOCAL || !merged.index[newId(id)]) merged.index[newId(id)] = { ...renumber(item, newId), crate_id: newCrateId(item.crate_id) };
  }
  if (crate === main) merged.root = newId(crate.root);
}
writeFileSync(output, JSON.stringify(merged));
