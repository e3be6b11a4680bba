// The recorded profile, which says which functions can arrive later. `cargo xtask profile` records it again.
//
// It lists the functions that the opening run did not execute. A function that it does not know goes into the part of its first
// caller, so a stale profile makes the early parts larger. Any profile gives a program that works.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { PART } from "../../../www/scripts/loader/names.mjs";

export const PROFILE = fileURLToPath(new URL("profile.json", import.meta.url));

/** The full names would take megabytes. */
const DIGEST_LENGTH = 6;
/** A module is in use if this share of its bytes ran. One function proves little, because the compiler merges equal ones. */
const MIN_USED_SHARE = 0.15;
/** An insertion into a hash table compares keys only if their hashes collide, so a recording sees that by chance. */
const HASH_LOOKUP = /^<hashbrown.*::find_or_find_insert_index::/;

/**
 * Returns a name without the hashes and serial numbers that differ between builds.
 * @param {string} name
 */
const stableName = (name) => name.replace(/\[[\da-f]{8,}\]|(\.llvm|\.\d+)+$/g, "");

/** @param {string} name */
const digest = (name) => createHash("sha256").update(stableName(name)).digest("base64url").slice(0, DIGEST_LENGTH);

/**
 * Reads a profile. Returns a function that gives the earliest part for the name of a function.
 * @param {string} path
 */
export function readProfile(path) {
  /** @type {Record<string, string>} */
  const profile = JSON.parse(readFileSync(path, "utf8"));
  const parts = new Map(Object.entries(PART).flatMap(([name, part]) => (profile[name] ?? "").split(" ").map((key) => [key, part])));
  return (/** @type {string} */ name) => (HASH_LOOKUP.test(name) ? PART.first : (parts.get(digest(name)) ?? PART.first));
}

/**
 * @typedef {object} RecordedFunction
 * @property {string} name
 * @property {number} bytes
 * @property {number} [ranIn] The first part whose visits executed it.
 */

/**
 * Returns the project's modules that a name mentions, including those of its generic arguments.
 * @param {string} name
 */
const modulesIn = (name) => stableName(name).match(/\bconsensus_\w+(::[a-z_\d]+)*(?=::\w)/g) ?? [];

/**
 * Returns the component that a function of Yew mounts, updates or removes, if it is such a function.
 * @param {string} name
 */
const componentOf = (name) => stableName(name).match(/^(?:core::ptr::\w+::)?<yew::(?:html::component|virtual_dom::vcomp)[\w:]*<(consensus_[\w:]+)>/)?.[1];

/**
 * Returns the first part in which each component was shown. A recording need not update or remove it, but a visitor may.
 * @param {RecordedFunction[]} functions
 */
function partsOfComponents(functions) {
  /** @type {Map<string | undefined, number>} */
  const parts = new Map();
  for (const { name, ranIn } of functions) {
    const component = name.endsWith("::view") ? componentOf(name) : undefined;
    if (component && ranIn !== undefined) parts.set(component, ranIn);
  }
  return parts;
}

/** @param {RecordedFunction[]} functions */
function bytesByModule(functions) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const { name, bytes } of functions) {
    for (const module of new Set(modulesIn(name))) sums.set(module, (sums.get(module) ?? 0) + bytes);
  }
  return sums;
}

/**
 * Returns the text of a profile. No recording takes every branch, so the part for embeds gets the whole of each module that is used by then.
 * @param {RecordedFunction[]} functions
 */
export function formatProfile(functions) {
  const allBytes = bytesByModule(functions);
  const executedBytes = bytesByModule(functions.filter(({ ranIn }) => (ranIn ?? Infinity) <= PART.embeds));
  const components = partsOfComponents(functions);
  const isUsed = (/** @type {string} */ module) => (executedBytes.get(module) ?? 0) >= MIN_USED_SHARE * (allBytes.get(module) ?? 0);
  /** @type {Map<string, number>} */
  const parts = new Map();
  for (const { name, ranIn } of functions) {
    const byModule = modulesIn(name).every(isUsed) ? PART.embeds : PART.rest;
    const part = Math.min(ranIn ?? byModule, components.get(componentOf(name)) ?? PART.rest);
    parts.set(digest(name), Math.min(part, parts.get(digest(name)) ?? part));
  }
  const keys = [...parts.keys()].sort();
  const laterParts = Object.entries(PART).filter(([, part]) => part !== PART.first);
  const profile = laterParts.map(([name, part]) => [name, keys.filter((key) => parts.get(key) === part).join(" ")]);
  return `${JSON.stringify(Object.fromEntries(profile), null, 2)}\n`;
}
