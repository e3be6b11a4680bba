// Loads the part of the program that a command needs, so that the command does not stop the program. With the
// argument `whole`, a command waits for all parts.
import { PART } from "../loader/names.mjs";

/** @import { Parts } from "../loader/parts.js" */
/** @import { Remote } from "./commands.js" */
/** @import { Command } from "./messages.js" */

/** The commands that need more than opening and playing a run. */
const PART_OF_COMMAND = new Map([["next", PART.embeds], ["previous", PART.embeds], ["figure", PART.rest], ["paper", PART.rest]]);

/** @returns {Parts | undefined} The single file has the whole program. */
export const programParts = () => Reflect.get(globalThis, "playgroundParts");

/**
 * @param {Remote} remote
 * @param {Command} command
 */
export async function loadCodeFor(remote, command) {
  await programParts()?.tryLoad(requiredPart(remote, command));
}

/**
 * @param {Remote} remote
 * @param {Command} command
 */
function requiredPart(remote, { playground: name, link, file, address, place, captions, whole }) {
  if (whole) return PART.rest;
  const minimum = PART_OF_COMMAND.get(name) ?? (place || captions ? PART.embeds : PART.runs);
  const text = link ?? (file instanceof ArrayBuffer || file instanceof Uint8Array ? new TextDecoder().decode(file) : file);
  if (typeof text === "string") return Math.max(minimum, remote.partForText(text));
  return typeof address === "string" ? Math.max(minimum, remote.partForAddress(address)) : minimum;
}
